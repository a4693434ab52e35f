title: 'mount.nfs4: mounting … failed, reason given by server: No such file or directory'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'reason given by server: No such file or directory'
context:
  - 'efs.csi.aws.com'
  - '-t efs'
  - 'amazon-efs'
  - 'aws-efs'
  - 'mount.efs'
  - 'fsap-'
  - '.efs.*.amazonaws.com'
  - '"efs-'
  - 'Could not mount "fs-*:/"'
summary:
  en: The EFS mount failed, likely because the directory that the PV specifies does not exist.
  ja: EFS のマウントに失敗しました。PV に指定したディレクトリが存在しない可能性があります。
explanation:
  en: >-
    The driver does not create the path in a static PV's volumeHandle. With an access point, the
    path is relative to the access point's root directory, which may have been deleted.
  ja: ドライバーは静的 PV の volumeHandle のパスを作成しません。アクセスポイントを使う場合、パスはそのルートディレクトリからの相対パスで、ルートディレクトリが削除されていることもあります。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Find the path in VolumeHandle, which contains the file system ID, the path and any access point
    ID, separated by colons.
  ja: VolumeHandle のパスを確認します。VolumeHandle は「ファイルシステム:パス:アクセスポイント」の形式です。
fix:
  en: >-
    Mount the file system's root (or the PV's access point) on any client, and create the directory
    from the PV's volumeHandle.
  ja: 任意のクライアントでファイルシステムのルート(または PV のアクセスポイント)をマウントし、PV の volumeHandle にあるディレクトリを作成します。
  command: mkdir -p MOUNT_POINT/DIRECTORY
risk:
  en: >-
    Creating the missing directory does not restore its data. If it held data, check the path or
    restore a backup first.
  ja: ディレクトリを作成してもデータは戻りません。元のディレクトリにデータがあった場合は、先にパスを確認するかバックアップから復元してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/239
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/505
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/node.go
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/110
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not mount
    "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32 Mounting
    arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: mount.nfs4: mounting
    127.0.0.1:/dir1 failed, reason given by server: No such file or directory
near_misses:
  - >-
    mount.nfs: mounting 10.0.0.5:/export failed, reason given by server: No such file or directory
