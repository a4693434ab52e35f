//! The five small figures of the `volumes` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

async fn start_pod(figure: &MountedFigure, node: &str) {
    figure
        .click(&format!("[data-node={node}] [data-action=start-pod]"))
        .await;
}

fn pods(figure: &MountedFigure, scope: &str) -> Vec<String> {
    figure.attributes(&format!("{scope} [data-pod]"), "data-pod")
}

#[wasm_bindgen_test]
async fn a_pvc_gets_one_volume_which_is_deleted_with_it() {
    let figure = MountedFigure::new("provision").await;
    assert_eq!(figure.count(".file-disk.present, .call"), 0);
    figure.click_action("create-claim").await;
    figure.assert_verdict_contains("pv-1 was provisioned for the PVC");
    figure.click_action("create-claim").await;
    assert_eq!(figure.outcome(), "claim-exists");
    assert_eq!(figure.attribute(".file-disk.present", "aria-label"), "pv-1");
    figure.click_action("delete-claim").await;
    assert_eq!(figure.count(".file-disk.present"), 0);
}

#[wasm_bindgen_test]
async fn the_class_decides_the_kind_of_a_new_disk_only() {
    let figure = MountedFigure::new("provision").await;
    figure.click_action("create-claim").await;
    assert_eq!(figure.text(".central .call"), "CreateVolume");
    figure.click("[data-value=fast]").await;
    assert_eq!(figure.text(".file"), "HDD");
    figure.click_action("delete-claim").await;
    assert_eq!(figure.text(".central .call"), "DeleteVolume");
    figure.click_action("create-claim").await;
    assert_eq!(figure.text(".file"), "SSD");
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_mount_needs_an_attach() {
    let figure = MountedFigure::new("attach-mount").await;
    figure.click_action("mount").await;
    assert_eq!(figure.text(".refusal"), "not attached");
    assert_eq!(figure.attributes(".waiting", "data-pod"), ["web-1"]);
    figure
        .click("[data-node=node-a] [data-action=attach]")
        .await;
    assert_eq!(figure.count(".refusal, [data-pod]:not(.waiting)"), 0);
    assert_eq!(figure.text(".central .call"), "ControllerPublishVolume");
    figure.click_action("mount").await;
    assert_eq!(pods(&figure, "[data-attached=true]"), ["web-1"]);
    assert_eq!(figure.text(".call"), "NodePublishVolume");
    assert_eq!(figure.count("[data-node=node-a] .called"), 1);
    figure
        .click("[data-node=node-b] [data-action=attach]")
        .await;
    assert_eq!(
        (figure.count(".central .no-call"), figure.count(".call")),
        (1, 0)
    );
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn a_second_pod_shares_the_volume_and_a_second_node_is_refused() {
    let figure = MountedFigure::new("sharing").await;
    start_pod(&figure, "node-a").await;
    start_pod(&figure, "node-b").await;
    assert_eq!(pods(&figure, "[data-node=node-a]"), ["web-1", "web-2"]);
    assert_eq!(pods(&figure, "[data-node=node-b]"), ["web-3"]);
    assert_eq!(figure.attributes(".waiting", "data-pod"), ["web-3"]);
    assert_eq!(figure.text(".right .refusal"), "held by node-a");
    figure.assert_verdict_contains("Multi-Attach");

    figure
        .click("[data-node=node-a] [data-action=stop-pods]")
        .await;
    assert_eq!(pods(&figure, "[data-attached=true]"), ["web-3"]);
    assert_eq!(
        figure.text(".file ol"),
        "web-1: 2 teaweb-2: 1 riceweb-3: 3 miso"
    );
}

#[wasm_bindgen_test]
async fn only_a_forced_move_damages_the_volume() {
    let figure = MountedFigure::new("moving").await;
    figure.click_action("detach").await;
    assert_eq!(figure.text(".left .refusal"), "still mounted");
    for (actions, all_pods, garbled) in [
        (["unmount-all", "detach"], &["web-2"][..], 0),
        (["reset", "force-detach"], &["web-1", "web-2"], 2),
    ] {
        for action in actions {
            figure.click_action(action).await;
        }
        start_pod(&figure, "node-b").await;
        assert_eq!(
            figure.attributes("[data-attached=true]", "data-node"),
            ["node-b"]
        );
        assert_eq!(pods(&figure, "[data-node]"), all_pods);
        assert_eq!(figure.count(".garbled"), garbled);
    }
    figure.click_action("unmount-all").await;
    assert_eq!(
        figure.count(".garbled"),
        2,
        "the damage outlasts the writers"
    );
}

#[wasm_bindgen_test]
async fn a_detach_waits_until_a_cut_off_node_confirms_the_unmount() {
    let figure = MountedFigure::new("moving").await;
    figure.click_action("cut-off").await;
    figure.click_action("unmount-all").await;
    assert_eq!(figure.outcome(), "unmount-unconfirmed");
    figure.click_action("detach").await;
    assert_eq!(figure.text(".left .refusal"), "unconfirmed");
    assert_eq!(pods(&figure, ".cut-off[data-attached=true]"), ["web-1"]);
    figure.click_action("cut-off").await;
    figure.click_action("detach").await;
    assert_eq!(
        figure.count("[data-pod], [data-attached=true], .refusal"),
        0
    );
}

#[wasm_bindgen_test]
async fn only_wait_for_first_consumer_provisions_where_the_pod_is() {
    let figure = MountedFigure::new("zones").await;
    let clusters_with =
        |selector| figure.attributes(&format!(":has(> {selector})"), "data-binding");
    figure.click_action("create-claim").await;
    assert_eq!(clusters_with(".volume .present"), ["Immediate"]);
    figure.click_action("start-pod").await;
    assert_eq!(clusters_with(".volume.left"), ["Immediate"]);
    assert_eq!(clusters_with(".pods .waiting"), ["Immediate"]);
    assert_eq!(clusters_with(".volume.right"), ["WaitForFirstConsumer"]);
    assert_eq!(clusters_with(".node [data-pod]"), ["WaitForFirstConsumer"]);
    assert_eq!(
        clusters_with(".milestones .node-chosen + .provisioning"),
        ["WaitForFirstConsumer"]
    );
}
