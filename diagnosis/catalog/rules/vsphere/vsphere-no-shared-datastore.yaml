title: 'Datastore: … specified in the storage class is not accessible to all nodes'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'failed to get shared datastores'
  - 'no shared datastores found'
  - 'No compatible datastores found for'
  - 'No compatible shared datastores found'
  - 'specified in the storage class is not accessible to all nodes'
  - 'no compatible datastore for storage policy'
unless:
  - 'x509'
  - 'dial tcp'
  - 'deadline exceeded'
  - 'context canceled'
  - 'shared datastores found for storage policy * on vCenter:'
  - 'no shared datastores found for hosts'
summary:
  en: >-
    The vSphere volume cannot be provisioned, likely because no datastore that fits the StorageClass
    is shared by all the nodes.
  ja: vSphere のボリュームをプロビジョニングできません。StorageClass に合い、すべてのノードで共有されるデータストアがない可能性があります。
explanation:
  en: >-
    The datastore must be mounted on the ESXi hosts of all nodes, including the control plane, or on
    all hosts in the zone when topology is used. A wrong datastoreurl, a storage policy that matches
    no datastore, or missing zone tags also leave no candidate.
  ja: データストアは、コントロールプレーンを含むすべてのノードの ESXi ホスト(トポロジーを使う場合はゾーン内の全ホスト)にマウントされている必要があります。datastoreurl の誤り、どのデータストアにも合わないストレージポリシー、ゾーンのタグの不足でも候補がなくなります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Find the datastore from the StorageClass's datastoreurl or storagepolicyname. In vCenter, check
    that the datastore's Hosts tab lists the host of every node VM.
  ja: datastoreurl または storagepolicyname を調べます。vCenter で、そのデータストアの「ホスト」タブにすべてのノードの VM のホストがあるか確認します。
fix:
  en: >-
    Mount a shared datastore (vSAN, NFS or shared VMFS) on those hosts, and use a StorageClass whose
    datastoreurl or storagepolicyname selects it. If clusters have separate storage, configure the
    driver's topology with zone tags.
  ja: それらのホストに共有データストア(vSAN、NFS、共有 VMFS)をマウントし、datastoreurl または storagepolicyname でそれを選ぶ StorageClass を使います。クラスターごとにストレージが分かれている場合は、ゾーンのタグでドライバーのトポロジーを設定します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/3036
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1864
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/common/vsphereutil.go
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/vanilla/controller.go
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
    Datastore: ds:///vmfs/volumes/5f30fb44/ specified in the storage class is not accessible to all
    nodes.
near_misses:
  - >-
    Obtained shared datastores: [ds:///vmfs/volumes/5f30fb44/]
  - >-
    No compatible shared datastores found for storage policy "gold" on vCenter: "vc2.example.com"
