//! The part of the adapter for Deployments and StatefulSets, with their revisions.
//!
//! The model has one workload for a Deployment and all its ReplicaSets. That workload lives as long
//! as any of them, so orphaned ReplicaSets keep their pods.

use super::Cluster;
use crate::error::{Error, Result};
use crate::json::{JsonExt, hash, non_empty, suffix};
use crate::store::{DeleteOptions, Key, Kind, OWNERS, Object, REVISION, selects};
use serde_json::{Value, json};
use std::rc::Rc;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{
    Command, Owner, Pod, PodId, Workload, WorkloadId, WorkloadKind, WorkloadSpec,
};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

const CHANGE_CAUSE: &str = "/metadata/annotations/kubernetes.io~1change-cause";

/// A pod template.
#[derive(Clone)]
pub(super) struct Revision {
    /// The name of its ReplicaSet or ControllerRevision.
    name: String,
    /// Null if only an adopted pod knows it.
    template: Rc<Value>,
}

impl Cluster {
    pub(super) fn workload_key(&self, id: WorkloadId) -> Option<Key> {
        let spec = &self.world.workload(id)?.spec;
        let kind = if spec.kind == WorkloadKind::StatefulSet {
            Kind::STATEFUL_SET
        } else {
            Kind::DEPLOYMENT
        };
        Some(kind.key(
            spec.template.namespace.as_str(),
            spec.template.name.as_str(),
        ))
    }

    /// Returns the Deployment or StatefulSet of a workload, unless it is being deleted.
    fn workload_object(&self, id: WorkloadId) -> Option<Object> {
        self.store
            .get(&self.workload_key(id)?)
            .filter(|it| !it.is_terminating() && self.id(it) == Some(id.index() as u32))
            .cloned()
    }

    fn workload_id(&self, spec: &WorkloadSpec) -> Option<WorkloadId> {
        self.world
            .workload_named(&spec.template.namespace, &spec.template.name)
    }

    /// Returns the model's revision for the pod template of a workload.
    pub(super) fn record_template(&mut self, id: WorkloadId, key: &Key, template: &Value) -> u32 {
        let name = format!("{}-{}", key.name, suffix(hash(&template.to_string()), 10));
        self.record_revision(
            id,
            Revision {
                name,
                template: Rc::new(template.clone()),
            },
        )
    }

    fn record_revision(&mut self, id: WorkloadId, revision: Revision) -> u32 {
        let revisions = self.revisions.entry(id).or_default();
        match revisions.iter().position(|it| it.name == revision.name) {
            Some(index) if revision.template.is_null() => index as u32,
            Some(index) => {
                revisions[index] = revision;
                index as u32
            }
            None => {
                revisions.push(revision);
                revisions.len() as u32 - 1
            }
        }
    }

    pub(super) fn create_workload(&mut self, object: &Object, spec: WorkloadSpec) -> Result {
        let key = &object.key;
        let existing = self
            .workload_id(&spec)
            .filter(|id| self.workload_key(*id).as_ref() == Some(key));
        // The model finds the orphans of a Deployment by its name, and Kubernetes by its selector.
        for set in self.store.list(Kind::REPLICA_SET) {
            let is_orphan = key.kind == Kind::DEPLOYMENT
                && set.at(OWNERS).is_null()
                && set.key.namespace == key.namespace;
            let has_same_name = existing.is_some_and(|id| self.id(set) == Some(id.index() as u32));
            if is_orphan && has_same_name != selects(object.at("/spec/selector"), set) {
                let set = &set.key;
                return Err(Error::NotSimulated(localized!(
                    "{set} を残した Deployment と、名前かセレクターの一方だけが同じ Deployment",
                    "a Deployment with only the name or only the selector of the one that left {set}"
                )));
            }
        }
        if existing.is_some() {
            let commands = self.workload_changes(object, spec)?;
            return commands.iter().try_for_each(|it| self.execute(key, it));
        }
        self.execute(key, &Command::CreateWorkload(spec.clone()))?;
        let workload = self.workload_id(&spec).ok_or_else(|| key.not_found())?;
        self.record_template(workload, key, object.at("/spec/template"));
        if key.kind == Kind::STATEFUL_SET {
            self.adopt_pods(workload, object);
        }
        Ok(())
    }

    /// Gives a StatefulSet the pods without an owner that have its labels and one of its names.
    fn adopt_pods(&mut self, workload: WorkloadId, set: &Object) {
        for pod in self.store.orphans(Kind::POD, set) {
            let suffix = pod.key.name.strip_prefix(&format!("{}-", set.key.name));
            if let (Some(ordinal), Some(id)) =
                (suffix.and_then(|it| it.parse().ok()), self.id(&pod))
            {
                let name = pod.text("/metadata/labels/controller-revision-hash").into();
                let template = Rc::default();
                let revision = self.record_revision(workload, Revision { name, template });
                let owner = Owner {
                    workload,
                    revision,
                    ordinal,
                };
                self.notify(&Command::AdoptPod(PodId::from_index(id), owner));
            }
        }
    }

    pub(super) fn workload_changes(
        &mut self,
        object: &Object,
        spec: WorkloadSpec,
    ) -> Result<Vec<Command>> {
        let (workload, old) = self
            .workload_id(&spec)
            .and_then(|id| Some((id, self.world.workload(id)?)))
            .ok_or_else(|| object.key.not_found())?;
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
        let revision = self.record_template(workload, &object.key, object.at("/spec/template"));
        Ok(vec![
            Command::Scale(workload, spec.replicas),
            Command::ReplaceWorkload {
                workload,
                spec: Box::new(spec),
                revision,
            },
        ])
    }

    /// Returns the command for a workload or a ReplicaSet whose deletion has started. The store's
    /// garbage collector deletes the pods and the PVCs, or not.
    pub(super) fn retire_workload(&self, object: &Object, index: u32) -> Option<Command> {
        let workload = WorkloadId::from_index(index);
        let mut sets = self
            .store
            .list(Kind::REPLICA_SET)
            .filter(|it| !it.is_terminating());
        if self.workload_object(workload).is_none() && !sets.any(|it| self.id(it) == Some(index)) {
            return Some(Command::DeleteWorkload {
                workload,
                orphan: true,
            });
        }
        let revision =
            self.revisions.get(&workload)?.iter().position(|it| {
                object.key.kind == Kind::REPLICA_SET && *it.name == *object.key.name
            })?;
        Some(Command::DeleteReplicaSet(workload, revision as u32))
    }

    fn live_workloads(&self) -> Vec<(WorkloadId, Workload)> {
        self.world
            .workloads()
            .filter(|(_, it)| !it.removed)
            .map(|(id, it)| (id, it.clone()))
            .collect()
    }

    fn revision(&self, id: WorkloadId, index: u32) -> Option<&Revision> {
        self.revisions.get(&id)?.get(index as usize)
    }

    /// Creates, adopts and numbers the ReplicaSets and the ControllerRevisions.
    pub(super) fn mirror_revisions(&mut self) {
        for (id, workload) in self.live_workloads() {
            let Some(owner) = self.workload_object(id) else {
                continue;
            };
            let kind = owner.key.kind.history();
            for orphan in self.store.orphans(kind, &owner) {
                self.store.set(&orphan.key, [(OWNERS, owner.as_owner())]);
            }
            let in_use = Vec::from_iter(
                workload
                    .replica_sets
                    .iter()
                    .filter(|it| it.replicas > 0)
                    .map(|it| it.revision)
                    .chain([workload.revision]),
            );
            for &index in &in_use {
                self.mirror_revision(id, &owner, index, index == workload.revision);
            }
            let mut unused = self.store.dependents(kind, &owner);
            let of_pods = workload
                .pods
                .iter()
                .filter_map(|it| Some(self.world.pod(*it)?.owner?.revision));
            let names = Vec::from_iter(
                of_pods
                    .chain(in_use)
                    .filter_map(|it| self.revision(id, it))
                    .map(|it| it.name.as_str()),
            );
            unused.retain(|it| !names.contains(&&*it.key.name));
            unused.sort_by_key(Object::revision);
            for old in unused
                .iter()
                .rev()
                .skip(owner.count("/spec/revisionHistoryLimit") as usize)
            {
                self.store.delete(&old.key, DeleteOptions::default());
            }
        }
    }

    fn mirror_revision(&mut self, id: WorkloadId, owner: &Object, index: u32, is_current: bool) {
        let Some(Revision { name, template }) = self.revision(id, index).cloned() else {
            return;
        };
        let key = owner.key.sibling(owner.key.kind.history(), &name);
        let others = self
            .store
            .dependents(key.kind, owner)
            .into_iter()
            .filter(|it| it.key != key);
        let next = others.map(|it| it.revision()).max().unwrap_or(0) + 1;
        let existing = self.store.get(&key).map(Object::revision);
        let number = existing
            .filter(|it| !is_current || *it >= next)
            .unwrap_or(next);
        let field: (_, Value) = if key.kind == Kind::REPLICA_SET {
            (REVISION, number.to_string().into())
        } else {
            ("/revision", number.into())
        };
        if existing.is_none() {
            let mut manifest = json!({"data": {"spec": {"template": *template}}});
            let mut template = Value::clone(&template);
            if key.kind == Kind::REPLICA_SET {
                let mut selector = owner.at("/spec/selector").clone();
                let hash = name.rsplit('-').next();
                selector.set("/matchLabels/pod-template-hash", hash);
                template.set("/metadata/labels/pod-template-hash", hash);
                manifest =
                    json!({"spec": {"replicas": 0, "selector": selector, "template": template}});
            }
            manifest["metadata"] = json!({
                "labels": template.at("/metadata/labels"),
                "ownerReferences": owner.as_owner(),
            });
            manifest.set(field.0, field.1.clone());
            let object = self.store.create(&key, manifest);
            self.link_to(&object, id.index());
        }
        if is_current {
            self.store.set(
                &owner.key,
                (key.kind == Kind::REPLICA_SET).then(|| field.clone()),
            );
            self.store.set(
                &key,
                [field, (CHANGE_CAUSE, owner.at(CHANGE_CAUSE).clone())],
            );
        }
    }

    /// Returns the manifest of a pod that the model has created.
    pub(super) fn pod_from_template(&self, pod: &Pod) -> Option<Value> {
        let owner = pod.owner?;
        let key = self.workload_key(owner.workload)?;
        let revision = self.revision(owner.workload, owner.revision)?;
        if key.kind == Kind::DEPLOYMENT {
            let set = self
                .store
                .get(&key.sibling(Kind::REPLICA_SET, &revision.name))?;
            let mut manifest = set.at("/spec/template").clone();
            manifest.set(OWNERS, set.as_owner());
            return Some(manifest);
        }
        let set = self.store.get(&key)?;
        let name = pod.name.as_str();
        let mut manifest = Value::clone(&revision.template);
        manifest.set(OWNERS, set.as_owner());
        manifest.set(
            "/metadata/labels/controller-revision-hash",
            revision.name.as_str(),
        );
        manifest.set("/metadata/labels/statefulset.kubernetes.io~1pod-name", name);
        manifest.set(
            "/metadata/labels/apps.kubernetes.io~1pod-index",
            owner.ordinal.to_string(),
        );
        manifest.set("/spec/hostname", name);
        manifest.set("/spec/subdomain", set.at("/spec/serviceName").clone());
        let templates = set
            .items("/spec/volumeClaimTemplates")
            .iter()
            .map(|it| it.text("/metadata/name"));
        let claims = templates.clone().map(|it| {
            json!({
                "name": it,
                "persistentVolumeClaim": {"claimName": format!("{it}-{name}")},
            })
        });
        let others = manifest
            .items("/spec/volumes")
            .iter()
            .filter(|volume| templates.clone().all(|it| volume["name"] != it));
        manifest.set("/spec/volumes", non_empty(claims.chain(others.cloned())));
        Some(manifest)
    }

    /// Returns the manifest of a PVC that a StatefulSet has created.
    pub(super) fn claim_from_template(&self, claim: &Key) -> Option<Value> {
        self.store.list(Kind::STATEFUL_SET).find_map(|set| {
            let mut manifest = claim_template(set, claim)?.clone();
            json_patch::merge(
                &mut manifest,
                &json!({"metadata": {"labels": set.at("/spec/selector/matchLabels")}}),
            );
            manifest.set(OWNERS, deletes_claims(set).then(|| set.as_owner()));
            Some(manifest)
        })
    }

    /// Updates the statuses, and after any change the owners of pods and PVCs.
    pub(super) fn mirror_workloads(&mut self, is_changed: bool) {
        for (id, workload) in self.live_workloads() {
            for (index, revision) in (0..).zip(self.revisions.get(&id).cloned().unwrap_or_default())
            {
                let key = Kind::REPLICA_SET
                    .key(workload.spec.template.namespace.as_str(), &revision.name);
                let replicas = workload
                    .replica_sets
                    .iter()
                    .find(|it| it.revision == index)
                    .map_or(0, |it| it.replicas);
                if self.store.get(&key).is_some() {
                    let status = self.replica_counts(&workload, index, |pod| is_at(pod, index));
                    self.store.set(
                        &key,
                        [("/spec/replicas", replicas.into()), ("/status", status)],
                    );
                }
            }
            let Some(object) = self.workload_object(id) else {
                continue;
            };
            let is_set = object.key.kind == Kind::STATEFUL_SET;
            let mut status = self.replica_counts(&workload, workload.revision, |pod| {
                is_set || pod.is_active()
            });
            status.set(
                "/observedGeneration",
                object.at("/metadata/generation").clone(),
            );
            if is_set {
                for (field, index) in [
                    ("/currentRevision", workload.current_revision),
                    ("/updateRevision", workload.revision),
                ] {
                    status.set(field, self.revision(id, index).map(|it| it.name.as_str()));
                }
            } else {
                status.set(
                    "/conditions",
                    self.deployment_conditions(&object, &workload, &status),
                );
            }
            let has_moved = object["status"] != status;
            self.store.set(&object.key, [("/status", status)]);
            if is_set && (is_changed || has_moved) {
                self.adopt_pods(id, &object);
                self.mirror_ownership(&object, id);
            }
        }
    }

    /// The PVCs of a replica get their owner only while its pod exists.
    fn mirror_ownership(&mut self, set: &Object, id: WorkloadId) {
        let pods = self.world.workload(id).into_iter().flat_map(|it| &it.pods);
        let owner = set.as_owner();
        let claim_owner = Value::from(deletes_claims(set).then(|| owner.clone()));
        for pod in Vec::from_iter(pods.filter_map(|it| self.pod_object(*it))) {
            if *pod.at(OWNERS) != owner {
                self.store.set(&pod.key, [(OWNERS, owner.clone())]);
            }
            for template in set.items("/spec/volumeClaimTemplates") {
                let name = format!("{}-{}", template.text("/metadata/name"), pod.key.name);
                let key = set.key.sibling(Kind::CLAIM, &name);
                let needs_update = |claim: &Object| {
                    let owners = claim.at(OWNERS);
                    *owners != claim_owner && (owners.is_null() || claim.is_owned_by(set))
                };
                if self.store.get(&key).is_some_and(needs_update) {
                    self.store.set(&key, [(OWNERS, claim_owner.clone())]);
                }
            }
        }
    }

    fn replica_counts(
        &self,
        workload: &Workload,
        revision: u32,
        is_counted: impl Fn(&Pod) -> bool,
    ) -> Value {
        let pods = workload
            .pods
            .iter()
            .filter_map(|&id| self.world.pod(id))
            .filter(|pod| is_counted(pod));
        let ready = pods.clone().filter(|pod| pod.ready).count();
        let updated = pods.clone().filter(|pod| is_at(pod, revision)).count();
        json!({
            "replicas": pods.count(),
            "readyReplicas": ready,
            "availableReplicas": ready,
            "updatedReplicas": updated,
        })
    }

    /// Source: Kubernetes v1.34 `pkg/controller/deployment/progress.go`.
    fn deployment_conditions(
        &mut self,
        object: &Object,
        workload: &Workload,
        status: &Value,
    ) -> Value {
        let old = object.condition("Progressing");
        let desired = object.count("/spec/replicas");
        let [total, updated, available] =
            ["/replicas", "/updatedReplicas", "/availableReplicas"].map(|it| status.count(it));
        let has_moved = status
            .fields("")
            .any(|(name, value)| object["status"][name] != *value);
        let since = if has_moved {
            self.now()
        } else {
            object.time("/status/conditions/1/lastUpdateTime")
        };
        let was_complete = old["reason"] == "NewReplicaSetAvailable"
            && total == updated
            && status["observedGeneration"] == *object.at("/status/observedGeneration");
        let deadline = object
            .count("/spec/progressDeadlineSeconds")
            .min(u32::MAX.into());
        let (is_progressing, reason) =
            if was_complete || [total, updated, available] == [desired; 3] {
                (true, "NewReplicaSetAvailable")
            } else if self.is_due(since + Millis::secs(deadline)) {
                (false, "ProgressDeadlineExceeded")
            } else {
                (true, "ReplicaSetUpdated")
            };
        let slack = match workload.spec.kind {
            WorkloadKind::RollingUpdate {
                max_unavailable, ..
            } => max_unavailable.into(),
            _ => 0,
        };
        let is_available = available + slack >= desired;
        let text = |holds| {
            if holds { "True" } else { "False" }
        };
        let availability = if is_available {
            "Available"
        } else {
            "Unavailable"
        };
        json!([
            {
                "type": "Available",
                "status": text(is_available),
                "reason": format!("MinimumReplicas{availability}"),
            },
            {
                "type": "Progressing",
                "status": text(is_progressing),
                "reason": reason,
                "lastUpdateTime": timestamp(since),
            },
        ])
    }
}

fn deletes_claims(set: &Object) -> bool {
    set.text("/spec/persistentVolumeClaimRetentionPolicy/whenDeleted") == "Delete"
}

/// Returns the template of a PVC that is named `<template>-<statefulset>-<ordinal>`.
fn claim_template<'s>(set: &'s Object, claim: &Key) -> Option<&'s Value> {
    let (prefix, _) = claim.name.rsplit_once('-').filter(|(_, ordinal)| {
        ordinal.parse::<u32>().is_ok() && set.key.namespace == claim.namespace
    })?;
    let name = prefix.strip_suffix(&*set.key.name)?.strip_suffix('-')?;
    set.items("/spec/volumeClaimTemplates")
        .iter()
        .find(|it| it.text("/metadata/name") == name)
}

/// Returns whether a pod counts as a replica of this revision.
fn is_at(pod: &Pod, revision: u32) -> bool {
    pod.is_active() && pod.owner.is_some_and(|owner| owner.revision == revision)
}
