title: Disk … is part of root disk, will not be used
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'is part of root disk, will not be used'
  - 'is part of root drive, will not be used'
  - 'refusing to use root disk'
summary:
  en: MinIO refuses a drive because it is on the same disk as the root filesystem.
  ja: ドライブがルートファイルシステムと同じディスクにあるため、MinIO が使用を拒否しました。
explanation:
  en: >-
    MinIO assumes that the real drive failed to mount. This happens with hostPath volumes on the
    node's system disk, or if the server's path is not the volume's mountPath.
  ja: MinIO は、本来のドライブのマウントに失敗したと判断します。ノードのシステムディスク上の hostPath ボリュームを使う場合や、サーバーのパスがボリュームの mountPath と異なる場合に発生します。
confirm:
  command: df -h
  en: >-
    In the container, check whether the drive in the error is on the same disk as the root
    filesystem (/).
  ja: コンテナ内で実行し、エラーにあるドライブと / を比べます。
fix:
  en: >-
    If the drive's disk failed to mount on the node, mount it again and restart the pod. Otherwise,
    give each drive a volume on a separate disk, mounted at the path in the server's arguments.
  ja: ドライブのディスクがノードでマウントされていない場合は、マウントし直して Pod を再起動します。それ以外の場合は、ドライブごとに別のディスクのボリュームを用意し、サーバーの引数にあるパスにマウントします。
  by_hand: [stop-pods]
risk:
  en: >-
    Replacing several drives at once can lose objects, because new volumes start empty. Replace one
    drive at a time, let it heal, and keep the old volumes.
  ja: 新しいボリュームは空で、複数のドライブを同時に交換するとオブジェクトが失われるおそれがあります。1 つずつ交換して修復を待ち、古いボリュームは残してください。
sources:
  - https://github.com/minio/minio/issues/15039
  - https://github.com/minio/minio/issues/17000
  - https://github.com/minio/minio/blob/master/cmd/storage-errors.go
examples:
  - >-
    Error: Disk /mnt/data is part of root disk, will not be used (*errors.errorString)
  - >-
    Disk `/data` is a root disk. Please ensure the disk is mounted properly, refusing to use root
    disk.
  - >-
    drive is part of root drive, will not be used
near_misses:
  - >-
    Waiting for a minimum of 2 disks to come online
