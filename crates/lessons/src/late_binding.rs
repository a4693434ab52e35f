//! The `late-binding` lesson. It follows a guide to late binding in GKE Agent Sandbox ("the guide"
//! below; see the README).
//!
//! The guide's steps run end to end: one session works on a volume and ends, and the next continues
//! with that volume in another sandbox. One step can be skipped, or the node can be drained
//! halfway.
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
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::sandbox::presets::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimId, ClaimSpec, Command, Event, Harm, MountMode, MountTarget, PodId,
    ReadyLocation, Rule, VolumeSpec, World,
};
use tsunagu_model::variants;

/// The figure's name in permalinks.
pub const SLUG: &str = "late-binding";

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
pub enum GuideStep {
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

impl GuideStep {
    /// All steps, in order.
    pub const ALL: [GuideStep; 7] = variants();

    /// Returns the name used in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// How a run deviates from the correct sequence of steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Variation {
    /// There is no deviation.
    #[default]
    None,
    /// One step is skipped.
    Skipped(GuideStep),
    /// All steps are performed, but the node is drained while the agent is working.
    Drained,
}

impl Variation {
    /// Returns all variations, starting with the correct run.
    pub fn all() -> impl Iterator<Item = Variation> {
        let skipped = GuideStep::ALL.into_iter().map(Variation::Skipped);
        [Variation::None]
            .into_iter()
            .chain(skipped)
            .chain([Variation::Drained])
    }

    /// Returns a link to the run with this variation.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed.
    pub fn parse_permalink(body: &str) -> Result<Variation, LinkError> {
        permalink::read(body)
    }
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Outcome {
    /// The next session has all the files.
    #[strum(serialize = "ok")]
    FilesKept,
    /// The kubelet deleted the files of the volume.
    #[strum(serialize = "files-wiped")]
    FilesWiped,
    /// Two pods could write to the volume at the same time.
    #[strum(serialize = "concurrent-writers")]
    ConcurrentWriters,
    /// The first session's work never reached the volume.
    #[strum(serialize = "work-lost")]
    WorkLost,
    /// The first session never started working.
    #[strum(serialize = "never-started")]
    NeverStarted,
    /// The first session's claim and pod are never removed.
    #[strum(serialize = "never-terminates")]
    NeverTerminates,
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
pub struct Frame {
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
pub struct GuideRun {
    /// How the run deviates from the correct one.
    pub variation: Variation,
    /// The frames, in order.
    pub frames: Vec<Frame>,
}

/// The number of files on the volume before the first session.
const INITIAL_FILES: u32 = 2;

impl Default for GuideRun {
    fn default() -> GuideRun {
        GuideRun::new(Variation::None)
    }
}

impl GuideRun {
    /// Simulates a run.
    #[must_use]
    pub fn new(variation: Variation) -> GuideRun {
        let mut runner = Runner {
            world: presets::warm_world(),
            events: Vec::new(),
        };
        // An orchestrator that skips a step does not check the guards either.
        for &guard in Rule::GUARDS {
            // Bypassing a guard is never rejected.
            let _ = runner.world.apply(&Command::BypassGuard {
                guard,
                bypass: true,
            });
        }
        let mut frames = Vec::new();
        for step in GuideStep::ALL {
            runner.run_step(step, variation);
            frames.push(runner.take_frame());
        }
        runner.start_next_session();
        frames.push(runner.take_frame());
        GuideRun { variation, frames }
    }

    /// Returns the state at the end of the run.
    #[must_use]
    pub fn final_state(&self) -> &World {
        // There is at least one frame per step.
        &self.frames[self.frames.len() - 1].world
    }

    /// Returns the pod of the next session, or that of the first session if there is no other.
    #[must_use]
    pub fn next_pod(&self) -> PodId {
        let world = self.final_state();
        world
            .claim_ids()
            .last()
            .and_then(|claim| world.pod_of(claim))
            .unwrap_or(POD)
    }

    /// Returns the most severe outcome of the run.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let worlds = || self.frames.iter().map(|frame| &frame.world);
        let has_harm = |harm: Harm| worlds().any(|world| world.harms().contains(&harm));
        let end = self.final_state();
        if has_harm(Harm::FilesWiped(VOLUME)) {
            Outcome::FilesWiped
        } else if has_harm(Harm::ConcurrentWriters(VOLUME)) {
            Outcome::ConcurrentWriters
        } else if has_harm(Harm::WorkLost(POD)) {
            Outcome::WorkLost
        } else if !end.volume(VOLUME).written_by.contains(&POD) {
            Outcome::NeverStarted
        } else if end.claims().first().is_some_and(|claim| !claim.removed) {
            Outcome::NeverTerminates
        } else {
            Outcome::FilesKept
        }
    }
}

impl Model for GuideRun {
    type Command = Variation;
    type Event = Event;
    type Rejection = Infallible;

    fn decide(&self, variation: &Variation) -> Result<Vec<Event>, Infallible> {
        self.clone().apply(variation)
    }

    fn apply(&mut self, variation: &Variation) -> Result<Vec<Event>, Infallible> {
        *self = GuideRun::new(*variation);
        let events = self.frames.iter().flat_map(|frame| &frame.events);
        Ok(events.cloned().collect())
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        self.frames
            .iter()
            .find_map(|frame| frame.world.violated_invariant())
    }

    fn slug(rejection: &Infallible) -> &'static str {
        match *rejection {}
    }
}

/// Drives the orchestrator and the components that act on their own.
struct Runner {
    world: World,
    events: Vec<Event>,
}

impl Runner {
    /// Applies a command. If it is rejected, the orchestrator just continues.
    fn try_apply(&mut self, command: &Command) {
        if let Ok(events) = self.world.apply(command) {
            let is_reportable =
                |event: &Event| !matches!(event, Event::GuardBypassed { .. } | Event::NothingToDo);
            self.events.extend(events.into_iter().filter(is_reportable));
        }
    }

    /// Runs all due actions, except stopping a container whose agent is still working.
    fn run_due_actions(&mut self) {
        while let Some(command) = self.next_due_action() {
            self.try_apply(&command);
        }
    }

    fn next_due_action(&self) -> Option<Command> {
        let is_in_grace_period = |command: &Command| match *command {
            Command::StopContainers { pod } => {
                matches!(self.world.pod(pod).agent, Agent::Working(_))
            }
            _ => false,
        };
        self.world
            .due_actions()
            .into_iter()
            .find(|command| !is_in_grace_period(command))
    }

    /// Returns the current state, with the events since the previous frame.
    fn take_frame(&mut self) -> Frame {
        Frame {
            world: self.world.clone(),
            events: core::mem::take(&mut self.events),
        }
    }

    fn run_step(&mut self, step: GuideStep, variation: Variation) {
        let performed = variation != Variation::Skipped(step);
        let pod = POD;
        let command = match step {
            GuideStep::ClaimFinalizer => {
                self.create_claim(performed);
                return;
            }
            GuideStep::PodFinalizer => Command::AddFinalizer { pod },
            GuideStep::Mount => mount_command(pod),
            GuideStep::Ready => ready_command(pod),
            GuideStep::StopAgent => {
                self.end_session(variation);
                Command::StopAgent { pod }
            }
            GuideStep::Unmount => Command::Unmount { pod, lazy: true },
            GuideStep::Release => Command::RemoveFinalizers { claim: SESSION },
        };
        if performed {
            self.try_apply(&command);
            self.run_due_actions();
        }
        if step == GuideStep::Ready {
            self.try_apply(&Command::Write { pod });
        }
    }

    /// Deletes the first session's claim, after draining its node if the variation calls for it.
    fn end_session(&mut self, variation: Variation) {
        if variation == Variation::Drained {
            let node = self.world.pod(POD).node.unwrap_or(NodeId::from_index(0));
            self.try_apply(&Command::Drain { node });
            // The session was not meant to end, so nothing unmounts the volume within the grace
            // period.
            self.try_apply(&Command::Settle);
        }
        self.try_apply(&Command::DeleteClaim {
            claim: SESSION,
            cascade: Cascade::Background,
        });
        self.run_due_actions();
    }

    /// Creates a session's claim and selects the volume for it. The first call also creates the
    /// volume.
    fn create_claim(&mut self, finalizer: bool) {
        let name = Name::numbered("session-", self.world.claims().len() + 1);
        let claim = ClaimId::from_index(self.world.claims().len() as u32);
        let spec = ClaimSpec {
            finalizer,
            ..ClaimSpec::new(name)
        };
        self.try_apply(&Command::CreateClaim { spec });
        if self.world.volumes().is_empty() {
            let spec = VolumeSpec {
                files: INITIAL_FILES,
                ..VolumeSpec::new(Name::new_unchecked("data-1"))
            };
            self.try_apply(&Command::CreateVolume { spec });
        }
        self.try_apply(&Command::SelectVolume {
            claim,
            volume: VOLUME,
        });
        self.run_due_actions();
    }

    /// Resumes as the guide does, with a new claim and the same volume.
    fn start_next_session(&mut self) {
        self.create_claim(true);
        let next = ClaimId::from_index(self.world.claims().len() as u32 - 1);
        if let Some(pod) = self.world.pod_of(next) {
            let commands = [
                Command::AddFinalizer { pod },
                mount_command(pod),
                ready_command(pod),
            ];
            for command in commands {
                self.try_apply(&command);
                self.run_due_actions();
            }
        }
    }
}

fn ready_command(pod: PodId) -> Command {
    Command::SignalReady {
        pod,
        location: ReadyLocation::Directory,
    }
}

fn mount_command(pod: PodId) -> Command {
    Command::BindMount {
        pod,
        volume: VOLUME,
        mode: MountMode::ReadWrite,
        target: MountTarget::Subdirectory,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_variation_has_the_expected_outcome() {
        let outcomes = Variation::all()
            .map(|variation| GuideRun::new(variation).outcome())
            .collect::<Vec<_>>();
        let expected = [
            Outcome::FilesKept,
            Outcome::FilesWiped,
            Outcome::FilesKept,
            Outcome::WorkLost,
            Outcome::NeverStarted,
            Outcome::ConcurrentWriters,
            Outcome::FilesWiped,
            Outcome::NeverTerminates,
            Outcome::FilesWiped,
        ];
        assert_eq!(outcomes, expected);
    }

    #[test]
    fn next_session_resumes_in_another_pod_with_the_remaining_files() {
        for variation in Variation::all() {
            let run = GuideRun::new(variation);
            assert_eq!(run.violated_invariant(), None, "{variation:?}");
            assert_eq!(run.frames.len(), GuideStep::ALL.len() + 1);
            let files = match run.outcome() {
                Outcome::FilesWiped => 0,
                Outcome::WorkLost | Outcome::NeverStarted => INITIAL_FILES,
                _ => INITIAL_FILES + 1,
            };
            assert_eq!(
                run.final_state().volume(VOLUME).files(),
                files,
                "{variation:?}"
            );
            let next = run.next_pod();
            assert!(
                next != POD && run.final_state().pod(next).works_in(VOLUME),
                "{variation:?}"
            );
        }
    }

    #[test]
    fn every_variation_round_trips() {
        for variation in Variation::all() {
            let link = variation.permalink();
            let (lesson, body) = permalink::decode(&link).unwrap_or_default();
            assert_eq!(
                (lesson, Variation::parse_permalink(body)),
                (SLUG, Ok(variation))
            );
        }
        assert_eq!(
            Variation::parse_permalink("strange"),
            Err(LinkError::InvalidState)
        );
    }
}
