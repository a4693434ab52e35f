//! Converts simulation events into the Kubernetes events that the real components emit.
//!
//! Source: kubernetes v1.36 `pkg/controller/volume`, `pkg/scheduler`, `pkg/kubelet/events`,
//! external-provisioner, and the events of a real control plane (1.34).

use super::format::date;
use std::collections::BTreeMap;
use std::fmt::Write;
use tsunagu_model::cluster::{ClaimId, Event, Pod, PodId, Rule, VolumeId, What, World};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;

/// An Event as the API server stores it.
#[derive(Clone, Debug)]
pub(super) struct EventRow {
    pub(super) at: Millis,
    /// `Normal` or `Warning`.
    pub(super) weight: &'static str,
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
            self.weight,
        );
        text
    }
}

const PODS: &str = "Pod";
const CLAIMS: &str = "PersistentVolumeClaim";
const VOLUMES: &str = "PersistentVolume";

/// Returns the Kubernetes events for a simulation event. Most have none.
pub(super) fn told(world: &World, event: &Event) -> Vec<EventRow> {
    let about = &event.about;
    let volume =
        |id: Option<VolumeId>| id.and_then(|id| world.volume(id)).map_or("", |one| one.spec.name.as_str());
    let node = |id: Option<NodeId>| id.and_then(|id| world.node(id)).map_or("", |one| one.spec.name.as_str());
    let pod = |id: PodId, weight, reason, from: &str, message: String| {
        world
            .pod(id)
            .map(|pod| one(event.at, (weight, reason), (PODS, &pod.spec.namespace, &pod.name), from, message))
    };
    let of_pod = |weight, reason, from, message| {
        about.pod.and_then(|id| pod(id, weight, reason, from, message)).into_iter().collect()
    };
    let of_claim = |weight, reason, from: &str, message: String| {
        let claim = about.claim.and_then(|id| world.claim(id));
        let told = claim.map(|claim| {
            let spec = &claim.spec;
            one(event.at, (weight, reason), (CLAIMS, &spec.namespace, &spec.name), from, message)
        });
        told.into_iter().collect::<Vec<_>>()
    };
    // The event is recorded on each pod that is waiting for the volume on that node.
    let waiting = |weight, reason, message: String| {
        let wants = |found: &Pod| {
            let there = found.node.is_some_and(|(node, since)| Some(node) == about.node && since <= event.at);
            there && found.volumes.iter().flatten().any(|&one| Some(one) == about.volume)
        };
        let pods = world.pods().filter(|(_, found)| wants(found) && (!found.gone || found.alive));
        pods.filter_map(|(id, _)| pod(id, weight, reason, ATTACH_DETACH, message.clone())).collect::<Vec<_>>()
    };
    let why = about.rule.map_or(String::new(), |rule| {
        format!("rpc error: code = {} desc = {}", code(rule), driver_words(rule))
    });
    match event.what {
        What::Scheduled => {
            // A pod that sets `nodeName` bypasses the scheduler.
            let Some(found) =
                about.pod.and_then(|id| world.pod(id)).filter(|pod| pod.spec.node_name.is_none())
            else {
                return Vec::new();
            };
            let message = format!(
                "Successfully assigned {}/{} to {}",
                found.spec.namespace,
                found.name,
                node(about.node)
            );
            of_pod("Normal", "Scheduled", SCHEDULER, message)
        }
        What::Unschedulable => {
            let Some((id, found)) = about.pod.and_then(|id| Some((id, world.pod(id)?))) else {
                return Vec::new();
            };
            let first = about.rule.map(|rule| (rule, about.count));
            let reasons = match &found.unschedulable[..] {
                now if now.first().copied() == first => now.to_vec(),
                _ => first.into_iter().collect(),
            };
            of_pod("Warning", "FailedScheduling", SCHEDULER, no_node(world, id, &reasons))
        }
        What::Attached => {
            let message = format!("AttachVolume.Attach succeeded for volume \"{}\" ", volume(about.volume));
            waiting("Normal", "SuccessfulAttachVolume", message)
        }
        What::AttachFailed => {
            let message =
                format!("AttachVolume.Attach failed for volume \"{}\" : {why}", volume(about.volume));
            waiting("Warning", "FailedAttachVolume", message)
        }
        What::MultiAttachNode | What::MultiAttachPod => {
            let other = about.other.and_then(|id| world.pod(id)).map(|pod| &pod.name);
            let held = match other {
                Some(other) => format!("Volume is already used by pod(s) {other}"),
                None => "Volume is already exclusively attached to one node and can't be attached to another"
                    .to_owned(),
            };
            let message = format!("Multi-Attach error for volume \"{}\" {held}", volume(about.volume));
            of_pod("Warning", "FailedAttachVolume", ATTACH_DETACH, message)
        }
        What::Running => {
            let [pulled, created, started] = [
                ("Pulled", "Container image \"registry.example/main:1\" already present on machine"),
                ("Created", "Created container: main"),
                ("Started", "Started container main"),
            ]
            .map(|(reason, message)| of_pod("Normal", reason, "kubelet", message.to_owned()));
            [pulled, created, started].concat()
        }
        What::PodTerminating if event.actor == tsunagu_model::cluster::Actor::TaintEviction => {
            let name = about
                .pod
                .and_then(|id| world.pod(id))
                .map(|pod| format!("{}/{}", pod.spec.namespace, pod.name));
            let message = format!("Marking for deletion Pod {}", name.unwrap_or_default());
            of_pod("Normal", "TaintManagerEviction", "taint-eviction-controller", message)
        }
        What::Stopped => of_pod("Normal", "Killing", "kubelet", "Stopping container main".to_owned()),
        What::NodeLost => {
            let here = |found: &Pod| {
                found.on() == about.node
                    && !found.gone
                    && found.running_since.is_some_and(|since| since <= event.at)
            };
            let pods = world.pods().filter(|(_, found)| here(found));
            pods.filter_map(|(id, _)| {
                pod(id, "Warning", "NodeNotReady", "node-controller", "Node is not ready".to_owned())
            })
            .collect()
        }
        What::WaitsForFirstConsumer => {
            let message = "waiting for first consumer to be created before binding".to_owned();
            of_claim("Normal", "WaitForFirstConsumer", BINDER, message)
        }
        What::Provisioning => {
            let (driver, name) = claim(world, about.claim);
            let asked = format!(
                "Waiting for a volume to be created either by the external provisioner '{driver}' or manually by the system administrator. \
                 If volume creation is delayed, please verify that the provisioner is running and correctly registered."
            );
            let begun = format!("External provisioner is provisioning volume for claim \"{name}\"");
            [
                of_claim("Normal", "ExternalProvisioning", BINDER, asked),
                of_claim("Normal", "Provisioning", &driver, begun),
            ]
            .concat()
        }
        What::Provisioned => {
            let (driver, _) = claim(world, about.claim);
            let message = format!("Successfully provisioned volume {}", volume(about.volume));
            of_claim("Normal", "ProvisioningSucceeded", &driver, message)
        }
        What::ProvisioningFailed => {
            let (driver, _) = claim(world, about.claim);
            let class =
                about.claim.and_then(|id| world.claim(id)?.spec.class.as_ref()).map_or("", Name::as_str);
            let message = format!("failed to provision volume with StorageClass \"{class}\": {why}");
            of_claim("Warning", "ProvisioningFailed", &driver, message)
        }
        What::ClaimWaits => match about.rule.and_then(|rule| unbound(world, about.claim, rule)) {
            Some((weight, reason, message)) => of_claim(weight, reason, BINDER, message),
            None => Vec::new(),
        },
        What::MoreAsked => of_claim(
            "Normal",
            "ExternalExpanding",
            "volume_expand",
            "waiting for an external controller to expand this PVC".into(),
        ),
        What::Growing => of_claim(
            "Normal",
            "Resizing",
            RESIZER,
            format!("External resizer is resizing volume {}", volume(about.volume)),
        ),
        What::GrowthFailed => {
            let (driver, _) = claim(world, about.claim);
            of_claim(
                "Warning",
                "VolumeResizeFailed",
                RESIZER,
                format!("resize volume \"{}\" by resizer \"{driver}\" failed: {why}", volume(about.volume)),
            )
        }
        What::Grown | What::GrownOnPaper => {
            match about.volume.and_then(|id| world.driver_of(id)).is_some_and(|driver| driver.node_expand) {
                true => of_claim(
                    "Normal",
                    "FileSystemResizeRequired",
                    RESIZER,
                    "Require file system resize of volume on node".into(),
                ),
                false => {
                    of_claim("Normal", "VolumeResizeSuccessful", RESIZER, "Resize volume succeeded".into())
                }
            }
        }
        What::FileSystemGrown => of_claim(
            "Normal",
            "FileSystemResizeSuccessful",
            "kubelet",
            format!("MountVolume.NodeExpandVolume succeeded for volume \"{}\"", volume(about.volume)),
        ),
        What::ClaimLost => {
            let message = "Bound claim has lost its PersistentVolume. Data on the volume is lost!".to_owned();
            of_claim("Warning", "ClaimLost", BINDER, message)
        }
        What::VolumeStays => {
            let found = about.volume.and_then(|id| world.volume(id));
            let told = found.filter(|_| about.rule == Some(Rule::StillAttached)).map(|found| {
                let name = &found.spec.name;
                let message =
                    format!("persistentvolume {name} is still attached to node {}", node(about.holder));
                let default = Name::new("default").ok()?;
                Some(one(
                    event.at,
                    ("Warning", "VolumeFailedDelete"),
                    (VOLUMES, &default, name),
                    found.spec.driver.as_str(),
                    message,
                ))
            });
            told.flatten().into_iter().collect()
        }
        _ => Vec::new(),
    }
}

const ATTACH_DETACH: &str = "attachdetach-controller";
const BINDER: &str = "persistentvolume-controller";
const RESIZER: &str = "external-resizer";
const SCHEDULER: &str = "default-scheduler";

fn one(
    at: Millis,
    (weight, reason): (&'static str, &'static str),
    (kind, namespace, name): (&'static str, &Name, &Name),
    from: &str,
    message: String,
) -> EventRow {
    let (namespace, name) = (namespace.to_string(), name.to_string());
    EventRow { at, weight, reason, kind, namespace, name, from: from.to_owned(), message }
}

/// Returns the provisioner of a PVC and its `namespace/name`.
fn claim(world: &World, id: Option<ClaimId>) -> (String, String) {
    let Some(claim) = id.and_then(|id| world.claim(id)) else { return Default::default() };
    let class = world.classes().iter().find(|class| Some(&class.name) == claim.spec.class.as_ref());
    let driver = class.map(|class| class.driver.to_string()).unwrap_or_default();
    (driver, format!("{}/{}", claim.spec.namespace, claim.spec.name))
}

/// Returns a driver's error message. The wording differs between drivers, so the rule's name is
/// used where there is no common one.
const fn driver_words(rule: Rule) -> &'static str {
    match rule {
        Rule::LimitReached => "attachment limit exceeded",
        Rule::AttachmentDeleting => "volume attachment is being deleted",
        _ => rule.as_str(),
    }
}

/// Returns the status code as grpc-go spells it.
pub(super) fn code(rule: Rule) -> String {
    rule.code().map_or("Internal".to_owned(), |code| format!("{code:?}"))
}

/// Returns the type, reason and message of the PV controller's event for a PVC that stays Pending.
fn unbound(world: &World, id: Option<ClaimId>, rule: Rule) -> Option<(&'static str, &'static str, String)> {
    let spec = &world.claim(id?)?.spec;
    let volume = spec.volume.as_ref().map_or("", Name::as_str);
    let class = spec.class.as_ref().map_or("", Name::as_str);
    let mismatch = |why: &str| {
        Some(("Warning", "VolumeMismatch", format!("Cannot bind to requested volume \"{volume}\": {why}")))
    };
    match rule {
        Rule::UnknownClass => Some((
            "Warning",
            "ProvisioningFailed",
            format!("storageclass.storage.k8s.io \"{class}\" not found"),
        )),
        Rule::NoProvisioner => {
            let message = "no volume plugin matched name: kubernetes.io/no-provisioner";
            Some(("Warning", "ProvisioningFailed", message.to_owned()))
        }
        Rule::NoClass => {
            let message = "no persistent volumes available for this claim and no storage class is set";
            Some(("Normal", "FailedBinding", message.to_owned()))
        }
        Rule::VolumeTaken => Some((
            "Warning",
            "FailedBinding",
            format!("volume \"{volume}\" already bound to a different claim."),
        )),
        Rule::VolumeTooSmall => mismatch("requested PV is too small"),
        Rule::ClassMismatch => mismatch("storageClassName does not match"),
        Rule::VolumeModeMismatch => mismatch("incompatible volumeMode"),
        Rule::AccessModesMismatch => mismatch("incompatible accessMode"),
        _ => None,
    }
}

/// Formats the scheduler's FailedScheduling message.
pub(super) fn no_node(world: &World, id: PodId, reasons: &[(Rule, u32)]) -> String {
    let there = || world.nodes().filter(|(_, node)| node.gone.is_none());
    let all = there().count();
    let Some(pod) = world.pod(id) else { return String::new() };
    let named = |is: &dyn Fn(ClaimId) -> bool| {
        let found = pod.spec.claims.iter().find(|name| match world.claim_named(&pod.spec.namespace, name) {
            Some(claim) => is(claim),
            None => false,
        });
        found.map_or("", Name::as_str)
    };
    let missing =
        || pod.spec.claims.iter().find(|name| world.claim_named(&pod.spec.namespace, name).is_none());
    // Reasons that apply to all nodes are reported without a count.
    let every = match reasons.first().map(|reason| reason.0) {
        Some(Rule::ClaimMissing) => {
            format!("persistentvolumeclaim \"{}\" not found", missing().map_or("", Name::as_str))
        }
        Some(Rule::ClaimTerminating) => {
            let name = named(&|claim| world.claim(claim).is_some_and(|claim| claim.deleted.is_some()));
            format!("persistentvolumeclaim \"{name}\" is being deleted")
        }
        Some(Rule::UnboundImmediate) => "pod has unbound immediate PersistentVolumeClaims".to_owned(),
        Some(Rule::VolumeLost) => {
            let name = named(&|claim| world.claim(claim).is_some_and(|claim| claim.bound));
            format!("persistentvolumeclaim \"{name}\" bound to non-existent persistentvolume \"\"")
        }
        _ => String::new(),
    };
    if !every.is_empty() {
        return format!("0/{all} nodes are available: {every}. not found");
    }
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for &(rule, count) in reasons {
        let mut rest = count;
        if rule == Rule::NodeUnavailable {
            let closed = there().filter(|(_, node)| node.ready() && node.cordoned).count() as u32;
            rest = count.saturating_sub(closed);
            counts.insert("node(s) were unschedulable", closed);
        }
        *counts.entry(of_nodes(rule)).or_default() += rest;
    }
    let counted =
        counts.into_iter().filter(|(_, count)| *count > 0).map(|(text, count)| format!("{count} {text}"));
    let counted = counted.collect::<Vec<_>>().join(", ");
    format!(
        "0/{all} nodes are available: {counted}. preemption: 0/{all} nodes are available: {all} Preemption is not helpful for scheduling."
    )
}

const fn of_nodes(rule: Rule) -> &'static str {
    match rule {
        Rule::NodeUnavailable => "node(s) had untolerated taint(s)",
        Rule::SelectorMismatch => "node(s) didn't match Pod's node affinity/selector",
        Rule::PodAffinity => "node(s) didn't match pod affinity rules",
        Rule::TopologySpread => "node(s) didn't match pod topology spread constraints",
        Rule::HostPortConflict => "node(s) didn't have free ports for the requested pod ports",
        Rule::PodsApart => "node(s) didn't match pod anti-affinity rules",
        Rule::SinglePodOnly => {
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
        }
        Rule::TooManyVolumes => "node(s) exceed max volume count",
        Rule::VolumeAffinity => "node(s) didn't match PersistentVolume's node affinity",
        Rule::NoVolumeToBind => "node(s) didn't find available persistent volumes to bind",
        Rule::VolumeZone => "node(s) had no available volume zone",
        _ => "Insufficient cpu",
    }
}
