title: NodeExpand found CSI plugin … to not support node expansion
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
    A file share needs no expansion step on the node, so the warning is harmless if the pod runs and
    sees the new size. A block volume does need that step to expand its filesystem.
  ja: ファイル共有ではノード側の拡張処理は不要なため、Pod が動作していて新しい容量が見えていれば、この警告に害はありません。ブロックボリュームでは、ファイルシステムの拡張にノード側の処理が必要です。
confirm:
  command: kubectl get pv PV_NAME
  en: Check whether the CAPACITY column shows the size that the PVC requests.
  ja: CAPACITY 列が PVC の要求サイズになっているか確認します。
fix:
  en: >-
    Run df -h in the pod. If the volume has at least the requested size, ignore the warning. If it
    still has the old size, or the pod cannot start, check the log of the csi-resizer sidecar, and
    upgrade the driver and that sidecar.
  ja: Pod 内で df -h を実行してください。ボリュームが要求サイズ以上であれば、警告は無視できます。元のサイズのままの場合や Pod が起動しない場合は、csi-resizer サイドカーのログを確認し、ドライバーとそのサイドカーをアップグレードします。
risk:
  en: >-
    If you upgrade the driver, its node plugin restarts. For a driver that uses FUSE, the restart
    breaks existing mounts.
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
