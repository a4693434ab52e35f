//! The Deployment controller, which keeps a ReplicaSet for each pod template. [`strategies`] moves
//! the replicas between them, and [`status`] reports how far that has come.
//!
//! Source: Kubernetes v1.34 `pkg/controller/deployment`.
//!
//! Not modeled: the `revision-history` annotation, and `status.collisionCount`.

mod status;
mod strategies;

use super::api::Api;
use super::history;
use super::ownership::adopt_and_release;
use crate::json::JsonExt;
use crate::objects::values::int_or_percent;
use crate::objects::{ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use std::cmp::Ordering;

/// The annotation with the `replicas` of the Deployment when it last scaled a ReplicaSet.
const DESIRED: &str = "/metadata/annotations/deployment.kubernetes.io~1desired-replicas";
/// The annotation with the sum of [`DESIRED`] and `maxSurge`.
const MAX: &str = "/metadata/annotations/deployment.kubernetes.io~1max-replicas";
/// The annotations that are not copied between a Deployment and its ReplicaSets.
pub(crate) const OWN_ANNOTATIONS: [&str; 4] =
    [meta::LAST_APPLIED, workload::REVISION, DESIRED, MAX];

/// One sync of a Deployment. Its ReplicaSets follow the writes, but the Deployment does not.
struct Rollout<'a, 'b> {
    api: &'a mut Api<'b>,
    deployment: &'a Object,
    /// The ReplicaSet with its pod template.
    new: Option<Object>,
    /// The others, oldest first.
    old: Vec<Object>,
    // These are numbers of pods. Both limits are 0 for the `Recreate` strategy.
    desired: u64,
    max_surge: u64,
    max_unavailable: u64,
}

pub(super) fn sync(api: &mut Api<'_>, deployment: &Object) {
    let mut rollout = Rollout::start(api, deployment);
    if deployment.is_paused() || rollout.is_rescaled() {
        rollout.rescale();
    } else if rollout.is_rolling() {
        rollout.roll();
    } else {
        rollout.recreate();
    }

    rollout.write_status();
    if rollout.is_complete() || deployment.is_paused() {
        rollout.trim_history();
    }
}

/// Creates the ReplicaSet for the pod template of a Deployment, as its latest revision. Returns
/// `None` if it is rejected.
pub(crate) fn create_replica_set(
    api: &mut Api<'_>,
    deployment: &Object,
    replicas: u64,
) -> Option<Object> {
    let mut rollout = Rollout::start(api, deployment);
    rollout.scale_new(replicas);
    rollout.new
}

impl<'a, 'b> Rollout<'a, 'b> {
    /// Claims the ReplicaSets of a Deployment, and [promotes](Self::promote_new) the new one.
    fn start(api: &'a mut Api<'b>, deployment: &'a Object) -> Rollout<'a, 'b> {
        let mut sets = adopt_and_release(api, deployment, Kind::REPLICA_SET);
        sets.sort_by_cached_key(|set| (set.created_at(), set.revision()));
        let template = deployment.template_without_hash();
        let new = sets
            .iter()
            .rposition(|set| set.template_without_hash() == template)
            .map(|index| sets.remove(index));

        let (max_surge, max_unavailable) = resolve_limits(deployment);
        let mut rollout = Rollout {
            api,
            deployment,
            new,
            old: sets,
            desired: deployment.replicas(),
            max_surge,
            max_unavailable,
        };
        rollout.promote_new();
        rollout
    }

    fn is_rolling(&self) -> bool {
        self.deployment.text("/spec/strategy/type") == "RollingUpdate"
    }

    /// Returns whether `replicas` has changed since an active ReplicaSet was last scaled.
    fn is_rescaled(&self) -> bool {
        self.active_sets().any(|set| {
            let earlier = set.text(DESIRED).parse::<u64>();
            earlier.is_ok_and(|earlier| earlier != self.desired)
        })
    }

    /// Returns the old ReplicaSets, oldest first, and then the new one.
    fn sets(&self) -> impl Iterator<Item = &Object> {
        self.old.iter().chain(&self.new)
    }

    /// Returns the ReplicaSets that should have pods.
    fn active_sets(&self) -> impl Iterator<Item = &Object> {
        self.sets().filter(|set| set.replicas() > 0)
    }

    /// Adds up a field of all ReplicaSets.
    fn total(&self, pointer: &str) -> u64 {
        self.sets().map(|set| set.count(pointer)).sum()
    }

    /// Returns a field of the new ReplicaSet, or 0 if there is none.
    fn of_new(&self, pointer: &str) -> u64 {
        self.new.as_ref().map_or(0, |set| set.count(pointer))
    }

    /// Gives the new ReplicaSet the highest revision, and what it inherits from the Deployment.
    fn promote_new(&mut self) {
        let Some(new) = &self.new else { return };
        let deployment = self.deployment;
        let latest_old = self.old.iter().map(|set| set.revision()).max();
        let next = latest_old.unwrap_or(0).saturating_add(1);
        let revision = next.max(new.revision()).to_string();

        let mut patch = json!({
            "metadata": {"annotations": deployment.at(meta::ANNOTATIONS)},
            "spec": {"minReadySeconds": deployment.at(workload::MIN_READY_SECONDS)},
        });
        for annotation in OWN_ANNOTATIONS {
            patch.set(annotation, Value::Null);
        }
        patch.set(workload::REVISION, &*revision);

        self.new = Some(self.api.patch(new, &patch));
        self.api.set(&deployment.key, workload::REVISION, revision);
    }

    /// Scales the new ReplicaSet, after creating it if need be.
    fn scale_new(&mut self, replicas: u64) {
        if self.new.is_none() {
            self.new = create_empty_set(self.api, self.deployment);
            self.promote_new();
        }
        if let Some(new) = self.new.clone() {
            self.scale(&new, replicas);
        }
    }

    /// Sets the `replicas` of a ReplicaSet and its annotations about them, and reports a change.
    fn scale(&mut self, set: &Object, replicas: u64) {
        let mut patch = json!({"spec": {"replicas": replicas}});
        patch.set(DESIRED, self.desired.to_string());
        patch.set(MAX, (self.desired + self.max_surge).to_string());
        let scaled = self.api.patch(set, &patch);
        let mut copies = self.old.iter_mut().chain(&mut self.new);
        if let Some(copy) = copies.find(|copy| copy.key == set.key) {
            *copy = scaled;
        }

        let before = set.replicas();
        let direction = match replicas.cmp(&before) {
            Ordering::Equal => return,
            Ordering::Greater => "up",
            Ordering::Less => "down",
        };
        let name = &set.key.name;
        let message = format!("Scaled {direction} replica set {name} from {before} to {replicas}");
        self.api
            .record(&self.deployment.key, "ScalingReplicaSet", message);
    }

    fn trim_history(self) {
        let mut unused = self.old;
        unused.retain(|set| set.replicas() == 0);
        history::trim(self.api, self.deployment, unused);
    }
}

/// Returns `maxSurge` and `maxUnavailable` as numbers of pods (`ResolveFenceposts`).
fn resolve_limits(deployment: &Object) -> (u64, u64) {
    let desired = deployment.replicas();
    let limits = deployment.at("/spec/strategy/rollingUpdate");
    let max_surge = int_or_percent(&limits["maxSurge"]).round_up(desired as u32);
    let mut max_unavailable = int_or_percent(&limits["maxUnavailable"]).round_down(desired as u32);
    // If rounding made both zero, a rolling update could never start.
    if limits.is_object() && max_surge == 0 && max_unavailable == 0 {
        max_unavailable = 1;
    }
    (max_surge.into(), desired.min(max_unavailable.into()))
}

/// Creates a ReplicaSet without replicas for the pod template, or reports why it cannot.
fn create_empty_set(api: &mut Api<'_>, deployment: &Object) -> Option<Object> {
    let hash = history::template_hash(api, deployment);
    let mut template = deployment.template_without_hash();
    template.set(workload::TEMPLATE_HASH, &*hash);
    let mut manifest = json!({
        "metadata": {"labels": template.at(meta::LABELS)},
        "spec": {"replicas": 0, "selector": deployment.selector(), "template": template},
    });
    manifest.set("/spec/selector/matchLabels/pod-template-hash", &*hash);

    let name = format!("{}-{hash}", deployment.key.name);
    api.create_or_warn(deployment, Kind::REPLICA_SET, &name, manifest)
        .ok()
}
