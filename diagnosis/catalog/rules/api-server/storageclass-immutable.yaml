title: updates to parameters are forbidden
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'updates to parameters are forbidden'
  - 'updates to provisioner are forbidden'
  - 'updates to reclaimPolicy are forbidden'
  - 'is invalid: volumeBindingMode*field is immutable'
summary:
  en: >-
    The update was rejected because a StorageClass's parameters, provisioner, reclaimPolicy and
    volumeBindingMode are immutable.
  ja: StorageClass の parameters、provisioner、reclaimPolicy、volumeBindingMode は変更できないため、更新が拒否されました。
explanation:
  en: >-
    These fields are fixed when the class is created. Existing PVs keep the settings that they were
    provisioned with, whatever happens to the class.
  ja: これらのフィールドはクラスの作成時に固定されます。クラスを作り直しても、既存の PV はプロビジョニング時の設定のままです。
confirm:
  command: kubectl get storageclass STORAGE_CLASS -o yaml
  en: Compare the field in the error with the manifest.
  ja: エラーに示されたフィールドをマニフェストと比べます。
fix:
  en: These fields cannot be patched. Save the StorageClass.
  ja: これらのフィールドは変更できません。StorageClass を保存します。
  command: kubectl get storageclass STORAGE_CLASS -o yaml > storageclass-STORAGE_CLASS.yaml
then:
  - en: Delete it, and apply your change again. Only new volumes get the new settings.
    ja: StorageClass を削除し、変更をもう一度適用します。新しい設定は、新しいボリュームにだけ反映されます。
    risky: true
    command: kubectl delete storageclass STORAGE_CLASS
risk:
  en: >-
    Deleting a StorageClass keeps its volumes, but provisioning and expansion fail until it exists
    again.
  ja: StorageClass を削除してもボリュームは残りますが、再作成するまでプロビジョニングと拡張は失敗します。
sources:
  - https://github.com/kubernetes/kubernetes/issues/80472
  - https://github.com/rook/rook/issues/16155
  - https://github.com/openshift/library-go/pull/1348
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Block-Storage-RBD/rbd-qos.md
examples:
  - >-
    The StorageClass "standard" is invalid: parameters: Forbidden: updates to parameters are
    forbidden.
near_misses:
  - >-
    storageclass.storage.k8s.io/standard unchanged
