//! Converts the observed state into a cluster that the model can simulate.
//!
//! A diagnosis or a prediction concerns a few pods in a cluster that may have thousands. Only the
//! objects that those pods depend on, called a [`Slice`], are simulated. The other pods count only
//! as load on the nodes.

mod claim_names;
mod controllers;
mod earlier_data;
mod failures;
mod index;
mod node_files;
mod objects;
mod placement;
mod replacement;
mod static_volumes;
mod workloads;

pub use claim_names::{Likeness, likeness};
pub use earlier_data::EarlierData;
pub(crate) use failures::DriverCall;
pub use index::{Index, Slice};
pub use objects::{
    affinity, claim, class, is_accessible, is_same_topology, is_zone_key, name, namespace, node,
    policy, volume,
};
pub use placement::AffinityScope;
pub use static_volumes::{mismatches, reserved_mismatches};
pub use workloads::{name_ordinal, ordinal, replica_claims, workload_key};

use crate::manifests::drivers::DriverFamily;
pub(crate) use objects::driver_name;
use objects::{NOW, model_time};
use std::collections::{HashMap, HashSet};
use std::ptr;
use tsunagu_model::cluster::observed::{Attachment, Claim, ClaimOwner, ClusterSnapshot, Node, Pod};
use tsunagu_model::cluster::{
    ClaimRef, CsiDriver, Forecast, MultiNodeSupport, PodId, PodPhase, StorageClass, VolumePhase,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{self, NO_PROVISIONER, Observation, ObservedState, text};
use tsunagu_parser::unnamed::Unnamed;
use workloads::add_workloads;

/// The driver name for volumes without a CSI driver.
const NON_CSI_DRIVER: &str = "in-tree";
/// The driver name for those of them that are known to be a directory of an NFS server or a node.
const DIRECTORY_DRIVER: &str = "in-tree-directory";

/// Returns the driver name for a PV without a CSI driver. The parser reports every source but
/// `nfs` and `local` as unmodeled, so a manifest with no such field, or only `hostPath`, is a
/// directory.
fn non_csi_driver(volume: &observed::Volume) -> &'static str {
    if volume.is_host_path() || (volume.meta.has_manifest && volume.meta.unmodeled.is_empty()) {
        DIRECTORY_DRIVER
    } else {
        NON_CSI_DRIVER
    }
}

/// Converts the whole observed state for the model. Returns `None` if a name is empty.
pub fn snapshot(observed: &ObservedState) -> Option<ClusterSnapshot> {
    let slice = Slice {
        pods: observed.pods.iter().collect(),
        claims: observed.claims.iter().collect(),
        volumes: observed.volumes.iter().collect(),
        nodes: observed.nodes.iter().collect(),
        ..Slice::default()
    };
    Index::new(observed).snapshot(&slice)
}

impl<'s> Index<'s> {
    /// Converts a slice for the model. Returns `None` if a name is empty.
    pub fn snapshot(&self, slice: &Slice<'s>) -> Option<ClusterSnapshot> {
        let mut snapshot = ClusterSnapshot::empty_at(NOW);
        self.add_storage(slice, &mut snapshot)?;

        let owners = add_workloads(self, slice, &mut snapshot.workloads)?;
        for (pod, owner) in slice.pods.iter().zip(owners) {
            let node_ready = pod
                .node_name()
                .and_then(|node| self.observed.nodes.get("", node))
                .is_some_and(observed::Node::is_ready);
            snapshot.pods.push(Pod {
                owner,
                ..objects::pod(pod, self.pod_spec(pod)?, node_ready)?
            });
        }

        snapshot.attachments = self.convert_attachments(slice, &snapshot)?;
        snapshot.nodes = self.convert_nodes(slice, &snapshot);
        snapshot.quotas = self.convert_quotas(&snapshot);

        // A node that a pod or a VolumeAttachment refers to, but that is not in the slice, is
        // treated as deleted.
        let pod_nodes = snapshot
            .pods
            .iter()
            .filter_map(|pod| Some(&pod.node.as_ref()?.0));
        let attachment_nodes = snapshot
            .attachments
            .iter()
            .map(|attachment| &attachment.node);
        let mut known: HashSet<Name> = snapshot
            .nodes
            .iter()
            .map(|node| node.spec.name.clone())
            .collect();
        for node in pod_nodes.chain(attachment_nodes) {
            if known.insert(node.clone()) {
                snapshot
                    .nodes
                    .push(Node::removed(node.clone(), NOW - Millis::secs(1)));
            }
        }
        Some(snapshot)
    }

    /// Converts the drivers, StorageClasses, PVs and PVCs.
    fn add_storage(&self, slice: &Slice<'s>, snapshot: &mut ClusterSnapshot) -> Option<()> {
        self.add_driver(Unnamed::Driver.name(), snapshot)?;
        for volume in &slice.volumes {
            // `provisioned` is set only if the input shows the PV in detail. If such a PV has no
            // CSI driver and no VolumeAttachment, assume a volume type that needs no attach
            // operation, such as NFS or a local volume.
            let is_detailed = volume.provisioned.is_some();
            let driver = match text(&volume.driver) {
                Some(driver) => driver,
                None if is_detailed && self.attachments(&volume.meta.name).is_empty() => {
                    non_csi_driver(volume)
                }
                None => Unnamed::Driver.name(),
            };
            let driver = self.add_driver(driver, snapshot)?;
            snapshot.volumes.push(objects::volume(volume, driver)?);
        }

        for class in self.observed.classes.iter() {
            if let Some(converted) = objects::class(class) {
                self.add_driver(text(&class.provisioner)?, snapshot);
                snapshot.classes.push(converted);
            }
        }
        keep_newest_default(&mut snapshot.classes, self.observed);

        // The position of each pod in the slice. Pods are compared by identity.
        let positions: HashMap<_, usize> = slice
            .pods
            .iter()
            .enumerate()
            .map(|(position, pod)| (ptr::from_ref(*pod), position))
            .collect();
        for claim in &slice.claims {
            let volume = self
                .volume_of(claim)
                .and_then(|volume| name(&volume.meta.name));
            let converted = snapshot.claims.push_mut(objects::claim(claim, volume)?);
            let owned_by_job = claim.is_owned_by_job();
            // Find the pod whose deletion causes this PVC to be garbage-collected. If a Job owns
            // the PVC, a pod counts only if the Job would fail instead of replacing that pod.
            let first_owner = self
                .owning_pods(claim)
                .iter()
                .filter(|pod| !owned_by_job || self.observed.job_without_retries(pod).is_some())
                .filter_map(|pod| positions.get(&ptr::from_ref(*pod)))
                .min();
            if let Some(pod) = first_owner.map(|&position| slice.pods[position]) {
                converted.owner = name(&pod.meta.name).map(ClaimOwner::Pod);
            }
        }

        // Add each PVC that is not in the slice but that the `claimRef` of a Bound PV refers to.
        let mut known: HashSet<(Name, Name)> = snapshot
            .claims
            .iter()
            .map(|claim| (claim.spec.namespace.clone(), claim.spec.name.clone()))
            .collect();
        for volume in snapshot
            .volumes
            .iter()
            .filter(|volume| volume.phase == VolumePhase::Bound)
        {
            let Some(ClaimRef { namespace, name }) = volume.spec.claim_ref.clone() else {
                continue;
            };
            if known.insert((namespace.clone(), name.clone())) {
                snapshot
                    .claims
                    .push(Claim::bound(namespace, name, volume.spec.name.clone()));
            }
        }
        Some(())
    }

    /// Adds a driver unless the snapshot already has it. The Kubernetes API does not expose a
    /// driver's capabilities, so the driver is assumed to support every request.
    fn add_driver(&self, driver: &str, snapshot: &mut ClusterSnapshot) -> Option<Name> {
        let name = driver_name(driver)?;
        if !snapshot.drivers.iter().any(|known| known.name == name) {
            let is_in_tree = [NON_CSI_DRIVER, DIRECTORY_DRIVER].contains(&driver);
            let known = DriverFamily::of(driver).map(|family| family.driver(name.clone()));
            snapshot.drivers.push(CsiDriver {
                attach_required: !is_in_tree && self.requires_attach(driver),
                // Storage of an unknown kind may be a block device, which two nodes can corrupt.
                block_devices: driver != DIRECTORY_DRIVER
                    && known.is_none_or(|known| known.block_devices),
                has_provisioner: driver != NO_PROVISIONER,
                multi_node: MultiNodeSupport::Always,
                topology_key: None,
                ..CsiDriver::disk(name.clone())
            });
        }
        Some(name)
    }

    /// Converts the VolumeAttachments for a `snapshot` that already has its pods and PVCs.
    fn convert_attachments(
        &self,
        slice: &Slice<'s>,
        snapshot: &ClusterSnapshot,
    ) -> Option<Vec<Attachment>> {
        let mut claims = HashMap::new();
        for Claim { spec, .. } in &snapshot.claims {
            if let Some(volume) = &spec.volume_name {
                claims.entry(volume).or_insert(spec);
            }
        }
        let mut consumers: HashMap<_, Vec<&Pod>> = HashMap::new();
        for pod in &snapshot.pods {
            let Some((node, _)) = &pod.node else { continue };
            for claim in &pod.spec.claims {
                let key = (node, &pod.spec.namespace, claim);
                consumers.entry(key).or_default().push(pod);
            }
        }

        let mut attachments = Vec::new();
        for volume in &slice.volumes {
            let is_single_node = !objects::modes(volume.modes.value()).is_multi_attach_allowed();
            let mut is_attached = false;
            for observed in self.attachments(&volume.meta.name) {
                let mut converted = convert_attachment(observed)?;
                // After a failed detach, a single-node volume can have two VolumeAttachments with
                // `attached: true`. Treat only the first as attached in the storage backend.
                if is_single_node && is_attached {
                    converted.attached_in_backend = Some(false);
                }
                is_attached |= converted.attached;
                converted.detach_requested_at = claims.get(&converted.volume).and_then(|claim| {
                    let pods = consumers.get(&(&converted.node, &claim.namespace, &claim.name));
                    unneeded_since(pods?)
                });
                attachments.push(converted);
            }
        }
        Some(attachments)
    }
}

fn convert_attachment(observed: &observed::Attachment) -> Option<Attachment> {
    let volume = name(text(&observed.volume)?)?;
    let node = name(text(&observed.node)?)?;
    Some(match &observed.meta.deletion_requested_at {
        Some(deleted) => Attachment::detaching(volume, node, model_time(deleted.value)),
        None if observed.is_attached() => Attachment::attached(volume, node),
        None => Attachment::attaching(volume, node, model_time(observed.meta.creation_timestamp)),
    })
}

/// Returns when a volume was last needed on a node where `pods` mount it, or `None` if it is still
/// needed or the time is unknown. This is the deletion time of a terminating pod.
fn unneeded_since(pods: &[&Pod]) -> Option<Millis> {
    let needs_volume =
        |pod: &&Pod| pod.deletion_requested_at.is_none() || pod.phase == PodPhase::Running;
    if pods.iter().any(needs_volume) {
        return None;
    }
    pods.first()?.deletion_requested_at
}

/// Returns the ID that an observed pod has in the simulation.
pub fn pod_id(forecast: &Forecast, pod: &observed::Pod) -> Option<PodId> {
    forecast
        .world()
        .pod_named(&namespace(pod)?, &Name::new(&pod.meta.name).ok()?)
}

/// Leaves only the newest of the default StorageClasses marked as the default, because the model
/// does not know when they were created.
pub(crate) fn keep_newest_default(classes: &mut [StorageClass], observed: &ObservedState) {
    let newest = observed
        .default_class()
        .map(|class| class.meta.name.as_str());
    for class in classes {
        class.is_default &= Some(class.name.as_str()) == newest;
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_single_node_volume_is_limited_to_one_attachment_in_the_backend() {
        for (modes, expected) in [("RWO", Some(false)), ("RWX", None), ("ROX", None)] {
            let observed = tsunagu_parser::read(&format!(
                "\
NAME   ACCESS MODES   RECLAIM POLICY   STATUS
pv-1   {modes}            Retain           Available

NAME    ATTACHER   PV     NODE     ATTACHED   AGE
csi-1   disk       pv-1   node-a   true       1h
csi-2   disk       pv-1   node-b   true       1h
"
            ));
            let snapshot = super::snapshot(&observed).expect("all objects have names");
            assert_eq!(
                snapshot.attachments[1].attached_in_backend, expected,
                "{modes}"
            );
        }
    }
}
