operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'wwn-0x5056432d4944* is not found'
  - 'wwn-0x5056432d4944* does not exist'
summary:
  en: >-
    The Proxmox disk did not appear in the VM, likely because hot-plugging it failed or the SCSI
    controller type is unsuitable.
  ja: ホットプラグに失敗したか SCSI コントローラーの種類が合わないため、Proxmox のディスクが VM に現れなかった可能性があります。
explanation:
  en: >-
    The driver can report a successful attach even though the Proxmox task failed, for example
    because an earlier detach left state in QEMU. The VM needs a VirtIO SCSI controller, and on some
    hosts VirtIO SCSI single does not work.
  ja: 以前のデタッチの状態が QEMU に残っている場合など、Proxmox のタスクが失敗しても、ドライバーはアタッチの成功を報告することがあります。VM には VirtIO SCSI コントローラーが必要で、ホストによっては VirtIO SCSI single が動作しません。
confirm:
  command: lsblk -o NAME,SIZE,WWN
  en: >-
    On the pod's node, check whether a disk has the WWN in the error. If none does, check the VM's
    hardware and task history in Proxmox.
  ja: Pod のノードで実行します。WWN がなければ、Proxmox で VM のハードウェアとタスク履歴を確認します。
fix:
  en: >-
    If the task log shows a hotplug problem, shut the VM down and start it again from Proxmox. If
    the disk still does not appear, set the VM's SCSI controller to VirtIO SCSI, and stop and start
    the VM again.
  ja: タスクログにホットプラグの問題があれば、VM をシャットダウンして Proxmox から起動し直す。それでもディスクが現れなければ、VM の SCSI コントローラーを VirtIO SCSI にして、もう一度停止と起動を行います。
risk:
  en: >-
    Shutting down the VM stops every pod on the node, so drain the node first and uncordon it
    afterward. For a control plane node, check that etcd keeps quorum. A guest without VirtIO
    drivers cannot boot from a VirtIO SCSI controller.
  ja: VM を停止するとノード上のすべての Pod が停止するため、先にドレインし、作業後に uncordon してください。コントロールプレーンのノードでは、etcd のクォーラムを保てるか確認してください。VirtIO ドライバーのないゲストは、VirtIO SCSI コントローラーから起動できません。
lesson: volumes
sources:
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/621
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/605
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/106
  - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/docs/faq.md
  - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/docs/install.md
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = InvalidArgument desc =
    device /dev/disk/by-id/wwn-0x5056432d49443032 is not found
near_misses:
  - >-
    "DevicePath":"/dev/disk/by-id/wwn-0x5056432d49443031","lun":"1"
