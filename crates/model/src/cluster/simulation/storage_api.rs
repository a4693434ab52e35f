//! Handles the API requests that create, change or delete StorageClasses and PVs.
//!
//! Unlike a real cluster, the model rejects an object that refers to an unknown driver.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, ClassId, VolumeId};
use crate::cluster::api::object::{Claim, Volume, VolumePhase};
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::{ClaimRef, ClaimSpec, StorageClass, VolumeSpec};
use crate::cluster::state::world::{EventLog, World, reject};
use crate::names::Name;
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
        if self.driver_named(name).is_none() {
            return reject(Rule::DriverNotFound, ObjectRefs::default().with_name(name));
        }
        Ok(())
    }

    pub(crate) fn create_storage_class(
        &mut self,
        class: &StorageClass,
        log: &mut EventLog,
    ) -> ApiResult {
        let refs = ObjectRefs::default().with_name(&class.name);
        self.require_driver(&class.driver)?;
        if self.class_named(Some(&class.name)).is_some() {
            return reject(Rule::AlreadyExists, refs);
        }
        let id = ClassId(self.classes.len() as u32);
        self.classes.push(class.clone());
        for claim in &mut self.claims {
            if claim.spec.class.as_ref() == Some(&class.name) {
                claim.class = Some(id);
            }
        }
        self.record_event(log, Actor::User, EventKind::StorageClassCreated, refs);
        self.bump_generation();
        Ok(())
    }

    /// Deletes a StorageClass. Bound PVCs and PVs keep its name, and can no longer be expanded.
    pub(crate) fn delete_storage_class(&mut self, id: ClassId, log: &mut EventLog) -> ApiResult {
        if id.index() >= self.classes.len() {
            return reject(Rule::StorageClassNotFound, ObjectRefs::default());
        }
        let refs = ObjectRefs::default().with_name(&self.classes.remove(id.index()).name);
        for index in 0..self.claims.len() {
            self.claims[index].class = self.class_named(self.claims[index].spec.class.as_ref());
        }
        self.record_event(log, Actor::User, EventKind::StorageClassDeleted, refs);
        self.bump_generation();
        Ok(())
    }

    pub(crate) fn update_class(
        &mut self,
        id: ClassId,
        new: &StorageClass,
        log: &mut EventLog,
    ) -> ApiResult {
        let Some(class) = self.classes.get_mut(id.index()) else {
            return reject(Rule::StorageClassNotFound, ObjectRefs::default());
        };
        class.is_default = new.is_default;
        class.read_only = new.read_only;
        let refs = ObjectRefs::default().with_name(&class.name);
        self.record_update(log, refs)
    }

    pub(crate) fn create_volume(&mut self, spec: &VolumeSpec, log: &mut EventLog) -> ApiResult {
        self.require_driver(&spec.driver)?;

        if let Some(old) = self.volume_named(&spec.name) {
            let refs = ObjectRefs::volume(old).with_name(&spec.name);
            return reject(Rule::AlreadyExists, refs);
        }
        validate_volume(spec)?;

        let id = VolumeId(self.volumes.len() as u32);
        self.push_volume(Volume::new(spec.clone()));
        // A PVC refers to its PV only by name, so a Lost PVC picks up the new PV
        // (`syncBoundClaim`).
        for claim in &mut self.claims {
            if claim.claim_ref_mismatch
                && let Some(old) = claim.volume
                && self.volumes[old.index()].spec.name == spec.name
            {
                claim.volume = Some(id);
            }
        }

        let refs = ObjectRefs::volume(id);
        self.record_event(log, Actor::User, EventKind::VolumeCreated, refs);
        self.bump_generation();
        Ok(())
    }

    pub(crate) fn create_released_volume(
        &mut self,
        spec: &VolumeSpec,
        log: &mut EventLog,
    ) -> ApiResult {
        let Some(ClaimRef { namespace, name }) = spec.claim_ref.clone() else {
            return self.create_volume(spec, log);
        };
        let (id, claim) = (self.volumes.len(), ClaimId(self.claims.len() as u32));
        self.create_volume(spec, log)?;
        // A deleted PVC stands for the UID.
        let deleted = self.new_claim(ClaimSpec {
            namespace,
            ..ClaimSpec::new(name, spec.size.clone())
        });
        self.push_claim(Claim {
            removed: true,
            ..deleted
        });
        let volume = &mut self.volumes[id];
        (volume.claim, volume.spec.claim_ref, volume.phase) =
            (Some(claim), None, VolumePhase::Released);
        Ok(())
    }

    /// Updates the spec of a PV. A bound PVC keeps its capacity. Unlike a real cluster, the model
    /// rejects changing the access modes of an attached volume from multi-node to single-node.
    pub(crate) fn update_volume(
        &mut self,
        id: VolumeId,
        spec: &VolumeSpec,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_volume(id)?;
        validate_volume(spec)?;
        let modes = self.access_modes_of(id);
        if modes.is_multi_attach_allowed()
            && !spec.access_modes.is_multi_attach_allowed()
            && self.attachments_of(id).next().is_some()
        {
            return reject(Rule::StillAttached, ObjectRefs::volume(id));
        }
        let old = &mut self.volumes[id.index()].spec;
        (old.size, old.access_modes) = (spec.size.clone(), spec.access_modes);
        (old.class, old.labels) = (spec.class.clone(), spec.labels.clone());
        old.read_only = spec.read_only;
        self.request_reconcile();
        self.record_update(log, ObjectRefs::volume(id))
    }

    pub(crate) fn force_delete_volume(&mut self, id: VolumeId, log: &mut EventLog) -> ApiResult {
        self.delete_volume(id, log)?;
        let volume = &mut self.volumes[id.index()];
        (volume.phase, volume.force_deleted) = (VolumePhase::Deleted, true);
        if let Some(claim) = volume.claim {
            self.claims[claim.index()].claim_ref_mismatch = true;
        }
        self.record_event(
            log,
            Actor::User,
            EventKind::VolumeObjectDeleted,
            ObjectRefs::volume(id),
        );
        Ok(())
    }

    pub(crate) fn delete_volume(&mut self, id: VolumeId, log: &mut EventLog) -> ApiResult {
        self.require_volume(id)?;
        let now = self.now;
        self.volumes[id.index()]
            .deletion_requested_at
            .get_or_insert(now);
        let refs = ObjectRefs::volume(id);
        self.record_event(log, Actor::User, EventKind::VolumeTerminating, refs);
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
        let bound_ref = claim.map(|spec| ClaimRef {
            namespace: spec.namespace.clone(),
            name: spec.name.clone(),
        });
        let remaining_ref = bound_ref
            .or_else(|| volume.spec.claim_ref.clone())
            .filter(|_| uid_only);
        self.set_claim_ref(id, remaining_ref, log)
    }

    /// Replaces the `claimRef` with one that has no UID, or removes it.
    pub(crate) fn set_claim_ref(
        &mut self,
        id: VolumeId,
        claim_ref: Option<ClaimRef>,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_volume(id)?;
        let volume = &self.volumes[id.index()];
        let unchanged = volume.claim.is_none() && volume.spec.claim_ref == claim_ref;
        if let Some(claim) = volume.claim {
            self.claims[claim.index()].claim_ref_mismatch = true;
        }

        let volume = &mut self.volumes[id.index()];
        volume.claim = None;
        volume.spec.claim_ref = claim_ref;
        let kind = if unchanged {
            EventKind::NothingToDo
        } else if volume.spec.claim_ref.is_some() {
            EventKind::VolumeReserved
        } else {
            EventKind::ClaimRefCleared
        };
        if !unchanged {
            volume.phase = VolumePhase::Available;
            volume.delete_blocker = None;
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

fn validate_volume(spec: &VolumeSpec) -> ApiResult {
    let refs = ObjectRefs::default().with_name(&spec.name);
    if !spec.access_modes.is_valid() {
        return reject(Rule::InvalidAccessModes, refs);
    }
    if spec.size.sign() <= 0 {
        return reject(Rule::InvalidSize, refs);
    }
    Ok(())
}
