title: slow ops, oldest one blocked for … sec
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'slow ops, oldest one blocked'
  - 'report slow metadata IOs'
  - 'slow metadata IOs are blocked'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: SLOW_OPS'
summary:
  en: >-
    Ceph requests are delayed, likely because a disk or the network is slow, or one OSD or monitor
    is stuck.
  ja: Ceph のリクエストが遅延しています。ディスクかネットワークが遅いか、OSD かモニターの 1 つが応答しなくなっている可能性があります。
explanation:
  en: >-
    Applications and mounts wait for these requests. If the warning always names the same OSD,
    suspect its disk or node. If it names many, suspect load or the network. If the "blocked for"
    time keeps growing, a request is stuck. Slow metadata I/O on an MDS also points to the OSDs.
  ja: アプリケーションやマウントはこれらのリクエストを待ちます。常に同じ OSD が示される場合はそのディスクかノードを、多数の場合は負荷かネットワークを疑います。経過時間が増え続ける場合は、リクエストが止まっています。MDS のメタデータ I/O の遅延も OSD 側の問題を示します。
confirm:
  command: ceph health detail
  en: In the Rook toolbox, check which daemons are slow.
  ja: Rook の toolbox で実行すると、遅延しているデーモンがわかります。
fix:
  en: >-
    Bring back any down OSDs first. Check the named daemon's node for disk errors, packet loss and
    CPU starvation. If one daemon stays stuck on healthy hardware, restart only its pod.
  ja: 停止中の OSD があれば先に復旧します。示されたデーモンのノードで、ディスクのエラー、パケットロス、CPU 不足を確認します。ハードウェアが正常なのに 1 つのデーモンが止まったままなら、その Pod だけを再起動します。
risk:
  en: >-
    Restarting an OSD or a monitor can stop I/O if other replicas or monitors are down. Check with
    ceph osd ok-to-stop or ceph mon ok-to-stop first.
  ja: ほかのレプリカやモニターが停止しているときに OSD やモニターを再起動すると、I/O が止まることがあります。先に ceph osd ok-to-stop か ceph mon ok-to-stop で確認してください。
sources:
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
  - https://github.com/rook/rook/issues/14126
  - https://github.com/rook/rook/issues/11626
  - https://github.com/rook/rook/issues/13065
  - https://github.com/rook/rook/issues/12275
examples:
  - >-
    health: HEALTH_WARN 1 slow ops, oldest one blocked for 1880444 sec, mon.e has slow ops
  - >-
    health: HEALTH_WARN 2 slow ops, oldest one blocked for 77757 sec, daemons [osd.1,osd.2] have
    slow ops.
  - >-
    [WRN] MDS_SLOW_METADATA_IO: 2 MDSs report slow metadata IOs mds.myfs-a(mds.0): 2 slow metadata
    IOs are blocked > 30 secs, oldest blocked for 10771 secs
near_misses:
  - >-
    Health check cleared: SLOW_OPS (was: 1 slow ops, oldest one blocked for 32 sec, osd.1 has slow
    ops)
