//! Benchmarks the search for minimal cuts in a large placement. Run it with
//! `cargo bench -p tsunagu-model --bench quorum`.

use std::hint::black_box;
use std::process::ExitCode;
use tsunagu_bench::{Budget, Report, best_time};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, Numbered,
    Placement,
};
use tsunagu_model::time::Millis;

/// The `quorum` figures search after a click, so the target is one frame.
const BUDGET: Budget = Budget::seconds(0.016, 0.003);
/// The largest number of failure domains in a cut.
const MAX_CUT_SIZE: usize = 3;

// The index of the first failure domain of each kind. The three sites come first.
const FIRST_HOST: usize = 3;
const FIRST_POWER_FEED: usize = 10;
const FIRST_SWITCH: usize = 16;
const FIRST_STORAGE: usize = 22;
const FIRST_LINK: usize = 25;
const DOMAINS: usize = 30;

/// Returns seven voting members across three sites, with 30 failure domains including hosts,
/// redundant power feeds, switches and links.
fn large_placement() -> Placement {
    let domain = |index: usize| DomainId::numbered(index as u8);
    let single = |index: usize| Domains::singleton(domain(index));
    let either = |first: usize| single(first).with(domain(first + 1));
    let kind = |index: usize| match index {
        0..FIRST_HOST => DomainKind::Site,
        FIRST_HOST..FIRST_POWER_FEED => DomainKind::Host,
        FIRST_POWER_FEED..FIRST_SWITCH => DomainKind::Power,
        FIRST_SWITCH..FIRST_STORAGE => DomainKind::Switch,
        FIRST_STORAGE..FIRST_LINK => DomainKind::Storage,
        _ => DomainKind::Link,
    };
    let domains = (0..DOMAINS)
        .map(|index| Domain {
            name: format!("d{index}").into(),
            kind: kind(index),
        })
        .collect();
    let voter = |index: usize| {
        let site = index % 3;
        let dependencies = Dependencies(vec![
            single(site),
            single(FIRST_HOST + index),
            either(FIRST_POWER_FEED + 2 * site),
            either(FIRST_SWITCH + 2 * site),
            single(FIRST_STORAGE + site),
        ]);
        Member::voter(&format!("m{index}"), dependencies)
    };

    let link = |a: usize, b: usize, via: Domains| Link {
        ends: LinkEnds::Domains(domain(a), domain(b)),
        dependencies: Dependencies(vec![via]),
        round_trip: Millis(10),
    };
    let links = vec![
        link(0, 1, either(FIRST_LINK)),
        link(0, 2, either(FIRST_LINK + 2)),
        link(1, 2, single(FIRST_LINK + 4)),
    ];
    Placement::new(domains, (0..7).map(voter).collect(), links).expect("the placement is valid")
}

fn main() -> ExitCode {
    let placement = large_placement();
    let (seconds, cuts) =
        best_time(|| black_box(&placement).minimal_cuts(Domains::EMPTY, MAX_CUT_SIZE));

    let name = format!("{} minimal cuts among {DOMAINS} domains", cuts.len());
    let mut report = Report::default();
    report.record(&name, seconds, BUDGET);
    report.exit_code()
}
