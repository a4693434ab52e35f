operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to resolve "*.efs.'
  - 'Failed to resolve server fs-*.efs.'
  - 'No matching mount target in the az'
  - 'mount target ip address cannot be found'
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
  - 'mount target'
summary:
  en: >-
    The EFS DNS name does not resolve, likely because the file system has no mount target in the
    node's VPC and zone.
  ja: EFS の DNS 名を解決できません。ノードの VPC とゾーンにマウントターゲットがない可能性があります。
explanation:
  en: >-
    The name resolves only through the VPC's Amazon DNS server, in a zone that has a mount target.
    Other causes are a wrong file system ID, disabled VPC DNS attributes and a mount target created
    minutes ago. When DNS fails, the mount helper can look up the address through the AWS API
    instead, if it has botocore and the required permissions.
  ja: この名前は、マウントターゲットのあるゾーンで VPC の Amazon DNS サーバーを使う場合にだけ解決できます。ファイルシステム ID の誤り、VPC の DNS 属性が無効であること、マウントターゲットの作成直後であることも原因になります。DNS で解決できない場合、botocore と必要な権限があれば、マウントヘルパーは代わりに AWS API でアドレスを検索できます。
confirm:
  command: aws efs describe-mount-targets --file-system-id FILE_SYSTEM_ID
  en: >-
    Look for an available mount target in the node's VPC and zone. Replace FILE_SYSTEM_ID with the
    file system ID in the message.
  ja: メッセージの fs- で始まる ID を指定し、ノードの VPC とゾーンに available のマウントターゲットがあるか確認します。
fix:
  en: >-
    Create a mount target in every zone that has nodes. If the mount targets exist, check the file
    system ID and enable DNS resolution and DNS hostnames on the VPC. If you use another VPC or
    custom DNS, set the mounttargetip mount option, or grant elasticfilesystem:DescribeMountTargets
    and ec2:DescribeAvailabilityZones to efs-csi-node-sa so that the driver can look up the address.
  ja: ノードがあるすべてのゾーンにマウントターゲットを作成します。すでにある場合は、ファイルシステム ID を確認し、VPC の DNS 解決と DNS ホスト名を有効にします。別の VPC や独自の DNS では、mounttargetip マウントオプションを使うか、ドライバーがアドレスを検索できるよう efs-csi-node-sa に elasticfilesystem:DescribeMountTargets と ec2:DescribeAvailabilityZones を許可します。
lesson: volumes
sources:
  - https://github.com/aws/efs-utils/blob/def6e74fbbe891d07212b5bcd82109d5e5b59be7/src/mount_efs/dns_resolver.py
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/faq.md
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not mount
    "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32 Mounting
    arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: Failed to resolve
    "fs-0abc.efs.us-east-1.amazonaws.com" - check that your file system ID is correct, and ensure
    that the VPC has an EFS mount target for this file system ID.
near_misses:
  - >-
    mount.nfs: Failed to resolve server nfs.example.com: Name or service not known
