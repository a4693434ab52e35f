title: Storage volumes can only be resized up
operation: expand
persistence: permanent
confidence: likely
patterns:
  - 'New size for extend must be greater than current size'
  - 'Storage volumes can only be resized up'
  - 'resize*volume size is too small (invalid_input)'
  - 'Volume size same as size mentioned'
summary:
  en: >-
    Expansion failed, likely because the backing volume already has at least the requested size and
    the driver treats that as an error.
  ja: 実際のボリュームがすでに要求以上のサイズで、ドライバーがそれをエラーとして扱うため、拡張に失敗した可能性があります。
explanation:
  en: >-
    The volume was resized outside Kubernetes, or an earlier attempt timed out after it had
    succeeded. The storage API accepts only a larger size, so every retry fails and the PVC keeps
    showing the old capacity.
  ja: Kubernetes の外でサイズを変更したか、以前の試行が成功した後にタイムアウトしています。ストレージの API はより大きいサイズしか受け付けないため、再試行は毎回失敗し、PVC には古い容量が表示されたままになります。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Compare spec.resources.requests.storage with the volume's size in the provider's console.
  ja: spec.resources.requests.storage を、プロバイダーのコンソールにあるボリュームのサイズと比べます。
fix:
  en: Request slightly more than the volume's actual size, or upgrade the driver.
  ja: ボリュームの実際のサイズより少し大きいサイズを要求するか、ドライバーをアップグレードします。
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: NEW_SIZE
risk:
  en: A volume cannot be shrunk afterward.
  ja: ボリュームは後から縮小できません。
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/issues/1265
  - https://github.com/linode/linode-blockstorage-csi-driver/issues/472
  - https://github.com/hetznercloud/csi-driver/pull/623
  - https://github.com/openebs-archive/jiva-operator/pull/57
examples:
  - >-
    resize volume "pvc-1" by resizer "csi.example.com" failed: rpc error: code = Internal desc =
    resize volume 123: [400] Storage volumes can only be resized up
  - >-
    resize volume "pvc-1" by resizer "csi.example.com" failed: rpc error: code = Internal desc =
    Invalid input received: New size for extend must be greater than current size. (current: 2,
    extended: 2).
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = volume
    size is too small (invalid_input)
