//! The VolumeZone plugin, which compares the zone and region labels of a PV with those of a node.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/volumezone`.

use crate::cluster::api::id::VolumeId;
use crate::cluster::api::object::{Claim, Pod};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{Label, ZONE};
use crate::cluster::state::world::World;
use crate::volume::VolumeBindingMode;
use alloc::vec::Vec;

const REGION: &str = "topology.kubernetes.io/region";

/// The zone and region label keys of a PV, each paired with its current equivalent. If a PV has a
/// deprecated key that a node lacks, the node's label with the current key is compared instead.
const TOPOLOGY_LABELS: [(&str, &str); 4] = [
    ("failure-domain.beta.kubernetes.io/zone", ZONE),
    ("failure-domain.beta.kubernetes.io/region", REGION),
    (ZONE, ZONE),
    (REGION, REGION),
];

/// A zone or region label of a PV.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TopologyLabel<'w> {
    key: &'static str,
    /// The key to look up on a node that has no label with `key`.
    fallback: &'static str,
    /// The allowed zones or regions, separated by `__`.
    value: &'w str,
}

/// The zones and regions that a pod's volumes require.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VolumeZones<'w>(Vec<TopologyLabel<'w>>);

impl World {
    /// Returns the zones that the pod's volumes require.
    ///
    /// # Errors
    /// Fails if a PVC or its PV does not exist, or if a PVC with immediate binding is unbound.
    pub fn volume_zones(&self, pod: &Pod) -> Result<VolumeZones<'_>, Rule> {
        let mut zones = VolumeZones::default();
        for claim in self.claims_of(pod) {
            let claim = claim
                .and_then(|id| self.claim(id))
                .ok_or(Rule::ClaimMissing)?;
            match self.resolve_volume_name(claim) {
                VolumeLookup::Found(volume) => {
                    let labels = &self.volumes[volume.index()].spec.labels;
                    for (key, fallback) in TOPOLOGY_LABELS {
                        if let Some(value) = Label::find(labels, key)
                            && is_valid_zone_set(value)
                        {
                            zones.0.push(TopologyLabel {
                                key,
                                fallback,
                                value,
                            });
                        }
                    }
                }
                VolumeLookup::NotFound => return Err(Rule::VolumeLost),
                VolumeLookup::Unset if self.waits_for_consumer(claim) => {}
                VolumeLookup::Unset => return Err(Rule::UnboundImmediateClaim),
            }
        }
        Ok(zones)
    }

    pub(crate) fn waits_for_consumer(&self, claim: &Claim) -> bool {
        self.class_of(claim)
            .is_some_and(|class| class.binding_mode == VolumeBindingMode::WaitForFirstConsumer)
    }

    /// Looks up the PV that a PVC's `spec.volumeName` refers to.
    pub(crate) fn resolve_volume_name(&self, claim: &Claim) -> VolumeLookup {
        match (claim.volume, &claim.spec.volume_name) {
            (Some(volume), _) if self.volumes[volume.index()].exists() => {
                VolumeLookup::Found(volume)
            }
            (Some(_), _) => VolumeLookup::NotFound,
            (None, Some(name)) => self
                .volume_named(name)
                .map_or(VolumeLookup::NotFound, VolumeLookup::Found),
            (None, None) => VolumeLookup::Unset,
        }
    }
}

/// Returns `true` if a label value is a `__`-separated list without empty elements.
fn is_valid_zone_set(value: &str) -> bool {
    value.split("__").all(|zone| !zone.trim().is_empty())
}

/// The result of looking up a PVC's `spec.volumeName`.
pub(crate) enum VolumeLookup {
    Found(VolumeId),
    NotFound,
    Unset,
}

impl VolumeZones<'_> {
    /// Checks that a node with these labels is in the zone of every volume. A node without any
    /// topology labels always passes.
    ///
    /// # Errors
    /// Fails if the node is in a different zone or region.
    pub fn check(&self, labels: &[Label]) -> Result<(), Rule> {
        let has_label = |&(key, _): &(&str, &str)| Label::find(labels, key).is_some();
        if self.0.is_empty() || !TOPOLOGY_LABELS.iter().any(has_label) {
            return Ok(());
        }
        for TopologyLabel {
            key,
            fallback,
            value,
        } in &self.0
        {
            let node_value = Label::find(labels, key).or_else(|| Label::find(labels, fallback));
            let mut allowed = value.split("__").map(str::trim);
            if !allowed.any(|zone| Some(zone) == node_value) {
                return Err(Rule::VolumeZoneConflict);
            }
        }
        Ok(())
    }
}
