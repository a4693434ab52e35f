//! Creates a cluster from a description of its initial objects.

use crate::cluster::api::id::ClaimId;
use crate::cluster::api::object::{Node, Volume, VolumePhase};
use crate::cluster::api::spec::{ClaimSpec, CsiDriver, NodeSpec, StorageClass, VolumeSpec};
use crate::cluster::api::timings::Timings;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::{EventLog, World};
use crate::names::{Name, NodeId};
use crate::time::TimingCase;
use alloc::vec::Vec;

/// The initial state of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialState {
    /// The CSI drivers.
    pub drivers: Vec<CsiDriver>,
    /// The StorageClasses.
    pub classes: Vec<StorageClass>,
    /// The nodes.
    pub nodes: Vec<NodeSpec>,
    /// The statically provisioned PVs.
    pub volumes: Vec<VolumeSpec>,
    /// The PVCs. A PVC with a `volumeName` is bound to that PV from the start, without the matching
    /// checks that apply to PVCs created later.
    pub claims: Vec<ClaimSpec>,
    /// The volumes that are attached to a node although no pod needs them there, as PV and node
    /// names.
    pub attached: Vec<(Name, Name)>,
    /// Whether the simulation uses early, typical or late timing.
    pub timing_case: TimingCase,
    /// The durations of operations.
    pub timings: Timings,
    /// `--disable-force-detach-on-timeout`
    pub disable_force_detach: bool,
}

/// An error in the initial state.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidInitialState {
    /// Two objects of the same kind have this name.
    #[error("duplicate name `{0}`")]
    DuplicateName(Name),
    /// No driver, PV or node has this name.
    #[error("`{0}` is referenced but not defined")]
    UnknownName(Name),
}

fn check_unique<'n>(names: impl Iterator<Item = &'n Name>) -> Result<(), InvalidInitialState> {
    let mut seen = Vec::new();
    for name in names {
        if !insert_sorted(&mut seen, name) {
            return Err(InvalidInitialState::DuplicateName(name.clone()));
        }
    }
    Ok(())
}

impl World {
    /// Creates a cluster in its initial state.
    ///
    /// # Errors
    /// Fails if two objects of the same kind have the same name, or if a class, PV or attachment
    /// refers to an object that does not exist. It is not an error if the `volumeName` of a PVC
    /// refers to a missing PV: that PVC starts out unbound.
    pub fn new(initial: InitialState) -> Result<World, InvalidInitialState> {
        check_unique(initial.drivers.iter().map(|driver| &driver.name))?;
        check_unique(initial.classes.iter().map(|class| &class.name))?;
        check_unique(initial.nodes.iter().map(|node| &node.name))?;
        check_unique(initial.volumes.iter().map(|volume| &volume.name))?;

        let mut world = World {
            drivers: initial.drivers,
            classes: initial.classes,
            ..World::empty(
                initial.timing_case,
                initial.timings,
                initial.disable_force_detach,
            )
        };
        for class in &world.classes {
            world.check_driver(&class.driver)?;
        }

        for (id, spec) in (0..).map(NodeId).zip(initial.nodes) {
            world.put_node(id, Node::new(spec));
        }
        for spec in initial.volumes {
            world.check_driver(&spec.driver)?;
            world.push_volume(Volume::new(spec));
        }
        for spec in initial.claims {
            world.add_initial_claim(spec)?;
        }
        for (volume, node) in initial.attached {
            let volume = world
                .volume_named(&volume)
                .ok_or(InvalidInitialState::UnknownName(volume))?;
            let node = world
                .node_named(&node)
                .ok_or(InvalidInitialState::UnknownName(node))?;
            world.add_initial_attachment(volume, node);
        }
        world.update_zone_states(&mut EventLog::new());
        Ok(world)
    }

    fn check_driver(&self, name: &Name) -> Result<(), InvalidInitialState> {
        match self.driver_named(name) {
            Some(_) => Ok(()),
            None => Err(InvalidInitialState::UnknownName(name.clone())),
        }
    }

    /// Adds a PVC and binds it to the PV in its `volumeName`, if that PV exists. The PVC is Lost if
    /// the PV is already bound to an earlier PVC.
    fn add_initial_claim(&mut self, spec: ClaimSpec) -> Result<(), InvalidInitialState> {
        if self.claim_named(&spec.namespace, &spec.name).is_some() {
            return Err(InvalidInitialState::DuplicateName(spec.name));
        }

        let id = ClaimId(self.claims.len() as u32);
        let mut claim = self.new_claim(spec);
        if let Some(name) = &claim.spec.volume_name
            && let Some(volume_id) = self.volume_named(name)
        {
            let volume = &mut self.volumes[volume_id.index()];
            claim.bound = true;
            claim.volume = Some(volume_id);
            claim.capacity = Some(volume.spec.size.clone());
            if volume.claim.is_some() {
                claim.claim_ref_mismatch = true;
            } else {
                volume.claim = Some(id);
                volume.phase = VolumePhase::Bound;
            }
        }
        self.push_claim(claim);
        Ok(())
    }
}
