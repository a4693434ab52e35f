//! Creates a cluster from a description of its initial objects.

use crate::cluster::api::id::ClaimId;
use crate::cluster::api::object::{Claim, Node, Volume, VolumePhase};
use crate::cluster::api::snapshot::SnapshotClass;
use crate::cluster::api::spec::{ClaimSpec, Class, Driver, NodeSpec, VolumeSpec};
use crate::cluster::api::timings::Timings;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Log, World};
use crate::place::Name;
use crate::time::Pace;
use alloc::vec::Vec;

/// The initial state of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Given {
    /// The CSI drivers.
    pub drivers: Vec<Driver>,
    /// The StorageClasses.
    pub classes: Vec<Class>,
    /// The nodes.
    pub nodes: Vec<NodeSpec>,
    /// The statically provisioned PVs.
    pub volumes: Vec<VolumeSpec>,
    /// The PVCs. One that names a PV is bound to it from the start, without the matching checks
    /// that apply to PVCs created later.
    pub claims: Vec<ClaimSpec>,
    /// The VolumeSnapshotClasses.
    pub snapshot_classes: Vec<SnapshotClass>,
    /// The volumes that are attached to a node although no pod needs them there, as PV and node
    /// names.
    pub attached: Vec<(Name, Name)>,
    /// Whether the simulation uses early, typical or late timing.
    pub pace: Pace,
    /// The durations of operations.
    pub timings: Timings,
    /// `--disable-force-detach-on-timeout`
    pub never_force: bool,
}

/// An error in the initial state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadGiven {
    /// Two objects of the same kind have this name.
    Twice(Name),
    /// No driver, PV or node has this name.
    Unknown(Name),
}

fn twice<'n>(names: impl Iterator<Item = &'n Name>) -> Result<(), BadGiven> {
    let mut seen = Vec::new();
    for name in names {
        if !add(&mut seen, name) {
            return Err(BadGiven::Twice(name.clone()));
        }
    }
    Ok(())
}

impl World {
    /// Creates a cluster in its initial state.
    ///
    /// # Errors
    /// Fails if a name is duplicated among the drivers, StorageClasses, nodes, PVs or PVCs, or
    /// refers to an object that does not exist. A PVC may name a missing PV, which counts as lost.
    pub fn new(given: Given) -> Result<World, BadGiven> {
        twice(given.drivers.iter().map(|driver| &driver.name))?;
        twice(given.classes.iter().map(|class| &class.name))?;
        twice(given.snapshot_classes.iter().map(|class| &class.name))?;
        twice(given.nodes.iter().map(|node| &node.name))?;
        twice(given.volumes.iter().map(|volume| &volume.name))?;
        let mut world = World {
            drivers: given.drivers,
            classes: given.classes,
            snapshot_classes: given.snapshot_classes,
            ..World::empty(given.pace, given.timings, given.never_force)
        };
        for class in &world.classes {
            world.driver_named(&class.driver).ok_or_else(|| BadGiven::Unknown(class.driver.clone()))?;
        }
        for class in &world.snapshot_classes {
            world.driver_named(&class.driver).ok_or_else(|| BadGiven::Unknown(class.driver.clone()))?;
        }
        given.nodes.into_iter().for_each(|spec| world.nodes.push(Node::new(spec)));
        for spec in given.volumes {
            world.driver_named(&spec.driver).ok_or_else(|| BadGiven::Unknown(spec.driver.clone()))?;
            world.volumes.push(Volume::new(spec));
        }
        for spec in given.claims {
            if world.claim_named(&spec.namespace, &spec.name).is_some() {
                return Err(BadGiven::Twice(spec.name));
            }
            let volume = spec.volume.as_ref().and_then(|name| world.volume_named(name));
            let id = ClaimId(world.claims.len() as u32);
            let claim = world.new_claim(spec);
            let capacity = volume.map(|id| world.volumes[id.index()].spec.size.clone());
            let found = volume.map(|id| &mut world.volumes[id.index()]);
            let astray = found.as_ref().is_some_and(|volume| volume.claim.is_some());
            world.claims.push(Claim { bound: volume.is_some(), astray, volume, capacity, ..claim });
            if let Some(volume) = found.filter(|_| !astray) {
                (volume.claim, volume.phase) = (Some(id), VolumePhase::Bound);
            }
        }
        for (volume, node) in given.attached {
            let volume = world.volume_named(&volume).ok_or(BadGiven::Unknown(volume))?;
            let node = world.node_named(&node).ok_or(BadGiven::Unknown(node))?;
            world.given_attached(volume, node);
        }
        world.look_at_zones(&mut Log::new());
        Ok(world)
    }
}
