//! Predicts when a goal is reached by simulating the cluster with a range of timings.

use super::goal::Goal;
use crate::Model;
use crate::cluster::api::command::Command;
use crate::cluster::api::observed::{ClusterSnapshot, InvalidSnapshot};
use crate::cluster::state::world::{EventLog, World};
use crate::names::NodeId;
use crate::time::{Millis, TimingCase};
use alloc::vec::Vec;

/// How far ahead to simulate. A goal that is not reached by then counts as never reached.
pub const HORIZON: Millis = Millis::hours(24);

/// A set of simulations that covers the uncertainty in a cluster: each [`TimingCase`], both ways
/// of breaking ties between nodes, and both power states for unreachable nodes whose state is
/// unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// The simulated variants, starting with one for each of [`TimingCase::ALL`] in that order.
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
        let timing_cases = || {
            TimingCase::ALL
                .into_iter()
                .map(|timing_case| world.with_timing_case(timing_case))
        };
        let reversed_order = timing_cases().map(|world| World {
            reverse_tie_break: true,
            ..world
        });
        Forecast {
            worlds: timing_cases().chain(reversed_order).collect(),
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
        let power_unknown: Vec<NodeId> = snapshot
            .nodes
            .iter()
            .filter(|node| node.unreachable_since.is_some() && node.powered.is_none())
            .filter_map(|node| forecast.world().node_named(&node.spec.name))
            .collect();

        if !power_unknown.is_empty() {
            let mut powered_off = forecast.worlds.clone();
            for world in &mut powered_off {
                for &node in &power_unknown {
                    // This is rejected only if the node does not exist.
                    let _ = world.apply(&Command::PowerOff(node));
                }
            }
            forecast.worlds.extend(powered_off);
        }
        Ok(forecast)
    }

    /// Returns the current state of the cluster, with typical timing. The IDs in all results refer
    /// to this state.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.worlds[TimingCase::Typical as usize]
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
        for world in &mut self.worlds {
            world.apply(command).ok()?;
        }
        Some(self)
    }

    /// Returns when a goal will be reached without any action. If it is already reached, the
    /// result is [`Eta::Within`] with zero durations.
    #[must_use]
    pub fn eta(&self, goal: impl Into<Goal>) -> Eta {
        let goal = goal.into();
        let is_reached = |world: &World| world.is_goal_reached(goal, self.world());
        let time_to_goal = |world: &World| {
            let mut end = world.clone();
            let reached = end.run_until(HORIZON, is_reached);
            reached.then(|| end.now - world.now)
        };
        let times: Vec<_> = self.worlds.iter().map(time_to_goal).collect();
        Eta::from_runs(&times)
    }

    /// Returns the cluster, with typical timing, at the time when the goal is reached after the
    /// commands. Returns `None` if a command is rejected or the goal is not reached within
    /// [`HORIZON`].
    #[must_use]
    pub fn world_after(&self, goal: impl Into<Goal>, commands: &[Command]) -> Option<World> {
        let (goal, current) = (goal.into(), self.world());
        let mut world = current.clone();
        for command in commands {
            world.apply(command).ok()?;
        }

        // The commands may have advanced time.
        let limit = current.now + HORIZON - world.now;
        let reached = world.run_until(limit, |world| world.is_goal_reached(goal, current));
        reached.then_some(world)
    }
}

impl World {
    /// Returns the same state with different timing. Calls in flight keep their start times.
    fn with_timing_case(&self, timing_case: TimingCase) -> World {
        let mut world = World {
            timing_case,
            ..self.clone()
        };
        for in_flight in &mut world.in_flight_calls {
            let duration =
                |timing_case| in_flight.call.kind.duration(&self.timings).at(timing_case);
            // Move the end time only if it was derived from `timings`. Some calls have another
            // duration, such as a detach that fails its safety check.
            if in_flight.ends_at == in_flight.started_at + duration(self.timing_case) {
                in_flight.ends_at = in_flight.started_at + duration(timing_case);
            }
        }
        world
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
