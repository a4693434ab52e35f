title: pod didn't trigger scale-up … volume node affinity conflict
operation: schedule
persistence: unknown
confidence: likely
fault: wrong-topology
patterns:
  - 'didn''t trigger scale-up*volume node affinity conflict'
  - 'didn''t trigger scale-up*no available volume zone'
  - 'didn''t trigger scale-up*PersistentVolume''s node affinity'
  - 'Scale-up predicate failed: NoVolumeZoneConflict'
context:
  - 'didn''t trigger scale-up'
  - 'No expansion options'
summary:
  en: >-
    Cluster Autoscaler does not add a node for the pod, likely because it knows of no node group
    that can scale up in the volume's zone.
  ja: Cluster Autoscaler が Pod 用のノードを追加しません。拡張できるノードグループのうち、ボリュームのゾーンにあると認識されたものがない可能性があります。
explanation:
  en: >-
    The Cluster Autoscaler found no node group that can add a node in the volume's zone. The group
    in that zone may be at its maximum size. The autoscaler can also overlook a group that spans
    several zones, or an empty group whose CSI topology label it does not know. Adding nodes does
    not help if the PV is a local volume.
  ja: Cluster Autoscaler は、ボリュームのゾーンにノードを追加できるノードグループを見つけられませんでした。複数ゾーンのグループは 1 つのゾーンにあるものとして扱われ、ノード数 0 のグループでは CSI のトポロジーラベルを認識できないことがあります。該当グループが最大サイズの場合もあります。ローカル PV は新しいノードでは使えません。
confirm:
  command: kubectl describe pv PV_NAME
  en: Compare the key and zone under Node Affinity with each node group's zone and template labels.
  ja: Node Affinity のキーとゾーンを、各ノードグループのゾーンおよびテンプレートのラベルと比較します。
fix:
  en: >-
    Make sure that a node group covers only the volume's zone and is below its maximum size. For a
    local PV, uncordon its node or bring it back instead.
  ja: ボリュームのゾーンだけを対象とし、最大サイズに達していないノードグループを用意します。ローカル PV の場合は、代わりにそのノードを uncordon するか復旧します。
then:
  - en: On AWS, if that group has no nodes, tag its Auto Scaling group with the volume's ZONE.
    ja: AWS でそのグループにノードがない場合は、Auto Scaling グループにボリュームの ZONE のタグを付けます。
    command: aws autoscaling create-or-update-tags --tags ResourceId=GROUP_NAME,ResourceType=auto-scaling-group,Key=k8s.io/cluster-autoscaler/node-template/label/topology.ebs.csi.aws.com/zone,Value=ZONE,PropagateAtLaunch=false
lesson: volumes
sources:
  - https://github.com/kubernetes/autoscaler/issues/3845
  - https://github.com/kubernetes/autoscaler/issues/1431
  - https://github.com/kubernetes/autoscaler/issues/501
  - https://github.com/gardener/autoscaler/issues/83
  - https://github.com/kubernetes/autoscaler/issues/1649
examples:
  - >-
    pod didn't trigger scale-up (it wouldn't fit if a new node is added): 1 node(s) had volume node
    affinity conflict
near_misses:
  - >-
    pod didn't trigger scale-up: 2 Insufficient cpu
  - >-
    Scale-up predicate failed: NoVolumeZoneConflict predicate mismatch
