title: There is no block device frontend for volume
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'There is no block device frontend for volume'
  - 'desc = volume * frontend is disabled'
  - 'desc = volume *invalid frontend type'
summary:
  en: >-
    Longhorn has no block device for the volume, likely because it is still attaching or its
    frontend is disabled or set to iSCSI.
  ja: Longhorn のボリュームにブロックデバイスがありません。アタッチの途中か、フロントエンドが無効または iSCSI になっている可能性があります。
explanation:
  en: >-
    A pod needs the Block Device frontend. Longhorn 1.0 could report an attachment before the device
    was ready, and a retry then succeeded. The error persists for a volume created with the iSCSI
    frontend or attached in maintenance mode.
  ja: Pod には Block Device フロントエンドが必要です。Longhorn 1.0 はデバイスの準備前にアタッチ完了を報告することがあり、その場合は再試行で成功します。iSCSI フロントエンドで作成したボリュームや、メンテナンスモードでアタッチしたボリュームでは、エラーが続きます。
confirm:
  command: kubectl get volumes.longhorn.io PV_NAME -n longhorn-system -o yaml
  en: Check that spec.frontend is blockdev and spec.disableFrontend is false.
  ja: spec.frontend が blockdev で、spec.disableFrontend が false であることを確認します。
fix:
  en: >-
    If spec.disableFrontend is true, the volume is in maintenance mode, so detach it in the Longhorn
    UI. If spec.frontend is not blockdev, use a volume with the Block Device frontend. If both
    values are correct, check whether the pod has started since the error.
  ja: spec.disableFrontend が true ならメンテナンスモードなので、Longhorn UI でボリュームをデタッチします。spec.frontend が blockdev でなければ、Block Device フロントエンドのボリュームを使います。どちらも正しければ、エラーの後に Pod が起動したか確認します。
risk:
  en: >-
    If you detach the volume, first let any maintenance, such as a snapshot revert, finish. If you
    create a new volume, it is empty, so keep the old one.
  ja: スナップショットの復元などのメンテナンスが終わってからデタッチしてください。新しいボリュームは空なので、元のボリュームは残してください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/1712
  - https://github.com/longhorn/longhorn/issues/1683
  - https://github.com/longhorn/longhorn-manager/pull/742
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/node_server.go
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-a6a9" : rpc error: code = InvalidArgument desc = There
    is no block device frontend for volume pvc-a6a9
  - >-
    rpc error: code = InvalidArgument desc = volume pvc-1f0c has invalid frontend type iscsi
near_misses:
  - >-
    Use default frontend TGT block device
