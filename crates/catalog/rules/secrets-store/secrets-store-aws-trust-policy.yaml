operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
  - 'No OpenIDConnect provider found'
  - 'InvalidIdentityToken'
context:
  - 'secrets store object'
  - 'Failed fetching secret'
  - 'Failed fetching parameters'
  - 'Failure getting secret values'
unless:
  - 'failed to provision volume'
summary:
  en: >-
    The AWS secrets provider cannot assume the IAM role, likely because its trust policy does not
    match the service account.
  ja: AWS のシークレットプロバイダーが IAM ロールを引き受けられません。信頼ポリシーがサービスアカウントと一致していない可能性があります。
explanation:
  en: >-
    The role must trust the cluster's OIDC provider, with the pod's namespace and service account as
    the subject. The OIDC provider may also be missing from IAM.
  ja: ロールは、Pod の Namespace とサービスアカウントをサブジェクトとして、クラスターの OIDC プロバイダーを信頼する必要があります。IAM に OIDC プロバイダーが登録されていないことも考えられます。
confirm:
  command: aws iam get-role --role-name ROLE_NAME
  en: >-
    Check the OIDC provider and the sub condition in the role's trust policy. Replace ROLE_NAME with
    the role in the service account's annotation.
  ja: サービスアカウントのアノテーションにあるロールを指定します。OIDC プロバイダーと sub の条件を確認します。
fix:
  en: >-
    Register the cluster's OIDC provider in IAM. In the role's trust policy, allow that provider
    with the subject system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT and the audience
    sts.amazonaws.com. Replace SERVICE_ACCOUNT with the name of the pod's service account.
  ja: クラスターの OIDC プロバイダーを IAM に登録し、ロールの信頼ポリシーで system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT とオーディエンス sts.amazonaws.com を許可する。SERVICE_ACCOUNT は Pod のサービスアカウント名に置き換えます。
risk:
  en: >-
    Trusting a service account lets every pod that uses it read the role's secrets. Grant access
    only to the secrets that the workload needs.
  ja: サービスアカウントを信頼すると、それを使うすべての Pod がロールのシークレットを読み取れます。必要なシークレットだけを許可してください。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/README.md
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/17
  - https://github.com/namespacelabs/foundation/issues/801
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: us-east-1: Failed fetching secret db:
    WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to
    perform sts:AssumeRoleWithWebIdentity
near_misses:
  - >-
    ebs.csi.aws.com: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity
