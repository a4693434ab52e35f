//! Finds the sets of failures that lose quorum: single points of failure, then pairs and triples.

use super::placement::{DomainId, Domains, Kind, Placement};
use alloc::vec::Vec;

impl Placement {
    /// Returns the minimal sets of up to `size` domains whose failure, in addition to `failed`,
    /// leaves no member that can become leader.
    ///
    /// The sets are sorted by size and then by domain, and none contains another. If quorum is
    /// already lost, the result is one empty set.
    #[must_use]
    pub fn minimal_cuts(&self, failed: Domains, size: usize) -> Vec<Domains> {
        let mut cuts = Vec::new();
        let used = self.used().without(failed);
        for size in 0..=size {
            self.cuts_of(failed, used, Domains::EMPTY, size, &mut cuts);
        }
        cuts
    }

    /// Returns the minimal cuts with the fewest domains, or nothing if they would need more than
    /// three.
    #[must_use]
    pub fn smallest_cuts(&self, failed: Domains) -> Vec<Domains> {
        let cuts = |size| self.minimal_cuts(failed, size);
        (0..=3).map(cuts).find(|cuts| !cuts.is_empty()).unwrap_or_default()
    }

    /// Extends `cut` by `depth` more domains in ascending order, and collects the sets that lose
    /// quorum.
    fn cuts_of(&self, failed: Domains, rest: Domains, lost: Domains, left: usize, cuts: &mut Vec<Domains>) {
        if cuts.iter().any(|known| known.inside(lost)) {
            return;
        }
        if left == 0 {
            if self.possible_leaders(failed.and(lost)).is_empty() {
                cuts.push(lost);
            }
            return;
        }
        let mut rest = rest;
        for domain in rest.iter() {
            rest = rest.without(Domains::one(domain));
            self.cuts_of(failed, rest, lost.with(domain), left - 1, cuts);
        }
    }

    /// Returns the domains that a voting member or link depends on. No other domain can be part of
    /// a cut.
    fn used(&self) -> Domains {
        let voters = self.voters();
        let of_voters = voters.iter().map(|id| &self.members[id.index()].needs);
        let groups = of_voters.chain(self.links.iter().map(|link| &link.needs)).flat_map(|needs| &needs.0);
        groups.fold(Domains::EMPTY, |all, &group| all.and(group))
    }

    /// Returns the number of running voting members that fail along with a domain.
    #[must_use]
    pub fn weight(&self, failed: Domains, domain: DomainId) -> usize {
        let up = |failed| self.up(failed).within(self.voters());
        up(failed).without(up(failed.with(domain))).len()
    }

    /// Returns the domain of a kind whose failure takes down the most voting members, and their
    /// number. The first domain wins a tie.
    #[must_use]
    pub fn heaviest(&self, failed: Domains, kind: Kind) -> Option<(DomainId, usize)> {
        let mut heaviest: Option<(DomainId, usize)> = None;
        for domain in self.of_kind(kind).without(failed).iter() {
            let weight = self.weight(failed, domain);
            if heaviest.is_none_or(|(_, most)| weight > most) {
                heaviest = Some((domain, weight));
            }
        }
        heaviest
    }

    /// Returns the domains of a kind that can each fail without losing quorum.
    #[must_use]
    pub fn spared(&self, failed: Domains, kind: Kind) -> Domains {
        let live = self.of_kind(kind).without(failed);
        live.iter().filter(|&one| !self.possible_leaders(failed.with(one)).is_empty()).collect()
    }
}
