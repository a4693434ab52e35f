title: 'Reduced data availability: … pgs inactive'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'Reduced data availability: *inactive'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: PG_AVAILABILITY'
summary:
  en: >-
    Ceph placement groups are inactive and block I/O, likely because too few OSDs or hosts are up
    for the pool's replica count.
  ja: Ceph のプレイスメントグループが inactive のため I/O が停止しています。プールのレプリカ数に対して、稼働中の OSD やホストが足りない可能性があります。
explanation:
  en: >-
    A placement group serves I/O only while at least min_size replicas are available. OSDs may be
    down or unable to reach each other, or a small cluster may have fewer hosts than the pool
    requires. A brief period after creating a pool or restarting an OSD is normal.
  ja: プレイスメントグループは、min_size 以上のレプリカが使える間だけ I/O を処理します。OSD が停止しているか互いに通信できない場合や、小さなクラスターでプールが要求する数のホストがない場合があります。プールの作成や OSD の再起動の直後の短い間は正常です。
confirm:
  command: ceph osd tree
  en: >-
    In the Rook toolbox or on a Ceph host, look for OSDs that are down, and count the hosts with
    working OSDs.
  ja: Rook の toolbox か Ceph のホストで実行します。down の OSD を探し、正常な OSD のあるホストの数を数えます。
fix:
  en: >-
    Bring the down OSDs and their nodes back, or add OSDs until there are as many hosts as the
    pool's replicated.size. For a new single-node test cluster, use failureDomain: osd or Rook's
    test manifests.
  ja: >-
    down の OSD とそのノードを復旧するか、ホスト数がプールの replicated.size に達するまで OSD を追加します。新しい 1 ノードのテスト用クラスターでは、failureDomain: osd か Rook のテスト用マニフェストを使います。
risk:
  en: >-
    Do not purge down OSDs, which may hold the only current copy. Never apply Rook's test manifests
    to an existing cluster: they keep one replica and use every empty disk. Setting failureDomain:
    osd gives no protection against losing a node.
  ja: >-
    down の OSD には最新のデータの唯一のコピーがあるかもしれないため、purge しないでください。テスト用マニフェストはデータのコピーを 1 つしか持たず、空のディスクをすべて使うため、既存のクラスターには適用しないでください。failureDomain: osd はノードの喪失に耐えられません。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/deploy/examples/monitoring/localrules.yaml
  - https://github.com/rook/rook/issues/3242
  - https://github.com/rook/rook/issues/10504
  - https://github.com/rook/rook/issues/2536
examples:
  - >-
    HEALTH_WARN 3 osds down; Reduced data availability: 509 pgs inactive, 353 pgs down
near_misses:
  - >-
    HEALTH_WARN Degraded data redundancy: 41 pgs degraded, 15 pgs undersized
  - >-
    Health check cleared: PG_AVAILABILITY (was: Reduced data availability: 1 pg inactive)
