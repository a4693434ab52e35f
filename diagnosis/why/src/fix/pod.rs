//! Proposes fixes for a pod that is on an unreachable node, waits for a volume that another pod
//! uses, or cannot be scheduled.
//!
//! The `propose_*` methods append their fixes to `plans`.

use super::simulation::satisfying_label;
use super::{Context, Intent, Plan, script};
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, Manifest, PodEdit, WorkloadRef};
use crate::diagnostic::plan::PlannedStep;
use crate::hypothesis::Question;
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_convert::shell::cluster_options;
use tsunagu_convert::text::format_object;
use tsunagu_convert::{ObjectRef, is_same_topology, is_zone_key, name};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::observed::Node;
use tsunagu_model::cluster::{
    Blocker, Command, Goal, HOSTNAME, Label, NodeSpec, Operation, Operator, PodId, PodPhase,
    Requirement, Rule, Taint, VolumeId, VolumeSpec,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::message::{FilterReason, reasons};
use tsunagu_parser::observed::{Kind, Pod, Volume};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed, observed_name};

/// The maximum number of unavailable nodes for which a plan is proposed.
const MAX_NODES: usize = 4;

/// The settings of a pod that can rule out a node. Each entry is a term in the scheduler's reason,
/// followed by the name of the setting in Japanese and English.
const POD_REQUIREMENTS: [(&str, &str, &str); 8] = [
    ("Insufficient", "リソース要求", "resource requests"),
    ("taint", "toleration", "tolerations"),
    ("selector", "nodeSelector", "nodeSelector"),
    ("node affinity", "ノードアフィニティ", "node affinity"),
    ("pod affinity", "Pod アフィニティ", "pod affinity"),
    (
        "anti-affinity",
        "Pod アンチアフィニティ",
        "pod anti-affinity",
    ),
    (
        "topology spread",
        "トポロジー分散制約",
        "topology spread constraints",
    ),
    ("free ports", "hostPort", "host ports"),
];

/// The requirements that the labels of a new node satisfy.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NodeFit {
    /// The node affinity of the pod's volumes.
    VolumesOnly,
    /// The node affinity of the volumes, and the pod's own node selector and node affinity.
    VolumesAndPod,
    /// Like `VolumesAndPod`, but the node stands in for the one that the pod selects by hostname.
    SelectedHost,
}

impl Context<'_> {
    /// Proposes fixes if `blocker` involves a pod's node, its scheduling or another pod.
    pub(super) fn propose_for_pod(&self, blocker: &Blocker, plans: &mut Vec<Plan>) {
        if let Some(node) = self.outcome.unavailable_node(blocker) {
            self.propose_for_unavailable_node(node, blocker, plans);
            return;
        }
        // A rollback does not fix a failing volume operation, which affects every revision.
        let template_matters = matches!(
            blocker.refs.operation,
            None | Some(Operation::Schedule(_) | Operation::Start(_))
        );
        let never_resolves = self.outcome.within.is_none();
        if template_matters && never_resolves {
            plans.extend(self.roll_back());
        }

        match blocker.rule {
            _ if let Some(holder) = volume_holder(blocker) => {
                self.propose_for_holder(holder, plans);
            }
            Rule::QuotaExceeded => plans.extend(self.raise_quotas()),
            Rule::MountNodeAffinityMismatch if let Some(pod) = blocker.refs.pod => {
                plans.extend(self.remove_node_name(pod));
            }
            Rule::MaxVolumeCount => {
                self.restore_nodes(blocker, plans);
                plans.extend(self.make_room_for_volume(blocker));
            }
            Rule::NodeUnavailable
            | Rule::NodeAffinityMismatch
            | Rule::PodAntiAffinity
            | Rule::PodAffinity
            | Rule::TopologySpread
            | Rule::HostPortConflict
            | Rule::InsufficientResources
            | Rule::VolumeNodeAffinityConflict
            | Rule::VolumeZoneConflict => self.propose_for_unschedulable(blocker, plans),
            _ => {}
        }
    }

    /// Returns the blocked pod: the one being diagnosed, or its replacement.
    fn waiting_pod(&self) -> Option<PodId> {
        if !matches!(self.outcome.goal, Goal::Pod(_)) {
            return None;
        }
        self.outcome
            .chain
            .iter()
            .find_map(|blocker| blocker.refs.pod)
    }

    /// Returns the observed pod that corresponds to a simulated pod. For a pod that was created
    /// during the simulation, returns another replica of the same workload.
    fn representative_pod(&self, id: PodId) -> Option<&Pod> {
        self.pod(id).or_else(|| Some(self.replicas(id).next()?.1))
    }

    /// Returns the labels in a pod's `nodeSelector` that the simulation leaves out, because the
    /// input does not show the nodes' labels. A simulated fix is not checked against them.
    fn unsimulated_selector(&self, id: PodId) -> Vec<Label> {
        let Some(simulated) = self.representative_pod(id) else {
            return Vec::new();
        };
        let name = observed_name(simulated.name());
        let observed = self.input.pods.get(&simulated.meta.namespace, name);
        observed
            .into_iter()
            .flat_map(|pod| &pod.selector)
            .map(|label| &label.value)
            .filter(|label| !simulated.selector.iter().any(|kept| kept.value == **label))
            .map(|(key, value)| Label::new(key, value))
            .collect()
    }

    /// Returns a pod's `nodeSelector`, including the labels that the simulation leaves out.
    fn full_selector(&self, id: PodId) -> Vec<Label> {
        let mut labels = self.unsimulated_selector(id);
        if let Some(pod) = self.outcome.world.pod(id) {
            labels.extend(pod.spec.node_selector.iter().cloned());
        }
        labels
    }

    /// Returns the steps that apply `edit` to the template of a pod's owner, or that recreate the
    /// pod if it has no owner. Also returns the start of a sentence that describes them.
    fn edit_pod(&self, id: PodId, edit: PodEdit) -> Option<(Text, Vec<Action>)> {
        let pod = self.representative_pod(id)?;
        let object = ObjectRef::from_object(pod);
        let name = pod.name();
        if self.outcome.world.pod(id)?.owner.is_none() {
            let manifest = Manifest::Pod(object.clone(), edit);
            let actions = [
                Action::Save(manifest.clone()),
                Action::DeletePod(object),
                Action::Create(manifest),
            ];
            return Some(match self.input_owner(pod) {
                // The input shows that the pod has no owner.
                Some(None) => (
                    localized!("{name} を再作成して", "Recreate Pod {name}"),
                    actions.into(),
                ),
                _ => (
                    localized!(
                        "{name} を再作成して(コントローラーがあればそのテンプレートを変更して)",
                        "Recreate Pod {name} (or change its controller's pod template)"
                    ),
                    actions.map(Action::without_command).into(),
                ),
            });
        }
        let Some(workload) = self.workload(pod) else {
            let owner = WorkloadRef {
                object: object.clone(),
                pod: object.clone(),
            };
            let target = match pod.controller() {
                Some((Kind::Job, job)) => localized!(
                    "Job {job} (Pod テンプレートは変更不可) を再作成して",
                    "Recreate Job {job} (its pod template is immutable)"
                ),
                _ => localized!(
                    "{name} のコントローラーの Pod テンプレートを変更して",
                    "Change the pod template in the controller that manages Pod {name}"
                ),
            };
            return Some((
                target,
                [Action::EditTemplate(owner, edit), Action::DeletePod(object)]
                    .map(Action::without_command)
                    .into(),
            ));
        };
        let owner = format_object(workload.object.kind, &workload.object.name);
        let actions = self.roll_out(id, Action::EditTemplate(workload, edit));
        Some((
            localized!(
                "{owner} の Pod テンプレートを変更して",
                "Change the pod template of {owner}"
            ),
            actions,
        ))
    }

    /// Returns the steps that roll out a template change. A StatefulSet does not replace a pod that
    /// has never become Ready, so its Pending pods are deleted explicitly.
    fn roll_out(&self, id: PodId, change: Action) -> Vec<Action> {
        let world = &self.outcome.world;
        let stateful = change
            .rollout_target()
            .is_some_and(|workload| workload.kind == Kind::StatefulSet);
        let is_stuck = |pod: &ObjectRef| {
            stateful
                && pod
                    .find_pod(world)
                    .and_then(|id| world.pod(id))
                    .is_some_and(|pod| pod.phase == PodPhase::Pending)
        };
        let pods = self
            .replicas(id)
            .map(|(_, pod)| ObjectRef::from_object(pod))
            .filter(is_stuck);
        [change]
            .into_iter()
            .chain(pods.map(Action::DeletePod))
            .collect()
    }

    /// Removes `nodeName` from a pod, so that it goes through the scheduler.
    pub(super) fn remove_node_name(&self, id: PodId) -> Option<Plan> {
        let (Text { ja, en }, actions) = self.edit_pod(id, PodEdit::Reschedule)?;
        Some(Plan::new(
            localized!(
                "{ja}、spec.nodeName を削除します。ノードの指定には nodeSelector を使います。",
                "{en} to remove spec.nodeName. To choose a node, use a nodeSelector."
            ),
            actions,
        ))
    }

    /// Recreates the diagnosed pod after it has been deleted, if it has no controller.
    pub(super) fn recreate_after_deletion(&self) -> Option<Plan> {
        let Goal::Pod(id) = self.outcome.goal else {
            return None;
        };
        if self.outcome.world.pod(id)?.owner.is_some() {
            return None;
        }
        let pod = self.pod(id)?;
        let manifest = Manifest::Pod(ObjectRef::from_object(pod), PodEdit::Reschedule);
        let name = pod.name();
        Some(Plan::new(
            localized!(
                "{name} にはコントローラーがないため、削除されたら再作成します。",
                "Recreate Pod {name} after it has been deleted, because it has no controller to do so."
            ),
            [Action::Create(manifest).without_command()],
        ))
    }

    /// Rolls a workload back to the revision that still has a Ready pod, which is not
    /// necessarily the previous revision.
    fn roll_back(&self) -> Option<Plan> {
        let world = &self.outcome.world;
        let waiting = self.waiting_pod()?;
        let current = world.workload(self.workload_id(waiting)?)?.revision;
        let (_, working) = self.replicas(waiting).find(|(id, _)| {
            world.pod(*id).is_some_and(|pod| {
                pod.ready && pod.owner.is_some_and(|owner| owner.revision != current)
            })
        })?;
        let workload = self.workload(working)?;
        let kind = workload.object.kind;
        let pod = working.name();
        let name = format_object(kind, &workload.object.name);
        let revision_name = if kind == Kind::StatefulSet {
            working.revision_hash()?
        } else {
            working.controller()?.1
        };
        let mut plan = Plan::new(
            localized!(
                "{name} を、実行中の {pod} のリビジョンにロールバックします。それ以降のテンプレートの変更は取り消されます。",
                "Roll back {name} to the revision that Pod {pod} is running. The rollback reverts all later template changes."
            ),
            self.roll_out(
                waiting,
                Action::RollBack {
                    workload,
                    revision_name: revision_name.into(),
                },
            ),
        );
        let mut holders = self.outcome.chain.iter().filter_map(volume_holder);
        let is_deadlock = holders.any(|holder| self.replicas(waiting).any(|(id, _)| id == holder));
        plan.is_temporary = kind == Kind::Deployment && is_deadlock;
        if plan.is_temporary {
            plan.notes.push(localized!(
                "更新戦略を Recreate にしない限り、次のロールアウトも同じように止まることがあります。",
                "The next rollout can get stuck in the same way unless you change the strategy to Recreate."
            ));
        }
        Some(plan)
    }

    /// Returns the two plans that let the pods on an unreachable node terminate: restarting the
    /// node, and adding the out-of-service taint.
    pub(super) fn recover_node(&self, node: &str) -> [Plan; 2] {
        let description = localized!(
            "{node} の Pod を退避させ、ボリュームを解放します。ノードが復旧したら、この taint を削除します。",
            "Taint {node} to evict its pods and release their volumes. Remove the taint when it recovers."
        );
        let mut taint = Plan::new(description, [Action::TaintOutOfService(node.into())]);
        taint.notes.push(localized!(
            "out-of-service taint には Kubernetes v1.26 以降が必要です。",
            "The out-of-service taint needs Kubernetes v1.26 or later."
        ));
        [restart_node(node), taint]
    }

    /// Returns a manual step that raises the ResourceQuotas of the affected namespace.
    pub(super) fn raise_quotas(&self) -> Option<Plan> {
        let cluster = self.cluster();
        let first = cluster
            .pods
            .iter()
            .map(|pod| &pod.meta)
            .chain(cluster.claims.iter().map(|claim| &claim.meta))
            .next()?;
        let quotas = self.input.quotas.in_namespace(&first.namespace);
        let names: Vec<&str> = quotas.map(|quota| quota.meta.name.as_str()).collect();
        // The new limits are up to the user, so the simulation removes the quotas instead.
        let remove_quota = |quota: &&str| {
            Some(Action::manual(Command::DeleteQuota(
                name(first.namespace_or_default())?,
                name(quota)?,
            )))
        };
        let list = names.join(", ");
        let description = localized!(
            "新しい Pod や PVC を拒否しないよう、ResourceQuota ({list}) を引き上げるか、要求されている requests と limits を設定します。",
            "Raise the ResourceQuota ({list}), or set the requests and limits that it requires, so that new pods and PVCs are admitted."
        );
        (!names.is_empty()).then(|| Plan::new(description, names.iter().filter_map(remove_quota)))
    }

    /// Proposes to restart or fence a node, or to force delete the pod that is stuck on it.
    fn propose_for_unavailable_node(&self, id: NodeId, blocker: &Blocker, plans: &mut Vec<Plan>) {
        let observed_node = self.outcome.node(id);
        let node = &observed_node.meta.name;
        // A node without a status has been deleted.
        if observed_node.status.is_none() {
            plans.extend(self.recreate_after_deletion());
            return;
        }
        plans.extend(self.recover_node(node));
        // Suggest a force deletion only if the problem does not resolve on its own.
        if self.outcome.within.is_none()
            && let Some(pod) = blocker.refs.pod
        {
            plans.extend(self.force_delete_pod(pod, id));
        }
    }

    /// Force deletes a pod that is stuck on an unreachable node.
    fn force_delete_pod(&self, pod_id: PodId, node_id: NodeId) -> Option<Plan> {
        let pod = self.pod(pod_id)?;
        let name = pod.name();
        let node = self.outcome.node(node_id).meta.name;
        let mut description = localized!("{name} を強制削除します。", "Force delete Pod {name}.");
        let world = &self.outcome.world;
        let volumes = world.pod(pod_id)?.volumes.iter().flatten();
        let mut attachments = volumes.flat_map(|volume| world.attachments_of(*volume));
        if attachments.any(|attachment| attachment.node == node_id) {
            // The force detach timer has already started for a deleted pod whose containers have
            // stopped.
            let is_released =
                pod.meta.deletion_requested_at.is_some() && pod.running == Some(false);
            description = description.and(&if is_released {
                localized!(
                    "Pod はすぐに削除されますが、ボリュームのデタッチは早まりません。",
                    "This removes the pod immediately, but does not speed up the detach of its volumes."
                )
            } else {
                localized!(
                    "アタッチされているボリュームは、6 分後に強制デタッチされます。",
                    "Any attached volumes are force-detached 6 minutes later."
                )
            });
        }
        let pod = ObjectRef::from_object(pod);
        Some(Plan::new(
            description,
            [Action::ForceDeletePod { pod, node }],
        ))
    }

    /// Proposes fixes for a pod that holds the volume that another pod is waiting for.
    fn propose_for_holder(&self, id: PodId, plans: &mut Vec<Plan>) {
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
    pub(super) fn wait_for_job(&self) -> Option<Text> {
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

    /// Returns the keys of a pod's `nodeSelector` that rule out a node.
    fn conflicting_keys(&self, pod: PodId, node: NodeId) -> Option<Vec<String>> {
        let labels = &self.outcome.world.node(node)?.labels;
        let template_pod = self.representative_pod(pod)?;
        let owner = self
            .workload(template_pod)
            .and_then(|it| it.object.find(self.input.workloads(it.object.kind)));
        let template = owner.map_or(template_pod, |owner| &owner.template);
        let keys = template
            .selector
            .iter()
            .map(|fact| &fact.value)
            .filter(|(key, value)| Label::find(labels, key) != Some(value))
            .map(|(key, _)| key.clone())
            .collect();
        Some(keys)
    }

    /// Moves the waiting pod to the node of the pod that holds the volume.
    fn colocate(&self, waiting: PodId, holder: PodId) -> Option<Plan> {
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
    fn holders(&self, blocker: &Blocker) -> impl Iterator<Item = PodId> {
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
    fn foreign_holder(&self, blocker: &Blocker) -> Option<PodId> {
        let own = self.workload_id(blocker.refs.pod?);
        self.holders(blocker)
            .find(|id| own.is_none() || self.workload_id(*id) != own)
    }

    /// Removes as few `nodeSelector` keys as possible, so that the pod can run on a node with
    /// access to its volumes.
    fn relax_selector(&self, blocker: &Blocker) -> Option<Plan> {
        let pod = blocker.refs.pod?;
        let options = self
            .outcome
            .accessible_nodes(blocker)
            .into_iter()
            .filter_map(|node| {
                let is_unavailable = !self.outcome.node(node).is_schedulable();
                let keys = self.conflicting_keys(pod, node)?;
                (!keys.is_empty()).then_some((is_unavailable, keys))
            });
        let (_, remove) = options.min_by_key(|(unavailable, keys)| (*unavailable, keys.len()))?;
        // If a pod of another workload has the volume mounted, this pod can use it only on the same
        // node. With ReadWriteOncePod, it cannot use the volume even there.
        let shareable = self.outcome.volumes(blocker).iter().all(|volume| {
            !volume
                .spec
                .access_modes
                .contains(AccessMode::ReadWriteOncePod)
        });
        if shareable && let Some(holder) = self.foreign_holder(blocker) {
            return self.colocate(pod, holder);
        }
        let keys = remove.join(", ");
        let change = localized!(
            "nodeSelector から {keys} を削除します。",
            "remove {keys} from its nodeSelector."
        );
        self.relax(pod, PodEdit::Selector { remove, host: None }, change)
    }

    /// Removes a required node affinity that rules out every node with access to the pod's volumes.
    fn relax_affinity(&self, blocker: &Blocker) -> Option<Plan> {
        let world = &self.outcome.world;
        let pod = blocker.refs.pod?;
        let scheduling = &world.pod(pod)?.spec.scheduling;
        let accessible = self.outcome.accessible_nodes(blocker);
        let mut nodes = accessible.iter().filter_map(|id| world.node(*id));
        if accessible.is_empty()
            || nodes.any(|node| scheduling.matches_node(node.spec.name.as_str(), &node.labels))
        {
            return None;
        }
        let change = localized!(
            "必須の nodeAffinity を削除します。",
            "remove its required nodeAffinity."
        );
        self.relax(pod, PodEdit::RemoveNodeAffinity, change)
    }

    /// Returns the plan that removes a scheduling constraint. `change` completes "Edit the pod to".
    fn relax(&self, pod: PodId, edit: PodEdit, change: Text) -> Option<Plan> {
        let (Text { ja, en }, actions) = self.edit_pod(pod, edit)?;
        let description = localized!("{ja}、", "{en} to").and(&change);
        let mut plan = Plan::new(description, actions);
        plan.warn(localized!(
            "スケジューリングの制約を緩めると、Pod はほかのノードでも実行されます。問題がないことを確認してください。",
            "Relaxing the pod's scheduling constraints lets it run on other nodes. Make sure that this is acceptable."
        ));
        Some(plan)
    }

    /// Relaxes the constraints that relate a pod to other pods. The user has to decide which
    /// constraint to remove.
    fn relax_constraints(&self, pod: PodId) -> Option<Plan> {
        let scheduling = &self.outcome.world.pod(pod)?.spec.scheduling;
        if !scheduling.depends_on_other_pods() {
            return None;
        }
        let (Text { ja, en }, actions) = self.edit_pod(pod, PodEdit::Unconstrain)?;
        let description = localized!(
            "{ja}、Pod アフィニティ、トポロジー分散制約、hostPort の条件を緩めます。",
            "{en} to relax its pod affinity, topology spread constraints or host ports."
        );
        Some(Plan::new(
            description,
            actions.into_iter().map(Action::without_command),
        ))
    }

    /// Returns the manual step that adds a node for the blocked pod.
    fn add_node(&self, blocker: &Blocker, fit: NodeFit) -> Option<Action> {
        let matches_pod = fit != NodeFit::VolumesOnly;
        let volumes = self.outcome.volumes(blocker);
        let volume_requirements = volumes.iter().flat_map(|volume| volume.spec.requirements());
        let pod = &self.outcome.world.pod(blocker.refs.pod?)?.spec;
        // Node selector terms are ORed, so it is enough to satisfy the first.
        let first_term = pod.scheduling.node_affinity.iter().flatten().next();
        let affinity = first_term
            .filter(|_| matches_pod)
            .into_iter()
            .flat_map(|term| &term.expressions);
        let required: Vec<&Requirement> = volume_requirements
            .chain(affinity)
            .filter(|requirement| matches!(requirement.operator, Operator::In | Operator::Exists))
            .collect();
        let mut labels: Vec<Label> = required
            .iter()
            .map(|requirement| common_label(requirement, &required))
            .collect();
        // Only a stand-in for the selected host may reuse the hostname of an existing node.
        let reuses_hostname = fit == NodeFit::SelectedHost;
        labels.extend(
            pod.node_selector
                .iter()
                .filter(|label| matches_pod && (reuses_hostname || *label.key != *HOSTNAME))
                .cloned(),
        );

        // Unless the pod or its volumes require otherwise, the node is in a new topology domain.
        for term in &pod.scheduling.pod_anti_affinity {
            let key = &term.topology_key;
            if **key != *HOSTNAME && Label::find(&labels, key).is_none() {
                labels.push(Label::new(key, Unnamed::SpareNode.name()));
            }
        }

        // Copy the remaining labels from an existing node, so that the new one has the topology
        // keys that spread constraints and affinity rules refer to.
        let peers = self
            .outcome
            .accessible_nodes(blocker)
            .into_iter()
            .filter_map(|id| self.outcome.world.node(id));
        let peer = peers.min_by_key(|node| {
            !pod.scheduling
                .matches_node(node.spec.name.as_str(), &node.labels)
        });
        for label in peer.into_iter().flat_map(|node| &node.labels) {
            if *label.key != *HOSTNAME && Label::find(&labels, &label.key).is_none() {
                labels.push(label.clone());
            }
        }
        let node = Node::ready(name(&Unnamed::SpareNode.numbered(1))?);
        Some(Action::manual(Command::RegisterNode(NodeSpec {
            labels,
            ..node.spec
        })))
    }

    /// Makes room for a pod whose eligible nodes have all reached their volume limit. A node with
    /// room is simulated as a new node.
    fn make_room_for_volume(&self, blocker: &Blocker) -> Option<Plan> {
        let selector = self.full_selector(blocker.refs.pod?);
        let (description, action) = match Label::find(&selector, HOSTNAME) {
            Some(host) => (
                localized!(
                    "ボリュームを使うほかの Pod を別のノードに移して、{host} のアタッチ数を減らします。",
                    "Make room on {host} by moving another pod that uses a volume to a different node."
                ),
                // The new node is only a stand-in, so do not report this step as adding a node.
                self.add_node(blocker, NodeFit::SelectedHost)?
                    .without_command(),
            ),
            None if self.input.lists(Kind::Node) && self.input.nodes.iter().len() == 1 => (
                localized!(
                    "ノードを追加するか、より多くのボリュームをアタッチできるインスタンスタイプを使用します。",
                    "Add a node, or use an instance type that can attach more volumes."
                ),
                self.add_node(blocker, NodeFit::VolumesAndPod)?,
            ),
            None => (
                localized!(
                    "ノードを追加します。ボリュームを使うほかの Pod を上限に達していないノードで実行できる場合は、代わりにその Pod を移して空きを作ることもできます。",
                    "Add a node. Alternatively, if another pod that uses a volume can run on a node that is below its limit, move that pod to make room."
                ),
                self.add_node(blocker, NodeFit::VolumesAndPod)?,
            ),
        };
        Some(Plan::new(description, [action]))
    }

    /// Proposes to restore each unavailable node that can access the pod's volumes. Returns whether
    /// any plan was added.
    fn restore_nodes(&self, blocker: &Blocker, plans: &mut Vec<Plan>) -> bool {
        let count = plans.len();
        let nodes = self.outcome.accessible_nodes(blocker).into_iter();
        plans.extend(
            nodes
                .filter_map(|id| self.restore_node(blocker, id))
                .take(MAX_NODES),
        );
        plans.len() > count
    }

    /// Returns the plan that makes a node schedulable again, or `None` if there is nothing to undo.
    fn restore_node(&self, blocker: &Blocker, id: NodeId) -> Option<Plan> {
        let state = self.outcome.world.node(id)?;
        let node = self.outcome.node(id).meta.name;
        let untaint = || remove_taint(&node, Taint::OUT_OF_SERVICE);
        if !state.is_ready() {
            // A taint that an earlier step of the plan has added stays.
            let observed = self.input.nodes.get("", &node);
            let taint = observed.and_then(|it| it.out_of_service_taint());
            let restart = restart_node(&node);
            return Some(taint.iter().fold(restart, |plan, _| plan.then(untaint())));
        }
        let pod = &self.outcome.world.pod(blocker.refs.pod?)?.spec;
        let taints = state.spec.taints.iter();
        let taints = taints.filter(|taint| !pod.scheduling.tolerates(taint));
        let out_of_service = state.out_of_service.map(|_| untaint());
        let uncordon = state.cordoned.then(|| {
            let description = localized!("{node} を uncordon します。", "Uncordon {node}.");
            Plan::new(description, [Action::Uncordon(node.clone())])
        });
        // A controller's taint is worth questioning only if the pod cannot run anywhere else.
        let removals: Option<Vec<Plan>> = taints
            .map(|taint| match &taint.key {
                key if is_manual_taint(key) => Some(remove_taint(&node, key)),
                key => self
                    .has_local_volume()
                    .then(|| lift_controller_taint(&node, key)),
            })
            .collect();
        let steps = removals?.into_iter().chain(out_of_service).chain(uncordon);
        steps.reduce(Plan::then)
    }

    /// Proposes fixes for a pod for which the scheduler filters out every node.
    fn propose_for_unschedulable(&self, blocker: &Blocker, plans: &mut Vec<Plan>) {
        let Some(pod) = blocker.refs.pod else {
            return;
        };
        let has_unavailable_node = self.restore_nodes(blocker, plans);
        let relaxed = self
            .relax_selector(blocker)
            .or_else(|| self.relax_affinity(blocker));
        let can_relax = relaxed.is_some();
        plans.extend(relaxed);

        // A suitable node does not help while another pod holds the volume.
        let is_active = |id: &PodId| {
            self.outcome
                .world
                .pod(*id)
                .is_some_and(|holder| holder.is_active())
        };
        if let Some(holder) = self.holders(blocker).find(is_active) {
            self.propose_for_holder(holder, plans);
        }
        // If a rollback is possible, a pod of an older revision is still running. That pod may be
        // occupying the only suitable node.
        if !can_relax && !has_unavailable_node && self.roll_back().is_some() {
            let Some(representative) = self.representative_pod(pod) else {
                return;
            };
            let workload = self
                .workload(representative)
                .filter(|workload| workload.object.kind == Kind::Deployment);
            plans.extend(workload.map(use_recreate_strategy));
        }

        let has_affinity = self
            .outcome
            .volumes(blocker)
            .iter()
            .any(|volume| volume.spec.node_affinity.is_some());
        let is_volume_conflict = matches!(
            blocker.rule,
            Rule::VolumeNodeAffinityConflict | Rule::VolumeZoneConflict
        ) || (has_unavailable_node && has_affinity);

        if !is_volume_conflict {
            let Text { ja, en } = self.unmet_requirements(pod);
            let selector = self.unsimulated_selector(pod);
            if let Some(host) = Label::find(&selector, HOSTNAME) {
                let description = localized!(
                    "nodeSelector で指定された {host} が存在し、Pod を実行できるようにするか、Pod の要件({ja})を変更します。",
                    "Make sure that {host}, which the pod's nodeSelector requires, exists and can run the pod, or change the pod's {en}."
                );
                let stand_in = self.add_node(blocker, NodeFit::SelectedHost);
                plans.extend(stand_in.map(|step| Plan::new(description, [step.without_command()])));
            } else {
                let description = localized!(
                    "Pod の要件を満たすノードを追加するか、既存のノードに合うように Pod の要件({ja})を変更します。",
                    "Add a node that meets the pod's requirements, or change the pod's {en} to fit an existing node."
                );
                plans.extend(self.add_matching_node(blocker, description));
            }
            if !can_relax {
                plans.extend(self.relax_constraints(pod));
            }
        } else if !has_unavailable_node {
            self.propose_for_topology_conflict(blocker, can_relax, plans);
        } else if !self.has_local_volume() {
            let description = if self.has_zonal_volume() {
                localized!(
                    "ボリュームと同じゾーンにノードを追加します。",
                    "Add a node in the same zone as the volume."
                )
            } else {
                localized!(
                    "ボリュームがノードローカルではなくゾーン単位の場合は、そのゾーンにノードを追加します。",
                    "If the volume is zonal rather than node-local, add a node in the same zone."
                )
            };
            plans.extend(self.add_matching_node(blocker, description));
        }
    }

    /// Lists the settings of a pod because of which the scheduler has rejected nodes, as in
    /// "resource requests or tolerations".
    fn unmet_requirements(&self, id: PodId) -> Text {
        let reported = self
            .representative_pod(id)
            .and_then(|pod| self.outcome.hypothesis.message(Kind::Pod, pod.name()))
            .map(|(message, _)| reasons(&message.text))
            .unwrap_or_default();
        let is_reported = |term: &str| {
            reported.iter().any(|reason| {
                matches!(reason.kind, FilterReason::Taint | FilterReason::Other)
                    && reason.wording.contains(term)
            })
        };
        let (ja, en): (Vec<_>, Vec<_>) = POD_REQUIREMENTS
            .into_iter()
            .filter(|(term, ..)| is_reported(term))
            .map(|(_, ja, en)| (ja, en))
            .unzip();
        let en = match &en[..] {
            [] => {
                return localized!(
                    "リソース要求やスケジューリングの制約",
                    "resource requests or scheduling constraints"
                );
            }
            [only] => (*only).to_owned(),
            [others @ .., last] => format!("{} or {last}", others.join(", ")),
        };
        let ja = ja.join("、");
        localized!("{ja}", "{en}")
    }

    /// Adds a node that meets the requirements of both the blocked pod and its volumes. Returns
    /// `None` if the pod's `nodeSelector` rules out such a node in a way that is not simulated.
    fn add_matching_node(&self, blocker: &Blocker, description: Text) -> Option<Plan> {
        let pod = blocker.refs.pod?;
        if Label::find(&self.unsimulated_selector(pod), HOSTNAME).is_some() {
            return None;
        }
        let action = self.add_node(blocker, NodeFit::VolumesAndPod)?;
        Some(Plan::new(description, [action]))
    }

    /// Proposes fixes for a pod that cannot run where its volumes are. `can_relax` is whether a
    /// plan to relax the pod's node selector or node affinity has been proposed.
    fn propose_for_topology_conflict(
        &self,
        blocker: &Blocker,
        can_relax: bool,
        plans: &mut Vec<Plan>,
    ) {
        let is_full = self.outcome.resource_shortage(blocker).is_some();
        let is_tainted = self.outcome.is_kept_off_by_taints(blocker);
        if !self.has_disjoint_volumes(blocker) {
            let wrong_zone = self.conflicting_zone(blocker).filter(|_| !can_relax);
            if !can_relax && wrong_zone.is_none() && !self.has_local_volume() && !is_tainted {
                let mut description = self.describe_new_node(blocker);
                if is_full {
                    description = description.and(&localized!(
                        "または、そのゾーンのノードのリソースを空けます。",
                        "Or free up resources on the nodes there."
                    ));
                }
                plans.extend(self.add_matching_node(blocker, description));
            }
            let Some(plan) = self.provide_node_for_volumes(blocker, wrong_zone) else {
                return;
            };
            plans.push(plan);
        }
        // Do not suggest replacing a volume if its node is merely full or tainted.
        let is_unreachable = self.outcome.accessible_nodes(blocker).is_empty();
        if can_relax || (is_unreachable && !is_full && !is_tainted) {
            let consequence = localized!(
                "既存のデータが必要であれば、元の PV からコピーするか、バックアップから復元します。",
                "If the pod needs the existing data, copy it from the old PV or restore it from a backup."
            );
            plans.extend(self.replace_volumes(blocker).map(|plan| Plan {
                intent: Intent::AbandonVolume,
                ..plan.reword(|instruction| instruction.and(&consequence))
            }));
        }
    }

    /// Describes the node to add for a pod that cannot run where its volumes are. No node helps if
    /// the volumes are in different places, or if the pod itself rules out their zone, so the
    /// instruction starts with whichever of these the input leaves open.
    fn describe_new_node(&self, blocker: &Blocker) -> Text {
        let volumes = self.outcome.volumes(blocker);
        let are_located = volumes.iter().all(|volume| {
            let observed = self.input.volumes.get("", volume.spec.name.as_str());
            observed.is_some_and(|it| it.topology.is_some() || it.meta.has_manifest)
        });
        let pod = blocker.refs.pod.and_then(|id| self.representative_pod(id));
        let is_selector_simulated = are_located
            && pod.is_some_and(|pod| pod.meta.has_manifest)
            && self.input.nodes.iter().any(|node| !node.labels.is_empty());

        let mut check = Text::default();
        if volumes.len() > 1 && !are_located {
            check = localized!(
                "Pod の PV が別々のゾーンやノードにある場合は、データを 1 か所に移します。",
                "If the pod's PVs are in different zones or on different nodes, move their data to one."
            );
        }
        let fix = if self.outcome.may_be_kept_off_by_selector(blocker) && !is_selector_simulated {
            localized!(
                "PV のゾーンまたはノードを許可するよう、Pod の nodeSelector か affinity を変更します。すでに許可していれば、そのゾーンに Pod を実行できるノードを追加します。",
                "Change the pod's nodeSelector or affinity to allow the PV's zone or node. If they already do, add a node in that zone that can run the pod."
            )
        } else if self.has_zonal_volume() {
            localized!(
                "Pod のストレージがあるゾーンに、Pod の要件を満たすノードを追加します。",
                "Add a node that is in the same zone as the pod's storage and meets the pod's other requirements."
            )
        } else {
            localized!(
                "ストレージがノードローカルではなくゾーン単位の場合は、そのゾーンに Pod を実行できるノードを追加します。",
                "If the storage is zonal, not node-local, add a node in its zone that can run the pod."
            )
        };
        check.and(&fix)
    }

    /// Returns the zone label in a pod's `nodeSelector` if the pod's volumes are in another zone.
    ///
    /// The scheduler checks volumes only on nodes that match the selector, so a reported conflict
    /// shows this even if the input does not have the zone of the volumes.
    fn conflicting_zone(&self, blocker: &Blocker) -> Option<Label> {
        let id = blocker.refs.pod?;
        let pod = self.representative_pod(id)?;
        let (message, _) = self.outcome.hypothesis.message(Kind::Pod, pod.name())?;
        let is_reported = message.reports(FilterReason::VolumeAffinity);
        self.full_selector(id)
            .into_iter()
            .find(|label| is_zone_key(&label.key))
            .filter(|_| is_reported && !self.has_local_volume())
    }

    /// Provides a node that can access the pod's volumes, and allows the pod to run on it.
    /// `wrong_zone` is the result of [`Context::conflicting_zone`].
    fn provide_node_for_volumes(
        &self,
        blocker: &Blocker,
        wrong_zone: Option<Label>,
    ) -> Option<Plan> {
        let is_local = self.has_local_volume();
        let description = if self.outcome.is_kept_off_by_taints(blocker) {
            localized!(
                "PV のノードアフィニティに一致するノードを確認します。停止していれば起動します。Ready になったら、不要になった taint を削除するか、Pod に toleration を追加します。PV がゾーン単位であれば、そのゾーンにノードを追加しても解決します。",
                "Check the node that matches the PV's node affinity, and start it if it is down. Once it is Ready, remove its taint if that no longer applies, or tolerate it. If the PV is zonal, a new node there also works."
            )
        } else if is_local && self.outcome.accessible_nodes(blocker).is_empty() {
            localized!(
                "ボリュームのあるノードが、PV の nodeAffinity にあるホスト名でクラスターに参加しており、Pod を実行できるようにします。",
                "Make sure that the node that holds the volume is in the cluster, has the hostname in the PV's nodeAffinity, and can run the pod."
            )
        } else if let Some(Label { key, value }) = wrong_zone {
            localized!(
                "Pod の nodeSelector から {key}={value} を削除するか、PV のゾーンに変更します。そのゾーンには、Pod を実行できるノードが必要です。",
                "Remove {key}={value} from the pod's nodeSelector, or change it to the PV's zone. That zone needs a node that can run the pod."
            )
        } else if self.outcome.resource_shortage(blocker).is_some() {
            localized!(
                "ボリュームを利用できるノードのリソースを空けるか、Pod のリソース要求を減らします。",
                "Free up resources on a node that can access the volume, or lower the pod's resource requests."
            )
        } else {
            localized!(
                "ボリュームを利用できるノードに空きを確保し、Pod の nodeSelector と affinity でそのノードを許可します。",
                "Make sure that a node with free capacity can access the volume, and that the pod's nodeSelector and affinity allow that node."
            )
        };
        let (_, edit) = self.edit_pod(blocker.refs.pod?, PodEdit::Unconstrain)?;
        let add_node = self.add_node(blocker, NodeFit::VolumesOnly)?;
        let mut plan = Plan::new(description, [add_node.without_command()]);
        plan.steps
            .extend(edit.into_iter().map(PlannedStep::implied));
        Some(plan)
    }

    /// Returns whether the pod's volumes require different values of one node label, so that not
    /// even a new node could access all of them.
    fn has_disjoint_volumes(&self, blocker: &Blocker) -> bool {
        let allowed_values = |volume: &VolumeSpec, key: &str| -> BTreeSet<_> {
            volume
                .requirements()
                .filter(|required| {
                    required.operator == Operator::In && is_same_topology(&required.key, key)
                })
                .flat_map(|required| required.values.clone())
                .collect()
        };
        let volumes = self.outcome.volumes(blocker);
        let specs = || volumes.iter().map(|volume| &volume.spec);
        specs().flat_map(VolumeSpec::requirements).any(|required| {
            specs()
                .map(|volume| allowed_values(volume, &required.key))
                .filter(|values| !values.is_empty())
                .reduce(|common, values| &common & &values)
                .is_some_and(|common| common.is_empty())
        })
    }

    /// Returns whether one of the simulated PVs is tied to a single node.
    fn has_local_volume(&self) -> bool {
        let volumes = self.cluster().volumes.iter();
        volumes
            .flat_map(|volume| &volume.topology)
            .flat_map(|topology| &topology.value)
            .any(|(key, _)| key == HOSTNAME)
    }

    /// Returns whether the input shows that one of the simulated PVs is restricted to a zone.
    fn has_zonal_volume(&self) -> bool {
        let volumes = self.cluster().volumes.iter();
        volumes
            .filter_map(|volume| self.input.volumes.get("", &volume.meta.name))
            .flat_map(|volume| &volume.topology)
            .flat_map(|topology| &topology.value)
            .any(|(key, _)| is_zone_key(key))
    }
}

/// Returns the pod that holds the volume, if that is what `blocker` reports.
fn volume_holder(blocker: &Blocker) -> Option<PodId> {
    match blocker.rule {
        Rule::StillDesired => blocker.refs.pod,
        Rule::ReadWriteOncePodInUse => blocker.refs.other_pod,
        _ => None,
    }
}

/// Formats a name as ` (NAME)`. Returns an empty string if the name is not in the input.
fn name_suffix(name: &str) -> String {
    if is_unnamed(name) {
        String::new()
    } else {
        format!(" ({name})")
    }
}

/// Returns a label that satisfies `requirement`, with a value that `others` allow if there is one.
fn common_label(requirement: &Requirement, others: &[&Requirement]) -> Label {
    let common = requirement.values.iter().find(|value| {
        others
            .iter()
            .filter(|other| other.operator == Operator::In)
            .filter(|other| is_same_topology(&other.key, &requirement.key))
            .all(|other| other.values.contains(value))
    });
    common.map_or_else(
        || satisfying_label(requirement),
        |value| Label::new(&requirement.key, value),
    )
}

fn restart_node(node: &str) -> Plan {
    Plan::new(
        localized!(
            "{node} か、その kubelet を再起動します。",
            "Restart {node} or its kubelet."
        ),
        [Action::RestartNode(node.into())],
    )
}

fn remove_taint(node: &str, key: &str) -> Plan {
    let remove = Action::RemoveTaint {
        node: node.into(),
        key: key.into(),
    };
    let mut plan = Plan::new(
        localized!(
            "{node} から taint {key} を削除します。",
            "Remove the taint {key} from {node}."
        ),
        [remove],
    );
    plan.warn(localized!(
        "taint を削除すると、ほかの Pod も {node} にスケジュールされるようになります。taint を付けた理由がなくなっていることを確認してください。",
        "Removing the taint lets other pods be scheduled on {node} too. Make sure that the reason for the taint no longer applies."
    ));
    plan
}

fn lift_controller_taint(node: &str, key: &str) -> Plan {
    let mut plan = remove_taint(node, key).reword(|_| {
        localized!(
            "{node} の taint {key} がもう不要であれば削除します。必要であれば、Pod に toleration を追加します。",
            "Remove the taint {key} from {node} if it no longer applies. Otherwise, make the pod tolerate it."
        )
    });
    plan.steps[0].risks.clear();
    plan.omit_commands(|_| true);
    plan
}

/// Returns whether a taint was probably added manually. Taints from controllers have a domain
/// prefix or a CamelCase key. No command removes them, because they protect control plane nodes,
/// special hardware, and nodes that are starting or being removed.
fn is_manual_taint(key: &str) -> bool {
    !key.contains(|c: char| c == '/' || c.is_ascii_uppercase())
}

fn use_recreate_strategy(deployment: WorkloadRef) -> Plan {
    let name = &deployment.object.name;
    let description = localized!(
        "Deployment {name} の更新戦略を Recreate にします。以後は更新のたびにダウンタイムが発生します。",
        "Change the strategy of Deployment {name} to Recreate. Every rollout then causes downtime."
    );
    Plan::new(description, [Action::UseRecreateStrategy(deployment)])
}
