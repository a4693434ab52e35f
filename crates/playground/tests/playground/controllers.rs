//! Runs the same workloads on the playground's controllers, and on the model's, which the lessons
//! and the diagnosis use.

use std::sync::Arc;
use tsunagu_i18n::Lang;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimSpec, Command, Label, PodId, PodSpec, Quantity, Rule, WorkloadId, WorkloadKind,
    WorkloadSpec, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_playground::{Status, Terminal};
use tsunagu_tests::is_full_run;

const WEB: WorkloadId = WorkloadId::from_index(0);

/// Returns each change that can be made next, at the prompt and in the model.
fn changes(world: &World, object: &str) -> Vec<(String, Vec<Command>)> {
    let nodes = || world.nodes().map(|(id, _)| id);
    let pods = world.pods().filter(|(_, it)| it.is_active());
    let mut changes = vec![
        (
            format!("k rollout restart {object}"),
            vec![Command::Rollout(WEB)],
        ),
        (
            "k delete pods --all".into(),
            pods.map(|(id, _)| Command::DeletePod(id)).collect(),
        ),
        (
            "k cordon node-a node-b node-c".into(),
            nodes().map(Command::Cordon).collect(),
        ),
        (
            "k uncordon node-a node-b node-c".into(),
            nodes().map(Command::Uncordon).collect(),
        ),
    ];
    // The model does not scale in proportion during a rollout.
    let sets = &world.workload(WEB).expect("it exists").replica_sets;
    if sets.iter().filter(|it| it.replicas > 0).count() < 2 {
        changes.extend([1, 4].map(|it| {
            (
                format!("k scale {object} --replicas {it}"),
                vec![Command::Scale(WEB, it)],
            )
        }));
    }
    changes
}

/// Describes the pods and the PVCs, without generated names. Pods that are gone count too.
fn summary(world: &World) -> Vec<String> {
    let pods = world.pods().map(|(_, it)| {
        format!(
            "pod {:?} ready={} gone={}",
            it.spec.claims, it.ready, it.removed
        )
    });
    let claims = world
        .claims()
        .map(|(_, it)| format!("pvc {} bound={}", it.spec.name, it.bound));
    let mut lines = Vec::from_iter(pods.chain(claims));
    lines.sort();
    lines
}

/// Tries every sequence of two changes or, in a full run, of three.
fn explore(mut world: World, mut terminal: Terminal, object: &str, path: &[String]) {
    world
        .apply(&Command::Advance(Millis::minutes(15)))
        .expect("time passes");
    terminal.run("sleep 15m");
    assert_eq!(
        summary(terminal.cluster().world()),
        summary(&world),
        "{path:?}"
    );
    let max_changes = if is_full_run() { 3 } else { 2 };
    if path.len() == max_changes {
        return;
    }
    for (line, commands) in changes(&world, object) {
        let (mut world, mut terminal) = (world.clone(), terminal.clone());
        assert_eq!(terminal.run(&line).status, Status::Success, "{line}");
        for command in commands {
            world.apply(&command).expect(&line);
        }
        explore(world, terminal, object, &[path, &[line]].concat());
    }
}

/// Returns the playground's first cluster, with a workload of the model that has two replicas.
fn with_workload(kind: WorkloadKind) -> World {
    let mut template = PodSpec::new(Name::new_unchecked("web"), Vec::new());
    Arc::make_mut(&mut template.scheduling).labels = vec![Label::new("app", "web")];
    let mut spec = WorkloadSpec::new(kind, 2, template);
    if kind == WorkloadKind::StatefulSet {
        spec.claim_templates = vec![ClaimSpec::new(
            Name::new_unchecked("data"),
            Quantity::from_bytes(1 << 30),
        )];
    }
    let mut world = Terminal::new(Lang::En).cluster().world().clone();
    for command in [
        Command::CreateWorkload(spec),
        Command::Advance(Millis::ZERO),
    ] {
        world.apply(&command).expect("it is valid");
    }
    world
}

#[test]
fn both_sets_of_controllers_agree() {
    let rolling = |max_surge, max_unavailable| WorkloadKind::RollingUpdate {
        max_surge,
        max_unavailable,
    };
    for kind in [
        rolling(1, 0),
        rolling(0, 1),
        WorkloadKind::Recreate,
        WorkloadKind::StatefulSet,
    ] {
        let world = with_workload(kind);
        let terminal = Terminal::import(world.clone(), Vec::new(), None, Lang::En);
        let object = if kind == WorkloadKind::StatefulSet {
            "sts/web"
        } else {
            "deploy/web"
        };
        explore(world, terminal, object, &[]);
    }
}

#[test]
fn a_new_replica_avoids_the_nodes_of_imported_ones() {
    let world = with_workload(WorkloadKind::StatefulSet);
    let mut terminal = Terminal::import(world, Vec::new(), None, Lang::En);
    terminal.run("sleep 1m");
    // These make node-c the busiest.
    for name in ["a", "b"] {
        let spec = r#"{"spec":{"nodeName":"node-c"}}"#;
        terminal.run(&format!("k run {name} --image nginx --overrides '{spec}'"));
    }
    terminal.run("k scale sts/web --replicas 3");
    let nodes = terminal.run("k get pods -l app=web -o jsonpath={..nodeName}");
    assert_eq!(nodes.text.trim(), "node-a node-b node-c");
}

#[test]
fn an_imported_class_is_not_replaced_by_that_of_a_platform() {
    let mut figure = Terminal::new(Lang::En);
    figure.run("k get sc disk -o yaml | sed 's/name: disk/name: standard/' | k create -f -");
    let world = figure.cluster().world().clone();
    let mut terminal = Terminal::import(world, Vec::new(), None, Lang::En);
    let before = terminal.run("k get sc standard -o yaml");
    assert_eq!(before.status, Status::Success);
    let output = terminal.run(
        "echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: \
         {storageClassName: standard, accessModes: [ReadWriteOnce], \
         resources: {requests: {storage: 1Gi}}}}' | k apply -f -",
    );
    assert_eq!(output.text, "persistentvolumeclaim/a created\n");
    assert_eq!(terminal.run("k get sc standard -o yaml").text, before.text);
}

#[test]
fn a_crashing_pod_waits_for_an_eviction_only_on_a_failed_node() {
    let mut terminal = Terminal::new(Lang::En);
    let mut reasons_after = |line| {
        terminal.run(line);
        let blockers = terminal
            .cluster()
            .world()
            .pod_blockers(PodId::from_index(0));
        Vec::from_iter(blockers.iter().map(|it| it.rule))
    };
    assert_eq!(
        reasons_after("k run a --image busybox -- false; sleep 1m"),
        []
    );
    assert_eq!(
        reasons_after("sim power-off node-a; sleep 2m"),
        [Rule::TaintTolerated]
    );
}
