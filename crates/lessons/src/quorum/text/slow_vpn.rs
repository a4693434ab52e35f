//! The texts of the `slow-vpn` figure.

pub mod truth;

use crate::Verdict;
use crate::quorum::slow_vpn::{SlowVpn, Stage};
use alloc::string::ToString;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::quorum::LinkMargin;

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "VPN が遅くなると？", "How slow can the VPN be?";
        Takeaway:
            "遅い回線は、その向こうの票が必要になったときに初めて問題になる。",
            "A slow link goes unnoticed until quorum depends on it.";
        RoundTrip: "VPN の往復時間", "Round trip of the VPN";
    }
}

texts! {
    /// The sentences of the verdict.
    enum Message {
        Opening: "m1 がリーダーで、書き込める。", "m1 is the leader, and writes commit.";
        Silence: "m1 が止まり、ハートビートが途絶える。", "m1 is down, and its heartbeats stop.";
        Election:
            "ハートビートが 1 秒来ないので、m2 が m3 に票を求める。",
            "After 1 s without a heartbeat, m2 asks m3 for its vote.";
        Retry:
            "票が戻る前に時間切れになり、m2 は選挙をやり直す。",
            "Time runs out before the vote returns, so m2 starts over.";
        Local:
            "m3 の応答は {time} ミリ秒遅れるが、コミットはそれを待たない。",
            "m3 answers {time} ms later, but no commit waits for it.";
        LocalReason: "m1 と m2 だけで過半数になるからだ。", "m1 and m2 are a majority.";
        Elected:
            "m2 が選ばれ、コミットのたびに {time} ミリ秒かかる。",
            "m2 is elected, and every commit takes {time} ms.";
        AmpleReason:
            "2 票目が、VPN の向こうにしかないからだ。",
            "The second vote must come over the VPN.";
        Thin:
            "m2 は選ばれたが、往復 {time} ミリ秒では、遅延の揺らぎで再選挙になりうる。",
            "m2 is elected, but at {time} ms per commit, jitter can force a new election.";
        ThinReason:
            "etcd が勧める往復時間は、選挙タイムアウト（1 秒）の 10% 以内だ。",
            "etcd advises round trips under 10% of the 1 s election timeout.";
        NoLeader:
            "票が毎回間に合わず、何もコミットされない。",
            "Every vote comes too late, so nothing commits.";
        NoLeaderReason:
            "票が戻る前に選挙タイムアウト（1 秒）が過ぎ、次の選挙が始まる。",
            "The 1 s election timeout passes before the vote returns, so the election starts over.";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint that leads to it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        Local:
            "「VPN の往復時間」を、右端まで動かしてみよう。",
            "Drag “Round trip of the VPN” to the end.";
        Election:
            "ここでリーダーの「host-1」を止めると、m3 の票が必要になる。",
            "Switch off the leader's “host-1”, so that m3's vote is needed.";
    }
}

/// Returns the verdict that describes a stage.
#[must_use]
pub fn verdict(vpn: SlowVpn, stage: Stage, lang: Lang) -> Verdict {
    let (tone, summary, reason) = explain(vpn, stage);
    let time = vpn.round_trip().0.to_string();
    let render = |message: Message| fill(message.text(lang), &[("time", &time)]);
    Verdict {
        tone,
        summary: render(summary),
        reason: reason.map(render).unwrap_or_default(),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
fn explain(vpn: SlowVpn, stage: Stage) -> (Tone, Message, Option<Message>) {
    match (stage, vpn.margin()) {
        (Stage::Silence, _) => (Tone::Plain, Message::Silence, None),
        (Stage::Election, _) => (Tone::Plain, Message::Election, None),
        (Stage::Retry, _) => (Tone::Plain, Message::Retry, None),
        _ if vpn == SlowVpn::default() => (Tone::Plain, Message::Opening, None),
        _ if !vpn.is_leader_down => (Tone::Success, Message::Local, Some(Message::LocalReason)),
        (_, LinkMargin::Ample) => (Tone::Success, Message::Elected, Some(Message::AmpleReason)),
        (_, LinkMargin::Thin) => (Tone::Danger, Message::Thin, Some(Message::ThinReason)),
        (_, LinkMargin::Exceeded) => (
            Tone::Danger,
            Message::NoLeader,
            Some(Message::NoLeaderReason),
        ),
    }
}
