//! Converts simulation events into the Kubernetes events that the real components emit.
//!
//! Source: kubernetes v1.36 `pkg/controller/volume`, `pkg/scheduler`, `pkg/kubelet/events`,
//! external-provisioner, and the events of a real control plane (1.34).

use super::format::date;
use std::collections::BTreeMap;
use std::fmt::Write;
use tsunagu_model::cluster::{ClaimId, Event, EventKind, Pod, PodId, Rule, VolumeId, World};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;

/// An Event as the API server stores it.
#[derive(Clone, Debug)]
pub(super) struct EventRow {
    pub(super) at: Millis,
    /// `Normal` or `Warning`.
    pub(super) event_type: &'static str,
    pub(super) reason: &'static str,
    pub(super) kind: &'static str,
    pub(super) namespace: String,
    pub(super) name: String,
    pub(super) from: String,
    pub(super) message: String,
}

impl EventRow {
    pub(super) fn yaml(&self) -> String {
        let (at, message) = (date(self.at), self.message.replace('\'', "''"));
        let mut text = String::from("apiVersion: v1\ncount: 1\n");
        let _ = writeln!(
            text,
            "firstTimestamp: \"{at}\"\ninvolvedObject:\n  kind: {}\n  name: {}\n  namespace: {}\nkind: Event\nlastTimestamp: \"{at}\"\n\
             message: '{message}'\nmetadata:\n  name: {}.{:x}\n  namespace: {}\nreason: {}\nsource:\n  component: {}\ntype: {}",
            self.kind,
            self.name,
            self.namespace,
            self.name,
            self.at.0,
            self.namespace,
            self.reason,
            self.from,
            self.event_type,
        );
        text
    }
}

const PODS: &str = "Pod";
const CLAIMS: &str = "PersistentVolumeClaim";
const VOLUMES: &str = "PersistentVolume";

/// Returns the Kubernetes events for a simulation event. Most have none.
pub(super) fn to_event_rows(world: &World, event: &Event) -> Vec<EventRow> {
    let refs = &event.refs;
    let volume = |id: Option<VolumeId>| {
        id.and_then(|id| world.volume(id))
            .map_or("", |item| item.spec.name.as_str())
    };
    let node = |id: Option<NodeId>| {
        id.and_then(|id| world.node(id))
            .map_or("", |item| item.spec.name.as_str())
    };
    let pod = |id: PodId, event_type, reason, from: &str, message: String| {
        world.pod(id).map(|pod| {
            event_row(
                event.at,
                (event_type, reason),
                (PODS, &pod.spec.namespace, &pod.name),
                from,
                message,
            )
        })
    };
    let pod_event = |event_type, reason, from, message| {
        refs.pod
            .and_then(|id| pod(id, event_type, reason, from, message))
            .into_iter()
            .collect()
    };
    let claim_event = |event_type, reason, from: &str, message: String| {
        let claim = refs.claim.and_then(|id| world.claim(id));
        let row = claim.map(|claim| {
            let spec = &claim.spec;
            event_row(
                event.at,
                (event_type, reason),
                (CLAIMS, &spec.namespace, &spec.name),
                from,
                message,
            )
        });
        row.into_iter().collect::<Vec<_>>()
    };
    // The event is recorded on each pod that is waiting for the volume on that node.
    let waiting = |event_type, reason, message: String| {
        let wants = |found: &Pod| {
            let on_node = found
                .node
                .is_some_and(|(node, since)| Some(node) == refs.node && since <= event.at);
            on_node
                && found
                    .volumes
                    .iter()
                    .flatten()
                    .any(|&item| Some(item) == refs.volume)
        };
        let pods = world
            .pods()
            .filter(|(_, found)| wants(found) && (!found.removed || found.process_running));
        pods.filter_map(|(id, _)| pod(id, event_type, reason, ATTACH_DETACH, message.clone()))
            .collect::<Vec<_>>()
    };
    let error = refs.rule.map_or(String::new(), |rule| {
        format!(
            "rpc error: code = {} desc = {}",
            code(rule),
            driver_message(rule)
        )
    });
    match event.kind {
        EventKind::Scheduled => {
            // A pod that sets `nodeName` bypasses the scheduler.
            let Some(found) = refs
                .pod
                .and_then(|id| world.pod(id))
                .filter(|pod| pod.spec.node_name.is_none())
            else {
                return Vec::new();
            };
            let message = format!(
                "Successfully assigned {}/{} to {}",
                found.spec.namespace,
                found.name,
                node(refs.node)
            );
            pod_event("Normal", "Scheduled", SCHEDULER, message)
        }
        EventKind::Unschedulable => {
            let Some((id, found)) = refs.pod.and_then(|id| Some((id, world.pod(id)?))) else {
                return Vec::new();
            };
            let first = refs.rule.map(|rule| (rule, refs.count));
            let reasons = match &found.unschedulable[..] {
                now if now.first().copied() == first => now.to_vec(),
                _ => first.into_iter().collect(),
            };
            pod_event(
                "Warning",
                "FailedScheduling",
                SCHEDULER,
                unschedulable_message(world, id, &reasons),
            )
        }
        EventKind::Attached => {
            let message = format!(
                "AttachVolume.Attach succeeded for volume \"{}\" ",
                volume(refs.volume)
            );
            waiting("Normal", "SuccessfulAttachVolume", message)
        }
        EventKind::AttachFailed => {
            let message = format!(
                "AttachVolume.Attach failed for volume \"{}\" : {error}",
                volume(refs.volume)
            );
            waiting("Warning", "FailedAttachVolume", message)
        }
        EventKind::MultiAttachByNode | EventKind::MultiAttachByPod => {
            let other = refs
                .other_pod
                .and_then(|id| world.pod(id))
                .map(|pod| &pod.name);
            let held = match other {
                Some(other) => format!("Volume is already used by pod(s) {other}"),
                None => {
                    "Volume is already exclusively attached to one node and can't be attached to another".to_owned()
                }
            };
            let message = format!(
                "Multi-Attach error for volume \"{}\" {held}",
                volume(refs.volume)
            );
            pod_event("Warning", "FailedAttachVolume", ATTACH_DETACH, message)
        }
        EventKind::Running => {
            let [pulled, created, started] = [
                (
                    "Pulled",
                    "Container image \"registry.example/main:1\" already present on machine",
                ),
                ("Created", "Created container: main"),
                ("Started", "Started container main"),
            ]
            .map(|(reason, message)| pod_event("Normal", reason, "kubelet", message.to_owned()));
            [pulled, created, started].concat()
        }
        EventKind::PodTerminating
            if event.actor == tsunagu_model::cluster::Actor::TaintEviction =>
        {
            let name = refs
                .pod
                .and_then(|id| world.pod(id))
                .map(|pod| format!("{}/{}", pod.spec.namespace, pod.name));
            let message = format!("Marking for deletion Pod {}", name.unwrap_or_default());
            pod_event(
                "Normal",
                "TaintManagerEviction",
                "taint-eviction-controller",
                message,
            )
        }
        EventKind::Stopped => pod_event(
            "Normal",
            "Killing",
            "kubelet",
            "Stopping container main".to_owned(),
        ),
        EventKind::NodeUnreachable => {
            let runs_on_node = |found: &Pod| {
                found.node_id() == refs.node
                    && !found.removed
                    && found.running_since.is_some_and(|since| since <= event.at)
            };
            let pods = world.pods().filter(|(_, found)| runs_on_node(found));
            pods.filter_map(|(id, _)| {
                pod(
                    id,
                    "Warning",
                    "NodeNotReady",
                    "node-controller",
                    "Node is not ready".to_owned(),
                )
            })
            .collect()
        }
        EventKind::WaitForFirstConsumer => {
            let message = "waiting for first consumer to be created before binding".to_owned();
            claim_event("Normal", "WaitForFirstConsumer", BINDER, message)
        }
        EventKind::Provisioning => {
            let (driver, name) = claim(world, refs.claim);
            let requested = format!(
                "Waiting for a volume to be created either by the external provisioner '{driver}' or manually by the system administrator. \
                 If volume creation is delayed, please verify that the provisioner is running and correctly registered."
            );
            let started =
                format!("External provisioner is provisioning volume for claim \"{name}\"");
            [
                claim_event("Normal", "ExternalProvisioning", BINDER, requested),
                claim_event("Normal", "Provisioning", &driver, started),
            ]
            .concat()
        }
        EventKind::Provisioned => {
            let (driver, _) = claim(world, refs.claim);
            let message = format!("Successfully provisioned volume {}", volume(refs.volume));
            claim_event("Normal", "ProvisioningSucceeded", &driver, message)
        }
        EventKind::ProvisioningFailed => {
            let (driver, _) = claim(world, refs.claim);
            let class = refs
                .claim
                .and_then(|id| world.claim(id)?.spec.class.as_ref())
                .map_or("", Name::as_str);
            let message =
                format!("failed to provision volume with StorageClass \"{class}\": {error}");
            claim_event("Warning", "ProvisioningFailed", &driver, message)
        }
        EventKind::ClaimPending => {
            match refs.rule.and_then(|rule| unbound(world, refs.claim, rule)) {
                Some((event_type, reason, message)) => {
                    claim_event(event_type, reason, BINDER, message)
                }
                None => Vec::new(),
            }
        }
        EventKind::ResizeRequested => claim_event(
            "Normal",
            "ExternalExpanding",
            "volume_expand",
            "waiting for an external controller to expand this PVC".into(),
        ),
        EventKind::Resizing => claim_event(
            "Normal",
            "Resizing",
            RESIZER,
            format!(
                "External resizer is resizing volume {}",
                volume(refs.volume)
            ),
        ),
        EventKind::VolumeResizeFailed => {
            let (driver, _) = claim(world, refs.claim);
            claim_event(
                "Warning",
                "VolumeResizeFailed",
                RESIZER,
                format!(
                    "resize volume \"{}\" by resizer \"{driver}\" failed: {error}",
                    volume(refs.volume)
                ),
            )
        }
        EventKind::VolumeResized | EventKind::ControllerResizeSkipped => {
            match refs
                .volume
                .and_then(|id| world.driver_of(id))
                .is_some_and(|driver| driver.node_expand)
            {
                true => claim_event(
                    "Normal",
                    "FileSystemResizeRequired",
                    RESIZER,
                    "Require file system resize of volume on node".into(),
                ),
                false => claim_event(
                    "Normal",
                    "VolumeResizeSuccessful",
                    RESIZER,
                    "Resize volume succeeded".into(),
                ),
            }
        }
        EventKind::FileSystemResized => claim_event(
            "Normal",
            "FileSystemResizeSuccessful",
            "kubelet",
            format!(
                "MountVolume.NodeExpandVolume succeeded for volume \"{}\"",
                volume(refs.volume)
            ),
        ),
        EventKind::ClaimLost => {
            let message =
                "Bound claim has lost its PersistentVolume. Data on the volume is lost!".to_owned();
            claim_event("Warning", "ClaimLost", BINDER, message)
        }
        EventKind::VolumeNotDeleted => {
            let found = refs.volume.and_then(|id| world.volume(id));
            let row = found
                .filter(|_| refs.rule == Some(Rule::StillAttached))
                .map(|found| {
                    let name = &found.spec.name;
                    let message = format!(
                        "persistentvolume {name} is still attached to node {}",
                        node(refs.other_node)
                    );
                    let default = Name::new("default").ok()?;
                    Some(event_row(
                        event.at,
                        ("Warning", "VolumeFailedDelete"),
                        (VOLUMES, &default, name),
                        found.spec.driver.as_str(),
                        message,
                    ))
                });
            row.flatten().into_iter().collect()
        }
        _ => Vec::new(),
    }
}

const ATTACH_DETACH: &str = "attachdetach-controller";
const BINDER: &str = "persistentvolume-controller";
const RESIZER: &str = "external-resizer";
const SCHEDULER: &str = "default-scheduler";

fn event_row(
    at: Millis,
    (event_type, reason): (&'static str, &'static str),
    (kind, namespace, name): (&'static str, &Name, &Name),
    from: &str,
    message: String,
) -> EventRow {
    let (namespace, name) = (namespace.to_string(), name.to_string());
    EventRow {
        at,
        event_type,
        reason,
        kind,
        namespace,
        name,
        from: from.to_owned(),
        message,
    }
}

/// Returns the provisioner of a PVC and its `namespace/name`.
fn claim(world: &World, id: Option<ClaimId>) -> (String, String) {
    let Some(claim) = id.and_then(|id| world.claim(id)) else {
        return Default::default();
    };
    let class = world
        .classes()
        .iter()
        .find(|class| Some(&class.name) == claim.spec.class.as_ref());
    let driver = class
        .map(|class| class.driver.to_string())
        .unwrap_or_default();
    (
        driver,
        format!("{}/{}", claim.spec.namespace, claim.spec.name),
    )
}

/// Returns a driver's error message. The wording differs between drivers, so the rule's name is
/// used where there is no common one.
const fn driver_message(rule: Rule) -> &'static str {
    match rule {
        Rule::AttachLimitReached => "attachment limit exceeded",
        Rule::AttachmentDeleting => "volume attachment is being deleted",
        _ => rule.as_str(),
    }
}

/// Returns the status code as grpc-go spells it.
pub(super) fn code(rule: Rule) -> String {
    rule.code()
        .map_or("Internal".to_owned(), |code| format!("{code:?}"))
}

/// Returns the type, reason and message of the PV controller's event for a PVC that stays Pending.
fn unbound(
    world: &World,
    id: Option<ClaimId>,
    rule: Rule,
) -> Option<(&'static str, &'static str, String)> {
    let spec = &world.claim(id?)?.spec;
    let volume = spec.volume_name.as_ref().map_or("", Name::as_str);
    let class = spec.class.as_ref().map_or("", Name::as_str);
    let mismatch = |detail: &str| {
        Some((
            "Warning",
            "VolumeMismatch",
            format!("Cannot bind to requested volume \"{volume}\": {detail}"),
        ))
    };
    match rule {
        Rule::StorageClassNotFound => Some((
            "Warning",
            "ProvisioningFailed",
            format!("storageclass.storage.k8s.io \"{class}\" not found"),
        )),
        Rule::NoProvisioner => {
            let message = "no volume plugin matched name: kubernetes.io/no-provisioner";
            Some(("Warning", "ProvisioningFailed", message.to_owned()))
        }
        Rule::NoStorageClass => {
            let message =
                "no persistent volumes available for this claim and no storage class is set";
            Some(("Normal", "FailedBinding", message.to_owned()))
        }
        Rule::VolumeAlreadyBound => Some((
            "Warning",
            "FailedBinding",
            format!("volume \"{volume}\" already bound to a different claim."),
        )),
        Rule::VolumeTooSmall => mismatch("requested PV is too small"),
        Rule::StorageClassMismatch => mismatch("storageClassName does not match"),
        Rule::VolumeModeMismatch => mismatch("incompatible volumeMode"),
        Rule::AccessModesMismatch => mismatch("incompatible accessMode"),
        _ => None,
    }
}

/// Formats the scheduler's FailedScheduling message.
pub(super) fn unschedulable_message(world: &World, id: PodId, reasons: &[(Rule, u32)]) -> String {
    let nodes = || world.nodes().filter(|(_, node)| node.removed_at.is_none());
    let total = nodes().count();
    let Some(pod) = world.pod(id) else {
        return String::new();
    };
    let named = |predicate: &dyn Fn(ClaimId) -> bool| {
        let found = pod.spec.claims.iter().find(|name| {
            match world.claim_named(&pod.spec.namespace, name) {
                Some(claim) => predicate(claim),
                None => false,
            }
        });
        found.map_or("", Name::as_str)
    };
    let missing = || {
        pod.spec
            .claims
            .iter()
            .find(|name| world.claim_named(&pod.spec.namespace, name).is_none())
    };
    // Reasons that apply to all nodes are reported without a count.
    let prefilter_message = match reasons.first().map(|reason| reason.0) {
        Some(Rule::ClaimMissing) => {
            format!(
                "persistentvolumeclaim \"{}\" not found",
                missing().map_or("", Name::as_str)
            )
        }
        Some(Rule::ClaimTerminating) => {
            let name = named(&|claim| {
                world
                    .claim(claim)
                    .is_some_and(|claim| claim.deletion_timestamp.is_some())
            });
            format!("persistentvolumeclaim \"{name}\" is being deleted")
        }
        Some(Rule::UnboundImmediateClaim) => {
            "pod has unbound immediate PersistentVolumeClaims".to_owned()
        }
        Some(Rule::VolumeLost) => {
            let name = named(&|claim| world.claim(claim).is_some_and(|claim| claim.bound));
            format!("persistentvolumeclaim \"{name}\" bound to non-existent persistentvolume \"\"")
        }
        _ => String::new(),
    };
    if !prefilter_message.is_empty() {
        return format!("0/{total} nodes are available: {prefilter_message}. not found");
    }
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for &(rule, count) in reasons {
        let mut rest = count;
        if rule == Rule::NodeUnavailable {
            let cordoned = nodes()
                .filter(|(_, node)| node.is_ready() && node.cordoned)
                .count() as u32;
            rest = count.saturating_sub(cordoned);
            counts.insert("node(s) were unschedulable", cordoned);
        }
        *counts.entry(filter_message(rule)).or_default() += rest;
    }
    let counted = counts
        .into_iter()
        .filter(|(_, count)| *count > 0)
        .map(|(text, count)| format!("{count} {text}"));
    let counted = counted.collect::<Vec<_>>().join(", ");
    format!(
        "0/{total} nodes are available: {counted}. preemption: 0/{total} nodes are available: {total} Preemption is not helpful for scheduling."
    )
}

const fn filter_message(rule: Rule) -> &'static str {
    match rule {
        Rule::NodeUnavailable => "node(s) had untolerated taint(s)",
        Rule::NodeAffinityMismatch => "node(s) didn't match Pod's node affinity/selector",
        Rule::PodAffinity => "node(s) didn't match pod affinity rules",
        Rule::TopologySpread => "node(s) didn't match pod topology spread constraints",
        Rule::HostPortConflict => "node(s) didn't have free ports for the requested pod ports",
        Rule::PodAntiAffinity => "node(s) didn't match pod anti-affinity rules",
        Rule::ReadWriteOncePodConflict => {
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
        }
        Rule::MaxVolumeCount => "node(s) exceed max volume count",
        Rule::VolumeNodeAffinityConflict => "node(s) didn't match PersistentVolume's node affinity",
        Rule::NoVolumeToBind => "node(s) didn't find available persistent volumes to bind",
        Rule::VolumeZoneConflict => "node(s) had no available volume zone",
        _ => "Insufficient cpu",
    }
}
