title: cannot find volume "…" to mount into container
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'cannot find volume "*" to mount into container'
  - 'cannot find volume "*" to pass into container'
  - 'Mount cannot be satisfied for*container'
summary:
  en: >-
    The container was not created, likely because the kubelet had already unmounted the volume of a
    pod that is being deleted.
  ja: コンテナが作成されませんでした。削除中の Pod のボリュームを、kubelet がすでにアンマウントしていた可能性があります。
explanation:
  en: >-
    The kubelet has no mounted volume of that name for the pod. The error appears briefly when a pod
    ends while a container is starting. If it persists, the volume is not defined, or a raw block
    volume is used in volumeMounts.
  ja: kubelet には、その Pod 用にマウントされた該当の名前のボリュームがありません。コンテナの起動中に Pod が終了すると、一時的に記録されます。続く場合は、ボリュームが未定義か、raw ブロックボリュームを volumeMounts で使っています。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check whether the pod still exists, and whether Volumes lists the name in the error.
  ja: Pod がまだ存在するか、エラー中の名前が Volumes にあるか確認します。
fix:
  en: >-
    Ignore the message if the pod is gone or has started. Otherwise, correct its volumes and
    recreate it. If the pod is deleted unexpectedly, check the controller that owns it.
  ja: Pod がすでにないか起動済みなら、このメッセージは無視します。それ以外の場合は、ボリュームの定義を修正して Pod を再作成します。Pod が意図せず削除されている場合は、それを管理するコントローラーを確認します。
risk:
  en: Recreating the pod discards its emptyDir data.
  ja: Pod を再作成すると、emptyDir のデータは失われます。
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/kubelet/kubelet_pods.go
  - https://github.com/kubernetes/kubernetes/issues/66821
  - https://github.com/kubernetes/kubernetes/issues/78376
examples:
  - >-
    CreateContainerConfigError: cannot find volume "default-token-j622n" to mount into container
    "app"
near_misses:
  - >-
    cannot find volume plugin for spec
