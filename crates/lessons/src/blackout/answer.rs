//! Combines the results of the three models into one report.

use super::advice::{self, Step};
use super::layout::{Layout, Part, Work};
use super::service::Served;
use super::sessions::{Standing, standing};
use super::simulation::{Course, Run, play};
use super::world::Question;
use alloc::vec::Vec;
use strum::VariantNames;
use tsunagu_model::cluster::{self, Damage, Link, VolumeId, WorkloadId};
use tsunagu_model::place::NodeId;
use tsunagu_model::quorum::{self, Domains};
use tsunagu_model::sandbox;
use tsunagu_model::time::{Millis, Pace};

/// The result of simulating one outage. Times are relative to the start of the outage. Values that
/// are not ranges use typical timing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// The outage that was simulated.
    pub question: Question,
    /// When the API becomes writable again.
    pub writes: Back,
    /// Whether each API server is serving, in machine order.
    pub controls: Vec<Since<bool>>,
    /// The result for each load balancer, in machine order.
    pub balancers: Vec<Balancer>,
    /// The result for each workload, in layout order.
    pub apps: Vec<App>,
    /// The result for each volume of the workloads.
    pub volumes: Vec<Volume>,
    /// The result for each session.
    pub sessions: Vec<Session>,
    /// The recommended actions as of the end of the outage.
    pub steps: Vec<Step>,
    /// The events of all models, in chronological order.
    pub moments: Vec<Moment>,
    /// The healthy state just before the outage.
    pub before: Picture,
    /// The state at the end of the outage.
    pub dark: Picture,
    /// The state an hour after the outage ends, or a day after it starts if it is permanent.
    pub end: Picture,
}

/// A value sampled at the end of the outage and at the end of the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Since<T> {
    /// The value just before anything is restored.
    pub dark: T,
    /// The value at the end of the simulation.
    pub end: T,
}

/// When something returns to normal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Back {
    /// It was never interrupted.
    Kept,
    /// It recovers between these earliest and latest times.
    Between(Millis, Millis),
    /// It recovers at this time at the earliest, but never with unfavorable timing.
    Perhaps(Millis),
    /// It will not recover without action.
    Never,
}

/// The effect of an outage on a load balancer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Balancer {
    /// The index of the load balancer among the machines.
    pub machine: usize,
    /// The availability of each workload over time.
    pub served: Vec<Course<Served>>,
}

/// The effect of an outage on a workload.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct App {
    /// The workload's ID in the cluster model of the checkpoints.
    pub workload: WorkloadId,
    /// The number of working pods over time.
    pub working: Course<u32>,
    /// When at least one pod is working again.
    pub first: Back,
    /// When all pods are working again.
    pub full: Back,
    /// When all pods are working and all requests are served again.
    pub whole: Back,
    /// The nodes on which the pods run.
    pub on: Since<Vec<NodeId>>,
    /// Why the workload does not have all of its pods.
    pub why: Since<Vec<Link>>,
}

/// The effect of an outage on a volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// The volume's ID in the cluster model of the checkpoints.
    pub volume: VolumeId,
    /// The index of the storage backend that holds the volume.
    pub store: Option<usize>,
    /// The nodes to which the cluster considers the volume attached.
    pub attached: Since<Vec<NodeId>>,
    /// The risk to the volume's data.
    pub risk: Since<Risk>,
}

/// The risk to a volume's data, from least to most severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames)]
pub enum Risk {
    /// There is no risk.
    #[strum(serialize = "none")]
    None,
    /// The volume is attached to an unreachable node. A force detach may interrupt a writer.
    #[strum(serialize = "held")]
    Held,
    /// The storage backend is down, so the volume cannot be read or written.
    #[strum(serialize = "store-down")]
    StoreDown,
    /// The volume was detached from a writer, and unflushed writes are lost.
    #[strum(serialize = "cut")]
    Cut,
    /// Two writers wrote to the volume at the same time.
    #[strum(serialize = "two-writers")]
    TwoWriters,
}

impl Risk {
    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The effect of an outage on a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The session's claim in the sandbox model of the checkpoints.
    pub claim: sandbox::ClaimId,
    /// The session's volume in the same model.
    pub volume: sandbox::VolumeId,
    /// The node on which the session ran when the outage started.
    pub node: Option<NodeId>,
    /// The status of the session.
    pub standing: Since<Standing>,
}

/// An event and the time at which it occurred.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Moment {
    /// The time since the start of the outage.
    pub at: Millis,
    /// The event.
    pub event: ModelEvent,
}

/// An event from one of the three models.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each variant wraps the event type of the model that it names")]
pub enum ModelEvent {
    Quorum(quorum::Event),
    Cluster(cluster::Event),
    Sandbox(sandbox::Event),
}

/// The state of the three models at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Picture {
    /// The time since the start of the outage.
    pub at: Millis,
    /// The failure domains that are down at that time.
    pub failed: Domains,
    /// The state of etcd membership and leadership.
    pub quorum: quorum::World,
    /// The state of the cluster.
    pub cluster: cluster::World,
    /// The state of the sessions.
    pub sandbox: sandbox::World,
}

impl Back {
    /// Returns `true` if it was never interrupted or is certain to recover without action.
    #[must_use]
    pub const fn comes(self) -> bool {
        matches!(self, Back::Kept | Back::Between(..))
    }
}

/// Returns the time from which `holds` stays true until the end of the series, if there is one.
fn since<T>(course: &Course<T>, holds: impl Fn(&T) -> bool) -> Option<Millis> {
    let from = course.iter().rposition(|(_, one)| !holds(one)).map_or(0, |at| at + 1);
    course.get(from).map(|(at, _)| *at)
}

/// Returns the time from which all pods of a workload stay working.
fn full(run: &Run, at: usize, work: &Work) -> Option<Millis> {
    since(&run.working[at], |&working| working >= work.replicas)
}

/// Returns the time from which all requests are served, using the best load balancer at each
/// instant.
fn served(run: &Run, at: usize) -> Option<Millis> {
    let courses = || run.served.iter().map(|works| &works[at]);
    let mut times: Vec<Millis> = courses().flatten().map(|(from, _)| *from).collect();
    times.sort_unstable();
    let best = |from: Millis| courses().filter_map(|course| last(course, from)).min();
    let best: Course<Served> = times.into_iter().filter_map(|from| Some((from, best(from)?))).collect();
    // Without load balancers, there are no requests to fail.
    if best.is_empty() { Some(Millis::ZERO) } else { since(&best, |&served| served == Served::All) }
}

/// Returns the value of a time series at the given time.
pub(super) fn last<T: Copy>(course: &Course<T>, at: Millis) -> Option<T> {
    course.iter().rfind(|(from, _)| *from <= at).map(|(_, one)| *one)
}

/// Combines the recovery times of the runs with different timings.
fn back(runs: &[Run], at: impl Fn(&Run) -> Option<Millis>) -> Back {
    let all: Vec<Option<Millis>> = runs.iter().map(at).collect();
    let some = || all.iter().flatten().copied();
    match (some().min(), some().max()) {
        (Some(first), _) if some().count() < all.len() => Back::Perhaps(first),
        (Some(_), Some(Millis::ZERO)) => Back::Kept,
        (Some(first), Some(last)) => Back::Between(first, last),
        _ => Back::Never,
    }
}

/// Simulates the outage in all three models with early, typical and late timing.
pub(super) fn answer(layout: &Layout, question: Question) -> Answer {
    let runs = [Pace::Usual, Pace::Earliest, Pace::Latest].map(|pace| play(layout, &question, pace));
    let works = layout.works().iter().enumerate();
    let apps = works.filter_map(|(at, work)| {
        let workload = runs[0].pictures[1].cluster.workloads().nth(at)?.0;
        Some(App {
            workload,
            working: runs[0].working[at].clone(),
            first: back(&runs, |run| since(&run.working[at], |&working| working > 0)),
            full: back(&runs, |run| full(run, at, work)),
            whole: back(&runs, |run| {
                full(run, at, work).zip(served(run, at)).map(|(full, served)| full.max(served))
            }),
            on: both(&runs[0], |picture| picture.on(workload)),
            why: both(&runs[0], |picture| why(&picture.cluster, workload)),
        })
    });
    let balancers = layout.of(Part::Balancer).zip(&runs[0].served);
    let balancers = balancers.map(|(machine, served)| Balancer { machine, served: served.clone() }).collect();
    let controls = (0..layout.of(Part::Control).count())
        .map(|at| both(&runs[0], |picture| picture.quorum.api(at).serves));
    let volumes = runs[0].pictures[2].cluster.volumes().map(|(id, volume)| {
        let store = layout.store_of(&runs[0].pictures[1].cluster, &volume.spec);
        Volume {
            volume: id,
            store,
            attached: both(&runs[0], |picture| picture.attached(id)),
            risk: both(&runs[0], |picture| picture.risk(layout, id, store)),
        }
    });
    let sandbox = &runs[0].pictures[1].sandbox;
    let sessions = sandbox.claim_ids().zip(sandbox.volume_ids()).take(layout.sessions());
    let sessions = sessions.map(|(claim, volume)| Session {
        claim,
        volume,
        node: sandbox.pod_of(claim).and_then(|pod| sandbox.pods()[pod.index()].node),
        standing: both(&runs[0], |picture| {
            match standing(&picture.sandbox, claim, volume, picture.quorum.leader().is_some()) {
                // The sandbox model has a single file server and does not model the network path to
                // it.
                Standing::Works if !picture.reads(layout, claim) => Standing::Hangs,
                standing => standing,
            }
        }),
    });
    let (apps, controls) = (apps.collect(), controls.collect());
    let (volumes, sessions) = (volumes.collect(), sessions.collect());
    let writes = back(&runs, |run| since(&run.writes, |&writes| writes));
    let [mut usual, ..] = runs;
    usual.moments.sort_by_key(|moment| moment.at);
    let [before, dark, end] = usual.pictures;
    let mut answer = Answer {
        question,
        writes,
        controls,
        balancers,
        apps,
        volumes,
        sessions,
        steps: Vec::new(),
        moments: usual.moments,
        before,
        dark,
        end,
    };
    answer.steps = advice::steps(layout, &answer);
    answer
}

fn both<T>(run: &Run, look: impl Fn(&Picture) -> T) -> Since<T> {
    let [_, dark, end] = &run.pictures;
    Since { dark: look(dark), end: look(end) }
}

/// Returns why a workload lacks some of its pods. While the API is not writable, it still lists all
/// of them.
fn why(world: &cluster::World, workload: WorkloadId) -> Vec<Link> {
    let why = world.why_workload(workload);
    let own = |pod: &cluster::Pod| pod.owner.is_some_and(|owner| owner.workload == workload);
    let mut dead = world.pods().filter(|(_, pod)| own(pod) && !pod.alive && !pod.gone);
    match dead.next() {
        Some((pod, _)) if why.is_empty() => world.why(pod),
        _ => why,
    }
}

impl Picture {
    /// Returns the nodes of the workload's pods whose processes are running.
    #[must_use]
    pub fn on(&self, workload: WorkloadId) -> Vec<NodeId> {
        let own = |pod: &cluster::Pod| pod.owner.is_some_and(|owner| owner.workload == workload);
        let pods = self.cluster.pods().filter(|(_, pod)| pod.alive && own(pod));
        pods.filter_map(|(_, pod)| pod.on()).collect()
    }

    /// Returns `true` if the session's node can reach the file server.
    fn reads(&self, layout: &Layout, claim: sandbox::ClaimId) -> bool {
        let pod = self.sandbox.pod_of(claim);
        let node = pod.and_then(|pod| self.sandbox.pods()[pod.index()].node);
        let machine = node.and_then(|node| layout.of(Part::Node).nth(node.index()));
        let store = layout.of(Part::Store).next();
        let ways = machine.zip(store);
        ways.is_none_or(|(machine, store)| layout.reach(self.failed).joins(machine, store))
    }

    fn attached(&self, volume: VolumeId) -> Vec<NodeId> {
        let entries = self.cluster.attach_detach().entries(volume);
        entries.filter(|entry| entry.confirmed).map(|entry| entry.node).collect()
    }

    fn risk(&self, layout: &Layout, id: VolumeId, store: Option<usize>) -> Risk {
        let volume = self.cluster.volume(id);
        let silent =
            |node: &NodeId| self.cluster.node(*node).is_some_and(|node| !(node.powered && node.connected));
        match volume.and_then(cluster::Volume::damage) {
            Some(Damage::TwoWriters) => Risk::TwoWriters,
            Some(Damage::Cut) => Risk::Cut,
            None if store.is_some_and(|store| !layout.reach(self.failed).lives(store)) => Risk::StoreDown,
            None if self.attached(id).iter().any(silent) => Risk::Held,
            None => Risk::None,
        }
    }
}
