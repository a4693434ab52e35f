//! The steps that a change plays, and what the picture shows and leaves out.

use super::*;
use tsunagu_protocol::picture::{
    Disk, Look, Machine, Mount, Picture, Pod, Span, Transfer, TransferKind, Wire,
};

const TAINT: &str = "kubectl taint node node-a node.kubernetes.io/out-of-service=a:NoExecute";

/// Opens a start, makes these changes, and returns the last update.
fn play(start: &str, changes: impl IntoIterator<Item = Change>) -> Update {
    let mut engine = Engine::default();
    let mut last = engine.open(opening(start), drop).1;
    for change in changes {
        let Reply::Changed(update) = engine.respond(Request::Change(change), drop) else {
            panic!("{start} has not opened");
        };
        last = update;
    }
    last
}

fn run(line: &str) -> Change {
    Change::Input(Input::Run(line.into()))
}

fn captions(update: &Update) -> String {
    let captions: Vec<_> = update.frames.iter().map(|frame| &*frame.caption).collect();
    captions.join(", ")
}

fn first_screen(start: &str) -> Picture {
    play(start, []).view.picture.clone()
}

fn pods(picture: &Picture) -> Vec<&Pod> {
    let slots = picture.machines.iter().flat_map(|machine| &machine.slots);
    slots.flat_map(|slot| &slot.pod).collect()
}

/// Returns the words of a label that a sighted reader sees.
fn visible(label: &[Span]) -> String {
    let words = label.iter().filter_map(|span| match span {
        Span::Plain(text) | Span::Name(text) | Span::Warning(text) | Span::Deleted(text) => {
            Some(&**text)
        }
        Span::Hidden(_) => None,
    });
    words.collect::<Vec<_>>().join(" ")
}

fn pod_labels(picture: &Picture) -> Vec<String> {
    let pods = pods(picture).into_iter();
    pods.map(|pod| visible(&pod.object.label)).collect()
}

/// Returns the zone, the name and the roles of each node.
fn node_roles(picture: &Picture) -> Vec<String> {
    let describe = |machine: &Machine| {
        let node = machine.node.as_ref()?;
        let roles = Vec::from_iter(node.roles.iter().map(|role| visible(role)));
        let zone = visible(&machine.zone.label);
        Some(format!("{zone} {}: {}", node.name, roles.join(", ")))
    };
    picture.machines.iter().filter_map(describe).collect()
}

#[test]
fn a_change_is_played_in_the_order_of_its_steps() {
    let recreate =
        "k patch deploy web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'";
    for (start, changes, expected) in [
        (
            "intro",
            vec![Change::MakeMistake],
            "Stop old shop-0, Start new shop-0",
        ),
        (
            "example",
            vec![run("k drain node-a")],
            "Stop old db-0, Unmount pv-1 from old db-0, Detach pv-1 from node-a, \
             Attach pv-1 to node-b, Mount pv-1 in new db-0, Start new db-0",
        ),
        (
            "stuck-rollout",
            vec![run(recreate)],
            "Stop old web, Unmount pv-1 from old web, Detach pv-1 from node-a, \
             Attach pv-1 to node-b, Mount pv-1 in new web, Start new web",
        ),
        (
            "dead-node",
            vec![run(TAINT)],
            "Force delete old db-0, Force detach pv-1 from node-a, \
             Attach pv-1 to node-b, Mount pv-1 in new db-0, Start new db-0",
        ),
        (
            "dead-node",
            vec![run("k delete pod db-0 --force"), Change::SkipAhead],
            "Force detach pv-1 from node-a, Attach pv-1 to node-b, Mount pv-1 in db-0, Start db-0",
        ),
        (
            "terminating-pvc",
            vec![run("k delete deploy web")],
            "Stop web, Unmount pv-1 from web, Delete PVC data, Detach pv-1 from node-a, \
             Delete pv-1 and its disk",
        ),
        (
            "example",
            vec![run("k delete pod db-0 --force")],
            "Force delete old db-0, Mount pv-1 in new db-0, Stop old db-0, \
             Unmount pv-1 from old db-0, Start new db-0",
        ),
        // The kubelet that returns completes an ordinary eviction.
        (
            "example",
            vec![
                run("sim power-off node-a; sleep 7m"),
                run("sim power-on node-a"),
                Change::SkipAhead,
            ],
            "Mount pv-1 in db-0, Start db-0",
        ),
        // None of these is a step, and the last would give away what the challenge hides.
        ("example", vec![run("k get pods")], ""),
        ("example", vec![run("k drain node-a"), Change::Undo], ""),
        ("example", vec![run("k drain node-a; helm install")], ""),
        ("partitioned-node", vec![run("sim power-off node-a")], ""),
    ] {
        assert_eq!(captions(&play(start, changes)), expected, "{start}");
    }
}

#[test]
fn two_pods_never_share_a_name() {
    let delete_running = "k delete pod $(k get pods | grep Running | cut -d' ' -f1)";
    let create = "k create deploy web --image nginx";
    for (start, lines, expected) in [
        (
            "stuck-rollout",
            &[delete_running][..],
            "Mount pv-1 in new web, Stop old web, Unmount pv-1 from old web, Start new web",
        ),
        (
            "empty",
            &[
                create,
                "k scale deploy web --replicas 2; sleep 9; k scale deploy web --replicas 3",
            ],
            "Start web #1, Start web #2",
        ),
        // The replacement is named only as the pod that waits for a node.
        (
            "empty",
            &[create, "k cordon node-a node-b node-c; k delete pods --all"],
            "Stop old web",
        ),
        (
            "empty",
            &[
                "k create deploy web --image nginx --replicas 3",
                "k scale deploy web --replicas 2; sleep 9; k scale deploy web --replicas 1",
            ],
            "Stop web #2, Stop web #1",
        ),
        (
            "empty",
            &[
                create,
                "k delete deploy web; k -n kube-public create deploy web --image nginx",
            ],
            "Stop web #1, Start web #2",
        ),
        ("empty", &[create, "k delete deploy web"], "Stop web"),
    ] {
        let update = play(start, lines.iter().map(|line| run(line)));
        assert_eq!(captions(&update), expected, "{lines:?}");
    }

    let update = play("stuck-rollout", [run(delete_running)]);
    assert_eq!(
        pod_labels(&update.frames[0].picture),
        [
            "old web-… outdated shop:1",
            "new web-… outdated shop:1",
            "web-… shop:2"
        ]
    );
}

#[test]
fn a_japanese_caption_has_spaces_only_around_latin_names() {
    let mut engine = Engine::default();
    let lang = "ja".into();
    engine.open(
        Opening {
            lang,
            ..opening("example")
        },
        drop,
    );
    let reply = engine.respond(Request::Change(run("k drain node-a")), drop);
    let Reply::Changed(update) = reply else {
        panic!("it has opened");
    };
    assert_eq!(update.frames[1].caption, "pv-1 を古い db-0 から隠す");
}

#[test]
fn a_disk_is_corrupt_from_the_step_that_takes_it_from_its_writer() {
    let corrupt_frames = |start| {
        let update = play(start, [run(TAINT)]);
        let pictures = update.frames.iter().map(|frame| &frame.picture);
        Vec::from_iter(pictures.map(|picture| picture.disks[0].is_corrupt))
    };
    assert_eq!(
        corrupt_frames("partitioned-node"),
        [false, false, true, true, true]
    );
    assert_eq!(corrupt_frames("dead-node"), [false; 5]);
}

#[test]
fn an_unschedulable_pod_comes_with_the_nodes_that_cannot_take_it() {
    assert_eq!(
        node_roles(&first_screen("wrong-zone")),
        [
            "zone-1 node-a: ✕ not selected by web",
            "zone-1 node-b: ✕ not selected by web",
            "zone-2 node-c: ✕ cannot reach pv-1"
        ]
    );
    let drained = play("example", [run("k cordon node-b; k drain node-a")]);
    assert_eq!(
        node_roles(&drained.view.picture),
        [
            "zone-1 node-a: ✕ cannot take pending db-0",
            "zone-1 node-b: ✕ cannot take pending db-0",
            "zone-2 node-c: ✕ cannot reach pv-1"
        ]
    );
    let drained = play("maintenance", [run("k drain worker-b")]);
    assert_eq!(
        node_roles(&drained.view.picture)[3],
        "site-b cp-3: ✕ has a taint"
    );
    // No node is to blame for an unbound PVC.
    assert!(node_roles(&first_screen("pending-pvc")).is_empty());
}

#[test]
fn an_outage_reveals_the_machines_that_a_challenge_hides() {
    let after = |line| play("maintenance", [run(line)]).view.picture.clone();
    let lost = after("sim power-off hv-1");
    assert!(lost.has_lost_quorum);
    assert_eq!(
        node_roles(&lost),
        [
            "site-a · your shell cp-1: etcd down, off with hv-1",
            "site-a · your shell cp-2: etcd down, off with hv-1",
            "site-a · your shell worker-a: hv-2",
            "site-b cp-3: etcd no leader, hv-3",
            "site-b worker-b: hv-4"
        ]
    );
    let stopped = after("sim power-off hv-4");
    assert_eq!(
        visible(&pods(&stopped)[0].status),
        "listed as Running but stopped"
    );

    let kept = after("sim power-off hv-3");
    assert!(!kept.has_lost_quorum && visible(&kept.legend).contains("Kubernetes knows"));
    assert_eq!(node_roles(&kept)[3], "site-b cp-3: ");
}

#[test]
fn each_frame_marks_the_line_that_its_step_makes_or_removes() {
    use Wire::{Connected, Connecting, Disconnecting, Waiting};
    let update = play("example", [run("k drain node-a")]);
    // The attachment and the mount on node-a, and then those on node-b.
    let lines = |picture: &Picture| -> Vec<_> {
        let slots = picture.machines.iter().map(|machine| machine.slots.first());
        let lines = slots.flat_map(|slot| {
            let mount = slot.and_then(|slot| Some(slot.pod.as_ref()?.mounts[0].wire));
            [slot.and_then(|slot| slot.wires[0]), mount]
        });
        lines.collect()
    };
    let frames: Vec<_> = update
        .frames
        .iter()
        .map(|frame| lines(&frame.picture))
        .collect();
    assert_eq!(
        frames,
        [
            [Some(Connected), Some(Connected), None, None],
            [Some(Connected), Some(Disconnecting), None, None],
            [Some(Disconnecting), None, Some(Waiting), Some(Waiting)],
            [None, None, Some(Connecting), Some(Waiting)],
            [None, None, Some(Connected), Some(Connecting)],
            [None, None, Some(Connected), Some(Connected)],
        ]
    );
}

#[test]
fn a_long_change_is_cut_short_and_says_so() {
    let update = play("example", [run("k scale sts db --replicas 9")]);
    assert_eq!(update.frames.len(), 8);
    assert!(captions(&update).ends_with(" …"));
    let line = "k delete pvc data-db-0 --wait=false; k delete pod db-0 --wait=false";
    assert!(captions(&play("example", [run(line)])).contains("Delete pv-1 and its disk"));
}

#[test]
fn a_pod_starts_only_after_its_init_container() {
    let spec =
        r#"{"spec":{"initContainers":[{"name":"i","image":"busybox","command":["sleep","100"]}]}}"#;
    let create = run(&format!("k run a --image nginx --overrides '{spec}'"));
    let waiting = play("empty", [create.clone()]);
    assert_eq!(captions(&waiting), "");
    assert_eq!(
        waiting.view.awaited_step.as_deref(),
        Some("Waiting to start a")
    );
    assert_eq!(
        captions(&play("empty", [create, run("sleep 2m")])),
        "Start a"
    );
}

#[test]
fn the_step_that_cannot_happen_is_named() {
    for (start, line, expected) in [
        ("example", "", None),
        ("permission-denied", "", None),
        (
            "pending-pvc",
            "",
            Some("Waiting to find a PV for PVC uploads"),
        ),
        (
            "stuck-rollout",
            "",
            Some("Waiting to attach pv-1 to node-b"),
        ),
        ("wrong-zone", "", Some("Waiting to find a node for web")),
        (
            "pending-pvc",
            "k delete pvc uploads",
            Some("Waiting for PVC uploads, which does not exist"),
        ),
        ("dead-node", "", Some("Waiting to stop db-0")),
        (
            "dead-node",
            "k delete pod db-0 --force",
            Some("Waiting to detach pv-1 from node-a"),
        ),
        ("terminating-pvc", "", Some("Waiting to delete PVC data")),
        (
            "full-disk",
            "k patch pvc data -p 'spec: {resources: {requests: {storage: 2Gi}}}'",
            Some("Waiting to expand pv-1"),
        ),
    ] {
        let awaited = play(start, [run(line)]).view.awaited_step.clone();
        assert_eq!(awaited.as_deref(), expected, "{start}: {line}");
    }
}

#[test]
fn the_picture_shows_the_symptom() {
    assert_eq!(first_screen("full-disk").disks[0].usage, Some(100));
    assert!(
        first_screen("new-disk")
            .disks
            .iter()
            .any(|disk| disk.lines == ["lost+found/"])
    );
    assert_eq!(
        pods(&first_screen("permission-denied"))[0].look,
        Look::Crashing
    );
    assert_eq!(
        pods(&first_screen("outside-mount"))[0].mounts,
        [Mount {
            path: "/data".into(),
            wire: Wire::Connected
        }]
    );
    for (start, expected) in [
        (
            "stuck-rollout",
            &["web-… outdated shop:1", "web-… shop:2"][..],
        ),
        ("move-namespace", &["default/web-…"]),
    ] {
        assert_eq!(pod_labels(&first_screen(start)), expected);
    }
}

#[test]
fn the_picture_leaves_out_what_is_idle_or_normal() {
    let nodes = |picture: &Picture| -> Vec<_> {
        let nodes = picture.machines.iter().flat_map(|machine| &machine.node);
        nodes.map(|node| visible(&node.object.label)).collect()
    };
    let picture = first_screen("example");
    assert_eq!(nodes(&picture), ["node-a"]);
    assert_eq!(picture.machines[0].zone.label, []);
    assert_eq!(visible(&pods(&picture)[0].status), "");
    assert_eq!(
        visible(&picture.disks[0].facts.as_ref().expect("a PV").label),
        ""
    );

    let picture = &play("example", [run("k cordon node-c")]).view.picture;
    assert_eq!(nodes(picture), ["node-a", "node-c cordoned"]);
    assert_eq!(visible(&picture.machines[1].zone.label), "zone-2");
    assert_eq!(nodes(&first_screen("empty")).len(), 3);
}

#[test]
fn a_host_path_is_a_separate_disk_on_each_node() {
    let manifests = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: pages}, spec: \
        {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/pages}}}\n\
        ---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: pages}, spec: \
        {storageClassName: \"\", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    let pod_on = |node: &str| {
        run(&format!(
            "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: {node}}}, spec: {{nodeName: {node}, \
             containers: [{{name: a, image: nginx, volumeMounts: [{{name: v, mountPath: /v}}]}}], \
             volumes: [{{name: v, persistentVolumeClaim: {{claimName: pages}}}}]}}}}' | k apply -f -"
        ))
    };
    let changes = [
        run(&format!("echo '---\n{manifests}' | k apply -f -")),
        pod_on("node-a"),
        pod_on("node-b"),
        run("k exec node-b -- sh -c 'echo hello > /v/index.html'"),
    ];
    let picture = play("empty", changes).view.picture.clone();

    let describe = |disk: &Disk| {
        let facts = visible(&disk.facts.as_ref().expect("it is a PV").label);
        format!("{facts}: {:?}", disk.lines)
    };
    assert_eq!(
        Vec::from_iter(picture.disks.iter().map(describe)),
        [
            "directory on node-a reclaim: Retain: []",
            "directory on node-b reclaim: Retain: [\"hello\"]"
        ]
    );

    let slots = picture.machines.iter().flat_map(|machine| &machine.slots);
    let wires: Vec<_> = slots.map(|slot| &slot.wires[..]).collect();
    let connected = Some(Wire::Connected);
    assert_eq!(wires, [[connected, None], [None, connected]]);
    assert_eq!(
        picture.transfers,
        [Transfer {
            disk: 1,
            pod: 1,
            kind: TransferKind::Write
        }]
    );
}

#[test]
fn a_volume_that_outlives_its_pv_has_no_reclaim_policy() {
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: pages}, spec: {\
        storageClassName: local-path, accessModes: [ReadWriteOnce], \
        resources: {requests: {storage: 1Gi}}}}";
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {\
        containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], \
        volumes: [{name: v, persistentVolumeClaim: {claimName: pages}}]}}";
    let changes = [
        run(&format!("echo '---\n{claim}\n---\n{pod}' | k apply -f -")),
        run("k exec site -- sh -c 'echo hello > /v/index.html'"),
        run("k delete pod site; k delete pv pv-1 --wait=false; k delete pvc pages; sleep 60"),
    ];
    let picture = play("empty", changes).view.picture.clone();

    let [disk] = &picture.disks[..] else {
        panic!("there is one disk");
    };
    let facts = visible(&disk.facts.as_ref().expect("it is a PV").label);
    assert_eq!(facts, "PV deleted (files remain) node-a");
    assert_eq!(disk.lines, ["hello"]);
}

#[test]
fn a_deleted_pv_says_whether_its_files_remain() {
    let retain = "k patch pv pv-1 -p 'spec: {persistentVolumeReclaimPolicy: Retain}'";
    let delete = "k delete -f app.yaml; k delete pvc --all; k delete pv --all";
    for (lines, name, facts) in [
        (
            &[retain, delete][..],
            "pv-1 · 1Gi",
            "PV deleted (files remain)",
        ),
        (&[delete], "pv-1 deleted", "orders"),
    ] {
        let update = play("example", lines.iter().copied().map(run));
        let disk = &update.view.picture.disks[0];
        let label = visible(&disk.facts.as_ref().expect("it is a PV").label);
        assert_eq!((&*disk.name, &*label), (name, facts));
    }
}
