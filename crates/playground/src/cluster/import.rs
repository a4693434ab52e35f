//! Takes over the cluster of a lesson, whose objects have no manifests.

use super::{Cluster, validate};
use crate::json::JsonExt;
use crate::kind::Kind;
use serde_json::{Value, json};
use tsunagu_model::cluster::{Event, Workload, WorkloadKind, World};
use tsunagu_printer::yaml::{claim_spec, pod_spec, remove_nulls};

impl Cluster {
    /// Returns the cluster, and manifests for its PVCs, workloads and bare pods.
    pub(crate) fn import(world: World, history: Vec<Event>) -> (Cluster, Vec<Value>) {
        let mut cluster = Cluster::with_world(world.clone());
        let mut objects = Vec::new();
        // A deleted PVC is included, so that the reader can create it again.
        for (_, claim) in world.claims() {
            let key = Kind::PersistentVolumeClaim.key(&claim.spec.namespace, &claim.spec.name);
            objects.retain(|(earlier, _)| *earlier != key);
            objects.push((key, json!({"spec": claim_spec(&claim.spec)})));
        }
        for (_, pod) in world
            .pods()
            .filter(|(_, it)| !it.removed && it.owner.is_none())
        {
            let key = Kind::Pod.key(&pod.spec.namespace, &pod.name);
            objects.push((key, json!({"spec": pod_spec(&pod.spec)})));
        }
        for (id, workload) in world.workloads() {
            let Some(key) = cluster.workload_key(id) else {
                continue;
            };
            let old = workload.old_templates.iter().map(|(revision, _)| *revision);
            for revision in (0..=old.max().unwrap_or(0)).chain([workload.revision]) {
                cluster.record_revision(&key, &workload_manifest(workload, revision));
            }
            objects.push((key, workload_manifest(workload, workload.revision)));
        }
        for (key, manifest) in &mut objects {
            remove_nulls(manifest);
            validate::set_identity(key, manifest);
            let stored = cluster.stored_mut(key);
            (stored.manifest, stored.last_applied) = (manifest.clone(), manifest.clone());
            validate::set_defaults(key.kind, &mut stored.manifest);
        }
        cluster.record(history);
        // The history may start after a pod was created.
        for (_, pod) in world.pods().filter(|(_, it)| !it.removed) {
            if let Some(manifest) = pod
                .owner
                .and_then(|it| cluster.pod_from_template(&pod.name, it))
            {
                cluster
                    .stored_mut(&Kind::Pod.key(&pod.spec.namespace, &pod.name))
                    .manifest = manifest;
            }
        }
        (cluster, objects.into_iter().map(|(_, it)| it).collect())
    }
}

fn workload_manifest(workload: &Workload, revision: u32) -> Value {
    let labels = json!({"app": workload.name().as_str()});
    let mut pod = pod_spec(workload.template_of(revision));
    pod.set(
        "/containers/0/image",
        format!("registry.example/main:{}", revision + 1),
    );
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
                .map(|it| json!({"metadata": {"name": it.name.as_str()}, "spec": claim_spec(it)}))
                .collect();
        }
    }
    remove_nulls(&mut spec);
    json!({"spec": spec})
}
