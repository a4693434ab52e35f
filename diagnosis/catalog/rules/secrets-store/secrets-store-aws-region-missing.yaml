title: failed to retrieve region from node
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'failed to retrieve region from node'
summary:
  en: >-
    The AWS secrets provider cannot determine the region, likely because neither the
    SecretProviderClass nor the node specifies one.
  ja: AWS のシークレットプロバイダーがリージョンを判別できません。SecretProviderClass にもノードにも指定がない可能性があります。
explanation:
  en: >-
    Without a region parameter, the provider reads the node's topology.kubernetes.io/region label,
    which clusters outside EKS often lack. The lookup also fails if the provider cannot reach the
    API server or lacks permission to read pods and nodes.
  ja: region パラメーターがない場合、プロバイダーはノードの topology.kubernetes.io/region ラベルを読み取ります。EKS 以外のクラスターには、このラベルがないことがよくあります。API サーバーに接続できない場合や、Pod とノードの読み取り権限がない場合も失敗します。
confirm:
  command: kubectl get nodes -L topology.kubernetes.io/region
  en: Check whether the nodes have a region label. An empty REGION column confirms the cause.
  ja: REGION 列が空になっています。
fix:
  en: >-
    Set region under parameters in the SecretProviderClass. If the message says forbidden, correct
    the provider's ClusterRoleBinding.
  ja: SecretProviderClass の parameters に region を設定します。メッセージに forbidden とある場合は、プロバイダーの ClusterRoleBinding を修正します。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/80
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/pull/561
examples:
  - >-
    failed to mount secrets store object content: rpc error: code = Unknown desc = failed to
    retrieve region from node. error Region not found
near_misses:
  - >-
    aws: Region not found
