//! Browser tests of the `pv-binding` lesson, which shows which static PV a PVC binds to, and why.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

fn volume_outcomes(figure: &MountedFigure) -> Vec<String> {
    figure.attributes("[data-volume]", "data-outcome")
}

/// Bets on pv-4 in every round, and goes on to the editor.
async fn editor() -> MountedFigure {
    let figure = MountedFigure::new("pv-binding").await;
    for _ in 0..4 {
        figure.click("[data-volume=pv-4] button").await;
        figure.click_action("next-round").await;
    }
    figure
}

#[wasm_bindgen_test]
async fn after_the_bet_every_pv_shows_why_it_drops_out() {
    let figure = MountedFigure::new("pv-binding").await;
    figure.click("[data-volume=new] button").await;
    figure.assert_verdict_contains("Right. The pod starts on a new, empty PV");
    figure.click_action("next-round").await;
    assert_eq!(
        volume_outcomes(&figure),
        ["not-checked"; 6],
        "the answer is hidden"
    );

    figure.click("[data-volume=pv-3] button").await;
    figure.assert_verdict_contains("Not that one. The PVC gets all 20Gi of pv-4");
    assert_eq!(
        volume_outcomes(&figure),
        [
            "volume-too-small",
            "volume-too-small",
            "outranked",
            "ok",
            "volume-already-bound",
            "not-checked",
        ]
    );
    assert_eq!(figure.attributes(".rounds li", "class"), ["won", "lost"]);
}

#[wasm_bindgen_test]
async fn the_editor_goes_on_from_the_last_round() {
    let figure = editor().await;
    figure.assert_verdict_contains("web cannot start on node-b");
    figure.choose("binding", "WaitForFirstConsumer").await;
    figure.assert_verdict_contains("binds to pv-4");
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn wait_for_first_consumer_binds_a_pv_that_the_pod_can_use() {
    let figure = MountedFigure::new("pv-node").await;
    figure.choose("node", "node-b").await;
    assert_eq!(figure.outcome(), "volume-node-affinity-conflict");
    assert_eq!(
        figure.attributes("[data-phase]", "data-phase"),
        ["Bound", "Pending"]
    );

    figure.choose("binding", "WaitForFirstConsumer").await;
    assert_eq!(figure.outcome(), "ok");
    assert_eq!(figure.attribute("[data-volume=pv-4]", "data-outcome"), "ok");
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn each_field_is_shown_on_the_object_that_has_it() {
    let figure = editor().await;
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
async fn omitting_the_class_is_not_the_same_as_an_empty_one() {
    let figure = MountedFigure::new("pv-class").await;
    figure.choose("class", "absent").await;
    assert_eq!(
        figure.attributes("li[data-outcome=ok]", "data-volume"),
        ["new"]
    );
    figure.choose("class", "empty").await;
    assert_eq!(
        figure.attributes("li[data-outcome=ok]", "data-volume"),
        ["pv-2"]
    );
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_pv_of_10g_is_too_small_for_10gi() {
    let figure = MountedFigure::new("pv-size").await;
    assert_eq!(figure.count(":checked"), 0);
    for (size, outcomes) in [
        ("10Gi", ["volume-too-small", "ok"]),
        ("50Gi", ["volume-too-small"; 2]),
        ("10G", ["ok", "outranked"]),
    ] {
        figure.choose("size", size).await;
        assert_eq!(volume_outcomes(&figure), outcomes);
    }
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn only_the_empty_class_name_gets_the_restored_orders() {
    let figure = MountedFigure::new("pv-class").await;
    for (class, orders) in [("absent", 0), ("manual", 0), ("empty", 3)] {
        figure.choose("class", class).await;
        assert_eq!(figure.count(".seen li"), orders, "{class}");
        let is_rejected = figure.count("[data-tone=rejected]") == 1;
        assert_eq!(is_rejected, orders == 0, "{class}");
    }
}
