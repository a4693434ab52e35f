//! Finds what blocks a volume expansion or a PVC with a data source.

use super::chain::{BlockerChain, Resolution};
use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::id::ClaimId;
use crate::cluster::api::object::{Claim, DriverCall};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::ExpansionSupport;
use crate::cluster::state::world::World;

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
        if let Some(name) = self.data_source_of(claim)
            && let Some(id) = self.claim_named(&claim.spec.namespace, name)
        {
            self.explain_claim(id, chain);
        }
    }
}
