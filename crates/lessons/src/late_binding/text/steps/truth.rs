//! The [conditions](crate::truth) of the verdicts, narrations and hints of `late-binding`.

use super::{HintText, Narration, Reason, Summary, explain, narrate};
use crate::late_binding::steps::{Frame, GuideRun, Stage};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, World};

/// Evaluates the sentences of the verdict on a run, and the narration of each stage that is drawn.
#[must_use]
pub fn check<'a>(run: &GuideRun, drawn: impl Iterator<Item = &'a Frame>) -> Vec<Check> {
    let (_, summary, reason) = explain(run);
    let mut checks = vec![summary.check(run), reason.check(run)];
    checks.extend(drawn.map(|frame| narrate(run, frame).check(&(run, frame))));
    checks
}

impl Statement<GuideRun> for Summary {
    fn is_true(self, run: &GuideRun) -> bool {
        let end = run.final_state();
        match self {
            Summary::Kept => {
                end.pod(run.next_pod()).works_in(VOLUME)
                    && files(end) == files(at(run, Stage::Ready))
            }
            Summary::Wiped => files(end) == 0,
            Summary::TwoWriters => end.writers(VOLUME).count() == 2,
            Summary::NeverTerminates => !end.pod(POD).terminating && end.due_actions().is_empty(),
        }
    }
}

impl Statement<GuideRun> for Reason {
    fn is_true(self, run: &GuideRun) -> bool {
        let unmounted = at(run, Stage::Unmount);
        match self {
            Reason::NoOmission => {
                !is_mounted(unmounted) && unmounted.is_running(unmounted.pod(POD))
            }
            Reason::ClaimFinalizer => at(run, Stage::Pause).pod(POD).terminating,
            Reason::StopAgent => !is_mounted(unmounted) && is_writing(unmounted),
            Reason::Unmount => is_mounted(unmounted) && files(run.final_state()) == 0,
            Reason::Release => is_claim_held(run.final_state()),
        }
    }
}

impl Statement<(&GuideRun, &Frame)> for Narration {
    fn is_true(self, &(run, frame): &(&GuideRun, &Frame)) -> bool {
        let (world, pod) = (&frame.world, frame.world.pod(POD));
        match self {
            Narration::Skipped => !run.performs(frame.stage),
            Narration::NoEffect => frame.events.is_empty(),
            Narration::Claimed => world.claims()[0].finalizer,
            Narration::Wrote => world.volume(VOLUME).written_by.contains(&POD),
            Narration::ClaimHeld => is_claim_held(world),
            Narration::ClaimDeleted => world.claims()[0].removed && pod.terminating,
            Narration::AgentExited => pod.agent == Agent::Exited,
            Narration::Unmounted => !is_mounted(world) && !is_writing(world),
            Narration::UnmountedTooLate => files(world) == 0,
            Narration::StillInUse => !is_mounted(world) && is_writing(world),
            Narration::Terminating => pod.terminating && !pod.removed,
            Narration::PodDeleted => pod.removed,
            Narration::Wiped => !world.is_running(pod) && files(world) == 0,
            Narration::Resumed => world.pod(run.next_pod()).works_in(VOLUME),
        }
    }
}

impl Suggestion<GuideRun> for HintText {
    fn is_true(self, before: &GuideRun, after: &GuideRun) -> bool {
        let skips = |stage| before.performs(stage) && !after.performs(stage);
        match self {
            HintText::ClaimFinalizer => {
                skips(Stage::ClaimFinalizer) && after.performs(Stage::Unmount)
            }
            HintText::StopAgent => skips(Stage::StopAgent),
        }
    }
}

/// Returns the state after a stage.
const fn at(run: &GuideRun, stage: Stage) -> &World {
    &run.frames[stage as usize].world
}

fn files(world: &World) -> u32 {
    world.volume(VOLUME).files()
}

fn is_mounted(world: &World) -> bool {
    !world.pod(POD).mounts.is_empty()
}

fn is_writing(world: &World) -> bool {
    world.can_write(world.pod(POD), VOLUME)
}

/// Returns whether a finalizer holds up the deletion of the first SandboxClaim.
fn is_claim_held(world: &World) -> bool {
    let claim = &world.claims()[0];
    claim.deletion.is_some() && claim.finalizer && !claim.removed
}
