//! The `given` block and the actions of the `volume` model.

use crate::error::quote;
use crate::format::{Gibibytes, Keyword, Name, NameRef, Zone};
use crate::unit::Unit;
use crate::yaml::Spanned;
use serde::Deserialize;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Given {
    pub(super) classes: Vec<StorageClass>,
    pub(super) nodes: Vec<Node>,
    /// PVCs that are created before the first step, in this order.
    #[serde(default)]
    pub(super) claims: Vec<Spanned<Claim>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct StorageClass {
    pub(super) name: NameRef,
    /// Defaults to `Immediate`.
    pub(super) volume_binding_mode: Option<Keyword<VolumeBindingMode>>,
    /// Defaults to `Delete`.
    pub(super) reclaim_policy: Option<Keyword<ReclaimPolicy>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Node {
    pub(super) name: NameRef,
    /// The value of the `topology.kubernetes.io/zone` label.
    pub(super) zone: Option<Zone>,
}

#[derive(Clone, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Claim {
    pub(super) name: NameRef,
    pub(super) storage_class_name: NameRef,
    /// `spec.resources.requests.storage`.
    pub(super) storage: Gibibytes,
    /// Exactly one access mode, although a real PVC can have several.
    pub(super) access_modes: Spanned<Vec<Keyword<AccessMode>>>,
    /// The zone in which an `Immediate` StorageClass provisions the volume. It stands in for
    /// `allowedTopologies`.
    pub(super) zone: Option<Zone>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) enum Action {
    /// Creates a PVC. With an `Immediate` StorageClass, it is bound at once.
    /// The step can give the PVC an alias with `as`.
    CreateClaim(Claim),
    /// Attaches a PVC's volume to a node. For a Pending PVC, the volume is first provisioned in
    /// the node's zone.
    Attach { claim: NameRef, node: NameRef },
    /// Mounts the volume into a pod.
    Mount {
        claim: NameRef,
        node: NameRef,
        pod: Name,
    },
    /// Unmounts the volume from a pod. After a force detach, confirms that the pod has stopped.
    Unmount {
        claim: NameRef,
        node: NameRef,
        pod: Name,
    },
    /// Unmounts the volume from all pods, except those that a force detach left `unconfirmed`.
    UnmountAll { claim: NameRef },
    /// Detaches the volume from a node, or from all nodes if `node` is omitted.
    Detach {
        claim: NameRef,
        node: Option<NameRef>,
    },
    /// Like `detach`, but does not wait for the unmount. The pods become `unconfirmed`.
    ForceDetach {
        claim: NameRef,
        node: Option<NameRef>,
    },
    /// Deletes a PVC.
    DeleteClaim { claim: NameRef },
}

/// The name of a provisioned PV: `pv-1`, `pv-2` and so on.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct VolumeName;

impl TryFrom<String> for VolumeName {
    type Error = String;

    fn try_from(text: String) -> Result<VolumeName, String> {
        let number = text.strip_prefix("pv-").unwrap_or_default();
        if number.starts_with('0') || Unit::Count.parse(number).is_none() {
            return Err(format!(
                "invalid PV name {}; PVs are named `pv-1`, `pv-2` and so on",
                quote(&text)
            ));
        }
        Name::try_from(text).map(|_| VolumeName)
    }
}
