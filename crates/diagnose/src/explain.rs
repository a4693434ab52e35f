//! A [`Diagnosis`] in words. Each link of the model's chain adds what it rests on, and says anew what the
//! object waits for: the last link has the last word.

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

/// The answer about an object that waits.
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
            // That storage is not the problem is nothing to guess at.
            if let Some(feared) = feared
                .map(|one| tell(one, &one.chain, Ends::Never))
                .filter(|one| one.cause != Cause::NotStorage)
            {
                if answer.cause == Cause::Unknown {
                    let Text { ja, en } = feared.sentence;
                    answer = answer.because(say!("考えられること: {ja}", "It may be this: {en}"), &[], &[]);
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
                            "ほかの Pod との早い者勝ちです。先に取れれば終わり、取れなければ終わりません。",
                            "It is in a race with another pod: it ends if it comes first, and else does not."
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
            // The end is sure, but what helps may not be.
            let headline = |one: &Outcome| match one.chain.iter().any(|link| one.unseen(link)) {
                true => answer.sentence.clone(),
                false => tell(one, &one.chain, ends).sentence,
            };
            let mut questions = diagnosis.deciding(headline);
            if !questions.is_empty() {
                let Text { ja, en } = &answer.sentence;
                answer.sentence = say!("おそらく: {ja}", "Most likely: {en}");
            }
            questions.extend(&first.hypothesis.inferred);
            if let Some(Text { ja, en }) = questions.first().map(|question| question.whether()) {
                answer = answer.because(
                    say!(
                        "手を打つ前に、{ja}を確かめてください。ここには出ていません。",
                        "Before you act, check {en}: this does not show it."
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

/// What follows from each answer to a question.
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
        (Ends::Never, _) => say!("このままでは終わりません", "it does not end by itself"),
        _ if diagnosis
            .given(question, answer)
            .next()
            .is_some_and(|likeliest| likeliest.ends == Ends::Never) =>
        {
            say!("おそらく、このままでは終わりません", "it probably does not end by itself")
        }
        (Ends::Itself, Some([_, 0])) => say!("何も待っていません", "nothing waits"),
        (ends, Some([from, to])) => {
            let [ja, en] = [Lang::Ja, Lang::En].map(|lang| span(from, to, lang));
            let ja = ja.trim_start();
            match (ends, question) {
                (_, Question::PodFinishes(_) | Question::NodeJoins) => {
                    say!("そのあと {ja}終わります", "it ends {en} after that")
                }
                (Ends::Itself, _) => say!("{ja}終わります", "it ends {en}"),
                _ => say!("ほかに問題がないかぎり {ja}終わります", "it ends {en}, unless more is wrong"),
            }
        }
        (_, None) => say!("まだ分かりません", "it is still open"),
    });
    let whether = question.whether();
    Text {
        ja: format!("{}で決まります。そうなら、{}。そうでなければ、{}。", whether.ja, yes.ja, no.ja),
        en: format!("The rest depends on {}. If so, {}; if not, {}.", whether.en, yes.en, no.en),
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

/// What can be said of an object without any cause.
fn unexplained(evidence: &Evidence<'_>, subject: Subject<'_>, ends: Ends) -> Answer {
    let name = name(subject);
    let (sentence, status) = match subject {
        Subject::Pod(pod) => {
            let sentence = match evidence.life(pod) {
                Life::Unplaced => say!("{name} にはまだノードがありません。", "{name} has no node yet."),
                Life::Ending => say!("{name} は終了中です。", "{name} was deleted and is still there."),
                Life::Running => say!(
                    "{name} のノードが応答しなくなりました。",
                    "The node of {name} has stopped answering."
                ),
                _ if ends == Ends::Itself => say!("{name} は起動しているところです。", "{name} is starting."),
                _ => say!("{name} はまだ起動していません。", "{name} has not started yet."),
            };
            (sentence, displayed(&pod.status))
        }
        Subject::Claim(claim) => {
            let sentence = match evidence.claim_life(claim) {
                ClaimLife::Ending => {
                    say!("{name} の削除は終わっていません。", "The deletion of {name} has not finished.")
                }
                ClaimLife::Growing(_) => {
                    say!("PVC {name} は大きくなっているところです。", "The claim {name} is growing.")
                }
                _ => {
                    say!("PVC {name} にはまだボリュームがありません。", "The claim {name} has no volume yet.")
                }
            };
            (sentence, displayed(&claim.status))
        }
        Subject::Volume(volume) => (
            say!("{name} の削除は終わっていません。", "The deletion of {name} has not finished."),
            displayed(&volume.status),
        ),
    };
    let cause = if ends == Ends::Itself { Cause::SlowButNormal } else { Cause::Unknown };
    let answer = Answer::new(subject.kind().object(name), ends, cause, sentence);
    match status {
        Some(Fact { value: status, line }) => {
            answer.because(say!("状態は {status} です。", "Its status is {status}."), &[], &[(line, line)])
        }
        None => answer.because(
            say!("今の状態は、ここにはありません。", "How it stands now is not shown."),
            &[],
            &[(subject.meta().line, subject.meta().line)],
        ),
    }
}

/// An answer that is being written.
struct Teller<'a> {
    evidence: &'a Evidence<'a>,
    outcome: &'a Outcome,
    /// The object that waits.
    kind: Kind,
    name: &'a str,
    /// ` -n shop`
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
        // The chain is that of a pod which is yet to be made.
        if chain.first().is_some_and(|link| {
            link.about.pod.is_some() && outcome.objects(&link.about).pod.name() == placeholder::NEXT_POD
        }) {
            let name = teller.name;
            teller.answer.sentence = say!(
                "{name} は作り直されますが、そのあとが続きません。",
                "{name} will be replaced, and the new pod will wait."
            )
            .and(&teller.answer.sentence);
        }
        teller.answer
    }

    /// Explains a pod that a ResourceQuota keeps from being created. Returns `false` for any other link.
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

    /// What was last said of the object, where no link rests on it.
    fn last_message(&mut self) {
        let Some((message, at)) = self.outcome.hypothesis.message(self.kind, self.name) else { return };
        let words = &message.text;
        match message.what {
            What::Other => {}
            What::Scheduled => self.because(
                say!(
                    "置かれたばかりで、ここまでに失敗はありません。",
                    "It got its node only just now, and nothing has failed so far."
                ),
                &[],
                &[at],
            ),
            What::Unschedulable => self.scheduler_says(self.name),
            What::MountTimeout => self.because(
                say!(
                    "kubelet はボリュームを待ちきれず、やり直しています。",
                    "The kubelet gave up waiting for its volumes and begins again."
                ),
                &[],
                &[at],
            ),
            _ => self.because(say!("最後のイベント: {words}", "Its last event says: {words}"), &[], &[at]),
        }
    }

    fn waits(&mut self, cause: Cause, sentence: Text) {
        (self.answer.cause, self.answer.sentence) = (cause, sentence);
    }

    /// The same with a sentence about a claim, for which a pod may wait.
    fn claim_waits(&mut self, short: &str, cause: Cause, sentence: Text) {
        let (name, Text { ja, en }) = (self.name, &sentence);
        let sentence = if self.kind == Kind::Pod {
            say!("{name} は PVC {short} を待っています。{ja}", "{name} waits for its claim {short}. {en}")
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

    /// Better words for a wait that does not end by itself.
    fn unless(&mut self, outlook: Text) {
        if self.answer.ends == Ends::Never {
            self.answer.outlook = outlook;
        }
    }

    /// A command that shows more of a cause that is sure.
    fn see_also(&mut self, command: String, shows: Text) {
        self.answer.ask = Vec::from_iter(crate::answer::Ask::new(&command, shows));
    }

    /// The lines of the message from which the state of an object was taken.
    fn message_lines(&self, kind: Kind, name: &str) -> Lines {
        self.outcome.hypothesis.message(kind, name).map_or((0, 0), |(_, lines)| lines)
    }
}
