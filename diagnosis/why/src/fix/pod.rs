//! Chooses the plans for a pod that cannot start, and changes its spec for them.
//!
//! The `propose_*` methods append their fixes to `plans`.

mod failed_node;
mod holder;
mod scheduling;
mod topology;

use super::{Context, Plan};
use crate::diagnostic::action::{Action, Manifest, PodEdit, WorkloadRef};
use crate::text::localized;
use holder::volume_holder;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, Goal, Label, Operation, PodId, PodPhase, Rule};
use tsunagu_model::names::NodeId;
use tsunagu_parser::observed::{Kind, Pod};
use tsunagu_parser::unnamed::{is_unnamed, observed_name};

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
    pub(super) fn edit_pod(&self, id: PodId, edit: PodEdit) -> Option<(Text, Vec<Action>)> {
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

    /// Returns the keys of a pod's `nodeSelector` that rule out a node.
    pub(super) fn conflicting_keys(&self, pod: PodId, node: NodeId) -> Option<Vec<String>> {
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
}

/// Formats a name as ` (NAME)`. Returns an empty string if the name is not in the input.
fn name_suffix(name: &str) -> String {
    if is_unnamed(name) {
        String::new()
    } else {
        format!(" ({name})")
    }
}
