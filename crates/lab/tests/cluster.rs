//! Tests the lab itself: each injected fault is visible in the real control plane, and nothing is
//! left behind.

use anyhow::{Context, Result};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{LazyLock, mpsc};
use std::time::Duration;
use tsunagu_lab::stories::{self, Script};
use tsunagu_lab::{Call, Lab, Power, Programs};
use tsunagu_story::Story;

static LAB: LazyLock<Lab> =
    LazyLock::new(|| Lab::start(&Programs::find().expect("the binaries are available")).expect("the cluster starts"));

fn pod_with_a_disk(namespace: &str, node: &str) -> Result<()> {
    LAB.apply(&format!(
        "
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: data, namespace: {namespace}}}
spec: {{storageClassName: disk, accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}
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
fn each_call_in_the_life_of_a_disk_fails_until_it_is_mended() -> Result<()> {
    use Call::{Attach, Delete, Detach, Expand, Mount, Provision, Stage, Unmount};
    LAB.kubectl("create namespace calls")?;
    for call in [Provision, Attach, Stage, Mount, Expand, Unmount, Detach, Delete] {
        LAB.fail(call, "namespace/calls", &format!("Aborted: no {call:?}"))?;
    }
    let shows = |call, line| {
        LAB.wait_for(line, &format!("code = Aborted desc = no {call:?}"))?;
        LAB.mend(call, "namespace/calls")
    };
    pod_with_a_disk("calls", "node-a")?;
    [Provision, Attach, Stage, Mount].into_iter().try_for_each(|call| shows(call, "get events -n calls"))?;
    LAB.wait_for("get pod web -n calls", "Running")?;
    LAB.kubectl(r#"patch pvc data -n calls -p {"spec":{"resources":{"requests":{"storage":"2Gi"}}}}"#)?;
    shows(Expand, "get events -n calls")?;

    LAB.kubectl("delete pod web -n calls --wait=false")?;
    LAB.wait_for("get pod web -n calls -o yaml", "phase: Succeeded")?;
    assert!(LAB.kubectl("wait pod/web -n calls --for=delete --timeout=3s").is_err(), "the failing unmount blocks the deletion");
    LAB.mend(Unmount, "namespace/calls")?;
    shows(Detach, "get volumeattachments -o json")?;
    LAB.kubectl("delete pvc data -n calls")?;
    shows(Delete, "get events")
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn a_node_without_power_is_missed_and_comes_back() -> Result<()> {
    LAB.add_node("node-d", "zone-2")?;
    pod_with_a_disk("default", "node-d")?;
    LAB.wait_for("get pod web", "Running")?;
    LAB.kubectl("annotate node node-d lab/power=off")?;
    LAB.wait_for("get node node-d", "NotReady")?;
    LAB.switch("node-d", Power::On)?;
    LAB.wait_for("get node node-d", " Ready")?;
    LAB.kubectl("wait pod/web --for=condition=Ready --timeout=4m").map(drop)
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn a_developer_sees_one_namespace_only() -> Result<()> {
    let kubeconfig = LAB.kubeconfig_of("shop")?;
    for (what, allowed) in
        [("pods,pvc,events", true), ("pods -n default", false), ("nodes", false), ("pv", false)]
    {
        let mut kubectl = Command::new(LAB.kubectl_path());
        kubectl.env("KUBECONFIG", &kubeconfig).env("KUBECACHEDIR", kubeconfig.with_file_name("cache"));
        assert_eq!(kubectl.arg("get").args(what.split(' ')).output()?.status.success(), allowed, "{what}");
    }
    Ok(())
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn nothing_is_left_even_after_kill_9() -> Result<()> {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_tsunagu-lab"))
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;
    let mut lines = BufReader::new(lab.stdout.take().context("stdout is piped")?).lines();
    let line = lines.next().context("the lab did not start")??;
    let folder = line.split('\'').nth(1).and_then(|file| Path::new(file).parent()).context("no kubeconfig path in the output")?;
    // Without /proc, only the directory is checked.
    let processes = || {
        let all = std::fs::read_dir("/proc").into_iter().flatten().flatten();
        let folders = all.filter_map(|process| process.path().join("cwd").read_link().ok());
        folders.filter(|cwd| cwd.to_string_lossy().starts_with(&*folder.to_string_lossy())).count()
    };
    let before = processes();
    lab.kill()?;
    lab.wait()?;
    assert_eq!(before, if cfg!(target_os = "linux") { 4 } else { 0 });
    let gone = (0..600).any(|_| {
        std::thread::sleep(Duration::from_millis(100));
        !folder.exists() && processes() == 0
    });
    assert!(gone, "{} or its processes still exist", folder.display());
    Ok(())
}

/// Runs short stories in which no controllers race. Timing is not checked, because the machine may
/// be busy.
#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn short_stories_end_as_the_model_says() -> Result<()> {
    let script = |name| {
        let file = format!("{}/../../tests/stories/cluster/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
        Ok(Script::of(&Story::read(name, &std::fs::read(file)?)?, Duration::from_secs(120))?)
    };
    let names = [
        "R01-rollout-deadlock",
        "R09-immediate-binding",
        "R09-delayed-binding",
        "R47-limit-one-pod",
        "api-rejections",
    ];
    let scripts = names.into_iter().map(script).collect::<Result<Vec<_>>>()?;
    let (done, results) = mpsc::channel();
    stories::play(&Programs::find()?, &scripts, |script, recording| drop(done.send((script, recording))));
    for _ in names {
        let (script, recording) = results.try_recv()?;
        let comparison = script.compare(&recording?)?;
        assert_eq!(comparison.departures, [], "{}", script.file);
        assert!(comparison.facts > 10, "{}", script.file);
    }
    Ok(())
}
