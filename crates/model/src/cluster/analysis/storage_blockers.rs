//! Finds what blocks a volume expansion, a snapshot, or a PVC with a data source.

use super::chain::{Chain, Ends, Link, closed};
use crate::cluster::api::event::About;
use crate::cluster::api::id::{ClaimId, SnapshotId};
use crate::cluster::api::object::{Claim, Work};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{Expand, Source};
use crate::cluster::state::world::World;
use alloc::vec::Vec;

impl World {
    /// Appends the reason why a PVC is smaller than requested.
    pub(crate) fn why_not_grown(&self, id: ClaimId, chain: &mut Chain) {
        let claim = &self.claims[id.index()];
        let Some((at, volume, driver)) = self.growing(claim) else { return };
        let about = About::claim(id).of(Some(at));
        if self.why_stalled(Operation::Expand(id), None, chain) {
            return;
        }
        if driver.expand == Expand::Never {
            chain.end(Rule::NoResizer, about, Ends::Never);
        } else if volume.spec.size < claim.spec.size {
            match (claim.refused, claim.work) {
                (Some(rule), _) => chain.end(rule, about, Ends::Never),
                (None, Some(Work::Asked(end))) => chain.end(Rule::Growing, about, Ends::Between(end, end)),
                (None, _) => {}
            }
        } else if let Some(pending) = claim.node_resize {
            let mounted = self.mounted_by(claim).map(|(_, since)| since.max(pending)).min();
            match mounted {
                Some(_) if driver.expand == Expand::Offline => {
                    chain.end(Rule::OfflineOnly, about, Ends::Never);
                }
                Some(since) => {
                    let ends = Ends::after(since, self.timings.node_expand);
                    chain.end(Rule::NodeResizePending, about, ends);
                }
                None => chain.end(Rule::NodeResizePending, about, Ends::Never),
            }
        }
    }

    /// Appends the reason why a PVC's data source cannot be copied yet.
    pub(crate) fn why_source(&self, claim: &Claim, chain: &mut Chain) {
        let namespace = &claim.spec.namespace;
        match &claim.spec.source {
            Some(Source::Snapshot(name)) => {
                if let Some(id) = self.snapshot_named(namespace, name) {
                    self.why_snapshot_stays(id, chain);
                }
            }
            Some(Source::Claim(name)) => {
                if let Some(id) = self.claim_named(namespace, name) {
                    self.why_claim_stays(id, chain);
                }
            }
            None => {}
        }
    }

    /// Returns the chain of blockers for a snapshot that is not ready or not being removed.
    #[must_use]
    pub fn why_snapshot(&self, id: SnapshotId) -> Vec<Link> {
        let mut chain = Chain::default();
        self.why_snapshot_stays(id, &mut chain);
        closed(chain)
    }

    fn why_snapshot_stays(&self, id: SnapshotId, chain: &mut Chain) {
        let there = self.snapshot(id).filter(|snapshot| !snapshot.gone && !chain.full());
        let Some(snapshot) = there else { return };
        let about = About::snapshot(id);
        if let Some(Work::Asked(at)) = snapshot.work {
            chain.end(Rule::SnapshotUnderWay, about, Ends::Between(at, at));
        } else if snapshot.deleted.is_some() {
            if let Some(claim) = self.restored_from(id) {
                let about = About { snapshot: Some(id), ..About::claim(claim) };
                chain.link(Rule::SnapshotInUse, about);
                self.why_unbound(claim, chain);
            }
        } else if let Some(rule) = snapshot.refused {
            chain.end(rule, about, Ends::Never);
        }
    }
}
