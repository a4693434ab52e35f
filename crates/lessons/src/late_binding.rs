//! The guide's steps as one run: a session works on a volume and ends, and the next one goes on with it
//! in another sandbox. One of the steps can be left out, or the node be drained halfway.
//!
//! Controllers act at once, with one exception: a container whose agent still works has its grace period,
//! and the next session has begun before that is over.

pub mod latency;
pub mod matrix;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use core::convert::Infallible;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::Model;
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::sandbox::board::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimId, ClaimSpec, Command, Event, Harm, Mark, Mode, PodId, Rule, Target, VolumeSpec,
    World,
};
use tsunagu_model::variants;

/// The lesson's name in links and pages.
pub const LESSON: &str = "late-binding";

/// A step of the orchestrator's, in its order.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    VariantArray,
)]
pub enum Step {
    /// The claim is written with a finalizer.
    #[strum(serialize = "claim-finalizer")]
    ClaimFinalizer,
    /// The pod gets a finalizer.
    #[strum(serialize = "pod-finalizer")]
    PodFinalizer,
    /// The volume is mounted into the pod, which runs already.
    #[strum(serialize = "mount")]
    Mount,
    /// `.ready` tells the agent that it may begin.
    #[strum(serialize = "ready")]
    Ready,
    /// The session ends: the agent is told to. The guide has no such step.
    #[strum(serialize = "stop-agent")]
    StopAgent,
    /// `umount -l`, as the guide has it.
    #[strum(serialize = "unmount")]
    Unmount,
    /// The finalizers are cleared, and the pod goes.
    #[strum(serialize = "release")]
    Release,
}

impl Step {
    /// All, in their order.
    pub const ALL: [Step; 7] = variants();

    /// The name in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// In what a run differs from the careful one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Change {
    /// In nothing.
    #[default]
    None,
    /// A step is left out.
    LeftOut(Step),
    /// Every step is made, but the node is drained while the agent works.
    Drained,
}

impl Change {
    /// All, the careful run first.
    pub fn all() -> impl Iterator<Item = Change> {
        let left_out = Step::ALL.into_iter().map(Change::LeftOut);
        [Change::None].into_iter().chain(left_out).chain([Change::Drained])
    }

    /// Returns a link to the run with this change.
    #[must_use]
    pub fn link(self) -> String {
        permalink::create(LESSON, &self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed.
    pub fn read(body: &str) -> Result<Change, LinkError> {
        permalink::read(body)
    }
}

/// What came of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Outcome {
    /// The next session has all files.
    #[strum(serialize = "ok")]
    Kept,
    /// The kubelet removed the files of the volume.
    #[strum(serialize = "files-wiped")]
    FilesWiped,
    /// Two pods could write to the volume at once.
    #[strum(serialize = "two-writers")]
    TwoWriters,
    /// The first session's work was never on the volume.
    #[strum(serialize = "work-lost")]
    WorkLost,
    /// The first session never began to work.
    #[strum(serialize = "never-began")]
    NeverBegan,
    /// The first session's claim and pod stay for ever.
    #[strum(serialize = "never-ends")]
    NeverEnds,
}

impl Outcome {
    /// Its name; `ok` where nothing went wrong.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The world after a step, and what happened since the one before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The world.
    pub world: World,
    /// What happened.
    pub events: Vec<Event>,
}

/// A run: a moment after each of [`Step::ALL`], and one in which the next session works.
///
/// As a [`Model`] it is asked for a change and plays everything anew, so a timeline can go back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// How it differs from the careful one.
    pub change: Change,
    /// What came after what.
    pub moments: Vec<Moment>,
}

/// How many files are on the volume before the first session.
const FILES: u32 = 2;

impl Default for Run {
    fn default() -> Run {
        Run::new(Change::None)
    }
}

impl Run {
    /// Plays it.
    #[must_use]
    pub fn new(change: Change) -> Run {
        let mut player = Player { world: board::board(), events: Vec::new() };
        // Whoever leaves a step out asks no guard.
        for &guard in Rule::GUARDS {
            let _ = player.world.apply(&Command::Pass { guard, past: true });
        }
        let mut moments = Vec::new();
        for step in Step::ALL {
            player.step(step, change);
            moments.push(player.moment());
        }
        player.next_session();
        moments.push(player.moment());
        Run { change, moments }
    }

    /// The world at the end.
    #[must_use]
    pub fn end(&self) -> &World {
        // There is a moment for each step.
        &self.moments[self.moments.len() - 1].world
    }

    /// The pod of the next session; the first one's, should there be no other.
    #[must_use]
    pub fn next_pod(&self) -> PodId {
        let world = self.end();
        world.claim_ids().last().and_then(|claim| world.pod_of(claim)).unwrap_or(POD)
    }

    /// What came of it: what costs most first.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let worlds = || self.moments.iter().map(|moment| &moment.world);
        let harmed = |harm: Harm| worlds().any(|world| world.harms().contains(&harm));
        let first = self.end().claims().first();
        match () {
            () if harmed(Harm::FilesWiped(VOLUME)) => Outcome::FilesWiped,
            () if harmed(Harm::TwoWriters(VOLUME)) => Outcome::TwoWriters,
            () if harmed(Harm::WorkLost(POD)) => Outcome::WorkLost,
            () if !self.end().vol(VOLUME).written.contains(&POD) => Outcome::NeverBegan,
            () if first.is_some_and(|claim| !claim.gone) => Outcome::NeverEnds,
            () => Outcome::Kept,
        }
    }
}

impl Model for Run {
    type Command = Change;
    type Event = Event;
    type Refusal = Infallible;

    fn decide(&self, change: &Change) -> Result<Vec<Event>, Infallible> {
        self.clone().apply(change)
    }

    fn apply(&mut self, change: &Change) -> Result<Vec<Event>, Infallible> {
        *self = Run::new(*change);
        Ok(self.moments.iter().flat_map(|moment| &moment.events).cloned().collect())
    }

    fn broken(&self) -> Option<&'static str> {
        self.moments.iter().find_map(|moment| moment.world.broken())
    }

    fn slug(refusal: &Infallible) -> &'static str {
        match *refusal {}
    }
}

/// The orchestrator, and everybody who acts by himself.
struct Player {
    world: World,
    events: Vec<Event>,
}

impl Player {
    /// What is refused does not happen, and the orchestrator goes on.
    fn ask(&mut self, command: &Command) {
        if let Ok(events) = self.world.apply(command) {
            let tells = |event: &Event| !matches!(event, Event::WentPast { .. } | Event::NothingToDo);
            self.events.extend(events.into_iter().filter(tells));
        }
    }

    /// Everything that is due, but the end of a container whose agent still works.
    fn wait(&mut self) {
        let graced = |world: &World, command: &Command| match *command {
            Command::Stop { pod } => matches!(world.pod(pod).agent, Agent::Working(_)),
            _ => false,
        };
        while let Some(command) = self.world.due().into_iter().find(|due| !graced(&self.world, due)) {
            self.ask(&command);
        }
    }

    fn moment(&mut self) -> Moment {
        Moment { world: self.world.clone(), events: core::mem::take(&mut self.events) }
    }

    fn step(&mut self, step: Step, change: Change) {
        let made = change != Change::LeftOut(step);
        match step {
            Step::ClaimFinalizer => self.claim(made),
            Step::StopAgent => {
                if change == Change::Drained {
                    let node = self.world.pod(POD).node.unwrap_or(NodeId::nth(0));
                    self.ask(&Command::Drain { node });
                    // The session was not to end, so nobody unmounts before the grace period is over.
                    self.ask(&Command::Settle);
                }
                self.ask(&Command::DeleteClaim { claim: SESSION, cascade: Cascade::Background });
                self.wait();
            }
            _ => {}
        }
        let pod = POD;
        if made {
            self.ask(&match step {
                Step::ClaimFinalizer => return,
                Step::PodFinalizer => Command::Protect { pod },
                Step::Mount => mount(pod),
                Step::Ready => Command::Signal { pod, mark: Mark::Directory },
                Step::StopAgent => Command::StopAgent { pod },
                Step::Unmount => Command::Unbind { pod, lazy: true },
                Step::Release => Command::Release { claim: SESSION },
            });
            self.wait();
        }
        if step == Step::Ready {
            self.ask(&Command::Write { pod });
        }
    }

    fn claim(&mut self, finalizer: bool) {
        let name = Name::numbered("session-", self.world.claims().len() + 1);
        let claim = ClaimId::nth(self.world.claims().len() as u32);
        self.ask(&Command::Claim { spec: ClaimSpec { finalizer, ..ClaimSpec::new(name) } });
        if self.world.volumes().is_empty() {
            let spec = VolumeSpec { files: FILES, ..VolumeSpec::new(Name::made("data-1")) };
            self.ask(&Command::Provision { spec });
        }
        self.ask(&Command::Select { claim, volume: VOLUME });
        self.wait();
    }

    /// The guide's way to resume: a new claim, and the same volume.
    fn next_session(&mut self) {
        self.claim(true);
        let next = ClaimId::nth(self.world.claims().len() as u32 - 1);
        if let Some(pod) = self.world.pod_of(next) {
            for command in
                [Command::Protect { pod }, mount(pod), Command::Signal { pod, mark: Mark::Directory }]
            {
                self.ask(&command);
                self.wait();
            }
        }
    }
}

fn mount(pod: PodId) -> Command {
    Command::Bind { pod, volume: VOLUME, mode: Mode::ReadWrite, target: Target::Subdirectory }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_step_left_out_costs_something_else_and_one_costs_nothing() {
        let outcomes = Change::all().map(|change| Run::new(change).outcome()).collect::<Vec<_>>();
        let expected = [
            Outcome::Kept,
            Outcome::FilesWiped,
            Outcome::Kept,
            Outcome::WorkLost,
            Outcome::NeverBegan,
            Outcome::TwoWriters,
            Outcome::FilesWiped,
            Outcome::NeverEnds,
            Outcome::FilesWiped,
        ];
        assert_eq!(outcomes, expected);
    }

    #[test]
    fn the_next_session_works_in_another_pod_on_what_is_left() {
        for change in Change::all() {
            let run = Run::new(change);
            assert_eq!(run.broken(), None, "{change:?}");
            assert_eq!(run.moments.len(), Step::ALL.len() + 1);
            let files = match run.outcome() {
                Outcome::FilesWiped => 0,
                Outcome::WorkLost | Outcome::NeverBegan => FILES,
                _ => FILES + 1,
            };
            assert_eq!(run.end().vol(VOLUME).files(), files, "{change:?}");
            let next = run.next_pod();
            assert!(next != POD && run.end().pod(next).works_in(VOLUME), "{change:?}");
        }
    }

    #[test]
    fn every_change_round_trips() {
        for change in Change::all() {
            let link = change.link();
            let (lesson, body) = permalink::decode(&link).unwrap_or_default();
            assert_eq!((lesson, Change::read(body)), (LESSON, Ok(change)));
        }
        assert_eq!(Change::read("strange"), Err(LinkError::InvalidState));
    }
}
