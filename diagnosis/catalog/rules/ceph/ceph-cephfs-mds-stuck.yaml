title: clients failing to respond to capability release
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'failing to respond to capability release'
  - 'MDSs report slow requests'
  - 'MDSs behind on trimming'
  - 'behind on trimming ('
  - 'failing to advance oldest client'
unless:
  - 'Health check cleared'
  - 'slow metadata IOs'
  - 'slow ops'
  - 'Reduced data availability'
summary:
  en: >-
    CephFS requests are blocked, likely because a client does not respond or the MDS is overloaded
    or stuck.
  ja: CephFS のリクエストが滞っています。クライアントが応答しないか、MDS が過負荷か停止状態の可能性があります。
explanation:
  en: >-
    A client that does not return its capabilities blocks others that need the same files. A stuck
    request also keeps the MDS from trimming its journal. Slow OSDs and bugs in old kernel clients
    have the same effect.
  ja: capability を返さないクライアントは、同じファイルを必要とするほかのクライアントを待たせます。止まったリクエストがあると、MDS はジャーナルも切り詰められません。OSD の遅延や古いカーネルクライアントの不具合でも同じ症状になります。
confirm:
  command: ceph health detail
  en: >-
    In the Rook toolbox, check which MDS is affected and whether a client is listed as unresponsive.
  ja: Rook の toolbox で実行すると、該当する MDS と応答しないクライアントがわかります。
fix:
  en: >-
    Resolve any OSD warnings first. If a client is listed, move the pods off its node so that the
    volume is remounted. Otherwise, give the MDS enough memory. As a last resort, restart one MDS
    pod, but not while it is far behind on trimming.
  ja: OSD の警告があれば先に解消します。クライアントが示されている場合は、そのノードから Pod を移してボリュームをマウントし直します。それ以外の場合は MDS に十分なメモリを与え、最後の手段として MDS の Pod を 1 つ再起動します。ただし、トリミングが大きく遅れている間は再起動しません。
risk:
  en: >-
    Restarting an MDS pauses CephFS while the MDS replays its journal. Replaying a long journal can
    take hours and exhaust the MDS's memory. Avoid evicting an unresponsive client from CephFS,
    because that discards its unwritten data.
  ja: MDS を再起動すると、ジャーナルを再生する間 CephFS は停止します。ジャーナルが長いと数時間かかり、メモリを使い切ることがあります。クライアントを evict すると、未書き込みのデータが失われるため、避けてください。
sources:
  - https://github.com/ceph/ceph/blob/0113c11e0ae0c7c17f2a848f0f756729a82eccfc/doc/cephfs/health-messages.rst
  - https://github.com/rook/rook/issues/14309
  - https://github.com/rook/rook/issues/14220
examples:
  - >-
    HEALTH_WARN 1 MDSs report oversized cache; 1 clients failing to respond to capability release; 2
    clients failing to advance oldest client/flush tid; 1 MDSs report slow requests
  - >-
    mds.myfs-a(mds.1) : behind on trimming (6378/128) max_segments:128, num_segments: 6378
  - >-
    HEALTH_WARN 1 MDSs behind on trimming
near_misses:
  - >-
    Health check cleared: MDS_SLOW_REQUEST (was: 1 MDSs report slow requests)
