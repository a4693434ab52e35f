//! Finds the sets of failures that lose quorum: single points of failure, then pairs and triples.
//!
//! As in fault tree analysis, such a set of failure domains is called a cut.

use super::placement::{DomainId, DomainKind, Domains, Placement};
use alloc::vec::Vec;

/// The largest number of simultaneous failures that `smallest_cuts` considers.
const MAX_CUT_SIZE: usize = 3;

impl Placement {
    /// Returns the minimal sets of up to `max_size` domains whose failure, in addition to
    /// `failed`, leaves no member that can become leader.
    ///
    /// The sets are sorted by size and then by domain, and none contains another. If quorum is
    /// already lost, the result is one empty set.
    #[must_use]
    pub fn minimal_cuts(&self, failed: Domains, max_size: usize) -> Vec<Domains> {
        let mut cuts = Vec::new();
        let candidates = self.used_domains().difference(failed);
        for size in 0..=max_size {
            self.collect_cuts(failed, candidates, Domains::EMPTY, size, &mut cuts);
        }
        cuts
    }

    /// Returns the minimal cuts with the fewest domains, or nothing if they would need more than
    /// three.
    #[must_use]
    pub fn smallest_cuts(&self, failed: Domains) -> Vec<Domains> {
        (0..=MAX_CUT_SIZE)
            .map(|size| self.minimal_cuts(failed, size))
            .find(|cuts| !cuts.is_empty())
            .unwrap_or_default()
    }

    /// Extends `cut` by `depth` more domains in ascending order, and collects the sets that lose
    /// quorum.
    fn collect_cuts(
        &self,
        failed: Domains,
        mut remaining: Domains,
        cut: Domains,
        depth: usize,
        cuts: &mut Vec<Domains>,
    ) {
        if cuts.iter().any(|known| known.is_subset(cut)) {
            return;
        }
        if depth == 0 {
            if self.possible_leaders(failed.union(cut)).is_empty() {
                cuts.push(cut);
            }
            return;
        }
        for domain in remaining.iter() {
            remaining = remaining.difference(Domains::singleton(domain));
            self.collect_cuts(failed, remaining, cut.with(domain), depth - 1, cuts);
        }
    }

    /// Returns the domains that a voting member or link depends on. No other domain can be part of
    /// a cut.
    fn used_domains(&self) -> Domains {
        let voters = self.voters();
        let voter_dependencies = voters
            .iter()
            .map(|id| &self.members[id.index()].dependencies);
        let groups = voter_dependencies
            .chain(self.links.iter().map(|link| &link.dependencies))
            .flat_map(|dependencies| &dependencies.0);
        groups.fold(Domains::EMPTY, |all, &group| all.union(group))
    }

    /// Returns the number of running voting members that fail along with a domain.
    #[must_use]
    pub fn voters_lost_with(&self, failed: Domains, domain: DomainId) -> usize {
        let up = |failed| self.up(failed).intersection(self.voters());
        up(failed).difference(up(failed.with(domain))).len()
    }

    /// Returns the domain of a kind whose failure takes down the most voting members, and their
    /// number. The first domain wins a tie.
    #[must_use]
    pub fn most_critical_domain(
        &self,
        failed: Domains,
        kind: DomainKind,
    ) -> Option<(DomainId, usize)> {
        let mut best: Option<(DomainId, usize)> = None;
        for domain in self.domains_of_kind(kind).difference(failed).iter() {
            let count = self.voters_lost_with(failed, domain);
            if best.is_none_or(|(_, max)| count > max) {
                best = Some((domain, count));
            }
        }
        best
    }

    /// Returns the domains of a kind that can each fail without losing quorum.
    #[must_use]
    pub fn tolerated_domains(&self, failed: Domains, kind: DomainKind) -> Domains {
        let live = self.domains_of_kind(kind).difference(failed);
        live.iter()
            .filter(|&domain| !self.possible_leaders(failed.with(domain)).is_empty())
            .collect()
    }
}
