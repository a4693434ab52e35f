//! The controllers of Agent Sandbox: a pool keeps Sandboxes warm, a claim adopts one, and a Sandbox
//! keeps one pod. None of them knows about storage.
//!
//! Source: kubernetes-sigs/agent-sandbox, `controllers` and `extensions/controllers`.

use super::api::Api;
use crate::json::JsonExt;
use crate::limits;
use crate::objects::selector::selects;
use crate::objects::{PodExt, ResourceExt, WorkloadExt, meta};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_i18n::localized;

/// The label by which GKE's guide finds the pod of a claim.
const CLAIMED_BY: &str = "extensions.agents.x-k8s.io/claimed-by";
const CLAIM_UID: &str = "agents.x-k8s.io/claim-uid";
const TEMPLATE: &str = "/spec/sandboxTemplateRef/name";

fn ready(is_ready: bool, reason: &str, message: &str) -> Value {
    let status = if is_ready { "True" } else { "False" };
    json!([{"type": "Ready", "status": status, "reason": reason, "message": message}])
}

/// Creates a Sandbox from the template of a pool or a claim, unless that is missing or the name
/// is taken.
fn create_sandbox(api: &mut Api<'_>, owner: &Object, name: &str) -> Option<Object> {
    let template = api.get(
        &owner
            .key
            .sibling(Kind::SANDBOX_TEMPLATE, owner.text(TEMPLATE)),
    )?;
    let manifest = json!({"spec": {"podTemplate": template.at("/spec/podTemplate")}});
    api.create_or_warn(owner, Kind::SANDBOX, name, manifest)
        .ok()
}

/// Returns the Sandboxes of a pool, in the order in which they are adopted.
fn members(api: &Api<'_>, pool: &Object) -> Vec<Object> {
    let mut members = api.dependents(Kind::SANDBOX, pool);
    members.retain(|it| !it.is_terminating());
    members.sort_by_key(|it| (!it.is("Ready"), it.created_at()));
    members
}

/// A change of the template reaches only new members.
pub(super) fn sync_pool(api: &mut Api<'_>, pool: &Object) {
    let wanted = pool.replicas().min(limits::OBJECTS as u64) as usize;
    let mut members = members(api, pool);
    for surplus in members.drain(wanted.min(members.len())..) {
        api.delete(&surplus.key);
    }
    for _ in members.len()..wanted {
        members.extend(create_sandbox(api, pool, ""));
    }
    let ready = members.iter().filter(|it| it.is("Ready")).count();
    let status = json!({"replicas": members.len(), "readyReplicas": ready});
    api.set_status(&pool.key, status);
}

pub(super) fn sync_claim(api: &mut Api<'_>, claim: &Object) {
    let own = api.dependents(Kind::SANDBOX, claim).pop();
    let status = match own.or_else(|| adopt(api, claim)) {
        Some(sandbox) => json!({
            "conditions": sandbox.conditions(),
            "sandbox": {"name": &*sandbox.key.name, "podIPs": sandbox.items("/status/podIPs")},
        }),
        None => {
            let name = claim.text(TEMPLATE);
            json!({"conditions": match api.get(&claim.key.sibling(Kind::SANDBOX_TEMPLATE, name)) {
                None => ready(false, "TemplateNotFound", &format!("SandboxTemplate \"{name}\" not found")),
                Some(_) => ready(false, "SandboxMissing", "Sandbox does not exist"),
            }})
        }
    };
    api.set_status(&claim.key, status);
}

/// Takes a Sandbox whose pod has started from a pool, or else starts one cold.
fn adopt(api: &mut Api<'_>, claim: &Object) -> Option<Object> {
    let pools = api.list(Kind::WARM_POOL).filter(|it| {
        it.key.namespace == claim.key.namespace && it.at(TEMPLATE) == claim.at(TEMPLATE)
    });
    let warm = pools
        .flat_map(|it| members(api, it))
        .find(|it| !it.items("/status/podIPs").is_empty());
    let launch_type = if warm.is_some() { "warm" } else { "cold" };
    let sandbox = warm.or_else(|| create_sandbox(api, claim, &claim.key.name))?;
    api.notes.say(localized!(
        "GKE のガイドに合わせて、クレームされた Pod にラベル {CLAIMED_BY} を付けている。オープンソース版のコントローラーは付けないので、そちらではクレームの .status.sandbox.name を読む。",
        "As in GKE's guide, a claimed pod gets the label {CLAIMED_BY}. The open-source controller does not set it, so there you read the claim's .status.sandbox.name."
    ));
    api.set_controller(&sandbox, Some(claim));
    let labels = json!({
        "metadata": {"labels": {"agents.x-k8s.io/launch-type": launch_type, CLAIM_UID: claim.uid()}},
        "spec": {"podTemplate": {"metadata": {"labels": {CLAIMED_BY: &*claim.key.name, CLAIM_UID: claim.uid()}}}},
    });
    Some(api.patch(&sandbox, &labels))
}

/// A pod that has finished, or is still Terminating, is not replaced.
pub(super) fn sync_sandbox(api: &mut Api<'_>, sandbox: &Object) {
    let (key, template) = (
        sandbox.key.sibling(Kind::POD, &sandbox.key.name),
        sandbox.at("/spec/podTemplate"),
    );
    let is_suspended = sandbox.replicas() == 0;
    let own = api.get(&key).filter(|it| it.is_owned_by(sandbox)).cloned();
    let pod = match own {
        Some(pod) => Ok(pod),
        None if is_suspended => Err((
            "SandboxSuspended",
            "Pod does not exist, replicas is 0".into(),
        )),
        None => api
            .create_or_warn(sandbox, Kind::POD, &key.name, template.clone())
            .ok()
            .ok_or((
                "ReconcilerError",
                format!("Error seen: failed to create Pod {}", key.name),
            )),
    };
    let status = match pod {
        Err((reason, message)) => {
            json!({"replicas": 0, "conditions": ready(false, reason, &message)})
        }
        Ok(pod) => {
            if is_suspended {
                api.delete(&key);
            }
            let labels = template.at(meta::LABELS);
            if !selects(&json!({"matchLabels": labels}), &pod) {
                api.patch(&pod, &json!({"metadata": {"labels": labels}}));
            }
            let conditions = if pod.is("Ready") {
                ready(true, "DependenciesReady", "Pod is Ready")
            } else {
                let message = format!("Pod exists with phase: {}", pod.phase());
                ready(false, "DependenciesNotReady", &message)
            };
            let addresses = pod.pod_ip();
            json!({"replicas": 1, "conditions": conditions, "podIPs": addresses.as_slice()})
        }
    };
    api.set_status(&sandbox.key, status);
}
