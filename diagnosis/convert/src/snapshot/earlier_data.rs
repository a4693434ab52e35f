//! Finds the PVs that have the earlier data of a PVC. Nothing else answers that question.

use super::{Index, mismatches, name_ordinal};
use crate::ObjectRef;
use std::collections::{BTreeMap, HashMap};
use tsunagu_parser::observed::{
    Claim, Kind, Observation, ObservedTime, Pod, Volume, VolumeStatus, non_empty, text,
};

/// The words that say nothing about the application in the name of a PVC or PV.
const GENERIC_WORDS: [&str; 8] = [
    "claim", "data", "disk", "local", "pv", "pvc", "storage", "volume",
];

/// The PVs that have the data of a PVC, or may have, other than the one that it is bound to.
#[derive(Clone, Debug, Default)]
pub struct EarlierData<'s> {
    /// The PVs, which are equally likely. There are none in a first install.
    pub volumes: Vec<&'s Volume>,
    /// Whether their `claimRef` names the PVC. Otherwise they are a guess.
    pub is_own: bool,
}

/// The PVs that no pod uses, by the PVC in their `claimRef`.
#[derive(Default)]
pub(super) struct UnusedVolumes<'s> {
    pub(super) by_namespace: BTreeMap<&'s str, Vec<&'s Volume>>,
    by_name: HashMap<&'s str, Vec<&'s Volume>>,
}

impl<'s> UnusedVolumes<'s> {
    /// Collects the Released and the reserved PVs, and those whose PVC a replica has left behind.
    /// `index` must have its pods.
    pub(super) fn new(index: &Index<'s>) -> UnusedVolumes<'s> {
        let observed = index.observed;
        let mut unused = UnusedVolumes::default();
        for volume in observed.volumes.iter() {
            let Some((namespace, name)) = volume.claim_ref() else {
                continue;
            };
            let mut users = index.consumers(namespace, name);
            let is_unused = if is_unbound(volume) {
                // The next pod is not meant to get the data of an ephemeral volume.
                !users.any(|pod| pod.ephemeral.iter().any(|it| it == name))
            } else {
                let claim = || observed.claims.get(namespace, name);
                users.next().is_none()
                    && observed.lists(Kind::Pod)
                    && observed.lists(Kind::StatefulSet)
                    && name_ordinal(name).is_some()
                    && claim().is_some_and(|it| it.meta.has_manifest && !it.is_terminating())
            };
            if is_unused {
                unused
                    .by_namespace
                    .entry(namespace)
                    .or_default()
                    .push(volume);
                unused.by_name.entry(name).or_default().push(volume);
            }
        }
        unused
    }
}

fn is_unbound(volume: &Volume) -> bool {
    volume.is_released() || volume.status.is(VolumeStatus::Available)
}

impl<'s> Index<'s> {
    /// Finds the earlier data of a PVC, which need not exist. The first of these that applies is
    /// the answer:
    ///
    /// 1. The PV that an unbound PVC names.
    /// 2. The PV that is reserved for the PVC.
    /// 3. The Released PVs of earlier PVCs of its name.
    /// 4. The PVs of an installation under another name or in another namespace.
    /// 5. For an unbound PVC, the PVs that were written for it, or freed to be bound again.
    pub fn earlier_data(&self, object: &ObjectRef) -> EarlierData<'s> {
        let claim = object.find(&self.observed.claims);
        let named = claim.and_then(|claim| self.volume_of(claim));
        let in_use = named.filter(|it| it.is_bound());
        if let Some((claim, named)) = claim.zip(named.filter(|it| is_unbound(it)))
            && !self.has_other_owner(named, claim)
            && (named.is_released() || named.refers_to(claim))
        {
            return EarlierData {
                volumes: vec![named],
                is_own: named.refers_to(claim),
            };
        }

        let own = Vec::from_iter(self.volumes_naming(object));
        let is_leftover = |it: &&Volume| {
            (claim.zip(in_use)).is_some_and(|(claim, used)| was_left(it, used, claim))
        };
        // Whoever has gone back from one PV to another has chosen among all of them.
        if own.iter().any(is_leftover) {
            return EarlierData::default();
        }
        if !own.is_empty() {
            let is_reserved = own.iter().any(|it| !it.is_released());
            let volumes = own.into_iter().filter(|it| it.is_released() != is_reserved);
            return EarlierData {
                volumes: volumes.collect(),
                is_own: true,
            };
        }

        let is_chosen = (claim.zip(named)).is_some_and(|(claim, it)| was_chosen(it, claim));
        let mut volumes = match is_chosen {
            true => Vec::new(),
            false => self.predecessors(object, claim, in_use),
        };
        if let Some(claim) = claim.filter(|it| it.is_pending() && named.is_none())
            && volumes.is_empty()
        {
            volumes = self.prepared_volumes(claim);
        }
        volumes.sort_by_key(|it| &it.meta.name);
        EarlierData {
            volumes,
            is_own: false,
        }
    }

    /// Returns the Released and the reserved PVs whose `claimRef` names a PVC, whatever they hold.
    pub fn volumes_naming(&self, claim: &ObjectRef) -> impl Iterator<Item = &'s Volume> {
        let volumes = self.unused.by_name.get(&*claim.name).into_iter().flatten();
        volumes.copied().filter(|volume| {
            let (namespace, _) = volume.claim_ref().unwrap_or_default();
            is_unbound(volume) && namespace == claim.namespace
        })
    }

    /// Returns all Released PVs that have a `claimRef`, by namespace.
    pub fn released(&self) -> impl Iterator<Item = &'s Volume> {
        let volumes = self.unused.by_namespace.values().flatten();
        volumes.copied().filter(|volume| volume.is_released())
    }

    /// Returns whether a Released PV has the data of a PVC other than `claim`: of one that exists
    /// again, of one that a workload needs, or of another replica.
    pub fn has_other_owner(&self, volume: &Volume, claim: &Claim) -> bool {
        let Some((_, name)) = volume.claim_ref().filter(|_| volume.is_released()) else {
            return false;
        };
        let is_other_replica =
            is_other_replica(name, claim.name()) && text(&claim.volume) != Some(&volume.meta.name);
        !volume.refers_to(claim) && (is_other_replica || self.is_in_demand(volume))
    }

    /// Returns whether a workload needs the PVC that an unused PV names, or that PVC exists again.
    fn is_in_demand(&self, volume: &Volume) -> bool {
        let (observed, (namespace, name)) = (self.observed, volume.claim_ref().unwrap_or_default());
        let claim = observed.claims.get(namespace, name);
        let sets = observed.stateful_sets.in_namespace(namespace);
        let deployments = observed.deployments.in_namespace(namespace);
        let mut workloads = (sets.chain(deployments)).chain(observed.cron_jobs.iter());
        // A read of one namespace has no PVCs of the others, but it has their PVs.
        let is_replaced = |it: &Volume| it.is_bound() && it.claim_ref() == volume.claim_ref();
        workloads.any(|it| it.creates_claim(name) || it.template.mounts(name))
            || (is_unbound(volume)
                && (claim.is_some_and(|it| it.status.is_some())
                    || observed.volumes.iter().any(is_replaced)))
    }

    /// Returns the PVs of the PVCs that `object` may have replaced: those of its name in another
    /// namespace, or else those of a similar name in its own. Most charts call their template
    /// `data`, so a PV that differs in both belongs to another application.
    fn predecessors(
        &self,
        object: &ObjectRef,
        claim: Option<&Claim>,
        in_use: Option<&Volume>,
    ) -> Vec<&'s Volume> {
        let is_older = |time| in_use.is_none_or(|it| !is_after(time, it));
        let is_free = |volume: &&Volume| {
            // The age of a PV from a pool says nothing about when it was first used.
            (is_older(volume.meta.creation_timestamp) || in_use.is_some_and(|it| it.is_picked))
                && !self.is_in_demand(volume)
        };
        let has_run = self.users_of(object).into_iter().any(Pod::has_started);
        let moved = self.unused.by_name.get(&*object.name).into_iter().flatten();
        let moved = moved.copied().filter(|it| {
            let (namespace, _) = it.claim_ref().unwrap_or_default();
            // An application that has run beside this one is not its predecessor.
            namespace != object.namespace
                && (is_unbound(it) || !object.namespace.is_empty())
                && (it.is_bound() || is_older(it.phase_since) || !has_run)
        });
        let moved = Vec::from_iter(moved.filter(is_free));
        if !moved.is_empty() {
            return moved;
        }

        // 2 for the same replica of a StatefulSet of a similar name, and 1 for either of the two.
        let likeness = |volume: &Volume| {
            let (_, name) = volume.claim_ref().unwrap_or_default();
            let is_similar = share_word(name, &object.name, &object.namespace);
            let is_replica = is_same_replica(name, &object.name);
            let has_class = claim.is_none_or(|it| text(&it.class) == text(&volume.class));
            let is_gone = volume.is_released() && is_older(volume.phase_since);
            match (is_replica, is_similar) {
                _ if name == object.name => 0,
                (true, true) => 2,
                (true, false) => u8::from(is_gone),
                (false, true) => {
                    u8::from(is_gone && has_class && !is_other_replica(name, &object.name))
                }
                (false, false) => 0,
            }
        };
        let namespaces = self.unused.by_namespace.iter();
        let renamed = match object.namespace.as_str() {
            "" => Vec::from_iter(namespaces.flat_map(|(_, volumes)| volumes)),
            own => Vec::from_iter(self.unused.by_namespace.get(own).into_iter().flatten()),
        };
        let renamed = renamed.into_iter().copied();
        let mut renamed = Vec::from_iter(renamed.filter(|it| likeness(it) > 0).filter(is_free));
        let best = renamed.iter().map(|it| likeness(it)).max();
        renamed.retain(|it| Some(likeness(it)) == best);
        renamed
    }

    /// Returns the Available PVs that may be meant for an unbound PVC: those that an earlier PVC
    /// had, and those that were written by hand and are named or labeled for this one, or are all
    /// that it could get. A spare disk is none of these.
    fn prepared_volumes(&self, claim: &Claim) -> Vec<&'s Volume> {
        let exact = self.exact_matches(claim);
        let near = self.near_matches(claim);
        let has = |volumes: &[&Volume], it| volumes.iter().any(|own| std::ptr::eq(*own, it));
        let asks_for_existing = claim.has_selector() || non_empty(&claim.volume).is_some();
        let is_prepared = |volume: &&Volume| {
            let is_close = has(&exact, *volume) || has(&near, *volume);
            let is_named = share_word(&volume.meta.name, claim.name(), "");
            if volume.meta.name.starts_with("pvc-") {
                is_close || text(&volume.class) == text(&claim.class)
            } else if is_named {
                is_close || mismatches(claim, volume).len() == 1
            } else {
                let has_alternative = self.may_provision(claim)
                    || self.is_spare(volume)
                    || self.means_other_class(claim, volume);
                is_close && (asks_for_existing || !has_alternative)
            }
        };
        let candidates = if exact.is_empty() {
            &self.static_volumes
        } else {
            &exact
        };
        let volumes = candidates.iter().copied().filter(is_prepared);
        Vec::from_iter(volumes.filter(|it| !self.is_meant_for_other(it, claim)))
    }
}

fn is_after(time: ObservedTime, volume: &Volume) -> bool {
    time.is_after(volume.meta.creation_timestamp)
}

/// Returns whether somebody gave a PVC a PV that existed before it.
fn was_chosen(volume: &Volume, claim: &Claim) -> bool {
    !volume.is_picked && is_after(claim.meta.creation_timestamp, volume)
}

/// Returns whether a PVC has left the PV `other` for the PV `used`, as after a reinstall that was
/// undone.
fn was_left(other: &Volume, used: &Volume, claim: &Claim) -> bool {
    let is_newer = is_after(other.meta.creation_timestamp, used);
    // The age of a PV from a pool says nothing about when it was first used.
    let is_pooled = used.is_picked && other.provisioned != Some(true);
    (is_newer && !is_pooled) || (was_chosen(used, claim) && is_after(other.phase_since, used))
}

/// Returns whether two PVC names, such as `data-old-0` and `data-new-0`, start with the same claim
/// template and end with the same ordinal.
pub fn is_same_replica(a: &str, b: &str) -> bool {
    let key = |name| Some((str::split_once(name, '-')?.0, name_ordinal(name)?));
    key(a).is_some() && key(a) == key(b)
}

/// Returns whether two PVC names belong to different templates or replicas of StatefulSets.
fn is_other_replica(a: &str, b: &str) -> bool {
    name_ordinal(a).and(name_ordinal(b)).is_some() && !is_same_replica(a, b)
}

/// Returns whether two names have a word in common that could be the name of an application. The
/// name of their namespace counts only if it is all that one of them has, because it is often the
/// prefix of every name in that namespace.
fn share_word(a: &str, b: &str, namespace: &str) -> bool {
    let words = |name| {
        let words = str::split(name, ['-', '.']);
        words.filter(|it| !GENERIC_WORDS.contains(it) && it.contains(char::is_alphabetic))
    };
    let mut shared = words(a).filter(|word| words(b).any(|other| other == *word));
    shared.any(|word| word != namespace || words(a).count() == 1 || words(b).count() == 1)
}
