title: 'error getting snapshot … from api server: … not found'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'error getting snapshot*from api server*not found'
unless:
  - 'volumesnapshotcontents.snapshot.storage.k8s.io'
overrides:
  - snapshot-restore-source-not-ready
summary:
  en: >-
    The PVC cannot be restored, likely because its source VolumeSnapshot does not exist in the PVC's
    namespace.
  ja: PVC を復元できません。ソースの VolumeSnapshot が PVC と同じ Namespace にない可能性があります。
explanation:
  en: >-
    The provisioner looks for the VolumeSnapshot named in dataSource only in the PVC's namespace,
    and retries until it exists. The snapshot may be in another namespace, misspelled, deleted or
    not yet created.
  ja: プロビジョナーは、dataSource の VolumeSnapshot を PVC と同じ Namespace でのみ探し、見つかるまで再試行します。別の Namespace にあるか、名前が誤っているか、削除されたか、まだ作成されていないことが考えられます。
confirm:
  command: kubectl get volumesnapshot -A
  en: Look for the snapshot that the message names, and compare its namespace with the PVC's.
  ja: メッセージにあるスナップショットを探し、その Namespace を PVC の Namespace と比べます。
fix:
  en: >-
    If the snapshot has another name or is in another namespace, create a new PVC in the snapshot's
    namespace, with the correct name in dataSource. If the snapshot has not been created yet, create
    it in the PVC's namespace.
  ja: スナップショットの名前や Namespace が異なる場合は、スナップショットと同じ Namespace に、正しい名前を dataSource に指定した PVC を新しく作成します。スナップショットがまだ作成されていない場合は、PVC と同じ Namespace に作成します。
  by_hand: [restore-pvc]
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1073
examples:
  - >-
    failed to provision volume with StorageClass "fast": error getting handle for DataSource Type
    VolumeSnapshot by Name snap1: error getting snapshot snap1 from api server:
    volumesnapshots.snapshot.storage.k8s.io "snap1" not found
near_misses:
  - >-
    error getting handle for DataSource Type VolumeSnapshot by Name snap1: snapshot snap1 is not
    Ready
