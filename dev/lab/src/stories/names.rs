//! Maps between the names in a story and the names in the cluster that it shares with other
//! stories.

use super::script::Script;
use crate::api::{JsonExt, Key, Kind};
use crate::cache::Object;
use std::collections::BTreeMap;
use std::fmt::Display;
use tsunagu_model::cluster::EventKind;
use tsunagu_model::names::Name;

/// The label that identifies a pod's workload.
pub(super) const WORKLOAD_LABEL: &str = "app";

/// The name mapping of one story.
pub(super) struct Names {
    /// The prefix of the names of namespaces and all other cluster-scoped objects.
    prefix: String,
    /// The prefixed names of all nodes in the story, including those added later, in order.
    pub(super) nodes: Vec<String>,
    /// The PVs that the model provisions but the cluster has not provisioned yet, each with the key
    /// of its PVC.
    expected_volumes: Vec<(Key, String)>,
    /// The story names of the objects whose names the cluster generated.
    generated: BTreeMap<Key, String>,
    /// The key of each PV by unique volume name. Entries are never removed, because the status of
    /// an unreachable node can still list a volume after its PV is deleted.
    volume_keys: BTreeMap<String, Key>,
    /// The number of pods that each Deployment has created.
    pod_counts: BTreeMap<Key, usize>,
}

impl Names {
    pub(super) fn new(number: usize, script: &Script) -> Names {
        let prefix = format!("s{number}-");
        let timeline = script.typical();
        let world = timeline.now();
        let events = timeline.events();
        let expected_volumes = events
            .filter(|event| event.kind == EventKind::Provisioned)
            .filter_map(|event| {
                let claim = &world.claim(event.refs.claim?)?.spec;
                let volume = &world.volume(event.refs.volume?)?.spec;
                let namespace = format!("{prefix}{}", claim.namespace);
                let claim_key = Kind::Claim.namespaced(&namespace, claim.name.as_str());
                Some((claim_key, volume.name.to_string()))
            });
        Names {
            nodes: world
                .nodes()
                .map(|(_, node)| format!("{prefix}{}", node.spec.name))
                .collect(),
            expected_volumes: expected_volumes.collect(),
            generated: BTreeMap::new(),
            volume_keys: BTreeMap::new(),
            pod_counts: BTreeMap::new(),
            prefix,
        }
    }

    /// Returns the name in the cluster of a cluster-scoped object of the story.
    pub(super) fn cluster_name(&self, name: impl Display) -> String {
        format!("{}{name}", self.prefix)
    }

    /// Removes this story's prefix. Returns `None` if the name belongs to another story.
    pub(super) fn strip_prefix<'n>(&self, cluster_name: &'n str) -> Option<&'n str> {
        cluster_name.strip_prefix(&self.prefix)
    }

    /// Returns the key in the cluster of a cluster-scoped object of the story.
    pub(super) fn global_key(&self, kind: Kind, name: &Name) -> Key {
        self.generated_key(kind, name)
            .unwrap_or_else(|| kind.named(&self.cluster_name(name)))
    }

    pub(super) fn namespaced_key(&self, kind: Kind, namespace: &Name, name: &Name) -> Key {
        self.generated_key(kind, name)
            .unwrap_or_else(|| kind.namespaced(&self.cluster_name(namespace), name.as_str()))
    }

    fn generated_key(&self, kind: Kind, name: &Name) -> Option<Key> {
        self.generated
            .iter()
            .find(|(key, story_name)| key.kind == kind && *story_name == name.as_str())
            .map(|(key, _)| key.clone())
    }

    /// Returns the name of an object in the story.
    pub(super) fn story_name<'n>(&'n self, key: &'n Key) -> &'n str {
        if let Some(name) = self.generated.get(key) {
            name
        } else if key.namespace.is_empty() {
            self.strip_prefix(&key.name).unwrap_or(&key.name)
        } else {
            &key.name
        }
    }

    /// Returns the story name of the PV that a node's status lists as `unique_name`.
    pub(super) fn story_name_of_volume<'n>(&'n self, unique_name: &'n str) -> &'n str {
        self.volume_keys
            .get(unique_name)
            .map_or(unique_name, |key| self.story_name(key))
    }

    /// Assigns a story name to a Deployment's pod or a provisioned PV when it is first observed.
    pub(super) fn register(&mut self, object: &Object) {
        let key = &object.key;
        let deployment = object
            .label(WORKLOAD_LABEL)
            .filter(|_| object.label("pod-template-hash").is_some());
        if key.kind == Kind::Volume {
            self.volume_keys.insert(object.unique_name(), key.clone());
        }
        if self.generated.contains_key(key) {
            return;
        }
        if let Some(workload) = deployment {
            let count = self
                .pod_counts
                .entry(Kind::Deployment.namespaced(&key.namespace, workload))
                .or_default();
            *count += 1;
            self.generated
                .insert(key.clone(), format!("{workload}-{count}"));
        } else if key.kind == Kind::Volume && self.strip_prefix(&key.name).is_none() {
            // A PV without the story's prefix was dynamically provisioned. Give it the name of the
            // PV that the model provisions for the same PVC.
            let claim = &object.spec["claimRef"];
            let claim = Kind::Claim.namespaced(claim["namespace"].text(), claim["name"].text());
            let index = self
                .expected_volumes
                .iter()
                .position(|(owner, _)| *owner == claim);
            let name = match index {
                Some(index) => self.expected_volumes.remove(index).1,
                None => format!("pv-of-{}", claim.name),
            };
            self.generated.insert(key.clone(), name);
        }
    }
}
