title: 'Degraded data redundancy: … objects degraded'
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'Degraded data redundancy'
  - 'heartbeat_check: no reply from'
  - '[WRN] OSD_DOWN'
  - 'HEALTH_WARN 1 osds down'
unless:
  - 'Health check cleared'
  - 'Reduced data availability'
  - 'OSD count 0'
cleared_by:
  - 'Health check cleared: PG_DEGRADED'
summary:
  en: >-
    Ceph is missing copies of some data, likely because an OSD is down or unreachable, or there are
    too few hosts.
  ja: Ceph の一部のデータでコピーが不足しています。OSD が停止しているか接続できない、またはホストが足りない可能性があります。
explanation:
  en: >-
    I/O continues while enough replicas remain. After a restart, the degraded count falls by itself.
    If placement groups stay undersized with every OSD up, the pool needs more hosts than there are.
    Missed heartbeats from a running OSD point to the network.
  ja: 十分なレプリカが残っている間は I/O が続きます。再起動の後であれば、degraded の数は自然に減ります。すべての OSD が up でも undersized のままなら、プールが必要とする数のホストがありません。動作中の OSD からハートビートが届かない場合は、ネットワークを疑います。
confirm:
  command: ceph osd tree
  en: In the Rook toolbox, look for down OSDs, and compare the number of hosts with the pool's size.
  ja: Rook の toolbox で実行して down の OSD を探し、ホストの数をプールの size と比べます。
fix:
  en: >-
    If an OSD is down, bring its node back or fix the error in its pod's log. Allow TCP 6800-7568
    between OSDs. If all OSDs are up, add OSDs on more hosts. Then wait for recovery to finish.
  ja: 停止した OSD のノードを復旧するか、その Pod のログにあるエラーを解消します。OSD 間の TCP 6800-7568 を許可します。すべて up なら、別のホストに OSD を追加します。その後、リカバリーの完了を待ちます。
risk:
  en: >-
    While data is degraded, another failure can cause data loss. Do not drain other storage nodes,
    purge OSDs or lower min_size before recovery ends.
  ja: この状態でさらに障害が起きるとデータを失うことがあります。リカバリーが終わるまで、ほかのストレージノードの drain、OSD の purge、min_size の引き下げは行わないでください。
sources:
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
  - https://github.com/rook/rook/issues/12229
  - https://github.com/rook/rook/issues/605
examples:
  - >-
    [WRN] PG_DEGRADED: Degraded data redundancy: 13/1182 objects degraded (1.100%), 2 pgs degraded,
    2 pgs undersized
  - >-
    heartbeat_check: no reply from 10.1.5.0:6803
  - >-
    [WRN] OSD_DOWN: 1 osds down
  - >-
    HEALTH_WARN 1 osds down
near_misses:
  - >-
    Health check cleared: PG_DEGRADED (was: Degraded data redundancy: 2 pgs degraded)
