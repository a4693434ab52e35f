//! The cluster, drawn as in the lessons: the volumes above, the nodes with their pods below, and a
//! line from each PVC to each pod that uses it.
//!
//! Both rows have columns of equal width, so the lines are placed without measuring anything.

mod fit;
mod layout;
mod switches;

use crate::ByAddress;
use crate::state::Action;
use crate::text::Text;
use layout::{Layout, Machine, Slot, Storage};
use std::cmp::Reverse;
use std::rc::Rc;
use switches::Selection;
use tsunagu_figures::figure::motion::{Cue, Direction, Motion, Token};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Claim, EventKind, Node, Pod, PodId, Volume, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Cluster, Data, Inode, PodFile, SandboxOwner, Session, Supply, Terminal};
use tsunagu_ui::components::{File, FileDisk, Icon, Shape, Writer};
use yew::prelude::*;

/// How many stuck pods are explained.
const MAX_REASONS: usize = 2;
/// Below this width in pixels, the picture has only two columns.
const COMPACT_WIDTH: usize = 560;
/// Otherwise, the width that a column needs at the smallest scale, in pixels.
const COLUMN_WIDTH: usize = 85;
/// The size of a file whose last lines are shown, in bytes.
const SMALL_FILE: u64 = 100_000;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    pub(crate) lang: Lang,
    pub(crate) session: ByAddress<Session>,
    #[prop_or_default]
    pub(crate) cues: Rc<[Cue]>,
    /// Whether to draw even the columns that do not fit.
    #[prop_or_default]
    pub(crate) is_whole: bool,
    /// Without it, the picture has no controls.
    #[prop_or_default]
    pub(crate) dispatch: Option<Callback<Action>>,
}

struct View<'a> {
    terminal: &'a Terminal,
    cluster: &'a Cluster,
    world: &'a World,
    layout: &'a Layout<'a>,
    session: &'a Session,
    selection: UseStateHandle<Option<Selection>>,
    dispatch: &'a Option<Callback<Action>>,
    lang: Lang,
}

#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        session,
        cues,
        is_whole,
        dispatch,
    } = props;
    let (terminal, viewport) = (session.terminal(), use_node_ref());
    let (width, selection) = (fit::use_fit(&viewport), use_state(|| None));
    let mut layout = Layout::new(session);
    if let Some(width) = width.filter(|_| !is_whole) {
        let columns = if width < COMPACT_WIDTH {
            2
        } else {
            width / COLUMN_WIDTH
        };
        layout.narrow(columns, session.before_change().cluster());
    }
    let view = View {
        terminal,
        cluster: terminal.cluster(),
        world: terminal.cluster().world(),
        layout: &layout,
        session,
        selection,
        dispatch,
        lang: *lang,
    };
    let zones = layout.machines.chunk_by(|a, b| a.zone == b.zone);
    let wires = layout.wires().map(|wire| {
        let (from, to) = (wire.from, wire.to);
        html! { <path class={wire.state} d={format!("M{from:.2} 0C{from:.2} 22 {to:.2} 10 {to:.2} 32V40")} /> }
    });
    html! {
        <div class="cluster" role="group" aria-label={Text::Picture.text(*lang)}>
            <div class="viewport" ref={viewport}>
                <div class="canvas">
                    if !layout.storage.is_empty() {
                        <div class="disks">{ for layout.storage.iter().map(|it| view.storage(it)) }</div>
                        <svg class="wires" viewBox="0 0 100 28" preserveAspectRatio="none" aria-hidden="true">{ for wires }</svg>
                    }
                    <div class="areas">{ for zones.map(|it| view.zone(it)) }</div>
                    <p class="legend">
                        { view.votes() }
                        if layout.omitted > 0 {
                            <span class="omitted">{ fill(Text::Omitted.text(*lang), &[("count", &layout.omitted.to_string())]) }</span>
                        }
                    </p>
                </div>
                <Motion run={Rc::as_ptr(&session.0) as usize} {cues} />
            </div>
            if dispatch.is_some() {
                { view.switches() }
            }
        </div>
    }
}

/// Says what the first stuck pods are waiting for.
pub(crate) fn reasons(cluster: &Cluster, lang: Lang) -> Html {
    let world = cluster.world();
    world
        .pods()
        .filter(|(id, _)| cluster.is_in_api(*id) && !cluster.is_static(*id))
        .filter_map(|(id, pod)| layout::reason(world, id, pod, lang))
        .take(MAX_REASONS)
        .map(|reason| html! { <p class="reason">{ reason }</p> })
        .collect()
}

impl View<'_> {
    /// A challenge leaves out the causes, which the reader is to find, and the faults to try.
    fn is_free_play(&self) -> bool {
        self.session.challenge().checks.is_empty()
    }

    fn status(&self, [kind, namespace, name]: [&str; 3]) -> String {
        self.terminal
            .status(kind, namespace, name)
            .unwrap_or_else(|| Text::Deleted.text(self.lang).into())
    }

    /// Renders an object. A click on it offers these commands, and selects or deselects it.
    fn object(
        &self,
        class: &'static str,
        offers: Vec<String>,
        target: Option<Selection>,
        label: Html,
    ) -> Html {
        let Some(dispatch) = self.dispatch else {
            return html! { <span {class}>{ label }</span> };
        };
        let selection = self.selection.setter();
        let pressed =
            matches!(target, Some(Selection::Domain(_))).then(|| *self.selection == target);
        let onclick = dispatch.reform(move |_| {
            selection.set(target.clone().filter(|_| pressed != Some(true)));
            Action::Offer(offers.clone())
        });
        html! { <button type="button" {class} aria-pressed={pressed.map(|it| it.to_string())} {onclick}>{ label }</button> }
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

    fn zone(&self, machines: &[Machine<'_>]) -> Html {
        let label = |name: &str| {
            html! {
                <>{ name } if self.terminal.zone() == Some(name) { { " · " }{ Text::YourShell.text(self.lang) } }</>
            }
        };
        html! {
            <div class="area" data-columns={machines.iter().map(Machine::columns).sum::<usize>().to_string()}>
                { for machines.iter().map(|it| self.machine(it)) }
                { match machines[0].zone {
                    Some("") => Html::default(),
                    Some(name) => self.object("area-name", Vec::new(), Some(Selection::Domain(name.into())), label(name)),
                    None => html! { <span class="area-name">{ Text::Unscheduled.text(self.lang) }</span> },
                } }
            </div>
        }
    }

    fn votes(&self) -> Html {
        let Some(etcd) = self
            .cluster
            .domains()
            .etcd()
            .filter(|_| !self.layout.hides_machines)
        else {
            return Html::default();
        };
        let votes = etcd.votes();
        let [count, total, needed] =
            [votes.connected.len(), votes.total, votes.needed].map(|it| it.to_string());
        let values = [("count", &*count), ("total", &total), ("needed", &needed)];
        html! {
            <span class="votes">
                { fill(Text::Votes.text(self.lang), &values) }
                if etcd.leader().is_none() { { " " }<em>{ Text::NoQuorum.text(self.lang) }</em> }
            </span>
        }
    }

    /// Renders what a node depends on, and the state of its member of etcd.
    fn roles(&self, id: NodeId, node: &Node) -> Html {
        let (domains, lang) = (self.cluster.domains(), self.lang);
        let machine = &domains.placement().nodes[id.index()];
        let member = domains
            .etcd()
            .and_then(|it| Some((it, it.member_named(&machine.name).ok()?)));
        let state = match (domains.failure(&machine.name, Supply::Power), member) {
            _ if self.layout.hides_machines => return Html::default(),
            (Some(cause), _) if cause == machine.name => {
                Some(html! { <em>{ Text::PoweredOff.text(lang) }</em> })
            }
            (Some(cause), _) => {
                Some(html! { <em>{ fill(Text::Off.text(lang), &[("domain", cause)]) }</em> })
            }
            (_, Some((etcd, member))) => Some(match etcd.leader() {
                _ if !etcd.endpoint(member).writes => {
                    html! { <>{ "etcd " }<em>{ Text::NoLeader.text(lang) }</em></> }
                }
                Some(leader) if leader == member => {
                    html! { <>{ "etcd " }<b>{ Text::Leader.text(lang) }</b></> }
                }
                _ => html! { <>{ "etcd " }{ Text::Follower.text(lang) }</> },
            }),
            (None, None) if !node.connected => {
                Some(html! { <em>{ Text::Disconnected.text(lang) }</em> })
            }
            (None, None) => None,
        };
        html! {
            <p class="role">
                { for state.map(|it| html! { <span>{ it }</span> }) }
                for domain in machine.domains.values() { <span>{ domain }</span> }
            </p>
        }
    }

    fn machine(&self, machine: &Machine<'_>) -> Html {
        let columns = machine.columns().to_string();
        let slots =
            html! { <div class="slots">{ for machine.slots.iter().map(|it| self.slot(it)) }</div> };
        let Some((id, node)) = machine.node else {
            return html! { <div class="machine nowhere" data-columns={columns}>{ slots }</div> };
        };
        let name = node.spec.name.as_str();
        let status = self.status(["Node", "", name]);
        let is_down = status.starts_with("NotReady")
            || !(self.layout.hides_machines || node.powered && node.connected);
        let is_attached = self
            .world
            .volumes()
            .any(|(volume, _)| layout::is_attached(self.world, volume, id));
        // Its role stands for the taint that comes with it.
        let spec = &self.cluster.domains().placement().nodes[id.index()];
        let taints = node.spec.taints.iter().map(|taint| &*taint.key);
        let taints = taints.filter(|key| spec.roles().all(|it| it.0 != *key));
        let label = html! {
            <>
                <b>{ name }</b>{ " " }{ self.listed(&status.replace(',', ", "), is_down && status.starts_with("Ready")) }
                if spec.gvisor { { " · gVisor" } }
                for taint in taints.chain(node.out_of_service.map(|_| "out-of-service")) {
                    <em>{ format!(" taint: {taint}") }</em>
                }
            </>
        };
        html! {
            <div
                class="machine" role="group" aria-label={name.to_owned()} data-columns={columns}
                data-down={is_down.to_string()} data-attached={is_attached.to_string()}
            >
                { slots }{ self.roles(id, node) }
                { self.object("machine-name", self.offers(&["describe node"], "", name), Some(Selection::Domain(name.into())), label) }
            </div>
        }
    }

    /// Returns a status, marked as only the API's record if it is out of date.
    fn listed(&self, status: &str, is_stale: bool) -> String {
        match is_stale {
            true => fill(Text::StillListed.text(self.lang), &[("status", status)]),
            false => status.into(),
        }
    }

    fn slot(&self, slot: &Slot<'_>) -> Html {
        match slot {
            Slot::Pod(id, pod, _) => self.pod(*id, pod),
            Slot::Attachments(_) => {
                html! { <div class="slot"><span class="socket">{ Text::Attached.text(self.lang) }</span></div> }
            }
        }
    }

    fn pod(&self, id: PodId, pod: &Pod) -> Html {
        let (namespace, name) = (pod.spec.namespace.as_str(), pod.name.as_str());
        // Another pod may have taken over its name.
        let is_in_api = self.cluster.is_in_api(id);
        let status = if is_in_api {
            self.status(["Pod", namespace, name])
        } else {
            Text::Deleted.text(self.lang).into()
        };
        let truth = match () {
            () if self.layout.hides_machines => None,
            () if pod.removed && pod.process_running => Some(Text::StillRunning),
            () if pod.process_running
                && self.cluster.late_bound_volumes(id).iter().any(|it| !it.1) =>
            {
                Some(Text::NotVisible)
            }
            () if status == "Running" && !pod.process_running => Some(Text::Stopped),
            () => None,
        };
        let (shape, class) = match (&*status, truth) {
            ("Running" | "Completed", None) => (Shape::Check, None),
            ("Terminating", _) | (_, Some(_)) => (Shape::Question, Some("unconfirmed")),
            _ if !is_in_api => (Shape::Cross, Some("ended")),
            _ => (Shape::Clock, Some("waiting")),
        };
        let commands: &[&str] = if is_in_api {
            &["describe pod", "logs"]
        } else {
            &[]
        };
        let label = html! {
            <>
                <b>{ qualified(namespace, name) }</b>
                <span>
                    <Icon {shape} />{ self.listed(&status, truth == Some(Text::Stopped)) }
                    if let Some(truth) = truth { <em>{ truth.text(self.lang) }</em> }
                </span>
            </>
        };
        html! {
            <div key={id.index()} class="slot">
                <div class={classes!("pod", class)} data-pod={id.index().to_string()}>
                    { self.object("pod-name", self.offers(commands, namespace, name), None, label) }
                    { self.files(id, &self.layout.files, false) }
                    { self.files(id, &self.layout.lost_files, true) }
                </div>
                { match self.cluster.sandbox_owner(id) {
                    Some(SandboxOwner::Pool) => html! { <p>{ Text::Warm.text(self.lang) }</p> },
                    Some(SandboxOwner::Claim(claim)) => self.object("", self.offers(&["describe sandboxclaim"], namespace, claim), None, html! { <b>{ claim }</b> }),
                    None => Html::default(),
                } }
                if let Some(budget) = self.cluster.blocking_budget(id).filter(|_| self.is_free_play()) {
                    { self.object("", self.offers(&["describe pdb"], namespace, budget), None, html! {
                        <em>{ format!("PDB {budget}: {}", Text::NoEviction.text(self.lang)) }</em>
                    }) }
                }
            </div>
        }
    }

    /// Renders a sheet for each type of place in which a pod has files, with the largest of them.
    fn files(&self, pod: PodId, all: &[PodFile<'_>], is_lost: bool) -> Html {
        let mut files = Vec::from_iter(all.iter().filter(|it| it.pod == pod));
        files.sort_by_key(|it| (it.source, Reverse(it.data.len())));
        let sheet = |files: &[&PodFile<'_>]| {
            let PodFile {
                source, path, data, ..
            } = files[0];
            let place = source.unwrap_or(Text::Container.text(self.lang));
            let caption = if is_lost {
                Text::GoneFrom
            } else {
                Text::KeptIn
            };
            html! {
                <div class={classes!("pod-file", is_lost.then_some("lost"))}>
                    <small>{ fill(caption.text(self.lang), &[("place", place)]) }</small>
                    <b>
                        for part in path.split_inclusive('/') { { part }<wbr /> }
                        if files.len() > 1 { { format!(" +{}", files.len() - 1) } }
                    </b>
                    <ol>for line in last_lines(data) { <li>{ line }</li> }</ol>
                </div>
            }
        };
        files
            .chunk_by(|a, b| a.source == b.source)
            .map(sheet)
            .collect()
    }

    fn storage(&self, storage: &Storage<'_>) -> Html {
        let lang = self.lang;
        match storage {
            Storage::Volume(id, volume, claim) => self.volume(*id, volume, claim.map(|it| it.1)),
            Storage::Claim(_, claim) => html! {
                <div class="storage">
                    <FileDisk {lang} volume={None::<AttrValue>} absent={Text::NoVolume.text(lang)} file={File::new("")} />
                    { self.claim(claim) }
                </div>
            },
            Storage::Snapshot(snapshot) => html! {
                <div class={classes!("storage", "snapshot", listing_class(snapshot.contents))}>
                    { self.object("facts", self.offers(&["describe volumesnapshot"], snapshot.namespace, snapshot.name), None, "VolumeSnapshot".into()) }
                    <FileDisk
                        {lang} volume={snapshot.contents.map(|_| AttrValue::from(snapshot.name.to_owned()))}
                        absent={snapshot.name.to_owned()} file={listing(snapshot.contents)}
                    />
                </div>
            },
        }
    }

    fn volume(&self, id: VolumeId, volume: &Volume, claim: Option<&Claim>) -> Html {
        let (lang, spec, name) = (self.lang, &volume.spec, volume.spec.name.to_string());
        let (contents, is_destroyed) = (self.cluster.contents(id), self.cluster.is_destroyed(id));
        let status = if volume.exists() {
            self.status(["PersistentVolume", "", &name])
        } else {
            Text::Deleted.text(lang).into()
        };
        let places = spec
            .requirements()
            .flat_map(|it| &it.values)
            .map(|it| format!(" · {it}"));
        let facts = html! {
            <>
                <span class="visually-hidden">{ format!("PV {name} ") }</span>
                if is_destroyed {
                    for (path, _) in contents.map(Inode::files).unwrap_or_default().into_iter().take(2) {
                        <del>{ path }</del>{ " " }
                    }
                } else if volume.damage().is_some() {
                    <em>{ Text::Damaged.text(lang) }</em>
                } else {
                    { format!("{status} · {} · reclaim: {}{}", spec.size, spec.reclaim_policy, String::from_iter(places)) }
                }
            </>
        };
        html! {
            <div class={classes!("storage", listing_class(contents))} data-volume={id.index().to_string()}>
                { self.object("facts", self.offers(&["describe pv"], "", &name), Some(Selection::Storage), facts) }
                <FileDisk
                    {lang} volume={(!is_destroyed).then(|| AttrValue::from(name.clone()))}
                    absent={format!("{name} {}", if volume.exists() { Text::DiskLost } else { Text::Deleted }.text(lang))} file={listing(contents)}
                />
                { for claim.map(|it| self.claim(it)) }
            </div>
        }
    }

    fn claim(&self, claim: &Claim) -> Html {
        let (namespace, name) = (claim.spec.namespace.as_str(), claim.spec.name.as_str());
        let status = self.status(["PersistentVolumeClaim", namespace, name]);
        let label = html! {
            <>{ "PVC " }<b>{ qualified(namespace, name) }</b> if status != "Bound" { <em>{ " " }{ status }</em> }</>
        };
        self.object(
            "pvc",
            self.offers(&["describe pvc"], namespace, name),
            Some(Selection::Storage),
            label,
        )
    }
}

fn qualified(namespace: &str, name: &str) -> String {
    match namespace {
        "default" => name.into(),
        _ => format!("{namespace}/{name}"),
    }
}

/// Returns the start of each of the last lines of a small file.
fn last_lines(data: &Data) -> Vec<String> {
    let text = (data.len() <= SMALL_FILE)
        .then(|| data.text().ok())
        .flatten()
        .unwrap_or_default();
    let hidden = text.lines().count().saturating_sub(File::VISIBLE_LINES);
    text.lines()
        .skip(hidden)
        .map(|it| it.chars().take(40).collect())
        .collect()
}

/// Marks a disk whose lines are names of files, none of which a low picture may leave out.
fn listing_class(root: Option<&Inode>) -> Option<&'static str> {
    (root?.files().len() > 1).then_some("listing")
}

/// Returns the end of the only file below a directory, or else the names of its files.
fn listing(root: Option<&Inode>) -> File {
    let files = root.map(Inode::files).unwrap_or_default();
    let (mut file, lines) = match &files[..] {
        [(path, data)] if (1..=SMALL_FILE).contains(&data.len()) => {
            (File::new(path.clone()), last_lines(data))
        }
        _ => {
            let hidden = files.len().saturating_sub(File::VISIBLE_LINES);
            let title = if hidden > 0 {
                format!("/ (+{hidden})")
            } else {
                "/".into()
            };
            (
                File::new(title),
                files
                    .into_iter()
                    .map(|it| it.0)
                    .take(File::VISIBLE_LINES)
                    .collect(),
            )
        }
    };
    lines
        .into_iter()
        .for_each(|line| file.append(Writer(0), line));
    file
}

/// Shows a volume being mounted in a pod or refused to it, and data going from a pod to its volume.
pub(crate) fn cues(before: &Cluster, after: &Cluster) -> Rc<[Cue]> {
    const MAX_CUES: usize = 4;
    let world = after.world();
    let events = after.events().skip(before.events().count());
    let attaches = events.filter_map(|event| {
        let (token, direction) = match event.kind {
            EventKind::MultiAttachByNode | EventKind::MultiAttachByPod => {
                (Token::Rejected, Direction::Bounce)
            }
            EventKind::Running => (Token::Request, Direction::Forward),
            _ => return None,
        };
        let pod = event.refs.pod?;
        let mounted = world.pod(pod)?.volumes.iter().flatten().next().copied();
        Some((pod, event.refs.volume.or(mounted)?, token, direction))
    });
    let writes = world.volumes().filter_map(|(id, volume)| {
        let writer = volume.writes.iter().rfind(|it| it.end.is_none())?;
        let is_written = before.contents(id)? != after.contents(id)?;
        is_written.then_some((writer.pod, id, Token::Data, Direction::Backward))
    });
    let cue = |(pod, volume, token, direction): (PodId, VolumeId, _, _)| {
        let route = [
            format!("[data-volume='{}'] :is(.file-disk, .pvc)", volume.index()),
            format!("[data-pod='{}']", pod.index()),
        ];
        Cue::travel(0, 600, token, &route, direction)
    };
    attaches.chain(writes).map(cue).take(MAX_CUES).collect()
}
