//! Browser tests of the interactive `volumes` demo. The *verdict* is the status message that
//! explains the result of the last action.

use super::harness::{MountedFigure, wait_for_render};
use wasm_bindgen_test::wasm_bindgen_test;

const NEW_CLAIM: &str = "this is a new PVC";

/// The `volumes` figure.
struct Demo {
    figure: MountedFigure,
}

/// The state of the volume and its pods, as drawn in the demo's diagram.
#[derive(Debug, PartialEq)]
struct DiagramState {
    /// The zone of the volume, or an empty string.
    zone: String,
    is_provisioned: bool,
    attached_nodes: Vec<String>,
    /// The pods that mount the volume, as `node/pod`.
    pods: Vec<String>,
    /// The pods whose termination is unconfirmed, as `node/pod`.
    unconfirmed_pods: Vec<String>,
}

impl Demo {
    /// Starts with only the PVC, under the given settings.
    async fn new(settings: &[(&str, &str)]) -> Demo {
        let figure = MountedFigure::new("volumes").await;
        for (control, value) in settings {
            figure.choose(control, value).await;
        }
        Demo { figure }
    }

    /// Performs comma-separated actions, such as `attach node-a, detach`.
    async fn run(&self, actions: &str) {
        for action in actions.split(", ") {
            match action.split_once(' ') {
                Some((action, node)) => {
                    let button = format!("[data-node={node}] [data-action={action}]");
                    self.figure.click(&button).await;
                }
                None => self.figure.click_action(action).await,
            }
        }
    }

    async fn assert_accepts(&self, actions: &str) {
        for action in actions.split(", ") {
            self.run(action).await;
            assert_eq!(self.figure.outcome(), "ok", "{action}");
        }
    }

    /// Asserts that an action is rejected with an explanation, changes nothing and can be undone.
    async fn assert_rejects(&self, action: &str, rule: &str) {
        let (diagram, verdict) = (self.diagram(), self.figure.verdict());
        self.run(action).await;
        assert_eq!(self.figure.outcome(), rule);
        assert_eq!(self.diagram(), diagram);
        assert_ne!(self.figure.verdict(), verdict);
        self.run("undo").await;
        assert_eq!(self.figure.outcome(), "ok");
        // Only the click on a setting says that the PVC is new.
        if !verdict.contains(NEW_CLAIM) {
            assert_eq!(self.figure.verdict(), verdict);
        }
    }

    fn diagram(&self) -> DiagramState {
        let pods = |filter: &str| {
            let on_node = |node: &str| {
                let selector = format!("[data-node={node}] [data-pod]{filter}");
                let names = self.figure.attributes(&selector, "data-pod");
                names.iter().map(|pod| format!("{node}/{pod}")).collect()
            };
            let per_node: [Vec<String>; 2] = ["node-a", "node-b"].map(on_node);
            per_node.concat()
        };
        DiagramState {
            zone: self.figure.attribute("[data-figure]", "data-volume-zone"),
            is_provisioned: self
                .figure
                .count("[data-provisioned=true] .file-disk.present")
                == 1,
            attached_nodes: self.figure.attributes("[data-attached=true]", "data-node"),
            pods: pods(":not([data-unconfirmed])"),
            unconfirmed_pods: pods("[data-unconfirmed]"),
        }
    }
}

#[wasm_bindgen_test]
async fn the_hints_teach_the_chapter_in_its_order() {
    let figure = MountedFigure::new("volumes").await;
    let script = include_str!("../../../figures/hints/volumes.txt");
    let (_, english) = script.split_once("# CSI and volumes\n").expect("a title");
    let mut outcomes = Vec::new();
    for line in english.lines() {
        let (margin, text) = line.split_at(4);
        if margin.trim().is_empty() {
            let text = text.trim();
            figure.assert_verdict_contains(text.rsplit("] ").next().unwrap_or(text));
            continue;
        }
        assert!(figure.text(".hint-or-takeaway").ends_with(text), "{line}");
        if !figure.has_takeaway() {
            figure.click_suggestion().await;
            outcomes.push(figure.outcome());
            assert_eq!(figure.count(".garbled") > 0, outcomes.len() == 8, "{line}");
        }
    }
    outcomes.retain(|it| it != "ok");
    assert_eq!(
        outcomes,
        ["attached-elsewhere", "still-mounted", "zone-mismatch"]
    );
    assert!(figure.has_takeaway());
}

/// The clicks that the paragraph below the book's demo describes, by a reader who ignores the hints.
#[wasm_bindgen_test]
async fn the_chapters_paragraph_has_the_books_results_and_makes_its_points() {
    let demo = Demo::new(&[]).await;
    let says = |words| demo.figure.assert_verdict_contains(words);

    demo.assert_accepts("attach node-a, mount node-a, mount node-a")
        .await;
    says("2 pods on node-a share pv-1, although it is ReadWriteOnce");
    says("“Once” counts nodes");
    demo.assert_accepts("mount node-a").await;
    let drawn = "[data-pod]:not(.visually-hidden)";
    assert_eq!(
        demo.figure.attributes(drawn, "data-pod"),
        ["web-1", "web-2", "web-3"]
    );

    demo.run("attach node-b").await;
    assert_eq!(demo.figure.outcome(), "attached-elsewhere");
    says("ReadWriteOnce allows only one node");
    demo.run("detach").await;
    assert_eq!(demo.figure.outcome(), "still-mounted");
    demo.assert_accepts("force-detach").await;
    assert!(demo.diagram().attached_nodes.is_empty());

    demo.figure.choose("zones", "on").await;
    says("fixed the volume in zone-a");
    demo.run("attach node-b").await;
    assert_eq!(demo.figure.outcome(), "zone-mismatch");
    says("Immediate fixed the volume's zone");

    demo.figure.choose("binding", "WaitForFirstConsumer").await;
    assert!(!demo.diagram().is_provisioned);
    demo.assert_accepts("attach node-b").await;
    says("WaitForFirstConsumer lets the volume's zone follow the pod");
    demo.assert_accepts("mount node-b").await;
    assert_eq!(demo.diagram().zone, "zone-b");
    assert_eq!(demo.diagram().pods, ["node-b/web-1"]);

    assert!(demo.figure.has_takeaway());
    assert_eq!(demo.figure.count("details"), 0);
}

#[wasm_bindgen_test]
async fn a_volume_is_provisioned_then_attached_then_mounted() {
    let demo = Demo::new(&[]).await;
    assert_eq!(
        demo.figure.attributes("[data-stage]", "data-stage"),
        ["provision", "attach", "mount"]
    );
    assert!(demo.diagram().is_provisioned);
    demo.assert_rejects("mount node-a", "not-attached-here")
        .await;
    demo.assert_accepts("attach node-a").await;
    demo.assert_rejects("mount node-b", "not-attached-here")
        .await;
    demo.assert_accepts("mount node-a").await;
    assert_eq!(demo.diagram().pods, ["node-a/web-1"]);
}

#[wasm_bindgen_test]
async fn read_write_once_blocks_an_attach_to_a_second_node() {
    let demo = Demo::new(&[]).await;
    demo.assert_accepts("attach node-a").await;
    demo.assert_rejects("attach node-b", "attached-elsewhere")
        .await;
    demo.run("attach node-b").await;
    demo.figure.assert_verdict_contains("Multi-Attach");
    assert_eq!(demo.figure.count(".attachment.right.blocked"), 1);
}

#[wasm_bindgen_test]
async fn a_volume_cannot_be_detached_while_it_is_mounted() {
    let demo = Demo::new(&[]).await;
    demo.assert_accepts("attach node-a, mount node-a").await;
    demo.assert_rejects("detach", "still-mounted").await;
    demo.assert_accepts("unmount-all, detach, attach node-b, mount node-b")
        .await;
    assert_eq!(demo.diagram().attached_nodes, ["node-b"]);
    assert_eq!(demo.diagram().pods, ["node-b/web-1"]);
}

#[wasm_bindgen_test]
async fn force_detach_leaves_an_unconfirmed_pod_and_risks_two_writers() {
    let demo = Demo::new(&[]).await;
    demo.assert_accepts("attach node-a, mount node-a, force-detach")
        .await;
    assert!(demo.diagram().attached_nodes.is_empty());
    assert_eq!(demo.diagram().unconfirmed_pods, ["node-a/web-1"]);
    demo.assert_accepts("attach node-b, mount node-b").await;
    assert_eq!(demo.diagram().pods, ["node-b/web-2"]);
    assert_eq!(demo.diagram().unconfirmed_pods, ["node-a/web-1"]);
    demo.figure
        .assert_verdict_contains("Two nodes may be writing");
}

#[wasm_bindgen_test]
async fn read_only_many_attaches_to_both_nodes() {
    let demo = Demo::new(&[("mode", "ReadOnlyMany")]).await;
    demo.assert_accepts("attach node-a, attach node-b").await;
    assert_eq!(demo.diagram().attached_nodes, ["node-a", "node-b"]);
    demo.figure
        .assert_verdict_contains("does not itself prevent writes");
}

#[wasm_bindgen_test]
async fn read_write_many_is_mounted_on_both_nodes() {
    let demo = Demo::new(&[("mode", "ReadWriteMany")]).await;
    demo.assert_accepts("attach node-a, attach node-b, mount node-b, mount node-a, mount node-b")
        .await;
    assert_eq!(demo.diagram().attached_nodes, ["node-a", "node-b"]);
    assert_eq!(
        demo.diagram().pods,
        ["node-a/web-2", "node-b/web-1", "node-b/web-3"]
    );
}

#[wasm_bindgen_test]
async fn read_write_once_pod_allows_one_node_and_one_pod() {
    let demo = Demo::new(&[("mode", "ReadWriteOncePod")]).await;
    demo.assert_accepts("attach node-b").await;
    demo.assert_rejects("attach node-a", "attached-elsewhere")
        .await;
    demo.assert_accepts("mount node-b").await;
    demo.assert_rejects("mount node-b", "single-pod-only").await;
    demo.run("attach node-a").await;
    demo.figure
        .assert_verdict_contains("allows one pod in the whole cluster");
    assert!(!demo.figure.verdict().contains("Multi-Attach"));
}

#[wasm_bindgen_test]
async fn immediate_binding_provisions_in_a_zone_that_node_b_cannot_reach() {
    let demo = Demo::new(&[("zones", "on")]).await;
    assert_eq!(demo.diagram().zone, "zone-a");
    assert_eq!(demo.figure.count(".volume.left .file-disk.present"), 1);
    demo.assert_rejects("attach node-b", "zone-mismatch").await;
}

#[wasm_bindgen_test]
async fn wait_for_first_consumer_provisions_in_the_zone_of_the_first_node() {
    let demo = Demo::new(&[("zones", "on"), ("binding", "WaitForFirstConsumer")]).await;
    assert!(!demo.diagram().is_provisioned);
    demo.assert_rejects("mount node-a", "not-provisioned").await;
    demo.assert_accepts("attach node-b").await;
    assert_eq!(demo.diagram().zone, "zone-b");
    assert_eq!(demo.diagram().attached_nodes, ["node-b"]);
    demo.assert_accepts("detach").await;
    demo.assert_rejects("attach node-a", "zone-mismatch").await;
}

#[wasm_bindgen_test]
async fn a_setting_starts_afresh_and_can_be_undone() {
    let demo = Demo::new(&[]).await;
    let opening = demo.diagram();
    demo.run("attach node-b, mount node-b").await;
    let before = demo.diagram();
    demo.figure.choose("mode", "ReadWriteMany").await;
    assert_eq!(demo.diagram(), opening);
    demo.figure.assert_verdict_contains("lets many nodes write");
    demo.figure.assert_verdict_contains(NEW_CLAIM);
    demo.run("undo").await;
    assert_eq!(demo.diagram(), before);
}

#[wasm_bindgen_test]
async fn reset_keeps_the_settings() {
    let demo = Demo::new(&[("zones", "on"), ("binding", "WaitForFirstConsumer")]).await;
    demo.assert_accepts("attach node-a, reset, attach node-b")
        .await;
    assert_eq!(demo.diagram().zone, "zone-b");
}

#[wasm_bindgen_test]
async fn the_verdict_tells_an_attached_node_from_one_that_has_pods() {
    let demo = Demo::new(&[("mode", "ReadWriteMany")]).await;
    demo.run("attach node-a, attach node-b, mount node-a, mount node-a")
        .await;
    demo.figure
        .assert_verdict_contains("2 pods on node-a share");
    demo.run("mount node-b, force-detach").await;
    demo.figure
        .assert_verdict_contains("3 pods on node-a and node-b may still be using");
}

#[wasm_bindgen_test]
async fn a_file_share_is_bound_to_a_zone_only_as_a_simplification() {
    let demo = Demo::new(&[("zones", "on"), ("mode", "ReadWriteMany")]).await;
    demo.assert_accepts("attach node-a").await;
    demo.run("attach node-b").await;
    assert_eq!(demo.figure.outcome(), "zone-mismatch");
    demo.figure.assert_verdict_contains("usually spans zones");
}

#[wasm_bindgen_test]
async fn repeating_an_action_is_accepted_and_changes_nothing() {
    let demo = Demo::new(&[]).await;
    let unattached = demo.diagram();
    demo.assert_accepts("detach, unmount-all, force-detach")
        .await;
    assert_eq!(demo.diagram(), unattached);
    demo.assert_accepts("attach node-a, attach node-a").await;
    assert_eq!(demo.diagram().attached_nodes, ["node-a"]);
    demo.figure.assert_verdict_contains("Nothing changes");
}

#[wasm_bindgen_test]
async fn undo_steps_through_the_history_and_stops_at_its_start() {
    let demo = Demo::new(&[]).await;
    let snapshot = || (demo.diagram(), demo.figure.outcome(), demo.figure.verdict());
    let actions = "attach node-a, attach node-b, mount node-a, mount node-a, detach, \
                   force-detach, attach node-b, mount node-b, unmount-all, attach node-a";
    let mut snapshots = vec![snapshot()];
    for action in actions.split(", ") {
        demo.run(action).await;
        snapshots.push(snapshot());
    }
    // The loop ends with one extra click, which must leave the state unchanged.
    for expected in snapshots.iter().rev().skip(1).chain(snapshots.first()) {
        demo.run("undo").await;
        assert_eq!(&snapshot(), expected);
    }
}

#[wasm_bindgen_test]
async fn clearing_the_mount_removes_the_figure() {
    let mut figure = MountedFigure::new("volumes").await;
    figure.mount.clear();
    wait_for_render().await;
    assert_eq!(figure.count("*"), 0);
}
