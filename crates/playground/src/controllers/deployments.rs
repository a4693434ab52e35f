//! The Deployment controller, which creates and scales ReplicaSets.
//!
//! Source: Kubernetes v1.34 `pkg/controller/deployment`.

use super::api::Api;
use crate::json::{JsonExt, non_zero};
use crate::objects::values::int_or_percent;
use crate::objects::{PodExt, ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use std::cmp::{Ordering, Reverse};
use tsunagu_printer::yaml::timestamp;

const AVAILABLE: &str = "/status/availableReplicas";
/// The `replicas` of the Deployment when it last scaled a ReplicaSet.
const DESIRED: &str = "/metadata/annotations/deployment.kubernetes.io~1desired-replicas";
/// The same plus `maxSurge`.
const MAX: &str = "/metadata/annotations/deployment.kubernetes.io~1max-replicas";
/// The annotations that are not copied between a Deployment and its ReplicaSets.
pub(crate) const OWN_ANNOTATIONS: [&str; 4] =
    [meta::LAST_APPLIED, workload::REVISION, DESIRED, MAX];
const COMPLETE: &str = "NewReplicaSetAvailable";
const TIMED_OUT: &str = "ProgressDeadlineExceeded";
const PAUSED: &str = "DeploymentPaused";

/// One look at a Deployment.
struct Rollout<'a, 'b> {
    api: &'a mut Api<'b>,
    deployment: &'a Object,
    /// The ReplicaSet with its pod template.
    new: Option<Object>,
    /// The others, oldest first.
    old: Vec<Object>,
    desired: u64,
    max_surge: u64,
    max_unavailable: u64,
}

pub(super) fn sync(api: &mut Api<'_>, deployment: &Object) {
    let mut rollout = Rollout::new(api, deployment);
    let is_rescaled = |it: &Object| {
        it.text(DESIRED)
            .parse()
            .is_ok_and(|it: u64| it != rollout.desired)
    };
    if rollout.is_paused() || rollout.active().iter().any(is_rescaled) {
        rollout.rescale();
    } else if rollout.is_rolling() {
        rollout.roll();
    } else {
        rollout.recreate();
    }
    rollout.report();
}

/// Creates the ReplicaSet for the pod template of a Deployment, as its latest revision.
pub(crate) fn create_replica_set(
    api: &mut Api<'_>,
    deployment: &Object,
    replicas: u64,
) -> Option<Object> {
    let mut rollout = Rollout::new(api, deployment);
    rollout.scale_new(replicas);
    rollout.new
}

impl<'a, 'b> Rollout<'a, 'b> {
    fn new(api: &'a mut Api<'b>, deployment: &'a Object) -> Rollout<'a, 'b> {
        let mut old = api.adopt_and_release(deployment, Kind::REPLICA_SET, |_| true);
        old.sort_by_cached_key(|it| (it.created_at(), it.revision()));
        let template = deployment.template_without_hash();
        let new = old
            .iter()
            .rposition(|it| it.template_without_hash() == template);
        let desired = deployment.count(workload::REPLICAS);
        let limits = deployment.at("/spec/strategy/rollingUpdate");
        let max_surge = u64::from(int_or_percent(&limits["maxSurge"]).round_up(desired as u32));
        // Rounding must not make both limits zero.
        let least = u64::from(limits.is_object() && max_surge == 0);
        let max_unavailable =
            u64::from(int_or_percent(&limits["maxUnavailable"]).round_down(desired as u32));
        let mut rollout = Rollout {
            api,
            deployment,
            new: new.map(|it| old.remove(it)),
            old,
            desired,
            max_surge,
            max_unavailable: max_unavailable.max(least).min(desired),
        };
        rollout.promote_new();
        rollout
    }

    fn is_paused(&self) -> bool {
        self.deployment.is_paused()
    }

    fn is_rolling(&self) -> bool {
        self.deployment.text("/spec/strategy/type") == "RollingUpdate"
    }

    fn sets(&self) -> impl Iterator<Item = &Object> {
        self.old.iter().chain(&self.new)
    }

    fn active(&self) -> Vec<Object> {
        self.sets()
            .filter(|it| it.count(workload::REPLICAS) > 0)
            .cloned()
            .collect()
    }

    fn total(&self, field: &str) -> u64 {
        self.sets().map(|it| it.count(field)).sum()
    }

    fn of_new(&self, field: &str) -> u64 {
        self.new.as_ref().map_or(0, |it| it.count(field))
    }

    /// Gives the new ReplicaSet the highest revision, and what it inherits from the Deployment.
    fn promote_new(&mut self) {
        let Some(new) = &self.new else { return };
        let next = self
            .old
            .iter()
            .map(|old| old.revision())
            .max()
            .unwrap_or(0)
            .saturating_add(1);
        let revision = next.max(new.revision()).to_string();
        let mut patch = json!({
            "metadata": {"annotations": self.deployment.at(meta::ANNOTATIONS)},
            "spec": {"minReadySeconds": self.deployment.at("/spec/minReadySeconds")},
        });
        for own in OWN_ANNOTATIONS {
            patch.set(own, Value::Null);
        }
        patch.set(workload::REVISION, &*revision);
        self.new = Some(self.api.patch(new, &patch));
        self.api
            .set(&self.deployment.key, workload::REVISION, revision);
    }

    /// Scales the new ReplicaSet, after creating it if need be.
    fn scale_new(&mut self, replicas: u64) {
        let deployment = self.deployment;
        if self.new.is_none() {
            let hash = self.api.template_hash(deployment);
            let mut template = deployment.template_without_hash();
            template.set(workload::TEMPLATE_HASH, &*hash);
            let mut manifest = json!({
                "metadata": {"labels": template.at(meta::LABELS)},
                "spec": {"replicas": 0, "selector": deployment.selector(), "template": template},
            });
            manifest.set("/spec/selector/matchLabels/pod-template-hash", &*hash);
            let name = format!("{}-{hash}", deployment.key.name);
            self.new = self
                .api
                .create_or_warn(deployment, Kind::REPLICA_SET, &name, manifest)
                .ok();
            self.promote_new();
        }
        if let Some(new) = self.new.clone() {
            self.scale(&new, replicas);
        }
    }

    fn scale(&mut self, set: &Object, replicas: u64) {
        let mut patch = json!({"spec": {"replicas": replicas}});
        patch.set(DESIRED, self.desired.to_string());
        patch.set(MAX, (self.desired + self.max_surge).to_string());
        let scaled = self.api.patch(set, &patch);
        if let Some(own) = self
            .old
            .iter_mut()
            .chain(&mut self.new)
            .find(|it| it.key == set.key)
        {
            *own = scaled;
        }
        let (name, before) = (&set.key.name, set.count(workload::REPLICAS));
        let direction = match replicas.cmp(&before) {
            Ordering::Equal => return,
            Ordering::Greater => "up",
            Ordering::Less => "down",
        };
        let message = format!("Scaled {direction} replica set {name} from {before} to {replicas}");
        self.api
            .record(&self.deployment.key, "ScalingReplicaSet", message);
    }

    /// Takes up to `count` replicas from the old ReplicaSets, and from each at most its `spare`.
    fn shrink_old(&mut self, mut count: u64, spare: fn(&Object) -> u64) {
        for set in self.old.clone() {
            let taken = spare(&set).min(count);
            if taken > 0 {
                self.scale(&set, set.count(workload::REPLICAS) - taken);
                count -= taken;
            }
        }
    }

    fn roll(&mut self) {
        let before = self.of_new(workload::REPLICAS);
        let room = (self.desired + self.max_surge).saturating_sub(self.total(workload::REPLICAS));
        self.scale_new(self.desired.min(before + room));
        let needed = self.desired - self.max_unavailable;
        let starting = before.saturating_sub(self.of_new(AVAILABLE));
        let surplus = self
            .total(workload::REPLICAS)
            .saturating_sub(needed + starting);
        if self.new.is_some() && self.of_new(workload::REPLICAS) == before && surplus > 0 {
            self.shrink_old(surplus, |it| {
                it.count(workload::REPLICAS)
                    .saturating_sub(it.count(AVAILABLE))
            });
            self.shrink_old(self.total(AVAILABLE).saturating_sub(needed), |it| {
                it.count(workload::REPLICAS)
            });
        }
    }

    fn recreate(&mut self) {
        self.shrink_old(u64::MAX, |it| it.count(workload::REPLICAS));
        let pods = |set| self.api.dependents(Kind::POD, set);
        if self.old.iter().flat_map(pods).all(|it| it.is_finished()) {
            self.scale_new(self.desired);
        }
    }

    /// Follows a change of `replicas`, without taking the rollout any further.
    fn rescale(&mut self) {
        let active = self.active();
        let is_saturated = self.new.as_ref().is_some_and(|new| {
            new.text(DESIRED) == self.desired.to_string()
                && [workload::REPLICAS, AVAILABLE].map(|it| new.count(it)) == [self.desired; 2]
        });
        if active.len() <= 1 {
            if let Some(set) = active.first().or(self.sets().last()).cloned() {
                self.scale(&set, self.desired);
            }
        } else if is_saturated {
            self.shrink_old(u64::MAX, |it| it.count(workload::REPLICAS));
        } else if self.is_rolling() {
            self.scale_in_proportion(active);
        }
    }

    /// The largest ReplicaSet gets what rounding leaves over. Among equals, that is the newest when
    /// scaling up, and the oldest when scaling down.
    fn scale_in_proportion(&mut self, mut sets: Vec<Object>) {
        let allowed = if self.desired == 0 {
            0
        } else {
            self.desired + self.max_surge
        };
        let total = self.total(workload::REPLICAS);
        let mut remaining = allowed as i64 - total as i64;
        if allowed > total {
            sets.reverse();
        }
        sets.sort_by_key(|it| Reverse(it.count(workload::REPLICAS)));
        let mut sizes = Vec::new();
        for set in &sets {
            let size = set.count(workload::REPLICAS) as i64;
            let before = set.text(MAX).parse().unwrap_or(total).max(1);
            let share = (size as f64 * allowed as f64 / before as f64).round() as i64 - size;
            let change = match remaining {
                0 => 0,
                1.. => share.min(remaining),
                _ => share.max(remaining),
            };
            remaining -= change;
            sizes.push(size + change);
        }
        sizes[0] += remaining;
        for (set, size) in sets.iter().zip(sizes) {
            self.scale(set, size.max(0) as u64);
        }
    }

    /// Writes the status, and trims the history once the rollout is complete or paused.
    fn report(&mut self) {
        let (deployment, available) = (self.deployment, self.total(AVAILABLE));
        let (replicas, updated) = (
            self.total("/status/replicas"),
            self.of_new("/status/replicas"),
        );
        let mut status = json!({
            "availableReplicas": non_zero(available),
            "observedGeneration": deployment.at(meta::GENERATION),
            "readyReplicas": non_zero(self.total("/status/readyReplicas")),
            "replicas": non_zero(replicas),
            "unavailableReplicas": non_zero(self.total(workload::REPLICAS).saturating_sub(available)),
            "updatedReplicas": non_zero(updated),
        });
        let (holds, reason, verb) = match available + self.max_unavailable >= self.desired {
            true => ("True", "MinimumReplicasAvailable", "has"),
            false => ("False", "MinimumReplicasUnavailable", "does not have"),
        };
        let message = format!("Deployment {verb} minimum availability.");
        let is_complete = [replicas, updated, available] == [self.desired; 3];
        let conditions = [
            json!({"type": "Available", "status": holds, "reason": reason, "message": message}),
            self.progress(&status, is_complete),
        ];
        let conditions = conditions.map(|it| deployment.with_transition_time(it, self.api.now));
        let failure = self.sets().flat_map(|it| it.conditions()).last();
        status["conditions"] = conditions.iter().chain(failure).cloned().collect();
        self.api.set_status(&deployment.key, status);
        if is_complete || self.is_paused() {
            self.old.retain(|it| it.count(workload::REPLICAS) == 0);
            self.api.trim_history(deployment, self.old.clone());
        }
    }

    /// Returns the `Progressing` condition that goes with a new status.
    fn progress(&mut self, status: &Value, is_complete: bool) -> Value {
        let deployment = self.deployment;
        let (old, before) = (deployment.condition("Progressing"), &deployment["status"]);
        let outdated = |it: &Value| {
            it.count("/replicas")
                .saturating_sub(it.count("/updatedReplicas"))
        };
        let is_new_revision = self
            .new
            .as_ref()
            .is_some_and(|it| it.revision() != deployment.revision());
        let has_advanced = is_new_revision
            || old.is_null()
            || outdated(status) < outdated(before)
            || ["/updatedReplicas", "/readyReplicas", "/availableReplicas"]
                .iter()
                .any(|it| status.count(it) > before.count(it));
        let key = &self.new.as_ref().unwrap_or(deployment).key;
        let about = |text| format!("{} \"{}\" {text}.", key.kind.name(), key.name);
        let deadline = deployment.count("/spec/progressDeadlineSeconds");
        let (holds, reason, message) = match old.text("/reason") {
            PAUSED | TIMED_OUT if self.is_paused() => return old.clone(),
            _ if self.is_paused() => ("Unknown", PAUSED, "Deployment is paused".into()),
            PAUSED => (
                "Unknown",
                "DeploymentResumed",
                "Deployment is resumed".into(),
            ),
            COMPLETE if outdated(status) == 0 && !is_new_revision => return old.clone(),
            _ if is_complete => ("True", COMPLETE, about("has successfully progressed")),
            _ if has_advanced => ("True", "ReplicaSetUpdated", about("is progressing")),
            COMPLETE | TIMED_OUT => return old.clone(),
            _ if !self.api.has_passed(old.time("/lastUpdateTime"), deadline) => return old.clone(),
            _ => ("False", TIMED_OUT, about("has timed out progressing")),
        };
        json!({
            "type": "Progressing",
            "status": holds,
            "reason": reason,
            "message": message,
            "lastUpdateTime": timestamp(self.api.now),
        })
    }
}
