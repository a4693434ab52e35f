//! The verbs for workloads: `scale` and `rollout`.
//!
//! Source: kubectl v1.34 `pkg/polymorphichelpers`.

use super::Process;
use crate::cluster::Object;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kind::{Key, Kind, Verb};
use std::cmp::Reverse;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

impl Process<'_> {
    pub(super) fn scale(&mut self, object: &Object, replicas: u32) -> Result {
        let key = workload(object, "scaling")?;
        self.cluster.set_field(object, "/spec/replicas", replicas)?;
        self.print(format!("{key} scaled"));
        Ok(())
    }

    pub(super) fn restart(&mut self, object: &Object) -> Result {
        let key = workload(object, "restarting")?;
        // Two restarts within one second would have the same pod template.
        let now = self.cluster.world().now() + Millis::secs(1);
        self.cluster.advance_to(now);
        let field = "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt";
        self.cluster.set_field(object, field, timestamp(now))?;
        self.print(format!("{key} restarted"));
        Ok(())
    }

    /// Rolls back to the revision with this number, or for 0 to the previous one.
    pub(super) fn undo(&mut self, object: &Object, number: u64) -> Result {
        let key = workload(object, "rolling back")?;
        let mut history = self.cluster.stored(key).revisions.clone();
        history.sort_by_key(|revision| Reverse(revision.number));
        let (found, error) = match number {
            0 => (
                history.get(1),
                format!("no rollout history found for {key}"),
            ),
            _ => (
                history.iter().find(|revision| revision.number == number),
                format!("unable to find specified revision {number} in history"),
            ),
        };
        let revision = found.ok_or_else(|| Error::client(error))?;
        let newer = history.iter().filter(|it| it.number > revision.number);
        if newer.count() as u64 > object.manifest.count("/spec/revisionHistoryLimit") {
            return Err(key.not_simulated("spec.revisionHistoryLimit"));
        }
        if self
            .cluster
            .set_field(object, "/spec/template", revision.template.clone())?
        {
            self.print(format!("{key} rolled back"));
        } else {
            self.print(format!(
                "{key} skipped rollback (current template already matches revision {number})"
            ));
        }
        Ok(())
    }

    pub(super) fn rollout_status(&mut self, object: &Object, timeout: Option<Millis>) -> Result {
        let key = workload(object, "rollout status")?;
        if object.manifest.text("/spec/updateStrategy/type") == "OnDelete" {
            return Err(Error::client(
                "rollout status is only available for RollingUpdate strategy type",
            ));
        }
        let mut last = String::new();
        self.wait_until(timeout, |this| {
            let (is_done, line) = progress(&this.cluster.get(key)?);
            if line != last {
                this.print(&line);
            }
            last = line;
            Ok(is_done)
        })
    }
}

fn workload<'o>(Object { key, .. }: &'o Object, action: &str) -> Result<&'o Key> {
    key.kind.require(Verb::Update)?;
    if key.kind.is_workload() {
        return Ok(key);
    }
    Err(Error::client(format!("{key}: {action} is not supported")))
}

/// Returns whether a rollout has finished, and the line that says so.
fn progress(Object { key, manifest, .. }: &Object) -> (bool, String) {
    let desired = manifest.count("/spec/replicas");
    let [total, updated, ready] =
        ["/replicas", "/updatedReplicas", "/readyReplicas"].map(|it| manifest["status"].count(it));
    let waiting = |reason| (false, format!("Waiting for {reason}..."));
    if key.kind == Kind::StatefulSet {
        let due =
            desired.saturating_sub(manifest.count("/spec/updateStrategy/rollingUpdate/partition"));
        let suffix = "new pods have been updated";
        return if ready < desired {
            waiting(format!("{} pods to be ready", desired - ready))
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
    } else if ready < updated {
        format!("{ready} of {updated} updated replicas are available")
    } else {
        return (true, format!("{name} successfully rolled out"));
    };
    waiting(format!("{name} rollout to finish: {reason}"))
}
