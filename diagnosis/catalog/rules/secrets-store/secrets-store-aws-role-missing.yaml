title: An IAM role must be associated with service account
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'IAM role must be associated with service account'
summary:
  en: The AWS secrets provider has no credentials because the pod's service account has no IAM role.
  ja: AWS のシークレットプロバイダーに認証情報がありません。Pod のサービスアカウントに IAM ロールが関連付けられていません。
explanation:
  en: >-
    The provider uses the pod's service account, never the node's role. The role annotation may be
    missing, or the pod may use the default service account. EKS Pod Identity is used only if the
    SecretProviderClass enables it.
  ja: プロバイダーはノードのロールではなく、Pod のサービスアカウントを使います。アノテーションがないか、Pod が default のアカウントを使っていることが考えられます。EKS Pod Identity は、SecretProviderClass で指定した場合にのみ使われます。
confirm:
  command: kubectl describe serviceaccount -n NAMESPACE
  en: >-
    Check the service account in the message. A missing eks.amazonaws.com/role-arn annotation
    confirms the cause.
  ja: メッセージのアカウントに eks.amazonaws.com/role-arn アノテーションがありません。
fix:
  en: >-
    Annotate the pod's ServiceAccount with the role's ARN. For EKS Pod Identity, set usePodIdentity:
    "true" in the SecretProviderClass instead.
  ja: >-
    Pod の ServiceAccount に、ロールの ARN をアノテーションとして付けます。EKS Pod Identity では、代わりに SecretProviderClass で usePodIdentity: "true" を指定します。
  yaml: |
    # ServiceAccount
    metadata:
      annotations:
        eks.amazonaws.com/role-arn: ROLE_ARN
risk:
  en: Every pod that uses the ServiceAccount gets the role, so avoid the default ServiceAccount.
  ja: その ServiceAccount を使うすべての Pod にロールが与えられるため、default の ServiceAccount は避けてください。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/README.md
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/server/server.go
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: An IAM role must be associated with service
    account default (namespace: default)
near_misses:
  - >-
    Role ARN for default:web is arn:aws:iam::111122223333:role/web
