//! Checks that limiting the controllers to the objects in a [`WorkSet`] does not change a result.
//!
//! Runs random clusters twice in lockstep: with an incrementally updated work set, and with one
//! that lists every object and caches nothing. Both must take the same actions at the same times.

use super::WorkSet;
use crate::cluster::state::quota::TrackedQuota;
use crate::cluster::{
    ClaimId, ClaimSpec, Command, CsiDriver, Event, EventKind, HOSTNAME, HostPort, InitialState,
    Label, NodeSpec, PodAffinityTerm, PodId, PodSelector, PodSpec, QuotaUsage, Requirement,
    ResourceList, ResourceQuota, Rule, Scheduling, SpreadConstraint, StorageClass, TaintEffect,
    VolumeLimit, WorkloadId, WorkloadKind, WorkloadSpec, World, ZONE, observed,
};
use crate::hash::fnv_1a;
use crate::names::{Name, NodeId, Zone};
use crate::time::Millis;
use crate::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;
use alloc::{format, vec};

const NODES: u32 = 6;
const WORKLOADS: u32 = 8;
/// The number of failures and user actions in each cluster, after its workloads are created.
const DISRUPTIONS: u32 = 24;
/// How long the controllers run after each command.
const STEP_DURATION: Millis = Millis::minutes(2);
/// The maximum number of rounds after each command, because preemption can go on forever.
const MAX_ROUNDS: usize = 50;

/// A reproducible source of arbitrary numbers.
struct Rng(u32);

impl Rng {
    fn below(&mut self, limit: u32) -> u32 {
        self.0 = fnv_1a(&self.0.to_be_bytes());
        // The low bits of FNV are mixed poorly.
        (self.0 >> 8) % limit
    }

    fn one_in(&mut self, count: u32) -> bool {
        self.below(count) == 0
    }

    fn choose<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len() as u32) as usize]
    }
}

fn pod_count(count: u32) -> ResourceList {
    ResourceList::from_iter([("pods", u64::from(count) * ResourceList::UNIT)])
}

/// Returns a cluster whose nodes, and sometimes whose quota, have too little room for all pods.
fn crowded_cluster(rng: &mut Rng) -> World {
    let driver = Name::new_unchecked("disk");
    let node = |index: u32| NodeSpec {
        zone: Some(Zone::new_unchecked(&format!("zone-{}", index % 3))),
        capacity: 3 + rng.below(4),
        limits: vec![VolumeLimit {
            driver: driver.clone(),
            advertised: Some(1 + rng.below(2)),
            actual: None,
        }],
        ..NodeSpec::new(Name::numbered("node-", index as usize))
    };
    let initial = InitialState {
        nodes: (0..NODES).map(node).collect(),
        classes: vec![StorageClass {
            binding_mode: VolumeBindingMode::WaitForFirstConsumer,
            is_default: true,
            ..StorageClass::new(driver.clone(), driver.clone())
        }],
        drivers: vec![CsiDriver::disk(driver)],
        ..InitialState::default()
    };
    let mut world = World::new(initial).expect("the names are unique");
    if rng.one_in(3) {
        world.quotas.push(TrackedQuota::new(ResourceQuota {
            namespace: Name::new_unchecked("default"),
            name: Name::new_unchecked("pods"),
            scopes: Vec::new(),
            hard: pod_count(2 * WORKLOADS),
            background: ResourceList::default(),
        }));
    }
    world
}

/// Returns the pod template of the workload with this index, with an arbitrary constraint.
fn pod_template(index: u32, rng: &mut Rng) -> PodSpec {
    let label = |index: u32| Label::new("app", &format!("{index}"));
    let mut template = PodSpec::new(Name::numbered("app-", index as usize), Vec::new());
    let any_workload = rng.below(WORKLOADS);
    let selected_workload = rng.choose(&[index, any_workload]);
    let pods = PodSelector {
        namespaces: vec![template.namespace.clone()],
        namespace_selector: None,
        labels: Some(vec![Requirement::from_label(label(selected_workload))]),
    };
    let topology_key: Arc<str> = rng.choose(&[HOSTNAME, ZONE]).into();
    let mut scheduling = Scheduling {
        labels: vec![label(index)],
        ..Scheduling::default()
    };
    match rng.below(7) {
        0 => scheduling.pod_affinity = vec![PodAffinityTerm { pods, topology_key }],
        1 => scheduling.pod_anti_affinity = vec![PodAffinityTerm { pods, topology_key }],
        2 => scheduling.spread.push(SpreadConstraint {
            pods,
            topology_key,
            max_skew: 1,
            min_domains: 1,
            honor_node_affinity: true,
            honor_taints: false,
        }),
        3 => template.one_per_node = true,
        4 => scheduling.host_ports.push(HostPort {
            port: 80,
            protocol: "TCP".into(),
            ip: None,
        }),
        _ => {}
    }
    template.scheduling = scheduling.into();
    template.priority = i32::from(rng.one_in(4));
    template.quota_usage = Arc::new(QuotaUsage {
        amounts: pod_count(1),
        ..QuotaUsage::default()
    });
    template
}

/// Returns the commands that create the workload with this index, and its PVC if it has one.
fn create_workload(index: u32, rng: &mut Rng) -> Vec<Command> {
    let mut template = pod_template(index, rng);
    let mut commands = Vec::new();
    let mut claim_templates = Vec::new();
    let claim = observed::Claim::pending(template.namespace.clone(), template.name.clone()).spec;
    let mut kind = WorkloadKind::Recreate;
    match rng.below(4) {
        0 => {
            kind = WorkloadKind::StatefulSet;
            claim_templates.push(claim);
        }
        1 => {
            template.claims.push(claim.name.clone());
            commands.push(Command::CreateClaim(ClaimSpec {
                access_modes: AccessMode::ReadWriteOncePod.into(),
                ..claim
            }));
        }
        2 => {
            kind = WorkloadKind::RollingUpdate {
                max_surge: 1,
                max_unavailable: 0,
            }
        }
        _ => {}
    }
    commands.push(Command::CreateWorkload(WorkloadSpec {
        claim_templates,
        when_scaled: ReclaimPolicy::Delete,
        ..WorkloadSpec::new(kind, 2 + rng.below(4), template)
    }));
    commands
}

/// Returns an arbitrary failure, repair or user action. It may be rejected.
fn disrupt(world: &World, rng: &mut Rng) -> Command {
    let node = NodeId(rng.below(NODES));
    let pod = PodId(rng.below(world.pods.len() as u32));
    let workload = WorkloadId(rng.below(WORKLOADS));
    match rng.below(24) {
        0 => Command::PowerOff(node),
        1 => Command::PowerOn(node),
        2 => Command::Disconnect(node),
        3 => Command::Connect(node),
        4 => Command::Cordon(node),
        5 => Command::DeleteNode(node),
        6 => Command::TaintOutOfService(node, TaintEffect::NoExecute),
        7 => Command::Rollout(workload),
        8 => Command::Scale(workload, rng.below(5)),
        9 => Command::DeleteClaim(ClaimId(rng.below(WORKLOADS))),
        10 => Command::ForceDeletePod(pod),
        // Deleting a pod is the most frequent command, because it updates the work set
        // incrementally. Most of the others cause a full rebuild.
        _ => Command::DeletePod(pod),
    }
}

/// Returns a work set that leaves out no object and has nothing cached.
fn everything(world: &World, log: &[Event]) -> WorkSet {
    WorkSet {
        events_seen: log.len(),
        nodes: world.nodes().map(|(id, _)| id).collect(),
        claims: world.claims().map(|(id, _)| id).collect(),
        workloads: world.workloads().map(|(id, _)| id).collect(),
        unscheduled_pods: world.pods().map(|(id, _)| id).collect(),
        scheduler: Default::default(),
    }
}

/// Two copies of a cluster, of which only `world` uses a long-lived work set.
struct Lockstep {
    seed: u32,
    world: World,
    log: Vec<Event>,
    work_set: WorkSet,
    reference: World,
    reference_log: Vec<Event>,
}

impl Lockstep {
    fn new(world: World, seed: u32) -> Lockstep {
        Lockstep {
            seed,
            work_set: WorkSet::new(&world, &[]),
            reference: world.clone(),
            world,
            log: Vec::new(),
            reference_log: Vec::new(),
        }
    }

    fn apply(&mut self, command: &Command) {
        let result = self.world.handle_command(command, &mut self.log);
        let expected = self
            .reference
            .handle_command(command, &mut self.reference_log);
        assert_eq!(result, expected, "seed {}", self.seed);
    }

    /// Runs the controllers for [`STEP_DURATION`], and compares the copies in every round.
    fn run(&mut self) {
        let Lockstep {
            seed,
            world,
            log,
            work_set,
            reference,
            reference_log,
        } = self;
        let end = world.now + STEP_DURATION;
        for _ in 0..MAX_ROUNDS {
            work_set.update(world, log);
            work_set.prune(world);
            let all = everything(reference, reference_log);
            let actions = reference.due_actions_in(&all);
            let wakeup = reference.next_wakeup_in(&all);
            for work_set in [&*work_set, &WorkSet::new(world, log)] {
                assert_eq!(world.due_actions_in(work_set), actions, "seed {seed}");
                assert_eq!(world.next_wakeup_in(work_set), wakeup, "seed {seed}");
            }

            if actions.is_empty() {
                if world.now == end {
                    break;
                }
                world.now = wakeup.unwrap_or(end).min(end);
                reference.now = world.now;
            }
            for action in actions {
                world.run_action(action, work_set, log);
                let mut all = everything(reference, reference_log);
                reference.run_action(action, &mut all, reference_log);
            }
        }
        assert!(log == reference_log && world == reference, "seed {seed}");
    }
}

#[test]
fn a_work_set_never_changes_a_result() {
    let mut rules = BTreeSet::new();
    let mut kinds = BTreeSet::new();
    let clusters = if tsunagu_tests::is_full_run() {
        1000
    } else {
        40
    };
    for seed in 0..clusters {
        let rng = &mut Rng(seed);
        let mut lockstep = Lockstep::new(crowded_cluster(rng), seed);
        for step in 0..WORKLOADS + DISRUPTIONS {
            let commands = if step < WORKLOADS {
                create_workload(step, rng)
            } else {
                vec![disrupt(&lockstep.world, rng)]
            };
            for command in &commands {
                lockstep.apply(command);
            }
            lockstep.run();
            let reasons = lockstep
                .world
                .pods
                .iter()
                .flat_map(|pod| &pod.unschedulable);
            rules.extend(reasons.map(|&(rule, _)| rule));
        }
        kinds.extend(lockstep.log.iter().map(|event| event.kind));
    }

    // The clusters must exercise everything that the scheduler keeps track of.
    assert!(kinds.contains(&EventKind::Preempted) && kinds.contains(&EventKind::Detached));
    for rule in [
        Rule::NodeUnavailable,
        Rule::InsufficientResources,
        Rule::HostPortConflict,
        Rule::ReadWriteOncePodConflict,
        Rule::MaxVolumeCount,
        Rule::VolumeNodeAffinityConflict,
        Rule::TopologySpread,
        Rule::PodAffinity,
        Rule::PodAntiAffinity,
    ] {
        assert!(rules.contains(&rule), "{rule:?}");
    }
}
