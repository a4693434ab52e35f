//! The part of a cluster that an answer is about, for somebody who draws it: as it is now, and as the
//! model says that it is after each way out.

mod quorum;
mod sketch;

pub use quorum::quorum_link;

use crate::answer::{Cause, Ends, LocalizedAnswer};
use crate::judge::workload;
use crate::message::What;
use crate::situation::{self, Attachment, Claim, Fact, Kind, Meta, Node, Pod, Situation, Volume, fact, text};
use crate::world::{command, named, world};
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, Forecast, HOSTNAME, PodId, PodPhase, When, WorkloadKind, World};
use tsunagu_model::time::Millis;

/// Nodes, with the disk that a pod waits for and the pods that use it or want it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The one that has the disk now is the first.
    pub nodes: Vec<NodePicture>,
}

/// A node in a [`Picture`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodePicture {
    /// Its name; empty where it was not seen.
    pub name: String,
    /// Whether it answers, if that is known.
    pub state: NodeState,
    /// The disk that is attached to it: its claim's name, or its own where no claim was seen.
    pub disk: Option<String>,
    /// The pods on it.
    pub pods: Vec<PodPicture>,
}

/// What is known of a node in a [`Picture`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeState {
    /// Nothing speaks against it.
    Well,
    /// It does not answer.
    Silent,
    /// It is no longer in the cluster.
    Gone,
    /// No node was chosen yet: this is where the pod waits for one.
    Unscheduled,
    /// No node, but where disks are made, and lie while no node has them.
    Storage,
}

/// A pod in a [`Picture`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodPicture {
    /// Its name. One that is made only later has the name of its workload and `-…`.
    pub name: String,
    /// How it stands.
    pub state: PodState,
}

/// How a pod in a [`Picture`] stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PodState {
    /// It uses the disk.
    Uses,
    /// It waits for the disk.
    Waits,
    /// Its node does not answer: nobody knows whether it still uses the disk.
    Unconfirmed,
}

/// An answer as pictures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pictures {
    /// As it is.
    pub now: Picture,
    /// What becomes of it if nobody acts; empty where it does not end, or nobody can tell.
    pub itself: Vec<Frame>,
    /// The same after each of the answer's ways out.
    pub ways: Vec<Vec<Frame>>,
}

/// How it looks from a moment on. In the last of a row the wait is over.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// Seconds from now.
    pub at: u64,
    /// What is seen.
    pub picture: Picture,
}

/// What a node is called in the model whose name was not seen.
const ELSEWHERE: &str = "not-seen";

/// At how many moments a way out is looked at.
const LOOKS: u64 = 60;

/// The pictures of an answer. There are none where no disk is on its way to a pod: all is well, storage
/// is not the cause, a claim grows, a finalizer stays.
#[must_use]
pub fn pictures(seen: &Situation, answer: &LocalizedAnswer) -> Option<Pictures> {
    played(seen, answer).or_else(|| sketch::pictures(seen, answer))
}

/// Where another node has the disk, the model plays what comes.
fn played(seen: &Situation, answer: &LocalizedAnswer) -> Option<Pictures> {
    let part = part(seen, answer)?;
    let forecast = Forecast::new(&world(&part)?).ok()?;
    let pod = named(&forecast, part.pods.iter().next()?)?;
    let world = forecast.world();
    let mut now = draw(world, &forecast)?;
    if answer.ends == Ends::Unknown {
        now.nodes.iter_mut().for_each(|node| node.state = NodeState::Well);
    }
    // The part is played as if the rest were as usual. Where that does not end as the answer says,
    // the rest matters, and what comes of the part is not what comes of the cluster.
    let ends = if forecast.ready(pod) == When::Never { Ends::Never } else { Ends::Itself };
    let after = |commands: &Vec<String>| {
        let commands: Vec<Command> = match commands.as_slice() {
            // The only way without one is to start the node again.
            [] => {
                let (silent, _) = world.nodes().find(|(_, node)| !node.ready())?;
                vec![Command::PowerOn(silent), Command::Connect(silent)]
            }
            lines => lines.iter().map(|line| command(world, line)).collect::<Option<_>>()?,
        };
        frames(&forecast, pod, &commands)
    };
    let agrees = ends == answer.ends;
    let ways = answer.ways.iter().map(|way| {
        (agrees && way.after.is_some()).then(|| after(&way.commands)).flatten().unwrap_or_default()
    });
    let itself = (agrees && ends == Ends::Itself).then(|| frames(&forecast, pod, &[])).flatten();
    Some(Pictures { ways: ways.collect(), itself: itself.unwrap_or_default(), now })
}

/// Each picture that differs from the one before, until the wait is over.
fn frames(forecast: &Forecast, pod: PodId, commands: &[Command]) -> Option<Vec<Frame>> {
    let end = forecast.outcome(pod, commands)?;
    let mut world = forecast.world().clone();
    let last = (end.now() - world.now()).0.div_ceil(1000).max(1);
    commands.iter().try_for_each(|command| world.apply(command).map(drop)).ok()?;
    let step = last.div_ceil(LOOKS);
    let mut frames = Vec::new();
    for at in (step..last).step_by(step as usize) {
        world.apply(&Command::Advance(Millis::secs(step))).ok()?;
        frames.push(Frame { at, picture: draw(&world, forecast)? });
    }
    frames.dedup_by(|later, earlier| later.picture == earlier.picture);
    frames.push(Frame { at: last, picture: draw(&end, forecast)? });
    Some(frames)
}

/// The object of a kind that is nearest to the first cause, but for one.
fn about<'a>(answer: &'a LocalizedAnswer, kind: &str, not: &str) -> Option<&'a str> {
    let objects = answer.because.iter().rev().flat_map(|because| &because.objects);
    objects.filter_map(|object| object.strip_prefix(kind)).find(|name| !["", "?", not].contains(name))
}

/// Whether a pod has yet to start.
fn waits(pod: &Pod) -> bool {
    !matches!(text(&pod.status), Some("Running" | "Terminating" | "Completed" | "Unknown" | "NodeLost"))
}

/// What the answer rests on: the pod that waits, which is the first; who has the disk; both nodes.
pub(crate) fn part(seen: &Situation, answer: &LocalizedAnswer) -> Option<Situation> {
    if !matches!(answer.cause, Cause::HeldByRunningPod | Cause::NodeDead | Cause::ForceDetachWait) {
        return None;
    }
    let pod = seen.pods.get(&answer.namespace, answer.object.strip_prefix("pod/")?)?;
    let space = &pod.meta.namespace;
    let here = pod.on().unwrap_or(ELSEWHERE);
    let mounted = || pod.claims.iter().flatten().map(|claim| claim.value.as_str());
    let mut events = seen.events.iter().filter(|event| {
        event.kind == Kind::Pod
            && event.name == pod.meta.name
            && (event.namespace.is_empty() || space.is_empty() || event.namespace == *space)
    });
    let event = events
        .clone()
        .rev()
        .find(|event| event.message.what != What::Attached && event.message.get("volume").is_some())
        .or_else(|| events.rfind(|event| event.message.get("volume").is_some()));
    let held = event.and_then(|event| event.message.get("volume"));
    let mut claims = mounted().filter_map(|name| seen.claims.get(space, name));
    let claim = claims.find(|claim| {
        text(&claim.volume).is_some_and(|volume| held.map_or(!volume.is_empty(), |held| held == volume))
    });
    let volume = held.or_else(|| text(&claim?.volume))?;
    let name = claim.map(|claim| claim.meta.name.as_str()).or_else(|| mounted().next()).unwrap_or(volume);

    let users =
        event.and_then(|event| event.message.get("pods")).and_then(|pods| pods.split([',', ' ']).next());
    let holder = about(answer, "pod/", &pod.meta.name).or_else(|| users?.rsplit('/').next());
    let holder = holder.and_then(|name| match seen.pods.get(space, name) {
        Some(pod) => Some(pod.clone()),
        None if seen.lists(Kind::Pod) => None,
        None => Some(Pod { meta: Meta { name: name.into(), ..Meta::default() }, ..Pod::default() }),
    });
    let its_node = holder.as_ref().and_then(|holder| text(&holder.node)).filter(|node| !node.is_empty());
    let said =
        event.is_some_and(|event| matches!(event.message.what, What::UsedByPods | What::AttachedElsewhere));
    let elsewhere = || (said && answer.cause != Cause::NodeDead).then_some(ELSEWHERE);
    // A pod on a dead node has the disk itself; the one that replaces it needs some other node.
    let stranded = answer.cause == Cause::NodeDead && !waits(pod);
    let (there, here) = match stranded {
        true => (here.to_owned(), ELSEWHERE),
        false => (its_node.or_else(|| about(answer, "node/", here)).or_else(elsewhere)?.to_owned(), here),
    };
    let holder = holder.filter(|_| !stranded);
    if there == here {
        return None;
    }
    let unseen = holder.as_ref().is_some_and(|holder| holder.status.is_none());

    let mut part = Situation::default();
    let mut place = |seen: &Pod, node: &str, status: &str| {
        let mut pod = seen.clone();
        pod.meta.namespace.clone_from(space);
        pod.claims = Some(fact(name, 0).into_iter().collect());
        pod.node = fact(node, 0);
        pod.status = pod.status.or_else(|| fact(status, 0));
        if text(&pod.status) == Some("Terminating") {
            // A table does not say since when.
            pod.meta.deleted.get_or_insert(Fact { value: situation::When::default(), line: 0 });
        }
        pod.owner = pod.owner.take().or_else(|| fact(owner(&pod)?, 0));
        *part.pods.entry(space, &seen.meta.name, 0) = pod;
    };
    place(pod, if stranded { &there } else { here }, "ContainerCreating");
    if let Some(holder) = &holder {
        place(holder, &there, "Running");
    }
    // A StatefulSet makes a pod again only when those before it run. They are not drawn.
    if let Some(("statefulset", set)) = workload(pod) {
        for ordinal in 0..pod.meta.name.rsplit('-').next()?.parse::<u8>().ok()? {
            let other = part.pods.entry(space, &format!("{set}-{ordinal}"), 0);
            if other.node.is_none() {
                (other.owner, other.node) = (fact(format!("statefulset/{set}"), 0), fact(here, 0));
                other.ready = Some(Fact { value: true, line: 0 });
            }
        }
    }
    for (node, silent) in [(there.as_str(), unseen || answer.cause == Cause::NodeDead), (here, false)] {
        let known = seen.nodes.get("", node);
        if known.is_none() && seen.lists(Kind::Node) && node != ELSEWHERE {
            continue;
        }
        let mut known = Node { ..known.cloned().unwrap_or_default() };
        known.meta.name = node.into();
        if node == ELSEWHERE
            && let Some(like) = seen.nodes.get("", &there)
        {
            known.labels.extend(like.labels.iter().filter(|(key, _)| key != HOSTNAME).cloned());
        }
        known.status = known.status.or_else(|| fact(if silent { "NotReady" } else { "Ready" }, 0));
        *part.nodes.entry("", node, 0) = known;
    }
    let mut known = Claim { volume: fact(volume, 0), ..claim.cloned().unwrap_or_default() };
    (known.meta.namespace, known.meta.name) = (space.clone(), name.into());
    *part.claims.entry(space, name, 0) = known;
    let mut known = seen.volumes.get("", volume).cloned().unwrap_or_default();
    known.meta.name = volume.into();
    let bound = Volume { status: fact("Bound", 0), claim: fact(format!("{space}/{name}"), 0), ..known };
    *part.volumes.entry("", volume, 0) = bound;
    let mut attached = seen.attachments.iter().filter(|one| text(&one.volume) == Some(volume));
    let attached = attached.find(|one| text(&one.node) == Some(&there)).cloned();
    *part.attachments.entry("", volume, 0) = attached.unwrap_or_else(|| Attachment {
        volume: fact(volume, 0),
        node: fact(there.as_str(), 0),
        attached: Some(Fact { value: true, line: 0 }),
        ..Attachment::default()
    });
    Some(part)
}

/// The owner that a pod's name tells of.
fn owner(pod: &Pod) -> Option<String> {
    match workload(pod)? {
        ("deployment", _) => Some(format!("replicaset/{}", pod.meta.name.rsplit_once('-')?.0)),
        (kind, name) => Some(format!("{kind}/{name}")),
    }
}

/// Draws a world that came of the one in which the pod waits.
fn draw(world: &World, forecast: &Forecast) -> Option<Picture> {
    let (volume, disk) = world.volumes().next()?;
    let label = world.claim(disk.claim?)?.spec.name.to_string();
    let before = forecast.world();
    let known = before.pods().count();
    let first = before.attachments_of(volume).next()?.node;
    let nodes = world.nodes().filter_map(|(id, node)| {
        let attached = world.attachments_of(volume).any(|one| one.node == id && one.attached);
        let state = match node.ready() {
            true => NodeState::Well,
            false if node.gone.is_some() => NodeState::Gone,
            false => NodeState::Silent,
        };
        let pods = world.pods().filter(|(_, pod)| {
            pod.on() == Some(id) && !pod.spec.claims.is_empty() && (!pod.gone || pod.alive)
        });
        let pods = pods.map(|(pod_id, pod)| PodPicture {
            name: match pod.owner.and_then(|owner| world.workload(owner.workload)) {
                // Whoever makes it will draw lots for the end of its name.
                Some(owner) if pod_id.index() >= known && owner.spec.kind != WorkloadKind::StatefulSet => {
                    format!("{}-…", owner.name())
                }
                _ => pod.name.to_string(),
            },
            state: match pod.phase {
                _ if state != NodeState::Well => PodState::Unconfirmed,
                PodPhase::Pending => PodState::Waits,
                _ => PodState::Uses,
            },
        });
        let pods: Vec<PodPicture> = pods.collect();
        let there = state != NodeState::Gone || attached || !pods.is_empty();
        let name = Some(node.spec.name.as_str()).filter(|name| *name != ELSEWHERE).unwrap_or_default().into();
        let disk = attached.then(|| label.clone());
        there.then_some((id != first, NodePicture { name, state, disk, pods }))
    });
    let mut nodes: Vec<_> = nodes.collect();
    nodes.sort_by_key(|(later, _)| *later);
    Some(Picture { nodes: nodes.into_iter().map(|(_, node)| node).collect() })
}
