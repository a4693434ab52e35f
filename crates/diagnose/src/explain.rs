//! Turns a [`Diagnosis`] into text. Each blocker in the model's chain adds its evidence and
//! overwrites the headline, so the last blocker determines it.

mod attachment;
mod claim;
mod failure;
mod question;
mod scheduling;

use crate::answer::{Answer, Because, Cause};
use crate::evidence::{ClaimLife, Evidence, Life, Subject};
use crate::hypothesis::{LASTING, Question};
use crate::remedy;
use crate::simulation::{Diagnosis, Ends, Outcome, agreed};
use crate::text::{Text, say, span};
use question::ask;
use std::fmt::Display;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Fact, Kind, TextFact, When, lines};
use tsunagu_kubectl::print::age;
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{Link, Rule};
use tsunagu_model::time::Millis;
use tsunagu_words::{Lang, cluster as words};

/// Builds the diagnostic for a blocked object.
pub(crate) fn answer(evidence: &Evidence<'_>, subject: Subject<'_>) -> Answer {
    let diagnosis = Diagnosis::of(evidence, subject);
    let held_up = Question::HeldUp(subject.kind(), name(subject).into());
    let tell =
        |outcome: &Outcome, chain: &[Link], ends| Teller::tell(evidence, subject, outcome, chain, ends);
    let (mut answer, questions) = match (diagnosis.outcomes.first(), agreed(&diagnosis.outcomes)) {
        (None, _) => (unexplained(evidence, subject, Ends::Unknown), vec![&held_up]),
        (Some(first), (Ends::Unknown, _)) => {
            let mut answer = tell(first, diagnosis.certain(), Ends::Unknown);
            let feared = diagnosis
                .outcomes
                .iter()
                .find(|one| one.ends == Ends::Never && !one.chain.iter().any(|link| one.unseen(link)));
            // Never guess that storage is not the problem.
            if let Some(feared) = feared
                .map(|one| tell(one, &one.chain, Ends::Never))
                .filter(|one| one.cause != Cause::NotStorage)
            {
                if answer.cause == Cause::Unknown {
                    let Text { ja, en } = feared.sentence;
                    answer = answer.because(say!("考えられる原因: {ja}", "Possible cause: {en}"), &[], &[]);
                }
                answer.cause = feared.cause;
            }
            let waited = evidence.waited(subject);
            if answer.cause == Cause::SlowButNormal && waited.and_then(|since| since.ago) > Some(LASTING) {
                answer.cause = Cause::Unknown;
            }
            let mut questions = diagnosis.deciding(|one| one.ends);
            match questions.first() {
                Some(question) => answer.outlook = hangs_on(&diagnosis, question, waited),
                None => {
                    if first.ends == Ends::Unknown {
                        answer.outlook = say!(
                            "ほかの Pod と競合しています。先に確保できれば解消しますが、できなければ対処しない限り復旧しません。",
                            "It is racing with another pod. It recovers only if it wins the race."
                        );
                    }
                    questions.push(first.hypothesis.untried.as_ref().unwrap_or(&held_up));
                }
            }
            (answer, questions)
        }
        (Some(first), (ends, within)) => {
            let mut answer = tell(first, &first.chain, ends);
            if let Some([from, to]) = within.filter(|_| answer.outlook == Answer::plain_outlook(ends)) {
                answer = answer.within(from, to);
            }
            answer.ways = remedy::fixes(&evidence.index, first);
            // The resolution is certain, but the right fix may not be.
            let headline = |one: &Outcome| match one.chain.iter().any(|link| one.unseen(link)) {
                true => answer.sentence.clone(),
                false => tell(one, &one.chain, ends).sentence,
            };
            let mut questions = diagnosis.deciding(headline);
            if !questions.is_empty() {
                let Text { ja, en } = &answer.sentence;
                answer.sentence = say!("最も可能性が高い原因: {ja}", "Most likely: {en}");
            }
            questions.extend(&first.hypothesis.inferred);
            if let Some(Text { ja, en }) = questions.first().map(|question| question.whether()) {
                answer = answer.because(
                    say!(
                        "対処する前に、{ja}を確認してください。入力からは分かりません。",
                        "Before applying a fix, check {en}. The input does not show this."
                    ),
                    &[],
                    &[],
                );
            }
            (answer, questions)
        }
    };
    if let Some(likeliest) = diagnosis.outcomes.first() {
        remedy::qualify_recovery(&evidence.index, likeliest, &mut answer);
        remedy::note_released_volume(&evidence.index, likeliest, &mut answer);
        remedy::announce_data_loss(&evidence.index, likeliest, &mut answer);
    }
    if let Some(ask) = ask(&questions, &subject.meta().namespace) {
        answer.ask = vec![ask];
    }
    answer
}

/// Describes the outlook for each answer to a question.
fn hangs_on(diagnosis: &Diagnosis, question: &Question, waited: Option<When>) -> Text {
    if let (Question::HeldUp(..), (_, Some([_, to]))) = (question, agreed(&diagnosis.outcomes)) {
        let [ja, en] = [Lang::Ja, Lang::En].map(|lang| span(0, to, lang));
        return match waited.and_then(|waited| waited.ago) {
            Some(waited) if waited > to => {
                let age = age(Millis::secs(waited));
                say!(
                    "すでに {age} 待っています。入力からは理由が分かりません。",
                    "It has already been waiting for {age}. The input does not show why."
                )
            }
            Some(_) if waited.and_then(When::most).is_some() => say!(
                "通常は{ja}完了します。問題があるかどうかは、入力からは分かりません。",
                "This usually completes {en}. The input does not show whether anything is wrong."
            ),
            _ => say!(
                "待っている時間も理由も、入力からは分かりません。",
                "The input does not show how long it has been waiting, or why."
            ),
        };
    }
    let [yes, no] = [true, false].map(|answer| match agreed(diagnosis.given(question, answer)) {
        (Ends::Never, _) => say!("対処しない限り復旧しません", "it will not recover without action"),
        _ if diagnosis
            .given(question, answer)
            .next()
            .is_some_and(|likeliest| likeliest.ends == Ends::Never) =>
        {
            say!("おそらく対処しない限り復旧しません", "it will probably not recover without action")
        }
        (Ends::Itself, Some([_, 0])) => say!("問題はありません", "nothing is blocked"),
        (ends, Some([from, to])) => {
            let [ja, en] = [Lang::Ja, Lang::En].map(|lang| span(from, to, lang));
            let ja = ja.trim_start();
            match (ends, question) {
                (_, Question::PodFinishes(_) | Question::NodeJoins) => {
                    say!("その後 {ja}解消します", "it resolves {en} after that")
                }
                (Ends::Itself, _) => say!("{ja}解消します", "it resolves {en}"),
                _ => say!("ほかに問題がない限り {ja}解消します", "it resolves {en}, unless something else is wrong"),
            }
        }
        (_, None) => say!("まだ判断できません", "the outcome is still unknown"),
    });
    let whether = question.whether();
    Text {
        ja: format!("結果は、{}によって変わります。該当する場合は、{}。該当しない場合は、{}。", whether.ja, yes.ja, no.ja),
        en: format!("The outcome depends on {}. If so, {}; if not, {}.", whether.en, yes.en, no.en),
    }
}

fn name(subject: Subject<'_>) -> &str {
    match subject {
        Subject::Pod(pod) => pod.name(),
        Subject::Claim(claim) => claim.name(),
        Subject::Volume(volume) => &volume.meta.name,
    }
}

/// A field of any type as text, with its line.
fn displayed(field: &Option<Fact<impl Display>>) -> TextFact {
    field.as_ref().map(|field| Fact::new(field.value.to_string(), field.line))
}

/// Builds a diagnostic that only states the status of an object, without a cause.
fn unexplained(evidence: &Evidence<'_>, subject: Subject<'_>, ends: Ends) -> Answer {
    let name = name(subject);
    let (sentence, status) = match subject {
        Subject::Pod(pod) => {
            let sentence = match evidence.life(pod) {
                Life::Unplaced => say!("{name} はまだスケジュールされていません。", "{name} has not been scheduled yet."),
                Life::Ending => say!("{name} は Terminating のままです。", "{name} is still Terminating."),
                Life::Running => say!(
                    "{name} のノードに到達できません。",
                    "The node running {name} is unreachable."
                ),
                _ if ends == Ends::Itself => say!("{name} は起動中です。", "{name} is starting."),
                _ => say!("{name} はまだ起動していません。", "{name} has not started yet."),
            };
            (sentence, displayed(&pod.status))
        }
        Subject::Claim(claim) => {
            let sentence = match evidence.claim_life(claim) {
                ClaimLife::Ending => {
                    say!("{name} は Terminating のままです。", "{name} is still Terminating.")
                }
                ClaimLife::Growing(_) => {
                    say!("PVC {name} は拡張中です。", "PVC {name} is being expanded.")
                }
                _ => {
                    say!("PVC {name} はまだ PV にバインドされていません。", "PVC {name} is not bound to a PV yet.")
                }
            };
            (sentence, displayed(&claim.status))
        }
        Subject::Volume(volume) => (
            say!("{name} は Terminating のままです。", "{name} is still Terminating."),
            displayed(&volume.status),
        ),
    };
    let cause = if ends == Ends::Itself { Cause::SlowButNormal } else { Cause::Unknown };
    let answer = Answer::new(subject.kind().object(name), ends, cause, sentence);
    match status {
        Some(Fact { value: status, line }) => {
            answer.because(say!("ステータスは {status} です。", "Its status is {status}."), &[], &[(line, line)])
        }
        None => answer.because(
            say!("現在のステータスは入力に含まれていません。", "The input does not show its current status."),
            &[],
            &[(subject.meta().line, subject.meta().line)],
        ),
    }
}

/// Builds a diagnostic from a chain of blockers.
struct Teller<'a> {
    evidence: &'a Evidence<'a>,
    outcome: &'a Outcome,
    /// The kind of the blocked object.
    kind: Kind,
    name: &'a str,
    /// The namespace flag for commands, such as ` -n shop`.
    space: String,
    answer: Answer,
}

impl Teller<'_> {
    fn tell(
        evidence: &Evidence<'_>,
        subject: Subject<'_>,
        outcome: &Outcome,
        chain: &[Link],
        ends: Ends,
    ) -> Answer {
        let mut answer = unexplained(evidence, subject, ends);
        let state = std::mem::take(&mut answer.because);
        let space = crate::shell::in_namespace(&subject.meta().namespace);
        let mut teller =
            Teller { evidence, outcome, kind: subject.kind(), name: name(subject), space, answer };
        for link in chain.iter().take_while(|link| !outcome.unseen(link)) {
            let objects = outcome.objects(&link.about);
            let told = [
                Teller::failure,
                Teller::dead_node,
                Teller::attachment,
                Teller::scheduling,
                Teller::claim,
                Teller::quota,
            ];
            if !told.into_iter().any(|tell| tell(&mut teller, link, &objects)) {
                let [ja, en] = [Lang::Ja, Lang::En].map(|lang| words::rule(link.rule, lang).into());
                teller.because(Text { ja, en }, &[], &[objects.pod.lines(), lines(&objects.claim.status)]);
            }
        }
        if teller.answer.because.is_empty() {
            teller.last_message();
        }
        if teller.answer.because.is_empty() {
            teller.answer.because = state;
        }
        // The chain belongs to a replacement pod that has not been created yet.
        if chain.first().is_some_and(|link| {
            link.about.pod.is_some() && outcome.objects(&link.about).pod.name() == placeholder::NEXT_POD
        }) {
            let name = teller.name;
            teller.answer.sentence = say!(
                "{name} は再作成されますが、新しい Pod は起動できません。",
                "{name} will be replaced, but the new pod will be blocked."
            )
            .and(&teller.answer.sentence);
        }
        teller.answer
    }

    /// Explains a pod that a ResourceQuota prevents from being created. Returns `false` for any
    /// other blocker.
    fn quota(&mut self, link: &Link, _: &crate::simulation::Objects) -> bool {
        let (Rule::QuotaExceeded, Some(quota)) = (link.rule, &link.about.name) else { return false };
        let (name, line) =
            (self.name, self.evidence.seen.quotas.get("", quota.as_str()).map_or(0, |one| one.meta.line));
        self.waits(
            Cause::NotStorage,
            say!("{name} の代わりの Pod を作成できません。", "The replacement for {name} cannot be created."),
        );
        let reason = say!(
            "ResourceQuota {quota} が、新しい Pod かその PVC を拒否します。",
            "ResourceQuota {quota} rejects the new pod or its PVCs."
        );
        self.because(reason, &[(Kind::ResourceQuota, quota.as_str())], &[(line, line)]);
        true
    }

    /// Adds the object's latest message as a reason. Used when no blocker provided one.
    fn last_message(&mut self) {
        let Some((message, at)) = self.outcome.hypothesis.message(self.kind, self.name) else { return };
        let words = &message.text;
        match message.what {
            What::Other => {}
            What::Scheduled => self.because(
                say!(
                    "スケジュールされたばかりで、今のところエラーはありません。",
                    "It was only just scheduled, and nothing has failed so far."
                ),
                &[],
                &[at],
            ),
            What::Unschedulable => self.scheduler_says(self.name),
            What::MountTimeout => self.because(
                say!(
                    "kubelet はボリュームのアタッチまたはマウントの待機がタイムアウトし、再試行しています。",
                    "The kubelet timed out waiting for its volumes to attach or mount, and is retrying."
                ),
                &[],
                &[at],
            ),
            _ => self.because(say!("最新のイベント: {words}", "Latest event: {words}"), &[], &[at]),
        }
    }

    fn waits(&mut self, cause: Cause, sentence: Text) {
        (self.answer.cause, self.answer.sentence) = (cause, sentence);
    }

    /// Like `set_cause`, for a sentence about a PVC. If the subject is a pod, first says that it is
    /// waiting for the PVC.
    fn claim_waits(&mut self, short: &str, cause: Cause, sentence: Text) {
        let (name, Text { ja, en }) = (self.name, &sentence);
        let sentence = if self.kind == Kind::Pod {
            say!("{name} は PVC {short} を待っています。{ja}", "{name} is waiting for PVC {short}. {en}")
        } else {
            sentence
        };
        self.waits(cause, sentence);
    }

    fn because(&mut self, sentence: Text, objects: &[(Kind, &str)], lines: &[Lines]) {
        if self.answer.because.iter().all(|told| told.sentence != sentence) {
            let named = objects.iter().filter(|(_, name)| !placeholder::as_seen(name).is_empty());
            let objects = named.map(|(kind, name)| kind.object(name)).collect();
            let mut lines = lines.to_vec();
            lines.sort_unstable();
            lines.dedup();
            self.answer.because.push(Because { sentence, objects, lines });
        }
    }

    /// Replaces the default outlook if the problem will not recover without action.
    fn unless(&mut self, outlook: Text) {
        if self.answer.ends == Ends::Never {
            self.answer.outlook = outlook;
        }
    }

    /// Sets a command that shows more detail about a known cause.
    fn see_also(&mut self, command: String, shows: Text) {
        self.answer.ask = Vec::from_iter(crate::answer::Ask::new(&command, shows));
    }

    /// Returns the lines of the message from which the state of an object was derived.
    fn message_lines(&self, kind: Kind, name: &str) -> Lines {
        self.outcome.hypothesis.message(kind, name).map_or((0, 0), |(_, lines)| lines)
    }
}
