title: found unknown parameter key … with reserved namespace csi.storage.k8s.io/
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'found unknown parameter key*with reserved namespace'
unless:
  - 'failed to mount'
  - 'DataSource'
overrides:
  - csi-provision-invalid-parameter
summary:
  en: >-
    Provisioning failed because the StorageClass has an unknown parameter with the reserved prefix
    csi.storage.k8s.io/.
  ja: 予約されたプレフィックス csi.storage.k8s.io/ を持つ不明なパラメーターが StorageClass にあるため、プロビジョニングに失敗しました。
explanation:
  en: >-
    The csi-provisioner sidecar accepts only predefined keys with this prefix, such as
    csi.storage.k8s.io/fstype. The key is either mistyped or newer than the installed sidecar.
    StorageClass parameters are not validated until a volume is provisioned.
  ja: csi-provisioner サイドカーは、このプレフィックスを持つキーのうち、csi.storage.k8s.io/fstype などの定義済みのものだけを受け付けます。キーに誤記があるか、インストールされているサイドカーより新しいキーです。StorageClass のパラメーターはプロビジョニング時に初めて検証されます。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: Under Parameters, find the key that the error names, and check its spelling and punctuation.
  ja: Parameters でエラーに示されたキーを探し、つづりと記号を確認します。
fix:
  en: >-
    Save the StorageClass's manifest, and correct or remove the key. Then recreate the StorageClass
    under the same name, because parameters are immutable. Provisioning is retried automatically for
    Pending PVCs.
  ja: StorageClass のマニフェストを保存し、そのキーを修正または削除してください。パラメーターは変更できないため、同じ名前で StorageClass を再作成します。Pending の PVC のプロビジョニングは自動的に再試行されます。
risk:
  en: >-
    While you recreate the StorageClass, provisioning and expansion fail. Existing volumes are not
    affected.
  ja: StorageClass を再作成する間は、プロビジョニングと拡張が失敗します。既存のボリュームには影響しません。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1293
examples:
  - >-
    failed to provision volume with StorageClass "fast": failed to strip CSI Parameters of prefixed
    keys: found unknown parameter key "csi.storage.k8s.io/fs-type" with reserved namespace
    csi.storage.k8s.io/
near_misses:
  - >-
    failed to provision volume with StorageClass "fast": invalid option "encrypted" for volume
    plugin kubernetes.io/gce-pd
