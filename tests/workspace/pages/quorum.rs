//! Renders the `quorum` figure to HTML on the host, without a browser.

use super::html::{count, figure_html};
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::{Plan, Preset};
use tsunagu_model::quorum::{
    Command, Dependencies, Domain, DomainId, DomainKind, Domains, Member, MemberId, Numbered,
    Placement, ProcessState, Settings,
};

/// Returns the set that contains only the named failure domain.
fn domain_set(preset: Preset, name: &str) -> Domains {
    let domain = preset.placement().domain_named(name);
    Domains::singleton(domain.expect("the domain exists"))
}

fn fail(preset: Preset, name: &str) -> Command {
    Command::Fail(domain_set(preset, name))
}

/// Renders the figure in English after these domains of a placement have failed.
fn render_after_failure(preset: Preset, names: &[&str]) -> String {
    let commands = names.iter().map(|name| fail(preset, name));
    figure_html(
        "quorum",
        &Plan::from_preset(preset).permalink(&commands.collect::<Vec<_>>()),
        Lang::En,
    )
}

/// Counts the members in each state: accepting writes, serving only stale reads, and down.
fn member_counts(html: &str) -> [usize; 3] {
    ["writes", "stale", "down"].map(|state| count(html, "data-state", state))
}

#[test]
fn initial_view_asks_the_question_and_highlights_one_site() {
    let html = figure_html("quorum", "", Lang::En);
    assert!(html.contains("Do writes continue if"));
    assert_eq!(html.matches("part suggested").count(), 1);
    assert_eq!(member_counts(&html), [3, 0, 0]);
    for role in ["verdict", "hint"] {
        assert_eq!(count(&html, "data-role", role), 1, "{role}");
    }
    for domain in [
        "site-a", "site-b", "vpn", "host-1", "host-2", "host-3", "switch-a", "ups-a",
    ] {
        assert_eq!(count(&html, "data-domain", domain), 1, "{domain}");
    }
}

/// Checks each row of the table in the article that the lesson is based on, "Three control plane
/// nodes, one failure domain" (see the README).
#[test]
fn renders_each_row_of_the_article_table() {
    let rows = [
        (
            Preset::TwoSites,
            "site-b",
            [2, 0, 1],
            "Writes continue: 2 of 3 left, 2 needed.",
        ),
        (
            Preset::TwoSites,
            "site-a",
            [0, 1, 2],
            "Writes stop: 1 of 3 left, 2 needed.",
        ),
        (
            Preset::SharedHypervisor,
            "host-1",
            [0, 1, 2],
            "Writes stop: 1 of 3 left, 2 needed.",
        ),
        (
            Preset::TwoSites,
            "vpn",
            [2, 1, 0],
            "Only m1 and m2 can write.",
        ),
    ];
    for (preset, domain, expected, verdict) in rows {
        let html = render_after_failure(preset, &[domain]);
        assert_eq!(member_counts(&html), expected, "{domain}");
        assert!(html.contains(verdict), "{domain}: {html}");
    }
}

#[test]
fn four_members_are_no_better_than_three() {
    assert_eq!(
        member_counts(&render_after_failure(Preset::ThreeSites, &["site-a"])),
        [2, 0, 1]
    );
    let four = render_after_failure(Preset::FourVoters, &["site-a"]);
    assert_eq!(member_counts(&four), [0, 2, 2]);
    assert!(four.contains("2 of 4 left, 3 needed"));
}

#[test]
fn partitioned_members_do_not_form_a_quorum() {
    let html = render_after_failure(Preset::ThreeSites, &["site-a", "line-bc"]);
    assert_eq!(member_counts(&html), [0, 2, 1]);
    assert!(html.contains("2 running, but too few reach each other"));
}

/// A permalink can encode states that the figure has no buttons for, such as a custom placement.
#[test]
fn links_open_with_any_placement_and_command() {
    let domain = DomainId::numbered;
    let write = Command::Write {
        via: MemberId::numbered(2),
        replicate_to: None,
    };

    let domains = vec![
        Domain {
            name: "h1".into(),
            kind: DomainKind::Host,
        },
        Domain {
            name: "site-1".into(),
            kind: DomainKind::Site,
        },
    ];
    let custom_members = vec![
        Member::voter("m1", Dependencies::all([domain(0), domain(1)])),
        Member::voter("m2", Dependencies::all([domain(1)])),
        Member {
            process: ProcessState::Unstarted,
            ..Member::learner("m3", Dependencies::default())
        },
    ];
    let placement = Placement::new(domains, custom_members, vec![]).expect("a valid placement");
    let custom = Plan::new(placement, Settings::default(), None).expect("a valid plan");

    let cases = [
        (
            Plan::from_preset(Preset::TwoSites),
            vec![fail(Preset::TwoSites, "vpn")],
            [2, 1, 0],
        ),
        (
            Plan::from_preset(Preset::TwoSites),
            vec![fail(Preset::TwoSites, "vpn"), write],
            [2, 1, 0],
        ),
        (
            Plan::from_preset(Preset::HubAndSpoke),
            vec![fail(Preset::HubAndSpoke, "site-a")],
            [0, 2, 1],
        ),
        (
            Plan::from_preset(Preset::OneHypervisor),
            vec![
                fail(Preset::OneHypervisor, "switch-1"),
                Command::Repair(domain_set(Preset::OneHypervisor, "switch-1")),
            ],
            [3, 0, 0],
        ),
        (
            Plan::from_preset(Preset::ThreeSites),
            vec![
                fail(Preset::ThreeSites, "site-a"),
                fail(Preset::ThreeSites, "line-bc"),
            ],
            [0, 2, 1],
        ),
        (
            Plan::from_preset(Preset::TwoSites),
            vec![Command::MoveLeader(MemberId::numbered(2))],
            [3, 0, 0],
        ),
        (
            Plan::from_preset(Preset::TwoSites),
            vec![fail(Preset::TwoSites, "site-a")],
            [0, 1, 2],
        ),
        (custom, vec![], [2, 0, 1]),
    ];
    for (plan, commands, expected) in cases {
        for lang in Lang::ALL {
            let html = figure_html("quorum", &plan.permalink(&commands), lang);
            assert_eq!(
                (count(&html, "role", "alert"), member_counts(&html)),
                (0, expected),
                "{commands:?}"
            );
        }
    }
}
