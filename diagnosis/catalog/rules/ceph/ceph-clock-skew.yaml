title: clock skew …s > max 0.05s
operation: start-driver
persistence: unknown
confidence: generic
patterns:
  - 'clock skew detected on mon'
  - 'clock skew *s > max 0.05s'
  - 'possible clock skew, rotating keys expired way too early'
unless:
  - 'Health check cleared'
summary:
  en: Ceph reports clock skew, likely because the nodes' clocks are not synchronized.
  ja: Ceph が時刻のずれを報告しています。ノードの時刻が同期されていない可能性があります。
explanation:
  en: >-
    Monitors warn at a difference of 0.05 seconds. A large difference breaks quorum and
    authentication, so managers, OSDs and MDS daemons do not start. A short warning after a reboot
    is normal.
  ja: モニターは 0.05 秒のずれで警告します。ずれが大きいとクォーラムと認証が機能せず、マネージャー、OSD、MDS が起動しません。再起動直後の短時間の警告は正常です。
confirm:
  command: ceph health detail
  en: In the Rook toolbox, check the clock offset of each monitor under MON_CLOCK_SKEW.
  ja: Rook の toolbox で実行すると、MON_CLOCK_SKEW にモニターごとのずれが表示されます。
fix:
  en: Run chrony or another NTP client on every node, with the same reachable time servers.
  ja: すべてのノードで chrony などの NTP クライアントを動かし、到達できる同じ時刻サーバーを指定します。
risk:
  en: >-
    Changing a node's clock by a large amount can disrupt other workloads, so correct one node at a
    time.
  ja: 時刻を大きく変更すると他のワークロードに影響することがあるため、1 ノードずつ修正してください。
sources:
  - https://github.com/rook/rook/issues/3372
  - https://github.com/rook/rook/issues/2286
  - https://github.com/rook/rook/issues/9283
  - https://github.com/rook/rook/issues/4875
examples:
  - >-
    cluster [WRN] 1 clock skew 552.477s > max 0.05s
near_misses:
  - >-
    Health check cleared: MON_CLOCK_SKEW (was: clock skew detected on mon.b)
