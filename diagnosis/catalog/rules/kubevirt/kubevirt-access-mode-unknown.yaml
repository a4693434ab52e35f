title: missing accessMode and no storageClass to choose profile
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'missing accessMode and no storageClass to choose profile'
  - 'cannot get access mode from StorageProfile'
  - 'no accessMode specified in StorageProfile'
  - 'no accessMode specified and StorageClass not found'
summary:
  en: >-
    CDI cannot create the PVC because neither the DataVolume nor a StorageProfile specifies an
    access mode.
  ja: DataVolume にも StorageProfile にもアクセスモードがないため、CDI が PVC を作成できません。
explanation:
  en: >-
    The Containerized Data Importer (CDI) fills in missing fields from the StorageProfile of the
    DataVolume's StorageClass. This fails if the StorageClass does not exist, if there is no default
    StorageClass, or if CDI does not recognize the provisioner and leaves the profile empty.
  ja: CDI は、DataVolume の StorageClass に対応する StorageProfile から、省略されたフィールドを補います。StorageClass が存在しない場合、デフォルトの StorageClass がない場合、CDI がプロビジョナーを認識できずプロファイルが空の場合に失敗します。
confirm:
  command: kubectl get storageclass,storageprofile -o yaml
  en: >-
    Check for a missing StorageClass, no default StorageClass, or a StorageProfile without
    claimPropertySets.
  ja: StorageClass がないか、デフォルトがないか、StorageProfile に claimPropertySets がないことを確認します。
fix:
  en: >-
    Set storageClassName, accessModes and volumeMode under spec.storage in a new DataVolume. To fix
    it for all DataVolumes, mark a StorageClass as the default and set spec.claimPropertySets in its
    StorageProfile.
  ja: 新しい DataVolume の spec.storage に storageClassName、accessModes、volumeMode を設定します。すべての DataVolume について解決するには、StorageClass をデフォルトに指定し、その StorageProfile に spec.claimPropertySets を設定します。
risk:
  en: Marking a StorageClass as the default also affects other PVCs that do not specify one.
  ja: デフォルトの StorageClass は、StorageClass を指定していないほかの PVC にも適用されます。
sources:
  - https://github.com/kubevirt/kubevirt/issues/11924
  - https://github.com/kubevirt/containerized-data-importer/blob/c07cdb6fbd18976c44f65f1e4c0deae03e33e718/doc/storageprofile.md
  - https://github.com/kubevirt/containerized-data-importer/blob/c07cdb6fbd18976c44f65f1e4c0deae03e33e718/pkg/controller/datavolume/util.go
examples:
  - >-
    Warning ErrClaimNotValid 4m42s datavolume-import-controller PVC spec is missing accessMode and
    no storageClass to choose profile
  - >-
    no accessMode specified in StorageProfile local-path
near_misses:
  - >-
    spec.accessModes: Required value: at least 1 access mode is required
