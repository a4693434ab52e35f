//! Determines the lifecycle state of a PVC.

use super::Evidence;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Event, Fact, Kind, Node, Observation, Size, text};
use tsunagu_model::cluster::Condition;

/// How long after its last event on a PVC the PV controller is assumed to be done with it, in
/// seconds.
const BINDER_DONE: u64 = 45;
/// After 25 occurrences, an event is recorded only once every five minutes (client-go
/// `EventCorrelator`).
const THROTTLED: u64 = 330;

pub(crate) enum ClaimLife<'s> {
    Pending,
    Bound,
    Growing(Growth<'s>),
    Lost,
    Ending,
}

/// The progress of a PVC that requests more than its current capacity.
pub(crate) struct Growth<'s> {
    /// Whether only the file system resize remains.
    pub(crate) disk_grown: bool,
    pub(crate) failed: Option<&'s Event>,
    /// A PVC condition that reports a resize error.
    pub(crate) refused: Option<&'s Fact<String>>,
    /// Seconds since an event first reported the expansion.
    pub(crate) since: Option<u64>,
    pub(crate) line: u32,
}

impl Evidence<'_> {
    pub(crate) fn claim_life<'a>(&'a self, claim: &'a Claim) -> ClaimLife<'a> {
        match claim.status.value() {
            Some(ClaimStatus::Terminating) => ClaimLife::Ending,
            Some(ClaimStatus::Lost) => ClaimLife::Lost,
            None if self.last(claim, &[What::ClaimLost]).is_some() => ClaimLife::Lost,
            _ if self.pending(claim) => ClaimLife::Pending,
            _ => self.growth(claim).map_or(ClaimLife::Bound, ClaimLife::Growing),
        }
    }

    /// Returns whether a PVC is unbound, according to its status or else its events.
    pub(crate) fn pending(&self, claim: &Claim) -> bool {
        use What::*;
        if let Some(status) = claim.status.value() {
            return *status != ClaimStatus::Bound;
        }
        let refused = [ClassMissing, NoClass, ProvisioningFailed, VolumeTaken, VolumeUnfit];
        let bound = [Provisioned, ResizeFailed, ResizeOnNode, Resized, Resizing, ResizeRefused];
        if let Some(last) = self.last(claim, &[&refused[..], &bound].concat()) {
            return refused.contains(&last.message.what);
        }
        // The PV controller repeats this event every 15 s while it waits. If it has stopped, the
        // volume was provisioned.
        self.last(claim, &[ProvisionerAsked]).is_none_or(|asked| {
            asked
                .last
                .ago
                .is_none_or(|ago| ago < BINDER_DONE || ago < THROTTLED && asked.first.ago > Some(ago + 60))
        })
    }

    fn growth<'a>(&'a self, claim: &'a Claim) -> Option<Growth<'a>> {
        let done = self.last(claim, &[What::Resized]);
        let event =
            |what| self.last(claim, &[what]).filter(|event| done.is_none_or(|done| done.older_than(event)));
        let condition = |name| claim.conditions.iter().find(|one| one.value.contains(name));
        let larger = |size: &&Fact<Size>| {
            let has = claim.capacity.value().and_then(Size::quantity);
            has.zip(size.value.quantity()).is_some_and(|(has, size)| size > has)
        };
        let volume = self.index.volume_of(claim).filter(|volume| volume.provisioned != Some(false));
        let grown = (condition(Condition::FileSystemResizePending.as_str()).map(|one| one.line))
            .or(event(What::ResizeOnNode).map(|event| event.lines.0))
            .or(volume.and_then(|volume| volume.capacity.as_ref()).filter(larger).map(|size| size.line));
        let (failed, refused) = (event(What::ResizeFailed), condition("ResizeError"));
        let requested = claim.request.as_ref().filter(larger).map(|size| size.line);
        let asked = requested.or(refused.or(condition(Condition::Resizing.as_str())).map(|one| one.line));
        let told = failed.or(event(What::Resizing));
        let line = grown.or(asked).or(told.map(|event| event.lines.0))?;
        // Events remain for an hour after the expansion has finished.
        if asked.is_none()
            && claim.request.is_some()
            && claim.capacity.value().is_some_and(|size| !size.is_blank())
        {
            return None;
        }
        let since = event(What::ResizeOnNode).or(event(What::Resizing)).and_then(|event| event.first.ago);
        Some(Growth { disk_grown: grown.is_some(), failed, refused, since, line })
    }

    /// Returns whether the input has every pod of a namespace, with its PVCs.
    pub(crate) fn all_users_seen(&self, namespace: &str) -> bool {
        self.seen.lists(Kind::Pod)
            && self.seen.pods.iter().all(|pod| pod.claims.is_some() || !pod.meta.may_be_in(namespace))
    }

    /// Given a PVC with no consumer in the input, returns whether the input would have shown one.
    pub(crate) fn unused(&self, claim: &Claim) -> bool {
        claim.used_by.is_some() || self.all_users_seen(&claim.meta.namespace)
    }

    /// Like `is_known_unused`, but for running consumers, which a node's `volumesInUse` also
    /// reveals.
    pub(crate) fn idle(&self, claim: &Claim) -> bool {
        let uses = |handle: &str, node: &Node| {
            node.in_use
                .as_ref()
                .is_none_or(|all| all.iter().any(|one| one.value.ends_with(&format!("^{handle}"))))
        };
        let handle = self.index.volume_of(claim).and_then(|volume| text(&volume.handle));
        self.unused(claim)
            || handle.is_some_and(|handle| {
                !self.seen.nodes.is_empty() && !self.seen.nodes.iter().any(|node| uses(handle, node))
            })
    }
}
