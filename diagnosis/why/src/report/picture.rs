//! Builds the data for a diagram of a diagnostic: the nodes, pods and volume involved, as they are
//! now and after each fix.
//!
//! If the volume has to move between nodes, the frames come from the simulation. For other
//! problems, the `sketch` module derives the current and final states from the diagnostic.

mod sketch;

use crate::diagnostic::{Cause, LocalizedDiagnostic, LocalizedFix};
use crate::evidence::{Evidence, Subject};
use crate::fix;
use crate::simulation::{Diagnosis, Outcome, Resolution};
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, PodId, PodPhase, VolumeId, World};
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{Kind, Observation, ObservedState, PodStatus, text};
use tsunagu_parser::unnamed::{is_unnamed, observed_name};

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
    pub volume: Option<String>,
    /// The pods on the node.
    pub pods: Vec<PodPicture>,
}

/// The state of a node in a [`Picture`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeState {
    /// There is no evidence that the node is unhealthy.
    Healthy,
    /// The node is unreachable.
    Unreachable,
    /// The node is no longer in the cluster.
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
    Using,
    /// The pod is waiting for the volume.
    Waiting,
    /// Whether the pod still uses the volume is unknown, because its node is unreachable or
    /// deleted, or because the input does not show that it is running.
    Unconfirmed,
}

/// The pictures for one diagnostic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pictures {
    /// The current state.
    pub now: Picture,
    /// What happens if no action is taken. Empty if action is needed or the outcome is unknown.
    pub without_action: Vec<Frame>,
    /// What happens after each of the diagnostic's fixes.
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

/// Returns the pictures for a diagnostic.
///
/// Returns `None` if the location of the volume is unknown or irrelevant, for example if everything
/// is healthy, storage is not the cause, or a PVC is being expanded.
#[must_use]
pub fn pictures(observed: &ObservedState, diagnostic: &LocalizedDiagnostic) -> Option<Pictures> {
    simulated_pictures(observed, diagnostic).or_else(|| sketch::pictures(observed, diagnostic))
}

/// Draws the simulation of the most likely hypothesis, if the volume has to be detached from
/// another node.
fn simulated_pictures(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
) -> Option<Pictures> {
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
    let blocked_volume = outcome.chain.iter().find_map(|blocker| blocker.refs.volume);
    let scene = Scene {
        outcome,
        volume: blocked_volume.or_else(|| Some(world.attachments().first()?.volume))?,
    };
    let mut now = scene.draw(world)?;
    if diagnosis.resolution() == Resolution::Unknown {
        remove_assumptions(&mut now, observed, &diagnostic.namespace);
        return Some(Pictures {
            now,
            without_action: Vec::new(),
            fixes: Vec::new(),
        });
    }
    let frames = |fix: &LocalizedFix| {
        let actions = Some(&fix.actions).filter(|it| fix.is_simulated && !it.is_empty())?;
        scene.frames(&fix::Simulation::run(world, actions)?.commands)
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

/// Changes the nodes and pods whose state the input does not confirm, so that an assumption is not
/// drawn as a fact.
fn remove_assumptions(picture: &mut Picture, observed: &ObservedState, namespace: &str) {
    for node in &mut picture.nodes {
        let observed_node = observed.nodes.get("", &node.name);
        let is_not_ready = observed_node.is_some_and(|node| node.is_not_ready());
        if node.state == NodeState::Unreachable && !is_not_ready {
            node.state = NodeState::Healthy;
        }
        for pod in &mut node.pods {
            let observed_pod = observed.pods.get(namespace, &pod.name);
            let is_running = observed_pod.is_some_and(|pod| pod.status.is(PodStatus::Running));
            if pod.state == PodState::Using && !is_running {
                pod.state = PodState::Unconfirmed;
            }
        }
    }
}

/// One volume of an outcome, with the nodes and pods that use or need it.
struct Scene<'o> {
    outcome: &'o Outcome,
    volume: VolumeId,
}

impl Scene<'_> {
    /// Applies `commands` and returns a frame for each visible change until the problem is
    /// resolved. Returns `None` if a command is rejected or the problem is never resolved.
    fn frames(&self, commands: &[Command]) -> Option<Vec<Frame>> {
        let end = self
            .outcome
            .forecast
            .world_after(self.outcome.goal, commands)?;
        let mut world = self.outcome.forecast.world().clone();
        let duration_secs = (end.now() - world.now()).as_secs_ceil().max(1);
        for command in commands {
            world.apply(command).ok()?;
        }

        let step = duration_secs.div_ceil(MAX_SAMPLES);
        let mut frames = Vec::new();
        for at in (step..duration_secs).step_by(step as usize) {
            world.apply(&Command::Advance(Millis::secs(step))).ok()?;
            frames.push(Frame {
                at,
                picture: self.draw(&world)?,
            });
        }
        frames.dedup_by(|later, earlier| later.picture == earlier.picture);
        frames.push(Frame {
            at: duration_secs,
            picture: self.draw(&end)?,
        });
        Some(frames)
    }

    /// Draws the nodes that have or need the volume in a simulated state.
    fn draw(&self, world: &World) -> Option<Picture> {
        let cluster = &self.outcome.hypothesis.cluster;
        let before = self.outcome.forecast.world();
        // A simulated PVC has the same index as the PVC of the hypothesis that it was created from.
        let claim = cluster
            .claims
            .iter()
            .nth(before.volume(self.volume)?.claim?.index())?;
        let label = [claim.name(), text(&claim.volume)?]
            .into_iter()
            .find(|name| !is_unnamed(name))
            .unwrap_or_default();
        let consumers = |world: &World, node| -> Vec<PodId> {
            world
                .pods()
                .filter(|(_, pod)| {
                    // The containers of a force-deleted pod can outlive its API object.
                    let is_present = (!pod.removed || pod.process_running) && !pod.is_finished();
                    let uses_volume = pod.volumes.iter().flatten().any(|id| *id == self.volume);
                    pod.node_id() == Some(node) && is_present && uses_volume
                })
                .map(|(id, _)| id)
                .collect()
        };

        let attached_node = before
            .attachments_of(self.volume)
            .find(|attachment| attachment.attached)?
            .node;
        let others = || world.nodes().filter(|(id, _)| *id != attached_node);
        let mut ids: Vec<_> = others()
            .map(|(id, _)| id)
            .filter(|id| !consumers(before, *id).is_empty() || !consumers(world, *id).is_empty())
            .collect();
        if ids.is_empty() {
            // Show a node on which the replacement pod could run.
            ids.extend(others().find(|(_, node)| node.is_ready()).map(|(id, _)| id));
        }

        let nodes = [attached_node].into_iter().chain(ids).filter_map(|id| {
            let state = match world.node(id)? {
                node if node.is_ready() => NodeState::Healthy,
                node if node.removed_at.is_some() => NodeState::Deleted,
                _ => NodeState::Unreachable,
            };
            let pods: Vec<_> = consumers(world, id)
                .into_iter()
                .filter_map(|pod| self.draw_pod(world, pod, state))
                .collect();
            let volume = world
                .attachments_of(self.volume)
                .any(|attachment| attachment.node == id && attachment.attached)
                .then(|| label.into());
            let name = observed_name(&self.outcome.node(id).meta.name).into();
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

    /// Draws a simulated pod under the name that it has, or would have, in the real cluster.
    fn draw_pod(&self, world: &World, id: PodId, node: NodeState) -> Option<PodPicture> {
        let pod = world.pod(id)?;
        let initial_pods = &self.outcome.hypothesis.cluster.pods;
        // A StatefulSet recreates a pod under the same name. If the pod is simulated on its own,
        // its workload in the model has that name.
        let stateful_set_pod = || {
            initial_pods
                .get("", world.workload(pod.owner?.workload)?.name().as_str())
                .filter(|pod| matches!(pod.controller(), Some((Kind::StatefulSet, _))))
        };
        let original = initial_pods
            .iter()
            .nth(id.index())
            .or(initial_pods.get("", pod.name.as_str()))
            .or_else(stateful_set_pod);
        let name = match original {
            Some(original) => observed_name(original.name()).into(),
            // The pod is created during the simulation, and its real name would have a random
            // suffix. Show the prefix only if a known pod has it too.
            None => {
                let prefix = format!("{}-", world.workload(pod.owner?.workload)?.name());
                if initial_pods
                    .iter()
                    .any(|pod| pod.name().starts_with(&prefix))
                {
                    prefix + "…"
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
