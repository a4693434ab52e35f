//! The adapter's first half, which turns requests and deletions into commands of the model.

use super::services::with_addresses;
use super::{Cluster, WATCHED_CHANGES, admission, convert};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits::OBJECTS;
use crate::objects::{ClaimExt, NodeExt, ResourceExt, VolumeExt, WorkloadExt, meta};
use crate::runtime::Source;
use crate::store::{Change, DeleteOptions, Key, Kind, Object, Verb};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, CsiDriver, Operation, PodId, Rule, VolumeId, VolumeSpec,
};
use tsunagu_model::names::{Name, NodeId};

impl Cluster {
    /// Runs a command on the object `key`, and words a rejection as the API server does.
    pub(crate) fn execute(&mut self, key: &Key, command: &Command) -> Result {
        self.begin_change();
        let Err(rejection) = self.apply(command) else {
            return Ok(());
        };
        Err(match rejection.rule {
            Rule::UnboundClaimImmutable => key.invalid(
                "spec: Forbidden: spec is immutable after creation except resources.requests and \
                 volumeAttributesClassName for bound claims",
            ),
            Rule::ShrinkForbidden => key.invalid(
                "spec.resources.requests.storage: Forbidden: field can not be less than \
                 status.capacity",
            ),
            Rule::ExpansionNotAllowed => key.error(
                "Forbidden",
                "is forbidden: only dynamically provisioned pvc can be resized and the \
                 storageclass that provisions the pvc must support resize",
            ),
            rule => key.not_simulated(rule.as_str()),
        })
    }

    /// Creates an object, and returns it.
    pub(crate) fn create(&mut self, key: &Key, manifest: Value) -> Result<Object> {
        self.make_way(key, &manifest)?;
        let object = self.store.check_create(key, manifest)?;
        let key = &object.key;
        self.admit(&object)?;
        match key.kind {
            Kind::CLASS => {
                let command = self.prepare_class(&object);
                self.execute(key, &command)?;
            }
            Kind::VOLUME => self.create_volume(&object, convert::volume(&object))?,
            Kind::CSI_DRIVER => self.check_driver(key, Some(&object))?,
            _ => {}
        }
        let object = self.add(key, with_addresses(&self.store, &object)?);
        self.note_assumptions(&object, None);
        self.forward_changes();
        self.check_replicas()?;
        Ok(object)
    }

    /// Begins a user's request to write a valid object.
    fn admit(&mut self, object: &Object) -> Result {
        admission::admit(object, &self.store, &self.world)?;
        self.begin_change();
        self.forward_changes();
        Ok(())
    }

    fn create_volume(&mut self, object: &Object, mut spec: VolumeSpec) -> Result {
        let (key, source) = (&object.key, Source::of(&object["spec"]));
        // Kubernetes itself can delete a host path, but only this kind.
        if object.text("/spec/hostPath/path").starts_with("/tmp/") {
            spec.driver = Name::new_unchecked("kubernetes.io/host-path");
            self.world
                .install_driver(CsiDriver::file(spec.driver.clone()));
        }
        self.install_driver(spec.driver.as_str());
        // The files are found by the handle alone, wherever the disk is.
        let is_same_disk =
            |id| matches!(source, Source::Disk(_)) && self.runtime.source(id) == Some(&source);
        // In the model, the handle of a provisioned disk is the name of its PV.
        if let Source::Disk(disk) = &source
            && (self.world.volumes()).any(|(_, it)| it.spec.handle == spec.handle)
        {
            spec.handle = (**disk).into();
        }
        for (id, other) in self.world.volumes().filter(|(id, _)| is_same_disk(*id)) {
            spec.handle = other.spec.handle.clone();
            // Without an affinity, the pods happen to start where the disk is.
            spec.node_affinity = spec.node_affinity.or(other.spec.node_affinity.clone());
            if other.spec.node_affinity != spec.node_affinity || self.runtime.is_destroyed(id) {
                return Err(Error::NotSimulated(localized!(
                    "削除済み、または nodeAffinity が異なるディスクを指す PV",
                    "a PV for a disk that was deleted or has another nodeAffinity"
                )));
            }
        }
        let namesakes = self
            .world
            .volumes()
            .filter(|(_, it)| it.spec.name == spec.name);
        for id in Vec::from_iter(namesakes.map(|(id, _)| id)) {
            self.set_stalled(Operation::Detach(id), false);
        }
        let command = match (
            object.claim_uid().unwrap_or_default(),
            self.referenced_claim(object),
        ) {
            ("", _) => Command::CreateVolume(spec),
            (_, None) => Command::CreateReleasedVolume(spec),
            // A Lost PVC takes its PV back by itself.
            (_, Some(claim)) if claim.phase() == "Lost" => Command::CreateVolume(VolumeSpec {
                claim_ref: None,
                ..spec
            }),
            _ => Command::CreateVolume(spec),
        };
        self.execute(key, &command)
    }

    /// Returns the PVC whose UID is in the `claimRef` of a PV.
    fn referenced_claim(&self, volume: &Value) -> Option<&Object> {
        self.store
            .list(Kind::CLAIM)
            .find(|it| it.uid() == volume.claim_uid().unwrap_or_default())
    }

    /// Replaces an object, and returns whether that changed it.
    pub(crate) fn update(&mut self, key: &Key, manifest: Value) -> Result<bool> {
        let new = self.store.check_update(key, manifest)?;
        let (old, manifest) = (self.get(key)?, with_addresses(&self.store, &new)?);
        if manifest == *old {
            return Ok(false);
        }
        self.admit(&new)?;
        let commands = match (key.kind, self.live_id(&old)) {
            (Kind::CLAIM, Some(id)) => {
                let (id, spec) = (ClaimId::from_index(id), convert::claim(&new));
                vec![
                    Command::ResizeClaim(id, spec.size.clone()),
                    Command::CompleteClaim(id, spec.into()),
                ]
            }
            (Kind::CLASS, _) => {
                let class = convert::class(&new);
                Vec::from_iter(self.class_id(key).into_iter().flat_map(|id| {
                    [
                        Command::SetAllowVolumeExpansion(id, class.allow_volume_expansion),
                        Command::SetDefaultClass(id, class.is_default),
                    ]
                }))
            }
            (Kind::VOLUME, Some(id)) => {
                self.volume_changes(VolumeId::from_index(id), convert::volume(&new), &old, &new)?
            }
            (Kind::NODE, Some(id)) => {
                let cordon = if new.is_cordoned() {
                    Command::Cordon
                } else {
                    Command::Uncordon
                };
                vec![
                    cordon(NodeId::from_index(id)),
                    Command::SetNodeLabels(NodeId::from_index(id), new.labels()),
                ]
            }
            _ => Vec::new(),
        };
        // A request takes effect as a whole or not at all.
        let (world, events) = (self.world.clone(), self.unmirrored.len());
        if let Err(error) = commands
            .iter()
            .try_for_each(|command| self.execute(key, command))
            .and_then(|()| self.store.check_policies(&new, Some(&old)))
        {
            self.world = world;
            self.unmirrored.truncate(events);
            return Err(error);
        }
        if key.kind == Kind::VOLUME {
            // The model may undo the change at once, as it does with the `claimRef` of a bound PV.
            self.mirrored = None;
        }
        self.store.update(key, manifest);
        self.note_assumptions(&new, Some(&old));
        self.check_replicas()?;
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

    fn class_id(&self, key: &Key) -> Option<ClassId> {
        let index = self
            .world
            .classes()
            .iter()
            .position(|it| it.name.as_str() == &*key.name)?;
        Some(ClassId::from_index(index as u32))
    }

    fn volume_changes(
        &self,
        volume: VolumeId,
        spec: VolumeSpec,
        old: &Object,
        new: &Object,
    ) -> Result<Vec<Command>> {
        if old.node_affinity() != new.node_affinity() {
            return Err(new.key.not_simulated("spec.nodeAffinity"));
        }
        let claim_ref = new.claim_ref();
        let is_same = |field| claim_ref[field] == old.claim_ref()[field];
        let has_no_stale_uid = claim_ref.text("/uid").is_empty()
            || self
                .referenced_claim(new)
                .is_some_and(|it| claim_ref["name"] == *it.key.name);
        // A Lost PVC takes its PV back by itself.
        let is_own_lost_claim = |claim: &Object| {
            has_no_stale_uid
                && claim.phase() == "Lost"
                && claim.volume_name().unwrap_or_default() == &*new.key.name
        };
        let rebinding = match spec.claim_ref.clone() {
            _ if ["namespace", "name", "uid"].into_iter().all(is_same) => None,
            // The controllers would race to bind it again and to remove it.
            _ if old.is_terminating() => return Err(new.key.not_simulated("spec.claimRef")),
            _ if claim_ref.is_null()
                || self.referenced_claim(new).is_some_and(is_own_lost_claim) =>
            {
                Some(Command::ClearClaimRef {
                    volume,
                    uid_only: false,
                })
            }
            Some(claim) if has_no_stale_uid && claim_ref["namespace"].is_string() => {
                Some(Command::SetClaimRef(volume, claim))
            }
            _ => {
                return Err(Error::NotSimulated(localized!(
                    "古い uid がある、または namespace と name がない claimRef への変更",
                    "a new claimRef with an old uid, or without a namespace and name"
                )));
            }
        };
        let changes = [
            Command::SetReclaimPolicy(volume, spec.reclaim_policy),
            Command::UpdateVolume(volume, spec.into()),
        ];
        Ok(changes.into_iter().chain(rebinding).collect())
    }

    pub(super) fn set_stalled(&mut self, operation: Operation, is_stalled: bool) {
        if self.stalls.contains(&operation) != is_stalled {
            self.stalls.retain(|it| *it != operation);
            self.stalls.extend(is_stalled.then_some(operation));
            self.notify(&if is_stalled {
                Command::Stall(operation)
            } else {
                Command::Repair(operation)
            });
        }
    }

    /// Checks the limit before the controllers run, which would create the objects.
    fn check_replicas(&self) -> Result {
        let kinds = [
            Kind::DEPLOYMENT,
            Kind::REPLICA_SET,
            Kind::STATEFUL_SET,
            Kind::WARM_POOL,
        ];
        let workloads = kinds.into_iter().flat_map(|it| self.store.list(it));
        let (mut pods, mut claims) = (0, 0);
        for workload in workloads {
            let replicas = workload.replicas().min(u32::MAX.into());
            let is_counted_above =
                workload.key.kind == Kind::REPLICA_SET && workload.controller().is_some();
            pods += if is_counted_above { 0 } else { replicas };
            claims += replicas * workload.claim_templates().len() as u64;
        }
        let mut counts = [(Kind::POD, pods), (Kind::CLAIM, claims)].into_iter();
        counts
            .find(|it| it.1 > OBJECTS as u64)
            .map_or(Ok(()), |(kind, _)| Err(Error::too_many(kind.name())))
    }

    /// Requests a deletion. Finalizers and kubelets may keep the object for longer.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) -> Result {
        key.kind.require(Verb::Delete)?;
        key.check_delete()?;
        match self
            .store
            .get(key)
            .filter(|it| !it.is_terminating())
            .cloned()
        {
            Some(object) if key.kind == Kind::ATTACHMENT => self.detach(&object)?,
            Some(_) if key.kind == Kind::CSI_DRIVER => self.check_driver(key, None)?,
            _ => {}
        }
        self.begin_change();
        self.store.delete(key, options);
        Ok(())
    }

    /// Returns the index of an object in the model, unless it has been removed there.
    fn live_id(&self, object: &Object) -> Option<u32> {
        self.id(object)
            .filter(|it| Some(*it) == self.index_by_name(&object.key))
    }

    /// Tells the model about the writes and deletions that it cannot reject, whoever has made them.
    pub(super) fn forward_changes(&mut self) {
        for change in self.store.take_changes() {
            self.forward_write(&change);
            if change.object.is_terminating() {
                self.forward_deletion(&change);
            }
            self.recent_changes.push(change);
        }
        self.recent_changes
            .drain(..self.recent_changes.len().saturating_sub(WATCHED_CHANGES));
    }

    fn forward_write(&mut self, Change { old, object, .. }: &Change) {
        if self.id(object).is_none() {
            self.notify(&match object.key.kind {
                Kind::POD => Command::CreatePod(convert::pod(object, &self.store)),
                Kind::CLAIM => Command::CreateClaim(convert::claim(object)),
                Kind::CSI_DRIVER => return self.install_driver(&object.key.name),
                _ => return,
            });
            self.link(object);
        }
        let is_changed = |field| old.as_ref().map(|it| it.at(field)) != Some(object.at(field));
        match (object.key.kind, self.live_id(object)) {
            (Kind::POD, Some(id)) => {
                let id = PodId::from_index(id);
                if old.is_some() && is_changed(meta::LABELS) {
                    self.notify(&Command::SetPodLabels(id, object.labels()));
                }
                // This includes a pod that was taken over from a figure.
                if is_changed(meta::OWNER_REFERENCES) {
                    self.world
                        .set_external_workload(id, convert::workload(object, &self.store));
                }
            }
            (Kind::VOLUME, Some(id)) => {
                self.runtime
                    .add_volume(&self.world, VolumeId::from_index(id), object, None)
            }
            _ => {}
        }
    }

    fn forward_deletion(&mut self, change: &Change) {
        let Change {
            object, is_removed, ..
        } = change;
        let is_new = change.old.as_ref().is_none_or(|old| !old.is_terminating());
        let command = match (object.key.kind, self.live_id(object)) {
            (Kind::POD, Some(id)) if object.is_past_grace() => {
                Some(Command::ForceDeletePod(PodId::from_index(id)))
            }
            (Kind::POD, Some(id)) if is_new => Some(Command::DeletePod(PodId::from_index(id))),
            (Kind::CLAIM, Some(id)) if *is_removed => {
                Some(Command::ForceDeleteClaim(ClaimId::from_index(id)))
            }
            (Kind::CLAIM, Some(id)) if is_new => {
                Some(Command::DeleteClaim(ClaimId::from_index(id)))
            }
            (Kind::VOLUME, Some(id)) if *is_removed => {
                // The external-attacher needs the PV to detach its volume.
                let id = VolumeId::from_index(id);
                let is_attached = self.world.attachments().iter().any(|it| it.volume == id);
                self.set_stalled(Operation::Detach(id), is_attached);
                Some(Command::ForceDeleteVolume(id))
            }
            (Kind::VOLUME, Some(id)) if is_new => {
                Some(Command::DeleteVolume(VolumeId::from_index(id)))
            }
            (Kind::NODE, Some(id)) if *is_removed => {
                Some(Command::DeleteNode(NodeId::from_index(id)))
            }
            (Kind::CLASS, _) if *is_removed => {
                self.class_id(&object.key).map(Command::DeleteStorageClass)
            }
            (Kind::SNAPSHOT_CONTENT, _)
                if *is_removed && object.text("/spec/deletionPolicy") == "Delete" =>
            {
                self.runtime
                    .delete_snapshot(object.text("/status/snapshotHandle"));
                None
            }
            _ => None,
        };
        if let Some(command) = command {
            self.notify(&command);
        }
    }
}
