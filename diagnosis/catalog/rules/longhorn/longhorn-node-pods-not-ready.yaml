title: CSINode … does not contain driver driver.longhorn.io
operation: attach
persistence: unknown
confidence: likely
fault: driver-missing
patterns:
  - 'code = NotFound desc = node *not found'
  - 'node.longhorn.io "*" not found'
  - 'is not ready, couldn''t attach volume'
  - 'is not deployed on at least one of the the replicas'' nodes'
  - 'does not contain driver driver.longhorn.io'
  - 'cannot find NodeID for driver "driver.longhorn.io"'
  - 'driver.longhorn.io not found in the list of registered'
  - 'engine image ei-* is not ready'
  - 'data engine * image * is not ready on node'
context:
  - 'longhorn'
  - 'couldn''t attach volume'
  - 'the the replicas'' nodes'
unless:
  - 'level=warning'
  - 'level=info'
summary:
  en: >-
    The node cannot use Longhorn volumes, likely because longhorn-manager, the CSI plugin or the
    engine image pod is not ready there.
  ja: ノードで Longhorn のボリュームを使えません。そのノードで longhorn-manager、CSI プラグイン、engine image のいずれかの Pod が Ready でない可能性があります。
explanation:
  en: >-
    This is normal for a few minutes after a node starts. If it persists, a taint or node selector
    may keep Longhorn's pods off the node, or the pods may crash because open-iscsi or cluster DNS
    is unavailable. If the kubelet directory is set incorrectly, the plugin cannot register.
  ja: ノードの起動から数分間は正常な動作です。続く場合は、taint やノードセレクターのために Longhorn の Pod が配置されていないか、open-iscsi やクラスター DNS を使えずにクラッシュしている可能性があります。kubelet のディレクトリが誤っていると、プラグインを登録できません。
confirm:
  command: kubectl get pods -n longhorn-system -o wide --field-selector spec.nodeName=NODE_NAME
  en: >-
    Check that the node has ready longhorn-manager, engine-image, instance-manager and
    longhorn-csi-plugin pods.
  ja: ノードには、Ready 状態の longhorn-manager、engine-image、instance-manager、longhorn-csi-plugin の各 Pod が必要です。
fix:
  en: >-
    If a pod crashes, fix the error in its log. If pods are missing, make Longhorn's tolerations and
    node selectors match the node, both in the Helm values longhornManager.tolerations and
    longhornManager.nodeSelector and in the Longhorn settings taint-toleration and
    system-managed-components-node-selector. Otherwise, set the Helm value csi.kubeletRootDir to the
    kubelet's --root-dir: /var/lib/kubelet by default, or /var/snap/microk8s/common/var/lib/kubelet
    on MicroK8s.
  ja: Pod がクラッシュしている場合は、ログのエラーを解消します。Pod がなければ、Helm の longhornManager.tolerations と longhornManager.nodeSelector、および設定の taint-toleration と system-managed-components-node-selector の対象にノードを含めます。それ以外の場合は、csi.kubeletRootDir を kubelet の --root-dir に合わせます。デフォルトは /var/lib/kubelet、MicroK8s では /var/snap/microk8s/common/var/lib/kubelet です。
risk:
  en: >-
    Changing Longhorn's tolerations, node selectors or kubelet directory restarts its components.
    Stop the workloads that use Longhorn volumes first.
  ja: Longhorn の toleration、ノードセレクター、kubelet のディレクトリを変更すると、コンポーネントが再起動します。先に Longhorn のボリュームを使うワークロードを停止してください。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/manager/volume.go
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/docs/1.12.0/advanced-resources/deploy/taint-toleration.md
  - https://github.com/longhorn/longhorn/issues/3758
  - https://github.com/longhorn/longhorn/issues/8065
  - https://github.com/longhorn/longhorn/issues/2580
  - https://github.com/longhorn/longhorn/issues/12175
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-none-standard-kubelet-dir.md
  - https://github.com/longhorn/longhorn/issues/9424
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-dns-resolution-failed.md
  - https://github.com/longhorn/longhorn/issues/2279
  - https://github.com/longhorn/longhorn/issues/11994
examples:
  - >-
    unable to attach volume pvc-a61c to worker-3: node worker-3 is not ready, couldn't attach volume
    pvc-a61c to it
  - >-
    AttachVolume.Attach failed for volume "pvc-c704" : CSINode worker-3 does not contain driver
    driver.longhorn.io
  - >-
    MountVolume.MountDevice failed for volume "pvc-e43d" : kubernetes.io/csi: attacher.MountDevice
    failed to create newCsiDriverClient: driver name driver.longhorn.io not found in the list of
    registered CSI drivers
  - >-
    AttachVolume.Attach failed for volume "pvc-c20f" : rpc error: code = Internal desc = Bad
    response statusCode [500]. Status [500 Internal Server Error]. Body: [message=unable to attach
    volume pvc-c20f to node2: cannot attach volume pvc-c20f with image
    longhornio/longhorn-engine:v1.1.0: engine image ei-cf743f9c (longhornio/longhorn-engine:v1.1.0)
    is not ready, it's deploying, code=Server Error, detail=]
  - >-
    Error starting test-1-r-8675900e: data engine v1 image longhornio/longhorn-engine:master-head is
    not ready on node n1 for replica test-1-r-8675900e instance creation
near_misses:
  - >-
    rpc error: code = NotFound desc = node worker-3 not found
  - >-
    CSINode worker-3 does not contain driver ebs.csi.aws.com
