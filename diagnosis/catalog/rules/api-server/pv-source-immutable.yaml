title: 'spec.persistentvolumesource: Forbidden: is immutable after creation'
operation: apply
persistence: permanent
confidence: certain
patterns:
  - 'persistentvolumesource is immutable after creation'
  - 'persistentvolumesource: Forbidden'
  - 'PersistentVolume "*" is invalid: nodeAffinity*field is immutable'
  - 'PersistentVolume "*" is invalid: spec.nodeAffinity*field is immutable'
summary:
  en: >-
    The update was rejected because it changes the volume source or node affinity of an existing PV.
  ja: 既存の PV のボリュームソースまたはノードアフィニティを変更しようとしたため、更新が拒否されました。
explanation:
  en: >-
    Fields that locate the storage, such as the NFS server, path, volumeHandle and volumeAttributes,
    are fixed when the PV is created. PVs are cluster-wide, so two releases that use the same PV
    name also collide.
  ja: NFS サーバー、パス、volumeHandle、volumeAttributes など、ストレージの場所を示すフィールドは PV の作成時に固定されます。PV はクラスター全体のリソースなので、2 つのリリースが同じ PV 名を使った場合にも衝突します。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Compare the source and nodeAffinity with the manifest, and check which PVC claimRef names.
  ja: ソースと nodeAffinity をマニフェストと比べ、claimRef が指す PVC を確認します。
fix:
  en: >-
    Revert the change, because a PV's source cannot be patched. To use the new settings, first
    protect the old PV's data.
  ja: PV のソースは変更できないため、変更を元に戻します。新しい設定を使う場合は、先に古い PV のデータを保護します。
  action: retain-pv
then:
  - en: Create a PV and a PVC under new names. Stop the workload, switch it to the new PVC, and start it.
    ja: 新しい名前で PV と PVC を作成します。ワークロードを停止してから、新しい PVC に切り替えて起動します。
    by_hand: [stop-workload, start-workload]
risk:
  en: Deleting the old PV or PVC before you set Retain can delete the storage.
  ja: Retain に設定する前に古い PV や PVC を削除すると、ストレージも削除されることがあります。
lesson: reclaim
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/vendor/k8s.io/kubernetes/pkg/apis/core/validation/validation.go
  - https://github.com/helm/helm/issues/4095
examples:
  - >-
    PersistentVolume "data" is invalid: spec.persistentvolumesource: Forbidden: is immutable after
    creation
near_misses:
  - >-
    Service "web" is invalid: spec.clusterIP: Invalid value: "": field is immutable
