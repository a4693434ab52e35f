//! The state of the sandbox model, and lookups of its objects.

use crate::names::{Name, NodeId};
use crate::sandbox::api::object::{
    Claim, FileServer, Node, NodeHealth, Pod, Pool, Sandbox, SandboxOwner, SandboxPhase, Volume,
    VolumePhase,
};
use crate::sandbox::api::rule::{ObjectRefs, Rejection, Rule};
use crate::sandbox::api::spec::{ClaimId, PodId, SandboxId, Template, VolumeId};
use alloc::vec::Vec;

/// The initial configuration of the model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The nodes.
    pub nodes: Vec<Node>,
    /// The SandboxTemplate from which sandboxes are created.
    pub template: Template,
    /// The warm pool, which keeps sandboxes running until they are claimed.
    pub pool: Pool,
    /// The file server that stores the volumes.
    pub storage: FileServer,
}

/// The state of the nodes, the warm pool, and all sandboxes, pods, SandboxClaims and volumes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    /// A bit set of the bypassed guards. A guard is a safety check in [`Rule::GUARDS`].
    pub(crate) bypassed_guards: u64,
    pub(crate) nodes: Vec<Node>,
    pub(crate) template: Template,
    pub(crate) pool: Pool,
    pub(crate) storage: FileServer,
    pub(crate) sandboxes: Vec<Sandbox>,
    pub(crate) pods: Vec<Pod>,
    pub(crate) claims: Vec<Claim>,
    pub(crate) volumes: Vec<Volume>,
}

impl World {
    /// Creates a state with no sandboxes, SandboxClaims or volumes.
    #[must_use]
    pub fn new(setup: Setup) -> World {
        let Setup {
            nodes,
            template,
            pool,
            storage,
        } = setup;
        World {
            bypassed_guards: 0,
            nodes,
            template,
            pool,
            storage,
            sandboxes: Vec::new(),
            pods: Vec::new(),
            claims: Vec::new(),
            volumes: Vec::new(),
        }
    }

    /// Returns the nodes in their configured order.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns the template.
    #[must_use]
    pub fn template(&self) -> &Template {
        &self.template
    }

    /// Returns the pool.
    #[must_use]
    pub fn pool(&self) -> &Pool {
        &self.pool
    }

    /// Returns the file server.
    #[must_use]
    pub fn storage(&self) -> FileServer {
        self.storage
    }

    /// Returns all sandboxes, including deleted ones.
    #[must_use]
    pub fn sandboxes(&self) -> &[Sandbox] {
        &self.sandboxes
    }

    /// Returns all pods, including deleted ones.
    #[must_use]
    pub fn pods(&self) -> &[Pod] {
        &self.pods
    }

    /// Returns all SandboxClaims, including deleted ones.
    #[must_use]
    pub fn claims(&self) -> &[Claim] {
        &self.claims
    }

    /// Returns all volumes, including deleted ones.
    #[must_use]
    pub fn volumes(&self) -> &[Volume] {
        &self.volumes
    }

    /// Returns the IDs of all sandboxes.
    pub fn sandbox_ids(&self) -> impl Iterator<Item = SandboxId> + use<> {
        (0..self.sandboxes.len() as u32).map(SandboxId)
    }

    /// Returns the IDs of all pods.
    pub fn pod_ids(&self) -> impl Iterator<Item = PodId> + use<> {
        (0..self.pods.len() as u32).map(PodId)
    }

    /// Returns the IDs of all SandboxClaims.
    pub fn claim_ids(&self) -> impl Iterator<Item = ClaimId> + use<> {
        (0..self.claims.len() as u32).map(ClaimId)
    }

    /// Returns the IDs of all volumes.
    pub fn volume_ids(&self) -> impl Iterator<Item = VolumeId> + use<> {
        (0..self.volumes.len() as u32).map(VolumeId)
    }

    /// Returns the IDs of all nodes.
    pub fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u32).map(NodeId)
    }

    /// Returns `true` if `guard`, one of the safety checks in [`Rule::GUARDS`], is bypassed.
    #[must_use]
    pub const fn is_bypassed(&self, guard: Rule) -> bool {
        (self.bypassed_guards & (1 << (guard as u64))) != 0
    }

    /// Returns the SandboxClaim's current pod.
    #[must_use]
    pub fn pod_of(&self, claim: ClaimId) -> Option<PodId> {
        let sandbox = self.claims.get(claim.index())?.sandbox?;
        self.sandboxes[sandbox.index()].pod
    }

    /// Returns the SandboxClaim that owns the pod's sandbox.
    #[must_use]
    pub fn claim_of(&self, pod: PodId) -> Option<ClaimId> {
        let pod = self.pods.get(pod.index())?;
        match self.sandbox(pod.sandbox).owner {
            SandboxOwner::Claim(claim) => Some(claim),
            SandboxOwner::Pool => None,
        }
    }

    /// Returns the existing SandboxClaim with this name.
    #[must_use]
    pub fn claim_named(&self, name: &Name) -> Option<ClaimId> {
        self.claim_ids().find(|&id| {
            let claim = &self.claims[id.index()];
            !claim.removed && claim.spec.name == *name
        })
    }

    /// Returns the existing sandbox with this name.
    #[must_use]
    pub fn sandbox_named(&self, name: &Name) -> Option<SandboxId> {
        self.sandbox_ids().find(|&id| {
            let sandbox = &self.sandboxes[id.index()];
            sandbox.phase != SandboxPhase::Deleted && sandbox.name == *name
        })
    }

    /// Returns the existing volume with this name.
    #[must_use]
    pub fn volume_named(&self, name: &Name) -> Option<VolumeId> {
        self.volume_ids().find(|&id| {
            let volume = &self.volumes[id.index()];
            volume.phase != VolumePhase::Deleted && volume.spec.name == *name
        })
    }

    /// Returns the node with this name.
    #[must_use]
    pub fn node_named(&self, name: &Name) -> Option<NodeId> {
        self.node_ids()
            .find(|id| self.nodes[id.index()].name == *name)
    }

    /// Returns the name of a pod, which is that of its sandbox.
    #[must_use]
    pub fn pod_name(&self, pod: PodId) -> &Name {
        &self.sandbox(self.pod(pod).sandbox).name
    }

    /// Returns the pod with this ID.
    ///
    /// # Panics
    /// Panics if the ID is not from this simulation.
    #[must_use]
    pub fn pod(&self, id: PodId) -> &Pod {
        &self.pods[id.index()]
    }

    /// Returns the sandbox with this ID.
    ///
    /// # Panics
    /// Panics if the ID is not from this simulation.
    #[must_use]
    pub fn sandbox(&self, id: SandboxId) -> &Sandbox {
        &self.sandboxes[id.index()]
    }

    /// Returns the volume with this ID.
    ///
    /// # Panics
    /// Panics if the ID is not from this simulation.
    #[must_use]
    pub fn volume(&self, id: VolumeId) -> &Volume {
        &self.volumes[id.index()]
    }

    /// Returns the health of the pod's node, or `Up` for an unscheduled pod.
    pub(crate) fn node_health(&self, pod: &Pod) -> NodeHealth {
        pod.node
            .map_or(NodeHealth::Up, |node| self.nodes[node.index()].health)
    }

    /// Returns the pod, or a rejection if it does not exist.
    pub(crate) fn require_pod(&self, id: PodId) -> Result<&Pod, Rejection> {
        let refs = match self.pods.get(id.index()) {
            Some(pod) if !pod.removed => return Ok(pod),
            Some(_) => ObjectRefs::for_pod(id),
            None => ObjectRefs::default(),
        };
        Err(Rejection {
            rule: Rule::UnknownPod,
            refs,
        })
    }

    /// Returns the SandboxClaim, or a rejection if it does not exist.
    pub(crate) fn require_claim(&self, id: ClaimId) -> Result<&Claim, Rejection> {
        let refs = match self.claims.get(id.index()) {
            Some(claim) if !claim.removed => return Ok(claim),
            Some(_) => ObjectRefs::for_claim(id),
            None => ObjectRefs::default(),
        };
        Err(Rejection {
            rule: Rule::UnknownClaim,
            refs,
        })
    }

    /// Returns the sandbox, or a rejection if it does not exist.
    pub(crate) fn require_sandbox(&self, id: SandboxId) -> Result<&Sandbox, Rejection> {
        let refs = match self.sandboxes.get(id.index()) {
            Some(sandbox) if sandbox.phase != SandboxPhase::Deleted => return Ok(sandbox),
            Some(_) => ObjectRefs::for_sandbox(id),
            None => ObjectRefs::default(),
        };
        Err(Rejection {
            rule: Rule::UnknownSandbox,
            refs,
        })
    }

    /// Returns the volume, or a rejection unless it is Pending or Bound.
    pub(crate) fn require_volume(&self, id: VolumeId) -> Result<&Volume, Rejection> {
        let refs = match self.volumes.get(id.index()) {
            Some(volume) => match volume.phase {
                VolumePhase::Pending | VolumePhase::Bound => return Ok(volume),
                VolumePhase::Deleted => ObjectRefs::for_volume(id),
            },
            None => ObjectRefs::default(),
        };
        Err(Rejection {
            rule: Rule::UnknownVolume,
            refs,
        })
    }

    /// Returns the node, or a rejection if it does not exist.
    pub(crate) fn require_node(&self, id: NodeId) -> Result<&Node, Rejection> {
        let not_found = Rejection {
            rule: Rule::UnknownNode,
            refs: ObjectRefs::default(),
        };
        self.nodes.get(id.index()).ok_or(not_found)
    }
}
