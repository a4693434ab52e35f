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
  en: >-
    In the Rook toolbox, check what crashed and when.
  ja: Rook の toolbox で実行すると、何がいつクラッシュしたかがわかります。
fix:
  en: >-
    List the reports with ceph crash ls-new and read each with ceph crash info ID, where ID is the
    report's ID in that list. If the same crash recurs, check that node's disk or update Ceph. Then
    clear the warning with ceph crash archive ID.
  ja: ceph crash ls-new でレポートを一覧し、ceph crash info ID で内容を確認する。ID は一覧に表示されたレポートの ID です。同じクラッシュが繰り返される場合は、そのノードのディスクを確認するか Ceph を更新します。その後、ceph crash archive ID で警告を消します。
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
