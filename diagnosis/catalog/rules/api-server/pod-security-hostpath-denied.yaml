title: 'violates PodSecurity "…": hostPath volumes'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'violates PodSecurity*hostPath volumes'
  - 'violates PodSecurity*restricted volume type'
  - 'hostPath volumes are not allowed to be used'
summary:
  en: >-
    The pod was rejected because the namespace's pod security policy forbids hostPath or another
    volume type that it uses.
  ja: Pod が使う hostPath などのボリュームの種類を Namespace のセキュリティポリシーが禁止しているため、Pod が拒否されました。
explanation:
  en: >-
    The baseline and restricted Pod Security levels forbid hostPath, and restricted also forbids
    inline volumes such as nfs. CSI node plugins and provisioner helper pods need hostPath.
    OpenShift SCCs and the former PodSecurityPolicy have similar limits.
  ja: Pod Security の baseline と restricted は hostPath を禁止し、restricted は nfs などのインラインボリュームも禁止します。CSI のノードプラグインやプロビジョナーのヘルパー Pod には hostPath が必要です。OpenShift の SCC や以前の PodSecurityPolicy にも同様の制限があります。
confirm:
  command: kubectl get namespace NAMESPACE --show-labels
  en: >-
    Check the namespace's pod-security.kubernetes.io/enforce label. If the label is missing, the
    cluster's default applies.
  ja: pod-security.kubernetes.io/enforce を確認します。ラベルがなければ、クラスターのデフォルトが適用されます。
fix:
  en: >-
    For an application, use a PVC instead. Only for a storage driver or node agent in its own
    namespace, allow privileged pods there.
  ja: アプリケーションでは、代わりに PVC を使います。専用の Namespace にあるストレージドライバーやノードエージェントに限り、その Namespace で特権 Pod を許可します。
  command: kubectl label namespace DRIVER_NAMESPACE pod-security.kubernetes.io/enforce=privileged --overwrite
risk:
  en: Anyone who can create pods in a privileged namespace can take over the nodes.
  ja: privileged の Namespace に Pod を作成できるユーザーは、ノードを乗っ取ることができます。
sources:
  - https://github.com/kube-logging/logging-operator/issues/1945
  - https://github.com/openebs/charts/issues/274
examples:
  - >-
    Error creating: pods "agent-d5b98" is forbidden: violates PodSecurity "baseline:latest":
    hostPath volumes (volume "data")
near_misses:
  - >-
    Warning: would violate PodSecurity "restricted:latest": hostPath volumes (volume "data")
causes:
  - id: openshift-hostpath-denied
    clues:
      - 'security context constraint'
    summary:
      en: >-
        OpenShift rejected the pod because its security context constraint (SCC) forbids hostPath
        volumes.
      ja: セキュリティコンテキスト制約(SCC)が hostPath ボリュームを禁止しているため、OpenShift が Pod を拒否しました。
    confirm:
      command: kubectl get scc
      en: Check which SCCs list hostPath under VOLUMES.
      ja: VOLUMES に hostPath を含む SCC を確認します。
    fix:
      en: >-
        For an application, use a PVC instead. Only for a storage driver or node agent, grant the
        pod's service account an SCC that allows hostPath.
      ja: アプリケーションでは、代わりに PVC を使います。ストレージドライバーやノードエージェントに限り、Pod のサービスアカウントに hostPath を許可する SCC を付与します。
      command: oc adm policy add-scc-to-user hostmount-anyuid -z SERVICE_ACCOUNT -n NAMESPACE
    risk:
      en: Pods that use this service account can read and change any file on their node.
      ja: このサービスアカウントを使う Pod は、ノード上のあらゆるファイルを読み書きできます。
    examples:
      - >-
        unable to validate against any security context constraint: [spec.volumes[0]: Invalid value:
        "hostPath": hostPath volumes are not allowed to be used]
