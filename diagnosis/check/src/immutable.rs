//! Finds the changes to immutable fields that the API server would reject.
//!
//! [`changes`] compares two versions of a manifest. [`claim_changes`] compares a PVC with the one
//! in the cluster. The existing PVC may have no manifest to compare with, and Kubernetes may have
//! set its `storageClassName` and `volumeName`.
//!
//! Source: Kubernetes v1.34, the `Validate…Update` functions in
//! `pkg/apis/{apps,batch,core,storage}`.

use crate::helm;
use crate::problem::{Change, format_modes, format_volume_mode};
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_convert::manifests::environment::{ASSUMED_CLASS, UNKNOWN_STORAGE};
use tsunagu_convert::manifests::group::{Group, object_key};
use tsunagu_model::cluster::{Claim, ClaimSpec, Quantity, World};
use tsunagu_model::names::Name;
use tsunagu_parser::unapplied::{FieldPath, Manifest, string_literal};

/// Returns the paths at and below which a kind is immutable.
fn immutable_fields(kind: &str) -> &'static [&'static str] {
    match kind {
        "StatefulSet" => &[
            "spec.volumeClaimTemplates",
            "spec.selector",
            "spec.serviceName",
            "spec.podManagementPolicy",
        ],
        "Deployment" | "ReplicaSet" | "DaemonSet" => &["spec.selector"],
        "Job" => &["spec.template", "spec.completionMode"],
        "Pod" => &["spec.volumes"],
        "PersistentVolumeClaim" => &[
            "spec.storageClassName",
            "spec.accessModes",
            "spec.volumeMode",
            "spec.volumeName",
            "spec.selector",
            "spec.dataSource",
            "spec.dataSourceRef",
        ],
        "PersistentVolume" => &[
            "spec.csi.driver",
            "spec.csi.volumeHandle",
            "spec.csi.volumeAttributes",
            "spec.csi.fsType",
            "spec.hostPath.path",
            "spec.local",
            "spec.nfs.path",
            "spec.nfs.server",
            "spec.nodeAffinity",
            "spec.volumeMode",
        ],
        "StorageClass" => &[
            "provisioner",
            "parameters",
            "reclaimPolicy",
            "volumeBindingMode",
        ],
        _ => &[],
    }
}

/// Default values, keyed by the last segment of a field path. The API server treats a field with
/// this value the same as an omitted one. The values are quoted as by [`string_literal`].
const DEFAULTS: [(&str, &str); 14] = [
    ("apiVersion", "v1"),
    ("completionMode", "NonIndexed"),
    ("dnsPolicy", "ClusterFirst"),
    ("kind", "PersistentVolumeClaim"),
    ("phase", "Pending"),
    ("podManagementPolicy", "OrderedReady"),
    ("protocol", "TCP"),
    ("reclaimPolicy", "Delete"),
    ("schedulerName", "default-scheduler"),
    ("serviceName", "\"\""),
    ("terminationGracePeriodSeconds", "\"30\""),
    ("volumeBindingMode", "Immediate"),
    ("volumeMode", "Filesystem"),
    ("volumeName", "\"\""),
];

/// The fields that are immutable only once they are set. Kubernetes fills in the first two, so
/// whether they change depends on the cluster; see [`claim_changes`].
const SETTABLE: [&str; 3] = [
    "spec.storageClassName",
    "spec.volumeName",
    "spec.nodeAffinity",
];

/// The fields whose values may contain credentials. Only the name of such a field is reported.
const OPAQUE: [&str; 4] = [
    "parameters",
    "spec.csi.volumeAttributes",
    "spec.template",
    "spec.volumes",
];

/// Returns whether a change is to a field whose contents must not be shown.
pub(crate) fn is_opaque(change: &Change) -> bool {
    OPAQUE.contains(&change.field.to_string().as_str())
}

/// Returns whether a change to the immutable fields of an object may succeed anyway.
///
/// A Helm or Argo CD hook, an object with a generated name, and a Job with a TTL may be recreated
/// rather than updated. A suspended Job is updated, but part of its template is mutable.
fn may_accept_changes(installed: &Manifest) -> bool {
    helm::is_hook(installed)
        || installed
            .annotation_values("argocd.argoproj.io/hook")
            .next()
            .is_some()
        || installed.has(&"metadata.generateName".into())
        || installed.has(&"spec.ttlSecondsAfterFinished".into())
        || installed.text(&"spec.suspend".into()) == Some("true")
}

/// Returns each current manifest that changes immutable fields of its previous version, with
/// those changes. Objects for which [`may_accept_changes`] is true are skipped.
pub(crate) fn changes<'m>(group: &Group<'m>) -> impl Iterator<Item = (&'m Manifest, Vec<Change>)> {
    group.current.iter().filter_map(|&manifest| {
        let mut previous = group.previous.as_ref()?.iter();
        let installed = previous.find(|other| object_key(other) == object_key(manifest))?;
        let changes: Vec<Change> = immutable_fields(manifest.kind())
            .iter()
            .filter(|field| !SETTABLE.contains(field) || !values(installed, field).is_empty())
            .flat_map(|field| {
                let changes = compare(&values(installed, field), &values(manifest, field));
                match changes[..] {
                    [_, ..] if OPAQUE.contains(field) => vec![Change::new(field, None)],
                    _ => changes,
                }
            })
            .collect();
        (!changes.is_empty() && !may_accept_changes(installed)).then_some((manifest, changes))
    })
}

/// Returns the immutable fields that applying `new` to an existing PVC would change.
pub(crate) fn claim_changes(world: &World, claim: &Claim, new: &ClaimSpec) -> Vec<Change> {
    let old = &claim.spec;
    let mut changes = Vec::new();

    let is_stand_in = |driver: &Name| driver.as_str().starts_with(UNKNOWN_STORAGE);
    let is_unknown_class = |name: &Name| {
        let mut classes = world.classes().iter();
        classes.any(|class| class.name == *name && is_stand_in(&class.driver))
    };
    if let Some(class) = &old.class
        && (new.class.is_some() || new.explicitly_no_class)
        && old.class != new.class
    {
        if class.as_str() != ASSUMED_CLASS {
            let installed = string_literal(class.as_str());
            changes.push(Change::new("spec.storageClassName", Some(installed)));
        } else if !new.class.as_ref().is_some_and(is_unknown_class) {
            // The PVC uses the default StorageClass, whose name is unknown. A class that is not
            // defined in the input may be that same class, so it is not reported as a change.
            changes.push(Change::new("spec.storageClassName", None));
        }
    }
    if old.access_modes != new.access_modes {
        let installed = format_modes(old.access_modes);
        changes.push(Change::new("spec.accessModes", Some(installed)));
    }
    if old.block != new.block {
        let installed = format_volume_mode(old.block);
        changes.push(Change::new("spec.volumeMode", Some(installed)));
    }

    // A PV that is not defined in the input may be the one that was provisioned for the PVC, so
    // requesting it is not reported as a change.
    let is_known = |id| {
        world
            .driver_of(id)
            .is_some_and(|driver| !is_stand_in(&driver.name))
    };
    let requested = new
        .volume_name
        .as_ref()
        .and_then(|name| world.volume_named(name));
    let bound = claim.volume.filter(|_| claim.bound);
    if bound.is_some() && requested.is_some_and(is_known) && requested != bound {
        changes.push(Change::new("spec.volumeName", None));
    }
    changes
}

/// Returns the values at and below a field that differ from their default.
fn values(manifest: &Manifest, field: &str) -> BTreeMap<FieldPath, String> {
    let mut values = manifest.leaves(&field.into());
    values.retain(|path, value| {
        let key = path.split_last_key().map(|(_, key)| key);
        !key.is_some_and(|key| DEFAULTS.contains(&(key, value)))
    });
    values
}

fn compare(old: &BTreeMap<FieldPath, String>, new: &BTreeMap<FieldPath, String>) -> Vec<Change> {
    let paths: BTreeSet<&FieldPath> = old.keys().chain(new.keys()).collect();
    let differs = |path: &&FieldPath| match (old.get(path), new.get(path)) {
        (Some(old), Some(new)) => old != new && !is_same_quantity(path, old, new),
        _ => true,
    };
    let change = |path: &FieldPath| Change {
        field: path.clone(),
        installed: old.get(path).cloned(),
    };
    paths.into_iter().filter(differs).map(change).collect()
}

/// Returns whether a request or limit is only spelled differently, as `1Gi` and `1024Mi` are.
fn is_same_quantity(path: &FieldPath, old: &str, new: &str) -> bool {
    let parse = |literal: &str| Quantity::parse(literal.trim_matches('"')).ok();
    path.to_string().contains(".resources.")
        && parse(old).is_some_and(|old| Some(old) == parse(new))
}
