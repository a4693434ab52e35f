title: 'resize volume … by resizer … failed: rpc error: code = OutOfRange'
operation: expand
persistence: unknown
confidence: generic
patterns:
  - 'by resizer "*" failed*code = OutOfRange'
  - 'resize disk*parameter "NewSize" is not valid'
summary:
  en: >-
    Expansion failed, likely because the new size exceeds the storage type's maximum or the
    available capacity.
  ja: 新しいサイズがストレージの種類の最大値または空き容量を超えるため、拡張に失敗した可能性があります。
explanation:
  en: >-
    The API server accepts any larger size, and the driver rejects it later. The volume keeps its
    old size and stays usable.
  ja: API サーバーは現在より大きいサイズをすべて受け付け、後からドライバーが拒否します。ボリュームは元のサイズのまま使えます。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Compare spec.resources.requests.storage with status.capacity and the storage system's limit.
  ja: spec.resources.requests.storage を、status.capacity およびストレージシステムの上限と比べます。
fix:
  en: >-
    Lower the request to a supported size above status.capacity. Kubernetes 1.32 and later allow
    this by default.
  ja: 要求を、status.capacity より大きく、サポートされるサイズに下げます。Kubernetes 1.32 以降ではデフォルトで可能です。
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: NEW_SIZE
then:
  - en: >-
      On an older cluster, keep using the volume at its current size. If the storage system only
      lacks free space, add capacity.
    ja: それより古いクラスターでは、現在のサイズのまま使い続けます。ストレージシステムの空きが足りないだけであれば、容量を追加します。
    alternative: true
risk:
  en: Do not delete the PVC to cancel the expansion, because that can destroy its data.
  ja: データが失われることがあるため、拡張を取り消す目的で PVC を削除しないでください。
lesson: volumes
sources:
  - https://github.com/gardener/pvc-autoscaler/issues/293
  - https://github.com/kubernetes/kubernetes/issues/91932
  - https://github.com/metal-stack/csi-driver-lvm/issues/52
  - https://github.com/kubernetes/website/pull/30750
examples:
  - >-
    resize volume "pvc-3f1a" by resizer "lvm.csi.metal-stack.io" failed: rpc error: code =
    OutOfRange desc = Requested capacity 1099511627776 exceeds maximum allowed 1099511627776
  - >-
    resize disk d-gw84 get error: SDK.ServerError ErrorCode: InvalidParameter Message: The specified
    parameter "NewSize" is not valid.
near_misses:
  - >-
    External resizer is resizing volume pvc-3f1a
