title: MountVolume.SetUp failed for volume … read-only file system
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'read-only file system'
overrides:
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - nfs-provision-timeout
summary:
  en: >-
    The driver cannot write to a path, likely because the node's disk, the volume or the share is
    mounted read-only.
  ja: ドライバーがパスに書き込めません。ノードのディスク、ボリューム、共有のいずれかが読み取り専用でマウントされている可能性があります。
explanation:
  en: >-
    The kernel remounts a filesystem read-only after I/O errors, and some node images have a
    read-only root. A share may be exported read-only. If the path lies outside the plugin's
    hostPath volumes, as with a moved or symlinked kubelet directory, the write hits the container's
    own read-only root.
  ja: カーネルは I/O エラーの後にファイルシステムを読み取り専用で再マウントします。ルートが読み取り専用のノードイメージや、読み取り専用でエクスポートされた共有もあります。kubelet ディレクトリの移動やシンボリックリンクなどで、パスがプラグインの hostPath の外にある場合は、コンテナ自身の読み取り専用のルートへの書き込みになります。
confirm:
  command: findmnt -T FAILED_PATH
  en: >-
    On the node, check whether the mount options include ro, and check dmesg for I/O errors. Replace
    FAILED_PATH with the path in the error, or its parent.
  ja: エラーにあるパスかその親を指定して、ノードで実行します。ro の有無と、dmesg の I/O エラーを確認します。
fix:
  en: >-
    Point the driver at a writable path and the real kubelet directory, or make the export and mount
    options read-write. After I/O errors, fix the disk or its connection, and then restart the pod
    so that the volume is mounted again.
  ja: ドライバーに書き込み可能なパスと実際の kubelet ディレクトリを設定するか、エクスポートとマウントオプションを読み書き可能にします。I/O エラーの後は、ディスクやその接続を直してから、Pod を再起動してボリュームをマウントし直します。
  by_hand: [stop-pods]
risk:
  en: >-
    A filesystem with I/O errors may be damaged, so back it up before writing to it again. Changing
    the driver's path does not move existing data. A share may be read-only on purpose.
  ja: I/O エラーが起きたファイルシステムは破損していることがあります。再び書き込む前にバックアップしてください。パスを変更してもデータは移動しません。共有が意図的に読み取り専用にされている場合もあります。
sources:
  - https://github.com/cert-manager/csi-driver/issues/240
  - https://github.com/ceph/ceph-csi/issues/2876
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Unknown desc = mkdir /mnt:
    read-only file system
near_misses:
  - >-
    touch: /data/x: Read-only file system
