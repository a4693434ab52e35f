title: 'found a dataupload … with expose error: … mark it as cancel'
operation: snapshot
persistence: unknown
confidence: generic
patterns:
  - 'timed out waiting for all PodVolumeRestores to complete'
  - 'timeout on preparing data upload'
  - 'timeout on preparing data download'
  - 'timeout on preparing PVB'
  - 'timeout on preparing PVR'
  - 'Timeout happened for preparing data'
  - 'with expose error:*mark it as cancel'
summary:
  en: >-
    Velero could not back up or restore a volume, likely because the pod that transfers the data did
    not start or the transfer was too slow.
  ja: Velero がボリュームの処理を打ち切りました。データを転送する Pod が起動しなかったか、転送が遅すぎた可能性があります。
explanation:
  en: >-
    By default, Velero waits 30 minutes for a data mover pod and its PVC, and 4 hours for a
    filesystem backup or restore. It cancels the transfer immediately if the data mover pod fails
    or, in version 1.14.0, is even briefly unschedulable. A restore cannot begin until the restored
    pod is scheduled and its PVC is bound.
  ja: Velero はデフォルトで、データムーバーの Pod とその PVC を 30 分、ファイルシステムのバックアップや復元を 4 時間待ちます。その Pod が失敗した場合や、1.14.0 では一時的にでもスケジュールできない場合は、すぐにキャンセルします。復元は、対象の Pod がスケジュールされて PVC がバインドされるまで始まりません。
confirm:
  command: kubectl get pods,pvc -A
  en: >-
    While the backup or restore is running, look for Pending pods and PVCs in the velero namespace
    and in the restored namespace.
  ja: 処理の実行中に実行します。velero Namespace と復元先の Namespace で、Pending の Pod と PVC を探します。
fix:
  en: >-
    Fix what keeps the pod or PVC Pending. If the transfer is only slow, raise --fs-backup-timeout
    on the server or --data-mover-prepare-timeout on the node-agent, then retry the backup or
    restore. If the cluster lacks the original StorageClass, map it to another with a
    velero.io/change-storage-class ConfigMap.
  ja: Pod や PVC が Pending になっている原因を解消します。単に遅い場合は、サーバーの --fs-backup-timeout か node-agent の --data-mover-prepare-timeout を延ばして再実行します。元の StorageClass がクラスターにない場合は、velero.io/change-storage-class の ConfigMap で置き換えます。
risk:
  en: >-
    The affected backup or restore is incomplete, so keep older backups. Changing Velero's timeouts
    restarts its server or node-agent pods, which interrupts running backups and restores.
  ja: 該当するバックアップや復元は不完全なため、古いバックアップを残してください。Velero のタイムアウトを変更するとサーバーや node-agent の Pod が再起動し、実行中のバックアップと復元が中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/podvolume/backupper.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/controller/data_upload_controller.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
  - https://github.com/velero-io/velero/issues/8113
  - https://github.com/vmware-tanzu/velero/blob/d30d389b5/site/content/docs/main/restore-reference.md
  - https://github.com/vmware-tanzu/velero/blob/v1.14.0/pkg/controller/data_upload_controller.go
  - https://github.com/vmware-tanzu/velero/blob/v1.14.0/pkg/util/kube/pod.go
examples:
  - >-
    found a dataupload velero/daily-x7k with expose error: Pod is unschedulable: 0/3 nodes are
    available. mark it as cancel
near_misses:
  - >-
    timed out waiting for the condition
