title: Waiting for a volume to be created either by the external provisioner
simulated: true
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'waiting for a volume to be created'
  - 'ExternalProvisioning'
  - 'pod has unbound immediate PersistentVolumeClaims'
summary:
  en: >-
    No volume has been created for the PVC, likely because its provisioner is not installed or not
    running.
  ja: PVC のボリュームが作成されていません。プロビジョナーが未インストールか、動いていない可能性があります。
explanation:
  en: >-
    Kubernetes leaves the creation of a volume to the provisioner that the StorageClass names, and
    does not check that it exists. Waiting is normal for a short time. A working provisioner usually
    adds its own Provisioning event within seconds. If none appears, the provisioner is missing, is
    failing, or runs under another name.
  ja: Kubernetes はボリュームの作成を StorageClass が指定するプロビジョナーに任せ、それが存在するかは確認しません。短時間の待機は正常です。正常なプロビジョナーは、通常数秒で自身の Provisioning イベントを記録します。記録されない場合、プロビジョナーがないか、失敗しているか、別の名前で動いています。
confirm:
  command: kubectl get pods -A | grep -i -e csi -e provisioner
  en: Check whether the provisioner in the event has a Running pod. If it has, read that pod's log.
  ja: イベントのプロビジョナーに Running の Pod があるか確認します。あれば、その Pod のログを確認します。
fix:
  en: >-
    Install or fix the provisioner, and check that its name matches the provisioner field of the
    StorageClass.
  ja: プロビジョナーをインストールするか、その問題を解消し、名前が StorageClass の provisioner フィールドと一致することを確認します。
lesson: volumes
sources:
  - https://kubernetes.io/docs/concepts/storage/storage-classes/
examples:
  - >-
    Waiting for a volume to be created either by the external provisioner 'csi.example.com' or
    manually by the system administrator.
  - >-
    waiting for a volume to be created, either by external provisioner "example.com/other" or
    manually created by system administrator
near_misses:
  - >-
    waiting for first consumer to be created before binding
causes:
  - id: ebs-driver-not-installed
    driver: aws-ebs
    title: waiting for a volume to be created…external provisioner "ebs.csi.aws.com"
    patterns:
      - 'waiting for a volume to be created*external provisioner "ebs.csi.aws.com"'
      - 'waiting for a volume to be created*external provisioner ''ebs.csi.aws.com'''
    summary:
      en: >-
        No EBS volume is being provisioned, likely because the EBS CSI driver is not installed or
        not running.
      ja: EBS ボリュームがプロビジョニングされていません。EBS CSI ドライバーが未インストールか、動作していない可能性があります。
    confirm:
      command: kubectl get pods -A -l app=ebs-csi-controller
      en: >-
        Check whether the driver's controller pods are running. If there are none, the driver is not
        installed. If they are failing, read the log of their ebs-plugin container.
      ja: ドライバーのコントローラーの Pod が実行中か確認します。Pod がなければ、ドライバーはインストールされていません。Pod が失敗している場合は、ebs-plugin コンテナのログを確認します。
    fix:
      en: On EKS, add the Pod Identity agent if the cluster lacks it.
      ja: EKS で Pod Identity エージェントがなければ追加します。
      command: eksctl create addon --cluster CLUSTER_NAME --name eks-pod-identity-agent
    then:
      - en: >-
          Install the driver with an IAM role. Even gp2 needs it since Kubernetes 1.23. On EKS Auto
          Mode, use a StorageClass with the provisioner ebs.csi.eks.amazonaws.com instead.
        ja: IAM ロールとともにドライバーをインストールします。Kubernetes 1.23 以降は gp2 にも必要です。EKS Auto Mode では、代わりにプロビジョナーが ebs.csi.eks.amazonaws.com の StorageClass を使います。
        command: eksctl create addon --cluster CLUSTER_NAME --name aws-ebs-csi-driver --auto-apply-pod-identity-associations
    sources:
      - https://github.com/awslabs/cdk-eks-blueprints/issues/561
      - https://github.com/SigNoz/charts/issues/621
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
      - https://docs.aws.amazon.com/eks/latest/eksctl/pod-identity-associations.html
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
      - >-
        Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or
        manually by the system administrator.
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "example.com/other" or
        manually created by system administrator
  - id: efs-driver-not-installed
    driver: aws-efs
    title: waiting for a volume to be created…external provisioner "efs.csi.aws.com"
    patterns:
      - 'waiting for a volume to be created*external provisioner "efs.csi.aws.com"'
      - 'waiting for a volume to be created*external provisioner ''efs.csi.aws.com'''
      - 'waiting for a volume to be created*external provisioner "example.com/aws-efs"'
    confirm:
      command: kubectl get pods -A -l app=efs-csi-controller
      en: >-
        Check whether the controller pods exist. If there are none, the controller is missing.
        Otherwise, read the logs of the csi-provisioner and efs-plugin containers.
      ja: Pod がなければコントローラーがありません。Pod があれば csi-provisioner と efs-plugin のログを確認します。
    fix:
      en: On EKS, add the Pod Identity agent if the cluster lacks it.
      ja: EKS で Pod Identity エージェントがなければ追加します。
      command: eksctl create addon --cluster CLUSTER_NAME --name eks-pod-identity-agent
    then:
      - en: >-
          Install the driver with an IAM role. On Fargate, create a static PV instead. The
          provisioner example.com/aws-efs is retired, so migrate from it to this driver.
        ja: IAM ロールとともにドライバーをインストールします。Fargate では、代わりに静的な PV を作成します。プロビジョナー example.com/aws-efs は廃止されているため、このドライバーに移行します。
        command: eksctl create addon --cluster CLUSTER_NAME --name aws-efs-csi-driver --auto-apply-pod-identity-associations
    sources:
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/install.md
      - https://github.com/kubernetes-retired/external-storage/issues/1177
      - https://github.com/kubernetes-retired/external-storage/issues/953
      - https://github.com/kubernetes-retired/external-storage/issues/340
      - https://docs.aws.amazon.com/eks/latest/eksctl/pod-identity-associations.html
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "efs.csi.aws.com" or
        manually created by system administrator
      - >-
        Waiting for a volume to be created either by the external provisioner 'efs.csi.aws.com' or
        manually by the system administrator.
    near_misses:
      - >-
        External provisioner is provisioning volume for claim "default/efs-claim"
  - id: azure-provisioner-not-responding
    driver: azure
    title: waiting for a volume to be created…external provisioner "disk.csi.azure.com"
    patterns:
      - 'external provisioner "disk.csi.azure.com"'
      - 'external provisioner ''disk.csi.azure.com'''
      - 'external provisioner "file.csi.azure.com"'
      - 'external provisioner ''file.csi.azure.com'''
      - 'external provisioner "blob.csi.azure.com"'
      - 'external provisioner ''blob.csi.azure.com'''
    confirm:
      command: kubectl get pods -n kube-system | grep -e csi-azure -e csi-blob
      en: >-
        Check whether the driver in the event has pods. If it has none, it is not installed. On AKS,
        only the node pods are visible, because AKS hosts the controller.
      ja: イベントのドライバーの Pod がなければ、インストールされていません。AKS ではコントローラーを AKS が管理するため、ノードの Pod だけが表示されます。
    fix:
      en: >-
        On AKS, enable the driver. For Azure Files or Blob, use --enable-file-driver or
        --enable-blob-driver. Elsewhere, install it with the cloud config in the
        azure-cloud-provider Secret.
      ja: AKS ではドライバーを有効にします。Azure Files や Blob では --enable-file-driver または --enable-blob-driver を使います。AKS 以外では、azure-cloud-provider Secret にクラウド設定を入れてインストールします。
      command: az aks update --resource-group RESOURCE_GROUP --name CLUSTER_NAME --enable-disk-driver
    sources:
      - https://github.com/rancherfederal/rke2-azure-tf/issues/32
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/274
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/475
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/94
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/137
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1940
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "disk.csi.azure.com" or
        manually created by system administrator
      - >-
        waiting for a volume to be created, either by external provisioner "file.csi.azure.com" or
        manually created by system administrator
      - >-
        waiting for a volume to be created, either by external provisioner "blob.csi.azure.com" or
        manually created by system administrator
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: ceph-provisioner-waiting
    driver: ceph
    title: waiting for a volume to be created…external provisioner "rook-ceph.rbd.csi.ceph.com"
    patterns:
      - 'waiting for a volume to be created*csi.ceph.com'
    context:
      - 'csi.ceph.com'
    unless:
      - 'MountVolume.'
      - 'MapVolume.'
    summary:
      en: >-
        Ceph CSI has not created the volume, likely because its provisioner is not running or the
        StorageClass names the wrong provisioner.
      ja: Ceph CSI がボリュームを作成していません。provisioner が動作していないか、StorageClass の provisioner 名が誤っている可能性があります。
    confirm:
      command: kubectl get pods -A | grep -E '(rbd|ceph).*(provisioner|ctrlplugin)'
      en: Check that the Ceph CSI provisioner pods exist and are Running.
      ja: Ceph CSI の provisioner Pod が存在し、Running であることを確認します。
    fix:
      en: >-
        Enable the driver in Rook or install Ceph CSI. If its pods are running, check that the
        StorageClass's provisioner is listed by kubectl get csidriver, and then check ceph status.
      ja: Rook でドライバーを有効にするか、Ceph CSI をインストールします。Pod が動いている場合は、StorageClass の provisioner が kubectl get csidriver に表示されることを確かめ、ceph status を確認します。
    sources:
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
      - https://github.com/rook/rook/issues/14071
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner
        "rook-ceph.rbd.csi.ceph.com" or manually created by system administrator
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: gce-pd-provisioner-waiting
    driver: gce-pd
    title: waiting for a volume to be created…external provisioner "pd.csi.storage.gke.io"
    patterns:
      - 'waiting for a volume to be created*pd.csi.storage.gke.io'
    confirm:
      command: kubectl get csidriver pd.csi.storage.gke.io
      en: Check whether the driver is installed. A NotFound error means that it is not.
      ja: NotFound ならドライバーがインストールされていません。
    fix:
      en: >-
        On GKE, enable the driver. On other Compute Engine clusters, install it. Outside Google
        Cloud, use another StorageClass.
      ja: GKE ではドライバーを有効にします。Compute Engine 上のほかのクラスターではインストールします。Google Cloud 以外では別の StorageClass を使います。
      command: gcloud container clusters update CLUSTER_NAME --location LOCATION --update-addons=GcePersistentDiskCsiDriver=ENABLED
    sources:
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/docs/kubernetes/user-guides/driver-install.md
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/558
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "pd.csi.storage.gke.io"
        or manually created by system administrator
    near_misses:
      - >-
        Successfully provisioned volume pvc-1f0c using pd.csi.storage.gke.io
  - id: filestore-driver-not-enabled
    driver: gcp-filestore
    title: Waiting for a volume to be created…external provisioner 'filestore.csi.storage.gke.io'
    patterns:
      - 'waiting for a volume to be created*filestore.csi.storage.gke.io'
    confirm:
      command: kubectl get csidriver filestore.csi.storage.gke.io
      en: Check whether the driver is installed. A NotFound error means that it is not.
      ja: NotFound であれば、ドライバーはインストールされていません。
    fix:
      en: Enable the Filestore CSI driver on the GKE cluster.
      ja: GKE クラスターで Filestore CSI ドライバーを有効にします。
      command: gcloud container clusters update CLUSTER_NAME --location LOCATION --update-addons=GcpFilestoreCsiDriver=ENABLED
    risk:
      en: >-
        Enabling the driver lets Pending PVCs create Filestore instances, which are billed for at
        least their tier's minimum capacity.
      ja: ドライバーを有効にすると、Pending の PVC から Filestore インスタンスが作成され、少なくともティアの最小容量分が課金されます。
    sources:
      - https://github.com/modelplaneai/modelplane/issues/221
    examples:
      - >-
        Waiting for a volume to be created either by the external provisioner
        'filestore.csi.storage.gke.io' or manually by the system administrator.
    near_misses:
      - >-
        provisioner: filestore.csi.storage.gke.io
  - id: microk8s-provisioner-not-running
    driver: distributions
    title: Waiting for a volume to be created…external provisioner 'microk8s.io/hostpath'
    fault: driver-missing
    patterns:
      - 'external provisioner "microk8s.io/hostpath"'
      - 'external provisioner ''microk8s.io/hostpath'''
    summary:
      en: >-
        The PVC is waiting, likely because MicroK8s's hostpath-provisioner is not running or is
        failing.
      ja: PVC が待機しています。MicroK8s の hostpath-provisioner が動いていないか、失敗している可能性があります。
    confirm:
      command: kubectl logs -n kube-system deployment/hostpath-provisioner --tail=50
      en: >-
        Check the provisioner's log for errors. If the command returns NotFound, the addon is
        disabled.
      ja: NotFound であればアドオンが無効です。それ以外の場合はエラーを探します。
    fix:
      en: >-
        Enable the addon. If it is already enabled, fix the error in the provisioner's log, such as
        an outdated image.
      ja: アドオンを有効にします。すでに有効な場合は、イメージが古いなど、プロビジョナーのログにあるエラーを解消します。
      command: microk8s enable hostpath-storage
    risk:
      en: >-
        If you disable the addon to reinstall it, decline the offer to delete the data of all its
        volumes.
      ja: 再インストールのためにアドオンを無効にする場合、全ボリュームのデータを削除するかという確認は拒否してください。
    sources:
      - https://github.com/canonical/microk8s/issues/4210
      - https://github.com/canonical/microk8s/issues/2114
    examples:
      - >-
        Waiting for a volume to be created either by the external provisioner 'microk8s.io/hostpath'
        or manually created by the system administrator.
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: minikube-provisioner-not-running
    driver: distributions
    title: waiting for a volume to be created…external provisioner "k8s.io/minikube-hostpath"
    fault: driver-missing
    patterns:
      - 'external provisioner "k8s.io/minikube-hostpath"'
      - 'external provisioner ''k8s.io/minikube-hostpath'''
    summary:
      en: >-
        The PVC is waiting, likely because minikube's storage-provisioner addon is disabled or
        failing.
      ja: PVC が待機しています。minikube の storage-provisioner アドオンが無効か、異常終了している可能性があります。
    confirm:
      command: kubectl logs -n kube-system storage-provisioner --tail=50
      en: >-
        Check the provisioner's log for errors. If the command returns NotFound, the addon is
        disabled.
      ja: NotFound であればアドオンが無効です。それ以外の場合はエラーを探します。
    fix:
      en: Enable the addon. If its log shows parse or permission errors, upgrade minikube.
      ja: アドオンを有効にします。ログに解析エラーや権限エラーがある場合は、minikube をアップグレードします。
      command: minikube addons enable storage-provisioner
    sources:
      - https://github.com/kubernetes/minikube/issues/8414
      - https://github.com/kubernetes/minikube/issues/3129
      - https://github.com/kubernetes/minikube/issues/6246
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner
        "k8s.io/minikube-hostpath" or manually created by system administrator
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: local-path-not-running
    driver: local-path
    title: waiting for a volume to be created…external provisioner "rancher.io/local-path"
    fault: driver-missing
    patterns:
      - 'external provisioner "rancher.io/local-path"'
      - 'external provisioner ''rancher.io/local-path'''
      - 'external provisioner "cluster.local/local-path-provisioner"'
      - 'external provisioner ''cluster.local/local-path-provisioner'''
    summary:
      en: >-
        The PVC is waiting, likely because Local Path Provisioner is not running or its helper pod
        is stuck.
      ja: PVC が待機しています。Local Path Provisioner が動いていないか、ヘルパー Pod が止まっている可能性があります。
    confirm:
      command: kubectl get pods -A -o wide | grep -e local-path -e helper-pod
      en: >-
        Check that the provisioner pod exists. If it or a helper pod is not Running, read that pod's
        events and log.
      ja: プロビジョナーがないか、Running でない Pod を探し、そのイベントとログを確認します。
    fix:
      en: >-
        If the provisioner has no pod, install it. On k3s, which includes it, remove local-storage
        from --disable instead.
      ja: プロビジョナーの Pod がなければインストールします。同梱されている k3s では、代わりに --disable から local-storage を外します。
      command: kubectl create -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.35/deploy/local-path-storage.yaml
    then:
      - en: >-
          If a helper pod cannot pull its image, set a reachable one in the ConfigMap
          local-path-config. If the log says "forbidden", reapply the RBAC rules.
        ja: ヘルパー Pod がイメージを取得できない場合は、ConfigMap local-path-config に取得可能なイメージを指定します。ログに「forbidden」とある場合は、RBAC を再適用します。
    sources:
      - https://github.com/rancher/local-path-provisioner/issues/219
      - https://github.com/rancher/local-path-provisioner/issues/192
      - https://github.com/rancher/local-path-provisioner/issues/147
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "rancher.io/local-path"
        or manually created by system administrator
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: nfs-csi-controller-not-running
    driver: nfs
    title: Waiting for a volume to be created…external provisioner 'nfs.csi.k8s.io'
    fault: driver-missing
    patterns:
      - 'external provisioner "nfs.csi.k8s.io"'
      - 'external provisioner ''nfs.csi.k8s.io'''
    overrides:
      - nfs-provisioner-not-running
    confirm:
      command: kubectl get pods -A -o wide | grep csi-nfs
      en: >-
        Check whether the csi-nfs-controller pod is Running with all its containers ready. No output
        means that the driver is probably not installed.
      ja: csi-nfs-controller の Pod が Running で、すべてのコンテナが Ready か確認します。何も出力されなければ、ドライバーはおそらく未インストールです。
    fix:
      en: >-
        If the driver has no pods, install it. Otherwise, fix the error in the events or
        csi-provisioner log of csi-nfs-controller.
      ja: ドライバーの Pod がなければインストールします。あれば、csi-nfs-controller のイベントか csi-provisioner のログにあるエラーを解消します。
      command: helm install csi-driver-nfs csi-driver-nfs --repo https://raw.githubusercontent.com/kubernetes-csi/csi-driver-nfs/master/charts -n kube-system
    sources:
      - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/charts/README.md
      - https://github.com/kubernetes-csi/csi-driver-nfs/issues/507
    examples:
      - >-
        Waiting for a volume to be created either by the external provisioner 'nfs.csi.k8s.io' or
        manually created by the system administrator.
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or
        manually created by system administrator
  - id: nfs-provisioner-not-running
    driver: nfs
    title: waiting for a volume to be created…external provisioner "fuseim.pri/ifs"
    fault: driver-missing
    patterns:
      - 'external provisioner "fuseim.pri/ifs"'
      - 'external provisioner ''fuseim.pri/ifs'''
      - 'external provisioner "*nfs*" or manually'
      - 'external provisioner ''*nfs*'' or manually'
    unless:
      - 'csi.ceph.com'
      - 'democratic-csi'
      - 'openebs.io'
    summary:
      en: >-
        The PVC is Pending, likely because the NFS provisioner is not installed, is not running or
        has a different name.
      ja: PVC が待機しています。NFS プロビジョナーが未インストールか、動いていないか、名前が一致していない可能性があります。
    confirm:
      command: kubectl get pods -A -o wide | grep -i nfs
      en: Check whether the provisioner's pod exists and is Running.
      ja: プロビジョナーの Pod が存在し、Running になっているか確認します。
    fix:
      en: If the provisioner has no pod, install it under the name in the event (PROVISIONER_NAME).
      ja: プロビジョナーの Pod がなければ、イベントにある名前 (PROVISIONER_NAME) でインストールします。
      command: helm install nfs-provisioner nfs-subdir-external-provisioner --repo https://kubernetes-sigs.github.io/nfs-subdir-external-provisioner -n kube-system --set nfs.server=NFS_SERVER,nfs.path=EXPORT_PATH,storageClass.create=false,storageClass.provisionerName=PROVISIONER_NAME
    then:
      - en: >-
          If it is ContainerCreating, fix its mount error, often a missing NFS client. If it is
          Running, check its name and its log.
        ja: Pod が ContainerCreating であれば、NFS クライアントがないなど、その Pod のマウントエラーを解消します。Running であれば、その名前を使っているか確かめ、ログを確認します。
    values:
      PROVISIONER_NAME: 'external provisioner "*"'
    sources:
      - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/pull/16
      - https://github.com/kubernetes-retired/external-storage/issues/754
      - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/25
      - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/75
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "fuseim.pri/ifs" or
        manually created by system administrator
      - >-
        Waiting for a volume to be created either by the external provisioner
        'cluster.local/nfs-subdir-external-provisioner' or manually created by the system
        administrator.
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
      - >-
        waiting for a volume to be created, either by external provisioner
        "rook-ceph.nfs.csi.ceph.com" or manually created by system administrator
  - id: openebs-provisioner-not-running
    driver: openebs
    title: waiting for a volume to be created…external provisioner "openebs.io/local"
    fault: driver-missing
    patterns:
      - 'external provisioner "openebs.io/local"'
      - 'external provisioner ''openebs.io/local'''
      - 'external provisioner "openebs.io/provisioner-iscsi"'
      - 'external provisioner ''openebs.io/provisioner-iscsi'''
      - 'external provisioner "openebs.io/nfsrwx"'
      - 'external provisioner ''openebs.io/nfsrwx'''
      - 'external provisioner "local.csi.openebs.io"'
      - 'external provisioner ''local.csi.openebs.io'''
      - 'external provisioner "zfs.csi.openebs.io"'
      - 'external provisioner ''zfs.csi.openebs.io'''
      - 'external provisioner "io.openebs.csi-mayastor"'
      - 'external provisioner ''io.openebs.csi-mayastor'''
      - 'external provisioner "jiva.csi.openebs.io"'
      - 'external provisioner ''jiva.csi.openebs.io'''
      - 'external provisioner "cstor.csi.openebs.io"'
      - 'external provisioner ''cstor.csi.openebs.io'''
      - ':5656/latest/volumes/*dial tcp'
    overrides:
      - csi-backend-unreachable
    summary:
      en: >-
        The PVC is waiting, likely because the OpenEBS engine that its StorageClass names is not
        installed or not running.
      ja: PVC が待機しています。StorageClass が指す OpenEBS のエンジンがインストールされていないか、動いていない可能性があります。
    confirm:
      command: kubectl get pods -A -o wide | grep -e openebs -e mayastor
      en: Look for the engine's provisioner or controller pod. If it is ready, read its log.
      ja: 該当エンジンのプロビジョナーまたはコントローラーの Pod を探します。Ready であればログを確認します。
    fix:
      en: >-
        Enable the engine in the current OpenEBS chart, for example with
        engines.local.zfs.enabled=true, or fix the error that its pod shows. If the provisioner is
        outdated, upgrade it. For Mayastor, make sure that its etcd pods and their PVCs are ready.
        If the provisioner cannot reach the API server or port 5656, fix the pod network.
      ja: 現行の OpenEBS チャートで engines.local.zfs.enabled=true などを設定してエンジンを有効にするか、その Pod のエラーを解消します。古いプロビジョナーはアップグレードします。Mayastor では、etcd の Pod とその PVC を使える状態にします。Pod から API サーバーやポート 5656 に接続できなければ、Pod ネットワークを修正します。
    risk:
      en: >-
        Do not upgrade to OpenEBS 4 while Jiva, cStor or NFS volumes depend on the old release. Keep
        the PVCs of Mayastor's etcd, which hold the metadata of every volume.
      ja: Jiva、cStor、NFS のボリュームが古いリリースに依存している間は、OpenEBS 4 にアップグレードしないでください。Mayastor の etcd の PVC には全ボリュームのメタデータがあるため、残してください。
    sources:
      - https://github.com/openebs/openebs/issues/3314
      - https://github.com/openebs/mayastor/issues/1450
      - https://github.com/openebs/website/blob/2eda012ce1a092a4afbe064635d980231b2ee025/docs/main/troubleshooting/troubleshooting-local-storage.md
      - https://github.com/openebs/openebs/issues/2780
      - https://github.com/openebs/openebs/issues/3890
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "openebs.io/local" or
        manually created by system administrator
      - >-
        Waiting for a volume to be created either by the external provisioner
        'io.openebs.csi-mayastor' or manually created by the system administrator.
      - >-
        failed to provision volume with StorageClass "openebs-jiva-default": Get
        http://10.110.46.96:5656/latest/volumes/pvc-ef7a: dial tcp 10.110.46.96:5656: i/o timeout
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: topolvm-not-running
    driver: topolvm
    title: waiting for a volume to be created…external provisioner "topolvm.io"
    fault: driver-missing
    patterns:
      - 'external provisioner "topolvm.io"'
      - 'external provisioner ''topolvm.io'''
      - 'external provisioner "topolvm.cybozu.com"'
      - 'external provisioner ''topolvm.cybozu.com'''
      - 'desc = can not find any node'
    context:
      - 'topolvm'
      - 'lvmd'
      - 'lvms-'
    summary:
      en: The PVC is waiting, likely because TopoLVM's controller or node pods are not running.
      ja: PVC が待機しています。TopoLVM のコントローラーまたはノードの Pod が動いていない可能性があります。
    confirm:
      command: kubectl get pods -n topolvm-system -o wide
      en: Look for pods that are not ready, and read their events and logs.
      ja: Ready でない Pod を探し、そのイベントとログを確認します。
    fix:
      en: >-
        Fix the error that the pod shows: install cert-manager if the certificate is missing, or
        create the volume group if the node never had it. Match the StorageClass's provisioner to
        the installed driver.
      ja: Pod のエラーを解消します。証明書がなければ cert-manager をインストールし、ノードに元からボリュームグループがなければ作成します。StorageClass の provisioner は、インストール済みのドライバーに合わせます。
    risk:
      en: Creating a volume group overwrites its disks. Check that they are unused first.
      ja: ボリュームグループを作成するとディスクは上書きされます。未使用であることを先に確認してください。
    sources:
      - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/docs/getting-started.md
      - https://github.com/topolvm/topolvm/blob/83e3dcee2fd750e3c3f40f74faa90ced8e9676c7/internal/driver/controller.go
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "topolvm.io" or manually
        created by system administrator
    near_misses:
      - >-
        waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or
        manually created by system administrator
  - id: vsphere-provisioner-waiting
    driver: vsphere
    title: waiting for a volume to be created…external provisioner "csi.vsphere.vmware.com"
    fault: driver-missing
    patterns:
      - 'waiting for a volume to be created*csi.vsphere.vmware.com'
    confirm:
      command: kubectl get pods -A -l app=vsphere-csi-controller
      en: Check whether the controller's pods are missing, Pending or crashing.
      ja: Pod がない、Pending である、クラッシュしているといった状態がないか確認します。
    fix:
      en: >-
        Install the driver if it is missing. If the controller crashes, read the
        vsphere-csi-controller container's log, and correct the vCenter address, credentials or
        certificate settings in vsphere-config-secret. If it is Pending, match its nodeSelector and
        tolerations to the control plane nodes.
      ja: ドライバーがなければインストールします。クラッシュする場合は vsphere-csi-controller コンテナのログを読み、vsphere-config-secret の vCenter のアドレス、認証情報、証明書の設定を修正します。Pending の場合は、nodeSelector と toleration をコントロールプレーンのノードに合わせます。
    sources:
      - https://github.com/aws/eks-anywhere/issues/1197
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/manifests/vanilla/vsphere-csi-driver.yaml
    examples:
      - >-
        waiting for a volume to be created, either by external provisioner "csi.vsphere.vmware.com"
        or manually created by system administrator
    near_misses:
      - >-
        waiting for first consumer to be created before binding
