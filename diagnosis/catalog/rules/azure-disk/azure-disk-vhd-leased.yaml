title: Failed to acquire lease while creating disk
operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'AcquireDiskLeaseFailed'
  - 'Failed to acquire lease while creating disk'
unless:
  - 'could not be deleted'
summary:
  en: The Azure Disk could not be attached because it is still attached to another VM.
  ja: Azure Disk をアタッチできません。別の VM にアタッチされたままです。
explanation:
  en: >-
    An unmanaged disk is a VHD blob, and the VM that it is attached to holds the blob's lease. After
    a pod moves, the error clears once the old node detaches the disk. It persists if that detach
    failed, or if another PV or cluster uses the disk. Azure retired unmanaged disks on March 31,
    2026.
  ja: アンマネージドディスクは VHD の BLOB で、アタッチ先の VM がそのリースを保持します。Pod の移動後は、以前のノードがデタッチすれば解消します。デタッチに失敗した場合や、別の PV やクラスターが同じディスクを使っている場合は解消しません。アンマネージドディスクは 2026 年 3 月 31 日に廃止されました。
confirm:
  command: az vm list --query '[].{vm:name,disks:storageProfile.dataDisks[].vhd.uri}'
  en: Find the VM whose data disks include the blob URI in the message.
  ja: メッセージの BLOB の URI をデータディスクに持つ VM を探します。
fix:
  en: >-
    Stop any pod that uses the disk on the other VM, and wait a few minutes for the detach. If the
    disk stays attached although nothing uses it, detach it from that VM in Azure.
  ja: 別の VM でそのディスクを使っている Pod を停止し、デタッチされるまで数分待ちます。何も使っていないのにアタッチされたままの場合は、Azure でその VM からデタッチします。
then:
  - en: Convert the VHD to a managed disk, because Azure has retired unmanaged disks.
    ja: アンマネージドディスクは廃止されたため、VHD をマネージドディスクに変換します。
risk:
  en: >-
    If you detach the disk manually while it is still mounted, its data can be corrupted. First make
    sure that the other VM is stopped or has unmounted it, and take a snapshot.
  ja: マウント中のディスクをデタッチするとデータが破損することがあります。先に、元の VM が停止しているかアンマウント済みであることを確認し、スナップショットを取ってください。
lesson: node-failure
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/kubernetes/kubernetes/issues/46421
  - https://github.com/MicrosoftDocs/azure-compute-docs/blob/02773904e1bc237bc0c6251323af05c0dc7f5c3b/articles/virtual-machines/unmanaged-disks-deprecation.md
examples:
  - >-
    Failed to attach volume "pvc-1f0c" on node "agent-0": Code="AcquireDiskLeaseFailed"
    Message="Failed to acquire lease while creating disk 'pvc-1f0c.vhd' using blob with URI
    https://acct.blob.core.windows.net/vhds/pvc-1f0c.vhd. Blob is already in use."
near_misses:
  - >-
    failed to acquire lease kube-system/external-attacher-leader-disk-csi-azure-com
