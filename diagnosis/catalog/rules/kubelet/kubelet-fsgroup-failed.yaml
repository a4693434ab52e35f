title: 'MountVolume.SetUp failed for volume "…" : applyFSGroup failed for vol'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'applyFSGroup failed for vol'
summary:
  en: >-
    The kubelet could not apply fsGroup, likely because the storage does not let root change the
    ownership of the files.
  ja: kubelet が fsGroup を適用できませんでした。ストレージが root によるファイルの所有権の変更を許可していない可能性があります。
explanation:
  en: >-
    With fsGroup, the kubelet changes the group of every file. If the message says "permission
    denied", the cause is usually an NFS export with root squashing. "Input/output error" or
    "read-only file system" indicates a disk or filesystem fault. A missing mount path indicates
    that the driver is configured with the wrong kubelet directory.
  ja: fsGroup があると、kubelet はすべてのファイルのグループを変更します。permission denied の多くは root_squash の NFS エクスポートが原因です。input/output error や read-only file system はディスクかファイルシステムの障害を、マウントパスがない場合はドライバーの kubelet ディレクトリの誤りを示します。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Read the end of the FailedMount message to see which case applies.
  ja: FailedMount メッセージの末尾で、どのケースかを判断します。
fix:
  en: >-
    For permission errors, set the ownership on the server and use supplementalGroups instead of
    fsGroup. For I/O errors, check the node's kernel log. For a missing path, correct the driver's
    kubelet directory. fsGroupChangePolicy: OnRootMismatch avoids most repeated changes.
  ja: >-
    権限のエラーなら、サーバー側で所有権を設定し、fsGroup の代わりに supplementalGroups を使います。I/O エラーならノードのカーネルログを確認し、パスがないならドライバーの kubelet ディレクトリを修正します。fsGroupChangePolicy: OnRootMismatch を設定すると、変更の繰り返しをほぼ避けられます。
lesson: volumes
sources:
  - https://github.com/dell/csm/issues/880
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/volume/volume_linux.go
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : applyFSGroup failed for vol 42: open
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~csi/data/mount: permission denied
near_misses:
  - >-
    mounter.SetupAt fsGroup [2000] applied successfully to vol-42
