//! The pass that runs after parsing: converts timestamps to ages, drops stale events, and fills in
//! what only events or related objects reveal.
//!
//! Events outlive their objects, and a StatefulSet reuses the names of its pods and PVCs.

use super::objects::{Event, Meta, Pod, REPEAT_INTERVAL};
use super::state::Situation;
use super::values::{ClaimStatus, Fact, Kind, Observation, Owner, PodStatus, VolumeStatus, fact, filled};
use crate::message::What;
use std::collections::{HashMap, HashSet};

impl Situation {
    /// Derives the current time from objects for which the input has both an age and a creation
    /// timestamp.
    fn now_by_ages(&self) -> Option<i64> {
        let pods = self.pods.iter().map(|pod| pod.meta.made);
        let created = pods.chain(self.claims.iter().map(|claim| claim.meta.made));
        created.filter_map(|when| when.at?.checked_add(u32::try_from(when.ago?).ok()?.into())).min()
    }

    /// Converts timestamps to ages and adds the facts that only events show, once all input is
    /// parsed. `uncertainty` is how many seconds later than `now` the input may have been captured.
    pub(crate) fn settle(&mut self, blur: u64) {
        self.saw_clock(self.now_by_ages());
        let (now, blur) = (self.now, self.has_clock.then_some(blur));
        self.pods.settle(now, blur);
        self.pods.iter_mut().filter_map(|pod| pod.ended.as_mut()).for_each(|ended| ended.settle(now, blur));
        self.claims.settle(now, blur);
        self.volumes.settle(now, blur);
        self.nodes.settle(now, blur);
        self.nodes.iter_mut().for_each(|node| node.since.settle(now, blur));
        self.classes.settle(now, blur);
        self.attachments.settle(now, blur);
        for event in &mut self.events {
            event.last.settle(now, blur);
            event.first.settle(now, blur);
        }
        self.etcd.mark_learners();
        self.adopt();
        self.objects_of_events();
        remove_stale_events(self);
        for at in 0..self.events.len() {
            self.learn(at);
        }
        self.claims_of_volumes();
        self.volumes_of_attachments();
    }

    /// Adds the PVs that only a failed detach names, so that the failure is diagnosed.
    fn volumes_of_attachments(&mut self) {
        for attachment in self.attachments.iter().filter(|one| one.detach_error.is_some()) {
            if let Some(name) = filled(&attachment.volume).filter(|name| !self.would_list(Kind::Pv, name)) {
                self.volumes.entry("", name, attachment.meta.line);
            }
        }
    }

    /// Infers a PVC from its bound PV, if a pod mounts the PVC and it is not in the input.
    fn claims_of_volumes(&mut self) {
        let mounted: HashSet<&str> = self.pods.iter().flat_map(Pod::claim_names).collect();
        for volume in self.volumes.iter().filter(|volume| volume.status.is(VolumeStatus::Bound)) {
            let Some((namespace, name)) = volume.claim_ref() else {
                continue;
            };
            if !self.listed.contains(&Kind::Pvc)
                && mounted.contains(name)
                && self.claims.get(namespace, name).is_none()
            {
                let claim = self.claims.entry(namespace, name, volume.meta.line);
                claim.status =
                    volume.status.as_ref().map(|status| Fact::new(ClaimStatus::Bound, status.line));
                claim.modes.clone_from(&volume.modes);
                claim.volume = fact(&volume.meta.name, volume.meta.line);
            }
        }
    }

    /// Assigns each event that names no object to the pending object of its kind, if there is
    /// exactly one.
    fn adopt(&mut self) {
        let only = |waiting: Vec<&Meta>| match waiting.as_slice() {
            [one] => Some((one.namespace.clone(), one.name.clone())),
            _ => None,
        };
        let waits = |pod: &&Pod| {
            pod.status.value().is_some_and(|status| status.is_starting() || status.is_initializing())
        };
        let pod = only(self.pods.iter().filter(waits).map(|pod| &pod.meta).collect());
        let unscheduled = |pod: &&Pod| pod.status.is(PodStatus::Pending) && pod.on().is_none();
        let unscheduled = only(self.pods.iter().filter(unscheduled).map(|pod| &pod.meta).collect());
        let claim = only(
            self.claims
                .iter()
                .filter(|claim| claim.status.is(ClaimStatus::Pending))
                .map(|claim| &claim.meta)
                .collect(),
        );
        for event in self.events.iter_mut().filter(|event| event.name.is_empty()) {
            let one = match event.kind {
                Kind::Pod if pod.is_none() && event.message.what == What::Unschedulable => &unscheduled,
                Kind::Pod => &pod,
                Kind::Pvc => &claim,
                _ => continue,
            };
            if let Some((namespace, name)) = one {
                (event.namespace, event.name) = (namespace.clone(), name.clone());
            }
        }
    }

    /// Adds the pods and PVCs that only an event names.
    fn objects_of_events(&mut self) {
        for event in &self.events {
            match event.kind {
                _ if !event.name.is_empty() && self.would_list(event.kind, &event.name) => {}
                Kind::Pod => _ = self.pods.entry(&event.namespace, &event.name, event.lines.0),
                Kind::Pvc => _ = self.claims.entry(&event.namespace, &event.name, event.lines.0),
                _ => {}
            }
        }
    }

    /// Infers the node or the owner of a pod from an event.
    fn learn(&mut self, at: usize) {
        let event = &self.events[at];
        let line = event.lines.0;
        match event.message.what {
            What::Scheduled => {
                let (Some(pod), Some(node)) =
                    (self.pods.get_mut(&event.namespace, &event.name), event.message.get("node"))
                else {
                    return;
                };
                if pod.meta.namespace.is_empty() {
                    let said = event.message.get("pod").and_then(|pod| pod.split_once('/'));
                    pod.meta.namespace =
                        said.map_or(event.namespace.as_str(), |(namespace, _)| namespace).into();
                }
                let node = node.split(' ').next().unwrap_or(node);
                let half = self.nodes.get("", node).is_none()
                    && self.nodes.iter().any(|one| one.meta.name.starts_with(node));
                if pod.node.is_none() && !half {
                    pod.node = fact(node, line);
                }
            }
            What::PodCreated => {
                let name = event.message.get("pod").unwrap_or_default();
                let Some(pod) = self.pods.get_mut(&event.namespace, name) else { return };
                if pod.owner.is_none() {
                    pod.owner = Some(Fact::new(Some(Owner::new(event.kind, &event.name)), line));
                }
            }
            _ => {}
        }
    }
}

/// What the events of one object show about its lifetime, in seconds ago.
#[derive(Default)]
struct Lifetime {
    /// When it was last known to be unscheduled (a pod) or unbound (a PVC).
    pending: Option<u64>,
    /// The oldest event in its `kubectl describe` output, which selects events by UID.
    oldest_described: u64,
}

/// Removes the events of earlier objects with the same name, and those that later events supersede.
fn remove_stale_events(seen: &mut Situation) {
    let subject = |event: &Event| match event.kind {
        Kind::Pod => seen.pods.get(&event.namespace, &event.name).map(|pod| &pod.meta),
        Kind::Pvc => seen.claims.get(&event.namespace, &event.name).map(|claim| &claim.meta),
        Kind::Pv => seen.volumes.get("", &event.name).map(|volume| &volume.meta),
        _ => None,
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

/// Returns the age at which an event shows its object to have been unscheduled or unbound.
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

/// Returns the age beyond which an event cannot apply to an object that was still pending `pending`
/// seconds ago.
fn superseded_before(event: &Event, pending: u64) -> Option<u64> {
    use What::*;
    match (event.kind, event.message.what) {
        (Kind::Pod, Unschedulable | BindingFailed | ScaleUp | Other) => None,
        (Kind::Pod, _) | (Kind::Pvc, Provisioned) => Some(pending),
        (Kind::Pvc, ProvisioningFailed | ClassMissing) => Some(pending.saturating_add(REPEAT_INTERVAL)),
        _ => None,
    }
}
