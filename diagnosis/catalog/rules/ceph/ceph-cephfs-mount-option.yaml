title: mount error 22 = Invalid argument
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount error 22 = Invalid argument'
  - ',discard,_netdev] stderr'
  - ',debug,_netdev] stderr'
  - 'bad option at ''mds_namespace'
  - 'wrong fs type, bad option, bad superblock on *:/'
context:
  - ':6789:/'
  - ':6790:/'
  - ':3300:/'
  - '-t ceph'
  - 'cephfs'
  - 'ceph-mon'
  - 'mds_namespace'
unless:
  - 'no mds server is up'
  - 'Permission denied'
  - 'Connection timed out'
  - 'modprobe'
summary:
  en: >-
    The CephFS mount failed, likely because mountOptions has an option that the kernel client
    rejects, such as debug or discard.
  ja: CephFS のマウントに失敗しました。debug や discard など、カーネルクライアントが受け付けないオプションが mountOptions にある可能性があります。
explanation:
  en: >-
    Since version 3.9, Ceph CSI passes the PV's mountOptions to the mount. Old examples included
    debug, and discard is an RBD option. An old kernel also rejects newer options such as ms_mode.
    The DNS SRV warning is not the cause.
  ja: Ceph CSI は 3.9 以降、PV の mountOptions をマウントに渡します。古いサンプルには debug があり、discard は RBD 用のオプションです。古いカーネルは ms_mode などの新しいオプションも拒否します。DNS SRV の警告は原因ではありません。
confirm:
  command: kubectl get pv PV_NAME -o jsonpath={.spec.mountOptions}
  en: >-
    Check the PV's mountOptions for debug or discard. On the node, dmesg shows the rejected option.
  ja: debug か discard がないか確認します。ノードの dmesg には、拒否されたオプションが表示されます。
fix:
  en: >-
    Remove the rejected option from the PV's mountOptions, and from the StorageClass for future
    volumes. To use ms_mode, upgrade the kernel to 5.11 or later. The mds_namespace option, which
    the driver adds itself, requires 4.7 or later.
  ja: PV の mountOptions からそのオプションを取り除き、今後のボリュームのために StorageClass からも取り除きます。ms_mode には 5.11 以降、ドライバーが自動で付ける mds_namespace には 4.7 以降のカーネルが必要です。
risk:
  en: >-
    A kernel upgrade requires a reboot. Removing ms_mode=secure can turn off encryption in transit.
  ja: カーネルのアップグレードには再起動が必要です。ms_mode=secure を取り除くと、通信が暗号化されなくなることがあります。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/issues/4213
  - https://github.com/ceph/ceph-csi/issues/4771
  - https://github.com/ceph/ceph-csi/issues/4667
  - https://github.com/rook/rook/issues/5066
examples:
  - >-
    an error (exit status 32) occurred while running mount args: [-t ceph
    10.0.0.1:6789:/volumes/csi/csi-vol-a4 /mnt -o name=admin,mds_namespace=cephfs,discard,_netdev]
    stderr: unable to get monitor info from DNS SRV with service name: ceph-mon mount error 22 =
    Invalid argument
  - >-
    libceph: bad option at 'mds_namespace=myfs'
near_misses:
  - >-
    mount error(22): Invalid argument
