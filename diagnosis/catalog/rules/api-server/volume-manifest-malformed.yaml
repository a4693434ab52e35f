title: 'error validating data: ValidationError(….volumes[…]): unknown field'
operation: apply
persistence: permanent
confidence: likely
patterns:
  - 'ValidationError(PersistentVolume'
  - 'ValidationError(StorageClass'
  - 'ValidationError(*.volumes'
  - 'ValidationError(*.volumeMounts'
  - 'ValidationError(*.volumeClaimTemplates'
  - 'cannot be handled as a PersistentVolume'
  - 'cannot be handled as a StorageClass'
  - 'error validating data*unknown field "volumes"'
  - 'error validating data*unknown field "volumeMounts"'
  - 'error validating data*unknown field "volumeClaimTemplates"'
  - 'error validating data*unknown field "persistentVolumeClaim"'
  - 'error validating data*unknown field "storageClassName"'
  - 'strict decoding error*unknown field "*.volumes'
  - 'strict decoding error*unknown field "*.volumeMounts'
  - 'strict decoding error*unknown field "*.volumeClaimTemplates'
  - 'cannot unmarshal*Go struct field*.volumes'
  - 'cannot unmarshal*Go struct field*.volumeMounts'
  - 'cannot unmarshal*Go struct field*.volumeClaimTemplates'
  - 'unknown field "*ontainers[*].securityContext.fsGroup'
  - 'unknown field "fsGroup" in io.k8s.api.core.v1.SecurityContext'
  - 'does not contain declared merge key: mountPath'
  - 'for v1.VolumeMount is required'
  - '.volumeMounts: expected list'
  - '.volumes: expected list'
summary:
  en: >-
    The manifest was rejected, likely because a volume field is misspelled, wrongly indented or of
    the wrong type.
  ja: ボリュームのフィールドに誤記、インデントの誤り、型の誤りがあるため、マニフェストが拒否された可能性があります。
explanation:
  en: >-
    The API accepts each field only at one level and with one type. For example, volumes is a list
    in the pod spec, volumeMounts is a list in a container, and fsGroup belongs in the pod's
    securityContext. A chart may render values at the wrong level, or an older API may lack the
    field.
  ja: API は、各フィールドを決まった階層と型でのみ受け付けます。たとえば volumes は Pod の spec のリスト、volumeMounts はコンテナのリストで、fsGroup は Pod の securityContext に書きます。チャートが値を誤った階層に出力している場合や、古い API にそのフィールドがない場合もあります。
confirm:
  command: grep -n -i -A6 -E 'volume|accessModes' MANIFEST_FILE
  en: >-
    Check the spelling, indentation and type of the field in the error. Replace MANIFEST_FILE with
    the file that you applied, or the saved output of helm template.
  ja: MANIFEST_FILE は、適用したファイルか、helm template の出力を保存したファイルに置き換えます。
fix:
  en: >-
    Correct the name, indentation or type of the field in the error. kubectl explain lists the valid
    fields at each level, and shows which values must be lists or quoted strings. If a chart's
    template is at fault, upgrade the chart. Do not turn off validation, because the field can then
    be dropped silently.
  ja: エラーが示すフィールドの名前、インデント、型を修正します。各階層の有効なフィールドや、リストや引用符付きの文字列にすべき値は、kubectl explain で確認できます。チャートのテンプレートが原因の場合は、チャートをアップグレードします。フィールドが黙って無視されることがあるため、検証は無効にしないでください。
sources:
  - https://github.com/drupalwxt/helm-drupal/issues/14
  - https://github.com/StackStorm/stackstorm-k8s/pull/369
  - https://github.com/InseeFrLab/helm-charts/issues/38
  - https://github.com/DandyDeveloper/charts/issues/20
  - https://github.com/FoundationDB/fdb-kubernetes-operator/issues/151
  - https://github.com/bmuschko/ckad-study-guide/issues/5
  - https://github.com/helm/helm/issues/3995
  - https://github.com/opsnull/follow-me-install-kubernetes-cluster/issues/170
examples:
  - >-
    error validating data: ValidationError(Deployment.spec.template.spec.volumes[1]): unknown field
    "items" in io.k8s.api.core.v1.Volume
  - >-
    PersistentVolume in version "v1" cannot be handled as a PersistentVolume: json: cannot unmarshal
    string into Go struct field PersistentVolumeSpec.spec.accessModes of type
    []v1.PersistentVolumeAccessMode
  - >-
    Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field
    "spec.containers[0].securityContext.fsGroup"
  - >-
    Error: UPGRADE FAILED: failed to create patch: map: map[mountpath:/data name:data] does not
    contain declared merge key: mountPath
  - >-
    error validating data: [field spec.template.spec.containers[0].volumeMounts[1].mountPath for
    v1.VolumeMount is required, found invalid field moutPath for v1.VolumeMount]
  - >-
    .spec.template.spec.containers[name="web"].volumeMounts: expected list, got &{map[]}
near_misses:
  - >-
    error validating data: ValidationError(Service.spec): unknown field "port" in
    io.k8s.api.core.v1.ServiceSpec
