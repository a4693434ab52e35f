operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'scsi-0DO_Volume_* does not exist and no size was specified'
  - 'error retrieving the attachement status'
  - 'special device /dev/disk/by-id/scsi-0DO_Volume_*does not exist'
summary:
  en: >-
    The driver cannot find the DigitalOcean volume's device, likely because the volume is not really
    attached to the Droplet.
  ja: DigitalOcean のボリュームのデバイスが見つかりません。ボリュームが実際には Droplet にアタッチされていない可能性があります。
explanation:
  en: >-
    Kubernetes considers the volume attached, but the device is absent. The attach may still be in
    progress, or the VolumeAttachment may be stale after a node was recycled or the volume was
    detached by hand.
  ja: Kubernetes 上ではアタッチ済みですが、デバイスがありません。アタッチが進行中であるか、ノードの入れ替えや手動のデタッチで VolumeAttachment が古くなっていることが考えられます。
confirm:
  command: doctl compute volume list
  en: >-
    Compare the volume's Droplet ID with the pod's node.
  ja: ボリュームの Droplet ID を Pod のノードと比較します。
fix:
  en: >-
    If the error persists, scale the workload to zero, wait until the VolumeAttachment disappears,
    and scale up so that the volume is attached again. Upgrade the driver or cluster if it is old.
  ja: 解消しない場合は、ワークロードを 0 にスケールし、VolumeAttachment が消えてから元に戻して、再アタッチさせる。古いドライバーやクラスターはアップグレードします。
risk:
  en: >-
    Scaling to zero stops the workload. Never format the device yourself (with mke2fs, for example),
    because that erases its data.
  ja: レプリカ数を 0 にするとワークロードが停止します。データが消去されるため、mke2fs を自分で実行しないでください。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/digitalocean/csi-digitalocean/issues/122
  - https://github.com/digitalocean/csi-digitalocean/issues/124
  - https://github.com/digitalocean/csi-digitalocean/issues/32
  - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/node.go
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
    formatting disk failed: exit status 1 output: The file /dev/disk/by-id/scsi-0DO_Volume_pvc-1f0c
    does not exist and no size was specified.
near_misses:
  - >-
    mounting /dev/disk/by-id/scsi-0DO_Volume_pvc-1f0c
