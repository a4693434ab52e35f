title: can not be less than minimum supported volume size
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'can not be less than minimum supported volume size'
summary:
  en: The DigitalOcean volume cannot be created because the PVC's size is below the minimum of 1Gi.
  ja: PVC のサイズが最小の 1Gi を下回っているため、DigitalOcean のボリュームを作成できません。
explanation:
  en: >-
    Older driver versions reject a small request instead of rounding it up. Newer ones still reject
    a storage limit below the minimum. Note that 1G is less than 1Gi.
  ja: 古いドライバーは小さい要求を切り上げずに拒否します。新しいドライバーでも、最小サイズ未満の limits は拒否されます。1G は 1Gi より小さいことに注意してください。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Check whether the storage request or limit under spec.resources is below 1Gi.
  ja: spec.resources のストレージの要求または上限が 1Gi 未満であることを確認します。
fix:
  en: Request at least 1Gi in the manifest or Helm values, and recreate the Pending PVC.
  ja: マニフェストや Helm の値で 1Gi 以上を指定し、Pending の PVC を作り直します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 作り直すのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/controller.go
  - https://github.com/keptn/keptn/issues/6615
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = OutOfRange desc =
    invalid capacity range: limit (100Mi) can not be less than minimum supported volume size (1Gi)
near_misses:
  - >-
    required (20Ti) can not exceed maximum supported volume size (16Ti)
