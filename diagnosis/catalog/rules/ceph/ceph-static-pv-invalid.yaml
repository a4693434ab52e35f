title: missing required field monitors
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'desc = missing required field monitors'
  - 'failed to decode CSI identifier, string'
summary:
  en: >-
    Ceph CSI cannot identify the volume, likely because a manually created PV lacks staticVolume or
    is used for an unsupported operation.
  ja: Ceph CSI がボリュームを特定できません。手動で作成した PV に staticVolume がないか、静的 PV が対応していない操作を行った可能性があります。
explanation:
  en: >-
    Without staticVolume, the driver expects a volumeHandle that it generated itself. CephFS then
    falls back to an old format and asks for monitors. Static PVs do not support operations that
    need a generated handle, such as replication or space reclamation.
  ja: staticVolume がない場合、ドライバーは自身が生成した volumeHandle を想定します。CephFS では古い形式にフォールバックし、monitors を要求します。静的 PV は、レプリケーションや領域の回収など、生成されたハンドルが必要な操作には対応していません。
confirm:
  command: kubectl describe pv PV_NAME
  en: Check the PV's VolumeHandle, and whether VolumeAttributes includes staticVolume.
  ja: VolumeHandle と VolumeAttributes を確認します。
fix:
  en: >-
    Create a new PV with staticVolume: "true" and clusterID in volumeAttributes, and a
    nodeStageSecretRef. CephFS also needs fsName and rootPath. RBD needs pool and imageFeatures, and
    the image name as volumeHandle.
  ja: >-
    volumeAttributes に staticVolume: "true" と clusterID を指定し、nodeStageSecretRef を設定した新しい PV を作成します。CephFS には fsName と rootPath も必要です。RBD には pool と imageFeatures が必要で、volumeHandle にはイメージ名を指定します。
risk:
  en: >-
    Before you replace the PV, set the reclaim policy of both the old and the new PV to Retain. Stop
    the pods that use the old PV, because mounting one RBD image through two PVs can corrupt it.
  ja: PV を置き換える前に、古い PV と新しい PV の両方の回収ポリシーを Retain にしてください。1 つの RBD イメージを 2 つの PV からマウントすると破損することがあるため、古い PV を使う Pod は停止してください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/static-pvc.md
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/util/volid.go
  - https://github.com/rook/rook/issues/4557
  - https://github.com/rook/rook/issues/11504
  - https://github.com/csi-addons/kubernetes-csi-addons/issues/615
examples:
  - >-
    MountVolume.MountDevice failed for volume "backup" : rpc error: code = Internal desc = missing
    required field monitors
near_misses:
  - >-
    missing required field "spec"
