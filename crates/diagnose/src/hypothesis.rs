//! The clusters that a paste may have come from.
//!
//! The model needs a whole cluster, and a paste shows a part. Here the part around one object is made
//! whole: by what messages imply (a Multi-Attach error: there is an attachment elsewhere), and where nothing
//! tells, once with each answer to a [`Question`]. What the controllers make of that is the model's to say.
//! One thing is judged here that no model can know: whether a driver or a kubelet is broken ([`Failure`]), by
//! its errors and by how long it has taken.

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
use tsunagu_kubectl::message::{Fault, Message, What};
use tsunagu_kubectl::observed::{Event, Kind, Meta, Object, Situation};
use tsunagu_model::cluster::{Goal, Operation, Timings};

/// A question that comes after so many others is not tried both ways, and the answer stays open.
const MOST_QUESTIONS: usize = 6;
/// How many other pods of a workload or a claim are played, attachments of a volume, volumes for a claim.
const MOST_NEIGHBOURS: usize = 8;
/// How long the same error lasts until nobody calls it passing, in seconds.
pub(crate) const LASTING: u64 = 600;
/// How long a CSI driver may take to start and register on a new node, in seconds.
const REGISTERING: u64 = 120;
/// Seconds from the start of a wait until the first attempt is over: the default timeout of the CSI sidecars.
const FIRST_ATTEMPT: u64 = 15;
/// How long a slow driver may take for a call before anybody doubts it, in seconds: the kubelet's own patience.
pub(crate) const SLOW_CALL: u64 = 120;

/// One cluster that agrees with what was seen.
#[derive(Default)]
pub(crate) struct Hypothesis {
    /// Its objects, in the order of their ids in the model. A fact that was not seen is in line 0.
    pub(crate) cluster: Situation,
    pub(crate) failures: Vec<Failure>,
    pub(crate) timings: Timings,
    /// By how many seconds a timer may be further on than the model has it: no object shows timers.
    pub(crate) head_start: u64,
    /// What sets it apart from the others.
    pub(crate) assumed: Vec<(Question, bool)>,
    /// What had to be taken for granted, as there was more than can be played.
    pub(crate) untried: Option<Question>,
    /// What all signs point to, and whoever acts should make sure of.
    pub(crate) inferred: Option<Question>,
    /// The message from which the state of an object was taken.
    messages: Vec<(Kind, String, Message, Lines)>,
}

/// An operation that does not succeed, for a reason that is none of the controllers' rules.
#[derive(Clone)]
pub(crate) struct Failure {
    pub(crate) operation: Operation,
    pub(crate) sign: Sign,
    /// Whether it fails until somebody repairs it; else its next try succeeds.
    pub(crate) lasts: bool,
}

/// What tells of a failure.
#[derive(Clone)]
pub(crate) enum Sign {
    Message(Message, Lines),
    /// The state of the object, or for how long it has been in it.
    State,
    /// Nothing does, and nothing rules it out.
    Unseen,
}

impl From<&Event> for Sign {
    fn from(event: &Event) -> Sign {
        Sign::Message(event.message.clone(), event.lines)
    }
}

impl Hypothesis {
    /// All of them, the likeliest first, each with what the subject waits for in it.
    pub(crate) fn all(evidence: &Evidence<'_>, subject: Subject<'_>) -> Vec<(Hypothesis, Goal)> {
        let (mut all, mut open) = (Vec::new(), vec![Vec::new()]);
        while let Some(given) = open.pop() {
            let mut draft = Draft {
                evidence,
                seen: evidence.seen,
                namespace: &subject.meta().namespace,
                given: &given,
                missing_claim: None,
                so_far: Hypothesis::default(),
            };
            let goal = match subject {
                Subject::Pod(pod) => Goal::Pod(draft.waiting_pod(pod)),
                Subject::Claim(claim) => Goal::Claim(draft.waiting_claim(claim)),
                Subject::Volume(volume) => Goal::Volume(draft.waiting_volume(volume)),
            };
            draft.surroundings();
            // Each question that came up for the first time is answered the other way in a later draft.
            let answers: Vec<bool> = draft.so_far.assumed.iter().map(|(_, answer)| *answer).collect();
            open.extend((given.len()..answers.len()).map(|at| [&answers[..at], &[!answers[at]]].concat()));
            all.push((draft.so_far, goal));
        }
        all
    }

    pub(crate) fn answer_to(&self, question: &Question) -> Option<bool> {
        self.assumed.iter().find(|(one, _)| one == question).map(|(_, answer)| *answer)
    }

    pub(crate) fn message(&self, kind: Kind, name: &str) -> Option<(&Message, Lines)> {
        let (.., message, lines) =
            self.messages.iter().find(|(of, named, ..)| *of == kind && named == name)?;
        Some((message, *lines))
    }

    pub(crate) fn failure(&self, operation: Operation) -> Option<&Failure> {
        self.failures.iter().find(|failure| failure.operation == operation)
    }
}

/// A hypothesis that is being made.
struct Draft<'s> {
    evidence: &'s Evidence<'s>,
    seen: &'s Situation,
    namespace: &'s str,
    /// The answers to the first questions that come up.
    given: &'s [bool],
    /// A claim that a pod mounts and that is not to be made up.
    missing_claim: Option<String>,
    so_far: Hypothesis,
}

impl Draft<'_> {
    /// Yes, and in another hypothesis no.
    fn probably(&mut self, question: Question) -> bool {
        self.either(question, true)
    }

    /// No, and in another hypothesis yes.
    fn possibly(&mut self, question: Question) -> bool {
        self.either(question, false)
    }

    fn either(&mut self, question: Question, likelier: bool) -> bool {
        if let Some(answer) = self.so_far.answer_to(&question) {
            return answer;
        }
        let asked = self.so_far.assumed.len();
        let answer = self.given.get(asked).copied().unwrap_or(likelier);
        if asked < MOST_QUESTIONS {
            self.so_far.assumed.push((question, answer));
        } else {
            self.so_far.untried = Some(question);
        }
        answer
    }

    fn failure(&mut self, operation: Operation, sign: Sign, lasts: bool) {
        if self.so_far.failure(operation).is_none() {
            self.so_far.failures.push(Failure { operation, sign, lasts });
        }
    }

    fn fails(&mut self, operation: Operation, sign: Sign) {
        self.failure(operation, sign, true);
    }

    /// What was not seen to work may fail.
    fn may_fail(&mut self, operation: Operation, question: Question) {
        if self.possibly(question) {
            self.fails(operation, Sign::Unseen);
        }
    }

    /// Whether the error in an event may have cleared, or may clear on a retry.
    fn may_be_transient(&self, operation: Operation, event: &Event) -> bool {
        let occurrences = self.evidence.occurrences(event);
        let age = occurrences.iter().filter_map(|one| one.first.ago).max();
        let duration = age.map(|age| age.saturating_sub(event.last.ago.unwrap_or(0)));
        let brief = duration <= Some(LASTING);
        let count = occurrences.iter().filter_map(|one| one.count).max();
        let subject = Subject::named(self.seen, &event.namespace, &event.kind.object(&event.name));
        // Without a count, the age of the object shows whether there was time for a retry.
        let retried = count.map_or_else(
            || {
                subject.and_then(|subject| self.evidence.waited(subject)?.ago)
                    > age.map(|age| age.saturating_add(FIRST_ATTEMPT))
            },
            |count| count > 1,
        );
        let first_attempt = !retried && duration <= Some(1) && age.is_some_and(|age| age < SLOW_CALL);
        match event.message.fault {
            _ if event.outdated() => true,
            Fault::Silent | Fault::Passing | Fault::Busy | Fault::HeldElsewhere => brief,
            Fault::DriverMissing => {
                first_attempt || age < Some(REGISTERING) && self.node_may_be_new(operation)
            }
            _ if event.message.what == What::SandboxFailed => brief,
            Fault::AttachmentDeleted => brief && duration.is_some(),
            Fault::Other => first_attempt || event.message.cut_off(),
            // These name a state that no retry changes.
            _ => false,
        }
    }

    /// Whether the node of an attach or a mount may still be starting its DaemonSet pods.
    fn node_may_be_new(&self, operation: Operation) -> bool {
        let cluster = &self.so_far.cluster;
        let node = match operation {
            Operation::Attach(_, node) => Some(&cluster.nodes[node.index()]),
            Operation::Mount(pod) => {
                cluster.pods[pod.index()].on().and_then(|name| cluster.nodes.get("", name))
            }
            _ => return false,
        };
        node.is_none_or(|node| node.meta.made.ago < Some(REGISTERING))
    }

    /// Records the error in an event. One that may be transient is tried both ways.
    fn error(&mut self, operation: Operation, event: &Event) {
        let question = match operation {
            Operation::Attach(..) | Operation::Detach(_) => {
                Question::KeepsFailing(Kind::VolumeAttachment, String::new())
            }
            _ => Question::KeepsFailing(event.kind, event.name.clone()),
        };
        let lasts = !self.may_be_transient(operation, event) || self.probably(question);
        if !lasts && event.outdated() {
            // It would have been retried long ago, so any wait has another cause.
            return self.may_fail(operation, Question::HeldUp(event.kind, event.name.clone()));
        }
        self.failure(operation, event.into(), lasts);
    }

    /// Somebody's finalizer keeps an object. Those of Kubernetes, as for a snapshot, usually go within a minute.
    fn finalizer<T: Object>(&mut self, operation: Operation, object: &T) {
        let Meta { name, deleted, .. } = object.meta();
        let young = deleted.as_ref().and_then(|since| since.value.most()).is_some_and(|ago| ago < 60);
        let builtin = object
            .meta()
            .foreign_finalizers()
            .is_some_and(|all| all.split(", ").all(|one| one.contains("kubernetes.io/")));
        let lasts = !(young && builtin) || self.probably(Question::HeldUp(T::KIND, name.clone()));
        self.failure(operation, Sign::State, lasts);
    }

    fn cite(&mut self, kind: Kind, name: &str, message: &Message, lines: Lines) {
        self.so_far.messages.push((kind, name.into(), message.clone(), lines));
    }
}
