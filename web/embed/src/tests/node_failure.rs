//! The behavior of the `node-failure` figure.

use super::harness::{MountedFigure, wait_for_render};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Event, HtmlInputElement};

const SLIDER: &str = "[data-action=fix-time]";

/// Mounts the figure and answers its opening question. `guess` is the number of minutes until the
/// pod recovers, or `never`.
async fn after_guessing(guess: &str) -> MountedFigure {
    let figure = MountedFigure::new("node-failure").await;
    figure.click(&format!(".quiz [data-value='{guess}']")).await;
    figure
}

/// Returns the selector of the card for a fix.
fn card(fix: &str) -> String {
    format!("[data-action=fix][data-value='{fix}']")
}

fn slider(figure: &MountedFigure) -> HtmlInputElement {
    let element = figure.mount.node.query_selector(SLIDER).ok().flatten();
    element.expect("the slider is shown").unchecked_into()
}

async fn slide_to(figure: &MountedFigure, minutes: u8) {
    let slider = slider(figure);
    slider.set_value(&minutes.to_string());
    let event = Event::new("input").expect("a valid event type");
    slider.dispatch_event(&event).expect("a valid event");
    wait_for_render().await;
}

#[wasm_bindgen_test]
async fn answer_is_hidden_until_the_reader_has_guessed() {
    let figure = MountedFigure::new("node-failure").await;
    assert_eq!(figure.count("[data-action=fix]"), 0);
    assert!(!figure.text("[data-lesson]").contains("waits for node-a"));
    assert_eq!(
        figure.attributes(".suggested", "data-value"),
        ["1", "6", "11", "never"]
    );

    figure.click("[data-value='11']").await;
    assert_eq!(figure.outcome(), "termination-unconfirmed");
    figure.assert_verdict_contains("never recovers on its own");
    figure.assert_verdict_contains("detach timer starts once the old pod is gone");
    assert_eq!(figure.count("[data-correct=false]"), 1);
}

#[wasm_bindgen_test]
async fn following_the_hints_reaches_each_goal_of_the_tour() {
    let figure = after_guessing("never").await;
    for (outcome, verdict) in [
        ("ok", "6–7 min"),
        ("ok", "within 1 min"),
        ("concurrent-writers", "Two pods write"),
        ("ok", "node-a itself confirms"),
    ] {
        figure.click(".suggested").await;
        assert_eq!(figure.outcome(), outcome);
        figure.assert_verdict_contains(verdict);
    }
    assert_eq!(figure.count("[data-role=takeaway]"), 1);
}

#[wasm_bindgen_test]
async fn immediate_force_delete_is_too_early() {
    let figure = after_guessing("6").await;
    figure.click(&card("force delete")).await;
    slide_to(&figure, 9).await;
    assert_eq!(
        figure.attribute(SLIDER, "aria-valuetext"),
        "act after 9 min"
    );
    slide_to(&figure, 0).await;
    figure.assert_verdict_contains("still does not recover");
    figure.assert_verdict_contains("Too early");

    // A single undo reverts both moves of the slider, back to its default of 10 minutes.
    figure.click_action("undo").await;
    assert_eq!(slider(&figure).value(), "10", "one drag is one undo step");
}

#[wasm_bindgen_test]
async fn immediate_taint_of_a_running_node_causes_two_writers() {
    let figure = after_guessing("never").await;
    slide_to(&figure, 0).await;
    figure.choose("failure", "network").await;
    figure.click(&card("out-of-service")).await;
    assert!(figure.text(&card("out-of-service")).contains("two writers"));
    assert_eq!(figure.attribute(".verdict", "data-tone"), "rejected");
    figure.assert_verdict_contains("Two pods write");
}

#[wasm_bindgen_test]
async fn a_correct_guess_stays_marked_correct_after_the_settings_change() {
    let figure = after_guessing("never").await;
    figure.choose("workload", "Deployment").await;
    figure.choose("volume", "ReadWriteMany").await;
    figure.assert_verdict_contains("recovers on its own in about 6 min");
    assert_eq!(figure.count("[data-correct=true]"), 1);
}

#[wasm_bindgen_test]
async fn powering_the_node_on_does_not_risk_a_second_writer() {
    let figure = after_guessing("never").await;
    figure.choose("workload", "Deployment").await;
    figure.choose("volume", "ReadWriteMany").await;
    assert_eq!(figure.attribute(&card("repair"), "data-risk"), "one-writer");
}

#[wasm_bindgen_test]
async fn waits_that_are_too_short_for_a_label_are_in_the_legend() {
    let figure = after_guessing("never").await;
    figure.click(&card("force delete")).await;
    let legend = figure.text(".legend");
    // The text of an entry is its number, directly followed by its label.
    for entry in [
        "1until NotReady",
        "2toleration",
        "3unconfirmed",
        "4detach timer",
    ] {
        assert!(legend.contains(entry), "{entry:?} in {legend:?}");
    }
    assert_eq!(figure.count(".bar.waiting .key"), 4);
}

#[wasm_bindgen_test]
async fn permalink_restores_the_state() {
    let figure = after_guessing("6").await;
    figure.click(&card("delete Node")).await;
    figure.choose("volume", "ReadWriteMany").await;
    let code = figure.attribute("[data-permalink]", "data-permalink");
    assert_eq!(code, "v1.node-failure.AQEAA8DPJAEBLA.597637");

    let other = MountedFigure::with_state("node-failure", &code).await;
    assert_eq!(
        other.attribute(&card("delete Node"), "aria-pressed"),
        "true"
    );
    other.assert_verdict_contains("web-0 runs on node-b");
}
