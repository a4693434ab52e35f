title: Volume capability access type must be mount
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'Volume capability access type must be mount'
  - 'blockMapper.*no mount capability'
summary:
  en: >-
    The volume cannot be used as a raw block device, likely because its CSI driver supports only
    filesystems.
  ja: ボリュームを raw ブロックデバイスとして使用できません。CSI ドライバーがファイルシステムにしか対応していない可能性があります。
explanation:
  en: >-
    A PVC with volumeMode Block asks the driver for a device instead of a mount. A file share has no
    device, and some disk drivers do not implement this mode.
  ja: volumeMode が Block の PVC は、マウントではなくデバイスをドライバーに要求します。ファイル共有にはデバイスがなく、このモードを実装していないディスクドライバーもあります。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check whether VolumeMode is Block.
  ja: VolumeMode が Block かどうかを確認します。
fix:
  en: >-
    Create a new PVC with volumeMode Filesystem, and use it through volumeMounts instead of
    volumeDevices. If the application needs a device, use a driver that supports raw block volumes.
  ja: volumeMode が Filesystem の新しい PVC を作成し、volumeDevices ではなく volumeMounts で使用します。アプリケーションにデバイスが必要な場合は、raw ブロックボリュームに対応したドライバーを使用します。
  by_hand: [create-volume]
risk:
  en: >-
    Do not bind a Filesystem PVC to a disk that holds raw data, because the first mount can format
    it.
  ja: 最初のマウントでフォーマットされることがあるため、raw データのあるディスクに Filesystem の PVC をバインドしないでください。
sources:
  - https://github.com/kubernetes-sigs/aws-efs-csi-driver/pull/164
  - https://github.com/hetznercloud/csi-driver/issues/66
examples:
  - >-
    MapVolume.SetUp failed for volume "pv-1" : kubernetes.io/csi: blockMapper.publishVolumeForBlock
    failed: rpc error: code = InvalidArgument desc = Volume capability access type must be mount
  - >-
    MapVolume.SetUp failed for volume: blockMapper.stageVolumeForBlock failed: "no mount capability"
near_misses:
  - >-
    volume data has volumeMode Block, but is specified in volumeMounts
