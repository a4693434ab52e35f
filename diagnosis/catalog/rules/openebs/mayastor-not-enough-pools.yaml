title: Not enough suitable pools available
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'Not enough suitable pools available'
  - 'NotEnoughResources: Operation failed due to insufficient resources'
  - 'Cannot find suitable storage pool(s)'
  - '507 Insufficient Storage*RestJsonError'
summary:
  en: >-
    Mayastor cannot provision the volume, likely because too few nodes have an online pool with
    enough space for a replica.
  ja: Mayastor がボリュームを配置できません。十分な空きのあるオンラインのプールを持つノードが、レプリカ数より少ない可能性があります。
explanation:
  en: >-
    Each replica needs a DiskPool on a different node. Pools are not created automatically and are
    offline while their io-engine pod is down. Topology labels, cordoned nodes and thin provisioning
    limits also exclude pools.
  ja: 各レプリカには別々のノードの DiskPool が必要です。プールは自動では作成されず、io-engine の Pod が停止している間はオフラインになります。トポロジーのラベル、cordon されたノード、シンプロビジョニングの上限によってもプールは除外されます。
confirm:
  command: kubectl get diskpools -A
  en: >-
    Count the nodes that have an Online pool with enough available space, and compare that number
    with the StorageClass's repl parameter.
  ja: 十分な空きのある Online のプールを持つノードを数え、StorageClass の repl と比べます。
fix:
  en: >-
    Bring the offline pools back, or create DiskPools on more nodes. Otherwise, use a StorageClass
    with a lower repl. Also check the pools' topology labels and uncordon their nodes.
  ja: オフラインのプールを復旧するか、他のノードにも DiskPool を作成します。できない場合は、repl の小さい StorageClass を使います。プールのトポロジーラベルも確認し、ノードの cordon を解除します。
risk:
  en: >-
    Creating a pool overwrites its disk. Lowering the replica count reduces tolerance to node
    failures.
  ja: プールを作成するとディスクは上書きされます。レプリカを減らすと、耐えられるノード障害の数も減ります。
lesson: volumes
sources:
  - https://github.com/openebs/mayastor/issues/772
  - https://github.com/openebs/mayastor/issues/1844
  - https://github.com/openebs/mayastor/issues/440
  - https://github.com/openebs/mayastor-control-plane/blob/c02e0cb7798e1f16f632c1cebfeacb19d299554d/control-plane/agents/src/common/errors.rs
examples:
  - >-
    failed to provision volume with StorageClass "mayastor-3": rpc error: code = ResourceExhausted
    desc = Not enough suitable pools available, 2/3
near_misses:
  - >-
    StorageClass: openebs-hostpath PUT /upload: 507 Insufficient Storage
