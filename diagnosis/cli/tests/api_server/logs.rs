//! Tests which logs `why` reads, and what it concludes from them.

use crate::server::{Fault, Request, Server};
use crate::support::{code, err, out};
use crate::{application, container, node, object, pod};
use serde_json::{Value, json};

const CHOWN_ERROR: &str =
    "chown: changing ownership of '/var/lib/mysql/ibdata1': Operation not permitted";
const NO_CREDENTIALS: &str = "NoCredentialProviders: no valid providers in chain";

fn crash_loop() -> Value {
    json!({"waiting": {"reason": "CrashLoopBackOff"}})
}

/// Returns the pod, PVC, PV and VolumeAttachment of an application whose container `app` is in a
/// crash loop.
fn crashing(name: &str) -> [Value; 4] {
    let [mut pod, claim, volume, attachment] = application(name);
    let sidecar = container("sidecar", json!({"running": {}}));
    pod["status"] =
        json!({"phase": "Running", "containerStatuses": [sidecar, container("app", crash_loop())]});
    [pod, claim, volume, attachment]
}

fn crashing_database() -> Vec<Value> {
    [&crashing("db")[..], &[node("node-a")]].concat()
}

fn event(kind: &str, name: &str, reason: &str, message: &str) -> Value {
    let now = jiff::Timestamp::now();
    let fields = json!({
        "involvedObject": {"kind": kind, "namespace": "shop", "name": name},
        "reason": reason,
        "message": message,
        "count": 20,
        "firstTimestamp": (now - jiff::SignedDuration::from_mins(30)).to_string(),
        "lastTimestamp": now.to_string(),
    });
    object("Event", name, fields)
}

#[derive(Clone, Copy, PartialEq)]
enum Operation {
    Attach,
    Mount,
}

/// Returns the objects of an application that cannot start, with an event that reports a failed
/// `operation`. The event's error matches no known cause.
fn failing(name: &str, operation: Operation) -> Vec<Value> {
    let [mut pod, claim, volume, mut attachment] = application(name);
    let creating = container("app", json!({"waiting": {"reason": "ContainerCreating"}}));
    pod["status"] = json!({"phase": "Pending", "containerStatuses": [creating]});
    attachment["status"]["attached"] = (operation == Operation::Mount).into();
    let (reason, call) = match operation {
        Operation::Attach => ("FailedAttachVolume", "AttachVolume.Attach"),
        Operation::Mount => ("FailedMount", "MountVolume.MountDevice"),
    };
    let message = format!(
        "{call} failed for volume \"pv-of-{name}\" : rpc error: code = Internal desc = oops"
    );
    let event = event("Pod", name, reason, &message);
    vec![pod, claim, volume, attachment, event]
}

fn driver_pod(app: &str, node: &str, state: Value) -> Value {
    let fields = json!({
        "metadata": {"namespace": "kube-system", "labels": {"app": app}},
        "spec": {"nodeName": node, "containers": []},
        "status": {"containerStatuses": [container("ebs-plugin", state), container("probe", json!({"running": {}}))]},
    });
    object("Pod", &format!("{app}-{node}"), fields)
}

fn server_with_driver(mut objects: Vec<Value>, state: Value, logs: &[(&str, &str)]) -> Server {
    objects.extend([
        node("node-a"),
        driver_pod("ebs-csi-controller", "node-a", state.clone()),
        driver_pod("ebs-csi-node", "node-a", state.clone()),
        driver_pod("ebs-csi-node", "node-b", state),
    ]);
    with_logs(Server::start(objects), logs)
}

/// Returns a server with the crashing pod `db`, and the pod `one` whose volume fails to attach.
pub(crate) fn server_with_failures() -> Server {
    let objects = [crashing("db").into(), failing("one", Operation::Attach)].concat();
    server_with_driver(objects, json!({"running": {}}), &[])
}

/// Adds logs to the server, keyed by `POD/CONTAINER` or `POD/CONTAINER/previous`.
fn with_logs(server: Server, logs: &[(&str, &str)]) -> Server {
    let logs = logs.iter().map(|&(key, log)| (key.into(), log.into()));
    server.state().logs.extend(logs);
    server
}

fn log_requests(server: &Server) -> Vec<Request> {
    server.requests(|request| request.resource == "pods/log")
}

/// Runs `why` and returns `OBJECT RULE` for each diagnosis. The rule is `-` if none matched.
fn rules(server: &Server, target: &[&str]) -> Vec<String> {
    let output = server
        .cli(&["why", "--json", "-n", "shop"])
        .args(target)
        .output()
        .unwrap();
    let json: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", err(&output)));
    let describe = |answer: &Value| {
        let fields = ["object", "rule"].map(|key| answer[key].as_str().unwrap_or("-"));
        fields.join(" ")
    };
    let mut rules: Vec<_> = json["diagnoses"]
        .as_array()
        .unwrap()
        .iter()
        .map(describe)
        .collect();
    rules.sort();
    rules
}

#[test]
fn the_previous_log_of_a_crashing_container_is_used_to_find_the_cause() {
    let log = format!("starting\n{CHOWN_ERROR} password=hunter2\n");
    let objects = [crashing_database(), crashing("other").into()].concat();
    let server = with_logs(Server::start(objects), &[("db/app/previous", &log)]);
    let output = server.cli(&["why", "pod/db"]).output().unwrap();
    let text = out(&output);
    assert!(text.contains("[container-chown-not-permitted]"), "{text}");
    assert!(text.contains("Log of Pod shop/db: chown"), "{text}");
    assert!(
        text.contains("[REDACTED]") && !text.contains("hunter2"),
        "{text}"
    );

    let [request] = &log_requests(&server)[..] else {
        panic!("{:?}", log_requests(&server));
    };
    assert_eq!(
        ["tailLines", "limitBytes"].map(|name| request.param(name)),
        ["100", "524288"]
    );
    assert_eq!(
        rules(&server, &[]),
        ["pod/db container-chown-not-permitted", "pod/other -"]
    );
}

#[test]
fn a_line_in_the_controller_log_explains_only_the_volume_that_it_mentions() {
    let log = format!(
        "E0101 00:00:00.0 1 driver.go:108] \"GRPC error\" err=\"Could not attach volume \\\"vol-0one000\\\": {NO_CREDENTIALS}\"\n\
         E0101 00:00:01.0 1 driver.go:108] \"GRPC error\" err=\"{NO_CREDENTIALS}\"\n"
    );
    let server = server_with_driver(
        [
            failing("one", Operation::Attach),
            failing("two", Operation::Attach),
        ]
        .concat(),
        json!({"running": {}}),
        &[("ebs-csi-controller-node-a/ebs-plugin", &log)],
    );
    assert_eq!(
        rules(&server, &[]),
        ["pod/one ebs-no-credentials", "pod/two -"]
    );
    assert_eq!(log_requests(&server).len(), 1);
    assert_eq!(rules(&server, &["pod/one"]), ["pod/one ebs-no-credentials"]);
    assert_eq!(rules(&server, &["pod/two"]), ["pod/two -"]);
}

#[test]
fn a_pending_claim_is_recognized_in_the_log_by_its_uid() {
    let claim = json!({
        "metadata": {
            "uid": "1f0c",
            "annotations": {"volume.kubernetes.io/storage-provisioner": "ebs.csi.aws.com"},
        },
        "spec": {"storageClassName": "gp3", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
        "status": {"phase": "Pending"},
    });
    let class = json!({"provisioner": "ebs.csi.aws.com", "volumeBindingMode": "Immediate"});
    let message = "failed to provision volume with StorageClass \"gp3\": rpc error: code = DeadlineExceeded desc = context deadline exceeded";
    let objects = vec![
        pod("new"),
        object("PersistentVolumeClaim", "new", claim),
        object("StorageClass", "gp3", class),
        event(
            "PersistentVolumeClaim",
            "new",
            "ProvisioningFailed",
            message,
        ),
    ];
    let log = format!("Could not create volume \"pvc-1f0c\": {NO_CREDENTIALS}");
    let logs = [("ebs-csi-controller-node-a/ebs-plugin", &*log)];
    let server = server_with_driver(objects, json!({"running": {}}), &logs);
    for object in ["pod/new", "pvc/new"] {
        assert_eq!(
            rules(&server, &[object]),
            [format!("{object} ebs-no-credentials")]
        );
    }
}

#[test]
fn a_node_plugin_that_cannot_start_explains_a_failed_mount_on_its_node() {
    let log = "panic: error getting instance data from ec2 metadata or kubernetes api";
    let logs = [("ebs-csi-node-node-a/ebs-plugin/previous", log)];
    let server = server_with_driver(failing("one", Operation::Mount), crash_loop(), &logs);
    assert_eq!(
        rules(&server, &["pod/one"]),
        ["pod/one ebs-metadata-unavailable"]
    );
    assert_eq!(log_requests(&server).len(), 1);
}

/// Asserts that if two log requests fail with `fault`, `why` prints `notice` only once and still
/// prints a diagnosis.
fn assert_log_notice(fault: Fault, notice: &str) {
    let server = Server::start([crashing_database(), crashing("other").into()].concat());
    server.inject(move |request| (request.resource == "pods/log").then_some(fault));
    let output = server.cli(&["why", "-n", "shop"]).output().unwrap();
    assert_eq!((code(&output), err(&output)), (0, notice));
    assert!(
        out(&output).contains("CrashLoopBackOff"),
        "{}",
        out(&output)
    );
}

#[test]
fn forbidden_logs_are_reported_once() {
    let notice = "You do not have permission to read pod logs in: shop\n";
    assert_log_notice(Fault::Status(403), notice);
}

/// `cargo xtask test timeouts` runs this.
#[test]
#[ignore = "waits for a real timeout"]
fn a_stalled_log_is_reported() {
    let notice = "Some logs could not be read (the request timed out).\n";
    assert_log_notice(Fault::Stall, notice);
}

#[test]
fn kubectl_logs_is_suggested_even_if_the_diagnosis_is_conclusive() {
    let server = Server::start(crashing_database());
    let output = server.cli(&["why", "pod/db"]).output().unwrap();
    let command = "kubectl logs db -n shop --previous";
    assert!(out(&output).contains(command), "{}", out(&output));
}

#[test]
fn the_number_of_logs_is_limited() {
    let pods = (0..30).flat_map(|index| crashing(&format!("db-{index}")));
    let server = Server::start(pods.chain([node("node-a")]).collect());
    server.inject(|request| match request.name.as_str() {
        "db-0" => Some(Fault::Status(403)),
        "db-1" => Some(Fault::Status(500)),
        _ => None,
    });
    let output = server.cli(&["why", "-n", "shop"]).output().unwrap();
    // The limit is `MAX_LOGS` in `tsunagu_live`. Failed requests count toward it.
    assert_eq!(log_requests(&server).len(), 12);
    for notice in ["permission", "injected 500", "too many logs"] {
        assert!(err(&output).contains(notice), "{}", err(&output));
    }
}

#[test]
fn long_lines_do_not_hide_the_end_of_a_log() {
    let log =
        format!("{}\n", "x ".repeat(150_000)).repeat(2) + &"starting\n".repeat(30) + CHOWN_ERROR;
    let logs = [("db/app/previous", &*log)];
    let server = with_logs(Server::start(crashing_database()), &logs);
    assert_eq!(
        rules(&server, &["pod/db"]),
        ["pod/db container-chown-not-permitted"]
    );
}
