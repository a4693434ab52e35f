title: state of disk(…) is …, not in expected Unattached state
operation: attach
persistence: unknown
confidence: certain
patterns:
  - 'state of disk(*not in expected Unattached state'
summary:
  en: The Azure Disk cannot be attached because an export, an upload or another VM holds it.
  ja: Azure Disk をアタッチできません。エクスポート、アップロード、または別の VM が使用しています。
explanation:
  en: >-
    The message shows the disk's state. ActiveSAS means that an export URL exists, such as for a
    backup or copy. ReadyToUpload and ActiveUpload mean that an upload is unfinished. Attached,
    Reserved and Frozen mean that the disk is attached to a running, deallocated or hibernated VM,
    respectively.
  ja: 状態はメッセージに示されます。ActiveSAS は、バックアップやコピーなどのためのエクスポート URL があることを示します。ReadyToUpload と ActiveUpload は未完了のアップロードを、Attached、Reserved、Frozen は実行中、割り当て解除済み、休止中の VM を示します。
confirm:
  command: az disk show --ids DISK_ID
  en: Check the disk's diskState and managedBy. Use the ID in the message (DISK_ID).
  ja: メッセージにある ID(DISK_ID)を指定します。diskState と managedBy を確認します。
fix:
  en: Let the export or upload finish. End an abandoned one with az disk revoke-access.
  ja: エクスポートやアップロードの完了を待ちます。放置されたものは az disk revoke-access で終了します。
then:
  - en: If another VM holds the disk, take a snapshot.
    ja: 別の VM がディスクを保持している場合は、スナップショットを作成します。
    command: az snapshot create -g RESOURCE_GROUP -n SNAPSHOT_NAME --source DISK_ID --incremental true
  - en: >-
      Unmount the disk on that VM, or stop the VM. Then run az vm disk detach, or az vmss disk
      detach for a scale set.
    ja: その VM でディスクをアンマウントするか、VM を停止します。その後、az vm disk detach(スケールセットでは az vmss disk detach)を実行します。
values:
  DISK_ID: 'state of disk(*) is'
risk:
  en: Revoking access interrupts a running copy. Detaching a mounted disk can corrupt it.
  ja: アクセスを取り消すと、実行中のコピーが中断されます。マウント中のディスクをデタッチすると、破損することがあります。
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
  - https://github.com/MicrosoftDocs/azure-compute-docs/blob/01e1fb7d0835e0ffcfa3b75dbd23d5c0110b84bc/articles/virtual-machines/linux/detach-disk.md
examples:
  - >-
    state of disk(/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c)
    is ActiveSAS, not in expected Unattached state
near_misses:
  - >-
    volume pvc-1f0c is already attached to node aks-pool-1 at lun 0.
