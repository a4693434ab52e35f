title: waiting for first consumer to be created before binding
simulated: true
operation: bind
persistence: unknown
confidence: certain
patterns:
  - 'waiting for first consumer to be created before binding'
  - 'WaitForFirstConsumer'
  - 'WaitForPodScheduled'
  - 'waiting for pod*to be scheduled'
summary:
  en: The PVC stays Pending until a pod that uses it is scheduled. This is expected.
  ja: PVC は、それを使う Pod がスケジュールされるまで Pending のままです。これは正常な動作です。
explanation:
  en: >-
    With volumeBindingMode: WaitForFirstConsumer, a volume is chosen or created only after the
    scheduler has picked a node, so that the node can access it. If a pod already uses the PVC, the
    real error is in that pod's FailedScheduling event. A pod that sets nodeName bypasses the
    scheduler, so its PVC never binds.
  ja: >-
    volumeBindingMode: WaitForFirstConsumer では、ノードからアクセスできるように、スケジューラーがノードを選んだ後でボリュームが選択または作成されます。すでに PVC を使う Pod がある場合、本当のエラーはその Pod の FailedScheduling イベントにあります。nodeName を指定した Pod はスケジューラーを経由しないため、PVC はバインドされません。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check Used By. If it names a pod, read the events of that pod.
  ja: Used By を確認します。Pod が表示されていれば、その Pod のイベントを確認します。
fix:
  en: >-
    Start a pod that uses the PVC, in the same namespace. Add the volume to a container's
    volumeMounts too.
  ja: 同じ Namespace で、この PVC を使う Pod を起動します。コンテナの volumeMounts にもこのボリュームを追加します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: PVC_NAME
lesson: pv-binding
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
examples:
  - >-
    waiting for first consumer to be created before binding
  - >-
    waiting for pods web-0,web-1 to be scheduled
near_misses:
  - >-
    Successfully provisioned volume pvc-1f0c
