title: scheduler failed, node list is empty
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'scheduler failed, node list is empty'
  - 'scheduler failed, not able to select a node'
summary:
  en: >-
    OpenEBS Local PV found no node for the volume, likely because no node matches the StorageClass's
    topology.
  ja: OpenEBS Local PV がボリュームを置くノードを見つけられません。StorageClass のトポロジーに一致するノードがない可能性があります。
explanation:
  en: >-
    The LVM and ZFS drivers choose among nodes that match allowedTopologies. A node plugin registers
    its topology keys only at startup, so labels added later are unknown.
  ja: LVM と ZFS のドライバーは、allowedTopologies に一致するノードから選択します。ノードプラグインは起動時にだけトポロジーキーを登録するため、後から追加したラベルは認識されません。
confirm:
  command: kubectl get csinodes -o yaml
  en: Compare the OpenEBS driver's topologyKeys with the StorageClass's allowedTopologies.
  ja: OpenEBS ドライバーの topologyKeys を、StorageClass の allowedTopologies と比べます。
fix:
  en: >-
    Correct the node labels or allowedTopologies. Add custom keys to the node plugin's
    ALLOWED_TOPOLOGIES and restart its DaemonSet.
  ja: ノードのラベルまたは allowedTopologies を修正します。独自のキーはノードプラグインの ALLOWED_TOPOLOGIES に追加し、DaemonSet を再起動します。
lesson: volumes
sources:
  - https://github.com/openebs/zfs-localpv/blob/d52f9a9a57313ff3f252f5c57f6f7cfe96f9a389/pkg/driver/controller.go
  - https://github.com/openebs/lvm-localpv/blob/f3276f4cb264e51e3b97ee2ddf9cac109d30e917/pkg/driver/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "openebs-zfspv": rpc error: code = Internal desc =
    scheduler failed, node list is empty for creating the PV
near_misses:
  - >-
    no nodes available to schedule pods
