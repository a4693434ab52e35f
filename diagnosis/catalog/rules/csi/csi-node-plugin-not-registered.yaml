title: driver name … not found in the list of registered CSI drivers
operation: mount
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
  - 'not found in the list of registered CSI drivers'
summary:
  en: >-
    The mount failed, likely because the CSI driver's node plugin is not running on the pod's node.
  ja: マウントに失敗しました。Pod のノードで CSI ドライバーのノードプラグインが動いていない可能性があります。
explanation:
  en: >-
    The driver's DaemonSet pod must run on the node and register with the kubelet. On a new or
    rebooted node, this can take two minutes. If the error lasts longer, the driver may not be
    installed, or its pod may be crashing or using the wrong kubelet directory. A taint, a
    nodeSelector or Pod Security can also keep the pod off the node.
  ja: ドライバーの DaemonSet の Pod がノードで動き、kubelet に登録される必要があります。新しいノードや再起動したノードでは、登録に 2 分ほどかかることがあります。それ以上続く場合は、未インストール、Pod のクラッシュ、kubelet のディレクトリの誤りが考えられます。taint や nodeSelector、Pod Security のために Pod がノードに配置されないこともあります。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: >-
    Check whether the driver in the error is listed under Drivers. If it is missing, it has not
    registered on the node.
  ja: エラーに示されたドライバーが Drivers にないことを確認します。
fix:
  en: >-
    On a new node, wait two minutes. Otherwise, install the driver, or make its DaemonSet tolerate
    the node's taints.
  ja: 新しいノードでは 2 分待ちます。それ以外の場合は、ドライバーをインストールするか、その DaemonSet がノードの taint を許容するようにします。
then:
  - en: >-
      If the driver's pod is already running on the node, delete that pod so that it registers
      again.
    ja: ドライバーの Pod がすでにノードで動いている場合は、その Pod を削除して登録し直させます。
    risky: true
    command: kubectl delete pod DRIVER_POD -n DRIVER_NAMESPACE --wait=false
risk:
  en: Restarting a node plugin breaks its existing mounts if it uses FUSE.
  ja: FUSE を使うノードプラグインを再起動すると、既存のマウントが使えなくなります。
lesson: volumes
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/270
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/124
  - https://github.com/canonical/microk8s/issues/5125
  - https://github.com/kubernetes-csi/node-driver-registrar/blob/3482d444dd9ff8c0101b95833ec8a9ded3ec1992/README.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : kubernetes.io/csi: attacher.MountDevice
    failed to create newCsiDriverClient: driver name csi.example.com not found in the list of
    registered CSI drivers
near_misses:
  - >-
    kubernetes.io/csi: Register new plugin with name: csi.example.com
causes:
  - id: microk8s-driver-not-registered
    clues:
      - 'microk8s'
    summary:
      en: >-
        The CSI driver is not registered, likely because it does not use the kubelet directory of
        MicroK8s.
      ja: CSI ドライバーが登録されていません。MicroK8s の kubelet ディレクトリを使っていない可能性があります。
    fix:
      en: >-
        Set MicroK8s's kubelet directory in the driver's chart. The value is often named kubeletDir.
      ja: ドライバーのチャートに MicroK8s の kubelet ディレクトリを設定します。値の名前は多くの場合 kubeletDir です。
      yaml: |
        # values.yaml
        kubeletDir: /var/snap/microk8s/common/var/lib/kubelet
    examples:
      - >-
        microk8s: driver name nfs.csi.k8s.io not found in the list of registered CSI drivers
  - id: azure-blob-driver-not-registered
    driver: azure-blob
    title: driver name blob.csi.azure.com not found in the list of registered CSI drivers
    patterns:
      - 'driver name blob.csi.azure.com not found in the list of registered CSI drivers'
    confirm:
      command: kubectl get pods -n kube-system -o wide | grep csi-blob-node
      en: Look for a Running csi-blob-node pod on the affected pod's node.
      ja: 該当する Pod のノードに Running の Pod があるかを確認します。
    fix:
      en: On AKS, enable the driver. Elsewhere, install its Helm chart.
      ja: AKS ではドライバーを有効にします。それ以外では Helm チャートをインストールします。
      command: az aks update -g RESOURCE_GROUP -n CLUSTER_NAME --enable-blob-driver
    then:
      - en: >-
          If it is installed, check that its pod runs on the node and uses the kubelet's directory.
          On a new node, wait two minutes.
        ja: インストール済みの場合は、その Pod がノードで動いていて、kubelet のディレクトリを使っていることを確認します。新しいノードでは 2 分待ちます。
    sources:
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/1940
    examples:
      - >-
        MountVolume.MountDevice failed for volume "data" : kubernetes.io/csi: attacher.MountDevice
        failed to create newCsiDriverClient: driver name blob.csi.azure.com not found in the list of
        registered CSI drivers
    near_misses:
      - >-
        driver name ebs.csi.aws.com not found in the list of registered CSI drivers
  - id: gcs-fuse-driver-not-registered
    driver: gcs-fuse
    title: driver name gcsfuse.csi.storage.gke.io not found
    patterns:
      - 'driver name gcsfuse.csi.storage.gke.io not found'
    context:
      - 'gcsfuse.csi.storage.gke.io'
    summary:
      en: >-
        The Cloud Storage FUSE CSI driver is not running on the node, likely because the GKE add-on
        is not enabled.
      ja: ノードで Cloud Storage FUSE CSI ドライバーが動作していません。GKE のアドオンが有効でない可能性があります。
    confirm:
      command: kubectl get pods -A -l k8s-app=gcs-fuse-csi-driver -o wide
      en: >-
        Check that the gcsfusecsi-node pod on the affected node is Running. If no pods are listed,
        the driver is not enabled.
      ja: Pod がなければドライバーは無効です。ある場合は、対象ノードの gcsfusecsi-node Pod が Running であることを確認します。
    fix:
      en: >-
        Enable the add-on, which requires Workload Identity. On a new node, just wait for the driver
        to start.
      ja: アドオンを有効にします。Workload Identity が必要です。新しいノードでは、ドライバーの起動を待つだけで解消します。
      command: gcloud container clusters update CLUSTER_NAME --location CLUSTER_LOCATION --update-addons GcsFuseCsiDriver=ENABLED
    sources:
      - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/blob/5fcdc04a/docs/troubleshooting.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : kubernetes.io/csi: mounter.SetUpAt failed to
        get CSI client: driver name gcsfuse.csi.storage.gke.io not found in the list of registered
        CSI drivers
    near_misses:
      - >-
        driver name pd.csi.storage.gke.io not found in the list of registered CSI drivers
  - id: secrets-store-driver-not-registered
    driver: secrets-store
    title: driver name secrets-store.csi.k8s.io not found in the list of registered CSI drivers
    confidence: likely
    patterns:
      - 'driver name secrets-store.csi.k8s.io not found in the list of registered CSI drivers'
    summary:
      en: >-
        Secrets volumes are unavailable, likely because the Secrets Store CSI Driver is not
        installed or is not running on the node.
      ja: シークレットのボリュームを使えません。Secrets Store CSI Driver がインストールされていないか、ノードで動作していない可能性があります。
    confirm:
      command: kubectl get pods -A -o wide | grep secrets-store
      en: Look for a Running driver pod, not only a provider pod, on the affected pod's node.
      ja: 該当する Pod のノードに、プロバイダーだけでなくドライバーの Running の Pod があるかを確認します。
    fix:
      en: Install the driver if the cluster does not have it.
      ja: クラスターにドライバーがなければインストールします。
      command: helm install csi-secrets-store secrets-store-csi-driver -n kube-system --repo https://kubernetes-sigs.github.io/secrets-store-csi-driver/charts
    then:
      - en: >-
          If it is installed, check that its pod runs on the node and uses the kubelet's directory.
          On a new node, wait two minutes.
        ja: インストール済みの場合は、その Pod がノードで動いていて、kubelet のディレクトリを使っていることを確認します。新しいノードでは 2 分待ちます。
    sources:
      - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/troubleshooting.md
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
      - https://github.com/hashicorp/vault-csi-provider/issues/179
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/655
      - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/0aad886f/docs/book/src/getting-started/upgrades.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : kubernetes.io/csi: mounter.SetUpAt failed to
        get CSI client: driver name secrets-store.csi.k8s.io not found in the list of registered CSI
        drivers
    near_misses:
      - >-
        driver name ebs.csi.aws.com not found in the list of registered CSI drivers
  - id: efs-driver-not-registered
    driver: aws-efs
    clues:
      - 'driver name efs.csi.aws.com not found'
    fix:
      en: Install the driver if the cluster does not have it.
      ja: クラスターにドライバーがなければインストールします。
      command: aws eks create-addon --cluster-name CLUSTER_NAME --addon-name aws-efs-csi-driver
    then:
      - en: >-
          If it is installed, check that its pod runs on the node and uses the kubelet's directory.
          On a new node, wait two minutes.
        ja: インストール済みの場合は、その Pod がノードで動いていて、kubelet のディレクトリを使っていることを確認します。新しいノードでは 2 分待ちます。
    examples:
      - >-
        driver name efs.csi.aws.com not found in the list of registered CSI drivers
  - id: nfs-driver-not-registered
    driver: nfs
    clues:
      - 'driver name nfs.csi.k8s.io not found'
    fix:
      en: Install the driver if the cluster does not have it.
      ja: クラスターにドライバーがなければインストールします。
      command: helm install csi-driver-nfs csi-driver-nfs -n kube-system --repo https://raw.githubusercontent.com/kubernetes-csi/csi-driver-nfs/master/charts
    then:
      - en: >-
          If it is installed, check that its pod runs on the node and uses the kubelet's directory.
          On a new node, wait two minutes.
        ja: インストール済みの場合は、その Pod がノードで動いていて、kubelet のディレクトリを使っていることを確認します。新しいノードでは 2 分待ちます。
    examples:
      - >-
        driver name nfs.csi.k8s.io not found in the list of registered CSI drivers
  - id: smb-driver-not-registered
    driver: smb
    clues:
      - 'driver name smb.csi.k8s.io not found'
    fix:
      en: Install the driver if the cluster does not have it.
      ja: クラスターにドライバーがなければインストールします。
      command: helm install csi-driver-smb csi-driver-smb -n kube-system --repo https://raw.githubusercontent.com/kubernetes-csi/csi-driver-smb/master/charts
    then:
      - en: >-
          If it is installed, check that its pod runs on the node and uses the kubelet's directory.
          On a new node, wait two minutes.
        ja: インストール済みの場合は、その Pod がノードで動いていて、kubelet のディレクトリを使っていることを確認します。新しいノードでは 2 分待ちます。
    examples:
      - >-
        driver name smb.csi.k8s.io not found in the list of registered CSI drivers
