//! The PV controller, which binds PVCs to PVs, and the external-provisioner, which creates PVs.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/persistentvolume`; external-provisioner
//! `pkg/controller`.
//!
//! Not modeled: a volume that is still provisioned after its PVC has bound to another PV.

use super::matching::Seeker;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, VolumeId};
use crate::cluster::api::object::{Claim, Volume, VolumePhase, Work};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{met, one_of};
use crate::cluster::api::spec::{Class, Label, VolumeSpec};
use crate::cluster::controllers::csi::Code;
use crate::cluster::controllers::scheduler::volume_zone::Named;
use crate::cluster::controllers::work_queue::Plans;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Log, World};
use crate::place::Name;
use crate::time::Millis;
use alloc::vec::Vec;

/// The errors that the external-provisioner reports without calling the driver.
const REFUSALS: [Rule; 8] = [
    Rule::SelectorUnsupported,
    Rule::SourceUnsupported,
    Rule::SourceMissing,
    Rule::SourceNotReady,
    Rule::OtherDriver,
    Rule::SourceLarger,
    Rule::SourceMode,
    Rule::TopologyNotAllowed,
];

impl World {
    pub(crate) fn plan_volumes(&self, plans: &mut Plans) {
        for (id, claim) in self.claims() {
            if !claim.gone && (!claim.bound || claim.deleted.is_some() || claim.astray) {
                plans.add(self.when_claim(id), Move::SyncClaim(id));
                plans.add(self.when_provision(id), Move::Provision(id));
            }
            self.plan_growth(id, claim, plans);
        }
        for (id, volume) in self.volumes() {
            if volume.phase == VolumePhase::Released || volume.deleted.is_some() {
                plans.add(self.when_reclaim(id), Move::Reclaim(id));
            }
        }
    }

    /// Returns when a PVC is next synced. A Terminating PVC is removed after its last user. An
    /// unbound PVC is bound if a PV matches, and otherwise the reason is reported once.
    pub(crate) fn when_claim(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let untold = || claim.refused != self.claim_waits(id);
        let due = if claim.deleted.is_some() {
            let held = self.holders_of(&claim.spec.namespace, &claim.spec.name).next().is_some();
            !held && !self.is_source(id)
        } else if claim.bound {
            claim.astray && (self.to_rebind(id).is_some() || untold())
        } else {
            let default = || claim.spec.volume.is_none() && self.late_default(&claim.spec).is_some();
            self.match_for(id).is_some() || default() || untold()
        };
        (due && !claim.gone).then_some(claim.looks.unwrap_or(self.now))
    }

    pub(crate) fn sync_claim(&mut self, id: ClaimId, log: &mut Log) {
        let claim = &self.claims[id.index()];
        if claim.deleted.is_some() {
            self.end_claim(id, log);
            return;
        }
        // The controller notices changes to other objects only at its periodic resync, but is
        // notified when the scheduler updates the PVC itself.
        let told = claim.refused.is_none_or(|rule| rule == Rule::WaitsForFirstConsumer);
        let mut looks = self.now;
        if !told {
            looks += self.takes(|timings| timings.binder);
        }
        if claim.spec.volume.is_some() && !claim.bound && self.match_for(id).is_some() {
            looks += self.takes(|timings| timings.bind_conflict);
        }
        if claim.looks.is_none() && looks > self.now {
            self.claims[id.index()].looks = Some(looks);
            return;
        }
        self.claims[id.index()].looks = None;
        let claim = &self.claims[id.index()];
        if let Some(volume) = if claim.bound { self.to_rebind(id) } else { self.match_for(id) } {
            self.bind_claim(id, volume, Actor::Volumes, log);
            return;
        }
        if let Some(class) = self.late_default(&claim.spec).filter(|_| claim.spec.volume.is_none()) {
            self.give_default(id, class, Actor::Volumes, log);
            return;
        }
        let waits = self.claim_waits(id);
        self.claims[id.index()].refused = waits;
        let what = match waits {
            Some(Rule::WaitsForFirstConsumer) => What::WaitsForFirstConsumer,
            Some(Rule::VolumeLost) if self.lost(id) => What::ClaimLost,
            _ => What::ClaimWaits,
        };
        if let Some(rule) = waits {
            self.tell(log, Actor::Volumes, what, About::claim(id).by(rule));
        }
    }

    /// Returns the PV that a PVC would bind to now.
    fn match_for(&self, id: ClaimId) -> Option<VolumeId> {
        let claim = &self.claims[id.index()];
        match self.named_volume(claim) {
            Named::Volume(volume) => self.keeps_from(id, volume).is_none().then_some(volume),
            Named::Gone => None,
            Named::None => self.seeker(id).immediate(self.volumes(), self.waits_for_consumer(claim)),
        }
    }

    /// Returns why each existing PV does not match a Pending PVC without a `volumeName`. This
    /// applies the checks of the PV controller, which ignores nodes.
    pub fn passed_over(&self, id: ClaimId) -> impl Iterator<Item = (&Volume, Rule)> {
        let searches = |claim: &&Claim| !claim.bound && !claim.gone && claim.spec.volume.is_none();
        let seeker = self.claim(id).filter(searches).map(|claim| Seeker { id, spec: &claim.spec });
        let volumes = self.volumes.iter().filter(|volume| volume.exists());
        volumes.filter_map(move |volume| Some((volume, seeker?.by_search(volume, None).err()?)))
    }

    pub(crate) fn seeker(&self, id: ClaimId) -> Seeker<'_> {
        Seeker { id, spec: &self.claims[id.index()].spec }
    }

    /// Returns why a PVC cannot bind to the PV that it names. A PV that is reserved for the PVC is
    /// not checked.
    fn keeps_from(&self, id: ClaimId, volume: VolumeId) -> Option<Rule> {
        let volume = &self.volumes[volume.index()];
        if volume.free() {
            return self.seeker(id).by_name(volume).err();
        }
        (!volume.reserved_for(self.seeker(id))).then_some(Rule::VolumeTaken)
    }

    /// Returns why a PVC stays Pending, or `None` while it is being provisioned.
    pub(crate) fn claim_waits(&self, id: ClaimId) -> Option<Rule> {
        let claim = &self.claims[id.index()];
        if claim.bound {
            return self.lost(id).then_some(Rule::VolumeLost);
        }
        match (self.named_volume(claim), self.class_of(claim)) {
            (Named::Volume(volume), _) => self.keeps_from(id, volume),
            (Named::Gone, _) => Some(Rule::VolumeLost),
            (Named::None, None) if claim.spec.class.is_some() => Some(Rule::UnknownClass),
            (Named::None, None) => Some(Rule::NoClass),
            (Named::None, Some(class)) if !self.makes(class) && !self.waits_for_consumer(claim) => {
                Some(Rule::NoProvisioner)
            }
            (Named::None, Some(_)) => {
                // The last provisioning error, if there is one.
                let refusal = claim.refused.filter(|rule| REFUSALS.contains(rule) || rule.code().is_some());
                let waits = self.waits_for_consumer(claim) && claim.selected.is_none();
                refusal.or(waits.then_some(Rule::WaitsForFirstConsumer))
            }
        }
    }

    pub(crate) fn when_provision(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let wants = !claim.bound
            && !claim.gone
            && claim.deleted.is_none()
            && matches!(self.named_volume(claim), Named::None)
            && self.class_of(claim).is_some_and(|class| self.makes(class))
            && (claim.selected.is_some() || !self.waits_for_consumer(claim));
        match claim.work {
            _ if !wants => None,
            // Wait until the PV controller has requested provisioning.
            None => (claim.looks.is_none() && self.match_for(id).is_none()).then_some(self.now),
            Some(Work::Again(..)) if self.refusal_lifted(claim) || self.selection_abandoned(id) => {
                Some(self.now)
            }
            Some(Work::Asked(at) | Work::Again(at, _)) => Some(at),
        }
    }

    /// Calls the driver, or handles its response.
    pub(crate) fn provision(&mut self, id: ClaimId, log: &mut Log) {
        let gone = |selected: crate::place::NodeId| self.nodes[selected.index()].gone.is_some();
        let claim = &self.claims[id.index()];
        if claim.selected.is_some_and(gone) {
            let claim = &mut self.claims[id.index()];
            let node = claim.selected.take();
            (claim.work, claim.refused) = (None, None);
            self.tell(log, Actor::Provisioner, What::NodeUnchosen, About::claim(id).on(node));
            self.changed();
            return;
        }
        let tries = match claim.work {
            Some(Work::Asked(_)) => {
                self.take_answer(id, log);
                return;
            }
            Some(Work::Again(_, tries)) if self.refusal_lifted(claim) => {
                return self.retry_provision(id, tries);
            }
            Some(Work::Again(_, tries)) => tries,
            None => 0,
        };
        match self.refuses_to_make(claim) {
            Some(rule) => {
                let again = self.again(tries);
                let claim = &mut self.claims[id.index()];
                (claim.work, claim.refused) = (Some(again), Some(rule));
                self.tell(log, Actor::Provisioner, What::ProvisioningFailed, About::claim(id).by(rule));
                self.reschedule(id, rule, log);
            }
            None => {
                let end = self.now + self.takes(|timings| timings.provision);
                self.claims[id.index()].work = Some(Work::Asked(end));
                self.tell(log, Actor::Provisioner, What::Provisioning, About::claim(id));
            }
        }
    }

    /// If there is no capacity for the volume, lets the scheduler select another node.
    ///
    /// Source: external-provisioner `pkg/controller/controller.go`, `checkError`.
    fn reschedule(&mut self, id: ClaimId, rule: Rule, log: &mut Log) {
        if rule.code() == Some(Code::ResourceExhausted)
            && let Some(node) = self.claims[id.index()].selected.take()
        {
            self.tell(log, Actor::Provisioner, What::NodeUnchosen, About::claim(id).on(Some(node)));
            self.changed();
        }
    }

    /// Returns `true` if the reason for the last provisioning failure no longer applies.
    fn refusal_lifted(&self, claim: &Claim) -> bool {
        claim.refused.is_some() && self.refuses_to_make(claim).is_none()
    }

    /// Returns `true` if a rescheduled PVC still has the node that was selected for a pod that is
    /// now gone.
    fn selection_abandoned(&self, id: ClaimId) -> bool {
        let mut waiting =
            self.live.iter().map(|pod| &self.pods[pod.index()]).filter(|pod| pod.chosen.is_some());
        is_rescheduled(&self.claims[id.index()])
            && !waiting.any(|pod| self.claims_of(pod).any(|claim| claim == Some(id)))
    }

    /// Schedules the retry that will succeed.
    fn retry_provision(&mut self, id: ClaimId, failures: u32) {
        let claim = &self.claims[id.index()];
        let at =
            if is_rescheduled(claim) { self.now } else { self.next_retry(self.retry_interval(failures)) };
        let claim = &mut self.claims[id.index()];
        (claim.work, claim.refused) = (Some(Work::Again(at, failures)), None);
    }

    /// Returns `true` if the StorageClass has a provisioner.
    pub(crate) fn makes(&self, class: &Class) -> bool {
        self.driver_named(&class.driver).is_some_and(|driver| driver.provisions)
    }

    fn refuses_to_make(&self, claim: &Claim) -> Option<Rule> {
        if !claim.spec.selector.is_empty() {
            return Some(Rule::SelectorUnsupported);
        }
        let class = self.class_of(claim)?;
        let driver = self.driver_named(&class.driver)?;
        if let Some(rule) = self.source_refused(claim, driver) {
            return Some(rule);
        }
        if let Some(rule) = driver.refuses(&claim.spec) {
            return Some(rule);
        }
        // The allowed topologies do not apply if the driver has no topology key.
        let here = driver.topology.is_none() || class.allowed.is_empty() || self.place_for(claim).is_some();
        (!here).then_some(Rule::TopologyNotAllowed)
    }

    /// Chooses the topology of a new volume: that of the selected node, or else one picked by
    /// hashing the PVC's name. Pods are not considered.
    pub(crate) fn place_for(&self, claim: &Claim) -> Option<Label> {
        let class = self.class_of(claim)?;
        let key = self.driver_named(&class.driver)?.topology.clone()?;
        let allowed = |value: &&str| {
            let is = |label: &Label| label.key == key && *label.value == **value;
            class.allowed.is_empty() || class.allowed.iter().any(is)
        };
        let mut values: Vec<&str> = Vec::new();
        for (id, node) in self.nodes() {
            let asked = claim.selected.map_or(node.gone.is_none(), |selected| selected == id);
            if let Some(value) = Label::find(&node.labels, &key).filter(|value| asked && allowed(value)) {
                add(&mut values, value);
            }
        }
        // If the driver is free to choose, it prefers the topology of the data source.
        let origin = self.origin(claim).ok().flatten().filter(|_| claim.selected.is_none());
        let places = origin.and_then(|origin| origin.places);
        let near = |value: &&str| {
            places.is_some() && met(places, &[Label { key: key.clone(), value: (*value).into() }])
        };
        if let Some(value) = values.iter().copied().find(near) {
            return Some(Label { key: key.clone(), value: value.into() });
        }
        let at = spread(&claim.spec.name) as usize % values.len().max(1);
        values.get(at).map(|value| Label { key: key.clone(), value: (*value).into() })
    }

    fn take_answer(&mut self, id: ClaimId, log: &mut Log) {
        let claim = &self.claims[id.index()];
        let Some(class) = self.class_of(claim) else { return };
        let name = Name::free("pv-", self.volumes.len() + 1, |name| self.volume_named(name).is_some());
        let spec = VolumeSpec {
            handle: name.as_str().into(),
            name,
            driver: class.driver.clone(),
            class: Some(class.name.clone()),
            size: claim.spec.size.clone(),
            modes: claim.spec.modes,
            block: claim.spec.block,
            attributes: claim.spec.attributes.clone(),
            claim_ref: None,
            affinity: one_of(self.place_for(claim).into_iter().collect()),
            labels: Vec::new(),
            reclaim: class.reclaim,
            read_only: false,
        };
        let volume = VolumeId(self.volumes.len() as u32);
        self.volumes.push(Volume::new(spec));
        self.copy_source(id, volume);
        let about = About::claim(id).of(Some(volume));
        self.tell(log, Actor::Provisioner, What::Provisioned, about);
        self.bind_claim(id, volume, Actor::Volumes, log);
    }

    pub(crate) fn bind_claim(&mut self, id: ClaimId, volume: VolumeId, actor: Actor, log: &mut Log) {
        let claim = &mut self.claims[id.index()];
        (claim.volume, claim.bound, claim.astray) = (Some(volume), true, false);
        (claim.work, claim.refused) = (None, None);
        let found = &mut self.volumes[volume.index()];
        claim.capacity.get_or_insert_with(|| found.spec.size.clone());
        (found.claim, found.phase, found.refused) = (Some(id), VolumePhase::Bound, None);
        self.tell(log, actor, What::Bound, About::claim(id).of(Some(volume)));
        // Update the pods that were bound to a node before their PVC was bound.
        for pod in self.live.clone() {
            if self.pods[pod.index()].node.is_some() && self.pods[pod.index()].volumes.is_none() {
                self.find_volumes_of(pod);
            }
        }
        self.changed();
    }

    /// Records the PVs of a scheduled pod once all its PVCs are bound.
    pub(crate) fn find_volumes_of(&mut self, id: crate::cluster::PodId) {
        let pod = &self.pods[id.index()];
        let mut volumes: Vec<VolumeId> = Vec::new();
        for claim in self.claims_of(pod) {
            let claim = claim.map(|id| &self.claims[id.index()]).filter(|claim| claim.bound);
            let Some(volume) = claim.and_then(|claim| claim.volume) else { return };
            if !volumes.contains(&volume) {
                volumes.push(volume);
            }
        }
        self.pods[id.index()].volumes = Some(volumes);
        self.wish(id);
        if let Some(node) = self.pods[id.index()].on() {
            self.touch(node);
        }
    }
}

/// Returns `true` if the provisioner handed a PVC back to the scheduler, which selected a node
/// again. That resets the backoff (`errStopProvision` in sig-storage-lib-external-provisioner). The
/// model delays only those retries that change nothing.
fn is_rescheduled(claim: &Claim) -> bool {
    claim.selected.is_some() && claim.refused.and_then(Rule::code) == Some(Code::ResourceExhausted)
}

/// Hashes a PVC's name and adds its StatefulSet ordinal, so that replicas are spread across zones.
/// Source: external-provisioner `pkg/controller/topology.go`.
fn spread(name: &Name) -> u32 {
    let text = name.as_str();
    let (mut stem, mut ordinal) = (text, 0);
    if let Some((before, last)) = text.rsplit_once('-')
        && let Ok(number) = last.parse::<u32>()
    {
        ordinal = number;
        stem = before.rsplit_once('-').map_or(before, |(_, set)| set);
    }
    let fnv = |hash: u32, byte: u8| hash.wrapping_mul(16_777_619) ^ u32::from(byte);
    stem.bytes().fold(2_166_136_261, fnv).wrapping_add(ordinal)
}
