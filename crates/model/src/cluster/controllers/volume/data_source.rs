//! Data sources of a PVC: restoring a snapshot, or cloning another PVC.
//!
//! Source: external-provisioner `pkg/controller/controller.go`, `getSnapshotSource` and
//! `getPVCSource`.
//!
//! Not modeled: cross-namespace data sources (alpha); volume populators; the annotation that allows
//! a snapshot's volume mode to change.

use crate::cluster::api::id::ClaimId;
use crate::cluster::api::object::Claim;
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{NodeSelectorTerm, matches_any_term};
use crate::cluster::api::snapshot::Snapshot;
use crate::cluster::api::spec::{CsiDriver, DataSource};
use crate::cluster::state::world::World;
use crate::names::Name;

/// The properties of a data source that constrain the copy.
pub(crate) struct ResolvedSource<'w> {
    /// The minimum size of the copy.
    size: &'w Quantity,
    block: bool,
    driver: &'w Name,
    /// Where the copy can be provisioned.
    pub(crate) topology: Option<&'w [NodeSelectorTerm]>,
}

impl World {
    /// Returns the PVC's data source if it has one, or the reason why it cannot be used.
    pub(crate) fn resolve_data_source(
        &self,
        claim: &Claim,
    ) -> Result<Option<ResolvedSource<'_>>, Rule> {
        let namespace = &claim.spec.namespace;
        match &claim.spec.data_source {
            None => Ok(None),
            Some(DataSource::Snapshot(name)) => {
                let id = self
                    .snapshot_named(namespace, name)
                    .ok_or(Rule::SourceMissing)?;
                self.resolve_snapshot_source(&self.snapshots[id.index()])
                    .map(Some)
            }
            Some(DataSource::Claim(name)) => {
                let id = self
                    .claim_named(namespace, name)
                    .ok_or(Rule::SourceMissing)?;
                self.resolve_clone_source(&self.claims[id.index()])
                    .map(Some)
            }
        }
    }

    fn resolve_snapshot_source<'w>(
        &'w self,
        snapshot: &'w Snapshot,
    ) -> Result<ResolvedSource<'w>, Rule> {
        let usable = snapshot.ready && snapshot.deletion_requested_at.is_none();
        let content = snapshot
            .content
            .as_ref()
            .filter(|_| usable)
            .ok_or(Rule::SourceNotReady)?;
        let cross_zone = self
            .driver_named(&content.driver)
            .is_some_and(|driver| driver.cross_zone_restore);
        let topology = content.topology.as_deref().filter(|_| !cross_zone);
        Ok(ResolvedSource {
            size: &content.size,
            block: content.block,
            driver: &content.driver,
            topology,
        })
    }

    /// Resolves a PVC to clone. The clone's minimum size is that PVC's request, not the capacity of
    /// its PV.
    fn resolve_clone_source<'w>(&'w self, claim: &'w Claim) -> Result<ResolvedSource<'w>, Rule> {
        let usable = claim.bound && claim.deletion_requested_at.is_none();
        let volume = claim
            .volume
            .filter(|_| usable)
            .ok_or(Rule::SourceNotReady)?;
        let volume_spec = &self.volumes[volume.index()].spec;
        Ok(ResolvedSource {
            size: &claim.spec.size,
            block: volume_spec.block,
            driver: &volume_spec.driver,
            topology: volume_spec.node_affinity.as_deref(),
        })
    }

    /// Returns why a volume cannot be provisioned from the PVC's data source.
    pub(crate) fn data_source_error(&self, claim: &Claim, driver: &CsiDriver) -> Option<Rule> {
        let supported = match claim.spec.data_source.as_ref()? {
            DataSource::Snapshot(_) => driver.supports_snapshots,
            DataSource::Claim(_) => driver.supports_cloning,
        };
        if !supported {
            return Some(Rule::SourceUnsupported);
        }
        let source = match self.resolve_data_source(claim) {
            Ok(source) => source?,
            Err(rule) => return Some(rule),
        };
        if *source.driver != driver.name {
            return Some(Rule::SourceDriverMismatch);
        }
        if claim.spec.size < *source.size {
            return Some(Rule::SourceTooLarge);
        }
        if claim.spec.block != source.block {
            return Some(Rule::SourceVolumeModeMismatch);
        }
        if let Some(target) = self.choose_topology(claim)
            && !matches_any_term(source.topology, &[target])
        {
            return Some(Rule::SourceTopologyMismatch);
        }
        None
    }

    /// Returns `true` if the PVC is being cloned or snapshotted, which blocks its removal.
    pub(crate) fn is_data_source(&self, id: ClaimId) -> bool {
        let source = &self.claims[id.index()].spec;
        let is_snapshotting = |snapshot: &Snapshot| {
            let in_progress =
                snapshot.driver_call.is_some() && !snapshot.ready && !snapshot.removed;
            in_progress
                && snapshot.spec.namespace == source.namespace
                && snapshot.spec.claim == source.name
        };
        let is_cloning = |claim: &Claim| {
            let Some(DataSource::Claim(name)) = &claim.spec.data_source else {
                return false;
            };
            *name == source.name
                && claim.spec.namespace == source.namespace
                && !claim.removed
                && !claim.bound
                && claim.driver_call.is_some()
        };
        self.snapshots.iter().any(is_snapshotting) || self.claims.iter().any(is_cloning)
    }
}
