//! `--subresource`, for `get` and `patch`.
//!
//! Source: Kubernetes v1.34 `pkg/registry/apps/deployment/storage`, for the Scale of a workload.
//!
//! Not modeled: any subresource but `status` and `scale`.

use super::Kubectl;
use super::args::Sending;
use crate::cluster::is_custom_condition;
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::objects::{ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    /// Returns the subresource `name` of an object, or the object itself if `name` is `None`.
    pub(super) fn subresource(&self, object: &Object, name: Option<&str>) -> Result<Object> {
        let has_status = object.spec().is_object() || object.status().is_object();
        match name {
            None => Ok(object.clone()),
            Some("status") if has_status => Ok(object.clone()),
            Some("scale") if object.selector()["matchExpressions"].is_array() => Err(object
                .key
                .not_simulated("--subresource scale, matchExpressions")),
            Some("scale") if object.is_scalable() => self.scale_of(object),
            Some(name @ ("ephemeralcontainers" | "resize")) => {
                Err(Error::not_simulated(format!("--subresource {name}")))
            }
            Some(name) => {
                let message = "the server could not find the requested resource";
                Err(Error::server("NotFound", message).suggest(name, ["scale", "status"]))
            }
        }
    }

    /// Writes the patched form of a [`Kubectl::subresource`]. Only the replicas of `scale`, or the
    /// status of `status`, take effect.
    pub(super) fn patch_subresource(
        &mut self,
        old: &Object,
        new: &Value,
        name: &str,
        sending: &Sending,
    ) -> Result {
        if sending.dry_run.is_some() {
            return Err(Error::not_simulated("--subresource --dry-run"));
        }
        let key = &old.key;
        let (subject, is_changed) = if name == "scale" {
            let replicas = new.spec().get("replicas").cloned().unwrap_or(0.into());
            let is_changed = self.cluster.set_field(key, workload::REPLICAS, replicas)?;
            (format!("scale.autoscaling/{}", key.name), is_changed)
        } else {
            (key.to_string(), self.set_status(old, new.status())?)
        };

        let result = self.subresource(&self.cluster.get(key)?, Some(name))?;
        match &sending.output {
            Some(format) => self.print_object(format, &result)?,
            None if is_changed => self.print(format!("{subject} patched")),
            None => self.print(format!("{subject} patched (no change)")),
        }
        Ok(())
    }

    /// Returns the Scale of a workload, under the key of that workload.
    fn scale_of(&self, workload: &Object) -> Result<Object> {
        let metadata: Value = [
            "creationTimestamp",
            "name",
            "namespace",
            "resourceVersion",
            "uid",
        ]
        .into_iter()
        .map(|field| (field, workload["metadata"][field].clone()))
        .collect();
        let selector = self
            .formatter()
            .cell("list .spec.selector.matchLabels", workload)?;
        let scale = json!({
            "apiVersion": "autoscaling/v1",
            "kind": "Scale",
            "metadata": metadata,
            "spec": {"replicas": workload.at(workload::REPLICAS)},
            "status": {"replicas": workload.status().count("/replicas"), "selector": selector},
        });
        Ok(Object::new(workload.key.clone(), scale))
    }

    /// Writes a status, and returns whether it has changed. No simulated controller would notice
    /// that, so the fields that real ones act on are refused.
    fn set_status(&mut self, old: &Object, status: &Value) -> Result<bool> {
        if status == old.status() {
            return Ok(false);
        }
        if controlled(old.key.kind, status) != controlled(old.key.kind, old.status()) {
            return Err(Error::NotSimulated(localized!(
                "コントローラーが管理する status の書き換え",
                "changing a status that a controller maintains"
            )));
        }

        self.cluster.activity.begin_request();
        self.cluster
            .store
            .set(&old.key, [(meta::STATUS, status.clone())]);
        Ok(true)
    }
}

/// Returns the part of a status that a controller maintains. That is all of it, except for the
/// reason and the message of a PV, and the custom conditions of a PVC.
fn controlled(kind: Kind, status: &Value) -> Value {
    let mut rest = status.clone();
    if kind == Kind::VOLUME {
        rest.set("/message", Value::Null);
        rest.set("/reason", Value::Null);
    } else if kind == Kind::CLAIM {
        let conditions = status.items("/conditions").iter();
        let built_in = conditions.filter(|condition| !is_custom_condition(condition));
        rest.set("/conditions", non_empty(built_in.cloned()));
    }
    rest
}
