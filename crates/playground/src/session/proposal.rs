//! Proposes the goal of a new challenge: its workloads are ready and can write, and its files
//! survive.

use super::Session;
use crate::challenge::data;
use crate::json::JsonExt;
use crate::objects::{ContainerExt, PodSpecExt, ResourceExt, WorkloadExt};
use crate::runtime::is_database;
use crate::store::{Kind, Object};
use crate::{Cluster, Inode, has_rows, limits};
use serde::Serialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::{Lang, localized};
use tsunagu_model::cluster::PodId;

/// The number of files that get a check.
const MAX_FILES: usize = 3;
/// The number of workloads that get one. That leaves room for the files, for [`write_check`] and
/// for [`deletion_check`].
const MAX_WORKLOADS: usize = limits::CHECKS - MAX_FILES - 2;

/// The types of volume on which a pod keeps data of its own.
const DATA_SOURCES: [&str; 3] = ["persistentVolumeClaim", "emptyDir", "nfs"];

/// The `data` and the `checks` of a challenge file.
pub(super) struct Goal {
    pub(super) data: Vec<String>,
    pub(super) checks: Vec<ProposedCheck>,
}

/// A [`Check`](crate::Check) in one language.
#[derive(Serialize)]
pub(super) struct ProposedCheck {
    text: String,
    command: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    prints: Vec<String>,
}

/// A mount of a volume that holds a pod's own data.
struct DataMount<'a> {
    /// The arguments with which `kubectl exec` finds the pod or its successor.
    target: String,
    /// Its item in `volumeMounts`.
    mount: &'a Value,
}

/// The files with one name, without its directory, that one [`DataMount::target`] can read.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ReadableFile {
    name: String,
    target: String,
}

impl Goal {
    /// Proposes the goal of a challenge that starts with the cluster `start`. The session's history
    /// shows which workloads the cluster had before it broke, and where their pods kept their
    /// files.
    pub(super) fn propose(session: &Session, start: &Cluster) -> Goal {
        let lang = session.terminal.lang();
        let earlier = session.entries().iter().map(|entry| &entry.before.cluster);
        let states: Vec<_> = earlier.chain([&session.terminal.cluster]).collect();
        // A workload that is gone or scaled to zero is the outage if no other is left.
        let has_workloads = |state: &&Cluster| !ready_checks(state, lang).is_empty();
        let wanted = states.iter().copied().rfind(has_workloads).unwrap_or(start);

        let mut checks = ready_checks(wanted, lang);
        checks.truncate(MAX_WORKLOADS);
        checks.extend(write_check(wanted, lang));
        checks.extend(deletion_check(start, lang));

        let mut files = files_to_keep(&states, wanted);
        files.retain(|name, _| !data::originals(start, name).is_empty());
        let mut data = Vec::new();
        for (name, commands) in files.into_iter().take(MAX_FILES) {
            checks.push(file_check(&name, &commands, lang));
            data.push(name);
        }
        Goal { data, checks }
    }
}

/// Proposes a check for each Deployment, StatefulSet and bare pod that should be running.
fn ready_checks(cluster: &Cluster, lang: Lang) -> Vec<ProposedCheck> {
    let kinds = [
        (Kind::DEPLOYMENT, "deployment"),
        (Kind::STATEFUL_SET, "statefulset"),
        (Kind::POD, "pod"),
    ];
    let mut checks = Vec::new();
    for (kind, resource) in kinds {
        for object in cluster.store.list(kind) {
            if is_application(object) {
                checks.extend(ready_check(object, resource, lang));
            }
        }
    }
    checks
}

/// Returns `None` for a workload without replicas, and for a pod that has an owner or may finish.
fn ready_check(object: &Object, resource: &str, lang: Lang) -> Option<ProposedCheck> {
    let target = target(object, &format!("{resource}/{}", object.name()));
    let replicas = object.replicas();
    let command = if replicas > 0 {
        let ready = format!("kubectl get {target} -o jsonpath='{{.status.readyReplicas}}'");
        format!("kubectl rollout status {target} --timeout=1s\ntest \"$({ready})\" -ge {replicas}")
    } else if stays_up(object) && object.owner_references().is_empty() {
        format!("kubectl wait {target} --for=condition=Ready --timeout=1s")
    } else {
        return None;
    };
    let text = match replicas {
        0 | 1 => localized!("`{target}` が Ready になっている。", "`{target}` is ready."),
        _ => localized!(
            "`{target}` の {replicas} 個の Pod が Ready になっている。",
            "`{target}` has {replicas} ready pods."
        ),
    };
    Some(ProposedCheck::new(text.get(lang), command))
}

/// Proposes the check that a full disk or a wrong owner fails.
fn write_check(cluster: &Cluster, lang: Lang) -> Option<ProposedCheck> {
    let mut commands = BTreeSet::new();
    for DataMount { target, mount } in cluster.store.list(Kind::POD).flat_map(data_mounts) {
        // A subPath can be a single file.
        if mount["readOnly"] != true && mount["subPath"].is_null() {
            let path = path_in(mount, ".write-check");
            commands.insert(format!(
                "kubectl exec {target} -- dd if=/dev/zero of={path} bs=64k count=1"
            ));
        }
    }
    if commands.is_empty() {
        return None;
    }

    let text = localized!(
        "Pod がボリュームに書き込める。",
        "The pods can write to their volumes."
    );
    let commands: Vec<_> = commands.into_iter().collect();
    Some(ProposedCheck::new(text.get(lang), commands.join("\n")))
}

/// Proposes the check that fails while a PVC or a PV is Terminating. Its pod works until it stops.
fn deletion_check(cluster: &Cluster, lang: Lang) -> Option<ProposedCheck> {
    let store = &cluster.store;
    let mut storage = store.list(Kind::CLAIM).chain(store.list(Kind::VOLUME));
    if !storage.any(Object::is_terminating) {
        return None;
    }

    let text = localized!(
        "削除中の PVC や PV がない。",
        "No PVC or PV is being deleted."
    );
    let deletions = "kubectl get pvc,pv -A -o jsonpath='{.items[*].metadata.deletionTimestamp}'";
    let command = format!("test -z \"$({deletions})\"");
    Some(ProposedCheck::new(text.get(lang), command))
}

/// Proposes the check that these commands print the original contents of a file.
fn file_check(name: &str, commands: &[String], lang: Lang) -> ProposedCheck {
    let text = localized!(
        "Pod が `{name}` の元の内容を読める。",
        "A pod can read the original contents of `{name}`."
    );
    ProposedCheck {
        prints: vec![name.into()],
        ..ProposedCheck::new(text.get(lang), commands.join("\n"))
    }
}

impl ProposedCheck {
    fn new(text: &str, command: String) -> ProposedCheck {
        ProposedCheck {
            text: text.into(),
            command,
            prints: Vec::new(),
        }
    }
}

/// Returns the name of each file that the pods of the `wanted` state have had in any of the
/// `states`, with the commands that printed it in the last one that had it.
fn files_to_keep(states: &[&Cluster], wanted: &Cluster) -> BTreeMap<String, Vec<String>> {
    // A StatefulSet may be missing some of its pods.
    let without_ordinal = |target: &str| target.replace(char::is_numeric, "");
    let mounts = wanted.store.list(Kind::POD).flat_map(data_mounts);
    let targets: BTreeSet<_> = mounts.map(|mount| without_ordinal(&mount.target)).collect();

    let mut latest = BTreeMap::new();
    for state in states {
        latest.extend(read_commands(state));
    }

    let mut files = BTreeMap::<_, Vec<_>>::new();
    for (file, commands) in latest {
        if targets.contains(&without_ordinal(&file.target)) {
            files.entry(file.name).or_default().extend(commands);
        }
    }
    files
}

/// Returns the commands that print the files on the volumes of pods.
fn read_commands(cluster: &Cluster) -> BTreeMap<ReadableFile, BTreeSet<String>> {
    let mut commands = BTreeMap::<_, BTreeSet<_>>::new();
    for (id, pod) in cluster.runtime.pods() {
        for DataMount { target, mount } in data_mounts(pod) {
            for path in data_files(cluster, id, pod, mount) {
                let file = ReadableFile {
                    name: data::file_name(&path).into(),
                    target: target.clone(),
                };
                let command = format!("kubectl exec {target} -- cat {}", path_in(mount, &path));
                commands.entry(file).or_default().insert(command);
            }
        }
    }
    commands
}

/// Returns the paths, relative to a mount, of the files that a check can print and compare.
fn data_files(cluster: &Cluster, id: PodId, pod: &Object, mount: &Value) -> Vec<String> {
    let (world, volume_name) = (cluster.world(), mount.text("/name"));
    let root = cluster.runtime.volume_root(world, id, volume_name);
    let mut files = root.map(Inode::files).unwrap_or_default();
    // The other files of a database change by themselves.
    if is_database(first_container(pod).image()) {
        files.retain(|(_, data)| has_rows(data));
    }
    files.retain(|(_, data)| data.len() <= limits::FILE_BYTES as u64);

    let prefix = match mount.text("/subPath") {
        "" => String::new(),
        directory => format!("{directory}/"),
    };
    let paths = files
        .iter()
        .filter_map(|(path, _)| path.strip_prefix(&prefix));
    paths.map(Into::into).collect()
}

/// Returns the mounts of a pod's first container that hold its own data. A pod that no check can
/// find again after its deletion has none.
fn data_mounts(pod: &Object) -> Vec<DataMount<'_>> {
    let Some(name) = lasting_name(pod).filter(|_| is_application(pod)) else {
        return Vec::new();
    };
    first_container(pod)
        .volume_mounts()
        .iter()
        .filter(|mount| holds_data(pod, mount))
        .map(|mount| DataMount {
            target: target(pod, &name),
            mount,
        })
        .collect()
}

/// Returns a name for `kubectl exec` that also finds the successor of a pod, if there is one.
fn lasting_name(pod: &Object) -> Option<String> {
    let owner = pod.owner_references().first().unwrap_or(&Value::Null);
    match owner.text("/kind") {
        "ReplicaSet" => {
            let (deployment, _hash) = owner.text("/name").rsplit_once('-')?;
            Some(format!("deployment/{deployment}"))
        }
        "" | "StatefulSet" if stays_up(pod) => Some(pod.name().into()),
        _ => None,
    }
}

/// Returns whether a mount is of a writable volume of one of the [`DATA_SOURCES`].
fn holds_data(pod: &Object, mount: &Value) -> bool {
    let volumes = pod.spec().volumes().iter();
    volumes
        .filter(|volume| volume.text("/name") == mount.text("/name"))
        .flat_map(|volume| DATA_SOURCES.iter().filter_map(|source| volume.get(source)))
        .any(|source| source["readOnly"] != true)
}

/// Returns the container in which `kubectl exec` runs by default.
fn first_container(pod: &Object) -> &Value {
    pod.spec().containers().first().unwrap_or(&Value::Null)
}

/// Returns the arguments with which kubectl finds something in the namespace of an object.
fn target(object: &Object, name: &str) -> String {
    match object.namespace() {
        "default" => name.into(),
        namespace => format!("{name} -n {namespace}"),
    }
}

/// Returns the path of a file in a container, quoted for the shell.
fn path_in(mount: &Value, file: &str) -> String {
    let path = format!("{}/{file}", mount.text("/mountPath").trim_end_matches('/'));
    shlex::try_quote(&path).unwrap_or_default().into()
}

fn is_application(object: &Object) -> bool {
    object.namespace() != "kube-system"
}

fn stays_up(pod: &Object) -> bool {
    pod.spec().restart_policy() == "Always"
}
