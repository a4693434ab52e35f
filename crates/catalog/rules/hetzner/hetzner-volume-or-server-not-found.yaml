operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'failed to publish volume: volume not found'
  - 'volume to attach not found'
summary:
  en: >-
    The Hetzner Cloud volume cannot be attached, likely because it was deleted or is in another
    project.
  ja: Hetzner Cloud のボリュームをアタッチできません。ボリュームが削除されたか、別のプロジェクトにある可能性があります。
explanation:
  en: >-
    The driver finds a volume by the PV's volumeHandle, which must be the volume's numeric ID. It
    uses a Hetzner Cloud API token, which has access only to its own project.
  ja: ドライバーは PV の volumeHandle でボリュームを検索するため、これはボリュームの数値 ID である必要があります。検索に使う Hetzner Cloud の API トークンが参照できるのは、そのプロジェクトだけです。
confirm:
  command: hcloud volume list
  en: >-
    Check whether the PV's volumeHandle appears in the ID column. Run the command with the driver's
    API token.
  ja: PV の volumeHandle が ID 列にあるか確認します。ドライバーの API トークンで実行してください。
fix:
  en: >-
    If the volume is listed with a different ID, recreate the PV with that ID as its volumeHandle.
    If the driver's API token belongs to the wrong project, replace it with one from the project
    that contains the volume and the servers. If the volume was deleted, restore its data from a
    backup.
  ja: ボリュームが別の ID で表示される場合は、その ID を volumeHandle に指定して PV を再作成します。ドライバーの API トークンのプロジェクトが誤っている場合は、ボリュームとサーバーのあるプロジェクトのものに置き換えます。ボリュームが削除されていた場合は、バックアップからデータを復元します。
risk:
  en: >-
    Before you recreate the PV or its PVC, set the PV's reclaim policy to Retain, or the data can be
    deleted.
  ja: PV や PVC を再作成する前に、PV の回収ポリシーを Retain にしてください。そうしないとデータが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volsrv/volume.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = failed to
    publish volume: volume not found
near_misses:
  - >-
    msg="volume to detach not found"
