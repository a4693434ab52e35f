//! The verbs for workloads: `scale` and `rollout`.
//!
//! Source: kubectl v1.34 `pkg/cmd/rollout` and `pkg/polymorphichelpers`.
//!
//! Not modeled: the history of a DaemonSet, and rolling one back.

mod status;

use crate::controllers::deployments::OWN_ANNOTATIONS;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{RolloutCommand, Targets};
use crate::kubectl::functions::{NONE, align};
use crate::objects::{WorkloadExt, meta, workload};
use crate::store::{Key, Kind, Object, Verb};
use serde_json::Value;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;

/// What a command does to a workload. It is displayed as in kubectl's errors.
#[derive(Clone, Copy, strum::Display)]
enum WorkloadAction {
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

impl Kubectl<'_, '_> {
    /// Sets the replicas of each workload. Unlike other verbs, `scale` stops at the first object
    /// from a file that is missing from the cluster.
    pub(super) fn scale(&mut self, targets: &Targets, replicas: u32) -> Result {
        let mut scope = self.scope(targets)?;
        let is_missing = |key| self.cluster.store.get(key).is_none();
        if !targets.sources.is_empty()
            && let Some(missing) = scope.keys.iter().position(is_missing)
        {
            scope.keys.truncate(missing + 1);
        }
        let objects = self.select_in(targets, &scope)?;
        self.for_each_of(&objects, targets, |kubectl, object| {
            check_action(object, WorkloadAction::Scale)?;
            let key = &object.key;
            kubectl
                .cluster
                .set_field(key, workload::REPLICAS, replicas)?;
            kubectl.print(format!("{key} scaled"));
            Ok(())
        })
    }

    /// Runs a subcommand on each workload. A type without a name stands for all of its objects.
    pub(super) fn rollout(&mut self, command: RolloutCommand) -> Result {
        match command {
            RolloutCommand::History { targets, revision } => self
                .for_each(&targets.or_all(), |kubectl, object| {
                    kubectl.history(object, revision)
                }),
            RolloutCommand::Pause(targets) => self.for_each(&targets.or_all(), Self::pause),
            RolloutCommand::Resume(targets) => self.for_each(&targets.or_all(), Self::resume),
            RolloutCommand::Restart(targets) => self.for_each(&targets.or_all(), Self::restart),
            RolloutCommand::Status {
                targets,
                timeout,
                watch,
            } => self.for_each(&targets.or_all(), |kubectl, object| {
                kubectl.rollout_status(object, timeout, watch)
            }),
            RolloutCommand::Undo {
                targets,
                to_revision,
            } => self.for_each(&targets.or_all(), |kubectl, object| {
                kubectl.undo(object, to_revision)
            }),
        }
    }

    /// Lists the revisions of a workload, or describes the pod template of the one with a number.
    fn history(&mut self, object: &Object, number: Option<u64>) -> Result {
        check_action(object, WorkloadAction::History)?;
        let key = &object.key;
        let revisions = self.revisions(object);
        let text = match number {
            None => {
                let rows: String = revisions.iter().map(history_row).collect();
                format!("{key}\nREVISION\tCHANGE-CAUSE\n{rows}")
            }
            Some(number) => {
                let template = find_revision(&revisions, number)
                    .ok_or_else(|| Error::client("unable to find the specified revision"))?
                    .template_without_hash();
                let description = self.formatter().include("template", &template)?;
                format!("{key} with revision #{number}\n{description}")
            }
        };
        self.print(align(&text).trim_end());
        Ok(())
    }

    fn pause(&mut self, object: &Object) -> Result {
        check_action(object, WorkloadAction::Pause)?;
        let key = &object.key;
        let is_changed = self.cluster.set_field(key, workload::PAUSED, true)?;
        if !is_changed {
            return Err(refusal(key, "is already paused"));
        }
        self.print(format!("{key} paused"));
        Ok(())
    }

    fn resume(&mut self, object: &Object) -> Result {
        check_action(object, WorkloadAction::Resume)?;
        let key = &object.key;
        let is_changed = self.cluster.set_field(key, workload::PAUSED, Value::Null)?;
        if !is_changed {
            return Err(refusal(key, "is not paused"));
        }
        self.print(format!("{key} resumed"));
        Ok(())
    }

    /// Notes the time in the pod template, so that the controller replaces the pods.
    fn restart(&mut self, object: &Object) -> Result {
        const RESTARTED_AT: &str =
            "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt";
        check_action(object, WorkloadAction::Restart)?;
        // Two restarts within one second would have the same pod template.
        let now = self.cluster.now() + Millis::secs(1);
        self.cluster.advance_to(now);

        let key = &object.key;
        self.cluster.set_field(key, RESTARTED_AT, timestamp(now))?;
        self.print(format!("{key} restarted"));
        Ok(())
    }

    /// Rolls back to the revision with this number, or for 0 to the previous one.
    fn undo(&mut self, object: &Object, number: u64) -> Result {
        check_action(object, WorkloadAction::Undo)?;
        let key = &object.key;
        let revisions = self.revisions(object);
        let revision = if number == 0 {
            let previous = revisions.iter().nth_back(1);
            previous.ok_or_else(|| Error::client(format!("no rollout history found for {key}")))?
        } else {
            find_revision(&revisions, number).ok_or_else(|| {
                Error::client(format!(
                    "unable to find specified revision {number} in history"
                ))
            })?
        };

        if revision.template_without_hash() == object.template_without_hash() {
            self.print(format!(
                "{key} skipped rollback (current template already matches revision {number})"
            ));
        } else {
            self.cluster.update(key, rolled_back(object, revision))?;
            self.print(format!("{key} rolled back"));
        }
        Ok(())
    }

    /// Returns the ReplicaSets or the ControllerRevisions of a workload, oldest first.
    fn revisions(&self, object: &Object) -> Vec<Object> {
        let kind = object.key.kind.history();
        let mut revisions = self.cluster.store.dependents(kind, object);
        revisions.sort_by_key(|revision| revision.revision());
        revisions
    }
}

/// Rejects an action that the kind does not support, or that must wait until it is resumed.
fn check_action(object: &Object, action: WorkloadAction) -> Result {
    use WorkloadAction::{History, Restart, Scale, Status, Undo};
    let key = &object.key;
    key.kind.require(Verb::Update)?;
    match (key.kind, action) {
        (Kind::DAEMON_SET, History | Undo) => Err(key.not_simulated(&action.to_string())),
        (_, Restart) if object.is_paused() => Err(refusal(
            key,
            "can't restart paused deployment (run rollout resume first)",
        )),
        (_, Undo) if object.is_paused() => Err(Error::client(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout \
             resume' and try again",
        )),
        (Kind::DEPLOYMENT, _)
        | (Kind::STATEFUL_SET, History | Restart | Scale | Status | Undo)
        | (Kind::DAEMON_SET, Restart | Status)
        | (Kind::REPLICA_SET | Kind::SANDBOX | Kind::WARM_POOL, Scale) => Ok(()),
        _ => Err(refusal(key, &format!("{action} is not supported"))),
    }
}

fn refusal(key: &Key, reason: &str) -> Error {
    Error::client(format!("{} \"{}\" {reason}", key.kind.plural(), key.name))
}

fn find_revision(revisions: &[Object], number: u64) -> Option<&Object> {
    revisions
        .iter()
        .find(|revision| revision.revision() == number)
}

fn history_row(revision: &Object) -> String {
    let cause = revision.at(workload::CHANGE_CAUSE).as_str();
    format!("{}\t{}\n", revision.revision(), cause.unwrap_or(NONE))
}

/// Returns a workload with the pod template of a revision. A Deployment also gets its annotations
/// back, except for those that its controller maintains.
fn rolled_back(object: &Object, revision: &Object) -> Value {
    let mut manifest = Value::clone(object);
    manifest.set(workload::TEMPLATE, revision.template_without_hash());
    if object.key.kind == Kind::DEPLOYMENT {
        manifest["metadata"]["annotations"] = revision.at(meta::ANNOTATIONS).clone();
        for annotation in OWN_ANNOTATIONS {
            manifest.set(annotation, object.at(annotation).clone());
        }
    }
    manifest
}
