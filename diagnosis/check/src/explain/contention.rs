//! Explains the pods that compete for a volume.

use super::{Explainer, describe, file_share_note};
use crate::helm;
use crate::problem::Contention;
use crate::report::Step;
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::unapplied::FieldPath;

impl Explainer<'_, '_> {
    fn add_holder_step(&mut self, Contention { holder, claim, .. }: &Contention<'_>) {
        let (pod, claim) = (&holder.name, &claim.spec.name);
        self.steps.push(match &holder.node {
            Some(node) => localized!(
                "Pod {pod} が {node} で PVC {claim} を使用しています。",
                "Pod {pod} uses PVC {claim} on {node}."
            ),
            None => localized!(
                "Pod {pod} が PVC {claim} を使用しています。",
                "Pod {pod} uses PVC {claim}."
            ),
        });
    }

    fn add_waiter_step(&mut self, Contention { waiter, claim, .. }: &Contention<'_>) {
        let pod = &waiter.name;
        self.steps.push(match &waiter.node {
            _ if claim.is_single_pod() => localized!(
                "PVC は ReadWriteOncePod なので、Pod {pod} は起動できません。",
                "Pod {pod} cannot start, because the PVC is ReadWriteOncePod."
            ),
            Some(node) => localized!(
                "Pod {pod} は {node} にスケジュールされますが、ボリュームをアタッチできません（Multi-Attach error）。",
                "Pod {pod} is scheduled on {node}, where the volume cannot be attached (Multi-Attach error)."
            ),
            None => localized!(
                "Pod {pod} は古い Pod と同じノードでは実行できず、ほかのノードからはボリュームにアクセスできません。",
                "Pod {pod} cannot be scheduled on the same node as the old pod, and no other node can access the volume."
            ),
        });
    }

    pub(super) fn rolling_update(&mut self, contention: &Contention<'_>) -> Text {
        let workload = self.failure.object;
        let strategy = FieldPath::from("spec.strategy");
        let field = ["rollingUpdate.maxUnavailable", "type"]
            .map(|key| strategy.join(key))
            .into_iter()
            .find(|field| workload.has(field));
        match field {
            Some(field) => self.point_at(
                workload,
                &field,
                &localized!(
                    "古い Pod を残したまま新しい Pod を起動します",
                    "starts the new pod while the old one is running"
                ),
            ),
            None => self.point_at(
                workload,
                &strategy,
                &localized!(
                    "strategy の指定がないため RollingUpdate になります",
                    "no strategy type is set, so it is RollingUpdate"
                ),
            ),
        }
        self.point_at_access_mode(&contention.claim);

        let (old, new) = (&contention.holder.name, &contention.waiter.name);
        self.add_holder_step(contention);
        self.steps.push(localized!(
            "Pod テンプレートが変更され、Pod {new} が作成されます。",
            "The pod template changes, and the rolling update creates Pod {new}."
        ));
        self.add_waiter_step(contention);
        self.steps.push(localized!(
            "{new} が Ready になるまで {old} は停止されないため、更新は完了しません。",
            "{old} is not stopped until {new} is Ready, so the update never finishes."
        ));

        let workload = describe(workload);
        let claim = &contention.claim.spec.name;
        let (ending, will_or_can) = self.modality();
        localized!(
            "{workload} のローリングアップデートは PVC {claim} でデッドロック{ending}",
            "A rolling update of {workload} {will_or_can} deadlock on PVC {claim}"
        )
    }

    pub(super) fn shared_volume(&mut self, contention: &Contention<'_>) -> Text {
        let Contention {
            waiter,
            holder,
            claim,
            ..
        } = contention;
        let name = &claim.spec.name;
        let workload = describe(waiter.owner);
        let other = describe(holder.owner);
        let is_same_workload = std::ptr::eq(waiter.owner, holder.owner);
        let replicas = FieldPath::from("spec.replicas");
        let every_replica = localized!(
            "すべての Pod が PVC {name} をマウントします",
            "every pod mounts PVC {name}"
        );
        let autoscaler = self.release.autoscaler(waiter.owner);
        match autoscaler.filter(|_| is_same_workload) {
            Some((autoscaler, _)) if self.failure.step == Step::Scale => {
                self.point_at(autoscaler, &"spec.maxReplicas".into(), &every_replica)
            }
            Some((autoscaler, spec)) if spec.min_replicas > 1 => {
                self.point_at(autoscaler, &"spec.minReplicas".into(), &every_replica)
            }
            _ if is_same_workload && waiter.owner.has(&replicas) => {
                self.point_at(waiter.owner, &replicas, &every_replica)
            }
            _ if is_same_workload => self.point_at_mount(waiter.owner, name, &every_replica),
            _ => {
                self.point_at_mount(
                    waiter.owner,
                    name,
                    &localized!("この PVC を待ちます", "waits for this PVC"),
                );
                self.point_at_mount(
                    holder.owner,
                    name,
                    &localized!("{other} もマウントしています", "{other} mounts it too"),
                );
            }
        }
        self.point_at_access_mode(claim);

        self.add_holder_step(contention);
        self.steps.extend(match self.failure.step {
            Step::Install => None,
            Step::Rollout => Some(localized!(
                "更新によって {workload} の Pod が作り直されます。",
                "An update recreates a pod of {workload}."
            )),
            Step::Scale => Some(localized!(
                "HorizontalPodAutoscaler が Pod を追加します。",
                "The HorizontalPodAutoscaler adds pods."
            )),
            Step::Drain => Some(localized!(
                "ドレインによって {workload} の Pod が作り直されます。",
                "A drain evicts a pod of {workload}, and the pod is recreated."
            )),
            Step::Upgrade => Some(localized!(
                "アップグレードによって {workload} の Pod が作成されます。",
                "An upgrade creates a pod of {workload}."
            )),
        });
        self.add_waiter_step(contention);
        if helm::is_hook(waiter.owner) {
            self.steps.push(localized!(
                "Helm はタイムアウトするまでこのフックを待ちます。",
                "Helm waits for this hook until it times out."
            ));
        }
        if !claim.is_single_pod() {
            self.note = Some(file_share_note());
        }
        let (ending, will_or_can) = self.modality();
        if is_same_workload {
            localized!(
                "{workload} の Pod が PVC {name} で競合し、起動に失敗{ending}",
                "Pods of {workload} {will_or_can} get stuck competing for PVC {name}"
            )
        } else {
            localized!(
                "{workload} は {other} が使用中の PVC {name} を待ち、起動に失敗{ending}",
                "{workload} {will_or_can} get stuck waiting for PVC {name}, which {other} uses"
            )
        }
    }
}
