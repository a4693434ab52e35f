//! Handles the API requests that create StorageClasses and create, change or delete PVs.
//!
//! Not modelled: changing or deleting a StorageClass, and an unknown driver, which real clusters
//! accept.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClassId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::spec::{ClaimName, Class, VolumeSpec};
use crate::cluster::state::world::{Log, World, refuse};
use crate::place::Name;
use crate::volume::Reclaim;

type Answer = Result<(), Refusal>;

impl World {
    fn known_volume(&self, id: VolumeId) -> Answer {
        match self.volume(id) {
            Some(volume) if volume.exists() => Ok(()),
            _ => refuse(Rule::UnknownVolume, About::volume(id)),
        }
    }

    fn known_driver(&self, name: &Name) -> Answer {
        let about = || About { name: Some(name.clone()), ..About::default() };
        self.driver_named(name).map_or_else(|| refuse(Rule::UnknownDriver, about()), |_| Ok(()))
    }

    pub(crate) fn create_class(&mut self, class: &Class, log: &mut Log) -> Answer {
        let about = || About { name: Some(class.name.clone()), ..About::default() };
        self.known_driver(&class.driver)?;
        if self.class_named(Some(&class.name)).is_some() {
            return refuse(Rule::NameTaken, about());
        }
        let id = ClassId(self.classes.len() as u32);
        self.classes.push(class.clone());
        let waiting = self.claims.iter_mut().filter(|claim| claim.spec.class.as_ref() == Some(&class.name));
        waiting.for_each(|claim| claim.class = Some(id));
        self.tell(log, Actor::Person, What::ClassCreated, about());
        self.changed();
        Ok(())
    }

    pub(crate) fn create_volume(&mut self, spec: &VolumeSpec, log: &mut Log) -> Answer {
        self.known_driver(&spec.driver)?;
        let name = || Some(spec.name.clone());
        if let Some(old) = self.volume_named(&spec.name) {
            return refuse(Rule::NameTaken, About { name: name(), ..About::volume(old) });
        }
        if spec.modes.is_empty() {
            return refuse(Rule::InvalidModes, About { name: name(), ..About::default() });
        }
        if spec.size.sign() <= 0 {
            return refuse(Rule::InvalidSize, About { name: name(), ..About::default() });
        }
        let id = VolumeId(self.volumes.len() as u32);
        self.volumes.push(Volume::new(spec.clone()));
        // A PVC refers to its PV only by name, so a Lost PVC picks up the new PV
        // (`syncBoundClaim`).
        let lost =
            self.claims.iter_mut().filter(|claim| claim.astray).filter_map(|claim| claim.volume.as_mut());
        lost.filter(|old| self.volumes[old.index()].spec.name == spec.name).for_each(|old| *old = id);
        self.tell(log, Actor::Person, What::VolumeCreated, About::volume(id));
        self.changed();
        Ok(())
    }

    pub(crate) fn delete_volume(&mut self, id: VolumeId, log: &mut Log) -> Answer {
        self.known_volume(id)?;
        let now = self.now;
        self.volumes[id.index()].deleted.get_or_insert(now);
        self.tell(log, Actor::Person, What::VolumeTerminating, About::volume(id));
        self.changed();
        Ok(())
    }

    /// Removes the whole `claimRef`, or only its UID. The latter reserves the PV for the next PVC
    /// with that name.
    pub(crate) fn clear_claim_ref(&mut self, id: VolumeId, uid_only: bool, log: &mut Log) -> Answer {
        self.known_volume(id)?;
        let volume = &self.volumes[id.index()];
        let claim = volume.claim.map(|claim| &self.claims[claim.index()].spec);
        let name = claim.map(|spec| ClaimName { namespace: spec.namespace.clone(), name: spec.name.clone() });
        let left = name.or_else(|| volume.spec.claim_ref.clone()).filter(|_| uid_only);
        let same = volume.claim.is_none() && volume.spec.claim_ref == left;
        if let Some(claim) = volume.claim {
            self.claims[claim.index()].astray = true;
        }
        let volume = &mut self.volumes[id.index()];
        (volume.claim, volume.spec.claim_ref) = (None, left);
        let what = match (same, uid_only) {
            (true, _) => What::NothingToDo,
            (false, true) => What::ClaimUidCleared,
            (false, false) => What::ClaimRefCleared,
        };
        if !same {
            (volume.phase, volume.refused) = (VolumePhase::Available, None);
        }
        self.tell(log, Actor::Person, what, About::volume(id));
        self.changed();
        Ok(())
    }

    pub(crate) fn set_reclaim(&mut self, id: VolumeId, reclaim: Reclaim, log: &mut Log) -> Answer {
        self.known_volume(id)?;
        let volume = &mut self.volumes[id.index()];
        let what = if volume.spec.reclaim == reclaim { What::NothingToDo } else { What::ReclaimChanged };
        volume.spec.reclaim = reclaim;
        self.tell(log, Actor::Person, what, About::volume(id));
        Ok(())
    }
}
