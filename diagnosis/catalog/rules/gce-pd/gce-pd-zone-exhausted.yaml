title: 'failed to insert zonal disk: … (ZONE_RESOURCE_POOL_EXHAUSTED)'
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'disk*ZONE_RESOURCE_POOL_EXHAUSTED'
context:
  - 'failed to insert'
  - 'CreateVolume'
  - 'failed to provision volume'
summary:
  en: >-
    The Compute Engine disk cannot be created because the zone currently has no capacity for its
    disk type.
  ja: ゾーンにそのディスクタイプの空き容量が現在ないため、Compute Engine のディスクを作成できません。
explanation:
  en: >-
    This is a shortage on Google's side, not a project quota. It often resolves without action, but
    the time that this takes varies.
  ja: プロジェクトの割り当てではなく、Google 側のリソース不足です。多くは自然に解消しますが、時期は決まっていません。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check the events to see which zone is affected and whether the retries still fail.
  ja: イベントで、対象のゾーンと、再試行がまだ失敗しているかを確認します。
fix:
  en: >-
    Wait for the retries, or recreate the Pending PVC, either with another disk type or for a pod
    that runs in another zone.
  ja: 再試行を待つか、別のディスクタイプまたは別のゾーンの Pod 用に Pending の PVC を作り直します。
  by_hand: [recreate-pvc]
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 作り直すのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1837
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c/pkg/gce-cloud-provider/compute/gce-compute.go
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = Unavailable desc =
    CreateVolume failed to create single zonal disk pvc-1f0c: failed to insert zonal disk: operation
    operation-1 failed (ZONE_RESOURCE_POOL_EXHAUSTED)
near_misses:
  - >-
    Instance 'node-1' creation failed: ZONE_RESOURCE_POOL_EXHAUSTED
