//! The [conditions](crate::truth) of the verdicts and hints of the `slow-vpn` figure.

use super::{Discovery, Message, explain};
use crate::quorum::MemberStatus;
use crate::quorum::slow_vpn::{ROUND_TRIPS, SlowVpn, Stage};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec::Vec;
use tsunagu_model::quorum::{MemberId, Numbered};
use tsunagu_model::time::Millis;

/// Evaluates the sentences of the verdict on a stage.
#[must_use]
pub fn check(vpn: SlowVpn, stage: Stage) -> Vec<Check> {
    let (_, summary, reason) = explain(vpn, stage);
    let sentences = [summary].into_iter().chain(reason);
    sentences.map(|it| it.check(&(vpn, stage))).collect()
}

impl Statement<(SlowVpn, Stage)> for Message {
    fn is_true(self, &(vpn, stage): &(SlowVpn, Stage)) -> bool {
        use MemberStatus::{Candidate, Down, Leader, Leaderless};
        use Message::*;
        let members = [0, 1].map(|it| vpn.status(MemberId::numbered(it), stage));
        let (latency, timeout) = (vpn.latency(), vpn.world().settings().timers.election);
        let is_elected = members == [Down, Leader] && latency == vpn.round_trip();
        let is_leaderless =
            matches!(members, [Down, Leaderless | Candidate]) && timeout == Millis::secs(1);
        match self {
            Opening | Local | LocalReason => members[0] == Leader && latency == Millis::ZERO,
            Silence | Election => is_leaderless,
            Retry | NoLeader | NoLeaderReason => is_leaderless && latency >= timeout,
            Elected | AmpleReason => is_elected,
            Thin | ThinReason => is_elected && 10 * latency.0 > timeout.0,
        }
    }
}

impl Suggestion<SlowVpn> for Discovery {
    fn is_true(self, before: &SlowVpn, after: &SlowVpn) -> bool {
        match self {
            Discovery::Local => {
                before.position < after.position && after.position == ROUND_TRIPS.len() - 1
            }
            Discovery::Election => !before.is_leader_down && after.latency() == after.round_trip(),
        }
    }
}
