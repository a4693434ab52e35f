//! Follows where the data of each pod is. The lab has no files, so a pod's data is wherever its
//! mounts were when it last ran.

use super::state::{State, app, is_ready};
use crate::api::{JsonExt, Kind};
use crate::cache::Object;
use std::collections::{BTreeMap, BTreeSet};

/// A mount of one replica, which keeps its identity when its pod is replaced.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Mount {
    /// The first word of the workload's name, which stays when the workload is renamed.
    application: String,
    /// The ordinal of a StatefulSet's pod.
    ordinal: Option<u32>,
    path: String,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Location {
    Volume { name: String, sub_path: String },
    Node { name: String, path: String },
}

impl Location {
    /// Returns `pv/NAME`, or the path on a node.
    fn label(&self) -> String {
        match self {
            Location::Volume { name, .. } => format!("pv/{name}"),
            Location::Node { path, .. } => path.clone(),
        }
    }

    fn exists_in(&self, state: &State) -> bool {
        match self {
            Location::Volume { name, .. } => state.get(Kind::Volume, name).is_some(),
            Location::Node { name, .. } => state.get(Kind::Node, name).is_some(),
        }
    }
}

/// The locations of each mount's data. The replicas of a Deployment can have several.
#[derive(Clone, Debug, Default)]
pub(super) struct Data(BTreeMap<Mount, BTreeSet<Location>>);

impl Data {
    /// Returns the locations that the selected pods have now.
    fn of(state: &State, is_selected: fn(&Object) -> bool) -> Data {
        let mut data = Data::default();
        for pod in state.all(Kind::Pod).filter(|pod| is_selected(pod)) {
            for (mount, location) in mounts(state, pod) {
                data.0.entry(mount).or_default().insert(location);
            }
        }
        data
    }

    fn has(&self, mount: &Mount, location: &Location) -> bool {
        self.0.get(mount).is_some_and(|it| it.contains(location))
    }

    fn iter(&self) -> impl Iterator<Item = (&Mount, &Location)> {
        (self.0.iter()).flat_map(|(mount, all)| all.iter().map(move |it| (mount, it)))
    }

    /// Lets the running pods write.
    pub(super) fn observe(&mut self, state: &State) {
        for (mount, locations) in Data::of(state, is_ready).0 {
            let known = self.0.entry(mount).or_default();
            if !locations.is_subset(known) {
                *known = locations;
            }
        }
    }

    /// Whether a sentence names a PV that has the data of a pod.
    pub(super) fn is_named_in(&self, sentence: &str) -> bool {
        let mut locations = self.iter().map(|(_, location)| location);
        locations.any(|it| matches!(it, Location::Volume { name, .. } if sentence.contains(name)))
    }

    /// Returns the node that has files in this `hostPath`.
    pub(super) fn node_with(&self, host_path: &str) -> Option<&str> {
        self.iter().find_map(|(_, location)| match location {
            Location::Node { name, path } if path == host_path => Some(name.as_str()),
            _ => None,
        })
    }

    /// Returns the PVs (`pv/NAME`) and the `hostPath`s whose pods have gone on without them since
    /// `before`, and the PVs that have gone to another pod's PVC.
    pub(super) fn missed(&self, before: &State, after: &State) -> Vec<String> {
        let is_active = |pod: &Object| !pod.is_terminating() && !pod.is_finished();
        let (earlier, now) = (Data::of(before, is_active), Data::of(after, is_active));
        let running = Data::of(after, is_ready);
        let mut missed = BTreeSet::new();
        for (mount, location) in now.iter() {
            // A pod that was already waiting for this location has missed nothing until it runs.
            let waits = earlier.has(mount, location) && !running.has(mount, location);
            if waits || self.has(mount, location) {
                continue;
            }
            let own = self.0.get(mount).into_iter().flatten();
            missed.extend(own.filter(|it| !now.has(mount, it) && it.exists_in(before)));
            let is_another_pods = self.iter().any(|(_, it)| it == location);
            if is_another_pods && has_changed_owner(location, before, after) {
                missed.insert(location);
            }
        }
        missed.into_iter().map(Location::label).collect()
    }
}

fn has_changed_owner(location: &Location, before: &State, after: &State) -> bool {
    let Location::Volume { name, .. } = location else {
        return false;
    };
    let [old, new] = [before, after].map(|state| {
        let volume = state.get(Kind::Volume, name);
        volume.map(|it| it.spec["claimRef"]["name"].text())
    });
    old != new
}

/// Returns the mounts of a pod's bound PVCs and, if it is scheduled, of its `hostPath`s.
fn mounts(state: &State, pod: &Object) -> Vec<(Mount, Location)> {
    let ordinal = pod.name().rsplit('-').next().and_then(|it| it.parse().ok());
    let locate = |mount: &serde_json::Value| {
        let volume = (pod.spec["volumes"].items()).find(|it| it["name"] == mount["name"])?;
        let location = match volume["hostPath"]["path"].as_str() {
            Some(path) => Location::Node {
                name: pod.spec["nodeName"].as_str()?.into(),
                path: path.into(),
            },
            None => {
                let claim = volume["persistentVolumeClaim"]["claimName"].as_str()?;
                Location::Volume {
                    name: state.volume_of(claim)?.name().into(),
                    sub_path: mount["subPath"].text().into(),
                }
            }
        };
        let mount = Mount {
            application: app(pod).split('-').next()?.into(),
            ordinal: ordinal.filter(|_| pod.is_owned_by("StatefulSet")),
            path: mount["mountPath"].text().into(),
        };
        Some((mount, location))
    };
    let containers = pod.spec["containers"].items();
    (containers.flat_map(|it| it["volumeMounts"].items()))
        .filter_map(locate)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::state::tests::object;
    use super::*;
    use serde_json::{Value, json};

    /// A pod with one volume, the PVC `data` on the PV `bound`, and the PVs `old` and `new`.
    fn state(volume: &Value, node: &str, bound: &str, is_ready: bool) -> State {
        let container = json!({"volumeMounts": [{"name": "v", "mountPath": "/data"}]});
        let spec = json!({"nodeName": node, "volumes": [volume], "containers": [container]});
        let ready = json!({"type": "Ready", "status": if is_ready { "True" } else { "False" }});
        let claim = json!({"volumeName": bound});
        let others = [
            (Kind::Volume, "old"),
            (Kind::Volume, "new"),
            (Kind::Node, "a"),
        ];
        let objects = [
            object(Kind::Pod, "web", spec, json!({"conditions": [ready]})),
            object(Kind::Claim, "data", claim, json!({"phase": "Bound"})),
        ];
        let others = others.map(|(kind, name)| object(kind, name, json!({}), json!({})));
        State::from_iter(objects.into_iter().chain(others))
    }

    #[test]
    fn a_pod_that_starts_on_a_bound_empty_pvc_misses_its_pv() {
        let claim = json!({"name": "v", "persistentVolumeClaim": {"claimName": "data"}});
        let mut data = Data::default();
        data.observe(&state(&claim, "a", "old", true));
        let waiting = state(&claim, "a", "new", false);
        data.observe(&waiting);
        let missed = |bound, is_ready| data.missed(&waiting, &state(&claim, "a", bound, is_ready));
        assert_eq!(missed("new", true), ["pv/old"]);
        assert!(missed("new", false).is_empty());
        assert!(missed("old", true).is_empty());
    }

    #[test]
    fn a_pod_on_another_node_misses_its_host_path() {
        let files = json!({"name": "v", "hostPath": {"path": "/srv"}});
        let (before, mut data) = (state(&files, "a", "old", true), Data::default());
        data.observe(&before);
        assert_eq!(
            data.missed(&before, &state(&files, "b", "old", true)),
            ["/srv"]
        );
        assert!(data.missed(&before, &before).is_empty());
        assert_eq!(data.node_with("/srv"), Some("a"));
    }
}
