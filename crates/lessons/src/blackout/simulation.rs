//! Simulates one outage with one timing. Failures are applied to each model, and the state is
//! sampled after every change.

use super::answer::{ModelEvent, Moment, Picture};
use super::layout::{Around, Layout, Part};
use super::service::Served;
use super::sessions;
use super::world::Question;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::cluster::{
    self, Command, Given, NodeSpec, PodSpec, What, WorkloadKind, WorkloadSpec, small,
};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::quorum::{self, Domains, Event, Settings};
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::volume::Reclaim;
use tsunagu_model::{Model, sandbox};

/// How long to keep simulating after the failed domains are restored.
const AFTER: Millis = Millis::hours(1);
/// How long to simulate a permanent outage.
const FOR_GOOD: Millis = Millis::hours(24);
/// The maximum number of wakeups per stage. More would mean that time is not advancing.
const LOOKS: usize = 100_000;

/// The values of a quantity, each with the time at which it took effect.
pub(super) type Course<T> = Vec<(Millis, T)>;

/// The result of one simulation.
pub(super) struct Run {
    /// Whether the API is writable.
    pub(super) writes: Course<bool>,
    /// The number of working pods of each workload.
    pub(super) working: Vec<Course<u32>>,
    /// Availability, indexed by load balancer and then by workload.
    pub(super) served: Vec<Vec<Course<Served>>>,
    pub(super) moments: Vec<Moment>,
    /// The state before the outage, at the end of the outage, and at the end of the simulation.
    pub(super) pictures: [Picture; 3],
}

/// A period during which the same domains are down.
struct Stage {
    at: Millis,
    failed: Domains,
}

pub(super) struct Simulation<'l> {
    layout: &'l Layout,
    nodes: Vec<usize>,
    around: Around,
    failed: Domains,
    began: Millis,
    pace: Pace,
    quorum: quorum::World,
    cluster: cluster::World,
    sandbox: sandbox::World,
    run: Run,
}

/// Simulates an outage.
pub(super) fn play(layout: &Layout, question: &Question, pace: Pace) -> Run {
    let mut simulation = Simulation::new(layout, pace);
    let stages = stages(layout, question, pace);
    let over = question.lasts.map_or(FOR_GOOD, |lasts| lasts + AFTER);
    for (at, stage) in stages.iter().enumerate() {
        simulation.begin(stage);
        simulation.go_to(stages.get(at + 1).map_or(over, |next| next.at));
        if at == 0 {
            simulation.run.pictures[1] = simulation.picture();
        }
    }
    simulation.run.pictures[2] = simulation.picture();
    simulation.run
}

/// Splits an outage into stages. A machine starts booting when power returns, and stays down until
/// it has booted. The cluster model handles the boot time of worker nodes.
fn stages(layout: &Layout, question: &Question, pace: Pace) -> Vec<Stage> {
    let around = layout.reach(question.lost);
    let starts = (0..layout.machines().len())
        .filter(|&at| layout.machines()[at].part != Part::Node && !around.lives(at));
    let starts: Domains = starts.map(|at| layout.own(at)).collect();
    let mut stages = vec![Stage { at: Millis::ZERO, failed: question.lost.and(starts) }];
    if let Some(at) = question.lasts {
        stages.push(Stage { at, failed: starts });
        if !starts.is_empty() {
            let boot = cluster::Timings::default().boot.at(pace);
            stages.push(Stage { at: at + boot, failed: Domains::EMPTY });
        }
    }
    stages
}

impl<'l> Simulation<'l> {
    /// Creates a simulation of the healthy cluster.
    pub(super) fn new(layout: &'l Layout, pace: Pace) -> Simulation<'l> {
        // A layout has at least one voting member, and without failures either all members reach a
        // quorum or none does.
        let quorum = quorum::World::new(layout.votes().clone(), Settings::default(), None);
        let quorum = quorum.unwrap_or_else(|_| unreachable!());
        let (cluster, sandbox) = (settled(layout, pace), sessions::at_work(layout));
        let picture = Picture {
            at: Millis::ZERO,
            failed: Domains::EMPTY,
            quorum: quorum.clone(),
            cluster: cluster.clone(),
            sandbox: sandbox.clone(),
        };
        let mut simulation = Simulation {
            layout,
            nodes: layout.of(Part::Node).collect(),
            around: layout.reach(Domains::EMPTY),
            failed: Domains::EMPTY,
            began: cluster.now(),
            pace,
            quorum,
            cluster,
            sandbox,
            run: Run {
                writes: vec![(Millis::ZERO, true)],
                working: vec![Vec::new(); layout.works().len()],
                served: vec![vec![Vec::new(); layout.works().len()]; layout.of(Part::Balancer).count()],
                moments: Vec::new(),
                pictures: [picture.clone(), picture.clone(), picture],
            },
        };
        simulation.look();
        simulation
    }

    pub(super) fn picture(&self) -> Picture {
        Picture {
            at: self.now(),
            failed: self.failed,
            quorum: self.quorum.clone(),
            cluster: self.cluster.clone(),
            sandbox: self.sandbox.clone(),
        }
    }

    fn now(&self) -> Millis {
        self.cluster.now() - self.began
    }

    fn tell(&mut self, at: Millis, event: ModelEvent) {
        self.run.moments.push(Moment { at, event });
    }

    /// Switches to the stage's set of failed domains.
    fn begin(&mut self, stage: &Stage) {
        let (lost, back) = (stage.failed.without(self.failed), self.failed.without(stage.failed));
        self.failed = stage.failed;
        self.around = self.layout.reach(stage.failed);
        let moves = [quorum::Command::Fail(lost), quorum::Command::Repair(back)];
        for (domains, command) in [lost, back].into_iter().zip(moves) {
            if !domains.is_empty() {
                self.ask_quorum(&command, stage.at);
            }
        }
        for at in 0..self.nodes.len() {
            let (id, lives) = (NodeId::nth(at as u32), self.around.lives(self.nodes[at]));
            if self.cluster.node(id).is_some_and(|node| node.powered != lives) {
                self.ask(&if lives { Command::PowerOn(id) } else { Command::PowerOff(id) });
            }
        }
        let pause = self.quorum.pause().lasts(self.quorum.settings().timers).at(self.pace);
        // The write pause caused by the last command. There is none if nothing changed for the
        // voting members.
        let pause = if lost.is_empty() && back.is_empty() { Millis::ZERO } else { pause };
        let again = stage.at + pause;
        match (self.quorum.leader(), self.cluster.unwritable()) {
            (None, None) => {
                self.ask(&Command::LoseWrites);
                self.run.writes.push((stage.at, false));
            }
            (None, Some(_)) => {}
            (Some(_), None) => {
                self.connect();
                if pause > Millis::ZERO {
                    self.run.writes.extend([(stage.at, false), (again, true)]);
                }
            }
            (Some(_), Some(_)) => {
                self.go_to(again);
                self.connect();
                self.ask(&Command::RegainWrites);
                self.run.writes.push((again, true));
            }
        }
        self.lose_sessions();
        self.look();
    }

    fn ask_quorum(&mut self, command: &quorum::Command, at: Millis) {
        // This cannot fail, because the domains come from the layout.
        for event in self.quorum.apply(command).unwrap_or_default() {
            let after = match event {
                Event::Elected { pause, .. } => pause.lasts(self.quorum.settings().timers).at(self.pace),
                _ => Millis::ZERO,
            };
            self.tell(at + after, ModelEvent::Quorum(event));
        }
    }

    /// Updates which nodes can reach a serving API server. Only called while one is serving.
    fn connect(&mut self) {
        for at in 0..self.nodes.len() {
            let (id, machine) = (NodeId::nth(at as u32), self.nodes[at]);
            let reached = self.reaches_api(machine);
            let changed = |node: &cluster::Node| node.powered && node.connected != reached;
            if self.cluster.node(id).is_some_and(changed) {
                self.ask(&if reached { Command::Connect(id) } else { Command::Disconnect(id) });
            }
        }
    }

    /// Returns `true` if the node can reach a serving API server, through a load balancer if the
    /// layout has any.
    fn reaches_api(&self, node: usize) -> bool {
        let controls = || self.layout.of(Part::Control).enumerate();
        let from = |machine: usize| {
            controls().any(|(at, control)| self.quorum.api(at).serves && self.around.joins(machine, control))
        };
        let mut balancers = self.layout.of(Part::Balancer).peekable();
        if balancers.peek().is_none() {
            return from(node);
        }
        balancers.any(|balancer| self.around.joins(node, balancer) && from(balancer))
    }

    fn ask(&mut self, command: &Command) {
        // Commands from the environment are never rejected.
        for event in self.cluster.apply(command).unwrap_or_default() {
            let at = event.at - self.began;
            if !matches!(event.what, What::TimePassed | What::NothingToDo | What::ReportedInUse) {
                self.tell(at, ModelEvent::Cluster(event));
            }
        }
    }

    /// Applies the current failures to the sandbox model. It has no clock, so its controllers react
    /// immediately.
    fn lose_sessions(&mut self) {
        use sandbox::{Command as Do, Health};
        let writes = self.quorum.leader().is_some();
        let mut moves = Vec::new();
        for (at, &machine) in self.nodes.iter().enumerate() {
            let (node, health) = (NodeId::nth(at as u32), self.sandbox.nodes()[at].health);
            let lives = self.around.lives(machine);
            moves.push(match (lives, writes && self.reaches_api(machine)) {
                (false, _) => Do::Kill { node },
                (true, true) if health != Health::Up => Do::Revive { node },
                (true, false) if writes && health == Health::Up => Do::CutOff { node },
                _ => continue,
            });
        }
        let up = self.layout.of(Part::Store).next().is_none_or(|store| self.around.lives(store));
        moves.push(if up { Do::StorageUp } else { Do::StorageDown });
        moves.extend(writes.then_some(Do::Settle));
        for command in moves {
            for event in self.sandbox.apply(&command).unwrap_or_default() {
                if event != sandbox::Event::NothingToDo {
                    self.tell(self.now(), ModelEvent::Sandbox(event));
                }
            }
        }
    }

    /// Advances the cluster to `end`, and samples the state at every wakeup.
    fn go_to(&mut self, end: Millis) {
        let end = self.began + end;
        self.ask(&Command::Advance(Millis::ZERO));
        self.look();
        for _ in 0..LOOKS {
            let next = self.cluster.next_wake().unwrap_or(end).min(end);
            let now = self.cluster.now();
            if next <= now {
                break;
            }
            self.ask(&Command::Advance(next - now));
            self.look();
        }
    }

    fn look(&mut self) {
        let now = self.now();
        let balancers: Vec<usize> = self.layout.of(Part::Balancer).collect();
        for at in 0..self.layout.works().len() {
            let pods: Vec<Seen> = self.seen(at);
            let working = pods.iter().filter(|pod| pod.works).count() as u32;
            note(&mut self.run.working[at], now, working);
            for (number, &balancer) in balancers.iter().enumerate() {
                let lives = self.around.lives(balancer);
                let reaches = |pod: &Seen| self.around.joins(balancer, self.nodes[pod.node.index()]);
                let served = Served::of(lives, &pods, reaches);
                note(&mut self.run.served[number][at], now, served);
            }
        }
    }

    /// Returns the workload's scheduled pods that still exist in the API or whose process is still
    /// running.
    fn seen(&self, work: usize) -> Vec<Seen> {
        let workload = self.cluster.workloads().nth(work).map(|(id, _)| id);
        let own = self.cluster.pods().filter(|(_, pod)| pod.owner.map(|owner| owner.workload) == workload);
        let seen = own.filter_map(|(_, pod)| {
            let node = pod.on().filter(|_| pod.alive || !pod.gone)?;
            let reads = self.layout.reads(&self.around, &self.cluster, pod);
            Some(Seen {
                node,
                listed: pod.ready && !pod.gone,
                works: pod.alive && reads,
                hangs: pod.alive && !reads,
            })
        });
        seen.collect()
    }
}

/// A pod from the point of view of a load balancer.
pub(super) struct Seen {
    node: NodeId,
    /// The pod is a ready endpoint.
    pub(super) listed: bool,
    /// The pod's process is running and can reach its volumes.
    pub(super) works: bool,
    /// The pod's process is running but blocked on volume I/O.
    pub(super) hangs: bool,
}

fn note<T: PartialEq>(course: &mut Course<T>, now: Millis, what: T) {
    match course.last_mut() {
        Some((_, last)) if *last == what => {}
        // Keep only the last value of each instant.
        Some((at, last)) if *at == now => *last = what,
        _ => course.push((now, what)),
    }
}

/// Returns the cluster with all workloads running.
fn settled(layout: &Layout, pace: Pace) -> cluster::World {
    let node = |at: usize| NodeSpec {
        zone: layout.zone(at),
        room: u32::MAX / 2,
        ..NodeSpec::new(layout.machines()[at].name.clone())
    };
    let given = Given {
        drivers: [cluster::Driver::disk(Name::made("disk"))].into(),
        classes: [small::class()].into(),
        nodes: layout.of(Part::Node).map(node).collect(),
        pace,
        ..Given::default()
    };
    // Machine names are unique.
    let mut world = cluster::World::new(given).unwrap_or_else(|_| unreachable!());
    for work in layout.works() {
        let claim = small::claim(&(String::from("data-") + work.name.as_str()));
        let mounted = if work.disk && !work.stateful { vec![claim.name.clone()] } else { Vec::new() };
        if !mounted.is_empty() {
            let _ = world.apply(&Command::CreateClaim(claim));
        }
        let rolling = WorkloadKind::RollingUpdate { surge: 1, unavailable: 0 };
        let spec = WorkloadSpec {
            kind: if work.stateful { WorkloadKind::StatefulSet } else { rolling },
            replicas: work.replicas,
            template: PodSpec::new(work.name.clone(), mounted),
            claims: if work.stateful && work.disk { vec![small::claim("data")] } else { Vec::new() },
            when_deleted: Reclaim::Retain,
            stateful: Default::default(),
            when_scaled: Reclaim::Retain,
        };
        let _ = world.apply(&Command::CreateWorkload(spec));
        // Create the workloads one at a time, so that each is scheduled into the capacity that the
        // earlier ones left.
        let _ = world.apply(&Command::Settle(Millis::minutes(5)));
    }
    world
}
