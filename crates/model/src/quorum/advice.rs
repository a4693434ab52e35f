//! Finds the smallest change that lets the cluster tolerate the loss of any one site, host or power
//! feed.

use super::placement::{Domains, Kind, MemberId, Placement};
use super::tally::tolerance;
use alloc::vec::Vec;

/// The change needed to keep quorum when any single domain of one kind fails. The best option
/// changes the fewest voting members, then needs the fewest new domains, then has the fewest voting
/// members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The number of voting members after the change.
    pub voters: usize,
    /// The number of members that move to another domain.
    pub moved: usize,
    /// The number of members that are added.
    pub added: usize,
    /// The number of members that are removed.
    pub removed: usize,
    /// The number of additional domains that must host a voting member.
    pub new_domains: usize,
    /// The domains that host few enough members but still break quorum, because the other members'
    /// traffic passes through them. Those members need direct links.
    pub carrying: Domains,
}

impl Placement {
    /// Returns the recommended change, or `None` if the cluster already tolerates the loss of any
    /// one domain of this kind.
    ///
    /// The recommendation only counts members: no domain may host more than the cluster can lose.
    /// It does not plan the links of new members, so check the placement again after changing it. A
    /// member that is not bound to a domain of this kind counts as its own domain.
    #[must_use]
    pub fn change_for(&self, kind: Kind) -> Option<Change> {
        let all = self.of_kind(kind);
        let cuts = all.without(self.spared(Domains::EMPTY, kind));
        let held = self.held(kind);
        let voters: usize = held.iter().sum();
        let may = tolerance(voters);
        if held.iter().all(|&count| count <= may) {
            let none = Change { voters, moved: 0, added: 0, removed: 0, new_domains: 0, carrying: cuts };
            return (!cuts.is_empty()).then_some(none);
        }
        let carrying = cuts.iter().filter(|&one| self.weight(Domains::EMPTY, one) <= may).collect();
        let ways = (3..=voters + 3).filter_map(|target| way(&held, voters, target));
        ways.min_by_key(|way| (way.moved + way.added + way.removed, way.new_domains, way.voters))
            .map(|way| Change { carrying, ..way })
    }

    /// Returns the number of voting members in each domain of the kind, plus a 1 for each member
    /// outside all of them.
    fn held(&self, kind: Kind) -> Vec<usize> {
        let domains = self.of_kind(kind);
        let home = |id: MemberId| {
            let needs = &self.members[id.index()].needs;
            domains.iter().find(|&domain| needs.bound_to(domain))
        };
        let homes = self.voters().iter().map(home);
        let placed = domains.iter().map(|one| homes.clone().filter(|home| *home == Some(one)).count());
        let alone = homes.clone().filter(Option::is_none).map(|_| 1);
        placed.filter(|&count| count > 0).chain(alone).collect()
    }
}

/// Plans the change from these per-domain counts to `target` voting members. Domains give up their
/// excess members, and others take as many as they can.
fn way(held: &[usize], voters: usize, target: usize) -> Option<Change> {
    let may = tolerance(target);
    if may == 0 {
        return None;
    }
    let over: usize = held.iter().map(|&count| count.saturating_sub(may)).sum();
    let out = over.max(voters.saturating_sub(target));
    let back = target + out - voters;
    let room: usize = held.iter().map(|&count| may.saturating_sub(count)).sum();
    let moved = out.min(back);
    Some(Change {
        voters: target,
        moved,
        added: back - moved,
        removed: out - moved,
        new_domains: back.saturating_sub(room).div_ceil(may),
        carrying: Domains::EMPTY,
    })
}
