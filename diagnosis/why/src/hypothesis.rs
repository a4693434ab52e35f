//! Enumerates the cluster states that are consistent with the input.
//!
//! The model needs a complete cluster, but the input shows only part of one. This module fills in
//! what is missing around the object that is being diagnosed, and each result is a hypothesis. Some
//! facts follow from messages: a Multi-Attach error means that the volume is attached to another
//! node. Where there is no evidence, the module builds one hypothesis for each answer to a
//! [`Question`]. The model then predicts what the controllers do.
//!
//! The model cannot predict whether a CSI driver or a kubelet is failing ([`Failure`]), so this
//! module decides that from the reported errors and from how long the operation has taken.

mod attachment;
mod claim;
mod manifests;
mod neighbors;
mod objects;
mod pod;
mod provisioning;
mod question;
mod scheduling;

pub(crate) use question::Question;

use crate::evidence::{Evidence, KnownError, Subject};
use tsunagu_catalog::{Driver, Persistence};
use tsunagu_model::cluster::{Goal, Operation, Timings};
use tsunagu_parser::Lines;
use tsunagu_parser::message::{Fault, Message, MessageKind};
use tsunagu_parser::observed::{Claim, Event, FormatObject, Kind, Object, ObservedState, Pod};
use tsunagu_parser::unnamed::observed_name;

/// The maximum number of questions for which both answers are simulated. If another question comes
/// up, the diagnosis is reported as unknown.
const MAX_QUESTIONS: usize = 6;
/// The maximum number of related objects to simulate: other pods of a workload or PVC, attachments
/// of a PV, or candidate PVs for a PVC.
const MAX_NEIGHBORS: usize = 8;
/// The number of seconds after which an error that keeps occurring is no longer considered
/// transient.
pub(crate) const PERSISTENT_ERROR_SECS: u64 = 600;
/// How long a CSI driver may take to start and register on a new node, in seconds.
const DRIVER_REGISTRATION_SECS: u64 = 120;
/// The kubelet's longest wait before it retries a volume operation, in seconds.
const KUBELET_MAX_BACKOFF_SECS: u64 = 122;
/// The longest that the first attempt at an operation can take, in seconds. This is the default
/// timeout of the CSI sidecars.
const FIRST_ATTEMPT_SECS: u64 = 15;
/// The number of seconds after which an unfinished call to a CSI driver may be stuck rather than
/// slow. This is the kubelet's timeout for such calls.
pub(crate) const SLOW_CALL_SECS: u64 = 120;
/// The number of seconds within which a built-in finalizer is usually removed.
const BUILTIN_FINALIZER_SECS: u64 = 60;

/// The gRPC status codes for which the caller must fix the problem before it retries. See "Error
/// Scheme" in the CSI specification.
const NON_RETRYABLE_CODES: [&str; 5] = [
    "InvalidArgument",
    "OutOfRange",
    "PermissionDenied",
    "Unauthenticated",
    "Unimplemented",
];

/// One cluster state that is consistent with the input.
#[derive(Default)]
pub(crate) struct Hypothesis {
    /// The objects, in the order of their IDs in the model. Assumed facts have line number 0.
    pub(crate) cluster: ObservedState,
    pub(crate) failures: Vec<Failure>,
    pub(crate) timings: Timings,
    /// The number of seconds by which recovery may come earlier than simulated. The API does not
    /// expose a controller's timers, so a timer that the simulation starts from zero may already be
    /// running in the real cluster.
    pub(crate) head_start_secs: u64,
    /// The questions and assumed answers that distinguish this hypothesis from the others.
    pub(crate) assumptions: Vec<(Question, bool)>,
    /// A question for which only one answer was simulated, for example because there were too many
    /// questions. If this is set, the diagnosis is reported as unknown.
    pub(crate) unexplored: Option<Question>,
    /// An inference that all evidence supports, but that the user should verify before acting.
    pub(crate) inferred: Option<Question>,
    /// The messages from which the states of objects were derived.
    messages: Vec<CitedMessage>,
}

/// A message in the input that determined the state of an object.
struct CitedMessage {
    kind: Kind,
    name: String,
    message: Message,
    lines: Lines,
}

/// An operation that fails for a reason that the simulated controllers cannot predict, such as a
/// CSI driver error.
#[derive(Clone)]
pub(crate) struct Failure {
    pub(crate) operation: Operation,
    pub(crate) symptom: Symptom,
    /// Whether it keeps failing until it is repaired. Otherwise the next retry succeeds.
    pub(crate) persistent: bool,
    /// The root cause, if the catalog knows the error.
    pub(crate) known_error: Option<KnownError>,
    /// The driver that reported the error, if the catalog knows it.
    pub(crate) driver: Option<&'static Driver>,
}

/// The evidence for a failure.
#[derive(Clone)]
pub(crate) enum Symptom {
    Message(Message, Lines),
    /// No message reports the failure. It is inferred from the state of the object, or from how
    /// long the object has been in that state.
    State,
    /// There is no evidence for or against the failure.
    Unobserved,
}

impl From<&Event> for Symptom {
    fn from(event: &Event) -> Symptom {
        Symptom::Message(event.message.clone(), event.lines)
    }
}

impl Hypothesis {
    /// Returns all hypotheses, most likely first. Each comes with the goal to simulate, which
    /// identifies `subject` in that hypothesis.
    pub(crate) fn enumerate(
        evidence: &Evidence<'_>,
        subject: Subject<'_>,
    ) -> Vec<(Hypothesis, Goal)> {
        let mut hypotheses = Vec::new();
        let mut pending = vec![Vec::new()];
        while let Some(preset_answers) = pending.pop() {
            let mut builder = HypothesisBuilder {
                evidence,
                observed: evidence.observed,
                namespace: &subject.meta().namespace,
                preset_answers: &preset_answers,
                missing_claim: None,
                alias_users: Vec::new(),
                hypothesis: Hypothesis::default(),
            };
            let goal = match subject {
                Subject::Pod(pod) => Goal::Pod(builder.add_blocked_pod(pod)),
                Subject::Claim(claim) => Goal::Claim(builder.add_blocked_claim(claim)),
                Subject::Volume(volume) => Goal::Volume(builder.add_blocked_volume(volume)),
            };
            builder.add_related_objects();

            // For each question that had no preset answer, queue another hypothesis with the same
            // earlier answers and the opposite answer to that question.
            let answers: Vec<bool> = builder
                .hypothesis
                .assumptions
                .iter()
                .map(|(_, answer)| *answer)
                .collect();
            for index in preset_answers.len()..answers.len() {
                pending.push([&answers[..index], &[!answers[index]]].concat());
            }
            hypotheses.push((builder.hypothesis, goal));
        }
        hypotheses
    }

    pub(crate) fn answer_to(&self, question: &Question) -> Option<bool> {
        self.assumptions
            .iter()
            .find(|(assumed, _)| assumed == question)
            .map(|(_, answer)| *answer)
    }

    /// Returns the message from which the state of an object was derived.
    pub(crate) fn message(&self, kind: Kind, name: &str) -> Option<(&Message, Lines)> {
        self.messages
            .iter()
            .find(|cited| cited.kind == kind && cited.name == name)
            .map(|cited| (&cited.message, cited.lines))
    }

    pub(crate) fn failure(&self, operation: Operation) -> Option<&Failure> {
        self.failures
            .iter()
            .find(|failure| failure.operation == operation)
    }
}

/// Builds one hypothesis.
struct HypothesisBuilder<'s> {
    evidence: &'s Evidence<'s>,
    observed: &'s ObservedState,
    namespace: &'s str,
    /// The answers to the first questions, in the order in which they come up.
    preset_answers: &'s [bool],
    /// The name of a PVC that a pod references but that does not exist. Unlike other PVCs that are
    /// absent from the input, it is not added to the hypothesis.
    missing_claim: Option<String>,
    /// The pods that use a disk of the blocked pod through another PV, each with its PVC. They can
    /// be in any namespace, so they are added last and as they were observed.
    alias_users: Vec<(&'s Pod, &'s Claim)>,
    hypothesis: Hypothesis,
}

impl HypothesisBuilder<'_> {
    /// Returns the answer to a question in this hypothesis. Both answers are explored, and the
    /// hypothesis that assumes `true` comes first.
    fn assume_likely(&mut self, question: Question) -> bool {
        self.branch(question, true)
    }

    /// Returns the answer to a question in this hypothesis. Both answers are explored, and the
    /// hypothesis that assumes `false` comes first.
    fn assume_unlikely(&mut self, question: Question) -> bool {
        self.branch(question, false)
    }

    /// Returns the answer to a question in this hypothesis, and records it so that a later
    /// hypothesis takes the opposite one.
    fn branch(&mut self, question: Question, default_answer: bool) -> bool {
        if let Some(answer) = self.hypothesis.answer_to(&question) {
            return answer;
        }
        let asked = self.hypothesis.assumptions.len();
        let answer = self
            .preset_answers
            .get(asked)
            .copied()
            .unwrap_or(default_answer);
        if asked < MAX_QUESTIONS {
            self.hypothesis.assumptions.push((question, answer));
        } else {
            self.hypothesis.unexplored = Some(question);
        }
        answer
    }

    /// Records a failure, unless the operation already has one.
    fn add_failure(&mut self, operation: Operation, symptom: Symptom, persistent: bool) {
        let known_error = match &symptom {
            Symptom::Message(message, lines) => {
                let claim = self.failing_claim(operation);
                self.evidence.match_message(message, *lines, claim)
            }
            _ => None,
        };
        self.add_classified_failure(operation, symptom, persistent, known_error);
    }

    /// Like `add_failure`, for a symptom that has already been looked up in the catalog.
    fn add_classified_failure(
        &mut self,
        operation: Operation,
        mut symptom: Symptom,
        persistent: bool,
        known_error: Option<KnownError>,
    ) {
        if self.hypothesis.failure(operation).is_some() {
            return;
        }
        let mut driver = None;
        if let Symptom::Message(message, _) = &mut symptom {
            let fault = known_error.as_ref().and_then(KnownError::fault);
            message.fault = fault.unwrap_or(message.fault);
            driver = self.evidence.driver(message, self.failing_claim(operation));
        }
        self.hypothesis.failures.push(Failure {
            operation,
            symptom,
            persistent,
            known_error,
            driver,
        });
    }

    /// Returns the namespace and name of the PVC that an operation is about, if any.
    fn failing_claim(&self, operation: Operation) -> Option<(&str, &str)> {
        let (Operation::Provision(id) | Operation::Expand(id)) = operation else {
            return None;
        };
        let name = self.hypothesis.cluster.claims[id.index()].name();
        Some((self.namespace, observed_name(name)))
    }

    fn add_persistent_failure(&mut self, operation: Operation, symptom: Symptom) {
        self.add_failure(operation, symptom, true);
    }

    /// Explores both outcomes of an operation whose result is not in the input: it succeeds in one
    /// hypothesis, and fails persistently in another, less likely one.
    fn add_possible_failure(&mut self, operation: Operation, question: Question) {
        if self.assume_unlikely(question) {
            self.add_persistent_failure(operation, Symptom::Unobserved);
        }
    }

    /// Like `add_possible_failure`, if the question is only whether anything blocks an object.
    fn add_possible_blocker(&mut self, operation: Operation, kind: Kind, name: &str) {
        self.add_possible_failure(operation, Question::Blocked(kind, name.into()));
    }

    /// Returns whether the error in an event may have cleared, or may clear on a retry.
    fn may_be_transient(
        &self,
        operation: Operation,
        event: &Event,
        known_error: Option<&KnownError>,
    ) -> bool {
        let occurrences = self.evidence.occurrences(event);
        let age = occurrences
            .iter()
            .filter_map(|occurrence| occurrence.first_seen.min_age_secs)
            .max();
        let duration = age.map(|age| age.saturating_sub(event.last_seen.min_age_secs.unwrap_or(0)));
        let is_brief = duration <= Some(PERSISTENT_ERROR_SECS);
        let count = occurrences
            .iter()
            .filter_map(|occurrence| occurrence.count)
            .max();

        let retried = match count {
            Some(count) => count > 1,
            // Without a count, the age of the object shows whether there was time for a retry.
            None => {
                let object = event.kind.format_object(&event.name);
                let blocked_secs = Subject::find(self.observed, &event.namespace, &object)
                    .and_then(|subject| self.evidence.blocked_since(subject)?.min_age_secs);
                blocked_secs > age.map(|age| age.saturating_add(FIRST_ATTEMPT_SECS))
            }
        };
        let is_first_attempt =
            !retried && duration <= Some(1) && age.is_some_and(|age| age < SLOW_CALL_SECS);
        let code = event.message.grpc_code();
        let is_non_retryable = code.is_some_and(|code| NON_RETRYABLE_CODES.contains(&code));

        match event.message.fault {
            _ if event.is_outdated() => true,
            Fault::DriverMissing => {
                // If the error occurred only briefly and then stopped, the driver may just have
                // been starting up.
                let has_stopped = event.last_seen.min_age_secs > Some(KUBELET_MAX_BACKOFF_SECS)
                    && duration.is_some_and(|secs| (1..DRIVER_REGISTRATION_SECS).contains(&secs));
                is_first_attempt
                    || has_stopped
                    || (age < Some(DRIVER_REGISTRATION_SECS) && self.node_may_be_new(operation))
            }
            _ if let Some(error) = known_error => match error.rule().persistence {
                Persistence::Permanent => false,
                Persistence::Delayed => true,
                Persistence::Unknown if is_non_retryable => is_first_attempt,
                Persistence::Unknown | Persistence::Transient => is_brief,
            },
            Fault::Timeout | Fault::Transient | Fault::InUseElsewhere => is_brief,
            _ if event.message.kind == MessageKind::SandboxFailed => is_brief,
            Fault::AttachmentDeleted => is_brief && duration.is_some(),
            Fault::Other if event.message.is_truncated() => true,
            Fault::Other if is_non_retryable => is_first_attempt,
            // An unrecognized error is considered persistent once the first attempt is over, which
            // can be determined only if the event has a timestamp.
            Fault::Other => is_first_attempt || age.is_none(),
            // These errors describe a state that no retry can change.
            _ => false,
        }
    }

    /// Returns whether the node of an attach or a mount may still be starting its DaemonSet pods.
    fn node_may_be_new(&self, operation: Operation) -> bool {
        let cluster = &self.hypothesis.cluster;
        let node = match operation {
            Operation::Attach(_, node) => Some(&cluster.nodes[node.index()]),
            Operation::Mount(pod) => cluster.pods[pod.index()]
                .node_name()
                .and_then(|name| cluster.nodes.get("", name)),
            _ => return false,
        };
        node.is_none_or(|node| {
            node.meta.creation_timestamp.min_age_secs < Some(DRIVER_REGISTRATION_SECS)
        })
    }

    /// Records the error in an event as a failure of `operation`. If the error may be transient, it
    /// persists in one hypothesis and clears in another.
    fn add_error(&mut self, operation: Operation, event: &Event) {
        // An in-tree plugin creates no VolumeAttachment, so check the pod's events unless the input
        // shows that a CSI driver is handling the attach.
        let is_csi = event.message.text.contains("rpc error")
            || !self.evidence.observed.attachments.is_empty();
        let question = match operation {
            Operation::Attach(..) if event.kind == Kind::Pod && !is_csi => {
                Question::KeepsFailing(Kind::Pod, event.name.clone())
            }
            Operation::Attach(..) | Operation::Detach(_) => {
                Question::KeepsFailing(Kind::VolumeAttachment, String::new())
            }
            _ => Question::KeepsFailing(event.kind, event.name.clone()),
        };
        let known_error = self.evidence.root_error(event);
        let persistent = !self.may_be_transient(operation, event, known_error.as_ref())
            || self.assume_likely(question);
        if !persistent && event.is_outdated() {
            // The error has cleared, and the event is so old that a retry would have succeeded by
            // now. If the operation is still blocked, the cause is something else.
            self.add_possible_blocker(operation, event.kind, &event.name);
            return;
        }
        self.add_classified_failure(operation, event.into(), persistent, known_error);
    }

    /// Records that a finalizer blocks the deletion of an object. Built-in finalizers, such as
    /// those for snapshots, are usually removed within a minute.
    fn add_finalizer_failure<T: Object>(&mut self, operation: Operation, object: &T) {
        let meta = object.meta();
        let age = meta.max_deletion_age_secs();
        let recent = age.is_some_and(|age| age < BUILTIN_FINALIZER_SECS);
        let builtin = meta.foreign_finalizers().is_some_and(|finalizers| {
            finalizers
                .split(", ")
                .all(|name| name.contains("kubernetes.io/"))
        });
        let persistent = !(recent && builtin)
            || self.assume_likely(Question::Blocked(T::KIND, meta.name.clone()));
        self.add_failure(operation, Symptom::State, persistent);
    }

    /// Records the message from which the state of an object is derived.
    fn cite(&mut self, kind: Kind, name: &str, message: &Message, lines: Lines) {
        self.hypothesis.messages.push(CitedMessage {
            kind,
            name: name.into(),
            message: message.clone(),
            lines,
        });
    }
}
