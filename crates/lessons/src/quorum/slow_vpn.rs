//! The `slow-vpn` figure: how slow the link between two sites can be before elections fail.

use super::MemberStatus;
use super::examples::PlacementSpec;
use crate::Verdict;
use crate::permalink::{self, LinkError};
use alloc::string::{String, ToString};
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
        ("host-2", DomainKind::Host),
    ],
    voters: &[&["site-a"], &["site-a", "host-2"], &["site-b"]],
    links: &[("site-a", "site-b", &["vpn"])],
};

/// The reader's choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlowVpn {
    /// An index into [`ROUND_TRIPS`].
    pub position: usize,
    /// Whether m2, which leads at first, has failed. Its successor needs a vote from across the VPN.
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
        let leader = Some(MemberId::numbered(1));
        let mut world = World::new(placement, Settings::default(), leader).expect("m2 can lead");
        if self.is_leader_down {
            // The host exists, so this is never rejected.
            let _ = world.apply(&Command::Fail(host));
        }
        world
    }

    /// Returns the network latency of a commit, which is also that of the deciding vote.
    #[must_use]
    pub fn latency(self) -> Millis {
        let world = self.world();
        let (leader, failed) = (world.leader(), world.failed());
        leader
            .and_then(|it| world.placement().commit_latency(it, failed))
            .unwrap_or_default()
    }

    /// Returns how well elections work.
    #[must_use]
    pub fn margin(self) -> LinkMargin {
        Settings::default().timers.margin(self.latency())
    }

    /// Returns the status of a member.
    #[must_use]
    pub fn status(self, id: MemberId) -> MemberStatus {
        match MemberStatus::of(&self.world(), id) {
            status if status == MemberStatus::Down || self.margin() != LinkMargin::Exceeded => {
                status
            }
            _ => MemberStatus::Leaderless,
        }
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or the position is out of range.
    pub fn parse_permalink(body: &str) -> Result<SlowVpn, LinkError> {
        let link: SlowVpn = permalink::read(body)?;
        (link.position < ROUND_TRIPS.len())
            .then_some(link)
            .ok_or(LinkError::InvalidState)
    }

    /// Returns whether writes commit, and why.
    #[must_use]
    pub fn verdict(self, lang: Lang) -> Verdict {
        let (tone, summary, reason) = match self.margin() {
            _ if self == SlowVpn::default() => (Tone::Plain, Text::Opening, Text::OpeningReason),
            _ if !self.is_leader_down => (Tone::Success, Text::Local, Text::LocalReason),
            LinkMargin::Ample => (Tone::Success, Text::Elected, Text::AmpleReason),
            LinkMargin::Thin => (Tone::Danger, Text::Elected, Text::ThinReason),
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
            "A slow link goes unnoticed until its vote is needed.";
        RoundTrip: "VPN の往復時間", "Round trip of the VPN";
        FailLeader: "m2 を止める", "Stop m2";

        Opening: "m2 がリーダーで、書き込める。", "m2 is the leader, and writes commit.";
        OpeningReason: "m3 は VPN の向こうにいる。", "m3 is on the other side of the VPN.";
        Local: "コミットは VPN を待たない。", "Commits do not wait for the VPN.";
        LocalReason:
            "m1 と m2 で過半数になる。{time} ミリ秒遅れる m3 の応答は要らない。",
            "m1 and m2 are a majority. They do not need m3, which takes {time} ms to answer.";
        Elected:
            "m1 が選ばれた。コミットのたびに {time} ミリ秒かかる。",
            "m1 is elected. Every commit takes {time} ms.";
        AmpleReason: "2 票目は VPN の向こうにしかない。", "The only second vote is across the VPN.";
        ThinReason:
            "etcd の推奨は選挙タイムアウト（1 秒）の 1/10 以内。揺らぐと再選挙になる。",
            "etcd advises at most a tenth of the 1 s election timeout. Jitter can now force an election.";
        NoLeader: "選挙が成立せず、何もコミットされない。", "Elections fail, and nothing commits.";
        NoLeaderReason:
            "票が戻る前に選挙タイムアウト（1 秒）が過ぎ、次の選挙が始まる。",
            "The 1 s election timeout passes before the vote returns, so the election starts over.";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        Local: "往復に 1 秒以上かかると、書き込みは遅くなる？", "Do writes slow down at a round trip of 1 s or more?";
        Election: "往復に 1 秒以上かかっても、リーダーを選べる？", "Can a leader be elected at a round trip of 1 s or more?";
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
