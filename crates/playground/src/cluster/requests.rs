//! The API server's handlers for a user's create, update and delete.
//!
//! A request is validated by the store, checked by [`admission`], and then applied to the model if
//! it is of a type that the model can reject. Only then is it stored.
//!
//! A request that is refused as not simulated may have changed the cluster already. The terminal
//! undoes that, with the rest of its command.
//!
//! Source: Kubernetes v1.34 `apiserver/pkg/endpoints/handlers`.

mod volumes;

use super::adapter::ModelId;
use super::services::with_addresses;
use super::{Cluster, admission, assumptions, convert, drivers, forward, platforms};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits::OBJECTS;
use crate::objects::{NodeExt, ResourceExt, WorkloadExt};
use crate::store::{DeleteOptions, Key, Kind, Object, Store, Verb};
use serde_json::Value;
use tsunagu_model::cluster::{Command, Rule};

impl Cluster {
    /// Creates an object, and returns it.
    pub(crate) fn create(&mut self, key: &Key, manifest: Value) -> Result<Object> {
        platforms::delete_if_replaced(self, key, &manifest)?;
        let object = self.store.check_create(key, manifest)?;
        // Its name may have been generated.
        let key = &object.key;
        self.admit(&object)?;
        match key.kind {
            Kind::CLASS => {
                let command = platforms::prepare_class(self, &object);
                self.execute(key, &command)?;
            }
            Kind::VOLUME => {
                let command = volumes::prepare_creation(self, &object)?;
                self.execute(key, &command)?;
            }
            Kind::CSI_DRIVER => drivers::check_creation(&self.model, &object)?,
            _ => {}
        }

        let object = self.add(key, with_addresses(&self.store, &object)?);
        self.platform_classes.withdraw(key);
        assumptions::note(self, &object, None);
        forward::changes(self);
        check_replicas(&self.store)?;
        Ok(object)
    }

    /// Replaces an object, and returns whether that changed it.
    pub(crate) fn update(&mut self, key: &Key, manifest: Value) -> Result<bool> {
        let new = self.store.check_update(key, manifest)?;
        let old = self.get(key)?;
        let manifest = with_addresses(&self.store, &new)?;
        if manifest == *old {
            return Ok(false);
        }
        self.admit(&new)?;

        let before = self.model.clone();
        if let Err(error) = self.update_model(&old, &new) {
            self.model = before;
            return Err(error);
        }
        if key.kind == Kind::VOLUME {
            // The model may undo the change at once, as it does with the `claimRef` of a bound PV.
            self.model.forget_mirrored();
        }

        self.store.update(key, manifest);
        self.activity.add_user_update(self.store.version);
        assumptions::note(self, &new, Some(&old));
        check_replicas(&self.store)?;
        Ok(true)
    }

    /// Replaces one field of an object, and returns whether that changed it.
    pub(crate) fn set_field(
        &mut self,
        key: &Key,
        field: &str,
        value: impl Into<Value>,
    ) -> Result<bool> {
        let mut manifest = Value::clone(&*self.get(key)?);
        manifest.set(field, value);
        self.update(key, manifest)
    }

    /// Requests a deletion. Finalizers and kubelets may keep the object for longer. The model hears
    /// of it through [`forward`], when the cluster next settles.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) -> Result {
        key.kind.require(Verb::Delete)?;
        key.check_delete()?;
        if let Some(object) = self.store.get(key).cloned()
            && !object.is_terminating()
        {
            match key.kind {
                Kind::ATTACHMENT => drivers::detach(self, &object)?,
                Kind::CSI_DRIVER => drivers::check_deletion(&self.model, key)?,
                _ => {}
            }
        }
        self.activity.begin_request();
        self.store.delete(key, options);
        Ok(())
    }

    /// Applies a command to the model. A rejection becomes the API server's error about the object
    /// `key`.
    pub(crate) fn execute(&mut self, key: &Key, command: &Command) -> Result {
        self.activity.begin_request();
        let result = self.model.apply(command);
        result.map_err(|rejection| api_error(key, rejection.rule))
    }

    /// Stores an object without any checks, and links it to the model's object with the same name.
    pub(super) fn add(&mut self, key: &Key, manifest: Value) -> Object {
        let object = self.store.create(key, manifest);
        self.model.link(&object);
        object
    }

    /// Begins a user's request to write a valid object.
    fn admit(&mut self, object: &Object) -> Result {
        admission::admit(object, &self.store, &self.model)?;
        self.activity.begin_request();
        // An earlier request of the same command may have deleted an object of this name.
        forward::changes(self);
        Ok(())
    }

    /// Has the model take an update, and then checks the policies, whose errors rank below its own.
    /// After an error, the model may have taken a part of it.
    fn update_model(&mut self, old: &Object, new: &Object) -> Result {
        for command in self.commands_for_update(old, new)? {
            self.execute(&new.key, &command)?;
        }
        self.store.check_policies(new, Some(old))
    }

    /// Returns the model's commands for an update of an object. [`forward`] handles updates of
    /// pods.
    fn commands_for_update(&self, old: &Object, new: &Object) -> Result<Vec<Command>> {
        Ok(match self.model.live_id(old) {
            Some(ModelId::Claim(id)) => {
                let spec = convert::claim(new);
                vec![
                    Command::ResizeClaim(id, spec.size.clone()),
                    Command::CompleteClaim(id, spec.into()),
                ]
            }
            Some(ModelId::Class(id)) => {
                let class = convert::class(new);
                vec![
                    Command::SetAllowVolumeExpansion(id, class.allow_volume_expansion),
                    Command::UpdateStorageClass(id, class.into()),
                ]
            }
            Some(ModelId::Volume(id)) => volumes::commands_for_update(&self.store, id, old, new)?,
            Some(ModelId::Node(id)) => {
                let cordon = if new.is_cordoned() {
                    Command::Cordon(id)
                } else {
                    Command::Uncordon(id)
                };
                vec![cordon, Command::SetNodeLabels(id, new.labels())]
            }
            Some(ModelId::Pod(_)) | None => Vec::new(),
        })
    }
}

/// Returns the API server's message for a rule of the model. Any other rule is a limit of the model.
fn api_error(key: &Key, rule: Rule) -> Error {
    match rule {
        Rule::UnboundClaimImmutable => key.invalid(
            "spec: Forbidden: spec is immutable after creation except resources.requests and \
             volumeAttributesClassName for bound claims",
        ),
        Rule::ShrinkForbidden => key.invalid(
            "spec.resources.requests.storage: Forbidden: field can not be less than \
             status.capacity",
        ),
        Rule::ExpansionNotAllowed => key.forbidden(
            "only dynamically provisioned pvc can be resized and the storageclass that provisions \
             the pvc must support resize",
        ),
        Rule::StillAttached => key.not_simulated("spec.accessModes"),
        _ => key.not_simulated("spec"),
    }
}

/// Refuses workloads that want more than [`OBJECTS`] pods or PVCs in all, before the controllers
/// would create them. The terminal then undoes the whole command.
fn check_replicas(store: &Store) -> Result {
    let kinds = [
        Kind::DEPLOYMENT,
        Kind::REPLICA_SET,
        Kind::STATEFUL_SET,
        Kind::WARM_POOL,
    ];
    let (mut pods, mut claims) = (0, 0);
    for workload in kinds.into_iter().flat_map(|kind| store.list(kind)) {
        let is_counted_above =
            workload.key.kind == Kind::REPLICA_SET && workload.controller().is_some();
        if !is_counted_above {
            let replicas = workload.replicas().min(u32::MAX.into());
            pods += replicas;
            claims += replicas * workload.claim_templates().len() as u64;
        }
    }
    for (kind, count) in [(Kind::POD, pods), (Kind::CLAIM, claims)] {
        if count > OBJECTS as u64 {
            return Err(Error::too_many(kind.name()));
        }
    }
    Ok(())
}
