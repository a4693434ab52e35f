operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'mount.nfs4: Connection timed out'
  - 'mount.nfs: Connection timed out'
  - 'Mount attempt*failed due to timeout'
  - 'Connection to the mount target IP address*timeout'
  - 'Cannot connect to file system mount target'
  - 'MountVolume.SetUp failed*code = DeadlineExceeded'
  - 'mounter.SetupAt failed*deadline exceeded'
  - 'mount.nfs4: Connection reset by peer'
  - 'mount.nfs4: mount system call failed'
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
  - 'mount target IP address'
  - 'file system mount target'
  - 'Mount attempt*failed due to timeout'
summary:
  en: >-
    The node cannot connect to EFS, likely because the mount target's security group does not allow
    TCP 2049 from the nodes.
  ja: ノードが EFS に接続できません。マウントターゲットのセキュリティグループが、ノードからの TCP 2049 を許可していない可能性があります。
explanation:
  en: >-
    The node, not the pod, connects to the mount target. A network ACL or a missing route can also
    block the connection. With the EFS CSI driver, mounts can also time out if its efs-csi-node pod
    is short of memory, or if an old version hangs on concurrent mounts. Any warning about
    amazon-efs-mount-watchdog is unrelated.
  ja: マウントターゲットに接続するのは Pod ではなくノードです。ネットワーク ACL や経路の不足でも接続が遮断されます。EFS CSI ドライバーを使っていて一部のマウントだけが失敗する場合は、efs-csi-node Pod のメモリ不足や、古いバージョンでの同時マウントによるハングも考えられます。amazon-efs-mount-watchdog の警告が出ていても、無視してかまいません。
confirm:
  command: nc -vz -w 5 MOUNT_TARGET_IP 2049
  en: >-
    On the pod's node, test the connection to the mount target. A timeout confirms that traffic is
    blocked. Replace MOUNT_TARGET_IP with the address from aws efs describe-mount-targets.
  ja: aws efs describe-mount-targets で調べたアドレスを指定し、Pod のノードで実行します。タイムアウトすれば、通信が遮断されています。
fix:
  en: >-
    Allow inbound TCP 2049 from the nodes' security group on every mount target, and check the
    nodes' outbound rules, network ACLs and routes. If the port is reachable and you use the EFS CSI
    driver, check efs-csi-node for restarts, raise its memory limit, and upgrade the driver if it is
    old.
  ja: すべてのマウントターゲットでノードのセキュリティグループからの TCP 2049 を許可し、ノードのアウトバウンドルール、ネットワーク ACL、ルートを確認する。ポートに到達でき、EFS CSI ドライバーを使っている場合は、efs-csi-node の再起動の有無を確認してメモリ上限を引き上げ、ドライバーが古ければアップグレードします。
risk:
  en: >-
    Allow port 2049 only from the nodes, because without a file system policy, any client that
    reaches it can mount the file system. If you update the EFS CSI driver, drain each node first,
    because restarting the driver can hang existing mounts.
  ja: ファイルシステムポリシーがない場合、ポート 2049 に到達できるクライアントはどれでもマウントできます。許可はノードだけに限定してください。efs-csi-node の再起動やアップグレードでノードの EFS マウントがハングすることがあるため、先にノードを drain してください。
lesson: volumes
sources:
  - https://github.com/aws/efs-utils/issues/22
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/262
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/141
  - https://github.com/aws/efs-utils/blob/def6e74fbbe891d07212b5bcd82109d5e5b59be7/src/efs_utils_common/network_utils.py
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/faq.md
  - https://github.com/aws/efs-utils/issues/32
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/763
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/765
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not mount
    "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32 Mounting
    arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: mount.nfs4:
    Connection timed out
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not mount
    "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32 Mounting
    arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: Mount attempt 1/3
    failed due to timeout after 15 sec, wait 0 sec before next attempt.
  - >-
    MountVolume.SetUp failed for volume "efs-pv" : rpc error: code = DeadlineExceeded desc = context
    deadline exceeded
near_misses:
  - >-
    mount.nfs: Connection timed out
  - >-
    MountVolume.SetUp failed for volume "juicefs-pv" : rpc error: code = DeadlineExceeded desc =
    context deadline exceeded
