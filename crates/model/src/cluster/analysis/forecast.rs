//! Predicts when a goal is reached by simulating every timing that the cluster could have.

use super::goal::Goal;
use crate::Model;
use crate::cluster::api::command::Command;
use crate::cluster::api::seen;
use crate::cluster::api::seen::{BadSeen, Seen};
use crate::cluster::state::world::{Log, World};
use crate::place::NodeId;
use crate::time::{Millis, Pace};
use alloc::vec::Vec;

/// How far ahead to simulate. What has not happened by then is assumed never to happen.
pub const HORIZON: Millis = Millis::hours(24);

/// A set of simulations that covers the uncertainty in a cluster: every timing, both orders where
/// the order is unspecified, and both power states for unreachable nodes whose state is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// The simulated variants. Objects have the same IDs in all of them.
    pub(crate) worlds: Vec<World>,
}

/// When a goal will be reached, relative to now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum When {
    /// Between these earliest and latest times.
    Within(Millis, Millis),
    /// Between these times or never, depending on unknown factors.
    Perhaps(Millis, Millis),
    /// Never without action.
    Never,
}

impl When {
    /// Combines the times of several runs, where `None` means never.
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
    /// Creates a forecast from an observed cluster.
    ///
    /// # Errors
    /// Fails in the same cases as [`World::resume`].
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

    /// Returns the current state of the cluster. The IDs in all results refer to it.
    #[must_use]
    pub fn world(&self) -> &World {
        // The variant with typical timing.
        &self.worlds[1]
    }

    /// Returns every simulated variant of the cluster. Existing objects have the same IDs in all of
    /// them.
    #[must_use]
    pub fn worlds(&self) -> &[World] {
        &self.worlds
    }

    /// Applies a command to every variant. Returns `None` if it is rejected.
    #[must_use]
    pub fn with(mut self, command: &Command) -> Option<Forecast> {
        self.worlds.iter_mut().try_for_each(|world| world.apply(command).map(drop)).ok()?;
        Some(self)
    }

    /// Returns when a goal will be reached without any action. `Within` a zero duration means that
    /// it already is.
    #[must_use]
    pub fn ready(&self, goal: impl Into<Goal>) -> When {
        let goal = goal.into();
        let reached = |world: &World| world.reached(goal, self.world());
        let after = |world: &World| Some(world.clone().until(world.now, &reached)?.0);
        When::of(&self.worlds.iter().map(after).collect::<Vec<_>>())
    }

    /// Returns the cluster, with typical timing, at the time when the goal is reached after the
    /// commands. Returns `None` if they do not help or are rejected.
    #[must_use]
    pub fn world_after(&self, goal: impl Into<Goal>, commands: &[Command]) -> Option<World> {
        let (goal, now) = (goal.into(), self.world());
        let found = now.after(commands)?.until(now.now, &|world| world.reached(goal, now))?;
        Some(found.1)
    }
}

impl World {
    /// Returns the same state with different timing. Calls in flight keep their start times.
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

    /// Returns the state after the commands, or `None` if one is rejected.
    fn after(&self, commands: &[Command]) -> Option<World> {
        let mut world = self.clone();
        commands.iter().try_for_each(|command| world.apply(command).map(|_| ())).ok()?;
        Some(world)
    }

    /// Runs until a condition holds. Returns the time elapsed from `since`, and the state at that
    /// time.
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
}
