title: bluefs _allocate allocation failed
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'bluefs _allocate allocation failed'
summary:
  en: >-
    A Ceph OSD cannot allocate space for its metadata, likely because its device is full or the free
    space is fragmented.
  ja: Ceph の OSD がメタデータの領域を確保できません。デバイスが満杯か、空き領域が断片化している可能性があります。
explanation:
  en: >-
    BlueFS, which holds the OSD's database, allocates larger units than object data can use. It can
    therefore fail on a half-empty device. The OSD aborts, often again at each start.
  ja: OSD のデータベースを格納する BlueFS は、オブジェクトのデータより大きな単位で領域を確保することがあります。そのため、デバイスが半分空いていても失敗します。OSD は異常終了し、多くの場合は起動のたびに繰り返します。
confirm:
  command: ceph osd df
  en: >-
    In the Rook toolbox, check the OSD's usage. A down OSD may show none, so also compare the free
    and capacity values in its "unable to allocate" log line.
  ja: Rook の toolbox で実行します。停止中の OSD は使用量が表示されないことがあるため、ログの「unable to allocate」の行で free と capacity も比べます。
fix:
  en: >-
    Stop heavy writers and add OSDs, so that Ceph can recover from the other replicas. If the failed
    OSD is still needed, take an image of its device, then expand the device. For an OSD on a PVC,
    Rook expands BlueFS at the next start. Otherwise, run ceph-bluestore-tool bluefs-bdev-expand
    while the OSD is stopped.
  ja: 大量の書き込みを止めて OSD を追加し、Ceph がほかのレプリカから復旧できるようにします。停止した OSD がまだ必要な場合は、デバイスのイメージを取得してから拡張します。PVC 上の OSD では、次の起動時に Rook が BlueFS を拡張します。それ以外では、OSD を停止した状態で ceph-bluestore-tool bluefs-bdev-expand を実行します。
risk:
  en: >-
    Do not raise the full ratio. Do not wipe the OSD, which may hold the only copy of some data.
    Expanding a crashed OSD's device and its BlueFS can corrupt the OSD, so expand one OSD at a
    time.
  ja: 唯一のコピーかもしれないため OSD を消去せず、full ratio も上げないでください。クラッシュ後の BlueFS の拡張で OSD が破損した例があるため、1 つずつ変更してください。
sources:
  - https://github.com/rook/rook/issues/9885
  - https://github.com/rook/rook/issues/12433
  - https://github.com/rook/rook/issues/6530
examples:
  - >-
    -1 bluefs _allocate allocation failed, needed 0x80cbb
near_misses:
  - >-
    bluefs get_usage bdev 1 free 31783387136 (30311 MB) / 32212246528 (30719 MB), used 1%
