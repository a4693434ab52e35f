//! Checks random placements against an oracle that was written independently of the model: it uses
//! sets instead of bitmasks, tries every subset instead of searching, and counts votes one by one.
//! Also checks properties that hold for every placement.

use proptest::collection::{btree_set, vec};
use proptest::prelude::*;
use std::collections::BTreeSet;
use tsunagu_model::quorum::{
    BitSet, Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, MemberId,
    Members, Numbered, Placement, fault_tolerance, quorum,
};
use tsunagu_model::time::Millis;

/// The maximum number of domains in the cuts that the tests compare.
const MAX_CUT_SIZE: usize = 3;

/// The failure domains that a member or link depends on. It is up if at least one domain of every
/// group is up.
type Groups = Vec<BTreeSet<u8>>;

/// A placement as plain data.
#[derive(Clone, Debug)]
struct PlacementSpec {
    domains: u8,
    voters: Vec<Groups>,
    learners: Vec<Groups>,
    links: Vec<LinkSpec>,
}

/// A link between the members with the indexes `a` and `b`.
#[derive(Clone, Debug)]
struct LinkSpec {
    a: usize,
    b: usize,
    groups: Groups,
}

fn placement_specs() -> impl Strategy<Value = PlacementSpec> {
    (1..=7_usize, 1..=8_u8, 0..=1_usize).prop_flat_map(|(voters, domains, learners)| {
        let groups = || vec(btree_set(0..domains, 1..=2), 0..=3);
        let link = (
            0..voters + learners,
            0..voters + learners,
            vec(btree_set(0..domains, 1..=2), 1..=2),
        )
            .prop_map(|(a, b, groups)| LinkSpec { a, b, groups });
        let parts = (
            vec(groups(), voters),
            vec(groups(), learners),
            vec(link, 0..=8),
        );
        parts.prop_map(move |(voters, learners, links)| {
            let links = links.into_iter().filter(|link| link.a != link.b).collect();
            PlacementSpec {
                domains,
                voters,
                learners,
                links,
            }
        })
    })
}

fn dependencies(groups: &Groups) -> Dependencies {
    Dependencies(groups.iter().map(domains).collect())
}

impl PlacementSpec {
    /// Builds the placement, taking the member numbers from `order` so that they can be permuted.
    fn placement(&self, order: &[usize]) -> Placement {
        let count = self.voters.len() + self.learners.len();
        let mut members = vec![None; count];
        for (index, groups) in self.voters.iter().enumerate() {
            members[order[index]] = Some(Member::voter(&format!("v{index}"), dependencies(groups)));
        }
        for (index, groups) in self.learners.iter().enumerate() {
            let index = index + self.voters.len();
            members[order[index]] =
                Some(Member::learner(&format!("l{index}"), dependencies(groups)));
        }

        let id = |index: usize| MemberId::numbered(order[index] as u8);
        let links = self.links.iter().map(|LinkSpec { a, b, groups }| Link {
            ends: LinkEnds::Members(id(*a), id(*b)),
            dependencies: dependencies(groups),
            round_trip: Millis::ZERO,
        });
        let domain = |index| Domain {
            name: format!("d{index}").into(),
            kind: DomainKind::Host,
        };
        let members = members.into_iter().flatten().collect();
        Placement::new(
            (0..self.domains).map(domain).collect(),
            members,
            links.collect(),
        )
        .expect("a valid placement")
    }

    fn default_placement(&self) -> Placement {
        self.placement(&(0..self.voters.len() + self.learners.len()).collect::<Vec<_>>())
    }

    /// The oracle for the members that can lead when these domains are lost.
    fn leaders(&self, lost: &BTreeSet<u8>) -> BTreeSet<usize> {
        let is_up = |groups: &Groups| {
            groups
                .iter()
                .all(|group| group.iter().any(|item| !lost.contains(item)))
        };
        let voter_count = self.voters.len();
        let mut leaders = BTreeSet::new();
        for candidate in 0..voter_count {
            let mut votes = 0;
            for voter in 0..voter_count {
                let is_between = |link: &&LinkSpec| {
                    BTreeSet::from([link.a, link.b]) == BTreeSet::from([candidate, voter])
                };
                let connected = self
                    .links
                    .iter()
                    .filter(is_between)
                    .all(|link| is_up(&link.groups));
                if is_up(&self.voters[candidate]) && is_up(&self.voters[voter]) && connected {
                    votes += 1;
                }
            }
            if 2 * votes > voter_count {
                leaders.insert(candidate);
            }
        }
        leaders
    }

    /// The oracle for the minimal sets of at most [`MAX_CUT_SIZE`] domains whose loss leaves no
    /// possible leader.
    fn cuts(&self) -> BTreeSet<BTreeSet<u8>> {
        let subsets = (0_u32..(1 << self.domains)).map(|bits| {
            (0..self.domains)
                .filter(|index| (bits >> index) & 1 == 1)
                .collect::<BTreeSet<u8>>()
        });
        let cuts: Vec<BTreeSet<u8>> = subsets
            .filter(|lost| self.leaders(lost).is_empty())
            .collect();
        let is_minimal = |cut: &&BTreeSet<u8>| {
            !cuts
                .iter()
                .any(|other| other != *cut && other.is_subset(cut))
        };
        cuts.iter()
            .filter(is_minimal)
            .filter(|cut| cut.len() <= MAX_CUT_SIZE)
            .cloned()
            .collect()
    }
}

fn domains(set: &BTreeSet<u8>) -> Domains {
    set.iter().map(|&item| DomainId::numbered(item)).collect()
}

fn numbers<T: Numbered>(set: BitSet<T>) -> BTreeSet<u8> {
    set.iter().map(Numbered::number).collect()
}

/// Runs `full_cases` cases in a full run, and a tenth of them otherwise.
fn config(full_cases: u32) -> ProptestConfig {
    let cases = if tsunagu_tests::is_full_run() {
        full_cases
    } else {
        full_cases / 10
    };
    ProptestConfig {
        cases,
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

proptest! {
    // A failure prints its minimal case, which should become a separate test; no regression file is
    // written.
    #![proptest_config(config(10_000))]

    #[test]
    fn leaders_and_cuts_match_the_oracle(
        spec in placement_specs(),
        lost in btree_set(0..8_u8, 0..4),
    ) {
        let lost: BTreeSet<u8> = lost
            .into_iter()
            .filter(|&item| item < spec.domains)
            .collect();
        let placement = spec.default_placement();
        let leaders: BTreeSet<usize> = placement
            .possible_leaders(domains(&lost))
            .iter()
            .map(MemberId::index)
            .collect();
        prop_assert_eq!(leaders, spec.leaders(&lost));

        let cuts = placement.minimal_cuts(Domains::EMPTY, MAX_CUT_SIZE);
        prop_assert!(cuts.is_sorted_by_key(|cut| cut.len()));
        for (index, cut) in cuts.iter().enumerate() {
            let mut others = cuts.iter().enumerate().filter(|&(other, _)| other != index);
            let is_minimal = !others.any(|(_, other)| other.is_subset(*cut));
            prop_assert!(is_minimal, "one cut contains another");
        }

        prop_assert_eq!(
            cuts.into_iter().map(numbers).collect::<BTreeSet<_>>(),
            spec.cuts()
        );
    }
}

proptest! {
    #![proptest_config(config(1000))]

    #[test]
    fn additional_failure_never_improves_availability(
        spec in placement_specs(),
        lost in btree_set(0..8_u8, 0..4),
        extra in 0..8_u8,
    ) {
        let placement = spec.default_placement();
        let lost = domains(&lost).intersection(placement.domain_ids());
        let extra = Domains::singleton(DomainId::numbered(extra));
        let more_lost = lost.union(extra.intersection(placement.domain_ids()));
        prop_assert!(
            placement
                .possible_leaders(more_lost)
                .is_subset(placement.possible_leaders(lost))
        );
        prop_assert!(placement.up(more_lost).is_subset(placement.up(lost)));
    }

    #[test]
    fn member_order_does_not_matter(
        spec in placement_specs(),
        lost in btree_set(0..8_u8, 0..4),
        order in Just((0..8_usize).collect::<Vec<_>>()).prop_shuffle(),
    ) {
        let count = spec.voters.len() + spec.learners.len();
        let order: Vec<usize> = order.into_iter().filter(|&index| index < count).collect();
        let original = spec.default_placement();
        let shuffled = spec.placement(&order);
        let lost = domains(&lost).intersection(original.domain_ids());
        let renumbered: Members = original
            .possible_leaders(lost)
            .iter()
            .map(|id| MemberId::numbered(order[id.index()] as u8))
            .collect();
        prop_assert_eq!(renumbered, shuffled.possible_leaders(lost));
        prop_assert_eq!(
            original.minimal_cuts(lost, MAX_CUT_SIZE),
            shuffled.minimal_cuts(lost, MAX_CUT_SIZE)
        );
    }

    #[test]
    fn learners_do_not_affect_availability(
        spec in placement_specs(),
        lost in btree_set(0..8_u8, 0..4),
    ) {
        let with_learners = spec.default_placement();
        let mut spec = spec;
        let voters = spec.voters.len();
        spec.learners.clear();
        spec.links.retain(|link| link.a < voters && link.b < voters);
        let without_learners = spec.default_placement();
        let lost = domains(&lost).intersection(with_learners.domain_ids());
        prop_assert_eq!(
            with_learners.possible_leaders(lost),
            without_learners.possible_leaders(lost)
        );
        prop_assert_eq!(
            with_learners.minimal_cuts(lost, MAX_CUT_SIZE),
            without_learners.minimal_cuts(lost, MAX_CUT_SIZE)
        );
    }

    /// Two members that each reach a quorum may both be able to lead, but their quorums always
    /// overlap.
    #[test]
    fn any_two_majorities_intersect(spec in placement_specs(), lost in btree_set(0..8_u8, 0..4)) {
        let placement = spec.default_placement();
        let reachability =
            placement.reachability(domains(&lost).intersection(placement.domain_ids()));
        for a in reachability.possible_leaders().iter() {
            for b in reachability.possible_leaders().iter() {
                let from_a = reachability.reachable_from(a);
                let shared = from_a.intersection(reachability.reachable_from(b));
                prop_assert!(!shared.intersection(placement.voters()).is_empty());
            }
        }
    }
}

#[test]
fn quorum_sizes_match_raft() {
    let voters = [1, 2, 3, 4, 5, 6, 7];
    assert_eq!(voters.map(quorum), [1, 2, 2, 3, 3, 4, 4]);
    assert_eq!(voters.map(fault_tolerance), [0, 0, 1, 1, 2, 2, 3]);
}

/// Builds a placement with `counts[i]` voting members in site `i`, with all sites connected.
fn sites(counts: &[usize]) -> Placement {
    let domain = |index| Domain {
        name: format!("s{index}").into(),
        kind: DomainKind::Site,
    };
    let mut members = Vec::new();
    for (site, &count) in counts.iter().enumerate() {
        for index in 0..count {
            let dependencies = Dependencies::all([DomainId::numbered(site as u8)]);
            members.push(Member::voter(&format!("m{site}-{index}"), dependencies));
        }
    }
    Placement::new((0..counts.len()).map(domain).collect(), members, Vec::new())
        .expect("a valid placement")
}

/// Returns every distribution of `voters` members over `sites` sites.
fn all_counts(voters: usize, sites: usize) -> Vec<Vec<usize>> {
    if sites == 0 {
        return if voters == 0 { vec![vec![]] } else { vec![] };
    }
    let starting_with = |first| {
        let rest: Vec<Vec<usize>> = all_counts(voters - first, sites - 1);
        rest.into_iter()
            .map(move |rest| [vec![first], rest].concat())
    };
    (0..=voters).flat_map(starting_with).collect()
}

/// Tries every redistribution to check that none is smaller than the recommended change.
#[test]
fn recommended_change_is_minimal() {
    const MAX_SITES: usize = 4;
    /// This many new sites are always enough to survive the loss of any one site.
    const NEW_SITES: usize = 3;
    // Every distribution of up to nine voting members, indexed by the number of sites.
    let targets: Vec<Vec<Vec<usize>>> = (0..=MAX_SITES + NEW_SITES)
        .map(|sites| {
            (1..=9)
                .flat_map(|voters| all_counts(voters, sites))
                .collect()
        })
        .collect();

    for counts in
        (1..=6).flat_map(|voters| (1..=MAX_SITES).flat_map(move |sites| all_counts(voters, sites)))
    {
        let placement = sites(&counts);
        let survives = |counts: &[usize]| {
            let placement = sites(counts);
            placement.tolerated_domains(Domains::EMPTY, DomainKind::Site)
                == placement.domains_of_kind(DomainKind::Site)
        };
        let change = placement.recommend_change(DomainKind::Site);
        if survives(&counts) {
            assert_eq!(change, None, "{counts:?}");
            continue;
        }

        let change = change.unwrap_or_else(|| panic!("{counts:?} needs a change"));
        let used: Vec<usize> = counts.iter().copied().filter(|&count| count > 0).collect();
        let slots = used.len() + NEW_SITES;
        // Costs are compared by the number of changed members, then by the number of new sites,
        // and then by the cluster size.
        let mut best = None;
        for target in &targets[slots] {
            let current = |index: usize| used.get(index).copied().unwrap_or_default();
            let removed: usize = (0..slots)
                .map(|index| current(index).saturating_sub(target[index]))
                .sum();
            let added: usize = (0..slots)
                .map(|index| target[index].saturating_sub(current(index)))
                .sum();
            let new_sites = (used.len()..slots)
                .filter(|&index| target[index] > 0)
                .count();
            // A removal from one site and an addition to another count as a single move.
            let changed = removed.max(added);
            let cost = (changed, new_sites, target.iter().sum::<usize>());
            if best.is_none_or(|best| cost < best) && target.iter().any(|&count| count > 0) {
                let filled: Vec<usize> =
                    target.iter().copied().filter(|&count| count > 0).collect();
                if survives(&filled) {
                    best = Some(cost);
                }
            }
        }

        let cost = (
            change.moved + change.added + change.removed,
            change.new_domains,
            change.voters,
        );
        assert_eq!(Some(cost), best, "{counts:?}: {change:?}");
    }
}

/// Three members in two sites need one moved to a third site. Four members in three sites need one
/// removed.
#[test]
fn recommended_changes_for_known_placements() {
    let change = |counts: &[usize]| {
        let change = sites(counts)
            .recommend_change(DomainKind::Site)
            .expect("a change is recommended");
        format!(
            "moved: {}, added: {}, removed: {}, new sites: {}",
            change.moved, change.added, change.removed, change.new_domains,
        )
    };
    assert_eq!(
        change(&[2, 1]),
        "moved: 1, added: 0, removed: 0, new sites: 1"
    );
    assert_eq!(
        change(&[2, 1, 1]),
        "moved: 0, added: 0, removed: 1, new sites: 0"
    );
    assert_eq!(
        change(&[3, 2]),
        "moved: 1, added: 0, removed: 0, new sites: 1"
    );
    assert_eq!(
        change(&[2, 2]),
        "moved: 0, added: 1, removed: 0, new sites: 1"
    );
    assert_eq!(change(&[1]), "moved: 0, added: 2, removed: 0, new sites: 2");
}
