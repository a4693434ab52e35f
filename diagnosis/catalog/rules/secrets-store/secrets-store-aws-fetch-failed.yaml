title: Failed to fetch secret from all regions
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to fetch secret from all regions'
  - 'Failed to fetch parameters from all regions'
  - 'Failed fetching secret*AccessDenied'
  - 'Failed fetching secret*ResourceNotFoundException'
  - 'Failed fetching parameters*AccessDenied'
  - 'secrets store object*invalid parameters:'
unless:
  - 'AssumeRoleWithWebIdentity'
summary:
  en: >-
    The AWS provider could not read the secret, likely because the pod's IAM role lacks permission
    or the name or region is wrong.
  ja: AWS のプロバイダーがシークレットを読み取れません。Pod の IAM ロールに権限がないか、名前やリージョンが誤っている可能性があります。
explanation:
  en: >-
    The provider often hides the AWS error. Other causes are a trust policy that does not match the
    service account, a missing kms:Decrypt permission, no route to STS or Secrets Manager, and a
    wrong jmesPath key.
  ja: プロバイダーは AWS のエラーを表示しないことがよくあります。ほかの原因には、サービスアカウントと一致しない信頼ポリシー、kms:Decrypt 権限の不足、STS や Secrets Manager への経路がないこと、jmesPath のキーの誤りがあります。
confirm:
  command: aws secretsmanager describe-secret --secret-id SECRET_ID
  en: >-
    Check that the secret exists in the cluster's region. If it does, compare its ARN and KMS key
    with the role's policy. Replace SECRET_ID with the name in the message.
  ja: メッセージの名前とクラスターのリージョンを指定します。シークレットが存在する場合は、その ARN と KMS キーをロールのポリシーと比較します。
fix:
  en: >-
    Check objectName and region in the SecretProviderClass, then let the ServiceAccount's role read
    the secret. A customer managed key also needs kms:Decrypt, and a parameter needs
    ssm:GetParameters.
  ja: SecretProviderClass の objectName と region を確認し、ServiceAccount のロールにシークレットの読み取りを許可します。カスタマーマネージドキーには kms:Decrypt が、パラメーターには ssm:GetParameters も必要です。
  command: aws iam put-role-policy --role-name ROLE_NAME --policy-name read-SECRET_NAME --policy-document '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["secretsmanager:GetSecretValue","secretsmanager:DescribeSecret"],"Resource":"SECRET_ARN"}]}'
risk:
  en: Every pod that uses the role can then read the secret.
  ja: そのロールを使うすべての Pod がシークレットを読めるようになります。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/176
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/401
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/provider/secrets_manager_provider.go
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/provider/parameter_store_provider.go
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/465
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: Failed to fetch secret from all regions: prod/db
near_misses:
  - >-
    Role ARN for default:web is arn:aws:iam::111122223333:role/web
