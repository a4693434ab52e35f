title: failed to set source device readwrite
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'failed to set source device readwrite'
  - 'drbd*Auto-promote failed'
  - '/dev/drbd*Wrong medium type'
  - 'Rejected WRITE request, not in Primary role'
  - 'can''t read superblock on /dev/drbd'
  - 'Taints: drbd.linbit.com/lost-quorum'
summary:
  en: >-
    DRBD cannot make the volume writable, likely because another node still has it open or this node
    cannot reach the replicas.
  ja: DRBD がボリュームを書き込み可能にできません。別のノードがまだ開いているか、このノードがレプリカに到達できない可能性があります。
explanation:
  en: >-
    A node must become Primary to mount the volume. Promotion requires quorum, access to an UpToDate
    replica, and no other node using the device. A firewall between the nodes is a common cause of
    failure. Promotion also fails briefly while a pod moves between nodes.
  ja: ボリュームをマウントするには、ノードが Primary になる必要があります。そのためには、クォーラムと UpToDate のレプリカへのアクセスがあり、他のノードがデバイスを使っていないことが必要です。ノード間のファイアウォールがよくある原因です。Pod の移動中にも一時的に失敗します。
confirm:
  command: kubectl exec -n LINSTOR_NAMESPACE deploy/linstor-controller -- linstor resource list
  en: >-
    Check whether the resource is InUse on another node, or is Connecting, StandAlone or Outdated.
    Replace LINSTOR_NAMESPACE with your LINSTOR controller's namespace.
  ja: LINSTOR コントローラーの Namespace を指定します。別のノードの InUse や、Connecting、StandAlone、Outdated を探します。
fix:
  en: >-
    Bring the replicas' nodes back and allow DRBD's TCP ports (7000 and up) between nodes. If the
    volume is InUse on another node, stop the pod or process there. If that node stays Primary while
    the volume is unused, run drbdadm secondary there with the resource's name.
  ja: レプリカのノードを復旧し、ノード間で DRBD の TCP ポート(7000 以降)を許可します。別のノードで InUse なら、そのノードの Pod やプロセスを停止します。未使用でも Primary のままなら、そのノードでリソース名を指定して drbdadm secondary を実行します。
  by_hand: [stop-pods]
risk:
  en: >-
    Do not force promotion, because an outdated replica would replace newer data or cause a split
    brain. Before you stop a pod on another node, check whether it is serving traffic.
  ja: 昇格を強制しないでください。古いレプリカが新しいデータを置き換えたり、スプリットブレインを起こしたりします。別のノードの Pod を停止する前に、サービスを提供中でないか確認してください。
sources:
  - https://github.com/piraeusdatastore/piraeus-operator/issues/1031
  - https://github.com/piraeusdatastore/piraeus-operator/issues/379
  - https://github.com/piraeusdatastore/piraeus-operator/issues/671
  - https://github.com/piraeusdatastore/piraeus-operator/issues/461
  - https://github.com/LINBIT/drbd/issues/53
  - https://github.com/piraeusdatastore/piraeus-ha-controller/issues/23
examples:
  - >-
    rpc error: code = Internal desc = NodePublishVolume failed for pvc-1: failed to set source
    device readwrite: exit status 1
  - >-
    kernel: drbd pvc-f8ab: Auto-promote failed: Multiple primaries not allowed by config
  - >-
    Taints: drbd.linbit.com/lost-quorum:NoSchedule
near_misses:
  - >-
    drbd pvc-f8ab: role( Secondary -> Primary ) [auto-promote]
  - >-
    Tolerations: drbd.linbit.com/lost-quorum:NoSchedule
