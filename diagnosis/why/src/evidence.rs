//! Derives the current state of objects from the parsed input: the latest event of an object, the
//! lifecycle state of a pod, whether a node is reachable. Nothing here is a prediction.

mod claim;
mod known_error;
mod node;
mod pod;
mod stage;
mod storage_terms;
mod topology;
mod values;

pub(crate) use claim::{ClaimState, Expansion, similar_claim};
pub(crate) use known_error::{KnownError, Source, failed_operation, is_driver_name};
pub(crate) use node::NodeHealth;
pub(crate) use pod::{PodLifecycle, infer_owner, may_finish, workload_of};
pub(crate) use stage::{MODIFY_FAILED, failing_stage, stage_of_reason, words};
pub(crate) use storage_terms::mentions_storage;

use crate::fix::Returns;
use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use topology::TopologyIndex;
use tsunagu_catalog::{Surroundings, catalog};
use tsunagu_convert::Index;
use tsunagu_parser::message::{Message, MessageKind};
use tsunagu_parser::observed::{
    Attachment, Claim, Event, Kind, Meta, Object, Observation, ObservedState, ObservedTime, Pod,
    REPEAT_INTERVAL_SECS, Volume, VolumeStatus, Workload, is_multi_node, text,
};
use tsunagu_parser::unnamed::Unnamed;

/// How many of the newest events of each message kind are kept per object.
const MAX_SIMILAR_EVENTS: usize = 16;

/// The object that a diagnostic is about.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'s> {
    Pod(&'s Pod),
    Claim(&'s Claim),
    Volume(&'s Volume),
}

impl<'s> Subject<'s> {
    /// Looks up an object such as `pod/web-0`. The kind defaults to `pod`, and `?`, as in `pvc/?`,
    /// stands for a name that the input does not show.
    pub(crate) fn find(
        observed: &'s ObservedState,
        namespace: &str,
        object: &str,
    ) -> Option<Subject<'s>> {
        let (kind, name) = object
            .trim_end_matches('?')
            .split_once('/')
            .unwrap_or(("pod", object));
        match Kind::from_name(kind) {
            Kind::Pod => observed.pods.get(namespace, name).map(Subject::Pod),
            Kind::Pvc => observed.claims.get(namespace, name).map(Subject::Claim),
            Kind::Pv => observed.volumes.get("", name).map(Subject::Volume),
            _ => None,
        }
    }

    pub(crate) fn meta(self) -> &'s Meta {
        match self {
            Subject::Pod(pod) => &pod.meta,
            Subject::Claim(claim) => &claim.meta,
            Subject::Volume(volume) => &volume.meta,
        }
    }

    pub(crate) fn kind(self) -> Kind {
        match self {
            Subject::Pod(_) => Kind::Pod,
            Subject::Claim(_) => Kind::Pvc,
            Subject::Volume(_) => Kind::Pv,
        }
    }
}

/// The observed state, with indexes for frequent lookups.
pub(crate) struct Evidence<'s> {
    pub(crate) observed: &'s ObservedState,
    pub(crate) index: Index<'s>,
    pub(crate) topology: TopologyIndex<'s>,
    /// The events, keyed by the kind, name and namespace of their object.
    pub(crate) events: BTreeMap<(Kind, &'s str, &'s str), Vec<&'s Event>>,
    /// The workloads whose replica counts are in the input, keyed by kind, namespace and name.
    pub(crate) workloads: BTreeMap<(Kind, &'s str, &'s str), &'s Workload>,
    pub(crate) returns: Returns,
    /// The whole input, which some catalog rules search for additional patterns.
    surroundings: Surroundings<'static, 's>,
    /// The first input line with each clue that has been looked for, by the text of the clue.
    clue_lines: RefCell<BTreeMap<String, u32>>,
}

impl<'s> Evidence<'s> {
    pub(crate) fn new(observed: &'s ObservedState) -> Evidence<'s> {
        let manifests = [Kind::Deployment, Kind::StatefulSet]
            .into_iter()
            .flat_map(|kind| {
                observed
                    .workloads(kind)
                    .iter()
                    .map(move |workload| (kind, workload))
            });
        let rows = observed
            .workload_rows
            .iter()
            .map(|(kind, workload)| (*kind, workload));
        let mut workloads = BTreeMap::new();
        for (kind, workload) in manifests.chain(rows) {
            if workload.ready_replicas.is_some() {
                let Meta {
                    namespace, name, ..
                } = &workload.meta;
                workloads.insert((kind, namespace.as_str(), name.as_str()), workload);
            }
        }

        let mut evidence = Evidence {
            clue_lines: RefCell::default(),
            returns: Returns::default(),
            observed,
            workloads,
            index: Index::new(observed),
            topology: TopologyIndex::new(observed),
            events: BTreeMap::new(),
            surroundings: catalog().surroundings(&observed.unredacted_input),
        };
        for event in &observed.events {
            evidence
                .events
                .entry((event.kind, &event.name, &event.namespace))
                .or_default()
                .push(event);
        }
        for events in evidence.events.values_mut() {
            if events.len() > MAX_SIMILAR_EVENTS {
                drop_excess_events(events);
            }
        }
        evidence
    }

    /// Returns whether an object is, or may be, in an unhealthy state.
    pub(crate) fn is_blocked(&self, subject: Subject<'_>) -> bool {
        match subject {
            Subject::Pod(pod) => match self.lifecycle(pod) {
                PodLifecycle::Running => match self.node_of(pod).1 {
                    NodeHealth::NotReady | NodeHealth::OutOfService => true,
                    NodeHealth::Deleted if pod.claim_names().next().is_some() => true,
                    NodeHealth::Unknown | NodeHealth::Deleted => {
                        self.node_lost_evidence(pod).is_some()
                    }
                    NodeHealth::Ready => false,
                },
                state => !matches!(
                    state,
                    PodLifecycle::Finished | PodLifecycle::Stopped | PodLifecycle::Unknown
                ),
            },
            Subject::Claim(claim) => !matches!(self.claim_state(claim), ClaimState::Bound),
            Subject::Volume(volume) => {
                volume.status.is(VolumeStatus::Terminating)
                    || self.stale_attachment(volume).is_some()
                    || self.has_event(volume, MessageKind::DeleteFailed)
            }
        }
    }

    /// Returns when the object became Pending or Terminating. For a Pending pod that has a
    /// `Scheduled` event, returns the time of that event.
    pub(crate) fn blocked_since(&self, subject: Subject<'_>) -> Option<ObservedTime> {
        match subject {
            Subject::Pod(pod)
                if matches!(
                    self.lifecycle(pod),
                    PodLifecycle::Unscheduled | PodLifecycle::Scheduled
                ) =>
            {
                let scheduled = self
                    .latest_event(pod, &[MessageKind::Scheduled])
                    .map(|event| event.last_seen);
                scheduled.or_else(|| self.first_observed(pod))
            }
            Subject::Claim(claim) if matches!(self.claim_state(claim), ClaimState::Pending) => {
                self.first_observed(claim)
            }
            _ => Some(subject.meta().deletion_requested_at.as_ref()?.value),
        }
    }

    fn first_observed(&self, object: &impl Object) -> Option<ObservedTime> {
        self.events_of(object)
            .map(|event| event.first_seen)
            .chain([object.meta().creation_timestamp])
            .max_by_key(|when| when.min_age_secs)
    }

    /// Returns the events of an object.
    pub(crate) fn events_of<'a, T: Object>(
        &'a self,
        object: &'a T,
    ) -> impl Iterator<Item = &'s Event> {
        let Meta {
            namespace, name, ..
        } = object.meta();
        // The events of an object whose name is not in the input are stored under an empty name.
        let name = if [Unnamed::Pod.name(), Unnamed::Claim.name()].contains(&name.as_str()) {
            ""
        } else {
            name
        };
        // An unknown namespace matches any namespace.
        let wildcard_matches = self.events.range((T::KIND, name, "")..).take_while(
            move |((kind, event_name, event_namespace), _)| {
                (*kind, *event_name) == (T::KIND, name)
                    && (namespace.is_empty() || event_namespace.is_empty())
            },
        );
        let exact_match = self
            .events
            .get(&(T::KIND, name, namespace))
            .filter(|_| !namespace.is_empty());

        wildcard_matches
            .map(|(_, events)| events)
            .chain(exact_match)
            .flatten()
            .copied()
    }

    /// Returns the newest event of an object that matches `predicate`.
    pub(crate) fn latest_event_matching(
        &self,
        object: &impl Object,
        predicate: impl Fn(&Event) -> bool,
    ) -> Option<&'s Event> {
        newest(self.events_of(object).filter(|event| predicate(event)))
    }

    /// Returns the newest event of an object whose message is one of `kinds`.
    pub(crate) fn latest_event(
        &self,
        object: &impl Object,
        kinds: &[MessageKind],
    ) -> Option<&'s Event> {
        self.latest_event_matching(object, |event| kinds.contains(&event.message.kind))
    }

    /// Returns whether an object has an event with this kind of message.
    pub(crate) fn has_event(&self, object: &impl Object, kind: MessageKind) -> bool {
        self.latest_event(object, &[kind]).is_some()
    }

    /// Returns `event` and the events that report the same error for the same pod or PVC during the
    /// current incident.
    ///
    /// Kubernetes records a repeated error as separate events if its message changes, for example
    /// because it contains a request ID. The result is not deduplicated.
    pub(crate) fn occurrences<'a>(&'a self, event: &'a Event) -> Vec<&'a Event> {
        let (namespace, name, message) = (&event.namespace, &event.name, &event.message);
        let mut occurrences: Vec<&Event> = match event.kind {
            Kind::Pod if let Some(pod) = self.observed.pods.get(namespace, name) => {
                self.events_of(pod).collect()
            }
            Kind::Pvc if let Some(claim) = self.observed.claims.get(namespace, name) => {
                self.events_of(claim).collect()
            }
            _ => Vec::new(),
        };
        let is_same_error = |other: &Message| {
            (other.kind, other.fault, other.get("volume"))
                == (message.kind, message.fault, message.get("volume"))
        };
        occurrences.retain(|other| is_same_error(&other.message));

        // Keep only the occurrences of the current incident. A gap of more than
        // `REPEAT_INTERVAL_SECS` separates it from earlier ones.
        occurrences.sort_by_key(|occurrence| occurrence.last_seen.min_age_secs);
        let mut incident_age = event.first_seen.min_age_secs;
        occurrences.retain(|occurrence| {
            let is_same_incident = incident_age.is_none_or(|incident_age| {
                occurrence.last_seen.min_age_secs
                    <= Some(incident_age.saturating_add(REPEAT_INTERVAL_SECS))
            });
            if is_same_incident {
                incident_age = incident_age.max(occurrence.first_seen.min_age_secs);
            }
            is_same_incident
        });
        occurrences.push(event);
        occurrences
    }

    /// Returns whether a PV may need a VolumeAttachment. It needs none if its CSIDriver sets
    /// `attachRequired: false`, or if it is known to have no CSI driver, like an NFS or local PV.
    pub(crate) fn is_attachable(&self, volume: &Volume) -> bool {
        match text(&volume.driver) {
            Some(driver) => self.index.requires_attach(driver),
            // `provisioned` is set only from a manifest or from `kubectl describe`, which would
            // also show a CSI driver. If it is unset, the PV may have a driver that is not shown.
            None => volume.provisioned.is_none(),
        }
    }

    pub(crate) fn attachment(&self, volume: &str, node: &str) -> Option<&'s Attachment> {
        self.index
            .disk_attachments(volume)
            .find(|attachment| text(&attachment.node) == Some(node))
    }

    /// Returns a VolumeAttachment of a PV's disk to a node other than `node`, preferring one with a
    /// detach error. Ignores those whose `status.attached` is false.
    pub(crate) fn attachment_to_other_node(
        &self,
        volume: &str,
        node: &str,
    ) -> Option<&'s Attachment> {
        self.index
            .disk_attachments(volume)
            .filter(|attachment| {
                text(&attachment.node) != Some(node)
                    && (attachment.attached.is_none() || attachment.is_attached())
            })
            .max_by_key(|attachment| attachment.detach_error.is_some())
    }

    /// Returns a VolumeAttachment of a PV whose detach has failed. Either it has a detach error, or
    /// it is the oldest unused attachment of a single-node volume that is attached to several
    /// nodes, which happens only after a failed detach.
    pub(crate) fn stale_attachment(&self, volume: &Volume) -> Option<&'s Attachment> {
        let attachments = || self.index.attachments(&volume.meta.name).iter().copied();
        if let Some(failed) = attachments().find(|attachment| attachment.detach_error.is_some()) {
            return Some(failed);
        }

        let attached = attachments().filter(|attachment| attachment.is_attached());
        let is_single_node = volume.modes.value().is_some_and(|modes| !modes.is_empty())
            && !is_multi_node(&volume.modes);
        if !is_single_node || attached.clone().count() <= 1 {
            return None;
        }
        let is_in_use = |attachment: &Attachment| {
            volume.claim_ref().is_some_and(|(namespace, name)| {
                self.index
                    .consumers(namespace, name)
                    .any(|pod| pod.node_name() == text(&attachment.node))
            })
        };
        attached
            .filter(|attachment| !is_in_use(attachment))
            .max_by_key(|attachment| attachment.meta.creation_timestamp.min_age_secs)
    }
}

/// Keeps only the oldest event and the `MAX_SIMILAR_EVENTS` newest events of each message kind. A
/// log can repeat a message thousands of times.
fn drop_excess_events(events: &mut Vec<&Event>) {
    events.sort_by_key(|event| {
        (
            event.message.kind as u8,
            Reverse(event.last_seen.min_age_secs),
        )
    });
    let mut kept = Vec::new();
    for group in events.chunk_by(|a, b| a.message.kind == b.message.kind) {
        let recent_start = group.len().saturating_sub(MAX_SIMILAR_EVENTS).max(1);
        kept.push(group[0]);
        kept.extend_from_slice(&group[recent_start..]);
    }
    *events = kept;
}

/// Returns the newest event. Ties go to the one that appears last in the input.
pub(crate) fn newest<'e>(events: impl Iterator<Item = &'e Event>) -> Option<&'e Event> {
    events.reduce(|best, event| {
        let loses_tie = !best.is_older_than(event) && event.lines < best.lines;
        if event.is_older_than(best) || loses_tie {
            best
        } else {
            event
        }
    })
}
