//! Tests `check` on manifests whose outcome in a real cluster is known.
#![allow(clippy::unwrap_used, reason = "a panic is how a test fails")]

use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use tsunagu_check::{
    Application, Certainty, CheckReport, CheckRule, Finding, Severity, Step, check,
};
use tsunagu_i18n::Lang;
use tsunagu_parser::{read, unapplied};
use tsunagu_why::{Cause, Resolution, diagnose_all};

/// The inputs of one check, as text.
#[derive(Default)]
struct Input {
    manifests: String,
    previous: Option<String>,
    cluster: Option<String>,
    namespace: Option<&'static str>,
}

impl Input {
    fn load(case: &Path) -> Input {
        Input {
            manifests: fs::read_to_string(case.join("manifest.yaml")).unwrap(),
            previous: fs::read_to_string(case.join("before.yaml")).ok(),
            ..Input::default()
        }
    }

    fn of(objects: &[Value]) -> Input {
        Input {
            manifests: stream(objects),
            ..Input::default()
        }
    }

    /// Checks the manifests as an upgrade from the `previous` release.
    fn upgrading(self, previous: &[Value]) -> Input {
        Input {
            previous: Some(stream(previous)),
            ..self
        }
    }

    /// Checks the manifests against a cluster with these objects, instead of an assumed cluster.
    fn on(self, cluster: &[Value]) -> Input {
        let list = json!({"apiVersion": "v1", "items": cluster, "kind": "List"});
        Input {
            cluster: Some(format!("{list:#}\n")),
            ..self
        }
    }

    fn check_in(&self, lang: Lang) -> CheckReport {
        let parse = |file, text: &String| {
            let parsed = unapplied::parse(file, text);
            assert_eq!(parsed.errors, []);
            parsed.manifests
        };
        let previous = self.previous.as_ref().map(|text| parse("old.yaml", text));
        let application = Application {
            name: "",
            manifests: &parse("new.yaml", &self.manifests),
            previous: previous.as_deref(),
            namespace: self.namespace,
        };
        check(
            &application,
            self.cluster.as_deref().map(read).as_ref(),
            lang,
        )
    }

    fn check(&self) -> CheckReport {
        self.check_in(Lang::En)
    }

    fn findings(&self) -> Vec<Finding> {
        self.check().findings
    }

    fn rules(&self) -> Vec<CheckRule> {
        let report = self.check();
        assert!(report.checked > 0, "nothing was simulated");
        report.findings.iter().map(|finding| finding.rule).collect()
    }

    fn not_checked(&self) -> String {
        let entries = self.check().not_checked;
        entries
            .iter()
            .map(|entry| format!("{}: {}\n", entry.object, entry.reason))
            .collect()
    }
}

/// Formats the objects as a multi-document YAML stream.
fn stream(objects: &[Value]) -> String {
    objects
        .iter()
        .map(|object| format!("---\n{object:#}\n"))
        .collect()
}

trait With {
    /// Returns the object with the field at a JSON pointer set to `value`.
    fn with(self, pointer: &str, value: impl Into<Value>) -> Value;
}

impl With for Value {
    fn with(mut self, pointer: &str, value: impl Into<Value>) -> Value {
        let keys = pointer.split('/').skip(1).map(|key| key.replace("~1", "/"));
        *keys.fold(&mut self, |parent, key| &mut parent[key]) = value.into();
        self
    }
}

fn claim(name: &str) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": name},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    })
}

fn deployment(name: &str, claim: &str) -> Value {
    json!({
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name},
        "spec": {
            "selector": {"matchLabels": {"app": name}},
            "template": {
                "metadata": {"labels": {"app": name}},
                "spec": {
                    "containers": [{
                        "name": "app",
                        "image": "app",
                        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                    }],
                    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}],
                },
            },
        },
    })
}

/// Returns the first container of a workload.
fn container(workload: &mut Value) -> &mut Value {
    &mut workload["spec"]["template"]["spec"]["containers"][0]
}

/// Returns a Deployment with the Recreate strategy.
fn recreate_deployment(name: &str, claim: &str) -> Value {
    deployment(name, claim).with("/spec/strategy/type", "Recreate")
}

/// Returns a Job that is a Helm hook for `events`.
fn hook(events: &str, claim: &str) -> Value {
    json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "migrate", "annotations": {"helm.sh/hook": events}},
        "spec": {"template": {"spec": deployment("migrate", claim)["spec"]["template"]["spec"]}},
    })
}

/// Returns a default StorageClass.
fn class(name: &str, provisioner: &str) -> Value {
    json!({
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": name, "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
        "provisioner": provisioner,
        "volumeBindingMode": "WaitForFirstConsumer",
    })
}

fn node(name: &str, zone: &str) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": zone}},
        "status": {"conditions": [{"type": "Ready", "status": "True"}]},
    })
}

/// Returns the folders in `tests/fixtures/{folder}`, sorted by name.
fn cases_in(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new("tests/fixtures").join(folder)).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let mut cases: Vec<_> = paths.filter(|path| path.is_dir()).collect();
    cases.sort();
    cases
}

fn cases() -> impl Iterator<Item = PathBuf> {
    ["basic", "varied"].into_iter().flat_map(cases_in)
}

#[test]
fn every_case_fails_at_exactly_the_expected_steps() {
    let mut summary = String::new();
    for case in cases() {
        let expected: Value =
            serde_json::from_str(&fs::read_to_string(case.join("expect.json")).unwrap()).unwrap();
        let key = |finding: &Value| (finding["object"].to_string(), finding["when"].to_string());
        let expected: BTreeSet<_> = expected["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(key)
            .collect();
        let report = Input::load(&case).check();
        let found: BTreeSet<_> = report
            .findings
            .iter()
            .map(|finding| key(&json!(finding)))
            .collect();
        assert_eq!(found, expected, "{}", case.display());

        writeln!(summary, "# {}", case.file_name().unwrap().display()).unwrap();
        for finding in &report.findings {
            let location = &finding.location;
            writeln!(summary, "{}: {}", finding.rule.as_str(), finding.message).unwrap();
            writeln!(
                summary,
                "  {}:{} {}: {}",
                location.file, location.line, location.field, location.label
            )
            .unwrap();
            for fix in &finding.fixes {
                writeln!(summary, "  fix: {} {:?}", fix.description, fix.reveals).unwrap();
            }
        }
        for entry in &report.not_checked {
            writeln!(summary, "not checked: {}: {}", entry.object, entry.reason).unwrap();
        }
    }
    let mut settings = insta::Settings::clone_current();
    settings.set_prepend_module_to_snapshot(false);
    settings.bind(|| insta::assert_snapshot!("check", summary));
}

#[test]
fn every_rule_is_documented() {
    let docs = include_str!("../../docs/check.md");
    for rule in CheckRule::ALL {
        let row = format!("| `{}` | {} |", rule.as_str(), rule.description());
        assert!(docs.contains(&row), "docs/check.md lacks {row}");
    }
}

#[test]
fn a_failure_is_certain_only_if_no_placement_avoids_it() {
    let certainty = |objects: &[Value]| Input::of(objects).findings()[0].certainty;
    let replicas = recreate_deployment("web", "data").with("/spec/replicas", 9);
    assert_eq!(
        certainty(&[claim("data"), replicas.clone()]),
        Certainty::CanFail
    );

    let term = json!([{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]);
    let field = "/spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    let apart = deployment("web", "data").with(field, term);
    assert_eq!(certainty(&[claim("data"), apart]), Certainty::WillFail);
}

#[test]
fn a_change_that_does_not_help_is_not_suggested() {
    let fixes = |mode: &str| {
        let claim = claim("data").with("/spec/accessModes", json!([mode]));
        let web = recreate_deployment("web", "data").with("/spec/replicas", 2);
        let findings = Input::of(&[claim, web]).findings();
        Vec::from_iter(findings[0].fixes.iter().map(|fix| fix.description.clone()))
    };
    assert_eq!(
        fixes("ReadWriteOnce"),
        [
            "Run a single replica",
            "Run the pods that mount PVC data on the same node"
        ]
    );
    assert_eq!(fixes("ReadWriteOncePod"), ["Run a single replica"]);
}

#[test]
fn a_fix_lists_the_failure_that_occurs_once_it_is_applied() {
    let classless = claim("data").with("/spec/storageClassName", "");
    let findings = Input::of(&[classless, deployment("web", "data")]).findings();
    assert_eq!(
        findings[0].fixes[0].reveals,
        [CheckRule::RollingUpdateDeadlock]
    );
}

#[test]
fn a_null_storage_class_is_the_default_one() {
    let claim = claim("data").with("/spec/storageClassName", Value::Null);
    assert_eq!(
        Input::of(&[claim, recreate_deployment("web", "data")]).rules(),
        []
    );
}

#[test]
fn an_annotation_suppresses_one_rule_on_one_object() {
    let ignoring = |rule: &str| {
        let web =
            deployment("web", "data").with("/metadata/annotations/tsunagu~1ignore", json!(rule));
        Input::of(&[claim("data"), web, claim("logs"), deployment("api", "logs")]).check()
    };
    let report = ignoring("rolling-update-deadlock");
    assert_eq!(
        Vec::from_iter(report.findings.iter().map(|finding| &finding.object)),
        ["deployment/api"]
    );
    assert_eq!(report.suppressed[0].object, "deployment/web");
    assert_eq!(ignoring("multi-attach").findings.len(), 2);
    assert!(
        ignoring("rolling-update").not_checked[0]
            .reason
            .contains("not a rule")
    );
}

#[test]
fn a_failure_on_storage_outside_the_input_states_its_assumption() {
    let in_class = claim("data").with("/spec/storageClassName", "fast");
    let bound = claim("data").with("/spec/volumeName", "existing");
    let inputs = [
        (vec![], "PVC data, which is not in the input"),
        (
            vec![in_class],
            "StorageClass fast, which is not in the input",
        ),
        (vec![bound], "PV existing, which is not in the input"),
        (
            vec![claim("data"), class("own", "csi.example.com")],
            "Driver csi.example.com",
        ),
    ];
    for (mut objects, reason) in inputs {
        objects.push(deployment("web", "data"));
        let input = Input::of(&objects);
        assert_eq!(
            input.rules(),
            [CheckRule::RollingUpdateDeadlock],
            "{reason}"
        );
        let assumption = input.findings().remove(0).assumption.unwrap();
        assert!(assumption.contains(reason), "{assumption}");
    }
}

#[test]
fn custom_and_misspelled_kinds_are_listed_as_not_checked() {
    let custom = deployment("web", "data").with("/apiVersion", "apps.example.com/v1");
    let misspelled = deployment("api", "data").with("/kind", "Deploymnet");
    let input = Input::of(&[claim("data"), custom, misspelled]);
    let objects = Vec::from_iter(
        input
            .check()
            .not_checked
            .into_iter()
            .map(|entry| entry.object),
    );
    assert_eq!(objects, ["deployment/web", "deploymnet/api"]);
}

#[test]
fn too_many_pods_are_reported_instead_of_simulated() {
    let web = recreate_deployment("web", "data").with("/spec/replicas", u32::MAX);
    let input = Input::of(&[claim("data"), web]);
    assert_eq!((input.findings(), input.check().checked), (vec![], 0));
    assert!(input.not_checked().contains("more than 100 pods"));
}

#[test]
fn the_assumed_cluster_has_the_nodes_that_the_manifests_select() {
    let selecting = |name, selector| {
        recreate_deployment(name, "data").with("/spec/template/spec/nodeSelector", selector)
    };
    let pinned = selecting(
        "web",
        json!({"kubernetes.io/hostname": "worker-7", "disk": "ssd"}),
    );
    let input = Input::of(&[claim("data"), pinned]);
    assert_eq!(
        (input.rules(), input.not_checked()),
        (vec![], String::new())
    );

    let pools = [
        claim("data"),
        selecting("web", json!({"pool": "a"})),
        selecting("api", json!({"pool": "b"})),
    ];
    assert!(Input::of(&pools).rules().contains(&CheckRule::MultiAttach));
}

#[test]
fn objects_without_a_namespace_use_the_release_namespace() {
    let in_shop = claim("data").with("/metadata/namespace", "shop");
    let input = Input::of(&[in_shop, deployment("web", "data")]);
    assert_eq!(input.findings()[0].namespace, "shop");
    let elsewhere = Input {
        namespace: Some("other"),
        ..input
    };
    let finding = elsewhere.findings().remove(0);
    assert_eq!(finding.namespace, "other");
    assert!(
        finding
            .assumption
            .unwrap()
            .starts_with("PVC data, which is not")
    );
}

#[test]
fn hooks_run_in_helms_order() {
    let finding = |events| {
        let findings = Input::of(&[
            claim("data"),
            recreate_deployment("web", "data"),
            hook(events, "data"),
        ])
        .findings();
        Vec::from_iter(findings.iter().map(|finding| (finding.rule, finding.when)))
    };
    assert_eq!(
        finding("pre-install"),
        [(CheckRule::MissingPvc, Step::Install)]
    );
    assert_eq!(
        finding("post-install"),
        [(CheckRule::MultiAttach, Step::Install)]
    );
    assert_eq!(
        finding("pre-upgrade"),
        [(CheckRule::MultiAttach, Step::Upgrade)]
    );
    assert_eq!(finding("test"), []);
}

#[test]
fn removing_a_mounted_pvc_from_the_release_deletes_it() {
    let input = Input::of(&[recreate_deployment("web", "data")])
        .upgrading(&[claim("data"), recreate_deployment("web", "data")]);
    let findings = input.findings();
    assert_eq!(
        (findings[0].rule, &*findings[0].location.file),
        (CheckRule::PvcDeleted, "old.yaml")
    );
    assert_eq!(
        findings[0].fixes[0].description,
        "Tell Helm to keep the PVC"
    );
}

#[test]
fn an_upgrade_that_looks_for_the_data_in_another_directory_abandons_it() {
    let release = |path: &str, sub_path: &str| {
        let mut web = recreate_deployment("web", "data");
        container(&mut web)["volumeMounts"] =
            json!([{"name": "data", "mountPath": path, "subPath": sub_path}]);
        [claim("data"), web]
    };
    let rules = |path, sub_path| {
        (Input::of(&release(path, sub_path)).upgrading(&release("/srv/app", "app"))).rules()
    };
    for (path, sub_path) in [("/srv/app", "v2"), ("/srv/app", ""), ("/data", "app")] {
        assert_eq!(
            rules(path, sub_path),
            [CheckRule::PvcAbandoned],
            "{path} {sub_path}"
        );
    }
    for (path, sub_path) in [("/srv/app", "app"), ("/srv/app/", "./app"), ("/srv", "")] {
        assert_eq!(rules(path, sub_path), [], "{path} {sub_path}");
    }
}

#[test]
fn every_kind_of_workload_can_abandon_its_data() {
    let release = |kind: &str, sub_path: &str| {
        let mut web = deployment("web", "data").with("/kind", kind);
        container(&mut web)["volumeMounts"][0]["subPath"] = sub_path.into();
        let template = web["spec"]["template"].clone();
        let web = match kind {
            "CronJob" => web.with("/apiVersion", "batch/v1").with(
                "/spec",
                json!({"schedule": "@daily", "jobTemplate": {"spec": {"template": template}}}),
            ),
            _ => web,
        };
        [claim("data"), web]
    };
    for kind in ["CronJob", "DaemonSet"] {
        let abandoned = |sub_path| abandoned(&release(kind, "a"), &release(kind, sub_path)).len();
        assert_eq!([abandoned("a"), abandoned("b")], [0, 1], "{kind}");
    }
}

/// Returns the `pvc-abandoned` findings of an upgrade.
fn abandoned(previous: &[Value], release: &[Value]) -> Vec<Finding> {
    let mut findings = Input::of(release).upgrading(previous).findings();
    findings.retain(|it| it.rule == CheckRule::PvcAbandoned);
    findings
}

/// Returns a workload whose first container also mounts a volume with this source.
fn with_mount(mut workload: Value, path: &str, source: Value) -> Value {
    let volumes = &mut workload["spec"]["template"]["spec"]["volumes"];
    (volumes.as_array_mut().unwrap()).push(source.with("/name", "more"));
    let mounts = container(&mut workload)["volumeMounts"].as_array_mut();
    (mounts.unwrap()).push(json!({"name": "more", "mountPath": path}));
    workload
}

#[test]
fn a_new_mount_hides_the_data_below_it() {
    let web = recreate_deployment("web", "data");
    let release = |path| {
        [
            claim("data"),
            with_mount(
                web.clone(),
                path,
                json!({"nfs": {"server": "nas", "path": "/"}}),
            ),
        ]
    };
    let previous = [claim("data"), web.clone()];
    let findings = abandoned(&previous, &release("/data/uploads"));
    assert_eq!(
        findings[0].assumption.as_deref(),
        Some("/data/uploads has data that is still needed.")
    );
    assert!(abandoned(&previous, &release("/database")).is_empty());
    assert!(abandoned(&release("/data/a"), &release("/data/a")).is_empty());
    let scratch = with_mount(web.clone(), "/data/tmp", json!({"emptyDir": {}}));
    assert!(abandoned(&previous, &[claim("data"), scratch]).is_empty());
}

#[test]
fn a_database_needs_its_data_in_its_data_directory() {
    let release = |image: &str, path: &str, directory: Option<&str>| {
        let mut db = recreate_deployment("db", "data");
        container(&mut db)["image"] = image.into();
        container(&mut db)["volumeMounts"][0]["mountPath"] = path.into();
        container(&mut db)["envFrom"] = json!([{"configMapRef": {"name": "db"}}]);
        let settings = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "db"}});
        let data = directory.map_or(json!({}), |it| json!({"PGDATA": it}));
        [claim("data"), db, settings.with("/data", data)]
    };
    let previous = release("postgres:17", "/pg", Some("/pg/a"));
    let findings = abandoned(&previous, &release("postgres:17", "/pg", Some("/pg/b")));
    assert_eq!(
        findings[0].message,
        "After the upgrade, Deployment db does not find its earlier data at /pg/b"
    );
    assert!(abandoned(&previous, &release("postgres:17", "/srv", Some("/srv/a"))).is_empty());

    let major = |image| release(image, "/var/lib/postgresql", None);
    let count = |image| abandoned(&major("postgres:18.1"), &major(image)).len();
    assert_eq!([count("postgres:18.2"), count("postgres:19.1")], [0, 1]);
}

#[test]
fn the_files_of_a_host_path_stay_on_their_node() {
    let release = |source: Value, selector: Value| {
        let web = with_mount(recreate_deployment("web", "data"), "/files", source);
        [
            claim("data"),
            web.with("/spec/template/spec/nodeSelector", selector),
        ]
    };
    let count = |source: Value, selector| {
        let previous = release(source.clone(), json!({"disk": "a"}));
        abandoned(&previous, &release(source, selector)).len()
    };
    let host_path = || json!({"hostPath": {"path": "/srv/files"}});
    assert_eq!(count(host_path(), json!({"disk": "b"})), 1);
    assert_eq!(count(host_path(), json!({})), 1);
    assert_eq!(count(host_path(), json!({"disk": "a", "rack": "1"})), 0);
    assert_eq!(count(json!({"emptyDir": {}}), json!({"disk": "b"})), 0);
}

#[test]
fn a_host_path_is_safe_while_its_pod_is_tied_to_the_same_node() {
    let release = |name: &str, field: &str, rule: Value| {
        let files = json!({"hostPath": {"path": "/srv/files"}});
        let web = with_mount(recreate_deployment(name, "data"), "/files", files);
        [
            claim("data"),
            web.with(&format!("/spec/template/spec/{field}"), rule),
        ]
    };
    let affinity = |name, hosts: &[&str]| {
        let host = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": hosts});
        let field = "affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";
        release(
            name,
            field,
            json!({"nodeSelectorTerms": [{"matchExpressions": [host]}]}),
        )
    };
    let selector = release(
        "web",
        "nodeSelector",
        json!({"kubernetes.io/hostname": "a"}),
    );
    for previous in [selector, release("web", "nodeName", "a".into())] {
        let count = |name, hosts| abandoned(&previous, &affinity(name, hosts)).len();
        assert_eq!([count("web", &["a"]), count("site", &["a"])], [0, 0]);
        assert_eq!([count("web", &["a", "b"]), count("site", &["b"])], [1, 1]);
    }
}

#[test]
fn a_host_path_may_become_a_pv_on_its_node() {
    let files = json!({"path": "/srv/files"});
    let web = |node: &str| {
        recreate_deployment("web", "data").with("/spec/template/spec/nodeSelector/disk", node)
    };
    let previous = [web("a").with(
        "/spec/template/spec/volumes",
        json!([{"name": "data", "hostPath": files}]),
    )];
    let volume = json!({
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": "files"},
        "spec": {"hostPath": files, "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]},
    });
    let data = claim("data").with("/spec/storageClassName", "");
    let count = |node| abandoned(&previous, &[volume.clone(), data.clone(), web(node)]).len();
    assert_eq!(["a", "b"].map(count), [0, 1]);
}

#[test]
fn a_rename_does_not_hide_a_changed_sub_path() {
    let release = |name, container_name: &str, sub_path: &str| {
        let mut web = recreate_deployment(name, "data");
        let backup = container(&mut web).clone().with("/name", "backup");
        container(&mut web)["name"] = container_name.into();
        container(&mut web)["volumeMounts"][0]["subPath"] = sub_path.into();
        let containers = web["spec"]["template"]["spec"]["containers"].as_array_mut();
        containers.unwrap().push(backup);
        [claim("data"), web]
    };
    let previous = release("web", "app", "");
    for (name, container) in [("site", "app"), ("web", "server")] {
        let count = |sub_path| abandoned(&previous, &release(name, container, sub_path)).len();
        assert_eq!([count(""), count("v2")], [0, 1], "{name} {container}");
    }
}

#[test]
fn a_mount_may_move_along_with_the_setting_that_names_it() {
    let release = |path: &str, directory: &str| {
        let mut web = recreate_deployment("web", "data");
        container(&mut web)["args"] = json!([format!("--storage.path={directory}")]);
        container(&mut web)["env"] = json!([{"name": "BACKUP", "value": "/srv/db"}]);
        container(&mut web)["volumeMounts"][0]["mountPath"] = path.into();
        [claim("data"), web]
    };
    let count = |it| abandoned(&release("/data", "/data/db"), &release("/srv", it)).len();
    assert_eq!(["/srv/db", "/srv", "/data/db"].map(count), [0, 1, 1]);
}

#[test]
fn an_inline_share_is_known_by_its_address() {
    let release = |volume: &str, path: &str| {
        let mut web = recreate_deployment("web", "data");
        let share = json!({"name": volume, "nfs": {"server": "nas", "path": path}});
        let volumes = &mut web["spec"]["template"]["spec"]["volumes"];
        volumes.as_array_mut().unwrap().push(share);
        let mounts = container(&mut web)["volumeMounts"].as_array_mut().unwrap();
        mounts.push(json!({"name": volume, "mountPath": "/files"}));
        [claim("data"), web]
    };
    let rules =
        |volume, path| (Input::of(&release(volume, path)).upgrading(&release("a", "/a"))).rules();
    assert_eq!(rules("a", "/b"), [CheckRule::PvcAbandoned]);
    assert_eq!(rules("b", "/a"), []);
}

fn stateful_set(replicas: Option<u32>) -> Value {
    let mut set = deployment("db", "").with("/kind", "StatefulSet");
    set["spec"]["template"]["spec"]["volumes"] = Value::Null;
    set["spec"]["volumeClaimTemplates"] = json!([claim("data")]);
    set["spec"]["persistentVolumeClaimRetentionPolicy"] = json!({"whenScaled": "Delete"});
    set.with("/spec/replicas", json!(replicas))
}

#[test]
fn handing_replicas_to_an_autoscaler_can_delete_pvcs() {
    let autoscaler = json!({
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "db"},
        "spec": {"scaleTargetRef": {"kind": "StatefulSet", "name": "db"}, "minReplicas": 3, "maxReplicas": 4},
    });
    let release = [stateful_set(None), autoscaler];
    let findings = Input::of(&release)
        .upgrading(&[stateful_set(Some(3))])
        .findings();
    assert_eq!(
        findings[0].message,
        "The upgrade can delete PVCs data-db-1, data-db-2 and everything stored on them"
    );
    assert_eq!(Input::of(&release).upgrading(&release).rules(), []);
}

#[test]
fn scaling_to_zero_is_not_suggested_if_it_deletes_pvcs() {
    let fix_count = |when_scaled: &str| {
        let volumes = json!([{"name": "dumps", "persistentVolumeClaim": {"claimName": "dumps"}}]);
        let set = stateful_set(Some(2)).with("/spec/template/spec/volumes", volumes);
        let mut set = set.with(
            "/spec/persistentVolumeClaimRetentionPolicy/whenScaled",
            json!(when_scaled),
        );
        container(&mut set)["volumeMounts"] = json!([{"name": "dumps", "mountPath": "/dumps"}]);
        Input::of(&[claim("dumps"), set]).findings()[0].fixes.len()
    };
    assert_eq!([fix_count("Retain"), fix_count("Delete")], [1, 0]);
}

#[test]
fn removing_a_namespace_deletes_even_a_kept_pvc() {
    let namespace =
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}});
    let kept = claim("data").with("/metadata/annotations/helm.sh~1resource-policy", "keep");
    let previous = [namespace, kept];
    let findings = Input::of(&previous[1..]).upgrading(&previous).findings();
    assert_eq!(
        (&*findings[0].object, findings[0].rule),
        ("namespace/default", CheckRule::PvcDeleted)
    );
    assert_eq!(Input::of(&previous).upgrading(&previous).rules(), []);
}

#[test]
fn omitting_the_namespace_or_expanding_a_pvc_is_a_safe_upgrade() {
    let in_shop = claim("data").with("/metadata/namespace", "shop");
    assert_eq!(
        Input::of(&[claim("data")]).upgrading(&[in_shop]).rules(),
        []
    );

    let small = claim("data").with("/spec/storageClassName", "gp3");
    let large = small
        .clone()
        .with("/spec/resources/requests/storage", "2Gi");
    let class = class("gp3", "ebs.csi.aws.com").with("/allowVolumeExpansion", true);
    assert_eq!(Input::of(&[class, large]).upgrading(&[small]).rules(), []);
}

#[test]
fn a_changed_job_is_reported_without_its_env_values_unless_it_has_a_ttl() {
    let job = |password: &str, ttl: Option<u32>| {
        let mut job = hook("", "data").with("/spec/ttlSecondsAfterFinished", json!(ttl));
        container(&mut job)["env"] = json!([{"name": "KEY", "value": password}]);
        [claim("data"), job]
    };
    let report = Input::of(&job("hunter3", None))
        .upgrading(&job("hunter2", None))
        .check();
    assert_eq!(report.findings[0].rule, CheckRule::ImmutableField);
    assert!(!json!(report).to_string().contains("hunter"));
    assert_eq!(
        Input::of(&job("b", Some(60)))
            .upgrading(&job("a", Some(60)))
            .rules(),
        []
    );
}

#[test]
fn the_fix_for_a_pre_install_hook_keeps_its_other_events() {
    let findings = Input::of(&[claim("data"), hook("pre-install,pre-delete", "data")]).findings();
    assert_eq!(
        findings[0].fixes[0].edits[0].value.as_deref(),
        Some("\"post-install,pre-delete\"")
    );
}

#[test]
fn steps_after_a_suppressed_install_failure_are_listed_as_not_checked() {
    let classless = claim("data").with("/spec/storageClassName", "");
    let ignored = classless.with("/metadata/annotations/tsunagu~1ignore", "unbound-pvc");
    let not_checked = Input::of(&[ignored, deployment("web", "data")]).not_checked();
    assert!(not_checked.contains("were not simulated"), "{not_checked}");
}

#[test]
fn a_local_volume_blocks_rescheduling_in_any_zone() {
    let cluster = [
        node("a", "east"),
        node("b", "west"),
        class("local", "rancher.io/local-path"),
    ];
    let input = Input::of(&[claim("data"), recreate_deployment("web", "data")]).on(&cluster);
    assert_eq!(input.rules(), [CheckRule::VolumeBlocksRescheduling]);
}

#[test]
fn a_pod_does_not_wait_for_a_volume_that_it_never_mounts() {
    let unmounted = |mut workload: Value| {
        container(&mut workload)["volumeMounts"] = Value::Null;
        workload
    };
    let input = Input::of(&[claim("data"), unmounted(deployment("web", "data"))]);
    assert_eq!(input.rules(), [CheckRule::UnusedPvc]);
    assert!(input.not_checked().contains("No container mounts PVC data"));

    // The volume is attached nevertheless, which blocks a pod that does mount it.
    let holder = unmounted(recreate_deployment("holder", "data"));
    let report = Input::of(&[claim("data"), holder, recreate_deployment("web", "data")]).check();
    let objects = Vec::from_iter(report.findings.iter().map(|finding| &finding.object));
    assert_eq!(objects, ["deployment/web"]);

    // The scheduler enforces ReadWriteOncePod for every volume in the pod spec.
    let single_pod = claim("data").with("/spec/accessModes", ["ReadWriteOncePod"]);
    let input = Input::of(&[single_pod, unmounted(deployment("web", "data"))]);
    assert_eq!(input.rules()[0], CheckRule::RollingUpdateDeadlock);
}

#[test]
fn an_unused_volume_does_not_hide_a_deadlock_on_a_mounted_one() {
    let volume = |name| json!({"name": name, "persistentVolumeClaim": {"claimName": name}});
    let volumes = json!([volume("archive"), volume("data")]);
    let web = deployment("web", "data").with("/spec/template/spec/volumes", volumes);
    let findings = Input::of(&[claim("archive"), claim("data"), web]).findings();
    assert_eq!(findings[0].claim.as_deref(), Some("data"));
}

#[test]
fn a_container_must_use_a_pvc_as_its_volume_mode_requires() {
    let block = claim("data").with("/spec/volumeMode", "Block");
    let mounting = recreate_deployment("web", "data");
    let mut raw = mounting.clone();
    *container(&mut raw) = json!({"volumeDevices": [{"name": "data", "devicePath": "/dev/xvda"}]});
    let set = stateful_set(None).with("/spec/volumeClaimTemplates", json!([block]));
    let ephemeral = mounting.clone().with(
        "/spec/template/spec/volumes",
        json!([{"name": "data", "ephemeral": {"volumeClaimTemplate": {"spec": block["spec"]}}}]),
    );

    for objects in [
        vec![block.clone(), mounting],
        vec![claim("data"), raw.clone()],
        vec![set],
        vec![ephemeral],
    ] {
        assert_eq!(Input::of(&objects).rules(), [CheckRule::VolumeModeMismatch]);
    }
    assert_eq!(Input::of(&[block, raw.clone()]).rules(), []);
    // The mode of a PVC outside the input is unknown.
    assert_eq!(Input::of(&[raw]).rules(), []);
}

#[test]
fn regional_disks_are_detected_only_from_storage_classes_in_the_manifests() {
    let zonal = class("disk", "disk.csi.azure.com").with("/volumeBindingMode", "Immediate");
    let regional = zonal.clone().with("/parameters/skuName", "Premium_ZRS");
    let in_east = |workload: Value| {
        let selector = json!({"topology.kubernetes.io/zone": "east"});
        workload.with("/spec/template/spec/nodeSelector", selector)
    };
    let web = in_east(recreate_deployment("web", "data"));

    let input = Input::of(&[zonal, claim("data"), web.clone()]);
    assert_eq!(input.rules(), [CheckRule::VolumeNodeAffinityConflict]);
    assert_eq!(input.findings()[0].assumption, None);

    let input = Input::of(&[regional.clone(), claim("data"), web.clone()]);
    assert_eq!(input.rules(), []);
    assert!(input.not_checked().contains("regional disks"));
    // It still attaches to only one node at a time.
    let input = Input::of(&[
        regional.clone(),
        claim("data"),
        in_east(deployment("web", "data")),
    ]);
    assert_eq!(input.rules(), [CheckRule::RollingUpdateDeadlock]);

    // The parameters of a cluster's StorageClass are not read.
    let cluster = [node("a", "east"), node("b", "west"), regional];
    let findings = Input::of(&[claim("data"), web]).on(&cluster).findings();
    let note = findings[0].assumption.as_deref().unwrap();
    assert!(note.contains("parameters of StorageClass disk"), "{note}");
}

#[test]
fn a_regional_disk_is_accessible_only_from_the_allowed_zones() {
    let key = "topology.kubernetes.io/zone";
    let rules = |binding: &str, zone: &str| {
        let mut regional = class("disk", "pd.csi.storage.gke.io");
        regional["parameters"] = json!({"replication-type": "regional-pd"});
        regional["volumeBindingMode"] = json!(binding);
        regional["allowedTopologies"] =
            json!([{"matchLabelExpressions": [{"key": key, "values": ["east", "west"]}]}]);
        let web = recreate_deployment("web", "data")
            .with("/spec/template/spec/nodeSelector", json!({key: zone}));
        Input::of(&[regional, claim("data"), web]).rules()
    };
    assert_eq!(rules("Immediate", "east"), []);
    assert_eq!(rules("Immediate", "west"), []);
    assert_eq!(
        rules("Immediate", "north"),
        [CheckRule::VolumeNodeAffinityConflict]
    );
    assert_eq!(
        rules("WaitForFirstConsumer", "north"),
        [CheckRule::UnboundPvc]
    );
}

#[test]
fn the_newest_default_class_of_a_cluster_applies() {
    let rules = |disk_year: u32| {
        let created_in = |class: Value, year: u32| {
            class.with(
                "/metadata/creationTimestamp",
                format!("{year}-01-01T00:00:00Z"),
            )
        };
        let cluster = [
            node("a", "east"),
            node("b", "east"),
            created_in(class("disk", "ebs.csi.aws.com"), disk_year),
            created_in(class("share", "efs.csi.aws.com"), 2024),
        ];
        Input::of(&[claim("data"), deployment("web", "data")])
            .on(&cluster)
            .rules()
    };
    assert_eq!(rules(2025), [CheckRule::RollingUpdateDeadlock]);
    assert_eq!(rules(2023), []);
}

#[test]
fn a_real_cluster_replaces_the_assumed_one() {
    let rules = |cluster: &[Value]| {
        Input::of(&[claim("data"), deployment("web", "data")])
            .on(cluster)
            .rules()
    };
    let [a, b, elsewhere] = [node("a", "east"), node("b", "east"), node("c", "west")];
    let disk = class("gp3", "ebs.csi.aws.com");
    assert_eq!(
        rules(&[a.clone(), b.clone(), disk.clone()]),
        [CheckRule::RollingUpdateDeadlock]
    );
    // With one node per zone, the new pod can only be scheduled to the old pod's node.
    assert_eq!(rules(&[a.clone(), elsewhere, disk]), []);
    assert_eq!(
        rules(&[a.clone(), b.clone(), class("nfs", "nfs.csi.k8s.io")]),
        []
    );
    assert_eq!(rules(&[a, b]), [CheckRule::UnboundPvc]);
}

#[test]
fn a_pvc_that_exists_in_the_cluster_is_updated() {
    let dump =
        include_str!("../../why/tests/fixtures/dumps/what-if-safe-statefulset-daemonset.yaml")
            .to_owned();
    let cluster = read(&dump);
    let existing = cluster.claims.iter().next().unwrap();
    let shrunk = claim(&existing.meta.name).with("/spec/resources/requests/storage", "1Mi");
    let input = Input {
        cluster: Some(dump.clone()),
        ..Input::of(&[shrunk.with("/metadata/namespace", json!(existing.meta.namespace))])
    };
    let findings = input.findings();
    assert_eq!(
        Vec::from_iter(findings.iter().map(|finding| (finding.rule, finding.when))),
        [(CheckRule::ResizeRejected, Step::Upgrade)]
    );
}

#[test]
fn japanese_reports_have_the_same_findings() {
    for case in cases_in("basic") {
        let [ja, en] = [Lang::Ja, Lang::En].map(|lang| Input::load(&case).check_in(lang).findings);
        assert_eq!(ja.len(), en.len());
        for (ja, en) in ja.iter().zip(&en) {
            assert_eq!((ja.rule, ja.fixes.len()), (en.rule, en.fixes.len()));
            assert!(
                !ja.message.is_ascii() && en.message.is_ascii(),
                "{}",
                case.display()
            );
        }
    }
}

#[test]
fn why_reports_the_same_findings() {
    for case in cases().filter(|case| !case.join("before.yaml").exists()) {
        let input = Input::load(&case);
        let diagnostics = diagnose_all(&read(&input.manifests), Lang::En).items;
        let reported = diagnostics
            .iter()
            .filter(|item| item.cause != Cause::Unknown);
        let reported: BTreeSet<_> = reported
            .map(|item| item.object.replace("pvc/", "persistentvolumeclaim/"))
            .collect();
        let findings = input.findings();
        let expected: BTreeSet<_> = findings
            .iter()
            .map(|finding| finding.object.clone())
            .collect();
        assert_eq!(reported, expected, "{}", case.display());
        for item in diagnostics {
            assert_ne!(item.resolution, Resolution::Healthy, "{}", case.display());
            if item.finding.is_some_and(|finding| finding.assumes_cluster) {
                assert_eq!(item.resolution, Resolution::Unknown, "{}", case.display());
            }
        }
    }
}

#[test]
fn why_reports_a_very_large_release_as_not_checked() {
    let claims = Vec::from_iter((0..1001).map(|index| claim(&format!("data-{index}"))));
    let items = diagnose_all(&read(&stream(&claims)), Lang::En).items;
    assert!(
        items[0].headline.contains("were not checked"),
        "{}",
        items[0].headline
    );
}

#[test]
fn why_reports_an_invalid_manifest() {
    let web = deployment("web", "data").with("/spec/replicas", "many");
    let items = diagnose_all(&read(&stream(&[claim("data"), web])), Lang::En).items;
    assert_eq!(
        items[0].reasons[0].message,
        "spec.replicas must be a non-negative integer"
    );
}

#[test]
fn keeping_the_old_pvc_name_is_suggested_only_if_the_mount_path_is_unchanged() {
    let release = |name: &str, path: &str| {
        let mut web = recreate_deployment("web", name);
        container(&mut web)["volumeMounts"] = json!([{"name": "data", "mountPath": path}]);
        [claim(name), web]
    };
    let first_fix = |path| {
        let input = Input::of(&release("new", path)).upgrading(&release("old", "/db"));
        input.findings()[0].fixes[0].description.clone()
    };
    assert_eq!(first_fix("/db"), "Keep the name old for the PVC");
    assert_eq!(first_fix("/cache"), "Tell Helm to keep the PVC");
}

#[test]
fn why_does_not_assume_a_cluster_if_the_input_contains_a_node() {
    let paste = stream(&[claim("data"), deployment("web", "data")]);
    let has_finding = |text: &str| {
        diagnose_all(&read(text), Lang::En)
            .items
            .iter()
            .any(|item| item.finding.is_some())
    };
    assert!(has_finding(&paste));
    assert!(!has_finding(&(paste + &stream(&[node("only", "east")]))));
}

#[test]
fn deleting_any_line_never_panics() {
    for case in cases_in("basic").iter().step_by(4) {
        let text = Input::load(case).manifests;
        let lines: Vec<&str> = text.lines().collect();
        for index in 0..lines.len() {
            let damaged = [&lines[..index], &lines[index + 1..]].concat().join("\n");
            let parsed = unapplied::parse("damaged.yaml", &damaged);
            let application = Application {
                manifests: &parsed.manifests,
                ..Application::default()
            };
            _ = check(&application, None, Lang::En);
            for error in parsed.errors {
                assert!((1..=lines.len() as u32).contains(&error.line), "{error}");
            }
        }
    }
}

#[test]
fn a_well_known_class_decides_how_its_volumes_behave() {
    for (class, expected) in [
        (
            "gp3",
            vec![(CheckRule::RollingUpdateDeadlock, Severity::Warning)],
        ),
        (
            "local-path",
            vec![(CheckRule::VolumeBlocksRescheduling, Severity::Note)],
        ),
        ("nfs-client", vec![]),
    ] {
        let claim = claim("data").with("/spec/storageClassName", json!(class));
        let findings = Input::of(&[claim, deployment("web", "data")]).findings();
        assert_eq!(
            Vec::from_iter(findings.iter().map(|found| (found.rule, found.severity))),
            expected
        );
    }
}

#[test]
fn storage_fields_are_compared_with_the_schema() {
    let web = || recreate_deployment("web", "data");
    let volumes = "/spec/template/spec/volumes";
    for (object, pointer, value, label) in [
        (
            claim("data"),
            "/spec/storageClassname",
            json!("a"),
            "did you mean storageClassName?",
        ),
        (
            claim("data"),
            "/metadata/volumeMode",
            json!("Block"),
            "volumeMode belongs under spec",
        ),
        (
            claim("data"),
            "/spec/accessModes",
            json!("ReadWriteOnce"),
            "must be a list",
        ),
        (
            web(),
            "/spec/volumes",
            json!([]),
            "volumes belongs under spec.template.spec",
        ),
        (
            web(),
            volumes,
            json!([{"name": "data", "hostPath": null, "path": "/a"}]),
            "volumes[].hostPath",
        ),
        (
            web(),
            volumes,
            json!([{"name": "data", "emptyDir": {"pool": "a"}}]),
            "not a field here",
        ),
        (
            web(),
            volumes,
            json!([{"name": "data", "emptyDir": {}, "nfs": {}}]),
            "only one type",
        ),
        (
            web(),
            volumes,
            json!([{"name": "data"}, {"name": "data"}]),
            "its own name",
        ),
    ] {
        let findings = Input::of(&[object.with(pointer, value)]).findings();
        assert_eq!(findings.len(), 1, "{pointer}");
        assert!(findings[0].location.label.ends_with(label), "{findings:?}");
    }
    assert_eq!(Input::of(&[web().with("/spec/colour", "red")]).rules(), []);
}

#[test]
fn a_data_directory_follows_the_image_and_its_configuration() {
    let pgdata = |value| json!({"env": [{"name": "PGDATA", "value": value}]});
    for (image, path, mut settings, is_lost) in [
        ("postgres:17", "/var/lib/postgresql/data/", json!({}), false),
        ("postgres:17", "/var/lib/postgresql", json!({}), true),
        ("postgres:18", "/var/lib/postgresql", json!({}), false),
        ("postgres:18", "/var/lib/postgresql/data", json!({}), true),
        ("postgres:17", "/pg", pgdata("/pg/data"), false),
        ("postgres:17", "/pg", pgdata("/pgdata"), true),
        ("postgres:17", "/pg", json!({"command": ["pg_dump"]}), false),
        (
            "mysql:8",
            "/db",
            json!({"args": ["--datadir=/db/files"]}),
            false,
        ),
        (
            "mongo:8",
            "/data",
            json!({"args": ["--logpath", "/data/log"]}),
            true,
        ),
        (
            "postgres:17",
            "/pg",
            json!({"args": ["-D", "/pg/main"]}),
            false,
        ),
        ("mariadb:11", "/data", json!({"args": ["mysqld"]}), true),
        (
            "mongo:8",
            "/data",
            json!({"args": ["--dbpath", "/data"]}),
            false,
        ),
        (
            "mongo:8",
            "/data/db",
            json!({"args": ["--dbpath=/db"]}),
            true,
        ),
        (
            "mysql:8",
            "/data",
            json!({"args": ["--ssl-ca=/run/database"]}),
            true,
        ),
    ] {
        settings["image"] = json!(image);
        settings["volumeMounts"] = json!([{"name": "data", "mountPath": path}]);
        let mut db = recreate_deployment("db", "data");
        *container(&mut db) = settings;
        let expected = Vec::from_iter(is_lost.then_some(CheckRule::DataNotOnVolume));
        let mut rules = Input::of(&[claim("data"), db]).rules();
        rules.retain(|rule| *rule != CheckRule::PostgresOnVolumeRoot);
        assert_eq!(rules, expected, "{image} at {path}");
    }
}

#[test]
fn a_pvc_that_a_custom_resource_uses_is_not_offered_as_the_right_spelling() {
    let rules = |spec| {
        let custom = json!({"kind": "Route", "metadata": {"name": "a"}, "spec": spec});
        Input::of(&[claim("web-data"), recreate_deployment("web", "web"), custom]).rules()
    };
    assert_eq!(rules(json!({"service": "web"})), [CheckRule::MissingPvc]);
    assert_eq!(rules(json!({"existingClaim": "web-data"})), []);
}

#[test]
fn a_pv_for_one_pvc_does_not_tie_the_other_workloads_together() {
    let large = deployment("api", "logs").with("/spec/replicas", 1000);
    let mut input = Input::load("tests/fixtures/basic/safe-empty-class-with-volume".as_ref());
    input.manifests += &stream(&[
        claim("logs"),
        large,
        claim("wiki"),
        deployment("wiki", "wiki"),
    ]);
    assert_eq!(input.rules(), [CheckRule::RollingUpdateDeadlock]);
}

#[test]
fn a_pvc_is_unused_unless_something_mounts_or_names_it() {
    let rules = |other: Value| {
        Input::of(&[
            claim("data"),
            claim("cache"),
            recreate_deployment("web", "data"),
            other,
        ])
        .rules()
    };
    let named = |kind| json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": "cache"}});
    assert_eq!(rules(named("Service")), [CheckRule::UnusedPvc]);
    assert_eq!(
        rules(named("ConfigMap").with("/data/runner", "claim = 'cache'")),
        []
    );
    assert_eq!(rules(named("Backup").with("/spec/sourcePVC", "cache")), []);
    assert_eq!(Input::of(&[claim("data")]).rules(), []);

    let mut set = stateful_set(None);
    container(&mut set)["volumeMounts"] = Value::Null;
    assert_eq!(Input::of(&[set]).rules(), [CheckRule::UnusedPvc]);
}

#[test]
fn a_duplicate_key_is_reported_only_if_it_discards_storage() {
    let web = include_str!("../../docs/web.yaml").to_owned() + "  strategy: {type: Recreate}\n";
    let mounts = "          volumeMounts:\n";
    let first_mount = format!("{mounts}            - {{name: data, mountPath: /old}}\n{mounts}");
    for (from, to, field) in [
        ("---\n", "", Some("kind")),
        (
            mounts,
            &first_mount,
            Some("spec.template.spec.containers[0].volumeMounts"),
        ),
        (
            "  accessModes:",
            "  accessModes: [ReadWriteMany]\n  accessModes:",
            Some("spec.accessModes"),
        ),
        (
            "  accessModes:",
            "  accessModes: [ReadWriteOnce]\n  accessModes:",
            None,
        ),
        ("metadata:\n", "metadata:\n  labels: {a: b, a: c}\n", None),
    ] {
        assert!(web.contains(from), "{from}");
        let input = Input {
            manifests: web.replacen(from, to, 1),
            ..Input::default()
        };
        let fields = Vec::from_iter(
            input
                .findings()
                .into_iter()
                .map(|finding| finding.location.field),
        );
        assert_eq!(fields, Vec::from_iter(field), "{to}");
    }
}

#[test]
fn postgres_cannot_initialize_the_root_of_a_disk() {
    let root = json!({"name": "data", "mountPath": "/var/lib/postgresql/data"});
    for (class, mount, fails) in [
        ("longhorn", root.clone(), true),
        ("longhorn", root.clone().with("/subPath", "pgdata"), false),
        ("local-path", root.clone(), false),
        ("nfs-client", root.clone(), false),
    ] {
        let mut db = recreate_deployment("db", "data");
        *container(&mut db) = json!({"image": "postgres:16", "volumeMounts": [mount]});
        let rules = Input::of(&[claim("data").with("/spec/storageClassName", class), db]).rules();
        assert_eq!(
            rules.contains(&CheckRule::PostgresOnVolumeRoot),
            fails,
            "{class} {mount}"
        );
    }
}
