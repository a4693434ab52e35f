//! The [conditions](crate::truth) of the verdicts and hints of the figures with a timeline. They
//! are evaluated in the cluster that the timeline draws, which has typical timing.

use super::{
    Discovery, HintText, Moment, Reason, Summary, final_node, moment, nearest_minute, reason,
    summary,
};
use crate::node_failure::simulation::Simulation;
use crate::node_failure::trace::cluster_at;
use crate::node_failure::{END, FigureState, Guess};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::cluster::{Damage, Node, Pod, Rule, Volume, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

const NODE_A: NodeId = NodeId::from_index(0);

/// Evaluates the sentences of the verdict at a time after the failure.
#[must_use]
pub fn check(simulation: &Simulation, guess: Option<Guess>, now: Millis) -> Vec<Check> {
    if let Some(moment) = moment(simulation, now) {
        return vec![moment.check(&Cluster::at(simulation.outage, now))];
    }
    let end = (simulation, &Cluster::at(simulation.outage, END));
    vec![
        summary(simulation).check(&end),
        reason(simulation, guess).check(&end),
    ]
}

/// Evaluates the sentence that is shown until the reader answers the quiz.
#[must_use]
pub fn check_quiz(simulation: &Simulation) -> Check {
    Summary::Quiz.check(&(simulation, &Cluster::at(simulation.outage, Millis::ZERO)))
}

/// The cluster at one time of an outage.
struct Cluster {
    world: World,
    /// The time of the fix, on the simulator's clock.
    fix_time: Millis,
}

impl Cluster {
    fn at(outage: Outage, elapsed: Millis) -> Cluster {
        let (world, _) = cluster_at(&outage, elapsed);
        let fix_time = world.now() - elapsed + outage.fix_delay;
        Cluster { world, fix_time }
    }

    fn node_a(&self) -> &Node {
        self.world.node(NODE_A).expect("a removed node is kept")
    }

    fn volume(&self) -> &Volume {
        self.world.volumes().next().expect("there is a volume").1
    }

    /// Returns the old pod, followed by its replacements.
    fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.world.pods().map(|(_, pod)| pod)
    }

    fn old_pod(&self) -> &Pod {
        self.pods().next().expect("a removed pod is kept")
    }

    fn new_pod(&self) -> Option<&Pod> {
        self.pods().skip(1).last()
    }

    /// Returns the Pod object that is bound to node-a.
    fn pod_on_node_a(&self) -> Option<&Pod> {
        (self.pods()).find(|pod| !pod.removed && pod.node_id() == Some(NODE_A))
    }

    fn is_reachable(&self, pod: &Pod) -> bool {
        let node = pod.node_id().and_then(|id| self.world.node(id));
        node.is_some_and(|node| node.powered && node.connected)
    }

    /// Returns the pod that runs, and that the API rightly lists as Ready.
    fn usable_pod(&self) -> Option<&Pod> {
        (self.pods()).find(|pod| {
            pod.is_active() && pod.ready && pod.process_running && self.is_reachable(pod)
        })
    }

    fn is_attached_to_node_a(&self) -> bool {
        (self.world.attachments().iter()).any(|it| it.node == NODE_A && it.attached)
    }

    fn was_detached_while_writing(&self) -> bool {
        self.volume().writes.iter().any(|it| it.interrupted)
    }
}

impl Statement<Cluster> for Moment {
    fn is_true(self, cluster: &Cluster) -> bool {
        let (node, pod) = (cluster.node_a(), cluster.pod_on_node_a());
        let is_reachable = node.powered && node.connected;
        match self {
            Moment::Silent => !is_reachable && node.is_ready() && node.removed_at.is_none(),
            Moment::Tolerated => !node.is_ready() && pod.is_some_and(Pod::is_active),
            Moment::Unconfirmed => pod.is_some_and(|pod| !pod.is_active()),
            Moment::Detaching => cluster.old_pod().removed && cluster.is_attached_to_node_a(),
            Moment::TooEarly => node.is_ready() && cluster.old_pod().removed && pod.is_some(),
            Moment::Tainted => node.out_of_service.is_some(),
            Moment::NodeDeleted => node.removed_at.is_some() && pod.is_some(),
            Moment::Returning => is_reachable,
            Moment::Releasing => {
                is_reachable && !cluster.old_pod().is_active() && cluster.is_attached_to_node_a()
            }
            Moment::NotReady => cluster.usable_pod().is_none(),
            Moment::Starting => {
                (cluster.pods()).any(|it| it.is_active() && cluster.is_reachable(it))
            }
        }
    }
}

impl Statement<(&Simulation, &Cluster)> for Summary {
    fn is_true(self, &(simulation, cluster): &(&Simulation, &Cluster)) -> bool {
        let (outage, usable) = (simulation.outage, cluster.usable_pod());
        let failed_at = cluster.fix_time - outage.fix_delay;
        let start = usable.and_then(|pod| pod.running_since);
        let has_started_in_time = (start.zip(simulation.selected().outcome.recovery)).is_some_and(
            |(start, (from, to))| (failed_at + from..=failed_at + to).contains(&start),
        );
        let waiting = || {
            Cluster::at(
                Outage {
                    fix: Fix::Wait,
                    ..outage
                },
                END,
            )
        };
        match self {
            Summary::Quiz => !cluster.node_a().powered && simulation.old_pod == "web-0",
            Summary::NeverRecovers => {
                outage.fix == Fix::Wait && !cluster.pods().any(|pod| pod.process_running)
            }
            Summary::NeverMoves => outage.fix == Fix::Wait && usable.is_none(),
            Summary::FixFails => outage.fix != Fix::Wait && usable.is_none(),
            Summary::Unmanaged => {
                let pod = cluster.old_pod();
                pod.owner.is_none() && !pod.is_active() && cluster.new_pod().is_none()
            }
            Summary::RecoversUnaided => has_started_in_time && waiting().usable_pod().is_some(),
            Summary::RecoversAfterFix => {
                has_started_in_time
                    && usable.is_some_and(|pod| {
                        pod.running_since >= Some(cluster.fix_time)
                            && pod.node_id() == Some(final_node(simulation))
                    })
            }
            Summary::NeverStopped => {
                let writes = &cluster.volume().writes;
                usable.is_some() && matches!(writes[..], [ref only] if only.end.is_none())
            }
            Summary::MayRecover => !outage.outcome().certain,
            Summary::ConcurrentWriters => {
                cluster.volume().damage() == Some(Damage::ConcurrentWriters)
            }
            Summary::SharedWriters => cluster.volume().max_concurrent_writers() > 1,
            Summary::DetachedWhileRunning => cluster.was_detached_while_writing(),
        }
    }
}

impl Statement<(&Simulation, &Cluster)> for Reason {
    fn is_true(self, &(simulation, cluster): &(&Simulation, &Cluster)) -> bool {
        let (outage, node) = (simulation.outage, cluster.node_a());
        let (old, new) = (cluster.old_pod(), cluster.new_pod());
        let minutes = |rule| simulation.trace.wait_duration(rule).map(nearest_minute);
        let is_cut_off = node.powered && !node.connected;
        let awaits_node_a = !old.removed && !old.is_active() && !cluster.is_reachable(old);
        let is_removed_by_fix = || {
            !Cluster::at(outage, outage.fix_delay - Millis(1))
                .old_pod()
                .removed
        };
        match self {
            Reason::UniqueIdentity => {
                outage.workload == Workload::StatefulSet && awaits_node_a && new.is_none()
            }
            Reason::StillAttached => {
                awaits_node_a
                    && cluster.is_attached_to_node_a()
                    && new.is_some_and(|pod| !pod.process_running)
            }
            Reason::DetachTimerNeverStarts => awaits_node_a && cluster.is_attached_to_node_a(),
            Reason::Unmanaged => old.owner.is_none() && !old.is_active() && new.is_none(),
            Reason::TooEarly => {
                let mut replacements = cluster.pods().skip(1);
                old.removed && replacements.any(|pod| pod.node_id() == Some(NODE_A))
            }
            Reason::SharedVolume => outage.shared && minutes(Rule::TaintTolerated) == Some(5),
            Reason::BothWrite => outage.shared && old.process_running && new.is_some(),
            Reason::BothWrote => {
                let end = cluster.volume().writes[0].end;
                outage.shared && node.connected && end >= Some(cluster.fix_time)
            }
            Reason::ForceDeleted => is_removed_by_fix() && minutes(Rule::StillInUse) == Some(6),
            Reason::ForceDeletedShared => {
                let scheduled = new.and_then(|pod| pod.node).map(|(_, time)| time);
                let at_once = cluster.fix_time..cluster.fix_time + Millis::secs(5);
                outage.shared && scheduled.is_some_and(|time| at_once.contains(&time))
            }
            Reason::Tainted => node.out_of_service.is_some(),
            Reason::NodeDeleted => {
                node.removed_at.is_some() && old.removed && minutes(Rule::StillInUse) == Some(6)
            }
            Reason::NodeDeletedShared => node.removed_at.is_some() && old.removed,
            Reason::Repaired => cluster.is_reachable(old) && old.removed && !old.process_running,
            Reason::RepairedBeforeEviction => cluster.is_reachable(old) && old.is_active(),
            Reason::RepairRacesEviction => {
                let recovers_after = |fix_delay| {
                    Cluster::at(
                        Outage {
                            fix_delay,
                            ..outage
                        },
                        END,
                    )
                    .usable_pod()
                    .is_some()
                };
                let (delay, minute) = (outage.fix_delay, Millis::minutes(1));
                outage.fix == Fix::Repair
                    && recovers_after(delay - minute)
                    && !recovers_after(delay + minute)
            }
            Reason::StillRunning => is_cut_off && old.process_running,
            Reason::DetachedAndStuck => {
                let is_stuck = |pod: &Pod| pod.node_id() == Some(NODE_A) && !pod.process_running;
                is_cut_off && cluster.was_detached_while_writing() && new.is_some_and(is_stuck)
            }
            Reason::DetachedWhileRunning => {
                is_cut_off && cluster.was_detached_while_writing() && new.is_none()
            }
        }
    }
}

impl Suggestion<FigureState> for Discovery {
    fn is_true(self, before: &FigureState, after: &FigureState) -> bool {
        let (old, new) = (before.outage, after.outage);
        match self {
            Discovery::Guess => before.guess.is_none() && old.fix == Fix::Wait,
            Discovery::ForceDelete => new.fix == Fix::ForceDelete,
            Discovery::Taint => new.fix == Fix::Taint,
            Discovery::Repair => new.fix == Fix::Repair && new.outcome().writers == 1,
            Discovery::TwoWriters => {
                let forced = Outage {
                    fix: Fix::Taint,
                    ..new
                };
                new.failure == Failure::Network && forced.outcome().writers > 1
            }
            Discovery::Unaided => {
                let settings = |it: Outage| {
                    usize::from(it.shared) + usize::from(it.workload == Workload::Deployment)
                };
                settings(new) == settings(old) + 1
            }
        }
    }
}

impl Suggestion<FigureState> for HintText {
    fn is_true(self, _: &FigureState, after: &FigureState) -> bool {
        let HintText::ResetToRecover = self;
        let outage = Outage {
            workload: Workload::Deployment,
            shared: true,
            ..after.outage
        };
        outage.fix == Fix::Wait && Cluster::at(outage, END).usable_pod().is_some()
    }
}
