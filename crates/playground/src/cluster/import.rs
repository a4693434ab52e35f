//! Takes over the cluster of a figure, whose objects have no manifests.

use super::Cluster;
use crate::controllers::{deployments, stateful_sets};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, WorkloadExt, meta};
use crate::placement::Placement;
use crate::store::{Key, Kind, validate};
use serde_json::{Value, json};
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{Command, Event, PodSpec, VolumeId, Workload, WorkloadKind, World};
use tsunagu_printer::Printer;
use tsunagu_printer::yaml::{claim_spec, pod_spec, remove_nulls};

impl Cluster {
    /// Returns the cluster, and manifests for its PVCs, workloads and bare pods.
    pub(crate) fn import(
        world: World,
        history: Vec<Event>,
        file: Option<(&str, String)>,
        lang: Lang,
    ) -> (Cluster, Vec<Value>) {
        let mut cluster = Cluster::with_world(world.clone(), Placement::of(&world), lang);
        for class in Printer::new(&world, &[]).manifests(Kind::CLASS.name(), |_| true) {
            let key = Kind::CLASS.key("", class.name());
            cluster.withdraw_platform_class(&key.name);
            cluster.add(&key, class);
        }
        let mut objects: Vec<(Key, Value, bool)> = Vec::new();
        // A deleted PVC is included, so that the reader can create it again.
        for (_, claim) in world.claims() {
            let key = Kind::CLAIM.key(claim.spec.namespace.as_str(), claim.spec.name.as_str());
            objects.retain(|(earlier, ..)| *earlier != key);
            objects.push((key, claim_spec(&claim.spec), !claim.removed));
        }
        for (_, pod) in world
            .pods()
            .filter(|(_, it)| !it.removed && it.owner.is_none())
        {
            objects.push((
                Kind::POD.key(pod.spec.namespace.as_str(), pod.name.as_str()),
                mounted_spec(&pod.spec, None),
                true,
            ));
        }
        let workloads = Vec::from_iter(world.workloads().filter(|(_, it)| !it.removed));
        for (_, workload) in &workloads {
            objects.push((
                workload_key(workload),
                workload_spec(workload, workload.revision),
                true,
            ));
        }
        let mut manifests = Vec::new();
        for (key, spec, exists) in objects {
            let metadata = json!({"name": &*key.name, "namespace": &*key.namespace});
            let mut manifest = json!({
                "apiVersion": key.kind.info().api_version,
                "kind": key.kind.name(),
                "metadata": metadata,
                "spec": spec,
            });
            remove_nulls(&mut manifest);
            manifests.push(manifest.clone());
            manifest.set(meta::LAST_APPLIED, manifest.to_string());
            if exists {
                cluster.add(&key, manifest);
            }
        }
        cluster.unmirrored = history;
        for (id, workload) in workloads {
            cluster
                .import_replicas(workload)
                .expect("a figure's workload is simulated");
            cluster.notify(&Command::DeleteWorkload {
                workload: id,
                orphan: true,
            });
        }
        cluster.store.now = world.now();
        // The controllers must find the pods with their statuses.
        cluster.mirror(true);
        cluster.settle();
        if let Some((name, text)) = file {
            cluster
                .runtime
                .install(&world, VolumeId::from_index(0), name, &text);
        }
        (cluster, manifests)
    }

    /// Replays the pod templates of a workload, the current one last, and gives each its pods.
    fn import_replicas(&mut self, workload: &Workload) -> Option<()> {
        let key = workload_key(workload);
        let latest = workload
            .old_templates
            .iter()
            .map(|it| it.0)
            .fold(workload.revision, u32::max);
        let earlier = (0..=latest).filter(|it| *it != workload.revision);
        for revision in earlier.chain([workload.revision]) {
            let mut manifest = Value::clone(self.store.get(&key)?);
            manifest["spec"] = workload_spec(workload, revision);
            validate::normalize(&key, &mut manifest);
            self.store.update(&key, manifest);
            let object = self.store.get(&key)?.clone();
            let size = workload
                .replica_sets
                .iter()
                .find(|it| it.revision == revision)
                .map_or(0, |it| it.replicas);
            let history = self.with_api(|api, _| match key.kind {
                Kind::DEPLOYMENT => deployments::create_replica_set(api, &object, size.into()),
                _ => stateful_sets::update_revision(api, &object),
            })?;
            for id in &workload.pods {
                let pod = self.world.pod(*id)?;
                let Some(replica) = pod.owner.filter(|it| it.revision == revision) else {
                    continue;
                };
                let (mut manifest, owner) = match key.kind {
                    Kind::DEPLOYMENT => (history.template().clone(), &history),
                    _ => (
                        stateful_sets::replica(&object, &history, replica.ordinal.into()),
                        &object,
                    ),
                };
                manifest.set(meta::OWNER_REFERENCES, owner.as_owner());
                self.add(&key.sibling(Kind::POD, pod.name.as_str()), manifest);
            }
        }
        Some(())
    }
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

/// Returns the spec of a pod that mounts each volume at its name.
fn mounted_spec(pod: &PodSpec, workload: Option<&Workload>) -> Value {
    let templates = workload
        .iter()
        .flat_map(|it| &it.spec.claim_templates)
        .map(|it| &it.name);
    let mounts = pod
        .claims
        .iter()
        .chain(templates)
        .map(|name| json!({"name": name.as_str(), "mountPath": format!("/{name}")}));
    let mut spec = pod_spec(pod);
    spec.set("/containers/0/volumeMounts", non_empty(mounts));
    spec.set("/containers/0/command", json!(["sleep", "infinity"]));
    spec
}

fn workload_spec(workload: &Workload, revision: u32) -> Value {
    let labels = json!({"app": workload.name().as_str()});
    let mut pod = mounted_spec(workload.template_of(revision), Some(workload));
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
    spec
}
