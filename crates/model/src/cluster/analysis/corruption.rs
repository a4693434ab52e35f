//! Detects the volumes that two pods write to at once.

use crate::cluster::api::id::VolumeId;
use crate::cluster::api::object::{Volume, WriteSession};
use crate::cluster::api::spec::WorkloadKind;
use crate::cluster::controllers::kubelet::writers::Damage;
use crate::cluster::state::world::World;
use crate::names::Name;
use crate::volume::AccessMode;
use alloc::vec::Vec;

impl World {
    /// Returns the PVs that two processes have written to at once since `before`, an earlier state
    /// of the same simulation, although their storage or their application allows only one.
    ///
    /// A pod on an unreachable node counts as a writer only if the node is simulated as
    /// partitioned, not as powered off.
    #[must_use]
    pub fn corrupted_since(&self, before: &World) -> Vec<VolumeId> {
        let volumes = before.volumes().filter(|(_, volume)| volume.exists());
        let ids = volumes.map(|(id, _)| id);
        ids.filter(|id| self.is_corrupted(*id) && !before.is_corrupted(*id))
            .collect()
    }

    fn is_corrupted(&self, id: VolumeId) -> bool {
        self.volume(id).is_some_and(|volume| {
            volume.damage() == Some(Damage::ConcurrentWriters) || self.has_duplicate_writer(volume)
        })
    }

    /// Returns the namespace and name in the `claimRef` of a PV that is bound, Released or reserved.
    #[must_use]
    pub fn claim_name_of<'a>(&'a self, volume: &'a Volume) -> Option<(&'a Name, &'a Name)> {
        let bound = volume.claim.and_then(|id| self.claim(id));
        let reserved = volume.spec.claim_ref.as_ref();
        bound
            .map(|claim| (&claim.spec.namespace, &claim.spec.name))
            .or(reserved.map(|claim| (&claim.namespace, &claim.name)))
    }

    /// Returns `true` if two pods wrote to the volume at the same time, although each expects to be
    /// the only writer: they have the same StatefulSet ordinal, or the volume is ReadWriteOncePod.
    /// This is unsafe even on a file server.
    fn has_duplicate_writer(&self, volume: &Volume) -> bool {
        let identity = |session: &WriteSession| {
            let owner = self.pods[session.pod.index()].owner?;
            let is_stateful_set =
                self.workloads[owner.workload.index()].spec.kind == WorkloadKind::StatefulSet;
            is_stateful_set.then_some((owner.workload, owner.ordinal))
        };
        let is_for_one_pod = volume
            .spec
            .access_modes
            .contains(AccessMode::ReadWriteOncePod);
        let is_duplicate = |a: &WriteSession, b: &WriteSession| {
            let is_same_replica = identity(a).is_some() && identity(a) == identity(b);
            a.pod != b.pod && (is_same_replica || is_for_one_pod) && a.overlaps(b)
        };
        let writes = &volume.writes;
        writes
            .iter()
            .any(|a| writes.iter().any(|b| is_duplicate(a, b)))
    }
}

#[cfg(test)]
mod tests {
    use crate::Model;
    use crate::cluster::{Command, TaintEffect, VolumeId, examples};
    use crate::time::Millis;

    #[test]
    fn out_of_service_causes_two_writers_only_on_a_partitioned_node() {
        let before = examples::world(examples::Workload::StatefulSet, Default::default());
        let mut nodes = before.pods().filter_map(|(_, pod)| pod.node_id());
        let node = nodes.next().expect("the pod runs");
        let corrupted_after = |failure: Command| {
            let mut world = before.clone();
            for command in [
                failure,
                Command::TaintOutOfService(node, TaintEffect::NoExecute),
            ] {
                world.apply(&command).expect("the command is valid");
                let wait = Command::Advance(Millis::minutes(20));
                world.apply(&wait).expect("time can always advance");
            }
            world.corrupted_since(&before)
        };
        assert_eq!(corrupted_after(Command::PowerOff(node)), []);
        assert_eq!(
            corrupted_after(Command::Disconnect(node)),
            [VolumeId::from_index(0)]
        );
    }
}
