//! The behavior of the figures of the `quorum` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

async fn toggle(figure: &MountedFigure, domain: &str) {
    figure.click(&format!("[data-domain={domain}]")).await;
}

async fn write_in(figure: &MountedFigure, site: &str) {
    let position = if site == "site-a" { "first" } else { "last" };
    let button = format!("[data-action=write]:{position}-child");
    figure.click(&button).await;
}

async fn move_to(figure: &MountedFigure, host: &str) {
    figure
        .click(&format!("[data-domain={host}] [data-action=move]"))
        .await;
}

/// Returns the state of each member, separated by spaces: `writes` if it accepts writes, `stale` if
/// it serves only serializable reads, or `down`.
fn member_states(figure: &MountedFigure) -> String {
    figure.attributes("[data-member]", "data-state").join(" ")
}

/// Returns whether `all`, `some` or `none` of the running voting members accept writes.
fn writes(figure: &MountedFigure) -> String {
    figure.attribute("[data-figure]", "data-writes")
}

/// Returns the members that are marked as leaders.
fn marked_leaders(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-member]:has(.crown)", "data-member")
}

/// Returns the failure domains that are marked as single points of failure.
fn single_points(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-domain]:has(> .single-point)", "data-domain")
}

#[wasm_bindgen_test]
async fn three_sites_survive_a_site_failure_but_two_sites_or_one_isp_may_not() {
    let figure = MountedFigure::new("quorum").await;
    toggle(&figure, "site-b").await;
    assert_eq!(writes(&figure), "all");
    toggle(&figure, "site-b").await;
    toggle(&figure, "site-a").await;
    assert_eq!(writes(&figure), "none");
    assert_eq!(member_states(&figure), "down down stale");

    figure.choose("placement", "three-sites").await;
    assert_eq!(writes(&figure), "all");
    assert_eq!(member_states(&figure), "down writes writes");
    figure
        .assert_verdict_contains("Replayed the failure of site-a. With two sites, writes stopped");

    toggle(&figure, "site-a").await;
    figure.choose("placement", "shared-isp").await;
    toggle(&figure, "isp").await;
    assert_eq!(member_states(&figure), "stale stale stale");
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_host_a_power_supply_and_a_link_each_fail_and_recover() {
    let figure = MountedFigure::new("quorum").await;
    for (domain, states, availability) in [
        ("host-1", "down writes writes", "all"),
        ("ups-a", "down down stale", "none"),
        ("array-a", "down down stale", "none"),
        ("vpn", "writes writes stale", "some"),
    ] {
        toggle(&figure, domain).await;
        assert_eq!(member_states(&figure), states, "{domain}");
        assert_eq!(writes(&figure), availability, "{domain}");
        let switch = format!("[data-domain={domain}]");
        assert_eq!(figure.attribute(&switch, "aria-checked"), "false");
        toggle(&figure, domain).await;
        assert_eq!(member_states(&figure), "writes writes writes");
    }
}

#[wasm_bindgen_test]
async fn the_leader_is_marked() {
    let figure = MountedFigure::new("quorum").await;
    assert_eq!(marked_leaders(&figure), ["m1"]);
    toggle(&figure, "host-1").await;
    assert_eq!(marked_leaders(&figure), ["m2"]);
    toggle(&figure, "host-2").await;
    assert!(marked_leaders(&figure).is_empty());
}

#[wasm_bindgen_test]
async fn reads_fail_too_without_quorum() {
    let figure = MountedFigure::new("quorum").await;
    toggle(&figure, "site-a").await;
    figure.assert_verdict_contains("Ordinary reads fail on m3 too");
}

#[wasm_bindgen_test]
async fn the_vpn_delays_a_write_only_if_the_leader_or_the_client_is_behind_it() {
    let figure = MountedFigure::new("partition").await;
    for (leader, site, latency) in [
        ("m1", "site-a", 0),
        ("m1", "site-b", 20),
        ("m3", "site-b", 20),
        ("m3", "site-a", 40),
    ] {
        figure.click(&format!("[data-member={leader}]")).await;
        write_in(&figure, site).await;
        figure.assert_verdict_contains(&format!("the VPN added {latency} ms"));
    }
}

#[wasm_bindgen_test]
async fn an_isolated_leader_is_replaced_and_causes_no_split_brain() {
    let figure = MountedFigure::new("partition").await;
    figure.click("[data-member=m3]").await;
    toggle(&figure, "vpn").await;
    figure.show_event(0).await;
    assert_eq!(member_states(&figure), "stale stale stale");
    assert_eq!(marked_leaders(&figure), ["m3"]);
    write_in(&figure, "site-a").await;
    figure.assert_verdict_contains("The write hangs");
    assert_eq!(figure.attributes(".suggested", "data-action"), ["step"]);

    figure.click_action("step").await;
    assert_eq!(member_states(&figure), "writes writes stale");
    assert_eq!(marked_leaders(&figure), ["m1", "m3"]);

    figure.click_action("step").await;
    assert_eq!(marked_leaders(&figure), ["m1"]);
    assert_eq!(figure.count(".steps li"), 3);

    write_in(&figure, "site-b").await;
    assert_eq!(figure.outcome(), "leader-unreachable");
    figure.assert_verdict_contains("never becomes a second cluster");

    toggle(&figure, "vpn").await;
    assert_eq!(member_states(&figure), "writes writes writes");
    assert_eq!(marked_leaders(&figure), ["m1"]);
}

#[wasm_bindgen_test]
async fn a_slow_vpn_stops_writes_only_once_its_vote_is_needed() {
    let figure = MountedFigure::new("slow-vpn").await;
    figure.slide("[data-action=round-trip]", "5").await;
    assert_eq!(marked_leaders(&figure), ["m1"]);
    figure.click_action("toggle-leader").await;
    assert_eq!(member_states(&figure), "down stale stale");
    assert_eq!(figure.attribute("[role=switch]", "aria-checked"), "false");
    for (event, verdict) in ["heartbeats stop", "m2 asks m3", "m2 starts over"]
        .into_iter()
        .enumerate()
    {
        figure.show_event(event).await;
        figure.assert_verdict_contains(verdict);
        assert_eq!(figure.count("[data-state=writes], .crown"), 0);
    }
    figure.slide("[data-action=round-trip]", "4").await;
    figure.assert_verdict_contains("800 ms per commit, jitter");
}

#[wasm_bindgen_test]
async fn only_a_third_site_removes_every_single_point_of_failure() {
    let figure = MountedFigure::new("placement").await;
    assert_eq!(single_points(&figure), ["site-a", "host-1"]);
    move_to(&figure, "host-2").await;
    assert_eq!(single_points(&figure), ["site-a"]);
    move_to(&figure, "host-4").await;
    assert_eq!(single_points(&figure), ["site-b"]);
    figure.click("[data-member=m3]").await;
    move_to(&figure, "host-5").await;
    assert!(single_points(&figure).is_empty() && figure.has_takeaway());
    figure.click_action("undo").await;
    assert_eq!(single_points(&figure), ["site-b"]);
}

#[wasm_bindgen_test]
async fn a_learner_adds_no_vote_but_a_voting_member_does() {
    let figure = MountedFigure::new("placement").await;
    figure.choose("fourth", "learner").await;
    assert_eq!(figure.count("[aria-label=site-c] [data-state=learner]"), 1);
    assert_eq!(figure.count(".votes li"), 3);
    assert_eq!(single_points(&figure), ["site-a", "host-1"]);

    figure.choose("fourth", "voter").await;
    assert_eq!(figure.count(".votes li"), 4);
    figure.assert_verdict_contains("leaves 2 of 4 votes, and 3 are needed");
}

#[wasm_bindgen_test]
async fn a_design_is_marked_one_failure_at_a_time() {
    let figure = MountedFigure::new("placement").await;
    move_to(&figure, "host-2").await;
    figure.show_event(0).await;
    figure.assert_verdict_contains("Without site-a, writes stop");
    assert_eq!(member_states(&figure), "down down stale");
    assert_eq!(figure.count(".single-point, .survived"), 1);
    figure.play("[data-action=step]").await;
    assert_eq!(member_states(&figure), "writes writes down");
    figure.assert_verdict_contains("one always has at least half the votes");
    figure.play("[data-action=step]").await;
    assert_eq!(
        figure.attributes("[data-domain]:has(> .survived)", "data-domain"),
        ["site-b"]
    );
}

#[wasm_bindgen_test]
async fn writes_pile_up_behind_one_switch_and_commit_when_it_is_back() {
    let figure = MountedFigure::new("majority").await;
    for (domain, states, waiting) in [
        ("host-3", "writes writes down", 0),
        ("switch-a", "down down stale", 10),
        ("switch-a", "writes writes writes", 0),
    ] {
        toggle(&figure, domain).await;
        assert_eq!(member_states(&figure), states, "{domain}");
        assert_eq!(figure.count(".pile i"), waiting, "{domain}");
        assert_eq!(figure.count(".evidence") == 1, waiting > 0, "{domain}");
    }
    assert!(figure.text(".stream").contains("committed 32"));
}
