//! Imports the cluster of a lesson's figure. That cluster exists only in the model, so its objects
//! have no manifests.
//!
//! The store gets an object for each of the model's, and the playground's controllers take the pods
//! of the workloads over from the model's own.

use super::{Cluster, mirror};
use crate::controllers::{deployments, stateful_sets};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, WorkloadExt, meta};
use crate::placement::Placement;
use crate::store::{Key, Kind, Object, validate};
use serde_json::{Value, json};
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{Command, Event, PodSpec, VolumeId, Workload, WorkloadKind, World};
use tsunagu_printer::Printer;
use tsunagu_printer::yaml::{claim_spec, pod_spec, remove_nulls};

/// An object that the figure's user has, or would have, written a manifest for.
struct Authored {
    key: Key,
    spec: Value,
    exists: bool,
}

impl Cluster {
    /// Imports a figure's cluster. Returns the cluster, and manifests for its PVCs, workloads and
    /// bare pods. `file` is the name and the text of a file to put on the first PV.
    pub(crate) fn import(
        world: World,
        history: Vec<Event>,
        file: Option<(&str, String)>,
        lang: Lang,
    ) -> (Cluster, Vec<Value>) {
        let mut cluster = Cluster::with_world(world.clone(), Placement::of(&world), lang);
        for class in Printer::new(&world, &[]).manifests(Kind::CLASS.name(), |_| true) {
            let key = Kind::CLASS.key("", class.name());
            cluster.platform_classes.withdraw(&key);
            cluster.add(&key, class);
        }
        let authored = authored_objects(&world).into_iter();
        let manifests = authored.map(|object| apply(&mut cluster, object)).collect();

        cluster.model.replay(history);
        for (id, workload) in world.workloads().filter(|(_, workload)| !workload.removed) {
            import_revisions(&mut cluster, workload).expect("a figure's workload is simulated");
            cluster.model.notify(&Command::DeleteWorkload {
                workload: id,
                orphan: true,
            });
        }
        cluster.store.now = world.now();
        // The controllers must find the pods with their statuses.
        mirror::after_user(&mut cluster);
        cluster.settle();

        if let Some((name, text)) = file {
            let first = VolumeId::from_index(0);
            cluster.runtime.install(&world, first, name, &text);
        }
        (cluster, manifests)
    }
}

fn authored_objects(world: &World) -> Vec<Authored> {
    let mut objects: Vec<Authored> = Vec::new();
    // A deleted PVC is included, so that the reader can create it again.
    for (_, claim) in world.claims() {
        let key = Kind::CLAIM.key(claim.spec.namespace.as_str(), claim.spec.name.as_str());
        objects.retain(|earlier| earlier.key != key);
        objects.push(Authored {
            key,
            spec: claim_spec(&claim.spec),
            exists: !claim.removed,
        });
    }
    for (_, pod) in world.pods() {
        if !pod.removed && pod.owner.is_none() {
            objects.push(Authored {
                key: Kind::POD.key(pod.spec.namespace.as_str(), pod.name.as_str()),
                spec: mounted_spec(&pod.spec, None),
                exists: true,
            });
        }
    }
    for (_, workload) in world.workloads() {
        if !workload.removed {
            objects.push(Authored {
                key: workload_key(workload),
                spec: workload_spec(workload, workload.revision),
                exists: true,
            });
        }
    }
    objects
}

/// Stores an object, if it exists, as `kubectl apply` would have. Returns its manifest.
fn apply(cluster: &mut Cluster, Authored { key, spec, exists }: Authored) -> Value {
    let mut manifest = json!({
        "apiVersion": key.kind.info().api_version,
        "kind": key.kind.name(),
        "metadata": {"name": &*key.name, "namespace": &*key.namespace},
        "spec": spec,
    });
    remove_nulls(&mut manifest);
    if exists {
        let mut applied = manifest.clone();
        applied.set(meta::LAST_APPLIED, manifest.to_string());
        cluster.add(&key, applied);
    }
    manifest
}

/// Replays the pod templates of a workload, the current one last, and gives each its pods.
fn import_revisions(cluster: &mut Cluster, workload: &Workload) -> Option<()> {
    let current = workload.revision;
    let old = workload.old_templates.iter().map(|(revision, _)| *revision);
    let earlier = (0..=old.fold(current, u32::max)).filter(|revision| *revision != current);
    for revision in earlier.chain([current]) {
        let object = roll_to(cluster, workload, revision)?;
        let mut sets = workload.replica_sets.iter();
        let size = sets
            .find(|set| set.revision == revision)
            .map_or(0, |set| set.replicas);
        let history = cluster.with_api(|api, _| match object.key.kind {
            Kind::DEPLOYMENT => deployments::create_replica_set(api, &object, size.into()),
            _ => stateful_sets::update_revision(api, &object),
        })?;

        for id in &workload.pods {
            let pod = cluster.model.pod(*id)?;
            if let Some(replica) = pod.owner.filter(|replica| replica.revision == revision) {
                let key = object.key.sibling(Kind::POD, pod.name.as_str());
                cluster.add(&key, replica_manifest(&object, &history, replica.ordinal));
            }
        }
    }
    Some(())
}

/// Gives the object of a workload the spec of a revision, and returns its new version.
fn roll_to(cluster: &mut Cluster, workload: &Workload, revision: u32) -> Option<Object> {
    let key = workload_key(workload);
    let mut manifest = Value::clone(cluster.store.get(&key)?);
    manifest.set(meta::SPEC, workload_spec(workload, revision));
    validate::normalize(&key, &mut manifest);
    cluster.store.update(&key, manifest);
    cluster.store.get(&key).cloned()
}

/// Returns a pod as its controller creates it. `history` is its ReplicaSet or ControllerRevision.
fn replica_manifest(workload: &Object, history: &Object, ordinal: u32) -> Value {
    let (mut manifest, owner) = if workload.key.kind == Kind::DEPLOYMENT {
        (history.template().clone(), history)
    } else {
        (
            stateful_sets::replica(workload, history, ordinal.into()),
            workload,
        )
    };
    manifest.set(meta::OWNER_REFERENCES, owner.as_owner());
    manifest
}

fn workload_key(workload: &Workload) -> Key {
    let kind = match workload.spec.kind {
        WorkloadKind::StatefulSet => Kind::STATEFUL_SET,
        _ => Kind::DEPLOYMENT,
    };
    kind.key(
        workload.template.namespace.as_str(),
        workload.name().as_str(),
    )
}

/// Returns the spec of a pod that mounts each volume at its name, and does nothing else.
fn mounted_spec(pod: &PodSpec, workload: Option<&Workload>) -> Value {
    let templates = workload
        .iter()
        .flat_map(|workload| &workload.spec.claim_templates);
    let names = pod
        .claims
        .iter()
        .chain(templates.map(|template| &template.name));
    let mounts = names.map(|name| json!({"name": name.as_str(), "mountPath": format!("/{name}")}));
    let mut spec = pod_spec(pod);
    spec.set("/containers/0/volumeMounts", non_empty(mounts));
    spec.set("/containers/0/command", json!(["sleep", "infinity"]));
    spec
}

/// Returns the spec of a workload at a revision, which the tag of its image stands for.
fn workload_spec(workload: &Workload, revision: u32) -> Value {
    let labels = json!({"app": workload.name().as_str()});
    let mut pod = mounted_spec(workload.template_of(revision), Some(workload));
    let image = format!("registry.example/main:{}", revision + 1);
    pod.set("/containers/0/image", image);
    let mut spec = json!({
        "replicas": workload.spec.replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    });
    match workload.spec.kind {
        WorkloadKind::Recreate => spec.set("/strategy/type", "Recreate"),
        WorkloadKind::RollingUpdate {
            max_surge,
            max_unavailable,
        } => {
            spec.set("/strategy/rollingUpdate/maxSurge", max_surge);
            spec.set("/strategy/rollingUpdate/maxUnavailable", max_unavailable);
        }
        WorkloadKind::StatefulSet => {
            let templates = workload.spec.claim_templates.iter();
            spec["volumeClaimTemplates"] = templates
                .map(|claim| json!({"metadata": {"name": claim.name.as_str()}, "spec": claim_spec(claim)}))
                .collect();
        }
    }
    spec
}
