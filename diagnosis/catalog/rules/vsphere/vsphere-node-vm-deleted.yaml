title: The object '…' has already been deleted or has not been completely created
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'shared datastores*has already been deleted or has not been completely created'
overrides:
  - vsphere-no-shared-datastore
summary:
  en: >-
    The vSphere driver cannot provision the volume, likely because its cache still has a node VM
    that was deleted or replaced.
  ja: vSphere ドライバーがボリュームをプロビジョニングできません。削除または置き換えられたノードの VM がキャッシュに残っている可能性があります。
explanation:
  en: >-
    To find a datastore that all nodes share, the driver queries every node's VM. The query fails if
    a deleted VM still has a Node object, or is still in the controller's cache.
  ja: すべてのノードが共有するデータストアを探すために、ドライバーは各ノードの VM に問い合わせます。削除された VM の Node オブジェクトが残っているか、その VM がコントローラーのキャッシュに残っていると、問い合わせに失敗します。
confirm:
  command: kubectl get nodes -o custom-columns=NAME:.metadata.name,PROVIDER:.spec.providerID
  en: >-
    Compare the nodes with the VMs in vCenter. If every node still has a VM, the controller's cache
    is likely out of date.
  ja: ノードを vCenter の VM と比べます。すべてのノードに VM がある場合は、コントローラーのキャッシュが古いと考えられます。
fix:
  en: >-
    Delete any Node object whose VM no longer exists. Then restart the vsphere-csi-controller pods
    to clear their cache.
  ja: VM がなくなった Node オブジェクトがあれば削除します。その後、vsphere-csi-controller の Pod を再起動してキャッシュを消去します。
risk:
  en: Deleting a Node also deletes its pods, so first check in vCenter that its VM is gone.
  ja: Node を削除するとその Pod も削除されるため、先に vCenter で VM がないことを確認してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/3076
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2495
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
    failed to get shared datastores in kubernetes cluster. Error: ServerFaultCode: The object
    'vim.VirtualMachine:vm-1042' has already been deleted or has not been completely created
near_misses:
  - >-
    failed to get shared datastores in kubernetes cluster. Error: Empty List of Node VMs returned
    from nodeManager
