title: 'attacher.MountDevice failed to create newCsiDriverClient: driver name … not found'
simulated: true
operation: mount
persistence: unknown
confidence: certain
patterns:
  - 'not found in the list of registered CSI drivers'
  - 'CSINode*does not contain driver'
  - 'CSI driver is not installed on the node'
  - 'no volume plugin matched'
summary:
  en: The volume's CSI driver is not running or not registered on the pod's node.
  ja: ボリュームの CSI ドライバーが、Pod のノードで動いていないか、登録されていません。
explanation:
  en: >-
    A CSI driver runs a node plugin on each node, usually as a DaemonSet, which registers with the
    kubelet. The error is normal for a short time after a node starts. If it persists, the driver is
    not installed, its pod is failing or does not tolerate the node's taints, or it uses the wrong
    kubelet directory.
  ja: CSI ドライバーは、通常 DaemonSet として各ノードでノードプラグインを動かし、kubelet に登録します。ノードの起動直後にこのエラーが出るのは正常です。続く場合は、ドライバーが未インストールか、その Pod が失敗しているか、ノードの taint を許容していないか、kubelet のディレクトリの指定が誤っています。
confirm:
  command: kubectl describe csinode NODE_NAME
  en: Check whether the driver is listed under Drivers.
  ja: Drivers にドライバーが表示されるか確認します。
fix:
  en: Install the CSI driver, and make sure that its node plugin runs on the pod's node.
  ja: CSI ドライバーをインストールし、そのノードプラグインが Pod のノードで動くようにします。
then:
  - en: >-
      Paste the events and log of a failing node plugin into the diagnosis (tsunagu why), which
      looks for the specific cause and its fix.
    ja: 失敗しているノードプラグインのイベントとログを診断 (tsunagu why) に貼り付けて、具体的な原因と対処を調べます。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
examples:
  - >-
    MountVolume.MountDevice failed for volume "data" : kubernetes.io/csi: attacher.MountDevice
    failed to create newCsiDriverClient: driver name csi.example.com not found in the list of
    registered CSI drivers
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c"
