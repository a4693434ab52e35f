//! Assigns the default StorageClass to a PVC without a `storageClassName`, at admission or
//! retroactively.
//!
//! Source: Kubernetes v1.36, `plugin/pkg/admission/storage/storageclass/setdefault`,
//! `GetDefaultClass` in `pkg/volume/util/storageclass.go`, and `assignDefaultStorageClass` in
//! `pkg/controller/volume/persistentvolume`.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, ClassId};
use crate::cluster::api::spec::ClaimSpec;
use crate::cluster::state::world::{EventLog, World};

impl World {
    /// Creates a PVC, and assigns the default StorageClass to it as admission does.
    pub(crate) fn add_claim(&mut self, spec: ClaimSpec, actor: Actor, log: &mut EventLog) {
        let id = ClaimId(self.claims.len() as u32);
        let class = self.default_class_for(&spec);
        let claim = self.new_claim(spec);
        self.push_claim(claim);
        self.record_event(log, actor, EventKind::ClaimCreated, ObjectRefs::claim(id));
        if let Some(class) = class {
            self.assign_default_class(id, class, actor, log);
        }
        self.bump_generation();
    }

    /// Returns the default StorageClass. If there are several, the newest (last) one wins.
    pub(crate) fn default_class(&self) -> Option<ClassId> {
        let index = self.classes.iter().rposition(|class| class.is_default)?;
        Some(ClassId(index as u32))
    }

    /// Returns the default StorageClass to assign to a PVC whose `storageClassName` is unset.
    pub(crate) fn default_class_for(&self, spec: &ClaimSpec) -> Option<ClassId> {
        if spec.class.is_some() || spec.explicitly_no_class {
            return None;
        }
        self.default_class()
    }

    pub(crate) fn assign_default_class(
        &mut self,
        id: ClaimId,
        class: ClassId,
        actor: Actor,
        log: &mut EventLog,
    ) {
        let name = self.classes[class.index()].name.clone();
        let claim = &mut self.claims[id.index()];
        claim.class = Some(class);
        claim.spec.class = Some(name.clone());
        let refs = ObjectRefs {
            name: Some(name),
            ..ObjectRefs::claim(id)
        };
        self.record_event(log, actor, EventKind::DefaultClassAssigned, refs);
        self.bump_generation();
    }
}
