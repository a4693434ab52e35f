//! Simulates each [`Hypothesis`], a possible cluster state that is consistent with the input.
//!
//! If all hypotheses resolve the same way, that result is the diagnosis. Otherwise the diagnosis
//! depends on facts that the input lacks, each of which is represented by a [`Question`].

use crate::evidence::{Evidence, Subject};
use crate::hypothesis::{Failure, Hypothesis, Question, Symptom};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use tsunagu_convert as convert;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    self, Blocker, ClaimId, Command, Eta, Forecast, Goal, HORIZON, ObjectRefs, Rule, VolumeId,
    VolumePhase, World,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_parser::message::{FilterReason, ReportedReason, reasons};
use tsunagu_parser::observed::{Claim, Kind, Node, Pod, Volume, non_empty};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

/// The simulated time that lets every controller reconcile once, but is too short for any call to a
/// CSI driver to complete.
const RECONCILE_TICK: Millis = Millis(300);

/// Whether a problem resolves if no action is taken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Resolution {
    /// It will not recover without action.
    NeedsAction,
    /// It resolves on its own.
    SelfResolving,
    /// Nothing is blocked.
    Healthy,
    /// The input is not enough to determine the outcome.
    #[default]
    Unknown,
}

/// The result of simulating one hypothesis.
pub(crate) struct Outcome {
    pub(crate) hypothesis: Rc<Hypothesis>,
    pub(crate) goal: Goal,
    pub(crate) forecast: Rc<Forecast>,
    pub(crate) resolution: Resolution,
    /// The earliest and latest time to resolution in seconds, unless it never resolves.
    pub(crate) within: Option<[u64; 2]>,
    /// The blockers, from the goal to the root cause.
    pub(crate) chain: Vec<Blocker>,
    /// The simulated state that `chain` refers to.
    pub(crate) world: World,
}

impl Outcome {
    /// Simulates a hypothesis. Returns `None` if it is inconsistent.
    fn new(hypothesis: Hypothesis, goal: Goal) -> Option<Outcome> {
        let snapshot = convert::snapshot(&hypothesis.cluster)?;
        Outcome::simulate(hypothesis, snapshot, goal)
    }

    /// Simulates the same goal in the cluster as its manifests describe it. Returns `None` if there
    /// are no manifests, or if they lead to a different resolution.
    pub(crate) fn with_manifests(&self, index: &convert::Index<'_>) -> Option<Outcome> {
        let (hypothesis, snapshot) = self.hypothesis.with_manifests(index)?;
        Outcome::simulate(hypothesis, snapshot, self.goal)
            .filter(|outcome| outcome.resolution == self.resolution)
    }

    fn simulate(
        hypothesis: Hypothesis,
        mut snapshot: cluster::observed::ClusterSnapshot,
        goal: Goal,
    ) -> Option<Outcome> {
        snapshot.timings = hypothesis.timings.clone();
        let mut forecast = Forecast::from_snapshot(&snapshot).ok()?;
        for failure in &hypothesis.failures {
            forecast = forecast.with_command(&Command::Stall(failure.operation))?;
            // A transient failure is repaired at once, so the operation succeeds on its next retry.
            if !failure.persistent {
                forecast = forecast.with_command(&Command::Repair(failure.operation))?;
            }
        }

        let (resolution, within) = match forecast.eta(goal) {
            Eta::Never => (Resolution::NeedsAction, None),
            Eta::Uncertain(from, to) => {
                let range = [from.as_secs_ceil(), to.as_secs_ceil()];
                (Resolution::Unknown, Some(range))
            }
            Eta::Within(from, to) => {
                let earliest = from
                    .as_secs_ceil()
                    .saturating_sub(hypothesis.head_start_secs);
                (
                    Resolution::SelfResolving,
                    Some([earliest, to.as_secs_ceil()]),
                )
            }
        };

        let mut world = forecast.world().clone();
        let mut chain = world.goal_blockers(goal);
        // Advance the clock briefly, because some blockers appear only after the controllers have
        // run. Skip that if the blocker is `WaitForFirstConsumer`, which would be gone by then.
        if chain
            .first()
            .is_none_or(|blocker| blocker.rule != Rule::WaitForFirstConsumer)
        {
            world.apply(&Command::Advance(RECONCILE_TICK)).ok()?;
            chain = world.goal_blockers(goal);
        }
        // If the PVC binds without action, drop a StorageClass or provisioner error as the root
        // cause. It lasts only until the PV controller's next sync finds a matching PV.
        chain.pop_if(|blocker| {
            resolution == Resolution::SelfResolving
                && matches!(
                    blocker.rule,
                    Rule::StorageClassNotFound | Rule::NoStorageClass | Rule::NoProvisioner
                )
        });

        // If the object never recovers but its current blocker is temporary, run the simulation to
        // the end to find the permanent blocker.
        if resolution == Resolution::NeedsAction
            && !chain
                .last()
                .is_some_and(|blocker| blocker.resolution.is_never())
        {
            let mut later = world.clone();
            later.apply(&Command::Settle(HORIZON)).ok()?;
            let later_chain = later.goal_blockers(goal);
            if !later_chain.is_empty() {
                (world, chain) = (later, later_chain);
            }
        }
        Some(Outcome {
            hypothesis: hypothesis.into(),
            goal,
            forecast: forecast.into(),
            resolution,
            within,
            chain,
            world,
        })
    }

    /// Returns the outcome for a goal in a later state of this simulation.
    pub(crate) fn with_state(&self, world: World, goal: Goal) -> Outcome {
        let hypothesis = self.hypothesis.clone();
        let forecast = self.forecast.clone();
        let mut chain = world.goal_blockers(goal);
        // If nothing blocks the pod, use the blockers of its workload, which may still lack
        // replicas.
        if let (Goal::Pod(id), []) = (goal, &chain[..])
            && let Some(owner) = world.pod(id).and_then(|pod| pod.owner)
        {
            chain = world.workload_blockers(owner.workload);
        }
        Outcome {
            hypothesis,
            forecast,
            goal,
            chain,
            world,
            ..*self
        }
    }

    /// Returns the name of a pod for use in messages.
    pub(crate) fn pod_name(&self, id: cluster::PodId) -> &str {
        self.hypothesis
            .cluster
            .pods
            .at(id.index())
            .map_or(Unnamed::NextPod.name(), Pod::name)
    }

    /// Returns the objects that a blocker refers to, with `pod` set to the blocker's `other_pod`.
    pub(crate) fn other_objects(&self, blocker: &Blocker) -> Objects {
        self.objects(&ObjectRefs {
            pod: blocker.refs.other_pod,
            ..blocker.refs.clone()
        })
    }

    /// Returns the failing operation that a blocker refers to.
    pub(crate) fn failure(&self, blocker: &Blocker) -> Option<&Failure> {
        self.hypothesis.failure(blocker.refs.operation?)
    }

    /// Returns whether a blocker is a failure that was only hypothesized, with no evidence in the
    /// input.
    pub(crate) fn is_unobserved(&self, blocker: &Blocker) -> bool {
        let failure = self.failure(blocker);
        failure.is_some_and(|failure| matches!(failure.symptom, Symptom::Unobserved))
    }

    /// Returns the blocker that the user can act on. This is normally the last in the chain, with
    /// two exceptions: `RolloutWaiting` is skipped, and a node's volume limit (`MaxVolumeCount`)
    /// takes precedence over any other blocker.
    pub(crate) fn root_blocker(&self) -> Option<&Blocker> {
        let mut blockers = self
            .chain
            .iter()
            .rev()
            .filter(|blocker| blocker.rule != Rule::RolloutWaiting);
        blockers
            .clone()
            .find(|blocker| blocker.rule == Rule::MaxVolumeCount)
            .or_else(|| blockers.next())
    }

    /// Returns the PV that the blocker's PVC names, or else the closest match, and the rule that
    /// prevents binding.
    pub(crate) fn volume_mismatch(&self, blocker: &Blocker) -> Option<(VolumeId, &Volume, Rule)> {
        // Ignore PVs that were provisioned during the simulation.
        let lookup = |name, rule| {
            let id = self.world.volume_named(name)?;
            let volume = self.hypothesis.cluster.volumes.at(id.index())?;
            Some((id, volume, rule))
        };
        let is_unbound = |id: &ClaimId| {
            blocker.rule == Rule::NoVolumeToBind
                && self.world.claim(*id).is_some_and(|claim| !claim.bound)
        };
        let id = blocker
            .refs
            .claim
            .or_else(|| self.claims(blocker).find(is_unbound))?;
        // A `Stalled` blocker is a failing operation, not a mismatch.
        let claim = self
            .world
            .claim(id)
            .filter(|claim| !claim.bound && blocker.rule != Rule::Stalled)?;
        if let Some(name) = &claim.spec.volume_name {
            return lookup(name, blocker.rule);
        }

        // Find the PVs that the PVC could have been meant to bind to. If the scheduler found no PV,
        // consider only Released and reserved ones: it may have rejected another for its node
        // affinity, which `mismatched_volumes` does not check.
        let is_own = |volume: &cluster::Volume| {
            self.world.claim_name_of(volume) == Some((&claim.spec.namespace, &claim.spec.name))
        };
        let mismatched = self.world.mismatched_volumes(id);
        let candidates = mismatched.filter(|(volume, _)| match blocker.rule {
            Rule::NoVolumeToBind => volume.phase == VolumePhase::Released || is_own(volume),
            Rule::StorageClassNotFound | Rule::NoStorageClass | Rule::NoProvisioner => {
                volume.phase != VolumePhase::Bound
            }
            _ => false,
        });
        // Ignore PVs of another StorageClass, which may be intended for another application. The
        // closest match is the PV of an earlier PVC with the same name or role, or else the one
        // that passes the most checks before it fails one.
        let is_predecessor = |volume: &cluster::Volume| {
            let former = self.world.claim_name_of(volume);
            former.is_some_and(|(_, name)| {
                convert::likeness(name.as_str(), claim.spec.name.as_str())
                    != convert::Likeness::None
            })
        };
        let (volume, rule) = candidates
            .filter(|(volume, _)| volume.spec.class == claim.spec.class)
            .max_by_key(|(volume, rule)| (is_own(volume), is_predecessor(volume), *rule))?;
        lookup(&volume.spec.name, rule)
    }

    /// Returns the referenced objects as they appear in the input. An object that was created
    /// during the simulation has default values, with a placeholder name if it is a pod or a PV.
    pub(crate) fn objects(&self, refs: &ObjectRefs) -> Objects {
        let cluster = &self.hypothesis.cluster;
        let pod = refs.pod.and_then(|id| cluster.pods.at(id.index()));
        let claim = refs.claim.and_then(|id| cluster.claims.at(id.index()));
        let volume = refs.volume.and_then(|id| cluster.volumes.at(id.index()));
        let mut objects = Objects {
            pod: pod.cloned().unwrap_or_default(),
            claim: claim.cloned().unwrap_or_default(),
            volume: volume.cloned().unwrap_or_default(),
            node: refs.node.map(|id| self.node(id)).unwrap_or_default(),
        };
        objects.pod.meta.name = Unnamed::NextPod.unless_named(&objects.pod.meta.name).into();
        objects.volume.meta.name = Unnamed::Volume
            .unless_named(&objects.volume.meta.name)
            .into();
        objects
    }

    /// Returns the node with this ID as it appears in the hypothesis. For a deleted node, returns
    /// one that has only a name, taken from a pod or a VolumeAttachment that refers to it.
    pub(crate) fn node(&self, id: NodeId) -> Node {
        let cluster = &self.hypothesis.cluster;
        if let Some(node) = cluster.nodes.at(id.index()) {
            return node.clone();
        }
        let pod_nodes = cluster.pods.iter().filter_map(Pod::node_name);
        let attachment_nodes = cluster
            .attachments
            .iter()
            .filter_map(|attachment| non_empty(&attachment.node));
        let name = pod_nodes.chain(attachment_nodes).find(|name| {
            convert::name(name).and_then(|name| self.world.node_named(&name)) == Some(id)
        });
        let mut node = Node::default();
        node.meta.name = name.unwrap_or(Unnamed::SpareNode.name()).into();
        node
    }

    /// Returns the blocker's node if it is NotReady, out of service or deleted. A `Stalled` blocker
    /// is excluded, because its cause is the failing operation rather than the node.
    pub(crate) fn unavailable_node(&self, blocker: &Blocker) -> Option<NodeId> {
        blocker.refs.node.filter(|id| {
            blocker.rule != Rule::Stalled
                && self
                    .world
                    .node(*id)
                    .is_some_and(|node| !node.is_ready() || node.out_of_service.is_some())
        })
    }

    /// Returns the PVs of the blocker's pod.
    pub(crate) fn volumes(&self, blocker: &Blocker) -> Vec<&cluster::Volume> {
        self.claims(blocker)
            .filter_map(|id| self.world.volume(self.world.claim(id)?.volume?))
            .collect()
    }

    /// Returns the PVCs of the blocker's pod.
    pub(crate) fn claims(&self, blocker: &Blocker) -> impl Iterator<Item = ClaimId> {
        let pod = blocker
            .refs
            .pod
            .and_then(|id| self.world.pod(id))
            .into_iter();
        pod.flat_map(|pod| {
            pod.spec
                .claims
                .iter()
                .filter_map(|name| self.world.claim_named(&pod.spec.namespace, name))
        })
    }

    /// Returns the nodes from which all PVs of the blocker's pod are accessible.
    pub(crate) fn accessible_nodes(&self, blocker: &Blocker) -> Vec<NodeId> {
        let volumes = self.volumes(blocker);
        let accessible = self.world.nodes().filter(|(_, node)| {
            node.removed_at.is_none()
                && volumes
                    .iter()
                    .all(|volume| volume.spec.is_accessible_from(&node.labels))
        });
        accessible.map(|(id, _)| id).collect()
    }

    /// Returns whether the scheduler reports a volume node affinity conflict, and its other reasons
    /// that may apply to the nodes that can access the blocked pod's volumes.
    fn reported_reasons(&self, blocker: &Blocker) -> Option<(bool, Vec<ReportedReason>)> {
        let pod = self.objects(&blocker.refs).pod;
        // A hypothesis that was rebuilt from manifests has only the PodScheduled condition.
        let mut reported = match self.hypothesis.message(Kind::Pod, pod.name()) {
            Some((message, _)) => reasons(&message.text),
            None => reasons(&pod.message.as_ref()?.value),
        };
        let has_conflict =
            (reported.iter()).any(|reason| reason.kind == FilterReason::VolumeAffinity);
        reported.retain(|reason| reason.may_exclude_accessible_nodes());
        Some((has_conflict, reported))
    }

    /// Returns whether, by elimination, the blocked pod's volumes are on the nodes that the
    /// scheduler rejected for their taints. Node objects in the input are better evidence.
    pub(crate) fn is_kept_off_by_taints(&self, blocker: &Blocker) -> bool {
        let (has_conflict, others) = self.reported_reasons(blocker).unwrap_or_default();
        let mut nodes = self.hypothesis.cluster.nodes.iter();
        has_conflict
            && !others.is_empty()
            && others
                .iter()
                .all(|reason| reason.kind == FilterReason::Taint)
            && self.accessible_nodes(blocker).is_empty()
            && nodes.all(|node| node.taints.is_none())
    }

    /// Returns whether the scheduler reports a volume node affinity conflict, and has rejected
    /// other nodes for the pod's own node selector or node affinity.
    pub(crate) fn may_be_kept_off_by_selector(&self, blocker: &Blocker) -> bool {
        let (has_conflict, others) = self.reported_reasons(blocker).unwrap_or_default();
        has_conflict && others.iter().any(|it| it.wording.contains("selector"))
    }

    /// Returns the scheduler's reasons, such as `Insufficient cpu`, if a lack of resources is all
    /// that keeps the blocked pod off the nodes that can access its volumes.
    pub(crate) fn resource_shortage(&self, blocker: &Blocker) -> Option<String> {
        let (has_conflict, reported) = self.reported_reasons(blocker)?;
        let wordings: Vec<String> = reported.into_iter().map(|reason| reason.wording).collect();
        // By elimination, a volume whose location is unknown is where the other nodes are.
        let mut volumes = self.hypothesis.cluster.volumes.iter();
        let is_inferred = has_conflict
            && volumes.all(|volume| {
                volume
                    .topology
                    .as_ref()
                    .is_none_or(|topology| topology.line == 0)
            });
        let mut nodes = self
            .accessible_nodes(blocker)
            .into_iter()
            .map(|id| self.node(id));
        let is_shortage = !wordings.is_empty()
            && wordings
                .iter()
                .all(|wording| wording.starts_with("Insufficient "))
            && (is_inferred
                || nodes.any(|node| node.is_schedulable() && !is_unnamed(&node.meta.name)));
        is_shortage.then(|| wordings.join(", "))
    }
}

/// The objects of a blocker. Kinds that it does not refer to have default values.
pub(crate) struct Objects {
    pub(crate) pod: Pod,
    pub(crate) claim: Claim,
    pub(crate) volume: Volume,
    pub(crate) node: Node,
}

/// The results of simulating all hypotheses about one object.
pub(crate) struct Diagnosis {
    /// The outcomes, most likely first. Empty if any hypothesis could not be simulated, because
    /// that hypothesis might have contradicted the others.
    pub(crate) outcomes: Vec<Outcome>,
}

impl Diagnosis {
    pub(crate) fn new(evidence: &Evidence<'_>, subject: Subject<'_>) -> Diagnosis {
        let outcomes: Option<Vec<Outcome>> = Hypothesis::enumerate(evidence, subject)
            .into_iter()
            .map(|(hypothesis, goal)| Outcome::new(hypothesis, goal))
            .collect();
        Diagnosis {
            outcomes: outcomes.unwrap_or_default(),
        }
    }

    pub(crate) fn resolution(&self) -> Resolution {
        consensus(&self.outcomes).0
    }

    /// Returns the outcomes that assume this answer to a question.
    pub(crate) fn assuming(
        &self,
        question: &Question,
        answer: bool,
    ) -> impl Iterator<Item = &Outcome> + Clone {
        self.outcomes
            .iter()
            .filter(move |outcome| outcome.hypothesis.answer_to(question) == Some(answer))
    }

    /// Returns the questions whose answer affects `property`. Those that affect the most likely
    /// outcome come first.
    pub(crate) fn deciding_questions<T: PartialEq>(
        &self,
        property: impl Fn(&Outcome) -> T,
    ) -> Vec<&Question> {
        let mut questions: Vec<&Question> = Vec::new();
        for outcome in &self.outcomes {
            for (question, _) in &outcome.hypothesis.assumptions {
                if !questions.contains(&question) {
                    questions.push(question);
                }
            }
        }

        if questions.is_empty() {
            return questions;
        }
        let values: Vec<T> = self.outcomes.iter().map(property).collect();
        let values_assuming = |question: &Question| {
            [true, false].map(|answer| {
                let pairs = self.outcomes.iter().zip(&values);
                let pairs = pairs
                    .filter(|(outcome, _)| outcome.hypothesis.answer_to(question) == Some(answer));
                pairs.map(|(_, value)| value).collect::<Vec<_>>()
            })
        };
        questions.sort_by_key(|question| {
            let [yes, no] = values_assuming(question);
            yes.first() == no.first()
        });
        questions.retain(|question| {
            let [yes, no] = values_assuming(question);
            yes.first() != no.first()
                || yes.iter().any(|value| !no.contains(value))
                || no.iter().any(|value| !yes.contains(value))
        });
        questions
    }

    /// Returns the prefix of the causal chain that all outcomes share. It is empty if some
    /// hypotheses were not simulated, because their chains might differ.
    pub(crate) fn common_prefix(&self) -> &[Blocker] {
        let Some(first) = self
            .outcomes
            .first()
            .filter(|first| first.hypothesis.unexplored.is_none())
        else {
            return &[];
        };
        let is_shared = |(index, blocker): &(usize, &Blocker)| {
            let node_unavailable = first.unavailable_node(blocker).is_some();
            self.outcomes.iter().all(|other| {
                other.chain.get(*index).is_some_and(|candidate| {
                    candidate.rule == blocker.rule
                        && candidate.refs.operation == blocker.refs.operation
                        && other.unavailable_node(candidate).is_some() == node_unavailable
                })
            })
        };
        let len = first.chain.iter().enumerate().take_while(is_shared).count();
        &first.chain[..len]
    }
}

/// Returns the resolution that the outcomes share, or `Unknown` if they differ, and the time range
/// in seconds of those that can resolve on their own. The resolution is also `Unknown` if only one
/// answer to some question was simulated.
pub(crate) fn consensus<'o>(
    outcomes: impl IntoIterator<Item = &'o Outcome> + Clone,
) -> (Resolution, Option<[u64; 2]>) {
    let mut resolutions = outcomes.clone().into_iter().map(|outcome| {
        if outcome.hypothesis.unexplored.is_some() {
            Resolution::Unknown
        } else {
            outcome.resolution
        }
    });
    let resolution = match resolutions.next() {
        Some(first) if resolutions.all(|other| other == first) => first,
        _ => Resolution::Unknown,
    };
    let within = outcomes
        .into_iter()
        .filter_map(|outcome| outcome.within)
        .reduce(|[from, to], [other_from, other_to]| [from.min(other_from), to.max(other_to)]);
    (resolution, within)
}
