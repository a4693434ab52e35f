//! Reads PVCs, PVs, StorageClasses and VolumeAttachments.

use super::allowlist::unmodeled_fields;
use super::meta::{annotation, built_in_kind, owner_references, parse_owner, read_meta};
use super::{strings, text_fact, timestamp};
use crate::observed::{
    AccessModeList, Attachment, Claim, ClaimStatus, Fact, Kind, ObservedTime, Parsed, Snapshot,
    StorageClass, TextFact, Volume, VolumeStatus, fact, parsed,
};
use crate::syntax::tree::{Value, YamlNode};
use tsunagu_manifests::labels::{labels, selector, terms};
use tsunagu_model::volume::VolumeBindingMode;

/// Reads a PVC or a PVC template.
pub(super) fn read_claim(manifest: &YamlNode<'_>, claim: &mut Claim) {
    read_meta(manifest, &mut claim.meta);
    claim.meta.unmodeled = unmodeled_fields(Kind::Pvc, manifest);
    // A PVC is garbage-collected only once all its owners are gone, so record the longest-lived
    // owner. Pods and Jobs are the only owners that an eviction can delete.
    let owners = owner_references(manifest);
    let long_lived = owners
        .iter()
        .find(|owner| !matches!(built_in_kind(owner), Kind::Pod | Kind::Job));
    claim.owner = long_lived.or(owners.first()).and_then(parse_owner);
    claim.selected_node = annotation(manifest, "volume.kubernetes.io/selected-node");
    claim.provisioner = annotation(manifest, "volume.kubernetes.io/storage-provisioner")
        .or_else(|| annotation(manifest, "volume.beta.kubernetes.io/storage-provisioner"));

    // An omitted field is recorded as empty rather than `None`, because a manifest shows that the
    // field is unset.
    let spec_line = manifest.at(&["spec"]).unwrap_or(manifest).line;
    claim.volume = text_fact(manifest, &["spec", "volumeName"]).or_else(|| fact("", spec_line));
    claim.request = parsed(text_fact(
        manifest,
        &["spec", "resources", "requests", "storage"],
    ));
    claim.modes = access_modes(manifest);
    let class = storage_class(manifest);
    claim.classless = class.as_ref().is_some_and(|class| class.value.is_empty());
    claim.class = class.or_else(|| fact("", spec_line));
    claim.volume_mode = parsed(text_fact(manifest, &["spec", "volumeMode"]));
    let mut unmodeled = claim.meta.unmodeled.iter();
    claim.has_data_source = unmodeled.any(|path| path.starts_with("spec.dataSource"));
    let requirements = manifest.at(&["spec", "selector"]).map(selector);
    claim.selector = Some(Fact::new(requirements.unwrap_or_default(), spec_line));

    claim.status = match &claim.meta.deletion_requested_at {
        Some(deleted) => Some(Fact::new(ClaimStatus::Terminating, deleted.line)),
        None => parsed(text_fact(manifest, &["status", "phase"])),
    };
    claim.capacity = parsed(text_fact(manifest, &["status", "capacity", "storage"]));
    claim.conditions = manifest
        .list_at(&["status", "conditions"])
        .iter()
        .filter(|condition| condition.text_at(&["status"]) != Some("False"))
        .filter_map(format_condition)
        .collect();
}

/// Returns the StorageClass of a PVC or PV. An empty name means no class, whereas `null` is the same
/// as leaving the field out. As in Kubernetes (`GetPersistentVolumeClaimClass`), the deprecated
/// annotation takes precedence over `storageClassName`.
fn storage_class(manifest: &YamlNode<'_>) -> TextFact {
    const ANNOTATION: &str = "volume.beta.kubernetes.io/storage-class";
    let fields = [
        manifest.at(&["metadata", "annotations", ANNOTATION]),
        manifest.at(&["spec", "storageClassName"]),
    ];
    let field = fields
        .into_iter()
        .flatten()
        .find(|field| field.value != Value::Null)?;
    fact(field.text().unwrap_or_default(), field.line)
}

/// Formats a condition as `type: message`.
fn format_condition(condition: &YamlNode<'_>) -> TextFact {
    let condition_type = condition.text_at(&["type"])?;
    let message = condition.text_at(&["message"]).unwrap_or_default();
    fact(format!("{condition_type}: {message}"), condition.line)
}

pub(super) fn read_volume(manifest: &YamlNode<'_>, volume: &mut Volume) {
    read_meta(manifest, &mut volume.meta);
    volume.labels = labels(manifest.at(&["metadata", "labels"]));
    volume.provisioned = Some(annotation(manifest, "pv.kubernetes.io/provisioned-by").is_some());
    volume.is_picked = annotation(manifest, "pv.kubernetes.io/bound-by-controller").is_some();
    volume.phase_since =
        ObservedTime::from_timestamp(timestamp(manifest, &["status", "lastPhaseTransitionTime"]));
    let share = |key| manifest.text_at(&["spec", "nfs", key]).map(String::from);
    volume.share = share("server").zip(share("path"));
    volume.host_path = (manifest.text_at(&["spec", "hostPath", "path"])).map(Into::into);

    volume.claim = manifest.at(&["spec", "claimRef"]).and_then(|reference| {
        let namespace = reference.text_at(&["namespace"]).unwrap_or_default();
        let name = reference.text_at(&["name"])?;
        fact(format!("{namespace}/{name}"), reference.line)
    });
    volume.class = storage_class(manifest).or_else(|| fact("", manifest.line));
    volume.capacity = parsed(text_fact(manifest, &["spec", "capacity", "storage"]));
    volume.modes = access_modes(manifest);
    volume.reclaim = parsed(text_fact(
        manifest,
        &["spec", "persistentVolumeReclaimPolicy"],
    ));
    volume.volume_mode = parsed(text_fact(manifest, &["spec", "volumeMode"]));
    volume.driver = text_fact(manifest, &["spec", "csi", "driver"]);
    volume.handle = text_fact(manifest, &["spec", "csi", "volumeHandle"]);
    let affinity = manifest.at(&["spec", "nodeAffinity", "required", "nodeSelectorTerms"]);
    volume.affinity = affinity.map(terms);
    volume.topology =
        affinity.map(|terms| Fact::new(topology(terms.list(), "matchExpressions"), terms.line));

    volume.status = match &volume.meta.deletion_requested_at {
        Some(deleted) => Some(Fact::new(VolumeStatus::Terminating, deleted.line)),
        None => parsed(text_fact(manifest, &["status", "phase"])),
    };
}

/// Reads a VolumeSnapshot. Returns `None` unless it is of a PVC, ready and not being deleted.
pub(super) fn ready_snapshot(manifest: &YamlNode<'_>, namespace: &str) -> Option<Snapshot> {
    let is_ready = manifest.bool_at(&["status", "readyToUse"]) == Some(true)
        && manifest
            .text_at(&["metadata", "deletionTimestamp"])
            .is_none();
    let claim = manifest.text_at(&["spec", "source", "persistentVolumeClaimName"]);
    Some(Snapshot {
        namespace: namespace.into(),
        name: text_fact(manifest, &["metadata", "name"])?,
        claim: claim.filter(|_| is_ready)?.into(),
    })
}

pub(super) fn read_class(manifest: &YamlNode<'_>, class: &mut StorageClass) {
    read_meta(manifest, &mut class.meta);
    let is_set = |key| manifest.text_at(&["metadata", "annotations", key]) == Some("true");
    class.default = Some(
        is_set("storageclass.kubernetes.io/is-default-class")
            || is_set("storageclass.beta.kubernetes.io/is-default-class"),
    );

    class.provisioner = text_fact(manifest, &["provisioner"]);
    let default_binding = Fact::new(Parsed::Known(VolumeBindingMode::Immediate), manifest.line);
    class.binding = parsed(text_fact(manifest, &["volumeBindingMode"])).or(Some(default_binding));
    class.reclaim = parsed(text_fact(manifest, &["reclaimPolicy"]));
    class.allow_expansion = Some(manifest.bool_at(&["allowVolumeExpansion"]) == Some(true));

    let terms = manifest.list_at(&["allowedTopologies"]);
    let allowed = topology(terms, "matchLabelExpressions");
    class.topology = (!allowed.is_empty()).then_some(Fact::new(allowed, manifest.line));
    // `Topology` is a list of alternatives, so it cannot represent a term that requires several
    // labels at once.
    if terms
        .iter()
        .any(|term| term.list_at(&["matchLabelExpressions"]).len() > 1)
    {
        class.meta.unmodeled.push("allowedTopologies".into());
    }
}

pub(super) fn read_attachment(manifest: &YamlNode<'_>, attachment: &mut Attachment) {
    read_meta(manifest, &mut attachment.meta);
    attachment.driver = text_fact(manifest, &["spec", "attacher"]);
    attachment.node = text_fact(manifest, &["spec", "nodeName"]);
    attachment.volume = text_fact(manifest, &["spec", "source", "persistentVolumeName"]);
    attachment.attached = manifest
        .at(&["status", "attached"])
        .map(|field| Fact::new(field.bool() == Some(true), field.line));
    attachment.attach_error = text_fact(manifest, &["status", "attachError", "message"]);
    attachment.detach_error = text_fact(manifest, &["status", "detachError", "message"]);
}

fn access_modes(manifest: &YamlNode<'_>) -> Option<Fact<AccessModeList>> {
    let field = manifest.at(&["spec", "accessModes"])?;
    let modes = AccessModeList::parse(field.list().iter().filter_map(YamlNode::text));
    Some(Fact::new(modes, field.line))
}

/// Collects the expressions in the `field` of each term that have the form `{key, values}` or
/// `{key, operator: In, values}`.
fn topology(terms: &[YamlNode<'_>], field: &str) -> Vec<(String, Vec<String>)> {
    terms
        .iter()
        .flat_map(|term| term.list_at(&[field]))
        .filter(|expression| matches!(expression.text_at(&["operator"]), None | Some("In")))
        .filter_map(|expression| {
            let key = expression.text_at(&["key"])?;
            Some((key.into(), strings(expression, &["values"])))
        })
        .collect()
}
