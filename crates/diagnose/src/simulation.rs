//! Simulates each [`Hypothesis`] forward. If all of them resolve the same way, that is the
//! diagnosis. Otherwise it depends on the questions that distinguish them.

pub(crate) mod coverage;
pub(crate) mod data_loss;

use crate::convert;
use crate::evidence::{Evidence, Subject};
use crate::hypothesis::{Hypothesis, Question, Sign};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use tsunagu_kubectl::observed::{Claim, Node, Pod, Volume, filled};
use tsunagu_kubectl::placeholder;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    self, About, ClaimId, Command, Forecast, Goal, HORIZON, Link, Rule, VolumeId, VolumePhase, When, World,
};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;

/// Long enough for every controller to reconcile once, but too short for any call to complete.
const A_GLANCE: Millis = Millis(300);

/// Whether a problem resolves if no action is taken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Ends {
    /// It will not recover without action.
    Never,
    /// It resolves on its own.
    Itself,
    /// Nothing is blocked.
    Healthy,
    /// The input is not enough to tell.
    #[default]
    Unknown,
}

/// The result of simulating one hypothesis.
pub(crate) struct Outcome {
    pub(crate) hypothesis: Rc<Hypothesis>,
    pub(crate) goal: Goal,
    pub(crate) forecast: Rc<Forecast>,
    pub(crate) ends: Ends,
    /// The earliest and latest time to resolution in seconds, if it resolves on its own.
    pub(crate) within: Option<[u64; 2]>,
    /// The blockers, from the goal to the root cause.
    pub(crate) chain: Vec<Link>,
    /// The simulated state that `chain` refers to.
    pub(crate) world: World,
}

impl Outcome {
    /// Simulates a hypothesis. Returns `None` if it is inconsistent.
    fn of(hypothesis: Hypothesis, goal: Goal) -> Option<Outcome> {
        let seen = convert::world(&hypothesis.cluster)?;
        Outcome::simulate(hypothesis, seen, goal)
    }

    /// Simulates the same goal in the cluster as its manifests describe it. Returns `None` if there
    /// are no manifests, or if they lead to a different resolution.
    pub(crate) fn observed(&self, index: &convert::Index<'_>) -> Option<Outcome> {
        let (hypothesis, seen) = self.hypothesis.observed(index)?;
        Outcome::simulate(hypothesis, seen, self.goal).filter(|observed| observed.ends == self.ends)
    }

    fn simulate(hypothesis: Hypothesis, mut seen: cluster::seen::Seen, goal: Goal) -> Option<Outcome> {
        seen.timings = hypothesis.timings.clone();
        let mut forecast = Forecast::new(&seen).ok()?;
        for failure in &hypothesis.failures {
            forecast = forecast.with(&Command::Stall(failure.operation))?;
            if !failure.lasts {
                forecast = forecast.with(&Command::Repair(failure.operation))?;
            }
        }
        let (ends, within) = match forecast.ready(goal) {
            When::Never => (Ends::Never, None),
            When::Perhaps(from, to) => (Ends::Unknown, Some([from.as_secs(), to.as_secs()])),
            When::Within(from, to) => {
                (Ends::Itself, Some([from.as_secs().saturating_sub(hypothesis.head_start), to.as_secs()]))
            }
        };
        let mut world = forecast.world().clone();
        let mut chain = world.why_not(goal);
        // Some blockers appear only once the controllers have started, but `WaitForFirstConsumer`
        // is over by then.
        if chain.first().is_none_or(|link| link.rule != Rule::WaitsForFirstConsumer) {
            world.apply(&Command::Advance(A_GLANCE)).ok()?;
            chain = world.why_not(goal);
        }
        // The PV controller's error remains until its next sync finds a matching PV.
        chain.pop_if(|link| {
            ends == Ends::Itself
                && matches!(link.rule, Rule::UnknownClass | Rule::NoClass | Rule::NoProvisioner)
        });
        // The current blocker is not yet the permanent one.
        if ends == Ends::Never && !chain.last().is_some_and(|link| link.ends.never()) {
            let mut later = world.clone();
            later.apply(&Command::Settle(HORIZON)).ok()?;
            let then = later.why_not(goal);
            if !then.is_empty() {
                (world, chain) = (later, then);
            }
        }
        Some(Outcome {
            hypothesis: hypothesis.into(),
            goal,
            forecast: forecast.into(),
            ends,
            within,
            chain,
            world,
        })
    }

    /// Returns the outcome for a goal in a later state of this simulation.
    pub(crate) fn at(&self, world: World, goal: Goal) -> Outcome {
        let (hypothesis, forecast) = (self.hypothesis.clone(), self.forecast.clone());
        let mut chain = world.why_not(goal);
        // The pod itself may run while its workload lacks replicas.
        if let (Goal::Pod(id), []) = (goal, &chain[..])
            && let Some(owner) = world.pod(id).and_then(|pod| pod.owner)
        {
            chain = world.why_workload(owner.workload);
        }
        Outcome { hypothesis, forecast, goal, chain, world, ..*self }
    }

    /// Returns the name of a pod for use in messages.
    pub(crate) fn pod_name(&self, id: cluster::PodId) -> &str {
        self.hypothesis.cluster.pods.iter().nth(id.index()).map_or(placeholder::NEXT_POD, Pod::name)
    }

    /// Returns the objects of a blocker, with its other pod in place of the pod.
    pub(crate) fn other(&self, link: &Link) -> Objects {
        self.objects(&About { pod: link.about.other, ..link.about.clone() })
    }

    /// Returns whether a blocker is a failure that was only hypothesized, with no evidence in the
    /// input.
    pub(crate) fn unseen(&self, link: &Link) -> bool {
        let failure = link.about.operation.and_then(|operation| self.hypothesis.failure(operation));
        failure.is_some_and(|failure| matches!(failure.sign, Sign::Unseen))
    }

    /// Returns the blocker that the user can act on. This is the last one, ignoring secondary
    /// blockers: a rollout that keeps a pod, or the nodes that a volume rules out when the others
    /// are at their volume limit.
    pub(crate) fn cause_link(&self) -> Option<&Link> {
        let mut links = self.chain.iter().rev().filter(|link| link.rule != Rule::RolloutWaits);
        links.clone().find(|link| link.rule == Rule::TooManyVolumes).or_else(|| links.next())
    }

    /// Returns the PV that the blocker's PVC names, or else the closest match, and the rule that
    /// prevents binding.
    pub(crate) fn misfit(&self, link: &Link) -> Option<(VolumeId, &Volume, Rule)> {
        // Ignore PVs that were provisioned during the simulation.
        let seen = |name, rule| {
            let id = self.world.volume_named(name)?;
            Some((id, self.hypothesis.cluster.volumes.iter().nth(id.index())?, rule))
        };
        let unbound = |id: &ClaimId| {
            link.rule == Rule::NoVolumeToBind && self.world.claim(*id).is_some_and(|claim| !claim.bound)
        };
        let id = link.about.claim.or_else(|| self.claims(link).find(unbound))?;
        let claim = self.world.claim(id).filter(|claim| !claim.bound && link.rule != Rule::Stalled)?;
        if let Some(name) = &claim.spec.volume {
            return seen(name, link.rule);
        }
        // The scheduler also rejects an available PV because of its node affinity, which the PV
        // controller does not check.
        let released = |volume: &cluster::Volume| {
            link.rule == Rule::NoVolumeToBind
                && volume.phase == VolumePhase::Released
                && volume.spec.class == claim.spec.class
        };
        let by_hand = matches!(link.rule, Rule::UnknownClass | Rule::NoClass | Rule::NoProvisioner);
        let others = self
            .world
            .passed_over(id)
            .filter(|(volume, _)| released(volume) || by_hand && volume.phase != VolumePhase::Bound);
        // A PV of another StorageClass may be meant for someone else. The later the failed check,
        // the closer the match.
        let (volume, rule) = others
            .filter(|(volume, _)| volume.spec.class == claim.spec.class)
            .max_by_key(|(_, rule)| *rule)?;
        seen(&volume.spec.name, rule)
    }

    /// Returns the referenced objects as they appear in the input. Objects created during the
    /// simulation have no name.
    pub(crate) fn objects(&self, about: &About) -> Objects {
        let cluster = &self.hypothesis.cluster;
        let pod = about.pod.map(|id| cluster.pods.iter().nth(id.index()));
        let mut objects = Objects {
            pod: pod.flatten().cloned().unwrap_or_default(),
            claim: about
                .claim
                .and_then(|id| cluster.claims.iter().nth(id.index()))
                .cloned()
                .unwrap_or_default(),
            volume: about
                .volume
                .and_then(|id| cluster.volumes.iter().nth(id.index()))
                .cloned()
                .unwrap_or_default(),
            node: about.node.map(|id| self.node(id)).unwrap_or_default(),
        };
        objects.pod.meta.name = placeholder::or(&objects.pod.meta.name, placeholder::NEXT_POD).into();
        objects.volume.meta.name = placeholder::or(&objects.volume.meta.name, placeholder::VOLUME).into();
        objects
    }

    /// Returns a node of the input. For a deleted node, only the name remains, in a pod or a
    /// VolumeAttachment.
    pub(crate) fn node(&self, id: NodeId) -> Node {
        let cluster = &self.hypothesis.cluster;
        cluster.nodes.iter().nth(id.index()).cloned().unwrap_or_else(|| {
            let mut names = cluster
                .pods
                .iter()
                .filter_map(Pod::on)
                .chain(cluster.attachments.iter().filter_map(|one| filled(&one.node)));
            let name = names
                .find(|name| convert::name(name).and_then(|name| self.world.node_named(&name)) == Some(id));
            let mut node = Node::default();
            node.meta.name = name.unwrap_or(placeholder::SPARE_NODE).into();
            node
        })
    }

    /// Returns the blocker's node if it is NotReady, out of service or deleted.
    pub(crate) fn dead_node(&self, link: &Link) -> Option<NodeId> {
        link.about.node.filter(|id| {
            link.rule != Rule::Stalled
                && self.world.node(*id).is_some_and(|node| !node.ready() || node.out_of_service.is_some())
        })
    }

    /// Returns the PVs of the blocker's pod.
    pub(crate) fn volumes(&self, link: &Link) -> Vec<&cluster::Volume> {
        self.claims(link).filter_map(|id| self.world.volume(self.world.claim(id)?.volume?)).collect()
    }

    /// Returns the PVCs of the blocker's pod.
    pub(crate) fn claims(&self, link: &Link) -> impl Iterator<Item = ClaimId> {
        let pod = link.about.pod.and_then(|id| self.world.pod(id)).into_iter();
        pod.flat_map(|pod| {
            pod.spec.claims.iter().filter_map(|name| self.world.claim_named(&pod.spec.namespace, name))
        })
    }

    /// Returns the nodes from which all PVs of the blocker's pod are accessible.
    pub(crate) fn nodes_near(&self, link: &Link) -> Vec<NodeId> {
        let volumes = self.volumes(link);
        let near = self.world.nodes().filter(|(_, node)| {
            node.gone.is_none() && volumes.iter().all(|volume| volume.spec.reaches(&node.labels))
        });
        near.map(|(id, _)| id).collect()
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
    /// The outcomes, most likely first. Empty if any hypothesis could not be simulated, because the
    /// rest might agree by chance.
    pub(crate) outcomes: Vec<Outcome>,
}

impl Diagnosis {
    pub(crate) fn of(evidence: &Evidence<'_>, subject: Subject<'_>) -> Diagnosis {
        let all = Hypothesis::all(evidence, subject).into_iter();
        Diagnosis {
            outcomes: all
                .map(|(hypothesis, goal)| Outcome::of(hypothesis, goal))
                .collect::<Option<_>>()
                .unwrap_or_default(),
        }
    }

    pub(crate) fn ends(&self) -> Ends {
        agreed(&self.outcomes).0
    }

    /// Returns the outcomes that assume this answer to a question.
    pub(crate) fn given(&self, question: &Question, answer: bool) -> impl Iterator<Item = &Outcome> + Clone {
        self.outcomes.iter().filter(move |one| one.hypothesis.answer_to(question) == Some(answer))
    }

    /// Returns the questions whose answer affects `property`. Those that affect the most likely
    /// outcome come first.
    pub(crate) fn deciding<T: PartialEq>(&self, something: impl Fn(&Outcome) -> T) -> Vec<&Question> {
        let mut questions: Vec<&Question> = Vec::new();
        for (question, _) in self.outcomes.iter().flat_map(|one| &one.hypothesis.assumed) {
            if !questions.contains(&question) {
                questions.push(question);
            }
        }
        let likeliest = |question: &Question, answer| self.given(question, answer).next().map(&something);
        let mostly = |question: &Question| likeliest(question, true) != likeliest(question, false);
        questions.sort_by_key(|question| !mostly(question));
        questions.retain(|question| {
            let [yes, no] =
                [true, false].map(|answer| self.given(question, answer).map(&something).collect::<Vec<_>>());
            mostly(question)
                || yes.iter().any(|one| !no.contains(one))
                || no.iter().any(|one| !yes.contains(one))
        });
        questions
    }

    /// Returns the prefix of the causal chain that all outcomes share.
    pub(crate) fn certain(&self) -> &[Link] {
        let Some(first) = self.outcomes.first().filter(|first| first.hypothesis.untried.is_none()) else {
            return &[];
        };
        let shared = |(at, link): &(usize, &Link)| {
            self.outcomes.iter().all(|other| {
                other.chain.get(*at).is_some_and(|its| {
                    (its.rule, its.about.operation, other.dead_node(its).is_some())
                        == (link.rule, link.about.operation, first.dead_node(link).is_some())
                })
            })
        };
        &first.chain[..first.chain.iter().enumerate().take_while(shared).count()]
    }
}

/// Returns the resolution that the outcomes share, or `Unknown` if they differ, and the time range
/// in seconds of those that resolve on their own.
pub(crate) fn agreed<'o>(
    outcomes: impl IntoIterator<Item = &'o Outcome> + Clone,
) -> (Ends, Option<[u64; 2]>) {
    let ends = outcomes
        .clone()
        .into_iter()
        .map(|one| if one.hypothesis.untried.is_some() { Ends::Unknown } else { one.ends });
    let within = outcomes.into_iter().filter_map(|one| one.within);
    (
        ends.reduce(|all, one| if all == one { all } else { Ends::Unknown }).unwrap_or_default(),
        within.reduce(|all, one| [all[0].min(one[0]), all[1].max(one[1])]),
    )
}
