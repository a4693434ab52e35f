//! Prepares a story (a scripted test scenario) to run on a real cluster. Time cannot be skipped
//! there, so each wait is shortened to the time that the model needs to settle.

use super::observe;
use super::recording::{Trace, field};
use crate::control_plane::Flags;
use std::fmt;
use std::time::Duration;
use tsunagu_model::cluster::{Command, World};
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::{Model, Timeline};
use tsunagu_story::{Story, cluster};

/// How long a settled cluster is observed: longer than the sync periods of the volume binder (15 s)
/// and the pod garbage collector (20 s).
pub(super) const QUIET: Millis = Millis::secs(22);
/// How long a settled cluster is observed while a node is unreachable: longer than the force detach
/// timeout (6 min).
pub(super) const QUIET_NODE_DOWN: Millis = Millis::secs(390);
/// How long the model must stay unchanged to count as settled.
const LOOK_AHEAD: Millis = Millis::minutes(10);

/// A story that the lab can run.
pub struct Script {
    /// The path of the story file.
    pub file: String,
    /// The timelines with typical, early and late timing.
    pub(super) timelines: Vec<Timeline<World>>,
    /// The number of steps that the story's `given` section expands to.
    pub(super) given_steps: usize,
    /// The minimum time for which each step is observed.
    pub(super) waits: Vec<Millis>,
    pub(super) isolation: Isolation,
    pub(super) flags: Flags,
}

/// The isolation that a story needs from the other stories on its control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Isolation {
    /// Unique names are sufficient.
    Names,
    /// The story uses the default StorageClass, or PVCs or PVs without a StorageClass. Unique
    /// names cannot isolate these.
    Classless,
    /// The story acts on the control plane itself or on all nodes.
    Exclusive,
}

/// The reason why a story cannot run in the lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsupported(String);

impl Script {
    /// Converts a story to a script. A wait is shortened if the model settles before the wait ends
    /// in every [`TimingCase`].
    ///
    /// # Errors
    /// If the lab lacks a feature that the story needs, or the story would take longer than
    /// `max_duration`.
    pub fn from_story(story: &Story, max_duration: Duration) -> Result<Script, Unsupported> {
        let report = story
            .run()
            .map_err(|error| Unsupported(error.to_string()))?;
        let timelines: Option<Vec<_>> = [
            TimingCase::Typical,
            TimingCase::Earliest,
            TimingCase::Latest,
        ]
        .into_iter()
        .map(|timing| cluster::timeline(story, timing).ok().flatten())
        .collect();
        // Only a story for the `cluster` model has these timelines.
        let timelines = timelines.ok_or_else(|| {
            Unsupported(match story.model {
                "volume" => "in the `volume` model, the user performs the steps that controllers \
                             perform in a cluster"
                    .to_owned(),
                other => format!("the lab does not have the components of the `{other}` model"),
            })
        })?;

        let typical = &timelines[0];
        if let Some(reason) = accepted_commands(typical).find_map(unsupported_reason) {
            return Err(Unsupported(reason.to_owned()));
        }
        let flags = Flags {
            leader_elect: accepted_commands(typical)
                .any(|command| *command == Command::StartApiOutage),
            disable_force_detach: typical.start().attach_detach().is_force_detach_disabled(),
            ..Flags::default()
        };
        let isolation = required_isolation(typical, flags);

        // A story that checks which Multi-Attach events are still visible depends on the API server
        // expiring them, which happens long after the model settles. Its waits are not shortened.
        let wait_in_full = report
            .checks
            .iter()
            .any(|check| field(&check.path) == "visibleMultiAttachEvents");
        let waits = plan_waits(&timelines, wait_in_full);
        let script = Script {
            file: story.file.clone(),
            given_steps: report.setup_len,
            timelines,
            waits,
            isolation,
            flags,
        };
        if script.duration() > max_duration {
            let [minutes, limit] =
                [script.duration(), max_duration].map(|time| time.as_secs().div_ceil(60));
            return Err(Unsupported(format!(
                "it takes {minutes} min, which exceeds the limit of {limit} min"
            )));
        }
        Ok(script)
    }

    /// Returns the timeline with typical timing.
    pub(super) fn typical(&self) -> &Timeline<World> {
        &self.timelines[0]
    }

    /// Returns the minimum time that the script takes.
    #[must_use]
    pub fn duration(&self) -> Duration {
        Duration::from_millis(self.waits.iter().map(|wait| wait.0).sum())
    }
}

fn accepted_commands(timeline: &Timeline<World>) -> impl Iterator<Item = &Command> {
    let accepted = timeline.past().iter().filter(|step| step.outcome.is_ok());
    accepted.map(|step| &step.command)
}

fn required_isolation(timeline: &Timeline<World>, flags: Flags) -> Isolation {
    if flags != Flags::default() {
        return Isolation::Exclusive;
    }
    let mut world = timeline.start().clone();
    for command in accepted_commands(timeline) {
        // These commands were all accepted when the story ran.
        let _ = world.apply(command);
        let all_unreachable =
            world.nodes().next().is_some() && world.nodes().all(|(_, node)| !node.is_reachable());
        if all_unreachable || *command == Command::RestartControllers {
            return Isolation::Exclusive;
        }
    }
    let end = timeline.now();
    let is_classless = end.classes().iter().any(|class| class.is_default)
        || end.claims().any(|(_, claim)| claim.spec.class.is_none())
        || end.volumes().any(|(_, volume)| volume.spec.class.is_none());
    if is_classless {
        Isolation::Classless
    } else {
        Isolation::Names
    }
}

/// Returns why the lab cannot perform a command, if it cannot.
fn unsupported_reason(command: &Command) -> Option<&'static str> {
    match command {
        Command::DropCallResponse(..) | Command::FailCall(..) => {
            Some("the fake driver cannot fail a single call that is in flight")
        }
        _ => None,
    }
}

/// Returns the maximum time that a command waits, or `None` if it is not a wait.
pub(super) fn wait_duration(command: &Command) -> Option<Millis> {
    match command {
        Command::Advance(length) | Command::Settle(length) => Some(*length),
        _ => None,
    }
}

/// Returns the minimum time for which each step is observed, which is zero for an action. With
/// `wait_in_full`, no wait is shortened.
fn plan_waits(timelines: &[Timeline<World>], wait_in_full: bool) -> Vec<Millis> {
    let mut worlds: Vec<World> = timelines
        .iter()
        .map(|timeline| timeline.start().clone())
        .collect();
    let mut waits = Vec::new();
    for (index, step) in timelines[0].past().iter().enumerate() {
        let wait = wait_duration(&step.command).map(|length| {
            if wait_in_full {
                return length;
            }
            let needed = worlds.iter().map(|world| time_to_settle(world, length));
            needed.max().unwrap_or(length)
        });
        for (world, timeline) in worlds.iter_mut().zip(timelines) {
            let command = match wait {
                Some(length) => Command::Advance(length),
                None => timeline.past()[index].command.clone(),
            };
            // A story may expect a rejection, which leaves the model unchanged.
            let _ = world.apply(&command);
        }
        waits.push(wait.unwrap_or(Millis::ZERO));
    }
    waits
}

/// Returns how much of a wait of `length` is needed to observe every change.
fn time_to_settle(world: &World, length: Millis) -> Millis {
    let start = world.now();
    let mut later = world.clone();
    let mut trace = Trace::default();
    let settled_at = |trace: &Trace| Millis(trace.last_change()).max(start);
    // Stop `LOOK_AHEAD` after the last change or after the end of the wait, whichever is earlier.
    while later.now() < settled_at(&trace).min(start + length) + LOOK_AHEAD {
        advance(&mut later, settled_at(&trace) + LOOK_AHEAD, &mut trace);
    }

    let node_down = world
        .nodes()
        .any(|(id, _)| later.node(id).is_some_and(|node| !node.is_reachable()));
    let has_waiting_pod = later
        .pods()
        .any(|(_, pod)| !(pod.removed || (pod.ready && pod.process_running)));
    let quiet_period = if node_down && has_waiting_pod {
        QUIET_NODE_DOWN
    } else {
        QUIET
    };
    length.min(settled_at(&trace) - start + quiet_period)
}

/// Advances the model to `until` and records the facts that an API server would show along the way.
pub(super) fn advance(world: &mut World, until: Millis, trace: &mut Trace) {
    let mut next = world.now();
    loop {
        // Advancing the clock is never rejected.
        let _ = world.apply(&Command::Advance(next - world.now()));
        let mut facts = cluster::facts(world);
        facts.retain(|path, _| observe::fields(path).contains(&field(path)));
        trace.record(next.0, facts);
        if next >= until {
            return;
        }
        next = world.next_wakeup().map_or(until, |wake| wake.min(until));
    }
}

impl fmt::Display for Unsupported {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unsupported {}
