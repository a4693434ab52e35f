//! The violations of a session's safety invariants that can be detected from the state.

use super::visibility::Sight;
use super::world::World;
use crate::sandbox::api::object::{Agent, Belongs, Cwd, Removal, Wiped};
use crate::sandbox::api::spec::{Mode, PodId, Target, VolumeId};
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantNames};

/// A violated safety invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantNames)]
pub enum Harm {
    /// The kubelet deleted some or all files of a volume.
    #[strum(serialize = "files-wiped")]
    FilesWiped(VolumeId),
    /// A volume was deleted while it was mounted.
    #[strum(serialize = "destroyed")]
    Destroyed(VolumeId),
    /// Two pods can write to a volume that should be exclusive.
    #[strum(serialize = "two-writers")]
    TwoWriters(VolumeId),
    /// A pod sees a volume that does not belong to its session.
    #[strum(serialize = "foreign-volume")]
    ForeignVolume(PodId),
    /// A second mount is stacked on top of the first.
    #[strum(serialize = "stacked")]
    Stacked(PodId),
    /// A volume is mounted at an unintended path on the node.
    #[strum(serialize = "astray")]
    Astray(PodId),
    /// The agent was told that its volume is ready, but works outside it.
    #[strum(serialize = "beside-volume")]
    BesideVolume(PodId),
    /// The agent was signaled but cannot see `.ready`, so it waits forever.
    #[strum(serialize = "waits-for-ever")]
    WaitsForEver(PodId),
    /// `.ready` is on the volume, where the next session will also find it.
    #[strum(serialize = "stale-ready")]
    StaleReady(VolumeId),
    /// A session's work was deleted along with the emptyDir.
    #[strum(serialize = "work-lost")]
    WorkLost(PodId),
    /// The kubelet cannot remove the emptyDir, because it contains a mount.
    #[strum(serialize = "stuck")]
    Stuck(PodId),
}

/// The names of all harms in stories.
pub const HARMS: &[&str] = Harm::VARIANTS;

impl Harm {
    /// Returns the harm's name in stories.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl World {
    /// Returns all current harms, in a fixed order.
    #[must_use]
    pub fn harms(&self) -> Vec<Harm> {
        let mut harms = Vec::new();
        for (id, volume) in self.volume_ids().zip(&self.volumes) {
            if volume.wiped != Wiped::No {
                harms.push(Harm::FilesWiped(id));
            }
            if volume.destroyed {
                harms.push(Harm::Destroyed(id));
            }
            if self.two_writers(id) {
                harms.push(Harm::TwoWriters(id));
            }
            if volume.ready {
                harms.push(Harm::StaleReady(id));
            }
        }
        for id in self.pod_ids() {
            self.harms_of_pod(id, &mut harms);
        }
        harms
    }

    fn two_writers(&self, id: VolumeId) -> bool {
        if self.writers(id).count() < 2 {
            return false;
        }
        // Multiple writers are allowed if all of them mounted the volume as shared.
        let alone = |pod: PodId| {
            let pod = self.pod(pod);
            let mounts = pod.mounts.iter().chain(&pod.copy);
            let shared = mounts.filter(|mount| mount.volume == id).any(|mount| mount.mode == Mode::Shared);
            !shared
        };
        self.writers(id).any(alone)
    }

    fn harms_of_pod(&self, id: PodId, harms: &mut Vec<Harm>) {
        let pod = self.pod(id);
        let lives = self.lives(pod);
        if let Sight::Volume(mount) = self.sees(pod)
            && lives
        {
            let own = match self.sandbox(pod.sandbox).owner {
                Belongs::Pool => None,
                Belongs::Claim(claim) => self.claims[claim.index()].volume,
            };
            if own != Some(mount.volume) {
                harms.push(Harm::ForeignVolume(id));
            }
        }
        if pod.mounts.len() > 1 {
            harms.push(Harm::Stacked(id));
        }
        if pod.mounts.iter().any(|mount| mount.place == Target::HostPath) {
            harms.push(Harm::Astray(id));
        }
        if lives && pod.told && pod.agent == Agent::Working(Cwd::Directory) {
            harms.push(Harm::BesideVolume(id));
        }
        if lives && pod.told && pod.agent == Agent::Waiting && !self.sees_ready(pod) {
            harms.push(Harm::WaitsForEver(id));
        }
        if pod.lost {
            harms.push(Harm::WorkLost(id));
        }
        if pod.removal == Removal::Stuck && pod.top_inside().is_some() {
            harms.push(Harm::Stuck(id));
        }
    }
}
