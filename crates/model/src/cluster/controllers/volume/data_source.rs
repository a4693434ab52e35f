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
use crate::cluster::api::selector::{Term, met};
use crate::cluster::api::snapshot::Snapshot;
use crate::cluster::api::spec::{Driver, Source};
use crate::cluster::state::world::World;
use crate::place::Name;

/// The properties of a data source that constrain the copy.
pub(crate) struct Origin<'w> {
    /// The minimum size of the copy.
    size: &'w Quantity,
    block: bool,
    driver: &'w Name,
    /// Where the copy can be provisioned.
    pub(crate) places: Option<&'w [Term]>,
}

impl World {
    /// Returns the PVC's data source if it has one, or the reason why it cannot be used.
    pub(crate) fn origin(&self, claim: &Claim) -> Result<Option<Origin<'_>>, Rule> {
        let namespace = &claim.spec.namespace;
        match &claim.spec.source {
            None => Ok(None),
            Some(Source::Snapshot(name)) => {
                let id = self.snapshot_named(namespace, name).ok_or(Rule::SourceMissing)?;
                self.of_snapshot(&self.snapshots[id.index()]).map(Some)
            }
            Some(Source::Claim(name)) => {
                let id = self.claim_named(namespace, name).ok_or(Rule::SourceMissing)?;
                self.of_claim(&self.claims[id.index()]).map(Some)
            }
        }
    }

    fn of_snapshot<'w>(&'w self, snapshot: &'w Snapshot) -> Result<Origin<'w>, Rule> {
        let usable = snapshot.ready && snapshot.deleted.is_none();
        let taken = snapshot.taken.as_ref().filter(|_| usable).ok_or(Rule::SourceNotReady)?;
        let travels = self.driver_named(&taken.driver).is_some_and(|driver| driver.snapshots_travel);
        let places = taken.places.as_deref().filter(|_| !travels);
        Ok(Origin { size: &taken.size, block: taken.block, driver: &taken.driver, places })
    }

    /// The minimum size of a clone is the source PVC's request, not the capacity of its PV.
    fn of_claim<'w>(&'w self, claim: &'w Claim) -> Result<Origin<'w>, Rule> {
        let usable = claim.bound && claim.deleted.is_none();
        let volume = claim.volume.filter(|_| usable).ok_or(Rule::SourceNotReady)?;
        let found = &self.volumes[volume.index()].spec;
        let (driver, places) = (&found.driver, found.affinity.as_deref());
        Ok(Origin { size: &claim.spec.size, block: found.block, driver, places })
    }

    /// Returns why a volume cannot be provisioned from the PVC's data source.
    pub(crate) fn source_refused(&self, claim: &Claim, driver: &Driver) -> Option<Rule> {
        let able = match claim.spec.source.as_ref()? {
            Source::Snapshot(_) => driver.snapshots,
            Source::Claim(_) => driver.clones,
        };
        if !able {
            return Some(Rule::SourceUnsupported);
        }
        let origin = match self.origin(claim) {
            Ok(origin) => origin?,
            Err(rule) => return Some(rule),
        };
        if *origin.driver != driver.name {
            return Some(Rule::OtherDriver);
        }
        if claim.spec.size < *origin.size {
            return Some(Rule::SourceLarger);
        }
        if claim.spec.block != origin.block {
            return Some(Rule::SourceMode);
        }
        let here = self.place_for(claim);
        (!here.is_none_or(|place| met(origin.places, &[place]))).then_some(Rule::SourceElsewhere)
    }

    /// Returns `true` if the PVC is being cloned or snapshotted, which blocks its removal.
    pub(crate) fn is_source(&self, id: ClaimId) -> bool {
        let of = &self.claims[id.index()].spec;
        let snapped = |one: &Snapshot| {
            let under_way = one.work.is_some() && !one.ready && !one.gone;
            under_way && one.spec.namespace == of.namespace && one.spec.claim == of.name
        };
        let cloned = |claim: &Claim| {
            let from = matches!(&claim.spec.source, Some(Source::Claim(name)) if *name == of.name);
            from && claim.spec.namespace == of.namespace
                && !claim.gone
                && !claim.bound
                && claim.work.is_some()
        };
        self.snapshots.iter().any(snapped) || self.claims.iter().any(cloned)
    }
}
