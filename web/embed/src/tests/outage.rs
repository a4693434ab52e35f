//! The behavior of the figures of the `outage` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

async fn toggle(figure: &MountedFigure, domain: &str) {
    figure.click(&format!("[data-domain={domain}]")).await;
}

fn failed_domains(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-failed=true]", "data-domain")
}

fn unavailable_services(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-health=down]", "data-name")
}

#[wasm_bindgen_test]
async fn requests_depend_on_every_component_except_etcd() {
    let figure = MountedFigure::new("request-path").await;
    for (part, outcome, failed_path) in [
        ("etcd", "no-quorum", "write"),
        ("load-balancer", "load-balancer-down", "request"),
        ("vpn", "no-route", "request"),
        ("node", "no-working-endpoints", "request"),
        ("storage", "storage-down", "request"),
    ] {
        figure.click(&format!("[data-part={part}]")).await;
        assert_eq!(figure.outcome(), outcome);
        assert_eq!(
            figure.count(&format!("li:has([data-part={part}]) .queue i")),
            8
        );
        assert_eq!(
            figure.attributes("[data-succeeds=false]", "data-path"),
            [failed_path]
        );
    }
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_fault_stops_everything_in_its_box() {
    let figure = MountedFigure::new("shared-domains").await;
    assert_eq!(figure.count("button[data-domain]"), 4);
    toggle(&figure, "site-a").await;
    assert_eq!(
        figure.count("[data-enclosure=site-a] [data-failed=false]"),
        0
    );
    assert_eq!(unavailable_services(&figure).len(), 5);
    toggle(&figure, "hv-a").await;
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_third_site_saves_etcd_but_not_the_volumes() {
    let figure = MountedFigure::new("third-site").await;
    toggle(&figure, "site-a").await;
    figure.choose("example", "three-sites").await;
    assert_eq!(unavailable_services(&figure), ["db", "wiki"]);
}

#[wasm_bindgen_test]
async fn quorum_and_service_fail_independently() {
    let figure = MountedFigure::new("outage").await;
    toggle(&figure, "hv-a").await;
    assert_eq!(figure.outcome(), "no-quorum");
    assert_eq!(failed_domains(&figure), ["hv-a", "cp-1", "cp-2"]);
    assert_eq!(unavailable_services(&figure), ["etcd"]);
    assert!(figure.text(".evidence").contains("Error from server"));

    toggle(&figure, "lb-a").await;
    assert_eq!(figure.outcome(), "no-service");
    assert_eq!(failed_domains(&figure), ["lb-a"]);
    assert!(figure.text(".evidence").contains("Unable to connect"));
    assert_eq!(unavailable_services(&figure), ["web", "db", "shop", "wiki"]);
}

#[wasm_bindgen_test]
async fn changing_the_cluster_replays_the_outage() {
    let figure = MountedFigure::new("outage").await;
    toggle(&figure, "lb-a").await;
    figure.choose("example", "three-sites").await;
    assert_eq!(figure.outcome(), "ok", "another load balancer is available");
    assert!(unavailable_services(&figure).is_empty());

    toggle(&figure, "lb-a").await;
    assert!(
        failed_domains(&figure).is_empty(),
        "a second click restores it"
    );
}

#[wasm_bindgen_test]
async fn an_unavailable_app_with_running_pods_shows_the_cause() {
    let figure = MountedFigure::new("outage").await;
    // The pod count and the status are separate elements, so no space separates their text.
    for (domain, app, text) in [
        ("lb-a", "web", "3/3down: no load balancer"),
        ("vpn", "shop", "1/1down: no route to pods"),
        ("store-a", "db", "2/2down: hung on storage"),
    ] {
        toggle(&figure, domain).await;
        let row = figure.text(&format!("[data-name={app}]"));
        assert!(row.contains(text), "{row}");
    }
}

#[wasm_bindgen_test]
async fn machines_are_nested_in_their_failure_domains() {
    let figure = MountedFigure::new("outage").await;
    let selector =
        "[data-enclosure=site-a] [data-enclosure=rack-a1] [data-enclosure=hv-a] .machine";
    assert_eq!(figure.attributes(selector, "data-domain"), ["cp-1", "cp-2"]);
}

#[wasm_bindgen_test]
async fn the_verdict_tells_each_step_of_the_recovery() {
    let figure = MountedFigure::new("outage").await;
    toggle(&figure, "node-a1").await;
    for (event, verdict) in ["cannot use wiki", "avoid unreachable", "replacement pod"]
        .into_iter()
        .enumerate()
    {
        figure.show_event(event).await;
        figure.assert_verdict_contains(verdict);
    }
}
