//! Predicts when a goal is reached by simulating every timing that the cluster could have.

use super::goal::Goal;
use crate::Model;
use crate::cluster::api::command::Command;
use crate::cluster::api::observed;
use crate::cluster::api::observed::{ClusterSnapshot, InvalidSnapshot};
use crate::cluster::state::world::{EventLog, World};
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
pub enum Eta {
    /// Between these earliest and latest times.
    Within(Millis, Millis),
    /// Between these times or never, depending on unknown factors.
    Uncertain(Millis, Millis),
    /// Never without action.
    Never,
}

impl Eta {
    /// Combines the times of several runs, where `None` means never.
    #[must_use]
    pub fn from_runs(times: &[Option<Millis>]) -> Eta {
        let known = || times.iter().flatten().copied();
        match (known().min(), known().max()) {
            (Some(earliest), Some(latest)) if known().count() == times.len() => {
                Eta::Within(earliest, latest)
            }
            (Some(earliest), Some(latest)) => Eta::Uncertain(earliest, latest),
            _ => Eta::Never,
        }
    }
}

impl From<&World> for Forecast {
    fn from(world: &World) -> Forecast {
        let paces = || Pace::ALL.into_iter().map(|pace| world.with_pace(pace));
        let reversed_order = paces().map(|world| World {
            reverse_tie_break: true,
            ..world
        });
        Forecast {
            worlds: paces().chain(reversed_order).collect(),
        }
    }
}

impl Forecast {
    /// Creates a forecast from an observed cluster.
    ///
    /// # Errors
    /// Fails in the same cases as [`World::from_snapshot`].
    pub fn from_snapshot(snapshot: &ClusterSnapshot) -> Result<Forecast, InvalidSnapshot> {
        let mut forecast = Forecast::from(&World::from_snapshot(snapshot.clone())?);
        let power_unknown =
            |node: &&observed::Node| node.unreachable_since.is_some() && node.powered.is_none();
        let power_unknown: Vec<_> = snapshot
            .nodes
            .iter()
            .filter(power_unknown)
            .map(|node| &node.spec.name)
            .collect();
        if !power_unknown.is_empty() {
            let mut others = forecast.worlds.clone();
            for world in &mut others {
                let nodes: Vec<NodeId> = power_unknown
                    .iter()
                    .filter_map(|name| world.node_named(name))
                    .collect();
                nodes
                    .into_iter()
                    .for_each(|node| _ = world.apply(&Command::PowerOff(node)));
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
    pub fn with_command(mut self, command: &Command) -> Option<Forecast> {
        self.worlds
            .iter_mut()
            .try_for_each(|world| world.apply(command).map(drop))
            .ok()?;
        Some(self)
    }

    /// Returns when a goal will be reached without any action. `Within` a zero duration means that
    /// it already is.
    #[must_use]
    pub fn eta(&self, goal: impl Into<Goal>) -> Eta {
        let goal = goal.into();
        let is_reached = |world: &World| world.is_goal_reached(goal, self.world());
        let time_to_goal =
            |world: &World| Some(world.clone().simulate_until(world.now, &is_reached)?.0);
        Eta::from_runs(&self.worlds.iter().map(time_to_goal).collect::<Vec<_>>())
    }

    /// Returns the cluster, with typical timing, at the time when the goal is reached after the
    /// commands. Returns `None` if they do not help or are rejected.
    #[must_use]
    pub fn world_after(&self, goal: impl Into<Goal>, commands: &[Command]) -> Option<World> {
        let (goal, current) = (goal.into(), self.world());
        let result = current
            .after_commands(commands)?
            .simulate_until(current.now, &|world| world.is_goal_reached(goal, current))?;
        Some(result.1)
    }
}

impl World {
    /// Returns the same state with different timing. Calls in flight keep their start times.
    fn with_pace(&self, pace: Pace) -> World {
        let mut world = World {
            pace,
            ..self.clone()
        };
        for in_flight in &mut world.in_flight_calls {
            let duration = |pace| in_flight.call.kind.duration(&self.timings).at(pace);
            if in_flight.ends_at == in_flight.started_at + duration(self.pace) {
                in_flight.ends_at = in_flight.started_at + duration(pace);
            }
        }
        world
    }

    /// Returns the state after the commands, or `None` if one is rejected.
    fn after_commands(&self, commands: &[Command]) -> Option<World> {
        let mut world = self.clone();
        commands
            .iter()
            .try_for_each(|command| world.apply(command).map(|_| ()))
            .ok()?;
        Some(world)
    }

    /// Runs until a condition holds. Returns the time elapsed from `since`, and the state at that
    /// time.
    fn simulate_until(
        mut self,
        since: Millis,
        condition: &impl Fn(&World) -> bool,
    ) -> Option<(Millis, World)> {
        self.run_until(since + HORIZON - self.now, condition)
            .then(|| (self.now - since, self))
    }

    /// Runs the controllers until a condition holds. Returns `false` if it does not within `limit`.
    pub fn run_until(&mut self, limit: Millis, condition: impl Fn(&World) -> bool) -> bool {
        let end = self.now + limit;
        loop {
            self.run(self.now, &mut EventLog::new());
            if condition(self) {
                return true;
            }
            let Some(next) = self.next_wakeup().filter(|&time| time <= end) else {
                return false;
            };
            self.now = next;
        }
    }
}
