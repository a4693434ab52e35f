//! The behavior of the `rollout` figure.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

/// Mounts the figure, selects the Deployment configuration `setup`, and runs the update with the
/// new pod on `node`.
async fn update(setup: &str, node: &str) -> MountedFigure {
    let figure = MountedFigure::new("rollout").await;
    figure.choose("setup", setup).await;
    figure
        .click(&format!("[data-node={node}] [data-action=schedule]"))
        .await;
    figure
}

/// Returns the health of the app in each period of the timeline.
fn periods(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-bar]", "data-bar")
}

#[wasm_bindgen_test]
async fn update_on_the_same_node_briefly_has_two_writers() {
    let figure = update("default", "node-a").await;
    figure.assert_verdict_contains("no downtime");
    assert_eq!(figure.attributes("[data-pod]", "data-pod"), ["web-2"]);
    assert_eq!(periods(&figure), ["serving", "two-writers", "serving"]);

    figure.show_event(2).await;
    figure.assert_verdict_contains("both pods can write");
    assert_eq!(
        figure.attributes("[data-node=node-a] [data-pod]", "data-status"),
        ["Terminating", "Running"]
    );
}

#[wasm_bindgen_test]
async fn update_on_the_other_node_deadlocks() {
    let figure = update("default", "node-b").await;
    assert_eq!(figure.outcome(), "rollout-waiting");
    assert_eq!(figure.count(".wait"), 2);
    assert_eq!(
        figure.text(".evidence > :first-child").trim(),
        r#"Multi-Attach error for volume "pv-1" Volume is already used by pod(s) web-1"#
    );
    assert_eq!(periods(&figure), ["serving"]);
}

#[wasm_bindgen_test]
async fn recreate_replays_the_update_with_downtime_and_can_be_undone() {
    let figure = update("default", "node-b").await;
    figure.choose("setup", "recreate").await;
    figure.assert_verdict_contains("17 s of downtime");
    assert_eq!(figure.outcome(), "ok");
    assert_eq!(periods(&figure), ["serving", "down", "serving"]);

    figure.click_action("undo").await;
    assert_eq!(figure.outcome(), "rollout-waiting");
}

#[wasm_bindgen_test]
async fn no_surge_has_a_multi_attach_error_but_no_deadlock() {
    let figure = update("no-surge", "node-b").await;
    assert_eq!(figure.outcome(), "ok");
    assert_eq!(periods(&figure), ["serving", "down", "serving"]);

    figure.show_event(1).await;
    assert_eq!(figure.outcome(), "attached-elsewhere");
    assert_eq!(figure.count(".wait"), 0);
}

#[wasm_bindgen_test]
async fn read_write_many_has_two_writers_on_two_nodes() {
    let figure = update("read-write-many", "node-b").await;
    assert_eq!(periods(&figure), ["serving", "two-writers", "serving"]);

    figure.show_event(2).await;
    assert_eq!(figure.count("[data-attached=true]"), 2);
}

#[wasm_bindgen_test]
async fn the_file_shows_the_stall_and_the_handover() {
    let figure = update("recreate", "node-b").await;
    let writers = || figure.attributes(".file span", "data-writer").concat();
    assert_eq!(writers(), "111");
    figure.show_event(4).await;
    assert_eq!(writers(), "000");
}
