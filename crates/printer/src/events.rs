//! Converts simulation events into the Kubernetes events that the real components emit.
//!
//! Source: kubernetes v1.36 `pkg/controller/volume`, `pkg/scheduler`, `pkg/kubelet/events`,
//! external-provisioner, and the events of a real control plane (1.34).

use crate::errors::{attachment_error, driver_error, provisioning_error};
use crate::fields::{CLAIM_KIND, POD_KIND, VOLUME_KIND, name_or_empty};
use std::collections::BTreeMap;
use tsunagu_model::cluster::{
    Actor, Claim, ClaimSpec, Event, EventKind, Label, Node, Pod, PodPhase, Rule, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::ReclaimPolicy;

// The types of events.
const NORMAL: &str = "Normal";
pub(crate) const WARNING: &str = "Warning";

// The components that report events.
const ATTACH_DETACH: &str = "attachdetach-controller";
const BINDER: &str = "persistentvolume-controller";
const KUBELET: &str = "kubelet";
const NODE_CONTROLLER: &str = "node-controller";
const SCHEDULER: &str = "default-scheduler";
const TAINT_EVICTION: &str = "taint-eviction-controller";

/// An Event as the API server stores it.
#[derive(Clone, Debug)]
pub(crate) struct EventRow {
    pub(crate) at: Millis,
    /// `Normal` or `Warning`.
    pub(crate) event_type: &'static str,
    pub(crate) reason: &'static str,
    /// The kind of the involved object.
    pub(crate) kind: &'static str,
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// The component that emitted it.
    pub(crate) from: String,
    pub(crate) message: String,
}

/// Returns the Kubernetes events for a simulation event. Most simulation events produce none.
pub(crate) fn to_event_rows(world: &World, event: &Event) -> Vec<EventRow> {
    let source = Source { world, event };
    let mut rows = Vec::new();
    if let Some(pod) = event.refs.pod.and_then(|id| world.pod(id)) {
        source.add_pod_events(pod, &mut Recorder::for_pod(&mut rows, event.at, pod));
    }
    source.add_readiness_event(&mut rows);
    source.add_node_events(&mut rows);
    if let Some(claim) = event.refs.claim.and_then(|id| world.claim(id)) {
        let mut recorder = Recorder {
            rows: &mut rows,
            at: event.at,
            kind: CLAIM_KIND,
            namespace: claim.spec.namespace.as_str(),
            name: claim.spec.name.as_str(),
        };
        source.add_binding_events(&claim.spec, &mut recorder);
        source.add_resize_events(&claim.spec, &mut recorder);
    }
    source.add_volume_events(&mut rows);
    rows
}

/// Records events for one object.
struct Recorder<'a> {
    rows: &'a mut Vec<EventRow>,
    at: Millis,
    kind: &'static str,
    namespace: &'a str,
    name: &'a str,
}

impl<'a> Recorder<'a> {
    fn for_pod(rows: &'a mut Vec<EventRow>, at: Millis, pod: &'a Pod) -> Self {
        Recorder {
            rows,
            at,
            kind: POD_KIND,
            namespace: pod.spec.namespace.as_str(),
            name: pod.name.as_str(),
        }
    }

    /// The events of cluster-scoped objects are stored in the default namespace.
    fn for_cluster_scoped(
        rows: &'a mut Vec<EventRow>,
        at: Millis,
        kind: &'static str,
        name: &'a str,
    ) -> Self {
        Recorder {
            rows,
            at,
            kind,
            namespace: "default",
            name,
        }
    }

    fn record(
        &mut self,
        event_type: &'static str,
        reason: &'static str,
        from: &str,
        message: impl Into<String>,
    ) {
        self.rows.push(EventRow {
            at: self.at,
            event_type,
            reason,
            kind: self.kind,
            namespace: self.namespace.into(),
            name: self.name.into(),
            from: from.into(),
            message: message.into(),
        });
    }
}

/// A simulation event, and the cluster in which its references are looked up.
struct Source<'a> {
    world: &'a World,
    event: &'a Event,
}

impl Source<'_> {
    /// The name of the event's PV, or an empty string if it has none.
    fn volume_name(&self) -> &str {
        let volume = self.event.refs.volume.and_then(|id| self.world.volume(id));
        volume.map_or("", |volume| volume.spec.name.as_str())
    }

    fn node_name(&self, id: Option<NodeId>) -> &str {
        let node = id.and_then(|id| self.world.node(id));
        node.map_or("", |node| node.spec.name.as_str())
    }

    /// The driver of a PVC's StorageClass, or an empty string if it has none.
    fn provisioner(&self, claim: &ClaimSpec) -> &str {
        self.world
            .classes()
            .iter()
            .find(|class| Some(&class.name) == claim.class.as_ref())
            .map_or("", |class| class.driver.as_str())
    }

    /// Adds the events for the pod that the simulation event refers to.
    fn add_pod_events(&self, pod: &Pod, recorder: &mut Recorder<'_>) {
        let refs = &self.event.refs;
        let full_name = format!("{}/{}", pod.spec.namespace, pod.name);
        match self.event.kind {
            // A pod that sets `nodeName` bypasses the scheduler.
            EventKind::Scheduled if pod.spec.node_name.is_none() => {
                let node = self.node_name(refs.node);
                let message = format!("Successfully assigned {full_name} to {node}");
                recorder.record(NORMAL, "Scheduled", SCHEDULER, message);
            }
            EventKind::Unschedulable => {
                // The event records only the first reason. Use the pod's full list of reasons,
                // unless it has changed since the event.
                let first_reason = refs.rule.map(|rule| (rule, refs.count));
                let reasons = if pod.unschedulable.first() == first_reason.as_ref() {
                    &pod.unschedulable
                } else {
                    first_reason.as_slice()
                };
                let message = unschedulable_message(self.world, pod, reasons);
                recorder.record(WARNING, "FailedScheduling", SCHEDULER, message);
            }
            EventKind::MultiAttachByNode | EventKind::MultiAttachByPod => {
                let message = multi_attach_message(self.world, self.event);
                recorder.record(WARNING, "FailedAttachVolume", ATTACH_DETACH, message);
            }
            EventKind::Running => {
                let pulled =
                    "Container image \"registry.example/main:1\" already present on machine";
                recorder.record(NORMAL, "Pulled", KUBELET, pulled);
                recorder.record(NORMAL, "Created", KUBELET, "Created container: main");
                recorder.record(NORMAL, "Started", KUBELET, "Started container main");
            }
            EventKind::PodTerminating if self.event.actor == Actor::TaintEviction => {
                let message = format!("Marking for deletion Pod {full_name}");
                recorder.record(NORMAL, "TaintManagerEviction", TAINT_EVICTION, message);
            }
            EventKind::Stopped => {
                recorder.record(NORMAL, "Killing", KUBELET, "Stopping container main");
            }
            _ => {}
        }
    }

    /// Adds the event for a node that has stopped or started reporting its status.
    fn add_readiness_event(&self, rows: &mut Vec<EventRow>) {
        let (reason, from) = match self.event.kind {
            EventKind::NodeUnreachable => ("NodeNotReady", NODE_CONTROLLER),
            EventKind::NodeReady => ("NodeReady", KUBELET),
            _ => return,
        };
        let node = self.node_name(self.event.refs.node);
        let message = format!("Node {node} status is now: {reason}");
        Recorder::for_cluster_scoped(rows, self.event.at, "Node", node)
            .record(NORMAL, reason, from, message);
    }

    /// Adds the attach and `NodeNotReady` events, which are recorded on every affected pod on the
    /// node.
    fn add_node_events(&self, rows: &mut Vec<EventRow>) {
        let at = self.event.at;
        let volume = self.volume_name();
        for (_, pod) in self.world.pods() {
            let mut recorder = Recorder::for_pod(rows, at, pod);
            match self.event.kind {
                EventKind::Attached if self.is_waiting_for_attach(pod) => {
                    let message = format!("AttachVolume.Attach succeeded for volume \"{volume}\" ");
                    recorder.record(NORMAL, "SuccessfulAttachVolume", ATTACH_DETACH, message);
                }
                EventKind::AttachFailed
                    if let Some(rule) = self.event.refs.rule
                        && self.is_waiting_for_attach(pod) =>
                {
                    let error =
                        attachment_error(rule, volume, self.node_name(self.event.refs.node));
                    let message =
                        format!("AttachVolume.Attach failed for volume \"{volume}\" : {error}");
                    recorder.record(WARNING, "FailedAttachVolume", ATTACH_DETACH, message);
                }
                // A power failure clears `running_since`, but the API still has the pod as Running.
                EventKind::NodeUnreachable
                    if self.was_on_node(pod)
                        && !pod.removed
                        && pod.phase == PodPhase::Running
                        && pod.running_since.is_none_or(|since| since <= at) =>
                {
                    recorder.record(
                        WARNING,
                        "NodeNotReady",
                        NODE_CONTROLLER,
                        "Node is not ready",
                    );
                }
                _ => {}
            }
        }
    }

    /// Whether a pod was on the event's node at the time.
    fn was_on_node(&self, pod: &Pod) -> bool {
        let Event { at, refs, .. } = self.event;
        pod.node
            .is_some_and(|(node, since)| Some(node) == refs.node && since <= *at)
    }

    /// Whether a pod needed the event's volume on the event's node at the time.
    fn is_waiting_for_attach(&self, pod: &Pod) -> bool {
        let uses_volume = pod
            .volumes
            .iter()
            .flatten()
            .any(|&id| Some(id) == self.event.refs.volume);
        self.was_on_node(pod) && uses_volume && (!pod.removed || pod.process_running)
    }

    /// Adds the events of the PV controller and the provisioner for a PVC.
    fn add_binding_events(&self, claim: &ClaimSpec, recorder: &mut Recorder<'_>) {
        let driver = self.provisioner(claim);
        match self.event.kind {
            EventKind::WaitForFirstConsumer => {
                let message = "waiting for first consumer to be created before binding";
                recorder.record(NORMAL, "WaitForFirstConsumer", BINDER, message);
            }
            // Nobody answers for an external provisioner that is not installed.
            EventKind::ClaimPending
                if self.event.refs.rule == Some(Rule::NoProvisioner)
                    && !driver.starts_with("kubernetes.io") =>
            {
                add_external_provisioning_event(driver, recorder);
            }
            EventKind::Provisioning => {
                add_external_provisioning_event(driver, recorder);
                let message = provisioning_message(claim.namespace.as_str(), claim.name.as_str());
                recorder.record(NORMAL, "Provisioning", driver, message);
            }
            EventKind::Provisioned => {
                let message = format!("Successfully provisioned volume {}", self.volume_name());
                recorder.record(NORMAL, "ProvisioningSucceeded", driver, message);
            }
            EventKind::ProvisioningFailed if let Some(rule) = self.event.refs.rule => {
                let class = name_or_empty(claim.class.as_ref());
                let error = provisioning_error(rule, self.world, claim);
                let message =
                    format!("failed to provision volume with StorageClass \"{class}\": {error}");
                recorder.record(WARNING, "ProvisioningFailed", driver, message);
            }
            EventKind::ClaimPending if let Some(rule) = self.event.refs.rule => {
                add_pending_event(claim, rule, recorder);
            }
            EventKind::ClaimLost if self.event.refs.volume.is_some() => {
                let message =
                    "Two claims are bound to the same volume, this one is bound incorrectly";
                recorder.record(WARNING, "ClaimMisbound", BINDER, message);
            }
            EventKind::ClaimLost => {
                let message =
                    "Bound claim has lost its PersistentVolume. Data on the volume is lost!";
                recorder.record(WARNING, "ClaimLost", BINDER, message);
            }
            _ => {}
        }
    }

    /// Adds the events of a PVC's expansion.
    fn add_resize_events(&self, claim: &ClaimSpec, recorder: &mut Recorder<'_>) {
        let volume = self.volume_name();
        let driver = self.provisioner(claim);
        let resizer = format!("external-resizer {driver}");
        match self.event.kind {
            EventKind::ResizeRequested => {
                let message = "waiting for an external controller to expand this PVC";
                recorder.record(NORMAL, "ExternalExpanding", "volume_expand", message);
            }
            EventKind::Resizing => {
                let message = format!("External resizer is resizing volume {volume}");
                recorder.record(NORMAL, "Resizing", &resizer, message);
            }
            EventKind::VolumeResizeFailed if let Some(rule) = self.event.refs.rule => {
                let error = driver_error(rule);
                let message =
                    format!("resize volume \"{volume}\" by resizer \"{driver}\" failed: {error}");
                recorder.record(WARNING, "VolumeResizeFailed", &resizer, message);
            }
            EventKind::VolumeResized | EventKind::ControllerResizeSkipped => {
                let volume_id = self.event.refs.volume;
                let driver = volume_id.and_then(|id| self.world.driver_of(id));
                if driver.is_some_and(|driver| driver.node_expand) {
                    let message = "Require file system resize of volume on node";
                    recorder.record(NORMAL, "FileSystemResizeRequired", &resizer, message);
                } else {
                    let message = "Resize volume succeeded";
                    recorder.record(NORMAL, "VolumeResizeSuccessful", &resizer, message);
                }
            }
            EventKind::FileSystemResized => {
                let message =
                    format!("MountVolume.NodeExpandVolume succeeded for volume \"{volume}\"");
                recorder.record(NORMAL, "FileSystemResizeSuccessful", KUBELET, message);
            }
            _ => {}
        }
    }

    /// Adds the events for the PV that the simulation event refers to.
    fn add_volume_events(&self, rows: &mut Vec<EventRow>) {
        let refs = &self.event.refs;
        if self.event.kind == EventKind::VolumeNotDeleted
            && let Some(rule @ (Rule::StillAttached | Rule::NoDeleter)) = refs.rule
            && let Some(volume) = refs.volume.and_then(|id| self.world.volume(id))
        {
            let name = volume.spec.name.as_str();
            let node = self.node_name(refs.other_node);
            let mut recorder = Recorder::for_cluster_scoped(rows, self.event.at, VOLUME_KIND, name);
            let (from, message) = match rule {
                // Only a finalizer delays such a PV, and no provisioner tries to delete its volume.
                _ if volume.spec.reclaim_policy == ReclaimPolicy::Retain => return,
                // The model does not know the kind of volume, so this is the message for NFS.
                Rule::NoDeleter => (BINDER, no_deleter_message(name, true)),
                _ => (
                    volume.spec.driver.as_str(),
                    format!("persistentvolume {name} is still attached to node {node}"),
                ),
            };
            recorder.record(WARNING, "VolumeFailedDelete", from, message);
        }
    }
}

/// Returns the message of the `FailedAttachVolume` warning for a Multi-Attach event.
#[must_use]
pub fn multi_attach_message(world: &World, event: &Event) -> String {
    let volume = event.refs.volume.and_then(|id| world.volume(id));
    let volume = volume.map_or("", |volume| volume.spec.name.as_str());
    let users = event.refs.other_pod.iter().chain(&event.refs.more_pods);
    let users = Vec::from_iter(users.filter_map(|&id| Some(world.pod(id)?.name.as_str())));
    let detail = if users.is_empty() {
        "Volume is already exclusively attached to one node and can't be attached to another".into()
    } else {
        format!("Volume is already used by pod(s) {}", users.join(", "))
    };
    format!("Multi-Attach error for volume \"{volume}\" {detail}")
}

/// Returns the message of the `VolumeFailedDelete` warning for a PV whose volume no in-tree plugin
/// can delete. `has_plugin` is whether the PV controller has a plugin for that kind of volume.
///
/// Source: `findDeletablePlugin` in `pkg/controller/volume/persistentvolume`.
#[must_use]
pub fn no_deleter_message(volume: &str, has_plugin: bool) -> String {
    let cause = if has_plugin {
        "no deletable volume plugin matched"
    } else {
        "no volume plugin matched"
    };
    format!("error getting deleter volume plugin for volume \"{volume}\": {cause}")
}

/// Returns the message of the `ExternalProvisioning` event, with which the PV controller hands a
/// PVC over to a provisioner.
#[must_use]
pub fn external_provisioning_message(provisioner: &str) -> String {
    format!(
        "Waiting for a volume to be created either by the external provisioner '{provisioner}' or \
         manually by the system administrator. If volume creation is delayed, please verify that \
         the provisioner is running and correctly registered."
    )
}

/// Returns the message of the `Provisioning` event, which precedes each attempt of a provisioner.
#[must_use]
pub fn provisioning_message(namespace: &str, claim: &str) -> String {
    format!("External provisioner is provisioning volume for claim \"{namespace}/{claim}\"")
}

fn add_external_provisioning_event(driver: &str, recorder: &mut Recorder<'_>) {
    let message = external_provisioning_message(driver);
    recorder.record(NORMAL, "ExternalProvisioning", BINDER, message);
}

/// Adds the PV controller's event for a PVC that stays Pending because of `rule`.
fn add_pending_event(claim: &ClaimSpec, rule: Rule, recorder: &mut Recorder<'_>) {
    let volume = name_or_empty(claim.volume_name.as_ref());
    let class = name_or_empty(claim.class.as_ref());
    let mut record_mismatch = |detail: &str| {
        let message = format!("Cannot bind to requested volume \"{volume}\": {detail}");
        recorder.record(WARNING, "VolumeMismatch", BINDER, message);
    };
    match rule {
        Rule::VolumeTooSmall => record_mismatch("requested PV is too small"),
        Rule::StorageClassMismatch => record_mismatch("storageClassName does not match"),
        Rule::VolumeModeMismatch => record_mismatch("incompatible volumeMode"),
        Rule::AccessModesMismatch => record_mismatch("incompatible accessMode"),
        Rule::StorageClassNotFound => {
            let message = format!("storageclass.storage.k8s.io \"{class}\" not found");
            recorder.record(WARNING, "ProvisioningFailed", BINDER, message);
        }
        Rule::NoProvisioner => {
            let message = "no volume plugin matched name: kubernetes.io/no-provisioner";
            recorder.record(WARNING, "ProvisioningFailed", BINDER, message);
        }
        Rule::NoStorageClass => {
            let message =
                "no persistent volumes available for this claim and no storage class is set";
            recorder.record(NORMAL, "FailedBinding", BINDER, message);
        }
        Rule::VolumeAlreadyBound => {
            let message = format!("volume \"{volume}\" already bound to a different claim.");
            recorder.record(WARNING, "FailedBinding", BINDER, message);
        }
        _ => {}
    }
}

/// Formats the scheduler's FailedScheduling message from rules and their node counts.
#[must_use]
pub fn unschedulable_message(world: &World, pod: &Pod, reasons: &[(Rule, u32)]) -> String {
    let nodes = || world.nodes().filter(|(_, node)| node.removed_at.is_none());
    let total = nodes().count();
    if let Some(&(rule, _)) = reasons.first()
        && let Some(message) = prefilter_message(world, pod, rule)
    {
        // The real scheduler prints the trailing `not found` too.
        return format!("0/{total} nodes are available: {message}. not found");
    }

    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    for &(rule, count) in reasons {
        let mut remaining = count;
        let specific = nodes().map(|node| specific_messages(world, pod, node, rule));
        for messages in specific.filter(|it| !it.is_empty()).take(count as usize) {
            remaining -= 1;
            for message in messages {
                *counts.entry(message).or_default() += 1;
            }
        }
        *counts.entry(filter_message(rule).into()).or_default() += remaining;
    }
    let mut parts: Vec<String> = counts
        .into_iter()
        .filter(|(_, count)| *count > 0)
        .map(|(text, count)| format!("{count} {text}"))
        .collect();
    parts.sort();
    let summary = parts.join(", ");
    format!(
        "0/{total} nodes are available: {summary}. \
         preemption: 0/{total} nodes are available: \
         {total} Preemption is not helpful for scheduling."
    )
}

/// Returns the messages that replace the [`filter_message`] of a rule for one node, if any.
fn specific_messages(
    world: &World,
    pod: &Pod,
    (id, node): (NodeId, &Node),
    rule: Rule,
) -> Vec<String> {
    let lacking = || world.lacking_resources(&pod.spec, id);
    let mut keys = pod.spec.scheduling.spread.iter().map(|it| &it.topology_key);
    match rule {
        Rule::NodeUnavailable if node.is_ready() && node.cordoned => {
            Vec::from(["node(s) were unschedulable".into()])
        }
        Rule::InsufficientResources => (lacking().into_iter().flatten())
            .map(|name| match name {
                "pods" => "Too many pods".into(),
                _ => format!("Insufficient {name}"),
            })
            .collect(),
        Rule::TopologySpread
            if keys.any(|it| Label::find(&node.labels, it).is_none())
                && lacking().is_some_and(|it| it.is_empty()) =>
        {
            Vec::from([format!("{} (missing required label)", filter_message(rule))])
        }
        _ => Vec::new(),
    }
}

/// Returns the message for a reason that applies to all nodes, which is reported without a count.
fn prefilter_message(world: &World, pod: &Pod, rule: Rule) -> Option<String> {
    // Returns the name of the first matching PVC. The predicate gets `None` for a missing one.
    let find_claim = |predicate: fn(Option<&Claim>) -> bool| {
        let name = pod.spec.claims.iter().find(|name| {
            let id = world.claim_named(&pod.spec.namespace, name);
            predicate(id.and_then(|id| world.claim(id)))
        });
        name_or_empty(name)
    };
    Some(match rule {
        Rule::ClaimMissing => {
            let name = find_claim(|claim| claim.is_none());
            format!("persistentvolumeclaim \"{name}\" not found")
        }
        Rule::ClaimTerminating => {
            let name = find_claim(|claim| {
                claim.is_some_and(|claim| claim.deletion_requested_at.is_some())
            });
            format!("persistentvolumeclaim \"{name}\" is being deleted")
        }
        Rule::VolumeLost => {
            let (name, volume) = lost_claim(world, pod)?;
            format!(
                "persistentvolumeclaim \"{name}\" bound to non-existent persistentvolume \"{volume}\""
            )
        }
        Rule::UnboundImmediateClaim => "pod has unbound immediate PersistentVolumeClaims".into(),
        _ => return None,
    })
}

/// Returns the names of a pod's PVC that has lost its PV, and of that PV. If the loss has been
/// repaired since the event, the first PVC that has a PV is used.
fn lost_claim<'w>(world: &'w World, pod: &Pod) -> Option<(&'w Name, &'w Name)> {
    let claims = pod.spec.claims.iter().filter_map(|name| {
        let id = world.claim_named(&pod.spec.namespace, name)?;
        let Claim { spec, volume, .. } = world.claim(id)?;
        let bound = volume.and_then(|id| Some(&world.volume(id)?.spec.name));
        let volume = bound.or(spec.volume_name.as_ref())?;
        let is_lost = world.is_claim_lost(id) || world.volume_named(volume).is_none();
        Some((is_lost, (&spec.name, volume)))
    });
    let (_, names) = claims.min_by_key(|(is_lost, _)| !is_lost)?;
    Some(names)
}

/// Returns the message for a reason that is reported with a node count.
const fn filter_message(rule: Rule) -> &'static str {
    match rule {
        Rule::NodeUnavailable => "node(s) had untolerated taint(s)",
        Rule::NodeAffinityMismatch => "node(s) didn't match Pod's node affinity/selector",
        Rule::PodAffinity => "node(s) didn't match pod affinity rules",
        Rule::TopologySpread => "node(s) didn't match pod topology spread constraints",
        Rule::HostPortConflict => "node(s) didn't have free ports for the requested pod ports",
        Rule::PodAntiAffinity => "node(s) didn't match pod anti-affinity rules",
        Rule::ReadWriteOncePodConflict => {
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode \
             already in-use by another pod"
        }
        Rule::MaxVolumeCount => "node(s) exceed max volume count",
        Rule::VolumeNodeAffinityConflict => "node(s) didn't match PersistentVolume's node affinity",
        Rule::NoVolumeToBind => "node(s) didn't find available persistent volumes to bind",
        Rule::VolumeZoneConflict => "node(s) had no available volume zone",
        // Every other reason is shown as a lack of resources.
        _ => "Insufficient cpu",
    }
}
