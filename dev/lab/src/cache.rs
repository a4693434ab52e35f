//! A cache of API objects that all fake components share, with one watch per kind.

use crate::api::{Api, JsonExt, Key, Kind};
use crate::control_plane::Speed;
use futures::StreamExt;
use kube::api::{DynamicObject, ObjectMeta};
use kube::runtime::watcher::{self, Event};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

const WATCHED: [Kind; 13] = [
    Kind::Namespace,
    Kind::Node,
    Kind::Pod,
    Kind::Claim,
    Kind::Volume,
    Kind::Attachment,
    Kind::StorageClass,
    Kind::CsiDriver,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::Event,
];

/// A cached API object of any kind.
pub(crate) struct Object {
    pub(crate) key: Key,
    pub(crate) uid: String,
    pub(crate) metadata: ObjectMeta,
    pub(crate) spec: Value,
    pub(crate) status: Value,
    /// The remaining fields, for kinds that have no `spec`.
    pub(crate) other_fields: Value,
    /// When the object was first observed. This is more precise than `creationTimestamp`, which has
    /// a resolution of one second.
    pub(crate) first_seen: Instant,
}

impl Object {
    pub(crate) fn name(&self) -> &str {
        &self.key.name
    }

    /// Returns the `persistentVolumeClaim` of each of a pod's volumes. An ephemeral volume is
    /// written as one.
    pub(crate) fn claim_sources(&self) -> impl Iterator<Item = Value> {
        self.spec["volumes"].items().filter_map(|volume| {
            let own = || serde_json::json!({"claimName": format!("{}-{}", self.name(), volume["name"].text())});
            (volume.get("persistentVolumeClaim").cloned()).or_else(|| volume.get("ephemeral").map(|_| own()))
        })
    }

    pub(crate) fn claim_names(&self) -> impl Iterator<Item = String> {
        self.claim_sources()
            .map(|source| source["claimName"].text().into())
    }

    pub(crate) fn is_terminating(&self) -> bool {
        self.metadata.deletion_timestamp.is_some()
    }

    pub(crate) fn annotation(&self, key: &str) -> Option<&str> {
        self.metadata
            .annotations
            .as_ref()?
            .get(key)
            .map(String::as_str)
    }

    pub(crate) fn label(&self, key: &str) -> Option<&str> {
        self.metadata.labels.as_ref()?.get(key).map(String::as_str)
    }

    pub(crate) fn has_finalizer(&self, finalizer: &str) -> bool {
        self.metadata
            .finalizers
            .iter()
            .flatten()
            .any(|name| name == finalizer)
    }

    /// Returns the condition of this type, or null if there is none.
    pub(crate) fn condition(&self, condition_type: &str) -> &Value {
        self.status["conditions"]
            .items()
            .find(|condition| condition["type"] == condition_type)
            .unwrap_or(&Value::Null)
    }

    /// Whether the condition of this type has the status `True`.
    pub(crate) fn has_condition(&self, condition: &str) -> bool {
        self.condition(condition)["status"] == "True"
    }

    /// Whether a pod is in a terminal phase.
    pub(crate) fn is_finished(&self) -> bool {
        matches!(self.status["phase"].text(), "Succeeded" | "Failed")
    }

    /// Whether the object has an owner of this kind.
    pub(crate) fn is_owned_by(&self, kind: &str) -> bool {
        self.metadata
            .owner_references
            .iter()
            .flatten()
            .any(|owner| owner.kind == kind)
    }

    /// Returns the name of this PV in a node's `volumesInUse` and `volumesAttached`.
    pub(crate) fn unique_name(&self) -> String {
        let csi = &self.spec["csi"];
        format!(
            "kubernetes.io/csi/{}^{}",
            csi["driver"].text(),
            csi["volumeHandle"].text()
        )
    }
}

type Objects = BTreeMap<Key, Arc<Object>>;

/// A cache of the watched objects. Unlike a reflector store, it is sorted and holds all kinds.
#[derive(Clone)]
pub(crate) struct Cache {
    objects: watch::Receiver<Objects>,
    speed: Speed,
}

impl Cache {
    /// Starts the watches, which run until the current runtime shuts down.
    pub(crate) fn start(api: &Api, speed: Speed) -> Cache {
        let (sender, objects) = watch::channel(Objects::new());
        for kind in WATCHED {
            tokio::spawn(watch_kind(api.clone(), kind, sender.clone()));
        }
        Cache { objects, speed }
    }

    pub(crate) fn get(&self, key: &Key) -> Option<Arc<Object>> {
        self.objects.borrow().get(key).cloned()
    }

    pub(crate) fn all(&self, kind: Kind) -> impl Iterator<Item = Arc<Object>> + use<> {
        let objects = self.objects.borrow();
        let of_kind = objects
            .range(kind.named("")..)
            .take_while(|(key, _)| key.kind == kind);
        of_kind
            .map(|(_, object)| object.clone())
            .collect::<Vec<_>>()
            .into_iter()
    }

    pub(crate) fn attachments_of<'v>(
        &self,
        volume: &'v str,
    ) -> impl Iterator<Item = Arc<Object>> + use<'v> {
        self.all(Kind::Attachment)
            .filter(move |attachment| attachment.spec["source"]["persistentVolumeName"] == volume)
    }

    /// Waits until the next reconciliation is due: after a short pause if an object changes, and
    /// after at most one second otherwise. Returns whether anything changed.
    pub(crate) async fn tick(&mut self) -> bool {
        sleep(
            self.speed
                .limit(Duration::from_millis(250), Duration::from_millis(100)),
        )
        .await;
        let max_wait = self
            .speed
            .limit(Duration::from_millis(750), Duration::from_millis(200));
        timeout(max_wait, self.objects.changed()).await.is_ok()
    }
}

async fn watch_kind(api: Api, kind: Kind, objects: watch::Sender<Objects>) {
    let config = match kind {
        // The only events that the lab observes are Multi-Attach errors.
        Kind::Event => watcher::Config::default().fields("reason=FailedAttachVolume"),
        _ => watcher::Config::default(),
    };
    let mut events = watcher::watcher(kube::Api::all_with(api.0, &kind.resource()), config).boxed();
    let mut listed = BTreeSet::new();
    while let Some(event) = events.next().await {
        match event {
            Ok(Event::Init) => listed.clear(),
            Ok(Event::InitApply(object)) => {
                listed.insert(kind.key_of(&object));
                objects.send_modify(|all| insert_object(all, kind, object));
            }
            Ok(Event::InitDone) => {
                objects.send_modify(|all| {
                    all.retain(|key, _| key.kind != kind || listed.contains(key))
                });
            }
            Ok(Event::Apply(object)) => objects.send_modify(|all| insert_object(all, kind, object)),
            Ok(Event::Delete(object)) => {
                objects.send_modify(|all| {
                    all.remove(&kind.key_of(&object));
                });
            }
            Err(_) => sleep(Duration::from_secs(1)).await,
        }
    }
}

fn insert_object(all: &mut Objects, kind: Kind, object: DynamicObject) {
    let key = kind.key_of(&object);
    let DynamicObject {
        metadata,
        data: mut rest,
        ..
    } = object;
    let uid = metadata.uid.clone().unwrap_or_default();
    let first_seen = all
        .get(&key)
        .filter(|old| old.uid == uid)
        .map_or_else(Instant::now, |old| old.first_seen);
    let object = Object {
        key: key.clone(),
        uid,
        metadata,
        spec: rest["spec"].take(),
        status: rest["status"].take(),
        other_fields: rest,
        first_seen,
    };
    all.insert(key, Arc::new(object));
}
