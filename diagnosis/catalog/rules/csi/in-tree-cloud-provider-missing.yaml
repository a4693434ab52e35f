title: Failed to get Azure Cloud Provider. GetCloudProvider returned
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Failed to get GCE GCECloudProvider'
  - 'Failed to get Azure Cloud Provider. GetCloudProvider returned'
  - 'OpenStack cloud provider was not initialized properly'
  - 'Cloud provider does not support volumes'
summary:
  en: >-
    The in-tree volume plugin cannot work because the matching in-tree cloud provider is not enabled
    or configured.
  ja: 対応する in-tree のクラウドプロバイダーが有効でないか未設定のため、in-tree のボリュームプラグインが動作しません。
explanation:
  en: >-
    In-tree cloud volume plugins need kube-controller-manager and the kubelet to run with
    --cloud-provider, and sometimes --cloud-config. Self-managed clusters often lack these flags,
    and an external cloud controller manager does not handle volumes. The error also appears when
    cloud manifests are applied to a local cluster such as minikube. Kubernetes 1.31 removed the
    last in-tree cloud providers.
  ja: これらのプラグインには、kube-controller-manager と kubelet の --cloud-provider が必要で、--cloud-config も必要な場合があります。自分で構築したクラスターでは未設定のことがよくあり、外部のクラウドコントローラーマネージャーはボリュームを扱いません。クラウド向けのマニフェストを minikube などのローカルクラスターに適用した場合にも発生します。最後の in-tree クラウドプロバイダーは Kubernetes 1.31 で削除されました。
confirm:
  command: kubectl get storageclass
  en: >-
    Check whether the PVC's provisioner is an in-tree one, such as kubernetes.io/gce-pd,
    kubernetes.io/azure-disk or kubernetes.io/cinder.
  ja: PVC のプロビジョナーが kubernetes.io/gce-pd、kubernetes.io/azure-disk、kubernetes.io/cinder などの in-tree のものか確認します。
fix:
  en: >-
    Install your cloud provider's CSI driver, and create a StorageClass or PV that uses it. If the
    cluster does not run in that cloud, choose another of the cluster's StorageClasses. Then
    recreate the Pending PVC so that it uses the new StorageClass or PV.
  ja: そのクラウドの CSI ドライバーをインストールし、StorageClass や PV で使います。そのクラウド以外では、クラスターにある StorageClass を使います。その後、Pending の PVC を再作成します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
  ja: PVC の再作成は Pending の間だけにしてください。Bound の PVC を削除すると、データが消えることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/66564
  - https://github.com/kubernetes/kubernetes/issues/76701
  - https://github.com/MicrosoftDocs/azure-docs/issues/45796
  - https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/705
  - https://github.com/openshift/installer/issues/2102
  - https://github.com/lingxiankong/kubernetes-study/issues/6
  - https://github.com/kubernetes/kubernetes/issues/17882
examples:
  - >-
    Failed to create provisioner: Failed to get Azure Cloud Provider. GetCloudProvider returned
    <nil> instead
  - >-
    AttachVolume.NewAttacher failed for volume "data" : failed to get GCE GCECloudProvider with
    error <nil>
  - >-
    Failed to provision volume with StorageClass "standard": OpenStack cloud provider was not
    initialized properly : stat /etc/kubernetes/cloud-config: no such file or directory
  - >-
    Unable to mount volumes for pod "web_default": Cloud provider does not support volumes
near_misses:
  - >-
    Failed to get AWS Cloud Provider. GetCloudProvider returned <nil> instead
