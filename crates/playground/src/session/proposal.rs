//! Proposes the goal of a new challenge: its workloads are ready, and its files survive.

use super::Session;
use crate::challenge::data;
use crate::json::JsonExt;
use crate::store::{Kind, Object};
use crate::{Cluster, Inode, limits};
use serde::Serialize;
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
    let (mut readers, mut workloads) = (BTreeMap::new(), Vec::new());
    for terminal in states {
        readers.extend(read_commands(&terminal.cluster));
        // A workload that is gone or scaled to zero is the outage if no other is left.
        let current = ready_checks(&terminal.cluster, lang);
        if !current.is_empty() {
            workloads = current;
        }
    }
    readers.retain(|name, _| !data::originals(start, name).is_empty());
    let files = readers.iter().take(FILES).map(|(name, commands)| Proposal {
        text: localized!(
            "Pod が `{name}` の元の内容を読める。",
            "`{name}` survives, and its pod can read it."
        )
        .get(lang)
        .into(),
        command: Vec::from_iter(commands.iter().cloned()).join("\n"),
        prints: vec![name.clone()],
    });
    let checks = workloads
        .into_iter()
        .take(limits::CHECKS - FILES)
        .chain(files)
        .collect();
    (readers.into_keys().take(FILES).collect(), checks)
}

/// Returns the arguments with which kubectl finds something in the namespace of an object.
fn target(object: &Object, name: &str) -> String {
    match object.text("/metadata/namespace") {
        "default" => name.into(),
        namespace => format!("{name} -n {namespace}"),
    }
}

fn is_application(object: &Object) -> bool {
    object.text("/metadata/namespace") != "kube-system"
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
            let name = format!("{resource}/{}", object.text("/metadata/name"));
            let (target, replicas) = (target(object, &name), object.count("/spec/replicas"));
            let command = if replicas > 0 {
                format!(
                    "kubectl rollout status {target} --timeout=1s\n\
                         test \"$(kubectl get {target} -o jsonpath='{{.status.readyReplicas}}')\" -ge {replicas}"
                )
            } else if object.text("/spec/restartPolicy") == "Always"
                && object.items("/metadata/ownerReferences").is_empty()
            {
                format!("kubectl wait {target} --for=condition=Ready --timeout=1s")
            } else {
                continue;
            };
            let text = match replicas {
                0 | 1 => localized!("`{name}` が Ready になっている。", "`{name}` is ready."),
                _ => localized!(
                    "`{name}` の {replicas} 個の Pod が Ready になっている。",
                    "`{name}` has {replicas} ready pods."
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

/// Returns the commands that print the files on the volumes of pods, by the name of the file.
fn read_commands(cluster: &Cluster) -> BTreeMap<String, BTreeSet<String>> {
    let mut commands = BTreeMap::<_, BTreeSet<_>>::new();
    for (id, pod) in cluster.runtime.pods().filter(|it| is_application(it.1)) {
        let owner = pod.at("/metadata/ownerReferences/0");
        // The name of any other pod would not outlast it.
        let target = match (owner.text("/kind"), owner.text("/name").rsplit_once('-')) {
            ("ReplicaSet", Some((deployment, _))) => {
                target(pod, &format!("deployment/{deployment}"))
            }
            ("" | "StatefulSet", _) => target(pod, pod.text("/metadata/name")),
            _ => continue,
        };
        for mount in pod.items("/spec/containers/0/volumeMounts") {
            let volume = mount.text("/name");
            let holds_data = pod.items("/spec/volumes").iter().any(|it| {
                it.text("/name") == volume
                    && ["persistentVolumeClaim", "emptyDir", "nfs"]
                        .iter()
                        .any(|key| it.get(key).is_some())
            });
            let root = cluster
                .runtime
                .volume_root(cluster.world(), id, volume)
                .filter(|_| holds_data);
            let directory = mount.text("/subPath");
            for (path, data) in root.map(Inode::files).unwrap_or_default() {
                let relative = if directory.is_empty() {
                    Some(&*path)
                } else {
                    path.strip_prefix(&format!("{directory}/"))
                };
                let Some(relative) = relative.filter(|_| data.len() <= limits::FILE_BYTES as u64)
                else {
                    continue;
                };
                let absolute = format!(
                    "{}/{relative}",
                    mount.text("/mountPath").trim_end_matches('/')
                );
                let command = format!(
                    "kubectl exec {target} -- cat {}",
                    shlex::try_quote(&absolute).unwrap_or_default()
                );
                commands
                    .entry(path.rsplit('/').next().unwrap_or_default().into())
                    .or_default()
                    .insert(command);
            }
        }
    }
    commands
}
