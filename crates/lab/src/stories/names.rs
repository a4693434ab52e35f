//! Maps between the names in a story and the names in the cluster that it shares with other
//! stories.

use super::script::Script;
use crate::api::{Json, Key, Kind};
use crate::cache::Object;
use std::collections::BTreeMap;
use std::fmt::Display;
use tsunagu_model::cluster::What;
use tsunagu_model::place::Name;

/// The label that identifies a pod's workload.
pub(super) const WORKLOAD: &str = "app";

pub(super) struct Names {
    /// The prefix of the names of namespaces and all other cluster-scoped objects.
    prefix: String,
    /// The cluster names of all nodes that the story ever has, in story order.
    pub(super) nodes: Vec<String>,
    /// The PVs that the model provisions but the cluster has not provisioned yet, each with the key
    /// of its PVC.
    foreseen: Vec<(Key, String)>,
    /// The story names of the objects whose names the cluster generated.
    generated: BTreeMap<Key, String>,
    /// The PVs by unique volume name, which an unreachable node still lists after the PV is gone.
    disks: BTreeMap<String, Key>,
    /// The number of pods that each Deployment has created.
    made: BTreeMap<Key, usize>,
}

impl Names {
    pub(super) fn new(number: usize, script: &Script) -> Names {
        let (prefix, timeline) = (format!("s{number}-"), &script.timelines[0]);
        let world = timeline.now();
        let events = timeline.past().iter().flat_map(|step| step.outcome.iter().flatten());
        let foreseen = events.filter(|event| event.what == What::Provisioned).filter_map(|event| {
            let (claim, volume) =
                (&world.claim(event.about.claim?)?.spec, &world.volume(event.about.volume?)?.spec);
            Some((
                Kind::Claim.within(&format!("{prefix}{}", claim.namespace), claim.name.as_str()),
                volume.name.to_string(),
            ))
        });
        Names {
            nodes: world.nodes().map(|(_, node)| format!("{prefix}{}", node.spec.name)).collect(),
            foreseen: foreseen.collect(),
            generated: BTreeMap::new(),
            disks: BTreeMap::new(),
            made: BTreeMap::new(),
            prefix,
        }
    }

    pub(super) fn real(&self, name: impl Display) -> String {
        format!("{}{name}", self.prefix)
    }

    /// Removes this story's prefix. Returns `None` if the name belongs to another story.
    pub(super) fn own<'n>(&self, real: &'n str) -> Option<&'n str> {
        real.strip_prefix(&self.prefix)
    }

    pub(super) fn global(&self, kind: Kind, name: &Name) -> Key {
        self.generated_as(kind, name).unwrap_or_else(|| kind.named(&self.real(name)))
    }

    pub(super) fn local(&self, kind: Kind, namespace: &Name, name: &Name) -> Key {
        self.generated_as(kind, name).unwrap_or_else(|| kind.within(&self.real(namespace), name.as_str()))
    }

    fn generated_as(&self, kind: Kind, name: &Name) -> Option<Key> {
        self.generated
            .iter()
            .find(|(key, ours)| key.kind == kind && *ours == name.as_str())
            .map(|(key, _)| key.clone())
    }

    /// Returns the name of an object in the story.
    pub(super) fn of<'n>(&'n self, key: &'n Key) -> &'n str {
        let written = || self.own(&key.name).filter(|_| key.namespace.is_empty());
        self.generated.get(key).map(String::as_str).or_else(written).unwrap_or(&key.name)
    }

    pub(super) fn of_disk<'n>(&'n self, unique: &'n str) -> &'n str {
        self.disks.get(unique).map_or(unique, |key| self.of(key))
    }

    /// Assigns a story name to a Deployment's pod or a provisioned PV when it is first observed.
    pub(super) fn meet(&mut self, object: &Object) {
        let key = &object.key;
        let replica = object.label(WORKLOAD).filter(|_| object.label("pod-template-hash").is_some());
        if key.kind == Kind::Volume {
            self.disks.insert(object.unique_name(), key.clone());
        }
        if self.generated.contains_key(key) {
            return;
        }
        if let Some(workload) = replica {
            let made = self.made.entry(Kind::Deployment.within(&key.namespace, workload)).or_default();
            *made += 1;
            self.generated.insert(key.clone(), format!("{workload}-{made}"));
        } else if key.kind == Kind::Volume && self.own(&key.name).is_none() {
            let claim = &object.spec["claimRef"];
            let claim = Kind::Claim.within(claim["namespace"].text(), claim["name"].text());
            let at = self.foreseen.iter().position(|(whose, _)| *whose == claim);
            let name = at.map_or_else(|| format!("pv-of-{}", claim.name), |at| self.foreseen.remove(at).1);
            self.generated.insert(key.clone(), name);
        }
    }
}
