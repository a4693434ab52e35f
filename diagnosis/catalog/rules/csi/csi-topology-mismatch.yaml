title: does not match topology keys from CSINode
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'does not match topology keys from CSINode'
  - 'from selected node*is not in requisite'
  - 'is not in allowed topologies'
  - 'volume can be only created in region'
summary:
  en: >-
    Provisioning failed because the node's topology labels do not match the driver's registered keys
    or the allowed topologies.
  ja: ノードのトポロジーラベルが、ドライバーの登録済みキーまたは許可されたトポロジーと一致しないため、プロビジョニングに失敗しました。
explanation:
  en: >-
    The selected node must have every label that the driver registered in its CSINode, and must
    satisfy the StorageClass's allowedTopologies. A label may have been removed, or the StorageClass
    and the driver may use different keys. The DigitalOcean driver serves only its controller's
    region.
  ja: 選択されたノードは、ドライバーが CSINode に登録したすべてのラベルを持ち、StorageClass の allowedTopologies を満たす必要があります。ラベルが削除されたか、クラスがドライバーと異なるキーを使っていることが考えられます。DigitalOcean のドライバーは、コントローラーのリージョンにしか対応しません。
confirm:
  command: kubectl describe csinode,storageclass
  en: Compare Topology Keys and AllowedTopologies with the node's labels.
  ja: Topology Keys と AllowedTopologies を、ノードのラベルと比べます。
fix:
  en: >-
    Restore the missing node label or restart the node plugin so that it registers again. Otherwise,
    use a StorageClass whose allowedTopologies has the driver's key and the node's zone.
  ja: 足りないノードのラベルを戻すか、ノードプラグインを再起動して登録し直します。または、allowedTopologies にドライバーのキーとノードのゾーンを含む StorageClass を使います。
risk:
  en: Restarting the node plugin breaks its existing mounts if it uses FUSE.
  ja: FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/topology.go
  - https://github.com/openebs/zfs-localpv/issues/394
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
examples:
  - >-
    error generating accessibility requirements: topology labels from selected node map[zone:a] does
    not match topology keys from CSINode [rack zone]
  - >-
    rpc error: code = ResourceExhausted desc = volume can be only created in region: "fra1", got:
    "ams3"
near_misses:
  - >-
    2 node(s) didn't match pod topology spread constraints
