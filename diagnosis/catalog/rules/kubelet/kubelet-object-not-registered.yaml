title: object "…"/"kube-root-ca.crt" not registered
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'for volume*object "*"/"*" not registered'
  - '"/"kube-root-ca.crt" not registered'
summary:
  en: >-
    The kubelet no longer tracks a ConfigMap or Secret, likely because the pod had already ended
    when the kubelet tried to mount the object.
  ja: kubelet が ConfigMap や Secret を追跡していません。終了済みの Pod に対してマウントを試みた可能性があります。
explanation:
  en: >-
    The message does not mean that the object is missing. The kubelet unregisters a pod's objects
    when the pod ends, while its volume manager can still try to mount them. A regression in
    Kubernetes 1.22 made this frequent, especially for Jobs.
  ja: オブジェクトが存在しないという意味ではありません。kubelet は Pod の終了時にオブジェクトの登録を解除しますが、ボリュームマネージャーはその後もマウントを試みることがあります。Kubernetes 1.22 のリグレッションにより、特に Job で頻発しました。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check whether the pod has completed, failed or is terminating.
  ja: Pod が完了、失敗、終了中のいずれかであるかを確認します。
fix:
  en: >-
    Ignore the event if the pod completed. If a container failed, read its log for the cause. On
    Kubernetes 1.22 or 1.23, upgrade the kubelet to make the event rarer.
  ja: Pod が完了していれば、イベントは無視します。コンテナが失敗した場合は、そのログで原因を調べます。Kubernetes 1.22 や 1.23 では、kubelet をアップグレードすると発生が減ります。
risk:
  en: Upgrading the kubelet normally requires draining the node.
  ja: ノードのアップグレードには、通常 Pod のドレインが必要です。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/105204
  - https://github.com/kubernetes/kubernetes/pull/107821
  - https://github.com/kubernetes/kubernetes/issues/113289
  - https://github.com/Azure/AKS/issues/3217
examples:
  - >-
    MountVolume.SetUp failed for volume "kube-api-access-w428g" : object
    "default"/"kube-root-ca.crt" not registered
  - >-
    MountVolume.SetUp failed for volume "ldap-ca" : object "sync"/"ldap-ca" not registered
near_misses:
  - >-
    MountVolume.SetUp failed for volume "config" : configmap "app" not found
