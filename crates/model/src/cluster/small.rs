//! A small cluster whose node dies: two nodes, one disk, one workload; and what comes of it.

use crate::Model;
use crate::cluster::api::access_modes::Modes;
use crate::cluster::api::command::Command;
use crate::cluster::api::id::PodId;
use crate::cluster::api::object::{Effect, Pod};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::spec::{ClaimSpec, Class, Driver, NodeSpec, PodSpec, WorkloadKind, WorkloadSpec};
use crate::cluster::controllers::kubelet::writers::Damage;
use crate::cluster::simulation::initial_state::Given;
use crate::cluster::state::world::World;
use crate::place::Name;
use crate::time::{Millis, Pace};
use crate::variants::variants;
use crate::volume::{AccessMode, Binding, Reclaim};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

/// What the pod belongs to.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    VariantArray,
)]
pub enum Workload {
    /// A Deployment, with the default strategy.
    #[strum(serialize = "Deployment")]
    Deployment,
    /// A StatefulSet.
    #[strum(serialize = "StatefulSet")]
    StatefulSet,
    /// A pod by itself: nothing makes another.
    #[strum(serialize = "Pod")]
    Pod,
}

/// What happens to the node.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    VariantArray,
)]
pub enum Failure {
    /// It loses power.
    #[strum(serialize = "power")]
    Power,
    /// It loses only the network to the API server: what runs there runs on.
    #[strum(serialize = "network")]
    Network,
}

/// What somebody does about it.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    VariantArray,
)]
pub enum Remedy {
    /// Nothing.
    #[strum(serialize = "wait")]
    Wait,
    /// Delete the pod with `--force`.
    #[strum(serialize = "force delete")]
    ForceDelete,
    /// Taint the node as out of service.
    #[strum(serialize = "out-of-service")]
    Taint,
    /// Delete the Node.
    #[strum(serialize = "delete Node")]
    DeleteNode,
    /// Bring the node back.
    #[strum(serialize = "repair")]
    Repair,
}

impl Workload {
    /// All of them.
    pub const ALL: [Workload; 3] = variants();

    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Failure {
    /// Both.
    pub const ALL: [Failure; 2] = variants();

    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Remedy {
    /// All of them.
    pub const ALL: [Remedy; 5] = variants();

    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// When somebody does something about it, unless another moment is asked for: late enough that the
/// pod is being deleted by then.
pub const ACTS_AFTER: Millis = Millis::minutes(10);

/// Nothing moves after so long.
pub const HORIZON: Millis = Millis::hours(24);

/// A node that fails, and what somebody does about it.
///
/// ```
/// use tsunagu_model::cluster::small::{Failure, Outage, Remedy, Workload};
///
/// let wait = Outage::new(Workload::StatefulSet, Failure::Power, Remedy::Wait);
/// assert_eq!(wait.outcome().back, None, "a StatefulSet's pod does not come back by itself");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Outage {
    /// What the pod belongs to.
    pub workload: Workload,
    /// Whether its volume can be used on several nodes at once (ReadWriteMany, a file share), and is
    /// not a disk for one.
    pub shared: bool,
    /// What happens to the node.
    pub failure: Failure,
    /// What somebody does about it.
    pub remedy: Remedy,
    /// When, counted from the failure.
    pub acts: Millis,
}

/// What came of it. Times are counted from the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outcome {
    /// When the pod, or its replacement, runs and is Ready: at the earliest and at the latest;
    /// `None`: never.
    pub back: Option<(Millis, Millis)>,
    /// Whether that is so at every pace, and not only when all goes quickly, or slowly, enough.
    pub sure: bool,
    /// How many processes could write to the volume at one time.
    pub writers: usize,
    /// What may have happened to its contents.
    pub damage: Option<Damage>,
}

/// Two nodes, a class of disks for one node, a claim and its pod, running and quiet.
#[must_use]
pub fn world(workload: Workload, pace: Pace) -> World {
    settled(written(workload, pace, false))
}

fn settled(mut world: World) -> World {
    let _ = world.apply(&Command::Settle(Millis::minutes(5)));
    world
}

/// The class `disk`: a disk of one node, made where the first pod goes.
#[must_use]
pub fn class() -> Class {
    Class {
        name: Name::made("disk"),
        driver: Name::made("disk"),
        binding: Binding::WaitForFirstConsumer,
        reclaim: Reclaim::Delete,
        expand: false,
        default: false,
        allowed: Vec::new(),
    }
}

/// A claim to a disk of that class for one node.
#[must_use]
pub fn claim(name: &str) -> ClaimSpec {
    ClaimSpec {
        namespace: Name::made("default"),
        name: Name::made(name),
        class: Some(Name::made("disk")),
        size: Quantity::gi(20),
        modes: Modes::from(AccessMode::ReadWriteOnce),
        block: false,
        source: None,
        classless: false,
        attributes: None,
        selector: Vec::new(),
        volume: None,
    }
}

/// The same as it is written, with nothing done about it yet. `never_force` is
/// `--disable-force-detach-on-timeout`.
#[must_use]
pub fn written(workload: Workload, pace: Pace, never_force: bool) -> World {
    with(workload, false, pace, never_force)
}

fn with(workload: Workload, shared: bool, pace: Pace, never_force: bool) -> World {
    let driver = if shared { Driver::file } else { Driver::disk };
    let node = |name: &str| NodeSpec { room: 10, ..NodeSpec::new(Name::made(name)) };
    let given = Given {
        drivers: [driver(Name::made("disk"))].into(),
        classes: [class()].into(),
        nodes: [node("node-a"), node("node-b")].into(),
        pace,
        never_force,
        ..Given::default()
    };
    let mut claim = claim("data");
    if shared {
        claim.modes = Modes::from(AccessMode::ReadWriteMany);
    }
    let controller = |kind, name, own: Option<ClaimSpec>| {
        let mounted = if own.is_none() { Vec::from([Name::made("data")]) } else { Vec::new() };
        let template = PodSpec::new(Name::made(name), mounted);
        Command::CreateWorkload(WorkloadSpec {
            kind,
            replicas: 1,
            template,
            claims: own.into_iter().collect(),
            when_scaled: Reclaim::Retain,
            when_deleted: Reclaim::Retain,
            stateful: Default::default(),
        })
    };
    let (shared, made) = match workload {
        Workload::Deployment => {
            let kind = WorkloadKind::RollingUpdate { surge: 1, unavailable: 0 };
            (Some(claim), controller(kind, "web", None))
        }
        Workload::StatefulSet => (None, controller(WorkloadKind::StatefulSet, "web", Some(claim))),
        Workload::Pod => {
            let pod = PodSpec::new(Name::made("web"), Vec::from([Name::made("data")]));
            (Some(claim), Command::CreatePod(pod))
        }
    };
    // Nothing here is given twice or leads nowhere, so nothing is refused.
    let mut world = World::new(given).unwrap_or_else(|_| unreachable!());
    let claim = shared.map(Command::CreateClaim);
    for command in claim.into_iter().chain([made]) {
        let _ = world.apply(&command);
    }
    world
}

impl Outage {
    /// With a disk for one node, and somebody who acts after [`ACTS_AFTER`].
    #[must_use]
    pub const fn new(workload: Workload, failure: Failure, remedy: Remedy) -> Outage {
        Outage { workload, shared: false, failure, remedy, acts: ACTS_AFTER }
    }

    /// The world before: a pod runs on node-a, and node-b is free.
    #[must_use]
    pub fn world(&self, pace: Pace) -> World {
        settled(with(self.workload, self.shared, pace, false))
    }

    /// The commands of the failure and of the remedy, with the time between them.
    #[must_use]
    pub fn commands(&self, world: &World) -> Vec<Command> {
        let Some((pod, node)) = world.pods().next().and_then(|(id, pod)| Some((id, pod.on()?))) else {
            return Vec::new();
        };
        let (fails, returns) = match self.failure {
            Failure::Power => (Command::PowerOff(node), Command::PowerOn(node)),
            Failure::Network => (Command::Disconnect(node), Command::Connect(node)),
        };
        let done = match self.remedy {
            Remedy::Wait => None,
            Remedy::ForceDelete => Some(Command::ForceDeletePod(pod)),
            Remedy::Taint => Some(Command::TaintOutOfService(node, Effect::NoExecute)),
            Remedy::DeleteNode => Some(Command::DeleteNode(node)),
            Remedy::Repair => Some(returns),
        };
        [fails, Command::Advance(self.acts)].into_iter().chain(done).collect()
    }

    /// What comes of it, at every pace.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let all = Pace::ALL.map(|pace| self.at(pace));
        let backs = || all.iter().filter_map(|one| one.back);
        let back = backs().map(|back| back.0).min().zip(backs().map(|back| back.1).max());
        Outcome {
            back,
            sure: matches!(backs().count(), 0 | 3),
            writers: all.iter().map(|one| one.writers).max().unwrap_or(0),
            damage: all.iter().filter_map(|one| one.damage).max(),
        }
    }

    fn at(&self, pace: Pace) -> Outcome {
        let mut world = self.world(pace);
        let failed = world.now();
        for command in self.commands(&world) {
            let _ = world.apply(&command);
        }
        let _ = world.apply(&Command::Advance(HORIZON));
        // A pod that never stopped is back when its node answers again.
        let runs = |(_, pod): (PodId, &Pod)| {
            let since = pod.running_since.filter(|_| pod.active() && pod.ready)?;
            Some(if since > failed { since - failed } else { self.acts })
        };
        let back = world.pods().filter_map(runs).min();
        Outcome {
            back: back.map(|back| (back, back)),
            sure: true,
            writers: world.volumes().map(|(_, volume)| volume.most_writers()).max().unwrap_or(0),
            damage: world.volumes().filter_map(|(_, volume)| volume.damage()).max(),
        }
    }
}
