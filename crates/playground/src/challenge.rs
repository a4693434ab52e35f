//! Exercises, which are data files, and the check of their goals. See `docs/playground.md`.

use crate::cluster::Cluster;
use crate::json::JsonExt;
use crate::kind::Kind;
use crate::shell::{Shell, Status};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Damage, Event, EventKind, Pod, PodId, Quantity, WorkloadKind};
use tsunagu_model::names::Name;

macro_rules! challenges {
    ($($name:literal),* $(,)?) => {
        [$(($name, include_str!(concat!("../challenges/", $name, ".yaml")))),*]
    };
}

/// The name and the source of each built-in challenge, easiest first. The first is an example
/// without a goal.
pub const CHALLENGES: [(&str, &str); 11] = challenges![
    "example",
    "pending-pvc",
    "stuck-rollout",
    "wrong-zone",
    "blocked-drain",
    "dead-node",
    "partitioned-node",
    "released-pv",
    "terminating-pvc",
    "move-namespace",
    "expand-statefulset",
];

/// A starting state, and what to achieve from it. In its texts, backticks mark code.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenge {
    /// A few words that name the incident.
    pub title: Text,
    /// The situation and the task.
    pub description: Text,
    /// The contents of the files, by name.
    pub files: BTreeMap<String, String>,
    /// The commands that lead to the starting state.
    pub setup: Vec<String>,
    /// `None` for free exploration.
    pub goal: Option<Goal>,
    /// Hints, from the vaguest to the most specific.
    #[serde(default)]
    pub hints: Vec<Text>,
    /// Commands that reach the goal.
    #[serde(default)]
    pub solution: Vec<String>,
    /// Plausible commands that lose data.
    #[serde(default)]
    pub mistake: Vec<String>,
}

/// A workload that must be rolled out, and must read every record that the setup wrote.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Goal {
    workload: String,
    namespace: Option<String>,
    /// The image of its first container.
    image: Option<String>,
    /// How many PVCs each pod must mount at least.
    #[serde(default)]
    min_claims: usize,
    /// The minimum size of its PVCs and PVC templates, in GiB.
    min_gibibytes: Option<u32>,
    /// A node on which its pods must not run.
    avoid_node: Option<String>,
}

/// How close a cluster is to a [`Goal`].
#[derive(Debug, PartialEq)]
pub enum Progress {
    /// The application runs, and has its data.
    Solved,
    /// This is the first thing that is still missing.
    Unsolved(String),
    /// This data is gone, so the goal is out of reach.
    Lost(String),
}

impl Challenge {
    /// Parses a challenge in YAML or JSON.
    ///
    /// # Errors
    /// Returns the place and the reason if the text is not in the format.
    pub fn parse(text: &str) -> Result<Challenge, String> {
        serde_saphyr::from_str(text).map_err(|error| error.to_string())
    }

    /// Runs the setup on a new cluster.
    ///
    /// # Errors
    /// Returns the first command that does not succeed, with its output. Also fails if the goal is
    /// already reached.
    pub fn start(&self, lang: Lang) -> Result<Shell, String> {
        let mut shell = Shell::new(lang);
        for (name, text) in &self.files {
            shell.write_file(name, text);
        }
        for line in &self.setup {
            let output = shell.run(line);
            if output.status != Status::Success {
                return Err(format!("{line}: {}", output.text));
            }
        }
        if self.goal.as_ref().map(|goal| goal.check(&shell, &shell)) == Some(Progress::Solved) {
            return Err("goal: it is already reached after the setup".into());
        }
        Ok(shell)
    }
}

impl Goal {
    /// Checks the state `now`, which must have been reached from the challenge's `start`.
    #[must_use]
    pub fn check(&self, start: &Shell, now: &Shell) -> Progress {
        let writes = start
            .cluster
            .events()
            .filter(|it| it.kind == EventKind::WriteSynced);
        let writes = Vec::from_iter(writes);
        let losses = writes.iter().filter_map(|write| loss(&now.cluster, write));
        if let Some(lost) = losses.reduce(|all, next| all.and(&next)) {
            return Progress::Lost(lost.get(now.lang).into());
        }
        match self.check_workload(&start.cluster, &now.cluster, &writes) {
            Ok(()) => Progress::Solved,
            Err(missing) => Progress::Unsolved(missing.get(now.lang).into()),
        }
    }

    fn check_workload(
        &self,
        start: &Cluster,
        cluster: &Cluster,
        writes: &[&Event],
    ) -> Result<(), Text> {
        let (name, namespace) = (
            &self.workload,
            self.namespace.as_deref().unwrap_or("default"),
        );
        let world = cluster.world();
        let workload = cluster.workload(&Kind::Deployment.key(namespace, name));
        let Some(workload) = workload.filter(|it| it.spec.replicas > 0) else {
            return Err(localized!(
                "Namespace {namespace} で {name} が動いていない。",
                "{name} is not running in namespace {namespace}."
            ));
        };
        let pods = Vec::from_iter(
            workload
                .pods
                .iter()
                .filter_map(|&id| Some((id, world.pod(id)?))),
        );
        for (_, pod) in &pods {
            self.check_pod(cluster, pod)?;
        }
        let is_outdated = |pod: &Pod| pod.owner.is_some_and(|it| it.revision != workload.revision);
        if pods.len() != workload.spec.replicas as usize
            || pods.iter().any(|(_, it)| is_outdated(it))
        {
            return Err(localized!(
                "{name} のロールアウトが終わっていない。",
                "The rollout of {name} has not finished."
            ));
        }
        if workload
            .spec
            .claim_templates
            .iter()
            .any(|it| self.is_too_small(&it.size))
        {
            return Err(localized!(
                "volumeClaimTemplates のサイズが小さい。",
                "The size in volumeClaimTemplates is too small."
            ));
        }
        match writes
            .iter()
            .find_map(|write| unreadable(start, cluster, write, &pods))
        {
            Some(record) => Err(localized!(
                "{record} は残っているが、それを必要とする Pod の元のパスにマウントされていない。",
                "{record} still exists, but the pod that needs it does not mount it at its original path."
            )),
            None => Ok(()),
        }
    }

    fn check_pod(&self, cluster: &Cluster, pod: &Pod) -> Result<(), Text> {
        let (world, name, namespace) = (cluster.world(), &pod.name, &pod.spec.namespace);
        let node = pod.node_id().and_then(|id| world.node(id));
        let Some(node) =
            node.filter(|node| pod.ready && pod.process_running && node.is_reachable())
        else {
            return Err(localized!(
                "Pod {name} が Ready でない。",
                "Pod {name} is not ready."
            ));
        };
        let node = node.spec.name.as_str();
        if self.avoid_node.as_deref() == Some(node) {
            return Err(localized!(
                "Pod {name} がまだ {node} にある。",
                "Pod {name} is still on {node}."
            ));
        }
        if let Some(image) = &self.image
            && let Ok(object) = cluster.get(&Kind::Pod.key(namespace, name))
            && object.manifest.text("/spec/containers/0/image") != image
        {
            return Err(localized!(
                "Pod {name} のイメージが {image} でない。",
                "Pod {name} does not run {image}."
            ));
        }
        if pod.spec.claims.len() < self.min_claims {
            return Err(localized!(
                "Pod {name} の PVC が足りない。",
                "Pod {name} lacks one of its PVCs."
            ));
        }
        for claim in pod
            .spec
            .claims
            .iter()
            .filter_map(|it| world.claim(world.claim_named(namespace, it)?))
        {
            let name = &claim.spec.name;
            let volume = claim.volume.and_then(|id| world.volume(id));
            if claim.deletion_requested_at.is_some()
                || volume.is_some_and(|it| it.deletion_requested_at.is_some())
            {
                return Err(localized!(
                    "PVC {name} かその PV が Terminating のままだ。",
                    "PVC {name} or its PV is still Terminating."
                ));
            }
            if let Some(size) = claim.capacity.as_ref().filter(|it| self.is_too_small(it)) {
                return Err(localized!(
                    "PVC {name} の容量はまだ {size} だ。拡張には数分かかる。",
                    "PVC {name} still has a capacity of {size}. An expansion takes a few minutes."
                ));
            }
        }
        Ok(())
    }

    fn is_too_small(&self, size: &Quantity) -> bool {
        self.min_gibibytes
            .is_some_and(|min| *size < Quantity::from_gib(min))
    }
}

/// Describes how a written record was destroyed, if it was.
fn loss(cluster: &Cluster, write: &Event) -> Option<Text> {
    let (id, record) = (write.refs.volume?, write.refs.name.as_ref()?);
    let volume = cluster.world().volume(id)?;
    let name = &volume.spec.name;
    if cluster.is_destroyed(id) {
        return Some(localized!(
            "PV {name} のディスクが {record} ごと削除された。",
            "The disk of PV {name} was deleted, and {record} with it."
        ));
    }
    Some(match volume.damage()? {
        Damage::DetachedWhileMounted => localized!(
            "Pod の書き込み中に PV {name} がデタッチされたため、{record} は壊れているおそれがある。",
            "PV {name} was detached while a pod was writing to it, so {record} may be corrupt."
        ),
        Damage::ConcurrentWriters => localized!(
            "2 つの Pod が PV {name} に同時に書き込んだため、{record} は壊れているおそれがある。",
            "Two pods wrote to PV {name} at once, so {record} may be corrupt."
        ),
    })
}

/// Returns a written record unless one of `pods` finds it where its writer did. The record of a
/// StatefulSet's pod belongs to the pod with the same name.
fn unreadable<'e>(
    start: &Cluster,
    now: &Cluster,
    write: &'e Event,
    pods: &[(PodId, &Pod)],
) -> Option<&'e Name> {
    let world = now.world();
    let (writer, record) = (world.pod(write.refs.pod?)?, write.refs.name.as_ref()?);
    let owner = writer.owner.and_then(|it| world.workload(it.workload));
    let is_shared = owner.is_none_or(|it| it.spec.kind != WorkloadKind::StatefulSet);
    let claim = world
        .claims()
        .find(|(_, it)| it.volume == write.refs.volume);
    let original = claim.map_or(BTreeSet::new(), |(_, it)| {
        mount_points(start, writer, &it.spec.name)
    });
    let reads = |&(id, pod): &(PodId, &Pod)| {
        let has_record = |claim| {
            world
                .visible_records(id, claim)
                .is_some_and(|it| it.contains(&record))
                && mount_points(now, pod, claim).is_superset(&original)
        };
        (is_shared || pod.name == writer.name) && pod.spec.claims.iter().any(has_record)
    };
    (!pods.iter().any(reads)).then_some(record)
}

/// Returns the `mountPath` and `subPath` of each mount of a PVC in a pod.
fn mount_points(cluster: &Cluster, pod: &Pod, claim: &Name) -> BTreeSet<[String; 2]> {
    let stored = cluster.stored(&Kind::Pod.key(&pod.spec.namespace, &pod.name));
    let items = |field| stored.manifest.items(field).iter();
    let volumes = items("/spec/volumes")
        .filter(|it| it.text("/persistentVolumeClaim/claimName") == claim.as_str());
    items("/spec/containers")
        .flat_map(|container| container.items("/volumeMounts"))
        .filter(|mount| volumes.clone().any(|it| it["name"] == mount["name"]))
        .map(|mount| {
            ["/mountPath", "/subPath"].map(|field| mount.text(field).trim_end_matches('/').into())
        })
        .collect()
}
