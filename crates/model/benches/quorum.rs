//! Benchmarks the search for minimal cuts in a large placement. Run it with
//! `cargo bench -p tsunagu-model --bench quorum`.

use std::hint::black_box;
use std::time::{Duration, Instant};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, Numbered,
    Placement,
};
use tsunagu_model::time::Millis;

/// Returns seven voting members across three sites, with 30 failure domains including hosts,
/// redundant power feeds, switches and links.
fn large_placement() -> Placement {
    let domain = |index: usize| DomainId::numbered(index as u8);
    let single = |index: usize| Domains::singleton(domain(index));
    let kind = |index: usize| match index {
        0..3 => DomainKind::Site,
        3..10 => DomainKind::Host,
        10..16 => DomainKind::Power,
        16..22 => DomainKind::Switch,
        22..25 => DomainKind::Storage,
        _ => DomainKind::Link,
    };
    let domains = (0..30)
        .map(|index| Domain {
            name: format!("d{index}").into(),
            kind: kind(index),
        })
        .collect();
    let voter = |index: usize| {
        let site = index % 3;
        let pair = |first: usize| single(first + 2 * site).with(domain(first + 2 * site + 1));
        let dependencies = Dependencies(vec![
            single(site),
            single(3 + index),
            pair(10),
            pair(16),
            single(22 + site),
        ]);
        Member::voter(&format!("m{index}"), dependencies)
    };

    let link = |a: usize, b: usize, dependencies: Dependencies| Link {
        ends: LinkEnds::Domains(domain(a), domain(b)),
        dependencies,
        round_trip: Millis(10),
    };
    let redundant = |index: usize| Dependencies(vec![single(index).with(domain(index + 1))]);
    let links = vec![
        link(0, 1, redundant(25)),
        link(0, 2, redundant(27)),
        link(1, 2, Dependencies(vec![single(29)])),
    ];
    Placement::new(domains, (0..7).map(voter).collect(), links).expect("the placement is valid")
}

fn main() {
    let placement = large_placement();
    for size in 1..=3 {
        let mut best = Duration::MAX;
        for _ in 0..50 {
            let start = Instant::now();
            black_box(black_box(&placement).minimal_cuts(Domains::EMPTY, size));
            best = best.min(start.elapsed());
        }
        let cuts = placement.minimal_cuts(Domains::EMPTY, size).len();
        println!(
            "30 domains, 7 voting members, up to size {size}: {cuts} minimal cuts in {best:?}"
        );
    }
}
