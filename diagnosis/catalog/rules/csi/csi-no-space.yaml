title: 'rpc error: … no space left on device'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'no space left on device'
  - 'not enough space'
  - 'not enough free space'
  - 'not enough disk space'
  - 'no enough space'
  - 'insufficient free space'
  - 'insufficient space'
  - 'insufficient capacity'
  - 'InsufficientCapacity'
  - 'not enough capacity'
  - 'out of space'
  - 'no space available'
unless:
  - 'inotify'
  - 'cgroup'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver ran out of space, likely because the storage pool, the volume or the node's disk is
    full.
  ja: ドライバーの処理で容量が不足しました。ストレージプール、ボリューム、ノードのディスクのいずれかが満杯の可能性があります。
explanation:
  en: >-
    Creating, expanding and snapshotting need free space in the pool, including any reservations and
    replicas. Mounting writes small files under the kubelet's directory, and sometimes to the
    volume. Running out of inodes gives the same error.
  ja: 作成、拡張、スナップショットには、予約分やレプリカを含めてプールに空き容量が必要です。マウントでは kubelet のディレクトリに小さなファイルを書き込み、ボリュームに書き込むこともあります。inode が枯渇した場合も同じエラーになります。
confirm:
  command: df -h
  en: >-
    If the error names a path, check free space and inodes (df -i) on that node or server.
    Otherwise, check the pool in the storage system.
  ja: エラーにパスがある場合は、そのノードやサーバーでこのコマンドと df -i を実行します。ない場合は、ストレージシステムでプールを確認します。
fix:
  en: >-
    Add capacity to the full pool, volume or disk, or free space by removing unused images, logs or
    snapshots. For a new volume, request a smaller size or use another pool.
  ja: 満杯のプール、ボリューム、ディスクの容量を増やすか、不要なイメージ、ログ、スナップショットを削除して空きを作ります。新しいボリュームでは、より小さいサイズを要求するか、別のプールを使います。
risk:
  en: >-
    Before you delete a snapshot, check that it is not your only backup. Never remove files under
    the kubelet's pods directory, where live volumes are mounted.
  ja: スナップショットが唯一のバックアップの場合があります。kubelet の pods ディレクトリには使用中のボリュームがマウントされているため、その下のファイルは削除しないでください。
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/controller-zfs/index.js
  - https://github.com/gluster/gluster-csi-driver/issues/101
examples:
  - >-
    Warning VolumeResizeFailed resize volume "pvc-3f1a" by resizer "csi.example.com" failed: rpc
    error: code = Internal desc = out of space
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = mkdir
    /mnt/pool/pvc-3f1a: no space left on device
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = failed to
    create volume: no space available or all the devices are not registered
near_misses:
  - >-
    write /data/log: no space left on device
