//! Describes the cluster for the page to draw. What is normal is left out, so that the rest shows.

mod disks;
pub(crate) mod layout;
mod nodes;
mod pods;
mod switches;

use crate::steps::Step;
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use layout::Layout;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{EventKind, PodId, World};
use tsunagu_playground::{
    Cluster, Data, PodDetails, PodFile, Session, Terminal, last_rows, status,
};
use tsunagu_protocol::picture::{Picture, Selection, Span, Transfer};
use tsunagu_ui::components::File;

/// How many stuck pods are explained.
const MAX_REASONS: usize = 2;
/// How many transfers are animated.
const MAX_TRANSFERS: usize = 4;
/// The size of a file whose last lines are shown, in bytes.
const SMALL_FILE: u64 = 100_000;

struct Painter<'a> {
    session: &'a Session,
    terminal: &'a Terminal,
    /// The state to draw, and the steps that it is about to take.
    cluster: &'a Cluster,
    steps: &'a [Step],
    world: &'a World,
    layout: Layout<'a>,
    /// The cluster before the reader's last change.
    before: &'a Cluster,
    /// Those of the pods that are drawn.
    details: BTreeMap<PodId, PodDetails>,
}

/// A session, with what all pictures of its last change have in common.
pub(crate) struct Scene<'a> {
    session: &'a Session,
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

    /// Draws a state on the way to the current one, as it takes these steps. It has no switches.
    pub(crate) fn draw_step(&self, cluster: &Cluster, steps: &[Step]) -> Picture {
        Painter::new(self, cluster, steps).picture()
    }
}

/// Draws the current state. `shown` is the session that the page has drawn last.
pub(crate) fn draw(session: &Session, shown: &Session) -> Picture {
    let cluster = session.terminal().cluster();
    let scene = Scene::new(session);
    let painter = Painter::new(&scene, cluster, &[]);
    let nodes = cluster.domains().placement().nodes.iter();
    let domains = BTreeSet::from_iter(
        nodes
            .flat_map(|it| [&it.name, &it.zone])
            .filter(|it| !it.is_empty()),
    );
    let selections = domains
        .into_iter()
        .map(|it| Some(Selection::Domain(it.clone())))
        .chain([Some(Selection::Storage), None]);
    Picture {
        switches: selections
            .map(|it| (it.clone(), painter.switches(it.as_ref())))
            .collect(),
        transfers: transfers(shown.terminal().cluster(), cluster),
        ..painter.picture()
    }
}

/// Says what the first stuck pods are waiting for.
pub(crate) fn reasons(terminal: &Terminal) -> Vec<String> {
    let (cluster, world) = (terminal.cluster(), terminal.cluster().world());
    world
        .pods()
        .filter(|(id, _)| cluster.is_in_api(*id) && !cluster.is_static(*id))
        .filter_map(|(id, pod)| layout::reason(world, id, pod, terminal.lang()))
        .map(|it| clip(&it, 3 * LABEL_LENGTH))
        .take(MAX_REASONS)
        .collect()
}

fn plain(text: &str) -> Span {
    Span::Plain(clip(text, LABEL_LENGTH))
}

fn warning(text: &str) -> Span {
    Span::Warning(clip(text, LABEL_LENGTH))
}

impl<'a> Painter<'a> {
    fn new(scene: &'a Scene<'a>, cluster: &'a Cluster, steps: &'a [Step]) -> Painter<'a> {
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
            disks: storage.iter().map(|disk| self.disk(disk)).collect(),
            machines: machines
                .iter()
                .map(|machine| self.machine(machine))
                .collect(),
            votes: self.votes().unwrap_or_default(),
            omitted: self.layout.omitted,
            ..Picture::default()
        }
    }

    fn text(&self, text: Text) -> &'static str {
        text.text(self.terminal.lang())
    }

    /// A challenge leaves out the causes, which the reader is to find, and the faults to try.
    fn is_free_play(&self) -> bool {
        self.session.challenge().is_free_play()
    }

    fn status(&self, [kind, namespace, name]: [&str; 3]) -> String {
        status(self.cluster, kind, namespace, name)
            .unwrap_or_else(|| self.text(Text::Deleted).into())
    }

    /// Names an object. Its namespace matters once there is more than one to choose from.
    fn qualified(&self, namespace: &str, name: &str) -> Span {
        Span::Name(match namespace {
            "default" if !self.cluster.has_own_namespace() => name.into(),
            _ => format!("{namespace}/{name}"),
        })
    }

    /// Returns `kubectl COMMAND NAME` for each of these commands.
    fn offers(&self, commands: &[&str], namespace: &str, name: &str) -> Vec<String> {
        let flag = match namespace {
            "" => String::new(),
            _ if namespace == self.terminal.namespace() => String::new(),
            _ => format!(" -n {namespace}"),
        };
        commands
            .iter()
            .map(|it| format!("kubectl {it} {name}{flag}"))
            .collect()
    }

    /// Returns a status, marked as only the API server's record.
    fn listed(&self, status: &str) -> Span {
        plain(&fill(self.text(Text::StillListed), &[("status", status)]))
    }
}

/// Names a file that stands for `count` files.
fn title(name: &str, count: usize) -> String {
    let name = clip(name, LABEL_LENGTH);
    if count > 1 {
        format!("{name} +{}", count - 1)
    } else {
        name
    }
}

/// Returns the start of each of the last rows of a table, or lines of a small file.
fn last_lines(data: &Data) -> Vec<String> {
    let text = || (data.len() <= SMALL_FILE).then(|| data.text().ok())?;
    let lines = last_rows(data, File::VISIBLE_LINES)
        .unwrap_or_else(|| text().unwrap_or_default().lines().map(Into::into).collect());
    let hidden = lines.len().saturating_sub(File::VISIBLE_LINES);
    lines[hidden..]
        .iter()
        .map(|it| it.chars().take(40).collect())
        .collect()
}

fn transfers(before: &Cluster, after: &Cluster) -> Vec<(usize, usize, Transfer)> {
    let events = after.events().skip(before.events().count());
    let refusals = events.filter_map(|event| {
        let (volume, pod) = (event.refs.volume?, event.refs.pod?);
        let is_refusal = matches!(
            event.kind,
            EventKind::MultiAttachByNode | EventKind::MultiAttachByPod
        );
        let is_still_waiting = after.world().pod(pod)?.mounted_at.is_none();
        (is_refusal && is_still_waiting).then_some((volume.index(), pod.index(), Transfer::Refusal))
    });
    let writes = after.world().volumes().filter_map(|(id, volume)| {
        let writer = volume.writes.iter().rfind(|it| it.end.is_none())?;
        let is_written = before.contents(id)? != after.contents(id)?;
        is_written.then_some((id.index(), writer.pod.index(), Transfer::Write))
    });
    refusals.chain(writes).take(MAX_TRANSFERS).collect()
}
