operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Unable to find device path out of attempted paths'
context:
  - 'linode'
overrides:
  - csi-device-not-found
summary:
  en: >-
    The Linode volume's device is missing on the node, likely because a reboot detached the volume
    and the VolumeAttachment is stale.
  ja: Linode のボリュームのデバイスがノードにありません。再起動でボリュームがデタッチされ、VolumeAttachment が古くなっている可能性があります。
explanation:
  en: >-
    The driver does not keep attachments across reboots, but Kubernetes still records the volume as
    attached. The volume is often attached again after a few minutes. The device can also take a
    moment to appear after the volume is attached.
  ja: ドライバーは再起動をまたいでアタッチを維持しませんが、Kubernetes にはアタッチ済みの記録が残ります。多くの場合、数分後に再びアタッチされます。アタッチの直後は、デバイスの出現が遅れることもあります。
confirm:
  command: ls -l /dev/disk/by-id
  en: >-
    On the pod's node, check whether the scsi-0Linode_Volume_ device named in the message exists.
  ja: Pod のノードで実行します。メッセージにある scsi-0Linode_Volume_ で始まる名前を探します。
fix:
  en: >-
    If the device has been missing for more than a few minutes, scale the workload to zero, wait
    until the VolumeAttachment disappears, and scale the workload back up to reattach the volume. To
    prevent a repeat, drain nodes before rebooting them.
  ja: デバイスがない状態が数分を超えて続いている場合は、ワークロードを 0 にスケールし、VolumeAttachment がなくなるのを待ってから元に戻して、アタッチをやり直す。再発を防ぐには、再起動の前にノードを drain します。
risk:
  en: >-
    The fix below involves scaling the workload to zero, which stops it.
  ja: レプリカ数を 0 にするとワークロードが停止します。
implies: scale-to-zero
lesson: volumes
sources:
  - https://github.com/linode/linode-blockstorage-csi-driver/issues/390
  - https://github.com/linode/linode-blockstorage-csi-driver/pull/167
  - https://github.com/linode/linode-blockstorage-csi-driver/pull/426
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-0123" : rpc error: code = Internal desc = Unable
    to find device path out of attempted paths: [/dev/disk/by-id/linode-pvc0123
    /dev/disk/by-id/scsi-0Linode_Volume_pvc0123]
near_misses:
  - >-
    Unable to find Device path for volume
