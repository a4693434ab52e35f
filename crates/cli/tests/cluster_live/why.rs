//! Sets up each kind of problem and diagnoses it both as an admin and with the permissions of a
//! single namespace.

use crate::{LAB, TestEnv, eventually, merged, on_node, shared_claim, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use tsunagu_lab::{Call, Power};

impl TestEnv {
    /// Asserts the diagnosis of `object`, or the first diagnosis in the namespace if `object` is
    /// empty. `expected` is the resolution (`ends` in the JSON output) and the cause, separated by
    /// a space. The resolution `itself` means that the problem resolves without action, and `never`
    /// means that it does not.
    fn assert_diagnosis(&self, object: &str, expected: &str) {
        let summary = |json: &Value| {
            ["ends", "cause"]
                .map(|key| json["answers"][0][key].as_str().unwrap_or("none"))
                .join(" ")
        };
        let command = format!("why {object}");
        let namespaced_kubeconfig = LAB.namespaced_kubeconfig(&self.name).unwrap();
        let admin = eventually(|| {
            let (json, _) = self.tsunagu(LAB.kubeconfig(), &command);
            if summary(&json) == expected {
                Ok(json)
            } else {
                Err(format!("{command}: expected {expected}, got {json:#}"))
            }
        });
        if let Some(pod) = admin["answers"][0]["object"].as_str()
            && let Some(pod) = pod.strip_prefix("pod/")
        {
            self.assert_same_as_full_read(pod);
        }
        // With fewer permissions the result may be unknown, with a suggested next step (`ask`), but
        // it must never contradict the admin's result.
        let (json, output) = self.tsunagu(&namespaced_kubeconfig, &command);
        let resolution = &json["answers"][0]["ends"];
        assert!(
            *resolution == admin["answers"][0]["ends"]
                || resolution == "unknown" && json["ask"][0].is_object(),
            "{command}: expected {expected}, got {json:#}"
        );
        assert!(support::err(&output).contains(
            "You do not have permission to list: nodes, persistentvolumes, volumeattachments"
        ));
        println!(
            "{}: {command}: {expected}; with namespace permissions: {}",
            self.name,
            summary(&json)
        );
    }

    fn assert_first_cause(&self, command: &str, cause: &str) {
        let (json, _) = self.tsunagu(LAB.kubeconfig(), command);
        assert_eq!(json["answers"][0]["cause"], cause, "{command}: {json:#}");
    }

    /// Asserts the cause that is found in each form of `kubectl cluster-info dump`.
    fn assert_cluster_info_dumps(&self, cause: &str) {
        let directory = tempfile::tempdir().unwrap();
        for format in ["json", "yaml"] {
            let dump = format!("cluster-info dump -o {format}");
            let file = directory.path().join(format!("dump.{format}"));
            std::fs::write(&file, self.kubectl(&dump) + "\n").unwrap();
            let tree = directory.path().join(format);
            self.kubectl(&format!("{dump} --output-directory {}", tree.display()));
            for path in [file, tree] {
                self.assert_first_cause(&format!("why {}", path.display()), cause);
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
    env.assert_diagnosis("", "healthy healthy");
    env.kubectl("set image deployment/web app=app:2");
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("", "never held-by-running-pod");
    for target in [
        "deploy/web",
        "pods",
        "-l app=web",
        &format!("node/{}", env.node_a),
    ] {
        env.assert_first_cause(&format!("why {target}"), "held-by-running-pod");
    }
    env.assert_cluster_info_dumps("held-by-running-pod");
    // Simulate the expiry of events after an hour.
    env.kubectl("delete events --all");
    env.assert_diagnosis("", "never held-by-running-pod");
    // Run the command of the second suggested fix (`ways`), which must work exactly as printed.
    let (json, _) = env.tsunagu(LAB.kubeconfig(), "why");
    let command = json["answers"][0]["ways"][1]["commands"][0]
        .as_str()
        .unwrap();
    LAB.kubectl(&command.replace("kubectl ", "").replace('\'', ""))
        .unwrap();
    env.kubectl("rollout status deployment/web --timeout 200s");
    env.assert_diagnosis("", "healthy healthy");
}

#[test]
#[ignore = "needs a control plane"]
fn the_access_mode_determines_whether_a_second_pod_is_stuck() {
    let env = TestEnv::new("modes");
    let once_pod = json!({"accessModes": ["ReadWriteOncePod"]});
    // The name, the PVC overrides, the node of the second pod, and the diagnosis of that pod.
    let cases = [
        ("rwo", Null, &env.node_a, "healthy healthy"),
        ("rwx", shared_claim(), &env.node_b, "healthy healthy"),
        ("rwop", once_pod, &env.node_a, "never rwop"),
    ];
    for (name, claim, ..) in &cases {
        env.create_pod_with_claim(name, claim.clone(), on_node(&env.node_a));
    }
    for (name, _, node, expected) in cases {
        env.wait_until_running(name);
        env.create_pod(&format!("{name}-second"), name, on_node(node));
        env.assert_diagnosis(&format!("pod/{name}-second"), expected);
    }
}

#[test]
#[ignore = "needs a control plane"]
fn slow_each_stage_of_a_node_shutdown_is_diagnosed() {
    let env = TestEnv::new("shutdown");
    env.on_node_a(|| env.create_workload("StatefulSet", "db", Null, Null));
    LAB.set_power(&env.node_a, Power::Off).unwrap();
    env.wait_for("get pod db-0", "Terminating");
    env.assert_diagnosis("pod/db-0", "never node-dead");
    env.kubectl("delete pod db-0 --force --grace-period=0");
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("pod/db-0", "itself force-detach-wait");
    env.kubectl(&format!(
        "taint node {} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
        env.node_a
    ));
    env.assert_diagnosis("pod/db-0", "healthy healthy");
}

#[test]
#[ignore = "needs a control plane"]
fn slow_a_deleted_node_leads_to_a_force_detach() {
    let env = TestEnv::new("deletion");
    env.on_node_a(|| env.create_workload("Deployment", "web", Null, Null));
    LAB.set_power(&env.node_a, Power::Off).unwrap();
    env.kubectl(&format!("delete node {}", env.node_a));
    env.wait_for_event("Multi-Attach");
    env.assert_diagnosis("", "itself force-detach-wait");
}

#[test]
#[ignore = "needs a control plane"]
fn each_reason_for_an_unbound_claim_is_diagnosed() {
    let env = TestEnv::new("pending");
    let class = |name: Value| json!({"storageClassName": name});
    // The name, the PVC overrides, the pod overrides, and the expected diagnosis.
    let cases = [
        ("classless", class(Null), Null, "never no-class"),
        ("typo", class("dsik".into()), Null, "never class-unknown"),
        (
            "no-such-node",
            Null,
            on_node("nowhere"),
            "never not-storage",
        ),
        (
            "gated",
            Null,
            json!({"schedulingGates": [{"name": "example.com/gate"}]}),
            "never not-storage",
        ),
        (
            "node-name",
            Null,
            json!({"nodeName": env.node_a}),
            "never node-name-set",
        ),
        (
            "other-scheduler",
            Null,
            json!({"schedulerName": "nobody"}),
            "never not-storage",
        ),
        (
            "no-provisioner",
            class("old-nfs".into()),
            Null,
            "never provisioner-silent",
        ),
    ];
    for (name, claim, pod, _) in &cases {
        env.create_pod_with_claim(name, claim.clone(), pod.clone());
    }
    env.create_pod("missing", "nothing", Null);
    env.apply_claim("idle", Null);
    env.assert_diagnosis("pod/missing", "never claim-missing");
    env.assert_diagnosis("pvc/idle", "healthy waits-for-first-consumer");
    for (name, .., expected) in &cases {
        env.assert_diagnosis(&format!("pod/{name}"), expected);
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
    env.assert_diagnosis("pvc/large", "never no-matching-volume");
    env.apply_claim("small", static_claim("1Gi"));
    env.assert_diagnosis("pvc/small", "healthy healthy");
    env.kubectl("delete pvc small");
    env.apply_claim(
        "small",
        merged(static_claim("1Gi"), json!({"volumeName": "archive"})),
    );
    env.assert_diagnosis("pvc/small", "never released-pv");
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
            "never provisioning-failed",
        ),
        (
            "attach",
            Call::Attach,
            "PermissionDenied: the account may not attach",
            "never attach-failed",
        ),
        (
            "stage",
            Call::Stage,
            "Internal: wrong fs type, bad superblock",
            "never mount-failed",
        ),
        (
            "mount",
            Call::Mount,
            "Internal: permission denied by the server",
            "never mount-failed",
        ),
    ];
    for (name, call, error, _) in cases {
        env.apply_claim(name, Null);
        env.inject_failure(call, name, error);
        env.create_pod(name, name, Null);
    }
    for (name, .., expected) in &cases {
        env.assert_diagnosis(&format!("pod/{name}"), expected);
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
        env.assert_diagnosis(&format!("pod/{name}-next"), "never detach-failed");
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
    env.assert_diagnosis("pod/over-limit", "never too-many-volumes");
    env.create_pod("wrong-zone", "two", on_node("node-c"));
    env.assert_diagnosis("pod/wrong-zone", "never zone-conflict");
    env.kubectl("delete pvc one --wait=false");
    env.assert_diagnosis("pvc/one", "never in-use-protection");

    env.kubectl("delete pod three four");
    env.apply_claim(
        "three",
        json!({"resources": {"requests": {"storage": "20Gi"}}}),
    );
    env.assert_diagnosis("pvc/three", "never resize");
    let volume = env.kubectl("get pvc four -o jsonpath={.spec.volumeName}");
    env.kubectl(&format!("delete pv {volume} --wait=false"));
    env.kubectl(&format!(
        r#"patch pv {volume} -p {{"metadata":{{"finalizers":null}}}}"#
    ));
    env.assert_diagnosis("pvc/four", "never claim-lost");
    env.kubectl(r#"patch pvc four -p {"metadata":{"finalizers":["example.com/backup"]}}"#);
    env.kubectl("delete pvc four --wait=false");
    env.assert_diagnosis("pvc/four", "never finalizer");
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
