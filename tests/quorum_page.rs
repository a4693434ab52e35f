//! The lesson `quorum` as HTML, on the host and without a browser.

#[path = "support/html.rs"]
mod html;

use html::{count, lesson};
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::{Plan, Text};
use tsunagu_model::quorum::{Command, Domains};
use tsunagu_words::Lang;

/// The lesson after these domains of a placement were lost, in English.
fn without(text: Text, names: &[&str]) -> String {
    let placement = text.placement();
    let lost =
        names.iter().map(|name| Command::Fail(Domains::one(placement.domain_named(name).expect("known"))));
    lesson("quorum", &Plan::text(text).link(&lost.collect::<Vec<_>>()), Lang::En, true)
}

/// How many members write, answer old reads, and are down.
fn members(html: &str) -> [usize; 3] {
    ["writes", "stale", "down"].map(|state| count(html, "data-state", state))
}

#[test]
fn the_first_screen_poses_the_question_and_one_site_stands_out() {
    let html = lesson("quorum", "", Lang::En, true);
    assert!(html.contains("If one site loses power, does the other carry on?"));
    assert_eq!(html.matches("of-2 next").count(), 1, "site-a");
    assert_eq!(members(&html), [3, 0, 0]);
    for role in ["verdict", "log"] {
        assert_eq!(count(&html, "data-role", role), 1, "{role}");
    }
    for domain in ["site-a", "site-b", "vpn", "host-1", "host-2", "host-3", "switch-a", "ups-a"] {
        assert_eq!(count(&html, "data-domain", domain), 1, "{domain}");
    }
}

/// The article's table, row by row.
#[test]
fn each_row_of_the_article_s_table_is_seen() {
    let rows = [
        (Text::TwoSites, "site-b", [2, 0, 1], "Writes go on: 2 of 3 votes left, 2 needed."),
        (Text::TwoSites, "site-a", [0, 1, 2], "Writes stop: 1 of 3 votes left, 2 needed."),
        (Text::SharedHypervisor, "host-1", [0, 1, 2], "Writes stop: 1 of 3 votes left, 2 needed."),
        (Text::TwoSites, "vpn", [2, 1, 0], "Only m1 and m2 can write."),
    ];
    for (text, lost, expected, said) in rows {
        let html = without(text, &[lost]);
        assert_eq!(members(&html), expected, "{lost}");
        assert!(html.contains(said), "{lost}: {html}");
    }
}

#[test]
fn a_fourth_vote_is_no_better_than_three() {
    assert_eq!(members(&without(Text::ThreeSites, &["site-a"])), [2, 0, 1]);
    let four = without(Text::FourVoters, &["site-a"]);
    assert_eq!(members(&four), [0, 2, 2]);
    assert!(four.contains("2 of 4 votes left, 3 needed") && four.contains("stops without site-a"));
}

#[test]
fn votes_that_do_not_reach_each_other_do_not_count() {
    let html = without(Text::ThreeSites, &["site-a", "line-bc"]);
    assert_eq!(members(&html), [0, 2, 1]);
    assert!(html.contains("2 votes run, but too few reach each other"));
}

/// Bodies that the lesson before this one made: its pictures, its own placements, what operators did, what was kept.
#[test]
fn links_of_old_still_open() {
    let bodies = [
        ("two--sites..100.1000..f2", [2, 1, 0]),
        ("two--sites..100.1000..f2.w2", [2, 1, 0]),
        ("hub--and--spoke..100.1000..f0", [0, 2, 1]),
        ("one--hypervisor..100.1000..f1.r1", [3, 0, 0]),
        ("three--sites..100.1000..f0.f5", [0, 2, 1]),
        ("two--sites..100.1000..a.m4.1.0.s3", [4, 0, 0]),
        ("k1.three--sites.two--sites..100.1000..f0", [0, 1, 2]),
        ("p1.2.h1.host.site--1.site.3.m1.vs.0_1.m2.vs.1.m3.lu..0..100.1000.", [2, 0, 1]),
    ];
    for (body, expected) in bodies {
        let (plan, done) = Plan::read(body).unwrap_or_else(|bad| panic!("{body}: {bad:?}"));
        let code = permalink::encode("quorum", body);
        assert_eq!(plan.link(&done), code, "one link for one state");
        for lang in Lang::ALL {
            let html = lesson("quorum", &code, lang, true);
            assert_eq!((count(&html, "role", "alert"), members(&html)), (0, expected), "{body}");
        }
    }
}
