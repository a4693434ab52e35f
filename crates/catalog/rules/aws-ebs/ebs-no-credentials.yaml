operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'NoCredentialProviders'
  - 'no EC2 IMDS role found'
  - 'no EC2 instance role found'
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
  - 'Describe File System'
  - 'access point'
summary:
  en: >-
    The EBS CSI controller has no AWS credentials because its pods get no IAM role from IRSA, Pod
    Identity or instance metadata.
  ja: EBS CSI コントローラーに AWS 認証情報がありません。IRSA、Pod Identity、インスタンスメタデータのどれからも IAM ロールを取得できていません。
explanation:
  en: >-
    Without a role on its service account, the controller falls back to the node role. That fails if
    the IMDSv2 hop limit is 1, as is common on Amazon Linux 2023 nodes, or if the node has no
    instance profile. Pods created before a role was assigned do not receive it. The awsAccessSecret
    setting takes the names of Secret keys, not the credentials themselves.
  ja: サービスアカウントにロールがない場合、コントローラーはノードのロールを使おうとします。IMDSv2 のホップ制限が 1 の場合(Amazon Linux 2023 のノードでよくあります)や、インスタンスプロファイルがない場合は失敗します。ロールの割り当て前に作成された Pod には反映されません。awsAccessSecret には、認証情報そのものではなく Secret のキー名を指定します。
confirm:
  command: kubectl describe pods -n kube-system -l app=ebs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
  en: >-
    Check whether the controller pods have their own IAM role. If the command prints nothing, they
    do not.
  ja: AWS_ROLE_ARN も AWS_CONTAINER_CREDENTIALS_FULL_URI もなければ、Pod に専用のロールがありません。
fix:
  en: >-
    Assign an IAM role with AmazonEBSCSIDriverPolicy to kube-system/ebs-csi-controller-sa through
    Pod Identity or the eks.amazonaws.com/role-arn annotation, then restart the ebs-csi-controller
    Deployment. Outside EKS, use an instance profile with an IMDS hop limit of at least 2, or the
    aws-secret Secret.
  ja: Pod Identity または eks.amazonaws.com/role-arn アノテーションで AmazonEBSCSIDriverPolicy 付きの IAM ロールを kube-system/ebs-csi-controller-sa に割り当て、ebs-csi-controller Deployment を再起動する。EKS 以外では、インスタンスプロファイル(IMDS のホップ制限は 2 以上)か aws-secret Secret を使います。
risk:
  en: >-
    Prefer a dedicated IAM role for the driver. If you use the node's instance profile instead, its
    permissions are available to every pod that can reach instance metadata.
  ja: ノードのロールに付与した権限は、インスタンスメタデータにアクセスできるすべての Pod が利用できます。ドライバー専用のロールを使ってください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/714
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/763
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2452
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
examples:
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: NoCredentialProviders: no valid
    providers in chain
  - >-
    failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not
    create volume "pvc-1f0c": could not create volume in EC2: operation error EC2: CreateVolume, get
    identity: get credentials: failed to refresh cached credentials, no EC2 IMDS role found,
    operation error ec2imds: GetMetadata, canceled, context deadline exceeded
  - >-
    Could not attach volume "vol-0abc" to node "i-0def": error listing AWS instances:
    NoCredentialProviders: no valid providers in chain
near_misses:
  - >-
    operation error S3: PutObject, failed to refresh cached credentials, no EC2 IMDS role found
