title: 'disk: … not attached to node'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'disk: * not attached to node'
context:
  - 'desc = disk:'
  - 'vsphere'
  - 'disk: 6000c'
summary:
  en: >-
    The node cannot find the vSphere disk, likely because disk.EnableUUID is not set on its VM or
    the VolumeAttachment is stale.
  ja: vSphere のディスクがノードで見つかりません。VM に disk.EnableUUID が設定されていないか、VolumeAttachment が古いままの可能性があります。
explanation:
  en: >-
    The driver finds the disk by its UUID under /dev/disk/by-id, and the guest sees that UUID only
    with disk.EnableUUID. Less often, the disk was detached in vCenter while Kubernetes still
    records it as attached.
  ja: ドライバーは /dev/disk/by-id の UUID でディスクを探しますが、disk.EnableUUID がないとゲストから UUID が見えません。まれに、Kubernetes 上ではアタッチ済みのまま、vCenter でディスクがデタッチされていることもあります。
confirm:
  command: govc vm.info -e VM_NAME | grep -i enableUUID
  en: >-
    Check whether disk.EnableUUID is set. No output or FALSE confirms the cause. Replace VM_NAME
    with the name of the node's VM.
  ja: ノードの VM 名を指定します。出力がないか FALSE なら、これが原因です。
fix:
  en: >-
    Drain the node, power off the VM and set disk.EnableUUID to TRUE. Then start the VM and uncordon
    the node. Repeat for the other nodes, and update the VM template. If disk.EnableUUID is already
    set and the VM lacks the disk, stop the pod until the stale VolumeAttachment is removed, so that
    the disk is attached again.
  ja: ノードをドレインして VM を停止し、disk.EnableUUID を TRUE にします。その後 VM を起動し、ノードを uncordon します。ほかのノードとテンプレートにも設定します。設定済みで VM にディスクがない場合は、古い VolumeAttachment が削除されるまで Pod を停止し、再アタッチさせます。
  by_hand: [stop-workload, drain-node, start-workload]
risk:
  en: Powering off a VM takes its node down, so change one node at a time.
  ja: VM の電源を切るとノードが停止するため、1 台ずつ変更してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/2fb20b7cd/docs/book/driver-deployment/prerequisites.md
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1787
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/27
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2954
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/csi/service/osutils/linux_os_utils.go
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = disk:
    6000c293a5969080c92e3381b788c634 not attached to node
near_misses:
  - >-
    Volume not attached according to node status for volume "pvc-1f0c"
