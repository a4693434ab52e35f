title: disk(…) already attached to node(…), could not be deleted
operation: delete
persistence: unknown
confidence: certain
patterns:
  - 'already attached to node(*could not be deleted'
  - 'OperationNotAllowed*Disk * is attached to VM'
  - 'failed to delete disk(*since it''s in'
unless:
  - 'resize'
summary:
  en: The Azure Disk could not be deleted because it is still attached to a VM.
  ja: Azure Disk を削除できません。VM にアタッチされたままです。
explanation:
  en: >-
    When a pod and its PVC are deleted together, the deletion often runs before the detach finishes,
    and a retry succeeds. It persists if the detach failed or another PV or VM uses the disk.
  ja: Pod と PVC を同時に削除すると、デタッチの完了前に削除が実行されることが多く、その場合は再試行で成功します。デタッチに失敗した場合や、別の PV や VM がディスクを使っている場合は解消しません。
confirm:
  command: az disk show --ids DISK_ID --query managedBy
  en: >-
    Check whether the disk is still attached. If the command prints nothing, it is now detached.
    Use the PV's volumeHandle or diskURI (DISK_ID).
  ja: PV の volumeHandle または diskURI(DISK_ID)を指定します。出力が空なら、デタッチは完了しています。
fix:
  en: Wait a few minutes. If the disk stays attached, find out what uses it, and take a snapshot.
  ja: 数分待ちます。アタッチされたままの場合は、何が使っているかを調べ、スナップショットを作成します。
  command: az snapshot create -g RESOURCE_GROUP -n SNAPSHOT_NAME --source DISK_ID --incremental true
then:
  - en: >-
      Unmount the disk on that VM, or stop the VM. Then run az vm disk detach, or az vmss disk
      detach for a scale set.
    ja: その VM でディスクをアンマウントするか、VM を停止します。その後、az vm disk detach(スケールセットでは az vmss disk detach)を実行します。
    risky: true
values:
  DISK_ID: 'disk(*) already attached to node'
risk:
  en: Detaching lets the pending deletion proceed immediately, which destroys the disk and its data.
  ja: デタッチすると保留中の削除がすぐに実行され、ディスクとデータは失われます。
lesson: reclaim
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/MicrosoftDocs/azure-compute-docs/blob/01e1fb7d0835e0ffcfa3b75dbd23d5c0110b84bc/articles/virtual-machines/linux/detach-disk.md
examples:
  - >-
    VolumeFailedDelete rpc error: code = Unknown desc =
    disk(/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c) already
    attached to node(aks-pool-1-vmss_0), could not be deleted
near_misses:
  - >-
    Attach operation is successful. volume pvc-1f0c is already attached to node aks-pool-1 at lun 0.
