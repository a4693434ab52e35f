//! Determines the lifecycle state of a pod and its latest messages.

use super::{Evidence, NodeHealth};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tsunagu_parser::Lines;
use tsunagu_parser::message::{Fault, FilterReason, Message, MessageKind, reasons};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Event, Fact, Kind, Node, Observation, ObservedState, Owner, Pod, PodStatus,
    non_empty, text,
};

/// The lifecycle state of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PodLifecycle {
    /// The pod has not been scheduled.
    Unscheduled,
    /// The pod is scheduled but not yet running.
    Scheduled,
    Running,
    /// The pod is being deleted.
    Terminating,
    /// Its containers have terminated and will not be restarted.
    Finished,
    /// Its containers keep crashing or cannot be created, for example for lack of an image.
    Failing,
    /// Events show that its containers were killed.
    Stopped,
    Unknown,
}

/// How long the cluster-autoscaler waits for a node, in seconds (`--max-node-provision-time`).
const NODE_PROVISION_SECS: u64 = 900;
/// The maximum number of PVCs that are attributed to a pod whose spec is not in the input.
const MAX_GUESSED_CLAIMS: usize = 2;
/// The length of the random suffix that the API server appends to `generateName`.
const GENERATED_SUFFIX_LEN: usize = 5;
/// The maximum length of a name that the API server generates.
const MAX_GENERATED_NAME_LEN: usize = 63;

impl<'s> Evidence<'s> {
    pub(crate) fn lifecycle(&self, pod: &Pod) -> PodLifecycle {
        let node = text(&pod.node);
        let Some(status) = pod.status.value() else {
            return self.lifecycle_from_events(pod);
        };
        match status {
            PodStatus::Running => PodLifecycle::Running,
            PodStatus::Terminating => PodLifecycle::Terminating,
            _ if pod.is_finished() => PodLifecycle::Finished,
            PodStatus::Pending if node.is_some_and(|node| !node.is_empty()) => {
                PodLifecycle::Scheduled
            }
            // The `Node` line may have been cut out of `kubectl describe pod`.
            PodStatus::Pending
                if node.is_none()
                    && self.scheduling_evidence(pod).is_some_and(|it| it.described) =>
            {
                PodLifecycle::Scheduled
            }
            PodStatus::Pending | PodStatus::SchedulingGated => PodLifecycle::Unscheduled,
            PodStatus::ContainerCreating | PodStatus::PodInitializing => PodLifecycle::Scheduled,
            // The node is unreachable, so the containers have to be assumed to be still running.
            PodStatus::Unknown | PodStatus::NodeLost => PodLifecycle::Running,
            status if status.is_init_progress() => PodLifecycle::Scheduled,
            status if status.is_container_failure() => PodLifecycle::Failing,
            _ => PodLifecycle::Unknown,
        }
    }

    fn lifecycle_from_events(&self, pod: &Pod) -> PodLifecycle {
        let last = self.latest_event_matching(pod, |event| {
            matches!(
                event.message.kind,
                MessageKind::Started
                    | MessageKind::Killing
                    | MessageKind::ImageFailed
                    | MessageKind::CrashLoop
                    | MessageKind::ConfigMissing
                    | MessageKind::Evicting
                    | MessageKind::Unschedulable
                    | MessageKind::BindingFailed
            )
        });
        match last.map(|event| event.message.kind) {
            Some(MessageKind::Started) => PodLifecycle::Running,
            Some(MessageKind::Killing) => PodLifecycle::Stopped,
            Some(MessageKind::Evicting) => PodLifecycle::Terminating,
            // If the latest event is a scheduling failure, the pod is unscheduled. Any earlier
            // container events belong to a previous pod with the same name.
            Some(MessageKind::Unschedulable | MessageKind::BindingFailed) => {
                match self.scheduling_evidence(pod) {
                    Some(_) => PodLifecycle::Scheduled,
                    None => PodLifecycle::Unscheduled,
                }
            }
            Some(_) => PodLifecycle::Failing,
            None if self.has_event(pod, MessageKind::Scheduled) => PodLifecycle::Scheduled,
            None => self.lifecycle_from_volume_events(pod),
        }
    }

    /// Returns an event that only a pod with a node can have, unless scheduling has failed since.
    pub(crate) fn scheduling_evidence(&self, pod: &Pod) -> Option<&'s Event> {
        use MessageKind::{BindingFailed, MountTimeout, Scheduled, Unschedulable};
        let failure = self.latest_event(pod, &[Unschedulable, BindingFailed]);
        self.latest_event_matching(pod, |event| {
            let kind = event.message.kind;
            (is_attach_or_mount(kind) || matches!(kind, Scheduled | MountTimeout))
                && failure.is_none_or(|failure| !event.is_older_than(failure))
        })
    }

    /// Infers the state of a pod that has no events about its scheduling or its containers.
    fn lifecycle_from_volume_events(&self, pod: &Pod) -> PodLifecycle {
        let is_claim_error = |event: &Event| {
            matches!(
                event.message.kind,
                MessageKind::ClaimMissing | MessageKind::ClaimDeleted | MessageKind::ClaimLost
            )
        };
        let implies_scheduled = |event: &Event| {
            !is_claim_error(event)
                && !matches!(
                    event.message.kind,
                    MessageKind::Other | MessageKind::CreateFailed | MessageKind::PodCreated
                )
        };
        let is_unmounting = |event: &Event| event.message.kind == MessageKind::UnmountFailed;
        if self.events_of(pod).any(is_unmounting) {
            PodLifecycle::Terminating
        } else if self.events_of(pod).any(implies_scheduled) {
            PodLifecycle::Scheduled
        } else if self.events_of(pod).any(is_claim_error) {
            PodLifecycle::Unscheduled
        } else {
            PodLifecycle::Unknown
        }
    }

    /// Returns the state of a scheduled pod, or `None` if the input does not confirm it.
    ///
    /// A pod that appears only in events may no longer exist. Its state is therefore confirmed only
    /// if the input has all of its events, and they do not show that its node was unreachable.
    pub(crate) fn confirmed_lifecycle(&self, pod: &Pod) -> Option<PodLifecycle> {
        // `kubectl describe node` lists the non-terminated pods without their status. Unless the
        // node is Ready, assume that such a pod is still running.
        if pod.status.is_none() && pod.listed_by_node && self.node_of(pod).1 != NodeHealth::Ready {
            return Some(PodLifecycle::Running);
        }
        let confirmed = pod.status.is_some()
            || (self.observed.has_all_events(Kind::Pod, &pod.meta.name)
                && self.node_lost_evidence(pod).is_none());
        Some(self.lifecycle(pod)).filter(|lifecycle| {
            confirmed && !matches!(lifecycle, PodLifecycle::Unscheduled | PodLifecycle::Unknown)
        })
    }

    /// Returns the scheduler's latest message about a pod. The PodScheduled condition is preferred:
    /// a repeated FailedScheduling event keeps its first message even when the reason has changed.
    pub(crate) fn scheduler_message(&self, pod: &Pod) -> Option<(Message, Lines)> {
        use MessageKind::{
            BindingFailed, ClaimDeleted, ClaimLost, ClaimMissing, ScaleUp, Unschedulable,
        };
        // Prefer a recent scale-up event from the cluster-autoscaler, because the scheduler keeps
        // reporting failures while the new node starts.
        let scaling = self
            .latest_event(pod, &[ScaleUp])
            .filter(|event| event.first_seen.min_age_secs <= Some(NODE_PROVISION_SECS));
        let from_event = |event: &Event| (event.message.clone(), event.lines);
        let event = self.latest_event(
            pod,
            &[
                BindingFailed,
                ClaimDeleted,
                ClaimLost,
                ClaimMissing,
                Unschedulable,
            ],
        );
        let condition = pod
            .message
            .as_ref()
            .map(|fact| (Message::parse(&fact.value), (fact.line, fact.line)));
        let condition = condition.filter(|(message, _)| message.kind != MessageKind::Other);
        scaling
            .map(from_event)
            .or(condition)
            .or(event.map(from_event))
    }

    /// Returns an event in which a pod waited for PVCs that bind regardless of where it can run.
    pub(crate) fn immediate_binding_evidence(&self, pod: &Pod) -> Option<&'s Event> {
        self.latest_event_matching(pod, |event| {
            event.message.text.contains("unbound immediate")
        })
    }

    /// Returns whether a scheduler message reports a cordoned node although no node is cordoned
    /// now. Even a truncated node list shows this, if it has as many nodes as the message counts.
    pub(crate) fn is_cordon_outdated(&self, message: &Message) -> bool {
        let observed = self.observed;
        let reported = reasons(&message.text);
        let node_count: usize = reported.iter().map(|reason| reason.count as usize).sum();
        reported
            .iter()
            .any(|reason| reason.kind == FilterReason::Cordoned)
            && (observed.lists(Kind::Node) || observed.has_incomplete_document)
            && !observed.nodes.iter().any(Node::is_cordoned)
            && node_count <= observed.nodes.iter().len()
    }

    /// Returns whether the scheduler is waiting for the PVC of a pod's generic ephemeral volume to
    /// be created. A Pending PVC in the input takes precedence over the scheduler's message.
    pub(crate) fn awaits_ephemeral_claim(&self, pod: &Pod) -> bool {
        let is_reported = self.scheduler_message(pod).is_some_and(|(message, _)| {
            message
                .text
                .contains("waiting for ephemeral volume controller")
        });
        is_reported
            && !self
                .claims_of(pod)
                .into_iter()
                .any(|claim| self.is_pending(claim))
    }

    /// Returns an event that shows that a pod's volumes are mounted. The sandbox is created and
    /// images are pulled only after that.
    pub(crate) fn mount_evidence(&self, pod: &Pod) -> Option<&'s Event> {
        self.latest_event_matching(pod, |event| {
            matches!(event.reason.as_str(), "Pulling" | "Pulled")
                || event.message.kind == MessageKind::SandboxFailed
        })
    }

    /// Returns the latest unresolved error for each volume of a scheduled pod, newest first.
    pub(crate) fn volume_errors(&self, pod: &Pod) -> Vec<&'s Event> {
        let mount_evidence = self.mount_evidence(pod);
        let mut latest: BTreeMap<Option<&str>, &Event> = BTreeMap::new();
        for event in self.events_of(pod) {
            let kind = event.message.kind;
            let is_unresolved = is_attach_or_mount(kind)
                && mount_evidence.is_none_or(|mounted| !event.is_older_than(mounted));
            if kind == MessageKind::ConfigMissing || is_unresolved {
                // If neither event is older, prefer the one from the later stage: a mount failure
                // over a successful attach, and that over an attach error.
                let stage = |event: &Event| {
                    [MessageKind::Attached, MessageKind::MountFailed]
                        .iter()
                        .position(|kind| *kind == event.message.kind)
                };
                let current = latest.entry(event.message.get("volume")).or_insert(event);
                if current.is_older_than(event)
                    || (!event.is_older_than(current) && stage(event) >= stage(current))
                {
                    *current = event;
                }
            }
        }

        latest.retain(|volume, event| {
            let attachment = volume
                .zip(pod.node_name())
                .and_then(|(volume, node)| self.attachment(volume, node));
            let is_resolved = event.message.kind.is_multi_attach()
                && attachment.is_some_and(|attachment| {
                    // If the volume's only VolumeAttachment is for this node, the volume has been
                    // detached from the other node, even if this attach has not finished yet.
                    let is_only_attachment = self.observed.lists(Kind::VolumeAttachment)
                        && volume.is_some_and(|volume| self.index.attachments(volume).len() == 1);
                    (attachment.is_attached() || is_only_attachment)
                        && attachment.meta.deletion_requested_at.is_none()
                });
            // The kubelet can get to a pod before it sees that its PVC is bound.
            let claim = event
                .message
                .get("claim")
                .filter(|_| event.message.fault == Fault::ClaimUnbound);
            let claim = claim.and_then(|name| self.observed.claims.get(&pod.meta.namespace, name));
            let is_bound = claim.is_some_and(|claim| claim.status.is(ClaimStatus::Bound));
            event.message.kind != MessageKind::Attached && !is_resolved && !is_bound
        });

        let mut errors: Vec<&Event> = latest.into_values().collect();
        if errors.iter().any(|event| !event.is_outdated()) {
            // Drop old errors, because an ongoing error is reported repeatedly. The exception is
            // Multi-Attach, which is reported only once.
            errors.retain(|event| !event.is_outdated() || event.message.kind.is_multi_attach());
        }
        errors.sort_by_key(|event| (event.last_seen.min_age_secs, Reverse(event.lines)));
        errors
    }

    /// Returns a file system error in the logs of a pod. If the input omits the `kubectl logs`
    /// command, the logs could come from any pod, so they match every pod.
    pub(crate) fn io_error(&self, pod: &Pod) -> Option<&'s Fact<&'static str>> {
        self.observed
            .io_errors
            .get(&pod.meta.name)
            .or(self.observed.io_errors.get(""))
    }

    /// Returns another pod that uses this PVC on a different node.
    pub(crate) fn consumer_on_other_node(&self, pod: &Pod, claim: &str) -> Option<&'s Pod> {
        const PREFERENCE: [PodLifecycle; 5] = [
            PodLifecycle::Running,
            PodLifecycle::Failing,
            PodLifecycle::Terminating,
            PodLifecycle::Scheduled,
            PodLifecycle::Finished,
        ];
        self.index
            .consumers(&pod.meta.namespace, claim)
            .filter(|other| {
                other.meta.name != pod.meta.name
                    && other.node_name().is_some()
                    && other.node_name() != pod.node_name()
            })
            .filter_map(|other| {
                let lifecycle = self.lifecycle(other);
                let rank = PREFERENCE.iter().position(|state| *state == lifecycle)?;
                Some((rank, other))
            })
            .min_by_key(|(rank, _)| *rank)
            .map(|(_, other)| other)
    }

    /// Returns the PVCs that a pod mounts.
    ///
    /// If the pod's spec is not in the input, returns the PVCs whose `Used By` field or events
    /// mention the pod. If there are none, the PVCs are guessed, but only for a pod that is the
    /// only pod, or the only unscheduled pod, in its namespace.
    pub(crate) fn claims_of(&self, pod: &Pod) -> Vec<&'s Claim> {
        if pod.claims.is_some() {
            return pod
                .claim_names()
                .filter_map(|name| self.observed.claims.get(&pod.meta.namespace, name))
                .collect();
        }

        let candidates = || {
            self.observed
                .claims
                .iter()
                .filter(|claim| claim.meta.may_be_in(&pod.meta.namespace))
        };
        let mentions_pod = |claim: &&Claim| {
            let used_by = claim.used_by.as_ref();
            used_by.is_some_and(|pods| pods.value.contains(&pod.meta.name))
                || self
                    .events_of(*claim)
                    .any(|event| event.message.get("pod") == Some(&pod.meta.name))
        };
        let claims: Vec<&Claim> = candidates().filter(mentions_pod).collect();
        let is_pod_in_input = self.observed.pods.get("", &pod.meta.name).is_some();
        if !claims.is_empty() || !is_pod_in_input {
            return claims;
        }

        let mut others = self
            .observed
            .pods
            .iter()
            .filter(|other| {
                other.meta.name != pod.meta.name && other.meta.may_be_in(&pod.meta.namespace)
            })
            .peekable();
        let is_alone = others.peek().is_none();
        // If this is the only unscheduled pod and the scheduler reports unbound PVCs, assume that
        // the Pending PVCs are its own. The other pods are scheduled, so they do not use them.
        let unbound = self
            .scheduler_message(pod)
            .is_some_and(|(message, _)| message.reports(FilterReason::Unbound));
        if unbound
            && self.lifecycle(pod) == PodLifecycle::Unscheduled
            && others.all(|other| self.lifecycle(other) != PodLifecycle::Unscheduled)
        {
            let is_free = |claim: &Claim| is_alone || claim.used_by.is_none();
            let pending = candidates().filter(|claim| is_free(claim) && self.is_pending(claim));
            let pending = Vec::from_iter(pending.take(MAX_GUESSED_CLAIMS));
            if !pending.is_empty() {
                return pending;
            }
        }
        if is_alone {
            let attaching = self.latest_event_matching(pod, |event| {
                event.message.kind.is_multi_attach()
                    || event.message.kind == MessageKind::AttachFailed
            });
            let volume = attaching.and_then(|event| event.message.get("volume"));
            let fits = |claim: &&Claim| match (volume, non_empty(&claim.volume)) {
                (Some(wanted), Some(bound)) => wanted == bound,
                // Do not guess a bound PVC from a specific namespace if the pod's namespace is
                // unknown. A fix could then act on an unrelated PV.
                (None, Some(_)) => {
                    claim.meta.namespace.is_empty() || !pod.meta.namespace.is_empty()
                }
                (_, None) => true,
            };
            return candidates().filter(fits).take(MAX_GUESSED_CLAIMS).collect();
        }
        Vec::new()
    }
}

/// Returns whether a message reports the result of attaching or mounting one volume.
pub(super) fn is_attach_or_mount(kind: MessageKind) -> bool {
    use MessageKind::{AttachFailed, Attached, MountFailed};
    kind.is_multi_attach() || matches!(kind, Attached | AttachFailed | MountFailed)
}

/// Returns whether a pod runs to completion: it is owned by a Job, or is named like the pod of a
/// Job.
pub(crate) fn may_finish(pod: &Pod) -> bool {
    match pod.owner.value() {
        Some(owner) => owner.as_ref().is_some_and(|owner| owner.kind == Kind::Job),
        None => infer_owner(&pod.meta.name).is_none() && has_generated_suffix(&pod.meta.name),
    }
}

/// Returns whether `part` has only the characters of generated name suffixes (apimachinery
/// `rand.SafeEncodeString`).
fn is_generated(part: &str) -> bool {
    part.bytes()
        .all(|byte| b"bcdfghjklmnpqrstvwxz2456789".contains(&byte))
}

/// Infers the owning StatefulSet or ReplicaSet from the name of a pod.
pub(crate) fn infer_owner(pod: &str) -> Option<Owner> {
    let (rest, suffix) = pod.rsplit_once('-')?;
    // A short number is taken to be an ordinal. A longer one could be a random suffix.
    if suffix.len() < 4 && suffix.parse::<u16>().is_ok() {
        return Some(Owner::new(Kind::StatefulSet, rest));
    }
    // A generated name is cut to this length, which removes the hyphen and the end of the hash.
    if pod.len() == MAX_GENERATED_NAME_LEN
        && suffix.len() > GENERATED_SUFFIX_LEN
        && is_generated(suffix)
    {
        return Some(Owner::new(
            Kind::ReplicaSet,
            &pod[..pod.len() - GENERATED_SUFFIX_LEN],
        ));
    }
    let (_, hash) = rest.rsplit_once('-')?;
    // The pod names of a CronJob look like those of a Deployment, but have a timestamp (minutes
    // since 1970) in place of the template hash.
    let is_timestamp = hash.len() == 8 && hash.parse::<u32>().is_ok();
    let is_template_hash = !is_timestamp && (8..=10).contains(&hash.len()) && is_generated(hash);
    (is_template_hash && has_generated_suffix(pod)).then(|| Owner::new(Kind::ReplicaSet, rest))
}

/// Returns whether a name ends with a random suffix, such as `-x7k2p`.
fn has_generated_suffix(name: &str) -> bool {
    name.rsplit_once('-')
        .is_some_and(|(_, suffix)| suffix.len() == GENERATED_SUFFIX_LEN && is_generated(suffix))
}

/// Returns the Deployment or StatefulSet behind an object such as `pod/web-0` or
/// `replicaset/web-5d7`. For a pod whose owner is not in the input, this is inferred from its name.
pub(crate) fn workload_of(
    observed: &ObservedState,
    namespace: &str,
    object: &str,
) -> Option<(Kind, String)> {
    let controller = match object.strip_prefix("pod/") {
        Some(name) => {
            let pod = observed.pods.get(namespace, name);
            match pod.and_then(|pod| pod.owner.value()) {
                Some(owner) => owner.clone()?,
                None => infer_owner(name)?,
            }
        }
        None => Owner::parse(object)?,
    };
    match controller.kind {
        Kind::ReplicaSet => Some((Kind::Deployment, controller.name.rsplit_once('-')?.0.into())),
        Kind::StatefulSet => Some((Kind::StatefulSet, controller.name)),
        _ => None,
    }
}
