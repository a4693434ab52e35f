title: only dynamically provisioned pvc can be resized
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'only dynamically provisioned pvc can be resized'
  - 'storageclass that provisions the pvc must support resize'
summary:
  en: The PVC cannot be expanded because it has no StorageClass with allowVolumeExpansion enabled.
  ja: allowVolumeExpansion が有効な StorageClass を使っていないため、PVC を拡張できません。
explanation:
  en: >-
    The API server accepts a larger request only if the PVC's StorageClass exists and allows
    expansion. A statically provisioned PVC often has no class. The setting does not add expansion
    to a provisioner that lacks it.
  ja: API サーバーは、PVC の StorageClass が存在し、拡張を許可している場合にだけ容量の増加を受け付けます。静的にプロビジョニングした PVC には、クラスがないことがよくあります。この設定を有効にしても、拡張機能のないプロビジョナーでは拡張されません。
confirm:
  command: kubectl get storageclass
  en: >-
    Check whether the PVC's StorageClass is missing from the list or shows false under
    ALLOWVOLUMEEXPANSION.
  ja: PVC のクラスの ALLOWVOLUMEEXPANSION が false であるか、クラスが一覧にないことを確認します。
fix:
  en: >-
    If the driver supports expansion, allow it in the StorageClass, and apply your change again.
    Otherwise, copy the data to a larger PVC.
  ja: ドライバーが拡張に対応していれば、StorageClass で拡張を許可し、変更をもう一度適用します。対応していなければ、より大きな PVC にデータをコピーします。
  command: kubectl patch storageclass STORAGE_CLASS -p '{"allowVolumeExpansion":true}'
risk:
  en: An expanded volume cannot shrink again.
  ja: 拡張したボリュームは縮小できません。
sources:
  - https://github.com/kubernetes/kubernetes/issues/73778
  - https://github.com/ccremer/kubernetes-zfs-provisioner/issues/78
  - https://github.com/banzaicloud/koperator/issues/469
examples:
  - >-
    persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized and
    the storageclass that provisions the pvc must support resize
near_misses:
  - >-
    External resizer is resizing volume pvc-3f1a
