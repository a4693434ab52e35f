//! Returns objects as the API server does: what was written, with the simulated state on top.

use super::{Cluster, Stored, is_terminating, validate};
use crate::error::Result;
use crate::json::JsonExt;
use crate::kind::{Key, Kind};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tsunagu_model::cluster::{DisruptionBudget, Pod, Workload};
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;
use tsunagu_printer::{Printer, age, template_hash};

/// The fields that come from the model for every kind, and that requests cannot set.
pub(super) const READ_ONLY: [&str; 4] = [
    "/status",
    "/metadata/creationTimestamp",
    "/metadata/deletionTimestamp",
    "/metadata/deletionGracePeriodSeconds",
];

/// An existing object.
#[derive(Clone)]
pub(crate) struct Object {
    pub(crate) key: Key,
    pub(crate) manifest: Value,
    /// The computed cells of its row in a table, by header.
    pub(crate) cells: Value,
}

impl Cluster {
    pub(crate) fn get(&self, key: &Key) -> Result<Object> {
        let mut found = self.find(key.kind, Some(&key.name)).into_iter();
        found
            .find(|object| object.key == *key)
            .ok_or_else(|| key.not_found())
    }

    /// Returns the objects of a kind, sorted by namespace and name. Events are sorted by time.
    pub(crate) fn list(&self, kind: Kind) -> Vec<Object> {
        let mut objects = self.find(kind, None);
        if kind != Kind::Event {
            objects.sort_by(|a, b| a.key.cmp(&b.key));
        }
        objects
    }

    /// Returns the STATUS column of each node, pod and PV, by kind, namespace and name.
    #[must_use]
    pub fn statuses(&self) -> BTreeMap<[String; 3], String> {
        let (printer, mut statuses) = (Printer::new(&self.world, &[]), BTreeMap::new());
        for kind in ["Node", "Pod", "PersistentVolume"] {
            for mut row in printer.rows(kind).into_iter().map(BTreeMap::from_iter) {
                let mut cell = |header| row.remove(header).unwrap_or_default();
                statuses.insert(
                    [kind.into(), cell("NAMESPACE"), cell("NAME")],
                    cell("STATUS"),
                );
            }
        }
        statuses
    }

    /// Returns the objects of a kind. With a name, others may be left out.
    fn find(&self, kind: Kind, name: Option<&str>) -> Vec<Object> {
        let revisions = |owner| {
            self.stored_of(owner)
                .flat_map(|(key, stored)| self.revisions(kind, key, stored))
                .collect()
        };
        match kind {
            Kind::ReplicaSet => revisions(Kind::Deployment),
            Kind::ControllerRevision => revisions(Kind::StatefulSet),
            Kind::Deployment
            | Kind::StatefulSet
            | Kind::PodDisruptionBudget
            | Kind::Namespace
            | Kind::Service
            | Kind::ConfigMap
            | Kind::Secret => self
                .stored_of(kind)
                .filter(|(key, _)| name.is_none_or(|name| key.name == name))
                .map(|(key, stored)| {
                    let mut manifest = stored.manifest.clone();
                    manifest.set("/status", self.status(key, stored));
                    self.object(key.clone(), manifest, stored.created_at)
                })
                .collect(),
            _ => self.printed(kind, name),
        }
    }

    /// Returns the objects of a kind that the printer knows.
    fn printed(&self, kind: Kind, name: Option<&str>) -> Vec<Object> {
        let history = self.events().take_while(|_| kind == Kind::Event);
        let mut printer = Printer::new(&self.world, &Vec::from_iter(history.cloned()));
        if let Some(name) = name {
            printer.retain_named(name);
        }
        let mut rows = printer.rows(&kind.to_string()).into_iter();
        let complete = |printed: Value| {
            let key = kind.key(
                printed.text("/metadata/namespace"),
                printed.text("/metadata/name"),
            );
            let stored = self.stored(&key);
            let mut manifest = stored.manifest.clone();
            if manifest.is_null() {
                manifest = printed;
            } else {
                for field in kind
                    .info()
                    .simulated
                    .iter()
                    .map(String::as_str)
                    .chain(READ_ONLY)
                {
                    manifest.set(field, printed.at(field).clone());
                }
            }
            self.name_containers(kind, &mut manifest);
            validate::set_defaults(kind, &mut manifest);
            let mut object = self.object(key, manifest, stored.created_at);
            for (header, cell) in rows.next().unwrap_or_default() {
                // The printer can only estimate the age, from events.
                if header != "AGE" {
                    object.cells[header] = cell.into();
                }
            }
            if let count @ 2.. = object.manifest.items("/spec/containers").len() {
                object.cells["READY"] = object
                    .cells
                    .text("/READY")
                    .replace('1', &count.to_string())
                    .into();
            }
            object
        };
        printer
            .manifests(&kind.to_string())
            .into_iter()
            .map(complete)
            .collect()
    }

    /// Replaces the one container that the printer assumes with those of the pod's manifest.
    fn name_containers(&self, kind: Kind, manifest: &mut Value) {
        if let [status] = manifest.items("/status/containerStatuses") {
            let statuses = manifest.items("/spec/containers").iter().map(|container| {
                let mut status = status.clone();
                status.set("/name", container.text("/name"));
                status
            });
            manifest.set("/status/containerStatuses", Value::from_iter(statuses));
        } else if kind == Kind::Event {
            let pod = &manifest["involvedObject"];
            let pod = self.stored(&Kind::Pod.key(pod.text("/namespace"), pod.text("/name")));
            let container = pod.manifest.at("/spec/containers/0");
            let (name, image) = (container.text("/name"), &container["image"]);
            let message = match manifest.text("/reason") {
                "Pulled" => format!("Container image {image} already present on machine"),
                "Created" | "Started" | "Killing" => {
                    manifest.text("/message").replace("main", name)
                }
                _ => return,
            };
            manifest.set("/message", message);
        }
    }

    fn object(&self, key: Key, mut manifest: Value, created_at: Millis) -> Object {
        validate::set_identity(&key, &mut manifest);
        if key.kind != Kind::Event {
            manifest.set("/metadata/creationTimestamp", timestamp(created_at));
        }
        let age = age(self.world.now() - created_at);
        let cells = json!({"NAMESPACE": key.namespace, "NAME": key.name, "AGE": age});
        Object {
            key,
            manifest,
            cells,
        }
    }

    pub(crate) fn workload(&self, key: &Key) -> Option<&Workload> {
        let [namespace, name] = &key.names();
        self.world
            .workload(self.world.workload_named(namespace, name)?)
    }

    fn status(&self, key: &Key, stored: &Stored) -> Option<Value> {
        match key.kind {
            Kind::Deployment => Some(self.replica_counts(self.workload(key)?, Pod::is_active)),
            Kind::StatefulSet => {
                let workload = self.workload(key)?;
                let mut status = self.replica_counts(workload, |_| true);
                let first = workload
                    .pods
                    .first()
                    .and_then(|&id| self.world.pod(id)?.owner);
                let current = first.map_or(workload.revision, |owner| owner.revision);
                status.set("/currentRevision", revision_name(key, current));
                status.set("/updateRevision", revision_name(key, workload.revision));
                Some(status)
            }
            Kind::PodDisruptionBudget => {
                let budget = validate::budget(key, &stored.manifest, &self.world)?;
                let pods = self
                    .world
                    .pods()
                    .filter(|(_, pod)| pod.ready && budget.covers(pod));
                let healthy = pods.count() as u32;
                Some(json!({
                    "currentHealthy": healthy,
                    "desiredHealthy": budget.desired_healthy.unwrap_or(0),
                    "disruptionsAllowed": healthy.saturating_sub(budget.desired_healthy.unwrap_or(healthy)),
                }))
            }
            Kind::Namespace if is_terminating(&stored.manifest) => {
                Some(json!({"phase": "Terminating"}))
            }
            Kind::Namespace => Some(json!({"phase": "Active"})),
            _ => None,
        }
    }

    fn replica_counts(&self, workload: &Workload, is_counted: impl Fn(&Pod) -> bool) -> Value {
        let pods = workload.pods.iter().filter_map(|&id| self.world.pod(id));
        let pods = pods.filter(|pod| is_counted(pod));
        let ready = pods.clone().filter(|pod| pod.ready).count();
        let updated = pods.clone().filter(|pod| is_at(pod, workload.revision));
        json!({
            "replicas": pods.count(),
            "readyReplicas": ready,
            "availableReplicas": ready,
            "updatedReplicas": updated.count(),
        })
    }

    /// Returns the ReplicaSets of a Deployment, or the ControllerRevisions of a StatefulSet.
    fn revisions(&self, kind: Kind, owner: &Key, stored: &Stored) -> Vec<Object> {
        let mut objects = Vec::new();
        for (index, revision) in (0..).zip(&stored.revisions) {
            let mut manifest = json!({"metadata": {
                "labels": revision.template.at("/metadata/labels"),
                "ownerReferences": [{
                    "apiVersion": "apps/v1",
                    "controller": true,
                    "kind": owner.kind.to_string(),
                    "name": owner.name,
                }],
            }});
            if let (Kind::ReplicaSet, Some(workload)) = (kind, self.workload(owner)) {
                let set = workload.replica_sets.iter().find(|it| it.revision == index);
                let number = revision.number.to_string();
                manifest.set(
                    "/metadata/annotations/deployment.kubernetes.io~1revision",
                    number,
                );
                manifest["spec"] = json!({
                    "replicas": set.map_or(0, |set| set.replicas),
                    "selector": stored.manifest.at("/spec/selector"),
                    "template": revision.template,
                });
                manifest["status"] = self.replica_counts(workload, |pod| is_at(pod, index));
            } else {
                manifest.set("/revision", revision.number);
            }
            let key = kind.key(&owner.namespace, revision_name(owner, index));
            objects.push(self.object(key, manifest, revision.created_at));
        }
        objects
    }

    pub(crate) fn budgets(&self) -> Vec<DisruptionBudget> {
        self.stored_of(Kind::PodDisruptionBudget)
            .filter_map(|(key, stored)| validate::budget(key, &stored.manifest, &self.world))
            .collect()
    }
}

/// Returns whether a pod counts as a replica of this revision.
fn is_at(pod: &Pod, revision: u32) -> bool {
    pod.is_active() && pod.owner.is_some_and(|owner| owner.revision == revision)
}

fn revision_name(workload: &Key, revision: u32) -> String {
    format!("{}-{}", workload.name, template_hash(revision))
}
