title: PersistentVolume "…" is marked for deletion
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'PersistentVolume "*" is marked for deletion'
summary:
  en: The volume cannot be attached because its PV was deleted and is Terminating.
  ja: PV が削除されて Terminating になっているため、ボリュームをアタッチできません。
explanation:
  en: >-
    A finalizer keeps a deleted PV in place while it is bound, so running pods continue to work.
    However, the volume cannot be attached to a node again, and the PV's deletion cannot be
    canceled.
  ja: 削除された PV は、バインドされている間はファイナライザーによって残るため、実行中の Pod は動き続けます。しかし CSI attacher は新しいアタッチを拒否し、削除は取り消せません。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Look for deletionTimestamp, and note persistentVolumeReclaimPolicy and volumeHandle.
  ja: deletionTimestamp があることを確認し、persistentVolumeReclaimPolicy と volumeHandle を控えます。
fix:
  en: Protect the PV's data, and back up the volume in the storage system.
  ja: PV のデータを保護し、ストレージシステムでボリュームをバックアップします。
  action: retain-pv
then:
  - en: Save the PV and PVC.
    ja: PV と PVC を保存します。
    command: kubectl get pv/PV_NAME pvc/PVC_NAME -n NAMESPACE -o yaml > volume-PV_NAME.yaml
  - en: Stop the workload.
    ja: ワークロードを停止します。
    action: stop-workload
  - en: Delete the PVC. The PV is then removed.
    ja: PVC を削除します。これで PV も削除されます。
    by_hand: [recreate-pv]
    risky: true
  - en: >-
      Remove uid, resourceVersion, deletionTimestamp, claimRef and the binding annotations from the
      file, and recreate both.
    ja: ファイルから uid、resourceVersion、deletionTimestamp、claimRef とバインド関連のアノテーションを取り除き、両方を再作成します。
  - en: Start the workload again.
    ja: ワークロードを再び起動します。
    action: start-workload
risk:
  en: Deleting the PVC destroys the data unless the PV's reclaim policy is Retain.
  ja: PV の回収ポリシーが Retain でなければ、PVC の削除でデータが失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-attacher/blob/e61060241a7b7315ce2bffbcdfad0a2bf5010d44/pkg/controller/csi_handler.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1" : PersistentVolume "pvc-1" is marked for deletion
near_misses:
  - >-
    Pod "web" is marked for deletion
