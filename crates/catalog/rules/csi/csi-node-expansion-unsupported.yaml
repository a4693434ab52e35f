operation: expand
persistence: unknown
confidence: likely
patterns:
  - 'found CSI plugin*to not support node expansion'
summary:
  en: >-
    The kubelet tried a node-side expansion that the driver does not support. If the volume is a
    file share, it is likely already expanded.
  ja: kubelet が、ドライバーにないノード側の拡張を試みました。ファイル共有であれば、すでに拡張されている可能性があります。
explanation:
  en: >-
    File shares such as Azure Files are expanded by the controller and need no step on the node, so
    the warning is harmless if the pod runs and sees the new size. A block volume does need that
    step to expand its filesystem.
  ja: Azure Files などのファイル共有はコントローラーが拡張し、ノード側の処理は不要です。Pod が動作していて新しい容量が見えていれば、この警告に害はありません。ブロックボリュームでは、ファイルシステムの拡張にノード側の処理が必要です。
confirm:
  command: kubectl get pv PV_NAME
  en: >-
    Compare the PV's capacity with the PVC's request, and with df -h inside the pod.
  ja: PV の容量を、PVC の要求量および Pod 内の df -h と比べます。
fix:
  en: >-
    If the pod sees the new size, ignore the warning. If the pod sees the old size or cannot start,
    check the resizer's log and upgrade the driver and its csi-resizer sidecar.
  ja: Pod から新しい容量が見えていれば、警告を無視する。見えない場合や Pod が起動しない場合は、リサイザーのログを確認し、ドライバーと csi-resizer サイドカーをアップグレードします。
risk:
  en: >-
    Upgrading the driver restarts its node plugin. If the driver uses FUSE, the restart breaks
    existing mounts.
  ja: FUSE を使うノードプラグインを再起動すると、そのノードのマウントが切断されます。
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/1470
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e/pkg/azurefile/nodeserver.go
examples:
  - >-
    NodeExpandVolume.NodeExpandVolume failed for volume "pvc-25d4" : Expander.NodeExpand found CSI
    plugin kubernetes.io/csi/file.csi.azure.com to not support node expansion
near_misses:
  - >-
    MountVolume.NodeExpandVolume succeeded for volume "pvc-25d4"
