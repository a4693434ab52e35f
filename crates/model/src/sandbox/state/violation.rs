//! The violations of a session's safety invariants that can be detected from the state.
//!
//! A *session* is one user's use of a sandbox and a volume. The *agent* is the process in the
//! sandbox. It waits for a `.ready` file, which signals that the volume has been mounted.

use super::visibility::MountView;
use super::world::World;
use crate::sandbox::api::object::{Agent, Cwd, EmptyDirRemoval, SandboxOwner, WipeExtent};
use crate::sandbox::api::spec::{MountTarget, PodId, VolumeId};
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantNames};

/// A violated safety invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Violation {
    /// The kubelet deleted some or all files of a volume.
    FilesWiped(VolumeId),
    /// A volume was deleted while it was mounted.
    DeletedWhileMounted(VolumeId),
    /// Two pods can write to a volume that should be exclusive.
    ConcurrentWriters(VolumeId),
    /// A pod sees a volume that does not belong to its session.
    ForeignVolume(PodId),
    /// A second mount is stacked on top of the first.
    StackedMounts(PodId),
    /// A volume is mounted at an unintended path on the node.
    MountOutsidePod(PodId),
    /// The agent was signaled that its volume is ready, but its working directory is outside it.
    WorkingOutsideVolume(PodId),
    /// The agent was signaled but cannot see `.ready`, so it waits forever.
    ReadyNotVisible(PodId),
    /// `.ready` is on the volume, where the next session will also find it.
    StaleReady(VolumeId),
    /// A session's work was deleted along with the emptyDir.
    WorkLost(PodId),
    /// The kubelet cannot remove the emptyDir, because it contains a mount.
    EmptyDirStuck(PodId),
}

impl Violation {
    /// Returns the violation's name in stories.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl World {
    /// Returns all current violations, in a fixed order.
    #[must_use]
    pub fn violations(&self) -> Vec<Violation> {
        let mut violations = Vec::new();
        for (id, volume) in self.volume_ids().zip(&self.volumes) {
            if volume.wiped != WipeExtent::None {
                violations.push(Violation::FilesWiped(id));
            }
            if volume.deleted_while_mounted {
                violations.push(Violation::DeletedWhileMounted(id));
            }
            if self.writers(id).count() > 1 {
                violations.push(Violation::ConcurrentWriters(id));
            }
            if volume.has_ready_file {
                violations.push(Violation::StaleReady(id));
            }
        }
        for id in self.pod_ids() {
            self.collect_pod_violations(id, &mut violations);
        }
        violations
    }

    fn collect_pod_violations(&self, id: PodId, violations: &mut Vec<Violation>) {
        let pod = self.pod(id);
        let running = self.is_running(pod);
        if let MountView::Volume(mount) = self.mount_view(pod)
            && running
        {
            let expected = match self.sandbox(pod.sandbox).owner {
                SandboxOwner::Pool => None,
                SandboxOwner::Claim(claim) => self.claims[claim.index()].volume,
            };
            if expected != Some(mount.volume) {
                violations.push(Violation::ForeignVolume(id));
            }
        }
        if pod.mounts.len() > 1 {
            violations.push(Violation::StackedMounts(id));
        }
        if pod.top_mount_at(MountTarget::HostPath).is_some() {
            violations.push(Violation::MountOutsidePod(id));
        }
        if running && pod.signaled && pod.agent == Agent::Working(Cwd::Directory) {
            violations.push(Violation::WorkingOutsideVolume(id));
        }
        if running && pod.signaled && pod.agent == Agent::Waiting && !self.sees_ready_file(pod) {
            violations.push(Violation::ReadyNotVisible(id));
        }
        if pod.work_lost {
            violations.push(Violation::WorkLost(id));
        }
        if pod.removal == EmptyDirRemoval::Stuck && pod.top_mount_in_empty_dir().is_some() {
            violations.push(Violation::EmptyDirStuck(id));
        }
    }
}
