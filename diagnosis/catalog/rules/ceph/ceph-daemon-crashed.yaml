title: daemons have recently crashed
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'daemons have recently crashed'
  - 'mgr modules have recently crashed'
unless:
  - 'Health check cleared'
  - 'osds down'
  - 'mons down'
  - 'slow ops'
  - 'Degraded data'
  - 'Reduced data'
  - 'nearfull'
  - 'low on available'
  - 'MDSs'
summary:
  en: >-
    Ceph has unacknowledged crash reports. The daemon or manager module has likely restarted since.
  ja: Ceph に未確認のクラッシュレポートがあります。デーモンやマネージャーのモジュールは、すでに再起動している可能性があります。
explanation:
  en: >-
    The warning stays for two weeks unless the report is archived, even if everything works again.
    Repeated crashes point to a Ceph bug or failing hardware.
  ja: レポートをアーカイブしない限り、正常に戻っても警告は 2 週間残ります。クラッシュが繰り返される場合は、Ceph の不具合かハードウェアの故障を疑います。
confirm:
  command: ceph health detail
  en: In the Rook toolbox, check what crashed and when.
  ja: Rook の toolbox で実行すると、何がいつクラッシュしたかがわかります。
fix:
  en: >-
    In the Rook toolbox, find each report's ID with ceph crash ls-new, and read it with ceph crash
    info.
  ja: Rook の toolbox で、ceph crash ls-new で各レポートの ID を調べ、ceph crash info で内容を読みます。
then:
  - en: >-
      Clear the warning. The reports are kept. If the same crash recurs, check that node's disk or
      update Ceph.
    ja: 警告を消します。レポートは残ります。同じクラッシュが再発する場合は、そのノードのディスクを調べるか、Ceph を更新します。
    command: ceph crash archive-all
sources:
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
  - https://github.com/rook/rook/issues/9943
  - https://github.com/rook/rook/issues/18124
examples:
  - >-
    RECENT_CRASH: 2 daemons have recently crashed
  - >-
    [WRN] RECENT_MGR_MODULE_CRASH: 5 mgr modules have recently crashed
near_misses:
  - >-
    Health check cleared: RECENT_CRASH (was: 2 daemons have recently crashed)
