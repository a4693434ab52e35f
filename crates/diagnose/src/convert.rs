//! Converts the observed state into a cluster that the model can simulate.
//!
//! A question is about a few pods in a cluster that may have thousands. Only the [`Slice`] that
//! they depend on is simulated. The rest counts only as load on the nodes.

mod index;
mod objects;
mod placement;
mod replacement;
mod workloads;

pub(crate) use index::{Index, Slice};
pub(crate) use objects::{affinity, name, namespace, reaches};
pub(crate) use placement::Neighbourhood;
pub(crate) use workloads::{key as workload_key, ordinal};

use objects::{NOW, at, driver_name};
use tsunagu_kubectl::observed::{self, NO_PROVISIONER, Situation, text};
use tsunagu_model::cluster::seen::{Attachment, Claim, ClaimOwner, Node, Pod, Seen};
use tsunagu_model::cluster::{ClaimName, Driver, Forecast, ManyNodes, PodId, PodPhase, VolumePhase};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

/// Converts the whole observed state for the model. Returns `None` if a name is empty.
pub(crate) fn world(situation: &Situation) -> Option<Seen> {
    let slice = Slice {
        pods: situation.pods.iter().collect(),
        claims: situation.claims.iter().collect(),
        volumes: situation.volumes.iter().collect(),
        nodes: situation.nodes.iter().collect(),
        ..Slice::default()
    };
    Index::new(situation).world(&slice)
}

impl<'s> Index<'s> {
    /// Converts a slice for the model. Returns `None` if a name is empty.
    pub(crate) fn world(&self, slice: &Slice<'s>) -> Option<Seen> {
        let mut world = Seen::at(NOW);
        self.storage(slice, &mut world)?;
        let owners = workloads::add(self, slice, &mut world.workloads)?;
        for (pod, owner) in slice.pods.iter().zip(owners) {
            let answers =
                pod.on().and_then(|node| self.seen.nodes.get("", node)).is_some_and(observed::Node::ready);
            world.pods.push(Pod { owner, ..objects::pod(pod, self.spec(pod)?, answers)? });
        }
        for one in slice.volumes.iter().flat_map(|volume| self.attachments(&volume.meta.name)) {
            let found = self.attachment(one, &world)?;
            world.attachments.push(found);
        }
        world.nodes = self.nodes(slice, &world);
        world.quotas = self.quotas(&world);
        let of_pods = world.pods.iter().filter_map(|pod| Some(&pod.node.as_ref()?.0));
        for node in of_pods.chain(world.attachments.iter().map(|one| &one.node)) {
            if !world.nodes.iter().any(|known| known.spec.name == *node) {
                world.nodes.push(Node::gone(node.clone(), NOW - Millis::secs(1)));
            }
        }
        Some(world)
    }

    /// Converts the drivers, StorageClasses, PVs and PVCs.
    fn storage(&self, slice: &Slice<'s>, world: &mut Seen) -> Option<()> {
        self.driver(tsunagu_kubectl::placeholder::DRIVER, world)?;
        for volume in &slice.volumes {
            // A complete manifest without `csi` describes NFS, a local volume or similar, which is
            // not attached.
            let plain = volume.provisioned.is_some() && self.attachments(&volume.meta.name).is_empty();
            let driver = text(&volume.driver).unwrap_or(if plain {
                NO_CSI
            } else {
                tsunagu_kubectl::placeholder::DRIVER
            });
            let driver = self.driver(driver, world)?;
            world.volumes.push(objects::volume(volume, driver)?);
        }
        for class in self.seen.classes.iter() {
            if let Some(found) = objects::class(class) {
                self.driver(text(&class.provisioner)?, world);
                world.classes.push(found);
            }
        }
        for claim in &slice.claims {
            let volume = self.volume_of(claim).and_then(|volume| name(&volume.meta.name));
            let converted = world.claims.push_mut(objects::claim(claim, volume)?);
            let owned_by_job = claim.is_owned_by_job();
            let owners = self.owning_pods(claim);
            let is_owner = |pod: &&&observed::Pod| {
                owners.iter().any(|owner| std::ptr::eq(*owner, **pod))
                    && (!owned_by_job || self.seen.last_attempt(pod).is_some())
            };
            if !owners.is_empty()
                && let Some(pod) = slice.pods.iter().find(is_owner)
            {
                converted.owner = name(&pod.meta.name).map(ClaimOwner::Pod);
            }
        }
        // Add the PVCs that only their PV names.
        for volume in world.volumes.iter().filter(|volume| volume.phase == VolumePhase::Bound) {
            let Some(ClaimName { namespace, name }) = volume.spec.claim_ref.clone() else { continue };
            if !world.claims.iter().any(|claim| claim.spec.name == name && claim.spec.namespace == namespace)
            {
                world.claims.push(Claim::bound(namespace, name, volume.spec.name.clone()));
            }
        }
        Some(())
    }

    /// Adds a driver if it is new. No object shows a driver's capabilities, so it is assumed to
    /// support every request.
    fn driver(&self, text: &str, world: &mut Seen) -> Option<Name> {
        let name = driver_name(text)?;
        if !world.drivers.iter().any(|known| known.name == name) {
            world.drivers.push(Driver {
                attach: self
                    .seen
                    .drivers
                    .get("", text)
                    .and_then(|one| one.attaches)
                    .unwrap_or(text != NO_CSI),
                provisions: text != NO_PROVISIONER,
                many_nodes: ManyNodes::Always,
                topology: None,
                ..Driver::disk(name.clone())
            });
        }
        Some(name)
    }

    fn attachment(&self, one: &observed::Attachment, world: &Seen) -> Option<Attachment> {
        let (volume, node) = (name(text(&one.volume)?)?, name(text(&one.node)?)?);
        let mut found = match &one.meta.deleted {
            Some(deleted) => Attachment::detaching(volume, node, at(deleted.value)),
            None if one.is_attached() => Attachment::attached(volume, node),
            None => Attachment::attaching(volume, node, at(one.meta.made)),
        };
        // The API may show a single-node volume as attached to two nodes, but it really is attached
        // to only one.
        if world.attachments.iter().any(|other| other.volume == found.volume && other.attached) {
            found.landed = Some(false);
        }
        found.unwanted = unwanted(world, &found, self.released(one).map(at));
        Some(found)
    }
}

/// The driver name for volumes without a CSI driver.
const NO_CSI: &str = "in-tree";

/// Returns since when no pod has needed a volume on a node, judging by a pod that is being deleted
/// there or whose deletion was observed.
fn unwanted(world: &Seen, one: &Attachment, released: Option<Millis>) -> Option<Millis> {
    let claim = world.claims.iter().find(|claim| claim.spec.volume.as_ref() == Some(&one.volume))?;
    let uses = |pod: &&Pod| {
        let here = pod.node.as_ref().is_some_and(|(node, _)| *node == one.node);
        here && pod.spec.namespace == claim.spec.namespace && pod.spec.claims.contains(&claim.spec.name)
    };
    let wants = |pod: &Pod| pod.deleted.is_none() || pod.phase == PodPhase::Running;
    let mut pods = world.pods.iter().filter(uses);
    match pods.clone().any(wants) {
        true => None,
        false => pods.next().and_then(|pod| pod.deleted).or(released),
    }
}

pub(crate) fn named(forecast: &Forecast, pod: &observed::Pod) -> Option<PodId> {
    forecast.world().pod_named(&namespace(pod)?, &Name::new(&pod.meta.name).ok()?)
}
