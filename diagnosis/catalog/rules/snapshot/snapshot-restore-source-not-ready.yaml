title: error getting handle for DataSource Type VolumeSnapshot … is not Ready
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
  en: The PVC cannot be restored, likely because its source VolumeSnapshot is not ready to use.
  ja: PVC を復元できません。ソースの VolumeSnapshot が使用可能な状態でない可能性があります。
explanation:
  en: >-
    The provisioner retries until the VolumeSnapshot in dataSource is ready to use, which can take a
    long time for a large snapshot. A snapshot never becomes ready if the snapshot controller or its
    CRDs are not installed.
  ja: プロビジョナーは、dataSource の VolumeSnapshot が使用可能になるまで再試行します。大きなスナップショットには時間がかかります。スナップショットコントローラーやその CRD がインストールされていない場合は、いつまでも使用可能になりません。
confirm:
  command: kubectl describe volumesnapshot -n NAMESPACE
  en: Find the snapshot that the message names, and read Ready To Use and Error in its status.
  ja: メッセージにあるスナップショットを探し、status の Ready To Use と Error を読みます。
fix:
  en: >-
    Fix any error in the snapshot's status. If the snapshot has no status, install the snapshot
    controller and its CRDs. Provisioning resumes automatically once the snapshot is ready. If the
    snapshot is Terminating or gone, create a new PVC from another snapshot.
  ja: スナップショットの status にエラーがあれば解消します。status がない場合は、スナップショットコントローラーとその CRD をインストールします。スナップショットが使用可能になると、プロビジョニングは自動で再開します。スナップショットが削除中か、すでにない場合は、別のスナップショットから PVC を新しく作成します。
  by_hand: [restore-pvc]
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
