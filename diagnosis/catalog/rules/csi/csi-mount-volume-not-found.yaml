title: MountVolume.MountDevice failed for volume … volume not found
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*desc = volume not found'
  - 'MountVolume.*desc = VolumeID is not found'
summary:
  en: >-
    The driver cannot find the volume, likely because the PV's volumeHandle is wrong or the volume
    was deleted.
  ja: ドライバーがボリュームを見つけられません。PV の volumeHandle が誤っているか、ボリュームが削除された可能性があります。
explanation:
  en: >-
    The volumeHandle of a PV identifies a volume in the storage system. In a manually written PV,
    the handle often has the wrong format, or an attribute that the driver requires for static
    volumes is missing.
  ja: PV の volumeHandle は、ストレージシステム内のボリュームを識別します。手動で作成した PV では、その形式が誤っていたり、ドライバーが静的ボリュームに求める属性が欠けていたりすることがよくあります。
confirm:
  command: kubectl describe pv PV_NAME
  en: Compare VolumeHandle and VolumeAttributes with the volumes in the storage system.
  ja: VolumeHandle と VolumeAttributes を、ストレージシステム内のボリュームと比較します。
fix:
  en: >-
    If the volume exists, create a new PV and PVC for it as the driver's guide to static
    provisioning describes. Otherwise, restore a backup to a new PVC.
  ja: ボリュームが存在する場合は、ドライバーの静的プロビジョニングの手順に従って、新しい PV と PVC を作成します。存在しない場合は、バックアップを新しい PVC に復元します。
risk:
  en: >-
    If you create a second PV for the volume, first set the reclaim policy of both PVs to Retain.
    Otherwise, deleting either PVC can delete the volume.
  ja: 同じボリュームに 2 つ目の PV を作成する場合は、先に両方の PV の再クレームポリシーを Retain にしてください。そうしないと、どちらの PVC を削除してもボリュームが削除されるおそれがあります。
sources:
  - https://github.com/rook/rook/issues/13507
  - https://github.com/topolvm/topolvm/issues/1064
examples:
  - >-
    MountVolume.MountDevice failed for volume "shared" : rpc error: code = Internal desc = volume
    not found
near_misses:
  - >-
    MountVolume.SetUp failed for volume "tls" : secret "tls" not found
