//! The state of the volume model, and lookups of its objects.

use super::command::Command;
use super::persistent::{Volume, VolumeId};
use super::rule::Rejection;
use super::spec::{Claim, ClaimId, ClassId, Node, StorageClass};
use crate::names::{Name, NodeId};
use alloc::vec::Vec;

/// The state of the StorageClasses, nodes, PVCs and PVs.
///
/// Deleted PVCs and PVs stay in their lists, so that IDs remain stable and past events can still
/// refer to them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct World {
    pub(super) classes: Vec<StorageClass>,
    pub(super) nodes: Vec<Node>,
    pub(super) claims: Vec<Claim>,
    pub(super) volumes: Vec<Volume>,
}

/// The error for two StorageClasses or two nodes with the same name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("duplicate name `{0}`")]
pub struct DuplicateName(
    /// The duplicate name.
    pub Name,
);

impl World {
    /// Creates a cluster with no PVCs or PVs.
    ///
    /// # Errors
    /// Fails if two StorageClasses or two nodes have the same name.
    pub fn new(
        classes: impl IntoIterator<Item = StorageClass>,
        nodes: impl IntoIterator<Item = Node>,
    ) -> Result<World, DuplicateName> {
        let classes: Vec<StorageClass> = classes.into_iter().collect();
        let nodes: Vec<Node> = nodes.into_iter().collect();
        check_unique_names(&classes, &nodes)?;
        Ok(World::new_unchecked(classes, nodes))
    }

    /// Creates a cluster from StorageClasses and nodes whose names are known to be unique.
    pub(super) fn new_unchecked(classes: Vec<StorageClass>, nodes: Vec<Node>) -> World {
        World {
            classes,
            nodes,
            claims: Vec::new(),
            volumes: Vec::new(),
        }
    }

    /// Returns the existing PVC with this name.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownClaim`] if there is none, or if it has been removed.
    pub fn claim_named(&self, name: &Name) -> Result<ClaimId, Rejection> {
        let missing = || Rejection::UnknownClaim {
            claim: Some(name.clone()),
        };
        self.find_claim(name).ok_or_else(missing)
    }

    /// Returns the node with this name.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownNode`] if there is none.
    pub fn node_named(&self, name: &Name) -> Result<NodeId, Rejection> {
        let missing = || Rejection::UnknownNode {
            node: Some(name.clone()),
        };
        self.node_ids()
            .find(|&id| self.nodes[id.index()].name == *name)
            .ok_or_else(missing)
    }

    /// Returns the PV to which an existing PVC is bound.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownClaim`] if the PVC does not exist, and
    /// [`Rejection::NotProvisioned`] if it is unbound.
    pub fn volume_of(&self, claim: ClaimId) -> Result<&Volume, Rejection> {
        self.bound_volume(claim).map(|id| self.volume_at(id))
    }

    /// Returns the PVC with this ID, even if it has been deleted.
    #[must_use]
    pub fn claim(&self, id: ClaimId) -> Option<&Claim> {
        self.claims.get(id.index())
    }

    /// Returns the PV with this ID, even if it has been deleted.
    #[must_use]
    pub fn volume(&self, id: VolumeId) -> Option<&Volume> {
        self.volumes.get(id.index())
    }

    /// Returns the node with this ID.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id.index())
    }

    /// Returns the StorageClass with this ID.
    #[must_use]
    pub fn class(&self, id: ClassId) -> Option<&StorageClass> {
        self.classes.get(id.index())
    }

    /// Returns the IDs of all nodes, in their configured order.
    pub fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.nodes.len(), NodeId)
    }

    /// Returns the IDs of all PVCs in creation order, including deleted ones.
    pub fn claim_ids(&self) -> impl Iterator<Item = ClaimId> + use<> {
        ids(self.claims.len(), ClaimId)
    }

    /// Returns the IDs of all PVs in creation order, including deleted ones.
    pub fn volume_ids(&self) -> impl Iterator<Item = VolumeId> + use<> {
        ids(self.volumes.len(), VolumeId)
    }

    /// Returns the existing PVs, in creation order.
    pub fn volumes(&self) -> impl Iterator<Item = &Volume> {
        self.volumes.iter().filter(|volume| volume.exists())
    }

    /// Returns the command that mounts the PVC's volume into a new pod on a node. The pod gets the
    /// first of the names `web-1`, `web-2`, … that no pod of the volume has on any node, including
    /// the pods that may still be running after a force detach.
    #[must_use]
    pub fn next_mount(&self, claim: ClaimId, node: NodeId) -> Command {
        let is_taken = |name: &Name| {
            self.volume_of(claim).is_ok_and(|volume| {
                let mut attachments = volume.attachments.iter();
                attachments.any(|attachment| attachment.pods.contains(name))
                    || volume.unconfirmed.iter().any(|other| other.pod == *name)
            })
        };
        let pod = Name::first_unused("web-", 1, is_taken);
        Command::Mount { claim, node, pod }
    }

    /// Returns the ID of the PV to which an existing PVC is bound.
    pub(super) fn bound_volume(&self, id: ClaimId) -> Result<VolumeId, Rejection> {
        self.require_claim(id)?
            .phase
            .volume()
            .ok_or(Rejection::NotProvisioned { claim: id })
    }

    /// Returns the PVC with this name, unless it has been removed.
    pub(super) fn find_claim(&self, name: &Name) -> Option<ClaimId> {
        self.claim_ids().find(|id| {
            let claim = &self.claims[id.index()];
            claim.phase.exists() && claim.spec.name == *name
        })
    }

    pub(super) fn require_claim(&self, id: ClaimId) -> Result<&Claim, Rejection> {
        match self.claim(id) {
            Some(claim) if claim.phase.exists() => Ok(claim),
            deleted => Err(Rejection::UnknownClaim {
                claim: deleted.map(|claim| claim.spec.name.clone()),
            }),
        }
    }

    /// Returns a PV whose ID is known to come from this cluster.
    pub(super) fn volume_at(&self, id: VolumeId) -> &Volume {
        &self.volumes[id.index()]
    }
}

fn ids<T>(count: usize, id: fn(u32) -> T) -> impl Iterator<Item = T> + use<T> {
    (0..count as u32).map(id)
}

/// Checks that the names of the StorageClasses and of the nodes are unique.
pub(super) fn check_unique_names(
    classes: &[StorageClass],
    nodes: &[Node],
) -> Result<(), DuplicateName> {
    check_unique(classes.iter().map(|class| &class.name))?;
    check_unique(nodes.iter().map(|node| &node.name))
}

/// Checks for duplicate names. Quadratic time is fine, because this runs once per cluster.
fn check_unique<'a>(names: impl Iterator<Item = &'a Name> + Clone) -> Result<(), DuplicateName> {
    for (index, name) in names.clone().enumerate() {
        if names.clone().take(index).any(|other| other == name) {
            return Err(DuplicateName(name.clone()));
        }
    }
    Ok(())
}
