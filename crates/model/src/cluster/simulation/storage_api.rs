//! Handles the API requests that create StorageClasses and create, change or delete PVs.
//!
//! Not modeled: changing or deleting a StorageClass, and an unknown driver, which real clusters
//! accept.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClassId, VolumeId};
use crate::cluster::api::object::{Volume, VolumePhase};
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::{ClaimRef, StorageClass, VolumeSpec};
use crate::cluster::state::world::{EventLog, World, reject};
use crate::place::Name;
use crate::volume::ReclaimPolicy;

type ApiResult = Result<(), Rejection>;

impl World {
    fn require_volume(&self, id: VolumeId) -> ApiResult {
        match self.volume(id) {
            Some(volume) if volume.exists() => Ok(()),
            _ => reject(Rule::VolumeNotFound, ObjectRefs::volume(id)),
        }
    }

    fn require_driver(&self, name: &Name) -> ApiResult {
        let refs = || ObjectRefs {
            name: Some(name.clone()),
            ..ObjectRefs::default()
        };
        self.driver_named(name)
            .map_or_else(|| reject(Rule::DriverNotFound, refs()), |_| Ok(()))
    }

    pub(crate) fn create_storage_class(
        &mut self,
        class: &StorageClass,
        log: &mut EventLog,
    ) -> ApiResult {
        let refs = || ObjectRefs {
            name: Some(class.name.clone()),
            ..ObjectRefs::default()
        };
        self.require_driver(&class.driver)?;
        if self.class_named(Some(&class.name)).is_some() {
            return reject(Rule::AlreadyExists, refs());
        }
        let id = ClassId(self.classes.len() as u32);
        self.classes.push(class.clone());
        let waiting = self
            .claims
            .iter_mut()
            .filter(|claim| claim.spec.class.as_ref() == Some(&class.name));
        waiting.for_each(|claim| claim.class = Some(id));
        self.record_event(log, Actor::User, EventKind::StorageClassCreated, refs());
        self.bump_generation();
        Ok(())
    }

    pub(crate) fn create_volume(&mut self, spec: &VolumeSpec, log: &mut EventLog) -> ApiResult {
        self.require_driver(&spec.driver)?;
        let name = || Some(spec.name.clone());
        if let Some(old) = self.volume_named(&spec.name) {
            return reject(
                Rule::AlreadyExists,
                ObjectRefs {
                    name: name(),
                    ..ObjectRefs::volume(old)
                },
            );
        }
        if spec.access_modes.is_empty() {
            return reject(
                Rule::InvalidAccessModes,
                ObjectRefs {
                    name: name(),
                    ..ObjectRefs::default()
                },
            );
        }
        if spec.size.sign() <= 0 {
            return reject(
                Rule::InvalidSize,
                ObjectRefs {
                    name: name(),
                    ..ObjectRefs::default()
                },
            );
        }
        let id = VolumeId(self.volumes.len() as u32);
        self.volumes.push(Volume::new(spec.clone()));
        // A PVC refers to its PV only by name, so a Lost PVC picks up the new PV
        // (`syncBoundClaim`).
        let lost = self
            .claims
            .iter_mut()
            .filter(|claim| claim.claim_ref_mismatch)
            .filter_map(|claim| claim.volume.as_mut());
        lost.filter(|old| self.volumes[old.index()].spec.name == spec.name)
            .for_each(|old| *old = id);
        self.record_event(
            log,
            Actor::User,
            EventKind::VolumeCreated,
            ObjectRefs::volume(id),
        );
        self.bump_generation();
        Ok(())
    }

    pub(crate) fn delete_volume(&mut self, id: VolumeId, log: &mut EventLog) -> ApiResult {
        self.require_volume(id)?;
        let now = self.now;
        self.volumes[id.index()]
            .deletion_timestamp
            .get_or_insert(now);
        self.record_event(
            log,
            Actor::User,
            EventKind::VolumeTerminating,
            ObjectRefs::volume(id),
        );
        self.bump_generation();
        Ok(())
    }

    /// Removes the whole `claimRef`, or only its UID. The latter reserves the PV for the next PVC
    /// with that name.
    pub(crate) fn clear_claim_ref(
        &mut self,
        id: VolumeId,
        uid_only: bool,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_volume(id)?;
        let volume = &self.volumes[id.index()];
        let claim = volume.claim.map(|claim| &self.claims[claim.index()].spec);
        let name = claim.map(|spec| ClaimRef {
            namespace: spec.namespace.clone(),
            name: spec.name.clone(),
        });
        let remaining_ref = name
            .or_else(|| volume.spec.claim_ref.clone())
            .filter(|_| uid_only);
        let unchanged = volume.claim.is_none() && volume.spec.claim_ref == remaining_ref;
        if let Some(claim) = volume.claim {
            self.claims[claim.index()].claim_ref_mismatch = true;
        }
        let volume = &mut self.volumes[id.index()];
        (volume.claim, volume.spec.claim_ref) = (None, remaining_ref);
        let kind = match (unchanged, uid_only) {
            (true, _) => EventKind::NothingToDo,
            (false, true) => EventKind::ClaimUidCleared,
            (false, false) => EventKind::ClaimRefCleared,
        };
        if !unchanged {
            (volume.phase, volume.delete_blocker) = (VolumePhase::Available, None);
        }
        self.record_event(log, Actor::User, kind, ObjectRefs::volume(id));
        self.bump_generation();
        Ok(())
    }

    pub(crate) fn set_reclaim_policy(
        &mut self,
        id: VolumeId,
        policy: ReclaimPolicy,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_volume(id)?;
        let volume = &mut self.volumes[id.index()];
        let kind = if volume.spec.reclaim_policy == policy {
            EventKind::NothingToDo
        } else {
            EventKind::ReclaimPolicyChanged
        };
        volume.spec.reclaim_policy = policy;
        self.record_event(log, Actor::User, kind, ObjectRefs::volume(id));
        Ok(())
    }
}
