//! A node failure scenario with two nodes, one volume and one workload.

use super::{Label, Scheduling};
use crate::Model;
use crate::cluster::api::access_modes::AccessModes;
use crate::cluster::api::command::Command;
use crate::cluster::api::id::PodId;
use crate::cluster::api::object::{Pod, TaintEffect};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::spec::{
    ClaimSpec, CsiDriver, NodeSpec, PodSpec, StorageClass, WorkloadKind, WorkloadSpec,
};
use crate::cluster::controllers::kubelet::writers::Damage;
use crate::cluster::simulation::initial_state::InitialState;
use crate::cluster::state::world::World;
use crate::names::Name;
use crate::time::{Millis, TimingCase};
use crate::variants::variants;
use crate::volume::{AccessMode, VolumeBindingMode};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

pub use crate::cluster::analysis::forecast::HORIZON;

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
    Deployment,
    /// A StatefulSet.
    StatefulSet,
    /// A bare pod, which no controller replaces.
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
pub enum Fix {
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

impl Fix {
    /// All fixes.
    pub const ALL: [Fix; 5] = variants();

    /// Returns the stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The default time from the failure to the fix. It is late enough that the pod is Terminating by
/// then.
pub const DEFAULT_FIX_DELAY: Millis = Millis::minutes(10);

/// A node failure and the user's response.
///
/// ```
/// use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
///
/// // A StatefulSet pod does not recover without action.
/// let outage = Outage::new(Workload::StatefulSet, Failure::Power, Fix::Wait);
/// assert_eq!(outage.outcome().recovery, None);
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
    pub fix: Fix,
    /// The time from the failure to the fix.
    pub fix_delay: Millis,
}

/// The result of an outage. Times are relative to the failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outcome {
    /// The earliest and latest time at which the pod or its replacement is Ready, or `None` if it
    /// never is.
    pub recovery: Option<(Millis, Millis)>,
    /// Whether early, typical and late timing all agree on whether the pod recovers.
    pub certain: bool,
    /// The maximum number of processes that could write to the volume at the same time.
    pub writers: usize,
    /// The possible damage to the volume's contents.
    pub damage: Option<Damage>,
}

/// Returns a stable cluster with two nodes, a StorageClass for single-node disks, and one running
/// pod with its PVC.
#[must_use]
pub fn world(workload: Workload, timing_case: TimingCase) -> World {
    let options = WorldOptions {
        timing_case,
        ..WorldOptions::default()
    };
    settle(build_world(workload, options))
}

/// The names of the workload and its PVC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectNames {
    /// The name of the workload, from which its pods get theirs.
    pub workload: Name,
    /// The name of the PVC.
    pub claim: Name,
}

impl Default for ObjectNames {
    fn default() -> ObjectNames {
        ObjectNames {
            workload: Name::new_unchecked("web"),
            claim: Name::new_unchecked("data"),
        }
    }
}

/// Returns the same cluster as [`world`], with a Deployment and a PVC that have the given names. If
/// `shared`, the volume is a ReadWriteMany file share instead of a disk.
#[must_use]
pub fn deployment_world(names: ObjectNames, shared: bool, timing_case: TimingCase) -> World {
    let options = WorldOptions {
        timing_case,
        shared,
        names,
        ..WorldOptions::default()
    };
    settle(build_world(Workload::Deployment, options))
}

fn settle(mut world: World) -> World {
    // Advancing the clock is never rejected.
    let _ = world.apply(&Command::Settle(Millis::minutes(5)));
    world
}

/// Returns the StorageClass `disk`, which provisions single-node disks with WaitForFirstConsumer.
#[must_use]
pub fn storage_class() -> StorageClass {
    StorageClass {
        binding_mode: VolumeBindingMode::WaitForFirstConsumer,
        ..StorageClass::new(Name::new_unchecked("disk"), Name::new_unchecked("disk"))
    }
}

/// Returns a ReadWriteOnce PVC of the StorageClass `disk`.
#[must_use]
pub fn claim(name: &str) -> ClaimSpec {
    ClaimSpec {
        class: Some(Name::new_unchecked("disk")),
        ..ClaimSpec::new(Name::new_unchecked(name), Quantity::from_gib(20))
    }
}

/// Returns the same cluster as `world`, before any controller has run. `disable_force_detach`
/// corresponds to the kube-controller-manager flag `--disable-force-detach-on-timeout`.
#[must_use]
pub fn unsettled_world(
    workload: Workload,
    timing_case: TimingCase,
    disable_force_detach: bool,
) -> World {
    let options = WorldOptions {
        timing_case,
        disable_force_detach,
        ..WorldOptions::default()
    };
    build_world(workload, options)
}

/// The settings of the example cluster.
#[derive(Default)]
struct WorldOptions {
    names: ObjectNames,
    timing_case: TimingCase,
    /// Whether the volume is a ReadWriteMany file share.
    shared: bool,
    /// `--disable-force-detach-on-timeout`
    disable_force_detach: bool,
}

/// Creates the cluster and its objects.
fn build_world(workload: Workload, options: WorldOptions) -> World {
    let WorldOptions {
        names,
        timing_case,
        shared,
        disable_force_detach,
    } = options;
    let driver = if shared {
        CsiDriver::file
    } else {
        CsiDriver::disk
    };
    let node = |name: &str| NodeSpec {
        capacity: 10,
        ..NodeSpec::new(Name::new_unchecked(name))
    };
    let initial_state = InitialState {
        drivers: [driver(Name::new_unchecked("disk"))].into(),
        classes: [storage_class()].into(),
        nodes: [node("node-a"), node("node-b")].into(),
        timing_case,
        disable_force_detach,
        ..InitialState::default()
    };

    let mut claim = claim(names.claim.as_str());
    if shared {
        claim.access_modes = AccessModes::from(AccessMode::ReadWriteMany);
    }
    let pod = |claims| PodSpec {
        scheduling: Scheduling {
            labels: [Label::new("app", names.workload.as_str())].into(),
            ..Scheduling::default()
        }
        .into(),
        ..PodSpec::new(names.workload.clone(), claims)
    };
    let create_workload = |kind, template, claim_templates| {
        Command::CreateWorkload(WorkloadSpec {
            claim_templates,
            ..WorkloadSpec::new(kind, 1, template)
        })
    };

    let claim_names = Vec::from([claim.name.clone()]);
    let commands = match workload {
        Workload::Deployment => {
            // The defaults of 25% each, rounded for one replica.
            let kind = WorkloadKind::RollingUpdate {
                max_surge: 1,
                max_unavailable: 0,
            };
            let deployment = create_workload(kind, pod(claim_names), Vec::new());
            Vec::from([Command::CreateClaim(claim), deployment])
        }
        Workload::StatefulSet => {
            let kind = WorkloadKind::StatefulSet;
            Vec::from([create_workload(kind, pod(Vec::new()), Vec::from([claim]))])
        }
        Workload::Pod => Vec::from([
            Command::CreateClaim(claim),
            Command::CreatePod(pod(claim_names)),
        ]),
    };

    let mut world =
        World::new(initial_state).expect("the example has no duplicate or unknown names");
    for command in commands {
        // The specs are valid and their names are unused, so nothing is rejected.
        let _ = world.apply(&command);
    }
    world
}

impl Outage {
    /// Creates an outage with a ReadWriteOnce disk and a fix after [`DEFAULT_FIX_DELAY`].
    #[must_use]
    pub const fn new(workload: Workload, failure: Failure, fix: Fix) -> Outage {
        Outage {
            workload,
            shared: false,
            failure,
            fix,
            fix_delay: DEFAULT_FIX_DELAY,
        }
    }

    /// Returns the cluster before the failure. The pod runs on node-a, and node-b is empty.
    #[must_use]
    pub fn world(&self, timing_case: TimingCase) -> World {
        let options = WorldOptions {
            timing_case,
            shared: self.shared,
            ..WorldOptions::default()
        };
        settle(build_world(self.workload, options))
    }

    /// Returns the commands for the failure, the delay and the fix.
    #[must_use]
    pub fn commands(&self, world: &World) -> Vec<Command> {
        let scheduled = |(id, pod): (PodId, &Pod)| Some((id, pod.node_id()?));
        let Some((pod, node)) = world.pods().next().and_then(scheduled) else {
            return Vec::new();
        };
        let (fail, restore) = match self.failure {
            Failure::Power => (Command::PowerOff(node), Command::PowerOn(node)),
            Failure::Network => (Command::Disconnect(node), Command::Connect(node)),
        };
        let fix_command = match self.fix {
            Fix::Wait => None,
            Fix::ForceDelete => Some(Command::ForceDeletePod(pod)),
            Fix::Taint => Some(Command::TaintOutOfService(node, TaintEffect::NoExecute)),
            Fix::DeleteNode => Some(Command::DeleteNode(node)),
            Fix::Repair => Some(restore),
        };
        [fail, Command::Advance(self.fix_delay)]
            .into_iter()
            .chain(fix_command)
            .collect()
    }

    /// Returns the result, combined over all timings.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let outcomes = TimingCase::ALL.map(|timing_case| self.outcome_at(timing_case));
        let recoveries = || outcomes.iter().filter_map(|run| run.recovery);
        let earliest = recoveries().map(|(earliest, _)| earliest).min();
        let latest = recoveries().map(|(_, latest)| latest).max();
        let recovered = recoveries().count();
        Outcome {
            recovery: earliest.zip(latest),
            certain: recovered == 0 || recovered == outcomes.len(),
            writers: outcomes.iter().map(|run| run.writers).max().unwrap_or(0),
            damage: outcomes.iter().filter_map(|run| run.damage).max(),
        }
    }

    fn outcome_at(&self, timing_case: TimingCase) -> Outcome {
        let mut world = self.world(timing_case);
        let failed_at = world.now();
        for command in self.commands(&world) {
            // A fix is rejected if its target is already gone, and then has no effect.
            let _ = world.apply(&command);
        }

        // Advancing the clock is never rejected.
        let _ = world.apply(&Command::Advance(HORIZON));
        // If a pod kept running throughout the outage, it counts as recovered at the time of the
        // fix, when its node becomes reachable again.
        let ready_after = |(_, pod): (PodId, &Pod)| {
            let since = pod.running_since.filter(|_| pod.is_active() && pod.ready)?;
            Some(if since > failed_at {
                since - failed_at
            } else {
                self.fix_delay
            })
        };
        let recovery = world.pods().filter_map(ready_after).min();
        Outcome {
            recovery: recovery.map(|recovery| (recovery, recovery)),
            certain: true,
            writers: world
                .volumes()
                .map(|(_, volume)| volume.max_concurrent_writers())
                .max()
                .unwrap_or(0),
            damage: world
                .volumes()
                .filter_map(|(_, volume)| volume.damage())
                .max(),
        }
    }
}
