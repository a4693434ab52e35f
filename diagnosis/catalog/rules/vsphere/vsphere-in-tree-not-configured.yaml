title: Cloud provider not initialized properly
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
    Since Kubernetes 1.26, in-tree vSphere volumes are redirected to the CSI driver.
  ja: kubernetes.io/vsphere-volume には、kube-controller-manager とすべての kubelet に --cloud-provider=vsphere が必要です。外部クラウドプロバイダーでは動作しません。"special device does not exist" は、アタッチの失敗や disk.EnableUUID の未設定でも発生します。Kubernetes 1.26 以降、in-tree の vSphere ボリュームは CSI ドライバーに転送されます。
confirm:
  command: kubectl get storageclass
  en: Check whether the provisioner is kubernetes.io/vsphere-volume.
  ja: プロビジョナーが kubernetes.io/vsphere-volume かどうかを確認します。
fix:
  en: >-
    Install the vSphere CSI driver, and use a StorageClass whose provisioner is
    csi.vsphere.vmware.com. Existing in-tree volumes need the driver's CSI migration feature.
  ja: vSphere CSI ドライバーをインストールし、プロビジョナーが csi.vsphere.vmware.com の StorageClass を使います。既存の in-tree ボリュームには、ドライバーの CSI 移行機能が必要です。
risk:
  en: >-
    To switch StorageClasses, recreate only Pending PVCs. Deleting a Bound PVC can delete its data.
  ja: StorageClass を切り替えるために作り直すのは、Pending の PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/77663
  - https://github.com/kubernetes/kubernetes/issues/77916
  - https://github.com/kubernetes-sigs/kubespray/issues/6388
  - https://github.com/kubernetes/enhancements/issues/1491
examples:
  - >-
    failed to provision volume with StorageClass "fast": Cloud provider not initialized properly
  - >-
    mount: special device /var/lib/kubelet/plugins/kubernetes.io/vsphere-volume/mounts/[ds1]
    kubevols/pvc-1f0c.vmdk does not exist
near_misses:
  - >-
    mount: special device /dev/sdb does not exist
