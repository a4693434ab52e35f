//! The zones, nodes, pods and volumes. Every control runs a command.

use crate::quote;
use crate::text::Text;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, Direction, Token};
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{Event, EventKind, Node, Pod, PodId, Volume, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Cluster, Terminal};
use tsunagu_ui::components::{Button, Disk, Switch};
use yew::{Callback, Html, html};

/// How many files of a volume are named.
const MAX_FILES: usize = 4;

struct Picture<'a> {
    terminal: &'a Terminal,
    onrun: &'a Callback<String>,
    lang: Lang,
}

pub(crate) fn view(terminal: &Terminal, onrun: &Callback<String>, lang: Lang) -> Html {
    let cluster = terminal.cluster();
    let picture = Picture {
        terminal,
        onrun,
        lang,
    };
    let mut zones: BTreeMap<_, Vec<Html>> = BTreeMap::new();
    for (id, node) in cluster.world().nodes() {
        let zone = node.spec.zone.as_ref().map_or("", |zone| zone.as_str());
        zones.entry(zone).or_default().push(picture.node(id, node));
    }
    let unbound = cluster
        .world()
        .claims()
        .filter(|(_, it)| !it.removed && !it.bound);
    let driver = picture.switch(
        Text::Driver,
        !cluster.is_driver_failing(),
        ["repair-driver", "fail-driver"],
        "",
    );
    html! {
        <div class="cluster">
            for (zone, nodes) in zones {
                <div class="area"><small>{ zone }</small>{ for nodes }</div>
            }
            <div class="area elsewhere">
                <small>{ Text::Elsewhere.text(lang) }</small>
                <div>
                    { driver }
                    { picture.contents(None) }
                    for (_, claim) in unbound {
                        <div class="object"><b>{ format!("PVC {}", claim.spec.name) }</b>{ " Pending" }</div>
                    }
                </div>
            </div>
        </div>
    }
}

impl Picture<'_> {
    fn status(&self, [kind, namespace, name]: [&str; 3]) -> String {
        self.terminal
            .status(kind, namespace, name)
            .unwrap_or_else(|| Text::Deleted.text(self.lang).into())
    }

    fn run(&self, line: &str) -> Callback<()> {
        let line = line.trim_end().replacen(" -n default ", " ", 1);
        self.onrun.reform(move |()| line.clone())
    }

    /// `commands` turn the switch on and off.
    fn switch(&self, label: Text, on: bool, commands: [&'static str; 2], operand: &str) -> Html {
        let action = commands[usize::from(on)];
        let ontoggle = self.run(&format!("sim {action} {operand}"));
        html! { <Switch {action} {on} suggested=false {ontoggle}>{ label.text(self.lang) }</Switch> }
    }

    fn node(&self, id: NodeId, node: &Node) -> Html {
        let name = node.spec.name.to_string();
        let taints = node.spec.taints.iter().map(|taint| &*taint.key);
        html! {
            <div class="machine" role="group" aria-label={name.clone()} data-reachable={node.is_reachable().to_string()}>
                <p>
                    <b>{ &name }</b>{ " " }{ self.status(["Node", "", &name]) }
                    for taint in taints.chain(node.out_of_service.map(|_| "out-of-service")) {
                        <em>{ format!(" taint: {taint}") }</em>
                    }
                </p>
                <div class="switches">
                    { self.switch(Text::Power, node.powered, ["power-on", "power-off"], &name) }
                    { self.switch(Text::Network, node.connected, ["connect", "disconnect"], &name) }
                </div>
                { self.contents(Some(id)) }
            </div>
        }
    }

    /// Renders the pods on a node and the volumes that are attached to it, or those without a node.
    fn contents(&self, node: Option<NodeId>) -> Html {
        let world = self.terminal.cluster().world();
        let pods = world
            .pods()
            .filter(|(_, pod)| pod.node_id() == node && (!pod.removed || pod.process_running));
        let volumes = world.volumes().filter(|&(id, volume)| {
            let mut attachments = world.attachments_of(id).filter(|it| it.attached_in_backend);
            match node {
                Some(node) => attachments.any(|it| it.node == node),
                None => {
                    attachments.next().is_none()
                        && (volume.exists() || !files(self.terminal.cluster(), id).is_empty())
                }
            }
        });
        let pods = pods.map(|(id, pod)| self.pod(id, pod));
        pods.chain(volumes.map(|(id, volume)| self.volume(id, volume)))
            .collect()
    }

    fn pod(&self, id: PodId, pod: &Pod) -> Html {
        let (namespace, name) = (pod.spec.namespace.as_str(), pod.name.as_str());
        let status = self.status(["Pod", namespace, name]);
        html! {
            <div key={format!("pod {}", id.index())} class="object" data-pod={id.index().to_string()} data-running={pod.process_running.to_string()}>
                <p>
                    <b>{ qualified(namespace, name) }</b>{ " " }
                    if pod.removed {
                        <em>{ Text::StillRunning.text(self.lang) }</em>
                    } else if status == "Running" && !pod.process_running {
                        { "Running " }<em>{ Text::Stopped.text(self.lang) }</em>
                    } else {
                        { status }
                    }
                </p>
                if let Some((container, path)) = self.terminal.cluster().claim_mount(id).filter(|_| pod.ready) {
                    <Button action="write" onclick={self.run(&write_command(namespace, name, &container, &path))}>
                        { Text::Write.text(self.lang) }
                    </Button>
                }
            </div>
        }
    }

    fn volume(&self, id: VolumeId, volume: &Volume) -> Html {
        let (world, spec) = (self.terminal.cluster().world(), &volume.spec);
        let (name, deleted) = (spec.name.to_string(), Text::Deleted.text(self.lang));
        let files = files(self.terminal.cluster(), id);
        let is_destroyed = self.terminal.cluster().is_destroyed(id);
        let status = if volume.exists() {
            self.status(["PersistentVolume", "", &name])
        } else {
            deleted.into()
        };
        let places: String = spec
            .requirements()
            .flat_map(|it| &it.values)
            .map(|it| format!(" · {it}"))
            .collect();
        let claim = volume
            .claim
            .and_then(|id| world.claim(id))
            .filter(|it| !it.removed);
        html! {
            <div key={format!("pv {}", id.index())} class="volume" data-volume={id.index().to_string()}>
                <Disk volume={(!is_destroyed).then(|| name.clone())} empty={name} />
                <div>
                    if let Some(claim) = claim {
                        <p>
                            <b>{ "PVC " }{ qualified(claim.spec.namespace.as_str(), claim.spec.name.as_str()) }</b>
                            if claim.deletion_requested_at.is_some() { <em>{ " Terminating" }</em> }
                        </p>
                    }
                    <p>{ format!("{status} · {} · {}{places}", spec.size, spec.reclaim_policy) }</p>
                    <p class="files">
                        for (name, _) in files.iter().take(MAX_FILES) {
                            <@{ if is_destroyed { "del" } else { "span" } }>{ name }</@>
                        }
                        if files.len() > MAX_FILES { { "…" } }
                        if files.is_empty() { { Text::Empty.text(self.lang) } }
                        if volume.damage().is_some() { <em>{ Text::Damaged.text(self.lang) }</em> }
                    </p>
                </div>
            </div>
        }
    }
}

fn qualified(namespace: &str, name: &str) -> String {
    format!("{namespace}/{name}")
        .trim_start_matches("default/")
        .into()
}

/// Returns the path and the size of each file on a volume.
fn files(cluster: &Cluster, volume: VolumeId) -> Vec<(String, u64)> {
    let files = cluster
        .contents(volume)
        .map(|it| it.files())
        .unwrap_or_default();
    files
        .into_iter()
        .map(|(path, data)| (path, data.len()))
        .collect()
}

/// Returns a command that appends the time to a file in a directory of a container.
fn write_command(namespace: &str, pod: &str, container: &str, directory: &str) -> String {
    let script = format!(
        "date >> {}",
        quote(&format!("{}/notes.txt", directory.trim_end_matches('/')))
    );
    format!(
        "kubectl exec {pod} -n {namespace} -c {} -- sh -c {}",
        quote(container),
        quote(&script)
    )
}

/// Shows data going from a pod to its volume, and a pod failing to get a volume.
pub(crate) fn cues(before: &Cluster, after: &Cluster) -> Rc<[Cue]> {
    const MAX_CUES: usize = 4;
    let world = after.world();
    let is_refusal = |event: &&Event| {
        matches!(
            event.kind,
            EventKind::MultiAttachByNode | EventKind::MultiAttachByPod
        )
    };
    let refusals = after
        .events()
        .skip(before.events().count())
        .filter(is_refusal);
    let refusals = refusals.filter_map(|it| {
        Some((
            it.refs.pod?,
            it.refs.volume?,
            Token::Rejected,
            Direction::Bounce,
        ))
    });
    let size = |cluster, volume| {
        files(cluster, volume)
            .iter()
            .fold(0_u64, |sum, it| sum.saturating_add(it.1))
    };
    let writes = world
        .volumes()
        .filter(|(id, _)| size(after, *id) > size(before, *id))
        .filter_map(|(id, volume)| {
            let writer = volume.writes.iter().rfind(|it| it.end.is_none())?;
            Some((writer.pod, id, Token::Data, Direction::Forward))
        });
    let cue = |(pod, volume, token, direction): (PodId, VolumeId, _, _)| {
        let route = [
            format!("[data-pod='{}']", pod.index()),
            format!("[data-volume='{}'] .disk", volume.index()),
        ];
        Cue::travel(0, 600, token, &route, direction)
    };
    refusals.chain(writes).map(cue).take(MAX_CUES).collect()
}
