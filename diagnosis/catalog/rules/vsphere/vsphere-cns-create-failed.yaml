title: 'CNS: Failed to create disk'
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'CNS: Failed to create disk'
  - 'failed to create volume*VSLM task failed'
  - 'create volume*ServerFaultCode: ManagedObjectNotFound'
  - 'Failed to initialize FcdService'
  - 'failed to create volume*POST "/vsanHealth": 503'
context:
  - 'CNS'
  - 'VSLM'
  - 'ServerFaultCode'
  - 'vsanHealth'
unless:
  - 'NoPermission'
  - 'NotSupported'
  - 'InsufficientStorageSpace'
  - 'NoDiskSpace'
overrides:
  - csi-backend-unreachable
  - csi-backend-server-error
summary:
  en: >-
    vCenter could not create the disk, likely because of a problem with the datastore or with
    vCenter's storage services.
  ja: データストアまたは vCenter のストレージサービスに問題があるため、vCenter がディスクを作成できなかった可能性があります。
explanation:
  en: >-
    The driver reached vCenter, but Cloud Native Storage (CNS) returned a generic fault. Reported
    causes include a datastore on which the catalog and fcd folders cannot be created, an
    unavailable vSAN health service, and a storage policy that encrypts with a native key provider.
  ja: ドライバーは vCenter に接続できましたが、Cloud Native Storage(CNS)が汎用的なエラーを返しました。データストアに catalog や fcd フォルダーを作成できない、vSAN ヘルスサービスが使えない、ストレージポリシーがネイティブキープロバイダーで暗号化している、などの原因が報告されています。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Note the time of the failure. In vCenter, the failed task "Create a virtual disk object" shows
    the detailed reason.
  ja: 失敗した時刻を確認します。詳しい理由は、vCenter の失敗したタスク「Create a virtual disk object」に表示されます。
fix:
  en: >-
    Ask the vSphere administrator to resolve the failed task's error, and to check the datastore's
    health and vCenter's vSAN health service. Meanwhile, try a StorageClass with another datastore
    or storage policy.
  ja: vSphere の管理者に、失敗したタスクのエラーの解消と、データストアの状態および vCenter の vSAN ヘルスサービスの確認を依頼します。その間は、別のデータストアやストレージポリシーの StorageClass を試します。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1444
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2083
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1416
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1730
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/229
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/135
  - https://github.com/rancher/rancher/issues/43195
examples:
  - >-
    CnsFault error: CNS: Failed to create disk.:Fault cause: vmodl.fault.SystemError
  - >-
    failed to create volume. Error: CnsFault error: VSLM task failed
  - >-
    Failed to create volume. Error: ServerFaultCode: ManagedObjectNotFound
  - >-
    failed to create volume. Error: POST "/vsanHealth": 503 Service Unavailable
  - >-
    CnsFault error: CNS: Failed to initialize FcdService :Operation timed out
near_misses:
  - >-
    failed to attach disk: "f3c93c6b" with node: "worker-1" err CnsFault error: VSLM task failed
