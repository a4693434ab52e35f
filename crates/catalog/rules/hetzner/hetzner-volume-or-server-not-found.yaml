operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'failed to publish volume: volume not found'
  - 'failed to publish volume: server not found'
  - 'volume to attach not found'
  - 'server to attach volume to not found'
summary:
  en: >-
    The Hetzner Cloud volume cannot be attached, likely because the volume or the server was deleted
    or is in another project.
  ja: Hetzner Cloud のボリュームをアタッチできません。ボリュームまたはサーバーが削除されたか、別のプロジェクトにある可能性があります。
explanation:
  en: >-
    The driver looks up volumes and servers with a Hetzner Cloud API token, which has access only to
    its own project. It finds a volume by the PV's volumeHandle, which must be the volume's numeric
    ID.
  ja: ドライバーは Hetzner Cloud の API トークンでボリュームとサーバーを検索しますが、参照できるのはそのトークンのプロジェクトだけです。ボリュームの検索には PV の volumeHandle を使うため、これはボリュームの数値 ID である必要があります。
confirm:
  command: hcloud volume list
  en: >-
    Check whether the PV's volumeHandle is listed, running the command with the driver's token. Also
    check that hcloud server list shows the node.
  ja: ドライバーのトークンで実行し、PV の volumeHandle を探します。ノードは hcloud server list で確認します。
fix:
  en: >-
    Give the driver an API token from the project that contains the servers. If a static PV has the
    wrong volumeHandle, recreate the PV with the correct one. If the volume was deleted, restore its
    data from a backup. If the server was replaced, restart its node plugin to register the new
    server ID.
  ja: サーバーのあるプロジェクトの API トークンをドライバーに設定する。静的 PV の volumeHandle が誤っている場合は、正しい値で PV を再作成します。ボリュームが削除されていた場合は、バックアップからデータを復元します。サーバーを入れ替えた場合は、そのノードプラグインを再起動して新しい ID を登録させます。
risk:
  en: >-
    A PV's volume source cannot be edited. Before you recreate the PV or its PVC, set
    persistentVolumeReclaimPolicy to Retain, or the data can be deleted.
  ja: PV のボリュームソースは変更できません。PV や PVC を再作成する前に persistentVolumeReclaimPolicy を Retain にしてください。そうしないとデータが削除されることがあります。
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
