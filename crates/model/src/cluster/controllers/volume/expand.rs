//! Volume expansion. When a PVC requests more storage, the external-resizer expands the backing
//! volume and the kubelet expands its filesystem.
//!
//! Source: Kubernetes v1.36 `pkg/apis/core/validation`,
//! `plugin/pkg/admission/storage/persistentvolume/resize`, `pkg/controller/volume/expand` and
//! `pkg/volume/util/operationexecutor`; external-resizer `pkg/controller`.
//!
//! Not modeled: manually editing a PV's capacity, which makes the resizer treat it as expanded;
//! resource quotas; `allocatedResourceStatuses`, as opposed to the conditions. Failed calls are
//! retried with the same backoff as provisioning.

use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, ClassId, PodId, VolumeId};
use crate::cluster::api::object::{Claim, Volume, Work};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::spec::{Driver, Expand};
use crate::cluster::controllers::work_queue::Plans;
use crate::cluster::state::world::{Log, World, refuse};
use crate::time::Millis;

impl World {
    /// Sets `allowVolumeExpansion`. It takes effect immediately for all volumes of the
    /// StorageClass.
    pub(crate) fn allow_expansion(&mut self, id: ClassId, allow: bool, log: &mut Log) -> Result<(), Refusal> {
        let Some(class) = self.classes.get_mut(id.index()) else {
            return refuse(Rule::UnknownClass, About::default());
        };
        let what = match (allow, class.expand == allow) {
            (_, true) => What::NothingToDo,
            (true, _) => What::ExpansionAllowed,
            (false, _) => What::ExpansionForbidden,
        };
        class.expand = allow;
        let about = About { name: Some(class.name.clone()), ..About::default() };
        self.tell(log, Actor::Person, what, about);
        Ok(())
    }

    /// Changes the requested size of a PVC.
    pub(crate) fn resize_claim(
        &mut self,
        id: ClaimId,
        size: &Quantity,
        log: &mut Log,
    ) -> Result<(), Refusal> {
        let Some(claim) = self.claim(id).filter(|claim| !claim.gone) else {
            return refuse(Rule::UnknownClaim, About::claim(id));
        };
        let old = &claim.spec.size;
        if size == old {
            self.tell(log, Actor::Person, What::NothingToDo, About::claim(id));
            return Ok(());
        }
        if !claim.bound {
            return refuse(Rule::ClaimNotBound, About::claim(id));
        }
        if size < old && claim.capacity.as_ref().is_none_or(|capacity| size <= capacity) {
            return refuse(Rule::Shrinks, About::claim(id));
        }
        if size > old && !self.class_of(claim).is_some_and(|class| class.expand) {
            return refuse(Rule::NoExpansion, About::claim(id));
        }
        let claim = &mut self.claims[id.index()];
        claim.spec.size = size.clone();
        (claim.work, claim.refused) = (None, None);
        self.tell(log, Actor::Person, What::MoreAsked, About::claim(id));
        Ok(())
    }

    pub(crate) fn plan_growth(&self, id: ClaimId, claim: &Claim, plans: &mut Plans) {
        if claim.wants_more() {
            plans.add(self.when_grow(id), Move::Grow(id));
        }
        if claim.node_resize.is_some() {
            plans.add(self.when_expand(id), Move::Expand(id));
        }
    }

    /// Returns the PV and driver of a PVC that needs expansion.
    pub(crate) fn growing(&self, claim: &Claim) -> Option<(VolumeId, &Volume, &Driver)> {
        let id = claim.volume.filter(|_| claim.wants_more())?;
        Some((id, self.volume(id)?, self.driver_of(id)?))
    }

    /// Returns when the external-resizer next acts. It has work while the PV is smaller than
    /// requested.
    pub(crate) fn when_grow(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let (_, volume, driver) = self.growing(claim)?;
        let due = driver.expand != Expand::Never && volume.spec.size < claim.spec.size;
        match claim.work.filter(|_| due) {
            None => due.then_some(self.now),
            Some(Work::Asked(at)) => Some(at),
            // An offline-only expansion is not retried while a pod uses the volume.
            Some(Work::Again(at, _)) => (claim.refused != Some(Rule::OfflineOnly)
                || !self.claim_used(&claim.spec.namespace, &claim.spec.name))
            .then_some(at),
        }
    }

    pub(crate) fn grow(&mut self, id: ClaimId, log: &mut Log) {
        let claim = &self.claims[id.index()];
        let (size, work) = (claim.spec.size.clone(), claim.work);
        let Some((at, _, driver)) = self.growing(claim) else { return };
        let on_node_only = !driver.controller_expand;
        let about = About::claim(id).of(Some(at));
        if on_node_only || matches!(work, Some(Work::Asked(_))) {
            self.grown(id, at, size, log);
            return;
        }
        if let Some(rule) = self.refuses_to_grow(at, &size) {
            let tries = if let Some(Work::Again(_, tries)) = work { tries } else { 0 };
            let again = self.again(tries);
            let claim = &mut self.claims[id.index()];
            (claim.work, claim.refused) = (Some(again), Some(rule));
            self.tell(log, Actor::Resizer, What::GrowthFailed, about.by(rule));
            return;
        }
        let end = self.now + self.takes(|timings| timings.expand);
        self.claims[id.index()].work = Some(Work::Asked(end));
        self.tell(log, Actor::Resizer, What::Growing, about);
    }

    fn refuses_to_grow(&self, volume: VolumeId, size: &Quantity) -> Option<Rule> {
        let driver = self.driver_of(volume)?;
        if driver.largest.as_ref().is_some_and(|largest| largest < size) {
            return Some(Rule::SizeOutOfRange);
        }
        (driver.expand == Expand::Offline && self.at_nodes(volume)).then_some(Rule::OfflineOnly)
    }

    /// Returns `true` if the volume is attached to any node or mounted by any pod.
    fn at_nodes(&self, volume: VolumeId) -> bool {
        let seen = |(node, _)| self.published(volume, node, None);
        self.attachments_of(volume).any(|one| one.landed) || self.nodes().any(seen)
    }

    /// Records that the backing volume has the requested size. Its filesystem may not have it yet.
    fn grown(&mut self, id: ClaimId, at: VolumeId, size: Quantity, log: &mut Log) {
        let driver = self.driver_of(at);
        let on_node = driver.is_some_and(|driver| driver.node_expand);
        let called = driver.is_some_and(|driver| driver.controller_expand);
        self.volumes[at.index()].spec.size = size.clone();
        let claim = &mut self.claims[id.index()];
        (claim.work, claim.refused) = (None, None);
        if on_node {
            claim.node_resize.get_or_insert(self.now);
        } else {
            claim.capacity = Some(size);
        }
        let what = if called { What::Grown } else { What::GrownOnPaper };
        self.tell(log, Actor::Resizer, what, About::claim(id).of(Some(at)));
    }

    /// Returns the pods through which a kubelet could expand the filesystem online, each with the
    /// time from which it could.
    pub(crate) fn mounted_by<'w>(&'w self, claim: &'w Claim) -> impl Iterator<Item = (PodId, Millis)> + 'w {
        let users = self.users_of(&claim.spec.namespace, &claim.spec.name);
        users.filter_map(move |id| {
            let pod = &self.pods[id.index()];
            let node = self.nodes.get(pod.on()?.index()).filter(|node| node.answering())?;
            let writes = claim.volume.is_some_and(|volume| !self.reads_only(id, volume));
            pod.mounted.filter(|_| writes).map(|since| (id, since.max(node.heard)))
        })
    }

    /// Returns when the filesystem of a mounted volume is expanded online. Otherwise it is expanded
    /// at the next mount.
    pub(crate) fn when_expand(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let (pending, volume) = (claim.node_resize?, claim.volume?);
        let online = self.driver_of(volume).is_some_and(|driver| driver.expand == Expand::Online);
        let since = self.mounted_by(claim).map(|(_, since)| since.max(pending)).min();
        since.filter(|_| online).map(|since| since + self.takes(|timings| timings.node_expand))
    }

    pub(crate) fn expand(&mut self, id: ClaimId, log: &mut Log) {
        let user = self.mounted_by(&self.claims[id.index()]).next().map(|(pod, _)| pod);
        self.expanded(id, user, log);
    }

    /// Records that `NodeExpandVolume` succeeded.
    fn expanded(&mut self, id: ClaimId, pod: Option<PodId>, log: &mut Log) {
        let claim = &mut self.claims[id.index()];
        claim.node_resize = None;
        let Some(volume) = claim.volume else { return };
        claim.capacity = Some(self.volumes[volume.index()].spec.size.clone());
        let node = pod.and_then(|pod| self.pods[pod.index()].on());
        self.tell(log, Actor::Kubelet, What::FileSystemGrown, About::claim(id).of(Some(volume)).on(node));
    }

    /// Completes pending filesystem expansions while a pod's volumes are being mounted.
    pub(crate) fn expand_at_mount(&mut self, pod: PodId, log: &mut Log) {
        for at in self.pods[pod.index()].volumes.clone().unwrap_or_default() {
            let claim = self.volumes[at.index()].claim;
            let pending = |id: &ClaimId| self.claims[id.index()].node_resize.is_some();
            if let Some(id) = claim.filter(pending).filter(|_| !self.reads_only(pod, at)) {
                self.expanded(id, Some(pod), log);
            }
        }
    }
}
