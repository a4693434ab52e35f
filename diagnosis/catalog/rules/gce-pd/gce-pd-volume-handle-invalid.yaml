title: failed to get id components. Expected projects/{project}/zones/{zone}/disks/{name}
operation: attach
persistence: permanent
confidence: certain
patterns:
  - 'failed to get id components. Expected projects/{project}/zones/{zone}/disks/{name}'
unless:
  - 'CreateSnapshot'
summary:
  en: The Compute Engine disk cannot be used because the PV's volumeHandle is not a full disk path.
  ja: PV の volumeHandle がディスクの完全なパスではないため、Compute Engine のディスクを使用できません。
explanation:
  en: >-
    The driver reads the project, the zone and the disk name from volumeHandle. If a part is
    missing, the driver rejects the request without looking for the disk.
  ja: ドライバーは volumeHandle からプロジェクト、ゾーン、ディスク名を読み取ります。いずれかが欠けていると、ディスクを検索せずに要求を拒否します。
confirm:
  command: gcloud compute disks list --uri
  en: Find the disk's URI. The part that starts with projects/ is the correct volumeHandle.
  ja: ディスクの URI を探します。projects/ から始まる部分が正しい volumeHandle です。
fix:
  en: Set the reclaim policy to Retain, so that the disk outlives the PV.
  ja: PV を削除してもディスクが残るように、回収ポリシーを Retain にします。
  action: retain-pv
then:
  - en: >-
      volumeHandle cannot be edited, so recreate the PV and PVC with the disk's full path and node
      affinity for its zone.
    ja: volumeHandle は編集できないため、ディスクの完全なパスと、そのゾーンのノードアフィニティを指定して、PV と PVC を作り直します。
    by_hand: [recreate-pv]
    yaml: |
      # PersistentVolume
      spec:
        csi:
          driver: pd.csi.storage.gke.io
          volumeHandle: projects/PROJECT/zones/ZONE/disks/DISK_NAME
risk:
  en: >-
    Before you recreate a PV or PVC, set the PV's reclaim policy to Retain, or the disk can be
    deleted.
  ja: PV や PVC を再作成する前に、PV の回収ポリシーを Retain にしてください。そうしないとディスクが削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-pd-csi-driver/controller.go
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/common/utils.go
  - https://github.com/gardener/gardener-extension-provider-gcp/pull/636
examples:
  - >-
    ControllerPublishVolume volume ID is invalid: failed to get id components. Expected
    projects/{project}/zones/{zone}/disks/{name}. Got: my-disk
near_misses:
  - >-
    googleapi: Error 404: The resource 'projects/demo/global/networks/vpc' was not found, notFound
