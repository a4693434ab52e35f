title: 'Could not find disk … Error 404: The resource ''…'' was not found'
operation: attach
persistence: permanent
confidence: likely
patterns:
  - 'Could not find disk Key{'
  - 'GCE persistent disk not found'
  - 'attach*Error 404: The resource ''projects/*/disks/*was not found'
  - 'error querying GCE PD volume*disk is not found'
  - 'GCE persistent disk "*" not found in managed zones'
unless:
  - 'CreateSnapshot'
summary:
  en: >-
    Compute Engine cannot find the PV's disk, likely because it was deleted or the PV has the wrong
    name, zone or project.
  ja: Compute Engine で PV のディスクが見つかりません。ディスクが削除されたか、PV の名前、ゾーン、プロジェクトが誤っている可能性があります。
explanation:
  en: >-
    The driver looks for the disk only in the location that the PV specifies. A disk named in pdName
    or volumeHandle is not created automatically, and a zonal disk can be used only by nodes in its
    zone.
  ja: ドライバーは PV が示す場所でディスクを探します。pdName や volumeHandle に書いたディスクは自動では作成されず、ゾーンディスクは同じゾーンのノードでしか使えません。
confirm:
  command: gcloud compute disks list
  en: >-
    Check whether the disk named in the message is listed, and compare its location with the node's
    zone and the PV's volumeHandle (for an in-tree PV, its pdName and zone label).
  ja: メッセージにあるディスクを探し、その場所を PV の volumeHandle(in-tree の PV では pdName とゾーンのラベル)およびノードのゾーンと比べます。
fix:
  en: >-
    If the disk exists, replace the PV and PVC with ones that have the correct volumeHandle
    (projects/PROJECT/zones/ZONE/disks/NAME) or pdName, and node affinity for that zone. If the disk
    was deleted, recreate it from a snapshot, using the same disk name and zone.
  ja: ディスクが存在する場合は、正しい volumeHandle(projects/PROJECT/zones/ZONE/disks/NAME)または pdName と、そのゾーンのノードアフィニティを指定して PV と PVC を再作成します。削除されていた場合は、スナップショットから同じ名前とゾーンで復元します。
  by_hand: [recreate-pv]
risk:
  en: >-
    Before you replace a PV or PVC, set the PV's reclaim policy to Retain, or the disk can be
    deleted. Restoring a snapshot loses writes made after it was taken.
  ja: 古い PV や PVC を削除する前に、回収ポリシーを Retain にしてください。そうしないとディスクが削除されることがあります。復元するとスナップショット後の書き込みは失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-pd-csi-driver/controller.go
  - https://github.com/kubernetes/kubernetes/issues/110987
  - https://github.com/kubernetes/kubernetes/pull/32084
  - https://github.com/stcox/gke-wordpress/issues/4
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/common/utils.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = Could not
    find disk Key{"pvc-1f0c", zone: "us-east1-c"}: googleapi: Error 404: The resource
    'projects/demo/zones/us-east1-c/disks/pvc-1f0c' was not found, notFound
  - >-
    persistentvolumes "data" is forbidden: error querying GCE PD volume data: disk is not found
near_misses:
  - >-
    googleapi: Error 404: The resource 'projects/demo/global/networks/vpc' was not found, notFound
