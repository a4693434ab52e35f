operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'Cloud provider not initialized properly'
  - 'special device*kubernetes.io/vsphere-volume/mounts/*does not exist'
summary:
  en: >-
    The vSphere volume failed, likely because it uses the in-tree plugin and the in-tree vSphere
    cloud provider is not enabled.
  ja: vSphere のボリュームを利用できません。in-tree プラグインを使っているのに、in-tree の vSphere クラウドプロバイダーが有効でない可能性があります。
explanation:
  en: >-
    kubernetes.io/vsphere-volume needs --cloud-provider=vsphere on kube-controller-manager and every
    kubelet. The external cloud provider does not support this plugin. If the message says "special
    device does not exist", the cause can also be a failed attach or a missing disk.EnableUUID.
  ja: kubernetes.io/vsphere-volume には、kube-controller-manager とすべての kubelet に --cloud-provider=vsphere が必要です。外部クラウドプロバイダーでは動作しません。"special device does not exist" は、アタッチの失敗や disk.EnableUUID の未設定でも発生します。
confirm:
  command: kubectl get storageclass
  en: >-
    Check whether the provisioner is kubernetes.io/vsphere-volume.
  ja: プロビジョナーが kubernetes.io/vsphere-volume かどうかを確認します。
fix:
  en: >-
    With the CSI driver, use a StorageClass whose provisioner is csi.vsphere.vmware.com. On an old
    cluster without the external provider, set --cloud-provider=vsphere on kube-controller-manager
    and every kubelet, and --cloud-config on the control plane. Also set disk.EnableUUID to TRUE on
    each node's VM: drain the node, power off the VM, change the setting, start the VM and uncordon
    the node.
  ja: CSI ドライバーを使う場合は、プロビジョナーが csi.vsphere.vmware.com の StorageClass を使う。外部プロバイダーを使っていない古いクラスターでは、kube-controller-manager とすべての kubelet に --cloud-provider=vsphere を、コントロールプレーンに --cloud-config を設定します。各ノードの VM で disk.EnableUUID も TRUE にします。ノードをドレインして VM を停止し、設定を変更してから、VM を起動して uncordon します。
risk:
  en: >-
    Current Kubernetes versions do not start with --cloud-provider=vsphere. On old versions, this
    flag can rename or remove Nodes, so test it first. Power off one node at a time. To switch
    StorageClasses, recreate only Pending PVCs; deleting a Bound PVC can delete its data.
  ja: 現在の Kubernetes は --cloud-provider=vsphere では起動しません。古いバージョンでも、有効にすると Node の名前が変わったり削除されたりすることがあるため、先に検証してください。ノードは 1 台ずつ停止してください。再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/77663
  - https://github.com/kubernetes/kubernetes/issues/77916
  - https://github.com/kubernetes-sigs/kubespray/issues/6388
examples:
  - >-
    failed to provision volume with StorageClass "fast": Cloud provider not initialized properly
  - >-
    mount: special device /var/lib/kubelet/plugins/kubernetes.io/vsphere-volume/mounts/[ds1]
    kubevols/pvc-1f0c.vmdk does not exist
near_misses:
  - >-
    mount: special device /dev/sdb does not exist
