//! Finds the known errors that the simulation does not handle, and the object that each refers to.

use crate::evidence::{
    Evidence, KnownError, PodLifecycle, Source, Subject, is_driver_name, workload_of,
};
use std::collections::HashSet;
use tsunagu_catalog::{Match, Operation, normalize};
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Event, FormatObject, FreeText, Kind, Observation, Pod, PodStatus};

/// How many log entries after an error are searched for a sign of recovery.
const MAX_LOOKAHEAD_ENTRIES: usize = 1000;

/// A known error, and the object whose events, status or logs report it.
#[derive(Clone)]
pub(crate) struct Finding<'s> {
    pub(crate) error: KnownError,
    pub(crate) scope: Scope,
    pub(crate) kind: Kind,
    /// The object's namespace, or empty if it is unknown.
    pub(crate) namespace: &'s str,
    /// The object's name, or empty if it is unknown.
    pub(crate) name: &'s str,
    /// Whether the error may no longer apply, because it is old or its pod is now Ready.
    pub(super) may_be_stale: bool,
}

/// What an error is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The object whose event or status reports it.
    Object,
    /// The pod or workload whose logs report it.
    Application,
    /// Any object that needs the failing operation. The error is in the logs of a driver, or the
    /// input does not show where it comes from.
    Operation,
    /// The etcd cluster.
    Etcd,
}

/// Returns one finding per rule and object, with root causes sorted before symptoms.
pub(crate) fn find<'s>(evidence: &Evidence<'s>) -> Vec<Finding<'s>> {
    let observed = evidence.observed;
    let mut findings = Vec::new();
    let mut seen = HashSet::new();
    // The last occurrence is the most likely to be current.
    for event in observed.events.iter().rev() {
        if !is_diagnosed_elsewhere(event.message.kind)
            && !is_about_finished_expansion(evidence, event)
            && !is_superseded_by_scheduler(evidence, event)
            && let Some(error) = evidence.match_event(event)
            && seen.insert((&error.rule().id, &event.namespace, &event.name))
        {
            findings.push(Finding::in_event(error, event));
        }
    }
    for (index, entry) in observed.free_text.iter().enumerate().rev() {
        for found in evidence.match_free_text(entry) {
            if seen.insert((&found.rule.id, &entry.namespace, &entry.name))
                && !has_cleared(&found, &observed.free_text[index..])
            {
                let error = evidence.quote_free_text(found, entry);
                findings.push(Finding::in_free_text(evidence, error, entry));
            }
        }
    }

    if findings.iter().any(|found| found.scope == Scope::Object) {
        let running = running_workloads(evidence);
        findings.retain(|finding| !finding.is_resolved(evidence, &running));
    }
    findings.sort_by_key(|finding| finding.error.is_symptom());
    findings
}

/// Returns whether the log shows that the error in the first of `entries` has cleared.
fn has_cleared(found: &Match<'_>, entries: &[FreeText]) -> bool {
    let signs = &found.rule.cleared_by;
    if signs.is_empty() {
        return false;
    }
    let same_log = entries
        .iter()
        .take_while(|entry| entry.name == entries[0].name);
    let lines = same_log
        .take(MAX_LOOKAHEAD_ENTRIES)
        .flat_map(|entry| entry.unredacted.lines());
    let mut is_cleared = false;
    for line in lines.map(normalize) {
        // Check for a recovery message first, because it may quote the error.
        if signs.iter().any(|sign| sign.locate(&line).is_some()) {
            is_cleared = true;
        } else if is_cleared && found.pattern.locate(&line).is_some() {
            // The error occurred again after the recovery.
            is_cleared = false;
        }
    }
    is_cleared
}

/// Returns whether events of this kind are handled by the simulation or the `rejected` module.
fn is_diagnosed_elsewhere(kind: MessageKind) -> bool {
    use MessageKind::*;
    kind.is_multi_attach()
        || matches!(
            kind,
            AttachFailed
                | MountFailed
                | ProvisioningFailed
                | ExternalProvisioning
                | CreateFailed
                | ResizeRejected
        )
}

/// Returns whether an event reports a failed expansion of a PVC that is no longer being expanded,
/// because a retry succeeded or the request was lowered.
fn is_about_finished_expansion(evidence: &Evidence<'_>, event: &Event) -> bool {
    event.kind == Kind::Pvc
        && event.message.kind == MessageKind::ResizeFailed
        && evidence
            .observed
            .claims
            .get(&event.namespace, &event.name)
            .is_some_and(|claim| !evidence.is_blocked(Subject::Claim(claim)))
}

/// Returns whether the scheduler has evaluated the nodes for a pod since an event about its
/// scheduling or its ephemeral volumes. It gets that far only if the pod's PVCs are in order.
fn is_superseded_by_scheduler(evidence: &Evidence<'_>, event: &Event) -> bool {
    let is_attempt = |event: &Event| event.message.kind == MessageKind::Unschedulable;
    let pod = evidence.observed.pods.get(&event.namespace, &event.name);
    event.kind == Kind::Pod
        && (is_attempt(event) || event.reason == "FailedBinding")
        && pod.is_some_and(|pod| {
            evidence.events_of(pod).any(|later| {
                let has_nodes = is_attempt(later) && later.message.text.contains(" node(s) ");
                (has_nodes || later.message.kind == MessageKind::Scheduled)
                    && event.is_older_than(later)
            })
        })
}

/// The namespace, kind and name of a workload.
type WorkloadKey<'s> = (&'s str, Kind, String);

fn workload_key<'s>(evidence: &Evidence<'_>, pod: &'s Pod) -> Option<WorkloadKey<'s>> {
    let namespace = &pod.meta.namespace;
    let object = Kind::Pod.format_object(pod.name());
    let (kind, name) = workload_of(evidence.observed, namespace, &object)?;
    Some((namespace, kind, name))
}

/// Returns the workloads that have a running pod.
fn running_workloads<'s>(evidence: &Evidence<'s>) -> HashSet<WorkloadKey<'s>> {
    let pods = evidence.observed.pods.iter();
    pods.filter(|pod| pod.status.is(PodStatus::Running))
        .filter_map(|pod| workload_key(evidence, pod))
        .collect()
}

/// Returns the object named in an API server error, such as `StatefulSet.apps "db" is invalid`.
/// The quotation marks may be escaped.
fn rejected_object(text: &str) -> Option<(Kind, &str)> {
    let (before, _) = ["\" is invalid", "\" is forbidden"]
        .iter()
        .find_map(|suffix| text.split_once(suffix))?;
    let (before, name) = before.trim_end_matches('\\').rsplit_once('"')?;
    let before = before.trim_end_matches('\\').strip_suffix(' ')?;
    let kind = Kind::from_name(before.rsplit(' ').next()?);
    (kind != Kind::Other && !name.contains(char::is_whitespace)).then_some((kind, name))
}

impl<'s> Finding<'s> {
    fn in_event(error: KnownError, event: &'s Event) -> Finding<'s> {
        let scope = match error.rule().operation {
            Operation::Etcd => Scope::Etcd,
            _ if event.kind == Kind::Other && event.name.is_empty() => Scope::Operation,
            _ => Scope::Object,
        };
        Finding {
            error,
            scope,
            kind: event.kind,
            namespace: &event.namespace,
            name: &event.name,
            may_be_stale: event.is_outdated(),
        }
    }

    fn in_free_text(
        evidence: &Evidence<'_>,
        error: KnownError,
        entry: &'s FreeText,
    ) -> Finding<'s> {
        let operation = error.rule().operation;
        let scope = match operation {
            Operation::Etcd => Scope::Etcd,
            _ if entry.is_status && !entry.name.is_empty() => Scope::Object,
            _ if entry.log_source.is_some() => Scope::Object,
            Operation::UseVolume => Scope::Application,
            _ if entry.name.is_empty() || is_driver_name(&entry.name) => Scope::Operation,
            // Only a driver logs these errors, even if the name of its pod does not suggest one.
            Operation::Provision | Operation::StartDriver => Scope::Operation,
            _ => Scope::Application,
        };
        let rejected = (operation == Operation::Apply && scope == Scope::Operation)
            .then(|| rejected_object(&entry.unredacted));
        let (kind, name) = rejected.flatten().unwrap_or((entry.kind, &entry.name));
        let mut finding = Finding {
            error,
            scope,
            kind,
            namespace: &entry.namespace,
            name,
            may_be_stale: false,
        };
        let is_about_others = scope == Scope::Operation
            || (scope == Scope::Application && operation == Operation::Apply);
        if name.is_empty() {
            finding.error.source = Source::Unknown;
        } else if is_about_others && !entry.name.is_empty() {
            finding.error.source = Source::Controller;
        }
        // If the error would keep its pod from being Ready, a Ready pod suggests that the error is
        // old. This does not apply to failed CSI calls, because a driver stays Ready during those.
        let affects_readiness = scope != Scope::Operation || operation == Operation::StartDriver;
        finding.may_be_stale = affects_readiness && finding.is_from_ready_pod(evidence);
        finding
    }

    /// Returns the object as `kind/name`. If the input does not identify the object, its kind is
    /// inferred from the failing operation.
    pub(super) fn object(&self) -> String {
        use Operation::*;
        let kind = match self.error.rule().operation {
            Etcd => return "etcd".into(),
            _ if self.kind != Kind::Other => return self.kind.format_object(self.name),
            Provision | Bind | Expand => Kind::Pvc,
            Detach | Delete => Kind::Pv,
            Snapshot | Restore | Apply | AnyDriverCall => Kind::Other,
            Schedule | Attach | Mount | StartContainer | UseVolume | Unmount | StartDriver => {
                Kind::Pod
            }
        };
        kind.format_object("")
    }

    pub(super) fn is_from_ready_pod(&self, evidence: &Evidence<'_>) -> bool {
        matches!(self.subject(evidence), Some(Subject::Pod(pod)) if pod.is_ready())
    }

    fn subject<'e>(&self, evidence: &Evidence<'e>) -> Option<Subject<'e>> {
        let object = self.kind.format_object(self.name);
        Subject::find(evidence.observed, self.namespace, &object)
    }

    /// Returns whether the object's current state shows that the error no longer applies.
    fn is_resolved(&self, evidence: &Evidence<'s>, running: &HashSet<WorkloadKey<'s>>) -> bool {
        let observed = evidence.observed;
        if self.scope != Scope::Object {
            return false;
        }
        match self.subject(evidence) {
            Some(Subject::Pod(pod))
                if self.error.stage == Some(Operation::Schedule)
                    && evidence.lifecycle(pod) == PodLifecycle::Scheduled =>
            {
                true
            }
            Some(subject) if evidence.is_blocked(subject) => false,
            Some(Subject::Pod(pod)) => match evidence.lifecycle(pod) {
                // An evicted pod stays in the list long after its replacement has started.
                PodLifecycle::Finished | PodLifecycle::Stopped => {
                    workload_key(evidence, pod).is_some_and(|key| running.contains(&key))
                }
                // A probe can fail on a volume while the pod keeps running.
                PodLifecycle::Running => {
                    self.may_be_stale || self.error.rule().operation != Operation::UseVolume
                }
                PodLifecycle::Unknown => false,
                _ => true,
            },
            Some(Subject::Claim(_) | Subject::Volume(_)) => self.may_be_stale,
            // If the input has pods, the simulation already covers VolumeAttachment errors.
            None if self.kind == Kind::VolumeAttachment => !observed.pods.is_empty(),
            None => {
                let is_deleted = matches!(self.kind, Kind::Pod | Kind::Pvc | Kind::Pv)
                    && observed.would_list(self.kind, self.name);
                // An old error is kept if the input has no object list to show the current state.
                is_deleted || (self.may_be_stale && !observed.listed.is_empty())
            }
        }
    }
}
