title: Some content in the namespace has finalizers remaining
simulated: true
operation: delete
persistence: unknown
confidence: certain
patterns:
  - 'has finalizers remaining'
  - 'NamespaceFinalizersRemaining'
  - 'VolumeFailedDelete'
  - 'external-provisioner.volume.kubernetes.io/finalizer'
  - 'external-attacher/'
  - 'Terminating'
summary:
  en: An object stays Terminating because a controller has not removed its finalizer.
  ja: コントローラーがファイナライザーを外していないため、オブジェクトが Terminating のままです。
explanation:
  en: >-
    A finalizer keeps an object until a controller has cleaned up after it, for example by detaching
    or deleting a disk. If that controller is uninstalled or failing, the deletion never completes.
    For a PV, a VolumeFailedDelete event gives the driver's error. The finalizers
    kubernetes.io/pvc-protection and kubernetes.io/pv-protection mean that the object is still in
    use.
  ja: ファイナライザーは、コントローラーがディスクのデタッチや削除などの後処理を終えるまでオブジェクトを残します。そのコントローラーがアンインストールされたか失敗していると、削除は完了しません。PV では、VolumeFailedDelete イベントにドライバーのエラーが表示されます。kubernetes.io/pvc-protection と kubernetes.io/pv-protection は、オブジェクトがまだ使用中であることを示します。
confirm:
  command: kubectl get KIND OBJECT_NAME -n NAMESPACE -o yaml
  en: >-
    For the Terminating object, read metadata.finalizers. A finalizer's name usually identifies its
    controller.
  ja: Terminating のオブジェクトの metadata.finalizers を確認します。通常は名前からコントローラーがわかります。
fix:
  en: Set each affected PV whose data you need to Retain.
  ja: 影響を受ける PV のうち、データが必要なものを Retain にします。
  action: retain-pv
then:
  - en: Start or fix the controller that added the finalizer.
    ja: ファイナライザーを付けたコントローラーを起動するか、その問題を解消します。
    risky: true
risk:
  en: >-
    Once unblocked, the deletion can take the data with it. Never remove the pvc-protection or
    pv-protection finalizer.
  ja: 削除が進むと、データも削除されるおそれがあります。pvc-protection と pv-protection のファイナライザーは、決して外さないでください。
lesson: reclaim
sources:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
  - https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
examples:
  - >-
    Some content in the namespace has finalizers remaining: audit.example/collect in 1 resource
    instances
  - >-
    Warning VolumeFailedDelete persistentvolume pvc-3f1a is still attached to node worker-1
near_misses:
  - >-
    Successfully provisioned volume pvc-1f0c
