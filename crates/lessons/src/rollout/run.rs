//! Simulates the rollout of a single-replica Deployment that uses a PVC, and records a frame
//! whenever something visible in the figure changes.

use super::{Scenario, Target};
use alloc::vec::Vec;
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, ObjectNames};
use tsunagu_model::cluster::{Command, Event, EventKind, Pod, PodId, PodPhase, Rule, World};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::volume::AccessMode;

/// How long a stuck update is simulated: the default `progressDeadlineSeconds`.
pub const DEADLOCK_WAIT: Millis = Millis::minutes(10);

/// The status of a pod, as `kubectl get pods` prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
pub enum PodStatus {
    /// The pod is scheduled, and is waiting for its volume or its container.
    ContainerCreating,
    /// The pod is running and Ready.
    Running,
    /// The pod is marked for deletion. Its process may still be running.
    Terminating,
}

impl PodStatus {
    /// Returns the text in the `STATUS` column.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The state of the application as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Health {
    /// One pod serves requests, and it is the only writer.
    Serving,
    /// No pod serves requests.
    Down,
    /// Both pods can write to the volume.
    TwoWriters,
}

impl Health {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A pod that exists and is scheduled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodView {
    /// The name of the pod.
    pub name: Name,
    /// The node that the pod is scheduled on.
    pub node: Target,
    /// The status of the pod.
    pub status: PodStatus,
}

impl PodView {
    fn new(world: &World, pod: &Pod) -> Option<PodView> {
        let node = Target::ALL
            .into_iter()
            .find(|&node| pod.node_id() == Some(node_id(world, node)))?;
        let status = match pod.phase {
            _ if pod.removed => return None,
            _ if pod.deletion_requested_at.is_some() => PodStatus::Terminating,
            PodPhase::Running => PodStatus::Running,
            _ => PodStatus::ContainerCreating,
        };
        Some(PodView {
            name: pod.name.clone(),
            node,
            status,
        })
    }
}

/// A snapshot of the cluster during the update.
#[derive(Clone, Debug)]
pub struct Frame {
    /// The time since the update started, or `None` before it.
    pub elapsed: Option<Millis>,
    /// The state of the simulator.
    pub world: World,
    /// All events since the update started.
    pub history: Vec<Event>,
    /// The pod of the old version.
    pub old_pod: Option<PodView>,
    /// The pod of the new version.
    pub new_pod: Option<PodView>,
    /// The nodes to which the disk is attached, or on which the file share is mounted.
    pub volume_nodes: Vec<Target>,
    /// The state of the application.
    pub health: Health,
    /// The Multi-Attach event of the new pod, while the disk is attached only to the old pod's node
    /// ([`Target::SameNode`]).
    pub multi_attach: Option<Event>,
    /// Whether the rollout is deadlocked: the new pod needs the old pod's volume, and the old pod
    /// is kept until the new one is Ready.
    pub is_deadlocked: bool,
}

impl Frame {
    fn new(world: &World, history: &[Event], elapsed: Option<Millis>) -> Frame {
        // Pods are listed in order of creation, including those that have been removed.
        let mut pods = world.pods();
        let (old_pod, new_pod) = (pods.next(), pods.next());
        let volume_nodes: Vec<Target> = Target::ALL
            .into_iter()
            .filter(|&node| has_volume(world, node_id(world, node)))
            .collect();
        let multi_attach = history.iter().find(|event| {
            matches!(
                event.kind,
                EventKind::MultiAttachByPod | EventKind::MultiAttachByNode
            )
        });
        Frame {
            elapsed,
            world: world.clone(),
            history: history.to_vec(),
            old_pod: old_pod.and_then(|(_, pod)| PodView::new(world, pod)),
            new_pod: new_pod.and_then(|(_, pod)| PodView::new(world, pod)),
            health: health(world),
            multi_attach: multi_attach
                .filter(|_| volume_nodes == [Target::SameNode])
                .cloned(),
            is_deadlocked: new_pod.is_some_and(|(id, _)| is_deadlocked(world, id)),
            volume_nodes,
        }
    }

    /// Returns the name of the PV.
    #[must_use]
    pub fn volume_name(&self) -> &str {
        let volume = self.world.volumes().next();
        volume.map_or("", |(_, volume)| volume.spec.name.as_str())
    }

    /// Returns the slug of the rule that blocks the update, or `ok`.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        if self.is_deadlocked {
            Rule::RolloutWaiting.as_str()
        } else if self.multi_attach.is_some() {
            Rule::AttachedElsewhere.as_str()
        } else {
            "ok"
        }
    }

    fn renders_same_as(&self, other: &Frame) -> bool {
        self.old_pod == other.old_pod
            && self.new_pod == other.new_pod
            && self.volume_nodes == other.volume_nodes
            && self.health == other.health
            && self.multi_attach == other.multi_attach
    }
}

/// The frames of one update, starting with the state before it.
#[derive(Clone, Debug)]
pub struct Run {
    frames: Vec<Frame>,
}

impl Run {
    pub(super) fn new(scenario: Scenario, names: ObjectNames, timing_case: TimingCase) -> Run {
        let shared = scenario.setup.access_mode() == AccessMode::ReadWriteMany;
        let mut world = examples::deployment_world(names, shared, timing_case);
        let (deployment, _) = world.workloads().next().expect("there is a Deployment");
        let strategy = scenario.setup.strategy();
        apply(&mut world, &Command::SetStrategy(deployment, strategy));
        let mut run = Run {
            frames: Vec::from([Frame::new(&world, &[], None)]),
        };
        let Some(target) = scenario.target else {
            return run;
        };

        let start = world.now();
        let deadline = start + DEADLOCK_WAIT;
        let mut history = apply(&mut world, &Command::Rollout(deployment));
        let mut next_time = Some(start);
        while let Some(time) = next_time {
            history.extend(advance(&mut world, time, target));
            let frame = Frame::new(&world, &history, Some(time - start));
            if !frame.renders_same_as(run.last()) {
                run.frames.push(frame);
            }
            next_time = world.next_wakeup().filter(|&time| time < deadline);
        }
        if run.last().is_deadlocked {
            history.extend(advance(&mut world, deadline, target));
            let frame = Frame::new(&world, &history, Some(DEADLOCK_WAIT));
            run.frames.push(frame);
        }
        run
    }

    /// Returns the frames in order. There is at least one.
    #[must_use]
    pub fn frames(&self) -> &[Frame] {
        &self.frames
    }

    /// Returns the final frame.
    #[must_use]
    pub fn last(&self) -> &Frame {
        &self.frames[self.frames.len() - 1]
    }

    /// Returns how long the application was in a state, between the start of the update and the
    /// final frame.
    #[must_use]
    pub fn time_in(&self, health: Health) -> Millis {
        self.frames
            .windows(2)
            .filter(|pair| pair[0].health == health)
            .filter_map(|pair| Some(pair[1].elapsed? - pair[0].elapsed?))
            .fold(Millis::ZERO, |total, duration| total + duration)
    }
}

fn apply(world: &mut World, command: &Command) -> Vec<Event> {
    world
        .apply(command)
        .expect("the Deployment and both nodes exist")
}

/// Runs the controllers until `time`. The scheduler can pick only `target`, because the other node
/// is cordoned in the meantime.
fn advance(world: &mut World, time: Millis, target: Target) -> Vec<Event> {
    let excluded = match target {
        Target::SameNode => node_id(world, Target::OtherNode),
        Target::OtherNode => node_id(world, Target::SameNode),
    };
    let duration = time - world.now();
    apply(world, &Command::Cordon(excluded));
    let events = apply(world, &Command::Advance(duration));
    apply(world, &Command::Uncordon(excluded));
    events
}

fn node_id(world: &World, node: Target) -> NodeId {
    world
        .node_named(&Name::new_unchecked(node.name()))
        .expect("the example cluster has both nodes")
}

/// Returns whether the volume is attached to the node or mounted on it. A file share is mounted
/// without being attached.
fn has_volume(world: &World, node: NodeId) -> bool {
    let mut attachments = world.attachments().iter();
    attachments.any(|attachment| attachment.node == node && attachment.attached)
        || world
            .pods()
            .any(|(_, pod)| pod.node_id() == Some(node) && pod.mounted_at.is_some())
}

/// Returns whether the rollout still blocks the pod after [`DEADLOCK_WAIT`]. Looking ahead skips
/// transient causes, such as a pending status report from the kubelet.
fn is_deadlocked(world: &World, pod: PodId) -> bool {
    let mut later = world.clone();
    apply(&mut later, &Command::Advance(DEADLOCK_WAIT));
    let root_cause = later.pod_blockers(pod).pop();
    root_cause.is_some_and(|blocker| blocker.rule == Rule::RolloutWaiting)
}

fn health(world: &World) -> Health {
    let writes = world.volumes().flat_map(|(_, volume)| &volume.writes);
    if writes.filter(|write| write.end.is_none()).count() > 1 {
        Health::TwoWriters
    } else if world.pods().any(|(_, pod)| pod.ready && pod.is_active()) {
        Health::Serving
    } else {
        Health::Down
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rollout::Setup;

    fn typical(setup: Setup, target: Target) -> Run {
        Scenario::new(setup, target).simulate(TimingCase::Typical)
    }

    #[test]
    fn only_the_default_setup_on_the_other_node_deadlocks() {
        for setup in Setup::ALL {
            for target in Target::ALL {
                for timing_case in TimingCase::ALL {
                    let run = Scenario::new(setup, target).simulate(timing_case);
                    let end = run.last();
                    let new_pod = end.new_pod.as_ref().expect("the new pod exists");
                    let deadlocks = (setup, target) == (Setup::Default, Target::OtherNode);
                    let case = (setup, target, timing_case);
                    assert_eq!(new_pod.node, target, "{case:?}");
                    assert_eq!(end.is_deadlocked, deadlocks, "{case:?}");
                    assert_eq!(end.old_pod.is_some(), deadlocks, "{case:?}");
                    assert_eq!(new_pod.status != PodStatus::Running, deadlocks, "{case:?}");
                    assert_eq!(end.health, Health::Serving, "{case:?}");
                }
            }
        }
    }

    #[test]
    fn custom_object_names_do_not_change_the_outcome() {
        let names = ObjectNames {
            workload: Name::new_unchecked("shop"),
            claim: Name::new_unchecked("uploads"),
        };
        for setup in Setup::ALL {
            let scenario = Scenario::new(setup, Target::OtherNode);
            let run = scenario.simulate_with_names(names.clone(), TimingCase::Typical);
            let outcomes = |run: &Run| Vec::from_iter(run.frames().iter().map(Frame::outcome));
            assert_eq!(outcomes(&run), outcomes(&typical(setup, Target::OtherNode)));
            let new_pod = run.last().new_pod.as_ref().expect("the new pod exists");
            assert_eq!(new_pod.name.as_str(), "shop-2");
        }
    }

    #[test]
    fn starting_the_new_pod_first_causes_two_writers() {
        for run in [
            typical(Setup::Default, Target::SameNode),
            typical(Setup::ReadWriteMany, Target::OtherNode),
        ] {
            assert_eq!(run.time_in(Health::Down), Millis::ZERO);
            assert!(run.time_in(Health::TwoWriters) > Millis::ZERO);
        }
    }

    #[test]
    fn stopping_the_old_pod_first_causes_downtime() {
        for setup in [Setup::Recreate, Setup::NoSurge] {
            let run = typical(setup, Target::OtherNode);
            assert_eq!(Some(run.time_in(Health::Down)), run.last().elapsed);
            assert_eq!(run.time_in(Health::TwoWriters), Millis::ZERO);
        }
    }

    #[test]
    fn no_surge_overlaps_with_a_slow_shutdown_but_recreate_does_not() {
        let overlap = |setup| {
            let run = Scenario::new(setup, Target::SameNode).simulate(TimingCase::Latest);
            run.time_in(Health::TwoWriters)
        };
        assert!(overlap(Setup::NoSurge) > Millis::ZERO);
        assert_eq!(overlap(Setup::Recreate), Millis::ZERO);
    }

    #[test]
    fn no_surge_has_a_multi_attach_error_that_resolves() {
        let run = typical(Setup::NoSurge, Target::OtherNode);
        assert_eq!(run.frames()[1].outcome(), "attached-elsewhere");
        assert_eq!(run.last().outcome(), "ok");
    }
}
