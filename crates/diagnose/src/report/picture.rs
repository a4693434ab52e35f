//! The part of a cluster that an answer is about, for somebody who draws it: as it is now, and after
//! each way out. A disk that moves is played by the model; of other waits only the end is sketched.

mod sketch;

use crate::answer::{Cause, LocalizedAnswer, LocalizedRemedy};
use crate::evidence::{Evidence, Subject};
use crate::remedy;
use crate::simulation::{Diagnosis, Ends, Outcome};
use serde::{Deserialize, Serialize};
use tsunagu_kubectl::observed::{Kind, Observation, PodStatus, Situation, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, PodId, PodPhase, VolumeId, World};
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

/// At how many moments a way out is looked at.
const LOOKS: u64 = 60;

/// The pictures of an answer. There are none where no disk is on its way to a pod: all is well, storage
/// is not the cause, a claim grows, a finalizer stays.
#[must_use]
pub fn pictures(seen: &Situation, answer: &LocalizedAnswer) -> Option<Pictures> {
    played(seen, answer).or_else(|| sketch::pictures(seen, answer))
}

/// Where a node has the disk and should let go, the likeliest hypothesis is drawn as the model plays it.
fn played(seen: &Situation, answer: &LocalizedAnswer) -> Option<Pictures> {
    if !matches!(answer.cause, Cause::HeldByRunningPod | Cause::NodeDead | Cause::ForceDetachWait) {
        return None;
    }
    let evidence = Evidence::new(seen);
    let diagnosis = Diagnosis::of(&evidence, Subject::named(seen, &answer.namespace, &answer.object)?);
    let outcome = diagnosis.outcomes.first()?;
    let world = outcome.forecast.world();
    let held = outcome.chain.iter().find_map(|link| link.about.volume);
    let scene = Scene { outcome, volume: held.or_else(|| Some(world.attachments().first()?.volume))? };
    let mut now = scene.draw(world)?;
    if diagnosis.ends() == Ends::Unknown {
        // Nothing is drawn as sure that was only assumed.
        for node in &mut now.nodes {
            if node.state == NodeState::Silent
                && !seen.nodes.get("", &node.name).is_some_and(|node| node.silent())
            {
                node.state = NodeState::Well;
            }
            let unseen = |name: &str| {
                seen.pods.get(&answer.namespace, name).is_none_or(|pod| !pod.status.is(PodStatus::Running))
            };
            node.pods
                .iter_mut()
                .filter(|pod| pod.state == PodState::Uses && unseen(&pod.name))
                .for_each(|pod| pod.state = PodState::Unconfirmed);
        }
        return Some(Pictures { now, itself: Vec::new(), ways: Vec::new() });
    }
    let fixes = remedy::fixes(&evidence.index, outcome);
    let frames = |way: &LocalizedRemedy| {
        let fix = fixes.iter().find(|fix| [&fix.sentence.ja, &fix.sentence.en].contains(&&way.sentence))?;
        scene.frames(&remedy::Simulation::run(world, &fix.actions)?.commands)
    };
    let ways = answer.ways.iter().map(|way| frames(way).unwrap_or_default()).collect();
    Some(Pictures { now, itself: scene.frames(&[]).unwrap_or_default(), ways })
}

/// One disk of an outcome, with the nodes and pods that have to do with it.
struct Scene<'o> {
    outcome: &'o Outcome,
    volume: VolumeId,
}

impl Scene<'_> {
    /// Each picture that differs from the one before, until the wait is over.
    fn frames(&self, commands: &[Command]) -> Option<Vec<Frame>> {
        let end = self.outcome.forecast.world_after(self.outcome.goal, commands)?;
        let mut world = self.outcome.forecast.world().clone();
        let last = (end.now() - world.now()).as_secs().max(1);
        commands.iter().try_for_each(|command| world.apply(command).map(drop)).ok()?;
        let step = last.div_ceil(LOOKS);
        let mut frames = Vec::new();
        for at in (step..last).step_by(step as usize) {
            world.apply(&Command::Advance(Millis::secs(step))).ok()?;
            frames.push(Frame { at, picture: self.draw(&world)? });
        }
        frames.dedup_by(|later, earlier| later.picture == earlier.picture);
        frames.push(Frame { at: last, picture: self.draw(&end)? });
        Some(frames)
    }

    fn draw(&self, world: &World) -> Option<Picture> {
        let (cluster, before) = (&self.outcome.hypothesis.cluster, self.outcome.forecast.world());
        let claim = cluster.claims.iter().nth(before.volume(self.volume)?.claim?.index())?;
        let label = [claim.name(), text(&claim.volume)?]
            .into_iter()
            .find(|name| !placeholder::is(name))
            .unwrap_or_default();
        let users = |world: &World, node| -> Vec<PodId> {
            let here = world
                .pods()
                .filter(|(_, pod)| pod.on() == Some(node) && (!pod.gone || pod.alive) && !pod.finished());
            here.filter(|(_, pod)| pod.volumes.iter().flatten().any(|one| *one == self.volume))
                .map(|(id, _)| id)
                .collect()
        };
        let first = before.attachments_of(self.volume).find(|one| one.attached)?.node;
        let others = || world.nodes().filter(|(id, _)| *id != first);
        let mut ids: Vec<_> = others()
            .map(|(id, _)| id)
            .filter(|id| !users(before, *id).is_empty() || !users(world, *id).is_empty())
            .collect();
        if ids.is_empty() {
            // Where the next pod may go.
            ids.extend(others().find(|(_, node)| node.ready()).map(|(id, _)| id));
        }
        let nodes = [first].into_iter().chain(ids).filter_map(|id| {
            let state = match world.node(id)? {
                node if node.ready() => NodeState::Well,
                node if node.gone.is_some() => NodeState::Gone,
                _ => NodeState::Silent,
            };
            let pods: Vec<_> =
                users(world, id).into_iter().filter_map(|pod| self.pod(world, pod, state)).collect();
            let disk = world
                .attachments_of(self.volume)
                .any(|one| one.node == id && one.attached)
                .then(|| label.into());
            let name = placeholder::as_seen(&self.outcome.node(id).meta.name).into();
            (state != NodeState::Gone || disk.is_some() || !pods.is_empty()).then_some(NodePicture {
                name,
                state,
                disk,
                pods,
            })
        });
        Some(Picture { nodes: nodes.collect() })
    }

    fn pod(&self, world: &World, id: PodId, node: NodeState) -> Option<PodPicture> {
        let (pod, seen) = (world.pod(id)?, &self.outcome.hypothesis.cluster.pods);
        let namesake = || {
            seen.get("", world.workload(pod.owner?.workload)?.name().as_str())
                .filter(|one| matches!(one.controller(), Some((Kind::StatefulSet, _))))
        };
        let name = match seen.iter().nth(id.index()).or(seen.get("", pod.name.as_str())).or_else(namesake) {
            Some(seen) => placeholder::as_seen(seen.name()).into(),
            // Whoever makes it will draw lots for the end of its name.
            None => {
                let owner = format!("{}-", world.workload(pod.owner?.workload)?.name());
                if seen.iter().any(|one| one.name().starts_with(&owner)) {
                    owner + "…"
                } else {
                    String::new()
                }
            }
        };
        let state = match pod.phase {
            _ if node != NodeState::Well => PodState::Unconfirmed,
            PodPhase::Pending => PodState::Waits,
            _ => PodState::Uses,
        };
        Some(PodPicture { name, state })
    }
}
