//! The annotations that control when Helm creates and deletes an object.
//!
//! Source: Helm 3 and 4, `pkg/action/hooks.go` and `Client.Update` in `pkg/kube/client.go`.

use crate::report::Step;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// Lists the events, such as `pre-install`, at which a hook runs.
pub(crate) const HOOK: &str = "helm.sh/hook";
/// If this is `keep`, Helm does not delete an object that is removed from the release.
pub(crate) const RESOURCE_POLICY: &str = "helm.sh/resource-policy";
const HOOK_WEIGHT: &str = "helm.sh/hook-weight";
const HOOK_DELETE_POLICY: &str = "helm.sh/hook-delete-policy";

/// The hook events before and after an install.
pub(crate) const INSTALL_HOOKS: [&str; 2] = ["pre-install", "post-install"];
/// The hook events before and after an upgrade.
pub(crate) const UPGRADE_HOOKS: [&str; 2] = ["pre-upgrade", "post-upgrade"];

/// Returns the path of an annotation.
pub(crate) fn annotation_path(key: &str) -> FieldPath {
    FieldPath::from("metadata.annotations").key(key)
}

/// Returns whether an object is a hook, and so is not part of the release.
pub(crate) fn is_hook(manifest: &Manifest) -> bool {
    manifest.annotation_values(HOOK).next().is_some()
}

/// Returns whether an object is a hook for any of `events`.
pub(crate) fn runs_at(manifest: &Manifest, events: &[&str]) -> bool {
    manifest
        .annotation_values(HOOK)
        .any(|event| events.contains(&event))
}

/// Returns the step at which Helm first creates an object, or `None` for a hook of an event that is
/// not simulated, such as `test`.
pub(crate) fn first_step(manifest: &Manifest) -> Option<Step> {
    if !is_hook(manifest) || runs_at(manifest, &INSTALL_HOOKS) {
        Some(Step::Install)
    } else {
        runs_at(manifest, &UPGRADE_HOOKS).then_some(Step::Upgrade)
    }
}

/// Returns the key by which Helm orders the hooks of one event.
pub(crate) fn hook_order(manifest: &Manifest) -> (i64, &str) {
    let weight = manifest.annotation_values(HOOK_WEIGHT).next();
    let weight = weight.and_then(|weight| weight.parse().ok());
    (weight.unwrap_or(0), manifest.name())
}

/// Returns whether Helm deletes an earlier instance of a hook before it runs the hook. This is the
/// default policy.
pub(crate) fn is_deleted_before_run(manifest: &Manifest) -> bool {
    let mut policies = manifest.annotation_values(HOOK_DELETE_POLICY).peekable();
    policies.peek().is_none() || policies.any(|policy| policy == "before-hook-creation")
}

/// Returns whether Helm deletes a hook once all hooks of its event have succeeded.
pub(crate) fn is_deleted_after_run(manifest: &Manifest) -> bool {
    manifest
        .annotation_values(HOOK_DELETE_POLICY)
        .any(|policy| policy == "hook-succeeded")
}

/// Returns whether Helm, Flux or Argo CD is told to keep an object that is removed from the release.
pub(crate) fn is_kept(manifest: &Manifest) -> bool {
    [
        (RESOURCE_POLICY, "keep"),
        ("kustomize.toolkit.fluxcd.io/prune", "disabled"),
        ("argocd.argoproj.io/sync-options", "Prune=false"),
    ]
    .into_iter()
    .any(|(key, keep)| manifest.annotation_values(key).any(|value| value == keep))
}
