title: could not restore, PersistentVolumeClaim "…" already exists
operation: restore
persistence: permanent
confidence: certain
patterns:
  - 'could not restore, PersistentVolume*already exists'
summary:
  en: Velero did not restore the PVC or PV because one with the same name already exists.
  ja: 同じ名前の PVC または PV がすでに存在するため、Velero が復元しませんでした。
explanation:
  en: >-
    Velero skips objects that exist in the cluster, so the existing volume is not replaced by one
    from the snapshot.
  ja: Velero はクラスターに存在するオブジェクトをスキップするため、既存のボリュームはスナップショットの内容に置き換わりません。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check the PVC's AGE. A PVC that is older than the restore confirms the cause.
  ja: PVC が復元より前から存在することを確認します。
fix:
  en: >-
    Check that the backup holds a snapshot or file copy of the volume. Without one, a restored
    Retain PV points to the original disk. Then restore the namespace SOURCE into a new namespace,
    TARGET.
  ja: バックアップにボリュームのスナップショットかファイルのコピーがあることを確認します。ない場合、復元された Retain の PV は元のディスクを指します。その後、Namespace SOURCE を、新しい Namespace TARGET に復元します。
  command: velero restore create --from-backup BACKUP_NAME --include-namespaces SOURCE --namespace-mappings SOURCE:TARGET
then:
  - en: >-
      Verify the data. Then move the application, or back up the current volume and copy the data
      into it.
    ja: データを確認します。その後、アプリケーションを移すか、現在のボリュームをバックアップしてからデータをコピーします。
risk:
  en: >-
    The restored workloads run alongside the originals and can reach the same external services.
    Copying data back overwrites newer data.
  ja: 復元したワークロードは元のものと並行して動き、同じ外部サービスに接続することがあります。データを書き戻すと、新しいデータが上書きされます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/restore/restore.go
  - https://github.com/vmware-tanzu/velero/blob/10fce5e0cdfbd3662ce49d93afc0d1a42b4092de/site/content/docs/v1.15/restore-reference.md
examples:
  - >-
    could not restore, PersistentVolumeClaim "data" already exists. Warning: the in-cluster version
    is different than the backed-up version
near_misses:
  - >-
    could not restore, ConfigMap "kube-root-ca.crt" already exists.
