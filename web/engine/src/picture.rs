//! Describes the cluster for the page to draw. Normal states are left out, so that unusual ones
//! stand out.
//!
//! A [`Layout`] chooses the objects and their columns, and a [`Painter`] then describes each one.

mod disks;
mod files;
mod layout;
mod nodes;
mod pods;
mod scheduling;
mod switches;
mod transfers;
mod wires;

use crate::steps::{Qualifiers, Step};
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use layout::Layout;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Blocker, Pod, PodId, World};
use tsunagu_playground::{Cluster, PodDetails, PodFile, Session, Terminal, status};
use tsunagu_protocol::picture::{Picture, Selection, Span, SwitchGroup};

/// How many stuck pods are explained.
const MAX_REASONS: usize = 2;

/// Describes the objects of one picture. The other modules add a method for each kind.
struct Painter<'a> {
    session: &'a Session,
    /// The session's current state, which has the language and kubectl's namespace.
    terminal: &'a Terminal,
    /// The state to draw.
    cluster: &'a Cluster,
    /// The steps that are drawn as in progress.
    steps: &'a [Step],
    /// What the captions of those steps, and of the others in their sequence, call each pod.
    qualifiers: &'a Qualifiers,
    world: &'a World,
    layout: Layout<'a>,
    /// The cluster before the reader's last change.
    before: &'a Cluster,
    /// The details of the pods that are drawn.
    details: BTreeMap<PodId, PodDetails>,
}

/// A session, with the data that all pictures of its last change share.
pub(crate) struct Scene<'a> {
    pub(crate) session: &'a Session,
    /// The files that pods had outside PVs, and have lost.
    lost_files: Vec<PodFile<'a>>,
}

impl<'a> Scene<'a> {
    pub(crate) fn new(session: &'a Session) -> Scene<'a> {
        Scene {
            session,
            lost_files: session.lost_files(),
        }
    }

    /// Draws `cluster`, an intermediate state of the last change, with `steps` in progress. The
    /// picture has no switches.
    pub(crate) fn draw_step(
        &self,
        cluster: &Cluster,
        steps: &[Step],
        qualifiers: &Qualifiers,
    ) -> Picture {
        Painter::new(self, cluster, steps, qualifiers).picture()
    }

    /// Draws the current state. `shown` is the session that the page has drawn last.
    pub(crate) fn draw(&self, shown: &Session) -> Picture {
        let cluster = self.session.terminal().cluster();
        let qualifiers = Qualifiers::new();
        let painter = Painter::new(self, cluster, &[], &qualifiers);
        let switch_groups = selections(cluster).into_iter().map(|selection| {
            let switches = painter.switches(selection.as_ref());
            SwitchGroup {
                selection,
                switches,
            }
        });
        Picture {
            switch_groups: switch_groups.collect(),
            transfers: painter.transfers(shown.terminal().cluster()),
            ..painter.picture()
        }
    }
}

/// Returns a text for each of the first few stuck pods, which says what the pod is waiting for.
pub(crate) fn reasons(terminal: &Terminal) -> Vec<String> {
    let (cluster, world) = (terminal.cluster(), terminal.cluster().world());
    application_pods(cluster)
        .filter_map(|(id, pod)| reason(world, id, pod, terminal.lang()))
        .map(|reason| clip(&reason, 3 * LABEL_LENGTH))
        .take(MAX_REASONS)
        .collect()
}

/// Returns the pods that the API server has, without those of the control plane.
pub(crate) fn application_pods(cluster: &Cluster) -> impl Iterator<Item = (PodId, &Pod)> {
    let pods = cluster.world().pods();
    pods.filter(|(id, _)| cluster.is_in_api(*id) && !cluster.is_static(*id))
}

/// Returns what a pod is waiting for, from the nearest cause to the root.
pub(crate) fn blockers(world: &World, id: PodId, pod: &Pod) -> Vec<Blocker> {
    // To the model, every node is unreachable during an outage, but a running pod waits for
    // nothing.
    let runs_through_outage = pod.process_running && world.api_outage_since().is_some();
    if runs_through_outage || has_ended(pod) {
        return Vec::new();
    }
    world.pod_blockers(id)
}

impl<'a> Painter<'a> {
    fn new(
        scene: &'a Scene<'a>,
        cluster: &'a Cluster,
        steps: &'a [Step],
        qualifiers: &'a Qualifiers,
    ) -> Painter<'a> {
        let (session, before) = (scene.session, scene.session.before_change().cluster());
        let layout = Layout::new(session, cluster, &scene.lost_files);
        // A pod that is gone is drawn for the files that it has lost.
        let states = [cluster, before, session.origin().cluster()];
        let details = |id| Some((id, states.iter().find_map(|state| state.pod_details(id))?));
        Painter {
            session,
            terminal: session.terminal(),
            cluster,
            steps,
            qualifiers,
            world: cluster.world(),
            details: layout.pods().filter_map(details).collect(),
            layout,
            before,
        }
    }

    fn picture(&self) -> Picture {
        let Layout {
            storage, machines, ..
        } = &self.layout;
        Picture {
            disks: (0..)
                .zip(storage)
                .map(|(id, disk)| self.disk(id, disk))
                .collect(),
            machines: machines
                .iter()
                .map(|machine| self.machine(machine))
                .collect(),
            legend: self.legend().unwrap_or_default(),
            has_lost_quorum: !self.cluster.domains().has_quorum(),
            omitted: self.layout.omitted,
            ..Picture::default()
        }
    }

    fn text(&self, text: Text) -> &'static str {
        text.text(self.terminal.lang())
    }

    /// Returns whether to show the causes and the faults to try. A challenge leaves them out, for
    /// the reader to find.
    fn is_free_play(&self) -> bool {
        self.session.challenge().is_free_play()
    }

    /// Returns the STATUS column of an object, or says that it has been deleted.
    fn status(&self, kind: &str, namespace: &str, name: &str) -> String {
        status(self.cluster, kind, namespace, name)
            .unwrap_or_else(|| self.text(Text::Deleted).into())
    }

    /// Names an object. Its namespace matters once there is more than one to choose from.
    fn namespaced(&self, namespace: &str, name: &str) -> String {
        match namespace {
            "default" if !self.cluster.has_own_namespace() => name.into(),
            _ => format!("{namespace}/{name}"),
        }
    }

    /// Returns `kubectl COMMAND NAME` for each of these commands.
    fn offers(&self, commands: &[&str], namespace: &str, name: &str) -> Vec<String> {
        let flag = if namespace.is_empty() || namespace == self.terminal.namespace() {
            String::new()
        } else {
            format!(" -n {namespace}")
        };
        commands
            .iter()
            .map(|command| format!("kubectl {command} {name}{flag}"))
            .collect()
    }

    /// Returns a status, marked as only the API server's record.
    fn listed(&self, status: &str) -> Span {
        plain(&fill(self.text(Text::StillListed), &[("status", status)]))
    }
}

fn plain(text: &str) -> Span {
    Span::Plain(clip(text, LABEL_LENGTH))
}

fn warning(text: &str) -> Span {
    Span::Warning(clip(text, LABEL_LENGTH))
}

/// Returns whether a pod has neither an object in the model nor a process.
fn has_ended(pod: &Pod) -> bool {
    pod.removed && !pod.process_running
}

/// Says what a pod is waiting for, if anything, and why. The rest of the chain is left to
/// `kubectl why`.
fn reason(world: &World, id: PodId, pod: &Pod, lang: Lang) -> Option<String> {
    let sentences: Vec<_> = blockers(world, id, pod)
        .iter()
        .take(2)
        .map(|blocker| tsunagu_cluster_text::blocker(world, blocker, lang))
        .collect();
    if sentences.is_empty() {
        return None;
    }

    let (name, text) = (pod.name.as_str(), sentences.join(" "));
    if text.contains(name) {
        Some(text)
    } else {
        Some(format!("{name}: {text}"))
    }
}

/// Returns all that the reader can select: a node, a zone, the storage, or nothing.
fn selections(cluster: &Cluster) -> Vec<Option<Selection>> {
    let nodes = cluster.domains().placement().nodes.iter();
    let domains: BTreeSet<_> = nodes.flat_map(|node| [&node.name, &node.zone]).collect();
    domains
        .into_iter()
        .filter(|name| !name.is_empty())
        .map(|name| Some(Selection::Domain(name.clone())))
        .chain([Some(Selection::Storage), None])
        .collect()
}
