operation: mount
persistence: permanent
confidence: likely
patterns:
  - '/dev/longhorn/*already mounted or*busy'
  - '/dev/longhorn/*is apparently in use by the system'
  - 'already mounted or mount point busy'
  - 'is apparently in use by the system'
  - '/dev/longhorn/* is in use.'
context:
  - '/dev/longhorn/'
  - 'driver.longhorn.io'
summary:
  en: The Longhorn device is busy, likely because multipathd on the node has claimed it.
  ja: Longhorn のデバイスが使用中です。ノードの multipathd がデバイスを占有している可能性があります。
explanation:
  en: >-
    A Longhorn volume appears on the node as an iSCSI disk. multipathd, which Ubuntu Server runs by
    default, builds a multipath device on top of it and holds it open, so mount and mkfs cannot use
    it.
  ja: Longhorn のボリュームは、ノードでは iSCSI ディスクとして見えます。Ubuntu Server でデフォルトで動作する multipathd がその上にマルチパスデバイスを作って開いたままにするため、mount や mkfs が使えなくなります。
confirm:
  command: multipath -ll
  en: >-
    As root on the node where the volume is attached, list the multipath devices. An entry with
    IET,VIRTUAL-DISK confirms the cause.
  ja: ボリュームがアタッチされたノードで root として実行します。IET,VIRTUAL-DISK のマップがあれば、これが原因です。
fix:
  en: >-
    On every node, add a blacklist section to /etc/multipath.conf with a device entry for vendor
    "IET" and product "VIRTUAL-DISK", and restart multipathd. On nodes where no disk needs
    multipath, you can instead exclude all SCSI disks with the entry that Longhorn documents:
    devnode "^sd[a-z0-9]+".
  ja: すべてのノードで /etc/multipath.conf の blacklist セクションに、vendor が "IET"、product が "VIRTUAL-DISK" の device を追加し、multipathd を再起動する。マルチパスが必要なディスクのないノードでは、Longhorn のドキュメントにある devnode "^sd[a-z0-9]+" も使えます。
risk:
  en: >-
    The fix below involves excluding devices from multipathd. If you exclude all SCSI disks rather
    than only Longhorn's devices, the node can lose access to its SAN volumes or SAN boot disk.
  ja: Longhorn のデバイスだけでなく、すべての SCSI ディスクを multipathd の対象から除外すると、ノードの SAN ボリュームや SAN のブートディスクに接続できなくなることがあります。
lesson: volumes
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-volume-with-multipath.md
  - https://github.com/longhorn/longhorn/issues/1210
  - https://github.com/longhorn/longhorn/issues/3583
  - https://github.com/longhorn/longhorn/issues/11411
  - https://github.com/longhorn/longhorn/issues/5290
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-8ccb" : rpc error: code = Internal desc = mount
    failed: exit status 32 Output: mount:
    /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-8ccb/globalmount: /dev/longhorn/pvc-8ccb
    already mounted or mount point busy.
  - >-
    format of disk "/dev/longhorn/pvc-9a50" failed: type:("ext4") errcode:(exit status 1)
    output:(mke2fs 1.47.0 (5-Feb-2023) /dev/longhorn/pvc-9a50 is apparently in use by the system;
    will not make a filesystem here!
  - >-
    driver.longhorn.io/50bc/globalmount: pvc-1f0c is apparently in use by the system; will not make
    a filesystem here!
  - >-
    /dev/longhorn/pvc-8ee3 is in use. e2fsck: Cannot continue, aborting.
near_misses:
  - >-
    mount: /mnt: /dev/sdb already mounted or mount point busy.
