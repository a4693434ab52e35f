title: already mounted or mount point busy
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'already mounted or mount point busy'
  - 'is apparently in use by the system'
  - 'it already contains mpath_member'
  - 'mounting /dev/*failed: Resource busy'
  - 'mounting /dev/*failed: Device or resource busy'
overrides:
  - csi-resource-busy
summary:
  en: >-
    The disk cannot be mounted, likely because multipathd or a leftover mount on the node is holding
    the device.
  ja: ディスクをマウントできません。ノードの multipathd や残ったマウントがデバイスを使っている可能性があります。
explanation:
  en: >-
    Mounting needs exclusive access to the device. multipathd claims SCSI disks that are not in its
    blacklist. LVM or an earlier mount can also hold the device.
  ja: マウントにはデバイスへの排他的なアクセスが必要です。multipathd は、ブラックリストにない SCSI ディスクを占有します。LVM や以前のマウントがデバイスを使っている場合もあります。
confirm:
  command: lsblk
  en: >-
    On the pod's node, look for an mpath or lvm entry under the device, or for an existing mount
    point.
  ja: Pod のノードで実行します。デバイスの下に mpath や lvm の項目、または既存のマウントポイントがあるか確認します。
fix:
  en: >-
    If the driver does not use multipath, blacklist its devices in /etc/multipath.conf and restart
    multipathd. If the storage needs multipath, enable it in the driver. For a leftover mount, drain
    and reboot the node, and then uncordon it.
  ja: ドライバーがマルチパスを使わない場合は、そのデバイスを /etc/multipath.conf のブラックリストに追加して multipathd を再起動します。マルチパスが必要なストレージでは、ドライバー側で有効にします。マウントが残っている場合は、ノードを drain して再起動し、uncordon します。
  by_hand: [drain-node]
risk:
  en: >-
    Adding a broad multipath blacklist can disconnect other multipath disks, including the boot
    disk. Draining the node restarts its pods.
  ja: ブラックリストの範囲が広すぎると、起動ディスクを含む他のマルチパスのディスクが使えなくなることがあります。drain するとノード上の Pod が再起動します。
lesson: volumes
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-with-multipath.md
  - https://github.com/longhorn/longhorn/issues/3994
  - https://github.com/hetznercloud/csi-driver/issues/198
examples:
  - >-
    mount: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount: /dev/sdc already mounted
    or mount point busy.
  - >-
    failed to stage volume: mount failed: exit status 255 Output: mount: mounting
    /dev/disk/by-id/scsi-0HC_Volume_11037255 on
    /var/lib/kubelet/plugins/kubernetes.io/csi/pv/data/globalmount failed: Resource busy
near_misses:
  - >-
    umount: /mnt: target is busy.
