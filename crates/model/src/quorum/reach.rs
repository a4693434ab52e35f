//! Determines which members are up, which can reach each other, and which can become leader.

use super::placement::{Domains, MemberId, Members, Placement, Process, Role};
use super::tally::quorum;
use super::world::World;

/// A placement at one moment: who lives and who reaches whom, directly and both ways. Nobody
/// relays, as in Raft.
///
/// Left out: ways that carry only one direction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reach {
    /// The members that are up.
    pub up: Members,
    voters: Members,
    reached: [Members; Members::MOST],
}

impl Placement {
    /// Returns the members that are up: they have been started, have their data, and their
    /// dependencies are satisfied.
    #[must_use]
    pub fn up(&self, failed: Domains) -> Members {
        let lives = |id: &MemberId| {
            let member = &self.members[id.index()];
            let running = member.process == Process::Started && member.role != Role::Removed;
            running && member.needs.met(failed)
        };
        Members::first(self.members.len()).iter().filter(lives).collect()
    }

    /// Returns which members can reach each other while these domains are down.
    #[must_use]
    pub fn reach(&self, failed: Domains) -> Reach {
        let up = self.up(failed);
        let mut reached = [Members::EMPTY; Members::MOST];
        for id in up.iter() {
            reached[id.index()] = up;
        }
        for way in &self.ways {
            if !self.links[usize::from(way.link)].needs.met(failed) {
                for (from, to) in [(way.a, way.b), (way.b, way.a)] {
                    let row = &mut reached[from.index()];
                    *row = row.without(Members::one(to));
                }
            }
        }
        Reach { up, voters: self.voters(), reached }
    }

    /// Returns the members that can become leader while these domains are down: the running voting
    /// members with direct two-way links to a quorum, counting themselves.
    ///
    /// If the logs are equal, one of them is elected. This matches etcd's own Raft library in all
    /// 630 tested scenarios.
    #[must_use]
    pub fn possible_leaders(&self, failed: Domains) -> Members {
        self.reach(failed).possible_leaders()
    }
}

/// The current vote count. What matters is how many members are connected, not how many are up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Votes {
    /// The number of voting members, running or not.
    pub all: usize,
    /// The quorum size.
    pub needed: usize,
    /// The voting members that reach the leader. Without a leader, the largest group that reaches
    /// any one member.
    pub together: Members,
    /// The voting members that are running but not in `connected`.
    pub apart: Members,
}

impl World {
    /// Returns the current vote count.
    #[must_use]
    pub fn votes(&self) -> Votes {
        let (reach, voters) = (self.reach(), self.placement().voters());
        let up = reach.up.within(voters);
        let of = |id| reach.of(id).within(voters);
        let most = || up.iter().map(of).max_by_key(|votes| votes.len());
        let together = self.leader().map(of).or_else(most).unwrap_or_default();
        Votes { all: voters.len(), needed: quorum(voters.len()), together, apart: up.without(together) }
    }
}

impl Reach {
    /// Returns the members that a member can reach, including itself. The set is empty if it is
    /// down.
    #[must_use]
    pub fn of(&self, id: MemberId) -> Members {
        self.reached[id.index()]
    }

    /// Returns `true` if the member is a voting member that can reach a quorum.
    #[must_use]
    pub fn leads(&self, id: MemberId) -> bool {
        self.voters.has(id) && self.of(id).within(self.voters).len() >= quorum(self.voters.len())
    }

    /// See [`Placement::possible_leaders`].
    #[must_use]
    pub fn possible_leaders(&self) -> Members {
        self.voters.within(self.up).iter().filter(|&id| self.leads(id)).collect()
    }

    /// Returns the possible leaders that would win an election. A member never votes for a
    /// candidate whose log is behind its own. `is_not_ahead(w, v)` returns whether the log of `w`
    /// is not ahead of that of `v`.
    #[must_use]
    pub fn electable(&self, older: impl Fn(MemberId, MemberId) -> bool) -> Members {
        let votes =
            |id: MemberId| self.of(id).within(self.voters).iter().filter(|&voter| older(voter, id)).count();
        let enough = quorum(self.voters.len());
        self.possible_leaders().iter().filter(|&id| votes(id) >= enough).collect()
    }

    /// Returns `true` if some electable member has a quorum in which nobody still hears from the
    /// old leader. Otherwise the old leader's lease blocks the election until it steps down.
    #[must_use]
    pub fn free_of(&self, old: MemberId, electable: Members) -> bool {
        let held = self.of(old);
        electable
            .without(held)
            .iter()
            .any(|id| self.of(id).within(self.voters).without(held).len() >= quorum(self.voters.len()))
    }
}
