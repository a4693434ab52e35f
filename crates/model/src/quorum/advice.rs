//! Finds the smallest change that lets the cluster tolerate the loss of any one failure
//! domain of a given kind, such as a site or a host.

use super::placement::{DomainKind, Domains, MemberId, Placement};
use super::tally::fault_tolerance;
use alloc::vec::Vec;

/// The smallest number of voting members that tolerates a failure.
const MIN_VOTERS: usize = 3;

/// The maximum number of voting members by which a recommendation enlarges the cluster.
const MAX_EXTRA_VOTERS: usize = 3;

/// The change needed to keep quorum when any single domain of one kind fails. The best option
/// changes the fewest voting members, then needs the fewest new domains, then has the fewest voting
/// members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlacementChange {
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
    /// The domains whose failure loses quorum only because the traffic between the remaining
    /// members passes through them. Those members need direct links.
    pub transit_domains: Domains,
}

impl Placement {
    /// Returns the recommended change, or `None` if the cluster already tolerates the loss of any
    /// one domain of this kind.
    ///
    /// The recommendation ensures only that no domain hosts more voting members than the cluster
    /// can afford to lose. It does not plan the links of new members, so check the placement again
    /// after changing it. A member that is not in any domain of this kind counts as its own domain.
    #[must_use]
    pub fn recommend_change(&self, kind: DomainKind) -> Option<PlacementChange> {
        let domains = self.domains_of_kind(kind);
        // The domains whose failure alone causes a loss of quorum.
        let critical = domains.difference(self.tolerated_domains(Domains::EMPTY, kind));
        let counts = self.voters_per_domain(kind);
        let voters: usize = counts.iter().sum();
        let max_per_domain = fault_tolerance(voters);
        if counts.iter().all(|&count| count <= max_per_domain) {
            let unchanged = PlacementChange {
                voters,
                moved: 0,
                added: 0,
                removed: 0,
                new_domains: 0,
                transit_domains: critical,
            };
            return (!critical.is_empty()).then_some(unchanged);
        }

        let transit_domains = critical
            .iter()
            .filter(|&domain| self.voters_lost_with(Domains::EMPTY, domain) <= max_per_domain)
            .collect();
        let best = (MIN_VOTERS..=voters + MAX_EXTRA_VOTERS)
            .filter_map(|target| plan_for_size(&counts, voters, target))
            .min_by_key(|plan| {
                let changed = plan.moved + plan.added + plan.removed;
                (changed, plan.new_domains, plan.voters)
            })?;
        Some(PlacementChange {
            transit_domains,
            ..best
        })
    }

    /// Returns the number of voting members in each domain of the kind, plus a 1 for each member
    /// outside all of them.
    fn voters_per_domain(&self, kind: DomainKind) -> Vec<usize> {
        let domains = self.domains_of_kind(kind);
        let domain_of = |id: MemberId| {
            let dependencies = &self.members[id.index()].dependencies;
            domains.iter().find(|&domain| dependencies.requires(domain))
        };
        let voter_domains = self.voters().iter().map(domain_of);
        let per_domain = domains.iter().map(|domain| {
            voter_domains
                .clone()
                .filter(|&other| other == Some(domain))
                .count()
        });
        let outside = voter_domains.clone().filter(Option::is_none).map(|_| 1);
        per_domain
            .filter(|&count| count > 0)
            .chain(outside)
            .collect()
    }
}

/// Plans the change from these per-domain counts to `target` voting members. Members above a
/// domain's limit are moved or removed. Existing domains are filled before new ones are added.
///
/// Returns `None` if a cluster with `target` voting members cannot tolerate any failure.
fn plan_for_size(counts: &[usize], voters: usize, target: usize) -> Option<PlacementChange> {
    let max_per_domain = fault_tolerance(target);
    if max_per_domain == 0 {
        return None;
    }
    let excess: usize = counts
        .iter()
        .map(|&count| count.saturating_sub(max_per_domain))
        .sum();
    // A member that moves counts as both leaving one domain and joining another.
    let leaving = excess.max(voters.saturating_sub(target));
    let joining = target + leaving - voters;
    let spare: usize = counts
        .iter()
        .map(|&count| max_per_domain.saturating_sub(count))
        .sum();
    let moved = leaving.min(joining);
    Some(PlacementChange {
        voters: target,
        moved,
        added: joining - moved,
        removed: leaving - moved,
        new_domains: joining.saturating_sub(spare).div_ceil(max_per_domain),
        transit_domains: Domains::EMPTY,
    })
}
