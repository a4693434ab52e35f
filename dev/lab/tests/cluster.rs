//! Tests the lab itself: each injected fault is visible in the real control plane, and nothing is
//! left behind.

use anyhow::{Context, Result};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{LazyLock, mpsc};
use std::time::Duration;
use tsunagu_lab::stories::{self, Script};
use tsunagu_lab::{Binaries, Call, Lab, Power};
use tsunagu_story::Story;

static LAB: LazyLock<Lab> = LazyLock::new(|| {
    Lab::start(&Binaries::find().expect("the binaries are available")).expect("the cluster starts")
});

fn create_pod_with_claim(namespace: &str, node: &str) -> Result<()> {
    LAB.apply(&format!(
        "
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: data, namespace: {namespace}}}
spec:
  storageClassName: disk
  accessModes: [ReadWriteOnce]
  resources: {{requests: {{storage: 1Gi}}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: web, namespace: {namespace}}}
spec:
  nodeSelector: {{kubernetes.io/hostname: {node}}}
  containers: [{{name: web, image: web}}]
  volumes: [{{name: data, persistentVolumeClaim: {{claimName: data}}}}]"
    ))
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn each_csi_call_fails_until_the_fault_is_cleared() -> Result<()> {
    use Call::{Attach, Delete, Detach, Expand, Mount, Provision, Stage, Unmount};
    LAB.kubectl("create namespace calls")?;
    for call in [
        Provision, Attach, Stage, Mount, Expand, Unmount, Detach, Delete,
    ] {
        LAB.fail(call, "namespace/calls", &format!("Aborted: no {call:?}"))?;
    }
    let expect_error_then_clear = |call, args| {
        LAB.wait_for(args, &format!("code = Aborted desc = no {call:?}"))?;
        LAB.clear_failure(call, "namespace/calls")
    };

    create_pod_with_claim("calls", "node-a")?;
    for call in [Provision, Attach, Stage, Mount] {
        expect_error_then_clear(call, "get events -n calls")?;
    }
    LAB.wait_for("get pod web -n calls", "Running")?;
    LAB.kubectl(
        r#"patch pvc data -n calls -p {"spec":{"resources":{"requests":{"storage":"2Gi"}}}}"#,
    )?;
    expect_error_then_clear(Expand, "get events -n calls")?;

    LAB.kubectl("delete pod web -n calls --wait=false")?;
    LAB.wait_for("get pod web -n calls -o yaml", "phase: Succeeded")?;
    assert!(
        LAB.kubectl("wait pod/web -n calls --for=delete --timeout=3s")
            .is_err(),
        "the failing unmount blocks the deletion"
    );
    LAB.clear_failure(Unmount, "namespace/calls")?;
    expect_error_then_clear(Detach, "get volumeattachments -o json")?;
    LAB.kubectl("delete pvc data -n calls")?;
    expect_error_then_clear(Delete, "get events")
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn slow_powered_off_node_becomes_not_ready_and_recovers() -> Result<()> {
    LAB.add_node("node-d", "zone-2")?;
    create_pod_with_claim("default", "node-d")?;
    LAB.wait_for("get pod web", "Running")?;
    LAB.kubectl("annotate node node-d lab/power=off")?;
    LAB.wait_for("get node node-d", "NotReady")?;
    LAB.set_power("node-d", Power::On)?;
    // The leading space rules out `NotReady`.
    LAB.wait_for("get node node-d", " Ready")?;
    LAB.kubectl("wait pod/web --for=condition=Ready --timeout=4m")?;
    Ok(())
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn namespaced_kubeconfig_is_limited_to_its_namespace() -> Result<()> {
    let kubeconfig = LAB.namespaced_kubeconfig("shop")?;
    let can_get = |resources: &str| -> Result<bool> {
        let output = Command::new(LAB.kubectl_path())
            .env("KUBECONFIG", &kubeconfig)
            .env("KUBECACHEDIR", kubeconfig.with_file_name("cache"))
            .arg("get")
            .args(resources.split(' '))
            .output()?;
        Ok(output.status.success())
    };
    assert!(can_get("pods,pvc,events")?);
    assert!(!can_get("pods -n default")?);
    assert!(!can_get("nodes")?);
    assert!(!can_get("pv")?);
    Ok(())
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn cleans_up_after_sigkill() -> Result<()> {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_tsunagu-lab"))
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;
    let mut lines = BufReader::new(lab.stdout.take().context("stdout is piped")?).lines();
    let line = lines.next().context("the lab did not start")??;
    // The line is `export KUBECONFIG='PATH'`, and that file is in the lab's directory.
    let dir = line
        .split('\'')
        .nth(1)
        .and_then(|file| Path::new(file).parent())
        .context("no kubeconfig path in the output")?;
    // Counts the processes that run in the lab's directory. On a system without /proc, the count is
    // always zero, so only the removal of the directory is checked.
    let count_processes = || {
        let all = std::fs::read_dir("/proc").into_iter().flatten().flatten();
        let working_dirs = all.filter_map(|process| process.path().join("cwd").read_link().ok());
        working_dirs
            .filter(|cwd| cwd.to_string_lossy().starts_with(&*dir.to_string_lossy()))
            .count()
    };

    let before = count_processes();
    lab.kill()?;
    lab.wait()?;
    // The processes are etcd, the API server, the controller manager and the scheduler.
    assert_eq!(before, if cfg!(target_os = "linux") { 4 } else { 0 });
    // Poll for up to a minute.
    let gone = (0..600).any(|_| {
        std::thread::sleep(Duration::from_millis(100));
        !dir.exists() && count_processes() == 0
    });
    assert!(gone, "{} or its processes still exist", dir.display());
    Ok(())
}

/// Runs short stories in which no controllers race. Timing is not checked, because the machine may
/// be busy.
#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn slow_short_stories_match_the_model() -> Result<()> {
    let script = |name| {
        let file = format!(
            "{}/../../tests/stories/cluster/{name}.yaml",
            env!("CARGO_MANIFEST_DIR")
        );
        let story = Story::read(name, &std::fs::read(file)?)?;
        Ok(Script::from_story(&story, Duration::from_secs(120))?)
    };
    let names = [
        "R01-rollout-deadlock",
        "R09-immediate-binding",
        "R09-delayed-binding",
        "R47-limit-one-pod",
        "api-rejections",
    ];
    let scripts = names.into_iter().map(script).collect::<Result<Vec<_>>>()?;

    let (sender, results) = mpsc::channel();
    stories::run(&Binaries::find()?, &scripts, |script, recording| {
        let _ = sender.send((script, recording));
    });
    for _ in names {
        let (script, recording) = results.try_recv()?;
        let comparison = script.compare(&recording?)?;
        assert_eq!(comparison.discrepancies, [], "{}", script.file);
        assert!(comparison.facts > 10, "{}", script.file);
    }
    Ok(())
}
