//! Creates, updates and deletes objects, through commands of the model.

use super::read::READ_ONLY;
use super::{Cluster, Object, Revision, Stored, is_terminating, validate};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kind::{Key, Kind, Verb};
use crate::limits::OBJECTS;
use serde_json::{Value, json};
use std::rc::Rc;
use tsunagu_convert::manifests::drivers::DriverFamily;
use tsunagu_convert::manifests::release::Resource;
use tsunagu_convert::request::{self, DeleteOptions};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{
    ClaimId, ClassId, Command, NoExecuteToleration, PodSpec, Rule, Taint, TaintEffect, VolumeId,
    VolumeSpec, WorkloadId, WorkloadKind, WorkloadSpec,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_parser::observed::{self, NO_PROVISIONER};
use tsunagu_printer::yaml::{remove_nulls, timestamp};

/// The fields that tie an object to others. The model cannot create an object that has them.
const LINKS: [&str; 4] = [
    "/metadata/annotations/pv.kubernetes.io~1bind-completed",
    "/metadata/annotations/volume.kubernetes.io~1selected-node",
    "/metadata/ownerReferences",
    "/spec/claimRef/uid",
];

impl Cluster {
    /// Runs a command on the object `key`, and words a rejection as the API server does.
    pub(crate) fn execute(&mut self, key: &Key, command: &Command) -> Result {
        self.changes += 1;
        let Err(rejection) = self.apply(command) else {
            return Ok(());
        };
        Err(match rejection.rule {
            Rule::InvalidAccessModes => key.invalid("spec.accessModes: Invalid value: needs at least 1 mode, and no other with \
                 ReadWriteOncePod"),
            Rule::InvalidSize => key.invalid("storage: Invalid value: must be greater than zero"),
            Rule::UnboundClaimImmutable => key.invalid("spec: Forbidden: spec is immutable after creation except resources.requests and \
                 volumeAttributesClassName for bound claims"),
            Rule::ShrinkForbidden => key.invalid("spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"),
            Rule::ExpansionNotAllowed => key.error("Forbidden", "is forbidden: only dynamically provisioned pvc can be resized and the \
                 storageclass that provisions the pvc must support resize"),
            Rule::PodNotRunning => Error::client(format!("{key} is not running")),
            Rule::ReadOnlyMount => Error::client(format!("{key}: Read-only file system")),
            Rule::DiskDetached => Error::client(format!("{key}: Input/output error")),
            Rule::AlreadyExists => Error::NotSimulated(localized!(
                "同じ名前の Deployment と StatefulSet",
                "a Deployment and a StatefulSet with the same name"
            )),
            rule => key.not_simulated(rule.as_str()),
        })
    }

    pub(crate) fn create(&mut self, key: &Key, mut manifest: Value) -> Result {
        key.kind.require(Verb::Create)?;
        let namespace = Kind::Namespace.key("", &key.namespace);
        if key.kind.api().namespaced && is_terminating(&self.get(&namespace)?.manifest) {
            return Err(key.error(
                "Forbidden",
                "is forbidden: its namespace is being terminated",
            ));
        }
        normalize(key, &mut manifest);
        let resource = self.admit(key, &manifest)?;
        if self.exists(key) {
            return Err(key.error("AlreadyExists", "already exists"));
        }
        if let Some(field) = LINKS.iter().find(|field| !manifest.at(field).is_null()) {
            return Err(key.not_simulated(field));
        }
        let built_in = [
            "kubernetes.io/pvc-protection",
            "kubernetes.io/pv-protection",
        ];
        if manifest
            .items("/metadata/finalizers")
            .iter()
            .any(|it| !built_in.contains(&it.text("")))
        {
            return Err(key.not_simulated("metadata.finalizers"));
        }
        match resource {
            Some(Resource::Claim(spec)) => self.execute(key, &Command::CreateClaim(spec))?,
            Some(Resource::Pods(_, spec, _)) => self.execute(key, &Command::CreatePod(spec))?,
            Some(Resource::Class(class)) => {
                self.install_driver(&class.driver, manifest.text("/provisioner"))?;
                self.execute(key, &Command::CreateStorageClass(class))?;
            }
            Some(Resource::Volume(spec)) => self.create_volume(key, spec, &manifest["spec"])?,
            Some(Resource::Workload(spec)) => {
                self.check_adoption(key, &spec, &manifest)?;
                self.execute(key, &Command::CreateWorkload(spec))?;
            }
            Some(Resource::Namespace(_)) | None => {}
        }
        *self.stored_mut(key) = Stored {
            created_at: self.world.now(),
            ..Stored::default()
        };
        if key.kind.is_workload() {
            self.record_revision(key, &manifest);
        }
        self.stored_mut(key).manifest = manifest;
        self.check_object_counts(key.kind)
    }

    /// Validates and converts a manifest, and rejects the pods that the model would get wrong.
    fn admit(&self, key: &Key, manifest: &Value) -> Result<Option<Resource>> {
        let resource = validate::convert(key, manifest)?;
        if let Some(pod) = resource.as_ref().and_then(Resource::template) {
            let PodSpec {
                node_name,
                scheduling,
                ..
            } = pod;
            if node_name
                .as_ref()
                .is_some_and(|name| self.world.node_named(name).is_none())
            {
                return Err(key.not_simulated("nodeName"));
            }
            for (_, node) in self.world.nodes() {
                for taint in &node.spec.taints {
                    request::check_toleration(pod, &node.spec.name, taint)?;
                }
            }
            // The model does not tell the tolerations for unreachable and out-of-service apart.
            let toleration = scheduling.toleration(
                Taint::OUT_OF_SERVICE,
                "nodeshutdown",
                TaintEffect::NoExecute,
            );
            if toleration.is_some() != (pod.unreachable_toleration == NoExecuteToleration::Forever)
            {
                return Err(key.not_simulated("tolerations"));
            }
        }
        Ok(resource)
    }

    /// Installs a well-known driver on first use. `name` is its name in the model.
    fn install_driver(&mut self, name: &Name, provisioner: &str) -> Result {
        if self.world.drivers().iter().all(|it| it.name != *name) {
            let family = DriverFamily::of(name.as_str()).or(DriverFamily::of(provisioner));
            let family = family.ok_or_else(|| {
                Error::NotSimulated(localized!(
                    "未知のプロビジョナー {provisioner} (disk.csi.example は使える)",
                    "the unknown provisioner {provisioner} (try disk.csi.example)"
                ))
            })?;
            self.world.install_driver(family.driver(name.clone()));
        }
        Ok(())
    }

    fn create_volume(&mut self, key: &Key, mut spec: VolumeSpec, written: &Value) -> Result {
        let driver = written.at("/csi/driver").as_str();
        self.install_driver(&spec.driver, driver.unwrap_or(NO_PROVISIONER))?;
        if driver.is_none() {
            let location = ["nfs", "local", "hostPath", "nodeAffinity"].map(|it| &written[it]);
            spec.handle = json!(location).to_string().into();
        }
        // The model finds data by its handle alone, wherever the disk is, and takes a deleted disk
        // for an empty one.
        let is_misleading = self.world.volumes().any(|(id, other)| {
            (&other.spec.driver, &other.spec.handle) == (&spec.driver, &spec.handle)
                && (other.spec.node_affinity != spec.node_affinity || self.is_destroyed(id))
        });
        if is_misleading {
            return Err(Error::NotSimulated(localized!(
                "削除済み、または nodeAffinity が異なるディスクを指す PV",
                "a PV for a disk that was deleted or has another nodeAffinity"
            )));
        }
        self.execute(key, &Command::CreateVolume(spec))
    }

    /// The model adopts the orphans within a StatefulSet's ordinals, and takes them to be up to
    /// date.
    fn check_adoption(&self, key: &Key, spec: &WorkloadSpec, manifest: &Value) -> Result {
        let mut pods = self.world.to_snapshot().pods;
        pods.retain(|pod| {
            !pod.removed
                && pod.spec.namespace == spec.template.namespace
                && pod.orphaned_by.as_ref() == Some(&spec.template.name)
        });
        let old = &self.stored(key).manifest;
        let is_same = |field| old.at(field) == manifest.at(field);
        if pods.is_empty()
            || (is_same("/spec/template")
                && is_same("/spec/ordinals")
                && old.count("/spec/replicas") <= spec.replicas.into())
        {
            return Ok(());
        }
        Err(Error::NotSimulated(localized!(
            "Pod テンプレートの変更やレプリカ数の削減と同時に Pod を引き継ぐこと",
            "adopting pods with a changed pod template or fewer replicas"
        )))
    }

    /// Replaces an object, and returns whether that changed it.
    pub(crate) fn update(&mut self, object: &Object, mut new: Value) -> Result<bool> {
        let (key, mut old) = (&object.key, object.manifest.clone());
        key.kind.require(Verb::Update)?;
        if new.text("/metadata/name") != key.name {
            return Err(key.invalid("metadata.name: field is immutable"));
        }
        validate::remove_unknown_fields(key, &mut new)?;
        normalize(key, &mut old);
        normalize(key, &mut new);
        if old == new {
            return Ok(false);
        }
        let resource = self.admit(key, &new)?;
        validate::check_update(key, &old, &new)?;
        let commands = match resource {
            Some(Resource::Claim(spec)) => vec![Command::ResizeClaim(
                self.id(key, ClaimId::from_index)?,
                spec.size,
            )],
            Some(Resource::Class(class)) => {
                let id = self.id(key, ClassId::from_index)?;
                vec![
                    Command::SetAllowVolumeExpansion(id, class.allow_volume_expansion),
                    Command::SetDefaultClass(id, class.is_default),
                ]
            }
            Some(Resource::Volume(spec)) => self.volume_changes(key, spec, &old, &new)?,
            Some(Resource::Workload(spec)) => self.workload_changes(key, spec, &new)?,
            _ if key.kind == Kind::Node => {
                let id = self.id(key, NodeId::from_index)?;
                let is_cordoned = new.at("/spec/unschedulable") == true;
                vec![if is_cordoned {
                    Command::Cordon(id)
                } else {
                    Command::Uncordon(id)
                }]
            }
            _ => Vec::new(),
        };
        for command in &commands {
            self.execute(key, command)?;
        }
        let deletion = "/metadata/deletionTimestamp";
        new.set(deletion, object.manifest.at(deletion).clone());
        self.stored_mut(key).manifest = new;
        self.check_object_counts(key.kind)?;
        Ok(true)
    }

    /// Replaces one field of an object, and returns whether that changed it.
    pub(crate) fn set_field(
        &mut self,
        object: &Object,
        field: &str,
        value: impl Into<Value>,
    ) -> Result<bool> {
        let mut manifest = object.manifest.clone();
        manifest.set(field, value);
        self.update(object, manifest)
    }

    fn volume_changes(
        &self,
        key: &Key,
        spec: VolumeSpec,
        old: &Value,
        new: &Value,
    ) -> Result<Vec<Command>> {
        let volume = self.id(key, VolumeId::from_index)?;
        let mut commands = vec![Command::SetReclaimPolicy(volume, spec.reclaim_policy)];
        let claim_ref = new.at("/spec/claimRef");
        let is_same = |field| claim_ref[field] == old.at("/spec/claimRef")[field];
        match spec.claim_ref {
            _ if ["namespace", "name", "uid"].into_iter().all(is_same) => {}
            None if claim_ref.is_null() => commands.push(Command::ClearClaimRef {
                volume,
                uid_only: false,
            }),
            Some(claim)
                if claim_ref.text("/uid").is_empty() && claim_ref["namespace"].is_string() =>
            {
                commands.push(Command::SetClaimRef(volume, claim))
            }
            _ => {
                return Err(Error::NotSimulated(localized!(
                    "uid がある、または namespace と name がない claimRef への変更",
                    "a new claimRef with a uid, or without a namespace and name"
                )));
            }
        }
        Ok(commands)
    }

    fn workload_changes(
        &mut self,
        key: &Key,
        spec: WorkloadSpec,
        manifest: &Value,
    ) -> Result<Vec<Command>> {
        let workload = self.id(key, WorkloadId::from_index)?;
        let old = self.workload(key).ok_or_else(|| key.not_found())?;
        // Kubernetes would spread the change over the ReplicaSets in proportion to their sizes.
        if old
            .replica_sets
            .iter()
            .filter(|set| set.replicas > 0)
            .count()
            > 1
            && ![0, old.spec.replicas].contains(&spec.replicas)
        {
            return Err(Error::NotSimulated(localized!(
                "ロールアウト中の Deployment を 0 以外にスケールすること",
                "scaling a Deployment during a rollout, other than to 0"
            )));
        }
        let revision = self.record_revision(key, manifest);
        Ok(vec![
            Command::Scale(workload, spec.replicas),
            Command::ReplaceWorkload {
                workload,
                spec: Box::new(spec),
                revision,
            },
        ])
    }

    /// Makes the manifest's pod template the newest in the history, and returns its index.
    pub(super) fn record_revision(&mut self, key: &Key, manifest: &Value) -> u32 {
        let (template, created_at) = (manifest.at("/spec/template").clone(), self.world.now());
        let revisions = &mut self.stored_mut(key).revisions;
        let number = revisions.iter().map(|it| it.number).max().unwrap_or(0) + 1;
        let index = revisions.iter().position(|it| it.template == template);
        match index {
            Some(index) if revisions[index].number + 1 == number => {}
            Some(index) => Rc::make_mut(&mut revisions[index]).number = number,
            None => revisions.push(Rc::new(Revision {
                template,
                number,
                created_at,
            })),
        }
        index.unwrap_or(revisions.len() - 1) as u32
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
        let counts = [
            (Kind::Pod, pods),
            (Kind::PersistentVolumeClaim, claims),
            (changed, self.stored_of(changed).count() as u64),
        ];
        match counts
            .into_iter()
            .find(|&(_, count)| count > OBJECTS as u64)
        {
            Some((kind, _)) => Err(Error::NotSimulated(localized!(
                "{OBJECTS} 個を超える {kind}",
                "more than {OBJECTS} objects of kind {kind}"
            ))),
            None => Ok(()),
        }
    }

    /// Requests a deletion. Finalizers and kubelets may keep the object for longer.
    pub(crate) fn delete(&mut self, key: &Key, options: DeleteOptions) -> Result {
        key.kind.require(Verb::Delete)?;
        let kind = observed::Kind::from_name(&key.kind.to_string());
        let commands = request::delete(&self.world, kind, &key.names(), options)?;
        for command in &commands {
            self.execute(key, command)?;
        }
        if key.kind == Kind::Namespace {
            // The model does not have the kinds without behavior.
            for object in Vec::from_iter(self.contents(&key.name).cloned()) {
                self.delete(&object, DeleteOptions::default())?;
            }
            let now = timestamp(self.world.now());
            self.stored_mut(key)
                .manifest
                .set("/metadata/deletionTimestamp", now);
        } else if commands.is_empty() {
            self.stored.remove(key);
        }
        Ok(())
    }
}

/// Reduces a manifest to what the API server would store from a request.
fn normalize(key: &Key, manifest: &mut Value) {
    remove_nulls(manifest);
    for field in READ_ONLY {
        manifest.set(field, Value::Null);
    }
    validate::set_identity(key, manifest);
    validate::set_defaults(key.kind, manifest);
}
