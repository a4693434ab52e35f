title: Cannot resize disk … while it is attached to running VM
operation: expand
persistence: permanent
confidence: certain
patterns:
  - 'Cannot resize disk*while it is attached'
  - 'ChangeDiskSizeWhileAttachedNotAllowed'
  - 'disk resize is only supported on Unattached disk'
summary:
  en: >-
    The Azure Disk could not be expanded because it is attached to a running VM and must be resized
    offline.
  ja: Azure Disk を拡張できません。実行中の VM にアタッチされており、オフラインで拡張する必要があります。
explanation:
  en: >-
    The in-tree plugin and older CSI drivers resize only unattached disks. Some disk types and VM
    sizes also do not support online expansion. Restarting the pod is not enough, because the disk
    stays attached.
  ja: in-tree プラグインと古い CSI ドライバーは、アタッチされていないディスクしか拡張できません。ディスクの種類や VM サイズによっても、オンライン拡張は使えません。Pod を再起動するだけでは、ディスクはアタッチされたままです。
confirm:
  command: az disk show --ids DISK_ID --query diskState
  en: >-
    Check the disk's state. The resize cannot proceed while the state is Attached. Replace DISK_ID
    with the PV's volumeHandle or diskURI.
  ja: DISK_ID は PV の volumeHandle または diskURI です。状態が Attached の間は拡張できません。
fix:
  en: Scale the workload to zero.
  ja: ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: >-
      When the PV shows the new size, scale back up. A current CSI driver can expand most disks
      online.
    ja: PV に新しいサイズが表示されたら、レプリカ数を元に戻します。現行の CSI ドライバーは、ほとんどのディスクをオンラインで拡張できます。
    action: start-workload
risk:
  en: Scaling to zero stops the workload.
  ja: レプリカ数を 0 にするとワークロードが停止します。
sources:
  - https://github.com/Azure/AKS/issues/1477
  - https://github.com/kubernetes/kubernetes/issues/96706
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/azure_managedDiskController.go
examples:
  - >-
    error expanding volume "default/data" of plugin "kubernetes.io/azure-disk":
    Code="OperationNotAllowed" Message="Cannot resize disk pvc-1f0c while it is attached to running
    VM aks-pool-1-vmss_0."
near_misses:
  - >-
    External resizer is resizing volume pvc-1f0c
