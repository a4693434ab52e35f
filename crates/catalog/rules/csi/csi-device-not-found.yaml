operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*device not found'
  - 'MountVolume.*DeviceNotFound'
  - 'MountVolume.*find device path'
  - 'MountVolume.*is not mounted on node'
  - 'MountVolume.*special device /dev/*does not exist'
  - 'GRPC error: *special device /dev/*does not exist'
  - 'GRPC error: *find device path'
  - 'MountVolume.*device /dev/* is not found'
unless:
  - 'fuse: device'
overrides:
  - csi-backend-not-found
  - csi-target-path-missing
  - csi-mount-invalid-attributes
summary:
  en: >-
    The mount failed, likely because the disk is recorded as attached but its device has not
    appeared on the node.
  ja: ディスクはアタッチ済みと記録されているものの、デバイスがノードに現れていないため、マウントに失敗した可能性があります。
explanation:
  en: >-
    A short delay is normal. Otherwise, the VolumeAttachment may be stale after a node restart or a
    manual detach, so Kubernetes does not attach again. With a SAN, the iSCSI or Fibre Channel path
    or multipath may be broken.
  ja: 短い遅延は正常です。続く場合は、ノードの再起動や手動のデタッチで VolumeAttachment が実態と合わなくなり、Kubernetes がアタッチをやり直さないことが考えられます。SAN では、iSCSI やファイバーチャネルの経路、マルチパスに問題がある場合もあります。
confirm:
  command: lsblk
  en: >-
    On the pod's node, check whether the device is listed. Also check whether the storage system
    shows the disk as attached to that node.
  ja: Pod のノードで実行し、ディスクがそのノードにアタッチされているかをストレージシステムでも確認します。
fix:
  en: >-
    If the disk is not attached, scale the workload to zero, wait until the stale VolumeAttachment
    disappears, and scale up. If the disk is attached, check the node's storage connections and
    upgrade the driver.
  ja: アタッチされていない場合は、ワークロードを 0 にスケールし、古い VolumeAttachment が消えてから元に戻す。アタッチされている場合は、ノードのストレージへの接続を確認し、ドライバーをアップグレードします。
risk:
  en: >-
    Scaling to zero stops the workload.
  ja: レプリカ数を 0 にするとワークロードは停止します。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/issues/571
  - https://github.com/Huawei/eSDK_K8S_Plugin/issues/150
  - https://github.com/SynologyOpenSource/synology-csi/blob/280790021bf8815232132a19e13795c5d13af677/pkg/driver/nodeserver.go
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/node.go
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/605
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = Internal desc =
    VolumeDeviceNotFound
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = NotFound desc = volume
    7c1d is not mounted on node yet
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = InvalidArgument desc =
    device /dev/disk/by-id/wwn-0x60 is not found
near_misses:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : fuse: device not found, try 'modprobe fuse'
    first
