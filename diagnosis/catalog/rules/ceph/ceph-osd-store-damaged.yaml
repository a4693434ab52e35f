title: bluefs mount failed to replay log
operation: start-driver
persistence: permanent
confidence: likely
patterns:
  - 'bluefs mount failed to replay log'
  - '_open_bluefs failed bluefs mount'
  - 'bluefs _replay invalid'
  - 'bluefs _check_new_allocations invalid extent'
  - 'BlueFS::_replay(bool, bool)'
  - 'RocksDBStore.cc*ceph_abort_msg("block checksum mismatch'
summary:
  en: >-
    A Ceph OSD cannot start, likely because its BlueStore metadata was corrupted by a crash, a power
    loss or a failing disk.
  ja: Ceph の OSD が起動できません。クラッシュ、停電、ディスクの故障で BlueStore のメタデータが破損した可能性があります。
explanation:
  en: >-
    The OSD aborts while reading its BlueFS log or RocksDB database. Restarting does not help, but
    Ceph can rebuild the contents from the other OSDs. A monitor's database can report the same
    checksum error.
  ja: OSD が BlueFS のログや RocksDB のデータベースの読み取り中に異常終了します。再起動では直りませんが、Ceph は他の OSD から内容を再構築できます。モニターのデータベースでも同じチェックサムのエラーが出ることがあります。
confirm:
  command: ceph status
  en: >-
    In the Rook toolbox, check how many OSDs are down and whether all placement groups are active.
    Also check the node's dmesg for disk errors.
  ja: Rook のツールボックスで実行します。停止している OSD の数と、すべての Placement Group が active かを確認します。ノードの dmesg でディスクのエラーも確認します。
fix:
  en: >-
    If the error comes from a monitor, leave the OSDs alone. Otherwise, let Ceph recover, adding an
    OSD if it lacks space.
  ja: モニターのエラーであれば、OSD には触れません。それ以外は Ceph の復旧を待ち、空きが足りなければ OSD を追加します。
then:
  - en: >-
      Continue only when this accepts the failed OSD's ID. If it never does, take an image of the
      disk and keep it.
    ja: 故障した OSD の ID をこのコマンドが受け入れるまで、先に進まないでください。いつまでも受け入れない場合は、ディスクのイメージを取得し、ディスクも残します。
    command: ceph osd safe-to-destroy OSD_ID
  - en: >-
      Follow "Remove an OSD" in Rook's OSD management guide. For a host disk, stop the operator,
      purge the OSD, replace the disk, and only then start the operator.
    ja: Rook の OSD 管理ガイドの「Remove an OSD」に従います。ホストのディスクの場合は、Operator を停止し、OSD を purge してディスクを交換してから、Operator を起動します。
    risky: true
risk:
  en: Purging an OSD that is not safe to destroy can lose the only copy of some data.
  ja: safe-to-destroy でない OSD を purge すると、一部のデータの唯一のコピーを失うことがあります。
sources:
  - https://github.com/rook/rook/issues/6530
  - https://github.com/rook/rook/issues/11943
  - https://github.com/rook/rook/issues/7303
  - https://github.com/rook/rook/issues/12416
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Advanced/ceph-osd-mgmt.md
examples:
  - >-
    -1 bluefs mount failed to replay log: (14) Bad address
  - >-
    src/kv/RocksDBStore.cc: 1152: ceph_abort_msg("block checksum mismatch: expected 2437992288, got
    2324967102 in db/000020.sst")
near_misses:
  - >-
    bluestore(/var/lib/ceph/osd/ceph-2/) _open_db opened rocksdb path db
