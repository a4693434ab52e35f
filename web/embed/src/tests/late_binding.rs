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
async fn users_empty_the_pool_only_if_they_come_faster_than_it_refills() {
    let figure = figure_after("cold-start", &["send-user"; 4]).await;
    figure.assert_verdict_contains("User 4 waited ≈15.9 s without the pool, and ≈0.2 s with it");

    figure.click_rapidly("[data-action=send-user]", 4).await;
    assert_eq!(figure.outcome(), "cold-start");
    figure.assert_verdict_contains("falls back to a cold start");
    assert_eq!(figure.count("[data-side=warm] [data-wait=pull]"), 1);
}

#[wasm_bindgen_test]
async fn deleting_the_pod_strikes_out_the_files_unless_they_are_unmounted() {
    let figure = figure_after("unmount", &["delete-pod"]).await;
    assert_eq!(figure.outcome(), "files-wiped");
    assert_eq!(figure.text(".file li:first-child del"), "thesis.md");

    let figure = figure_after("unmount", &["unmount", "delete-pod"]).await;
    assert_eq!(figure.outcome(), "files-kept");
    assert_eq!((figure.count(".file li"), figure.count("del")), (3, 0));
}

#[wasm_bindgen_test]
async fn a_mount_on_the_node_appears_in_the_pod() {
    let figure = figure_after("host-mount", &["signal"]).await;
    assert_eq!(figure.outcome(), "signal-before-mount");
    assert!(figure.text(".evidence").ends_with("late-bind signal..."));
    assert_eq!(figure.count(".entry.present"), 0);
    figure.click_action("mount").await;
    assert_eq!(
        figure.count(".host .mount.present, .sandbox .mount.present"),
        2
    );
    figure.click_action("signal").await;
    assert_eq!(figure.text(".file li:last-child"), "warm-1.log");
    assert!(figure.text(".evidence").ends_with("mounted successfully!"));
}

#[wasm_bindgen_test]
async fn without_host_to_container_the_pod_sees_only_the_ready_file() {
    let figure = figure_after("host-mount", &["mount", "signal", "HostToContainer"]).await;
    assert_eq!(figure.outcome(), "working-outside-volume");
    assert_eq!(figure.count(".sandbox .mount.present"), 0);
    assert_eq!(figure.count(".sandbox .ready.present"), 1);
}

#[wasm_bindgen_test]
async fn without_force_shared_the_pod_sees_neither_mount_nor_ready_file() {
    let figure = figure_after("host-mount", &["force-shared", "mount", "signal"]).await;
    assert_eq!(figure.outcome(), "ready-not-visible");
    assert_eq!(figure.count(".host .present"), 2);
    assert_eq!(figure.count(".sandbox .present"), 0);
}

#[wasm_bindgen_test]
async fn each_switch_sets_the_expected_outcome_and_a_second_click_reverts_it() {
    let figure = MountedFigure::new("late-binding").await;
    for (switch, outcome) in [
        ("claim-finalizer", "files-wiped"),
        ("stop-agent", "concurrent-writers"),
        ("unmount", "files-wiped"),
        ("release", "never-terminates"),
    ] {
        figure.click_action(switch).await;
        assert_eq!(figure.outcome(), outcome, "{switch}");
        figure.click_action(switch).await;
        assert_eq!(figure.outcome(), "ok", "{switch}");
    }
    figure.assert_verdict_contains("warm-2 resumes with all files");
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
