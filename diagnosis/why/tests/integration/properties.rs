//! Tests how a diagnosis may change when more output is added to the input.

use crate::support::{Case, all_cases, cases, fixture_files, sample};
use serde_json::json;
use tsunagu_convert::workload_key;
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::{ObservedState, read};
use tsunagu_what_if::{Action, DrainOptions, Verdict, what_if};
use tsunagu_why::{
    Cause, LocalizedDiagnostic, Resolution, ResourceType, Selection, Target, diagnose_all,
    diagnose_objects, diagnose_selection,
};

const SECTIONS: [&str; 5] = ["get", "describe-pod", "describe-pvc", "events", "yaml"];

/// Returns every Kubernetes case in every format, with a label.
fn inputs() -> Vec<(String, String)> {
    all_cases()
        .into_iter()
        .filter(|case| case.expected["object"] != "etcd")
        .flat_map(|case| {
            case.inputs()
                .into_iter()
                .map(move |input| (format!("{}/{}", case.name, input.format), input.text))
        })
        .collect()
}

/// Joins outputs as in a terminal, each followed by a prompt.
fn session(outputs: &[&str]) -> String {
    outputs
        .iter()
        .flat_map(|output| [output, "\n\n$\n\n"])
        .collect()
}

fn diagnoses(outputs: &[&str]) -> Vec<LocalizedDiagnostic> {
    let observed = read(&session(outputs));
    let mut diagnostics = diagnose_all(&observed, Lang::En).items;
    // Replace a summary of healthy objects with the diagnostic of the first object that it cites.
    for summary in diagnostics.iter_mut().filter(|item| item.object == "all") {
        let object = &summary.reasons[0].objects[0];
        *summary = diagnose_objects(&observed, &[object], Lang::En)
            .unwrap()
            .items
            .remove(0);
    }
    // The note that a PVC is missing from the input is not a diagnosis.
    diagnostics.retain(|diagnostic| {
        !diagnostic
            .headline
            .starts_with("The input does not show whether PVC ")
    });
    diagnostics
}

/// Diagnoses `outputs`, which is the original input followed by additional output. Returns a
/// message for each of the original `diagnostics` that has changed or disappeared.
fn describe_changes(diagnostics: &[LocalizedDiagnostic], outputs: &[&str]) -> Vec<String> {
    let observed = read(&session(outputs));
    let listed = diagnose_all(&observed, Lang::En).items;
    let find = |before: &LocalizedDiagnostic| {
        let found = listed.iter().find(|diagnostic| {
            diagnostic.object == before.object
                && (before.namespace.is_empty() || diagnostic.namespace == before.namespace)
        });
        // `diagnose_all` omits objects without a known problem if another object has one, so
        // diagnose such an object by name.
        if found.is_none() && matches!(before.resolution, Resolution::Healthy | Resolution::Unknown)
        {
            let mut named = diagnose_objects(&observed, &[&before.object], Lang::En).ok()?;
            return named.items.pop();
        }
        found.cloned()
    };
    // Adding a StorageClass may change the fixes, because they can use it to provision a volume.
    let compare_fixes = !outputs.last().unwrap().starts_with("$ kubectl get sc ");
    let summary = |diagnostic: &LocalizedDiagnostic| {
        // Any pod that is not being deleted shows that its namespace is not being deleted either.
        let commands: Vec<String> = diagnostic
            .fixes
            .iter()
            .flat_map(|fix| fix.commands.clone())
            .filter(|command| !command.starts_with("kubectl get namespace "))
            .collect();
        (
            diagnostic.resolution,
            diagnostic.cause,
            diagnostic.recovery_secs,
            diagnostic.headline.clone(),
            compare_fixes.then_some(commands),
        )
    };
    let change = |diagnostic| {
        let before = summary(diagnostic);
        let after = find(diagnostic).as_ref().map(summary);
        (after.as_ref() != Some(&before)).then(|| format!("{before:?} became {after:?}"))
    };
    diagnostics.iter().filter_map(change).collect()
}

#[track_caller]
fn assert_none(violations: &[String]) {
    assert!(
        violations.is_empty(),
        "{} violations:\n{}",
        violations.len(),
        violations.join("\n")
    );
}

#[test]
fn unrelated_objects_do_not_change_a_diagnosis() {
    // The arguments of `kubectl get`, and its output. `zz` is an arbitrary, unrelated name.
    const UNRELATED: [(&str, &str); 6] = [
        (
            "pod zz -n zz -o wide",
            "NAME  READY  STATUS  AGE  NODE\nzz  1/1  Running  9d  zz",
        ),
        (
            "pod zz -n zz",
            "NAME  READY  STATUS  AGE\nzz  0/1  ImagePullBackOff  9d",
        ),
        (
            "pvc zz -n zz",
            "NAME  STATUS  VOLUME  CAPACITY  ACCESS MODES  STORAGECLASS\nzz  Bound  zz  1Gi  RWO  zz",
        ),
        (
            "pv zz",
            "NAME  CAPACITY  ACCESS MODES  RECLAIM POLICY  STATUS  CLAIM  STORAGECLASS\nzz  1Ti  RWO  Retain  Available  zz/zz  zz",
        ),
        (
            "sc zz",
            "NAME  PROVISIONER  VOLUMEBINDINGMODE\nzz  zz.example  WaitForFirstConsumer",
        ),
        (
            "volumeattachment zz",
            "NAME  ATTACHER  PV  NODE  ATTACHED\nzz  zz.example  zz  zz  true",
        ),
    ];
    let mut violations = Vec::new();
    for (label, text) in sample(inputs()) {
        let before = diagnoses(&[&text]);
        for (command, table) in UNRELATED {
            let output = format!("$ kubectl get {command}\n{table}");
            for change in describe_changes(&before, &[&text, &output]) {
                violations.push(format!("{label} + {command}: {change}"));
            }
        }
    }
    assert_none(&violations);
}

/// Returns a healthy application with its own volume, in the given namespace and on the given node.
fn neighbor(namespace: &str, node: &str) -> String {
    let metadata = json!({"namespace": namespace, "name": "zz"});
    let spec = json!({
        "containers": [{"name": "zz"}],
        "volumes": [{"name": "zz", "persistentVolumeClaim": {"claimName": "zz"}}],
    });
    let mut pod = json!({"kind": "Pod", "metadata": metadata, "spec": spec});
    let bound = json!({"phase": "Bound"});
    pod["metadata"]["ownerReferences"] = json!([{"kind": "DaemonSet", "name": "zz"}]);
    pod["spec"]["nodeName"] = node.into();
    pod["status"] = json!({
        "phase": "Running",
        "containerStatuses": [{"ready": true, "state": {"running": {}}}],
    });
    let volume =
        json!({"claimRef": metadata, "nfs": {}, "persistentVolumeReclaimPolicy": "Delete"});
    let items = [
        pod,
        json!({
            "kind": "PersistentVolumeClaim",
            "metadata": metadata,
            "spec": {"volumeName": "zz"},
            "status": {"phase": "Bound", "capacity": {"storage": "1Gi"}},
        }),
        json!({
            "kind": "PersistentVolume",
            "metadata": {"name": "zz"},
            "spec": volume,
            "status": bound,
        }),
    ];
    format!("{:#}\n", json!({"items": items, "kind": "List"}))
}

#[test]
fn a_healthy_neighbor_changes_neither_a_diagnosis_nor_a_verdict() {
    let mut violations = Vec::new();
    let mut compared = 0;
    for path in fixture_files("dumps") {
        let text = std::fs::read_to_string(&path).expect("the dump should be readable");
        let drain = |outputs: &[&str]| {
            let action = Action::Drain("node-a".into(), DrainOptions::default());
            what_if(&read(&session(outputs)), &action, Lang::En).ok()
        };
        // The neighbor goes next to a pod of the dump.
        let Some(prediction) = drain(&[&text]).filter(|it| !it.namespaces.is_empty()) else {
            continue;
        };
        let other = neighbor(&prediction.namespaces[0], "node-b");
        // An inconclusive verdict may change, because the neighbor can add a kind that the dump
        // lacks.
        if prediction.verdict != Verdict::Unknown
            && drain(&[&text, &other]).as_ref() != Some(&prediction)
        {
            violations.push(format!("{}: the verdict changed", path.display()));
        }
        let before = diagnoses(&[&text]);
        compared += before.len();
        for change in describe_changes(&before, &[&text, &other]) {
            violations.push(format!("{}: {change}", path.display()));
        }
    }
    assert!(compared > 20, "{compared}");
    assert_none(&violations);
}

/// Adds events that are 170 minutes old. The recorded objects are only minutes old, so the events
/// must belong to an earlier object with the same name. Inputs in the `paste` format are skipped,
/// because their objects can be older than the events.
#[test]
fn stale_events_do_not_change_a_diagnosis() {
    // The kind of the object, and the reason and message of the event.
    const STALE: [(&str, &str, &str); 10] = [
        ("pod", "Scheduled", "Successfully assigned zz to zz"),
        (
            "pod",
            "FailedScheduling",
            "0/3 nodes are available: 3 Insufficient cpu.",
        ),
        (
            "pod",
            "FailedMount",
            r#"MountVolume.SetUp failed for volume "zz" : mount failed: exit status 32"#,
        ),
        (
            "pod",
            "FailedAttachVolume",
            r#"Multi-Attach error for volume "zz" Volume is already used by pod(s) zz"#,
        ),
        ("pod", "NodeNotReady", "Node is not ready"),
        ("pod", "Started", "Started container zz"),
        ("pod", "Killing", "Stopping container zz"),
        (
            "pvc",
            "ProvisioningFailed",
            r#"storageclass.storage.k8s.io "zz" not found"#,
        ),
        (
            "pvc",
            "ProvisioningFailed",
            r#"failed to provision volume with StorageClass "zz": quota exceeded"#,
        ),
        (
            "pvc",
            "ProvisioningSucceeded",
            "Successfully provisioned volume zz",
        ),
    ];
    let mut violations = Vec::new();
    for (label, text) in sample(inputs()).filter(|(label, _)| !label.ends_with("/paste")) {
        for before in &diagnoses(&[&text]) {
            for (_, reason, message) in STALE
                .iter()
                .filter(|(kind, ..)| before.object.starts_with(kind))
            {
                let event = format!("170m  Warning  {reason}  {}  {message}", before.object);
                for change in describe_changes(std::slice::from_ref(before), &[&text, &event]) {
                    violations.push(format!("{label} + {reason}: {change}"));
                }
            }
        }
    }
    assert_none(&violations);
}

/// Returns every subset of the outputs that were recorded for a case, as section names.
fn subsets(case: &Case) -> Vec<Vec<&'static str>> {
    let recorded = SECTIONS
        .into_iter()
        .filter(|name| case.section(name).is_some());
    recorded.fold(vec![Vec::new()], |subsets, name| {
        subsets
            .into_iter()
            .flat_map(|subset| [[&subset[..], &[name]].concat(), subset])
            .collect()
    })
}

/// Parses the given sections of a case.
fn read_sections(case: &Case, sections: &[&str]) -> ObservedState {
    let outputs: Vec<&str> = sections
        .iter()
        .filter_map(|name| case.section(name))
        .collect();
    read(&session(&outputs))
}

#[test]
fn more_output_of_the_same_state_never_makes_a_diagnosis_less_specific() {
    let mut violations = Vec::new();
    for case in sample(cases()) {
        let diagnose = |sections: &[&str]| {
            let observed = read_sections(&case, sections);
            let object = case.expected["object"].as_str()?;
            let mut diagnostics = diagnose_objects(&observed, &[object], Lang::En).ok()?;
            let diagnostic = diagnostics.items.pop()?;
            // An unused PVC that waits for its first consumer is reported as `Healthy`. It never
            // binds on its own either, so treat that result as equivalent to `Never`.
            let is_unused = (diagnostic.resolution, diagnostic.cause)
                == (Resolution::Healthy, Cause::WaitsForFirstConsumer);
            let resolution = if is_unused {
                Resolution::NeedsAction
            } else {
                diagnostic.resolution
            };
            Some((resolution, diagnostic.cause))
        };
        for subset in subsets(&case) {
            let Some(
                before
                @ (resolution @ (Resolution::NeedsAction | Resolution::SelfResolving), cause),
            ) = diagnose(&subset)
            else {
                continue;
            };
            for extra in SECTIONS
                .into_iter()
                .filter(|name| case.section(name).is_some() && !subset.contains(name))
            {
                let after = diagnose(&[&subset[..], &[extra]].concat());
                let is_as_specific = after.is_some_and(|(new_resolution, new_cause)| {
                    new_resolution == resolution
                        && (new_cause != Cause::Unknown || cause == Cause::Unknown)
                });
                if !is_as_specific {
                    violations.push(format!(
                        "{} {subset:?} + {extra}: {before:?} became {after:?}",
                        case.name
                    ));
                }
            }
        }
    }
    assert_none(&violations);
}

#[test]
fn output_that_is_in_the_input_is_not_requested() {
    let mut violations = Vec::new();
    for case in sample(cases()) {
        for subset in subsets(&case) {
            let has = |section: &str, fragment: &str| {
                subset.contains(&section)
                    && case
                        .section(section)
                        .is_some_and(|text| text.contains(fragment))
            };
            for step in diagnose_all(&read_sections(&case, &subset), Lang::En).next_steps {
                let redundant = match step.command.split(' ').collect::<Vec<_>>()[1..] {
                    // Watching, or listing all namespaces, can show more than the input does.
                    [.., "-w" | "-A"] => false,
                    ["get", .., "yaml"] => subset.contains(&"yaml"),
                    ["describe", kind, name, ..] => {
                        has(&format!("describe-{kind}"), &format!(" {name}\nNamespace:"))
                    }
                    ["get", kinds, ..] => kinds.split(',').all(|kind| {
                        let prefix = match kind {
                            "pvc" => "persistentvolumeclaim/",
                            "pv" => "persistentvolume/",
                            "node" => "node/",
                            other => other.trim_end_matches('s'),
                        };
                        has("get", prefix)
                    }),
                    _ => false,
                };
                if redundant {
                    violations.push(format!("{} {subset:?}: {}", case.name, step.command));
                }
            }
        }
    }
    assert_none(&violations);
}

#[test]
fn a_command_that_showed_nothing_new_is_not_requested_again() {
    // How many times the suggested commands are appended to the input, each with empty output.
    const ROUNDS: usize = 4;
    let mut violations = Vec::new();
    for (label, text) in sample(inputs()) {
        let mut text = session(&[&text]);
        let mut commands_run = Vec::new();
        for _ in 0..ROUNDS {
            for step in diagnose_all(&read(&text), Lang::En).next_steps {
                if commands_run.contains(&step.command) {
                    violations.push(format!("{label}: {}", step.command));
                }
                text += &format!("$ {}\n\n", step.command);
                commands_run.push(step.command);
            }
        }
    }
    assert_none(&violations);
}

#[test]
fn every_way_of_asking_gives_the_same_cause_and_fix() {
    let answer = |diagnostic: &LocalizedDiagnostic| {
        let commands = diagnostic.fixes.first().map(|fix| fix.commands.clone());
        (diagnostic.resolution, diagnostic.cause, commands)
    };
    let mut violations = Vec::new();
    let mut compared = 0;
    for path in fixture_files("dumps") {
        let observed = read(&std::fs::read_to_string(&path).unwrap());
        for overall in diagnose_all(&observed, Lang::En).items {
            let name = overall.object.strip_prefix("pod/");
            let Some(pod) = name.and_then(|name| observed.pods.get(&overall.namespace, name))
            else {
                continue;
            };
            let object = |kind, name: &str| Target::Object(ResourceType::Kind(kind), name.into());
            let workload = workload_key(pod).map(|(kind, _, name)| object(kind, name));
            for target in [Target::All, object(Kind::Pod, pod.name())]
                .into_iter()
                .chain(workload)
            {
                let selection = Selection {
                    namespace: Some(overall.namespace.clone()),
                    targets: vec![target],
                };
                let items = diagnose_selection(&observed, &selection, Lang::En)
                    .unwrap()
                    .items;
                compared += 1;
                if !items.iter().any(|item| answer(item) == answer(&overall)) {
                    violations.push(format!("{}: {selection:?}", path.display()));
                }
            }
        }
    }
    assert!(compared > 60, "{compared}");
    assert_none(&violations);
}
