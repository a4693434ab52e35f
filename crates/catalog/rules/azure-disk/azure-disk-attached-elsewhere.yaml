operation: attach
persistence: unknown
confidence: certain
fault: in-use-elsewhere
patterns:
  - 'already attached to node('
  - 'cannot be attached as the disk is already owned by VM'
unless:
  - 'could not be deleted'
summary:
  en: The Azure Disk could not be attached because it is still attached to another VM.
  ja: Azure Disk をアタッチできません。別の VM にアタッチされたままです。
explanation:
  en: >-
    A disk that is not shared attaches to one VM at a time. After a pod moves, the error clears once
    the old node detaches the disk. It persists if that detach failed, or if another PV or cluster
    uses the disk.
  ja: 共有ディスク以外は、同時に 1 台の VM にしかアタッチできません。Pod の移動後は、以前のノードがデタッチすれば解消します。デタッチに失敗した場合や、別の PV やクラスターが同じディスクを使っている場合は解消しません。
confirm:
  command: az disk show --ids DISK_ID --query managedBy
  en: >-
    Check which VM the disk is attached to. Replace DISK_ID with the PV's volumeHandle or diskURI.
  ja: DISK_ID は PV の volumeHandle または diskURI です。出力されるのが、ディスクを保持している VM です。
fix:
  en: >-
    Stop any pod that uses the disk on the other VM, and wait a few minutes for the detach. If the
    disk stays attached although nothing uses it, detach it from that VM in Azure.
  ja: 別の VM でそのディスクを使っている Pod を停止し、デタッチされるまで数分待つ。何も使っていないのにアタッチされたままの場合は、Azure でその VM からデタッチします。
risk:
  en: >-
    If you detach the disk manually while it is still mounted, its data can be corrupted. First make
    sure that the other VM is stopped or has unmounted it, and take a snapshot.
  ja: マウント中のディスクをデタッチするとデータが破損することがあります。先に、元の VM が停止しているかアンマウント済みであることを確認し、スナップショットを取ってください。
lesson: node-failure
sources:
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_controller_common.go
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/kubernetes/kubernetes/issues/46421
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" :
    disk(/subscriptions/0000/resourceGroups/rg/providers/Microsoft.Compute/disks/pvc-1f0c) already
    attached to node(aks-pool-1-vmss_0), could not be attached to node(aks-pool-1-vmss000001)
near_misses:
  - >-
    Attach operation is successful. volume pvc-1f0c is already attached to node aks-pool-1 at lun 0.
  - >-
    Code="ConflictingUserInput" Message="Disk encryption cannot be enabled."
