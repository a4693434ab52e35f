title: PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod
simulated: true
operation: schedule
persistence: permanent
confidence: certain
patterns:
  - 'ReadWriteOncePod'
  - 'FailedScheduling'
summary:
  en: Another pod is using the PVC, and ReadWriteOncePod allows only one.
  ja: 別の Pod が PVC を使用中です。ReadWriteOncePod の PVC を使える Pod は 1 つだけです。
explanation:
  en: >-
    Unlike ReadWriteOnce, ReadWriteOncePod excludes even a second pod on the same node. A rolling
    update of a Deployment therefore gets stuck: the new pod waits for the PVC while the old pod
    waits for the new one. If the pods belong to different workloads, run one at a time or give each
    its own PVC.
  ja: ReadWriteOnce と異なり、ReadWriteOncePod は同じノードの 2 つ目の Pod も許可しません。そのため Deployment のローリングアップデートは、新しい Pod が PVC を待ち、古い Pod が新しい Pod を待って止まります。別々のワークロードの Pod であれば、1 つずつ実行するか、それぞれに PVC を用意します。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check whether the pods in Used By belong to the same Deployment.
  ja: Used By の Pod が同じ Deployment に属しているか確認します。
fix:
  en: >-
    Change the Deployment's strategy to Recreate, so that the old pod stops first. Make the same
    change in its manifest or chart.
  ja: 古い Pod が先に停止するよう、Deployment の戦略を Recreate に変更します。マニフェストやチャートにも同じ変更を加えます。
  action: use-recreate-strategy
risk:
  en: With the Recreate strategy, this rollout and every later one cause downtime.
  ja: Recreate 戦略では、今回以降のロールアウトのたびにダウンタイムが発生します。
lesson: volumes
sources:
  - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
examples:
  - >-
    0/3 nodes are available: 3 node(s) unavailable due to PersistentVolumeClaim with
    ReadWriteOncePod access mode already in-use by another pod.
near_misses:
  - >-
    Multi-Attach error for volume "pvc-1f0c" Volume is already used by pod(s) web-5d8969f84c-88hdt
