//! `kubectl rollout status`.
//!
//! Source: kubectl v1.34 `pkg/polymorphichelpers/rollout_status.go`.
//!
//! Not modeled: waiting for `observedGeneration`, since the controllers act before it looks.

use super::{WorkloadAction, check_action};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::objects::{ResourceExt, WorkloadExt, workload};
use crate::store::{Kind, Object};
use tsunagu_model::time::Millis;

/// How far a rollout is, with the line that says so.
enum RolloutStatus {
    Waiting(String),
    Done(String),
}

use RolloutStatus::{Done, Waiting};

impl Kubectl<'_, '_> {
    /// Prints the progress of a rollout. With `watch`, prints each change of it until it is done.
    pub(super) fn rollout_status(
        &mut self,
        object: &Object,
        timeout: Option<Millis>,
        watch: bool,
    ) -> Result {
        check_action(object, WorkloadAction::Status)?;
        if object.update_strategy() == "OnDelete" {
            return Err(Error::client(
                "rollout status is only available for RollingUpdate strategy type",
            ));
        }

        let mut last_line = String::new();
        self.wait_until(timeout, |kubectl| {
            let current = kubectl.cluster.get(&object.key)?;
            let (line, is_last) = match progress(&current)? {
                Waiting(line) => (line, !watch),
                Done(line) => (line, true),
            };
            if line != last_line {
                kubectl.print(&line);
                last_line = line;
            }
            Ok(is_last)
        })
    }
}

/// Fails for a Deployment whose controller has reported that it is stuck.
fn progress(object: &Object) -> Result<RolloutStatus> {
    if object.condition("Progressing")["reason"] == "ProgressDeadlineExceeded" {
        return Err(Error::client(format!(
            "deployment \"{}\" exceeded its progress deadline",
            object.key.name
        )));
    }
    Ok(match object.key.kind {
        Kind::DAEMON_SET => daemon_set_progress(object),
        Kind::STATEFUL_SET => stateful_set_progress(object),
        _ => deployment_progress(object),
    })
}

fn deployment_progress(deployment: &Object) -> RolloutStatus {
    let desired = deployment.replicas();
    let total = deployment.count(workload::EXISTING);
    let updated = deployment.count(workload::UPDATED);
    let available = deployment.count(workload::AVAILABLE);

    let subject = format!("deployment \"{}\"", deployment.key.name);
    let reason = if updated < desired {
        format!("{updated} out of {desired} new replicas have been updated")
    } else if total > updated {
        format!("{} old replicas are pending termination", total - updated)
    } else if available < updated {
        format!("{available} of {updated} updated replicas are available")
    } else {
        return rolled_out(&subject);
    };
    unfinished(&subject, &reason)
}

fn daemon_set_progress(set: &Object) -> RolloutStatus {
    let desired = set.count("/status/desiredNumberScheduled");
    let updated = set.count("/status/updatedNumberScheduled");
    let available = set.count("/status/numberAvailable");

    let subject = format!("daemon set \"{}\"", set.key.name);
    let reason = if updated < desired {
        format!("{updated} out of {desired} new pods have been updated")
    } else if available < desired {
        format!("{available} of {desired} updated pods are available")
    } else {
        return rolled_out(&subject);
    };
    unfinished(&subject, &reason)
}

fn stateful_set_progress(set: &Object) -> RolloutStatus {
    let desired = set.replicas();
    let ready = set.count(workload::READY);
    let updated = set.count(workload::UPDATED);
    if ready < desired {
        return Waiting(format!(
            "Waiting for {} pods to be ready...",
            desired - ready
        ));
    }

    // kubectl speaks of a partition whenever the settings exist, even if it is 0.
    let settings = set.rolling_update();
    if !settings.is_null() {
        let due = desired.saturating_sub(settings.count("/partition"));
        return if updated < due {
            Waiting(format!(
                "Waiting for partitioned roll out to finish: {updated} out of {due} new pods have \
                 been updated..."
            ))
        } else {
            Done(format!(
                "partitioned roll out complete: {updated} new pods have been updated..."
            ))
        };
    }

    let revision = set.text("/status/updateRevision");
    let pods = format!("{updated} pods at revision {revision}...");
    if set.current_revision() == revision {
        Done(format!("statefulset rolling update complete {pods}"))
    } else {
        Waiting(format!(
            "waiting for statefulset rolling update to complete {pods}"
        ))
    }
}

fn unfinished(subject: &str, reason: &str) -> RolloutStatus {
    Waiting(format!(
        "Waiting for {subject} rollout to finish: {reason}..."
    ))
}

fn rolled_out(subject: &str) -> RolloutStatus {
    Done(format!("{subject} successfully rolled out"))
}
