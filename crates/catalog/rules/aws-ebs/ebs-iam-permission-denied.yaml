operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'UnauthorizedOperation'
  - 'not authorized to perform: ec2:'
context:
  - 'ebs.csi.aws.com'
  - 'ebs.csi.eks.amazonaws.com'
  - 'aws-ebs'
  - 'volume in EC2'
  - 'EC2: CreateVolume'
  - 'StorageClass "gp2'
  - 'StorageClass "gp3'
  - 'StorageClass "ebs'
  - 'volume "vol-0'
  - 'volume vol-0'
  - 'ebs-csi-controller'
  - 'ebs-plugin'
  - 'dry-run EC2 API call'
  - 'failed to provision volume'
  - 'perform: ec2:CreateVolume'
  - 'perform: ec2:AttachVolume'
  - 'EBS volume "'
  - 'tach volume "vol-'
  - 'error listing AWS instances'
unless:
  - 'operation error S3'
  - 'Elastic Load Balancing'
  - 'Route 53'
  - 'velero'
  - 'backup storage'
  - 'pull image'
  - 'RunInstances'
  - 'CreateFleet'
  - 'NetworkInterface'
  - 'SecurityGroup'
  - 'TencentCloud'
summary:
  en: >-
    EC2 denied the EBS volume request because the IAM role that the EBS driver uses lacks
    permission.
  ja: EBS ドライバーが使う IAM ロールに権限がないため、EC2 が EBS ボリュームの操作を拒否しました。
explanation:
  en: >-
    Usually the controller has no role of its own and uses the node role. An outdated policy, a
    permissions boundary or a service control policy can also deny the request.
    AmazonEBSCSIDriverPolicyV2 denies imported volumes that lack the tag
    ebs.csi.aws.com/cluster=true.
  ja: 多くの場合、コントローラーに専用のロールがなく、ノードのロールを使っています。古いポリシー、アクセス許可の境界、サービスコントロールポリシーが拒否することもあります。AmazonEBSCSIDriverPolicyV2 は、ebs.csi.aws.com/cluster=true タグのないインポート済みボリュームを拒否します。
confirm:
  command: kubectl describe pods -n kube-system -l app=ebs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
  en: >-
    Check whether the controller has its own role. If the command prints nothing, the controller
    uses the node role or static keys. Error messages from recent versions also name the role and
    the action.
  ja: AWS_ROLE_ARN も AWS_CONTAINER_CREDENTIALS_FULL_URI もなければ、ノードのロールか静的なキーを使っています。最近のエラーメッセージにはロールとアクションも表示されます。
fix:
  en: >-
    Attach AmazonEBSCSIDriverPolicy or AmazonEBSCSIDriverPolicyV2 to a role, assign the role to
    ebs-csi-controller-sa through Pod Identity or IRSA, and restart the ebs-csi-controller
    Deployment. With AmazonEBSCSIDriverPolicyV2, also tag imported volumes with
    ebs.csi.aws.com/cluster=true. The in-tree plugin and EKS Auto Mode use the control plane's role
    instead. If the message reports an explicit deny, meet the conditions of the policy that denies
    the request.
  ja: AmazonEBSCSIDriverPolicy(または V2)を付けたロールを Pod Identity か IRSA で ebs-csi-controller-sa に割り当て、ebs-csi-controller Deployment を再起動する。V2 では、インポート済みボリュームに ebs.csi.aws.com/cluster=true タグも付けます。in-tree プラグインと EKS Auto Mode はコントロールプレーンのロールを使います。明示的な拒否と表示される場合は、そのポリシーの条件を満たしてください。
risk:
  en: >-
    Use a dedicated role, because other pods can also use the node role's permissions. If you tag an
    imported volume with ebs.csi.aws.com/cluster=true, the driver can delete that volume, so first
    set its PV's reclaim policy to Retain.
  ja: ノードのロールの権限は他の Pod も利用できるため、専用のロールを使ってください。ボリュームに ebs.csi.aws.com/cluster タグを付けるとドライバーが削除できるようになるため、PV の回収ポリシーは Retain にしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1449
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
examples:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: UnauthorizedOperation: You are not
    authorized to perform this operation. Encoded authorization failure message: abc
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = Could not
    attach volume "vol-0abc" to node "i-0def": could not attach volume "vol-0abc" to node "i-0def":
    UnauthorizedOperation: You are not authorized to perform this operation.
near_misses:
  - >-
    UnauthorizedOperation: You are not authorized to perform this operation. ec2:RunInstances
  - >-
    failed to provision volume with StorageClass "cbs": [TencentCloudSDKError]
    Code=UnauthorizedOperation
