//! The SandboxClaim controller, which takes a Sandbox from a warm pool, or else starts one cold.
//!
//! Source: kubernetes-sigs/agent-sandbox, `extensions/controllers`.

use super::{TEMPLATE_NAME, create_sandbox, not_ready, pools, template_of};
use crate::controllers::api::Api;
use crate::controllers::ownership::set_controller;
use crate::json::JsonExt;
use crate::objects::ResourceExt;
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};
use tsunagu_i18n::localized;

/// The label by which GKE's guide finds the pod of a claim.
const CLAIMED_BY: &str = "extensions.agents.x-k8s.io/claimed-by";
const CLAIM_UID: &str = "agents.x-k8s.io/claim-uid";
/// The label that says whether a Sandbox was `warm` or `cold`.
const LAUNCH_TYPE: &str = "agents.x-k8s.io/launch-type";

pub(in crate::controllers) fn sync(api: &mut Api<'_>, claim: &Object) {
    let own = api.dependents(Kind::SANDBOX, claim).pop();
    let status = match own.or_else(|| acquire_sandbox(api, claim)) {
        Some(sandbox) => json!({
            "conditions": sandbox.conditions(),
            "sandbox": {"name": &*sandbox.key.name, "podIPs": pod_addresses(&sandbox)},
        }),
        None => json!({"conditions": conditions_without_sandbox(api, claim)}),
    };
    api.set_status(&claim.key, status);
}

/// Gives a claim a warm Sandbox or a new one, and labels it. Returns `None` if there is neither.
fn acquire_sandbox(api: &mut Api<'_>, claim: &Object) -> Option<Object> {
    let (sandbox, launch_type) = match find_warm_sandbox(api, claim) {
        Some(sandbox) => (sandbox, "warm"),
        None => (create_sandbox(api, claim, &claim.key.name)?, "cold"),
    };
    api.notes.say(localized!(
        "GKE のガイドに合わせて、クレームされた Pod にラベル {CLAIMED_BY} を付けている。オープンソース版のコントローラーは、このラベルを付けない。そちらでは、クレームの .status.sandbox.name を読む。",
        "As in GKE's guide, a claimed pod gets the label {CLAIMED_BY}. The open-source controller does not set this label. With that controller, read the claim's .status.sandbox.name."
    ));

    set_controller(api, &sandbox, Some(claim));
    let pod_labels = json!({CLAIMED_BY: &*claim.key.name, CLAIM_UID: claim.uid()});
    let patch = json!({
        "metadata": {"labels": {LAUNCH_TYPE: launch_type, CLAIM_UID: claim.uid()}},
        "spec": {"podTemplate": {"metadata": {"labels": pod_labels}}},
    });
    Some(api.patch(&sandbox, &patch))
}

/// Returns a Sandbox whose pod has started, from a pool with the template of a claim.
fn find_warm_sandbox(store: &Store, claim: &Object) -> Option<Object> {
    store
        .list_in(Kind::WARM_POOL, &claim.key.namespace)
        .filter(|pool| pool.at(TEMPLATE_NAME) == claim.at(TEMPLATE_NAME))
        .flat_map(|pool| pools::members(store, pool))
        .find(|sandbox| !pod_addresses(sandbox).is_empty())
}

fn pod_addresses(sandbox: &Object) -> &[Value] {
    sandbox.items("/status/podIPs")
}

fn conditions_without_sandbox(store: &Store, claim: &Object) -> Value {
    if template_of(store, claim).is_some() {
        return not_ready("SandboxMissing", "Sandbox does not exist");
    }
    let name = claim.text(TEMPLATE_NAME);
    let message = format!("SandboxTemplate \"{name}\" not found");
    not_ready("TemplateNotFound", &message)
}
