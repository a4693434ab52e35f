title: didn't find a plugin capable of expanding the volume
operation: expand
persistence: unknown
confidence: generic
patterns:
  - 'didn''t find a plugin capable of expanding the volume'
cleared_by:
  - 'External resizer is resizing volume'
summary:
  en: >-
    The PVC is waiting for an external resizer. If no further event appears, its provisioner likely
    does not support expansion.
  ja: PVC は外部のリサイザーを待っています。その後に進展がなければ、プロビジョナーが拡張に対応していない可能性があります。
explanation:
  en: >-
    Kubernetes also reports this during a normal CSI expansion, where a Resizing event follows. If
    that event does not appear, the driver has no csi-resizer sidecar, or the volume is of a type
    that cannot be expanded, such as hostPath or nfs.
  ja: このイベントは正常な CSI の拡張でも記録され、その場合は Resizing イベントが続きます。続かない場合は、ドライバーに csi-resizer サイドカーがないか、hostPath や nfs など拡張できない種類のボリュームです。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: >-
    Check the PVC's events. If a Resizing or FileSystemResizeRequired event follows, the resizer is
    working.
  ja: Resizing または FileSystemResizeRequired イベントが続いていれば、リサイザーは動いています。
fix:
  en: >-
    If no event follows, enable the driver's csi-resizer sidecar or check its log. If the
    provisioner cannot expand volumes, copy the data to a new, larger PVC.
  ja: イベントが続かない場合は、ドライバーの csi-resizer サイドカーを有効にするか、そのログを確認します。プロビジョナーが拡張に対応していなければ、より大きい新しい PVC にデータをコピーします。
risk:
  en: >-
    If you copy the data to a new PVC, stop the application during the copy, and keep the old PVC
    until you have verified the new one.
  ja: データを新しい PVC にコピーする場合、コピー中はアプリケーションを停止し、新しい PVC を検証するまで元の PVC を残してください。
sources:
  - https://github.com/vmware-archive/cloud-director-named-disk-csi-driver/issues/27
  - https://github.com/openebs/lvm-localpv/issues/63
examples:
  - >-
    Ignoring the PVC: didn't find a plugin capable of expanding the volume; waiting for an external
    controller to process this PVC.
near_misses:
  - >-
    External resizer is resizing volume pvc-3f1a
