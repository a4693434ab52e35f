//! Repeats 41 runs of clicks that were recorded in the demo of the book chapter "CSI and volumes"
//! (see the README), and requires the same volume, node and number of pods after each click.

use serde_json::{Value, json};
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Session, Setting, UserAction};
use tsunagu_model::volume::VolumeBindingMode::{Immediate, WaitForFirstConsumer};

const RUNS: &str = include_str!("../vectors/demo-clicks.jsonl");

#[test]
fn every_click_has_the_result_that_it_has_in_the_book() {
    let (mut runs, mut clicks) = (0, 0);
    for line in RUNS.lines() {
        let run: Value = serde_json::from_str(line).expect("a line of JSON");
        let mut demo = Session::opening(Scene::Full);
        for (number, step) in (1..).zip(run["steps"].as_array().expect("a list")) {
            let control = step["click"].as_str().expect("a name");
            click(&mut demo, control);
            let shown = describe(demo.cluster(), control);
            assert_eq!(shown, *step, "click {number} of {}", run["id"]);
            clicks += 1;
        }
        runs += 1;
    }
    assert_eq!((runs, clicks), (41, 812), "the file is incomplete");
}

fn click(demo: &mut Session, control: &str) {
    match control {
        "attach node-a" => demo.apply(UserAction::Attach(NODE_A)),
        "attach node-b" => demo.apply(UserAction::Attach(NODE_B)),
        "mount node-a" => demo.apply(UserAction::Mount(NODE_A)),
        "mount node-b" => demo.apply(UserAction::Mount(NODE_B)),
        "unmount-all" => demo.apply(UserAction::UnmountAll),
        "detach" => demo.apply(UserAction::Detach),
        "force-detach" => demo.apply(UserAction::ForceDetach),
        "zones off" => demo.choose(Setting::Zones(false)),
        "zones on" => demo.choose(Setting::Zones(true)),
        "binding Immediate" => demo.choose(Setting::Binding(Immediate)),
        "binding WaitForFirstConsumer" => demo.choose(Setting::Binding(WaitForFirstConsumer)),
        _ => panic!("unknown control: {control}"),
    }
}

/// Returns a cluster in the format of a recorded step. The book forgets the pods at a force detach,
/// so unconfirmed ones are not counted.
fn describe(cluster: &Cluster, control: &str) -> Value {
    let attached = match [NODE_A, NODE_B].map(|node| cluster.is_attached_to(node)) {
        [false, false] => None,
        [true, false] => Some("node-a"),
        [false, true] => Some("node-b"),
        [true, true] => Some("both"),
    };
    json!({
        "click": control,
        "provisioned": cluster.volume().is_some(),
        "attached": attached,
        "pods": cluster.volume().map_or(0, |volume| volume.mount_count()),
    })
}
