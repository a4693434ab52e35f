//! Finds the PVs that have the earlier data of a PVC. Nothing else answers that question.

use super::claim_names::{Likeness, is_other_replica, likeness, share_word};
use super::{Index, mismatches};
use crate::ObjectRef;
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap, HashSet};
use tsunagu_parser::observed::{
    Claim, Kind, Observation, ObservedTime, Pod, Volume, VolumeStatus, non_empty, text,
};

/// The time for which a guess about a reinstall stays likely, in seconds.
const RECENT_SECS: u64 = 7 * 24 * 60 * 60;

/// The number of other namespaces above which a PVC's name says nothing about a move. They then come
/// and go, as previews do.
const MAX_NAMESAKES: usize = 3;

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
    by_claim: HashMap<(&'s str, &'s str), Vec<&'s Volume>>,
    /// Those that are not in demand, by the name of their PVC and then by its namespace.
    by_name: HashMap<&'s str, BTreeMap<&'s str, Vec<&'s Volume>>>,
    /// The names of those whose PVC exists again, or is needed by a workload.
    in_demand: HashSet<&'s str>,
}

impl<'s> UnusedVolumes<'s> {
    /// Collects the Released and the reserved PVs, and those of the PVCs that nothing uses or owns.
    /// `index` must have its pods.
    pub(super) fn new(index: &Index<'s>) -> UnusedVolumes<'s> {
        let observed = index.observed;
        let mut unused = UnusedVolumes::default();
        let shows_users = observed.lists(Kind::Pod)
            && (observed.lists(Kind::StatefulSet) || observed.lists(Kind::Deployment));
        // A dump of one namespace has no PVCs of the others, but it has their PVs.
        let bound = observed.volumes.iter().filter(|it| it.is_bound());
        let bound = LazyCell::new(|| HashSet::<_>::from_iter(bound.filter_map(Volume::claim_ref)));
        for volume in observed.volumes.iter() {
            let Some((namespace, name)) = volume.claim_ref() else {
                continue;
            };
            let mut users = index.consumers(namespace, name);
            let claim = || observed.claims.get(namespace, name);
            let is_unused = if is_unbound(volume) {
                // The next pod is not meant to get the data of an ephemeral volume.
                !users.any(|pod| pod.ephemeral.iter().any(|it| it == name))
            } else {
                let is_left =
                    |it: &Claim| it.meta.has_manifest && it.owner.is_none() && !it.is_terminating();
                shows_users && users.next().is_none() && claim().is_some_and(is_left)
            };
            if !is_unused {
                continue;
            }
            (unused.by_namespace.entry(namespace).or_default()).push(volume);
            (unused.by_claim.entry((namespace, name)).or_default()).push(volume);
            let tables = [
                &observed.stateful_sets,
                &observed.deployments,
                &observed.cron_jobs,
            ];
            let mut workloads = tables.into_iter().flat_map(|it| it.in_namespace(namespace));
            let exists_again = is_unbound(volume)
                && (claim().is_some_and(|it| it.status.is_some())
                    || bound.contains(&(namespace, name))
                    || text(&volume.claim)
                        .is_some_and(|it| observed.claims_outside_scope.contains(it)));
            if exists_again
                || workloads.any(|it| it.creates_claim(name) || it.template.mounts(name))
            {
                unused.in_demand.insert(&volume.meta.name);
            } else {
                let namesakes = unused.by_name.entry(name).or_default();
                namesakes.entry(namespace).or_default().push(volume);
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

        let is_elsewhere = |it: &&Volume| in_use.is_none_or(|used| !used.has_storage_of(it));
        let own = Vec::from_iter(self.volumes_naming(object).filter(is_elsewhere));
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
        volumes.retain(is_elsewhere);
        volumes.sort_by_key(|it| &it.meta.name);
        EarlierData {
            volumes,
            is_own: false,
        }
    }

    /// Returns the Released and the reserved PVs whose `claimRef` names a PVC, whatever they hold.
    pub fn volumes_naming(&self, claim: &ObjectRef) -> impl Iterator<Item = &'s Volume> {
        let volumes = self.unused.by_claim.get(&(&*claim.namespace, &*claim.name));
        let volumes = volumes.cloned().unwrap_or_default();
        volumes.into_iter().filter(|it| is_unbound(it))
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

    fn is_in_demand(&self, volume: &Volume) -> bool {
        self.unused.in_demand.contains(volume.meta.name.as_str())
    }

    /// Returns the PVs of the PVCs that `object` may have replaced: those of its name in another
    /// namespace, and those of a similar name in its own. Most charts call their template `data`,
    /// so a PV that differs in both belongs to another application.
    fn predecessors(
        &self,
        object: &ObjectRef,
        claim: Option<&Claim>,
        in_use: Option<&Volume>,
    ) -> Vec<&'s Volume> {
        // A pod that has run for long without the data does not need it.
        let has_run = self.users_of(object).into_iter().any(Pod::has_started);
        if has_run && claim.is_some_and(|it| !is_recent(it.meta.creation_timestamp)) {
            return Vec::new();
        }
        let is_older = |time| in_use.is_none_or(|it| !is_after(time, it));
        let judge = |volume: &'s Volume| {
            let (namespace, name) = volume.claim_ref().unwrap_or_default();
            let is_moved = namespace != object.namespace && !object.namespace.is_empty();
            // The age of a PV from a pool says nothing about when it was first used.
            let is_pooled = in_use.is_some_and(|it| it.is_picked);
            let is_free = is_moved == (name == object.name)
                && (is_pooled || is_older(volume.meta.creation_timestamp))
                && !self.is_in_demand(volume);
            // Older versions of Kubernetes do not record when a PV was released.
            let times = [volume.phase_since, volume.meta.creation_timestamp];
            let released = times.into_iter().find(|it| it.min_age_secs.is_some());
            let is_just_gone = !volume.is_bound()
                && is_older(volume.phase_since)
                && released.is_none_or(is_recent);
            let likeness = is_free.then(|| likeness(name, &object.name))?;
            let is_likely = match likeness {
                Likeness::Strong => !has_run || is_just_gone || volume.is_bound(),
                Likeness::Weak => !has_run && is_just_gone,
                Likeness::None => false,
            };
            is_likely.then_some(((likeness, is_moved), volume))
        };

        let unused = &self.unused;
        let lists = match object.namespace.as_str() {
            "" => Vec::from_iter(unused.by_namespace.values()),
            own => {
                let namesakes = unused.by_name.get(&*object.name);
                let namesakes = namesakes.filter(|it| it.len() <= MAX_NAMESAKES);
                let namesakes = namesakes.into_iter().flat_map(BTreeMap::values);
                namesakes.chain(unused.by_namespace.get(own)).collect()
            }
        };
        let judged = Vec::from_iter(lists.into_iter().flatten().filter_map(|it| judge(it)));
        let best = judged.iter().map(|(rank, _)| *rank).max();
        let likeliest = judged.into_iter().filter(|(rank, _)| Some(*rank) == best);
        likeliest.map(|(_, volume)| volume).collect()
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
            let is_named = share_word(&volume.meta.name, claim.name());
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

/// Returns whether something has happened within [`RECENT_SECS`], or the input does not show when.
pub(super) fn is_recent(time: ObservedTime) -> bool {
    (time.min_age_secs).is_none_or(|age| age <= RECENT_SECS)
}
