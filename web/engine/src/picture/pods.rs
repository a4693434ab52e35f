//! The pods, with their mounts and the files that they have outside PVs.

use super::layout::Storage;
use super::nodes::awaited_wire;
use super::{Painter, last_lines, plain, title, warning};
use crate::steps::Verb;
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use std::cmp::Reverse;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Blocker, Pod, PodId, PodPhase};
use tsunagu_playground::{PodDetails, PodFile, SandboxOwner, has_rows};
use tsunagu_protocol::picture::{self, Look, Object, Span, Wire};

/// How many mounts of one pod are drawn.
const MAX_MOUNTS: usize = 3;

impl Painter<'_> {
    pub(super) fn pod(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> picture::Pod {
        let files = match self.layout.hides_machines {
            true => Vec::new(),
            false => self.cluster.pod_files(id),
        };
        let mut lost_files = self.layout.lost_files.clone();
        lost_files.retain(|file| file.pod == id);
        let (look, status) = self.condition(id, pod);
        let state = |pod: &Pod| (pod.ready, pod.node, pod.deletion_requested_at);
        let earlier_files = self.before.pod_files(id);
        let mut all_files = files.iter().chain(&lost_files);
        let has_new_file = all_files.any(|file| !earlier_files.contains(file));
        picture::Pod {
            id: id.index(),
            object: self.name(id, pod),
            look,
            status,
            mounts: self.mounts(id, pod, blockers),
            files: [self.sheets(files, false), self.sheets(lost_files, true)].concat(),
            notes: self
                .owner(id, pod)
                .into_iter()
                .chain(self.budget(id, pod))
                .collect(),
            is_stuck: !blockers.is_empty() || look == Look::Crashing,
            is_changed: self.before.world().pod(id).map(state) != Some(state(pod)) || has_new_file,
            is_active: self.steps.iter().any(|step| {
                step.pod == Some(id)
                    && matches!(step.verb, Verb::Start | Verb::Stop | Verb::ForceDelete)
            }),
        }
    }

    /// Returns the name of a pod without its hash, and what tells it from its namesakes.
    fn name(&self, id: PodId, pod: &Pod) -> Object {
        let (namespace, name) = (pod.spec.namespace.as_str(), pod.name.as_str());
        let details = self.details.get(&id);
        let short_name = details.map_or(name, |details| &details.short_name);
        // A command needs the whole name, which a click offers.
        let ellipsis = if short_name == name { "" } else { "-…" };
        let mut label = vec![self.qualified(namespace, &format!("{short_name}{ellipsis}"))];
        if let Some(details) = details {
            label.extend(details.is_outdated.then(|| warning(self.text(Text::Old))));
            label.extend(
                self.has_namesake_with_other_image(details)
                    .then(|| plain(&details.image)),
            );
        }
        let commands: &[&str] = match self.cluster.is_in_api(id) {
            true => &["describe pod", "logs"],
            false => &[],
        };
        Object {
            label,
            offers: self.offers(commands, namespace, name),
            selects: None,
        }
    }

    fn has_namesake_with_other_image(&self, pod: &PodDetails) -> bool {
        let mut others = self.details.values();
        others.any(|other| other.short_name == pod.short_name && other.image != pod.image)
    }

    /// Returns how a pod is drawn, and its status together with how the truth differs.
    fn condition(&self, id: PodId, pod: &Pod) -> (Look, Vec<Span>) {
        // Another pod may have taken over its name.
        let is_in_api = self.cluster.is_in_api(id);
        let status = match is_in_api {
            true => self.status(["Pod", pod.spec.namespace.as_str(), pod.name.as_str()]),
            false => self.text(Text::Deleted).into(),
        };
        let knows_truth = !self.layout.hides_machines;
        let truth = |text| warning(self.text(text));
        let misses_mount = || {
            let volumes = self.cluster.late_bound_volumes(id);
            pod.process_running && volumes.iter().any(|(_, is_visible)| !is_visible)
        };
        match &*status {
            _ if knows_truth && pod.removed && pod.process_running => (
                Look::Unconfirmed,
                vec![plain(&status), truth(Text::StillRunning)],
            ),
            _ if knows_truth && misses_mount() => {
                (Look::Unconfirmed, vec![truth(Text::NotVisible)])
            }
            "Running" if knows_truth && !pod.process_running => (
                Look::Unconfirmed,
                vec![self.listed(&status), truth(Text::Stopped)],
            ),
            "Running" if knows_truth && !pod.containers_ready => {
                (Look::Waiting, vec![truth(Text::NotReady)])
            }
            "Running" => (Look::Healthy, vec![Span::Hidden(status)]),
            "Completed" => (Look::Healthy, vec![plain(&status)]),
            "Terminating" => (Look::Unconfirmed, vec![plain(&status)]),
            _ if !is_in_api => (Look::Ended, vec![plain(&status)]),
            _ if status.contains("Crash") || status.contains("Error") => {
                (Look::Crashing, vec![plain(&status)])
            }
            _ => (Look::Waiting, vec![plain(&status)]),
        }
    }

    /// Returns the path and the state of the mount of each disk that is drawn.
    fn mounts(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> Vec<(String, Wire)> {
        let paths = self
            .details
            .get(&id)
            .map_or(&[][..], |details| &details.mounts);
        let disks = self
            .layout
            .storage
            .iter()
            .filter(|disk| disk.is_used_by(pod));
        let mount = |disk: &Storage<'_>| {
            let (volume, claim) = disk.ids();
            let claim = self.world.claim(claim?)?.spec.name.as_str();
            let (_, path) = paths.iter().find(|(name, _)| name == claim)?;
            let step = self
                .steps
                .iter()
                .find(|step| (step.pod, step.volume) == (Some(id), volume));
            let wire = match step.map(|step| step.verb) {
                Some(Verb::Mount) => Wire::Connecting,
                Some(Verb::Unmount) => Wire::Disconnecting,
                _ if self.is_mounted(pod) => Wire::Connected,
                _ => awaited_wire(disk, blockers),
            };
            Some((clip(path, LABEL_LENGTH), wire))
        };
        disks.filter_map(mount).take(MAX_MOUNTS).collect()
    }

    /// Returns whether a pod has its volumes mounted, or else whether the API server thinks so.
    pub(super) fn is_mounted(&self, pod: &Pod) -> bool {
        match self.layout.hides_machines {
            true => pod.phase == PodPhase::Running,
            false => pod.mounted_at.is_some(),
        }
    }

    /// Says who has the Sandbox of a pod.
    fn owner(&self, id: PodId, pod: &Pod) -> Option<Object> {
        Some(match self.cluster.sandbox_owner(id)? {
            SandboxOwner::Pool => Object {
                label: vec![plain(self.text(Text::Warm))],
                ..Object::default()
            },
            SandboxOwner::Claim(claim) => Object {
                label: vec![Span::Name(claim.into())],
                offers: self.offers(
                    &["describe sandboxclaim"],
                    pod.spec.namespace.as_str(),
                    claim,
                ),
                selects: None,
            },
        })
    }

    /// Says that a pod cannot leave its cordoned node. Only free play names the budget to blame.
    fn budget(&self, id: PodId, pod: &Pod) -> Option<Object> {
        self.world
            .node(pod.node_id()?)
            .filter(|node| node.cordoned)?;
        let budget = self.cluster.blocking_budget(id)?;
        let mut note = Object {
            label: vec![warning(self.text(Text::NoEviction))],
            ..Object::default()
        };
        if self.is_free_play() {
            note.label.push(plain(&format!("(PDB {budget})")));
            note.offers = self.offers(&["describe pdb"], pod.spec.namespace.as_str(), budget);
        }
        Some(note)
    }

    /// Returns one sheet for each place in which a pod has these files.
    fn sheets(&self, mut files: Vec<PodFile<'_>>, is_lost: bool) -> Vec<picture::PodFile> {
        files.sort_by_key(|it| (it.source, Reverse((has_rows(it.data), it.data.len()))));
        let sheet = |files: &[PodFile<'_>]| {
            let PodFile {
                source, path, data, ..
            } = &files[0];
            let place = match (source, self.terminal.lang()) {
                (None, _) => self.text(Text::Container),
                // A space separates a Latin word from the particle after it.
                (Some(source), Lang::Ja) => &format!("{source} "),
                (Some(source), Lang::En) => source,
            };
            let caption = if is_lost {
                Text::GoneFrom
            } else {
                Text::KeptIn
            };
            picture::PodFile {
                caption: fill(self.text(caption), &[("place", place)]),
                title: title(path, files.len()),
                lines: last_lines(data),
                is_lost,
            }
        };
        files
            .chunk_by(|a, b| a.source == b.source)
            .map(sheet)
            .collect()
    }
}
