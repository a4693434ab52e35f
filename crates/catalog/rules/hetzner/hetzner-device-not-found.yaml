operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to publish volume*The file does not exist and no size was specified'
  - 'scsi-0HC_Volume_* does not exist and no size was specified'
  - 'scsi-0HC_Volume_*" not ready:'
  - 'InvalidArgument desc = missing device path'
  - 'special device /dev/disk/by-id/scsi-0HC_Volume_*does not exist'
summary:
  en: >-
    The Hetzner Cloud volume's device is not visible on the node, likely because the attachment is
    stale or the node lacks the host's /dev.
  ja: Hetzner Cloud のボリュームのデバイスがノードから見えません。アタッチの記録が古いか、ノードにホストの /dev がない可能性があります。
explanation:
  en: >-
    Kubernetes considers the volume attached, but the device is absent. The attachment may be stale,
    or the VolumeAttachment may lack the device path, in which case the message names no device. On
    kind, the device can exist on the host but not inside the node.
  ja: Kubernetes はアタッチ済みとみなしていますが、デバイスがありません。アタッチの記録が古いか、VolumeAttachment にデバイスのパスがない可能性があります。後者の場合、メッセージにデバイス名がありません。kind では、ホストにあるデバイスがノードの中から見えないことがあります。
confirm:
  command: ls -l /dev/disk/by-id
  en: >-
    On the pod's node, look for a device named scsi-0HC_Volume_ followed by the volume ID.
  ja: Pod のノードで実行します。scsi-0HC_Volume_ にボリューム ID が続く名前を探します。
fix:
  en: >-
    Scale the workload to zero, wait until its VolumeAttachment disappears, and scale it up so that
    the volume is attached again. Upgrade the driver if it is old. On kind, mount the host's /dev
    into every node with extraMounts in the cluster configuration.
  ja: ワークロードを 0 にスケールし、VolumeAttachment がなくなるのを待ってから元に戻して、アタッチをやり直す。ドライバーが古い場合はアップグレードします。kind では、extraMounts でホストの /dev をすべてのノードにマウントします。
risk:
  en: >-
    Scaling to zero stops the workload, and deletes a StatefulSet's PVCs if its
    persistentVolumeClaimRetentionPolicy has whenScaled: Delete. Formatting the volume yourself
    erases its data. Changing a kind node's mounts requires recreating the cluster, so back up the
    cluster first.
  ja: >-
    レプリカ数を 0 にするとワークロードが停止し、persistentVolumeClaimRetentionPolicy が whenScaled: Delete の StatefulSet では PVC が削除されます。ボリュームを手動でフォーマットすると、データが消えます。kind のノードのマウントを変更するにはクラスターの再作成が必要なため、先にバックアップしてください。
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/issues/278
  - https://github.com/hetznercloud/csi-driver/pull/343
  - https://github.com/hetznercloud/csi-driver/issues/504
  - https://github.com/hetznercloud/csi-driver/issues/1155
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volumes/mount.go
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/node.go
examples:
  - >-
    rpc error: code = Internal desc = failed to publish volume: exit status 1 mke2fs 1.45.7
    (28-Jan-2021) The file does not exist and no size was specified.
  - >-
    failed to publish volume: format of disk "/dev/disk/by-id/scsi-0HC_Volume_1234" failed:
    type:("ext4") errcode:(exit status 1) output:(mke2fs 1.47.2 (1-Jan-2025) The file
    /dev/disk/by-id/scsi-0HC_Volume_1234 does not exist and no size was specified.
near_misses:
  - >-
    The file /dev/sdb does not exist and no size was specified.
