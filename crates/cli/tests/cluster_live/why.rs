//! Sets up each kind of problem and diagnoses it both as an admin and with the permissions of a
//! single namespace.

use crate::{LAB, Site, eventually, merged, on, shared, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use tsunagu_lab::{Call, Power};

impl Site {
    /// Diagnoses `object`, or the first stuck object if it is empty. `expected` is the resolution
    /// followed by the cause.
    fn expect(&self, object: &str, expected: &str) {
        let short = |all: &Value| {
            ["ends", "cause"].map(|key| all["answers"][0][key].as_str().unwrap_or("none")).join(" ")
        };
        let (line, developer) = (format!("why {object}"), LAB.kubeconfig_of(&self.name).unwrap());
        let admin = eventually(|| {
            let (all, _) = self.tsunagu(LAB.kubeconfig(), &line);
            if short(&all) == expected {
                Ok(all)
            } else {
                Err(format!("{line}: expected {expected}, got {all:#}"))
            }
        });
        // With fewer permissions the result may be unknown, with a suggested next step, but it must
        // never be different.
        let (all, output) = self.tsunagu(&developer, &line);
        let ends = &all["answers"][0]["ends"];
        assert!(
            *ends == admin["answers"][0]["ends"] || ends == "unknown" && all["ask"][0].is_object(),
            "{line}: {expected}, not {all:#}"
        );
        assert!(
            support::err(&output).contains("Not allowed to see: nodes, persistentvolumes, volumeattachments")
        );
        println!("{}: {line}: {expected}; in the namespace: {}", self.name, short(&all));
    }

    /// Creates a pod and a PVC with the same name.
    fn both(&self, name: &str, claim: Value, pod: Value) {
        self.claim(name, claim);
        self.pod(name, name, pod);
    }

    fn runs(&self, pod: &str) {
        self.wait_for(&format!("get pod {pod}"), "Running");
    }

    fn fail(&self, call: Call, claim: &str, answer: &str) {
        LAB.fail(call, &format!("pvc/{claim} -n {}", self.name), answer).unwrap();
    }
}

#[test]
#[ignore = "needs a control plane"]
fn a_disk_that_another_pod_has() {
    let site = Site::new("held");
    site.workload("Deployment", "web", Null, Null);
    site.expect("", "healthy healthy");
    site.kubectl("set image deployment/web app=app:2");
    site.event("Multi-Attach");
    site.expect("", "never held-by-running-pod");
    // Simulate the expiry of events after an hour.
    site.kubectl("delete events --all");
    site.expect("", "never held-by-running-pod");
    // The suggested fix must work exactly as printed.
    let (all, _) = site.tsunagu(LAB.kubeconfig(), "why");
    let command = all["answers"][0]["ways"][1]["commands"][0].as_str().unwrap();
    LAB.kubectl(&command.replace("kubectl ", "").replace('\'', "")).unwrap();
    site.kubectl("rollout status deployment/web --timeout 200s");
    site.expect("", "healthy healthy");
}

#[test]
#[ignore = "needs a control plane"]
fn access_modes() {
    let site = Site::new("modes");
    let single = json!({"accessModes": ["ReadWriteOncePod"]});
    let all = [
        ("once", Null, &site.a, "healthy healthy"),
        ("many", shared(), &site.b, "healthy healthy"),
        ("single", single, &site.a, "never rwop"),
    ];
    all.iter().for_each(|(name, claim, ..)| site.both(name, claim.clone(), on(&site.a)));
    for (name, _, node, expected) in all {
        site.runs(name);
        site.pod(&format!("{name}-too"), name, on(node));
        site.expect(&format!("pod/{name}-too"), expected);
    }
}

#[test]
#[ignore = "needs a control plane"]
fn a_node_that_dies() {
    let site = Site::new("dead");
    site.on_a(|| site.workload("StatefulSet", "db", Null, Null));
    LAB.switch(&site.a, Power::Off).unwrap();
    site.wait_for("get pod db-0", "Terminating");
    site.expect("pod/db-0", "never node-dead");
    site.kubectl("delete pod db-0 --force --grace-period=0");
    site.event("Multi-Attach");
    site.expect("pod/db-0", "itself force-detach-wait");
    site.kubectl(&format!("taint node {} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", site.a));
    site.expect("pod/db-0", "healthy healthy");
}

#[test]
#[ignore = "needs a control plane"]
fn a_node_that_is_deleted() {
    let site = Site::new("gone");
    site.on_a(|| site.workload("Deployment", "web", Null, Null));
    LAB.switch(&site.a, Power::Off).unwrap();
    site.kubectl(&format!("delete node {}", site.a));
    site.event("Multi-Attach");
    site.expect("", "itself force-detach-wait");
}

#[test]
#[ignore = "needs a control plane"]
fn claims_without_a_volume() {
    let site = Site::new("pending");
    let class = |name: Value| json!({"storageClassName": name});
    let all = [
        ("classless", class(Null), Null, "never no-class"),
        ("typo", class("dsik".into()), Null, "never class-unknown"),
        ("nowhere", Null, on("nowhere"), "never not-storage"),
        ("gated", Null, json!({"schedulingGates": [{"name": "example.com/gate"}]}), "never not-storage"),
        ("named", Null, json!({"nodeName": site.a}), "never node-name-set"),
        ("foreign", Null, json!({"schedulerName": "nobody"}), "never not-storage"),
        ("silent", class("old-nfs".into()), Null, "never provisioner-silent"),
    ];
    all.iter().for_each(|(name, claim, pod, _)| site.both(name, claim.clone(), pod.clone()));
    site.pod("missing", "nothing", Null);
    site.claim("idle", Null);
    site.expect("pod/missing", "never claim-missing");
    site.expect("pvc/idle", "healthy waits-for-first-consumer");
    all.iter().for_each(|(name, .., expected)| site.expect(&format!("pod/{name}"), expected));

    let by_hand =
        |size: &str| merged(class("manual".into()), json!({"resources": {"requests": {"storage": size}}}));
    let csi = json!({"driver": "disk.csi.example", "volumeHandle": "archive"});
    let volume = json!({"capacity": {"storage": "5Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "manual", "csi": csi});
    site.apply("v1", "PersistentVolume", "archive", volume);
    site.claim("large", by_hand("10Gi"));
    site.expect("pvc/large", "never no-matching-volume");
    site.claim("small", by_hand("1Gi"));
    site.expect("pvc/small", "healthy healthy");
    site.kubectl("delete pvc small");
    site.claim("small", merged(by_hand("1Gi"), json!({"volumeName": "archive"})));
    site.expect("pvc/small", "never released-pv");
}

#[test]
#[ignore = "needs a control plane"]
fn a_driver_that_says_no() {
    let site = Site::new("driver");
    let all = [
        (
            "provision",
            Call::Provision,
            "ResourceExhausted: the quota is used up",
            "never provisioning-failed",
        ),
        ("attach", Call::Attach, "PermissionDenied: the account may not attach", "never attach-failed"),
        ("stage", Call::Stage, "Internal: wrong fs type, bad superblock", "never mount-failed"),
        ("mount", Call::Mount, "Internal: permission denied by the server", "never mount-failed"),
    ];
    for (name, call, answer, _) in all {
        site.claim(name, Null);
        site.fail(call, name, answer);
        site.pod(name, name, Null);
    }
    all.iter().for_each(|(name, .., expected)| site.expect(&format!("pod/{name}"), expected));
}

#[test]
#[ignore = "needs a control plane"]
fn a_node_that_does_not_let_go() {
    let site = Site::new("kept");
    let all = [("detach", Call::Detach), ("unmount", Call::Unmount)];
    all.iter().for_each(|(name, _)| site.both(name, Null, on(&site.a)));
    for (name, call) in all {
        site.runs(name);
        site.fail(call, name, "Internal: the device is busy");
        site.kubectl(&format!("delete pod {name} --wait=false"));
        site.pod(&format!("{name}-next"), name, on(&site.b));
    }
    all.iter().for_each(|(name, _)| site.expect(&format!("pod/{name}-next"), "never detach-failed"));
}

#[test]
#[ignore = "needs a control plane"]
fn limits_zones_growth_and_deletion() {
    let site = Site::new("bound");
    let few = || json!({"storageClassName": "disk-few"});
    ["one", "two"].iter().for_each(|name| site.both(name, few(), on(&site.a)));
    ["three", "four"].iter().for_each(|name| site.both(name, Null, Null));
    ["one", "two", "three", "four"].iter().for_each(|name| site.runs(name));
    site.both("more", few(), on(&site.a));
    site.expect("pod/more", "never too-many-volumes");
    site.pod("far", "two", on("node-c"));
    site.expect("pod/far", "never zone-conflict");
    site.kubectl("delete pvc one --wait=false");
    site.expect("pvc/one", "never in-use-protection");

    site.kubectl("delete pod three four");
    site.claim("three", json!({"resources": {"requests": {"storage": "20Gi"}}}));
    site.expect("pvc/three", "never resize");
    let volume = site.kubectl("get pvc four -o jsonpath={.spec.volumeName}");
    site.kubectl(&format!("delete pv {volume} --wait=false"));
    site.kubectl(&format!(r#"patch pv {volume} -p {{"metadata":{{"finalizers":null}}}}"#));
    site.expect("pvc/four", "never claim-lost");
    site.kubectl(r#"patch pvc four -p {"metadata":{"finalizers":["example.com/backup"]}}"#);
    site.kubectl("delete pvc four --wait=false");
    site.expect("pvc/four", "never finalizer");
}
