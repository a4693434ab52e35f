//! The [conditions](crate::truth) of the verdicts and hints of `unmount` and `host-mount`.

use super::{HintText, Reason, Summary, explain, why_rejected};
use crate::late_binding::host_mount::{HostMount, Setting, USER_FILES};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, MountView, World};

/// Evaluates the sentences of the verdict. The simulator's own rejections are not among them.
#[must_use]
pub fn check(state: &HostMount) -> Vec<Check> {
    let world = &state.world;
    match explain(state) {
        Ok((_, summary, reason)) => vec![summary.check(world), reason.check(world)],
        Err(rejection) => Vec::from_iter(why_rejected(rejection).map(|it| it.check(world))),
    }
}

impl Statement<World> for Summary {
    fn is_true(self, world: &World) -> bool {
        let pod = world.pod(POD);
        match self {
            Summary::Claimed => is_running(world) && !is_mounted(world),
            Summary::Mounted => is_running(world) && sees_volume(world),
            Summary::MountNotVisible => is_mounted(world) && !sees_volume(world),
            Summary::Working => pod.works_in(VOLUME),
            Summary::WorkingOutsideVolume => is_working(world) && !sees_volume(world),
            Summary::ReadyNotVisible => {
                pod.agent == Agent::Waiting && pod.has_ready_file && !world.sees_ready_file(pod)
            }
            Summary::Unmounted => pod.agent == Agent::Exited && !is_mounted(world),
            Summary::FilesKept => has_kept_files(world),
            Summary::FilesWiped => !is_running(world) && !has_files(world),
        }
    }
}

impl Statement<World> for Reason {
    fn is_true(self, world: &World) -> bool {
        let [propagates, is_shared] = Setting::ALL.map(|it| it.is_on(world.template()));
        match self {
            Reason::Claimed => !is_mounted(world) && !world.pod(POD).has_ready_file,
            Reason::Mounted | Reason::Working => sees_volume(world) && has_files(world),
            Reason::NoPropagation => !propagates && is_shared,
            Reason::NotShared => !is_shared,
            Reason::Unmounted | Reason::FilesKept => !is_mounted(world),
            Reason::FilesWiped => world.volume(VOLUME).files() == 0,
            Reason::MountOnce => is_mounted(world),
            Reason::MountFirst => !is_mounted(world),
        }
    }
}

impl Suggestion<World> for HintText {
    fn is_true(self, before: &World, after: &World) -> bool {
        let turns_off = |it: Setting| it.is_on(before.template()) && !it.is_on(after.template());
        match self {
            HintText::DeletePod => is_running(before) && !is_running(after),
            HintText::ResetToSave => !has_files(before) && has_files(after),
            HintText::Unmount => is_mounted(before) && !is_mounted(after) && is_running(after),
            HintText::DeletePodSafely => is_running(before) && has_kept_files(after),
            HintText::Mount => !is_mounted(before) && is_mounted(after),
            HintText::Signal => !before.pod(POD).has_ready_file && after.pod(POD).has_ready_file,
            HintText::NoPropagation => turns_off(Setting::HostToContainer),
            HintText::Shared => !before.template().force_shared && after.template().force_shared,
            HintText::NotShared => turns_off(Setting::ForceShared),
        }
    }
}

/// Returns whether the pod has stopped, and the user's files are still there.
#[must_use]
pub fn has_kept_files(world: &World) -> bool {
    !is_running(world) && has_files(world)
}

fn has_files(world: &World) -> bool {
    world.volume(VOLUME).files() as usize >= USER_FILES.len()
}

fn is_running(world: &World) -> bool {
    world.is_running(world.pod(POD))
}

fn is_working(world: &World) -> bool {
    matches!(world.pod(POD).agent, Agent::Working(_))
}

fn is_mounted(world: &World) -> bool {
    !world.pod(POD).mounts.is_empty()
}

fn sees_volume(world: &World) -> bool {
    matches!(world.mount_view(world.pod(POD)), MountView::Volume(_))
}
