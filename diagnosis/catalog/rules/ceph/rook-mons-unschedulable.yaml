title: cannot start … mons on … node(s) when allowMultiplePerNode is false
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'mons on * node(s) when allowMultiplePerNode is false'
  - 'refusing to deploy * monitors on the same host'
  - 'failed to schedule canary pod'
  - 'failed to schedule mons'
  - 'failed to schedule mon "'
  - 'assignmon: could not schedule monitor'
summary:
  en: >-
    Rook cannot schedule the Ceph monitors, likely because there are fewer schedulable nodes than
    mon.count.
  ja: Rook が Ceph のモニターを配置できません。スケジュール可能なノードが mon.count より少ない可能性があります。
explanation:
  en: >-
    By default, each of three monitors needs its own node, and tainted control plane nodes do not
    count. Placement rules or an unbound monitor PVC also block them. Until the monitors start, no
    OSDs are created and PVCs stay Pending.
  ja: デフォルトでは 3 つのモニターにそれぞれ別のノードが必要で、taint のあるコントロールプレーンノードは数に入りません。placement の設定や、バインドされていないモニターの PVC も原因になります。モニターが起動するまで OSD は作成されず、PVC は Pending のままです。
confirm:
  command: kubectl get events -n rook-ceph --field-selector reason=FailedScheduling
  en: Check the events of the mon canary pods, which show why each node was rejected.
  ja: mon の canary Pod のイベントに、各ノードが除外された理由が表示されます。
fix:
  en: >-
    Add nodes, or add tolerations under spec.placement of the CephCluster. For a new test cluster,
    use cluster-test.yaml, lower mon.count, or set mon.allowMultiplePerNode to true without host
    networking.
  ja: ノードを追加するか、CephCluster の spec.placement に toleration を追加します。新しいテストクラスターでは、cluster-test.yaml を使うか、mon.count を減らすか、ホストネットワークを使わずに mon.allowMultiplePerNode を true にします。
risk:
  en: >-
    If you run only one monitor, or several on one node, losing that node stops all Ceph volumes.
    Rook's cluster-test.yaml also keeps only one copy of the data and uses every empty disk.
  ja: モニターが 1 つだけの場合や同じノードに複数ある場合、そのノードを失うとすべての Ceph ボリュームが停止します。また、cluster-test.yaml はデータのコピーを 1 つしか持たず、空のディスクをすべて使います。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/cluster.go
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/mon/mon.go
  - https://github.com/rook/rook/issues/6540
  - https://github.com/rook/rook/pull/3668
  - https://github.com/clearlinux/cloud-native-setup/pull/310
examples:
  - >-
    cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false
  - >-
    failed to start ceph monitors: failed to assign pods to mons: failed to schedule mons
near_misses:
  - >-
    op-mon: sched-mon: created canary deployment rook-ceph-mon-a-canary
