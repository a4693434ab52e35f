//! The controllers of Agent Sandbox: a pool keeps Sandboxes warm, a claim adopts one, and a Sandbox
//! keeps one pod. None of them knows about storage.
//!
//! Source: kubernetes-sigs/agent-sandbox, `controllers` and `extensions/controllers`.

use super::Cluster;
use crate::error::Error;
use crate::json::{JsonExt, suffix};
use crate::limits;
use crate::store::{DeleteOptions, Kind, OWNERS, Object};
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

impl Cluster {
    pub(super) fn sync_sandboxes(&mut self) {
        for claim in self.active(Kind::SANDBOX_CLAIM) {
            self.sync_claim(&claim);
        }
        for pool in self.active(Kind::WARM_POOL) {
            self.sync_pool(&pool);
        }
        for sandbox in self.active(Kind::SANDBOX) {
            self.sync_sandbox(&sandbox);
        }
    }

    /// Creates a Sandbox from the template of a pool or a claim, unless that is missing or the name
    /// is taken.
    fn create_sandbox(&mut self, owner: &Object, name: &str) -> Option<Object> {
        let template = self.store.get(
            &owner
                .key
                .sibling(Kind::SANDBOX_TEMPLATE, owner.text(TEMPLATE)),
        )?;
        let manifest = json!({
            "metadata": {"ownerReferences": owner.as_owner()},
            "spec": {"podTemplate": template.at("/spec/podTemplate")},
        });
        if self.store.list(Kind::SANDBOX).count() >= limits::OBJECTS {
            return None;
        }
        self.create(&owner.key.sibling(Kind::SANDBOX, name), manifest)
            .ok()
    }

    /// Returns the Sandboxes of a pool, in the order in which they are adopted.
    fn members(&self, pool: &Object) -> Vec<Object> {
        let mut members = self.store.dependents(Kind::SANDBOX, pool);
        members.retain(|it| !it.is_terminating());
        members.sort_by_key(|it| (!it.is("Ready"), it.time("/metadata/creationTimestamp")));
        members
    }

    /// A change of the template reaches only new members.
    fn sync_pool(&mut self, pool: &Object) {
        let wanted = pool.count("/spec/replicas").min(limits::OBJECTS as u64) as usize;
        let mut members = self.members(pool);
        for surplus in members.drain(wanted.min(members.len())..) {
            self.store.delete(&surplus.key, DeleteOptions::default());
        }
        for _ in members.len()..wanted {
            let name = format!("{}-{}", pool.key.name, suffix(self.store.version, 5));
            members.extend(self.create_sandbox(pool, &name));
        }
        let ready = members.iter().filter(|it| it.is("Ready")).count();
        let status = json!({"replicas": members.len(), "readyReplicas": ready});
        self.store.set(&pool.key, [("/status", status)]);
    }

    fn sync_claim(&mut self, claim: &Object) {
        let own = self.store.dependents(Kind::SANDBOX, claim).pop();
        let status = match own.or_else(|| self.adopt(claim)) {
            Some(sandbox) => json!({
                "conditions": sandbox.items("/status/conditions"),
                "sandbox": {"name": &*sandbox.key.name, "podIPs": sandbox.items("/status/podIPs")},
            }),
            None => {
                let name = claim.text(TEMPLATE);
                json!({"conditions": match self.store.get(&claim.key.sibling(Kind::SANDBOX_TEMPLATE, name)) {
                    None => ready(false, "TemplateNotFound", &format!("SandboxTemplate \"{name}\" not found")),
                    Some(_) => ready(false, "SandboxMissing", "Sandbox does not exist"),
                }})
            }
        };
        self.store.set(&claim.key, [("/status", status)]);
    }

    /// Takes a Sandbox whose pod has started from a pool, or else starts one cold.
    fn adopt(&mut self, claim: &Object) -> Option<Object> {
        let pools = self.store.list(Kind::WARM_POOL).filter(|it| {
            it.key.namespace == claim.key.namespace && it.at(TEMPLATE) == claim.at(TEMPLATE)
        });
        let warm = pools
            .flat_map(|it| self.members(it))
            .find(|it| !it.items("/status/podIPs").is_empty());
        let launch_type = if warm.is_some() { "warm" } else { "cold" };
        let sandbox = warm.or_else(|| self.create_sandbox(claim, &claim.key.name))?;
        let mut manifest = Value::clone(&sandbox);
        manifest.set(OWNERS, claim.as_owner());
        json_patch::merge(
            &mut manifest,
            &json!({
                "metadata": {"labels": {"agents.x-k8s.io/launch-type": launch_type, CLAIM_UID: claim.uid()}},
                "spec": {"podTemplate": {"metadata": {"labels": {CLAIMED_BY: &*claim.key.name, CLAIM_UID: claim.uid()}}}},
            }),
        );
        self.store.update(&sandbox.key, manifest);
        if !std::mem::replace(&mut self.has_explained_label, true) {
            let note = localized!(
                "[GKE のガイドに合わせて、クレームされた Pod にラベル {CLAIMED_BY} を付けている。オープンソース版のコントローラーは付けないので、そちらではクレームの .status.sandbox.name を読む。]\n",
                "[As in GKE's guide, a claimed pod gets the label {CLAIMED_BY}. The open-source controller does not set it, so there you read the claim's .status.sandbox.name.]\n"
            );
            self.runtime.notes.push(note.get(self.runtime.lang).into());
        }
        self.store.get(&sandbox.key).cloned()
    }

    /// A pod that has finished, or is still Terminating, is not replaced.
    fn sync_sandbox(&mut self, sandbox: &Object) {
        let (key, template) = (
            sandbox.key.sibling(Kind::POD, &sandbox.key.name),
            sandbox.at("/spec/podTemplate"),
        );
        let is_suspended = sandbox.count("/spec/replicas") == 0;
        let own = self
            .store
            .get(&key)
            .filter(|it| it.is_owned_by(sandbox))
            .cloned();
        let pod = match own {
            Some(pod) => Ok(pod),
            None if is_suspended => Err((
                "SandboxSuspended",
                "Pod does not exist, replicas is 0".into(),
            )),
            None => self
                .create_pod(sandbox, &key.name, template.clone())
                .map_err(|error| {
                    (
                        "ReconcilerError",
                        match error {
                            Error::NotSimulated(subject) => {
                                format!("Not simulated: {}", subject.en)
                            }
                            _ => format!("Error seen: failed to create Pod {}", key.name),
                        },
                    )
                }),
        };
        let status = match pod {
            Err((reason, message)) => {
                json!({"replicas": 0, "conditions": ready(false, reason, &message)})
            }
            Ok(pod) => {
                if is_suspended {
                    self.store.delete(&key, DeleteOptions::default());
                }
                for (name, value) in template.fields("/metadata/labels") {
                    if pod["metadata"]["labels"][name] != *value {
                        let field = format!("/metadata/labels/{}", name.replace('/', "~1"));
                        // The labels of the template are valid.
                        let _ = self.set_field(&key, &field, value.clone());
                    }
                }
                let conditions = if pod.is("Ready") {
                    ready(true, "DependenciesReady", "Pod is Ready")
                } else {
                    let message = format!("Pod exists with phase: {}", pod.text("/status/phase"));
                    ready(false, "DependenciesNotReady", &message)
                };
                let addresses = pod.at("/status/podIP").as_str();
                json!({"replicas": 1, "conditions": conditions, "podIPs": addresses.as_slice()})
            }
        };
        self.store.set(&sandbox.key, [("/status", status)]);
    }
}
