//! Submits the YAML and the kubectl commands of the error catalog to the API server, as dry runs.

use crate::{LAB, TestEnv};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::process::Command;
use tsunagu_catalog::{Step, catalog};

/// How kubectl reports that a command is well-formed, but needs a driver or a file that is missing.
const NOT_INSTALLED: [&str; 5] = [
    "error: the path ",
    "unknown command \"rook-ceph\"",
    "(NotFound)",
    "doesn't have a resource type",
    "no matches for kind",
];

/// Replaces each placeholder with an object of `env`, or with a value of the right type.
fn fill(text: &str, env: &TestEnv) -> String {
    let is_word_char = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let value = |word: &str| match word {
        "PV_NAME" | "EXISTING_PV" | "NAMESPACE" | "DRIVER_NAMESPACE" | "SECRET_NAMESPACE" => {
            env.name.clone()
        }
        "NODE_NAME" => env.node_b.clone(),
        "WORKLOAD" => "deployment/web".into(),
        "POD_NAME" | "DRIVER_POD" | "STATEFULSET_NAME" | "CONTROLLER_NAME"
        | "DRIVER_CONTROLLER" | "PVC_NAME" | "PDB_NAME" => "web".into(),
        "STORAGE_CLASS" | "CLASS_NAME" => "disk".into(),
        "CONTAINER_NAME" => "app".into(),
        "VOLUME_NAME" => "data".into(),
        "KIND" => "pvc".into(),
        "ACCESS_MODE" => "ReadWriteOnce".into(),
        "FILE" => "/dev/null".into(),
        "UID" | "GID" | "REPLICAS" => "2".into(),
        _ if word.ends_with("SIZE") => "20Gi".into(),
        _ if word.ends_with("PATH") || word.ends_with("DIRECTORY") => "/path".into(),
        _ => word.to_lowercase().replace('_', "-"),
    };
    let pieces = text.split_inclusive(|c| !is_word_char(c));
    let pieces = pieces.map(|piece| {
        let (word, rest) = piece.split_at(piece.trim_end_matches(|c| !is_word_char(c)).len());
        let is_placeholder =
            word.len() > 2 && word.bytes().all(|c| c.is_ascii_uppercase() || c == b'_');
        if is_placeholder {
            value(word) + rest
        } else {
            piece.into()
        }
    });
    pieces.collect()
}

/// Runs a shell command in which `kubectl` is that of the lab, and `$1` is `argument`.
fn shell(command: &str, argument: &str) -> Result<String, String> {
    let output = Command::new("sh")
        .args([
            "-c",
            &format!("kubectl() {{ \"$KUBECTL\" \"$@\"; }}; {command}"),
            "sh",
            argument,
        ])
        .env("KUBECTL", LAB.kubectl_path())
        .env("KUBECONFIG", LAB.kubeconfig())
        .env("KUBECACHEDIR", LAB.kubeconfig().with_file_name("cache"))
        .output()
        .unwrap();
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() {
        Ok(text(&output.stdout))
    } else {
        Err(text(&output.stderr))
    }
}

/// Returns the object that a fragment for `target` is merged into, or `None` if it is no API object.
fn base(target: &str, env: &TestEnv) -> Option<Value> {
    let pod = env.pod_spec(None, json!({"volumes": [{"name": "data"}]}));
    let labels = json!({"app": "web"});
    let workload = json!({"spec": {
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    }});
    let volume = json!({"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]});
    let (version, kind, fields) = match target {
        "Pod template" => ("v1", "Pod", json!({"spec": pod})),
        "Deployment" | "StatefulSet" => ("apps/v1", target, workload),
        "PersistentVolume" => ("v1", target, json!({"spec": volume})),
        "PersistentVolumeClaim" => ("v1", target, json!({"spec": crate::claim_spec()})),
        "ServiceAccount" => ("v1", target, json!({})),
        "StorageClass" => (
            "storage.k8s.io/v1",
            target,
            json!({"provisioner": "example.com/disk"}),
        ),
        "CSIDriver" => ("storage.k8s.io/v1", target, json!({"spec": {}})),
        _ => return None,
    };
    let header = json!({"apiVersion": version, "kind": kind, "metadata": {"name": "fragment"}});
    Some(crate::merged(header, fields))
}

/// Merges a fragment into an object, and validates the result or a whole manifest strictly.
fn check_yaml(yaml: &str, env: &TestEnv) -> Result<String, String> {
    let create = format!(
        "kubectl create -n {} --dry-run=server --validate=strict -f -",
        env.name
    );
    let Some(target) = yaml.lines().next().and_then(|line| line.strip_prefix("# ")) else {
        return shell(&format!("printf %s \"$1\" | {create}"), yaml);
    };
    let fragment: Value = serde_saphyr::from_str(yaml).map_err(|error| error.to_string())?;
    let Some(mut base) = base(target, env) else {
        return Ok(String::new());
    };
    let has_source =
        ["csi", "nfs", "hostPath", "local"].map(|key| fragment["spec"].get(key).is_some());
    if target == "PersistentVolume" && !has_source.contains(&true) {
        base["spec"]["csi"] = json!({"driver": "example.com", "volumeHandle": "1"});
    }
    // The merge drops unknown fields, so the fragment is also submitted alone. It is incomplete then,
    // but only a field that cannot be decoded makes it a bad request.
    let alone = crate::merged(
        fragment,
        json!({"apiVersion": base["apiVersion"], "kind": base["kind"], "metadata": base["metadata"]}),
    );
    if let Err(error) = shell(&format!("printf %s \"$1\" | {create}"), &alone.to_string())
        && error.contains("(BadRequest)")
    {
        return Err(error);
    }
    let merge = format!("printf %s '{base}' | kubectl patch --local -f - -o json -p \"$1\"");
    shell(&format!("{merge} | {create}"), yaml)
}

/// Runs a kubectl command without letting it change anything.
fn check_command(command: &str) -> Result<String, String> {
    let command = command.split(" > ").next().unwrap_or_default();
    let verb = command.split(' ').nth(1).unwrap_or_default();
    match verb {
        "get" | "describe" | "logs" => shell(command, ""),
        // These have no dry run, or need a container. With `--help`, kubectl only parses the flags.
        "rollout" | "exec" | "edit" | "cp" => {
            shell(&command.replacen(verb, &format!("{verb} --help"), 1), "")
        }
        _ if command.contains("https://") => shell(&format!("{command} --help"), ""),
        _ => shell(&format!("{command} --dry-run=server"), ""),
    }
}

#[test]
#[ignore = "needs a control plane"]
fn the_api_server_accepts_every_fix_of_the_catalog() {
    let env = TestEnv::new("catalog");
    env.create_workload("Deployment", "web", json!({}), json!({}));
    env.create_pod("web", "web", crate::on_node(&env.node_a));
    let set = base("StatefulSet", &env).unwrap();
    env.apply(
        "apps/v1",
        "StatefulSet",
        "web",
        crate::merged(set["spec"].clone(), json!({"replicas": 0})),
    );
    let budget = json!({"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}});
    env.apply("policy/v1", "PodDisruptionBudget", "web", budget);
    let released = json!({
        "capacity": {"storage": "1Gi"},
        "accessModes": ["ReadWriteOnce"],
        "nfs": {"server": "nfs", "path": "/"},
        "storageClassName": "catalog",
        "claimRef": {"namespace": env.name, "name": "deleted", "uid": "1"},
    });
    env.apply("v1", "PersistentVolume", &env.name, released);
    env.wait_for("get pv catalog", "Released");

    // Many rules share a command or a fragment.
    let mut blocks: BTreeMap<(bool, &str), &str> = BTreeMap::new();
    for rule in catalog().rules() {
        for step @ Step { yaml, .. } in rule.steps() {
            let command = step.command().filter(|line| line.starts_with("kubectl "));
            blocks.extend(command.map(|line| ((false, line), rule.id.as_str())));
            blocks.extend(
                yaml.iter()
                    .map(|yaml| ((true, yaml.as_str()), rule.id.as_str())),
            );
        }
    }
    let (mut accepted, mut not_installed, mut failures) = (0, 0, Vec::new());
    for ((is_yaml, block), id) in blocks {
        let block = fill(block, &env);
        let result = if is_yaml {
            check_yaml(&block, &env)
        } else {
            check_command(&block)
        };
        match result {
            Ok(_) => accepted += 1,
            // An object is validated before its name is looked up.
            Err(error) if error.contains("(AlreadyExists)") => accepted += 1,
            Err(error) if NOT_INSTALLED.iter().any(|text| error.contains(text)) => {
                not_installed += 1
            }
            Err(error) => failures.push(format!("{id}: {block}\n{error}")),
        }
    }
    println!("{accepted} accepted, {not_installed} need a driver or a file");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(accepted > 4 * not_installed);

    // The checks can fail.
    let misspelled = "# Pod template\nspec:\n  securityContext:\n    fsgroup: 1";
    assert!(
        check_yaml(misspelled, &env)
            .unwrap_err()
            .contains("fsgroup")
    );
    let invalid = r#"kubectl patch pv catalog -p '{"spec":{"volumeMode":"Block"}}'"#;
    assert!(check_command(invalid).unwrap_err().contains("immutable"));
}
