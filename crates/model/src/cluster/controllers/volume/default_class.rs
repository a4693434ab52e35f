//! Assigns the default StorageClass to a PVC that names none, at admission or retroactively.
//!
//! Source: Kubernetes v1.36, `plugin/pkg/admission/storage/storageclass/setdefault`,
//! `GetDefaultClass` in `pkg/volume/util/storageclass.go`, and `assignDefaultStorageClass` in
//! `pkg/controller/volume/persistentvolume`.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, ClassId};
use crate::cluster::api::spec::ClaimSpec;
use crate::cluster::state::world::{Log, World};

impl World {
    pub(crate) fn add_claim(&mut self, spec: ClaimSpec, actor: Actor, log: &mut Log) {
        let id = ClaimId(self.claims.len() as u32);
        let class = self.late_default(&spec);
        let claim = self.new_claim(spec);
        self.claims.push(claim);
        self.tell(log, actor, What::ClaimCreated, About::claim(id));
        if let Some(class) = class {
            self.give_default(id, class, actor, log);
        }
        self.changed();
    }

    /// Returns the default StorageClass. If there are several, the newest (last) one wins.
    pub(crate) fn default_class(&self) -> Option<ClassId> {
        let at = self.classes.iter().rposition(|class| class.default)?;
        Some(ClassId(at as u32))
    }

    /// Returns the default StorageClass to assign to a PVC whose `storageClassName` is unset.
    pub(crate) fn late_default(&self, spec: &ClaimSpec) -> Option<ClassId> {
        self.default_class().filter(|_| spec.class.is_none() && !spec.classless)
    }

    pub(crate) fn give_default(&mut self, id: ClaimId, class: ClassId, actor: Actor, log: &mut Log) {
        let name = self.classes[class.index()].name.clone();
        let claim = &mut self.claims[id.index()];
        (claim.class, claim.spec.class) = (Some(class), Some(name.clone()));
        self.tell(log, actor, What::DefaultClass, About { name: Some(name), ..About::claim(id) });
        self.changed();
    }
}
