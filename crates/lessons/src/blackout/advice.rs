//! Recommends what to do during an outage. Each fix is first simulated on a copy of the state.

use super::answer::{Answer, Risk};
use super::layout::{Around, Layout, Part};
use super::sessions::Standing;
use alloc::vec::Vec;
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::cluster::{self, Command, Effect, VolumeId, WorkloadId};
use tsunagu_model::place::NodeId;
use tsunagu_model::quorum::{self, MemberId};
use tsunagu_model::time::Millis;

/// A step of the runbook.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Step {
    /// Quorum is lost, but the failed voting members will return. Wait, and do not force anything.
    #[strum(serialize = "wait-for-quorum")]
    WaitForQuorum,
    /// Quorum is permanently lost. Make sure that the failed members are shut down, then start a
    /// new etcd cluster from a surviving member.
    #[strum(serialize = "restore-quorum")]
    RestoreQuorum {
        /// The surviving member to restore from.
        from: MemberId,
        /// Whether the member is guaranteed to have every committed write.
        whole: bool,
    },
    /// All load balancers are down. Route users and kubelets to the API servers and pods some other
    /// way.
    #[strum(serialize = "another-door")]
    AnotherDoor,
    /// The node is shut down. Confirm this, add the out-of-service taint, and remove the taint
    /// later.
    #[strum(serialize = "taint")]
    Taint {
        /// The node to taint.
        node: NodeId,
        /// The workloads that recover only with the taint.
        frees: Vec<WorkloadId>,
        /// The indices of the sessions that can then resume on another node.
        sessions: Vec<usize>,
    },
    /// The node is unreachable but still running. Do not taint it or force delete its pods.
    #[strum(serialize = "leave-alone")]
    LeaveAlone(NodeId),
    /// The disks are unreachable but intact. Repair the storage backend, and do not attach them
    /// elsewhere.
    #[strum(serialize = "mend-store")]
    MendStore {
        /// The index of the storage backend among the machines.
        machine: usize,
    },
    /// Check the volume's filesystem before trusting its contents.
    #[strum(serialize = "check-files")]
    CheckFiles(VolumeId),
}

impl Step {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }
}

/// How long to simulate after applying a fix.
const WATCHED: Millis = Millis::hours(1);

pub(super) fn steps(layout: &Layout, answer: &Answer) -> Vec<Step> {
    let (mut steps, dark) = (Vec::new(), &answer.dark);
    let around = layout.reach(dark.failed);
    let writes = dark.quorum.leader().is_some();
    if !writes {
        steps.extend(match answer.question.lasts {
            Some(_) => Some(Step::WaitForQuorum),
            None => restore(&dark.quorum),
        });
    }
    let mut balancers = layout.of(Part::Balancer).peekable();
    if balancers.peek().is_some() && !balancers.any(|balancer| around.lives(balancer)) {
        steps.push(Step::AnotherDoor);
    }
    for (id, node) in dark.cluster.nodes() {
        if node.powered {
            if !node.connected && writes {
                steps.push(Step::LeaveAlone(id));
            }
            continue;
        }
        // If the node will return and none of its pods has been evicted yet, keep waiting as the
        // cluster does.
        let evicted = |(_, pod): (_, &cluster::Pod)| pod.on() == Some(id) && pod.deleted.is_some();
        if answer.question.lasts.is_some() && !dark.cluster.pods().any(evicted) {
            continue;
        }
        let frees = freed(layout, &around, answer, id);
        let sessions = answer.sessions.iter().enumerate().filter(|(_, session)| {
            session.node == Some(id) && matches!(session.standing.dark, Standing::AfterFencing(_))
        });
        let sessions: Vec<usize> = sessions.map(|(at, _)| at).collect();
        if writes && !(frees.is_empty() && sessions.is_empty()) {
            steps.push(Step::Taint { node: id, frees, sessions });
        }
    }
    let stores = layout.of(Part::Store).filter(|&store| !around.lives(store));
    steps.extend(stores.map(|machine| Step::MendStore { machine }));
    let harmed = answer.volumes.iter().filter(|volume| volume.risk.end >= Risk::Cut);
    steps.extend(harmed.map(|volume| Step::CheckFiles(volume.volume)));
    steps
}

/// Returns the step that restores quorum from the first surviving member. Without a survivor only
/// an etcd snapshot can help, and snapshots are not modeled.
fn restore(world: &quorum::World) -> Option<Step> {
    let alive = world.reach().up.within(world.placement().voters());
    alive.least().map(|from| Step::RestoreQuorum { from, whole: world.have_all(alive) })
}

/// Returns the workloads that have more working pods an hour after the taint than they would
/// without it.
fn freed(layout: &Layout, around: &Around, answer: &Answer, node: NodeId) -> Vec<WorkloadId> {
    let running = |command: Option<Command>| {
        let mut world = answer.dark.cluster.clone();
        for command in command.into_iter().chain([Command::Advance(WATCHED)]) {
            // While the API is not writable, the taint is rejected and has no effect.
            let _ = world.apply(&command);
        }
        let count = |id: WorkloadId| {
            let own = |pod: &cluster::Pod| pod.owner.is_some_and(|owner| owner.workload == id);
            let works = |pod: &cluster::Pod| pod.alive && pod.ready && layout.reads(around, &world, pod);
            world.pods().filter(|(_, pod)| own(pod) && works(pod)).count()
        };
        answer.apps.iter().map(|app| count(app.workload)).collect::<Vec<_>>()
    };
    let (without, with) = (running(None), running(Some(Command::TaintOutOfService(node, Effect::NoExecute))));
    let more =
        answer.apps.iter().zip(without.iter().zip(&with)).filter(|(_, (without, with))| with > without);
    more.map(|(app, _)| app.workload).collect()
}
