title: is not yet bound to a PV, will not attempt to take a snapshot
operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'is not yet bound to a PV, will not attempt to take a snapshot'
  - 'failed to retrieve PVC*from the lister*not found'
  - 'on API server: cannot get claim from snapshot'
  - 'cannot add finalizer on claim because it is being deleted'
summary:
  en: >-
    The snapshot was not taken because the source PVC is not bound, is being deleted or does not
    exist.
  ja: ソースの PVC がバインドされていないか、削除中か、存在しないため、スナップショットを作成できません。
explanation:
  en: >-
    The source must be a Bound PVC in the VolumeSnapshot's namespace. With WaitForFirstConsumer, a
    PVC stays Pending until a pod uses it.
  ja: ソースは、VolumeSnapshot と同じ Namespace にある Bound の PVC でなければなりません。WaitForFirstConsumer の場合、PVC は Pod が使うまで Pending のままです。
confirm:
  command: kubectl get pvc -n NAMESPACE
  en: Check whether the source PVC is Pending, Terminating or missing.
  ja: ソースの PVC が Pending か Terminating であるか、一覧にないことを確認します。
fix:
  en: >-
    Wait for the PVC to bind, starting a pod that uses it if necessary. If the name or namespace is
    wrong, create a new VolumeSnapshot with the correct source. If the PVC is Terminating, set its
    PV's reclaim policy to Retain before you stop its pods.
  ja: PVC がバインドされるのを待ちます。必要なら、その PVC を使う Pod を起動します。名前や Namespace が誤っている場合は、正しいソースで VolumeSnapshot を新しく作成します。PVC が Terminating の場合は、その Pod を停止する前に PV を Retain にします。
risk:
  en: >-
    Stopping the last pod that uses a Terminating PVC deletes the PVC. If the reclaim policy is
    Delete, its data is deleted too.
  ja: Terminating の PVC は、最後の Pod がなくなると削除されます。回収ポリシーが Delete の場合は、データも削除されます。
sources:
  - https://github.com/kubernetes-csi/external-snapshotter/blob/afb2f0d85e00e40cda621549d56fda11ccd3558b/pkg/common-controller/snapshot_controller.go
  - https://github.com/IBM/ibm-spectrum-scale-csi/issues/253
  - https://github.com/amygdala-labs/cosmos-operator/issues/244
  - https://github.com/kubernetes-csi/external-snapshotter/issues/349
examples:
  - >-
    Failed to create snapshot content with error failed to get input parameters to create snapshot
    snap1: "the PVC data is not yet bound to a PV, will not attempt to take a snapshot"
  - >-
    Failed to create snapshot content with error snapshot controller failed to update snap-1 on API
    server: cannot get claim from snapshot
  - >-
    Failed to create snapshot content with error snapshot controller failed to update data on API
    server: cannot add finalizer on claim because it is being deleted
near_misses:
  - >-
    pod has unbound immediate PersistentVolumeClaims
  - >-
    cannot get claim from snapshot [snap-1]: [not found] Claim may be deleted already.
