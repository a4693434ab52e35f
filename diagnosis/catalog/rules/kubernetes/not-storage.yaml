title: 'FailedScheduling … nodes are available: … Insufficient cpu'
simulated: true
operation: schedule
persistence: unknown
confidence: certain
patterns:
  - 'Insufficient cpu'
  - 'Insufficient memory'
  - 'had untolerated taint'
  - 'didn''t match Pod''s node affinity/selector'
  - 'ImagePullBackOff'
  - 'ErrImagePull'
  - 'Back-off pulling image'
  - 'Failed to create pod sandbox'
  - 'CrashLoopBackOff'
summary:
  en: The pod is blocked by something other than storage.
  ja: Pod を妨げているのは、ストレージ以外の問題です。
explanation:
  en: >-
    A pod with volumes can also wait for CPU, memory, a toleration, an image, a Secret or its
    network. While it cannot be scheduled, its WaitForFirstConsumer PVCs stay Pending too. That is a
    result, not the cause. A crashing container can still have a storage problem, which only its log
    shows.
  ja: ボリュームを持つ Pod も、CPU、メモリ、toleration、イメージ、Secret、ネットワークが原因で待つことがあります。スケジュールできない間は WaitForFirstConsumer の PVC も Pending のままですが、これは結果であり原因ではありません。クラッシュするコンテナにはストレージの問題があることもあり、それはログでしかわかりません。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Read the latest Warning event, and check that it does not mention a volume or PVC.
  ja: 最新の Warning イベントを読み、ボリュームや PVC に触れていないことを確認します。
fix:
  en: >-
    Fix what the event names. For FailedScheduling, add a node that meets the pod's requirements, or
    change the pod's requests, tolerations, nodeSelector or affinity to fit an existing node.
  ja: イベントが示す問題を解消します。FailedScheduling の場合は、Pod の要件を満たすノードを追加するか、Pod の requests、toleration、nodeSelector、アフィニティを既存のノードに合わせます。
sources:
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
examples:
  - >-
    Warning FailedScheduling 0/3 nodes are available: 3 Insufficient cpu.
  - >-
    Back-off pulling image "registry.example/missing:1"
near_misses:
  - >-
    0/3 nodes are available: 3 node(s) had volume node affinity conflict.
