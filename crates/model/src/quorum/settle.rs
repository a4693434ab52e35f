//! The consequences of a command: members going down or up, elections and log catch-up.

use super::decide::Draft;
use super::election::{self, WritePause};
use super::event::Event;
use super::placement::{MemberId, Members};
use super::reach::Reachability;
use super::tally::quorum;
use super::world::{World, common_prefix};
use alloc::vec::Vec;

impl Draft {
    /// Emits the events that follow from a command, such as members going down and elections.
    /// `before` is the state before the command was applied.
    pub(super) fn settle(&mut self, before: &World) {
        let previous = before.reachability();
        let reach = self.world.reachability();
        let went_down = previous.up.difference(reach.up);
        for id in went_down.iter() {
            self.emit(Event::MemberDown(id));
        }
        for id in reach.up.difference(previous.up).iter() {
            self.emit(Event::MemberUp(id));
        }

        match self.world.leader {
            Some(leader) if reach.has_quorum(leader) => {
                self.keep_leader(before, &previous, &reach, leader)
            }
            Some(leader) => self.lose_leader(&reach, leader),
            None => {
                let electable = self.world.electable(&reach);
                self.elect(&reach, electable, Some(WritePause::QuorumRestored));
            }
        }
    }

    /// Handles a leader that still has a quorum. Lagging members catch up, unless a member that
    /// rejoins disrupts the leader.
    fn keep_leader(
        &mut self,
        before: &World,
        previous: &Reachability,
        reach: &Reachability,
        leader: MemberId,
    ) {
        // Voters that were partitioned from the leader have kept starting elections. Without
        // `--pre-vote`, each attempt increments their term, so the first one that rejoins forces
        // the leader to step down.
        let voters = before.placement.voters();
        let followers = before
            .leader
            .map_or(Members::EMPTY, |old| previous.reachable_from(old));
        let partitioned = previous.up.intersection(voters).difference(followers);
        let rejoined = partitioned.intersection(reach.reachable_from(leader));
        if !self.world.settings.pre_vote
            && before.leader == Some(leader)
            && let Some(by) = rejoined.lowest()
        {
            self.emit(Event::LeaderDisrupted { by });
            let electable = self.world.electable(reach);
            self.elect(reach, electable, Some(WritePause::Disrupted));
            return;
        }

        for (member, dropped) in self.lagging_members(reach, leader) {
            self.emit(Event::CaughtUp { member, dropped });
        }
    }

    /// Handles a leader that is down or without a quorum, and holds an election.
    fn lose_leader(&mut self, reach: &Reachability, leader: MemberId) {
        if !reach.up.contains(leader) {
            self.emit(Event::LeaderDown(leader));
        } else {
            self.emit(Event::LeaderPartitioned(leader));
            if self.world.settings.continuous_writes {
                self.emit(Event::UncommittedAppended {
                    replicas: reach.reachable_from(leader),
                });
            }
        }
        let electable = self.world.electable(reach);
        let pause = election::classify_pause(reach, leader, electable);
        self.elect(reach, electable, pause);
    }

    /// Elects the electable member with the lowest ID, or reports why there is no leader.
    ///
    /// `pause` is the kind of write pause that the election causes. It is `None` only if no member
    /// is electable.
    fn elect(&mut self, reach: &Reachability, electable: Members, pause: Option<WritePause>) {
        let candidates = reach.possible_leaders();
        if let (Some(leader), Some(pause)) = (electable.lowest(), pause) {
            let lagging = self.lagging_members(reach, leader);
            self.emit(Event::Elected { leader, pause });
            for (member, dropped) in lagging {
                self.emit(Event::CaughtUp { member, dropped });
            }
        } else if !candidates.is_empty() {
            self.emit(Event::ElectionBlockedByLogs { candidates });
        } else {
            let voters = self.world.placement.voters();
            self.emit(Event::NoQuorum {
                up: reach.up.intersection(voters).len() as u8,
                quorum: quorum(voters.len()) as u8,
            });
        }
    }

    /// Returns the reachable members whose logs differ from the leader's, each with the number of
    /// entries that the member will discard.
    fn lagging_members(&self, reach: &Reachability, leader: MemberId) -> Vec<(MemberId, u32)> {
        let log = &self.world.logs[leader.index()];
        let mut lagging = Vec::new();
        for member in reach.reachable_from(leader).iter() {
            let member_log = &self.world.logs[member.index()];
            if member_log != log {
                let dropped = member_log.len() - common_prefix(member_log, log).len();
                lagging.push((member, dropped as u32));
            }
        }
        lagging
    }
}
