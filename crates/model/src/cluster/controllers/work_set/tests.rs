use super::WorkSet;
use crate::cluster::{
    ClaimSpec, Command, CsiDriver, Event, EventKind, HOSTNAME, InitialState, Label, NodeSpec,
    PodAffinityTerm, PodId, PodSelector, PodSpec, Requirement, Rule, Scheduling, SpreadConstraint,
    StorageClass, VolumeLimit, WorkloadKind, WorkloadSpec, World, ZONE, observed,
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

/// A reproducible source of arbitrary numbers.
struct Rng(u32);

impl Rng {
    fn below(&mut self, limit: u32) -> u32 {
        self.0 = fnv_1a(&self.0.to_be_bytes());
        (self.0 >> 8) % limit
    }
}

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
            name: driver.clone(),
            driver: driver.clone(),
            binding_mode: VolumeBindingMode::WaitForFirstConsumer,
            reclaim_policy: ReclaimPolicy::Delete,
            allow_volume_expansion: false,
            is_default: true,
            allowed_topologies: Vec::new(),
        }],
        drivers: vec![CsiDriver::disk(driver)],
        ..InitialState::default()
    };
    World::new(initial).expect("the names are unique")
}

/// Returns the commands that create a workload with arbitrary constraints.
fn create_workload(index: u32, rng: &mut Rng) -> Vec<Command> {
    let label = |index: u32| Label::new("app", &format!("{index}"));
    let name = Name::numbered("app-", index as usize);
    let mut template = PodSpec::new(name.clone(), Vec::new());
    let selected = [index, rng.below(WORKLOADS)][rng.below(2) as usize];
    let pods = PodSelector {
        namespaces: vec![template.namespace.clone()],
        namespace_selector: None,
        labels: Some(vec![Requirement::from_label(label(selected))]),
    };
    let topology_key: Arc<str> = [HOSTNAME, ZONE][rng.below(2) as usize].into();
    let mut scheduling = Scheduling {
        labels: vec![label(index)],
        ..Scheduling::default()
    };
    match rng.below(5) {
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
        _ => {}
    }
    template.scheduling = scheduling.into();
    template.priority = i32::from(rng.below(4) == 0);

    let mut commands = Vec::new();
    let mut claim_templates = Vec::new();
    let claim = observed::Claim::pending(template.namespace.clone(), name).spec;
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
        _ => {}
    }
    commands.push(Command::CreateWorkload(WorkloadSpec {
        kind,
        replicas: 2 + rng.below(4),
        template,
        claim_templates,
        when_scaled: ReclaimPolicy::Retain,
        when_deleted: ReclaimPolicy::Retain,
        stateful_set_policy: Default::default(),
    }));
    commands
}

fn disrupt(world: &World, rng: &mut Rng) -> Command {
    let node = NodeId(rng.below(NODES));
    match rng.below(12) {
        0 => Command::PowerOff(node),
        1 => Command::Cordon(node),
        2 => Command::DeleteNode(node),
        _ => Command::DeletePod(PodId(rng.below(world.pods.len() as u32))),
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

#[test]
fn a_work_set_never_changes_a_result() {
    let mut rules = BTreeSet::new();
    let mut kinds = BTreeSet::new();
    for seed in 0..100 {
        let rng = &mut Rng(seed);
        let mut world = crowded_cluster(rng);
        let mut reference = world.clone();
        let (mut log, mut reference_log) = (Vec::new(), Vec::new());
        let mut work_set = WorkSet::new(&world, &log);
        for step in 0..4 * WORKLOADS {
            let commands = if step < WORKLOADS {
                create_workload(step, rng)
            } else {
                vec![disrupt(&world, rng)]
            };
            for command in &commands {
                let result = world.handle_command(command, &mut log);
                assert_eq!(
                    result,
                    reference.handle_command(command, &mut reference_log)
                );
            }

            // Preemption can go on forever, so limit the number of rounds.
            let end = world.now + Millis::minutes(2);
            for _ in 0..50 {
                work_set.update(&world, &log);
                work_set.prune(&world);
                let actions = world.due_actions_in(&work_set);
                let all = everything(&reference, &reference_log);
                let expected = (
                    reference.due_actions_in(&all),
                    reference.next_wakeup_in(&all),
                );
                assert_eq!(
                    (actions.clone(), world.next_wakeup_in(&work_set)),
                    expected,
                    "seed {seed}, step {step}"
                );
                assert_eq!(
                    (world.due_actions(), world.next_wakeup()),
                    expected,
                    "seed {seed}, step {step}"
                );
                if actions.is_empty() {
                    world.now = world.next_wakeup().unwrap_or(end).min(end);
                    reference.now = world.now;
                }
                for action in actions {
                    world.run_action(action, &mut work_set, &mut log);
                    let mut all = everything(&reference, &reference_log);
                    reference.run_action(action, &mut all, &mut reference_log);
                }
            }
            assert!(
                log == reference_log && world == reference,
                "seed {seed}, step {step}"
            );
            let reasons = world.pods.iter().flat_map(|pod| &pod.unschedulable);
            rules.extend(reasons.map(|&(rule, _)| rule));
        }
        kinds.extend(log.iter().map(|event| event.kind));
    }

    // The clusters must exercise everything that the scheduler keeps track of.
    assert!(kinds.contains(&EventKind::Preempted) && kinds.contains(&EventKind::Detached));
    for rule in [
        Rule::NodeUnavailable,
        Rule::InsufficientResources,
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
