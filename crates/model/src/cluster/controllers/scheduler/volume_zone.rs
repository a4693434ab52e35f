//! The VolumeZone plugin, which compares the zone and region labels of a PV with those of a node.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/volumezone`.

use crate::cluster::api::object::{Claim, Pod};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{Label, ZONE};
use crate::cluster::state::world::World;
use crate::volume::Binding;
use alloc::vec::Vec;

/// Each label key, with the key to fall back to on a node. Only the deprecated keys have a
/// different fallback.
const LABELS: [(&str, &str); 4] = [
    ("failure-domain.beta.kubernetes.io/zone", ZONE),
    ("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
    (ZONE, ZONE),
    ("topology.kubernetes.io/region", "topology.kubernetes.io/region"),
];

/// The zones that a pod's volumes require, as keys from `TOPOLOGY_LABELS` and their values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VolumeZones<'w>(Vec<((&'static str, &'static str), &'w str)>);

impl World {
    /// Returns the zones that the pod's volumes require.
    ///
    /// # Errors
    /// Fails if a PVC or its PV does not exist, or if a PVC with immediate binding is unbound.
    pub fn volume_zones(&self, pod: &Pod) -> Result<VolumeZones<'_>, Rule> {
        let mut asked = VolumeZones::default();
        for claim in self.claims_of(pod) {
            let claim = claim.and_then(|id| self.claim(id)).ok_or(Rule::ClaimMissing)?;
            match self.named_volume(claim) {
                Named::Volume(volume) => {
                    let labels = &self.volumes[volume.index()].spec.labels;
                    for both in LABELS {
                        let value = Label::find(labels, both.0);
                        // A label with an empty element is not a valid set of zones.
                        let good = |value: &&str| value.split("__").all(|part| !part.trim().is_empty());
                        asked.0.extend(value.filter(good).map(|value| (both, value)));
                    }
                }
                Named::Gone => return Err(Rule::VolumeLost),
                Named::None if self.waits_for_consumer(claim) => {}
                Named::None => return Err(Rule::UnboundImmediate),
            }
        }
        Ok(asked)
    }

    pub(crate) fn waits_for_consumer(&self, claim: &Claim) -> bool {
        self.class_of(claim).is_some_and(|class| class.binding == Binding::WaitForFirstConsumer)
    }

    /// Looks up the PV that a PVC's `spec.volumeName` refers to.
    pub(crate) fn named_volume(&self, claim: &Claim) -> Named {
        match (claim.volume, &claim.spec.volume) {
            (Some(volume), _) if self.volumes[volume.index()].exists() => Named::Volume(volume),
            (Some(_), _) => Named::Gone,
            (None, Some(name)) => self.volume_named(name).map_or(Named::Gone, Named::Volume),
            (None, None) => Named::None,
        }
    }
}

/// The result of looking up a PVC's `spec.volumeName`.
pub(crate) enum Named {
    Volume(crate::cluster::VolumeId),
    Gone,
    None,
}

impl VolumeZones<'_> {
    /// Checks that a node with these labels is in the zone of every volume. A node without any
    /// topology labels always passes.
    ///
    /// # Errors
    /// Fails if the node is in a different zone or region.
    pub fn fit(&self, node: &[Label]) -> Result<(), Rule> {
        if LABELS.iter().all(|both| Label::find(node, both.0).is_none()) {
            return Ok(());
        }
        for ((key, instead), values) in &self.0 {
            let here = Label::find(node, key).or_else(|| Label::find(node, instead));
            if !here.is_some_and(|here| values.split("__").any(|value| value.trim() == here)) {
                return Err(Rule::VolumeZone);
            }
        }
        Ok(())
    }
}
