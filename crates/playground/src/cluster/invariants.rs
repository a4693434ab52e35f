//! Checks that the store and the model agree, as [`adapter`](super::adapter) promises. The fuzz
//! target and the transcript tests run these checks after every command.

use super::Cluster;
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ResourceExt, StorageExt, VolumeExt, meta};
use crate::store::{Change, Kind, Object};
use tsunagu_model::Model;

impl Cluster {
    /// Describes the first invariant of the model or of the store that does not hold, if any.
    /// `earlier` is the cluster before the last command line.
    #[must_use]
    pub fn violated_invariant(&self, earlier: &Cluster) -> Option<String> {
        let in_model = self.world().violated_invariant().map(str::to_owned);
        in_model
            .or_else(|| self.one_sided_binding())
            .or_else(|| self.returned_object(earlier))
            .or_else(|| self.overwritten_spec())
    }

    /// Describes a Bound PVC or PV whose counterpart does not refer back to it.
    fn one_sided_binding(&self) -> Option<String> {
        let (claims, volumes) = (self.store.list(Kind::CLAIM), self.store.list(Kind::VOLUME));
        let has_counterpart = |object: &Object| match object.key.kind {
            Kind::CLAIM => volumes.clone().any(|volume| are_bound(object, volume)),
            _ => claims.clone().any(|claim| are_bound(claim, object)),
        };
        let mut objects = claims.clone().chain(volumes.clone());
        let object =
            objects.find(|object| object.phase() == "Bound" && !has_counterpart(object))?;
        Some(format!(
            "{} is Bound, but nothing is bound to it",
            object.key
        ))
    }

    /// Describes a new object that stands for something that the model already had.
    fn returned_object(&self, earlier: &Cluster) -> Option<String> {
        let world = earlier.world();
        let counts = [
            (Kind::POD, world.pods().count()),
            (Kind::CLAIM, world.claims().count()),
            (Kind::VOLUME, world.volumes().count()),
            (Kind::NODE, world.nodes().count()),
        ];
        counts.into_iter().find_map(|(kind, count)| {
            let object = self.store.list(kind).find(|object| {
                let old = earlier.store.get(&object.key);
                let is_new = old.is_none_or(|old| old.uid() != object.uid());
                is_new
                    && self
                        .model
                        .index(object)
                        .is_some_and(|index| (index as usize) < count)
            })?;
            Some(format!("{} has come back after its removal", object.key))
        })
    }

    /// Describes a controller's write to a field of a spec that Kubernetes leaves alone.
    fn overwritten_spec(&self) -> Option<String> {
        self.activity.controller_writes().find_map(|change| {
            let Change { old, object, .. } = change;
            let old = old.as_ref()?;
            let fields = old.fields(meta::SPEC).chain(object.fields(meta::SPEC));
            let field = fields.map(|(field, _)| field).find(|field| {
                old.spec()[field] != object.spec()[field] && !may_controller_write(old, field)
            })?;
            Some(format!(
                "a controller has written spec.{field} of {}",
                object.key
            ))
        })
    }
}

/// Returns whether a PVC and a PV are both Bound, and name each other.
fn are_bound(claim: &Object, volume: &Object) -> bool {
    let reference = volume.claim_ref();
    [claim, volume]
        .iter()
        .all(|object| object.phase() == "Bound")
        && claim.volume_name() == Some(&volume.key.name)
        && reference["namespace"] == *claim.key.namespace
        && reference["name"] == *claim.key.name
        && volume.claim_uid() == Some(claim.uid())
}

/// Returns whether a real controller ever changes this field of an object's spec.
fn may_controller_write(object: &Object, field: &str) -> bool {
    match (object.key.kind, field) {
        (Kind::POD, "nodeName") | (Kind::CLAIM, "volumeName") => object.spec()[field].is_null(),
        (Kind::CLAIM, "storageClassName") => object.class_name().is_none(),
        (Kind::VOLUME, "claimRef" | "capacity")
        | (Kind::NODE, "taints")
        | (Kind::CSI_NODE, "drivers")
        | (Kind::NAMESPACE, "finalizers")
        | (Kind::REPLICA_SET, "replicas" | "minReadySeconds")
        | (Kind::SANDBOX, "podTemplate")
        | (Kind::SNAPSHOT, "volumeSnapshotClassName")
        | (Kind::SNAPSHOT_CONTENT, "volumeSnapshotRef") => true,
        _ => false,
    }
}
