//! Builds hypotheses for a volume that is attached to the wrong node: which node it is, and which
//! pod uses it there.

use super::objects::{assume, assumed, seen_or_blank};
use super::question::Question;
use super::{Draft, MOST_NEIGHBOURS, Sign};
use crate::evidence::{Life, NodeLife, may_finish, owner};
use tsunagu_kubectl::message::{Fault, What};
use tsunagu_kubectl::observed::{AccessModes, Event, Kind, Pod, Volume, VolumeStatus, When, filled};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::attach::MAX_WAIT_FOR_UNMOUNT;
use tsunagu_model::cluster::{Operation, PodId, VolumeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

/// A pod that is waiting for a volume that is attached to another node.
struct Held<'s> {
    pod: &'s Pod,
    volume: VolumeId,
    /// The node that the volume is attached to.
    node: String,
    /// The event that reports this, if any.
    event: Option<&'s Event>,
}

impl Draft<'_> {
    pub(super) fn held(&mut self, pod: &Pod, id: PodId, volume: Option<&str>, event: Option<&Event>) {
        let evidence = self.evidence;
        let here = pod.on().unwrap_or_default();
        let (claim, volume) = self.volume_in_question(id, volume);
        assume(&mut self.volume(volume).modes, AccessModes::of([AccessMode::ReadWriteOnce]));
        let attached = evidence
            .attached_elsewhere(&self.volume(volume).meta.name, here)
            .and_then(|one| filled(&one.node));
        let holder = self.holder(pod, &claim, attached, event);
        let node = match (attached, &holder) {
            (Some(node), _) => node.into(),
            (None, Some((holder, _))) if here.is_empty() || evidence.home(holder).0 != here => {
                self.home(holder, placeholder::OTHER_NODE)
            }
            _ => {
                let named = event.map(|event| event.message.pods()).unwrap_or_default();
                let mut nodes =
                    named.iter().filter_map(|name| self.seen.pods.get(self.namespace, name)?.on());
                nodes.find(|node| *node != here).unwrap_or(placeholder::OTHER_NODE).into()
            }
        };
        self.attach(volume, &node);
        let held = Held { pod, volume, node, event };
        let Some((holder, mut life)) = holder else { return self.released(&held, None) };
        let in_doubt = life != Life::Running || evidence.lost(&holder).is_some();
        let answers = self.node_answers(&held.node, Some(&holder), in_doubt);
        let finishes = answers
            && life == Life::Running
            && may_finish(&holder)
            && self.possibly(Question::PodFinishes(holder.name().into()));
        if finishes {
            life = Life::Over;
        }
        let holder_id = self.add_pod(&holder, life, &held.node);
        self.mount(holder_id, &claim);
        let others = evidence
            .index
            .users(self.namespace, &claim)
            .filter(|other| other.on() == Some(&held.node) && other.status.is_some() && !other.finished());
        for other in others.take(MOST_NEIGHBOURS) {
            let other = self.add_neighbour(other);
            self.mount(other, &claim);
        }
        match life {
            Life::Ending if !answers && holder.runs != Some(false) => {
                let replaced = pod.meta.made.most().or(event.and_then(|event| event.first.most()));
                self.perhaps_out_of_service(&holder, &held.node, replaced);
            }
            Life::Ending | Life::Over | Life::Stopped if !finishes => {
                self.released(&held, Some((&holder, holder_id)))
            }
            _ => {}
        }
    }

    /// Returns the pod that uses the volume on the other node, or used it last. Each variant of the
    /// Multi-Attach message implies something different about that pod, and all of them describe
    /// the past.
    fn holder(
        &mut self,
        pod: &Pod,
        claim: &str,
        node: Option<&str>,
        event: Option<&Event>,
    ) -> Option<(Pod, Life)> {
        let (evidence, seen) = (self.evidence, self.seen);
        let mut named = event.map(|event| event.message.pods()).unwrap_or_default();
        // The replacement pod of a StatefulSet has the same name as the old one.
        named.retain(|name| *name != pod.meta.name);
        let there = |other: &&Pod| other.on().zip(node).is_none_or(|(its, node)| its == node);
        let known = named.iter().filter_map(|name| seen.pods.get(self.namespace, name));
        // The pod that the event names may have been replaced by its ReplicaSet.
        let set = named
            .iter()
            .filter(|name| seen.pods.get(self.namespace, name).is_none())
            .find_map(|name| owner(name).filter(|set| set.kind == Kind::ReplicaSet));
        let successor = set.and_then(|set| {
            seen.pods.iter().find(|other| {
                node.is_some()
                    && other.on() == node
                    && other.claims.is_none()
                    && owner(other.name()).as_ref() == Some(&set)
            })
        });
        let known = known.chain(evidence.user_elsewhere(pod, claim)).chain(successor).filter(there);
        let known = known.min_by_key(|other| evidence.life(other) != Life::Running);
        if let Some((holder, life)) = known.and_then(|holder| Some((holder, evidence.life_now(holder)?))) {
            // The pod list has the holder but no starting pod, so the event may be from another
            // time.
            let nobody_waits = pod.meta.name.is_empty()
                && seen.lists(Kind::Pod)
                && !seen
                    .pods
                    .iter()
                    .any(|other| other.status.is_some() && evidence.life(other) == Life::Placed);
            let stays = life != Life::Ending
                || !nobody_waits
                || self.probably(Question::PodRuns(holder.name().into()));
            return stays.then(|| (holder.clone(), life));
        }
        // A pod on that node whose PVCs are unknown may be the holder.
        let unchecked = || {
            seen.pods.iter().find(|other| {
                other.claims.is_none()
                    && node.is_some()
                    && other.on() == node
                    && other.meta.name != pod.meta.name
                    && matches!(evidence.life(other), Life::Running | Life::Ending)
            })
        };
        let cut_short = |name: &str| seen.pods.iter().any(|other| other.meta.name.starts_with(name));
        let name = match (event.map(|event| event.message.what), named.first()) {
            (Some(What::AttachedElsewhere), _) => None,
            (Some(What::UsedByOthers), _) => Some(placeholder::OTHER_POD),
            (_, Some(name)) => (!seen.would_list(Kind::Pod, name) || cut_short(name)).then_some(*name),
            (_, None) => {
                unchecked().map(Pod::name).or((!seen.lists(Kind::Pod)).then_some(placeholder::OTHER_POD))
            }
        }?;
        self.probably(Question::PodRuns(name.into()))
            .then(|| (seen_or_blank(&seen.pods, self.namespace, name), Life::Running))
    }

    /// Handles a volume that no pod on the other node needs any more, or soon will not. The elapsed
    /// time shows whether the detach is progressing.
    fn released(&mut self, held: &Held<'_>, holder: Option<(&Pod, PodId)>) {
        let &Held { pod, volume, event, .. } = held;
        let key = (self.volume(volume).meta.name.clone(), held.node.clone());
        let watched = self.seen.released.get(&key).copied();
        // The pod that the event names was deleted at some point since, possibly just now.
        let wanted_then =
            event.is_some_and(|event| matches!(event.message.what, What::UsedByPods | What::UsedByOthers));
        // The controller attempts to attach to the new node only after a detach from the old node
        // has failed.
        let tried = pod.on().and_then(|here| self.evidence.attachment(&key.0, here));
        if tried.is_some_and(|one| one.meta.made.ago > Some(super::LASTING)) {
            self.fails(Operation::Detach(volume), Sign::State);
        }
        if !self.node_answers(&held.node, holder.map(|(pod, _)| pod), true) {
            let since = event.and_then(|event| event.last.most()).or(pod.meta.made.most());
            let forced = MAX_WAIT_FOR_UNMOUNT.as_secs();
            if watched.is_none() {
                self.so_far.head_start += since.unwrap_or(forced).min(forced);
            }
            let since = watched.map_or(since.filter(|_| !wanted_then), |when| when.ago);
            if since.is_some_and(|since| since > forced + super::SLOW_CALL) {
                self.may_fail(Operation::Detach(volume), Question::DetachFails);
            }
            return;
        }
        let ending = holder.filter(|(holder, _)| self.evidence.life(holder) == Life::Ending);
        // The detach has been requested, but the driver may be slow.
        let detaching =
            self.evidence.attachment(&key.0, &key.1).and_then(|one| Some(one.meta.deleted.as_ref()?.value));
        if let Some(asked) = detaching.filter(|asked| asked.ago <= Some(super::LASTING)) {
            let detach = &mut self.so_far.timings.detach;
            (detach.usual, detach.latest) = (Millis::secs(super::SLOW_CALL), Millis::secs(super::SLOW_CALL));
            if asked.most().is_none_or(|most| most > super::SLOW_CALL) {
                self.may_fail(Operation::Detach(volume), Question::DetachFails);
            }
            return;
        }
        // A table does not show whether the detach was requested. After this long it has been, and
        // most drivers have finished.
        let limit = ending.map_or(0, |(holder, _)| self.grace_period(holder)) + self.letting_go();
        let unwanted = |event: &&Event| {
            event.message.what == What::AttachedElsewhere || event.message.fault == Fault::HeldElsewhere
        };
        let signs = [
            ending.and_then(|(holder, _)| Some(holder.meta.deleted.as_ref()?.value)),
            watched,
            self.evidence
                .events_of(pod)
                .filter(unwanted)
                .map(|event| event.first)
                .max_by_key(|first| first.ago),
            holder
                .and_then(|(holder, _)| self.evidence.last(holder, &[What::Killing]))
                .map(|event| event.last),
            Some(pod.meta.made).filter(|made| !wanted_then || made.ago <= Some(limit)),
        ];
        let since = signs.into_iter().flatten().find(|since| since.ago.is_some()).unwrap_or_default();
        let unmounting = ending.and_then(|(holder, _)| super::pod::unmounting_since(holder)?.ago);
        let overdue = since
            .ago
            .unwrap_or(0)
            .saturating_sub(limit)
            .max(unmounting.unwrap_or(0).saturating_sub(self.letting_go()));
        // An unmount times out after two minutes, whereas some cloud disks take several to detach.
        let (patience, question) = match ending {
            Some((holder, _)) => (super::SLOW_CALL, Question::UnmountFails(holder.name().into())),
            None => (super::LASTING, Question::DetachFails),
        };
        let operation = ending.map_or(Operation::Detach(volume), |(_, id)| Operation::Unmount(id));
        if let Some((_, id)) = ending {
            self.pod(id).ended.get_or_insert_default();
        }
        // Elapsed time is evidence only if both the node and the pod are in the input.
        let seen = self.evidence.node_life(&held.node) == NodeLife::Ready
            && !self.so_far.assumed.iter().any(|(question, _)| matches!(question, Question::PodRuns(_)));
        if let Some(event) = ending.and_then(|(holder, _)| self.evidence.last(holder, &[What::UnmountFailed]))
        {
            self.fails(operation, event.into());
        } else if seen && overdue > 0 {
            if overdue > patience || tried.is_some() || self.probably(question) {
                self.fails(operation, Sign::State);
            }
        } else if !seen || since.most().is_none_or(|most| most > limit) {
            self.may_fail(operation, Question::DetachFails);
        }
        // The kubelet may still have to unmount the volume and update the node status.
        if ending.is_none() {
            let timings = &mut self.so_far.timings;
            timings.detach.latest += timings.unmount.latest + timings.report.latest;
        }
    }

    /// Adds a PV that is stuck in deletion or stuck attached to a node.
    pub(super) fn waiting_volume(&mut self, volume: &Volume) -> VolumeId {
        let name = &volume.meta.name;
        let id = self.add_volume(name);
        if let Some(left) = self.evidence.left_behind(volume) {
            self.so_far.cluster.attachments.retain(|one| one.name == left.meta.name);
            self.fails(Operation::Detach(id), Sign::State);
        } else if let Some(event) = self.evidence.last(volume, &[What::DeleteFailed]) {
            let found = self.volume(id);
            assume(&mut found.status, VolumeStatus::Released);
            found.claim = found.claim.take().or(assumed(format!("/{}", placeholder::CLAIM)));
            found.meta.deleted = assumed(When::default());
            match event.message.get("node") {
                Some(node) => {
                    self.attach(id, node).meta.line = event.lines.0;
                    self.may_fail(Operation::Detach(id), Question::DetachFails);
                }
                None => self.error(Operation::FinalizeVolume(id), event),
            }
        } else {
            let owner = volume.claim_ref();
            let gone = owner.is_some_and(|(namespace, claim)| {
                self.seen.claims.get(namespace, claim).is_none()
                    && (self.seen.lacks_claim(namespace, claim)
                        || !self.probably(Question::ClaimExists(claim.into())))
            });
            if gone {
                assume(&mut self.volume(id).status, VolumeStatus::Released);
            }
            let overdue =
                volume.meta.deleted.as_ref().is_some_and(|since| since.value.ago > Some(super::LASTING));
            if gone || owner.is_none() {
                let lasts = overdue || self.probably(Question::HeldUp(Kind::Pv, name.clone()));
                self.failure(Operation::FinalizeVolume(id), Sign::State, lasts);
            }
        }
        id
    }
}
