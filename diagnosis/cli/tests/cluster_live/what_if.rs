//! Predicts each action with `what-if` and then performs it. With `--nocapture`, prints the rows of
//! the table in `docs/what-if.md`.
//!
//! The `slow_` prefix excludes a test from `cargo xtask test cluster` unless `--full` is passed.

use crate::{TestEnv, eventually, on_node, shared_claim, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use tsunagu_lab::{Binaries, Lab, Power};

/// A cluster of their own, because every verdict is inconclusive while other tests make its driver fail.
static LAB: LazyLock<Lab> = LazyLock::new(|| Lab::start(&Binaries::find().unwrap()).unwrap());

/// How long a pod that is predicted never to run is observed after everything else has settled.
const OBSERVATION_PERIOD: Duration = Duration::from_secs(25);

/// The exit code of `what-if` when it is inconclusive.
const INCONCLUSIVE: i32 = 3;

/// Returns the workload name that a pod name starts with: `web` for both `web-0` and
/// `web-5d7f-x2x`.
fn workload_name(pod: &Value) -> String {
    pod.as_str().unwrap().split('-').next().unwrap().into()
}

fn is_ready(pod: &Value) -> bool {
    let mut conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
    conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
        && pod["metadata"]["deletionTimestamp"].is_null()
}

impl TestEnv {
    /// Returns the workload name of each Ready pod, by UID.
    fn ready_pods(&self) -> BTreeMap<String, String> {
        let list: Value = serde_json::from_str(&self.kubectl("get pods -o json")).unwrap();
        let pods = list["items"].as_array().unwrap();
        pods.iter()
            .filter(|pod| is_ready(pod))
            .map(|pod| &pod["metadata"])
            .map(|metadata| {
                (
                    metadata["uid"].to_string(),
                    workload_name(&metadata["name"]),
                )
            })
            .collect()
    }

    /// Runs `what-if` and returns its JSON output and exit code.
    ///
    /// The verdict is inconclusive while another test has a pod that is about to be scheduled, so
    /// this waits for a conclusive one.
    fn predict(&self, action: &str) -> (Value, i32) {
        eventually(|| {
            let (predicted, output) = self.tsunagu(LAB.kubeconfig(), &format!("what-if {action}"));
            match support::code(&output) {
                INCONCLUSIVE => Err(format!("{action}: {predicted:#}")),
                code => Ok((predicted, code)),
            }
        })
    }

    /// Asserts that the prediction for `action` equals `expected`. Then calls `perform`, and
    /// asserts that the listed pods behave as predicted and no other pod is affected.
    ///
    /// Each entry of `expected` is a workload name followed by whether its pod will run, as in
    /// `db yes` or `web never`.
    fn assert_prediction(&self, action: &str, expected: &[&str], perform: impl FnOnce()) {
        let (predicted, code) = self.predict(action);
        let pods = predicted["pods"].as_array().unwrap();
        let summary: Vec<String> = pods
            .iter()
            .map(|pod| {
                format!(
                    "{} {}",
                    workload_name(&pod["pod"]),
                    pod["runs"].as_str().unwrap()
                )
            })
            .collect();
        assert_eq!(summary, expected, "{predicted:#}");
        let expects_stuck_pod = pods.iter().any(|pod| pod["runs"] == "never");
        assert_eq!(code, i32::from(expects_stuck_pod), "{predicted:#}");

        let before = self.ready_pods();
        let start = Instant::now();
        let mut seconds_until_ready = BTreeMap::new();
        perform();
        let mut settled_at: Option<Instant> = None;
        let after = eventually(|| {
            let ready = self.ready_pods();
            for (_, name) in ready.iter().filter(|(uid, _)| !before.contains_key(*uid)) {
                seconds_until_ready
                    .entry(name.clone())
                    .or_insert(start.elapsed().as_secs());
            }
            let all_ready = pods.iter().all(|pod| {
                pod["runs"] == "never"
                    || seconds_until_ready.contains_key(&workload_name(&pod["pod"]))
            });
            if all_ready && settled_at.is_none() {
                settled_at = Some(Instant::now());
            }
            let has_observed_long_enough =
                settled_at.is_some_and(|since| since.elapsed() > OBSERVATION_PERIOD);
            if all_ready && (!expects_stuck_pod || has_observed_long_enough) {
                Ok(ready)
            } else {
                Err(format!(
                    "{action}: ready: {seconds_until_ready:?}, predicted: {predicted:#}"
                ))
            }
        });
        for (uid, name) in &before {
            assert!(
                after.contains_key(uid)
                    || pods.iter().any(|pod| workload_name(&pod["pod"]) == *name),
                "{name} has stopped"
            );
        }
        for pod in pods {
            let name = workload_name(&pod["pod"]);
            assert_eq!(
                seconds_until_ready.contains_key(&name),
                pod["runs"] == "yes",
                "{action}: {pod}"
            );
            let predicted = pod["within"].as_array().map_or("never".into(), |span| {
                format!("{} to {} s", span[0], span[1])
            });
            let actual = seconds_until_ready.get(&name).map_or(
                format!("not after {} s", start.elapsed().as_secs()),
                |seconds| format!("{seconds} s"),
            );
            println!("| `{action}` | {name} | {predicted} | {actual} |");
        }
    }
}

#[test]
#[ignore = "needs a control plane"]
fn a_drain_goes_as_predicted() {
    let env = TestEnv::on(&LAB, "drain");
    env.on_node_a(|| {
        env.apply_claim("bare", Null);
        env.create_pod("bare", "bare", Null);
        env.create_workload("Deployment", "web", Null, Null);
        env.create_workload("StatefulSet", "db", Null, Null);
    });
    env.create_workload("Deployment", "pinned", Null, on_node(&env.node_a));
    env.assert_prediction(
        "drain drain-a --force",
        &["bare never", "pinned never", "db yes", "web yes"],
        || {
            env.kubectl("drain drain-a --force");
        },
    );
}

#[test]
#[ignore = "needs a control plane"]
fn a_cordon_and_a_pod_deletion_go_as_predicted() {
    let env = TestEnv::on(&LAB, "cordon");
    env.on_node_a(|| env.create_workload("StatefulSet", "db", Null, Null));
    env.kubectl("taint node cordon-b dedicated=batch:NoSchedule");
    env.assert_prediction("delete pod/db-0", &["db yes"], || {
        env.kubectl("delete pod db-0");
    });
    assert_eq!(
        env.predict("cordon cordon-a").0["stranded"][0]["pod"],
        "db-0"
    );
    env.assert_prediction("cordon cordon-a", &[], || {
        env.kubectl("cordon cordon-a");
    });
    env.assert_prediction("delete pod/db-0", &["db never"], || {
        env.kubectl("delete pod db-0");
    });
}

#[test]
#[ignore = "needs a control plane"]
fn scaling_up_goes_as_predicted() {
    let env = TestEnv::on(&LAB, "scale");
    env.create_workload("Deployment", "web", Null, Null);
    env.create_workload("StatefulSet", "db", Null, Null);
    for (action, expected) in [
        ("scale statefulset/db --replicas=2", "db yes"),
        ("scale deployment/web --replicas=2", "web never"),
    ] {
        env.assert_prediction(action, &[expected], || {
            env.kubectl(action);
        });
    }
}

#[test]
#[ignore = "needs a control plane"]
fn slow_the_loss_of_a_node_goes_as_predicted() {
    let env = TestEnv::on(&LAB, "lose");
    env.on_node_a(|| {
        env.create_workload("Deployment", "web", Null, Null);
        env.create_workload("Deployment", "files", shared_claim(), Null);
        env.create_workload("StatefulSet", "db", Null, Null);
    });
    env.assert_prediction(
        "lose lose-a",
        &["db never", "web never", "files yes"],
        || LAB.set_power(&env.node_a, Power::Off).unwrap(),
    );
}

#[test]
#[ignore = "needs a control plane"]
fn slow_the_loss_of_a_zone_goes_as_predicted() {
    let env = TestEnv::on(&LAB, "east");
    env.kubectl("label node east-a east-b pool=multi-zone");
    let in_pool = || json!({"nodeSelector": {"pool": "multi-zone"}});
    env.create_workload("Deployment", "web", Null, in_pool());
    env.create_workload("Deployment", "files", shared_claim(), in_pool());
    LAB.add_node("west-a", "west").unwrap();
    env.kubectl("label node west-a pool=multi-zone");
    env.assert_prediction("lose zone east", &["web never", "files yes"], || {
        for node in [&env.node_a, &env.node_b] {
            LAB.set_power(node, Power::Off).unwrap();
        }
    });
}
