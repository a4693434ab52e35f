//! The verbs for workloads: `scale` and `rollout`.
//!
//! Source: kubectl v1.34 `pkg/polymorphichelpers`.

use super::Kubectl;
use super::functions::align;
use crate::controllers::deployments::OWN_ANNOTATIONS;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Key, Kind, Object, Verb};
use serde_json::Value;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

impl Kubectl<'_, '_> {
    pub(super) fn scale(&mut self, object: &Object, replicas: u32) -> Result {
        let key = workload(object, Action::Scale)?;
        self.cluster.set_field(key, workload::REPLICAS, replicas)?;
        self.print(format!("{key} scaled"));
        Ok(())
    }

    pub(super) fn restart(&mut self, object: &Object) -> Result {
        let key = workload(object, Action::Restart)?;
        // Two restarts within one second would have the same pod template.
        let now = self.cluster.world().now() + Millis::secs(1);
        self.cluster.advance_to(now);
        let field = "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt";
        self.cluster.set_field(key, field, timestamp(now))?;
        self.print(format!("{key} restarted"));
        Ok(())
    }

    /// Pauses or resumes a Deployment.
    pub(super) fn pause(&mut self, object: &Object, pauses: bool) -> Result {
        let (action, outcome, error) = match pauses {
            true => (Action::Pause, "paused", "is already paused"),
            false => (Action::Resume, "resumed", "is not paused"),
        };
        let key = workload(object, action)?;
        if !self
            .cluster
            .set_field(key, workload::PAUSED, pauses.then_some(true))?
        {
            return Err(refusal(key, error));
        }
        self.print(format!("{key} {outcome}"));
        Ok(())
    }

    /// Returns the ReplicaSets or the ControllerRevisions of a workload, oldest first.
    fn revisions(&self, object: &Object) -> Vec<Object> {
        let mut history = self
            .cluster
            .store
            .dependents(object.key.kind.history(), object);
        history.sort_by_key(|old| old.revision());
        history
    }

    pub(super) fn history(&mut self, object: &Object, number: Option<u64>) -> Result {
        let key = workload(object, Action::History)?;
        let history = self.revisions(object);
        let row = |it: &Object| {
            let cause = it.at(workload::CHANGE_CAUSE).as_str();
            format!("{}\t{}\n", it.revision(), cause.unwrap_or("<none>"))
        };
        let text = match number {
            None => format!(
                "{key}\nREVISION\tCHANGE-CAUSE\n{}",
                String::from_iter(history.iter().map(row))
            ),
            Some(number) => {
                let revision = history
                    .iter()
                    .find(|it| it.revision() == number)
                    .ok_or_else(|| Error::client("unable to find the specified revision"))?;
                format!(
                    "{key} with revision #{number}\n{}",
                    self.formatter()
                        .include("template", &revision.template_without_hash())?
                )
            }
        };
        self.print(align(&text).trim_end());
        Ok(())
    }

    /// Rolls back to the revision with this number, or for 0 to the previous one.
    pub(super) fn undo(&mut self, object: &Object, number: u64) -> Result {
        let key = workload(object, Action::Undo)?;
        let history = self.revisions(object);
        let (found, error) = match number {
            0 => (
                history.iter().nth_back(1),
                format!("no rollout history found for {key}"),
            ),
            _ => (
                history.iter().find(|it| it.revision() == number),
                format!("unable to find specified revision {number} in history"),
            ),
        };
        let revision = found.ok_or_else(|| Error::client(error))?;
        if revision.template_without_hash() != object.template_without_hash() {
            let mut manifest = Value::clone(object);
            manifest.set(workload::TEMPLATE, revision.template_without_hash());
            if key.kind == Kind::DEPLOYMENT {
                manifest["metadata"]["annotations"] = revision.at(meta::ANNOTATIONS).clone();
                for own in OWN_ANNOTATIONS {
                    manifest.set(own, object.at(own).clone());
                }
            }
            self.cluster.update(key, manifest)?;
            self.print(format!("{key} rolled back"));
        } else {
            self.print(format!(
                "{key} skipped rollback (current template already matches revision {number})"
            ));
        }
        Ok(())
    }

    pub(super) fn rollout_status(
        &mut self,
        object: &Object,
        timeout: Option<Millis>,
        waits: bool,
    ) -> Result {
        let key = workload(object, Action::Status)?;
        if object.manifest.update_strategy() == "OnDelete" {
            return Err(Error::client(
                "rollout status is only available for RollingUpdate strategy type",
            ));
        }
        let mut last = String::new();
        self.wait_until(timeout, |this| {
            let object = this.cluster.get(key)?;
            if object.condition("Progressing")["reason"] == "ProgressDeadlineExceeded" {
                return Err(Error::client(format!(
                    "deployment \"{}\" exceeded its progress deadline",
                    key.name
                )));
            }
            let (is_done, line) = progress(&object);
            if line != last {
                this.print(&line);
            }
            last = line;
            Ok(is_done || !waits)
        })
    }
}

/// What a command does to a workload. It is displayed as in kubectl's errors.
#[derive(Clone, Copy, strum::Display)]
enum Action {
    #[strum(to_string = "scaling")]
    Scale,
    #[strum(to_string = "pausing")]
    Pause,
    #[strum(to_string = "resuming")]
    Resume,
    #[strum(to_string = "restarting")]
    Restart,
    #[strum(to_string = "rollout history")]
    History,
    #[strum(to_string = "rolling back")]
    Undo,
    #[strum(to_string = "rollout status")]
    Status,
}

fn refusal(key: &Key, reason: &str) -> Error {
    Error::client(format!("{} \"{}\" {reason}", key.kind.plural(), key.name))
}

/// Returns the key of an object, if it supports an action.
fn workload(object: &Object, action: Action) -> Result<&Key> {
    let (key, is_paused) = (&object.key, object.is_paused());
    key.kind.require(Verb::Update)?;
    match (key.kind, action) {
        (Kind::DAEMON_SET, Action::History | Action::Undo) => {
            Err(key.not_simulated(&action.to_string()))
        }
        (_, Action::Restart) if is_paused => Err(refusal(
            key,
            "can't restart paused deployment (run rollout resume first)",
        )),
        (_, Action::Undo) if is_paused => Err(Error::client(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout \
             resume' and try again",
        )),
        (Kind::DEPLOYMENT, _)
        | (Kind::STATEFUL_SET, Action::History | Action::Undo)
        | (Kind::STATEFUL_SET | Kind::DAEMON_SET, Action::Restart | Action::Status)
        | (
            Kind::STATEFUL_SET | Kind::REPLICA_SET | Kind::SANDBOX | Kind::WARM_POOL,
            Action::Scale,
        ) => Ok(key),
        _ => Err(refusal(key, &format!("{action} is not supported"))),
    }
}

/// Returns whether a rollout has finished, and the line that says so.
fn progress(Object { key, manifest, .. }: &Object) -> (bool, String) {
    let desired = manifest.replicas();
    let [total, updated, ready, available] = [
        "/replicas",
        "/updatedReplicas",
        "/readyReplicas",
        "/availableReplicas",
    ]
    .map(|it| manifest["status"].count(it));
    let waiting = |reason| (false, format!("Waiting for {reason}..."));
    if key.kind == Kind::DAEMON_SET {
        let [desired, updated, available] = [
            "/desiredNumberScheduled",
            "/updatedNumberScheduled",
            "/numberAvailable",
        ]
        .map(|it| manifest["status"].count(it));
        let name = format!("daemon set \"{}\"", key.name);
        return if updated < desired {
            waiting(format!(
                "{name} rollout to finish: {updated} out of {desired} new pods have been updated"
            ))
        } else if available < desired {
            waiting(format!(
                "{name} rollout to finish: {available} of {desired} updated pods are available"
            ))
        } else {
            (true, format!("{name} successfully rolled out"))
        };
    }
    if key.kind == Kind::STATEFUL_SET {
        let due =
            desired.saturating_sub(manifest.count("/spec/updateStrategy/rollingUpdate/partition"));
        let suffix = "new pods have been updated";
        return if ready < desired {
            waiting(format!("{} pods to be ready", desired - ready))
        } else if manifest.rolling_update().is_null() {
            let revision = manifest.text("/status/updateRevision");
            let pods = format!("{updated} pods at revision {revision}...");
            match manifest.text("/status/currentRevision") == revision {
                true => (true, format!("statefulset rolling update complete {pods}")),
                false => (
                    false,
                    format!("waiting for statefulset rolling update to complete {pods}"),
                ),
            }
        } else if updated < due {
            waiting(format!(
                "partitioned roll out to finish: {updated} out of {due} {suffix}"
            ))
        } else {
            (
                true,
                format!("partitioned roll out complete: {updated} {suffix}..."),
            )
        };
    }
    let name = format!("deployment \"{}\"", key.name);
    let reason = if updated < desired {
        format!("{updated} out of {desired} new replicas have been updated")
    } else if total > updated {
        format!("{} old replicas are pending termination", total - updated)
    } else if available < updated {
        format!("{available} of {updated} updated replicas are available")
    } else {
        return (true, format!("{name} successfully rolled out"));
    };
    waiting(format!("{name} rollout to finish: {reason}"))
}
