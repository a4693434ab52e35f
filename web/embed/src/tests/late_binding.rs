//! The behavior of the figures of the `late-binding` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

/// Mounts a figure and clicks the controls with these `data-action` names.
async fn figure_after(slug: &str, actions: &[&str]) -> MountedFigure {
    let figure = MountedFigure::new(slug).await;
    for action in actions {
        figure.click_action(action).await;
    }
    figure
}

#[wasm_bindgen_test]
async fn warm_start_is_faster_unless_the_pool_is_empty() {
    let figure = figure_after("cold-start", &["start"]).await;
    assert_eq!(figure.outcome(), "warm-start");
    figure.assert_verdict_contains("About 15.8 s with a new pod, and 155 ms with the pool");
    figure.show_event(1).await;
    figure.assert_verdict_contains("the new pod is still starting");
    assert_eq!(figure.count("[data-side=warm] rect"), 5);
    assert_eq!(figure.count("[data-side=cold] rect"), 1);

    figure.choose("conditions", "empty-pool").await;
    assert_eq!(figure.outcome(), "cold-start");
    figure.assert_verdict_contains("15.9 s with the pool");
    figure.show_event(0).await;
    assert_eq!(figure.count("rect"), 0);
}

#[wasm_bindgen_test]
async fn every_duration_is_an_estimate_or_links_to_its_source() {
    let figure = figure_after("cold-start", &["start"]).await;
    assert_eq!(
        figure.count("li:not(.estimate):not(:has(a[href^='https://']))"),
        0
    );
    assert_eq!(figure.count("li.estimate"), 5);
}

#[wasm_bindgen_test]
async fn a_used_pod_does_not_return_to_the_pool() {
    let figure = figure_after("sandbox-claim", &["claim"]).await;
    assert_eq!(
        figure.attribute(".claimed [data-pod]", "data-pod"),
        "warm-1"
    );
    assert_eq!(figure.count(".session, .template"), 0);
    figure.click_action("pause").await;
    assert_eq!(
        figure.attributes("[data-pod]", "data-pod"),
        ["warm-2", "warm-3"]
    );
}

#[wasm_bindgen_test]
async fn a_mount_on_the_node_appears_in_the_pod() {
    let figure = figure_after("host-mount", &["signal"]).await;
    assert_eq!(figure.outcome(), "signal-before-mount");
    figure.assert_verdict_contains("Refused");
    assert!(figure.text(".evidence").ends_with("late-bind signal..."));
    assert_eq!(figure.count(".entry.present, .pool, .template"), 0);
    figure.click_action("mount").await;
    assert_eq!(
        figure.count(".host .mount.present, .sandbox .mount.present"),
        2
    );
    figure.click_action("signal").await;
    figure.assert_verdict_contains("warm-1 wrote a file to data-1");
    assert!(figure.text(".evidence").ends_with("mounted successfully!"));
}

#[wasm_bindgen_test]
async fn claim_adopts_a_pod_and_the_pool_refills() {
    let figure = figure_after("warm-pool", &["claim"]).await;
    assert_eq!(figure.attribute(".sandbox", "data-pod"), "warm-1");
    assert_eq!(
        figure.attributes(".pool [data-pod]", "data-pod"),
        ["warm-2", "warm-3"]
    );
    assert_eq!(figure.count(".pool [data-running=false]"), 1);

    figure.click_action("mount").await;
    assert_eq!(figure.count(".pool [data-running=false]"), 0);
}

#[wasm_bindgen_test]
async fn paused_session_resumes_in_another_pod_with_its_files() {
    let figure = figure_after("warm-pool", &["claim", "mount", "signal", "pause"]).await;
    assert_eq!(figure.outcome(), "paused");
    assert_eq!(figure.count(".sandbox[data-pod]"), 0);

    figure.click_action("claim").await;
    figure.click_action("mount").await;
    assert_ne!(figure.attribute(".sandbox", "data-pod"), "warm-1");
    assert!(figure.text(".sandbox .mount").contains("2 files"));
    figure.click_action("signal").await;
    assert_eq!(figure.outcome(), "resumed");
}

#[wasm_bindgen_test]
async fn without_host_to_container_the_pod_sees_only_the_ready_file() {
    let figure = figure_after(
        "warm-pool",
        &["claim", "mount", "signal", "HostToContainer"],
    )
    .await;
    assert_eq!(figure.outcome(), "working-outside-volume");
    assert_eq!(figure.count(".sandbox .mount.present"), 0);
    assert_eq!(figure.count(".sandbox .ready.present"), 1);
    figure.assert_verdict_contains("Replayed");
}

#[wasm_bindgen_test]
async fn without_force_shared_the_pod_sees_neither_mount_nor_ready_file() {
    let figure = figure_after("warm-pool", &["force-shared", "claim", "mount", "signal"]).await;
    assert_eq!(figure.outcome(), "ready-not-visible");
    assert_eq!(figure.count(".host .present"), 2);
    assert_eq!(figure.count(".sandbox .present"), 0);
}

#[wasm_bindgen_test]
async fn each_switch_sets_the_expected_outcome_and_a_second_click_reverts_it() {
    let figure = MountedFigure::new("late-binding").await;
    for (switch, outcome) in [
        ("claim-finalizer", "files-wiped"),
        ("pod-finalizer", "ok"),
        ("mount", "work-lost"),
        ("ready", "never-started"),
        ("stop-agent", "concurrent-writers"),
        ("unmount", "files-wiped"),
        ("release", "never-terminates"),
        ("drain", "files-wiped"),
    ] {
        figure.click_action(switch).await;
        assert_eq!(figure.outcome(), outcome, "{switch}");
        figure.click_action(switch).await;
        assert_eq!(figure.outcome(), "ok", "{switch}");
    }
    figure.assert_verdict_contains("warm-2 resumes with all files");
}

#[wasm_bindgen_test]
async fn several_steps_can_be_skipped_at_once() {
    let figure = figure_after("late-binding", &["unmount", "pod-finalizer"]).await;
    assert_eq!(
        figure.attributes("[aria-checked=false]", "data-action"),
        ["pod-finalizer", "unmount"]
    );
    assert_eq!(figure.outcome(), "files-wiped");
}

#[wasm_bindgen_test]
async fn each_step_describes_its_effect() {
    let figure = figure_after("late-binding", &["unmount"]).await;
    assert!(figure.text("[data-stage=unmount]").contains("Skipped"));
    assert!(
        figure
            .text("[data-stage=release]")
            .contains("The kubelet wipes data-1")
    );
    let steps = figure.count(".frames > li");
    assert_eq!(figure.count(".frames .text > span:not(:empty)"), steps);
}
