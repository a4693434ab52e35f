//! How a Deployment divides its replicas among its ReplicaSets. Each sync takes one step.
//!
//! Source: Kubernetes v1.34 `rolling.go`, `recreate.go` and `sync.go` in
//! `pkg/controller/deployment`.

use super::{DESIRED, MAX, Rollout};
use crate::json::JsonExt;
use crate::objects::workload::{AVAILABLE, REPLICAS};
use crate::objects::{PodExt, WorkloadExt};
use crate::store::{Kind, Object};
use std::cmp::{Ordering, Reverse};

impl Rollout<'_, '_> {
    /// Grows the new ReplicaSet as far as `maxSurge` allows. If it cannot grow, shrinks the old
    /// ones as far as `maxUnavailable` allows.
    pub(super) fn roll(&mut self) {
        let before = self.of_new(REPLICAS);
        let room = (self.desired + self.max_surge).saturating_sub(self.total(REPLICAS));
        self.scale_new(self.desired.min(before + room));
        if self.new.is_none() || self.of_new(REPLICAS) != before {
            return;
        }

        let min_available = self.desired - self.max_unavailable;
        let starting = before.saturating_sub(self.of_new(AVAILABLE));
        let surplus = self
            .total(REPLICAS)
            .saturating_sub(min_available + starting);
        if surplus == 0 {
            return;
        }

        // The replicas that are not available go first, since that costs no availability.
        self.shrink_old(surplus, |set| {
            set.replicas().saturating_sub(set.count(AVAILABLE))
        });
        let spare_available = self.total(AVAILABLE).saturating_sub(min_available);
        self.shrink_old(spare_available, |set| set.replicas());
    }

    /// Stops all old pods, and starts the new ones once those are gone or have finished.
    pub(super) fn recreate(&mut self) {
        self.empty_old();
        let have_stopped = self
            .old
            .iter()
            .flat_map(|set| self.api.dependents(Kind::POD, set))
            .all(|pod| pod.is_finished());
        if have_stopped {
            self.scale_new(self.desired);
        }
    }

    /// Scales the ReplicaSets after a change of `replicas`, without advancing the rollout.
    pub(super) fn rescale(&mut self) {
        let active: Vec<Object> = self.active_sets().cloned().collect();
        if active.len() <= 1 {
            if let Some(set) = active.first().or(self.sets().last()).cloned() {
                self.scale(&set, self.desired);
            }
        } else if self.is_saturated() {
            self.empty_old();
        } else if self.is_rolling() {
            self.scale_in_proportion(active);
        }
    }

    /// Returns whether the new ReplicaSet alone has all desired replicas, and they are available.
    fn is_saturated(&self) -> bool {
        self.new.as_ref().is_some_and(|set| {
            set.text(DESIRED) == self.desired.to_string()
                && set.replicas() == self.desired
                && set.count(AVAILABLE) == self.desired
        })
    }

    /// Spreads a change of `replicas` over two or more active ReplicaSets, given oldest first.
    ///
    /// The largest gets what rounding leaves over. Among equals, that is the newest when scaling
    /// up, and the oldest when scaling down.
    fn scale_in_proportion(&mut self, mut sets: Vec<Object>) {
        let allowed = if self.desired == 0 {
            0
        } else {
            self.desired + self.max_surge
        };
        let total = self.total(REPLICAS);
        if allowed > total {
            sets.reverse();
        }
        sets.sort_by_key(|set| Reverse(set.replicas()));

        let mut remaining = allowed as i64 - total as i64;
        let mut sizes = Vec::new();
        for set in &sets {
            let size = set.replicas() as i64;
            let allowed_before = set.text(MAX).parse().unwrap_or(total).max(1);
            let share = (size as f64 * allowed as f64 / allowed_before as f64).round() as i64;
            let change = match remaining.cmp(&0) {
                Ordering::Equal => 0,
                Ordering::Greater => (share - size).min(remaining),
                Ordering::Less => (share - size).max(remaining),
            };
            remaining -= change;
            sizes.push(size + change);
        }
        sizes[0] += remaining;

        for (set, size) in sets.iter().zip(sizes) {
            self.scale(set, size.max(0) as u64);
        }
    }

    fn empty_old(&mut self) {
        self.shrink_old(u64::MAX, |set| set.replicas());
    }

    /// Takes up to `count` replicas from the old ReplicaSets, oldest first, and from each at most
    /// its `spare`.
    fn shrink_old(&mut self, mut count: u64, spare: fn(&Object) -> u64) {
        for set in self.old.clone() {
            let taken = spare(&set).min(count);
            if taken > 0 {
                self.scale(&set, set.replicas() - taken);
                count -= taken;
            }
        }
    }
}
