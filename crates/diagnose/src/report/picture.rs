//! Describes the part of a cluster that a diagnostic is about, for rendering: its current state,
//! and its state after each fix. A volume that moves between nodes is simulated. For other
//! problems, only the final state is sketched.

mod sketch;

use crate::diagnostic::{Cause, LocalizedDiagnostic, LocalizedFix};
use crate::evidence::{Evidence, Subject};
use crate::fix;
use crate::simulation::{Diagnosis, Outcome, Resolution};
use serde::{Deserialize, Serialize};
use tsunagu_kubectl::observed::{Kind, Observation, ObservedState, PodStatus, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, PodId, PodPhase, VolumeId, World};
use tsunagu_model::time::Millis;

/// A set of nodes, with the volume that a pod is waiting for and the pods that use or need it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The nodes, starting with the one that the volume is currently attached to.
    pub nodes: Vec<NodePicture>,
}

/// A node in a [`Picture`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodePicture {
    /// The name of the node, or empty if it is unknown.
    pub name: String,
    /// The state of the node, as far as it is known.
    pub state: NodeState,
    /// The attached volume: the name of its PVC, or of the PV if the PVC is unknown.
    #[serde(rename = "disk")]
    pub volume: Option<String>,
    /// The pods on the node.
    pub pods: Vec<PodPicture>,
}

/// The state of a node in a [`Picture`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeState {
    /// There is no evidence that the node is unhealthy.
    #[serde(rename = "Well")]
    Healthy,
    /// The node is unreachable.
    #[serde(rename = "Silent")]
    Unreachable,
    /// The node is no longer in the cluster.
    #[serde(rename = "Gone")]
    Deleted,
    /// Not a node, but a placeholder for an unscheduled pod.
    Unscheduled,
    /// Not a node, but the storage backend, which holds the volumes that are not attached.
    Storage,
}

/// A pod in a [`Picture`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodPicture {
    /// The name of the pod. A pod that is created later has the name of its workload followed by
    /// `-…`.
    pub name: String,
    /// The state of the pod.
    pub state: PodState,
}

/// The state of a pod in a [`Picture`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PodState {
    /// The pod is using the volume.
    #[serde(rename = "Uses")]
    Using,
    /// The pod is waiting for the volume.
    #[serde(rename = "Waits")]
    Waiting,
    /// The pod's node is unreachable, so whether it still uses the volume is unknown.
    Unconfirmed,
}

/// The pictures for one diagnostic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pictures {
    /// The current state.
    pub now: Picture,
    /// What happens if no action is taken. Empty if it will not recover or the outcome is unknown.
    #[serde(rename = "itself")]
    pub without_action: Vec<Frame>,
    /// What happens after each of the diagnostic's fixes.
    #[serde(rename = "ways")]
    pub fixes: Vec<Vec<Frame>>,
}

/// The state from a given time onward. In the last frame of a sequence, the problem is resolved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// The time in seconds from now.
    pub at: u64,
    /// The state at that time.
    pub picture: Picture,
}

/// The maximum number of times that the simulation of a fix is sampled.
const MAX_SAMPLES: u64 = 60;

/// Returns the pictures for a diagnostic, or `None` if no pod is waiting for a volume: everything
/// is healthy, storage is not the cause, a PVC is expanding, or a finalizer blocks a deletion.
#[must_use]
pub fn pictures(observed: &ObservedState, diagnostic: &LocalizedDiagnostic) -> Option<Pictures> {
    simulated(observed, diagnostic).or_else(|| sketch::pictures(observed, diagnostic))
}

/// Draws the simulation of the most likely hypothesis, if the volume has to be detached from
/// another node.
fn simulated(observed: &ObservedState, diagnostic: &LocalizedDiagnostic) -> Option<Pictures> {
    if !matches!(
        diagnostic.cause,
        Cause::HeldByRunningPod | Cause::NodeUnreachable | Cause::ForceDetachWait
    ) {
        return None;
    }
    let evidence = Evidence::new(observed);
    let diagnosis = Diagnosis::new(
        &evidence,
        Subject::find(observed, &diagnostic.namespace, &diagnostic.object)?,
    );
    let outcome = diagnosis.outcomes.first()?;
    let world = outcome.forecast.world();
    let held = outcome.chain.iter().find_map(|blocker| blocker.refs.volume);
    let scene = Scene {
        outcome,
        volume: held.or_else(|| Some(world.attachments().first()?.volume))?,
    };
    let mut now = scene.draw(world)?;
    if diagnosis.resolution() == Resolution::Unknown {
        // Do not draw an assumption as a fact.
        for node in &mut now.nodes {
            if node.state == NodeState::Unreachable
                && !observed
                    .nodes
                    .get("", &node.name)
                    .is_some_and(|node| node.is_not_ready())
            {
                node.state = NodeState::Healthy;
            }
            let unconfirmed = |name: &str| {
                observed
                    .pods
                    .get(&diagnostic.namespace, name)
                    .is_none_or(|pod| !pod.status.is(PodStatus::Running))
            };
            node.pods
                .iter_mut()
                .filter(|pod| pod.state == PodState::Using && unconfirmed(&pod.name))
                .for_each(|pod| pod.state = PodState::Unconfirmed);
        }
        return Some(Pictures {
            now,
            without_action: Vec::new(),
            fixes: Vec::new(),
        });
    }
    let fixes = fix::fixes(&evidence.index, outcome);
    let frames = |localized_fix: &LocalizedFix| {
        let fix = fixes
            .iter()
            .find(|fix| [&fix.sentence.ja, &fix.sentence.en].contains(&&localized_fix.sentence))?;
        scene.frames(&fix::Simulation::run(world, &fix.actions)?.commands)
    };
    let fixes = diagnostic
        .fixes
        .iter()
        .map(|localized_fix| frames(localized_fix).unwrap_or_default())
        .collect();
    Some(Pictures {
        now,
        without_action: scene.frames(&[]).unwrap_or_default(),
        fixes,
    })
}

/// One volume of an outcome, with the nodes and pods that involve it.
struct Scene<'o> {
    outcome: &'o Outcome,
    volume: VolumeId,
}

impl Scene<'_> {
    /// Returns each picture that differs from the previous one, until the problem is resolved.
    fn frames(&self, commands: &[Command]) -> Option<Vec<Frame>> {
        let end = self
            .outcome
            .forecast
            .world_after(self.outcome.goal, commands)?;
        let mut world = self.outcome.forecast.world().clone();
        let last = (end.now() - world.now()).as_secs_ceil().max(1);
        commands
            .iter()
            .try_for_each(|command| world.apply(command).map(drop))
            .ok()?;
        let step = last.div_ceil(MAX_SAMPLES);
        let mut frames = Vec::new();
        for at in (step..last).step_by(step as usize) {
            world.apply(&Command::Advance(Millis::secs(step))).ok()?;
            frames.push(Frame {
                at,
                picture: self.draw(&world)?,
            });
        }
        frames.dedup_by(|later, earlier| later.picture == earlier.picture);
        frames.push(Frame {
            at: last,
            picture: self.draw(&end)?,
        });
        Some(frames)
    }

    fn draw(&self, world: &World) -> Option<Picture> {
        let (cluster, before) = (
            &self.outcome.hypothesis.cluster,
            self.outcome.forecast.world(),
        );
        let claim = cluster
            .claims
            .iter()
            .nth(before.volume(self.volume)?.claim?.index())?;
        let label = [claim.name(), text(&claim.volume)?]
            .into_iter()
            .find(|name| !placeholder::is_placeholder(name))
            .unwrap_or_default();
        let consumers = |world: &World, node| -> Vec<PodId> {
            let on_node = world.pods().filter(|(_, pod)| {
                pod.node_id() == Some(node)
                    && (!pod.removed || pod.process_running)
                    && !pod.is_finished()
            });
            on_node
                .filter(|(_, pod)| {
                    pod.volumes
                        .iter()
                        .flatten()
                        .any(|item| *item == self.volume)
                })
                .map(|(id, _)| id)
                .collect()
        };
        let first = before
            .attachments_of(self.volume)
            .find(|item| item.attached)?
            .node;
        let others = || world.nodes().filter(|(id, _)| *id != first);
        let mut ids: Vec<_> = others()
            .map(|(id, _)| id)
            .filter(|id| !consumers(before, *id).is_empty() || !consumers(world, *id).is_empty())
            .collect();
        if ids.is_empty() {
            // Show a node on which the replacement pod could run.
            ids.extend(others().find(|(_, node)| node.ready()).map(|(id, _)| id));
        }
        let nodes = [first].into_iter().chain(ids).filter_map(|id| {
            let state = match world.node(id)? {
                node if node.ready() => NodeState::Healthy,
                node if node.removed_at.is_some() => NodeState::Deleted,
                _ => NodeState::Unreachable,
            };
            let pods: Vec<_> = consumers(world, id)
                .into_iter()
                .filter_map(|pod| self.pod(world, pod, state))
                .collect();
            let volume = world
                .attachments_of(self.volume)
                .any(|item| item.node == id && item.attached)
                .then(|| label.into());
            let name = placeholder::observed_name(&self.outcome.node(id).meta.name).into();
            (state != NodeState::Deleted || volume.is_some() || !pods.is_empty()).then_some(
                NodePicture {
                    name,
                    state,
                    volume,
                    pods,
                },
            )
        });
        Some(Picture {
            nodes: nodes.collect(),
        })
    }

    fn pod(&self, world: &World, id: PodId, node: NodeState) -> Option<PodPicture> {
        let (pod, observed) = (world.pod(id)?, &self.outcome.hypothesis.cluster.pods);
        let same_name = || {
            observed
                .get("", world.workload(pod.owner?.workload)?.name().as_str())
                .filter(|item| matches!(item.controller(), Some((Kind::StatefulSet, _))))
        };
        let name = match observed
            .iter()
            .nth(id.index())
            .or(observed.get("", pod.name.as_str()))
            .or_else(same_name)
        {
            Some(observed) => placeholder::observed_name(observed.name()).into(),
            // The controller generates a random suffix for its name.
            None => {
                let owner = format!("{}-", world.workload(pod.owner?.workload)?.name());
                if observed.iter().any(|item| item.name().starts_with(&owner)) {
                    owner + "…"
                } else {
                    String::new()
                }
            }
        };
        let state = match pod.phase {
            _ if node != NodeState::Healthy => PodState::Unconfirmed,
            PodPhase::Pending => PodState::Waiting,
            _ => PodState::Using,
        };
        Some(PodPicture { name, state })
    }
}
