//! The Sandbox controller of Agent Sandbox, which keeps one pod. A [pool](pools) keeps Sandboxes
//! warm, and a [claim](claims) adopts one. None of the three knows about storage.
//!
//! Source: kubernetes-sigs/agent-sandbox, `controllers`.
//!
//! Not modeled: the Service and the PVCs of a Sandbox, and its expiry.

pub(super) mod claims;
pub(super) mod pools;

use super::api::Api;
use crate::json::JsonExt;
use crate::objects::selector::has_labels;
use crate::objects::{PodExt, ResourceExt, WorkloadExt, meta};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};

/// Where a Sandbox or a SandboxTemplate has the template of the pod.
const POD_TEMPLATE: &str = "/spec/podTemplate";
/// Where a pool or a claim names its SandboxTemplate.
const TEMPLATE_NAME: &str = "/spec/sandboxTemplateRef/name";

/// Creates the pod of a Sandbox if necessary, and updates the Sandbox's status. A pod that has
/// finished, or is still Terminating, is not replaced.
pub(super) fn sync(api: &mut Api<'_>, sandbox: &Object) {
    let status = match own_or_new_pod(api, sandbox) {
        Some(pod) => {
            update_pod(api, sandbox, &pod);
            status_with_pod(&pod)
        }
        None => status_without_pod(sandbox),
    };
    api.set_status(&sandbox.key, status);
}

fn is_suspended(sandbox: &Object) -> bool {
    sandbox.replicas() == 0
}

/// Returns `None` if a Sandbox has no pod, and is suspended or cannot create one.
fn own_or_new_pod(api: &mut Api<'_>, sandbox: &Object) -> Option<Object> {
    let name = &sandbox.key.name;
    match api.get(&sandbox.key.sibling(Kind::POD, name)) {
        Some(pod) if pod.is_owned_by(sandbox) => Some(pod.clone()),
        _ if is_suspended(sandbox) => None,
        _ => {
            let template = sandbox.at(POD_TEMPLATE).clone();
            api.create_or_warn(sandbox, Kind::POD, name, template).ok()
        }
    }
}

/// Deletes the pod of a suspended Sandbox, and passes on the labels that a claim has added.
fn update_pod(api: &mut Api<'_>, sandbox: &Object, pod: &Object) {
    if is_suspended(sandbox) {
        api.delete(&pod.key);
    }
    let labels = sandbox.at(POD_TEMPLATE).at(meta::LABELS);
    if !has_labels(pod, labels) {
        api.patch(pod, &json!({"metadata": {"labels": labels}}));
    }
}

fn status_with_pod(pod: &Object) -> Value {
    let conditions = if pod.is("Ready") {
        ready_conditions("True", "DependenciesReady", "Pod is Ready")
    } else {
        let message = format!("Pod exists with phase: {}", pod.phase());
        not_ready("DependenciesNotReady", &message)
    };
    json!({"replicas": 1, "conditions": conditions, "podIPs": pod.pod_ip().as_slice()})
}

fn status_without_pod(sandbox: &Object) -> Value {
    let conditions = if is_suspended(sandbox) {
        not_ready("SandboxSuspended", "Pod does not exist, replicas is 0")
    } else {
        let message = format!("Error seen: failed to create Pod {}", sandbox.key.name);
        not_ready("ReconcilerError", &message)
    };
    json!({"replicas": 0, "conditions": conditions})
}

/// Returns the `conditions` of a Sandbox or a claim, of which `Ready` is the only one.
fn ready_conditions(status: &str, reason: &str, message: &str) -> Value {
    json!([{"type": "Ready", "status": status, "reason": reason, "message": message}])
}

fn not_ready(reason: &str, message: &str) -> Value {
    ready_conditions("False", reason, message)
}

/// Returns the SandboxTemplate of a pool or a claim.
fn template_of<'s>(store: &'s Store, owner: &Object) -> Option<&'s Object> {
    let name = owner.text(TEMPLATE_NAME);
    store.get(&owner.key.sibling(Kind::SANDBOX_TEMPLATE, name))
}

/// Creates a Sandbox from the template of a pool or a claim, unless that is missing or the Sandbox
/// is rejected.
fn create_sandbox(api: &mut Api<'_>, owner: &Object, name: &str) -> Option<Object> {
    let template = template_of(api, owner)?;
    let manifest = json!({"spec": {"podTemplate": template.at(POD_TEMPLATE)}});
    api.create_or_warn(owner, Kind::SANDBOX, name, manifest)
        .ok()
}
