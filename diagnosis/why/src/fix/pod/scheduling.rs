//! Plans that give an unschedulable pod a node, or relax its constraints.

use super::failed_node::restart_node;
use super::holder::use_recreate_strategy;
use crate::diagnostic::action::{Action, PodEdit};
use crate::fix::simulation::satisfying_label;
use crate::fix::{Context, Plan};
use crate::text::localized;
use tsunagu_convert::{is_same_topology, name};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::observed::Node;
use tsunagu_model::cluster::{
    Blocker, Command, HOSTNAME, Label, NodeSpec, Operator, PodId, Requirement, Rule, Taint,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::message::{FilterReason, reasons};
use tsunagu_parser::observed::Kind;
use tsunagu_parser::unnamed::Unnamed;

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
pub(super) enum NodeFit {
    /// The node affinity of the pod's volumes.
    VolumesOnly,
    /// The node affinity of the volumes, and the pod's own node selector and node affinity.
    VolumesAndPod,
    /// Like `VolumesAndPod`, but the node stands in for the one that the pod selects by hostname.
    SelectedHost,
}

impl Context<'_> {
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
    pub(super) fn add_node(&self, blocker: &Blocker, fit: NodeFit) -> Option<Action> {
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
    pub(super) fn make_room_for_volume(&self, blocker: &Blocker) -> Option<Plan> {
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
    pub(super) fn restore_nodes(&self, blocker: &Blocker, plans: &mut Vec<Plan>) -> bool {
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
    pub(super) fn propose_for_unschedulable(&self, blocker: &Blocker, plans: &mut Vec<Plan>) {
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
    pub(super) fn add_matching_node(&self, blocker: &Blocker, description: Text) -> Option<Plan> {
        let pod = blocker.refs.pod?;
        if Label::find(&self.unsimulated_selector(pod), HOSTNAME).is_some() {
            return None;
        }
        let action = self.add_node(blocker, NodeFit::VolumesAndPod)?;
        Some(Plan::new(description, [action]))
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
