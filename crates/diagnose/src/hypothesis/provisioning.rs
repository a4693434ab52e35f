//! Builds hypotheses for an unbound PVC: its StorageClass, the PVs that it could bind to, and the
//! state of its provisioner.

use super::objects::{assume, assumed, seen_or_blank};
use super::question::Question;
use super::{Draft, MOST_NEIGHBOURS, SLOW_CALL};
use crate::convert::affinity;
use tsunagu_kubectl::message::{Fault, What};
use tsunagu_kubectl::observed::{
    AccessModes, Claim, ClaimStatus, Class, Event, Fact, Kind, NO_PROVISIONER, Observation, Parsed, Size,
    Volume, VolumeMode, VolumeStatus, When, fact, filled, lines, text,
};
use tsunagu_kubectl::parse::Get;
use tsunagu_kubectl::placeholder::{self, NOWHERE};
use tsunagu_model::cluster::{ClaimId, HOSTNAME, Label, Operation, Requirement, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The seconds within which the PV controller binds a matching PV, or a provisioner reports that it
/// has started.
const PROMPT: u64 = 20;

impl Draft<'_> {
    /// Adds a Pending PVC. `binding` is the binding mode of its StorageClass, if the state of a pod
    /// implies it.
    pub(super) fn pending_claim(&mut self, name: &str, binding: Option<Binding>) -> ClaimId {
        if let Some(at) = self.so_far.cluster.claims.position(name) {
            return ClaimId::nth(at);
        }
        let (evidence, claim) = (self.evidence, seen_or_blank(&self.seen.claims, self.namespace, name));
        let refused = evidence.last(&claim, &[What::VolumeTaken, What::VolumeUnfit]);
        let provisioner =
            evidence.last(&claim, &[What::ProvisionerAsked, What::Provisioning, What::ProvisioningFailed]);
        let waits = evidence.last(&claim, &[What::WaitsForConsumer, What::WaitsForPod]);
        let classless = evidence.last(&claim, &[What::ClassMissing, What::NoClass]);
        let classless = classless
            .filter(|event| !provisioner.into_iter().chain(waits).any(|other| event.older_than(other)));
        // The PV controller's error stays in the event list for an hour after the PVC is bound.
        let outdated = claim.status.is_none()
            && !placeholder::is(name)
            && classless.is_some_and(|event| event.last.ago.is_some() && event.first == event.last);
        if outdated && !self.probably(Question::ClaimPending(name.into())) {
            return self.add_bound_claim(name, None).0;
        }
        let id = self.add_claim(name, ClaimStatus::Pending);
        self.claim(id).selected_node = None;
        if let Some(event) = refused.or(classless).or(provisioner).or(waits) {
            self.cite(Kind::Pvc, name, &event.message, event.lines);
        }
        let held_up = Question::HeldUp(Kind::Pvc, name.into());
        if let Some(volume) = filled(&claim.volume).or_else(|| refused?.message.get("volume")) {
            self.named_volume(id, volume, refused);
            self.may_fail(Operation::Provision(id), held_up);
            return id;
        }
        // Once provisioning is requested, a node has already been selected.
        let asked = provisioner.is_some() || claim.selected_node.is_some();
        self.add_class(id, classless, waits.map(|_| Binding::WaitForFirstConsumer).or(binding));
        if let Some(class) = self.class_of(id).filter(|_| asked) {
            assume(&mut class.binding, Parsed::Known(Binding::Immediate));
            if provisioner.is_some_and(|event| event.message.text.contains(NO_PROVISIONER)) {
                assume(&mut class.provisioner, NO_PROVISIONER);
            }
        }
        let dynamic = self.class_of(id).is_some_and(|class| !class.by_hand());
        if !dynamic {
            self.add_candidates(id);
        }
        match provisioner {
            Some(event) if dynamic => self.provisioning(&claim, id, event),
            _ if self.binds_late(id) => {}
            _ => self.may_fail(Operation::Provision(id), held_up),
        }
        id
    }

    fn class_of(&mut self, claim: ClaimId) -> Option<&mut Class> {
        let cluster = &mut self.so_far.cluster;
        cluster.classes.get_mut("", filled(&cluster.claims[claim.index()].class)?)
    }

    pub(super) fn binds_late(&mut self, claim: ClaimId) -> bool {
        self.class_of(claim).is_some_and(|class| class.binding.is(Binding::WaitForFirstConsumer))
    }

    /// Adds the StorageClass of a PVC, unless a list or an error from the PV controller shows that
    /// it does not exist.
    fn add_class(&mut self, id: ClaimId, complaint: Option<&Event>, binding: Option<Binding>) {
        let (seen, claim) = (self.seen, self.claim(id).clone());
        let in_event = self.evidence.events_of(&claim).find_map(|event| event.message.get("class"));
        // A StorageClass that was fetched by name need not be the only one, nor that of this PVC.
        let fits = |class: &&Class| {
            !seen.commands.iter().any(|command| Get::read(command).name == class.meta.name)
                && binding.zip(class.binding.value()).is_none_or(|(wanted, has)| *has == wanted)
        };
        let mut classes = seen.classes.iter().filter(|_| claim.class.is_none()).filter(fits);
        let only = classes.next().filter(|_| classes.next().is_none());
        // The default StorageClass is set when a PVC is created, and a matching PV is bound soon
        // after.
        let settled = lines(&claim.status).0 > 0
            && (claim.meta.made.ago >= Some(PROMPT) || seen.lists(Kind::Pv) && claim.request.is_some());
        let name = filled(&claim.class).or(in_event);
        if name.is_none() && (complaint.is_some() || claim.class.is_some() && settled) {
            return assume(&mut self.claim(id).class, "");
        }
        // Whether a selector is an error depends on the StorageClass, which would be a guess.
        if name.is_none() && claim.selector.as_ref().is_some_and(|selector| !selector.value.is_empty()) {
            self.so_far.untried = Some(Question::DefaultClass);
        }
        let name = name.or(only.map(|class| class.meta.name.as_str())).unwrap_or(placeholder::CLASS);
        assume(&mut self.claim(id).class, name);
        let missing = complaint.is_some_and(|event| event.message.what == What::ClassMissing)
            || !placeholder::is(name) && seen.lists(Kind::StorageClass) && !seen.cut;
        if seen.classes.get("", name).is_none() && missing {
            return;
        }
        let mut class = seen_or_blank(&seen.classes, "", name);
        class.provisioner = class.provisioner.or(claim.provisioner).or(fact(placeholder::DRIVER, 0));
        class.binding = class.binding.or(binding.map(Parsed::Known).and_then(assumed));
        // Without node labels, only the scheduler's message can show that `allowedTopologies`
        // excludes every node.
        class.places = class.places.filter(|_| seen.nodes.iter().any(|node| !node.labels.is_empty()));
        class.default = None;
        self.so_far.cluster.classes.insert(class);
    }

    /// Adds a PV, filling in the unknown fields of the PV and the PVC so that they match.
    fn add_fitting(&mut self, id: ClaimId, name: &str) -> VolumeId {
        let at = self.add_volume(name);
        let claim = self.claim(id);
        claim.request = claim.request.take().or(assumed(Size::from("1")));
        let claim = claim.clone();
        let volume = self.volume(at);
        // A PV that is Released and still exists is being retained.
        assume(&mut volume.reclaim, Parsed::Known(Reclaim::Retain));
        volume.capacity = volume.capacity.take().or(claim.request);
        match_unless_both_observed(&mut volume.modes, claim.modes.filter(|modes| !modes.value.is_empty()));
        match_unless_both_observed(&mut volume.volume_mode, claim.volume_mode);
        match_unless_both_observed(&mut volume.class, claim.class);
        at
    }

    /// Adds the PV that a PVC names in `volumeName`, as the PV controller's error describes it.
    fn named_volume(&mut self, id: ClaimId, name: &str, refused: Option<&Event>) {
        assume(&mut self.claim(id).volume, name);
        let seen = self.seen.volumes.get("", name);
        if seen.is_none() && self.seen.would_list(Kind::Pv, name) {
            return;
        }
        let at = self.add_fitting(id, name);
        let Some(event) = refused else { return };
        let line = event.lines.0;
        if event.message.what == What::VolumeTaken {
            if seen.is_none_or(|volume| volume.status.is_none()) {
                let released = self.probably(Question::VolumeReleased(name.into()));
                self.volume(at).status =
                    assumed(if released { VolumeStatus::Released } else { VolumeStatus::Bound });
                self.volume(at).claim = fact(format!("/{}", placeholder::OTHER_CLAIM), line);
            }
            return;
        }
        let block = self.claim(id).volume_mode.is(VolumeMode::Block);
        let class = text(&self.claim(id).class).map(String::from);
        match event.message.fault {
            Fault::TooSmall => self.claim(id).request = assumed(Size::from("1Ei")),
            Fault::VolumeMode => {
                let other = if block { VolumeMode::Filesystem } else { VolumeMode::Block };
                assume(&mut self.volume(at).volume_mode, Parsed::Known(other))
            }
            Fault::AccessMode => {
                self.claim(id).modes =
                    assumed(AccessModes::of([AccessMode::ReadWriteMany, AccessMode::ReadWriteOncePod]))
            }
            Fault::OtherClass if text(&self.volume(at).class) == class.as_deref() => {
                self.volume(at).class = fact(placeholder::CLASS, 0)
            }
            Fault::VolumeDeleted => self.volume(at).meta.deleted = assumed(When::default()),
            _ => {}
        }
    }

    /// Adds the statically provisioned PVs that a PVC might bind to.
    fn add_candidates(&mut self, id: ClaimId) -> Vec<VolumeId> {
        let claim = self.claim(id).clone();
        let by_hand = |volume: &&Volume| {
            matches!(volume.status.value(), Some(VolumeStatus::Available | VolumeStatus::Released))
                && volume.provisioned != Some(true)
                && !volume.meta.name.starts_with("pvc-")
        };
        // A PV of another StorageClass may be meant for someone else, unless it is reserved for
        // this PVC.
        let related = |volume: &&Volume| {
            text(&volume.class)
                .zip(text(&claim.class))
                .is_none_or(|(has, wants)| has == wants || placeholder::is(wants))
                || text(&volume.claim)
                    .is_some_and(|owner| owner == format!("{}/{}", self.namespace, claim.name()))
        };
        let mut volumes: Vec<&Volume> = self.seen.volumes.iter().filter(by_hand).filter(related).collect();
        volumes.sort_by_key(|volume| filled(&volume.claim).is_some());
        if volumes.len() > MOST_NEIGHBOURS && claim.meta.made.ago < Some(PROMPT) && !self.binds_late(id) {
            self.so_far.untried = Some(Question::ClaimPending(claim.name().into()));
        }
        // A matching PV would have been bound by now, so the PVC has a requirement that the input
        // does not show.
        if claim.selector.is_none()
            && claim.meta.made.ago >= Some(PROMPT)
            && !self.binds_late(id)
            && !volumes.is_empty()
            && volumes.iter().all(|volume| volume.meta.made.ago.is_none_or(|ago| ago >= PROMPT))
        {
            self.claim(id).selector = assumed(vec![Requirement::is(Label::new(HOSTNAME, NOWHERE))]);
        }
        volumes.iter().take(MOST_NEIGHBOURS).map(|volume| self.add_fitting(id, &volume.meta.name)).collect()
    }

    /// Handles a PVC for which the scheduler could not find or provision a PV on any node.
    pub(super) fn nothing_to_bind(&mut self, id: ClaimId) {
        let Some(class) = self.class_of(id).cloned() else { return };
        let name = &class.meta.name;
        let by_hand = name.contains("local")
            || self
                .seen
                .volumes
                .iter()
                .any(|one| text(&one.class) == Some(name) && !one.meta.name.starts_with("pvc-"));
        let provisions = match text(&class.provisioner) {
            Some(placeholder::DRIVER) => self.either(Question::ClassProvisions(name.clone()), !by_hand),
            provisioner => provisioner != Some(NO_PROVISIONER),
        };
        let class = self.so_far.cluster.classes.entry("", name, 0);
        assume(&mut class.binding, Parsed::Known(Binding::WaitForFirstConsumer));
        if provisions {
            class.places = assumed(vec![(HOSTNAME.into(), vec![NOWHERE.into()])]);
            return;
        }
        assume(&mut class.provisioner, NO_PROVISIONER);
        let whole_claim = self.claim(id).selector.is_some();
        for volume in self.add_candidates(id) {
            if !whole_claim || affinity(self.volume(volume)).is_none() {
                self.pin(volume, NOWHERE);
            }
        }
    }

    /// Handles a PVC whose provisioning was requested. The provisioner's events and the elapsed
    /// time show whether it works.
    fn provisioning(&mut self, claim: &Claim, id: ClaimId, asked: &Event) {
        let (evidence, operation) = (self.evidence, Operation::Provision(id));
        if let Some(failed) = evidence.last(claim, &[What::ProvisioningFailed]) {
            return self.error(operation, failed);
        }
        // The pod that uses the PVC has been unschedulable for just as long.
        let unbound =
            || {
                evidence
                    .events_of(self.so_far.cluster.pods.iter().next().and_then(|pod| {
                        self.seen.pods.get(self.namespace, placeholder::as_seen(pod.name()))
                    })?)
                    .filter(|event| event.message.what == What::Unschedulable)
                    .filter_map(|event| event.first.ago)
                    .max()
            };
        let (own, before): (Vec<_>, Vec<_>) = evidence
            .events_of(claim)
            .partition(|event| matches!(event.message.what, What::ProvisionerAsked | What::Provisioning));
        // A PVC that waited for a pod or a StorageClass is older than the provisioning request.
        let at_once = before.is_empty() && claim.selected_node.is_none();
        let since = own
            .iter()
            .filter_map(|event| event.first.ago)
            .max()
            .max(claim.meta.made.ago.or_else(unbound).filter(|_| at_once));
        let all_events = (claim.status.is_some() || placeholder::is(claim.name()))
            && self.seen.all_events_of(Kind::Pvc, placeholder::as_seen(claim.name()));
        let begun = evidence.last(claim, &[What::Provisioning]);
        let repeated = asked.last.ago.is_none_or(|last| asked.first.ago > Some(last.saturating_add(60)));
        let works = match since {
            _ if begun.is_some() => {
                (all_events && since.is_some_and(|since| since <= SLOW_CALL)).then_some(true)
            }
            // Every dynamically provisioned PVC gets this event, so it proves nothing without an age.
            None => None,
            // The provisioner's own event may have been cut off.
            Some(_) if !all_events && !repeated => None,
            Some(since) if since < PROMPT => {
                claim.meta.made.most().is_some_and(|made| made < PROMPT).then_some(true)
            }
            _ => Some(false),
        };
        if works == Some(true) {
            self.so_far.timings.provision.latest = Millis::secs(SLOW_CALL);
        } else {
            let lasts = works.is_some() || self.possibly(Question::HeldUp(Kind::Pvc, claim.name().into()));
            self.failure(operation, begun.unwrap_or(asked).into(), lasts);
        }
    }
}

/// Copies a PVC's field to the PV, so that they can differ only if the input shows both.
fn match_unless_both_observed<T>(volume: &mut Option<Fact<T>>, claim: Option<Fact<T>>) {
    if volume.is_none() || claim.is_none() {
        *volume = claim;
    }
}
