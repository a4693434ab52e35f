title: volume is still in use by node, according to Node status
operation: detach
persistence: unknown
confidence: likely
patterns:
  - 'volume is still in use by node, according to Node status'
  - 'Cannot detach volume because it is still mounted'
summary:
  en: >-
    The volume is not detached, likely because the old node has not reported that the volume is
    unmounted.
  ja: ボリュームがデタッチされません。元のノードがアンマウントの完了をまだ報告していない可能性があります。
explanation:
  en: >-
    The controller waits until the volume is removed from the node's status.volumesInUse. A short
    wait is normal. A long wait means that the unmount is failing, or that the kubelet or the CSI
    node plugin is down.
  ja: コントローラーは、ノードの status.volumesInUse からボリュームが消えるまで待ちます。短い待機は正常です。続く場合は、アンマウントが失敗しているか、kubelet か CSI ノードプラグインが停止しています。
confirm:
  command: journalctl -u kubelet | grep Unmount
  en: Run this on the node in the message, and look for unmount errors.
  ja: メッセージ中のノードで実行し、アンマウントのエラーを探します。
fix:
  en: If the node is running, fix the unmount error, or restart its kubelet and CSI node plugin.
  ja: ノードが動作している場合は、アンマウントのエラーを解消するか、kubelet と CSI ノードプラグインを再起動します。
then:
  - en: >-
      Only if the node is powered off, snapshot the volume, and release it as described in tsunagu
      explain node-dead.
    ja: ノードの電源が切れている場合に限り、ボリュームのスナップショットを取得し、tsunagu explain node-dead の手順で解放します。
    risky: true
risk:
  en: >-
    Tainting a running node can corrupt its volumes. NotReady does not prove that it is powered off.
  ja: 動作中のノードにこの taint を付けると、ボリュームが破損することがあります。NotReady でも電源が切れているとは限りません。
lesson: node-failure
sources:
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/util/operationexecutor/operation_generator.go
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/controller/volume/attachdetach/reconciler/reconciler.go
examples:
  - >-
    DetachVolume failed for volume "pvc-1" on node "worker-1" : volume is still in use by node,
    according to Node status
near_misses:
  - >-
    Verified volume is safe to detach for volume "pvc-1"
