title: 'error processing PVC …: PVC is not bound'
simulated: true
operation: bind
persistence: permanent
confidence: likely
patterns:
  - 'PVC is not bound'
  - 'waiting for first consumer to be created before binding'
  - 'WaitForFirstConsumer'
summary:
  en: The PVC never binds, likely because the pod bypasses the scheduler with spec.nodeName.
  ja: PVC がバインドされません。Pod が spec.nodeName でスケジューラーを迂回している可能性があります。
explanation:
  en: >-
    A WaitForFirstConsumer PVC is bound when the scheduler picks a node for its pod. A pod that sets
    nodeName goes straight to the kubelet, so the PVC keeps waiting for its first consumer while the
    kubelet waits for the PVC.
  ja: WaitForFirstConsumer の PVC は、スケジューラーが Pod のノードを選んだときにバインドされます。nodeName を指定した Pod は直接 kubelet に渡されるため、PVC は最初の利用者を待ち続け、kubelet は PVC を待ち続けます。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Check that the pod has a Node, but no Scheduled event from the scheduler, and that its manifest
    sets nodeName.
  ja: Pod に Node があるのにスケジューラーの Scheduled イベントがないこと、マニフェストに nodeName があることを確認します。
fix:
  en: Look for Terminating PVCs or PVs that your input lacks. If found, add them and rerun.
  ja: Terminating の PVC や PV を探します。データを残すには、先にその PV を Retain にします。
  command: kubectl get pvc,pv -n NAMESPACE
then:
  - en: >-
      Replace nodeName with a nodeSelector for the node's hostname label. A pod without a controller
      must be recreated.
    ja: nodeName を、ノードのホスト名ラベルを指定する nodeSelector に置き換えます。コントローラーのない Pod は再作成が必要です。
    by_hand: [change-pod-template]
    risky: true
    yaml: |
      # Pod template
      spec:
        nodeSelector:
          kubernetes.io/hostname: NODE_NAME
risk:
  en: Save the pod's manifest before you recreate it. Its ephemeral volumes are deleted with it.
  ja: Pod を再作成する前にマニフェストを保存してください。エフェメラルボリュームは Pod とともに削除されます。
lesson: pv-binding
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
examples:
  - >-
    Unable to attach or mount volumes: unmounted volumes=[d], unattached volumes=[], failed to
    process volumes=[d]: error processing PVC shop/data: PVC is not bound
near_misses:
  - >-
    0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
