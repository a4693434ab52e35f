operation: attach
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
  - 'CSINode*does not contain driver'
  - 'has no NodeID annotation'
summary:
  en: >-
    The attach failed, likely because the CSI driver's node plugin is not running on the target
    node.
  ja: アタッチに失敗しました。対象のノードで CSI ドライバーのノードプラグインが動いていない可能性があります。
explanation:
  en: >-
    The driver's DaemonSet pod must run on the node and register with the kubelet, normally within
    two minutes after the node starts. If it does not register, the driver may not be installed, or
    its pod may be crashing or using the wrong kubelet directory. A taint, a nodeSelector or Pod
    Security can also keep the pod off the node.
  ja: ドライバーの DaemonSet の Pod がノードで動き、kubelet に登録される必要があります。通常はノードの起動から 2 分以内に登録されます。登録されない場合は、未インストール、Pod のクラッシュ、kubelet のディレクトリの誤りが考えられます。taint や nodeSelector、Pod Security のために Pod がノードに配置されないこともあります。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: >-
    Check whether the driver in the error is listed under Drivers. If it is missing, it has not
    registered on the node.
  ja: エラーに示されたドライバーが Drivers にないことを確認します。
fix:
  en: >-
    Make sure that the driver is installed and that its DaemonSet has a pod on the node. If there is
    no pod, check the node's taints and the DaemonSet's tolerations and nodeSelector. If the pod is
    crashing, read its logs. If it has been running for several minutes without registering, set the
    driver's kubelet directory to match the kubelet's --root-dir.
  ja: ドライバーがインストールされ、その DaemonSet の Pod がノードにあることを確認してください。Pod がない場合は、ノードの taint と、DaemonSet の toleration、nodeSelector を確認します。Pod がクラッシュしている場合は、ログを読みます。数分間動いていても登録されない場合は、ドライバーの kubelet ディレクトリを kubelet の --root-dir に合わせます。
sources:
  - https://github.com/longhorn/longhorn/issues/3172
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/191
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-f4d9" : CSINode worker-3 does not contain driver
    csi.example.com
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "data"
