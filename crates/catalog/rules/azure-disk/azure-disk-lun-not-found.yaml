operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to find disk on lun'
  - 'findDiskByLun(*) failed'
  - 'Cannot find Lun for disk'
  - 'azureDisk - WaitForAttach failed within timeout'
unless:
  - 'GetDiskLun returned'
  - 'Initiating attaching volume'
summary:
  en: >-
    The node cannot find the Azure Disk at its LUN, likely because the attach has not completed on
    the VM.
  ja: ノードが LUN 上に Azure Disk を見つけられません。VM でアタッチが完了していない可能性があります。
explanation:
  en: >-
    Kubernetes considers the disk attached, but the node sees no device for it. Usually Azure is
    slow or the cached VM data is stale, and a retry succeeds. It persists if the disk was detached
    outside Kubernetes, or if the node image or driver does not support the VM's disk controller.
  ja: Kubernetes はアタッチ済みと見なしていますが、ノードにはデバイスが見えていません。多くは Azure の遅延や VM 情報の古いキャッシュが原因で、再試行で成功します。Kubernetes の外でデタッチされた場合や、ノードイメージやドライバーが VM のディスクコントローラーに未対応の場合は解消しません。
confirm:
  command: az disk show --ids DISK_ID --query managedBy
  en: >-
    Check whether the disk is attached to the pod's node. The command prints the VM that has the
    disk, if any. Replace DISK_ID with the PV's volumeHandle or diskURI.
  ja: DISK_ID は PV の volumeHandle または diskURI です。出力が Pod のノードでなければ、そのノードにはアタッチされていません。
fix:
  en: >-
    Wait several minutes. If the error persists, cordon the node and restart the pod so that the
    disk is attached again elsewhere. Then uncordon the node, and upgrade Kubernetes, the driver and
    the node image.
  ja: 数分待つ。解消しない場合は、ノードを cordon して Pod を再起動し、別のノードでディスクをアタッチさせます。その後、ノードを uncordon し、Kubernetes、ドライバー、ノードイメージをアップグレードします。
risk:
  en: >-
    Cordoning a node stops new pods from being scheduled on it, so uncordon it afterward. Moving the
    pod requires another node in the disk's zone.
  ja: cordon したノードには新しい Pod が配置されないため、作業後は uncordon してください。Pod の移動先として、ディスクと同じゾーンに別のノードが必要です。
lesson: volumes
sources:
  - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/nodeserver.go
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/73
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc = failed
    to find disk on lun 0. timed out waiting for the condition
near_misses:
  - >-
    AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com
  - >-
    GetDiskLun returned: cannot find Lun for disk pvc-1f0c. Initiating attaching volume pvc-1f0c to
    node aks-pool-1.
