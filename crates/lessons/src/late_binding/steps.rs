//! The `late-binding` figure, which runs the steps of the GKE Agent Sandbox guide to late binding
//! ("the guide") from start to finish.
//!
//! One session works on a volume and pauses, and the next resumes with that volume in another pod.
//! One step can be skipped.
//!
//! Controllers act immediately, with one exception. A container whose agent is still working gets
//! its grace period, and the next session starts before that period ends.

use super::{Scenario, mount_command, ready_command};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::presets::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimId, ClaimSpec, Command, Event, PodId, Rule, Violation, VolumeSpec, World,
};
use tsunagu_model::{Model, variants};

/// A step of the orchestrator, which is the service that starts and ends users' sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Stage {
    /// Creates the SandboxClaim with a finalizer.
    ClaimFinalizer,
    /// Adds a finalizer to the pod.
    PodFinalizer,
    /// Mounts the volume into the running pod.
    Mount,
    /// Writes `.ready`, which signals the agent to start.
    Ready,
    /// Deletes the first session's SandboxClaim.
    Pause,
    /// Stops the agent. The guide omits this step.
    StopAgent,
    /// Runs `umount -l`, as the guide does.
    Unmount,
    /// Removes the finalizers, so that the pod is deleted.
    Release,
    /// Starts the next session with the same volume.
    Resume,
}

impl Stage {
    /// All stages, in order.
    pub const ALL: [Stage; 9] = variants();

    /// Returns the name used in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the [`Omission`] that skips this stage, or `None` if the reader cannot skip it.
    #[must_use]
    pub const fn omission(self) -> Option<Omission> {
        match self {
            Stage::ClaimFinalizer => Some(Omission::ClaimFinalizer),
            Stage::StopAgent => Some(Omission::StopAgent),
            Stage::Unmount => Some(Omission::Unmount),
            Stage::Release => Some(Omission::Release),
            _ => None,
        }
    }
}

/// A [`Stage`] that is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, VariantArray)]
#[allow(missing_docs, reason = "the stages document the variants")]
pub enum Omission {
    ClaimFinalizer,
    StopAgent,
    Unmount,
    Release,
}

impl Omission {
    /// All omissions, in the order of their stages.
    pub const ALL: [Omission; 4] = variants();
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
    /// The first session's SandboxClaim and pod are never removed.
    #[strum(serialize = "never-terminates")]
    NeverTerminates,
}

/// The state after a stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The stage.
    pub stage: Stage,
    /// The state after the stage.
    pub world: World,
    /// The events of the stage.
    pub events: Vec<Event>,
}

/// A run of the guide's steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuideRun {
    /// The stage that is skipped, if any.
    pub omission: Option<Omission>,
    /// One frame for each of [`Stage::ALL`].
    pub frames: [Frame; Stage::ALL.len()],
}

/// The number of files on the volume before the first session.
const INITIAL_FILES: u32 = 2;

impl GuideRun {
    /// Returns whether a stage takes place in this run.
    #[must_use]
    pub fn performs(&self, stage: Stage) -> bool {
        is_performed(stage, self.omission)
    }

    /// Returns the state at the end of the run.
    #[must_use]
    pub fn final_state(&self) -> &World {
        let [.., last] = &self.frames;
        &last.world
    }

    /// Returns the pod of the second session, which [`Stage::Resume`] starts. If that session has
    /// no pod, returns the pod of the first session.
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
        let has_violation =
            |violation: Violation| worlds().any(|world| world.violations().contains(&violation));
        let end = self.final_state();
        if has_violation(Violation::FilesWiped(VOLUME)) {
            Outcome::FilesWiped
        } else if has_violation(Violation::ConcurrentWriters(VOLUME)) {
            Outcome::ConcurrentWriters
        } else if end.claims().first().is_some_and(|claim| !claim.removed) {
            Outcome::NeverTerminates
        } else {
            Outcome::FilesKept
        }
    }
}

impl Scenario for GuideRun {
    /// Selects the one stage to skip. Selecting the stage that is already skipped restores it.
    type Action = Omission;
    type Discovery = Omission;

    const SLUG: &'static str = super::SLUG;

    fn replay(actions: &[Omission]) -> GuideRun {
        let toggle = |current, &clicked| (current != Some(clicked)).then_some(clicked);
        let omission = actions.iter().fold(None, toggle);
        let mut runner = Runner {
            world: presets::warm_world(),
            events: Vec::new(),
        };
        // Disable the model's safety checks, which would prevent the effects of skipping a step.
        for &guard in Rule::GUARDS {
            runner.try_apply(&Command::BypassGuard {
                guard,
                bypass: true,
            });
        }
        let frames = Stage::ALL.map(|stage| runner.run(stage, is_performed(stage, omission)));
        GuideRun { omission, frames }
    }

    fn outcome_slug(&self) -> &'static str {
        self.outcome().into()
    }

    fn shows(&self, omission: Omission) -> bool {
        self.omission == Some(omission)
    }
}

fn is_performed(stage: Stage, omission: Option<Omission>) -> bool {
    omission.is_none() || stage.omission() != omission
}

/// Runs the orchestrator's steps and the controllers that react to them.
struct Runner {
    world: World,
    events: Vec<Event>,
}

impl Runner {
    /// Applies a command. If it is rejected, the orchestrator just continues.
    fn try_apply(&mut self, command: &Command) {
        self.events
            .extend(self.world.apply(command).unwrap_or_default());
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

    /// Runs a stage and returns its frame.
    fn run(&mut self, stage: Stage, is_performed: bool) -> Frame {
        match stage {
            // Skipping this step omits only the finalizer.
            Stage::ClaimFinalizer => self.create_claim(is_performed),
            _ if !is_performed => {}
            Stage::PodFinalizer => self.try_apply(&Command::AddFinalizer { pod: POD }),
            Stage::Mount => self.try_apply(&mount_command(POD)),
            Stage::Ready => {
                self.try_apply(&ready_command(POD));
                self.run_due_actions();
                self.try_apply(&Command::Write { pod: POD });
            }
            Stage::Pause => self.try_apply(&Command::DeleteClaim {
                claim: SESSION,
                cascade: Cascade::Background,
            }),
            Stage::StopAgent => self.try_apply(&Command::StopAgent { pod: POD }),
            Stage::Unmount => self.try_apply(&Command::Unmount {
                pod: POD,
                lazy: true,
            }),
            Stage::Release => {
                self.try_apply(&Command::RemoveFinalizers { claim: SESSION });
                // A SandboxClaim without a finalizer is already gone, but its pod is not.
                self.try_apply(&Command::RemovePodFinalizer { pod: POD });
            }
            Stage::Resume => self.start_next_session(),
        }
        self.run_due_actions();
        Frame {
            stage,
            world: self.world.clone(),
            events: core::mem::take(&mut self.events),
        }
    }

    /// Creates a session's claim and selects the volume for it. The first call also creates the
    /// volume.
    fn create_claim(&mut self, has_finalizer: bool) {
        let name = Name::numbered("session-", self.world.claims().len() + 1);
        let claim = ClaimId::from_index(self.world.claims().len() as u32);
        let spec = ClaimSpec {
            finalizer: has_finalizer,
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
        let has_finalizer = true;
        self.create_claim(has_finalizer);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_session_resumes_in_another_pod_with_the_files_that_are_left() {
        let all_files = INITIAL_FILES + 1;
        for (omitted, outcome, files) in [
            (None, Outcome::FilesKept, all_files),
            (Some(Omission::ClaimFinalizer), Outcome::FilesWiped, 0),
            (
                Some(Omission::StopAgent),
                Outcome::ConcurrentWriters,
                all_files,
            ),
            (Some(Omission::Unmount), Outcome::FilesWiped, 0),
            (Some(Omission::Release), Outcome::NeverTerminates, all_files),
        ] {
            let run = GuideRun::replay(omitted.as_slice());
            let (end, next) = (run.final_state(), run.next_pod());
            assert_eq!(
                (run.outcome(), end.volume(VOLUME).files()),
                (outcome, files)
            );
            assert!(next != POD && end.pod(next).works_in(VOLUME), "{omitted:?}");
            for frame in &run.frames {
                assert_eq!(frame.world.violated_invariant(), None, "{omitted:?}");
            }
        }
    }

    #[test]
    fn only_one_stage_is_skipped_at_a_time() {
        use Omission::{Release, Unmount};
        assert_eq!(
            GuideRun::replay(&[Unmount, Release]).omission,
            Some(Release)
        );
        assert_eq!(GuideRun::replay(&[Unmount, Unmount]).omission, None);
    }
}
