operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Access Denied. Please ensure you have the right AWS permissions'
  - 'not authorized to perform: elasticfilesystem:CreateAccessPoint'
  - 'not authorized to perform: elasticfilesystem:TagResource'
  - 'not authorized to perform: elasticfilesystem:DescribeAccessPoints'
  - 'Please verify role has the correct AWS permissions for cross account mount'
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
summary:
  en: >-
    EFS denied the request because the IAM role that the EFS CSI controller uses lacks permission.
  ja: EFS CSI コントローラーが使う IAM ロールに権限がないため、EFS が要求を拒否しました。
explanation:
  en: >-
    Usually the controller has no role of its own and uses the node role, or its role has an older
    policy without elasticfilesystem:TagResource. For a file system in another account, the
    cross-account role needs the permissions.
  ja: 多くの場合、コントローラーに専用のロールがなくノードのロールを使っているか、ロールのポリシーが古く elasticfilesystem:TagResource がありません。別のアカウントのファイルシステムでは、クロスアカウントのロールに権限が必要です。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep -e AWS_ROLE_ARN -e AWS_CONTAINER_CREDENTIALS_FULL_URI
  en: >-
    Check whether the controller has its own IAM role. If the command prints nothing, no role is
    assigned. Otherwise, check that role's permissions.
  ja: コントローラーに専用の IAM ロールがあるか確認します。何も出力されなければ、ロールが割り当てられていません。出力があれば、そのロールの権限を確認します。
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
    failed to provision volume with StorageClass "efs-sc": rpc error: code = Unauthenticated desc =
    Access Denied. Please ensure you have the right AWS permissions: Access denied
near_misses:
  - >-
    Access Denied: bucket backups
