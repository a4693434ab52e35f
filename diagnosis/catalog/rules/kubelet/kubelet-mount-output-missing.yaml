title: 'mount failed: exit status 32'
operation: mount
persistence: unknown
confidence: generic
patterns:
  # The first line alone is not enough: the rest may be in the input as a separate message.
  - 'status 32 Mounting command'
unless:
  # The message has the output of mount, with or without its label.
  - 'output'
  - 'stderr'
  - 'mount:'
  - 'mount.'
  - 'mount error'
  # Other generic rules say more about these, but their patterns are shorter.
  - 'exit status 32*-t nfs'
  - 'error mounting NFS volume'
  - 'failed to mount smb server'
  - 'device not found'
  - 'DeviceNotFound'
  - 'find device path'
  - 'format of disk'
  - 'mkfs error'
  - 'nvme-fabrics'
  - 'input/output error'
  - 'I/O error'
  - 'read-only file system'
cleared_by:
  - 'Output:'
summary:
  en: >-
    The mount command failed. The cause is likely in the Output line, which is missing from this
    message.
  ja: mount コマンドが失敗しました。原因は Output の行に示されている可能性がありますが、このメッセージにはその行がありません。
explanation:
  en: >-
    Exit status 32 only means that mount failed. For a share, the usual causes are a server that is
    down or behind a firewall, a missing NFS or SMB client on the node, a wrong path, or denied
    access. For a disk, they are a wrong fsType or mount option, a busy device, or a damaged
    filesystem.
  ja: 終了ステータス 32 は、mount が失敗したことだけを示します。共有でよくある原因は、サーバーの停止やファイアウォールによる遮断、ノードの NFS や SMB のクライアントの不足、パスの誤り、アクセスの拒否です。ディスクでは、fsType やマウントオプションの誤り、使用中のデバイス、ファイルシステムの破損です。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Read the full FailedMount event. The text after "Output:" gives the reason.
  ja: FailedMount イベントを最後まで読みます。「Output:」の後に理由が表示されます。
fix:
  en: >-
    Before changing anything, run the diagnosis again with the whole message, including the Output
    line. If the event is cut off too, take the message from the log of the kubelet or the CSI node
    plugin. For a network share, also check that no firewall blocks the node from reaching the
    server (TCP 2049 for NFS, 445 for SMB).
  ja: 何かを変更する前に、Output を含むメッセージ全体を診断します。イベントも途中で切れている場合は、kubelet か CSI ノードプラグインのログを読みます。共有では、ノードからファイアウォールを通ってサーバーに到達できるか確認します(NFS は TCP 2049、SMB は 445)。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/333
  - https://github.com/kubernetes/mount-utils/blob/a6241358a7bfb2d5433d18dd868d13a1ac6fe85b/mount_linux.go
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t
near_misses:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t ext4 /dev/sdb /mnt Output: unknown error
  - >-
    mount failed: exit status 32: mount: wrong fs type, bad option, bad superblock on /dev/sdb
  - >-
    mount failed: exit status 32 Mounting command: mount Mounting arguments: -t nfs 10.0.0.5:/export
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32
