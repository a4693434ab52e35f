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
  en: >-
    The EFS mount failed, likely because the subdirectory in the PV does not exist, or the driver is
    too old to parse its path.
  ja: EFS のマウントに失敗しました。PV に指定したサブディレクトリがないか、ドライバーが古くそのパスを解釈できない可能性があります。
explanation:
  en: >-
    The driver does not create the path in a static volumeHandle. With an access point, the path is
    relative to its root directory, which may have been deleted. If the source in the message has
    the form fs-ID:/path:/, the driver is too old to parse a path in volumeHandle.
  ja: ドライバーは静的な volumeHandle のパスを作成しません。アクセスポイントを使う場合、パスはそのルートディレクトリからの相対パスで、ルートディレクトリが削除されていることもあります。メッセージのマウント元が fs-ID:/path:/ の形式なら、ドライバーが古く、volumeHandle のパスを解釈できていません。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Check that the path and the access point in VolumeHandle exist. VolumeHandle contains the file
    system ID, the path and the access point ID, separated by colons.
  ja: VolumeHandle は「ファイルシステム:パス:アクセスポイント」の形式です。パスとアクセスポイントが存在するか確認します。
fix:
  en: >-
    Mount the root of the file system and create the directory, or use an access point that creates
    its root directory. If the message shows fs-ID:/path:/, upgrade the driver, or use a
    volumeHandle without a path and set subPath in the pod.
  ja: ファイルシステムのルートをマウントしてディレクトリを作成するか、ルートディレクトリを自動作成するアクセスポイントを使う。fs-ID:/path:/ の場合は、ドライバーをアップグレードするか、パスのない volumeHandle と Pod の subPath を使います。
risk:
  en: >-
    Creating the missing directory does not restore its data. If it held data, check the path or
    restore a backup first. Restarting or upgrading efs-csi-node can hang the node's EFS mounts, so
    drain the node first.
  ja: ディレクトリを作成してもデータは戻りません。元のディレクトリにデータがあった場合は、先にパスを確認するかバックアップから復元してください。efs-csi-node の再起動やアップグレードでノードの EFS マウントがハングすることがあるため、先にノードを drain してください。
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
