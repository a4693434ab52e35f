//! The texts of the `partition` figure.

pub mod truth;

use super::{TemplateArgs, format_seconds};
use crate::Verdict;
use crate::quorum::partition::{Click, Commit, Failover, Outcome, Partition, Side, Stage};
use alloc::format;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::quorum::Rejection;
use tsunagu_model::time::Millis;

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "VPN が切れたら？", "What if the VPN goes down?";
        Takeaway:
            "VPN で増えるのは遅延で、票ではない。切れれば、過半数の側しか書き込めない。",
            "A VPN adds latency, not votes. When it fails, only the side with the majority can write.";
        WriteInA: "site-a から書く", "Write from site-a";
        WriteInB: "site-b から書く", "Write from site-b";
        ClientInA: "site-a から", "From site-a";
        ClientInB: "site-b から", "From site-b";
        MakeLeader: "リーダーにする", "Make it the leader";
        Steps: "経過", "Steps";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint for the click that shows it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        LocalCommit:
            "まずはリーダーと同じ拠点で試す。「site-a から書く」を押そう。",
            "Start in the leader's own site: “Write from site-a”.";
        RemoteCommit:
            "同じ「site-a から書く」に、今度はどれだけかかるだろう。",
            "How long will “Write from site-a” take now?";
        Failover:
            "ここで「vpn」を切ると、リーダーが少数派に取り残される。",
            "Cut the “vpn”, and the leader is stranded on the smaller side.";
        MinorityWrite:
            "取り残された側はどうだろう。「site-b から書く」で試そう。",
            "What about the isolated side? “Write from site-b”.";
    }
}

texts! {
    /// The hint for a click on the way to a [`Discovery`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        MoveLeader:
            "「m3」を押すと、リーダーが VPN の向こうに移る。",
            "A click on “m3” moves the leader across the VPN.";
        Cut: "「vpn」を切って、2 つの拠点を分断してみよう。", "Cut the “vpn” to split the sites.";
        Repair: "「vpn」が戻ったら、m3 はどうするだろう。", "What does m3 do when the “vpn” is back?";
    }
}

texts! {
    /// The sentences of the verdict.
    enum Message {
        Leads: "いまのリーダーは {leader} だ。", "{leader} is the leader.";
        NearbyVote:
            "コミットには {total} 票中 {needed} 票が要るが、2 票目は同じ拠点で得られる。",
            "A commit needs {needed} of {total} votes, and the second is in the same site.";
        RemoteVote:
            "コミットに要る 2 票目は、VPN の向こうにしかない。",
            "A commit needs {needed} of {total} votes, and the second must come over the VPN.";
        Committed:
            "コミットできた。VPN を待った時間は {count} ミリ秒だ。",
            "The write commits, and the VPN added {count} ms.";
        NoCrossing:
            "site-a だけで過半数がそろうので、m3 の応答は待たない。",
            "The two members in site-a are a majority, so nothing waits for m3.";
        ForwardingCrosses:
            "書き込みは必ずリーダーを通るので、VPN を 1 往復する。",
            "Every write goes through the leader, which takes one round trip.";
        ReplicationCrosses:
            "リーダーは 2 票目を得るために、VPN を 1 往復する。",
            "The leader needs one round trip to get a second vote.";
        BothCross:
            "リーダーに届けるのに 1 往復、2 票目を得るのにもう 1 往復かかる。",
            "It takes one round trip to reach the leader, and another to get a second vote.";
        WriteFails: "{member} からは書き込めない。", "The write through {member} fails.";
        CannotLead: "{member} はリーダーになれない。", "{member} cannot become the leader.";
        NoSecondCluster:
            "site-b は {total} 票中 1 票しかなくリーダーを選べないため、別クラスターにはならない。",
            "With 1 of {total} votes, site-b cannot elect a leader, so it never becomes a second cluster.";
        WriteHangs: "書き込みは終わらない。", "The write hangs.";
        NoTransfer: "いまはリーダーを移せない。", "Leadership cannot be transferred now.";
        NoCommitYet:
            "{member} には 2 票目が届かず、site-a はまだ後任を選んでいない。",
            "{member} gets no second vote, and site-a has not elected a leader yet.";
        NoSecondVote:
            "{member} はまだリーダーとして書き込みを受けるが、2 票目が届かない。",
            "{member} still acts as the leader and accepts it, but gets no second vote.";
        StillLeads: "リーダーは {leader} のままだ。", "{leader} is still the leader.";
        NoTimeout:
            "選挙タイムアウトの前に VPN が戻った。",
            "The VPN came back within the election timeout.";
        LeaderKept:
            "リーダーは {leader} のままで、site-a の書き込みは止まらない。",
            "{leader} stays the leader, and site-a keeps writing.";
        ClientCutOff:
            "リーダーは {leader} だが、site-b の書き込みはそこへ届かない。",
            "{leader} is the leader, but the writes from site-b cannot reach it.";
        NobodyCommits: "どちらの拠点もコミットできない。", "Neither site can commit.";
        NobodyNoticed:
            "{member} はまだリーダーのつもりだが、2 票目が届かない。site-a はハートビートを待っている。",
            "{member} still acts as the leader but gets no second vote. In site-a, the heartbeats have stopped.";
        Elected:
            "site-a が {leader} を選び、書き込みが再開した。",
            "site-a elects {leader}, and writes resume.";
        TwoLeaders:
            "リーダーを名乗るメンバーは 2 台になるが、コミットできるのは {leader} だけだ。",
            "Two members now claim to be the leader, but only {leader} can commit.";
        SteppedDown:
            "{member} が降格し、リーダーは {leader} だけになった。",
            "{member} steps down, which leaves {leader} as the only leader.";
        NoMajorityHeard:
            "選挙タイムアウトが過ぎても、過半数から応答がなかったからだ。",
            "It has not heard from a majority for a whole election timeout.";
        Rejoined: "m3 がフォロワーとして復帰した。", "m3 rejoins as a follower.";
        CaughtUp:
            "{leader} のログに追いつくだけで、選挙は起きない。",
            "It catches up with the log of {leader}, without another election.";
    }
}

texts! {
    /// The steps of a write and of a failover.
    enum StepText {
        Forward: "リーダーに届ける", "Reach the leader";
        Replicate: "2 票目を得る", "Get a second vote";
        Commit: "コミット", "Committed";
        Cut: "VPN が切れる", "The VPN fails";
        Elected: "{leader} が当選", "{leader} is elected";
        SteppedDown: "{member} が降格", "{member} steps down";
        Seconds: "{typical} 秒", "{typical} s";
        Range: "（{earliest}〜{latest} 秒）", "({earliest} to {latest} s)";
        RoundTrip: "往復 {time} ms", "{time} ms RTT";
    }
}

/// The text of one item in the figure's list of the steps of a write or a failover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The duration of a step of a write, or the typical time from the VPN cut to a stage of a
    /// failover.
    pub time: String,
    /// The range of the time, if it varies.
    pub range: Option<String>,
    /// What happens.
    pub description: String,
}

/// Describes the result of the last click.
#[must_use]
pub fn verdict(partition: &Partition, lang: Lang) -> Verdict {
    let world = &partition.world;
    let mut args = template_args(partition);
    match &partition.outcome {
        Outcome::Committed(commit) => args.count = commit.latency().0 as u32,
        Outcome::Rejected(_, Rejection::LeaderUnreachable { member, .. }) => {
            args.member = Some(*member);
        }
        _ => {}
    }
    match explain(partition) {
        Ok((tone, summary, reason)) => Verdict {
            tone,
            summary: args.fill(summary.text(lang), world, lang),
            reason: args.fill(reason.text(lang), world, lang),
        },
        Err(rejection) => super::rejected(world, rejection, lang),
    }
}

/// Chooses the summary and the reason of a [`verdict`], or returns a rejection that only a link can
/// lead to.
fn explain(partition: &Partition) -> Result<(Tone, Message, Message), &Rejection> {
    let second_vote = match Side::of(partition.leader()) {
        Side::Majority => Message::NearbyVote,
        Side::Minority => Message::RemoteVote,
    };
    let is_client_cut_off = partition.is_cut() && partition.client == Side::Minority;
    Ok(match &partition.outcome {
        Outcome::LeaderKept | Outcome::LeaderMoved | Outcome::Failover(Stage::Elected)
            if is_client_cut_off =>
        {
            (
                Tone::Danger,
                Message::ClientCutOff,
                Message::NoSecondCluster,
            )
        }
        Outcome::Initial | Outcome::LeaderMoved => (Tone::Plain, Message::Leads, second_vote),
        Outcome::Committed(commit) => (Tone::Success, Message::Committed, latency_reason(*commit)),
        Outcome::Rejected(click, Rejection::LeaderUnreachable { .. }) => {
            let summary = match click {
                Click::Write(_) => Message::WriteFails,
                _ => Message::CannotLead,
            };
            (Tone::Plain, summary, Message::NoSecondCluster)
        }
        Outcome::Rejected(_, rejection) => return Err(rejection),
        Outcome::Stalled(Click::MoveLeader(_)) => {
            (Tone::Plain, Message::NoTransfer, Message::NoCommitYet)
        }
        Outcome::Stalled(_) if partition.next_stage() == Some(Stage::Elected) => {
            (Tone::Plain, Message::WriteHangs, Message::NoCommitYet)
        }
        Outcome::Stalled(_) => (Tone::Plain, Message::WriteHangs, Message::NoSecondVote),
        Outcome::RepairedInTime => (Tone::Success, Message::StillLeads, Message::NoTimeout),
        Outcome::LeaderKept => (Tone::Success, Message::LeaderKept, Message::NoSecondCluster),
        Outcome::Failover(Stage::Cut) => {
            (Tone::Danger, Message::NobodyCommits, Message::NobodyNoticed)
        }
        Outcome::Failover(Stage::Elected) => (Tone::Success, Message::Elected, Message::TwoLeaders),
        Outcome::Failover(Stage::SteppedDown) => {
            (Tone::Plain, Message::SteppedDown, Message::NoMajorityHeard)
        }
        Outcome::Repaired => (Tone::Success, Message::Rejoined, Message::CaughtUp),
    })
}

/// Describes the two round trips of a write, and their sum. Without a commit, their times are open.
#[must_use]
pub fn commit_steps(commit: Option<Commit>, lang: Lang) -> [Step; 3] {
    let step = |sign, time: fn(Commit) -> Millis, text: StepText| Step {
        time: commit.map_or(format!("{sign}? ms"), |it| {
            format!("{sign}{} ms", time(it).0)
        }),
        range: None,
        description: text.text(lang).into(),
    };
    [
        step("", |it| it.forwarding, StepText::Forward),
        step("+ ", |it| it.replication, StepText::Replicate),
        step("= ", Commit::latency, StepText::Commit),
    ]
}

/// Describes a stage of a failover.
#[must_use]
pub fn failover_step(partition: &Partition, failover: Failover, stage: Stage, lang: Lang) -> Step {
    let timing = failover.time_of(stage);
    let args = TemplateArgs {
        timing,
        leader: Some(failover.successor),
        ..template_args(partition)
    };
    let render = |text: StepText| args.fill(text.text(lang), &partition.world, lang);
    let typical = format_seconds(timing.map_or(Millis::ZERO, |timing| timing.typical));
    Step {
        time: fill(StepText::Seconds.text(lang), &[("typical", &typical)]),
        range: timing.map(|_| render(StepText::Range)),
        description: render(match stage {
            Stage::Cut => StepText::Cut,
            Stage::Elected => StepText::Elected,
            Stage::SteppedDown => StepText::SteppedDown,
        }),
    }
}

/// Formats the round-trip time of a link.
#[must_use]
pub fn round_trip(time: Millis, lang: Lang) -> String {
    fill(
        StepText::RoundTrip.text(lang),
        &[("time", &time.0.to_string())],
    )
}

/// Returns the arguments that most messages share. `{member}` is the old leader.
fn template_args(partition: &Partition) -> TemplateArgs<'static> {
    let votes = partition.world.votes();
    TemplateArgs {
        leader: Some(partition.leader()),
        member: partition.failover.map(|failover| failover.old_leader),
        total: votes.total,
        needed: votes.needed,
        ..TemplateArgs::default()
    }
}

/// Explains which round trips of a write cross the VPN.
fn latency_reason(commit: Commit) -> Message {
    match (commit.forwarding, commit.replication) {
        (Millis::ZERO, Millis::ZERO) => Message::NoCrossing,
        (_, Millis::ZERO) => Message::ForwardingCrosses,
        (Millis::ZERO, _) => Message::ReplicationCrosses,
        _ => Message::BothCross,
    }
}
