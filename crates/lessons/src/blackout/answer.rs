//! What the three models say, joined.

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

/// Everything about one question. Times count from the moment of the loss; what is no range is
/// told as it usually goes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// What was asked.
    pub question: Question,
    /// When everything can be written again.
    pub writes: Back,
    /// Whether each API server serves, in the order of its machines.
    pub controls: Vec<Since<bool>>,
    /// Each balancer, in the order of its machines.
    pub balancers: Vec<Balancer>,
    /// Each work, in order.
    pub apps: Vec<App>,
    /// Each volume of theirs.
    pub volumes: Vec<Volume>,
    /// Each session.
    pub sessions: Vec<Session>,
    /// What to do about it, at the end of the dark.
    pub steps: Vec<Step>,
    /// What happened, by time.
    pub moments: Vec<Moment>,
    /// The models with everything at work, just before the loss.
    pub before: Picture,
    /// At the end of the dark.
    pub dark: Picture,
    /// And an hour after; or a day after the loss, when nothing returns.
    pub end: Picture,
}

/// The same at the end of the dark and when all is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Since<T> {
    /// Just before anything returns.
    pub dark: T,
    /// When all is over.
    pub end: T,
}

/// When something is as it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Back {
    /// It was so all the while.
    Kept,
    /// At the earliest, and at the latest.
    Between(Millis, Millis),
    /// At the earliest; when nothing is in its favour, never.
    Perhaps(Millis),
    /// Never by itself.
    Never,
}

/// A balancer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Balancer {
    /// Its place among the machines.
    pub machine: usize,
    /// For each work, what its users got from when on.
    pub served: Vec<Course<Served>>,
}

/// A work.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct App {
    /// It, in the pictures' cluster.
    pub workload: WorkloadId,
    /// How many of its pods were at work, from when on.
    pub working: Course<u32>,
    /// When one of them is at work again.
    pub first: Back,
    /// When all are.
    pub full: Back,
    /// When all are, and everybody who asks is served.
    pub whole: Back,
    /// Where they are.
    pub on: Since<Vec<NodeId>>,
    /// Why it has not all of its pods.
    pub why: Since<Vec<Link>>,
}

/// A volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// It, in the pictures' cluster.
    pub volume: VolumeId,
    /// The machine with its disk.
    pub store: Option<usize>,
    /// The nodes at which the cluster has it.
    pub attached: Since<Vec<NodeId>>,
    /// What it risks.
    pub risk: Since<Risk>,
}

/// What a volume risks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames)]
pub enum Risk {
    /// Nothing.
    #[strum(serialize = "none")]
    None,
    /// It is at a node that nobody hears: whoever takes it by force may cut a writer off.
    #[strum(serialize = "held")]
    Held,
    /// Its store is lost: nobody reads or writes it.
    #[strum(serialize = "store-down")]
    StoreDown,
    /// It was taken from a writer: what was not written out is lost.
    #[strum(serialize = "cut")]
    Cut,
    /// Two wrote to it at once.
    #[strum(serialize = "two-writers")]
    TwoWriters,
}

impl Risk {
    /// The stable name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// A session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// Its claim, in the pictures' sandboxes.
    pub claim: sandbox::ClaimId,
    /// Its volume there.
    pub volume: sandbox::VolumeId,
    /// Where it was when the lights went out.
    pub node: Option<NodeId>,
    /// How it stands.
    pub standing: Since<Standing>,
}

/// One thing that happened, and when.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Moment {
    /// After the loss.
    pub at: Millis,
    /// What.
    pub event: ModelEvent,
}

/// By which model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each holds that model's own event")]
pub enum ModelEvent {
    Quorum(quorum::Event),
    Cluster(cluster::Event),
    Sandbox(sandbox::Event),
}

/// The three models at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Picture {
    /// After the loss.
    pub at: Millis,
    /// What is lost then.
    pub failed: Domains,
    /// Who votes and leads.
    pub quorum: quorum::World,
    /// What runs where.
    pub cluster: cluster::World,
    /// The sessions.
    pub sandbox: sandbox::World,
}

impl Back {
    /// Whether it comes back by itself for certain, or was never away.
    #[must_use]
    pub const fn comes(self) -> bool {
        matches!(self, Back::Kept | Back::Between(..))
    }
}

/// When something holds for good: at once, from a moment on, or never.
fn since<T>(course: &Course<T>, holds: impl Fn(&T) -> bool) -> Option<Millis> {
    let from = course.iter().rposition(|(_, one)| !holds(one)).map_or(0, |at| at + 1);
    course.get(from).map(|(at, _)| *at)
}

/// When all pods of a work are at work for good.
fn full(run: &Run, at: usize, work: &Work) -> Option<Millis> {
    since(&run.working[at], |&working| working >= work.replicas)
}

/// When everybody who asks is served for good, by whichever balancer serves best.
fn served(run: &Run, at: usize) -> Option<Millis> {
    let courses = || run.served.iter().map(|works| &works[at]);
    let mut times: Vec<Millis> = courses().flatten().map(|(from, _)| *from).collect();
    times.sort_unstable();
    let best = |from: Millis| courses().filter_map(|course| last(course, from)).min();
    let best: Course<Served> = times.into_iter().filter_map(|from| Some((from, best(from)?))).collect();
    // Without a balancer nobody comes in by one.
    if best.is_empty() { Some(Millis::ZERO) } else { since(&best, |&served| served == Served::All) }
}

/// How it stood at a time.
pub(super) fn last<T: Copy>(course: &Course<T>, at: Millis) -> Option<T> {
    course.iter().rfind(|(from, _)| *from <= at).map(|(_, one)| *one)
}

/// The same at all paces.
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

/// Asks all three, at every pace.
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
                // The sandboxes have one file server, and no ways to it.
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

/// Why a work has not all of its pods. Where nothing is written the API still has them all.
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
    /// Where the pods of a work are whose process runs.
    #[must_use]
    pub fn on(&self, workload: WorkloadId) -> Vec<NodeId> {
        let own = |pod: &cluster::Pod| pod.owner.is_some_and(|owner| owner.workload == workload);
        let pods = self.cluster.pods().filter(|(_, pod)| pod.alive && own(pod));
        pods.filter_map(|(_, pod)| pod.on()).collect()
    }

    /// Whether the node of a session reaches the file server.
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
