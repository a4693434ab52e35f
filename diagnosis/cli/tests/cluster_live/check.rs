//! Compares the predictions of `tsunagu check` with what the control plane does.

use crate::{LAB, TestEnv, claim_spec, support};
use serde_json::{Value, json};

/// Runs `tsunagu check` on a PVC and a workload against the test cluster, and returns the rule
/// name of each finding.
fn check(env: &TestEnv, manifests: &Value) -> Vec<String> {
    let kubeconfig = LAB.kubeconfig();
    let args = [
        "check",
        "-",
        "--json",
        "-n",
        &env.name,
        "--kubeconfig",
        kubeconfig.to_str().unwrap(),
    ];
    let output = support::run_with_stdin(&mut support::cli(&args), &manifests.to_string());
    let report: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", support::err(&output)));
    assert_eq!(report["checked"], 2, "{report}");
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .map(|finding| finding["rule"].as_str().unwrap().into())
        .collect()
}

#[test]
#[ignore = "needs a control plane"]
fn a_predicted_deadlock_happens_and_its_fix_works() {
    let env = TestEnv::new("check_deadlock");
    let release = |strategy: &str| {
        let metadata = json!({"name": "web", "namespace": env.name});
        let labels = json!({"app": "web"});
        json!({"apiVersion": "v1", "kind": "List", "items": [
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": claim_spec()},
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {
                "strategy": {"type": strategy},
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": env.pod_spec(Some("web"), json!({}))},
            }},
        ]})
    };
    assert_eq!(
        check(&env, &release("RollingUpdate")),
        ["rolling-update-deadlock"]
    );
    assert_eq!(check(&env, &release("Recreate")), [""; 0]);

    env.on_node_a(|| {
        LAB.apply(&release("RollingUpdate").to_string()).unwrap();
        env.wait_for("get deployment web", "1/1");
    });
    env.kubectl(&format!("cordon {}", env.node_a));
    env.kubectl("rollout restart deployment/web");
    env.wait_for_event("Multi-Attach");

    // Server-side apply does not remove the defaulted `rollingUpdate` field, so switching to
    // Recreate is rejected until the Deployment is patched as described in `docs/check.md`.
    let fixed = release("Recreate").to_string();
    assert!(LAB.apply(&fixed).is_err());
    env.kubectl(
        r#"patch deployment web -p {"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}"#,
    );
    LAB.apply(&fixed).unwrap();
    env.kubectl("rollout status deployment/web --timeout=120s");
}

#[test]
#[ignore = "needs a control plane"]
fn the_api_server_rejects_exactly_the_pods_with_an_invalid_field() {
    let env = TestEnv::new("check_fields");
    let mount = |sub_path| json!({"name": "data", "mountPath": "/data", "subPath": sub_path});
    let mounts =
        |entries| json!({"containers": [{"name": "app", "image": "app", "volumeMounts": entries}]});
    for (overrides, is_invalid) in [
        (json!({"volumes": []}), true),
        (json!({"volumeMounts": [mount("a")]}), true),
        (
            json!({"volumes": [{"name": "data"}, {"name": "data"}]}),
            true,
        ),
        (
            json!({"volumes": [{"name": "data", "emptyDir": {}, "hostPath": {"path": "/a"}}]}),
            true,
        ),
        (mounts(vec![mount("/a")]), true),
        (mounts(vec![mount("a"), mount("b")]), true),
        (mounts(vec![mount("a")]), false),
    ] {
        let metadata = json!({"name": "web", "namespace": env.name});
        let list = json!({"apiVersion": "v1", "kind": "List", "items": [
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": claim_spec()},
            {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": env.pod_spec(Some("web"), overrides)},
        ]});
        assert_eq!(
            check(&env, &list) == ["invalid-field"],
            is_invalid,
            "{list}"
        );
        assert_eq!(LAB.apply(&list.to_string()).is_err(), is_invalid, "{list}");
    }
}
