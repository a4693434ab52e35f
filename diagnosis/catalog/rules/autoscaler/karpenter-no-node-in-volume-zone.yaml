title: Failed to schedule pod, no instance type has the required offering
operation: schedule
persistence: unknown
confidence: likely
fault: wrong-topology
patterns:
  - 'no instance type satisfied resources'
  - 'no instance type met'
  - 'no instance type has the required offering'
  - 'no instance type has enough resources'
  - 'no instance type had enough resources'
  - 'no instance type which'
  - 'topology.kubernetes.io/zone In [*] not in topology.kubernetes.io/zone In ['
  - 'all available instance types exceed'
  - 'node limits have been exhausted for nodepool'
context:
  - 'volume node affinity conflict'
  - 'PersistentVolume''s node affinity'
  - 'no available volume zone'
  - 'requirements derived from pod volumes'
  - 'Node Affinity: Required Terms:*zone'
  - 'nodeAffinity: required: nodeSelectorTerms:*zone'
  - '"required": { "nodeSelectorTerms"*zone'
  - '"required":{"nodeSelectorTerms"*zone'
  - 'get pv*nodeAffinity*zone'
unless:
  - 'topology.kubernetes.io/zone DoesNotExist'
summary:
  en: >-
    Karpenter cannot start a node in the volume's zone, likely because no NodePool offers a suitable
    instance type there.
  ja: Karpenter がボリュームのゾーンでノードを起動できません。そのゾーンで適切なインスタンスタイプを使える NodePool がない可能性があります。
explanation:
  en: >-
    A zonal volume can be attached only in its own zone, so free nodes elsewhere do not help. To
    start a node there, a NodePool must allow the zone, have a subnet in it, allow an available
    instance type that fits the pod, and stay within its limits.
  ja: ゾーンに属するボリュームはそのゾーンでしかアタッチできないため、ほかのゾーンの空きノードは使えません。そのゾーンでノードを起動するには、NodePool がゾーンを許可し、そこにサブネットがあり、Pod が収まる利用可能なインスタンスタイプが許可され、上限を超えないことが必要です。
confirm:
  command: kubectl get nodepools -o yaml
  en: >-
    Compare spec.template.spec.requirements with the zone in the PV's node affinity and with the
    pod's requests.
  ja: spec.template.spec.requirements を、PV のノードアフィニティのゾーンや Pod の要求量と比べます。
fix:
  en: In the NodePool's requirements, allow the volume's zone and more instance types.
  ja: NodePool の requirements で、ボリュームのゾーンと、より多くのインスタンスタイプを許可します。
  command: kubectl edit nodepool NODEPOOL_NAME
then:
  - en: >-
      On AWS, if the EC2NodeClass lists no subnet in that zone under status.subnets, add one to its
      subnetSelectorTerms.
    ja: AWS で EC2NodeClass の status.subnets にそのゾーンのサブネットがない場合は、subnetSelectorTerms に追加します。
    command: kubectl edit ec2nodeclass NODECLASS_NAME
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/karpenter/blob/2266468104f36373ed002241afaee2d3bbc26078/pkg/controllers/provisioning/scheduling/nodeclaim.go
  - https://github.com/kubernetes-sigs/karpenter/blob/2266468104f36373ed002241afaee2d3bbc26078/pkg/controllers/provisioning/scheduling/scheduler.go
  - https://github.com/kubernetes-sigs/karpenter/blob/2266468104f36373ed002241afaee2d3bbc26078/pkg/controllers/provisioning/scheduling/volumetopology.go
  - https://github.com/aws/karpenter-provider-aws/issues/3211
examples:
  - >-
    0/3 nodes are available: 3 node(s) had volume node affinity conflict. Failed to schedule pod, no
    instance type has the required offering, requirements=topology.kubernetes.io/zone In
    [us-east-1c]
near_misses:
  - >-
    Failed to schedule pod, no instance type has the required offering,
    requirements=topology.kubernetes.io/zone In [us-east-1c]
  - >-
    Failed to schedule pod, all available instance types exceed limits for nodepool "default"
  - >-
    Failed to schedule pod, all available instance types exceed limits for nodepool "default"
    nodeAffinity: requiredDuringSchedulingIgnoredDuringExecution: nodeSelectorTerms: -
    matchExpressions: - key: topology.kubernetes.io/zone
causes:
  - id: karpenter-limit-blocks-volume-zone
    clues:
      - 'all available instance types exceed'
      - 'node limits have been exhausted'
    summary:
      en: >-
        The pod likely needs a new node in its volume's zone, but Karpenter cannot start one within
        the NodePool's limits.
      ja: ボリュームのゾーンに新しいノードが必要な可能性がありますが、NodePool の上限により Karpenter がノードを起動できません。
    confirm:
      command: kubectl get nodepools -o yaml
      en: Compare the NodePool's spec.limits with its status.resources.
      ja: NodePool の spec.limits を status.resources と比べます。
    fix:
      en: >-
        Raise the limit that the NodePool has reached. RESOURCE is cpu, memory or another key of its
        spec.limits.
      ja: NodePool が達している上限を引き上げます。RESOURCE は、cpu や memory など spec.limits のキーです。
      command: kubectl patch nodepool NODEPOOL_NAME --type=merge -p '{"spec":{"limits":{"RESOURCE":"NEW_LIMIT"}}}'
    examples:
      - >-
        0/3 nodes are available: 3 node(s) had volume node affinity conflict. Failed to schedule
        pod, all available instance types exceed limits for nodepool "default"
      - >-
        Failed to schedule pod, all available instance types exceed limits for nodepool "default"
        nodeAffinity: required: nodeSelectorTerms: - matchExpressions: - key:
        topology.ebs.csi.aws.com/zone
