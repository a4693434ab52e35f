title: node(s) had volume node affinity conflict
simulated: true
operation: schedule
persistence: permanent
confidence: certain
patterns:
  - 'volume node affinity conflict'
  - 'didn''t match PersistentVolume''s node affinity'
  - 'had no available volume zone'
  - 'NodeAffinity check failed'
  - 'FailedScheduling'
summary:
  en: The pod's PV is tied to a zone or node in which the pod cannot run.
  ja: Pod の PV は特定のゾーンまたはノードに固定されており、Pod はそこで実行できません。
explanation:
  en: >-
    A zonal disk cannot leave its zone, and a local volume cannot leave its node. If the message
    also gives another reason, such as Insufficient cpu, that reason usually applies to the nodes
    that can access the volume, so fix it first. Since Kubernetes 1.33, the message reads "didn't
    match PersistentVolume's node affinity".
  ja: ゾーンディスクはそのゾーンから、ローカルボリュームはそのノードから移動できません。メッセージに Insufficient cpu などの別の理由もある場合、通常それはボリュームにアクセスできるノードの理由なので、先に解消します。Kubernetes 1.33 以降のメッセージは「didn't match PersistentVolume's node affinity」です。
confirm:
  command: kubectl describe pv PV_NAME
  en: Read Node Affinity, and check whether a schedulable node has those labels.
  ja: Node Affinity を読み、そのラベルを持つスケジュール可能なノードがあるか確認します。
fix:
  en: >-
    Add a node in the PV's zone, or make room on a node that can access it. The pod's nodeSelector,
    affinity and tolerations must allow that node.
  ja: PV のゾーンにノードを追加するか、PV にアクセスできるノードに空きを作ります。Pod の nodeSelector、アフィニティ、toleration がそのノードを許可している必要があります。
then:
  - en: >-
      For future PVCs, create a StorageClass that provisions in the pod's zone. This field cannot be
      changed in an existing one.
    ja: 今後の PVC のために、Pod のゾーンにプロビジョニングする StorageClass を作成します。既存の StorageClass ではこのフィールドを変更できません。
    yaml: |
      # StorageClass
      volumeBindingMode: WaitForFirstConsumer
lesson: volumes
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
  - https://kubernetes.io/docs/setup/best-practices/multiple-zones/
examples:
  - >-
    0/3 nodes are available: 3 node(s) had volume node affinity conflict.
  - >-
    0/3 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity.
near_misses:
  - >-
    0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector.
