//! Enumerates the cluster states that are consistent with the input.
//!
//! The model needs a complete cluster, but the input shows only part of one. This module completes
//! the part around one object. It uses what messages imply (a Multi-Attach error means that there
//! is an attachment to another node), and where there is no evidence, it builds one hypothesis for
//! each answer to a [`Question`]. The model then predicts what the controllers do.
//!
//! One thing is decided here because no model can know it: whether a driver or a kubelet is failing
//! ([`Failure`]), based on its errors and on how long it has taken.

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

use crate::evidence::{Evidence, Subject};
use tsunagu_kubectl::Lines;
use tsunagu_kubectl::message::{Fault, Message, MessageKind};
use tsunagu_kubectl::observed::{Event, Kind, Meta, Object, ObservedState};
use tsunagu_model::cluster::{Goal, Operation, Timings};

/// The maximum number of questions that are explored both ways. Any further question leaves the
/// diagnosis unknown.
const MAX_QUESTIONS: usize = 6;
/// The maximum number of related objects to simulate: other pods of a workload or PVC, attachments
/// of a PV, or candidate PVs for a PVC.
const MAX_NEIGHBORS: usize = 8;
/// How long the same error must last to no longer count as transient, in seconds.
pub(crate) const PERSISTENT_ERROR_SECS: u64 = 600;
/// How long a CSI driver may take to start and register on a new node, in seconds.
const DRIVER_REGISTRATION_SECS: u64 = 120;
/// Seconds from the start of a wait until the first attempt is over: the default timeout of the CSI
/// sidecars.
const FIRST_ATTEMPT_SECS: u64 = 15;
/// How long a call to a slow driver may take before it is suspect, in seconds. This is the
/// kubelet's own timeout.
pub(crate) const SLOW_CALL_SECS: u64 = 120;

/// One cluster state that is consistent with the input.
#[derive(Default)]
pub(crate) struct Hypothesis {
    /// The objects, in the order of their IDs in the model. Assumed facts have line number 0.
    pub(crate) cluster: ObservedState,
    pub(crate) failures: Vec<Failure>,
    pub(crate) timings: Timings,
    /// How many seconds a timer may be ahead of the model, because timers are not visible in any
    /// object.
    pub(crate) head_start_secs: u64,
    /// The assumptions that distinguish it from the other hypotheses.
    pub(crate) assumptions: Vec<(Question, bool)>,
    /// A question that was not explored both ways, because there were too many cases to simulate.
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

/// An operation that fails for a reason outside the rules of the controllers.
#[derive(Clone)]
pub(crate) struct Failure {
    pub(crate) operation: Operation,
    pub(crate) symptom: Symptom,
    /// Whether it keeps failing until it is repaired. Otherwise the next retry succeeds.
    pub(crate) persistent: bool,
}

/// The evidence for a failure.
#[derive(Clone)]
pub(crate) enum Symptom {
    Message(Message, Lines),
    /// The state of the object, or how long it has been in that state.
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
    /// Returns all hypotheses, most likely first, each with the goal that the subject is waiting
    /// for.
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
                hypothesis: Hypothesis::default(),
            };
            let goal = match subject {
                Subject::Pod(pod) => Goal::Pod(builder.add_blocked_pod(pod)),
                Subject::Claim(claim) => Goal::Claim(builder.add_blocked_claim(claim)),
                Subject::Volume(volume) => Goal::Volume(builder.add_blocked_volume(volume)),
            };
            builder.add_surroundings();

            // Queue the opposite answer to each question that came up for the first time.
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
            .find(|(assumptions, _)| assumptions == question)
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
    /// A PVC that a pod references and that must not be assumed to exist.
    missing_claim: Option<String>,
    hypothesis: Hypothesis,
}

impl HypothesisBuilder<'_> {
    /// Assumes yes first, and no in a later hypothesis.
    fn assume_likely(&mut self, question: Question) -> bool {
        self.branch(question, true)
    }

    /// Assumes no first, and yes in a later hypothesis.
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
        if self.hypothesis.failure(operation).is_none() {
            self.hypothesis.failures.push(Failure {
                operation,
                symptom,
                persistent,
            });
        }
    }

    fn add_persistent_failure(&mut self, operation: Operation, symptom: Symptom) {
        self.add_failure(operation, symptom, true);
    }

    /// Adds a hypothesis in which an operation fails, because the input does not show that it
    /// works.
    fn add_possible_failure(&mut self, operation: Operation, question: Question) {
        if self.assume_unlikely(question) {
            self.add_persistent_failure(operation, Symptom::Unobserved);
        }
    }

    /// Returns whether the error in an event may have cleared, or may clear on a retry.
    fn may_be_transient(&self, operation: Operation, event: &Event) -> bool {
        let occurrences = self.evidence.occurrences(event);
        let age = occurrences
            .iter()
            .filter_map(|occurrence| occurrence.first_seen.min_age_secs)
            .max();
        let duration = age.map(|age| age.saturating_sub(event.last_seen.min_age_secs.unwrap_or(0)));
        let brief = duration <= Some(PERSISTENT_ERROR_SECS);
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
        let first_attempt =
            !retried && duration <= Some(1) && age.is_some_and(|age| age < SLOW_CALL_SECS);

        match event.message.fault {
            _ if event.is_outdated() => true,
            Fault::Timeout | Fault::Transient | Fault::Busy | Fault::HeldElsewhere => brief,
            Fault::DriverMissing => {
                first_attempt
                    || age < Some(DRIVER_REGISTRATION_SECS) && self.node_may_be_new(operation)
            }
            _ if event.message.kind == MessageKind::SandboxFailed => brief,
            Fault::AttachmentDeleted => brief && duration.is_some(),
            Fault::Other => first_attempt || event.message.is_truncated(),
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

    /// Records the error in an event. An error that may be transient is explored both ways.
    fn add_error(&mut self, operation: Operation, event: &Event) {
        let question = match operation {
            Operation::Attach(..) | Operation::Detach(_) => {
                Question::KeepsFailing(Kind::VolumeAttachment, String::new())
            }
            _ => Question::KeepsFailing(event.kind, event.name.clone()),
        };
        let persistent = !self.may_be_transient(operation, event) || self.assume_likely(question);
        if !persistent && event.is_outdated() {
            // It would have been retried long ago, so any remaining delay has another cause.
            self.add_possible_failure(operation, Question::Blocked(event.kind, event.name.clone()));
            return;
        }
        self.add_failure(operation, event.into(), persistent);
    }

    /// Records that a finalizer blocks the deletion of an object. Built-in finalizers, such as
    /// those for snapshots, are usually removed within a minute.
    fn add_finalizer_failure<T: Object>(&mut self, operation: Operation, object: &T) {
        let Meta { name, deleted, .. } = object.meta();
        let recent = deleted
            .as_ref()
            .and_then(|since| since.value.max_age())
            .is_some_and(|ago| ago < 60);
        let builtin = object
            .meta()
            .foreign_finalizers()
            .is_some_and(|finalizers| {
                finalizers
                    .split(", ")
                    .all(|name| name.contains("kubernetes.io/"))
            });
        let persistent =
            !(recent && builtin) || self.assume_likely(Question::Blocked(T::KIND, name.clone()));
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
