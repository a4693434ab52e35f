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
    The Hetzner Cloud volume's device is missing on the node, likely because the attachment is stale
    or the node runs in a container.
  ja: Hetzner Cloud のボリュームのデバイスがノードにありません。アタッチの記録が古いか、ノードがコンテナ内で動いている可能性があります。
explanation:
  en: >-
    Kubernetes considers the volume attached, but the driver cannot find its device. The
    VolumeAttachment may be stale or lack the device path. In a kind cluster, each node is a
    container, which does not see devices that are attached to the host after the node starts.
  ja: Kubernetes はアタッチ済みとみなしていますが、ドライバーがデバイスを見つけられません。VolumeAttachment が古いか、デバイスのパスを含んでいない可能性があります。kind のクラスターでは各ノードがコンテナであり、ノードの起動後にホストにアタッチされたデバイスは見えません。
confirm:
  command: ls -l /dev/disk/by-id
  en: >-
    On the pod's node, look for a device named scsi-0HC_Volume_ followed by the volume ID.
  ja: Pod のノードで実行します。scsi-0HC_Volume_ にボリューム ID が続く名前を探します。
fix:
  en: >-
    In a kind cluster, recreate the cluster with an extraMounts entry that mounts the host's /dev
    into every node. In other clusters, scale the workload to zero, wait until its VolumeAttachment
    disappears, and scale it up so that the volume is attached again. If the error returns, upgrade
    the driver.
  ja: kind のクラスターでは、ホストの /dev をすべてのノードにマウントする extraMounts を指定して、クラスターを再作成します。それ以外のクラスターでは、ワークロードを 0 にスケールし、VolumeAttachment がなくなるのを待ってから元に戻して、アタッチをやり直します。再発する場合は、ドライバーをアップグレードします。
risk:
  en: >-
    If you recreate a kind cluster, back it up first. Scaling a workload to zero stops it. Do not
    format the volume yourself, because that erases its data.
  ja: kind のクラスターを再作成する場合は、先にバックアップしてください。レプリカ数を 0 にするとワークロードが停止します。データが消えるため、ボリュームを手動でフォーマットしないでください。
implies: scale-to-zero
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
