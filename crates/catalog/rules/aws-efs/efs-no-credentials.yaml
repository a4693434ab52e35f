operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'NoCredentialProviders'
  - 'no EC2 IMDS role found'
  - 'no EC2 instance role found'
context:
  - 'efs.csi.aws.com'
  - 'aws-efs'
  - 'StorageClass "efs'
  - 'Describe File System'
  - 'List Access Points'
  - 'operation error EFS'
  - 'ensure you have the right AWS permissions'
  - 'perform: elasticfilesystem:'
  - 'for cross account mount'
unless:
  - 'operation error S3'
  - 'Elastic Load Balancing'
  - 'Route 53'
  - 'velero'
  - 'backup storage'
  - 'pull image'
  - 'volume in EC2'
  - 'EC2: CreateVolume'
  - 'Could not attach'
overrides:
  - efs-iam-permission-denied
summary:
  en: >-
    The EFS CSI controller cannot call the EFS API because it has no AWS credentials.
  ja: AWS の認証情報がないため、EFS CSI コントローラーが EFS の API を呼び出せません。
explanation:
  en: >-
    The controller normally gets credentials from an IAM role that is assigned to its
    ServiceAccount. Without one, it tries to get the node role's credentials from the instance
    metadata service (IMDS), which pods often cannot reach.
  ja: コントローラーは通常、ServiceAccount に割り当てられた IAM ロールから認証情報を取得します。ロールがなければインスタンスメタデータサービス(IMDS)からノードのロールの認証情報を取得しようとしますが、Pod からは到達できないことがよくあります。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
  en: >-
    Check whether the controller has an IAM role. If the command prints nothing, no role is
    assigned.
  ja: コントローラーに IAM ロールがあるか確認します。何も出力されなければ、ロールが割り当てられていません。
fix:
  en: >-
    Attach AmazonEFSCSIDriverPolicy to a dedicated IAM role, and assign the role to the
    efs-csi-controller-sa ServiceAccount through Pod Identity or IRSA. Then restart the
    efs-csi-controller Deployment.
  ja: 専用の IAM ロールに AmazonEFSCSIDriverPolicy を付け、Pod Identity か IRSA で efs-csi-controller-sa ServiceAccount に割り当てます。その後、efs-csi-controller Deployment を再起動します。
risk:
  en: >-
    Do not add permissions to the node role, because every pod that can reach instance metadata can
    use that role.
  ja: ノードのロールはインスタンスメタデータにアクセスできるすべての Pod が利用できるため、権限を追加しないでください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/359
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/iam-policy-create.md
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "efs-sc": rpc error: code = Internal desc = Failed
    to fetch Access Points or Describe File System: List Access Points failed: operation error EFS:
    DescribeAccessPoints, get identity: get credentials: failed to refresh cached credentials, no
    EC2 IMDS role found
near_misses:
  - >-
    NoCredentialProviders: no valid providers in chain
