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
    If the driver is not installed, install it. If its DaemonSet pod is not running on the node,
    check the node's taints and the pod's tolerations, nodeSelector and logs. If that pod is
    running, make sure that the driver's kubelet directory matches the kubelet's --root-dir. On a
    new node, the error usually clears within two minutes.
  ja: ドライバーがインストールされていなければ、インストールします。DaemonSet の Pod がノードで動いていない場合は、ノードの taint と、Pod の toleration、nodeSelector、ログを確認します。Pod が動いている場合は、ドライバーの kubelet ディレクトリを kubelet の --root-dir に合わせます。新しいノードでは、このエラーは通常 2 分以内に解消します。
lesson: volumes
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/270
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/124
  - https://github.com/canonical/microk8s/issues/5125
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : kubernetes.io/csi: attacher.MountDevice
    failed to create newCsiDriverClient: driver name csi.example.com not found in the list of
    registered CSI drivers
near_misses:
  - >-
    kubernetes.io/csi: Register new plugin with name: csi.example.com
