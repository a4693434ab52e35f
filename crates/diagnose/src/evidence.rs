//! Derives the current state of objects from the parsed input: the latest event of an object, the
//! lifecycle state of a pod, whether a node is reachable. Nothing here is a prediction.

mod claim;
mod node;
mod pod;

pub(crate) use claim::{ClaimLife, Growth};
pub(crate) use node::NodeLife;
pub(crate) use pod::{Life, may_finish, owner, workload_of};

use crate::convert::Index;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tsunagu_kubectl::message::{Message, What};
use tsunagu_kubectl::observed::{
    Attachment, Claim, Event, Kind, Meta, Object, Observation, Pod, REPEAT_INTERVAL, Situation, Volume,
    VolumeStatus, When, Workload, many_nodes, text,
};
use tsunagu_kubectl::placeholder;

/// The maximum number of events of one message kind that are considered per object.
const MOST_ALIKE: usize = 16;

/// The object that a diagnostic is about.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'s> {
    Pod(&'s Pod),
    Claim(&'s Claim),
    Volume(&'s Volume),
}

impl<'s> Subject<'s> {
    /// Looks up an object such as `pod/web-0` or `pvc/?`.
    pub(crate) fn named(seen: &'s Situation, namespace: &str, object: &str) -> Option<Subject<'s>> {
        let (kind, name) = object.trim_end_matches('?').split_once('/').unwrap_or(("pod", object));
        match Kind::named(kind) {
            Kind::Pod => seen.pods.get(namespace, name).map(Subject::Pod),
            Kind::Pvc => seen.claims.get(namespace, name).map(Subject::Claim),
            Kind::Pv => seen.volumes.get("", name).map(Subject::Volume),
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
    pub(crate) seen: &'s Situation,
    pub(crate) index: Index<'s>,
    /// The events, keyed by the kind, name and namespace of their object.
    pub(crate) events: BTreeMap<(Kind, &'s str, &'s str), Vec<&'s Event>>,
    /// The workloads whose replica counts are in the input, keyed by kind, namespace and name.
    pub(crate) workloads: BTreeMap<(Kind, &'s str, &'s str), &'s Workload>,
}

impl<'s> Evidence<'s> {
    pub(crate) fn new(seen: &'s Situation) -> Evidence<'s> {
        let manifests = [Kind::Deployment, Kind::StatefulSet]
            .into_iter()
            .flat_map(|kind| seen.workloads(kind).iter().map(move |one| (kind, one)));
        let workloads = manifests
            .chain(seen.workload_rows.iter().map(|(kind, one)| (*kind, one)))
            .filter(|(_, one)| one.ready_replicas.is_some())
            .map(|(kind, one)| ((kind, one.meta.namespace.as_str(), one.meta.name.as_str()), one))
            .collect();
        let mut evidence = Evidence { seen, workloads, index: Index::new(seen), events: BTreeMap::new() };
        for event in &seen.events {
            evidence.events.entry((event.kind, &event.name, &event.namespace)).or_default().push(event);
        }
        // A log can repeat a message thousands of times. Keep only its first and most recent
        // occurrences.
        for events in evidence.events.values_mut().filter(|events| events.len() > MOST_ALIKE) {
            events.sort_by_key(|event| (event.message.what as u8, Reverse(event.last.ago)));
            let alike = events.chunk_by(|one, other| one.message.what == other.message.what);
            *events = alike
                .flat_map(|all| all[..1].iter().chain(&all[all.len().saturating_sub(MOST_ALIKE).max(1)..]))
                .copied()
                .collect();
        }
        evidence
    }

    /// Returns whether an object is, or may be, in an unhealthy state.
    pub(crate) fn waits(&self, subject: Subject<'_>) -> bool {
        match subject {
            Subject::Pod(pod) => match self.life(pod) {
                Life::Running => match self.home(pod).1 {
                    NodeLife::Silent | NodeLife::OutOfService => true,
                    NodeLife::Gone if pod.claim_names().next().is_some() => true,
                    NodeLife::Unknown | NodeLife::Gone => self.lost(pod).is_some(),
                    NodeLife::Ready => false,
                },
                life => !matches!(life, Life::Over | Life::Stopped | Life::Unknown),
            },
            Subject::Claim(claim) => !matches!(self.claim_life(claim), ClaimLife::Bound),
            Subject::Volume(volume) => {
                volume.status.is(VolumeStatus::Terminating)
                    || self.left_behind(volume).is_some()
                    || self.last(volume, &[What::DeleteFailed]).is_some()
            }
        }
    }

    /// Returns when the object became Pending or Terminating.
    pub(crate) fn waited(&self, subject: Subject<'_>) -> Option<When> {
        match subject {
            Subject::Pod(pod) if matches!(self.life(pod), Life::Unplaced | Life::Placed) => {
                let scheduled = self.last(pod, &[What::Scheduled]).map(|event| event.last);
                scheduled.or_else(|| self.first_seen(pod))
            }
            Subject::Claim(claim) if matches!(self.claim_life(claim), ClaimLife::Pending) => {
                self.first_seen(claim)
            }
            _ => Some(subject.meta().deleted.as_ref()?.value),
        }
    }

    fn first_seen(&self, object: &impl Object) -> Option<When> {
        self.events_of(object)
            .map(|event| event.first)
            .chain([object.meta().made])
            .max_by_key(|when| when.ago)
    }

    /// Returns the events of an object.
    pub(crate) fn events_of<'a, T: Object>(&'a self, object: &'a T) -> impl Iterator<Item = &'s Event> {
        let Meta { namespace, name, .. } = object.meta();
        let name = if [placeholder::POD, placeholder::CLAIM].contains(&name.as_str()) { "" } else { name };
        // An unknown namespace matches any namespace.
        let named = self.events.range((T::KIND, name, "")..).take_while(move |((kind, of, within), _)| {
            (*kind, *of) == (T::KIND, name) && (namespace.is_empty() || within.is_empty())
        });
        let own = self.events.get(&(T::KIND, name, namespace)).filter(|_| !namespace.is_empty());

        named.map(|(_, events)| events).chain(own).flatten().copied()
    }

    /// Returns the newest event of an object that matches `predicate`.
    pub(crate) fn newest(&self, object: &impl Object, is: impl Fn(&Event) -> bool) -> Option<&'s Event> {
        newest(self.events_of(object).filter(|event| is(event)))
    }

    /// Returns the newest event of an object whose message is one of `kinds`.
    pub(crate) fn last(&self, object: &impl Object, says: &[What]) -> Option<&'s Event> {
        self.newest(object, |event| says.contains(&event.message.what))
    }

    /// Returns an event and its other occurrences on the same object. Messages that differ only in
    /// a request ID are separate events, and one event may appear in several outputs.
    pub(crate) fn occurrences<'a>(&'a self, event: &'a Event) -> Vec<&'a Event> {
        let Event { namespace, name, message, .. } = event;
        let pod = self.seen.pods.get(namespace, name).filter(|_| event.kind == Kind::Pod);
        let claim = self.seen.claims.get(namespace, name).filter(|_| event.kind == Kind::Pvc);
        let all = pod
            .into_iter()
            .flat_map(|pod| self.events_of(pod))
            .chain(claim.into_iter().flat_map(|claim| self.events_of(claim)));
        let same = |other: &Message| {
            (other.what, other.fault, other.get("volume"))
                == (message.what, message.fault, message.get("volume"))
        };
        let mut found: Vec<&Event> = all.filter(|other| same(&other.message)).collect();
        // Occurrences before a longer gap belong to a separate incident.
        found.sort_by_key(|one| one.last.ago);
        let mut began = event.first.ago;
        found.retain(|one| {
            let continuous =
                began.is_none_or(|began| one.last.ago <= Some(began.saturating_add(REPEAT_INTERVAL)));
            began = began.max(one.first.ago.filter(|_| continuous));
            continuous
        });
        found.push(event);
        found
    }

    /// Returns whether a PV may need a VolumeAttachment. A complete manifest without `csi`
    /// describes NFS, a local volume or similar.
    pub(crate) fn attachable(&self, volume: &Volume) -> bool {
        match text(&volume.driver) {
            Some(driver) => {
                self.seen.drivers.get("", driver).is_none_or(|driver| driver.attaches != Some(false))
            }
            None => volume.provisioned.is_none(),
        }
    }

    pub(crate) fn attachment(&self, volume: &str, node: &str) -> Option<&'s Attachment> {
        self.index.attachments(volume).iter().copied().find(|one| text(&one.node) == Some(node))
    }

    /// Returns the VolumeAttachment of a PV to a node other than `node`.
    pub(crate) fn attached_elsewhere(&self, volume: &str, here: &str) -> Option<&'s Attachment> {
        let all = self.index.attachments(volume).iter().copied();
        all.filter(|one| text(&one.node) != Some(here) && (one.attached.is_none() || one.is_attached()))
            .max_by_key(|one| one.detach_error.is_some())
    }

    /// Returns a VolumeAttachment whose detach has failed. That is the only way for a single-node
    /// volume to be attached to a second node.
    pub(crate) fn left_behind(&self, volume: &Volume) -> Option<&'s Attachment> {
        let all = || self.index.attachments(&volume.meta.name).iter().copied();
        all().find(|one| one.detach_error.is_some()).or_else(|| {
            let attached = all().filter(|one| one.is_attached());
            let twice = volume.modes.value().is_some_and(|modes| !modes.is_empty())
                && !many_nodes(&volume.modes)
                && attached.clone().count() > 1;
            let claim = volume.claim_ref();
            let used = |one: &Attachment| {
                claim.is_some_and(|(namespace, name)| {
                    self.index.users(namespace, name).any(|pod| pod.on() == text(&one.node))
                })
            };
            attached.filter(|one| twice && !used(one)).max_by_key(|one| one.meta.made.ago)
        })
    }
}

/// Returns the newest event. Ties go to the one that appears last in the input.
pub(crate) fn newest<'e>(events: impl Iterator<Item = &'e Event>) -> Option<&'e Event> {
    events.reduce(|best, event| {
        if event.older_than(best) || !best.older_than(event) && event.lines < best.lines {
            best
        } else {
            event
        }
    })
}
