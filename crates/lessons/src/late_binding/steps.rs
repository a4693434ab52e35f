//! The `late-binding` figure, which runs the steps of the GKE Agent Sandbox guide to late binding
//! ("the guide") from start to finish.
//!
//! One session works on a volume and pauses, and the next resumes with that volume in another pod.
//! Any step can be skipped, and the node can be drained halfway.
//!
//! Controllers act immediately, with one exception. A container whose agent is still working gets
//! its grace period, and the next session starts before that period ends.

use super::{Scenario, mount_command, ready_command};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::sandbox::presets::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimId, ClaimSpec, Command, Event, PodId, Rule, Violation, VolumeSpec, World,
};

/// A step of the orchestrator, in order.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr,
)]
#[strum(serialize_all = "kebab-case")]
pub enum GuideStep {
    /// Creates the SandboxClaim with a finalizer.
    ClaimFinalizer,
    /// Adds a finalizer to the pod.
    PodFinalizer,
    /// Mounts the volume into the running pod.
    Mount,
    /// Writes `.ready`, which signals the agent to start.
    Ready,
    /// Stops the agent at the end of the session. The guide omits this step.
    StopAgent,
    /// Runs `umount -l`, as the guide does.
    Unmount,
    /// Removes the finalizers, so that the pod is deleted.
    Release,
}

/// A difference from the correct run. Each has a switch in the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Deviation {
    /// A step is skipped.
    Skip(GuideStep),
    /// The node is drained while the agent is working.
    Drain,
}

impl Deviation {
    /// Returns all deviations.
    pub fn all() -> impl Iterator<Item = Deviation> {
        Stage::ALL.into_iter().filter_map(Stage::deviation)
    }
}

/// A row of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The orchestrator performs a step, unless it is skipped.
    Step(GuideStep),
    /// The node is drained, if the run has that deviation.
    Drain,
    /// The first session's SandboxClaim is deleted.
    Pause,
    /// The next session starts with the same volume.
    Resume,
}

impl Stage {
    /// All stages, in order.
    pub const ALL: [Stage; 10] = [
        Stage::Step(GuideStep::ClaimFinalizer),
        Stage::Step(GuideStep::PodFinalizer),
        Stage::Step(GuideStep::Mount),
        Stage::Step(GuideStep::Ready),
        Stage::Drain,
        Stage::Pause,
        Stage::Step(GuideStep::StopAgent),
        Stage::Step(GuideStep::Unmount),
        Stage::Step(GuideStep::Release),
        Stage::Resume,
    ];

    /// Returns the deviation that is possible at this stage.
    #[must_use]
    pub const fn deviation(self) -> Option<Deviation> {
        match self {
            Stage::Step(step) => Some(Deviation::Skip(step)),
            Stage::Drain => Some(Deviation::Drain),
            Stage::Pause | Stage::Resume => None,
        }
    }

    /// Returns the name used in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Stage::Step(step) => step.into(),
            Stage::Drain => "drain",
            Stage::Pause => "pause",
            Stage::Resume => "resume",
        }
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
    /// How the run differs from the correct one.
    pub deviations: BTreeSet<Deviation>,
    /// One frame for each of [`Stage::ALL`].
    pub frames: [Frame; Stage::ALL.len()],
}

/// The number of files on the volume before the first session.
const INITIAL_FILES: u32 = 2;

impl GuideRun {
    /// Returns whether a stage takes place in this run.
    #[must_use]
    pub fn performs(&self, stage: Stage) -> bool {
        is_performed(stage, &self.deviations)
    }

    /// Returns the state at the end of the run.
    #[must_use]
    pub fn final_state(&self) -> &World {
        let [.., last] = &self.frames;
        &last.world
    }

    /// Returns the pod of the next session. If it has none, returns the pod of the first session.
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
        } else if has_violation(Violation::WorkingOutsideVolume(POD)) {
            Outcome::WorkLost
        } else if !end.volume(VOLUME).written_by.contains(&POD) {
            Outcome::NeverStarted
        } else if end.claims().first().is_some_and(|claim| !claim.removed) {
            Outcome::NeverTerminates
        } else {
            Outcome::FilesKept
        }
    }

    /// Returns the deviation that explains the outcome, or `None` for the correct run. If the files
    /// were kept although the pod finalizer was skipped, returns that harmless deviation.
    #[must_use]
    pub fn cause(&self) -> Option<Deviation> {
        use Deviation::{Drain, Skip};
        let candidates: &[Deviation] = match self.outcome() {
            Outcome::FilesWiped => &[
                Drain,
                Skip(GuideStep::ClaimFinalizer),
                Skip(GuideStep::Unmount),
            ],
            Outcome::ConcurrentWriters => &[Skip(GuideStep::Unmount), Skip(GuideStep::StopAgent)],
            Outcome::WorkLost => &[Skip(GuideStep::Mount)],
            Outcome::NeverStarted => &[Skip(GuideStep::Ready)],
            Outcome::NeverTerminates => &[Skip(GuideStep::Release)],
            Outcome::FilesKept => &[Skip(GuideStep::PodFinalizer)],
        };
        candidates
            .iter()
            .copied()
            .find(|deviation| self.deviations.contains(deviation))
    }
}

impl Scenario for GuideRun {
    /// Toggles a deviation.
    type Action = Deviation;
    /// The effect of one deviation, with no other.
    type Discovery = Deviation;

    const SLUG: &'static str = super::SLUG;
    const DISCOVERIES: &'static [Deviation] = &[
        Deviation::Skip(GuideStep::Unmount),
        Deviation::Skip(GuideStep::StopAgent),
        Deviation::Skip(GuideStep::PodFinalizer),
        Deviation::Drain,
    ];

    fn replay(actions: &[Deviation]) -> GuideRun {
        let mut deviations = BTreeSet::new();
        for &deviation in actions {
            if !deviations.remove(&deviation) {
                deviations.insert(deviation);
            }
        }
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
        let frames = Stage::ALL.map(|stage| runner.run(stage, is_performed(stage, &deviations)));
        GuideRun { deviations, frames }
    }

    fn outcome_slug(&self) -> &'static str {
        self.outcome().into()
    }

    fn shows(&self, deviation: Deviation) -> bool {
        self.deviations.len() == 1 && self.deviations.contains(&deviation)
    }
}

fn is_performed(stage: Stage, deviations: &BTreeSet<Deviation>) -> bool {
    match stage {
        Stage::Step(step) => !deviations.contains(&Deviation::Skip(step)),
        Stage::Drain => deviations.contains(&Deviation::Drain),
        Stage::Pause | Stage::Resume => true,
    }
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
            Stage::Step(GuideStep::ClaimFinalizer) => self.create_claim(is_performed),
            _ if !is_performed => {}
            Stage::Step(GuideStep::PodFinalizer) => {
                self.try_apply(&Command::AddFinalizer { pod: POD })
            }
            Stage::Step(GuideStep::Mount) => self.try_apply(&mount_command(POD)),
            Stage::Step(GuideStep::Ready) => {
                self.try_apply(&ready_command(POD));
                self.run_due_actions();
                self.try_apply(&Command::Write { pod: POD });
            }
            Stage::Drain => {
                let node = self.world.pod(POD).node.unwrap_or(NodeId::from_index(0));
                self.try_apply(&Command::Drain { node });
                // The orchestrator does not expect the eviction, so it does not unmount the volume
                // within the grace period.
                self.try_apply(&Command::Settle);
            }
            Stage::Pause => self.try_apply(&Command::DeleteClaim {
                claim: SESSION,
                cascade: Cascade::Background,
            }),
            Stage::Step(GuideStep::StopAgent) => self.try_apply(&Command::StopAgent { pod: POD }),
            Stage::Step(GuideStep::Unmount) => self.try_apply(&Command::Unmount {
                pod: POD,
                lazy: true,
            }),
            Stage::Step(GuideStep::Release) => {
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

    /// Returns a run for each combination of deviations.
    fn all_runs() -> impl Iterator<Item = GuideRun> {
        (0..(1 << Deviation::all().count())).map(|mask: u32| {
            let deviations: Vec<Deviation> = Deviation::all()
                .enumerate()
                .filter(|&(bit, _)| (mask & (1u32 << bit)) != 0)
                .map(|(_, deviation)| deviation)
                .collect();
            GuideRun::replay(&deviations)
        })
    }

    #[test]
    fn each_deviation_has_the_expected_outcome() {
        assert_eq!(GuideRun::replay(&[]).outcome(), Outcome::FilesKept);
        for deviation in Deviation::all() {
            let expected = match deviation {
                Deviation::Skip(GuideStep::ClaimFinalizer | GuideStep::Unmount)
                | Deviation::Drain => Outcome::FilesWiped,
                Deviation::Skip(GuideStep::PodFinalizer) => Outcome::FilesKept,
                Deviation::Skip(GuideStep::Mount) => Outcome::WorkLost,
                Deviation::Skip(GuideStep::Ready) => Outcome::NeverStarted,
                Deviation::Skip(GuideStep::StopAgent) => Outcome::ConcurrentWriters,
                Deviation::Skip(GuideStep::Release) => Outcome::NeverTerminates,
            };
            assert_eq!(
                GuideRun::replay(&[deviation]).outcome(),
                expected,
                "{deviation:?}"
            );
        }
    }

    #[test]
    fn next_session_resumes_in_another_pod_with_the_remaining_files() {
        for run in all_runs() {
            let deviations = &run.deviations;
            for frame in &run.frames {
                assert_eq!(frame.world.violated_invariant(), None, "{deviations:?}");
            }
            let files = match run.outcome() {
                Outcome::FilesWiped => 0,
                _ if run.performs(Stage::Step(GuideStep::Mount))
                    && run.performs(Stage::Step(GuideStep::Ready)) =>
                {
                    INITIAL_FILES + 1
                }
                _ => INITIAL_FILES,
            };
            let end = run.final_state();
            assert_eq!(end.volume(VOLUME).files(), files, "{deviations:?}");
            let next = run.next_pod();
            assert!(
                next != POD && end.pod(next).works_in(VOLUME),
                "{deviations:?}"
            );
        }
    }

    #[test]
    fn every_combination_of_deviations_has_a_cause() {
        for run in all_runs() {
            assert_eq!(
                run.cause().is_none(),
                run.deviations.is_empty(),
                "{:?}",
                run.deviations
            );
        }
    }

    #[test]
    fn switches_are_independent() {
        let [mount, unmount] = [GuideStep::Mount, GuideStep::Unmount].map(Deviation::Skip);
        assert_eq!(
            GuideRun::replay(&[mount, unmount]).deviations,
            [mount, unmount].into()
        );
        assert_eq!(
            GuideRun::replay(&[mount, unmount, mount]).deviations,
            [unmount].into()
        );
    }
}
