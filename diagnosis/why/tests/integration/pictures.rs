//! Tests the diagrams that show where a volume is attached, now and after each fix, and the links
//! that share a diagnostic.

use crate::support::{Input, case, cases};
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{NodePicture, NodeState, Picture, Pictures, PodState, diagnose_all, pictures};

fn pictures_of(text: &str) -> Vec<Pictures> {
    let observed = read(text);
    diagnose_all(&observed, Lang::En)
        .items
        .iter()
        .filter_map(|diagnostic| pictures(&observed, diagnostic))
        .collect()
}

/// Renders one line per node: its name, its volume in brackets, and its pods. A `?` marks a pod on
/// an unreachable node, which may or may not still use the volume.
fn render(picture: &Picture) -> Vec<String> {
    let node = |node: &NodePicture| {
        let pods = node.pods.iter().map(|pod| match pod.state {
            PodState::Using => format!(" {}", pod.name),
            PodState::Waiting => format!(" {} (waiting)", pod.name),
            PodState::Unconfirmed => format!(" {}?", pod.name),
        });
        format!(
            "{} [{}]{}",
            node.name,
            node.volume.as_deref().unwrap_or_default(),
            pods.collect::<String>()
        )
    };
    picture.nodes.iter().map(node).collect()
}

const NODE_DOWN: &str = "\
NAME                      READY   STATUS              RESTARTS   AGE   IP           NODE
pod/web-bcd557559-9fbjc   0/1     ContainerCreating   0          10m   <none>       node-a
pod/web-bcd557559-l9pxq   1/1     Terminating         0          16m   10.244.3.2   node-d

NAME          STATUS     ROLES    AGE   VERSION
node/node-a   Ready      <none>   17m   v1.34.3
node/node-d   NotReady   <none>   17m   v1.34.3

Events:
  Type     Reason              Age    From                     Message
  ----     ------              ----   ----                     -------
  Normal   Scheduled           10m    default-scheduler        Successfully assigned shop/web-bcd557559-9fbjc to node-a
  Warning  FailedAttachVolume  10m    attachdetach-controller  Multi-Attach error for volume \"disk-1\" Volume is already used by pod(s) web-bcd557559-l9pxq
";

#[test]
fn volume_stays_on_an_unreachable_node_until_a_fix_is_applied() {
    let pictures = pictures_of(NODE_DOWN);
    assert_eq!(
        render(&pictures[0].now),
        [
            "node-d [disk-1] web-bcd557559-l9pxq?",
            "node-a [] web-bcd557559-9fbjc (waiting)"
        ]
    );
    let after: Vec<_> = pictures[0]
        .fixes
        .iter()
        .map(|frames| render(&frames.last().unwrap().picture))
        .collect();
    // After the taint, whether the old pod is still running is unknown.
    assert_eq!(
        after[0],
        [
            "node-d [] web-bcd557559-l9pxq?",
            "node-a [disk-1] web-bcd557559-9fbjc"
        ]
    );
    // After a force deletion, the volume stays attached for six minutes.
    let detached = pictures[0].fixes[1]
        .iter()
        .find(|frame| frame.picture.nodes[0].volume.is_none())
        .unwrap();
    assert!((360..420).contains(&detached.at), "{}", detached.at);
}

#[test]
fn attached_node_has_no_name_if_the_input_has_only_events() {
    let events = &NODE_DOWN[NODE_DOWN.find("Events:").unwrap()..];
    let pictures = pictures_of(events);
    assert_eq!(
        render(&pictures[0].now),
        [
            " [disk-1] web-bcd557559-l9pxq?",
            "node-a [] web-bcd557559-9fbjc (waiting)"
        ]
    );
    assert!(pictures[0].fixes.iter().all(Vec::is_empty));
}

#[test]
fn pictures_use_only_names_from_the_input() {
    let mut drawn_count = 0;
    let mut fix_count = 0;
    for case in cases() {
        for Input { format, text, .. } in case.inputs() {
            for pictures in pictures_of(&text) {
                let context = format!("{}/{format}: {pictures:?}", case.name);
                let now = &pictures.now.nodes;
                assert!(
                    now.iter().filter(|node| node.volume.is_some()).count() <= 1,
                    "{context}"
                );
                let final_pictures = || {
                    pictures
                        .fixes
                        .iter()
                        .filter_map(|frames| Some(&frames.last()?.picture))
                };
                let all_pictures = final_pictures().chain([&pictures.now]);
                for node in all_pictures.flat_map(|picture| &picture.nodes) {
                    let pods = node.pods.iter().map(|pod| pod.name.trim_end_matches('…'));
                    let names = pods
                        .chain(node.volume.as_deref())
                        .chain([node.name.as_str()]);
                    for name in names {
                        assert!(text.contains(name), "{name} in {context}");
                    }
                }
                // After every suggested fix, some pod uses the volume.
                for after in final_pictures() {
                    let uses = |node: &NodePicture| {
                        node.volume.is_some()
                            && node.pods.iter().any(|pod| pod.state == PodState::Using)
                    };
                    assert!(after.nodes.iter().any(uses), "{context}");
                    fix_count += 1;
                }
                drawn_count += 1;
            }
        }
    }
    // The minimum for fixes is lower because a fix is drawn only if its recovery time is known,
    // which is not the case for manual and unverified fixes.
    assert!(
        drawn_count > 150 && fix_count > 35,
        "only {drawn_count} diagnostics and {fix_count} fixes were drawn"
    );
}

#[test]
fn each_cause_shows_the_volume_in_the_right_place() {
    let first_pictures =
        |name: &str| pictures_of(&case(&format!("recorded/{name}")).text()).swap_remove(0);
    let with_volume = |state: NodeState| (state, true);
    let empty = |state: NodeState| (state, false);
    let now = |name| {
        first_pictures(name)
            .now
            .nodes
            .iter()
            .map(|node| (node.state, node.volume.is_some()))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        now("storage-class-missing"),
        [empty(NodeState::Storage), empty(NodeState::Unscheduled)]
    );
    assert_eq!(
        now("zone-conflict"),
        [
            with_volume(NodeState::Storage),
            empty(NodeState::Unscheduled)
        ]
    );
    assert_eq!(
        now("attach-fails"),
        [with_volume(NodeState::Storage), empty(NodeState::Healthy)]
    );
    assert_eq!(
        now("mountdevice-wrong-fs"),
        [with_volume(NodeState::Healthy)]
    );
    assert_eq!(
        now("node-dead-statefulset-terminating"),
        [
            with_volume(NodeState::Unreachable),
            empty(NodeState::Healthy)
        ]
    );
    assert!(
        first_pictures("node-dead-statefulset-terminating")
            .fixes
            .iter()
            .all(|frames| !frames.is_empty())
    );
}
