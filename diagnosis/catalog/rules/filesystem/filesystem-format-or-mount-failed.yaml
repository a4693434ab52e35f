title: could not format … and mount it at
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'not format "/dev/*mount it'
  - 'Failed to format and mount device from'
unless:
  - 'failed with'
  - 'mount it at "*": '
  - 'format of disk'
  - 'not format*exit status'
  - 'Output: '
summary:
  en: >-
    The driver could not mount the attached disk, likely because the filesystem type or mount
    options are wrong, or the filesystem is damaged.
  ja: ファイルシステムやマウントオプションが合わないか、ファイルシステムが壊れているため、アタッチ済みのディスクをマウントできなかった可能性があります。
explanation:
  en: >-
    Older Azure Disk and EBS drivers say "could not format" for any failure to check, format or
    mount a disk, and omit the reason. The message does not mean that the disk was erased. Another
    cause is a read-only mount of a new, empty disk.
  ja: 古い Azure Disk や EBS のドライバーは、ディスクの検査、フォーマット、マウントのどれが失敗しても理由を省いて「could not format」と表示します。ディスクが消去されたという意味ではありません。新しい空のディスクを読み取り専用でマウントした場合にも発生します。
confirm:
  command: dmesg -T
  en: >-
    On the pod's node, look for kernel messages about the device. Also read the output of mount or
    mkfs in the node plugin's log.
  ja: Pod のノードで実行し、デバイスに関する行を探します。mount や mkfs の出力はノードプラグインのログにあります。
fix:
  en: >-
    Correct the fsType or mount option that the log shows as rejected. If the disk is new and empty,
    mount it read-write once. If the filesystem is damaged, restore a backup, or repair a copy of
    the disk. Upgrade the driver to see the reason in events.
  ja: ログで拒否されている fsType やマウントオプションを直します。新しい空のディスクは、一度読み書き可能でマウントします。ファイルシステムが壊れている場合は、バックアップから復元するか、ディスクのコピーを修復します。ドライバーをアップグレードすると、理由がイベントに表示されます。
risk:
  en: >-
    Mounting a disk read-write formats it if no filesystem is found. Repairing a filesystem or
    restoring a backup can lose data. Take a snapshot first.
  ja: ファイルシステムが見つからないディスクは、読み書き可能でマウントするとフォーマットされます。修復や復元でもデータが失われることがあります。先にスナップショットを取ってください。
lesson: volumes
sources:
  - https://github.com/Azure/AKS/issues/2872
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/314
  - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/539
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/738
  - https://github.com/openebs-archive/dynamic-nfs-provisioner/issues/157
  - https://github.com/scaleway/scaleway-csi/issues/41
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = Internal desc = could
    not format "/dev/disk/azure/scsi1/lun0"(lun: "0"), and mount it at
    "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-3f1a/globalmount"
  - >-
    MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = Failed to
    format and mount device from ("/dev/disk/by-id/google-pvc-1") to
    ("/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount") with fstype ("ext4") and
    options ([]): mount failed: exit status 32
near_misses:
  - >-
    could not format "/dev/nvme1n1" and mount it at "/globalmount": mount failed: exit status 32
