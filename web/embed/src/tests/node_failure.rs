//! The behavior of the figures of the `node-failure` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

const SLIDER: &str = "[data-action=fix-time]";

/// Returns the selector of the card for a fix.
fn card(fix: &str) -> String {
    format!("[data-action=fix][data-value='{fix}']")
}

#[wasm_bindgen_test]
async fn only_the_node_that_still_runs_corrupts_the_file() {
    let figure = MountedFigure::new("unreachable").await;
    let kubectl = |failure| figure.text(&format!("[data-failure={failure}] pre"));
    assert_eq!(kubectl("power"), kubectl("network"));
    assert!(kubectl("power").ends_with("Terminating"));
    assert_eq!(
        figure
            .text("[data-failure=power]")
            .replace("Cluster B", "Cluster A"),
        figure.text("[data-failure=network]")
    );
    assert_eq!(
        (figure.count(".suggested"), figure.count("[data-node]")),
        (2, 0)
    );
    for failure in ["power", "network"] {
        figure
            .click(&format!("[data-failure={failure}] [data-action=force]"))
            .await;
    }
    assert_eq!(kubectl("power"), kubectl("network"));
    assert_eq!(
        figure.attributes("[data-failure]:has(.garbled)", "data-failure"),
        ["network"]
    );
    assert!(figure.has_takeaway());

    // The old pod runs throughout, and nothing is damaged until the new one writes too.
    for (event, attached, verdict) in [
        (0, &["node-a"][..], "alive, and still writing"),
        (1, &[], "without asking node-a"),
        (2, &["node-b"], "without asking node-a"),
    ] {
        figure.show_event(event).await;
        figure.assert_verdict_contains(verdict);
        let nodes = |filter| {
            figure.attributes(
                &format!("[data-failure=network] .node{filter}"),
                "data-node",
            )
        };
        assert_eq!(nodes("[data-attached=true]"), attached);
        assert_eq!(nodes(":has([data-pod])"), ["node-a"]);
        assert_eq!(figure.count(".garbled"), 0);
    }

    figure.click_action("reset").await;
    figure
        .click("[data-failure=power] [data-action=force]")
        .await;
    for action in ["power-off", "force"] {
        figure
            .click(&format!("[data-failure=network] [data-action={action}]"))
            .await;
    }
    figure.assert_verdict_contains("the file is intact");
}

#[wasm_bindgen_test]
async fn answer_is_hidden_until_the_reader_has_guessed() {
    let figure = MountedFigure::new("downtime").await;
    assert!(!figure.text("[data-figure]").contains("waits for node-a"));
    assert_eq!(
        figure.attributes(".suggested", "data-value"),
        ["11", "15", "20", "never"]
    );

    figure.click("[data-value='11']").await;
    assert_eq!(figure.outcome(), "termination-unconfirmed");
    figure.assert_verdict_contains("never recovers on its own");
    figure.assert_verdict_contains("the old pod is never removed, so the timer never starts");
    assert_eq!(figure.count("[data-correct=false]"), 1);
}

#[wasm_bindgen_test]
async fn a_fix_shows_its_result_only_once_it_is_tried() {
    let figure = MountedFigure::new("failover").await;
    for (fix, verdict) in [
        ("repair", "node-a itself confirms"),
        ("force delete", "6–7 min"),
        ("out-of-service", "within 1 min"),
    ] {
        assert_eq!(figure.text(&format!("{} strong", card(fix))), "?");
        figure.click(&card(fix)).await;
        figure.assert_verdict_contains(verdict);
    }
    assert!(figure.has_takeaway());
    assert!(
        !figure.text(".fix-options").contains('?'),
        "they stay, for comparison"
    );
}

#[wasm_bindgen_test]
async fn the_verdict_follows_the_clock() {
    let figure = MountedFigure::new("node-failure").await;
    figure.choose("failure", "network").await;
    figure.click(&card("out-of-service")).await;
    figure.show_event(1).await;
    assert_eq!(figure.outcome(), "taint-tolerated");
    figure.assert_verdict_contains("node-a is NotReady");
    figure.show_event(3).await;
    figure.assert_verdict_contains("The taint declares");
    assert_eq!(figure.count(".two-writers, .bar.running[data-lane='1']"), 0);
}

#[wasm_bindgen_test]
async fn immediate_force_delete_is_too_early() {
    let figure = MountedFigure::new("node-failure").await;
    figure.click(&card("force delete")).await;
    figure.slide(SLIDER, "9").await;
    assert_eq!(
        figure.attribute(SLIDER, "aria-valuetext"),
        "act after 9 min"
    );
    figure.slide(SLIDER, "0").await;
    figure.assert_verdict_contains("still does not recover");
    figure.assert_verdict_contains("Too early");

    // A single undo reverts both moves of the slider, back to its default of 10 minutes.
    figure.click_action("undo").await;
    assert_eq!(
        figure.attribute(SLIDER, "aria-valuetext"),
        "act after 10 min"
    );
}

#[wasm_bindgen_test]
async fn immediate_taint_of_a_running_node_causes_two_writers() {
    let figure = MountedFigure::new("node-failure").await;
    figure.slide(SLIDER, "0").await;
    figure.choose("failure", "network").await;
    figure.click(&card("out-of-service")).await;
    assert!(figure.text(&card("out-of-service")).contains("two writers"));
    assert_eq!(figure.attribute(".verdict", "data-tone"), "rejected");
    figure.assert_verdict_contains("Two pods write");
}

#[wasm_bindgen_test]
async fn a_deployment_with_shared_storage_recovers_unaided() {
    let figure = MountedFigure::new("node-failure").await;
    figure.choose("workload", "Deployment").await;
    figure.choose("volume", "ReadWriteMany").await;
    figure.assert_verdict_contains("recovers on its own in about 6 min");
    figure.choose("failure", "network").await;
    assert_eq!(figure.count(".two-writers"), 1);
}

#[wasm_bindgen_test]
async fn powering_the_node_on_does_not_risk_a_second_writer() {
    let figure = MountedFigure::new("node-failure").await;
    figure.choose("workload", "Deployment").await;
    figure.choose("volume", "ReadWriteMany").await;
    assert_eq!(figure.attribute(&card("repair"), "data-risk"), "one-writer");
}

#[wasm_bindgen_test]
async fn next_goes_from_event_to_event() {
    let figure = MountedFigure::new("downtime").await;
    figure.click("[data-value='20']").await;
    assert_eq!(figure.text("[data-action=step]"), "Rewind");
    for verdict in ["still Ready", "NotReady", "Terminating", "never recovers"] {
        figure.click_action("step").await;
        figure.assert_verdict_contains(verdict);
    }
}

#[wasm_bindgen_test]
async fn permalink_restores_the_state() {
    let figure = MountedFigure::new("node-failure").await;
    figure.click(&card("delete Node")).await;
    figure.choose("volume", "ReadWriteMany").await;
    let code = figure.attribute("[data-permalink]", "data-permalink");

    let other = MountedFigure::with_state("node-failure", &code).await;
    assert_eq!(
        other.attribute(&card("delete Node"), "aria-pressed"),
        "true"
    );
    other.assert_verdict_contains("web-0 runs on node-b");
}
