operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'PersistentVolume "*" is marked for deletion'
summary:
  en: >-
    The volume cannot be attached because its PV was deleted and is Terminating.
  ja: PV が削除されて Terminating になっているため、ボリュームをアタッチできません。
explanation:
  en: >-
    A finalizer keeps a deleted PV in place while it is bound, so running pods continue to work.
    However, the volume cannot be attached to a node again, and the PV's deletion cannot be
    canceled.
  ja: 削除された PV は、バインドされている間はファイナライザーによって残るため、実行中の Pod は動き続けます。しかし CSI attacher は新しいアタッチを拒否し、削除は取り消せません。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: >-
    Look for deletionTimestamp, and note persistentVolumeReclaimPolicy and volumeHandle.
  ja: deletionTimestamp があることを確認し、persistentVolumeReclaimPolicy と volumeHandle を控えます。
fix:
  en: >-
    First set the PV's reclaim policy to Retain, back up the volume, and save the PV and PVC
    manifests. Then stop the workload and delete the PVC so that the PV is removed. Recreate both
    with the same volumeHandle, omitting the old UIDs, claimRef and binding annotations.
  ja: まず PV の回収ポリシーを Retain にし、ボリュームをバックアップして、PV と PVC のマニフェストを保存する。次にワークロードを停止し、PVC を削除して PV の削除を完了させます。古い UID、claimRef、バインドのアノテーションを除き、同じ volumeHandle で両方を再作成します。
risk:
  en: >-
    The fix below requires downtime and involves deleting the PVC. Do not delete it until you have
    verified that the PV's reclaim policy is Retain and that you have a backup. With the Delete
    policy, the data is destroyed.
  ja: 回収ポリシーが Delete のまま PVC を削除すると、データが失われます。先に Retain とバックアップを確認してください。PV と PVC を再作成する間、ワークロードは停止します。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1" : PersistentVolume "pvc-1" is marked for deletion
near_misses:
  - >-
    Pod "web" is marked for deletion
