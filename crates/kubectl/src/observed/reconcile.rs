//! Events outlive their objects, and a StatefulSet reuses the names of its pods and PVCs.

use crate::evidence::{REPEAT_INTERVAL, Subject};
use crate::message::What;
use crate::situation::{Event, Kind, Situation};
use std::collections::HashMap;

/// What the events of one object show about its lifetime, in seconds ago.
#[derive(Default)]
struct Lifetime {
    /// When it was last known to be unscheduled (a pod) or unbound (a PVC).
    pending: Option<u64>,
    /// The oldest event in its `kubectl describe` output, which selects events by UID.
    oldest_described: u64,
}

/// Removes the events of earlier objects with the same name, and those that later events supersede.
pub(crate) fn remove_stale_events(seen: &mut Situation) {
    let subject = |event: &Event| {
        Subject::named(seen, &event.namespace, &event.kind.object(&event.name)).map(Subject::meta)
    };
    let subjects: Vec<_> = seen.events.iter().map(subject).collect();
    let mut lifetimes: HashMap<_, Lifetime> = HashMap::new();
    for (event, meta) in seen.events.iter().zip(&subjects) {
        // Events that name no object may be of several.
        let Some(meta) = meta.filter(|meta| !meta.name.is_empty()) else { continue };
        let lifetime = lifetimes.entry((event.kind, &meta.namespace, &meta.name)).or_default();
        lifetime.pending = lifetime.pending.into_iter().chain(pending_at(event)).min();
        if event.described {
            lifetime.oldest_described = lifetime.oldest_described.max(event.first.ago.unwrap_or(u64::MAX));
        }
    }
    let stale = seen.events.iter().zip(&subjects).map(|(event, meta)| {
        let Some(meta) = meta else { return false };
        let lifetime = lifetimes.get(&(event.kind, &meta.namespace, &meta.name));
        let described = lifetime
            .filter(|_| meta.described && !event.described)
            .map(|one| one.oldest_described.max(REPEAT_INTERVAL));
        let superseded = lifetime.and_then(|one| superseded_before(event, one.pending?));
        // kubectl rounds ages down.
        [meta.made.most(), described, superseded]
            .into_iter()
            .flatten()
            .any(|limit| event.last.ago > Some(limit.saturating_add(limit / 8 + 5)))
    });
    let mut stale = stale.collect::<Vec<_>>().into_iter();
    seen.events.retain(|_| stale.next() == Some(false));
}

/// When an event shows its object to have been unscheduled or unbound.
fn pending_at(event: &Event) -> Option<u64> {
    use What::*;
    match (event.kind, event.message.what) {
        (Kind::Pod, what)
            if matches!(what, Scheduled | Unschedulable) || event.reason == "FailedScheduling" =>
        {
            event.last.ago
        }
        (
            Kind::Pvc,
            WaitsForConsumer | WaitsForPod | NoClass | ClassMissing | ProvisionerAsked | Provisioning
            | VolumeTaken | VolumeUnfit,
        ) => event.first.ago,
        _ => None,
    }
}

/// The age beyond which an event cannot apply to an object that was still pending `pending` seconds ago.
fn superseded_before(event: &Event, pending: u64) -> Option<u64> {
    use What::*;
    match (event.kind, event.message.what) {
        (Kind::Pod, Unschedulable | BindingFailed | ScaleUp | Other) => None,
        (Kind::Pod, _) | (Kind::Pvc, Provisioned) => Some(pending),
        (Kind::Pvc, ProvisioningFailed | ClassMissing) => Some(pending.saturating_add(REPEAT_INTERVAL)),
        _ => None,
    }
}
