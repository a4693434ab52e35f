title: 'CnsFault error: VSLM task failed'
operation: attach
persistence: unknown
confidence: generic
patterns:
  - 'VSLM task failed'
  - 'AttachDisk:Fault cause: vim.fault.InvalidState'
  - 'failed to attach cns volume*The operation is not allowed in the current state'
context:
  - 'attach'
summary:
  en: >-
    vCenter failed to attach the volume, likely because Changed Block Tracking is enabled on the
    disk but not on the node's VM.
  ja: vCenter がボリュームのアタッチに失敗しました。Changed Block Tracking がディスクでは有効で、ノードの VM では無効な可能性があります。
explanation:
  en: >-
    Backup software can enable Changed Block Tracking (CBT) on a VM and its volumes, which then
    cannot move to a VM without it. The same message is reported for VM hardware older than version
    15 and for datastore problems.
  ja: バックアップソフトウェアが VM とそのボリュームで Changed Block Tracking(CBT)を有効にすると、ボリュームを CBT が無効な VM に移せなくなります。VM ハードウェアがバージョン 15 より古い場合や、データストアに問題がある場合も同じメッセージになります。
confirm:
  command: govc vm.info -e VM_NAME | grep -i ctkEnabled
  en: >-
    Compare ctkEnabled on the VMs of the pod's new and previous nodes. The failed task in vCenter
    shows the detailed reason. Replace VM_NAME with each VM's name.
  ja: 新しいノードの VM と以前の VM を比べます。詳しい理由は vCenter の失敗したタスクに表示されます。
fix:
  en: >-
    If the VMs have different CBT settings, set ctkEnabled to TRUE on all node VMs and the template.
    Otherwise, check the VM hardware version and rescan the ESXi cluster's storage.
  ja: 設定が異なる場合は、すべてのノードの VM とテンプレートで ctkEnabled を TRUE にします。同じ場合は、VM のハードウェアバージョンを確認し、ESXi クラスターのストレージを再スキャンします。
risk:
  en: >-
    Enabling Changed Block Tracking requires powering off the VM. Drain and change one node at a
    time, and uncordon it afterward. The VM must have no snapshots, or incremental backups can be
    incorrect.
  ja: Changed Block Tracking の有効化には VM の停止が必要です。ノードを 1 台ずつドレインして変更し、作業後に uncordon してください。VM にスナップショットが残っていると増分バックアップが不正確になることがあるため、ないことを先に確認してください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1416
  - https://github.com/vmware-samples/cloud-native-storage-self-service-manager/issues/12
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2169
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1590
  - https://knowledge.broadcom.com/external/article/320557/changed-block-tracking-cbt-on-virtual-ma.html
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = Internal desc = failed to
    attach disk: "f3c93c6b" with node: "worker-1" err CnsFault error: VSLM task failed
near_misses:
  - >-
    failed to create volume. Error: CnsFault error: VSLM task failed
