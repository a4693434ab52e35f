//! Cloning: provisioning a volume from the PVC that `dataSource` names.
//!
//! Source: external-provisioner `pkg/controller/controller.go`, `getPVCSource`.
//!
//! Not modeled: VolumeSnapshots; cross-namespace data sources (alpha); volume populators.

use crate::cluster::api::id::ClaimId;
use crate::cluster::api::object::Claim;
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{NodeSelectorTerm, matches_any_term};
use crate::cluster::api::spec::CsiDriver;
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
    /// Returns the name of the PVC that this one is cloned from, unless its provisioner ignores that.
    pub(crate) fn data_source_of<'c>(&self, claim: &'c Claim) -> Option<&'c Name> {
        let name = claim.spec.data_source.as_ref()?;
        let class = self.class_of(claim);
        let driver = class.and_then(|class| self.driver_named(&class.driver));
        driver
            .is_none_or(|it| !it.ignores_data_source)
            .then_some(name)
    }

    /// Returns the PVC's data source if it has one, or the reason why it cannot be used.
    pub(crate) fn resolve_data_source(
        &self,
        claim: &Claim,
    ) -> Result<Option<ResolvedSource<'_>>, Rule> {
        let Some(name) = self.data_source_of(claim) else {
            return Ok(None);
        };
        let id = self
            .claim_named(&claim.spec.namespace, name)
            .ok_or(Rule::SourceMissing)?;
        self.resolve_clone_source(&self.claims[id.index()])
            .map(Some)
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
        if self.data_source_of(claim).is_some() && !driver.supports_cloning {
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

    /// Returns `true` if the PVC is being cloned, which blocks its removal.
    pub(crate) fn is_data_source(&self, id: ClaimId) -> bool {
        let source = &self.claims[id.index()].spec;
        let is_cloning = |claim: &Claim| {
            self.data_source_of(claim) == Some(&source.name)
                && claim.spec.namespace == source.namespace
                && !claim.removed
                && !claim.bound
                && claim.driver_call.is_some()
        };
        self.claims.iter().any(is_cloning)
    }
}
