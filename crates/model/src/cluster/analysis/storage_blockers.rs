//! Finds what blocks a volume expansion, a snapshot, or a PVC with a data source.

use super::chain::{Blocker, BlockerChain, Resolution};
use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::id::{ClaimId, SnapshotId};
use crate::cluster::api::object::{Claim, DriverCall};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{DataSource, ExpansionSupport};
use crate::cluster::state::world::World;
use alloc::vec::Vec;

impl World {
    /// Appends the reason why a PVC is smaller than requested.
    pub(crate) fn explain_expansion(&self, id: ClaimId, chain: &mut BlockerChain) {
        let claim = &self.claims[id.index()];
        let Some((volume_id, volume, driver)) = self.expansion_target(claim) else {
            return;
        };
        let refs = ObjectRefs::claim(id).with_volume(Some(volume_id));
        // An expansion that keeps failing needs no further explanation.
        let is_stalled = self.explain_stall(Operation::Expand(id), None, chain);
        if is_stalled {
            return;
        }

        if driver.expansion == ExpansionSupport::Never {
            chain.push_permanent(Rule::NoResizer, refs);
        } else if volume.spec.size < claim.spec.size {
            match (claim.last_error, claim.driver_call) {
                (Some(rule), _) => chain.push_permanent(rule, refs),
                (None, Some(DriverCall::InFlight(end))) => {
                    chain.push_with_resolution(Rule::Resizing, refs, Resolution::at(end))
                }
                (None, _) => {}
            }
        } else if let Some(pending_since) = claim.fs_resize_pending_since {
            // The backing volume is expanded. The kubelet resizes the filesystem only while the
            // volume is mounted, so the resize waits indefinitely if there is no suitable mount.
            let expandable_since = self
                .expandable_mounts(claim)
                .map(|(_, since)| since.max(pending_since))
                .min();
            match expandable_since {
                Some(_) if driver.expansion == ExpansionSupport::Offline => {
                    chain.push_permanent(Rule::OfflineExpansionOnly, refs);
                }
                Some(since) => {
                    let resolution = Resolution::after(since, self.timings.node_expand);
                    chain.push_with_resolution(Rule::FileSystemResizePending, refs, resolution);
                }
                None => chain.push_permanent(Rule::FileSystemResizePending, refs),
            }
        }
    }

    /// Appends the reason why a PVC's data source cannot be copied yet.
    pub(crate) fn explain_data_source(&self, claim: &Claim, chain: &mut BlockerChain) {
        let namespace = &claim.spec.namespace;
        match &claim.spec.data_source {
            Some(DataSource::Snapshot(name)) => {
                if let Some(id) = self.snapshot_named(namespace, name) {
                    self.explain_snapshot(id, chain);
                }
            }
            Some(DataSource::Claim(name)) => {
                if let Some(id) = self.claim_named(namespace, name) {
                    self.explain_claim(id, chain);
                }
            }
            None => {}
        }
    }

    /// Returns the chain of blockers for a snapshot that is not ready or is stuck Terminating.
    #[must_use]
    pub fn snapshot_blockers(&self, id: SnapshotId) -> Vec<Blocker> {
        let mut chain = BlockerChain::default();
        self.explain_snapshot(id, &mut chain);
        chain.finish()
    }

    /// Appends the reason why a snapshot is not ready or is stuck Terminating.
    fn explain_snapshot(&self, id: SnapshotId, chain: &mut BlockerChain) {
        let Some(snapshot) = self.snapshot(id) else {
            return;
        };
        if snapshot.removed || chain.is_full() {
            return;
        }

        let refs = ObjectRefs::snapshot(id);
        if let Some(DriverCall::InFlight(time)) = snapshot.driver_call {
            chain.push_with_resolution(Rule::SnapshotInProgress, refs, Resolution::at(time));
        } else if snapshot.deletion_requested_at.is_some() {
            if let Some(claim) = self.claim_restoring_from(id) {
                let refs = ObjectRefs {
                    snapshot: Some(id),
                    ..ObjectRefs::claim(claim)
                };
                chain.push(Rule::SnapshotInUse, refs);
                self.explain_unbound_claim(claim, chain);
            }
        } else if let Some(rule) = snapshot.last_error {
            chain.push_permanent(rule, refs);
        }
    }
}
