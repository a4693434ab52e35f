//! What to do about it, in the dark: each way out was tried on a copy.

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
    /// Nothing can be written, and those with the votes come back: wait, and force nothing.
    #[strum(serialize = "wait-for-quorum")]
    WaitForQuorum,
    /// Nothing can be written, and nobody comes back: make sure that the lost are off, then begin
    /// anew from this member.
    #[strum(serialize = "restore-quorum")]
    RestoreQuorum {
        /// Who has the data.
        from: MemberId,
        /// Whether it has every confirmed write for certain.
        whole: bool,
    },
    /// Every balancer is lost: lead users and kubelets to the API servers and pods another way.
    #[strum(serialize = "another-door")]
    AnotherDoor,
    /// The node is off: once that is certain, taint it as out of service, and take that back later.
    #[strum(serialize = "taint")]
    Taint {
        /// Which.
        node: NodeId,
        /// Those that come back by it and not without.
        frees: Vec<WorkloadId>,
        /// The sessions, by number, that can go on elsewhere then.
        sessions: Vec<usize>,
    },
    /// The node runs on where nobody hears it: taint it not, force nothing of its pods away.
    #[strum(serialize = "leave-alone")]
    LeaveAlone(NodeId),
    /// The disks are out of reach and whole: mend the store, attach nothing elsewhere.
    #[strum(serialize = "mend-store")]
    MendStore {
        /// Its place among the machines.
        machine: usize,
    },
    /// Look into this volume before it is trusted.
    #[strum(serialize = "check-files")]
    CheckFiles(VolumeId),
}

impl Step {
    /// The stable name.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }
}

/// How long a way out is watched.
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
        // While the cluster itself still counts on its return, so does who waits for it.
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

/// From the first survivor; without one only a snapshot is left, which nobody here knows of.
fn restore(world: &quorum::World) -> Option<Step> {
    let alive = world.reach().up.within(world.placement().voters());
    alive.least().map(|from| Step::RestoreQuorum { from, whole: world.have_all(alive) })
}

/// The works that have more pods at work an hour after the taint than an hour after nothing.
fn freed(layout: &Layout, around: &Around, answer: &Answer, node: NodeId) -> Vec<WorkloadId> {
    let running = |command: Option<Command>| {
        let mut world = answer.dark.cluster.clone();
        for command in command.into_iter().chain([Command::Advance(WATCHED)]) {
            // While nothing is written the taint is refused, and frees nobody.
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
