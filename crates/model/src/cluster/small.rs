//! A node failure scenario with two nodes, one volume and one workload.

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

/// The kind of workload that owns the pod.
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
    /// A Deployment with the default strategy.
    #[strum(serialize = "Deployment")]
    Deployment,
    /// A StatefulSet.
    #[strum(serialize = "StatefulSet")]
    StatefulSet,
    /// A bare pod, which no controller replaces.
    #[strum(serialize = "Pod")]
    Pod,
}

/// How the node fails.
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
    /// The node loses power.
    #[strum(serialize = "power")]
    Power,
    /// The node loses its connection to the API server, and its pods keep running.
    #[strum(serialize = "network")]
    Network,
}

/// How the user responds to the failure.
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
    /// Do nothing.
    #[strum(serialize = "wait")]
    Wait,
    /// Delete the pod with `--force`.
    #[strum(serialize = "force delete")]
    ForceDelete,
    /// Add the out-of-service taint to the node.
    #[strum(serialize = "out-of-service")]
    Taint,
    /// Delete the Node object.
    #[strum(serialize = "delete Node")]
    DeleteNode,
    /// Bring the node back.
    #[strum(serialize = "repair")]
    Repair,
}

impl Workload {
    /// All workload kinds.
    pub const ALL: [Workload; 3] = variants();

    /// Returns the stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Failure {
    /// All failures.
    pub const ALL: [Failure; 2] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Remedy {
    /// All fixes.
    pub const ALL: [Remedy; 5] = variants();

    /// Returns the stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The default time from the failure to the fix. It is late enough that the pod is Terminating by
/// then.
pub const ACTS_AFTER: Millis = Millis::minutes(10);

/// How long to simulate. Nothing changes after this time.
pub const HORIZON: Millis = Millis::hours(24);

/// A node failure and the user's response.
///
/// ```
/// use tsunagu_model::cluster::small::{Failure, Outage, Remedy, Workload};
///
/// let wait = Outage::new(Workload::StatefulSet, Failure::Power, Remedy::Wait);
/// assert_eq!(wait.outcome().back, None, "a StatefulSet pod does not recover without action");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Outage {
    /// The kind of workload that owns the pod.
    pub workload: Workload,
    /// `true` for a ReadWriteMany file share, `false` for a ReadWriteOnce disk.
    pub shared: bool,
    /// How the node fails.
    pub failure: Failure,
    /// How the user responds.
    pub remedy: Remedy,
    /// The time from the failure to the fix.
    pub acts: Millis,
}

/// The result of an outage. Times are relative to the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outcome {
    /// The earliest and latest time at which the pod or its replacement is Ready, or `None` if it
    /// never is.
    pub back: Option<(Millis, Millis)>,
    /// Whether the result is the same with early, typical and late timing.
    pub sure: bool,
    /// The maximum number of processes that could write to the volume at the same time.
    pub writers: usize,
    /// The possible damage to the volume's contents.
    pub damage: Option<Damage>,
}

/// Returns a stable cluster with two nodes, a StorageClass for single-node disks, and one running
/// pod with its PVC.
#[must_use]
pub fn world(workload: Workload, pace: Pace) -> World {
    settled(written(workload, pace, false))
}

fn settled(mut world: World) -> World {
    let _ = world.apply(&Command::Settle(Millis::minutes(5)));
    world
}

/// Returns the StorageClass `disk`, which provisions single-node disks with WaitForFirstConsumer.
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

/// Returns a ReadWriteOnce PVC of the StorageClass `disk`.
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

/// Returns the same cluster as `world`, before any controller has run. `disable_force_detach` is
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
    // This cannot fail, because there are no duplicate or unknown names.
    let mut world = World::new(given).unwrap_or_else(|_| unreachable!());
    let claim = shared.map(Command::CreateClaim);
    for command in claim.into_iter().chain([made]) {
        let _ = world.apply(&command);
    }
    world
}

impl Outage {
    /// Creates an outage with a ReadWriteOnce disk and a fix after [`DEFAULT_FIX_DELAY`].
    #[must_use]
    pub const fn new(workload: Workload, failure: Failure, remedy: Remedy) -> Outage {
        Outage { workload, shared: false, failure, remedy, acts: ACTS_AFTER }
    }

    /// Returns the cluster before the failure. The pod runs on node-a, and node-b is empty.
    #[must_use]
    pub fn world(&self, pace: Pace) -> World {
        settled(with(self.workload, self.shared, pace, false))
    }

    /// Returns the commands for the failure, the delay and the fix.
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

    /// Returns the result, combined over all timings.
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
        // A pod that never stopped recovers when its node is reachable again.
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
