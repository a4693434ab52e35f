//! The kubelet's own actions: starting and stopping containers, and removing the emptyDir.

use super::decide::Events;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{Containers, Health, Mount, Pod, Removal, VolumePhase};
use crate::sandbox::api::spec::{Owner, PodId};
use crate::sandbox::state::world::World;

impl World {
    pub(super) fn starts(&self, pod: &Pod) -> bool {
        let going = pod.deleting || pod.gone || pod.failed;
        pod.containers == Containers::Starting && self.health(pod) == Health::Up && !going
    }

    /// Finalizers do not keep the kubelet from stopping containers.
    pub(super) fn stops(&self, pod: &Pod) -> bool {
        let here = self.health(pod) == Health::Up;
        here && (pod.deleting || pod.gone) && pod.containers != Containers::Stopped
    }

    pub(super) fn removes(&self, pod: &Pod) -> bool {
        let over = pod.containers == Containers::Stopped && (pod.deleting || pod.gone || pod.failed);
        let begins = match pod.removal {
            Removal::None => true,
            // The removal is retried indefinitely, but a retry only has an effect if the mount has
            // changed.
            Removal::Stuck => pod.top_inside().is_none_or(|mount| self.would_wipe(mount)),
            Removal::Inside(_) | Removal::Done => false,
        };
        over && begins && self.health(pod) == Health::Up
    }

    pub(super) fn comes_to_an_end(&self, pod: &Pod) -> bool {
        let Removal::Inside(mount) = pod.removal else { return false };
        self.health(pod) == Health::Up && (mount.is_none() || self.storage.up)
    }

    pub(super) fn forgets(&self, pod: &Pod) -> bool {
        let never_ran = pod.node.is_none();
        let over = pod.containers == Containers::Stopped && (pod.removal == Removal::Done || never_ran);
        pod.deleting && !pod.gone && !pod.finalizer && over
    }

    /// Returns `true` if a removal that descends into this mount deletes files. It does not if the
    /// mount is read-only, if root is squashed to `nobody`, or if there are no files.
    pub(super) fn would_wipe(&self, mount: Mount) -> bool {
        let volume = self.vol(mount.volume);
        let nobody = self.storage.squash && volume.files_of == Owner::Agent;
        let files = volume.old > 0 || !volume.written.is_empty();
        mount.mode.writes() && !nobody && files && volume.phase != VolumePhase::Deleted
    }

    /// Finishes the removal. The kubelet deletes what it finds, continues after errors, and finally
    /// fails on the mount point. If the volume was unmounted meanwhile, the removal succeeds, but
    /// the directory that it had already entered is still wiped.
    pub(super) fn end_removal(&self, id: PodId, pod: &Pod, events: &mut Events) {
        if let Removal::Inside(Some(mount)) = pod.removal {
            let volume = mount.volume;
            let there = pod.mounts.contains(&mount);
            events.tell(match self.would_wipe(mount) {
                false => Event::Spared { pod: id, volume },
                true if there || self.vol(volume).spec.nested => Event::Wiped { pod: id, volume },
                true => Event::PartlyWiped { pod: id, volume },
            });
        }
        events.tell(match pod.top_inside() {
            Some(_) => Event::RemovalStuck { pod: id },
            None => Event::Removed { pod: id, lost: pod.local || pod.lost },
        });
    }
}
