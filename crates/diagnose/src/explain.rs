//! Turns a [`Diagnosis`] into text. Each blocker in the model's chain adds its evidence and
//! overwrites the headline, so the last blocker determines it.

mod attachment;
mod claim;
mod failure;
mod question;
mod scheduling;

use crate::diagnostic::{Cause, Diagnostic, Reason};
use crate::evidence::{ClaimState, Evidence, PodLifecycle, Subject};
use crate::fix;
use crate::hypothesis::{PERSISTENT_ERROR_SECS, Question};
use crate::simulation::{Diagnosis, Outcome, Resolution, consensus};
use crate::text::{Text, format_object, format_time_range, localized};
use question::next_step;
use std::fmt::Display;
use tsunagu_i18n::{Lang, cluster as messages};
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{Fact, Kind, TextFact, When, lines};
use tsunagu_kubectl::print::age;
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{Blocker, Rule};
use tsunagu_model::time::Millis;

/// Builds the diagnostic for a blocked object.
pub(crate) fn diagnostic(evidence: &Evidence<'_>, subject: Subject<'_>) -> Diagnostic {
    let diagnosis = Diagnosis::new(evidence, subject);
    let blocked = Question::Blocked(subject.kind(), name(subject).into());
    let build = |outcome: &Outcome, chain: &[Blocker], resolution| {
        DiagnosticBuilder::build(evidence, subject, outcome, chain, resolution)
    };
    let (mut diagnostic, questions) = match (
        diagnosis.outcomes.first(),
        consensus(&diagnosis.outcomes),
    ) {
        (None, _) => (
            unexplained(evidence, subject, Resolution::Unknown),
            vec![&blocked],
        ),
        (Some(first), (Resolution::Unknown, _)) => {
            let mut diagnostic = build(first, diagnosis.common_prefix(), Resolution::Unknown);
            let worst_case = diagnosis.outcomes.iter().find(|candidate| {
                candidate.resolution == Resolution::Never
                    && !candidate
                        .chain
                        .iter()
                        .any(|blocker| candidate.is_unobserved(blocker))
            });
            // Never guess that storage is not the problem.
            if let Some(worst_case) = worst_case
                .map(|candidate| build(candidate, &candidate.chain, Resolution::Never))
                .filter(|candidate| candidate.cause != Cause::NotStorage)
            {
                if diagnostic.cause == Cause::Unknown {
                    let Text { ja, en } = worst_case.sentence;
                    diagnostic = diagnostic.because(
                        localized!("考えられる原因: {ja}", "Possible cause: {en}"),
                        &[],
                        &[],
                    );
                }
                diagnostic.cause = worst_case.cause;
            }
            let waited = evidence.blocked_since(subject);
            if diagnostic.cause == Cause::SlowButNormal
                && waited.and_then(|since| since.min_age_secs) > Some(PERSISTENT_ERROR_SECS)
            {
                diagnostic.cause = Cause::Unknown;
            }
            let mut questions = diagnosis.deciding_questions(|candidate| candidate.resolution);
            match questions.first() {
                Some(question) => {
                    diagnostic.outlook = conditional_outlook(&diagnosis, question, waited)
                }
                None => {
                    if first.resolution == Resolution::Unknown {
                        diagnostic.outlook = localized!(
                            "ほかの Pod と競合しています。先に確保できれば解消しますが、できなければ対処しない限り復旧しません。",
                            "It is competing with another pod for the same resource, and will recover only if it gets that resource first."
                        );
                    }
                    questions.push(first.hypothesis.unexplored.as_ref().unwrap_or(&blocked));
                }
            }
            (diagnostic, questions)
        }
        (Some(first), (resolution, within)) => {
            let mut diagnostic = build(first, &first.chain, resolution);
            if let Some([from, to]) =
                within.filter(|_| diagnostic.outlook == Diagnostic::default_outlook(resolution))
            {
                diagnostic = diagnostic.within(from, to);
            }
            diagnostic.fixes = fix::fixes(&evidence.index, first);
            // The resolution is certain, but the right fix may not be.
            let headline = |candidate: &Outcome| match candidate
                .chain
                .iter()
                .any(|blocker| candidate.is_unobserved(blocker))
            {
                true => diagnostic.sentence.clone(),
                false => build(candidate, &candidate.chain, resolution).sentence,
            };
            let mut questions = diagnosis.deciding_questions(headline);
            if !questions.is_empty() {
                let Text { ja, en } = &diagnostic.sentence;
                diagnostic.sentence =
                    localized!("最も可能性が高い原因: {ja}", "Most likely cause: {en}");
            }
            questions.extend(&first.hypothesis.inferred);
            if let Some(Text { ja, en }) = questions.first().map(|question| question.whether()) {
                diagnostic = diagnostic.because(
                    localized!(
                        "{ja}は、入力からは分かりません。対処する前に確認してください。",
                        "The input does not show {en}. Check this before you apply a fix."
                    ),
                    &[],
                    &[],
                );
            }
            (diagnostic, questions)
        }
    };
    if let Some(most_likely) = diagnosis.outcomes.first() {
        fix::qualify_recovery(&evidence.index, most_likely, &mut diagnostic);
        fix::note_released_volume(&evidence.index, most_likely, &mut diagnostic);
        fix::announce_data_loss(&evidence.index, most_likely, &mut diagnostic);
    }
    if let Some(step) = next_step(&questions, &subject.meta().namespace) {
        diagnostic.next_steps = vec![step];
    }
    diagnostic
}

/// Describes the outlook for each answer to a question.
fn conditional_outlook(diagnosis: &Diagnosis, question: &Question, waited: Option<When>) -> Text {
    if let (Question::Blocked(..), (_, Some([_, to]))) = (question, consensus(&diagnosis.outcomes))
    {
        let [ja, en] = [Lang::Ja, Lang::En].map(|lang| format_time_range(0, to, lang));
        return match waited.and_then(|waited| waited.min_age_secs) {
            Some(waited) if waited > to => {
                let age = age(Millis::secs(waited));
                localized!(
                    "すでに {age} 待っています。入力からは理由が分かりません。",
                    "It has already been waiting for {age}. The input does not show why."
                )
            }
            Some(_) if waited.and_then(When::max_age).is_some() => localized!(
                "通常は{ja}完了します。問題があるかどうかは、入力からは分かりません。",
                "This usually completes {en}. The input does not show whether anything is wrong."
            ),
            _ => localized!(
                "待っている時間も理由も、入力からは分かりません。",
                "The input does not show how long it has been waiting, or why."
            ),
        };
    }
    let [yes, no] =
        [true, false].map(
            |assumption| match consensus(diagnosis.assuming(question, assumption)) {
                (Resolution::Never, _) => localized!(
                    "対処しない限り復旧しません",
                    "it will not recover without action"
                ),
                _ if diagnosis
                    .assuming(question, assumption)
                    .next()
                    .is_some_and(|most_likely| most_likely.resolution == Resolution::Never) =>
                {
                    localized!(
                        "おそらく対処しない限り復旧しません",
                        "it will probably not recover without action"
                    )
                }
                (Resolution::Automatic, Some([_, 0])) => {
                    localized!("ブロックされているものはありません", "nothing is blocked")
                }
                (resolution, Some([from, to])) => {
                    let [ja, en] =
                        [Lang::Ja, Lang::En].map(|lang| format_time_range(from, to, lang));
                    let ja = ja.trim_start();
                    match (resolution, question) {
                        (_, Question::PodFinishes(_) | Question::NodeJoins) => {
                            localized!("その後 {ja}解消します", "it will resolve {en} after that")
                        }
                        (Resolution::Automatic, _) => {
                            localized!("{ja}解消します", "it will resolve {en}")
                        }
                        _ => localized!(
                            "ほかに問題がない限り {ja}解消します",
                            "it will resolve {en}, unless something else is wrong"
                        ),
                    }
                }
                (_, None) => localized!("まだ判断できません", "the outcome is still unknown"),
            },
        );
    let whether = question.whether();
    Text {
        ja: format!(
            "結果は、{}によって変わります。該当する場合は、{}。該当しない場合は、{}。",
            whether.ja, yes.ja, no.ja
        ),
        en: format!(
            "The outcome depends on {}. If so, {}; if not, {}.",
            whether.en, yes.en, no.en
        ),
    }
}

fn name(subject: Subject<'_>) -> &str {
    match subject {
        Subject::Pod(pod) => pod.name(),
        Subject::Claim(claim) => claim.name(),
        Subject::Volume(volume) => &volume.meta.name,
    }
}

/// Formats a field of any type as text, keeping its line number.
fn displayed(field: &Option<Fact<impl Display>>) -> TextFact {
    field
        .as_ref()
        .map(|field| Fact::new(field.value.to_string(), field.line))
}

/// Builds a diagnostic that only states the status of an object, without a cause.
fn unexplained(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    resolution: Resolution,
) -> Diagnostic {
    let name = name(subject);
    let object = format_object(subject.kind(), name);
    let (sentence, status) = match subject {
        Subject::Pod(pod) => {
            let sentence = match evidence.lifecycle(pod) {
                PodLifecycle::Unscheduled => localized!(
                    "{name} はまだスケジュールされていません。",
                    "{object} has not been scheduled yet."
                ),
                PodLifecycle::Terminating => localized!(
                    "{name} は Terminating のままです。",
                    "{object} is still Terminating."
                ),
                PodLifecycle::Running => localized!(
                    "{name} のノードに到達できません。",
                    "The node running {object} is unreachable."
                ),
                _ if resolution == Resolution::Automatic => {
                    localized!("{name} は起動中です。", "{object} is starting.")
                }
                _ => localized!(
                    "{name} はまだ起動していません。",
                    "{object} has not started yet."
                ),
            };
            (sentence, displayed(&pod.status))
        }
        Subject::Claim(claim) => {
            let sentence = match evidence.claim_state(claim) {
                ClaimState::Terminating => {
                    localized!(
                        "{name} は Terminating のままです。",
                        "{object} is still Terminating."
                    )
                }
                ClaimState::Expanding(_) => {
                    localized!("PVC {name} は拡張中です。", "PVC {name} is being expanded.")
                }
                _ => {
                    localized!(
                        "PVC {name} はまだ PV にバインドされていません。",
                        "PVC {name} is not bound to a PV yet."
                    )
                }
            };
            (sentence, displayed(&claim.status))
        }
        Subject::Volume(volume) => (
            localized!(
                "{name} は Terminating のままです。",
                "{object} is still Terminating."
            ),
            displayed(&volume.status),
        ),
    };
    let cause = if resolution == Resolution::Automatic {
        Cause::SlowButNormal
    } else {
        Cause::Unknown
    };
    let diagnostic = Diagnostic::new(subject.kind().object(name), resolution, cause, sentence);
    match status {
        Some(Fact {
            value: status,
            line,
        }) => diagnostic.because(
            localized!("ステータスは {status} です。", "Its status is {status}."),
            &[],
            &[(line, line)],
        ),
        None => diagnostic.because(
            localized!(
                "現在のステータスは入力に含まれていません。",
                "The input does not show its current status."
            ),
            &[],
            &[(subject.meta().line, subject.meta().line)],
        ),
    }
}

/// Builds a diagnostic from a chain of blockers.
struct DiagnosticBuilder<'a> {
    evidence: &'a Evidence<'a>,
    outcome: &'a Outcome,
    /// The kind of the blocked object.
    kind: Kind,
    name: &'a str,
    /// The namespace flag for commands, such as ` -n shop`.
    namespace_flag: String,
    diagnostic: Diagnostic,
}

impl DiagnosticBuilder<'_> {
    fn build(
        evidence: &Evidence<'_>,
        subject: Subject<'_>,
        outcome: &Outcome,
        chain: &[Blocker],
        resolution: Resolution,
    ) -> Diagnostic {
        let mut diagnostic = unexplained(evidence, subject, resolution);
        let state = std::mem::take(&mut diagnostic.because);
        let namespace_flag = crate::shell::in_namespace(&subject.meta().namespace);
        let mut builder = DiagnosticBuilder {
            evidence,
            outcome,
            kind: subject.kind(),
            name: name(subject),
            namespace_flag,
            diagnostic,
        };
        for blocker in chain
            .iter()
            .take_while(|blocker| !outcome.is_unobserved(blocker))
        {
            let objects = outcome.objects(&blocker.refs);
            let explainers = [
                DiagnosticBuilder::failure,
                DiagnosticBuilder::unavailable_node,
                DiagnosticBuilder::attachment,
                DiagnosticBuilder::scheduling,
                DiagnosticBuilder::claim,
                DiagnosticBuilder::quota,
            ];
            if !explainers
                .into_iter()
                .any(|explain| explain(&mut builder, blocker, &objects))
            {
                let [ja, en] =
                    [Lang::Ja, Lang::En].map(|lang| messages::rule(blocker.rule, lang).into());
                builder.add_reason(
                    Text { ja, en },
                    &[],
                    &[objects.pod.lines(), lines(&objects.claim.status)],
                );
            }
        }
        if builder.diagnostic.because.is_empty() {
            builder.last_message();
        }
        if builder.diagnostic.because.is_empty() {
            builder.diagnostic.because = state;
        }
        // The chain belongs to a replacement pod that has not been created yet.
        if chain.first().is_some_and(|blocker| {
            blocker.refs.pod.is_some()
                && outcome.objects(&blocker.refs).pod.name() == placeholder::NEXT_POD
        }) {
            let name = builder.name;
            let subject = builder.subject();
            builder.diagnostic.sentence = localized!(
                "{name} は再作成されますが、新しい Pod は起動できません。",
                "{subject} will be replaced, but the new pod will be blocked."
            )
            .and(&builder.diagnostic.sentence);
        }
        builder.diagnostic
    }

    /// Explains a pod that a ResourceQuota prevents from being created. Returns `false` for any
    /// other blocker.
    fn quota(&mut self, blocker: &Blocker, _: &crate::simulation::Objects) -> bool {
        let (Rule::QuotaExceeded, Some(quota)) = (blocker.rule, &blocker.refs.name) else {
            return false;
        };
        let name = self.name;
        let subject = self.subject();
        let quotas = &self.evidence.observed.quotas;
        let line = quotas
            .get("", quota.as_str())
            .map_or(0, |quota| quota.meta.line);

        self.set_cause(
            Cause::NotStorage,
            localized!(
                "{name} の代わりの Pod を作成できません。",
                "The replacement for {subject} cannot be created."
            ),
        );
        let reason = localized!(
            "ResourceQuota {quota} が、新しい Pod かその PVC を拒否します。",
            "ResourceQuota {quota} rejects the new pod or its PVCs."
        );
        self.add_reason(
            reason,
            &[(Kind::ResourceQuota, quota.as_str())],
            &[(line, line)],
        );
        true
    }

    /// Adds the object's latest message as a reason. Used when no blocker provided one.
    fn last_message(&mut self) {
        let Some((message, source_lines)) = self.outcome.hypothesis.message(self.kind, self.name)
        else {
            return;
        };
        let text = &message.text;
        match message.kind {
            MessageKind::Other => {}
            MessageKind::Scheduled => self.add_reason(
                localized!(
                    "スケジュールされたばかりで、今のところエラーはありません。",
                    "It was scheduled recently, and no errors have been reported."
                ),
                &[],
                &[source_lines],
            ),
            MessageKind::Unschedulable => self.add_scheduler_reasons(self.name),
            MessageKind::MountTimeout => self.add_reason(
                localized!(
                    "kubelet はボリュームのアタッチまたはマウントの待機がタイムアウトし、再試行しています。",
                    "The kubelet timed out waiting for its volumes to attach or mount, and is retrying."
                ),
                &[],
                &[source_lines],
            ),
            _ => self.add_reason(
                localized!("最新のイベント: {text}", "Latest event: {text}"),
                &[],
                &[source_lines],
            ),
        }
    }

    /// Returns the kind and name of the blocked object, such as `PVC data`.
    fn subject(&self) -> String {
        format_object(self.kind, self.name)
    }

    /// Sets the root cause and the headline.
    fn set_cause(&mut self, cause: Cause, sentence: Text) {
        (self.diagnostic.cause, self.diagnostic.sentence) = (cause, sentence);
    }

    /// Like `set_cause`, for a sentence about a PVC. If the subject is a pod, first says that it is
    /// waiting for storage.
    fn set_claim_cause(&mut self, cause: Cause, sentence: Text) {
        let (name, Text { ja, en }) = (self.name, &sentence);
        let sentence = if self.kind == Kind::Pod {
            localized!(
                "{name} はストレージを待っています。{ja}",
                "Pod {name} is waiting for storage. {en}"
            )
        } else {
            sentence
        };
        self.set_cause(cause, sentence);
    }

    fn add_reason(&mut self, sentence: Text, objects: &[(Kind, &str)], lines: &[Lines]) {
        if self
            .diagnostic
            .because
            .iter()
            .all(|existing| existing.sentence != sentence)
        {
            let named = objects
                .iter()
                .filter(|(_, name)| !placeholder::observed_name(name).is_empty());
            let objects = named.map(|(kind, name)| kind.object(name)).collect();
            let mut lines = lines.to_vec();
            lines.sort_unstable();
            lines.dedup();
            self.diagnostic.because.push(Reason {
                sentence,
                objects,
                lines,
            });
        }
    }

    /// Replaces the default outlook if the problem will not recover without action.
    fn set_stuck_outlook(&mut self, outlook: Text) {
        if self.diagnostic.resolution == Resolution::Never {
            self.diagnostic.outlook = outlook;
        }
    }

    /// Sets a command that shows more detail about a known cause.
    fn set_next_step(&mut self, command: String, shows: Text) {
        self.diagnostic.next_steps =
            Vec::from_iter(crate::diagnostic::NextStep::new(&command, shows));
    }

    /// Returns the lines of the message from which the state of an object was derived.
    fn message_lines(&self, kind: Kind, name: &str) -> Lines {
        self.outcome
            .hypothesis
            .message(kind, name)
            .map_or((0, 0), |(_, lines)| lines)
    }
}
