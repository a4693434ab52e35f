//! The pods: their names, their reported status, and how their actual state differs from that
//! status.

use super::files::Fate;
use super::{Painter, plain, warning};
use crate::steps::Verb;
use crate::text::Text;
use tsunagu_model::cluster::{Blocker, Pod, PodId};
use tsunagu_playground::{PodDetails, PodFile, SandboxOwner};
use tsunagu_protocol::picture::{self, Look, Object, Span};

impl Painter<'_> {
    pub(super) fn pod(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> picture::Pod {
        let kept_files = if self.layout.hides_machines {
            Vec::new()
        } else {
            self.cluster.pod_files(id)
        };
        let mut lost_files = self.layout.lost_files.clone();
        lost_files.retain(|file| file.pod == id);
        let is_changed = self.is_pod_changed(id, pod)
            || self.has_new_file(id, kept_files.iter().chain(&lost_files));

        let mut files = self.sheets(kept_files, Fate::Kept);
        files.extend(self.sheets(lost_files, Fate::Lost));
        let notes = [self.owner(id, pod), self.budget(id, pod)];
        let (look, status) = self.condition(id, pod);
        picture::Pod {
            id: id.index(),
            object: self.name(id, pod),
            look,
            status,
            mounts: self.mounts(id, pod, blockers),
            files,
            notes: notes.into_iter().flatten().collect(),
            is_stuck: !blockers.is_empty() || look == Look::Crashing,
            is_changed,
            is_active: self.steps.iter().any(|step| {
                step.pod == Some(id)
                    && matches!(step.verb, Verb::Start | Verb::Stop | Verb::ForceDelete)
            }),
        }
    }

    fn is_pod_changed(&self, id: PodId, pod: &Pod) -> bool {
        self.before.world().pod(id).is_none_or(|earlier| {
            earlier.ready != pod.ready
                || earlier.node != pod.node
                || earlier.deletion_requested_at != pod.deletion_requested_at
        })
    }

    /// Returns whether the reader's last change has created or changed one of these files of a pod.
    fn has_new_file<'f>(
        &self,
        id: PodId,
        mut files: impl Iterator<Item = &'f PodFile<'f>>,
    ) -> bool {
        let earlier_files = self.before.pod_files(id);
        files.any(|file| !earlier_files.contains(file))
    }

    /// Returns the name of a pod without its hash, and what tells it from its namesakes.
    fn name(&self, id: PodId, pod: &Pod) -> Object {
        let (namespace, name) = (pod.spec.namespace.as_str(), pod.name.as_str());
        let short_name = self.short_name(id, pod);
        // A command needs the whole name, which a click offers.
        let ellipsis = if short_name == name { "" } else { "-…" };
        let qualifier = self.qualifiers.get(&id).copied().unwrap_or_default();
        let shown = self.namespaced(namespace, &format!("{short_name}{ellipsis}"));
        let mut label = Vec::from_iter(qualifier.age(self.terminal.lang()).map(warning));
        label.push(Span::Name(qualifier.numbered(&shown)));
        if let Some(details) = self.details.get(&id) {
            if details.is_outdated {
                label.push(warning(self.text(Text::Outdated)));
            }
            if self.has_namesake_with_other_image(details) {
                label.push(plain(&details.image));
            }
        }

        let commands: &[&str] = if self.cluster.is_in_api(id) {
            &["describe pod", "logs"]
        } else {
            &[]
        };
        Object {
            label,
            offers: self.offers(commands, namespace, name),
            selects: None,
        }
    }

    /// Returns the name of a pod without its random parts.
    pub(super) fn short_name<'p>(&'p self, id: PodId, pod: &'p Pod) -> &'p str {
        let details = self.details.get(&id);
        details.map_or(pod.name.as_str(), |details| &details.short_name)
    }

    fn has_namesake_with_other_image(&self, pod: &PodDetails) -> bool {
        let mut others = self.details.values();
        others.any(|other| other.short_name == pod.short_name && other.image != pod.image)
    }

    /// Returns how a pod is drawn, and its status together with how the truth differs.
    fn condition(&self, id: PodId, pod: &Pod) -> (Look, Vec<Span>) {
        // Another pod may have taken over its name.
        let is_in_api = self.cluster.is_in_api(id);
        let status = if is_in_api {
            self.status("Pod", pod.spec.namespace.as_str(), pod.name.as_str())
        } else {
            self.text(Text::Deleted).into()
        };
        if !self.layout.hides_machines
            && let Some(truth) = self.differing_truth(id, pod, &status)
        {
            return truth;
        }

        let look = match status.as_str() {
            "Running" => return (Look::Healthy, vec![Span::Hidden(status)]),
            "Completed" => Look::Healthy,
            "Terminating" => Look::Unconfirmed,
            _ if !is_in_api => Look::Ended,
            _ if status.contains("Crash") || status.contains("Error") => Look::Crashing,
            _ => Look::Waiting,
        };
        (look, vec![plain(&status)])
    }

    /// Returns the [condition](Painter::condition) of a pod whose status does not tell the truth.
    fn differing_truth(&self, id: PodId, pod: &Pod, status: &str) -> Option<(Look, Vec<Span>)> {
        let truth = |text| warning(self.text(text));
        if pod.process_running && pod.removed {
            Some((
                Look::Unconfirmed,
                vec![plain(status), truth(Text::StillRunning)],
            ))
        } else if pod.process_running && self.misses_mount(id) {
            Some((Look::Unconfirmed, vec![truth(Text::NotVisible)]))
        } else if status == "Running" && !pod.process_running {
            Some((
                Look::Unconfirmed,
                vec![self.listed(status), truth(Text::Stopped)],
            ))
        } else if status == "Running" && !pod.containers_ready {
            Some((Look::Waiting, vec![truth(Text::NotReady)]))
        } else {
            None
        }
    }

    /// Returns whether a pod does not see a volume that has been mounted for it by hand.
    fn misses_mount(&self, id: PodId) -> bool {
        let volumes = self.cluster.late_bound_volumes(id);
        volumes.iter().any(|(_, is_visible)| !is_visible)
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
        if !self.world.node(pod.node_id()?)?.cordoned {
            return None;
        }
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
}
