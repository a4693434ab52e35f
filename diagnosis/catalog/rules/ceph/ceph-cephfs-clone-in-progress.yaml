title: clone from snapshot is pending
operation: restore
persistence: delayed
confidence: certain
patterns:
  - 'clone from snapshot is already in progress'
  - 'clone from snapshot is pending'
summary:
  en: The CephFS volume is not ready yet because Ceph has not finished copying it from the snapshot.
  ja: Ceph がスナップショットからのコピーを終えていないため、CephFS のボリュームはまだ使用できません。
explanation:
  en: >-
    A CephFS clone or restore copies every file, so it takes longer for a large volume. Ceph runs
    only a few clones at once and keeps the others pending. The provisioner retries until the copy
    is complete.
  ja: CephFS のクローンや復元はすべてのファイルをコピーするため、大きなボリュームほど時間がかかります。Ceph が同時に実行するクローンの数には上限があり、残りは pending になります。プロビジョナーはコピーが完了するまで再試行します。
confirm:
  command: ceph status
  en: >-
    In the Rook toolbox or on a Ceph host, check the cluster's health. A healthy cluster with
    ongoing I/O suggests that the copy is progressing.
  ja: Rook の toolbox か Ceph のホストで実行します。クラスターが正常で I/O が続いていれば、コピーは進んでいると考えられます。
fix:
  en: >-
    Wait for the copy, and raise the timeout of any backup tool that waits for the PVC. If you only
    need to read the snapshot, request ReadOnlyMany, for which recent Ceph CSI versions make no
    copy.
  ja: コピーの完了を待ちます。PVC を待つバックアップツールがあれば、そのタイムアウトを延ばします。スナップショットを読むだけなら ReadOnlyMany を要求すると、最近の Ceph CSI はコピーを行いません。
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/cephfs/errors/errors.go
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/cephfs/controllerserver.go
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/cephfs-snapshot-backed-volumes.md
examples:
  - >-
    failed to provision volume with StorageClass "cephfs": rpc error: code = Aborted desc = clone
    from snapshot is pending
  - >-
    GRPC error: rpc error: code = Aborted desc = clone from snapshot is already in progress
near_misses:
  - >-
    rpc error: code = Internal desc = clone from snapshot failed
