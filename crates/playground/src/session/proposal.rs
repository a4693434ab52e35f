//! Proposes the goal of a new challenge: its workloads are ready and can write, and its files survive.

use super::Session;
use crate::challenge::data;
use crate::json::JsonExt;
use crate::objects::{PodSpecExt, ResourceExt, WorkloadExt};
use crate::runtime::is_database;
use crate::store::{Kind, Object};
use crate::{Cluster, Inode, has_rows, limits};
use serde::Serialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::{Lang, localized};

/// The number of files that get a check.
const FILES: usize = 3;

/// A [`Check`](crate::Check) in one language.
#[derive(Serialize)]
pub(super) struct Proposal {
    text: String,
    command: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    prints: Vec<String>,
}

/// Returns the `data` and the `checks` of a challenge that starts with this cluster. The session
/// says where pods had their files before it broke.
pub(super) fn propose(session: &Session, start: &Cluster) -> (Vec<String>, Vec<Proposal>) {
    let lang = session.terminal.lang();
    let states = session
        .entries()
        .iter()
        .map(|it| &it.before)
        .chain([&session.terminal]);
    let states = Vec::from_iter(states.map(|it| &it.cluster));
    // A workload that is gone or scaled to zero is the outage if no other is left.
    let goal = *states
        .iter()
        .rfind(|it| !ready_checks(it, lang).is_empty())
        .unwrap_or(&start);
    let workloads = ready_checks(goal, lang)
        .into_iter()
        .take(limits::CHECKS - FILES - 2)
        .chain(write_check(goal, lang))
        .chain(deletion_check(start, lang));
    // A StatefulSet may be missing some of its pods.
    let without_ordinal = |target: &str| target.replace(char::is_numeric, "");
    let targets = BTreeSet::from_iter(
        goal.store
            .list(Kind::POD)
            .flat_map(data_mounts)
            .map(|it| without_ordinal(&it.0)),
    );
    let latest = BTreeMap::from_iter(states.into_iter().flat_map(read_commands));
    let mut readers = BTreeMap::<_, Vec<_>>::new();
    for ((name, target), commands) in latest {
        if targets.contains(&without_ordinal(&target)) {
            readers.entry(name).or_default().extend(commands);
        }
    }
    readers.retain(|name, _| !data::originals(start, name).is_empty());
    let files = readers.iter().take(FILES).map(|(name, commands)| Proposal {
        text: localized!(
            "Pod が `{name}` の元の内容を読める。",
            "A pod can read the original contents of `{name}`."
        )
        .get(lang)
        .into(),
        command: commands.join("\n"),
        prints: vec![name.clone()],
    });
    let checks = workloads.chain(files).collect();
    (readers.into_keys().take(FILES).collect(), checks)
}

/// Returns the arguments with which kubectl finds something in the namespace of an object.
fn target(object: &Object, name: &str) -> String {
    match object.namespace() {
        "default" => name.into(),
        namespace => format!("{name} -n {namespace}"),
    }
}

fn is_application(object: &Object) -> bool {
    object.namespace() != "kube-system"
}

fn ready_checks(cluster: &Cluster, lang: Lang) -> Vec<Proposal> {
    let kinds = [
        (Kind::DEPLOYMENT, "deployment"),
        (Kind::STATEFUL_SET, "statefulset"),
        (Kind::POD, "pod"),
    ];
    let mut checks = Vec::new();
    for (kind, resource) in kinds {
        for object in cluster.store.list(kind).filter(|it| is_application(it)) {
            let name = format!("{resource}/{}", object.name());
            let (target, replicas) = (target(object, &name), object.replicas());
            let command = if replicas > 0 {
                format!(
                    "kubectl rollout status {target} --timeout=1s\n\
                         test \"$(kubectl get {target} -o jsonpath='{{.status.readyReplicas}}')\" -ge {replicas}"
                )
            } else if stays_up(object) && object.owner_references().is_empty() {
                format!("kubectl wait {target} --for=condition=Ready --timeout=1s")
            } else {
                continue;
            };
            let text = match replicas {
                0 | 1 => localized!("`{target}` が Ready になっている。", "`{target}` is ready."),
                _ => localized!(
                    "`{target}` の {replicas} 個の Pod が Ready になっている。",
                    "`{target}` has {replicas} ready pods."
                ),
            };
            checks.push(Proposal {
                text: text.get(lang).into(),
                command,
                prints: Vec::new(),
            });
        }
    }
    checks
}

/// Returns the mounts of a pod's first container that hold its own data, each with the target of `kubectl exec`.
fn data_mounts(pod: &Object) -> Vec<(String, &Value)> {
    let owner = pod.at("/metadata/ownerReferences/0");
    let name = match (owner.text("/kind"), owner.text("/name").rsplit_once('-')) {
        ("ReplicaSet", Some((deployment, _))) => &format!("deployment/{deployment}"),
        ("" | "StatefulSet", _) if stays_up(pod) => pod.name(),
        // Its name would not outlast it.
        _ => return Vec::new(),
    };
    let holds_data = |mount: &&Value| {
        pod.spec().volumes().iter().any(|it| {
            it.text("/name") == mount.text("/name")
                && ["persistentVolumeClaim", "emptyDir", "nfs"]
                    .iter()
                    .any(|key| it.get(key).is_some_and(|it| it["readOnly"] != true))
        })
    };
    let mounts = pod
        .items("/spec/containers/0/volumeMounts")
        .iter()
        .filter(|it| is_application(pod) && holds_data(it));
    mounts.map(|it| (target(pod, name), it)).collect()
}

fn stays_up(pod: &Object) -> bool {
    pod.spec().restart_policy() == "Always"
}

/// Proposes the check that a full disk or a wrong owner fails.
fn write_check(cluster: &Cluster, lang: Lang) -> Option<Proposal> {
    let mounts = cluster
        .store
        .list(Kind::POD)
        .flat_map(data_mounts)
        // A subPath can be a single file.
        .filter(|it| it.1["readOnly"] != true && it.1["subPath"].is_null());
    let commands = BTreeSet::from_iter(mounts.map(|(target, mount)| {
        format!(
            "kubectl exec {target} -- dd if=/dev/zero of={} bs=64k count=1",
            path_in(mount, ".write-check")
        )
    }));
    (!commands.is_empty()).then(|| Proposal {
        text: localized!(
            "Pod がボリュームに書き込める。",
            "The pods can write to their volumes."
        )
        .get(lang)
        .into(),
        command: Vec::from_iter(commands).join("\n"),
        prints: Vec::new(),
    })
}

/// Proposes the check that fails while a PVC or a PV is Terminating. Its pod works until it stops.
fn deletion_check(cluster: &Cluster, lang: Lang) -> Option<Proposal> {
    let mut storage = (cluster.store.list(Kind::CLAIM)).chain(cluster.store.list(Kind::VOLUME));
    let text = localized!(
        "削除中の PVC や PV がない。",
        "No PVC or PV is being deleted."
    );
    let deletions = "kubectl get pvc,pv -A -o jsonpath='{.items[*].metadata.deletionTimestamp}'";
    storage.any(Object::is_terminating).then(|| Proposal {
        text: text.get(lang).into(),
        command: format!("test -z \"$({deletions})\""),
        prints: Vec::new(),
    })
}

/// Returns the path of a file in a container, quoted for the shell.
fn path_in(mount: &Value, file: &str) -> String {
    let path = format!("{}/{file}", mount.text("/mountPath").trim_end_matches('/'));
    shlex::try_quote(&path).unwrap_or_default().into()
}

/// Returns the commands that print the files on the volumes of pods, by file name and target.
fn read_commands(cluster: &Cluster) -> BTreeMap<(String, String), BTreeSet<String>> {
    let mut commands = BTreeMap::<_, BTreeSet<_>>::new();
    for (id, pod) in cluster.runtime.pods() {
        for (target, mount) in data_mounts(pod) {
            let root = cluster
                .runtime
                .volume_root(cluster.world(), id, mount.text("/name"));
            let directory = mount.text("/subPath");
            let mut files = root.map(Inode::files).unwrap_or_default();
            // The other files of a database change by themselves.
            if is_database(pod.text("/spec/containers/0/image")) {
                files.retain(|it| has_rows(it.1));
            }
            for (path, data) in files {
                let relative = if directory.is_empty() {
                    Some(&*path)
                } else {
                    path.strip_prefix(&format!("{directory}/"))
                };
                let Some(relative) = relative.filter(|_| data.len() <= limits::FILE_BYTES as u64)
                else {
                    continue;
                };
                let command = format!("kubectl exec {target} -- cat {}", path_in(mount, relative));
                commands
                    .entry((
                        path.rsplit('/').next().unwrap_or_default().into(),
                        target.clone(),
                    ))
                    .or_default()
                    .insert(command);
            }
        }
    }
    commands
}
