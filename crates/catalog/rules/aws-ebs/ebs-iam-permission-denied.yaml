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
    Usually the driver's controller has no role of its own and uses the node role. An outdated
    policy, a permissions boundary or a service control policy can also deny the request.
    AmazonEBSCSIDriverPolicyV2 covers an imported volume only if it has the tag
    ebs.csi.aws.com/cluster=true. With the in-tree plugin or EKS Auto Mode, the control plane's role
    needs the permissions instead.
  ja: 多くの場合、ドライバーのコントローラーに専用のロールがなく、ノードのロールを使っています。古いポリシー、アクセス許可の境界、サービスコントロールポリシーが拒否することもあります。AmazonEBSCSIDriverPolicyV2 がインポート済みボリュームを許可するのは、ebs.csi.aws.com/cluster=true タグがある場合だけです。in-tree プラグインと EKS Auto Mode では、代わりにコントロールプレーンのロールに権限が必要です。
confirm:
  command: kubectl describe pods -n kube-system -l app=ebs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
  en: >-
    Check whether the driver's controller has its own IAM role. If the command prints nothing, the
    controller uses the node role or static keys.
  ja: ドライバーのコントローラーに専用の IAM ロールがあるか確認します。何も出力されなければ、ノードのロールか静的なキーを使っています。
fix:
  en: >-
    Attach AmazonEBSCSIDriverPolicy or AmazonEBSCSIDriverPolicyV2 to a dedicated IAM role, and
    assign the role to the ebs-csi-controller-sa ServiceAccount through Pod Identity or IRSA. Then
    restart the ebs-csi-controller Deployment. If you choose the V2 policy, also tag any volumes
    that the driver did not create with ebs.csi.aws.com/cluster=true.
  ja: 専用の IAM ロールに AmazonEBSCSIDriverPolicy か AmazonEBSCSIDriverPolicyV2 を付け、Pod Identity か IRSA で ebs-csi-controller-sa ServiceAccount に割り当てます。その後、ebs-csi-controller Deployment を再起動します。V2 を選ぶ場合は、ドライバー以外が作成したボリュームに ebs.csi.aws.com/cluster=true タグも付けます。
risk:
  en: >-
    Do not add permissions to the node role, because other pods can use that role. If you tag an
    existing volume for the driver to manage, the driver can delete it, so first set its PV's
    reclaim policy to Retain.
  ja: ノードのロールは他の Pod も利用できるため、権限を追加しないでください。ドライバーに管理させるタグを既存のボリュームに付けると、ドライバーがそれを削除できるようになるため、先に PV の回収ポリシーを Retain にしてください。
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
