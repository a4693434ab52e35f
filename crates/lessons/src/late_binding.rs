//! Runs the guide's steps end to end: one session works on a volume and ends, and the next
//! continues with that volume in another sandbox. One step can be skipped, or the node can be
//! drained halfway.
//!
//! Controllers act immediately, with one exception. A container whose agent is still working gets
//! its grace period, and the next session starts before that period ends.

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

/// The lesson's name in permalinks and pages.
pub const LESSON: &str = "late-binding";

/// A step of the orchestrator, in order.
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
    /// Creates the claim with a finalizer.
    #[strum(serialize = "claim-finalizer")]
    ClaimFinalizer,
    /// Adds a finalizer to the pod.
    #[strum(serialize = "pod-finalizer")]
    PodFinalizer,
    /// Mounts the volume into the running pod.
    #[strum(serialize = "mount")]
    Mount,
    /// Writes `.ready`, which tells the agent to start.
    #[strum(serialize = "ready")]
    Ready,
    /// Tells the agent to exit at the end of the session. The guide omits this step.
    #[strum(serialize = "stop-agent")]
    StopAgent,
    /// Runs `umount -l`, as the guide does.
    #[strum(serialize = "unmount")]
    Unmount,
    /// Removes the finalizers, so that the pod is deleted.
    #[strum(serialize = "release")]
    Release,
}

impl Step {
    /// All steps, in order.
    pub const ALL: [Step; 7] = variants();

    /// The name in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// How a run deviates from the correct sequence of steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Change {
    /// There is no deviation.
    #[default]
    None,
    /// One step is skipped.
    LeftOut(Step),
    /// All steps are performed, but the node is drained while the agent is working.
    Drained,
}

impl Change {
    /// Returns all variations, starting with the correct run.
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

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Outcome {
    /// The next session has all the files.
    #[strum(serialize = "ok")]
    Kept,
    /// The kubelet deleted the files of the volume.
    #[strum(serialize = "files-wiped")]
    FilesWiped,
    /// Two pods could write to the volume at the same time.
    #[strum(serialize = "two-writers")]
    TwoWriters,
    /// The first session's work never reached the volume.
    #[strum(serialize = "work-lost")]
    WorkLost,
    /// The first session never started working.
    #[strum(serialize = "never-began")]
    NeverBegan,
    /// The first session's claim and pod are never removed.
    #[strum(serialize = "never-ends")]
    NeverEnds,
}

impl Outcome {
    /// Returns the outcome's slug, which is `ok` if nothing went wrong.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The state after a step, and the events since the previous step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The state after the step.
    pub world: World,
    /// The events of the step.
    pub events: Vec<Event>,
}

/// A run, with one frame after each of [`GuideStep::ALL`] and a final frame in which the next
/// session is working.
///
/// As a [`Model`], it takes a variation as its command and reruns everything, so that a timeline
/// can undo it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// How the run deviates from the correct one.
    pub change: Change,
    /// The frames, in order.
    pub moments: Vec<Moment>,
}

/// The number of files on the volume before the first session.
const FILES: u32 = 2;

impl Default for Run {
    fn default() -> Run {
        Run::new(Change::None)
    }
}

impl Run {
    /// Simulates a run.
    #[must_use]
    pub fn new(change: Change) -> Run {
        let mut player = Player { world: board::board(), events: Vec::new() };
        // An orchestrator that skips a step does not check the guards either.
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

    /// Returns the state at the end of the run.
    #[must_use]
    pub fn end(&self) -> &World {
        // There is at least one frame per step.
        &self.moments[self.moments.len() - 1].world
    }

    /// Returns the pod of the next session, or that of the first session if there is no other.
    #[must_use]
    pub fn next_pod(&self) -> PodId {
        let world = self.end();
        world.claim_ids().last().and_then(|claim| world.pod_of(claim)).unwrap_or(POD)
    }

    /// Returns the most severe outcome of the run.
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

/// Drives the orchestrator and the components that act on their own.
struct Player {
    world: World,
    events: Vec<Event>,
}

impl Player {
    /// Applies a command. If it is rejected, the orchestrator just continues.
    fn ask(&mut self, command: &Command) {
        if let Ok(events) = self.world.apply(command) {
            let tells = |event: &Event| !matches!(event, Event::WentPast { .. } | Event::NothingToDo);
            self.events.extend(events.into_iter().filter(tells));
        }
    }

    /// Runs all due actions, except stopping a container whose agent is still working.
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
                    // The session was not meant to end, so nothing unmounts the volume within the
                    // grace period.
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

    /// Resumes as the guide does, with a new claim and the same volume.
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
