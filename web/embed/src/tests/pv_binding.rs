//! Browser tests of the `pv-binding` figure, which shows which static PV a PVC binds to, and why.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

fn volume_outcomes(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-volume]", "data-outcome")
}

#[wasm_bindgen_test]
async fn after_the_first_click_every_pv_shows_whether_it_matches() {
    let figure = MountedFigure::new("pv-binding").await;
    assert_eq!(
        volume_outcomes(&figure),
        ["not-checked"; 6],
        "the answer is hidden"
    );

    figure.click("[data-volume=pv-1] button").await;
    figure.assert_verdict_contains("10G is less than 10Gi");
    assert_eq!(
        volume_outcomes(&figure),
        [
            "volume-too-small",
            "storage-class-mismatch",
            "outranked",
            "ok",
            "volume-already-bound",
            "not-checked",
        ]
    );

    figure.choose("size", "10G").await;
    figure.assert_verdict_contains("data binds to pv-1");
}

#[wasm_bindgen_test]
async fn wait_for_first_consumer_binds_a_pv_that_the_pod_can_use() {
    let figure = MountedFigure::new("pv-binding").await;
    figure.choose("size", "10G").await;
    figure.choose("node", "node-b").await;
    assert_eq!(figure.outcome(), "volume-node-affinity-conflict");
    assert_eq!(
        figure.attributes("[data-phase]", "data-phase"),
        ["Bound", "Pending"]
    );

    figure.choose("binding", "WaitForFirstConsumer").await;
    assert_eq!(figure.outcome(), "ok");
    assert_eq!(figure.attribute("[data-volume=pv-3]", "data-outcome"), "ok");
    figure.assert_verdict_contains("PVC recreated");
}

#[wasm_bindgen_test]
async fn each_field_is_shown_on_the_object_that_has_it() {
    let figure = MountedFigure::new("pv-binding").await;
    assert_eq!(
        figure.attributes("[data-kind=PersistentVolumeClaim] fieldset", "data-control"),
        ["size", "mode", "class"]
    );
    assert_eq!(
        figure.text("[data-kind=StorageClass] legend"),
        "volumeBindingMode"
    );
    assert_eq!(figure.text("[data-kind=Pod] legend"), "nodeSelector");
}

#[wasm_bindgen_test]
async fn omitting_the_class_selects_the_default_storage_class() {
    let figure = MountedFigure::new("pv-binding").await;
    figure.choose("class", "absent").await;
    assert_eq!(figure.text("[data-kind=StorageClass] header b"), "standard");
    assert_eq!(figure.attribute("[data-volume=new]", "data-outcome"), "ok");
}
