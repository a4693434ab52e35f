title: 'mount.nfs4: Connection timed out'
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
  en: Allow NFS from the nodes' security group in that of each mount target.
  ja: 各マウントターゲットのセキュリティグループで、ノードのセキュリティグループからの NFS を許可します。
  command: aws ec2 authorize-security-group-ingress --group-id EFS_GROUP_ID --protocol tcp --port 2049 --source-group NODE_GROUP_ID
then:
  - en: >-
      If it is already allowed, check network ACLs and routes, and whether efs-csi-node was
      OOMKilled.
    ja: すでに許可されている場合は、ネットワーク ACL とルート、efs-csi-node が OOMKilled になっていないかを確認します。
risk:
  en: Without a file system policy, any client that reaches port 2049 can mount the file system.
  ja: ファイルシステムポリシーがない場合、ポート 2049 に接続できるクライアントは、どれもファイルシステムをマウントできます。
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
