//! The SandboxWarmPool controller, which keeps a number of Sandboxes for claims to adopt. A change
//! of the template reaches only new members.
//!
//! Source: kubernetes-sigs/agent-sandbox, `extensions/controllers`.

use super::create_sandbox;
use crate::controllers::api::{Api, GENERATED_NAME};
use crate::limits;
use crate::objects::{ResourceExt, WorkloadExt};
use crate::store::{Kind, Object, Store};
use serde_json::json;

pub(in crate::controllers) fn sync(api: &mut Api<'_>, pool: &Object) {
    // A rejection does not end the loop below, so the limit has to.
    let wanted = pool.replicas().min(limits::OBJECTS as u64) as usize;
    let mut members = members(api, pool);
    for surplus in members.drain(wanted.min(members.len())..) {
        api.delete(&surplus.key);
    }
    for _ in members.len()..wanted {
        members.extend(create_sandbox(api, pool, GENERATED_NAME));
    }

    let ready = members.iter().filter(|member| member.is("Ready")).count();
    let status = json!({"replicas": members.len(), "readyReplicas": ready});
    api.set_status(&pool.key, status);
}

/// Returns the Sandboxes of a pool in the order in which they are adopted: those that are ready
/// first, and then by age.
pub(super) fn members(store: &Store, pool: &Object) -> Vec<Object> {
    let mut members = store.dependents(Kind::SANDBOX, pool);
    members.retain(|member| !member.is_terminating());
    members.sort_by_key(|member| (!member.is("Ready"), member.created_at()));
    members
}
