//! The `slow-vpn` figure: how slow the link between two sites can be before elections fail.
//!
//! The members m1 and m2 are in one site, and m3 is across the VPN. When the leader m1 fails, m2
//! needs the vote of m3 to succeed it.

use super::MemberStatus;
use super::examples::PlacementSpec;
use crate::Verdict;
use crate::permalink::{self, LinkError};
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, DomainKind, LinkMargin, MemberId, Numbered, Settings, World};
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "slow-vpn";

/// The round-trip times on the slider.
pub const ROUND_TRIPS: [Millis; 7] = [
    Millis(20),
    Millis(50),
    Millis(100),
    Millis(300),
    Millis(800),
    Millis(1000),
    Millis(2000),
];

const PLACEMENT: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("vpn", DomainKind::Link),
        ("host-1", DomainKind::Host),
    ],
    voters: &[&["site-a", "host-1"], &["site-a"], &["site-b"]],
    links: &[("site-a", "site-b", &["vpn"])],
};

/// A stage of the playback, from the failure of the leader to the result of the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The leader has stopped, and no follower has timed out yet.
    Silence,
    /// m2 asks for a vote.
    Election,
    /// m2 has timed out again before the answer came.
    Retry,
    /// The final state: there is a leader or, if the VPN is too slow, elections keep failing.
    Result,
}

/// A message between two members, which is answered at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    /// When it is sent, counted from the start of the playback like the times in
    /// [`SlowVpn::stages`].
    pub at: Millis,
    /// The sender.
    pub from: MemberId,
    /// The receiver.
    pub to: MemberId,
    /// Whether it is a heartbeat. Otherwise, it asks for a vote.
    pub is_heartbeat: bool,
}

/// The reader's choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlowVpn {
    /// The position of the slider for the VPN's round-trip time, as an index into [`ROUND_TRIPS`].
    pub position: usize,
    /// Whether m1, which leads at first, has failed. Its successor needs a vote from across the VPN.
    pub is_leader_down: bool,
}

impl SlowVpn {
    /// Returns the round-trip time of the VPN.
    #[must_use]
    pub const fn round_trip(self) -> Millis {
        ROUND_TRIPS[self.position]
    }

    /// Returns the cluster, assuming that any election succeeds. See [`SlowVpn::margin`].
    #[must_use]
    pub fn world(self) -> World {
        let placement = PLACEMENT.build_with(self.round_trip());
        let host = placement.domains_of_kind(DomainKind::Host);
        let leader = Some(MemberId::numbered(0));
        let mut world = World::new(placement, Settings::default(), leader).expect("m1 can lead");
        if self.is_leader_down {
            // The host exists, so this is never rejected.
            let _ = world.apply(&Command::Fail(host));
        }
        world
    }

    /// Returns the network latency of a commit. The vote that decides an election takes equally
    /// long.
    #[must_use]
    pub fn latency(self) -> Millis {
        let world = self.world();
        let (leader, failed) = (world.leader(), world.failed());
        leader
            .and_then(|it| world.placement().commit_latency(it, failed))
            .unwrap_or_default()
    }

    /// Returns the margin that the default election timeout leaves over [`SlowVpn::latency`].
    #[must_use]
    pub fn margin(self) -> LinkMargin {
        Settings::default().timers.margin(self.latency())
    }

    /// Returns each stage with its time since the start of the playback. The times assume that a
    /// follower waits for exactly the election timeout, whereas a real one picks a random time of
    /// up to twice as long. An election takes two round trips: the pre-vote and the vote.
    #[must_use]
    pub fn stages(self) -> Vec<(Millis, Stage)> {
        if !self.is_leader_down {
            return vec![(Millis::ZERO, Stage::Result)];
        }
        let timeout = Settings::default().timers.election;
        let mut stages = vec![(Millis::ZERO, Stage::Silence), (timeout, Stage::Election)];
        if self.margin() == LinkMargin::Exceeded {
            stages.extend([
                (Millis(2 * timeout.0), Stage::Retry),
                (Millis(3 * timeout.0), Stage::Result),
            ]);
        } else {
            stages.push((timeout + Millis(2 * self.latency().0), Stage::Result));
        }
        stages
    }

    /// Returns the heartbeats and vote requests that are sent before `end`.
    #[must_use]
    pub fn messages(self, end: Millis) -> Vec<Message> {
        let (world, timers, stages) = (self.world(), Settings::default().timers, self.stages());
        let mut messages = Vec::new();
        let mut repeat = |start: Millis, until: Millis, interval: Millis, is_heartbeat| {
            let from = world.leader().expect("two members are up");
            for at in (start.0..until.0).step_by(interval.0 as usize).map(Millis) {
                let receivers = world.voters_up().iter().filter(|&to| to != from);
                messages.extend(receivers.map(|to| Message {
                    at,
                    from,
                    to,
                    is_heartbeat,
                }));
            }
        };
        if self.margin() == LinkMargin::Exceeded {
            repeat(timers.election, end, timers.election, false);
        } else {
            let (elected, _) = stages[stages.len() - 1];
            repeat(timers.election, elected, self.round_trip(), false);
            repeat(elected, end, timers.heartbeat, true);
        }
        messages
    }

    /// Returns the status of a member.
    #[must_use]
    pub fn status(self, id: MemberId, stage: Stage) -> MemberStatus {
        let has_leader = stage == Stage::Result && self.margin() != LinkMargin::Exceeded;
        match MemberStatus::of(&self.world(), id) {
            status if has_leader || status == MemberStatus::Down => status,
            _ => MemberStatus::Leaderless,
        }
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or the position is out of range.
    pub fn parse_permalink(body: &str) -> Result<SlowVpn, LinkError> {
        let link: SlowVpn = permalink::read(body)?;
        (link.position < ROUND_TRIPS.len())
            .then_some(link)
            .ok_or(LinkError::InvalidState)
    }

    /// Returns the verdict that describes a stage.
    #[must_use]
    pub fn verdict(self, stage: Stage, lang: Lang) -> Verdict {
        let text = match stage {
            Stage::Silence => Text::Silence,
            Stage::Election => Text::Election,
            Stage::Retry => Text::Retry,
            Stage::Result if self == SlowVpn::default() => Text::Opening,
            Stage::Result => return self.result(lang),
        };
        Verdict::new(Tone::Plain, text.text(lang))
    }

    fn result(self, lang: Lang) -> Verdict {
        let (tone, summary, reason) = match self.margin() {
            _ if !self.is_leader_down => (Tone::Success, Text::Local, Text::LocalReason),
            LinkMargin::Ample => (Tone::Success, Text::Elected, Text::AmpleReason),
            LinkMargin::Thin => (Tone::Danger, Text::Thin, Text::ThinReason),
            LinkMargin::Exceeded => (Tone::Danger, Text::NoLeader, Text::NoLeaderReason),
        };
        let render = |text: Text| {
            fill(
                text.text(lang),
                &[("time", &self.round_trip().0.to_string())],
            )
        };
        Verdict {
            tone,
            summary: render(summary),
            reason: render(reason),
        }
    }
}

texts! {
    /// The labels and verdicts of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Text {
        Title: "VPN が遅くなると？", "How slow can the VPN be?";
        Takeaway:
            "遅い回線は、その向こうの票が必要になったときに初めて問題になる。",
            "A slow link goes unnoticed until quorum depends on it.";
        RoundTrip: "VPN の往復時間", "Round trip of the VPN";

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
            "m3 answers each heartbeat {time} ms later, but no commit waits for it.";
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
            "etcd は、選挙タイムアウト（1 秒）の 10 分の 1 以内を勧めている。",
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
            "ここでリーダーの「m1」が止まると、向こうの 1 票が必要になる。",
            "If the leader, “m1”, stops now, m3's vote is needed.";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use LinkMargin::{Ample, Exceeded, Thin};

    #[test]
    fn elections_fail_from_one_election_timeout_and_only_if_they_need_the_vpn() {
        let margins = |is_leader_down| {
            [0, 1, 2, 3, 4, 5, 6].map(|position| {
                SlowVpn {
                    position,
                    is_leader_down,
                }
                .margin()
            })
        };
        assert_eq!(margins(false), [Ample; 7]);
        assert_eq!(
            margins(true),
            [Ample, Ample, Ample, Thin, Thin, Exceeded, Exceeded]
        );
    }
}
