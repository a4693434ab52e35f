//! The links to figures in `tests/stored` keep opening, and that file only grows.
//! `web/playground/src/state/tests/stored.rs` opens its other samples.

use crate::pages::html::{between, figure_html};
use serde_json::{Value, json};
use std::process::Command;
use tsunagu_figures::figure::Figure;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::{host_mount, steps};
use tsunagu_lessons::node_failure::{self, unreachable};
use tsunagu_lessons::outage::{inquiry, request_path, shop};
use tsunagu_lessons::pv_binding::{self, static_provisioning};
use tsunagu_lessons::quorum::{self, partition, placement};
use tsunagu_lessons::{permalink, reclaim, rollout, volumes};
use tsunagu_model::cluster::examples;
use tsunagu_model::volume;
use tsunagu_site::lessons::figures;
use tsunagu_tests::stored::{PATH, TEXT, assert_all_open, samples, variants};

/// The `data-*` attributes that describe the state of a figure, rather than its drawing.
const STATE: &str = "outcome playback provisioned volume-zone binding failure node attached pod \
    unconfirmed volume phase policy status leader writes member domain part user state flows works \
    files correct kind";

/// Returns the state that a figure's HTML shows, in words such as `node=node-a` and `on=Recreate`.
fn facts(html: &str) -> Vec<String> {
    let mut facts = Vec::new();
    for tag in between(html, "<", ">") {
        let value = |name: &str| between(tag, &format!(" {name}=\""), "\"").pop();
        for name in STATE.split(' ') {
            facts.extend(value(&format!("data-{name}")).map(|value| format!("{name}={value}")));
        }
        let control = value("data-value")
            .or(value("data-action"))
            .unwrap_or_default();
        match value("aria-checked").or(value("aria-pressed")) {
            Some("true") => facts.push(format!("on={control}")),
            Some(_) => facts.push(format!("off={control}")),
            None if tag.contains(" checked") => facts.push(format!("on={control}")),
            None if value("class") == Some("notice") => facts.push("notice".into()),
            None => {}
        }
    }
    facts.iter().map(|fact| fact.replace(' ', "_")).collect()
}

#[test]
fn every_link_to_a_figure_opens_its_state() {
    assert_all_open("figure link", |sample| {
        let link = sample.stored.as_str().unwrap();
        let facts = facts(&figure_html(
            link.split('.').nth(1).unwrap(),
            link,
            Lang::En,
        ));
        // A figure may come to draw more, but what it has shown must stay, in the same order.
        let mut shown = facts.iter();
        let is_kept = |expected: &str| expected.split(' ').all(|fact| shown.any(|it| it == fact));
        let is_whole = sample.opens.as_str().is_some_and(is_kept) && facts[0] != "notice";
        (!is_whole).then(|| facts.join(" ").into())
    });
}

/// Returns what the samples of some figures contain, as JSON with the names of the variants.
fn contents<T>(slugs: &[&str]) -> String
where
    T: serde::Serialize + serde::de::DeserializeOwned,
{
    let read = |link: Value| {
        let link = permalink::decode(link.as_str()?).unwrap();
        slugs
            .contains(&link.figure)
            .then(|| permalink::read::<T>(&link.body).unwrap())
    };
    let links = samples("figure link")
        .into_iter()
        .map(|sample| sample.stored);
    json!(Vec::from_iter(links.filter_map(read))).to_string()
}

#[test]
fn the_samples_cover_every_figure_and_every_action() {
    let (mut covered, mut missing) = (Vec::new(), Vec::new());
    macro_rules! cover {
        ($slugs:expr, $state:ty: $($choice:ty),*) => {
            let contents = contents::<$state>(&$slugs);
            assert_ne!(contents, "[]", "{:?} has no sample", $slugs);
            covered.extend($slugs);
            $(for name in variants::<$choice>() {
                if !contents.contains(&format!("\"{name}\"")) {
                    missing.push(format!("{}::{name}", stringify!($choice)));
                }
            })*
        };
    }
    cover!(volumes::Scene::ALL.map(volumes::Scene::slug), (volumes::Settings, Vec<volumes::UserAction>):
        volumes::UserAction, volumes::Class, volume::AccessMode, volume::VolumeBindingMode);
    cover!(["rollout"], rollout::FigureState: rollout::Setup, rollout::Target);
    cover!(["unreachable"], Vec<unreachable::Click>: unreachable::UserAction, examples::Failure);
    cover!(["downtime", "failover", "node-failure"], node_failure::FigureState:
        node_failure::Guess, examples::Workload, examples::Failure, examples::Fix);
    cover!(pv_binding::Scene::ALL.map(pv_binding::Scene::slug), Vec<pv_binding::UserAction>:
        pv_binding::UserAction, static_provisioning::Field);
    cover!(["reclaim", "rebind"], Vec<reclaim::UserAction>: reclaim::UserAction);
    cover!(["unmount", "host-mount"], Vec<host_mount::Action>:
        host_mount::Action, host_mount::Step, host_mount::Setting);
    cover!(["late-binding"], Vec<steps::Omission>: steps::Omission);
    cover!(["cold-start"], Vec<tsunagu_lessons::late_binding::platform::Arrival>:);
    cover!(["majority"], quorum::majority::SingleFailure:);
    cover!(["slow-vpn"], quorum::slow_vpn::SlowVpn:);
    cover!(["partition"], Vec<partition::Click>: partition::Click, partition::Side, partition::Stage);
    cover!(["placement"], placement::Layout: placement::Host, placement::FourthMember);
    cover!(["quorum"], quorum::FigureState: tsunagu_model::quorum::Command, quorum::Preset, tsunagu_model::quorum::DomainKind);
    cover!(["outage"], Vec<inquiry::Click>: inquiry::Click, inquiry::Shop);
    cover!(["request-path"], Vec<request_path::Click>: shop::Part);

    for Figure { slug, .. } in figures() {
        if !covered.contains(slug) || !TEXT.contains(&format!(".{slug}.")) {
            missing.push(slug.to_string());
        }
    }
    assert!(missing.is_empty(), "{PATH} has no sample of {missing:?}");
}

/// A copy of the source without its history has nothing to compare.
#[test]
fn no_committed_line_has_changed() {
    let log = Command::new("git")
        .args([
            "log",
            "--reverse",
            "--patch",
            "--format=",
            "--no-color",
            "--",
            PATH,
        ])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .unwrap();
    let log = String::from_utf8(log.stdout).unwrap();
    let committed = log.lines().filter(|line| line.starts_with("+{"));
    let mut lines = TEXT.lines();
    for (number, line) in (1..).zip(committed) {
        assert_eq!(
            lines.next(),
            Some(&line[1..]),
            "line {number} of {PATH} must stay"
        );
    }
}
