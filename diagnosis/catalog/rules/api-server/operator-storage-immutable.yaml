title: Volume claim templates cannot be modified
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'Volume claim templates cannot be modified'
  - 'attempted to change storageConfig'
  - '''VolumeClaimTemplate'' field is inmutable'
  - 'volume claim templates can only have their storage requests increased'
summary:
  en: >-
    A database operator rejected the update because it changes the storage settings of an existing
    cluster.
  ja: 既存のクラスターのストレージ設定を変更する更新のため、データベースの Operator が拒否しました。
explanation:
  en: >-
    The operator creates a StatefulSet, whose volumeClaimTemplates are immutable. Newer operators
    accept a larger size if the StorageClass allows expansion, but not a smaller size or another
    StorageClass.
  ja: Operator が作成する StatefulSet の volumeClaimTemplates は変更できません。新しい Operator は、StorageClass が拡張を許可していればサイズの増加を受け付けますが、縮小や StorageClass の変更は受け付けません。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Compare the size and StorageClass of the PVCs with the manifest.
  ja: PVC のサイズと StorageClass をマニフェストと比べます。
fix:
  en: >-
    Revert the storage change. For more space, upgrade to an operator version that supports
    expansion, or expand each PVC directly. For other changes, migrate the data to new volumes. With
    Elasticsearch's ECK operator, renaming the nodeSet migrates the data.
  ja: ストレージの変更を元に戻します。容量を増やすには、拡張に対応したバージョンの Operator にアップグレードするか、各 PVC を直接拡張します。それ以外の変更では、データを新しいボリュームに移行します。Elasticsearch の ECK では、nodeSet の名前を変えると移行されます。
risk:
  en: >-
    Back up the database before you change its storage. Do not delete the custom resource, because
    the operator may delete its PVCs too.
  ja: 先にバックアップしてください。Operator が PVC も削除する場合があるため、カスタムリソースは削除しないでください。
sources:
  - https://github.com/elastic/cloud-on-k8s/issues/2639
  - https://github.com/k8ssandra/cass-operator/issues/263
  - https://github.com/mariadb-operator/mariadb-operator/issues/262
  - https://github.com/elastic/cloud-on-k8s/blob/main/pkg/controller/common/volume/validations/validations.go
examples:
  - >-
    admission webhook denied the request: Volume claim templates cannot be modified
  - >-
    admission webhook "vcassandradatacenter.kb.io" denied the request: CassandraDatacenter write
    rejected, attempted to change storageConfig.CassandraDataVolumeClaimSpec
  - >-
    admission webhook "vmariadb.kb.io" denied the request: 'VolumeClaimTemplate' field is inmutable
  - >-
    volume claim templates can only have their storage requests increased, if the storage class
    allows volume expansion. Any other change is forbidden
near_misses:
  - >-
    the StatefulSet has two volume claim templates
