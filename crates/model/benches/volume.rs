//! Benchmarks the cost of a command with 100 volumes and with a million. Run it with
//! `cargo bench -p tsunagu-model --bench volume`.
//!
//! There are three access patterns:
//! - *spread*: applies one kind of command to every PVC, in scattered order, before the next kind.
//!   With a million volumes, nothing that a command needs is in the CPU caches.
//! - *in turn*: uses the same scattered order, but applies all ten commands to one PVC before the
//!   next. This resembles real use.
//! - *same*: uses the same 100 PVCs repeatedly in both clusters. This excludes memory latency, so
//!   any remaining difference comes from the model's logic.
//!
//! The benchmark fails if *in turn* exceeds `MAX_RATIO` or `MAX_NANOS`. *spread* is the worst case
//! and has no budget: PVCs and PVs are stored separately, so each command causes two or three cache
//! misses, and costs at least three times as much as in a cluster that fits in the L1 cache.
//!
//! Each round measures both clusters, and the medians of the rounds are reported, so that other
//! load on the machine affects both equally.
#![allow(clippy::unwrap_used, reason = "a benchmark panics if its setup fails")]

use std::hint::black_box;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimSpec, Command, Node, ReclaimPolicy, StorageClass, VolumeBindingMode,
    World,
};

const SMALL: usize = 100;
const LARGE: usize = 1_000_000;
const ROUNDS: usize = 5;
/// The number of PVC lifecycles per measurement. The *same* pattern runs a tenth as many.
const LIFECYCLES: usize = 1_000_000;
/// The number of PVCs whose commands are prepared at a time, outside the timed section.
const BATCH_SIZE: usize = 1000;
/// The budget for the cost in the large cluster, relative to the small one.
const MAX_RATIO: f64 = 3.0;
/// The budget for the cost in the large cluster, in nanoseconds per command.
const MAX_NANOS: f64 = 500.0;

#[derive(Clone, Copy, Debug)]
enum CommandKind {
    Attach,
    RejectedAttach,
    Mount,
    SecondMount,
    RejectedDetach,
    Unmount,
    UnmountAll,
    Detach,
    DeleteClaim,
    CreateClaim,
}

/// The commands in the lifecycle of a PVC. Together they leave the number of existing volumes
/// unchanged.
const COMMAND_KINDS: [CommandKind; 10] = [
    CommandKind::Attach,
    CommandKind::RejectedAttach,
    CommandKind::Mount,
    CommandKind::SecondMount,
    CommandKind::RejectedDetach,
    CommandKind::Unmount,
    CommandKind::UnmountAll,
    CommandKind::Detach,
    CommandKind::DeleteClaim,
    CommandKind::CreateClaim,
];

/// Nanoseconds for each kind of command.
type Costs = [f64; COMMAND_KINDS.len()];

fn main() -> ExitCode {
    // For each pattern, the results of every round with the small and the large cluster.
    let [mut spread, mut in_turn, mut same]: [[Vec<Costs>; 2]; 3] = Default::default();
    for round in 1..=ROUNDS {
        println!("round {round} of {ROUNDS}");
        for (index, volumes) in [SMALL, LARGE].into_iter().enumerate() {
            let mut fixture = Fixture::new(volumes);
            spread[index].push(fixture.measure_spread(LIFECYCLES, volumes));
            in_turn[index].push(fixture.measure_in_turn(LIFECYCLES));
            same[index].push(fixture.measure_spread(LIFECYCLES / 10, SMALL));
        }
    }

    println!("\nnanoseconds per command, median of {ROUNDS} rounds");
    println!("{:<24}{SMALL:>10}{LARGE:>12}{:>8}", "", "ratio");
    let print_row = |name: &str, [small, large]: [f64; 2]| {
        println!("{name:<24}{small:>10.1}{large:>12.1}{:>8.2}", large / small);
    };

    for (index, kind) in COMMAND_KINDS.iter().enumerate() {
        let medians = spread
            .each_ref()
            .map(|costs| median(costs, |costs| costs[index]));
        print_row(&format!("spread, {kind:?}"), medians);
    }

    let mean = |costs: &Costs| costs.iter().sum::<f64>() / COMMAND_KINDS.len() as f64;
    let medians = |rounds: &[Vec<Costs>; 2]| rounds.each_ref().map(|costs| median(costs, mean));
    println!();
    print_row("spread", medians(&spread));
    print_row("in turn", medians(&in_turn));
    print_row("same", medians(&same));

    let [small, large] = medians(&in_turn);
    let within_budget = large <= MAX_RATIO * small && large <= MAX_NANOS;
    let verdict = if within_budget { "met" } else { "MISSED" };
    println!("\nbudget, in turn: at most {MAX_RATIO} times and {MAX_NANOS} ns: {verdict}");
    if within_budget {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

struct Fixture {
    world: World,
    /// The existing PVCs with the numbers in their names, in access order.
    order: Vec<(ClaimId, usize)>,
    pods: [Name; 2],
}

impl Fixture {
    fn new(volumes: usize) -> Fixture {
        let class = StorageClass {
            name: name("disk"),
            binding_mode: VolumeBindingMode::Immediate,
            reclaim_policy: ReclaimPolicy::Delete,
        };
        let nodes = ["node-a", "node-b"].map(|text| Node {
            name: name(text),
            zone: None,
        });
        let mut fixture = Fixture {
            world: World::new([class], nodes).unwrap(),
            order: Vec::new(),
            pods: ["web-1", "web-2"].map(name),
        };
        for number in 0..volumes {
            let create_claim = fixture.create_claim_command(number);
            fixture.world.apply(&create_claim).unwrap();
        }
        fixture.order = fixture.world.claim_ids().zip(0..).collect();
        fixture
    }

    /// Scatters the access order. The step is about 0.618 times the count (the golden ratio) and
    /// coprime to it, so every PVC is visited once.
    fn shuffle(&mut self) {
        self.order.sort();
        let count = self.order.len();
        let step = (count * 618 / 1000..)
            .find(|&step| gcd(step, count) == 1)
            .unwrap();
        self.order = (0..count)
            .map(|index| self.order[index * step % count])
            .collect();
    }

    /// Applies each kind of command to the first `width` PVCs before moving on to the next kind.
    /// Repeats until the given number of lifecycles is complete.
    fn measure_spread(&mut self, lifecycles: usize, width: usize) -> Costs {
        self.shuffle();
        let mut costs = Costs::default();
        for _ in 0..lifecycles / width {
            for (kind, cost) in COMMAND_KINDS.into_iter().zip(&mut costs) {
                for batch_start in (0..width).step_by(BATCH_SIZE) {
                    let indices = batch_start..width.min(batch_start + BATCH_SIZE);
                    let commands: Vec<Command> = indices
                        .clone()
                        .map(|index| self.command(kind, index))
                        .collect();
                    *cost += self.measure(&commands, indices).as_nanos() as f64;
                }
            }
        }
        costs.map(|cost| cost / lifecycles as f64)
    }

    /// Applies all kinds of command to one PVC before moving on to the next. The kinds are not
    /// timed separately, so each gets the mean.
    fn measure_in_turn(&mut self, lifecycles: usize) -> Costs {
        self.shuffle();
        let width = self.order.len();
        let mut time = Duration::ZERO;
        for _ in 0..lifecycles / width {
            for batch_start in (0..width).step_by(BATCH_SIZE) {
                let indices = batch_start..width.min(batch_start + BATCH_SIZE);
                let lifecycle = |index| COMMAND_KINDS.map(|kind| (kind, index));
                let commands: Vec<Command> = indices
                    .clone()
                    .flat_map(lifecycle)
                    .map(|(kind, index)| self.command(kind, index))
                    .collect();
                time += self.measure(&commands, indices);
            }
        }
        let mean = time.as_nanos() as f64 / (lifecycles * COMMAND_KINDS.len()) as f64;
        [mean; COMMAND_KINDS.len()]
    }

    /// Times these commands, which apply to the PVCs at these indices in the access order.
    fn measure(&mut self, commands: &[Command], indices: std::ops::Range<usize>) -> Duration {
        let before = self.world.claim_ids().count();
        let start = Instant::now();
        for command in commands {
            // Only the time matters here, not the outcome.
            let _ = black_box(self.world.apply(black_box(command)));
        }
        let time = start.elapsed();
        // A recreated PVC has a new ID.
        for (index, id) in indices.zip(self.world.claim_ids().skip(before)) {
            self.order[index].0 = id;
        }
        time
    }

    /// Returns the command of this kind for the PVC at this index in the access order.
    fn command(&self, kind: CommandKind, index: usize) -> Command {
        let (claim, number) = self.order[index];
        let mut nodes = self.world.node_ids();
        let node = nodes.next().unwrap();
        let other = nodes.next().unwrap();
        let pod = |index: usize| self.pods[index].clone();
        match kind {
            CommandKind::Attach => Command::Attach { claim, node },
            CommandKind::RejectedAttach => Command::Attach { claim, node: other },
            CommandKind::Mount => Command::Mount {
                claim,
                node,
                pod: pod(0),
            },
            CommandKind::SecondMount => Command::Mount {
                claim,
                node,
                pod: pod(1),
            },
            CommandKind::RejectedDetach | CommandKind::Detach => Command::Detach {
                claim,
                node: Some(node),
            },
            CommandKind::Unmount => Command::Unmount {
                claim,
                node,
                pod: pod(0),
            },
            CommandKind::UnmountAll => Command::UnmountAll { claim },
            CommandKind::DeleteClaim => Command::DeleteClaim { claim },
            CommandKind::CreateClaim => self.create_claim_command(number),
        }
    }

    fn create_claim_command(&self, number: usize) -> Command {
        let claim = name(&format!("claim-{number}"));
        Command::CreateClaim(ClaimSpec::new(
            claim,
            name("disk"),
            20,
            AccessMode::ReadWriteOnce,
        ))
    }
}

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn median(costs: &[Costs], metric: impl Fn(&Costs) -> f64) -> f64 {
    let mut costs: Vec<f64> = costs.iter().map(metric).collect();
    costs.sort_by(f64::total_cmp);
    costs[costs.len() / 2]
}

fn gcd(left: usize, right: usize) -> usize {
    if right == 0 {
        left
    } else {
        gcd(right, left % right)
    }
}
