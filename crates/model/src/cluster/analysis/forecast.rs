//! What will come of a cluster: each world that it may be is played on, and so is each thing that
//! somebody could do about it.
//!
//! Left out of [`Forecast::ways_out`]: deleting objects that cannot be had back (claims, volumes, whole workloads), and all
//! that needs new text from somebody (another size, another class).

use super::goal::Goal;
use crate::Model;
use crate::cluster::api::command::Command;
use crate::cluster::api::id::{PodId, WorkloadId};
use crate::cluster::api::object::{Effect, Owner, VolumePhase};
use crate::cluster::api::seen;
use crate::cluster::api::seen::{BadSeen, Seen};
use crate::cluster::api::spec::WorkloadKind;
use crate::cluster::controllers::kubelet::writers::Damage;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Log, World};
use crate::place::NodeId;
use crate::time::{Millis, Pace};
use alloc::vec::Vec;

/// What has not come true by then never does.
pub const HORIZON: Millis = Millis::hours(24);

/// In a cluster of more pods, only those are asked to end that the wait has to do with.
const FEW: usize = 30;

/// A cluster whose future is asked for: at every pace, with either first where the order is open,
/// and where nobody knows whether a silent machine runs on, with its processes and without them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// All with the same things under the same ids.
    pub(crate) worlds: Vec<World>,
}

/// When something comes true, counted from now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum When {
    /// Not before the one, and not after the other.
    Within(Millis, Millis),
    /// Then, or never: it hangs on what nobody knows.
    Perhaps(Millis, Millis),
    /// Not by itself.
    Never,
}

/// Something that ends a wait, and what it costs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WayOut {
    /// What is done, in this order. [`Command::PowerOn`] with [`Command::Connect`] is a node that is
    /// repaired.
    pub commands: Vec<Command>,
    /// When the goal is reached after it.
    pub ready: When,
    /// The worst that may happen to the contents of a volume.
    pub damage: Option<Damage>,
    /// The pods that run now and do not run afterwards, replacements counted.
    pub stops: Vec<PodId>,
}

impl When {
    /// Combines the times of several worlds, where `None` means never.
    #[must_use]
    pub fn of(all: &[Option<Millis>]) -> When {
        let known = || all.iter().flatten().copied();
        match (known().min(), known().max()) {
            (Some(from), Some(to)) if known().count() == all.len() => When::Within(from, to),
            (Some(from), Some(to)) => When::Perhaps(from, to),
            _ => When::Never,
        }
    }
}

impl From<&World> for Forecast {
    fn from(world: &World) -> Forecast {
        let paces = || Pace::ALL.into_iter().map(|pace| world.at_pace(pace));
        let last_first = paces().map(|world| World { last_first: true, ..world });
        Forecast { worlds: paces().chain(last_first).collect() }
    }
}

impl Forecast {
    /// The future of a cluster that was seen.
    ///
    /// # Errors
    /// As [`World::resume`].
    pub fn new(seen: &Seen) -> Result<Forecast, BadSeen> {
        let mut forecast = Forecast::from(&World::resume(seen.clone())?);
        let unknown = |node: &&seen::Node| node.silent.is_some() && node.powered.is_none();
        let unknown: Vec<_> = seen.nodes.iter().filter(unknown).map(|node| &node.spec.name).collect();
        if !unknown.is_empty() {
            let mut others = forecast.worlds.clone();
            for world in &mut others {
                let nodes: Vec<NodeId> = unknown.iter().filter_map(|name| world.node_named(name)).collect();
                nodes.into_iter().for_each(|node| _ = world.apply(&Command::PowerOff(node)));
            }
            forecast.worlds.extend(others);
        }
        Ok(forecast)
    }

    /// The cluster now. The ids in all answers are its own.
    #[must_use]
    pub fn world(&self) -> &World {
        // At the usual pace.
        &self.worlds[1]
    }

    /// Every variant of the cluster that is simulated. Existing objects have the same IDs in all of them.
    #[must_use]
    pub fn worlds(&self) -> &[World] {
        &self.worlds
    }

    /// The same cluster after a command; `None` if that is refused.
    #[must_use]
    pub fn with(mut self, command: &Command) -> Option<Forecast> {
        self.worlds.iter_mut().try_for_each(|world| world.apply(command).map(drop)).ok()?;
        Some(self)
    }

    /// When a goal is reached, if nobody does anything. `Within` no time: nothing waits.
    #[must_use]
    pub fn ready(&self, goal: impl Into<Goal>) -> When {
        let goal = goal.into();
        let reached = |world: &World| world.reached(goal, self.world());
        let after = |world: &World| Some(world.clone().until(world.now, &reached)?.0);
        When::of(&self.worlds.iter().map(after).collect::<Vec<_>>())
    }

    /// A search of all single moves, against which the ways out of `tsunagu why` are tested.
    ///
    /// What ends a pod's wait, least harm first: no damage before damage, certain before uncertain,
    /// nothing that runs stopped before something, nothing given up, then the quickest. A pod that will run by itself
    /// has ways too, if they are quicker or surer.
    #[must_use]
    pub fn ways_out(&self, pod: PodId) -> Vec<WayOut> {
        let now = self.world();
        if now.pod(pod).is_none() || now.reached(pod.into(), now) {
            return Vec::new();
        }
        let mut ways: Vec<WayOut> = Vec::new();
        let itself = self.ready(pod);
        for commands in now.candidates(pod) {
            let Some(way) = self.try_out(pod, commands) else { continue };
            let quicker = match (way.ready, itself) {
                (When::Within(_, ours), When::Within(_, theirs)) => ours < theirs,
                (When::Perhaps(..), When::Within(..)) => false,
                (When::Perhaps(_, ours), When::Perhaps(_, theirs)) => ours < theirs,
                _ => true,
            };
            if quicker {
                ways.insert(ways.partition_point(|other| other.harm() <= way.harm()), way);
            }
        }
        ways
    }

    /// What comes of doing this for a goal; `None` if it does not help, or is refused.
    #[must_use]
    pub fn try_out(&self, goal: impl Into<Goal>, commands: Vec<Command>) -> Option<WayOut> {
        let (goal, now) = (goal.into(), self.world());
        let (mut all, mut damage, mut stops) = (Vec::new(), None, Vec::new());
        for world in &self.worlds {
            let begun = world.after(&commands)?;
            let found = begun.until(world.now, &|world| world.reached(goal, now));
            all.push(found.as_ref().map(|found| found.0));
            if let Some((_, mut end)) = found {
                // What is interrupted for a moment comes back by itself.
                let later = end.now + Millis::minutes(10);
                end.run(later, &mut Log::new());
                damage = damage.max(end.new_damage(world));
                end.stopped(now).into_iter().for_each(|pod| _ = add(&mut stops, pod));
            }
        }
        let ready = When::of(&all);
        (ready != When::Never).then_some(WayOut { commands, ready, damage, stops })
    }

    /// The cluster, at the usual pace, at the moment when a goal is reached after these; `None`
    /// if they do not help, or are refused.
    #[must_use]
    pub fn world_after(&self, goal: impl Into<Goal>, commands: &[Command]) -> Option<World> {
        let (goal, now) = (goal.into(), self.world());
        let found = now.after(commands)?.until(now.now, &|world| world.reached(goal, now))?;
        Some(found.1)
    }
}

impl WayOut {
    /// Whether somebody has to do without what they asked for: a new version, or a pod.
    #[must_use]
    pub fn gives_up(&self) -> bool {
        self.commands.iter().any(|command| matches!(command, Command::Undo(_) | Command::Scale(..)))
    }

    fn harm(&self) -> (Option<Damage>, bool, usize, bool, Millis) {
        let (sure, latest) = match self.ready {
            When::Within(_, to) => (true, to),
            When::Perhaps(_, to) => (false, to),
            When::Never => (false, HORIZON),
        };
        (self.damage, !sure, self.stops.len(), self.gives_up(), latest)
    }
}

impl World {
    /// The same at another pace. What is under way began as it did.
    fn at_pace(&self, pace: Pace) -> World {
        let mut world = World { pace, ..self.clone() };
        for flight in &mut world.flights {
            let takes = |pace| flight.call.kind.takes(&self.timings).at(pace);
            if flight.ends == flight.began + takes(self.pace) {
                flight.ends = flight.began + takes(pace);
            }
        }
        world
    }

    /// After these; `None` if one is refused.
    fn after(&self, commands: &[Command]) -> Option<World> {
        let mut world = self.clone();
        commands.iter().try_for_each(|command| world.apply(command).map(|_| ())).ok()?;
        Some(world)
    }

    /// How long after a moment something holds, and the world then.
    fn until(mut self, since: Millis, holds: &impl Fn(&World) -> bool) -> Option<(Millis, World)> {
        self.run_until(since + HORIZON - self.now, holds).then(|| (self.now - since, self))
    }

    /// Runs the controllers until a condition holds. Returns `false` if it does not within `limit`.
    pub fn run_until(&mut self, limit: Millis, holds: impl Fn(&World) -> bool) -> bool {
        let end = self.now + limit;
        loop {
            self.run(self.now, &mut Log::new());
            if holds(self) {
                return true;
            }
            let Some(next) = self.next_wake().filter(|&at| at <= end) else { return false };
            self.now = next;
        }
    }

    /// The pods that ran before and do not run now, and of which the workload has fewer than before.
    fn stopped(&self, before: &World) -> Vec<PodId> {
        let ready = |world: &World, id: WorkloadId| {
            let pods = world.workloads[id.index()].pods.iter().map(|id| &world.pods[id.index()]);
            pods.filter(|pod| pod.ready && pod.active()).count()
        };
        let fewer = |owner: Owner| ready(self, owner.workload) < ready(before, owner.workload);
        let ran = before.pods().filter(|(_, pod)| pod.ready && pod.active());
        let runs = |id: PodId| self.pods[id.index()].ready && self.pods[id.index()].active();
        ran.filter(|(id, pod)| !runs(*id) && pod.owner.is_none_or(fewer)).map(|(id, _)| id).collect()
    }

    /// The worst that happened to a volume since an earlier moment.
    fn new_damage(&self, before: &World) -> Option<Damage> {
        let had = |id| before.volume(id).and_then(|volume| volume.damage());
        let volumes = self.volumes().map(|(id, volume)| (had(id), volume.damage()));
        volumes.filter(|(before, now)| now > before).filter_map(|(_, now)| now).max()
    }

    /// What somebody could do who wants a pod to run.
    fn candidates(&self, id: PodId) -> Vec<Vec<Command>> {
        let asked = &self.pods[id.index()];
        let why = self.why(id);
        let about = || why.iter().map(|link| &link.about);
        let mut pods: Vec<PodId> = about().flat_map(|about| [about.pod, about.other]).flatten().collect();
        let mut nodes: Vec<NodeId> = about().flat_map(|about| [about.node, about.holder]).flatten().collect();
        if asked.on().is_none() && self.live.len() <= FEW {
            pods.extend(&self.live);
            nodes.extend(self.nodes().map(|(node, _)| node));
        }
        let volumes = about().filter_map(|about| about.volume);
        let held =
            volumes.flat_map(|volume| self.attachments_of(volume)).filter(|one| asked.on() != Some(one.node));
        let mut ways: Vec<Vec<Command>> = Vec::new();
        let mut add = |commands: &[Command]| {
            if !ways.iter().any(|way| way == commands) {
                ways.push(commands.into());
            }
        };
        for attachment in held {
            nodes.push(attachment.node);
            // By hand only what no pod wants there.
            if self.controller.wishes(attachment.node, attachment.volume).is_empty() {
                add(&[Command::RemoveAttachment(attachment.volume, attachment.node)]);
            }
        }
        for id in nodes {
            let node = &self.nodes[id.index()];
            if !node.answering() {
                add(&[Command::PowerOn(id), Command::Connect(id)]);
                add(&[Command::TaintOutOfService(id, Effect::NoExecute)]);
                add(&[Command::DeleteNode(id)]);
            }
            if node.cordoned {
                add(&[Command::Uncordon(id)]);
            }
            if node.out_of_service.is_some() {
                add(&[Command::Untaint(id)]);
            }
        }
        for pod in pods {
            let found = &self.pods[pod.index()];
            let silent = found.on().is_some_and(|node| !self.nodes[node.index()].answering());
            if found.deleted.is_none() {
                add(&[Command::DeletePod(pod)]);
            }
            // Whoever can still be asked is not forced.
            if found.deleted.is_some() || silent {
                add(&[Command::ForceDeletePod(pod)]);
            }
            let Some(owner) = found.owner.map(|owner| owner.workload) else { continue };
            if asked.owner.is_none_or(|asked| asked.workload != owner) {
                add(&[Command::Scale(owner, 0)]);
                continue;
            }
            let workload = &self.workloads[owner.index()];
            if let WorkloadKind::RollingUpdate { .. } = workload.spec.kind {
                add(&[Command::SetStrategy(owner, WorkloadKind::Recreate)]);
            }
            if self.revisions(workload).any(|other| other != workload.revision) {
                add(&[Command::Undo(owner)]);
            }
            let ready = workload.pods.iter().filter(|pod| self.pods[pod.index()].ready).count() as u32;
            if (1..workload.spec.replicas).contains(&ready) {
                add(&[Command::Scale(owner, ready)]);
            }
        }
        let kept = |phase| matches!(phase, VolumePhase::Released | VolumePhase::Failed);
        let kept = self.volumes().filter(|(_, volume)| kept(volume.phase));
        kept.for_each(|(id, _)| add(&[Command::ClearClaimRef(id, false)]));
        ways
    }
}
