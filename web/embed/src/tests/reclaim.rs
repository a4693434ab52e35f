//! The behavior of the figures of the `reclaim` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

/// Mounts the figure and deletes the PVC and then the pod.
async fn after_deleting_both() -> MountedFigure {
    let figure = MountedFigure::new("reclaim").await;
    figure.click_action("claim").await;
    assert_eq!(figure.outcome(), "claim-in-use");
    figure.click_action("pod").await;
    figure
}

/// Returns the name and phase of each PV that exists.
fn volumes(figure: &MountedFigure) -> Vec<String> {
    let names = figure.attributes("[data-phase]", "data-volume");
    let phases = figure.attributes("[data-phase]", "data-phase");
    let volumes = names.iter().zip(phases);
    volumes
        .map(|(name, phase)| format!("{name} {phase}"))
        .collect()
}

#[wasm_bindgen_test]
async fn delete_removes_the_data_with_the_pvc() {
    let figure = after_deleting_both().await;
    assert_eq!(figure.outcome(), "deleted");
    assert!(volumes(&figure).is_empty());
    assert_eq!(figure.count(".file del"), 3);
}

#[wasm_bindgen_test]
async fn retain_is_too_late_only_once_the_pv_is_gone() {
    let figure = after_deleting_both().await;
    figure.click_action("policy").await;
    assert_eq!(figure.outcome(), "deleted");
    figure.assert_verdict_contains("too late");

    for action in ["reset", "claim", "policy"] {
        figure.click_action(action).await;
    }
    figure.assert_verdict_contains("Just in time");
    figure.click_action("pod").await;
    assert_eq!(volumes(&figure), ["pv-1 Released"]);
}

#[wasm_bindgen_test]
async fn retained_pv_binds_only_after_it_is_reserved() {
    let figure = MountedFigure::new("rebind").await;
    figure.click_action("claim").await;
    assert_eq!(volumes(&figure), ["pv-1 Released", "pv-2 Bound"]);
    assert_eq!(
        figure.attributes("[data-volume]:has(.file li)", "data-volume"),
        ["pv-1"]
    );

    for action in ["claim", "reserve", "claim"] {
        figure.click_action(action).await;
    }
    assert_eq!(figure.outcome(), "ok");
    assert_eq!(volumes(&figure), ["pv-1 Bound"]);
}

#[wasm_bindgen_test]
async fn recreated_pvc_is_also_protected_while_in_use() {
    let figure = after_deleting_both().await;
    for action in ["claim", "pod", "claim"] {
        figure.click_action(action).await;
    }
    figure.assert_verdict_contains("not deleted yet");
}
