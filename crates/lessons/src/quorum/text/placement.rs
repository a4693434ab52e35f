//! The texts of the `placement` figure.

pub mod truth;

use super::TemplateArgs;
use crate::Verdict;
use crate::quorum::Phase;
use crate::quorum::placement::{Finding, FourthMember, Layout};
use alloc::string::String;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::quorum::Domains;

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どこに置けばよい？", "Where should members run?";
        Takeaway:
            "どの拠点の障害にも耐えるには、3 つの拠点に 1 票ずつ置く。",
            "Three sites, one vote each, survive any site outage.";
        Fourth: "4 台目", "Member 4";
        Absent: "なし", "none";
        Learner: "ラーナー", "learner";
        Voter: "投票メンバー", "voting member";
        SinglePoint: "SPOF", "SPOF";
        Survived: "止まっても書き込める", "writes survive its loss";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint for the click that shows it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        SeparateHosts:
            "まずは host-2 の「+」で、m2 を別のホストに分けよう。",
            "Give m2 a host of its own, with “+” on host-2.";
        Learner:
            "第 3 の拠点に「ラーナー」を足せば、決着がつくだろうか。",
            "Will a “learner” in a third site break the tie?";
        Voter: "「投票メンバー」なら、票は確かに増える。", "A “voting member” does add a vote.";
        ThreeSites:
            "host-5 の「+」で、m2 を第 3 の拠点に移してみよう。",
            "Move m2 to the third site, with “+” on host-5.";
    }
}

texts! {
    /// The hint for a click on the way to a [`Discovery`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        Select: "動かすメンバーとして、「m2」を選ぶ。", "Select “m2” as the member to move.";
        Reset:
            "実は 3 台のままで解ける。「リセット」して考えてみよう。",
            "Three members are enough. “Reset”, and see how.";
    }
}

texts! {
    /// The sentences of the verdict.
    enum Message {
        NoSinglePoint: "どの 1 か所が止まっても書き込める。", "No single failure stops writes.";
        VotesLeft:
            "{domain} を失うと残りは {total} 票中 {count} 票で、{needed} 票に届かない。",
            "Losing {domain} leaves {count} of {total} votes, and {needed} are needed.";
        EnoughVotesLeft:
            "どの拠点を失っても、{total} 票中 {count} 票が残る。",
            "Losing any site leaves {count} of {total} votes.";
        SharedHost:
            "{domain} のホストが 1 台止まるだけで、書き込めなくなる。",
            "One host in {domain} holds enough votes to stop writes.";
        MajoritySite:
            "2 拠点では、どう分けても票の半数以上が片方に集まる。",
            "With two sites, one always has at least half the votes.";
        Learner:
            "ラーナーの m4 には票がないので、{domain} は単一障害点のままだ。",
            "The learner, m4, has no vote, so losing {domain} still stops writes.";
        FourVoters:
            "m4 で 1 票増えたが、必要な票も増えた。",
            "m4 adds a vote, but it also raises the quorum.";
    }
}

texts! {
    /// The sentences of the verdict on one failure.
    enum Trial {
        Survived: "{domain} が止まっても、書き込める。", "Without {domain}, writes continue.";
        Fatal: "{domain} が止まると、書き込めない。", "Without {domain}, writes stop.";
        Votes: "{total} 票中 {count} 票が残っている。", "{count} of {total} votes are left.";
    }
}

texts! {
    /// A label with placeholders.
    enum Phrase {
        Move: "{member} を {host} に移す", "Move {member} to {host}";
    }
}

/// Returns why there is a single point of failure, if any, and the votes that remain after the
/// worst site failure.
#[must_use]
pub fn verdict(layout: Layout, lang: Lang) -> Verdict {
    let world = layout.world();
    let (site, votes) = layout.worst_site_failure();
    let render = |message: Message| {
        let args = TemplateArgs {
            domains: Domains::singleton(site),
            count: votes.connected.len() as u32,
            total: votes.total,
            needed: votes.needed,
            ..TemplateArgs::default()
        };
        args.fill(message.text(lang), &world, lang)
    };

    let (tone, [summary, reason]) = explain(layout);
    Verdict {
        tone,
        summary: render(summary),
        reason: render(reason),
    }
}

/// Returns the verdict on the failure of one of the [trials](Layout::trials).
#[must_use]
pub fn trial_verdict(trial: &Phase, lang: Lang) -> Verdict {
    let ((tone, summary), votes) = (explain_trial(trial), trial.votes());
    let args = TemplateArgs {
        domains: trial.world.failed(),
        count: votes.connected.len() as u32,
        total: votes.total,
        ..TemplateArgs::default()
    };
    Verdict {
        tone,
        summary: args.fill(summary.text(lang), &trial.world, lang),
        reason: args.fill(Trial::Votes.text(lang), &trial.world, lang),
    }
}

/// Chooses the summary of a [`trial_verdict`].
fn explain_trial(trial: &Phase) -> (Tone, Trial) {
    match trial.committer() {
        Some(_) => (Tone::Success, Trial::Survived),
        None => (Tone::Danger, Trial::Fatal),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
fn explain(layout: Layout) -> (Tone, [Message; 2]) {
    let summary = match layout.finding() {
        Finding::SharedHost(_) => Message::SharedHost,
        Finding::MajoritySite(_) => Message::MajoritySite,
        Finding::Learner => Message::Learner,
        Finding::FourVoters => Message::FourVoters,
        Finding::NoSinglePoint => {
            return (
                Tone::Success,
                [Message::NoSinglePoint, Message::EnoughVotesLeft],
            );
        }
    };
    (Tone::Danger, [summary, Message::VotesLeft])
}

/// Returns the label for the fourth member's role.
#[must_use]
pub fn fourth(fourth: FourthMember, lang: Lang) -> &'static str {
    let label = match fourth {
        FourthMember::Absent => Label::Absent,
        FourthMember::Learner => Label::Learner,
        FourthMember::Voter => Label::Voter,
    };
    label.text(lang)
}

/// Returns the accessible name of the button that moves a member to a host.
#[must_use]
pub fn move_label(member: &str, host: &str, lang: Lang) -> String {
    fill(
        Phrase::Move.text(lang),
        &[("member", member), ("host", host)],
    )
}
