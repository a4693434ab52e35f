//! Checks when free play says that data was lost, for every kind of volume and of access to it.
//! `losses.yaml` has the table.

use serde::Deserialize;
use serde_json::{Map, Value, json};
use tsunagu_i18n::Lang;
use tsunagu_manifests::json::parse_like_kubectl;
use tsunagu_playground::{Input, Session, Status};

/// The words of the table, each with a part of the message that it stands for.
const LOSSES: [(&str, &str); 5] = [
    ("writers", "at once"),
    ("detached", "was detached"),
    ("deleted", "with it"),
    ("gone", "only copy"),
    ("emptied", "deleted or overwritten"),
];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    accidents: Vec<Accident>,
    volumes: Vec<Volume>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Accident {
    name: String,
    lines: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Volume {
    #[serde(default)]
    class: String,
    provisioner: Option<String>,
    #[serde(default)]
    options: Vec<String>,
    source: Option<Map<String, Value>>,
    mode: String,
    /// Whether it has `volumeMode: Block`.
    #[serde(default)]
    raw: bool,
    /// One word for each accident.
    losses: String,
}

/// Where `readOnly` is set, if anywhere.
#[derive(Clone, Copy, PartialEq)]
enum Access {
    Writable,
    ReadOnlyClaim,
    ReadOnlyMount,
    ReadOnlyOption,
}

impl Table {
    fn load() -> Table {
        let mut documents = parse_like_kubectl(include_str!("losses.yaml"))
            .unwrap_or_else(|error| panic!("{error}"));
        serde_json::from_value(documents.remove(0).value).expect("it is a table")
    }

    fn accident(&self, name: &str) -> &Accident {
        let mut accidents = self.accidents.iter();
        accidents
            .find(|accident| accident.name == name)
            .expect(name)
    }

    /// Returns the first row that has this StorageClass.
    fn volume_of_class(&self, class: &str) -> &Volume {
        let mut volumes = self.volumes.iter();
        volumes.find(|volume| volume.class == class).expect(class)
    }
}

impl Volume {
    fn spec(&self) -> Value {
        let mode = if self.raw { "Block" } else { "Filesystem" };
        json!({"storageClassName": self.class, "accessModes": [self.mode], "volumeMode": mode})
    }

    /// Returns the manifests of its PVC, and of its PV if that is static.
    fn manifests(&self) -> String {
        let manifest = |kind: &str, spec: Value| json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": "pages"}, "spec": spec});
        let mut claim = self.spec();
        claim["resources"] = json!({"requests": {"storage": "1Gi"}});
        let claim = manifest("PersistentVolumeClaim", claim);
        let Some(source) = &self.source else {
            return claim.to_string();
        };

        let mut volume = self.spec();
        volume["capacity"] = json!({"storage": "1Gi"});
        volume["persistentVolumeReclaimPolicy"] = "Delete".into();
        for (field, value) in source {
            volume[field] = value.clone();
        }
        format!(
            "---\n{}\n---\n{claim}",
            manifest("PersistentVolume", volume)
        )
    }

    /// Returns the command that creates its StorageClass, unless the playground already has that.
    fn class_command(&self) -> Option<String> {
        let class = json!({
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": self.class},
            "provisioner": self.provisioner.as_ref()?,
            "mountOptions": self.options,
            "volumeBindingMode": "WaitForFirstConsumer",
        });
        Some(format!("echo '{class}' | kubectl create -f -"))
    }

    /// Returns a Deployment whose pod uses the volume at `/data`, preferably on one node.
    fn deployment(&self, name: &str, node: &str, access: Access) -> String {
        let mut container = json!({"name": "main", "image": "nginx"});
        if self.raw {
            container["volumeDevices"] = json!([{"name": "data", "devicePath": "/data"}]);
        } else {
            let is_read_only = access == Access::ReadOnlyMount;
            container["volumeMounts"] =
                json!([{"name": "data", "mountPath": "/data", "readOnly": is_read_only}]);
        }
        let claim = json!({"claimName": "pages", "readOnly": access == Access::ReadOnlyClaim});
        let on_node = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [node]});
        let preference = json!({"weight": 100, "preference": {"matchExpressions": [on_node]}});
        let pod = json!({
            "affinity": {
                "nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [preference]},
            },
            "containers": [container],
            "volumes": [{"name": "data", "persistentVolumeClaim": claim}],
        });
        let deployment = json!({
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": name},
            "spec": {
                "selector": {"matchLabels": {"app": name}},
                "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
            },
        });
        deployment.to_string()
    }

    /// Starts free play with a file on the volume, which the Deployment `site` uses on node-a.
    fn start(&self, access: Access) -> Session {
        let file = if self.raw {
            "/data"
        } else {
            "/data/index.html"
        };
        let mut setup = Vec::from_iter(self.class_command());
        setup.extend([
            "kubectl apply -f volume.yaml -f seed.yaml".to_owned(),
            format!("kubectl exec deploy/seed -- sh -c 'echo hello > {file}'"),
            "kubectl delete deployment seed".to_owned(),
        ]);
        if access == Access::ReadOnlyOption {
            setup.push(
                "kubectl patch $(kubectl get pv -o name) -p 'spec: {mountOptions: [ro]}'".into(),
            );
        }
        setup.push("kubectl apply -f site.yaml".into());
        setup.push("kubectl get pods -l app=site -o wide | grep 'Running.*node-a'".into());

        let files = json!({
            "volume.yaml": self.manifests(),
            "seed.yaml": self.deployment("seed", "node-a", Access::Writable),
            "site.yaml": self.deployment("site", "node-a", access),
            "second.yaml": self.deployment("second", "node-b", access),
        });
        let challenge = json!({"title": "t", "description": "d", "files": files, "setup": setup});
        Session::start(&challenge.to_string(), Lang::En)
            .unwrap_or_else(|error| panic!("{self:?}: {error}"))
    }

    /// A raw device has no mounts, and a `hostPath` no mount options. The playground cannot patch
    /// the PV of an in-tree provisioner that it does not migrate to CSI.
    fn allows(&self, access: Access) -> bool {
        let is_host_path = self.class == "local-path"
            || self
                .source
                .iter()
                .any(|source| source.contains_key("hostPath"));
        match access {
            Access::Writable | Access::ReadOnlyClaim => true,
            Access::ReadOnlyMount => !self.raw,
            Access::ReadOnlyOption => !is_host_path && self.class != "thin",
        }
    }

    /// A raw device is not mounted, so it ignores its mount options.
    fn is_writable(&self, access: Access) -> bool {
        access == Access::Writable || (self.raw && access == Access::ReadOnlyOption)
    }
}

/// Runs a line that must succeed.
fn run(session: &mut Session, line: &str) {
    session.push(Input::Run(line.into()));
    let output = &session.entries().last().expect("an entry").output;
    assert_eq!(output.status, Status::Success, "{line}: {}", output.text);
}

/// Returns the word for the last loss that is announced during an accident.
fn loss_after(mut session: Session, accident: &Accident) -> &'static str {
    let mut word = "-";
    for line in accident
        .lines
        .iter()
        .map(String::as_str)
        .chain(["sleep 60"])
    {
        run(&mut session, line);
        if let Some(message) = &session.progress().loss {
            let known = LOSSES.iter().find(|(_, part)| message.contains(part));
            word = known.expect(message).0;
        }
    }
    word
}

fn check(access: Access) {
    let table = Table::load();
    let mut differences = String::new();
    for volume in table.volumes.iter().filter(|volume| volume.allows(access)) {
        let start = volume.start(access);
        let words: Vec<_> = volume.losses.split_whitespace().collect();
        assert_eq!(words.len(), table.accidents.len(), "{volume:?}");
        for (accident, word) in table.accidents.iter().zip(words) {
            let expected = match word {
                "writers" | "detached" if !volume.is_writable(access) => "-",
                _ => word,
            };
            let actual = loss_after(start.clone(), accident);
            if actual != expected {
                let name = &accident.name;
                differences += &format!("{name}: {actual} instead of {expected} for {volume:?}\n");
            }
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn pods_that_can_write() {
    check(Access::Writable);
}

#[test]
fn pods_with_a_read_only_pvc() {
    check(Access::ReadOnlyClaim);
}

#[test]
fn pods_with_read_only_volume_mounts() {
    check(Access::ReadOnlyMount);
}

#[test]
fn a_pv_with_the_mount_option_ro() {
    check(Access::ReadOnlyOption);
}

#[test]
fn a_storage_class_with_the_mount_option_ro() {
    let table = Table::load();
    let mut session = table.volume_of_class("disk").start(Access::Writable);
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ro}, \
        provisioner: disk.csi.example, volumeBindingMode: WaitForFirstConsumer, mountOptions: [ro]}";
    let clone = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copy}, spec: {\
        storageClassName: ro, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, \
        dataSource: {kind: PersistentVolumeClaim, name: pages}}}";
    for manifest in [class, clone] {
        run(
            &mut session,
            &format!("echo '{manifest}' | kubectl create -f -"),
        );
    }
    // The clone becomes the only copy of the file.
    run(&mut session, "kubectl delete deployment site");
    run(
        &mut session,
        "sed s/pages/copy/ site.yaml | kubectl create -f -",
    );
    run(&mut session, "kubectl delete pvc pages");
    run(
        &mut session,
        "kubectl exec deploy/site -- cat /data/index.html",
    );

    assert_eq!(loss_after(session, table.accident("partition")), "-");
}

#[test]
fn a_pv_that_gets_the_policy_delete_while_it_is_being_deleted_keeps_its_disk() {
    let session = Table::load()
        .volume_of_class("disk")
        .start(Access::Writable);
    let set_policy = |policy: &str| {
        format!("kubectl patch pv pv-1 -p 'spec: {{persistentVolumeReclaimPolicy: {policy}}}'")
    };
    let accident = Accident {
        name: "too late for the finalizer".into(),
        lines: vec![
            set_policy("Retain"),
            "kubectl delete pv pv-1 --wait=false".into(),
            set_policy("Delete"),
            "kubectl delete deployment site; kubectl delete pvc pages".into(),
            "sleep 60; ! kubectl get pv pv-1".into(),
        ],
    };
    assert_eq!(loss_after(session, &accident), "-");
}

#[test]
fn only_a_container_that_has_started_is_a_writer() {
    let volume: Volume = serde_json::from_value(json!({
        "source": {"csi": {"driver": "disk.csi.example", "volumeHandle": "a"}},
        "mode": "ReadWriteMany",
        "losses": "",
    }))
    .expect("it is a row");
    let loss_with = |access: Access, pod: Value| {
        let second = volume.deployment("second", "node-b", access);
        let mut second: Value = serde_json::from_str(&second).expect("it is JSON");
        json_patch::merge(&mut second["spec"]["template"]["spec"], &pod);
        let accident = Accident {
            name: "second node".into(),
            lines: vec![format!("echo '{second}' | kubectl apply -f -")],
        };
        loss_after(volume.start(Access::Writable), &accident)
    };

    let cannot_start = json!({"securityContext": {"runAsNonRoot": true}});
    assert_eq!(loss_with(Access::Writable, cannot_start), "-");
    let loss_with_container = |command: &str, path: &str| {
        let main = json!({
            "name": "main",
            "image": "nginx",
            "command": [command],
            "volumeMounts": [{"name": "data", "mountPath": path}],
        });
        loss_with(Access::Writable, json!({"containers": [main]}))
    };
    assert_eq!(loss_with_container("nginx", "/data"), "writers");
    // runc can neither execute this command, nor mount a directory on a file.
    assert_eq!(loss_with_container("sleep 100", "/data"), "-");
    assert_eq!(loss_with_container("nginx", "/etc/passwd"), "-");

    let init_writer = json!({"initContainers": [{
        "name": "init",
        "image": "busybox",
        "command": ["sleep", "10"],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }]});
    assert_eq!(loss_with(Access::ReadOnlyMount, init_writer), "writers");
}

#[test]
fn a_container_that_has_not_started_since_a_reboot_is_no_writer() {
    let table = Table::load();
    let mut session = table.volume_of_class("disk").start(Access::Writable);
    for line in [
        "kubectl create secret generic login --from-literal=USER=a",
        "kubectl delete deployment site",
        r#"sed 's/"image"/"envFrom":[{"secretRef":{"name":"login"}}],&/' site.yaml | kubectl create -f -"#,
        "kubectl exec deploy/site -- touch /data/index.html",
        "kubectl delete secret login",
        "sim power-off node-a; sim power-on node-a; sleep 90",
        "kubectl get pods | grep CreateContainerConfigError",
    ] {
        run(&mut session, line);
    }
    assert_eq!(loss_after(session, table.accident("partition")), "-");
}
