//! The adapter's first half, which turns requests and deletions into commands of the model.

use super::{Cluster, convert};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits::OBJECTS;
use crate::runtime::Source;
use crate::store::validate::items_mut;
use crate::store::{
    Change, DeleteOptions, Key, Kind, OWNERS, Object, Propagation, Verb, labels, selects,
};
use serde_json::{Value, json};
use tsunagu_convert::manifests::drivers::DriverFamily;
use tsunagu_convert::manifests::release::Resource;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, CsiDriver, Operation, PodId, Rule, VolumeId, VolumeSpec,
    WorkloadKind,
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
            Rule::InvalidAccessModes => key.invalid(
                "spec.accessModes: Invalid value: needs at least 1 mode, and no other with \
                 ReadWriteOncePod",
            ),
            Rule::InvalidSize => key.invalid("storage: Invalid value: must be greater than zero"),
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
            Rule::AlreadyExists => Error::NotSimulated(localized!(
                "同じ名前の Deployment と StatefulSet",
                "a Deployment and a StatefulSet with the same name"
            )),
            rule => key.not_simulated(rule.as_str()),
        })
    }

    /// Creates an object, and returns it.
    pub(crate) fn create(&mut self, key: &Key, manifest: Value) -> Result<Object> {
        let object = self.store.check_create(key, manifest)?;
        let key = &object.key;
        let resource = convert::admit(&object, &self.store, &self.world)?;
        self.begin_change();
        match resource {
            Some(Resource::Claim(spec)) => {
                if spec.volume_name.is_none() && object.at(super::mirror::SELECTED_NODE).is_string()
                {
                    return Err(key.not_simulated(super::mirror::SELECTED_NODE));
                }
                self.execute(key, &Command::CreateClaim(spec))?;
            }
            Some(Resource::Pods(_, spec, _)) if key.kind == Kind::POD => {
                self.execute(key, &Command::CreatePod(spec))?
            }
            Some(Resource::Class(class)) => {
                self.install_driver(&class.driver);
                self.execute(key, &Command::CreateStorageClass(class))?;
            }
            Some(Resource::Volume(spec)) => self.create_volume(&object, spec)?,
            Some(Resource::Workload(spec)) => self.create_workload(&object, spec)?,
            _ => {}
        }
        let object = self.store.create(key, self.with_addresses(&object));
        self.link(&object);
        self.hold_for_finalizers(&object);
        self.create_dependents(&object)?;
        self.check_object_counts(key.kind)?;
        Ok(object)
    }

    /// Creates what a controller adds to a new object at once.
    fn create_dependents(&mut self, object: &Object) -> Result {
        if object.key.kind == Kind::NAMESPACE {
            self.store.create(
                &Kind::SERVICE_ACCOUNT.key(&object.key.name, "default"),
                json!({}),
            );
            let key = Kind::CONFIG_MAP.key(&object.key.name, "kube-root-ca.crt");
            self.store.create(&key, json!({"data": {"ca.crt": ""}}));
        }
        for volume in object
            .items("/spec/volumes")
            .iter()
            .filter(|it| it["ephemeral"].is_object())
        {
            let mut claim = volume.at("/ephemeral/volumeClaimTemplate").clone();
            claim.set(OWNERS, object.as_owner());
            let name = format!("{}-{}", object.key.name, volume.text("/name"));
            self.create(&object.key.sibling(Kind::CLAIM, &name), claim)?;
        }
        Ok(())
    }

    /// Returns whether a provisioner or CSI driver exists. The well-known ones all do.
    pub(crate) fn has_driver(&self, name: &str) -> bool {
        DriverFamily::of(name).is_some()
            || self
                .world
                .drivers()
                .iter()
                .any(|it| it.name.as_str() == name && it.has_provisioner)
    }

    /// Installs a driver on first use. One that does not exist never provisions anything.
    fn install_driver(&mut self, name: &Name) {
        let family = DriverFamily::of(name.as_str()).unwrap_or(DriverFamily::Static);
        self.world.install_driver(family.driver(name.clone()));
    }

    fn create_volume(&mut self, object: &Object, mut spec: VolumeSpec) -> Result {
        let (key, source) = (&object.key, Source::of(&object["spec"]));
        if object.at("/spec/csi").is_object() && !self.has_driver(spec.driver.as_str()) {
            let driver = &spec.driver;
            return Err(Error::NotSimulated(localized!(
                "未知の CSI ドライバー {driver} (disk.csi.example は使える)",
                "the unknown CSI driver {driver} (try disk.csi.example)"
            )));
        }
        // Kubernetes itself can delete a host path, but only this kind.
        if object.text("/spec/hostPath/path").starts_with("/tmp/") {
            spec.driver = Name::new_unchecked("kubernetes.io/host-path");
            self.world
                .install_driver(CsiDriver::file(spec.driver.clone()));
        }
        self.install_driver(&spec.driver);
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
            object.text("/spec/claimRef/uid"),
            self.referenced_claim(object),
        ) {
            ("", _) => Command::CreateVolume(spec),
            (_, None) => Command::CreateReleasedVolume(spec),
            // A Lost PVC takes its PV back by itself.
            (_, Some(claim)) if claim.text("/status/phase") == "Lost" => {
                Command::CreateVolume(VolumeSpec {
                    claim_ref: None,
                    ..spec
                })
            }
            _ => Command::CreateVolume(spec),
        };
        self.execute(key, &command)
    }

    /// Returns the PVC whose UID is in the `claimRef` of a PV.
    fn referenced_claim(&self, volume: &Value) -> Option<&Object> {
        self.store
            .list(Kind::CLAIM)
            .find(|it| it.uid() == volume.text("/spec/claimRef/uid"))
    }

    /// Gives a Service the addresses and the ports that it lacks.
    fn with_addresses(&self, object: &Object) -> Value {
        let (mut manifest, number) = (Value::clone(object), self.store.version);
        if object.key.kind != Kind::SERVICE || object.text("/spec/type") == "ExternalName" {
            return manifest;
        }
        manifest.set_default(
            "/spec/clusterIP",
            format!("10.96.{}.{}", 1 + number / 250 % 250, 1 + number % 250),
        );
        if object.text("/spec/type") != "ClusterIP" {
            for (number, port) in (number..).zip(items_mut(&mut manifest, "/spec/ports")) {
                port.set_default("/nodePort", 30_000 + number % 2_768);
            }
        }
        if object.text("/spec/type") == "LoadBalancer" {
            manifest.set_default(
                "/status/loadBalancer/ingress",
                json!([{"ip": format!("203.0.113.{}", 1 + number % 250)}]),
            );
        }
        manifest
    }

    /// Replaces an object, and returns whether that changed it.
    pub(crate) fn update(&mut self, key: &Key, manifest: Value) -> Result<bool> {
        let new = self.store.check_update(key, manifest)?;
        let old = self.get(key)?;
        if new.manifest == old.manifest {
            return Ok(false);
        }
        self.begin_change();
        let commands = match (
            convert::admit(&new, &self.store, &self.world)?,
            self.id(&old),
        ) {
            (Some(Resource::Claim(spec)), Some(id)) => {
                let id = ClaimId::from_index(id);
                vec![
                    Command::ResizeClaim(id, spec.size.clone()),
                    Command::CompleteClaim(id, spec.into()),
                ]
            }
            (Some(Resource::Class(class)), _) => {
                Vec::from_iter(self.class_id(key).into_iter().flat_map(|id| {
                    [
                        Command::SetAllowVolumeExpansion(id, class.allow_volume_expansion),
                        Command::SetDefaultClass(id, class.is_default),
                    ]
                }))
            }
            (Some(Resource::Volume(spec)), Some(id)) => {
                self.volume_changes(VolumeId::from_index(id), spec, &old, &new)?
            }
            (Some(Resource::Workload(spec)), _) if !old.is_terminating() => {
                self.workload_changes(&new, spec)?
            }
            (_, Some(id)) if key.kind == Kind::POD => {
                self.pod_changes(PodId::from_index(id), &old, &new)?
            }
            (_, Some(id)) if key.kind == Kind::NODE => {
                let cordon = if new.at("/spec/unschedulable") == true {
                    Command::Cordon
                } else {
                    Command::Uncordon
                };
                vec![
                    cordon(NodeId::from_index(id)),
                    Command::SetNodeLabels(NodeId::from_index(id), labels(&new)),
                ]
            }
            _ => Vec::new(),
        };
        // A request takes effect as a whole or not at all.
        let (world, events) = (self.world.clone(), self.unmirrored.len());
        if let Err(error) = commands
            .iter()
            .try_for_each(|command| self.execute(key, command))
        {
            self.world = world;
            self.unmirrored.truncate(events);
            return Err(error);
        }
        if key.kind == Kind::VOLUME {
            // The model may undo the change at once, as it does with the `claimRef` of a bound PV.
            self.mirrored = None;
        }
        self.hold_for_finalizers(&new);
        self.store.update(key, self.with_addresses(&new));
        self.check_object_counts(key.kind)?;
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

    /// A workload of the model cannot release its pods, nor wait for their finalizers.
    fn pod_changes(&self, id: PodId, old: &Object, new: &Object) -> Result<Vec<Command>> {
        let Some(pod) = self.world.pod(id).filter(|it| !it.removed) else {
            return Ok(Vec::new());
        };
        if let Some(owner) = pod
            .owner
            .and_then(|it| self.store.get(&self.workload_key(it.workload)?))
        {
            let is_same = |field: &str| old.at(field) == new.at(field);
            if !selects(owner.at("/spec/selector"), new)
                || !is_same("/metadata/labels/pod-template-hash")
            {
                return Err(new.key.not_simulated("metadata.labels"));
            }
            let finalizers =
                (owner.key.kind == Kind::STATEFUL_SET).then_some("/metadata/finalizers");
            if let Some(field) = finalizers
                .into_iter()
                .chain([OWNERS])
                .find(|it| !is_same(it))
            {
                return Err(new.key.not_simulated(field));
            }
        }
        Ok(vec![Command::SetPodLabels(id, labels(new))])
    }

    fn volume_changes(
        &self,
        volume: VolumeId,
        spec: VolumeSpec,
        old: &Object,
        new: &Object,
    ) -> Result<Vec<Command>> {
        if !self.world.volume(volume).is_some_and(|it| it.exists()) {
            return Ok(Vec::new());
        }
        if old.at("/spec/nodeAffinity") != new.at("/spec/nodeAffinity") {
            return Err(new.key.not_simulated("spec.nodeAffinity"));
        }
        let claim_ref = new.at("/spec/claimRef");
        let is_same = |field| claim_ref[field] == old.at("/spec/claimRef")[field];
        let has_no_stale_uid = claim_ref.text("/uid").is_empty()
            || self
                .referenced_claim(new)
                .is_some_and(|it| claim_ref["name"] == *it.key.name);
        // A Lost PVC takes its PV back by itself.
        let is_own_lost_claim = |claim: &Object| {
            has_no_stale_uid
                && claim.text("/status/phase") == "Lost"
                && claim.text("/spec/volumeName") == &*new.key.name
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

    /// Keeps the model from removing a PVC that has a finalizer of somebody else. That of a PV
    /// keeps only the object, and not the volume behind it.
    fn hold_for_finalizers(&mut self, object: &Object) {
        if let Some(id) = self.id(object).filter(|_| object.key.kind == Kind::CLAIM) {
            let operation = Operation::FinalizeClaim(ClaimId::from_index(id));
            self.set_stalled(operation, super::mirror::has_foreign_finalizer(object));
        }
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
    fn check_object_counts(&self, changed: Kind) -> Result {
        let bare = self
            .world
            .pods()
            .filter(|(_, pod)| !pod.removed && pod.owner.is_none());
        let (mut pods, mut claims) = (bare.count() as u64, 0);
        for (_, workload) in self.world.workloads().filter(|(_, it)| !it.removed) {
            let spec = &workload.spec;
            pods += u64::from(spec.replicas);
            claims += u64::from(spec.replicas) * spec.claim_templates.len() as u64;
            if let WorkloadKind::RollingUpdate { max_surge, .. } = spec.kind {
                pods = pods.max(max_surge.into());
            }
        }
        let warm = self
            .store
            .list(Kind::WARM_POOL)
            .map(|it| it.count("/spec/replicas"));
        let counts = [
            (Kind::POD, pods),
            (Kind::CLAIM, claims),
            (Kind::SANDBOX, warm.fold(0, u64::saturating_add)),
            (changed, self.store.list(changed).count() as u64),
        ];
        match counts
            .into_iter()
            .map(|(kind, count)| (kind.name(), count))
            .find(|&(_, count)| count > OBJECTS as u64)
        {
            Some((kind, _)) => Err(Error::too_many(kind)),
            None => Ok(()),
        }
    }

    /// Requests a deletion. Finalizers and kubelets may keep the object for longer.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) -> Result {
        key.kind.require(Verb::Delete)?;
        if key.kind == Kind::NAMESPACE
            && ["default", "kube-public", "kube-system"].contains(&&*key.name)
        {
            return Err(key.error(
                "Forbidden",
                "is forbidden: this namespace may not be deleted",
            ));
        }
        if key.kind == Kind::REPLICA_SET && options.propagation == Propagation::Orphan {
            return Err(key.not_simulated("--cascade=orphan"));
        }
        self.begin_change();
        self.store.delete(key, options);
        Ok(())
    }

    /// Tells the model about an object that is being deleted, whoever has asked for that.
    pub(super) fn forward_deletion(&mut self, change: &Change) {
        let Change {
            object, is_removed, ..
        } = change;
        let is_new = change.old.as_ref().is_none_or(|old| !old.is_terminating());
        let command = match (object.key.kind, self.id(object)) {
            (Kind::POD, Some(id)) if object.count("/metadata/deletionGracePeriodSeconds") == 0 => {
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
            (Kind::DEPLOYMENT | Kind::REPLICA_SET | Kind::STATEFUL_SET, Some(id)) if is_new => {
                self.retire_workload(object, id)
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
