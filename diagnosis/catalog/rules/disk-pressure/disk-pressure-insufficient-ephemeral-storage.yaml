title: Insufficient ephemeral-storage
operation: schedule
persistence: unknown
confidence: certain
patterns:
  - 'Insufficient ephemeral-storage'
summary:
  en: >-
    The pod does not fit on a node because its ephemeral-storage request exceeds what the node has
    left to allocate.
  ja: ephemeral-storage の要求がノードの割り当て可能な残量を超えているため、Pod をノードに配置できません。
explanation:
  en: >-
    The scheduler compares the request with the node's allocatable ephemeral storage minus other
    pods' requests, not with actual free space. Only the kubelet's filesystem counts, not extra
    disks. A limit without a request also sets the request.
  ja: スケジューラーは、実際の空き容量ではなく、ノードの割り当て可能なエフェメラルストレージからほかの Pod の要求を引いた値と比べます。対象は kubelet のファイルシステムだけで、追加のディスクは含まれません。制限だけを指定すると、要求も同じ値になります。
confirm:
  command: >-
    kubectl describe nodes | grep -e ^Name: -e ephemeral-storage
  en: >-
    Compare each node's allocatable storage minus its requested storage with the pod's request. For
    each node, the output shows capacity, allocatable and requested storage.
  ja: ノードごとに、容量、割り当て可能量、要求済みの量が表示されます。残量を Pod の要求と比べます。
fix:
  en: >-
    Lower the request to the SIZE that the container really uses. If it needs more, put the data on
    a PVC or add nodes with larger root disks.
  ja: 要求を、コンテナが実際に使う SIZE まで下げます。それ以上必要な場合は、データを PVC に置くか、ルートディスクの大きいノードを追加します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          resources:
            requests:
              ephemeral-storage: SIZE
risk:
  en: A request below the actual usage makes eviction more likely.
  ja: 要求が実際の使用量より小さいと、退避されやすくなります。
sources:
  - https://github.com/kubernetes/kubernetes/issues/63190
  - https://github.com/kubernetes-sigs/karpenter/issues/3253
examples:
  - >-
    0/3 nodes are available: 3 Insufficient ephemeral-storage.
near_misses:
  - >-
    0/3 nodes are available: 3 Insufficient memory.
