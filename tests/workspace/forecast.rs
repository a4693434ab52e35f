//! Compares the fixes that the model finds with those that worked on a real control plane
//! (Kubernetes 1.34). The comment on each test gives the result that was measured there.

use tsunagu_model::cluster::{Command, Eta, Forecast, World};
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_story::{Story, cluster};
use tsunagu_tests::fix_search;

const STORAGE_CLASS: &str = "
        drivers: [{name: block}]
        classes: [{name: disk, provisioner: block, volumeBindingMode: WaitForFirstConsumer}]";
const DATA_PVC: &str = "
        claims: [{name: data, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}]";

/// Runs a story (a YAML scenario with the initial objects `given`, followed by `steps`) and returns
/// the forecast from its final state.
fn forecast_after(given: &str, steps: &str) -> Forecast {
    let text =
        format!("title: forecast\nmodel: cluster\ngiven:{STORAGE_CLASS}{given}\nsteps:{steps}\n");
    let story =
        Story::read("forecast", text.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let timeline = cluster::timeline(&story, TimingCase::Typical)
        .unwrap()
        .unwrap();
    assert!(
        timeline
            .past()
            .iter()
            .all(|step| step.rejection().is_none()),
        "{text}"
    );
    Forecast::from(timeline.now())
}

/// Formats each fix for a pod as `<commands>: <earliest>..<latest> s`, the time until it takes
/// effect, followed by any damage to the data and any pods that it stops.
fn describe_fixes(forecast: &Forecast, pod: &str) -> Vec<String> {
    let world = forecast.world();
    let (id, _) = world
        .pods()
        .filter(|(_, candidate)| !candidate.removed && candidate.name.as_str() == pod)
        .last()
        .unwrap();
    let describe = |fix: &fix_search::CandidateFix| {
        let commands: Vec<String> = fix
            .commands
            .iter()
            .map(|command| format_command(world, command))
            .collect();
        let seconds = |time: Millis| time.0.div_ceil(1000);
        let ready = match fix.ready {
            Eta::Within(from, to) => format!("{}..{} s", seconds(from), seconds(to)),
            Eta::Uncertain(..) => "uncertain".to_owned(),
            Eta::Never => "never".to_owned(),
        };
        let damage = fix
            .damage
            .map_or(String::new(), |damage| format!(", {}", damage.as_str()));
        let stopped = fix
            .stopped_pods
            .iter()
            .map(|&pod| format!(", stops {}", world.pod(pod).unwrap().name));
        format!(
            "{}: {ready}{damage}{}",
            commands.join(" + "),
            stopped.collect::<String>()
        )
    };
    fix_search::search_fixes(forecast, id)
        .iter()
        .map(describe)
        .collect()
}

fn format_command(world: &World, command: &Command) -> String {
    let pod = |id| &world.pod(id).unwrap().name;
    let node = |id| &world.node(id).unwrap().spec.name;
    let volume = |id| &world.volume(id).unwrap().spec.name;
    let workload = |id| world.workload(id).unwrap().name();
    match *command {
        Command::DeletePod(id) => format!("delete pod {}", pod(id)),
        Command::ForceDeletePod(id) => format!("delete pod {} --force", pod(id)),
        Command::Scale(id, replicas) => format!("scale {} --replicas={replicas}", workload(id)),
        Command::RolloutUndo(id) => format!("rollout undo {}", workload(id)),
        Command::SetStrategy(id, kind) => format!("{} {kind:?}", workload(id)),
        Command::Uncordon(id) => format!("uncordon {}", node(id)),
        Command::TaintOutOfService(id, _) => format!("taint {}", node(id)),
        Command::DeleteNode(id) => format!("delete node {}", node(id)),
        Command::PowerOn(id) => format!("power on {}", node(id)),
        Command::Connect(id) => format!("connect {}", node(id)),
        Command::RemoveAttachment(id, node_id) => {
            format!("remove attachment {} {}", volume(id), node(node_id))
        }
        Command::ClearClaimRef { volume: id, .. } => format!("clear claimRef {}", volume(id)),
        _ => format!("{command:?}"),
    }
}

/// Runs a story and checks the fixes for `pod`, best first.
#[track_caller]
fn check(given: &str, steps: &str, pod: &str, expected: &[&str]) {
    let actual = describe_fixes(&forecast_after(given, steps), pod);
    assert_eq!(actual, expected, "\n{}", actual.join("\n"));
}

/// Measured: `rollout undo` worked after 3 s and Recreate after 5 s. Deleting the old pod worked in
/// 6 of 9 attempts, because its ReplicaSet recreates it and the replacement may get the volume
/// again.
#[test]
fn recreate_is_the_best_fix_for_a_rollout_deadlock() {
    let given = "
        nodes: [{name: node-a}, {name: node-b}]
        deployments: [{name: web, claims: [data]}]";
    let steps = "
        - advance: {by: 5m}
        - rollout: {workload: web}
        - advance: {by: 1m}";
    check(
        &format!("{DATA_PVC}{given}"),
        steps,
        "web-2",
        &[
            "web Recreate: 5..100 s",
            "rollout undo web: 0..0 s",
            "delete pod web-2: uncertain",
            "delete pod web-1: uncertain",
        ],
    );
}

/// Measured: scaling down the other Deployment worked after 13 s.
#[test]
fn scaling_down_another_deployment_frees_its_volume() {
    let given = "
        nodes: [{name: node-a}, {name: node-b}]
        deployments: [{name: db, claims: [data]}]";
    let steps = "
        - advance: {by: 5m}
        - create-deployment: {name: report, claims: [data]}
        - advance: {by: 1m}";
    check(
        &format!("{DATA_PVC}{given}"),
        steps,
        "report-1",
        &[
            "scale db --replicas=0: 5..100 s, stops db-1",
            "delete pod report-1: uncertain",
            "delete pod db-1: uncertain",
        ],
    );
}

/// Measured: scaling down by one replica worked after 2 s.
#[test]
fn scaling_to_one_replica_fixes_a_shared_volume() {
    let given = "
        nodes: [{name: node-a}, {name: node-b}]
        deployments: [{name: web, replicas: 2, onePerNode: true, claims: [data]}]";
    let steps = "
        - advance: {by: 5m}";
    check(
        &format!("{DATA_PVC}{given}"),
        steps,
        "web-2",
        &["scale web --replicas=1: 0..0 s"],
    );
}

/// Measured: uncordoning the only node in the volume's zone worked after 2 s.
#[test]
fn uncordoning_the_only_node_of_the_zone_starts_the_pod() {
    let given = "
        nodes: [{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b}]
        pods:
          - name: first
            claims: [data]
            nodeSelector: [{key: topology.kubernetes.io/zone, value: zone-a}]";
    let steps = "
        - advance: {by: 5m}
        - cordon: {node: node-a}
        - delete-pod: {pod: first}
        - advance: {by: 1m}
        - create-pod: {name: db, claims: [data]}
        - advance: {by: 1m}";
    check(
        &format!("{DATA_PVC}{given}"),
        steps,
        "db",
        &["uncordon node-a: 2..25 s"],
    );
}

/// Measured: the out-of-service taint worked after 15 s, and `--force` after 363 s.
#[test]
fn the_out_of_service_taint_is_the_fastest_fix_for_a_shut_down_node() {
    let given = "
        nodes: [{name: node-a}, {name: node-b}]
        statefulSets:
          - name: db
            volumeClaimTemplates:
              - {name: data, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}";
    let steps = "
        - advance: {by: 5m}
        - power-off: {node: node-a}
        - advance: {by: 10m}";
    check(
        given,
        steps,
        "db-0",
        &[
            "taint node-a: 3..60 s",
            "power on node-a + connect node-a: 11..170 s",
            "delete pod db-0 --force: 364..401 s",
            "delete node node-a: 404..481 s",
        ],
    );
}

/// Measured: deleting the first pod worked after 3 s.
#[test]
fn deleting_the_first_pod_frees_a_read_write_once_pod_volume() {
    let given = "
        claims:
          - {name: data, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOncePod]}
        nodes: [{name: node-a}, {name: node-b}]
        pods: [{name: first, claims: [data]}]";
    let steps = "
        - advance: {by: 5m}
        - create-pod: {name: second, claims: [data]}
        - advance: {by: 1m}";
    check(
        given,
        steps,
        "second",
        &["delete pod first: 2..100 s, stops first"],
    );
}

/// Measured on a node with a limit of three volumes, each used by a pod: deleting one of the pods
/// worked after 20 s.
#[test]
fn deleting_a_pod_makes_room_under_the_volume_limit() {
    let given = "
        claims:
          - {name: one, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
          - {name: two, storageClassName: disk, storage: 1Gi, accessModes: [ReadWriteOnce]}
        nodes: [{name: node-a, volumeLimits: [{driver: block, count: 1}]}]
        pods: [{name: db-1, claims: [one]}]";
    let steps = "
        - advance: {by: 5m}
        - create-pod: {name: db-2, claims: [two]}
        - advance: {by: 1m}";
    check(
        given,
        steps,
        "db-2",
        &["delete pod db-1: 6..110 s, stops db-1"],
    );
}
