//! The cluster, drawn as in the lessons: the volumes above, the nodes with their pods below, and a
//! line from each PVC to each pod that uses it.
//!
//! Both rows have columns of equal width, so the lines are placed without measuring anything.

mod layout;

use crate::ByAddress;
use crate::state::Action;
use crate::text::Text;
use layout::{Layout, Machine, Slot, Storage};
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, Direction, Motion, Token};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Claim, EventKind, Label, Pod, PodId, Volume, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Cluster, Inode, Input, SandboxOwner, Session, Supply, Terminal};
use tsunagu_ui::components::{Button, File, FileDisk, Icon, Shape, Switch, Writer};
use yew::prelude::*;

/// How many stuck pods are explained.
const MAX_REASONS: usize = 2;
/// The size of a file whose last lines are shown, in bytes.
const SMALL_FILE: u64 = 100_000;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    pub(crate) lang: Lang,
    pub(crate) session: ByAddress<Session>,
    pub(crate) cues: Rc<[Cue]>,
    pub(crate) dispatch: Callback<Action>,
}

struct View<'a> {
    terminal: &'a Terminal,
    cluster: &'a Cluster,
    world: &'a World,
    /// Whether to show only what the API server knows.
    hides_machines: bool,
    dispatch: &'a Callback<Action>,
    lang: Lang,
}

#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        session,
        cues,
        dispatch,
    } = props;
    let (terminal, progress) = (session.terminal(), session.progress());
    let view = View {
        terminal,
        cluster: terminal.cluster(),
        world: terminal.cluster().world(),
        hides_machines: session.challenge().hide_machines
            && !progress.is_solved()
            && progress.loss.is_none(),
        dispatch,
        lang: *lang,
    };
    let layout = Layout::new(view.cluster, view.hides_machines);
    let zones = layout.machines.chunk_by(|a, b| a.zone == b.zone);
    let zone = |machines: &[Machine<'_>]| {
        html! {
            <div class="area" data-columns={machines.iter().map(Machine::columns).sum::<usize>().to_string()}>
                { for machines.iter().map(|it| view.machine(it)) }
                <small>
                    { machines[0].zone.unwrap_or(Text::Unscheduled.text(*lang)) }
                    if terminal.zone().is_some_and(|it| Some(it) == machines[0].zone) {
                        { " · " }<b>{ Text::YourShell.text(*lang) }</b>
                    }
                </small>
            </div>
        }
    };
    let wires = layout.wires().map(|wire| {
        let (from, to) = (wire.from, wire.to);
        html! { <path class={wire.state} d={format!("M{from:.2} 0C{from:.2} 22 {to:.2} 10 {to:.2} 32V40")} /> }
    });
    let reasons = layout.slots().filter_map(|slot| match slot {
        Slot::Pod(_, pod, blockers) if !blockers.is_empty() => Some(html! {
            <li><Icon shape={Shape::Clock} /><span><b>{ pod.name.as_str() }</b>{ ": " }{ layout::reason(view.world, blockers, *lang) }</span></li>
        }),
        _ => None,
    });
    let is_working = !view.cluster.is_driver_failing();
    html! {
        <div class="cluster" role="group" aria-label={Text::Picture.text(*lang)}>
            <div class="canvas">
                <div class="disks">{ for layout.storage.iter().map(|it| view.storage(it)) }</div>
                <svg class="wires" viewBox="0 0 100 28" preserveAspectRatio="none" aria-hidden="true">{ for wires }</svg>
                <div class="areas">{ for zones.map(zone) }</div>
                <Motion run={Rc::as_ptr(&session.0) as usize} {cues} />
            </div>
            <div class="legend">
                <div>
                    { view.votes() }
                    <ul>{ for reasons.take(MAX_REASONS) }</ul>
                    if layout.omitted > 0 {
                        <p>{ format!("{} {}", Text::Omitted.text(*lang), layout.omitted) }</p>
                    }
                </div>
                { view.domain_switches() }
                { view.switch(Text::Driver.text(*lang), is_working, ["repair-driver", "fail-driver"], "") }
            </div>
        </div>
    }
}

impl View<'_> {
    fn status(&self, [kind, namespace, name]: [&str; 3]) -> String {
        self.terminal
            .status(kind, namespace, name)
            .unwrap_or_else(|| Text::Deleted.text(self.lang).into())
    }

    fn run(&self, line: &str) -> Callback<()> {
        let line = line.trim_end().to_owned();
        self.dispatch
            .reform(move |()| Action::Input(Input::Click(line.clone())))
    }

    /// Offers `kubectl COMMAND NAME` for each of these commands.
    fn offer(&self, commands: &[&str], namespace: &str, name: &str) -> Callback<MouseEvent> {
        let flag = match namespace {
            "" => String::new(),
            _ if namespace == self.terminal.namespace() => String::new(),
            _ => format!(" -n {namespace}"),
        };
        let lines = Vec::from_iter(
            commands
                .iter()
                .map(|it| format!("kubectl {it} {name}{flag}")),
        );
        self.dispatch.reform(move |_| Action::Offer(lines.clone()))
    }

    /// `commands` turn the switch on and off.
    fn switch(&self, label: &str, on: bool, commands: [&'static str; 2], operand: &str) -> Html {
        let action = commands[usize::from(on)];
        let ontoggle = self.run(&format!("sim {action} {operand}"));
        html! { <Switch {action} {on} suggested=false {ontoggle}>{ label }</Switch> }
    }

    fn supply_switch(&self, label: &str, domain: &str, supply: Supply) -> Html {
        let commands = match supply {
            Supply::Power => ["power-on", "power-off"],
            Supply::Network => ["connect", "disconnect"],
        };
        self.switch(
            label,
            self.cluster.domains().has(domain, supply),
            commands,
            domain,
        )
    }

    /// Renders a switch for each domain that nodes share. Zones have one if etcd is in them.
    fn domain_switches(&self) -> Html {
        let domains = self.cluster.domains();
        let placement = domains.placement();
        let zones = placement
            .zones()
            .into_iter()
            .filter(|_| domains.etcd().is_some());
        let powered = zones
            .chain(placement.shared_domains())
            .map(|it| (it, Supply::Power));
        let links = placement.links.keys().map(|it| (&**it, Supply::Network));
        let all = powered.chain(links).filter(|_| !self.hides_machines);
        all.map(|(name, supply)| self.supply_switch(name, name, supply))
            .collect()
    }

    fn votes(&self) -> Html {
        let Some(etcd) = self
            .cluster
            .domains()
            .etcd()
            .filter(|_| !self.hides_machines)
        else {
            return Html::default();
        };
        let votes = etcd.votes();
        let [count, total, needed] =
            [votes.connected.len(), votes.total, votes.needed].map(|it| it.to_string());
        let values = [("count", &*count), ("total", &total), ("needed", &needed)];
        html! {
            <p class="votes">
                { fill(Text::Votes.text(self.lang), &values) }
                if etcd.leader().is_none() { { " " }<em>{ Text::NoQuorum.text(self.lang) }</em> }
            </p>
        }
    }

    /// Renders what a node depends on, and the state of its member of etcd.
    fn roles(&self, id: NodeId) -> Html {
        let (domains, lang) = (self.cluster.domains(), self.lang);
        let machine = &domains.placement().nodes[id.index()];
        let member = domains
            .etcd()
            .and_then(|it| Some((it, it.member_named(&machine.name).ok()?)));
        let state = match (domains.power_failure(id), member) {
            _ if self.hides_machines => return Html::default(),
            // Its own switch shows that.
            (Some(cause), _) if cause == machine.name => None,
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
            (None, None) => None,
        };
        html! {
            <>
                if let Some(state) = state { <p class="role">{ state }</p> }
                for domain in machine.domains.values() { <p class="role">{ domain }</p> }
            </>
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
            || !(self.hides_machines || node.powered && node.connected);
        let is_attached = self
            .world
            .volumes()
            .any(|(volume, _)| layout::is_attached(self.world, volume, id));
        // Its role stands for the taint that comes with it.
        let spec = &self.cluster.domains().placement().nodes[id.index()];
        let taints = node.spec.taints.iter().map(|taint| &*taint.key);
        let taints = taints.filter(|key| spec.roles().all(|it| it.0 != *key));
        html! {
            <div
                class="machine" role="group" aria-label={name.to_owned()} data-columns={columns}
                data-down={is_down.to_string()} data-attached={is_attached.to_string()}
            >
                <div>{ slots }{ self.roles(id) }</div>
                <div class="controls">
                    <button type="button" class="object" onclick={self.offer(&["describe node"], "", name)}>
                        <b>{ name }</b>{ " " }{ status.replace(',', ", ") }
                        if spec.gvisor { { " · gVisor" } }
                        for taint in taints.chain(node.out_of_service.map(|_| "out-of-service")) {
                            <em>{ format!(" taint: {taint}") }</em>
                        }
                    </button>
                    if self.hides_machines {
                        <Button action="power-off" onclick={self.run(&format!("sim power-off {name}"))}>{ Text::PowerOff.text(self.lang) }</Button>
                    } else {
                        { self.supply_switch(Text::Power.text(self.lang), name, Supply::Power) }
                        { self.supply_switch(Text::Network.text(self.lang), name, Supply::Network) }
                    }
                </div>
            </div>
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
        let status = self.status(["Pod", namespace, name]);
        let truth = match () {
            () if self.hides_machines => None,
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
            _ => (Shape::Clock, Some("waiting")),
        };
        let files = self
            .cluster
            .files_outside_claims(id)
            .into_iter()
            .filter(|_| !self.hides_machines);
        html! {
            <div key={id.index()} class="slot">
                <button
                    type="button" class={classes!("pod", class)} title={qualified(namespace, name)}
                    data-pod={id.index().to_string()} data-writer={Writer(id.index()).attribute()}
                    onclick={self.offer(&["describe pod", "logs"], namespace, name)}
                >
                    <Icon {shape} /><span>{ qualified(namespace, &abbreviated(pod)) }</span>
                </button>
                <p>
                    { status }
                    if let Some(truth) = truth { <em>{ " " }{ truth.text(self.lang) }</em> }
                </p>
                { match self.cluster.sandbox_owner(id) {
                    Some(SandboxOwner::Pool) => html! { <p>{ Text::Warm.text(self.lang) }</p> },
                    Some(SandboxOwner::Claim(claim)) => html! {
                        <button type="button" class="object" onclick={self.offer(&["describe sandboxclaim"], namespace, claim)}>
                            <b>{ claim }</b>
                        </button>
                    },
                    None => Html::default(),
                } }
                if let Some(budget) = self.cluster.blocking_budget(id) {
                    <button type="button" class="object" onclick={self.offer(&["describe pdb"], namespace, budget)}>
                        <em>{ format!("PDB {budget}: {}", Text::NoEviction.text(self.lang)) }</em>
                    </button>
                }
                for (place, paths) in files {
                    <p class="files">
                        { place.unwrap_or(Text::InContainer.text(self.lang)) }{ ": " }
                        <span>{ &paths[0] }</span>
                        if paths.len() > 1 { { format!(" +{}", paths.len() - 1) } }
                    </p>
                }
            </div>
        }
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
                <div class="storage snapshot">
                    <button type="button" class="object facts" onclick={self.offer(&["describe volumesnapshot"], snapshot.namespace, snapshot.name)}>
                        { "VolumeSnapshot" }
                    </button>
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
        html! {
            <div class="storage" data-volume={id.index().to_string()}>
                <button type="button" class="object facts" onclick={self.offer(&["describe pv"], "", &name)}>
                    <span class="visually-hidden">{ format!("PV {name} ") }</span>
                    if is_destroyed {
                        for (path, _) in contents.map(Inode::files).unwrap_or_default().into_iter().take(2) {
                            <del>{ path }</del>{ " " }
                        }
                    } else if volume.damage().is_some() {
                        <em>{ Text::Damaged.text(lang) }</em>
                    } else {
                        { format!("{status} · {} · {}{}", spec.size, spec.reclaim_policy, String::from_iter(places)) }
                    }
                </button>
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
        html! {
            <button type="button" class="pvc" title={qualified(namespace, name)} onclick={self.offer(&["describe pvc"], namespace, name)}>
                { "PVC " }<b><bdi>{ qualified(namespace, name) }</bdi></b>
                if status != "Bound" { <em>{ " " }{ status }</em> }
            </button>
        }
    }
}

fn qualified(namespace: &str, name: &str) -> String {
    match namespace {
        "default" => name.into(),
        _ => format!("{namespace}/{name}"),
    }
}

/// Returns the end of the only file below a directory, or else the names of its files.
fn listing(root: Option<&Inode>) -> File {
    let files = root.map(Inode::files).unwrap_or_default();
    let (mut file, lines) = match &files[..] {
        [(path, data)] if (1..=SMALL_FILE).contains(&data.len()) => {
            let text = data.text().unwrap_or_default();
            let lines = text
                .lines()
                .rev()
                .take(File::VISIBLE_LINES)
                .map(|it| it.chars().take(30).collect());
            (
                File::new(path.clone()),
                Vec::from_iter(Vec::from_iter(lines).into_iter().rev()),
            )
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

/// Returns the name of a pod without the hash of its template, which its siblings share.
fn abbreviated(pod: &Pod) -> String {
    match Label::find(&pod.spec.scheduling.labels, "pod-template-hash") {
        Some(hash) => pod.name.as_str().replace(&format!("-{hash}-"), "…"),
        None => pod.name.to_string(),
    }
}
