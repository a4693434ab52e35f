title: topology.kubernetes.io/zone DoesNotExist
operation: schedule
persistence: unknown
confidence: likely
fault: wrong-topology
patterns:
  - 'topology.kubernetes.io/zone DoesNotExist'
context:
  - 'PersistentVolumeClaim'
  - 'pvc'
  - 'pod volumes'
  - 'volume node affinity'
  - 'StorageClass'
  - 'ebs.csi.'
summary:
  en: >-
    Karpenter finds no zone for the pod, likely because its volumes are in different zones or
    conflict with its zone selector.
  ja: Karpenter が Pod のゾーンを決められません。ボリュームが別々のゾーンにあるか、ゾーンのセレクターと矛盾している可能性があります。
explanation:
  en: >-
    Karpenter intersects the zones of every volume with the pod's own requirements, and prints an
    empty result as DoesNotExist. A StorageClass with Immediate binding can create one pod's volumes
    in different zones. Conflicting selectors cause this without any volume.
  ja: Karpenter は各ボリュームのゾーンと Pod 自身の要件の共通部分を求め、空の場合は DoesNotExist と表示します。Immediate バインディングの StorageClass では、1 つの Pod のボリュームが別々のゾーンに作成されることがあります。セレクター同士が矛盾していれば、ボリュームに関係なく起こります。
confirm:
  command: kubectl describe pv
  en: >-
    Compare the Node Affinity of the pod's PVs with each other and with the pod's nodeSelector and
    affinity.
  ja: Pod が使う PV の Node Affinity を、互いに、また Pod の nodeSelector やアフィニティと比較します。
fix:
  en: >-
    Make the pod's zone selector match its volume's zone. If the volumes are in different zones,
    restore a snapshot of one volume in the other volume's zone. Use WaitForFirstConsumer for new
    volumes.
  ja: Pod のゾーンのセレクターをボリュームに合わせます。ボリュームが別々のゾーンにある場合は、一方のスナップショットをもう一方のゾーンに復元します。新しいボリュームには WaitForFirstConsumer を使います。
risk:
  en: >-
    Restoring a snapshot in another zone does not copy data written after the snapshot. Keep the
    original PVC until you have verified the copy.
  ja: スナップショットを別のゾーンに復元しても、取得後の書き込みはコピーされません。コピーを検証するまで、元の PVC を残してください。
lesson: volumes
sources:
  - https://github.com/aws/karpenter-provider-aws/issues/4192
  - https://github.com/aws/karpenter-provider-aws/issues/7713
examples:
  - >-
    0/3 nodes are available: 3 node(s) had volume node affinity conflict. Could not schedule pod,
    incompatible with nodepool "default", incompatible requirements, key
    topology.kubernetes.io/zone, topology.kubernetes.io/zone DoesNotExist not in
    topology.kubernetes.io/zone In [us-east-1a us-east-1b]
near_misses:
  - >-
    adding requirements derived from pod volumes, [{topology.kubernetes.io/zone In [eu-west-1a]}]
  - >-
    Could not schedule pod, incompatible with nodepool "default", incompatible requirements, key
    topology.kubernetes.io/zone, topology.kubernetes.io/zone DoesNotExist not in
    topology.kubernetes.io/zone In [us-east-1a us-east-1b]
