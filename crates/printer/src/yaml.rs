//! The output of `kubectl get -o yaml`.
//!
//! In the manifests, a null value stands for an omitted field.

use crate::Printer;
use crate::errors::attachment_error;
use crate::events::{EventRow, to_event_rows, unschedulable_message};
use crate::fields::{
    self, CLAIM_KIND, GRACE_PERIOD, POD_KIND, VOLUME_KIND, attachment_name, claim_capacity,
    claim_phase, condition_status, is_running, pod_phase, resize_condition, volume_mode,
    volume_phase,
};
use jiff::Timestamp;
use serde_json::{Value, json};
use std::collections::HashMap;
use tsunagu_model::cluster::observed::{Attachment, Claim, ClaimPhase, Node, Pod, Volume};
use tsunagu_model::cluster::{
    AccessModes, ClaimSpec, CsiDriver, Event, HOSTNAME, Label, NoExecuteToleration, PodPhase,
    PodSpec, Requirement, StorageClass, Taint, VolumePhase, World, ZONE,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;

/// The UID of every PVC that a PV refers to.
const CLAIM_UID: &str = "5c9041d8-b3c8-4c3e-a6f9-c945d307c05b";

/// The start of the simulation in Unix seconds: 2026-01-01T00:00:00Z.
pub const START_UNIX_SECS: u64 = 1_767_225_600;

const STORAGE_API: &str = "storage.k8s.io/v1";

/// The scheduler's message for each unschedulable pod, keyed by namespace and pod name.
pub(crate) type SchedulerMessages = HashMap<(Name, Name), String>;

pub(crate) fn scheduler_messages(world: &World) -> SchedulerMessages {
    world
        .pods()
        .filter(|(_, pod)| !pod.removed && !pod.unschedulable.is_empty())
        .map(|(_, pod)| {
            let message = unschedulable_message(world, pod, &pod.unschedulable);
            ((pod.spec.namespace.clone(), pod.name.clone()), message)
        })
        .collect()
}

impl Printer {
    /// Returns the output of `kubectl get -A -o yaml` for
    /// `pods,pvc,pv,storageclasses,nodes,csinodes,csidrivers,volumeattachments,events`.
    ///
    /// # Errors
    /// Returns any error of the YAML serializer.
    pub fn yaml(&self) -> Result<String, serde_saphyr::ser::Error> {
        let kinds = [
            POD_KIND,
            CLAIM_KIND,
            VOLUME_KIND,
            "StorageClass",
            "Node",
            "CSINode",
            "CSIDriver",
            "VolumeAttachment",
            "Event",
        ];
        serde_saphyr::to_string(&list(
            kinds.map(|kind| self.manifests(kind, |_| true)).concat(),
        ))
    }

    /// Returns the objects of a kind such as `Pod`, or none if [`Printer::yaml`] omits that kind.
    /// PVCs, PVs and nodes are included only if `is_selected` returns `true` for their name.
    pub fn manifests(&self, kind: &str, is_selected: impl Fn(&Name) -> bool) -> Vec<Value> {
        let snapshot = &self.snapshot;
        let claims = snapshot
            .claims
            .iter()
            .filter(|it| is_selected(&it.spec.name));
        let volumes = snapshot
            .volumes
            .iter()
            .filter(|it| is_selected(&it.spec.name));
        let nodes = self.nodes().filter(|it| is_selected(&it.spec.name));
        let attachments = snapshot.attachments.iter();
        let mut items = match kind {
            POD_KIND => self.pods().map(|pod| self.pod_manifest(pod)).collect(),
            CLAIM_KIND => claims.map(|claim| self.claim_manifest(claim)).collect(),
            VOLUME_KIND => volumes.map(volume_manifest).collect(),
            "StorageClass" => snapshot.classes.iter().map(class_manifest).collect(),
            "Node" => nodes.map(|node| self.node_manifest(node)).collect(),
            "CSINode" => nodes
                .map(|node| csi_node_manifest(node, &snapshot.drivers))
                .collect(),
            "CSIDriver" => snapshot.drivers.iter().map(driver_manifest).collect(),
            "VolumeAttachment" => attachments.map(|it| self.attachment_manifest(it)).collect(),
            "Event" => self.events.iter().map(event_manifest).collect(),
            _ => Vec::new(),
        };
        items.iter_mut().for_each(remove_nulls);
        items
    }

    fn pod_manifest(&self, pod: &Pod) -> Value {
        let spec = &pod.spec;
        let created_at = self.created_at(POD_KIND, &spec.namespace, &spec.name);
        let mut metadata = metadata(&spec.name, created_at);
        metadata["namespace"] = spec.namespace.as_str().into();
        metadata["labels"] = labels(&spec.scheduling.labels);
        set_deletion(&mut metadata, pod.deletion_requested_at, GRACE_PERIOD);
        if let Some((kind, name)) = self.controller(pod) {
            metadata["ownerReferences"] =
                json!([{"apiVersion": "apps/v1", "controller": true, "kind": kind, "name": name}]);
        }
        let mut spec = pod_spec(spec);
        spec["nodeName"] = pod.node.as_ref().map(|(node, _)| node.as_str()).into();
        let ready = json!({"type": "Ready", "status": condition_status(pod.ready)});
        let conditions = [ready].into_iter().chain(self.scheduled_condition(pod));

        json!({
            "apiVersion": "v1",
            "kind": POD_KIND,
            "metadata": metadata,
            "spec": spec,
            "status": {
                "conditions": list_or_null(conditions),
                "containerStatuses": list_or_null(container_status(pod)),
                "phase": pod_phase(pod),
            },
        })
    }

    /// Returns the PodScheduled condition, once the scheduler has processed the pod.
    fn scheduled_condition(&self, pod: &Pod) -> Option<Value> {
        if let Some((_, since)) = &pod.node {
            let time = timestamp(*since);
            return Some(
                json!({"type": "PodScheduled", "status": "True", "lastTransitionTime": time}),
            );
        }
        let key = (pod.spec.namespace.clone(), pod.spec.name.clone());
        Some(json!({
            "type": "PodScheduled",
            "status": "False",
            "reason": "Unschedulable",
            "message": self.unschedulable.get(&key)?,
        }))
    }

    fn claim_manifest(&self, claim: &Claim) -> Value {
        let spec = &claim.spec;
        let created_at = self.created_at(CLAIM_KIND, &spec.namespace, &spec.name);
        let mut metadata = metadata(&spec.name, created_at);
        metadata["namespace"] = spec.namespace.as_str().into();
        metadata["finalizers"] = json!(["kubernetes.io/pvc-protection"]);
        set_deletion(&mut metadata, claim.deletion_requested_at, Millis::ZERO);
        let is_bound = claim.phase == ClaimPhase::Bound;
        if is_bound || claim.selected_node.is_some() {
            let mut classes = self.snapshot.classes.iter();
            let class = classes.find(|class| Some(&class.name) == spec.class.as_ref());
            let provisioner = class.map(|class| class.driver.as_str());
            let selected_node = claim.selected_node.as_ref().map(Name::as_str);
            metadata["annotations"] = json!({
                "pv.kubernetes.io/bind-completed": is_bound.then_some("yes"),
                "volume.kubernetes.io/selected-node": selected_node,
                "volume.kubernetes.io/storage-provisioner": provisioner,
            });
        }
        let conditions = resize_condition(claim).map(|(condition_type, message)| {
            json!([{"type": condition_type, "status": "True", "message": message}])
        });

        json!({
            "apiVersion": "v1",
            "kind": CLAIM_KIND,
            "metadata": metadata,
            "spec": claim_spec(spec),
            "status": {
                "capacity": claim_capacity(claim).map(|size| json!({"storage": size})),
                "conditions": conditions,
                "phase": claim_phase(claim),
            },
        })
    }

    fn node_manifest(&self, node: &Node) -> Value {
        let mut metadata = metadata(&node.spec.name, Millis::ZERO);
        metadata["labels"] = json!({
            HOSTNAME: node.spec.name.as_str(),
            ZONE: node.spec.zone.as_ref().map(|zone| zone.as_str()),
        });
        for label in &node.spec.labels {
            metadata["labels"][&*label.key] = (*label.value).into();
        }
        // As a simplification, a reachable node has always just sent a heartbeat. A real kubelet
        // renews its Lease instead, and updates an unchanged node status only every five minutes.
        let heartbeat = node.unreachable_since.unwrap_or(self.snapshot.now);
        let (status, reason) = if node.ready {
            ("True", "KubeletReady")
        } else {
            ("Unknown", "NodeStatusUnknown")
        };
        let volumes_in_use = node.volumes_in_use.iter().flatten().map(|name| {
            let handle = self
                .volume(name)
                .map_or(name.as_str(), |volume| &volume.spec.handle);
            unique_volume_name(&format!("{}^{handle}", self.driver_of(name)))
        });

        json!({
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": metadata,
            "spec": {"taints": taints(node), "unschedulable": node.cordoned.then_some(true)},
            "status": {
                "allocatable": {"pods": "110"},
                "conditions": [{
                    "type": "Ready",
                    "status": status,
                    "reason": reason,
                    "lastHeartbeatTime": timestamp(heartbeat),
                    "lastTransitionTime": timestamp(node.last_transition_time),
                }],
                "volumesInUse": list_or_null(volumes_in_use),
            },
        })
    }

    fn attachment_manifest(&self, attachment: &Attachment) -> Value {
        let requested_at = attachment.call_started_at.unwrap_or_default();
        let (created_at, deleted_at, error_field) = if attachment.deleting {
            (Millis::ZERO, Some(requested_at), "detachError")
        } else {
            (requested_at, None, "attachError")
        };
        let mut metadata = metadata(
            attachment_name(&attachment.volume, &attachment.node),
            created_at,
        );
        set_deletion(&mut metadata, deleted_at, Millis::ZERO);
        let error = attachment.error.map(|error| {
            let (volume, node) = (attachment.volume.as_str(), attachment.node.as_str());
            let message = attachment_error(error.rule, volume, node);
            json!({"message": message, "time": timestamp(error.at)})
        });

        json!({
            "apiVersion": STORAGE_API,
            "kind": "VolumeAttachment",
            "metadata": metadata,
            "spec": {
                "attacher": self.driver_of(&attachment.volume),
                "nodeName": attachment.node.as_str(),
                "source": {"persistentVolumeName": attachment.volume.as_str()},
            },
            "status": {"attached": attachment.attached, error_field: error},
        })
    }
}

/// Wraps objects in a `List`.
#[must_use]
pub fn list(items: Vec<Value>) -> Value {
    json!({"apiVersion": "v1", "items": items, "kind": "List", "metadata": {"resourceVersion": ""}})
}

/// Returns the `spec` of a pod with one container.
#[must_use]
pub fn pod_spec(spec: &PodSpec) -> Value {
    let volumes = spec.claims.iter().map(|claim| {
        json!({
            "name": claim.as_str(),
            "persistentVolumeClaim": {
                "claimName": claim.as_str(),
                "readOnly": spec.read_only.contains(claim).then_some(true),
            },
        })
    });
    json!({
        "containers": [{"image": "registry.example/main:1", "name": "main"}],
        "nodeName": spec.node_name.as_ref().map(Name::as_str),
        "nodeSelector": labels(&spec.node_selector),
        "priority": spec.priority,
        "schedulerName": "default-scheduler",
        "tolerations": tolerations(spec.unreachable_toleration),
        "volumes": list_or_null(volumes),
    })
}

/// Returns the `spec` of a PVC.
#[must_use]
pub fn claim_spec(spec: &ClaimSpec) -> Value {
    let class = spec.class.as_ref().map(Name::as_str);
    json!({
        "accessModes": access_modes(spec.access_modes),
        "resources": {"requests": {"storage": spec.size.to_string()}},
        "selector": (!spec.selector.is_empty()).then(|| match_expressions(&spec.selector)),
        "storageClassName": class.or(spec.explicitly_no_class.then_some("")),
        "volumeMode": volume_mode(spec.block),
        "volumeName": spec.volume_name.as_ref().map(Name::as_str),
    })
}

fn tolerations(toleration: NoExecuteToleration) -> Value {
    let mut keys = vec![Taint::NOT_READY, Taint::UNREACHABLE];
    let seconds = match toleration {
        NoExecuteToleration::For(duration) => Some(duration.0 / 1000),
        NoExecuteToleration::Forever => {
            keys.push(Taint::OUT_OF_SERVICE);
            None
        }
    };
    list_or_null(keys.into_iter().map(|key| {
        json!({
            "key": key,
            "operator": "Exists",
            "effect": "NoExecute",
            "tolerationSeconds": seconds,
        })
    }))
}

/// Returns the status of the only container of a scheduled pod.
fn container_status(pod: &Pod) -> Option<Value> {
    let (_, scheduled_at) = pod.node.as_ref()?;
    let started_at = pod.started_at.unwrap_or(*scheduled_at);
    let state = match pod.phase {
        PodPhase::Pending => json!({"waiting": {"reason": "ContainerCreating"}}),
        PodPhase::Running => json!({"running": {"startedAt": timestamp(started_at)}}),
        _ => json!({"terminated": {"exitCode": 0}}),
    };
    Some(json!({"name": "main", "ready": is_running(pod), "restartCount": 0, "state": state}))
}

fn taints(node: &Node) -> Value {
    let own = node.spec.taints.iter().map(|Taint { key, value, effect }| {
        let value = Some(&**value).filter(|value| !value.is_empty());
        json!({"key": &**key, "value": value, "effect": format!("{effect:?}")})
    });
    let derived = fields::taints(node).into_iter().map(|(key, effect, since)| {
        json!({"key": key, "effect": format!("{effect:?}"), "timeAdded": since.map(timestamp)})
    });
    list_or_null(own.chain(derived))
}

fn volume_manifest(volume: &Volume) -> Value {
    let spec = &volume.spec;
    let mut metadata = metadata(&spec.name, Millis::ZERO);
    metadata["labels"] = labels(&spec.labels);
    set_deletion(&mut metadata, volume.deletion_requested_at, Millis::ZERO);
    let claim_ref = spec.claim_ref.as_ref().map(|claim| {
        json!({
            "kind": CLAIM_KIND,
            "name": claim.name.as_str(),
            "namespace": claim.namespace.as_str(),
            "uid": (volume.phase != VolumePhase::Available).then_some(CLAIM_UID),
        })
    });
    let node_affinity = spec.node_affinity.as_ref().map(|terms| {
        let terms = terms
            .iter()
            .map(|term| match_expressions(&term.expressions));
        json!({"required": {"nodeSelectorTerms": terms.collect::<Value>()}})
    });

    json!({
        "apiVersion": "v1",
        "kind": VOLUME_KIND,
        "metadata": metadata,
        "spec": {
            "accessModes": access_modes(spec.access_modes),
            "capacity": {"storage": spec.size.to_string()},
            "claimRef": claim_ref,
            "csi": {"driver": spec.driver.as_str(), "volumeHandle": &*spec.handle},
            "nodeAffinity": node_affinity,
            "persistentVolumeReclaimPolicy": spec.reclaim_policy.as_str(),
            "storageClassName": spec.class.as_ref().map(Name::as_str),
            "volumeMode": volume_mode(spec.block),
        },
        "status": {"phase": volume_phase(volume)},
    })
}

fn class_manifest(class: &StorageClass) -> Value {
    let mut metadata = metadata(&class.name, Millis::ZERO);
    if class.is_default {
        metadata["annotations"] = json!({"storageclass.kubernetes.io/is-default-class": "true"});
    }
    json!({
        "allowVolumeExpansion": class.allow_volume_expansion,
        "apiVersion": STORAGE_API,
        "kind": "StorageClass",
        "metadata": metadata,
        "provisioner": class.driver.as_str(),
        "reclaimPolicy": class.reclaim_policy.as_str(),
        "volumeBindingMode": class.binding_mode.as_str(),
    })
}

fn csi_node_manifest(node: &Node, drivers: &[CsiDriver]) -> Value {
    let drivers = drivers.iter().map(|driver| {
        let limit = node
            .spec
            .limits
            .iter()
            .find(|limit| limit.driver == driver.name);
        let count = limit.and_then(|limit| limit.advertised);
        json!({
            "name": driver.name.as_str(),
            "nodeID": node.spec.name.as_str(),
            "allocatable": count.map(|count| json!({"count": count})),
        })
    });
    json!({
        "apiVersion": STORAGE_API,
        "kind": "CSINode",
        "metadata": metadata(&node.spec.name, Millis::ZERO),
        "spec": {"drivers": list_or_null(drivers)},
    })
}

fn driver_manifest(driver: &CsiDriver) -> Value {
    json!({
        "apiVersion": STORAGE_API,
        "kind": "CSIDriver",
        "metadata": {"name": driver.name.as_str()},
        "spec": {"attachRequired": driver.attach_required},
    })
}

/// Returns the Event objects for an event of the simulator. Most have none.
#[must_use]
pub fn event_manifests(world: &World, event: &Event) -> Vec<Value> {
    to_event_rows(world, event)
        .iter()
        .map(event_manifest)
        .collect()
}

fn event_manifest(event: &EventRow) -> Value {
    let name = format!("{}.{:x}", event.name, event.at.0);
    json!({
        "apiVersion": "v1",
        "count": 1,
        "firstTimestamp": timestamp(event.at),
        "involvedObject": {"kind": event.kind, "name": event.name, "namespace": event.namespace},
        "kind": "Event",
        "lastTimestamp": timestamp(event.at),
        "message": event.message,
        "metadata": {"name": name, "namespace": event.namespace},
        "reason": event.reason,
        "source": {"component": event.from},
        "type": event.event_type,
    })
}

fn metadata(name: impl ToString, created_at: Millis) -> Value {
    json!({"creationTimestamp": timestamp(created_at), "name": name.to_string()})
}

/// Adds the deletion fields to `metadata` if the object's deletion was requested.
fn set_deletion(metadata: &mut Value, requested_at: Option<Millis>, grace_period: Millis) {
    if let Some(requested_at) = requested_at {
        metadata["deletionGracePeriodSeconds"] = (grace_period.0 / 1000).into();
        metadata["deletionTimestamp"] = timestamp(requested_at + grace_period).into();
    }
}

fn labels(labels: &[Label]) -> Value {
    if labels.is_empty() {
        return Value::Null;
    }
    labels
        .iter()
        .map(|label| (&*label.key, &*label.value))
        .collect()
}

fn match_expressions(requirements: &[Requirement]) -> Value {
    let expressions = requirements.iter().map(|requirement| {
        json!({
            "key": &*requirement.key,
            "operator": requirement.operator.as_str(),
            "values": list_or_null(requirement.values.iter().map(|value| &**value)),
        })
    });
    json!({"matchExpressions": list_or_null(expressions)})
}

fn access_modes(modes: AccessModes) -> Value {
    modes.iter().map(|mode| mode.as_str()).collect()
}

/// Collects a list. The API server omits an empty one.
fn list_or_null(items: impl IntoIterator<Item = impl Into<Value>>) -> Value {
    let items: Vec<Value> = items.into_iter().map(Into::into).collect();
    if items.is_empty() {
        Value::Null
    } else {
        items.into()
    }
}

/// Returns the name of a CSI volume in the status of a Node. `id` is `DRIVER^HANDLE`.
#[must_use]
pub fn unique_volume_name(id: &str) -> String {
    format!("kubernetes.io/csi/{id}")
}

/// Removes the fields whose value is null, at any depth.
pub fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null());
            fields.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        _ => {}
    }
}

/// Formats a time as an RFC 3339 timestamp, as the API server does.
#[must_use]
pub fn timestamp(time: Millis) -> String {
    let seconds = i64::try_from(START_UNIX_SECS + time.0 / 1000).ok();
    seconds
        .and_then(|seconds| Timestamp::from_second(seconds).ok())
        .unwrap_or(Timestamp::MAX)
        .to_string()
}

/// Parses the result of [`timestamp`]. A time before the start of the simulation is zero.
#[must_use]
pub fn parse_timestamp(text: &str) -> Option<Millis> {
    let seconds = u64::try_from(text.parse::<Timestamp>().ok()?.as_second()).ok()?;
    Some(Millis::secs(seconds.saturating_sub(START_UNIX_SECS)))
}

#[cfg(test)]
mod tests {
    use super::{Millis, timestamp};

    #[test]
    fn timestamps_count_from_the_start_of_the_simulation() {
        let days = |count: u64| Millis::hours(24 * count);
        for (time, expected) in [
            (Millis::ZERO, "2026-01-01T00:00:00Z"),
            (days(58) + Millis::secs(61), "2026-02-28T00:01:01Z"),
            (days(59), "2026-03-01T00:00:00Z"),
            (days(365), "2027-01-01T00:00:00Z"),
            (days(365 + 365 + 59), "2028-02-29T00:00:00Z"),
        ] {
            assert_eq!(timestamp(time), expected);
        }
    }
}
