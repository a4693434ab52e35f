operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
  - 'No OpenIDConnect provider found'
  - 'InvalidIdentityToken'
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
  - efs-no-credentials
  - efs-iam-permission-denied
summary:
  en: >-
    The EFS CSI controller cannot assume its IAM role because the role's trust policy or the
    cluster's OIDC provider is misconfigured.
  ja: ロールの信頼ポリシーかクラスターの OIDC プロバイダーの設定が誤っているため、EFS CSI コントローラーが IAM ロールを引き受けられません。
explanation:
  en: >-
    With IAM roles for service accounts (IRSA), the controller exchanges its ServiceAccount token
    for AWS credentials. AWS accepts the token only if the cluster's OIDC provider is registered in
    IAM, and the role exists and trusts that ServiceAccount.
  ja: IRSA では、コントローラーは ServiceAccount のトークンを AWS の認証情報と交換します。AWS がトークンを受け入れるのは、クラスターの OIDC プロバイダーが IAM に登録されており、ロールが存在してその ServiceAccount を信頼している場合だけです。
confirm:
  command: kubectl describe pods -n kube-system -l app=efs-csi-controller | grep AWS_ROLE_ARN
  en: >-
    Find the role that the controller tries to assume, then read its trust policy in IAM.
  ja: コントローラーが引き受けようとしているロールを調べ、IAM でその信頼ポリシーを確認します。
fix:
  en: >-
    Register the cluster's OIDC provider in IAM, and allow
    system:serviceaccount:kube-system:efs-csi-controller-sa in the role's trust policy. Then restart
    the efs-csi-controller Deployment.
  ja: クラスターの OIDC プロバイダーを IAM に登録し、ロールの信頼ポリシーで system:serviceaccount:kube-system:efs-csi-controller-sa を許可します。その後、efs-csi-controller Deployment を再起動します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/359
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/iam-policy-create.md
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/pkg/driver/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "efs-sc": rpc error: code = Internal desc = Failed
    to fetch Access Points or Describe File System: List Access Points failed: WebIdentityErr:
    failed to retrieve credentials caused by: AccessDenied: Not authorized to perform
    sts:AssumeRoleWithWebIdentity
near_misses:
  - >-
    Not authorized to perform sts:AssumeRoleWithWebIdentity
