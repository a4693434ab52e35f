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

/// What a cluster begins with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Given {
    /// Its drivers.
    pub drivers: Vec<Driver>,
    /// Its classes.
    pub classes: Vec<Class>,
    /// Its nodes.
    pub nodes: Vec<NodeSpec>,
    /// Volumes that an administrator made.
    pub volumes: Vec<VolumeSpec>,
    /// Claims. One that names a volume is bound to it from the start; unlike a claim that is
    /// written later, it is not asked whether it fits.
    pub claims: Vec<ClaimSpec>,
    /// Its VolumeSnapshotClasses.
    pub snapshot_classes: Vec<SnapshotClass>,
    /// Volumes that are attached to a node although no pod wants them there.
    pub attached: Vec<(Name, Name)>,
    /// Which values of its timings the world takes.
    pub pace: Pace,
    /// Its timings.
    pub timings: Timings,
    /// `--disable-force-detach-on-timeout`
    pub never_force: bool,
}

/// What is wrong with what is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadGiven {
    /// A name that stands twice among the things of one kind.
    Twice(Name),
    /// A name of a driver, volume or node that leads nowhere.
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
    /// A cluster in which nothing has happened yet.
    ///
    /// # Errors
    /// When a name stands twice among the drivers, classes, nodes, volumes or claims, or leads
    /// nowhere. A claim may name a volume that does not exist: it is lost.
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
