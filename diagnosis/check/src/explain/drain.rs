//! Explains what goes wrong when a node is drained.

use super::{Explainer, describe};
use crate::problem::{BudgetCause, PodRef, Pvc};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::names::Name;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

impl Explainer<'_, '_> {
    /// Explains why a pod cannot be rescheduled after `node` is drained, and returns the summary.
    ///
    /// If `is_local` is set, the volume of `claim` exists only on that node. Otherwise, the pod
    /// cannot run on any other node from which the volume is accessible.
    pub(super) fn stranded(
        &mut self,
        pod: &PodRef<'_>,
        claim: &Pvc,
        node: &Name,
        is_local: bool,
    ) -> Text {
        let name = &claim.spec.name;
        let topology = claim.topology.join(", ");
        if is_local {
            let label = localized!(
                "ボリュームは 1 台のノードにあります",
                "the volume is on a single node"
            );
            match self.volume_of(claim) {
                Some(volume) => self.point_at(volume, &"spec.nodeAffinity".into(), &label),
                None => self.point_at_claim(claim, "storageClassName", &label),
            }
        } else {
            let constraints = [
                "affinity.podAntiAffinity",
                "topologySpreadConstraints",
                "affinity",
            ];
            let mut fields = constraints
                .into_iter()
                .map(|field| FieldPath::from("spec.template.spec").join(field));
            if let Some(field) = fields.find(|field| pod.owner.has(field)) {
                self.point_at(
                    pod.owner,
                    &field,
                    &localized!(
                        "{topology} のほかのノードを除外します",
                        "rules out the other nodes in {topology}"
                    ),
                );
            }
            self.note = Some(localized!(
                "各ゾーンに予備のノードがあれば起こりません。レプリカをゾーンに分散させると、必要なノードが減ります。",
                "This does not happen if each zone has a spare node. Fewer nodes are needed if the replicas are spread across zones."
            ));
            self.add_parameters_caveat(claim);
        }
        let replacement = &pod.name;
        let workload = describe(pod.owner);
        let (ending, will_or_can) = self.modality();
        self.steps.extend([
            localized!(
                "PVC {name} のボリュームには {topology} からしかアクセスできません。",
                "The volume of PVC {name} is accessible only from {topology}."
            ),
            localized!(
                "{node} をドレインすると、Pod は退避されます。",
                "A drain of {node} evicts the pod."
            ),
            localized!(
                "代わりの Pod {replacement} は、{node} を uncordon するまで Pending のままです。",
                "Its replacement, {replacement}, stays Pending until {node} is uncordoned."
            ),
        ]);
        if is_local {
            return localized!(
                "{workload} は PVC {name} がローカルボリュームのため、ドレイン中は停止します",
                "{workload} cannot move during a drain, because PVC {name} is a local volume"
            );
        }
        localized!(
            "{workload} の Pod は PVC {name} のため、ドレイン後の再スケジュールに失敗{ending}",
            "PVC {name} {will_or_can} prevent a pod of {workload} from being rescheduled after a drain"
        )
    }

    /// Explains why a PodDisruptionBudget blocks the eviction of a pod during a drain, and returns
    /// the summary.
    pub(super) fn budget(
        &mut self,
        pod: &PodRef<'_>,
        budget: &Manifest,
        cause: &BudgetCause<'_>,
    ) -> Text {
        let name = budget.name();
        let workload = describe(pod.owner);
        let pod_name = &pod.name;
        let node = pod.node.as_ref().map_or("", Name::as_str);
        let limit = ["spec.minAvailable", "spec.maxUnavailable"]
            .map(FieldPath::from)
            .into_iter()
            .find(|field| budget.has(field));
        let limit = limit.unwrap_or("spec".into());
        self.steps.push(localized!(
            "{node} のドレインが Pod {pod_name} を退避しようとします。",
            "A drain of {node} tries to evict Pod {pod_name}."
        ));
        let reason = match cause {
            BudgetCause::NoHeadroom { healthy, desired } => {
                self.point_at(
                    budget,
                    &limit,
                    &localized!("退避を 1 つも許可しません", "allows no eviction"),
                );
                match desired {
                    Some(desired) => localized!(
                        "正常な Pod が {desired} 個必要で、全部で {healthy} 個のため、退避できる Pod がありません。",
                        "The budget requires {desired} of {healthy} pods to be healthy, so it allows 0 disruptions."
                    ),
                    None => localized!(
                        "必要な Pod 数を計算できないため、退避は許可されません。",
                        "The controller cannot compute the required number of pods, so it allows no eviction."
                    ),
                }
            }
            BudgetCause::Overlap(other) => {
                for budget in [budget, other] {
                    self.point_at(
                        budget,
                        &"spec.selector".into(),
                        &localized!(
                            "{workload} の Pod を選択します",
                            "selects the pods of {workload}"
                        ),
                    );
                }
                localized!(
                    "Eviction API は、複数の PodDisruptionBudget に該当する Pod を拒否します。",
                    "The Eviction API rejects a pod that has more than one PodDisruptionBudget."
                )
            }
            BudgetCause::ReplacementHasAffinity => {
                self.point_at(
                    budget,
                    &limit,
                    &localized!("代わりの Pod を待ちます", "waits for a replacement"),
                );
                localized!(
                    "先に退避された Pod の代わりは、Pod アフィニティのため {node} でしか実行できず、Pending のままです。",
                    "The replacement of the pod that was evicted first stays Pending, because its pod affinity allows only {node}."
                )
            }
        };
        self.steps.extend([
            reason,
            localized!(
                "ドレインは完了せず、ノードのアップグレードも進みません。",
                "The drain never completes, which also blocks node upgrades."
            ),
        ]);
        if self.release.autoscaler(pod.owner).is_some() {
            self.note = Some(localized!(
                "HorizontalPodAutoscaler が minReplicas のときの結果です。",
                "This assumes that the HorizontalPodAutoscaler is at minReplicas."
            ));
        }
        let (ending, will_or_can) = self.modality();
        localized!(
            "PodDisruptionBudget {name} は {workload} の Pod が動作するノードのドレインをブロック{ending}",
            "PodDisruptionBudget {name} {will_or_can} block the drain of a node that runs a pod of {workload}"
        )
    }
}
