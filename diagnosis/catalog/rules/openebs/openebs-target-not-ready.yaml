title: 'Max retry count exceeded, volume: … is not ready'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Max retry count exceeded, volume: * is not ready'
  - 'Replicas yet to connect to controller'
  - 'is not ready: replicas may not be connected'
  - 'iSCSI Target not reachable'
  - '''s CVC to be bound'
  - 'not enough pools are available of provided CSPC'
summary:
  en: >-
    The OpenEBS Jiva or cStor volume is not ready, likely because its target pod or too many of its
    replicas are down.
  ja: OpenEBS Jiva または cStor のボリュームが準備できていません。ターゲットの Pod、または多くのレプリカが停止している可能性があります。
explanation:
  en: >-
    The iSCSI target serves a volume only after a majority of its replicas connect, which takes a
    moment for a new volume. Replicas stay Pending if there are fewer nodes or pools than replicas.
    The node must also reach the target on port 3260. Jiva and cStor were retired in OpenEBS 4.0, so
    plan a migration to Mayastor or Local PV.
  ja: iSCSI ターゲットは、過半数のレプリカが接続してからボリュームを提供するため、新しいボリュームでは少し時間がかかります。ノードやプールがレプリカ数より少ないと、レプリカは Pending のままです。ノードからターゲットのポート 3260 に到達できる必要もあります。Jiva と cStor は OpenEBS 4.0 で廃止されたため、Mayastor または Local PV への移行を計画してください。
confirm:
  command: kubectl get pods -n openebs -o wide
  en: Check the pods named after the PV, and the cStor pool pods. Describe any that are not ready.
  ja: PV の名前が付いた Pod と cStor プールの Pod を確認します。Ready でないものは describe で調べます。
fix:
  en: >-
    Bring back the nodes, pools or pods that hold the target and replicas. For new volumes, set a
    replica count no higher than the number of storage nodes. Allow TCP 3260 from the node to the
    target's Service.
  ja: ターゲットとレプリカのあるノード、プール、Pod を復旧します。新しいボリュームでは、レプリカ数をストレージノードの数以下にします。ノードからターゲットの Service への TCP 3260 を許可します。
risk:
  en: Do not delete replica PVCs or pools. They may hold the only current copy of the data.
  ja: レプリカの PVC やプールは削除しないでください。最新のデータがそこにしかない場合があります。
lesson: volumes
sources:
  - https://github.com/openebs-archive/jiva-operator/blob/1647a98fb09db2432a29771ce7ddc12c8d19f1c8/pkg/driver/mount.go
  - https://github.com/openebs-archive/cstor-csi/blob/17d3da9b57c09311b5a9a33b4371a5296d496ae0/pkg/utils/utils.go
  - https://github.com/openebs-archive/cstor-csi/blob/17d3da9b57c09311b5a9a33b4371a5296d496ae0/pkg/driver/node_utils.go
  - https://github.com/openebs/openebs/issues/3395
  - https://github.com/openebs/openebs/issues/3644
  - https://github.com/openebs/openebs/issues/3709
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = FailedPrecondition desc
    = Max retry count exceeded, volume: {pvc-1f0c} is not ready
  - >-
    not enough pools are available of provided CSPC: "cstor-pool", usable pool count: 1 pending
    replica count: 3
near_misses:
  - >-
    Max retry count exceeded while pulling image
