title: 'failed to read label for /dev/ceph-…: (2) No such file or directory'
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to read label for /dev/ceph-*No such file or directory'
  - '_read_bdev_label failed to open /dev/*No such file or directory'
  - 'could not find osd.* with fsid'
  - 'no disk found with OSD ID'
  - 'does not exist on the host, make sure lvm2 package is installed'
unless:
  - 'sys.exit('
summary:
  en: >-
    A Ceph OSD cannot find its device, likely because the node lacks lvm2, the volume group is
    inactive or the disk is gone.
  ja: Ceph の OSD がデバイスを見つけられません。ノードに lvm2 がないか、ボリュームグループが非アクティブか、ディスクがなくなった可能性があります。
explanation:
  en: >-
    OSDs on LVM rely on the host to activate their volume groups at boot. Without lvm2 they work
    until the first reboot. A disk that was detached or renamed has the same effect.
  ja: LVM 上の OSD では、ホストが起動時にボリュームグループをアクティブにする必要があります。lvm2 がないと、最初の再起動までしか動作しません。ディスクが取り外された場合や名前が変わった場合も同様です。
confirm:
  command: lsblk -f
  en: >-
    On the OSD's node, check whether the disk is missing, or is listed as an LVM2_member with no
    volume under it.
  ja: OSD のノードで実行し、ディスクがないか、LVM2_member なのに配下のボリュームがないことを確認します。
fix:
  en: >-
    Install lvm2 on every storage node, run vgchange -ay with the ceph volume group's name, and
    restart the OSD pod. Reconnect a missing disk.
  ja: すべてのストレージノードに lvm2 をインストールし、ceph のボリュームグループ名を指定して vgchange -ay を実行し、OSD の Pod を再起動します。ディスクがない場合は接続し直します。
risk:
  en: Do not wipe the disk or remove the OSD. The data is usually still there.
  ja: ディスクの消去や OSD の削除はしないでください。通常、データは残っています。
sources:
  - https://github.com/rook/rook/issues/2591
  - https://github.com/rook/rook/issues/5027
  - https://github.com/rook/rook/issues/3693
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/activate-osd.sh
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/volume.go
examples:
  - >-
    stderr: failed to read label for /dev/ceph-839d/osd-data-cec8: (2) No such file or directory
near_misses:
  - >-
    sys.exit('no disk found with OSD ID 3')
