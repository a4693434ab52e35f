operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'DataSource Type VolumeSnapshot*is not Ready'
  - 'error getting snapshot handle*is not Ready'
  - 'DataSource Type VolumeSnapshot*not bound'
  - 'DataSource Type VolumeSnapshot*not found'
  - 'DataSource Type VolumeSnapshot*being deleted'
  - 'error getting snapshot*from api server*not found'
  - 'DataSource Type VolumeSnapshot*from api server: the server could not find'
summary:
  en: >-
    The PVC cannot be restored, likely because its source VolumeSnapshot is not ready yet or is
    missing from the namespace.
  ja: PVC を復元できません。ソースの VolumeSnapshot がまだ準備できていないか、同じ Namespace にない可能性があります。
explanation:
  en: >-
    The provisioner retries until the VolumeSnapshot in dataSource exists in the PVC's namespace and
    is ready to use. A large snapshot can take a long time to become ready. If a snapshot never gets
    a status, usually no snapshot controller is running. The lookup also fails if the snapshot CRDs
    are not installed.
  ja: プロビジョナーは、dataSource の VolumeSnapshot が PVC と同じ Namespace に存在し、使用可能になるまで再試行します。大きなスナップショットには時間がかかります。status がいつまでも付かない場合は、多くはスナップショットコントローラーが動いていません。スナップショットの CRD がない場合も、取得に失敗します。
confirm:
  command: kubectl describe volumesnapshot -n NAMESPACE
  en: Check that the snapshot exists, then read Ready To Use and Error.
  ja: スナップショットが存在することを確認し、Ready To Use と Error を読みます。
fix:
  en: >-
    If the snapshot is not found, create a new PVC in the namespace of an existing snapshot, and
    name that snapshot in dataSource. If the snapshot exists, fix any error in its status, or let it
    finish if it is still in progress. If it has no status, install the snapshot controller.
  ja: スナップショットが見つからない場合は、既存のスナップショットと同じ Namespace に、それを dataSource に指定した PVC を新しく作成する。存在する場合は、status のエラーを解消するか、作成中であれば完了を待ちます。status がない場合は、スナップショットコントローラーをインストールします。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes-csi/external-provisioner/blob/v1.2.0/pkg/controller/controller.go
  - https://github.com/openshift/oadp-operator/pull/657
  - https://github.com/apecloud/kubeblocks/issues/1501
examples:
  - >-
    failed to provision volume with StorageClass "fast": error getting handle for DataSource Type
    VolumeSnapshot by Name snap1: snapshot snap1 is not Ready
  - >-
    failed to provision volume with StorageClass "fast": error getting snapshot handle for snapshot
    snap1: snapshot snap1 is not Ready
  - >-
    error getting handle for DataSource Type VolumeSnapshot by Name backup-1: error getting snapshot
    backup-1 from api server: the server could not find the requested resource (get
    volumesnapshots.snapshot.storage.k8s.io backup-1)
near_misses:
  - >-
    Snapshot app/snap1 is ready to use.
