title: 'pods "helper-pod-create-…" is forbidden: violates PodSecurity'
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'pods "helper-pod*is forbidden: violates PodSecurity'
  - 'pods "helper-pod*is forbidden: PodSecurityPolicy'
  - 'pods "helper-pod*is forbidden: unable to validate against any'
  - 'pods "init-pvc-*is forbidden: violates PodSecurity'
  - 'pods "init-pvc-*is forbidden: PodSecurityPolicy'
  - 'pods "init-pvc-*is forbidden: unable to validate against any'
summary:
  en: >-
    The local volume provisioner's helper pod was rejected because the pod security policy forbids
    hostPath volumes.
  ja: Pod のセキュリティポリシーが hostPath を禁止しているため、ローカルボリュームのプロビジョナーのヘルパー Pod が拒否されました。
explanation:
  en: >-
    The helper pod mounts a hostPath to create the directory. The baseline and restricted Pod
    Security levels forbid this, and Talos enforces baseline by default. PodSecurityPolicy and
    OpenShift SCCs have the same effect.
  ja: ヘルパー Pod はディレクトリを作成するために hostPath をマウントします。Pod Security の baseline と restricted はこれを禁止し、Talos は既定で baseline を適用します。PodSecurityPolicy や OpenShift の SCC でも同様です。
confirm:
  command: kubectl get namespaces -L pod-security.kubernetes.io/enforce
  en: >-
    Check the Pod Security level of the provisioner's namespace. An empty value means that the
    cluster's default applies.
  ja: プロビジョナーの Namespace のレベルを確認します。空の場合はクラスターの既定値が適用されます。
fix:
  en: >-
    Allow privileged pods in the provisioner's namespace, usually local-path-storage or openebs.
    With PodSecurityPolicy (removed in Kubernetes 1.25) or SCCs, allow hostPath for its
    ServiceAccount instead.
  ja: プロビジョナーの Namespace(通常は local-path-storage か openebs)で特権 Pod を許可します。PodSecurityPolicy(Kubernetes 1.25 で削除)や SCC では、代わりに ServiceAccount に hostPath を許可します。
  command: kubectl label namespace PROVISIONER_NAMESPACE pod-security.kubernetes.io/enforce=privileged --overwrite
risk:
  en: Anyone who can create pods in a privileged namespace can take over the nodes.
  ja: privileged の Namespace に Pod を作成できるユーザーは、ノードを乗っ取ることができます。
lesson: volumes
sources:
  - https://github.com/rancher/local-path-provisioner/issues/283
  - https://github.com/rancher/local-path-provisioner/issues/197
examples:
  - >-
    failed to provision volume with StorageClass "local-path": failed to create volume pvc-1f0c:
    pods "helper-pod-create-pvc-1f0c" is forbidden: violates PodSecurity "baseline:latest": hostPath
    volumes (volume "data")
near_misses:
  - >-
    pods "web-0" is forbidden: violates PodSecurity "baseline:latest": host namespaces
