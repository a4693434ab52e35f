title: DeviceUnsupportedForVmVersion
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'DeviceUnsupportedForVmVersion'
  - 'AttachDisk:Fault cause: vmodl.fault.NotSupported'
  - 'CNS: Failed to create disk*vmodl.fault.NotSupported'
  - 'Failed to attach disk when calling AttachDisk*Fault cause: vmodl.fault.NotSupported'
summary:
  en: >-
    The vSphere volume cannot be created or attached, likely because the VM hardware version or an
    ESXi host is too old.
  ja: vSphere のボリュームを作成またはアタッチできません。VM のハードウェアバージョンか ESXi ホストが古い可能性があります。
explanation:
  en: >-
    The CSI driver requires VM hardware version 15 or later. Every ESXi host that mounts the
    datastore must run 6.7 Update 3 or later.
  ja: CSI ドライバーには VM ハードウェアバージョン 15 以降が必要です。また、データストアをマウントするすべての ESXi ホストが 6.7 Update 3 以降である必要があります。
confirm:
  command: govc vm.info -json VM_NAME | grep -o 'vmx-[0-9][0-9]*'
  en: >-
    Check that the VM hardware version is vmx-15 or later. If it is, check the ESXi versions.
    Replace VM_NAME with the name of the node's VM.
  ja: ノードの VM 名を指定します。vmx-15 以降である必要があります。満たしている場合は ESXi のバージョンを確認します。
fix:
  en: >-
    Drain the node, power off the VM and upgrade its compatibility to version 15 or later. Then
    start the VM and uncordon the node. Update the VM template, and upgrade any older ESXi host.
  ja: ノードをドレインして VM を停止し、互換性をバージョン 15 以降にアップグレードします。その後 VM を起動し、ノードを uncordon します。VM テンプレートを更新し、古い ESXi ホストもアップグレードします。
  by_hand: [drain-node]
risk:
  en: >-
    Upgrading the VM hardware takes the node down, and the VM can no longer run on older hosts. Back
    up the VM first. Upgrade one node at a time, so that etcd keeps its quorum.
  ja: VM ハードウェアのアップグレード中はノードが停止し、VM は古いホストで動かせなくなります。先に VM をバックアップしてください。etcd のクォーラムを保つため、ノードは 1 台ずつアップグレードしてください。
lesson: volumes
sources:
  - https://github.com/velero-io/velero/issues/6966
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/519
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1416
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/91
examples:
  - >-
    CnsFault error: CNS: Failed to attach disk when calling AttachDisk:Fault cause:
    vim.fault.DeviceUnsupportedForVmVersion
  - >-
    Failed to create volume. Error: CnsFault error: CNS: Failed to create disk.:Fault cause:
    vmodl.fault.NotSupported
near_misses:
  - >-
    CNS: Failed to attach disk when calling AttachDisk:Fault cause: vim.fault.InvalidState
