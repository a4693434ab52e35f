title: 'MON_DOWN: … mons down, quorum'
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'mons down, quorum'
  - 'not found in quorum, waiting for timeout'
unless:
  - 'Health check cleared'
cleared_by:
  - 'Health check cleared: MON_DOWN'
  - 'is back in quorum'
summary:
  en: >-
    A Ceph monitor is out of quorum, likely because its pod or node is down or it cannot reach the
    other monitors.
  ja: Ceph のモニターがクォーラムから外れています。Pod かノードが停止しているか、ほかのモニターに接続できない可能性があります。
explanation:
  en: >-
    Ceph keeps working while a majority of the monitors is up. A Rook monitor that stores its data
    on the host is tied to that node, so it stays Pending while the node is unavailable. By default,
    Rook replaces the monitor after 10 minutes if another node is suitable.
  ja: 過半数のモニターが動いている間、Ceph は動作を続けます。ホストにデータを置く Rook のモニターはそのノードに固定されるため、ノードが使えない間は Pending のままです。デフォルトでは、適切な別のノードがあれば Rook が 10 分後に置き換えます。
confirm:
  command: kubectl get pods -n rook-ceph -l app=rook-ceph-mon -o wide
  en: Find the monitor pod that is not ready, then read its events and log.
  ja: 準備ができていないモニターのイベントとログを確認します。
fix:
  en: >-
    Bring the monitor's node back or uncordon it, and allow TCP 3300 and 6789 between monitors. If
    the node is gone, provide another node and keep the Rook operator running so that it can replace
    the monitor.
  ja: モニターのノードを復旧するか uncordon し、モニター間の TCP 3300 と 6789 を許可します。ノードが失われた場合は別のノードを用意し、モニターを置き換えられるよう Rook のオペレーターを動かしておきます。
risk:
  en: >-
    While a monitor is down, do not restart the other monitors or drain their nodes. Without a
    majority, the whole cluster becomes unavailable.
  ja: モニターが停止している間は、残りのモニターを再起動したり、そのノードを drain したりしないでください。過半数を失うとクラスター全体が使えなくなります。
sources:
  - https://github.com/ceph/ceph/blob/005504b159778a1f78926f8d1d995aca1abea542/doc/rados/operations/health-checks.rst
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
  - https://github.com/rook/rook/issues/10746
  - https://github.com/rook/rook/issues/15259
examples:
  - >-
    [WRN] MON_DOWN: 1/3 mons down, quorum g,i mon.f (rank 0) addr
    [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] is down (out of quorum)
  - >-
    2025-01-13 00:17:59.136446 W | op-mon: mon "n" not found in quorum, waiting for timeout (599
    seconds left) before failover
near_misses:
  - >-
    Health check cleared: MON_DOWN (was: 1/3 mons down, quorum a,b)
