//! Exercises, which are data files, and the check of their goals. See `docs/playground.md`.

use crate::cluster::Cluster;
use crate::json::JsonExt;
use crate::runtime::Place;
use crate::terminal::{Status, Terminal};
use serde::Deserialize;
use std::collections::BTreeMap;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Damage, Pod, PodId, Quantity, VolumeId, WorkloadKind};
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

/// A workload that must be rolled out, and must read every file that the setup left on a volume.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Goal {
    workload: String,
    namespace: Option<String>,
    /// The path at which its pods must find those files.
    file: String,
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
    pub fn start(&self, lang: Lang) -> Result<Terminal, String> {
        let mut terminal = Terminal::new(lang);
        for (name, text) in &self.files {
            let output = terminal.write_file(name, text);
            if output.status != Status::Success {
                return Err(output.text);
            }
        }
        for line in &self.setup {
            let output = terminal.run(line);
            if output.status != Status::Success {
                return Err(format!("{line}: {}", output.text));
            }
        }
        if self
            .goal
            .as_ref()
            .map(|goal| goal.check(&terminal, &terminal))
            == Some(Progress::Solved)
        {
            return Err("goal: it is already reached after the setup".into());
        }
        Ok(terminal)
    }
}

impl Goal {
    /// Checks the state `now`, which must have been reached from the challenge's `start`.
    #[must_use]
    pub fn check(&self, start: &Terminal, now: &Terminal) -> Progress {
        let volumes = start.cluster.world().volumes().map(|(id, _)| id);
        let files = Vec::from_iter(volumes.flat_map(|id| files_on(&start.cluster, id)));
        let losses = files.iter().filter_map(|file| loss(&now.cluster, file));
        if let Some(lost) = losses.reduce(|all, next| all.and(&next)) {
            return Progress::Lost(lost.get(now.lang()).into());
        }
        match self.check_workload(&start.cluster, &now.cluster, &files) {
            Ok(()) => Progress::Solved,
            Err(missing) => Progress::Unsolved(missing.get(now.lang()).into()),
        }
    }

    fn check_workload(
        &self,
        start: &Cluster,
        cluster: &Cluster,
        files: &[File],
    ) -> Result<(), Text> {
        let name = &self.workload;
        let namespace = self.namespace.as_deref().unwrap_or("default");
        let world = cluster.world();
        let workload = world
            .workload_named(&Name::new_unchecked(namespace), &Name::new_unchecked(name))
            .and_then(|id| world.workload(id));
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
        for (id, pod) in &pods {
            self.check_pod(cluster, *id, pod)?;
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
        // The file of a StatefulSet's pod belongs to the pod with the same name.
        let is_set = workload.spec.kind == WorkloadKind::StatefulSet;
        for File { text, .. } in files {
            let owner = start
                .world()
                .pods()
                .find(|(id, _)| is_set && self.reads(start, *id, text));
            if !pods.iter().any(|(id, pod)| {
                owner.is_none_or(|(_, it)| it.name == pod.name) && self.reads(cluster, *id, text)
            }) {
                let path = &self.file;
                return Err(localized!(
                    "データは残っているが、それを必要とする Pod の {path} にない。",
                    "The data still exists, but the pod that needs it does not find it at {path}."
                ));
            }
        }
        Ok(())
    }

    /// Returns whether a container of a pod finds this text on a volume, at the goal's path.
    fn reads(&self, cluster: &Cluster, pod: PodId, text: &str) -> bool {
        let is_on_volume = cluster.world().pod(pod).is_some_and(|it| {
            it.volumes
                .iter()
                .flatten()
                .any(|id| has_text(cluster, *id, text))
        });
        let mut runtime = cluster.runtime.clone();
        let place = Place::Container(
            pod,
            cluster
                .pod_object(pod)
                .map_or(0, |it| it.items("/spec/initContainers").len()),
        );
        let data = runtime.with_files(
            cluster.world(),
            place,
            &cluster.runtime.environment(place),
            |files| files.read(&self.file),
        );
        is_on_volume && data.is_ok_and(|it| it.text().is_ok_and(|it| it.starts_with(text)))
    }

    fn check_pod(&self, cluster: &Cluster, id: PodId, pod: &Pod) -> Result<(), Text> {
        let world = cluster.world();
        let name = &pod.name;
        let namespace = &pod.spec.namespace;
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
            && let Some(object) = cluster.pod_object(id)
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

/// A file on the storage behind a PV.
struct File {
    volume: VolumeId,
    name: String,
    text: String,
}

fn files_on(cluster: &Cluster, volume: VolumeId) -> Vec<File> {
    let files = cluster
        .contents(volume)
        .filter(|_| !cluster.is_destroyed(volume))
        .map(|it| it.files())
        .unwrap_or_default();
    files
        .into_iter()
        .filter_map(|(name, data)| {
            Some(File {
                volume,
                name,
                text: data.text().ok()?,
            })
        })
        .collect()
}

/// Returns whether an undamaged volume has a file that starts with this text.
fn has_text(cluster: &Cluster, volume: VolumeId, text: &str) -> bool {
    cluster
        .world()
        .volume(volume)
        .is_some_and(|it| it.damage().is_none())
        && files_on(cluster, volume)
            .iter()
            .any(|it| it.text.starts_with(text))
}

/// Describes how a file was destroyed, unless a volume still has it or a copy.
fn loss(
    cluster: &Cluster,
    File {
        volume: id,
        name: file,
        text,
    }: &File,
) -> Option<Text> {
    let volume = cluster.world().volume(*id).filter(|_| {
        !cluster
            .world()
            .volumes()
            .any(|(id, _)| has_text(cluster, id, text))
    })?;
    let name = &volume.spec.name;
    Some(match volume.damage() {
        _ if cluster.is_destroyed(*id) => localized!(
            "PV {name} のディスクが {file} ごと削除された。",
            "The disk of PV {name} was deleted, and {file} with it."
        ),
        Some(Damage::DetachedWhileMounted) => localized!(
            "Pod の書き込み中に PV {name} がデタッチされたため、{file} は壊れているおそれがある。",
            "PV {name} was detached while a pod was writing to it, so {file} may be corrupt."
        ),
        Some(Damage::ConcurrentWriters) => localized!(
            "2 つの Pod が PV {name} に同時に書き込んだため、{file} は壊れているおそれがある。",
            "Two pods wrote to PV {name} at once, so {file} may be corrupt."
        ),
        None => localized!(
            "PV {name} の {file} が削除されたか、上書きされた。",
            "{file} on PV {name} was deleted or overwritten."
        ),
    })
}
