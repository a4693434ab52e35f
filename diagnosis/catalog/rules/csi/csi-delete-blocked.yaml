title: VolumeFailedDelete … filesystem has dependent clones
operation: delete
persistence: unknown
confidence: generic
patterns:
  - 'VolumeFailedDelete*code = FailedPrecondition'
  - 'VolumeFailedDelete*is in use'
  - 'filesystem has dependent clones'
  - 'with existing snapshots*cannot be deleted'
  - 'failed to handle delete volume request*snapshots'
  - 'Failed to delete disk:Fault cause: vim.fault.InvalidState'
  - 'ShareHasSnapshots'
overrides:
  - csi-backend-server-error
  - csi-operation-unsupported
summary:
  en: >-
    The volume cannot be deleted, likely because it still has snapshots or clones, or is still
    attached.
  ja: スナップショットやクローンが残っているか、まだアタッチされているため、ボリュームを削除できない可能性があります。
explanation:
  en: >-
    Many storage systems refuse to delete a volume that something depends on. The PV stays Released
    while the provisioner retries. Snapshots taken by a backup tool or directly in the storage
    system count too.
  ja: 多くのストレージシステムは、依存するものがあるボリュームの削除を拒否します。プロビジョナーが再試行する間、PV は Released のままです。バックアップツールやストレージシステムで直接作成したスナップショットも対象です。
confirm:
  command: kubectl get volumesnapshot,volumeattachment -A
  en: >-
    Look for snapshots of the former PVC and attachments of the PV. Check the storage system's
    console too.
  ja: 元の PVC のスナップショットと、PV のアタッチを探します。ストレージシステムのコンソールも確認します。
fix:
  en: To keep the volume or its snapshots, set the reclaim policy to Retain, and you are done.
  ja: ボリュームやスナップショットを残す場合は、回収ポリシーを Retain にすれば完了です。
  action: retain-pv
then:
  - en: >-
      Otherwise, skip that step. Back up any data that you need outside this storage system, and
      then delete the snapshots and clones.
    ja: 残さない場合は、その手順を飛ばします。必要なデータをこのストレージシステムの外にバックアップしてから、スナップショットとクローンを削除します。
    risky: true
risk:
  en: >-
    Once its snapshots and clones are deleted, the volume is deleted too. They may be your only
    backup, or in use.
  ja: スナップショットとクローンを削除すると、ボリュームも削除されます。それらが唯一のバックアップであったり、使用中であったりすることがあります。
lesson: reclaim
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1335
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/pull/1132
  - https://github.com/openebs/zfs-localpv/pull/350
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/controller-zfs/index.js
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/217
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/pull/3330
examples:
  - >-
    Warning VolumeFailedDelete rpc error: code = FailedPrecondition desc = filesystem has dependent
    clones
  - >-
    volume deletion failed: rpc error: code = Internal desc = CnsFault error: CNS: Failed to delete
    disk:Fault cause: vim.fault.InvalidState
  - >-
    DeleteFileShare pvc-1 failed with error: RESPONSE 409: ERROR CODE: ShareHasSnapshots
near_misses:
  - >-
    Warning VolumeFailedDelete persistentvolume pvc-3f1a is still attached to node worker-1
