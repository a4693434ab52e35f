//! The ControllerRevisions in which a StatefulSet keeps its pod templates.
//!
//! Source: Kubernetes v1.34 `pkg/controller/statefulset/stateful_set_control.go`.

use crate::controllers::api::Api;
use crate::controllers::history;
use crate::controllers::ownership::adopt_and_release;
use crate::json::JsonExt;
use crate::objects::workload::{CHANGE_CAUSE, REVISION_HASH};
use crate::objects::{WorkloadExt, meta};
use crate::store::{Kind, Object, Store};
use serde_json::json;

/// The JSON pointer to the pod template in a ControllerRevision.
pub(super) const TEMPLATE: &str = "/data/spec/template";

/// Returns the ControllerRevision for the current pod template. Creates or renumbers it if
/// necessary, so that it is the latest revision.
pub(crate) fn update_revision(api: &mut Api<'_>, set: &Object) -> Option<Object> {
    let revisions = adopt_and_release(api, set, Kind::CONTROLLER_REVISION);
    let numbers = revisions.iter().map(|revision| revision.revision());
    let latest = numbers.max().unwrap_or(0);

    let template = set.template();
    let matching = revisions
        .iter()
        .find(|revision| revision.at(TEMPLATE) == template);
    match matching {
        Some(revision) if revision.revision() == latest => Some(revision.clone()),
        Some(revision) => Some(api.patch(revision, &json!({"revision": latest + 1}))),
        None => create(api, set, latest + 1),
    }
}

/// Returns the ControllerRevision that `status.currentRevision` names. During a rollout, this is
/// the old revision.
pub(super) fn current<'s>(store: &'s Store, set: &Object) -> Option<&'s Object> {
    let name = set.current_revision();
    store.get(&set.key.sibling(Kind::CONTROLLER_REVISION, name))
}

/// Returns whether a pod was created from a revision.
pub(super) fn is_at(pod: &Object, revision: &Object) -> bool {
    *pod.text(REVISION_HASH) == *revision.key.name
}

/// Deletes the oldest of the revisions that are neither `kept` nor those of any of the `pods`.
pub(super) fn trim(api: &mut Api<'_>, set: &Object, kept: [&Object; 2], pods: &[Object]) {
    let is_used = |revision: &Object| {
        kept.iter().any(|other| other.key == revision.key)
            || pods.iter().any(|pod| is_at(pod, revision))
    };
    let mut unused = api.dependents(Kind::CONTROLLER_REVISION, set);
    unused.retain(|revision| !is_used(revision));
    history::trim(api, set, unused);
}

fn create(api: &mut Api<'_>, set: &Object, number: u64) -> Option<Object> {
    let name = format!("{}-{}", set.key.name, history::template_hash(api, set));
    let key = set.key.sibling(Kind::CONTROLLER_REVISION, &name);
    let template = set.template();
    let fields = [
        (TEMPLATE, template.clone()),
        (meta::LABELS, template.at(meta::LABELS).clone()),
        ("/revision", number.into()),
        (CHANGE_CAUSE, set.at(CHANGE_CAUSE).clone()),
        (meta::OWNER_REFERENCES, set.as_owner()),
    ];
    api.publish(&key, fields);
    api.get(&key).cloned()
}
