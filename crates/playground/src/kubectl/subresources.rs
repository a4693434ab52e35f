//! `--subresource`, for `get` and `patch`.

use super::Kubectl;
use super::args::Sending;
use crate::cluster::is_custom_condition;
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::objects::{WorkloadExt, meta, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    /// Returns what the API server has at a subresource of an object, or else the object.
    pub(super) fn subresource(&self, object: &Object, name: Option<&str>) -> Result<Object> {
        match name {
            None => return Ok(object.clone()),
            Some("status") if object["spec"].is_object() || object["status"].is_object() => {
                return Ok(object.clone());
            }
            Some("scale") if object.at("/spec/selector/matchExpressions").is_array() => {
                return Err(object
                    .key
                    .not_simulated("--subresource scale, matchExpressions"));
            }
            Some("scale") if object.is_scalable() => {}
            Some(name @ ("ephemeralcontainers" | "resize")) => {
                return Err(Error::not_simulated(format!("--subresource {name}")));
            }
            Some(name) => {
                let error = Error::server(
                    "NotFound",
                    "the server could not find the requested resource",
                );
                return Err(error.suggest(name, ["scale", "status"]));
            }
        }
        let metadata = [
            "creationTimestamp",
            "name",
            "namespace",
            "resourceVersion",
            "uid",
        ];
        let scale = json!({
            "apiVersion": "autoscaling/v1",
            "kind": "Scale",
            "metadata": Value::from_iter(metadata.map(|it| (it, object["metadata"][it].clone()))),
            "spec": {"replicas": object.at(workload::REPLICAS)},
            "status": {
                "replicas": object.count("/status/replicas"),
                "selector": self.formatter().cell("list .spec.selector.matchLabels", object)?,
            },
        });
        Ok(Object::new(object.key.clone(), scale))
    }

    /// Writes the patched form of a [`Kubectl::subresource`]. Its other fields are ignored.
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
        let (subject, is_changed) = if name == "scale" {
            let replicas = new["spec"].get("replicas").cloned().unwrap_or(0.into());
            let is_changed = self
                .cluster
                .set_field(&old.key, workload::REPLICAS, replicas)?;
            (format!("scale.autoscaling/{}", old.key.name), is_changed)
        } else {
            (old.key.to_string(), self.set_status(old, &new["status"])?)
        };
        let result = self.subresource(&self.cluster.get(&old.key)?, Some(name))?;
        match &sending.output {
            Some(format) => self.print_as(format, &[result], true)?,
            None if is_changed => self.print(format!("{subject} patched")),
            None => self.print(format!("{subject} patched (no change)")),
        }
        Ok(())
    }

    /// Returns whether the status has changed. No simulated controller would notice that, so the
    /// fields that real ones act on are refused.
    fn set_status(&mut self, old: &Object, status: &Value) -> Result<bool> {
        if *status == old["status"] {
            return Ok(false);
        }
        if controlled(old.key.kind, status) != controlled(old.key.kind, &old["status"]) {
            return Err(Error::NotSimulated(localized!(
                "コントローラーが管理する status の書き換え",
                "changing a status that a controller maintains"
            )));
        }
        self.cluster.begin_change();
        self.cluster
            .store
            .set(&old.key, [(meta::STATUS, status.clone())]);
        Ok(true)
    }
}

/// Returns a status without the reason and the message of a PV, or the custom conditions of a PVC.
fn controlled(kind: Kind, status: &Value) -> Value {
    let mut rest = status.clone();
    if kind == Kind::VOLUME {
        rest.set("/message", Value::Null);
        rest.set("/reason", Value::Null);
    } else if kind == Kind::CLAIM {
        let conditions = status.items("/conditions").iter();
        let built_in = conditions.filter(|it| !is_custom_condition(it));
        rest.set("/conditions", non_empty(built_in.cloned()));
    }
    rest
}
