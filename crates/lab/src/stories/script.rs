//! A story made ready for a cluster on which time cannot be skipped.

use super::observe;
use super::recording::{Trace, field};
use crate::control_plane::Flags;
use std::fmt;
use std::time::Duration;
use tsunagu_model::cluster::{Command, Source, World};
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::{Model, Timeline};
use tsunagu_story::{Story, cluster};
use tsunagu_words::Lang;

/// How long a cluster at rest is watched: longer than the rounds of the volume binder (15 s) and the
/// pod garbage collector (20 s).
pub(super) const QUIET: Millis = Millis::secs(22);
/// The same while a node is silent: longer than the wait before a forced detach (6 min).
pub(super) const QUIET_IN_TROUBLE: Millis = Millis::secs(390);
/// No timer of the model is longer.
const LOOK_AHEAD: Millis = Millis::minutes(10);

/// A story that the lab can play.
pub struct Script {
    /// The story's file, as it was called.
    pub file: String,
    /// At the usual, the earliest and the latest pace.
    pub(super) timelines: Vec<Timeline<World>>,
    /// How many of the steps `given` stands for.
    pub(super) given: usize,
    /// Of each step, how long it is watched at least.
    pub(super) waits: Vec<Millis>,
    pub(super) needs: Needs,
    pub(super) flags: Flags,
}

/// What a story cannot share with others on its control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Needs {
    /// Names of its own are enough.
    Names,
    /// The default class, and claims and volumes without a class: no name keeps those apart.
    Classless,
    /// It acts on the control plane itself, or on all nodes.
    All,
}

/// Why a story is not played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unplayable(String);

impl Script {
    /// Plans the waits: as the story says while anything is under way at any pace, and cut short
    /// once the model is at rest.
    ///
    /// # Errors
    /// When the lab has not what the story needs, or it would take more than `longest`.
    pub fn of(story: &Story, longest: Duration) -> Result<Script, Unplayable> {
        let report = story.run(Lang::En).map_err(|bad| Unplayable(bad.to_string()))?;
        let paces = [Pace::Usual, Pace::Earliest, Pace::Latest].into_iter();
        let timelines: Option<Vec<_>> = paces.map(|pace| cluster::timeline(story, pace).ok()?).collect();
        let timelines = timelines.ok_or_else(|| {
            Unplayable(match story.model.name {
                "volume" => {
                    "in the model `volume` a person makes the moves that a cluster leaves to its controllers"
                        .to_owned()
                }
                other => format!("the lab has not the parts of the model `{other}`"),
            })
        })?;
        let (start, end) = (timelines[0].start(), timelines[0].now());
        let commands =
            || timelines[0].past().iter().filter(|step| step.outcome.is_ok()).map(|step| &step.command);
        if let Some(reason) = commands().find_map(lacking) {
            return Err(Unplayable(reason.to_owned()));
        }
        let flags = Flags {
            leader_elect: commands().any(|command| *command == Command::LoseWrites),
            disable_force_detach: start.attach_detach().never_forces(),
            ..Flags::default()
        };
        let mut world = start.clone();
        let all = commands().any(|command| {
            let _ = world.apply(command);
            let silent = world.nodes().next().is_some() && world.nodes().all(|(_, node)| !node.answering());
            silent || *command == Command::RestartControllers
        });
        let classless = end.classes().iter().any(|class| class.default)
            || end.claims().any(|(_, claim)| claim.spec.class.is_none())
            || end.volumes().any(|(_, volume)| volume.spec.class.is_none());
        let needs = match (all || flags != Flags::default(), classless) {
            (true, _) => Needs::All,
            (_, true) => Needs::Classless,
            _ => Needs::Names,
        };
        // That an event expires is seen only by waiting for it.
        let in_full = report.checks().any(|check| field(&check.path) == "multiAttachShown");
        let waits = waits(&timelines, in_full);
        let script =
            Script { file: story.file.clone(), given: report.setup.len(), timelines, waits, needs, flags };
        if script.length() > longest {
            let [takes, limit] = [script.length(), longest].map(|time| time.as_secs().div_ceil(60));
            return Err(Unplayable(format!("it takes {takes} min, and the limit is {limit}")));
        }
        Ok(script)
    }

    /// How long it takes at least.
    #[must_use]
    pub fn length(&self) -> Duration {
        Duration::from_millis(self.waits.iter().map(|wait| wait.0).sum())
    }
}

fn lacking(command: &Command) -> Option<&'static str> {
    const SNAPSHOTS: &str = "snapshots have a controller of their own, which is no part of the control plane";
    match command {
        Command::CreateSnapshot(_) => Some(SNAPSHOTS),
        Command::CreateClaim(claim) if matches!(claim.source, Some(Source::Snapshot(_))) => Some(SNAPSHOTS),
        Command::MissEvent(_) => Some("a race inside the scheduler cannot be ordered"),
        Command::LoseAnswer(..) | Command::FailCall(..) => {
            Some("the player cannot spoil one call while it is under way")
        }
        _ => None,
    }
}

/// The time that a command lets pass at most.
pub(super) fn passes(command: &Command) -> Option<Millis> {
    match command {
        Command::Advance(length) | Command::Settle(length) => Some(*length),
        _ => None,
    }
}

fn waits(timelines: &[Timeline<World>], in_full: bool) -> Vec<Millis> {
    let mut worlds: Vec<World> = timelines.iter().map(|timeline| timeline.start().clone()).collect();
    let wait = |at: usize| {
        let length = passes(&timelines[0].past()[at].command);
        let needed = |length| worlds.iter().map(|world| until_rest(world, length)).max().filter(|_| !in_full);
        let wait = length.map(|length| needed(length).unwrap_or(length));
        for (world, timeline) in worlds.iter_mut().zip(timelines) {
            let _ = world.apply(&wait.map_or_else(|| timeline.past()[at].command.clone(), Command::Advance));
        }
        wait.unwrap_or(Millis::ZERO)
    };
    (0..timelines[0].past().len()).map(wait).collect()
}

/// How much of a wait shows anything.
fn until_rest(world: &World, length: Millis) -> Millis {
    let (mut later, mut trace, start) = (world.clone(), Trace::default(), world.now());
    let rest = |trace: &Trace| Millis(trace.last_change()).max(start);
    while later.now() < rest(&trace).min(start + length) + LOOK_AHEAD {
        advance(&mut later, rest(&trace) + LOOK_AHEAD, &mut trace);
    }
    let trouble = world.nodes().any(|(id, _)| later.node(id).is_some_and(|node| !node.answering()));
    let waiting = later.pods().any(|(_, pod)| !(pod.gone || pod.ready && pod.alive));
    length.min(rest(&trace) - start + if trouble && waiting { QUIET_IN_TROUBLE } else { QUIET })
}

/// Lets the model's time pass, and notes what an API server would show on the way.
pub(super) fn advance(world: &mut World, until: Millis, trace: &mut Trace) {
    let mut next = world.now();
    loop {
        let _ = world.apply(&Command::Advance(next - world.now()));
        let mut facts = cluster::facts(world);
        facts.retain(|path, _| observe::fields(path).contains(&field(path)));
        trace.note(next.0, facts);
        if next >= until {
            return;
        }
        next = world.next_wake().map_or(until, |wake| wake.min(until));
    }
}

impl fmt::Display for Unplayable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unplayable {}
