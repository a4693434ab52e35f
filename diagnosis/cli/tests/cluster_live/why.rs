//! Sets up each kind of problem and diagnoses it both as an admin and with the permissions of a
//! single namespace.

use crate::{LAB, TestEnv, eventually, merged, on_node, shared_claim, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use std::path::Path;
use tsunagu_lab::{Call, Power};
use tsunagu_why::Resolution::{Healthy, NeedsAction, SelfResolving};
use tsunagu_why::{Cause, Diagnostics, Resolution};

impl TestEnv {
    /// Runs `tsunagu why` on `target`, and returns its diagnostics and its standard error.
    fn why(&self, kubeconfig: &Path, target: &str) -> (Diagnostics, String) {
        let (json, output) = self.tsunagu(kubeconfig, &format!("why {target}"));
        let diagnostics = serde_json::from_value(json).unwrap();
        (diagnostics, support::err(&output).to_owned())
    }

    /// Waits until `object` is diagnosed with `resolution` and `cause` for an admin, and asserts
    /// that the diagnosis with namespace permissions does not contradict it. If `object` is empty,
    /// checks the first diagnostic in the namespace.
    fn assert_diagnosis(&self, object: &str, resolution: Resolution, cause: Cause) {
        let expected = (resolution, cause);
        let namespaced_kubeconfig = LAB.namespaced_kubeconfig(&self.name).unwrap();
        let diagnosed_object = eventually(|| {
            let (admin, _) = self.why(LAB.kubeconfig(), object);
            admin
                .items
                .first()
                .filter(|first| (first.resolution, first.cause) == expected)
                .map(|first| first.object.clone())
                .ok_or_else(|| format!("why {object}: expected {expected:?}, got {admin:#?}"))
        });
        if let Some(pod) = diagnosed_object.strip_prefix("pod/") {
            self.assert_same_as_full_read(pod);
        }

        // With fewer permissions the resolution may be unknown, provided that a next step is given.
        let (namespaced, stderr) = self.why(&namespaced_kubeconfig, object);
        let first = &namespaced.items[0];
        assert!(
            first.resolution == resolution
                || (first.resolution == Resolution::Unknown && !namespaced.next_steps.is_empty()),
            "why {object}: expected {expected:?}, got {namespaced:#?}"
        );
        assert!(stderr.contains("namespaces, nodes, persistentvolumes, volumeattachments"));
        println!(
            "{}: why {object}: {expected:?}; with namespace permissions: {:?}",
            self.name,
            (first.resolution, first.cause)
        );
    }

    fn assert_first_cause(&self, target: &str, cause: Cause) {
        let (diagnostics, _) = self.why(LAB.kubeconfig(), target);
        let first_cause = diagnostics.items.first().map(|first| first.cause);
        assert_eq!(first_cause, Some(cause), "why {target}: {diagnostics:#?}");
    }

    /// Asserts the cause that is found in each form of `kubectl cluster-info dump`.
    fn assert_cluster_info_dumps(&self, cause: Cause) {
        let directory = tempfile::tempdir().unwrap();
        for format in ["json", "yaml"] {
            let dump = format!("cluster-info dump -o {format}");
            let file = directory.path().join(format!("dump.{format}"));
            std::fs::write(&file, self.kubectl(&dump) + "\n").unwrap();
            let tree = directory.path().join(format);
            self.kubectl(&format!("{dump} --output-directory {}", tree.display()));
            for path in [file, tree] {
                self.assert_first_cause(path.to_str().unwrap(), cause);
            }
        }
    }

    /// Creates a pod and a PVC with the same name.
    fn create_pod_with_claim(&self, name: &str, claim: Value, pod: Value) {
        self.apply_claim(name, claim);
        self.create_pod(name, name, pod);
    }

    fn wait_until_running(&self, pod: &str) {
        self.wait_for(&format!("get pod {pod}"), "Running");
    }

    fn inject_failure(&self, call: Call, claim: &str, error: &str) {
        LAB.fail(call, &format!("pvc/{claim} -n {}", self.name), error)
            .unwrap();
    }
}

#[test]
#[ignore = "needs a control plane"]
fn a_rollout_deadlock_is_diagnosed_and_its_fix_works() {
    let env = TestEnv::new("held");
    env.create_workload("Deployment", "web", Null, Null);
    env.assert_diagnosis("", Healthy, Cause::Healthy);
    env.kubectl("set image deployment/web app=app:2");
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("", NeedsAction, Cause::HeldByRunningPod);
    for target in [
        "deploy/web",
        "pods",
        "-l app=web",
        &format!("node/{}", env.node_a),
    ] {
        env.assert_first_cause(target, Cause::HeldByRunningPod);
    }
    env.assert_cluster_info_dumps(Cause::HeldByRunningPod);
    // Simulate the expiry of events after an hour.
    env.kubectl("delete events --all");
    env.assert_diagnosis("", NeedsAction, Cause::HeldByRunningPod);
    // Run the command of the second suggested fix, which must work exactly as printed.
    let (diagnostics, _) = env.why(LAB.kubeconfig(), "");
    let command = &diagnostics.items[0].fixes[1].commands[0];
    LAB.kubectl(&command.replace("kubectl ", "").replace('\'', ""))
        .unwrap();
    env.kubectl("rollout status deployment/web --timeout 200s");
    env.assert_diagnosis("", Healthy, Cause::Healthy);
}

#[test]
#[ignore = "needs a control plane"]
fn the_access_mode_determines_whether_a_second_pod_is_stuck() {
    let env = TestEnv::new("modes");
    let single_pod_claim = json!({"accessModes": ["ReadWriteOncePod"]});
    // The name, the PVC overrides, the node of the second pod, and its resolution and cause.
    let cases = [
        ("rwo", Null, &env.node_a, Healthy, Cause::Healthy),
        ("rwx", shared_claim(), &env.node_b, Healthy, Cause::Healthy),
        (
            "rwop",
            single_pod_claim,
            &env.node_a,
            NeedsAction,
            Cause::ReadWriteOncePodInUse,
        ),
    ];
    for (name, claim, ..) in &cases {
        env.create_pod_with_claim(name, claim.clone(), on_node(&env.node_a));
    }
    for (name, _, node, resolution, cause) in cases {
        env.wait_until_running(name);
        env.create_pod(&format!("{name}-second"), name, on_node(node));
        env.assert_diagnosis(&format!("pod/{name}-second"), resolution, cause);
    }
}

#[test]
#[ignore = "needs a control plane"]
fn slow_each_stage_of_a_node_shutdown_is_diagnosed() {
    let env = TestEnv::new("shutdown");
    env.on_node_a(|| env.create_workload("StatefulSet", "db", Null, Null));
    LAB.set_power(&env.node_a, Power::Off).unwrap();
    env.wait_for("get pod db-0", "Terminating");
    env.assert_diagnosis("pod/db-0", NeedsAction, Cause::NodeUnreachable);
    env.kubectl("delete pod db-0 --force --grace-period=0");
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("pod/db-0", SelfResolving, Cause::ForceDetachWait);
    env.kubectl(&format!(
        "taint node {} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
        env.node_a
    ));
    env.assert_diagnosis("pod/db-0", Healthy, Cause::Healthy);
}

#[test]
#[ignore = "needs a control plane"]
fn slow_a_deleted_node_leads_to_a_force_detach() {
    let env = TestEnv::new("deletion");
    env.on_node_a(|| env.create_workload("Deployment", "web", Null, Null));
    LAB.set_power(&env.node_a, Power::Off).unwrap();
    env.kubectl(&format!("delete node {}", env.node_a));
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("", SelfResolving, Cause::ForceDetachWait);
}

#[test]
#[ignore = "needs a control plane"]
fn each_reason_for_an_unbound_claim_is_diagnosed() {
    let env = TestEnv::new("pending");
    let class = |name: Value| json!({"storageClassName": name});
    // The name, the PVC overrides, the pod overrides, and the expected cause.
    let cases = [
        ("classless", class(Null), Null, Cause::NoStorageClass),
        (
            "typo",
            class("dsik".into()),
            Null,
            Cause::StorageClassNotFound,
        ),
        ("no-such-node", Null, on_node("nowhere"), Cause::NotStorage),
        (
            "gated",
            Null,
            json!({"schedulingGates": [{"name": "example.com/gate"}]}),
            Cause::NotStorage,
        ),
        (
            "node-name",
            Null,
            json!({"nodeName": env.node_a}),
            Cause::NodeNameSet,
        ),
        (
            "other-scheduler",
            Null,
            json!({"schedulerName": "nobody"}),
            Cause::NotStorage,
        ),
        (
            "no-provisioner",
            class("old-nfs".into()),
            Null,
            Cause::ProvisionerUnresponsive,
        ),
    ];
    for (name, claim, pod, _) in &cases {
        env.create_pod_with_claim(name, claim.clone(), pod.clone());
    }
    env.create_pod("missing", "nothing", Null);
    env.apply_claim("idle", Null);
    env.assert_diagnosis("pod/missing", NeedsAction, Cause::ClaimMissing);
    env.assert_diagnosis("pvc/idle", Healthy, Cause::WaitsForFirstConsumer);
    for (name, .., cause) in cases {
        env.assert_diagnosis(&format!("pod/{name}"), NeedsAction, cause);
    }

    let static_claim = |size: &str| {
        merged(
            class("manual".into()),
            json!({"resources": {"requests": {"storage": size}}}),
        )
    };
    let csi = json!({"driver": "disk.csi.example", "volumeHandle": "archive"});
    let volume = json!({
        "capacity": {"storage": "5Gi"},
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": "manual",
        "csi": csi,
    });
    env.apply("v1", "PersistentVolume", "archive", volume);
    env.apply_claim("large", static_claim("10Gi"));
    env.assert_diagnosis("pvc/large", NeedsAction, Cause::NoMatchingVolume);
    env.apply_claim("small", static_claim("1Gi"));
    env.assert_diagnosis("pvc/small", Healthy, Cause::Healthy);
    env.kubectl("delete pvc small");
    env.apply_claim(
        "small",
        merged(static_claim("1Gi"), json!({"volumeName": "archive"})),
    );
    env.assert_diagnosis("pvc/small", NeedsAction, Cause::ReleasedPv);
}

#[test]
#[ignore = "needs a control plane"]
fn each_failing_driver_call_is_diagnosed() {
    let env = TestEnv::new("driver");
    let cases = [
        (
            "provision",
            Call::Provision,
            "ResourceExhausted: the quota is used up",
            Cause::ProvisioningFailed,
        ),
        (
            "attach",
            Call::Attach,
            "PermissionDenied: the account may not attach",
            Cause::AttachFailed,
        ),
        (
            "stage",
            Call::Stage,
            "Internal: wrong fs type, bad superblock",
            Cause::MountFailed,
        ),
        (
            "mount",
            Call::Mount,
            "Internal: permission denied by the server",
            Cause::MountFailed,
        ),
    ];
    for (name, call, error, _) in cases {
        env.apply_claim(name, Null);
        env.inject_failure(call, name, error);
        env.create_pod(name, name, Null);
    }
    for (name, .., cause) in cases {
        env.assert_diagnosis(&format!("pod/{name}"), NeedsAction, cause);
    }
}

#[test]
#[ignore = "needs a control plane"]
fn slow_detach_and_unmount_failures_block_the_next_pod() {
    let env = TestEnv::new("teardown");
    let cases = [("detach", Call::Detach), ("unmount", Call::Unmount)];
    for (name, _) in &cases {
        env.create_pod_with_claim(name, Null, on_node(&env.node_a));
    }
    for (name, call) in cases {
        env.wait_until_running(name);
        env.inject_failure(call, name, "Internal: the device is busy");
        env.kubectl(&format!("delete pod {name} --wait=false"));
        env.create_pod(&format!("{name}-next"), name, on_node(&env.node_b));
    }
    for (name, _) in &cases {
        env.assert_diagnosis(
            &format!("pod/{name}-next"),
            NeedsAction,
            Cause::DetachFailed,
        );
    }
}

#[test]
#[ignore = "needs a control plane"]
fn the_problems_of_bound_claims_are_diagnosed() {
    let env = TestEnv::new("bound");
    let low_limit = || json!({"storageClassName": "disk-few"});
    for name in ["one", "two"] {
        env.create_pod_with_claim(name, low_limit(), on_node(&env.node_a));
    }
    for name in ["three", "four"] {
        env.create_pod_with_claim(name, Null, Null);
    }
    for name in ["one", "two", "three", "four"] {
        env.wait_until_running(name);
    }
    env.create_pod_with_claim("over-limit", low_limit(), on_node(&env.node_a));
    env.assert_diagnosis("pod/over-limit", NeedsAction, Cause::TooManyVolumes);
    env.create_pod("wrong-zone", "two", on_node("node-c"));
    env.assert_diagnosis("pod/wrong-zone", NeedsAction, Cause::ZoneConflict);
    env.kubectl("delete pvc one --wait=false");
    env.assert_diagnosis("pvc/one", NeedsAction, Cause::InUseProtection);

    env.kubectl("delete pod three four");
    env.apply_claim(
        "three",
        json!({"resources": {"requests": {"storage": "20Gi"}}}),
    );
    env.assert_diagnosis("pvc/three", NeedsAction, Cause::Resize);
    let volume = env.kubectl("get pvc four -o jsonpath={.spec.volumeName}");
    env.kubectl(&format!("delete pv {volume} --wait=false"));
    env.kubectl(&format!(
        r#"patch pv {volume} -p {{"metadata":{{"finalizers":null}}}}"#
    ));
    env.assert_diagnosis("pvc/four", NeedsAction, Cause::ClaimLost);
    env.kubectl(r#"patch pvc four -p {"metadata":{"finalizers":["example.com/backup"]}}"#);
    env.kubectl("delete pvc four --wait=false");
    env.assert_diagnosis("pvc/four", NeedsAction, Cause::Finalizer);
}

#[test]
#[ignore = "needs a control plane"]
fn mistyped_namespace_is_an_error() {
    TestEnv::new("spelling");
    let mut command = support::cli(&["why", "-n", "speling"]);
    let output = command
        .env("KUBECONFIG", LAB.kubeconfig())
        .output()
        .unwrap();
    assert_eq!(
        (support::code(&output), support::err(&output)),
        (
            2,
            "error: namespace speling: not found; did you mean spelling?\n"
        )
    );
}
