title: was not created for pod … (pod is not owner)
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'was not created for pod*(pod is not owner)'
summary:
  en: >-
    The pod cannot use its generic ephemeral volume because a PVC with the same name exists and the
    pod does not own it.
  ja: 同じ名前で Pod が所有していない PVC がすでにあるため、Pod は汎用エフェメラルボリュームを使えません。
explanation:
  en: >-
    The PVC is named after the pod and the volume. When a pod is recreated with the same name, the
    previous pod's PVC remains until it is garbage collected. A PVC that was created manually or
    restored from a backup is not removed.
  ja: PVC の名前は Pod 名とボリューム名から決まります。同じ名前で Pod を再作成すると、前の Pod の PVC がガベージコレクションされるまで残ります。手動で作成した PVC やバックアップから復元した PVC は残り続けます。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Check deletionTimestamp, and compare ownerReferences with the pod's UID.
  ja: deletionTimestamp を確認し、ownerReferences を Pod の UID と比べます。
fix:
  en: Rename the volume or the pod, unless the PVC is about to be deleted with a previous pod.
  ja: PVC が前の Pod とともに削除される途中でなければ、ボリュームか Pod の名前を変えます。
  by_hand: [change-pod-template]
risk:
  en: Changing the pod template restarts the pods.
  ja: Pod テンプレートを変更すると、Pod が再起動します。
lesson: volumes
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/staging/src/k8s.io/component-helpers/storage/ephemeral/ephemeral.go
examples:
  - >-
    ephemeral volume scratch: PVC app/web-0-scratch was not created for pod app/web-0 (pod is not
    owner)
near_misses:
  - >-
    waiting for ephemeral volume controller to create the persistentvolumeclaim "web-0-scratch"
