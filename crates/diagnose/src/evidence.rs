//! What the facts of a situation say together: which event is an object's last, where a pod is in its life,
//! whether a node answers. All of it is about the present.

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

/// How many events of one meaning are looked at for an object.
const MOST_ALIKE: usize = 16;

/// What an answer is about.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'s> {
    Pod(&'s Pod),
    Claim(&'s Claim),
    Volume(&'s Volume),
}

impl<'s> Subject<'s> {
    /// `object`: such as `pod/web-0`, `pvc/?`.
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

/// A situation with what is looked up again and again.
pub(crate) struct Evidence<'s> {
    pub(crate) seen: &'s Situation,
    pub(crate) index: Index<'s>,
    /// By kind, name and namespace of their object.
    pub(crate) events: BTreeMap<(Kind, &'s str, &'s str), Vec<&'s Event>>,
    /// Workloads whose replica counts were seen, by kind, namespace and name.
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
        // A log says the same a thousand times. What counts of each message is when it began and how it stands.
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

    /// Whether something is not, or may not be, as it should.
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

    /// Since when it has been pending or terminating.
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

    /// The events of an object.
    pub(crate) fn events_of<'a, T: Object>(&'a self, object: &'a T) -> impl Iterator<Item = &'s Event> {
        let Meta { namespace, name, .. } = object.meta();
        let name = if [placeholder::POD, placeholder::CLAIM].contains(&name.as_str()) { "" } else { name };
        // A namespace that was not said fits every other.
        let named = self.events.range((T::KIND, name, "")..).take_while(move |((kind, of, within), _)| {
            (*kind, *of) == (T::KIND, name) && (namespace.is_empty() || within.is_empty())
        });
        let own = self.events.get(&(T::KIND, name, namespace)).filter(|_| !namespace.is_empty());

        named.map(|(_, events)| events).chain(own).flatten().copied()
    }

    /// The newest event of an object that is so.
    pub(crate) fn newest(&self, object: &impl Object, is: impl Fn(&Event) -> bool) -> Option<&'s Event> {
        newest(self.events_of(object).filter(|event| is(event)))
    }

    /// The newest event of an object that says one of these.
    pub(crate) fn last(&self, object: &impl Object, says: &[What]) -> Option<&'s Event> {
        self.newest(object, |event| says.contains(&event.message.what))
    }

    /// An event and its other occurrences on the same object. Messages that differ only in a request ID are
    /// separate events, and one event may be in several outputs.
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
        // After a longer pause, it was a separate incident.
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

    /// Whether a volume may need an attachment. A whole manifest without `csi` is of NFS, a local disk or the like.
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

    /// The attachment of a volume to another node than this.
    pub(crate) fn attached_elsewhere(&self, volume: &str, here: &str) -> Option<&'s Attachment> {
        let all = self.index.attachments(volume).iter().copied();
        all.filter(|one| text(&one.node) != Some(here) && (one.attached.is_none() || one.is_attached()))
            .max_by_key(|one| one.detach_error.is_some())
    }

    /// An attachment whose detach has failed. Only then is a volume for one node given to a second.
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

/// The newest of some events; of those equally old the last.
pub(crate) fn newest<'e>(events: impl Iterator<Item = &'e Event>) -> Option<&'e Event> {
    events.reduce(|best, event| {
        if event.older_than(best) || !best.older_than(event) && event.lines < best.lines {
            best
        } else {
            event
        }
    })
}
