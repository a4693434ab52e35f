title: MountVolume.MountDevice failed for volume … code = InvalidArgument
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*code = InvalidArgument'
  - 'MountVolume.*: invalid argument'
  - 'GRPC error: *mount*: invalid argument'
unless:
  - 'mount error('
  - 'mount.nfs'
  - 'iscsiadm'
  - 'nvme'
  - 'dial unix'
  - 'failed to fetch token'
  - 'system:node:'
  - 'hasn''t been attached'
  - 'not ready'
  - 'wrong fs type'
  - 'format of disk'
  - 'mount point busy'
  - 'transport endpoint'
  - 'mounting /dev/*failed: Invalid argument'
  - 'unmount*: invalid argument'
summary:
  en: >-
    The mount was rejected, likely because the volume's attributes, mount options, handle or Secret
    are missing or invalid.
  ja: マウントが拒否されました。ボリュームの属性、マウントオプション、ハンドル、Secret のいずれかが不足しているか、正しくない可能性があります。
explanation:
  en: >-
    Kubernetes passes volumeAttributes, volumeHandle and Secret keys to the driver unchecked. A
    handwritten PV or inline volume often has a typo or lacks a required key. The driver may also
    not support the fsType or access mode.
  ja: Kubernetes は、volumeAttributes、volumeHandle、Secret のキーを検証せずにドライバーに渡します。手書きの PV やインラインボリュームでは、誤記や必須のキーの不足がよくあります。ドライバーが fsType やアクセスモードに対応していない場合もあります。
confirm:
  command: kubectl get pv PV_NAME -o yaml
  en: Compare spec.csi with the error and with the driver's static provisioning example.
  ja: spec.csi を、エラーの内容およびドライバーの静的プロビジョニングの例と比べます。
fix:
  en: Correct the Secret, the inline volume or the PV's mountOptions.
  ja: Secret、インラインボリューム、または PV の mountOptions を修正します。
then:
  - en: >-
      A PV's source is immutable. To change it, protect the PV, and then switch the workload to a
      corrected PV and PVC.
    ja: PV のソースは変更できません。変更するには、PV を保護してから、修正した PV と PVC にワークロードを切り替えます。
    action: retain-pv
risk:
  en: Using one disk through two PVs can corrupt it, so stop its pods before you switch.
  ja: 1 つのディスクを 2 つの PV から使うと破損することがあるため、切り替える前に Pod を停止してください。
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/e981e2a057ca10f4a7f81289c97a4e829fd69152/spec.md
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/node.go
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = InvalidArgument desc =
    invalid fs_type ntfs
near_misses:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = mount failed:
    exit status 32
