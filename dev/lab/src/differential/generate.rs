//! Generates random nodes and manifests from a seed.

use crate::api::Kind;
use fastrand::Rng;
use serde_json::{Value, json};
use tsunagu_model::cluster::{HOSTNAME, ZONE};

pub(super) const RACK: &str = "example.com/rack";
pub(super) const GPU: &str = "example.com/gpu";
pub(super) const DEDICATED: &str = "example.com/dedicated";
pub(super) const HIGH_PRIORITY: &str = "high";

/// The seeded source of every random choice.
pub(super) struct Random(pub(super) Rng);

impl Random {
    /// Returns `true` with a probability of `chance` percent.
    pub(super) fn percent(&mut self, chance: u32) -> bool {
        self.0.u32(..100) < chance
    }

    pub(super) fn pick<T: Clone, const N: usize>(&mut self, options: [T; N]) -> T {
        options[self.0.usize(..N)].clone()
    }

    /// Picks an option with a probability proportional to its weight.
    pub(super) fn pick_weighted<T: Clone>(&mut self, options: &[(T, usize)]) -> T {
        let expanded: Vec<&T> = options
            .iter()
            .flat_map(|(option, weight)| std::iter::repeat_n(option, *weight))
            .collect();
        expanded[self.0.usize(..expanded.len())].clone()
    }

    /// Picks an option, if there is any. Draws exactly one number, so that later choices do not
    /// depend on how many options there were.
    pub(super) fn choose<T>(&mut self, options: impl Iterator<Item = T>) -> Option<T> {
        self.0.fork().choice(options.collect::<Vec<_>>())
    }
}

#[derive(Debug, Default, PartialEq)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) zone: &'static str,
    pub(super) rack: Option<&'static str>,
    /// The number of CPU cores, which is also the memory in GiB.
    pub(super) size: u32,
    pub(super) gpus: u32,
    pub(super) dedicated: bool,
}

/// The kind, name and body of an object.
pub(super) type Manifest = (Kind, String, Value);

/// Generates the nodes. Their names include the seed, because controllers remember the nodes of
/// earlier seeds. The first node always has GPUs and is never dedicated.
pub(super) fn nodes(random: &mut Random, seed: u32) -> Vec<Node> {
    let zones = [
        "zone-1",
        "zone-1",
        "zone-2",
        random.pick(["zone-2", "zone-2", "zone-3"]),
    ];
    let count = random.pick([3, 3, 4]);
    let node = |(suffix, zone)| Node {
        name: format!("node-{seed}{suffix}"),
        zone,
        rack: {
            let rack = random.pick(["rack-1", "rack-2", "rack-3"]);
            random.percent(90).then_some(rack)
        },
        size: random.pick([4, 4, 8]),
        gpus: if suffix == 'a' {
            2
        } else {
            random.pick([0, 1, 2])
        },
        dedicated: suffix != 'a' && random.percent(10),
    };
    ('a'..).zip(zones).take(count).map(node).collect()
}

/// Returns the nodes to add when a fix requires a new node. There is one per zone, each in a new
/// rack, because the pod's constraints may require a particular zone or rack.
pub(super) fn spare_nodes(suffix: &str) -> [Node; 4] {
    [
        ("zone-1", "rack-4"),
        ("zone-2", "rack-5"),
        ("zone-3", "rack-6"),
        ("zone-4", "rack-7"),
    ]
    .map(|(zone, rack)| Node {
        name: format!("spare-{zone}-{suffix}"),
        zone,
        rack: Some(rack),
        size: 16,
        gpus: 2,
        dedicated: false,
    })
}

pub(super) fn storage_classes() -> [Manifest; 6] {
    [
        ("disk", "disk", "WaitForFirstConsumer", "Delete"),
        ("disk-keep", "disk", "WaitForFirstConsumer", "Retain"),
        ("disk-now", "disk", "Immediate", "Delete"),
        ("disk-few", "few", "WaitForFirstConsumer", "Delete"),
        ("local", "local", "WaitForFirstConsumer", "Delete"),
        ("share", "share", "Immediate", "Delete"),
    ]
    .map(|(name, driver, mode, policy)| {
        let provisioner = format!("{driver}.csi.example");
        let body =
            json!({"provisioner": provisioner, "volumeBindingMode": mode, "reclaimPolicy": policy});
        (Kind::StorageClass, name.into(), body)
    })
}

/// Generates one to three workloads and their PDBs. The first workload always has storage.
pub(super) fn workloads(random: &mut Random) -> Vec<Manifest> {
    use Kind::{DaemonSet, Deployment, Job, Pod, StatefulSet};
    let mut manifests = Vec::new();
    let mut previous = None;
    let count = random.pick([1, 2, 2, 3]);
    for name in ["db", "web", "worker"].into_iter().take(count) {
        let kind = match previous {
            None => random.pick_weighted(&[(StatefulSet, 3), (Deployment, 2)]),
            Some(_) => random.pick_weighted(&[
                (Deployment, 3),
                (StatefulSet, 1),
                (DaemonSet, 1),
                (Job, 1),
                (Pod, 1),
            ]),
        };
        let has_claim = previous.is_none() || (kind != DaemonSet && random.percent(35));
        let claim = has_claim.then(|| random_claim(random));
        let is_single_node_claim = claim
            .as_ref()
            .is_some_and(|claim| claim["spec"]["storageClassName"] != "share");
        let replicas = if is_single_node_claim && kind != StatefulSet {
            1
        } else {
            random.pick([1, 2, 2, 3])
        };
        let mut pod = pod_spec(random);
        if kind != DaemonSet {
            add_constraints(random, &mut pod, name, previous);
        }

        let workload = Workload {
            kind,
            name,
            replicas,
            pod,
            claim,
        };
        manifests.extend(workload.manifests(random));
        if matches!(kind, Deployment | StatefulSet) && random.percent(25) {
            manifests.push(disruption_budget(random, name));
        }
        previous = Some(name);
    }
    manifests
}

pub(super) fn claim(class: Option<&str>, mode: &str) -> Value {
    json!({"spec": {
        "storageClassName": class,
        "accessModes": [mode],
        "resources": {"requests": {"storage": "1Gi"}},
    }})
}

fn random_claim(random: &mut Random) -> Value {
    let class = random.pick_weighted(&[
        ("disk", 4),
        ("disk-keep", 2),
        ("disk-now", 1),
        ("disk-few", 1),
        ("local", 1),
        ("share", 1),
    ]);
    let mode = if class == "share" {
        "ReadWriteMany"
    } else if random.percent(15) {
        "ReadWriteOncePod"
    } else {
        "ReadWriteOnce"
    };
    claim(Some(class), mode)
}

pub(super) fn minimal_pod() -> Value {
    let requests = json!({"cpu": "100m", "memory": "64Mi"});
    json!({"containers": [{"name": "app", "image": "app:1", "resources": {"requests": requests}}]})
}

pub(super) fn mount_claim(pod: &mut Value, claim: &str) {
    push(
        &mut pod["volumes"],
        json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}}),
    );
    mount(pod, "data");
}

pub(super) fn mount(pod: &mut Value, volume: &str) {
    push(
        &mut pod["containers"][0]["volumeMounts"],
        json!({"name": volume, "mountPath": format!("/{volume}")}),
    );
}

/// Appends to an array, which is created if it is absent.
pub(super) fn push(array: &mut Value, item: Value) {
    match array.as_array_mut() {
        Some(items) => items.push(item),
        None => *array = json!([item]),
    }
}

fn selector(app: &str) -> Value {
    json!({"matchLabels": {"app": app}})
}

fn pod_spec(random: &mut Random) -> Value {
    let mut pod = minimal_pod();
    pod["containers"][0]["resources"] = match random.0.u32(..12) {
        0..3 => json!({}),
        3..5 => json!({"requests": {"cpu": random.pick(["1500m", "2", "3"]), "memory": "256Mi"}}),
        5 => json!({"requests": {"cpu": "100m", "memory": random.pick(["1500Mi", "3Gi"])}}),
        6 => json!({"limits": {GPU: "1"}}),
        7 => json!({"limits": {"cpu": "1", "memory": "2Gi"}}),
        _ => json!({"requests": {"cpu": "250m", "memory": "256Mi"}}),
    };
    if random.percent(7) {
        push(
            &mut pod["volumes"],
            json!({"name": "scratch", "emptyDir": {}}),
        );
        mount(&mut pod, "scratch");
    }
    if random.percent(20) {
        pod["tolerations"] = json!([{"key": DEDICATED, "operator": "Exists"}]);
    }
    if random.percent(6) {
        pod["priorityClassName"] = HIGH_PRIORITY.into();
    }
    pod
}

/// Adds scheduling constraints, which may refer to the pods of `neighbor`.
fn add_constraints(random: &mut Random, pod: &mut Value, name: &str, neighbor: Option<&str>) {
    const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
    const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
    const KEYS: [&str; 5] = [HOSTNAME, HOSTNAME, HOSTNAME, ZONE, RACK];
    let key = random.pick(KEYS);
    let term = |app| json!({"labelSelector": selector(app), "topologyKey": key});
    pod["affinity"] = match (random.0.u32(..16), neighbor) {
        (0..3, _) => json!({"podAntiAffinity": {REQUIRED: [term(name)]}}),
        (3, _) => {
            let weighted_term = json!({"weight": 100, "podAffinityTerm": term(name)});
            json!({"podAntiAffinity": {PREFERRED: [weighted_term]}})
        }
        (4, _) => json!({"podAffinity": {REQUIRED: [term(neighbor.unwrap_or(name))]}}),
        (5, Some(other)) => json!({"podAffinity": {REQUIRED: [term(other)]}}),
        (6, Some(other)) => json!({"podAntiAffinity": {REQUIRED: [term(other)]}}),
        (7, _) => {
            let operator = random.pick(["In", "NotIn"]);
            let zone = json!({"key": ZONE, "operator": operator, "values": ["zone-1"]});
            let terms = json!([{"matchExpressions": [zone]}]);
            json!({"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": terms}}})
        }
        _ => Value::Null,
    };
    if random.percent(20) {
        let topology_key = random.pick(KEYS);
        let max_skew = random.pick([1, 1, 1, 2]);
        let when_unsatisfiable = if random.percent(80) {
            "DoNotSchedule"
        } else {
            "ScheduleAnyway"
        };
        pod["topologySpreadConstraints"] = json!([{
            "labelSelector": selector(name),
            "topologyKey": topology_key,
            "maxSkew": max_skew,
            "whenUnsatisfiable": when_unsatisfiable,
            "nodeTaintsPolicy": random.percent(20).then_some("Honor"),
        }]);
    }
}

fn disruption_budget(random: &mut Random, name: &str) -> Manifest {
    let mut spec = random.pick([
        json!({"minAvailable": 1}),
        json!({"minAvailable": 2}),
        json!({"minAvailable": "50%"}),
        json!({"maxUnavailable": 0}),
        json!({"maxUnavailable": 1}),
        json!({"maxUnavailable": "25%"}),
    ]);
    spec["selector"] = selector(name);
    spec["unhealthyPodEvictionPolicy"] = random.percent(20).then_some("AlwaysAllow").into();
    (Kind::DisruptionBudget, name.into(), json!({"spec": spec}))
}

/// A controller, or a bare pod.
pub(super) struct Workload<'a> {
    pub(super) kind: Kind,
    pub(super) name: &'a str,
    pub(super) replicas: u32,
    pub(super) pod: Value,
    /// A `volumeClaimTemplate` for a StatefulSet, otherwise a PVC that all pods share.
    pub(super) claim: Option<Value>,
}

impl Workload<'_> {
    /// Builds the manifests, choosing the controller's policies at random.
    pub(super) fn manifests(self, random: &mut Random) -> Vec<Manifest> {
        let Workload {
            kind,
            name,
            replicas,
            mut pod,
            claim,
        } = self;
        let mut manifests = Vec::new();
        let mut spec = controller_spec(random, kind, name, replicas);
        match claim {
            Some(mut claim) if kind == Kind::StatefulSet => {
                claim["metadata"]["name"] = "data".into();
                spec["volumeClaimTemplates"] = json!([claim]);
                mount(&mut pod, "data");
            }
            Some(claim) => {
                mount_claim(&mut pod, &format!("{name}-data"));
                manifests.push((Kind::Claim, format!("{name}-data"), claim));
            }
            None => {}
        }
        if kind == Kind::Job {
            pod["restartPolicy"] = "Never".into();
        }
        spec["template"] = json!({"metadata": {"labels": {"app": name}}, "spec": pod});
        let body = if kind == Kind::Pod {
            spec["template"].take()
        } else {
            json!({"spec": spec})
        };
        manifests.push((kind, name.into(), body));
        manifests
    }
}

fn controller_spec(random: &mut Random, kind: Kind, name: &str, replicas: u32) -> Value {
    match kind {
        Kind::Deployment => json!({
            "selector": selector(name),
            "replicas": replicas,
            "strategy": {"type": random.pick(["RollingUpdate", "RollingUpdate", "Recreate"])},
        }),
        Kind::StatefulSet => json!({
            "selector": selector(name),
            "replicas": replicas,
            "serviceName": name,
            "podManagementPolicy": random.pick(["OrderedReady", "Parallel"]),
            "persistentVolumeClaimRetentionPolicy": {
                "whenScaled": random.pick(["Retain", "Delete"]),
                "whenDeleted": random.pick(["Retain", "Retain", "Delete"]),
            },
        }),
        Kind::Job => json!({"backoffLimit": random.pick([0, 6, 6])}),
        _ => json!({"selector": selector(name)}),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_seed_determines_the_cluster() {
        let generate = |seed| {
            let mut random = Random(Rng::with_seed(seed));
            (nodes(&mut random, 0), workloads(&mut random))
        };
        assert_eq!(generate(1), generate(1));
        assert_ne!(generate(1), generate(2));
    }
}
