title: /dev/longhorn/… already mounted or mount point busy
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
  en: On every node, exclude Longhorn's devices from multipathd.
  ja: すべてのノードで、Longhorn のデバイスを multipathd の対象から外します。
  command: printf '\nblacklist {\n device {\n  vendor "IET"\n  product "VIRTUAL-DISK"\n }\n}\n' | sudo tee -a /etc/multipath.conf
then:
  - en: Restart multipathd. The kubelet then retries the mount.
    ja: multipathd を再起動します。その後、kubelet がマウントを再試行します。
    command: sudo systemctl restart multipathd
risk:
  en: >-
    The blacklist also turns off multipathing for any SAN disk that multipath -ll shows as
    IET,VIRTUAL-DISK.
  ja: このブラックリストは、multipath -ll で IET,VIRTUAL-DISK と表示される SAN ディスクのマルチパスも無効にします。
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
