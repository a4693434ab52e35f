//! Reads object metadata and owner references.

use super::{strings, text_fact, timestamp};
use crate::observed::{Fact, Kind, Meta, ObservedTime, Owner, TextFact};
use crate::syntax::time::parse_timestamp;
use crate::syntax::tree::YamlNode;

pub(super) fn read_meta(object: &YamlNode<'_>, meta: &mut Meta) {
    if let Some(created_at) = timestamp(object, &["metadata", "creationTimestamp"]) {
        meta.creation_timestamp
            .update(ObservedTime::from_timestamp(Some(created_at)));
        meta.has_manifest = true;
    }
    meta.uid = object.text_at(&["metadata", "uid"]).map(Into::into);
    meta.deletion_requested_at = deletion_request(object);
    let owners = owner_references(object).iter().filter_map(parse_owner);
    meta.owners = owners.map(|owner| owner.value).collect();
    meta.owners.shrink_to_fit();
    meta.finalizers = object
        .at(&["metadata", "finalizers"])
        .map(|field| Fact::new(strings(field, &[]), field.line));
}

/// When the deletion was requested. `deletionTimestamp` is the end of the grace period.
fn deletion_request(object: &YamlNode<'_>) -> Option<Fact<ObservedTime>> {
    let field = object.at(&["metadata", "deletionTimestamp"])?;
    let grace_period = object
        .parsed_at(&["metadata", "deletionGracePeriodSeconds"])
        .unwrap_or(0_u32);
    let requested_at = parse_timestamp(field.text()?)? - i64::from(grace_period);
    Some(Fact::new(
        ObservedTime::from_timestamp(Some(requested_at)),
        field.line,
    ))
}

pub(super) fn annotation(object: &YamlNode<'_>, key: &str) -> TextFact {
    text_fact(object, &["metadata", "annotations", key])
}

pub(super) fn owner_references<'n, 't>(object: &'n YamlNode<'t>) -> &'n [YamlNode<'t>] {
    object.list_at(&["metadata", "ownerReferences"])
}

/// Returns the owner with `controller: true`. A reference without a `uid` has been abridged and may
/// have lost its `controller` field too, so it is assumed to be the controller.
pub(super) fn controller(object: &YamlNode<'_>) -> Option<Fact<Owner>> {
    owner_references(object)
        .iter()
        .find(|owner| {
            let is_abridged = owner.at(&["uid"]).is_none();
            owner.bool_at(&["controller"]).unwrap_or(is_abridged)
        })
        .and_then(parse_owner)
}

/// Parses an entry of `metadata.ownerReferences`.
pub(super) fn parse_owner(reference: &YamlNode<'_>) -> Option<Fact<Owner>> {
    let owner = Owner::new(built_in_kind(reference), reference.text_at(&["name"])?)
        .with_kind_name(reference.text_at(&["kind"]).unwrap_or_default());
    Some(Fact::new(owner, reference.line))
}

/// Returns the kind of an object or reference, or `Other` for a custom resource, which may reuse a
/// name such as `Node` or `StatefulSet`.
pub(super) fn built_in_kind(object: &YamlNode<'_>) -> Kind {
    match object.text_at(&["kind"]) {
        Some(kind) if !is_custom_resource(object) => Kind::from_name(kind),
        _ => Kind::Other,
    }
}

/// Returns whether the API group of an object or reference is not one of Kubernetes' own.
pub(super) fn is_custom_resource(object: &YamlNode<'_>) -> bool {
    object
        .text_at(&["apiVersion"])
        .and_then(|version| version.split_once('/'))
        .is_some_and(|(group, _)| group.contains('.') && !group.ends_with(".k8s.io"))
}
