//! Draws a problem that has no simulated pictures, such as a driver error or a missing
//! StorageClass. A sketch shows only the current and final states that the diagnostic describes.

use super::{Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState};
use crate::diagnostic::{Cause, LocalizedDiagnostic};
use crate::simulation::Resolution;
use tsunagu_parser::message::{Message, MessageKind};
use tsunagu_parser::observed::{Kind, Observation, ObservedState, Pod, PodStatus, text};

/// Where the volume is.
#[derive(Clone, Copy, PartialEq)]
enum VolumeLocation {
    /// It does not exist.
    Nowhere,
    /// It exists, but is not attached.
    Storage,
    /// It is attached to a node other than the pod's.
    OtherNode,
    /// It is attached to the pod's node.
    OwnNode,
}

/// Sketches a diagnostic, or returns `None` if the location of the volume cannot be inferred.
pub(super) fn pictures(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
) -> Option<Pictures> {
    let sketch = Sketch::new(observed, diagnostic);
    let location = sketch.volume_location()?;
    Some(Pictures {
        now: sketch.draw_current_state(location),
        without_action: sketch.final_frames(location, diagnostic.recovery_secs),
        fixes: diagnostic
            .fixes
            .iter()
            .map(|fix| sketch.final_frames(location, fix.recovery_secs))
            .collect(),
    })
}

/// The pod and the volume that a diagnostic is about.
struct Sketch<'a> {
    observed: &'a ObservedState,
    diagnostic: &'a LocalizedDiagnostic,
    pod: Option<&'a Pod>,
    /// The name of the PVC.
    claim: Option<&'a str>,
    /// The name of the PV. Empty if the PVC is not bound.
    volume: Option<&'a str>,
}

impl<'a> Sketch<'a> {
    fn new(observed: &'a ObservedState, diagnostic: &'a LocalizedDiagnostic) -> Self {
        let namespace = &diagnostic.namespace;
        // An object that the input does not name appears as `pod/?` or `pvc/?`.
        let pod = object_name(diagnostic, "pod/")
            .and_then(|name| observed.pods.get(namespace, name.trim_end_matches('?')));
        let first_claim = || Some(pod?.claims.as_ref()?.first()?.value.as_str());
        let claim = object_name(diagnostic, "pvc/")
            .filter(|name| *name != "?")
            .or_else(first_claim);
        let volume = claim.and_then(|name| text(&observed.claims.get(namespace, name)?.volume));
        Sketch {
            observed,
            diagnostic,
            pod,
            claim,
            volume,
        }
    }

    /// Returns the name of the pod, or an empty string if it is unknown.
    fn pod_name(&self) -> &'a str {
        self.pod.map_or("", |pod| pod.meta.name.as_str())
    }

    /// Returns the name of the pod's node, or an empty string if it is unknown or there is none.
    fn own_node(&self) -> &'a str {
        self.pod.and_then(|pod| text(&pod.node)).unwrap_or_default()
    }

    /// Returns the messages of the pod's events, in reverse input order.
    fn messages(&self) -> impl Iterator<Item = &'a Message> {
        let (name, namespace) = (self.pod_name(), &self.diagnostic.namespace);
        self.observed
            .events
            .iter()
            .rev()
            .filter(move |event| event.kind == Kind::Pod && event.name == name)
            .filter(move |event| {
                event.namespace.is_empty() || namespace.is_empty() || event.namespace == *namespace
            })
            .map(|event| &event.message)
    }

    /// Returns the name to show on the volume.
    fn volume_label(&self) -> &'a str {
        self.claim
            .or_else(|| object_name(self.diagnostic, "pv/"))
            .or_else(|| self.messages().find_map(|message| message.get("volume")))
            .unwrap_or_default()
    }

    /// Returns the node that the volume is attached to, according to its VolumeAttachments.
    fn attached_node(&self) -> Option<&'a str> {
        let volume = self.volume?;
        self.observed
            .attachments
            .iter()
            .filter(|attachment| attachment.is_attached())
            .filter(|attachment| text(&attachment.volume) == Some(volume))
            .find_map(|attachment| text(&attachment.node))
    }

    /// Returns the name of another pod that the diagnostic mentions.
    fn other_pod(&self) -> Option<&'a str> {
        related_object(self.diagnostic, "pod/", self.pod_name())
    }

    fn is_waiting_for_volume(&self) -> bool {
        self.pod.is_some_and(is_waiting) && self.diagnostic.cause != Cause::InUseProtection
    }

    /// Returns whether the pod is known to have no PVCs.
    fn has_no_claims(&self) -> bool {
        self.pod
            .is_some_and(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty))
    }

    /// Returns where the volume is, or `None` if the diagnostic does not show it.
    fn volume_location(&self) -> Option<VolumeLocation> {
        let cause = self.diagnostic.cause;
        let is_waiting = self.is_waiting_for_volume();
        let is_running = self
            .pod
            .is_some_and(|pod| pod.status.is(PodStatus::Running));
        let location = match cause {
            // The error is from a log, which does not show where any pod or volume is.
            _ if self.pod.is_none()
                && self.observed.claims.is_empty()
                && self.diagnostic.rule.is_some() =>
            {
                return None;
            }
            Cause::WaitsForFirstConsumer
            | Cause::NoStorageClass
            | Cause::StorageClassNotFound
            | Cause::ProvisionerUnresponsive
            | Cause::ProvisioningFailed
            | Cause::NoMatchingVolume
            | Cause::NodeNameSet
            | Cause::ClaimMissing
            | Cause::ClaimLost => VolumeLocation::Nowhere,
            Cause::ReleasedPv => VolumeLocation::Storage,
            Cause::MountFailed if self.has_no_claims() => return None,
            Cause::MountFailed => VolumeLocation::OwnNode,
            // The pod has no volume, so only the pod is drawn on its unreachable node.
            Cause::NodeUnreachable if self.has_no_claims() && !is_waiting => {
                VolumeLocation::OwnNode
            }
            Cause::InUseProtection if is_running => VolumeLocation::OwnNode,
            // An event alone does not show whether the pod is on the unreachable node or is waiting
            // on another node.
            Cause::NodeUnreachable if self.pod?.status.is_none() && self.other_pod().is_none() => {
                return None;
            }
            Cause::HeldByRunningPod
            | Cause::NodeUnreachable
            | Cause::ForceDetachWait
            | Cause::DetachFailed
            | Cause::ReadWriteOncePodInUse => {
                if is_waiting {
                    VolumeLocation::OtherNode
                } else if self.pod.is_some() && self.claim.is_some() {
                    VolumeLocation::OwnNode
                } else {
                    return None;
                }
            }
            Cause::ZoneConflict
            | Cause::AttachFailed
            | Cause::TooManyVolumes
            | Cause::DriverMissing
            | Cause::SlowButNormal => match self.attached_node() {
                _ if self.volume == Some("") => VolumeLocation::Nowhere,
                Some(node) if node == self.own_node() => VolumeLocation::OwnNode,
                Some(_) => VolumeLocation::OtherNode,
                None if self
                    .messages()
                    .any(|message| message.kind == MessageKind::Attached) =>
                {
                    VolumeLocation::OwnNode
                }
                None if cause == Cause::SlowButNormal => return None,
                None => VolumeLocation::Storage,
            },
            _ => return None,
        };
        Some(location)
    }

    /// Returns the states of the node that has the volume and of the pod that uses it there.
    fn holder_states(&self) -> (NodeState, PodState) {
        let is_unreachable = self.diagnostic.cause == Cause::NodeUnreachable
            && self.diagnostic.resolution != Resolution::Unknown;
        if is_unreachable {
            (NodeState::Unreachable, PodState::Unconfirmed)
        } else {
            (NodeState::Healthy, PodState::Using)
        }
    }

    fn draw_current_state(&self, location: VolumeLocation) -> Picture {
        let label = self.volume_label();
        let nodes = match location {
            VolumeLocation::Nowhere => vec![draw_storage(None), self.draw_own_node(None)],
            VolumeLocation::Storage => {
                let label = object_name(self.diagnostic, "pv/").unwrap_or(label);
                vec![draw_storage(Some(label)), self.draw_own_node(None)]
            }
            VolumeLocation::OwnNode => {
                vec![self.draw_own_node((!self.has_no_claims()).then_some(label))]
            }
            VolumeLocation::OtherNode => vec![self.draw_other_node(), self.draw_own_node(None)],
        };
        Picture { nodes }
    }

    /// Draws the pod on its node.
    fn draw_own_node(&self, volume: Option<&str>) -> NodePicture {
        let (mut node_state, pod_state) = if self.is_waiting_for_volume() {
            (NodeState::Healthy, PodState::Waiting)
        } else {
            self.holder_states()
        };
        if self.pod.is_none_or(|pod| text(&pod.node) == Some("")) {
            node_state = NodeState::Unscheduled;
        }
        let pod = self.pod.map(|_| (self.pod_name(), pod_state));
        draw_node(self.own_node(), node_state, volume, pod)
    }

    /// Draws the node that has the volume while the pod is waiting for it.
    fn draw_other_node(&self) -> NodePicture {
        let namespace = &self.diagnostic.namespace;
        let other_pod = self.other_pod();
        let name = other_pod
            .and_then(|name| text(&self.observed.pods.get(namespace, name)?.node))
            .or_else(|| self.attached_node())
            .or_else(|| related_object(self.diagnostic, "node/", self.own_node()))
            .unwrap_or_default();
        let (node_state, pod_state) = self.holder_states();
        let pod = other_pod.map(|name| (name, pod_state));
        draw_node(name, node_state, Some(self.volume_label()), pod)
    }

    /// Returns a single frame in which the pod is running, or no frames if it does not start.
    fn final_frames(
        &self,
        location: VolumeLocation,
        recovery_secs: Option<[u64; 2]>,
    ) -> Vec<Frame> {
        let cause = self.diagnostic.cause;
        // If two pods need the same volume, a fix may remove this pod instead of starting it.
        let pod_starts = self.is_waiting_for_volume()
            && !matches!(
                cause,
                Cause::HeldByRunningPod | Cause::ReadWriteOncePodInUse
            );
        let Some([_, at]) = recovery_secs.filter(|_| pod_starts) else {
            return Vec::new();
        };
        let changes_node = matches!(
            cause,
            Cause::ZoneConflict | Cause::TooManyVolumes | Cause::NodeNameSet
        );
        let node = draw_node(
            if changes_node { "" } else { self.own_node() },
            NodeState::Healthy,
            Some(self.volume_label()),
            Some((self.pod_name(), PodState::Using)),
        );
        let nodes = match location {
            VolumeLocation::Nowhere | VolumeLocation::Storage => vec![draw_storage(None), node],
            VolumeLocation::OtherNode | VolumeLocation::OwnNode => vec![node],
        };
        let picture = Picture { nodes };
        vec![Frame { at, picture }]
    }
}

/// Draws the storage backend, with the volume if it is there.
fn draw_storage(volume: Option<&str>) -> NodePicture {
    draw_node("", NodeState::Storage, volume, None)
}

/// Draws a node with at most one volume and one pod.
fn draw_node(
    name: &str,
    state: NodeState,
    volume: Option<&str>,
    pod: Option<(&str, PodState)>,
) -> NodePicture {
    let pod = pod.map(|(name, state)| PodPicture {
        name: name.into(),
        state,
    });
    NodePicture {
        name: name.into(),
        state,
        volume: volume.map(Into::into),
        pods: pod.into_iter().collect(),
    }
}

/// Returns the name of the diagnosed object if it is of this kind (such as `pod/`), or else the
/// name of a related object that is.
fn object_name<'a>(diagnostic: &'a LocalizedDiagnostic, kind: &str) -> Option<&'a str> {
    diagnostic
        .object
        .strip_prefix(kind)
        .or_else(|| related_object(diagnostic, kind, ""))
}

/// Returns the object of a kind that is closest to the root cause, other than `except`.
fn related_object<'a>(
    diagnostic: &'a LocalizedDiagnostic,
    kind: &str,
    except: &str,
) -> Option<&'a str> {
    let objects = diagnostic
        .reasons
        .iter()
        .rev()
        .flat_map(|reason| &reason.objects);
    objects
        .filter_map(|object| object.strip_prefix(kind))
        .find(|name| !["", "?", except].contains(name))
}

/// Returns whether a pod has yet to start.
fn is_waiting(pod: &Pod) -> bool {
    !matches!(
        pod.status.value(),
        Some(
            PodStatus::Running
                | PodStatus::Terminating
                | PodStatus::Completed
                | PodStatus::Unknown
                | PodStatus::NodeLost
        )
    )
}
