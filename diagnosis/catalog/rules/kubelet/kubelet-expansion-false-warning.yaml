title: volume resizing failed for unknown reason
operation: expand
persistence: unknown
confidence: likely
patterns:
  - 'volume resizing failed for unknown reason'
summary:
  en: >-
    The kubelet reported a failed expansion, likely because it was only waiting for the volume to
    become expandable.
  ja: kubelet が拡張の失敗を報告しました。ボリュームが拡張可能になるのを待っていただけの可能性があります。
explanation:
  en: >-
    Some kubelet versions emit this warning when they have nothing to expand yet, for example while
    the storage system delays or rejects the expansion. The warning can continue after the volume
    has been expanded.
  ja: 一部のバージョンの kubelet は、ストレージ側の拡張が遅れたり拒否されたりして、まだ拡張するものがないときにこの警告を出します。ボリュームの拡張後も警告が続くことがあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Compare Capacity with the requested size, and look for errors from external-resizer.
  ja: Capacity を要求したサイズと比較し、external-resizer のエラーを探します。
fix:
  en: >-
    If the PVC has the new size, no action is needed. Otherwise, resolve the error in the PVC's
    events. Kubernetes 1.34 removed the warning.
  ja: PVC が新しいサイズになっていない場合は、PVC のイベントにあるエラーを解消します。新しいサイズなら対処は不要です。この警告は Kubernetes 1.34 で出なくなりました。
sources:
  - https://github.com/kubernetes/kubernetes/issues/131397
  - https://github.com/kubernetes/kubernetes/pull/131408
examples:
  - >-
    NodeExpandVolume.NodeExpandVolume failed to resize volume for volume "pvc-6f50" : volume
    resizing failed for unknown reason
near_misses:
  - >-
    Require file system resize of volume on node
