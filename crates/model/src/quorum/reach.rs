//! Determines which members are up, which can reach each other, and which can become leader.

use super::placement::{Domains, MemberId, Members, Placement, ProcessState};
use super::tally::quorum;
use super::world::World;

/// Which members are up at one instant, and which of them have a direct two-way connection. As in
/// Raft, members do not relay messages for each other.
///
/// Not modeled: one-way link failures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reachability {
    /// The members that are up.
    pub up: Members,
    voters: Members,
    /// For each member, the members that it can reach.
    reachable: [Members; Members::CAPACITY],
}

impl Placement {
    /// Returns the members that are up: they have been started, and their dependencies are
    /// satisfied.
    #[must_use]
    pub fn up(&self, failed: Domains) -> Members {
        let is_up = |id: &MemberId| {
            let member = &self.members[id.index()];
            let running = member.process == ProcessState::Started;
            running && member.dependencies.is_satisfied(failed)
        };
        Members::first_n(self.members.len())
            .iter()
            .filter(is_up)
            .collect()
    }

    /// Returns which members can reach each other while these domains are down.
    #[must_use]
    pub fn reachability(&self, failed: Domains) -> Reachability {
        let up = self.up(failed);
        let mut reachable = [Members::EMPTY; Members::CAPACITY];
        for id in up.iter() {
            reachable[id.index()] = up;
        }
        for member_link in &self.member_links {
            let link = &self.links[usize::from(member_link.link)];
            if link.dependencies.is_satisfied(failed) {
                continue;
            }
            let (a, b) = (member_link.a, member_link.b);
            for (from, to) in [(a, b), (b, a)] {
                let peers = &mut reachable[from.index()];
                *peers = peers.difference(Members::singleton(to));
            }
        }
        Reachability {
            up,
            voters: self.voters(),
            reachable,
        }
    }

    /// Returns the members that can become leader while these domains are down: the running voting
    /// members with direct two-way links to a quorum, counting themselves.
    ///
    /// If all Raft logs are equal, one of these is elected. The conformance tests compare this
    /// with results recorded from etcd's Raft library.
    #[must_use]
    pub fn possible_leaders(&self, failed: Domains) -> Members {
        self.reachability(failed).possible_leaders()
    }
}

/// The current vote count. A running member counts toward a quorum only if it is connected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteCount {
    /// The number of voting members, running or not.
    pub total: usize,
    /// The quorum size.
    pub needed: usize,
    /// The voting members that can reach the leader. Without a leader, the largest set of voting
    /// members that a single voting member can reach, including itself.
    pub connected: Members,
    /// The voting members that are running but not in `connected`.
    pub isolated: Members,
}

impl World {
    /// Returns the voting members that are up, whether or not they can reach each other.
    #[must_use]
    pub fn voters_up(&self) -> Members {
        self.reachability()
            .up
            .intersection(self.placement().voters())
    }

    /// Returns the current vote count.
    #[must_use]
    pub fn votes(&self) -> VoteCount {
        let reach = self.reachability();
        let voters = self.placement().voters();
        let up = reach.up.intersection(voters);
        let reachable_voters = |id| reach.reachable_from(id).intersection(voters);
        let largest_group = || {
            up.iter()
                .map(reachable_voters)
                .max_by_key(|group| group.len())
        };
        let connected = self
            .leader()
            .map(reachable_voters)
            .or_else(largest_group)
            .unwrap_or_default();
        VoteCount {
            total: voters.len(),
            needed: quorum(voters.len()),
            connected,
            isolated: up.difference(connected),
        }
    }
}

impl Reachability {
    /// Returns the members that a member can reach, including itself. The set is empty if it is
    /// down.
    #[must_use]
    pub fn reachable_from(&self, id: MemberId) -> Members {
        self.reachable[id.index()]
    }

    /// Returns `true` if the member is a voting member that can reach a quorum.
    #[must_use]
    pub fn has_quorum(&self, id: MemberId) -> bool {
        self.voters.contains(id)
            && self.reachable_from(id).intersection(self.voters).len() >= quorum(self.voters.len())
    }

    /// See [`Placement::possible_leaders`].
    #[must_use]
    pub fn possible_leaders(&self) -> Members {
        self.voters
            .intersection(self.up)
            .iter()
            .filter(|&id| self.has_quorum(id))
            .collect()
    }

    /// Returns the possible leaders that would win an election. A member never votes for a
    /// candidate whose log is behind its own. `is_not_ahead(voter, candidate)` returns `true` if
    /// the candidate's log is at least as recent as the voter's.
    #[must_use]
    pub fn electable(&self, is_not_ahead: impl Fn(MemberId, MemberId) -> bool) -> Members {
        let votes = |id: MemberId| {
            self.reachable_from(id)
                .intersection(self.voters)
                .iter()
                .filter(|&voter| is_not_ahead(voter, id))
                .count()
        };
        let needed = quorum(self.voters.len());
        self.possible_leaders()
            .iter()
            .filter(|&id| votes(id) >= needed)
            .collect()
    }

    /// Returns `true` if some electable member can reach a quorum of members that have all lost
    /// contact with the old leader.
    ///
    /// A member that still receives heartbeats rejects vote requests (the leader lease). If every
    /// quorum includes such a member, no election succeeds until the old leader steps down.
    #[must_use]
    pub fn can_elect_without(&self, old_leader: MemberId, electable: Members) -> bool {
        let leased = self.reachable_from(old_leader);
        let unleased_voters = self.voters.difference(leased);
        let needed = quorum(self.voters.len());
        electable
            .difference(leased)
            .iter()
            .any(|id| self.reachable_from(id).intersection(unleased_voters).len() >= needed)
    }
}
