//! Plans for a pod that waits for a volume that another pod uses.

use super::name_suffix;
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, Manifest, PodEdit, WorkloadRef};
use crate::fix::{Context, Plan, script};
use crate::hypothesis::Question;
use crate::text::localized;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::shell::cluster_options;
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Command, HOSTNAME, Label, PodId, PodPhase, Rule, VolumeId};
use tsunagu_parser::observed::{Kind, Pod, Volume};
use tsunagu_parser::unnamed::is_unnamed;

impl Context<'_> {
    /// Proposes fixes for a pod that holds the volume that another pod is waiting for.
    pub(super) fn propose_for_holder(&self, id: PodId, plans: &mut Vec<Plan>) {
        if self.propose_for_stuck_unmount(id, plans) {
            return;
        }
        if let Some(waiting) = self.waiting_pod()
            && let Some(state) = self.outcome.world.pod(waiting)
            && let Some(pod) = self.representative_pod(waiting)
            && let Some(holder) = self.representative_pod(id)
        {
            // Pods that reach one disk through different PVs are not meant to share it.
            let mut volumes = state.volumes.iter().flatten();
            let has_alias = volumes.any(|id| {
                let volume = self.cluster().volumes.at(id.index());
                volume.is_some_and(|it| self.index.aliases(&it.meta.name).any(Volume::is_bound))
            });
            if state.node_id().is_some() && !self.share_workload(pod, holder) && !has_alias {
                plans.extend(self.colocate(waiting, id));
            }
            plans.extend(self.release_held_volume(waiting, id));
        }
    }

    /// Returns the advice to wait, if the pod that holds the volume may run to completion. This is
    /// not a plan, because the outcome assumes that the pod keeps running.
    pub(in crate::fix) fn wait_for_job(&self) -> Option<Text> {
        let holder = self.pod(self.outcome.chain.iter().find_map(volume_holder)?)?;
        let name = holder.name();
        let keeps_running = (Question::PodFinishes(name.into()), false);
        if !self.outcome.hypothesis.assumptions.contains(&keeps_running) {
            return None;
        }
        match holder.controller() {
            Some((Kind::Job, job)) => Some(localized!(
                "Job {job} が終了するのを待ちます。{name} はこの Job の Pod で、完了するとボリュームを解放します。",
                "Wait for Job {job} to finish. Pod {name} belongs to that Job, and releases the volume when it completes."
            )),
            _ => Some(localized!(
                "名前から推測されるとおり {name} が Job の Pod であれば、Job が終了するのを待ちます。Pod が完了すると、ボリュームは解放されます。",
                "If Pod {name} belongs to a Job, as its name suggests, wait for the Job to finish. The pod releases the volume when it completes."
            )),
        }
    }

    /// Returns whether two pods are known to belong to the same workload, or to have the same
    /// owner.
    fn share_workload(&self, a: &Pod, b: &Pod) -> bool {
        if let (Some(a), Some(b)) = (self.workload(a), self.workload(b)) {
            return a.object == b.object;
        }
        let owner = self.input_owner(a).flatten();
        owner.is_some() && owner == self.input_owner(b).flatten()
    }

    /// Makes the pod `id` release the volume that the pod `waiting` needs.
    fn release_held_volume(&self, waiting: PodId, id: PodId) -> Option<Plan> {
        let holder = self.representative_pod(id)?;
        let is_same_workload = self.share_workload(self.representative_pod(waiting)?, holder);
        let plan = match (holder.controller(), self.workload(holder)) {
            (Some((Kind::DaemonSet, set)), _) => Plan::new(
                localized!(
                    "この PVC を DaemonSet {set} から削除します。すべてのノードで共有するボリュームには ReadWriteMany が必要です。",
                    "Remove this PVC from DaemonSet {set}. A volume that is shared by all nodes must be ReadWriteMany."
                ),
                [Action::manual(Command::Scale(self.workload_id(id)?, 0))],
            ),
            (_, Some(workload)) if is_same_workload => self.stop_sharing(workload, waiting, id)?,
            (_, Some(workload)) => {
                let name = workload.object.name_from(&self.subject().namespace);
                let name = format_object(workload.object.kind, &name);
                let description = localized!(
                    "{name} を 0 にスケールして、ボリュームを解放します。",
                    "Scale {name} to zero so that it releases the volume."
                );
                Plan::new(description, [Action::Scale(workload, 0)])
            }
            (_, None) => self.delete_holder(holder),
        };
        Some(plan)
    }

    /// Deletes the pod that holds the volume. If it has no controller, its manifest is saved first.
    fn delete_holder(&self, holder: &Pod) -> Plan {
        let object = ObjectRef::from_object(holder);
        let name = holder.name();
        let suffix = name_suffix(name);
        let description = localized!(
            "ボリュームを使用している Pod{suffix} を削除します。",
            "Delete the pod that holds the volume{suffix}."
        );
        let mut plan = Plan::new(description, [Action::DeletePod(object.clone())]);
        if holder.controller().is_none() {
            let file = script::file(&object);
            plan.prepend([Action::Save(Manifest::Pod(object, PodEdit::Reschedule))]);
            if !is_unnamed(name) {
                let options = cluster_options(self.input);
                plan.notes.push(localized!(
                    "{name} を元に戻すには、ほかの Pod がボリュームを使い終わってから、kubectl create -f {file}{options} を実行します。",
                    "To restore the deleted pod, wait until no other pod needs the volume, and then run \"kubectl create -f {file}{options}\"."
                ));
            }
        }
        let may_have_owner = self.input_owner(holder) != Some(None);
        if may_have_owner {
            plan.warn(localized!(
                "削除した Pod をコントローラーが再作成すると、その Pod が先にボリュームを再び使用することがあります。",
                "If a controller recreates the deleted pod, the new pod may acquire the volume before the waiting pod does."
            ));
        }
        plan
    }

    /// Handles two pods of one workload that compete for a volume.
    fn stop_sharing(&self, workload: WorkloadRef, waiting: PodId, holder: PodId) -> Option<Plan> {
        let owner = |id| self.outcome.world.pod(id)?.owner;
        let kind = workload.object.kind;
        let name = format_object(workload.object.kind, &workload.object.name);
        if kind == Kind::Deployment && owner(waiting)?.revision != owner(holder)?.revision {
            return Some(use_recreate_strategy(workload));
        }
        let manifest = workload.object.find(self.input.workloads(kind));
        if manifest.is_some_and(|manifest| manifest.meta.has_manifest && manifest.replicas <= 1) {
            return None;
        }
        let mut plan = Plan::new(
            localized!(
                "{name} のレプリカを 1 つにします。このボリュームはレプリカ間で共有できません。",
                "Scale {name} to one replica, because its replicas cannot share this volume."
            ),
            [Action::Scale(workload, 1)],
        );
        plan.notes.push(localized!(
            "複数のレプリカが必要な場合は、ReadWriteMany のストレージか StatefulSet の volumeClaimTemplates を使用してください。",
            "To run more than one replica, use ReadWriteMany storage or a StatefulSet with volumeClaimTemplates."
        ));
        // The simulation may represent the two replicas as separate workloads. To leave only one
        // replica in that case, also scale the blocked pod's simulated workload to zero.
        if owner(waiting)?.workload != owner(holder)?.workload {
            plan.prepend([Action::manual(Command::Scale(owner(waiting)?.workload, 0))]);
        }
        Some(plan)
    }

    /// Moves the waiting pod to the node of the pod that holds the volume.
    pub(super) fn colocate(&self, waiting: PodId, holder: PodId) -> Option<Plan> {
        let world = &self.outcome.world;
        let id = world.pod(holder)?.node_id().filter(|id| {
            world
                .pod(waiting)
                .is_some_and(|pod| pod.node_id() != Some(*id))
        })?;
        let host = Label::find(&world.node(id)?.labels, HOSTNAME)?;
        let edit = PodEdit::Selector {
            remove: self.conflicting_keys(waiting, id)?,
            host: Some(host.into()),
        };
        let (Text { ja, en }, mut actions) = self.edit_pod(waiting, edit)?;
        let node = self.outcome.node(id).meta.name;
        let other = self.outcome.pod_name(holder);
        // Omit the commands if the input does not show the node's labels, because the hostname
        // label can differ from the name of the node.
        let observed_node = self.input.nodes.get("", &node);
        if observed_node.is_none_or(|node| node.labels.is_empty()) {
            actions = actions.into_iter().map(Action::without_command).collect();
        }
        let node_suffix = name_suffix(&node);
        let mut plan = Plan::new(
            localized!(
                "{ja}、{other} と同じノード{node_suffix}で実行します。同じノードの Pod は ReadWriteOnce のボリュームを共有できます。",
                "{en} so that the pod runs on the same node as Pod {other}{node_suffix}. Pods on the same node can share a ReadWriteOnce volume."
            ),
            actions,
        );
        let risk = localized!(
            "2 つの Pod が同じファイルに書き込むと、データが壊れるおそれがあります。",
            "If the two pods write to the same files, they can corrupt the data."
        );
        plan.warn_about(RiskKind::Corruption, [risk]);
        Some(plan)
    }

    /// Returns the running pods that mount one of the pod's single-node volumes.
    pub(super) fn holders(&self, blocker: &Blocker) -> impl Iterator<Item = PodId> {
        let world = &self.outcome.world;
        let mut volumes = self.outcome.volumes(blocker);
        volumes.retain(|volume| !volume.spec.access_modes.is_multi_attach_allowed());
        let is_held = move |id: &VolumeId| {
            let own = world.volume(*id);
            own.is_some_and(|own| volumes.iter().any(|it| it.spec.name == own.spec.name))
        };
        let pods = world.pods().filter(move |(_, pod)| {
            pod.phase == PodPhase::Running
                && !pod.removed
                && pod.volumes.iter().flatten().any(&is_held)
        });
        pods.map(|(id, _)| id)
    }

    /// Returns one of the [`Context::holders`] that belongs to another workload.
    pub(super) fn foreign_holder(&self, blocker: &Blocker) -> Option<PodId> {
        let own = self.workload_id(blocker.refs.pod?);
        self.holders(blocker)
            .find(|id| own.is_none() || self.workload_id(*id) != own)
    }
}

/// Returns the pod that holds the volume, if that is what `blocker` reports.
pub(super) fn volume_holder(blocker: &Blocker) -> Option<PodId> {
    match blocker.rule {
        Rule::StillDesired => blocker.refs.pod,
        Rule::ReadWriteOncePodInUse => blocker.refs.other_pod,
        _ => None,
    }
}

pub(super) fn use_recreate_strategy(deployment: WorkloadRef) -> Plan {
    let name = &deployment.object.name;
    let description = localized!(
        "Deployment {name} の更新戦略を Recreate にします。以後は更新のたびにダウンタイムが発生します。",
        "Change the strategy of Deployment {name} to Recreate. Every rollout then causes downtime."
    );
    Plan::new(description, [Action::UseRecreateStrategy(deployment)])
}
