title: Cannot evict pod as it would violate the pod's disruption budget
simulated: true
operation: apply
persistence: unknown
confidence: certain
patterns:
  - 'would violate the pod''s disruption budget'
  - 'error when evicting pod'
  - 'more than one PodDisruptionBudget'
summary:
  en: A PodDisruptionBudget allows no more disruptions, so the drain cannot evict the pod.
  ja: PodDisruptionBudget がこれ以上の中断を許可しないため、ドレインで Pod を退避できません。
explanation:
  en: >-
    A drain retries until the budget allows the eviction. That never happens if the budget requires
    every replica, as minAvailable: 1 does with one replica. A drain also stalls if an evicted pod
    cannot start elsewhere, for example because its volume is tied to the drained node or its zone.
  ja: >-
    ドレインは、バジェットが退避を許可するまで再試行します。レプリカが 1 つで minAvailable: 1 の場合のように、バジェットが全レプリカを要求していると、いつまでも許可されません。ボリュームがドレイン中のノードやそのゾーンに固定されているなど、退避した Pod がほかで起動できない場合もドレインは止まります。
confirm:
  command: kubectl get pdb -n NAMESPACE
  en: Find the budget whose ALLOWED DISRUPTIONS is 0, and check whether all of its pods are Ready.
  ja: ALLOWED DISRUPTIONS が 0 のバジェットを探し、対象の Pod がすべて Ready か確認します。
fix:
  en: >-
    If all pods are Ready, let the budget, PDB_NAME, allow one disruption, here and in its manifest.
    If an operator owns the budget, use its maintenance procedure instead.
  ja: Pod がすべて Ready であれば、バジェット (PDB_NAME) で中断を 1 つ許可し、マニフェストも同様に変更します。オペレーターが管理するバジェットでは、代わりにそのメンテナンス手順に従います。
  command: kubectl patch pdb PDB_NAME -n NAMESPACE --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
risk:
  en: >-
    A workload with one replica, or one that needs all replicas for a quorum, is down while its pod
    moves. A pod that cannot run elsewhere, such as one with a local PV, stays Pending. Check that
    first with tsunagu what-if drain.
  ja: レプリカが 1 つのワークロードや、クォーラムに全レプリカが必要なワークロードは、Pod の移動中に停止します。local PV を使う Pod など、ほかのノードで実行できない Pod は Pending のままになります。先に tsunagu what-if drain で確認してください。
sources:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
examples:
  - >-
    error when evicting pods/"db-0" -n "shop" (will retry after 5s): Cannot evict pod as it would
    violate the pod's disruption budget.
near_misses:
  - >-
    cannot delete Pods with local storage (use --delete-emptydir-data to override): shop/db-0
