title: CSINode … does not contain driver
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
sources:
  - https://github.com/longhorn/longhorn/issues/3172
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/191
  - https://github.com/kubernetes-csi/node-driver-registrar/blob/3482d444dd9ff8c0101b95833ec8a9ded3ec1992/README.md
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-f4d9" : CSINode worker-3 does not contain driver
    csi.example.com
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "data"
