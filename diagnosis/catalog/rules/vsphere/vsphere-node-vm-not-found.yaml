title: Empty List of Node VMs returned from nodeManager
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'Empty List of Node VMs returned from nodeManager'
  - 'provision volume*No VM found'
  - 'shared datastores*virtual machine wasn''t found'
  - 'shared datastores*node wasn''t found'
  - 'failed to find VirtualMachine for node'
  - 'attach failed*No VM found'
  - 'Unable to find VM by UUID. VM UUID:'
overrides:
  - vsphere-no-shared-datastore
summary:
  en: >-
    The vSphere driver cannot find a node's VM, likely because the node's providerID is missing or
    refers to no existing VM.
  ja: vSphere ドライバーがノードの VM を見つけられません。ノードの providerID がないか、存在しない VM を指している可能性があります。
explanation:
  en: >-
    The driver looks up node VMs by UUID. This fails if the vSphere cloud provider never initialized
    the nodes, if a removed or replaced VM still has a Node object or is cached, or if the VM is
    outside the configured datacenters or hidden from the vCenter user.
  ja: ドライバーはノードの VM を UUID で検索します。vSphere クラウドプロバイダーがノードを初期化していない場合、削除や置き換えをした VM の Node オブジェクトやキャッシュが残っている場合、VM が設定されたデータセンターの外にあるか vCenter ユーザーから見えない場合に失敗します。
confirm:
  command: kubectl get nodes -o custom-columns=NAME:.metadata.name,PROVIDER:.spec.providerID
  en: Check that every node's providerID is vsphere:// followed by the UUID of an existing VM.
  ja: すべてのノードに、vsphere:// と実在する VM の UUID が設定されている必要があります。
fix:
  en: >-
    Set each empty providerID to vsphere:// followed by the VM's UUID, and delete any Node whose VM
    is gone. Check that the driver's datacenters setting covers every node VM. Then restart
    vsphere-csi-controller, or kube-controller-manager if you use the in-tree plugin. With the CSI
    driver, also run the external vSphere cloud provider (--cloud-provider=external on the kubelet),
    so that new nodes get a providerID.
  ja: 空の providerID に vsphere:// と VM の UUID を設定し、VM がなくなった Node を削除します。ドライバーの設定の datacenters がすべてのノードの VM を含むことを確認します。その後、vsphere-csi-controller (in-tree プラグインでは kube-controller-manager) を再起動します。CSI ドライバーの場合は、新しいノードに providerID が設定されるよう、外部の vSphere クラウドプロバイダーも使います(kubelet に --cloud-provider=external を指定)。
risk:
  en: >-
    A providerID cannot be changed once set. If you delete a Node, its pods are deleted too, so
    first check in vCenter that its VM is gone. If you switch to the external cloud provider,
    in-tree volumes that are not migrated to CSI stop working.
  ja: providerID は一度設定すると変更できません。Node を削除するとその Pod も削除されるため、先に vCenter で VM がないことを確認してください。クラスターを外部の vSphere クラウドプロバイダーに切り替えると、CSI に移行していない in-tree のボリュームが使えなくなります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/103155
  - https://github.com/kubernetes/kubernetes/issues/71502
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/3076
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/466
  - https://github.com/rancher/rancher/issues/28773
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/214
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/79
  - https://github.com/kubernetes/kubernetes/issues/58927
  - https://github.com/kubernetes/kubernetes/issues/65933
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Internal desc =
    failed to get shared datastores in kubernetes cluster. Error: Empty List of Node VMs returned
    from nodeManager
  - >-
    Failed to provision volume with StorageClass "thin-disk": No VM found
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = failed to
    find VirtualMachine for node:"worker-3". Error: virtual machine wasn't found
  - >-
    Warning FailedAttachVolume attachdetach-controller AttachVolume.Attach failed for volume
    "pvc-1f0c" : No VM found
near_misses:
  - >-
    Couldn't find VM given uuid on DC with err: virtual machine wasn't found, continuing search
  - >-
    failed to get instance ID from cloud provider: No VM found, requeuing
  - >-
    Unable to find VM by UUID 4211. The VM was removed from infrastructure.
