title: failed to provision volume with StorageClass … code = InvalidArgument
operation: provision
persistence: permanent
confidence: generic
patterns:
  - 'fstype specified in parameters with both'
  - 'invalid option "*" for volume plugin'
  - 'failed to provision volume*InvalidArgument'
  - 'failed to provision volume*InvalidParameter'
  - 'failed to provision volume*invalid parameter'
  - 'failed to provision volume*parameter is missing'
  - 'of option ''*'' for volume plugin'
  - 'failed to create a * GB volume: Invalid request due to incorrect syntax'
  - 'failed to provision volume*: invalid argument'
unless:
  - 'failed to mount'
  - 'DataSource'
summary:
  en: >-
    Provisioning failed because the request was rejected as invalid. A StorageClass parameter is
    likely misspelled, missing or incorrect.
  ja: 要求が不正として拒否され、プロビジョニングに失敗しました。StorageClass のパラメーターに誤記、不足、不正な値がある可能性があります。
explanation:
  en: >-
    StorageClass parameters are not validated until a volume is provisioned. A parameter may be
    mistyped, or meant for another driver or version. Some drivers also report an unsupported size
    or access mode, or a lack of capacity, as an invalid request.
  ja: StorageClass のパラメーターはプロビジョニング時に初めて検証されます。パラメーターに誤記があるか、別のドライバーやバージョン向けのものである可能性があります。対応していないサイズやアクセスモード、容量の不足を、不正な要求として報告するドライバーもあります。
confirm:
  command: kubectl describe storageclass STORAGE_CLASS
  en: >-
    Compare the StorageClass's parameters, especially any that the error names, with the
    documentation for the installed driver version.
  ja: StorageClass のパラメーター(特にエラーに示されたもの)を、インストールされているバージョンのドライバーのドキュメントと比べます。
fix:
  en: >-
    If a parameter is wrong or missing, save the StorageClass's manifest, correct it, and recreate
    the StorageClass under the same name, because parameters are immutable. If the error names
    another cause, fix that cause instead. Provisioning is retried automatically for Pending PVCs.
  ja: パラメーターに誤りや不足がある場合は、StorageClass のマニフェストを保存して修正し、同じ名前で再作成します(パラメーターは変更できません)。エラーに別の原因が示されている場合は、その原因を解消します。Pending の PVC のプロビジョニングは自動的に再試行されます。
risk:
  en: >-
    If you recreate the StorageClass, provisioning and expansion fail until it exists again.
    Existing volumes are not affected.
  ja: 既存のボリュームには影響しませんが、StorageClass がない間はプロビジョニングと拡張に失敗します。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/helpers.go
  - https://github.com/nutanix/csi-plugin/issues/5
  - https://github.com/upmc-enterprises/elasticsearch-operator/issues/283
  - https://github.com/kubenow/KubeNow/issues/308
  - https://github.com/openshift/origin/issues/21460
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = InvalidArgument desc =
    StorageType parameter is missing
  - >-
    failed to provision volume with StorageClass "fast": invalid option "encrypted" for volume
    plugin kubernetes.io/gce-pd
  - >-
    Failed to provision volume with StorageClass "gluster": error [failed to parse "2 "] when
    parsing value "2 " of option 'volumetype' for volume plugin kubernetes.io/glusterfs
  - >-
    Failed to provision volume with StorageClass "standard": failed to create a 50 GB volume:
    Invalid request due to incorrect syntax or missing required parameters.
near_misses:
  - >-
    rpc error: code = InvalidArgument desc = application spec is invalid
