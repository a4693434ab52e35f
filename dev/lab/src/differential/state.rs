//! Takes snapshots of the real cluster, and compares them to detect lost pods and deleted volumes.

use super::complication::EPHEMERAL;
use crate::Call;
use crate::api::{JsonExt, Kind};
use crate::cache::{Cache, Object};
use crate::fake::SELECTED_NODE;
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::Arc;
use tsunagu_model::cluster::ZONE;

const WORKLOADS: [Kind; 4] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
];

/// The nodes, pods, workloads and storage objects of the cluster at one point in time.
pub(super) struct State(Vec<Arc<Object>>);

/// The name of a pod's workload, or of the pod itself if it has no controller.
pub(super) fn app(pod: &Object) -> &str {
    pod.label("app").unwrap_or(pod.name())
}

pub(super) fn is_ready(pod: &Object) -> bool {
    pod.has_condition("Ready") && !pod.is_terminating()
}

fn is_active(pod: &Object) -> bool {
    !pod.is_terminating() && !pod.is_finished()
}

fn is_stuck(pod: &Object) -> bool {
    is_active(pod) && !is_ready(pod)
}

/// The PVCs that a pod names, which leaves out its ephemeral volumes.
pub(super) fn persistent_claims(pod: &Object) -> impl Iterator<Item = &str> {
    pod.spec["volumes"]
        .items()
        .filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
}

impl FromIterator<Arc<Object>> for State {
    fn from_iter<T: IntoIterator<Item = Arc<Object>>>(objects: T) -> State {
        State(Vec::from_iter(objects))
    }
}

impl State {
    pub(super) fn read(cache: &Cache) -> State {
        let kinds = [
            Kind::Node,
            Kind::Pod,
            Kind::Claim,
            Kind::Volume,
            Kind::Attachment,
        ];
        let kinds = kinds.into_iter().chain(WORKLOADS);
        kinds.flat_map(|kind| cache.all(kind)).collect()
    }

    pub(super) fn all(&self, kind: Kind) -> impl Iterator<Item = &Object> {
        self.0
            .iter()
            .map(Arc::as_ref)
            .filter(move |object| object.key.kind == kind)
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<&Object> {
        self.all(kind).find(|object| object.name() == name)
    }

    /// Returns the object in this snapshot that has the same UID as `object`.
    pub(super) fn find(&self, object: &Object) -> Option<&Object> {
        self.all(object.key.kind)
            .find(|other| other.uid == object.uid)
    }

    pub(super) fn workload(&self, name: &str) -> Option<&Object> {
        WORKLOADS.into_iter().find_map(|kind| self.get(kind, name))
    }

    /// Returns the node of a pod or VolumeAttachment.
    pub(super) fn node_of(&self, object: &Object) -> Option<&Object> {
        self.get(Kind::Node, object.spec["nodeName"].text())
    }

    pub(super) fn volume_of(&self, claim: &str) -> Option<&Object> {
        let claim = self
            .get(Kind::Claim, claim)
            .filter(|claim| claim.status["phase"] == "Bound")?;
        self.get(Kind::Volume, claim.spec["volumeName"].text())
    }

    /// Returns the bound PVs of a pod, including its ephemeral volumes.
    pub(super) fn volumes_of(&self, pod: &Object) -> impl Iterator<Item = &Object> {
        pod.claim_names().filter_map(|claim| self.volume_of(&claim))
    }

    /// Whether a PV (`pv/NAME`) is an ephemeral volume of a pod.
    pub(super) fn is_ephemeral(&self, volume: &str) -> bool {
        let volume = self.get(Kind::Volume, volume.trim_start_matches("pv/"));
        volume.is_some_and(|it| it.spec["claimRef"]["name"].text().ends_with(EPHEMERAL))
    }

    /// The names of all workloads and bare pods.
    pub(super) fn apps(&self) -> BTreeSet<&str> {
        let workloads = WORKLOADS
            .into_iter()
            .flat_map(|kind| self.all(kind))
            .map(Object::name);
        workloads.chain(self.all(Kind::Pod).map(app)).collect()
    }

    /// Returns the pods of a workload, except DaemonSet pods on nodes that are down, because
    /// nothing replaces those.
    pub(super) fn pods(&self, name: &str) -> impl Iterator<Item = &Object> {
        let node_is_down = |pod| {
            self.node_of(pod)
                .is_some_and(|node| !node.has_condition("Ready"))
        };
        self.all(Kind::Pod).filter(move |pod| {
            app(pod) == name && !(pod.is_owned_by("DaemonSet") && node_is_down(pod))
        })
    }

    /// Returns the number of pods that a workload should have, or 1 for a bare pod.
    pub(super) fn desired_replicas(&self, name: &str) -> usize {
        let count = self
            .workload(name)
            .and_then(|workload| match workload.key.kind {
                Kind::DaemonSet => self.desired_daemon_pods(workload),
                Kind::Job => workload.spec["parallelism"].as_u64(),
                _ => workload.spec["replicas"].as_u64(),
            });
        count.unwrap_or(1) as usize
    }

    /// Returns the number of pods that a DaemonSet should have on the nodes that are up: those that
    /// it has there, and one for each node that lacks its pod.
    ///
    /// `desiredNumberScheduled` alone may still count a node that is down. The `NoSchedule` taint
    /// excludes that node, but does not make the controller sync.
    fn desired_daemon_pods(&self, daemon_set: &Object) -> Option<u64> {
        let count = |field: &str| daemon_set.status[field].as_u64();
        let missing =
            count("desiredNumberScheduled")?.saturating_sub(count("currentNumberScheduled")?);
        Some(self.pods(daemon_set.name()).count() as u64 + missing)
    }

    fn ready_count(&self, name: &str) -> usize {
        self.pods(name).filter(|pod| is_ready(pod)).count()
    }

    /// How many pods of a workload are missing or not Ready, including the surge pods of a rollout.
    pub(super) fn unavailable_count(&self, name: &str) -> usize {
        let active = self.pods(name).filter(|pod| is_active(pod)).count();
        active.max(self.desired_replicas(name)) - self.ready_count(name)
    }

    pub(super) fn is_healthy(&self) -> bool {
        self.apps()
            .iter()
            .all(|name| self.unavailable_count(name) == 0)
    }

    /// Whether a workload has lost a Ready pod, or has a new or replacement pod that is not Ready.
    /// Pods removed by a scale-down do not count, nor do pods that were already stuck.
    pub(super) fn degraded_since(&self, before: &State, name: &str) -> bool {
        let has_newly_stuck_pod = self
            .pods(name)
            .filter(|pod| is_stuck(pod))
            .any(|pod| before.find(pod).is_none_or(is_ready));
        has_newly_stuck_pod || self.ready_count(name) < self.expected_ready_count(before, name)
    }

    /// Returns how many pods of a workload should be Ready now, given its pods in `before` and any
    /// scaling since then.
    fn expected_ready_count(&self, before: &State, name: &str) -> usize {
        // A stuck pod that has since been deleted or has finished must have a Ready replacement.
        let stopped_while_stuck = before
            .pods(name)
            .filter(|pod| is_stuck(pod))
            .filter(|pod| !self.find(pod).is_some_and(is_active))
            .count();
        let ready = before.ready_count(name);
        let added = self
            .desired_replicas(name)
            .saturating_sub(before.desired_replicas(name));
        // For a StatefulSet, this range is the ordinals that a scale-down removes.
        let removed = self.desired_replicas(name)..before.desired_replicas(name);
        // The number of pods that should be Ready now, not counting those added by a scale-up.
        let retained = match self.workload(name).map(|workload| workload.key.kind) {
            // When scaled down, a Deployment removes its stuck pods first, and a StatefulSet
            // removes the pods with the highest ordinals.
            Some(Kind::Deployment) => ready + stopped_while_stuck.saturating_sub(removed.len()),
            Some(Kind::StatefulSet) => {
                let pods = removed
                    .filter_map(|ordinal| before.get(Kind::Pod, &format!("{name}-{ordinal}")));
                (ready + stopped_while_stuck)
                    .saturating_sub(pods.filter(|pod| is_active(pod)).count())
            }
            _ => (ready + stopped_while_stuck).saturating_sub(removed.len()),
        };
        (added + retained).min(self.desired_replicas(name))
    }

    /// Whether any object is waiting for this driver call to succeed. Waits for [`Call::Delete`]
    /// and [`Call::Expand`] are not detected, so the result for them is always `false`.
    pub(super) fn waits_for(&self, call: Call) -> bool {
        let has_error = |field| {
            self.all(Kind::Attachment)
                .any(|attachment| attachment.status.get(field).is_some())
        };
        let mut pods = self.all(Kind::Pod).filter(|pod| {
            self.node_of(pod)
                .is_some_and(|node| node.has_condition("Ready"))
        });
        match call {
            Call::Provision => self.all(Kind::Claim).any(|claim| {
                claim.status["phase"] == "Pending" && claim.annotation(SELECTED_NODE).is_some()
            }),
            Call::Attach => has_error("attachError"),
            Call::Detach => has_error("detachError"),
            Call::Unmount => pods.any(Object::is_terminating),
            Call::Stage | Call::Mount => pods.any(|pod| {
                !pod.has_condition("Ready") && !pod.is_terminating() && !self.waits_for_attach(pod)
            }),
            Call::Delete | Call::Expand => false,
        }
    }

    /// Whether a volume is attached to a node on which no pod uses it.
    pub(super) fn has_unused_attachment(&self) -> bool {
        self.all(Kind::Attachment).any(|attachment| {
            let pods = self
                .all(Kind::Pod)
                .filter(|pod| pod.spec["nodeName"] == attachment.spec["nodeName"]);
            let mut claims = pods
                .flat_map(Object::claim_names)
                .filter_map(|name| self.get(Kind::Claim, &name));
            !claims.any(|claim| {
                claim.spec["volumeName"] == attachment.spec["source"]["persistentVolumeName"]
            })
        })
    }

    /// Whether a volume is listed in a Ready node's `volumesInUse`, but has no VolumeAttachment on
    /// any node.
    pub(super) fn lacks_attachment(&self) -> bool {
        let ready_nodes = || {
            self.all(Kind::Node)
                .filter(|node| node.has_condition("Ready"))
        };
        self.all(Kind::Volume).any(|volume| {
            let in_use = ready_nodes()
                .flat_map(|node| node.status["volumesInUse"].items())
                .any(|name| *name == volume.unique_name());
            let has_attachment = self.all(Kind::Attachment).any(|attachment| {
                attachment.spec["source"]["persistentVolumeName"] == volume.name()
            });
            in_use && !has_attachment
        })
    }

    /// Whether the scheduler or a workload's controller has not yet processed a new object.
    pub(super) fn has_unprocessed_object(&self) -> bool {
        let mut workloads = self
            .all(Kind::Deployment)
            .chain(self.all(Kind::StatefulSet));
        let has_new_pod = self
            .all(Kind::Pod)
            .any(|pod| pod.condition("PodScheduled").is_null());
        // A pod also has no PodScheduled condition while its volume is being provisioned.
        workloads.any(|workload| workload.status["observedGeneration"].is_null())
            || (has_new_pod && !self.waits_for(Call::Provision))
    }

    /// Whether the scheduler reports unbound PVCs for a pod whose PVCs are all bound.
    ///
    /// The scheduler can retry a pod before its PVC cache has the update that triggered the retry,
    /// and no further update follows (<https://github.com/kubernetes/kubernetes/issues/93552>).
    pub(super) fn has_stale_unbound_pod(&self) -> bool {
        self.all(Kind::Pod).any(|pod| {
            let message = pod.condition("PodScheduled")["message"].text();
            message.contains("unbound immediate PersistentVolumeClaims")
                && pod
                    .claim_names()
                    .all(|claim| self.volume_of(&claim).is_some())
        })
    }

    /// Whether the scheduler reports unmet pod affinity for a pod whose term selects only itself.
    ///
    /// Such a term is waived once the pod's Terminating predecessor is gone, but the scheduler does
    /// not retry the pod on that event.
    pub(super) fn has_stale_affinity_pod(&self) -> bool {
        self.all(Kind::Pod).any(|pod| {
            let message = pod.condition("PodScheduled")["message"].text();
            let term = &pod.spec["affinity"]["podAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0];
            message.contains("didn't match pod affinity rules")
                && term["labelSelector"]["matchLabels"]["app"] == app(pod)
                && self.pods(app(pod)).all(|it| self.node_of(it).is_none())
        })
    }

    /// Whether one of the pod's volumes is listed in its node's `volumesInUse`, but not yet in
    /// `volumesAttached`.
    fn waits_for_attach(&self, pod: &Object) -> bool {
        let Some(node) = self.node_of(pod) else {
            return false;
        };
        self.volumes_of(pod).map(Object::unique_name).any(|name| {
            let mut in_use = node.status["volumesInUse"].items();
            let mut attached = node.status["volumesAttached"].items();
            in_use.any(|entry| *entry == name) && !attached.any(|entry| entry["name"] == name)
        })
    }

    /// Whether a PV will be deleted as soon as no pod uses it.
    fn is_deletion_pending(&self, volume: &Object) -> bool {
        let claim = self
            .all(Kind::Claim)
            .find(|claim| volume.spec["claimRef"]["uid"] == claim.uid);
        volume.spec["persistentVolumeReclaimPolicy"] == "Delete"
            && (volume.status["phase"] == "Released" || claim.is_some_and(Object::is_terminating))
    }

    /// Returns the PVs (`pv/NAME`) that have been deleted, or whose deletion is now pending.
    pub(super) fn deleted_since(&self, before: &State) -> Vec<String> {
        let deleted = before.all(Kind::Volume).filter(|old| {
            self.find(old)
                .is_none_or(|new| self.is_deletion_pending(new) && !before.is_deletion_pending(old))
        });
        deleted
            .map(|volume| format!("pv/{}", volume.name()))
            .collect()
    }

    /// Whether the two snapshots are equal. The errors in a VolumeAttachment's status are ignored,
    /// because every failed retry rewrites them.
    pub(super) fn is_same_as(&self, other: &State) -> bool {
        let progress =
            |object: &Object| (object.is_terminating(), object.status["attached"] == true);
        let same = |(a, b): (&Arc<Object>, &Arc<Object>)| match a.key.kind {
            Kind::Attachment => a.uid == b.uid && progress(a) == progress(b),
            _ => a.metadata.resource_version == b.metadata.resource_version,
        };
        self.0.len() == other.0.len() && self.0.iter().zip(&other.0).all(same)
    }

    /// Formats one line for each node, pod, PVC and PV.
    pub(super) fn summary(&self) -> String {
        let line = |object: &Arc<Object>| {
            let (spec, phase) = (&object.spec, &object.status["phase"]);
            let ready = if object.has_condition("Ready") {
                "Ready"
            } else {
                "NotReady"
            };
            let details = match object.key.kind {
                Kind::Node => {
                    let taints: Vec<_> =
                        spec["taints"].items().map(|taint| &taint["key"]).collect();
                    json!([ready, object.label(ZONE), taints])
                }
                Kind::Pod => {
                    let message = &object.condition("PodScheduled")["message"];
                    json!([phase, ready, spec["nodeName"], message])
                }
                Kind::Claim => {
                    json!([
                        phase,
                        spec["storageClassName"],
                        spec["accessModes"],
                        spec["volumeName"]
                    ])
                }
                Kind::Volume => json!([phase, spec["persistentVolumeReclaimPolicy"]]),
                _ => return None,
            };
            let terminating = if object.is_terminating() {
                " Terminating"
            } else {
                ""
            };
            Some(format!(
                "\n  {:?} {}{terminating} {details}",
                object.key.kind,
                object.name()
            ))
        };
        self.0.iter().filter_map(line).collect()
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use serde_json::Value;

    pub(in super::super) fn object(
        kind: Kind,
        name: &str,
        spec: Value,
        status: Value,
    ) -> Arc<Object> {
        let metadata = serde_json::from_value(json!({"labels": {"app": "web"}})).expect("metadata");
        Arc::new(Object {
            key: kind.named(name),
            uid: name.into(),
            metadata,
            spec,
            status,
            other_fields: Value::Null,
            first_seen: std::time::Instant::now(),
        })
    }

    /// A Deployment with one pod per character of `pods`; uppercase means Ready.
    fn deployment(replicas: u32, pods: &str) -> State {
        let pod = |name: char| {
            let status = if name.is_uppercase() { "True" } else { "False" };
            let ready = json!({"type": "Ready", "status": status});
            object(
                Kind::Pod,
                &name.to_lowercase().to_string(),
                json!({}),
                json!({"conditions": [ready]}),
            )
        };
        let workload = object(
            Kind::Deployment,
            "web",
            json!({"replicas": replicas}),
            json!({}),
        );
        State(pods.chars().map(pod).chain([workload]).collect())
    }

    #[test]
    fn degraded_ignores_scale_down_and_already_stuck_pods() {
        let is_degraded = |before: State, after: State| after.degraded_since(&before, "web");
        assert!(is_degraded(deployment(2, "AB"), deployment(2, "Ac")));
        assert!(is_degraded(deployment(2, "AB"), deployment(2, "A")));
        assert!(is_degraded(deployment(2, "AB"), deployment(3, "AB")));
        assert!(is_degraded(deployment(2, "Ab"), deployment(2, "Ac")));
        assert!(is_degraded(deployment(2, "Ab"), deployment(2, "A")));
        assert!(is_degraded(deployment(2, "A"), deployment(1, "")));

        assert!(!is_degraded(deployment(2, "AB"), deployment(2, "AC")));
        assert!(!is_degraded(deployment(2, "AB"), deployment(1, "A")));
        assert!(!is_degraded(deployment(2, "Ab"), deployment(2, "Cb")));
        assert!(!is_degraded(deployment(2, "ab"), deployment(1, "a")));
    }

    /// A DaemonSet with these counts in its status, and one node with a pod per character of
    /// `nodes`; uppercase means that both are Ready.
    fn daemon_set(desired: u32, current: u32, nodes: &str) -> State {
        let status = json!({"desiredNumberScheduled": desired, "currentNumberScheduled": current});
        let mut objects = vec![object(Kind::DaemonSet, "web", json!({}), status)];
        for node in nodes.chars() {
            let name = node.to_lowercase().to_string();
            let ready = if node.is_uppercase() { "True" } else { "False" };
            let status = json!({"conditions": [{"type": "Ready", "status": ready}]});
            objects.push(object(Kind::Node, &name, json!({}), status.clone()));
            let mut pod = object(
                Kind::Pod,
                &format!("web-{name}"),
                json!({"nodeName": name}),
                status,
            );
            let owner = json!({
                "apiVersion": "apps/v1",
                "kind": "DaemonSet",
                "name": "web",
                "uid": "web",
                "controller": true,
            });
            let metadata = &mut Arc::get_mut(&mut pod).expect("a new object").metadata;
            metadata.owner_references = serde_json::from_value(json!([owner])).expect("an owner");
            objects.push(pod);
        }
        State(objects)
    }

    #[test]
    fn daemon_set_pod_of_a_lost_node_is_not_missing() {
        let before = daemon_set(3, 3, "ABC");
        // The controller may or may not have synced since the node was tainted.
        for after in [daemon_set(3, 3, "ABc"), daemon_set(2, 2, "ABc")] {
            assert!(!after.degraded_since(&before, "web"));
            assert!(after.is_healthy());
        }
        // The pod of a node that is up was deleted, and cannot be recreated.
        for after in [
            daemon_set(3, 2, "AB"),
            daemon_set(3, 2, "Ac"),
            daemon_set(2, 1, "Ac"),
        ] {
            assert!(after.degraded_since(&before, "web"));
            assert!(!after.is_healthy());
        }
    }

    #[test]
    fn an_unbound_pvc_message_is_stale_once_the_pvc_is_bound() {
        let state = |phase: &str, message: &str| {
            let pod_spec = json!({"volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]});
            let pod_status = json!({"conditions": [{"type": "PodScheduled", "message": message}]});
            let claim_spec = json!({"volumeName": "disk"});
            State(vec![
                object(Kind::Pod, "db-0", pod_spec, pod_status),
                object(Kind::Claim, "data", claim_spec, json!({"phase": phase})),
                object(Kind::Volume, "disk", json!({}), json!({})),
            ])
        };
        let unbound =
            "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found";
        assert!(state("Bound", unbound).has_stale_unbound_pod());
        assert!(!state("Pending", unbound).has_stale_unbound_pod());
        let insufficient_cpu = "0/3 nodes are available: 3 Insufficient cpu.";
        assert!(!state("Bound", insufficient_cpu).has_stale_unbound_pod());
    }

    #[test]
    fn a_retained_volume_is_not_deleted() {
        let state = |volumes: &[&str]| {
            let volumes = volumes.iter();
            State::from_iter(volumes.map(|name| object(Kind::Volume, name, json!({}), json!({}))))
        };
        let before = state(&["old"]);
        assert_eq!(state(&["new"]).deleted_since(&before), ["pv/old"]);
        assert!(state(&["new", "old"]).deleted_since(&before).is_empty());
    }
}
