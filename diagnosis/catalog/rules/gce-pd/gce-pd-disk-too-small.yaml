title: Disk size cannot be smaller than … GB for disk type
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'Disk size cannot be smaller than'
context:
  - 'insert*disk'
  - 'failed to provision volume'
  - 'pvc-'
unless:
  - 'smaller than the'
  - 'smaller than current'
summary:
  en: >-
    The Compute Engine disk cannot be created because the PVC is smaller than the minimum size of
    the disk type.
  ja: PVC のサイズがディスクタイプの最小サイズを下回っているため、Compute Engine のディスクを作成できません。
explanation:
  en: >-
    The minimum depends on the disk type and is stated in the message. For example,
    hyperdisk-balanced needs 4 GB, which is more than many charts request by default.
  ja: 最小サイズはディスクタイプによって異なり、メッセージに示されています。たとえば hyperdisk-balanced には 4 GB が必要で、多くのチャートのデフォルト値では足りません。
confirm:
  command: kubectl get pvc PVC_NAME -n NAMESPACE -o yaml
  en: Check whether spec.resources.requests.storage is below the minimum size in the message.
  ja: spec.resources.requests.storage がメッセージのサイズより小さいことを確認します。
fix:
  en: Request at least the minimum in the message, and recreate the Pending PVC.
  ja: メッセージにある最小サイズ以上を要求し、Pending の PVC を作り直します。
  by_hand: [recreate-pvc]
  yaml: |
    # PersistentVolumeClaim
    spec:
      resources:
        requests:
          storage: SIZE
risk:
  en: Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data.
  ja: 作り直すのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/pull/135117
examples:
  - >-
    failed to provision volume with StorageClass "standard": rpc error: code = InvalidArgument desc
    = failed to insert zonal disk: unknown Insert disk error: googleapi: Error 400: Disk size cannot
    be smaller than 4 GB for disk type hyperdisk-balanced., badRequest
near_misses:
  - >-
    Error creating NodePool: Disk size cannot be smaller than 10 GB
  - >-
    failed to insert zonal disk: Requested disk size cannot be smaller than the snapshot size (20
    GB)
