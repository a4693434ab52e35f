//! The adapter for [`tsunagu_model::cluster`].

mod facts;
mod input;
mod objects;

use crate::error::Result;
use crate::expect::Fact;
use crate::format::{Duration, Keyword, NameRef, Names};
use crate::runner::{self, AliasedAction, Aliases, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, FinalPhase, Given, TaintEffectInput};
use objects::{Namespace, workload_kind};
use tsunagu_model::cluster::{
    self as model, ClaimId, ClassId, Command, Event, EventKind, PodId, Rule, TaintEffect, VolumeId,
    WorkloadId, World,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::volume::ReclaimPolicy;

/// The timing of each variant in [`ModelAdapter::VARIANTS`].
pub(crate) const TIMING_CASES: [TimingCase; 3] = [
    TimingCase::Typical,
    TimingCase::Earliest,
    TimingCase::Latest,
];

/// How far one step can advance the clock, which bounds the time that it takes to simulate.
const MAX_STEP_HOURS: u64 = 240;

pub(crate) struct Adapter;

type Context<'a> = runner::Context<'a, Adapter>;

impl ModelAdapter for Adapter {
    type World = World;
    type Given = Given;
    type Action = Action;
    type Facts = facts::Facts;
    type AliasId = PodId;

    const NAME: &'static str = "cluster";
    const ALIASED_ACTION: Option<AliasedAction> = Some(AliasedAction {
        action: "create-pod",
        kind: "pod",
    });
    const VARIANTS: &'static [&'static str] = &["typical", "earliest", "latest"];

    fn rules() -> Vec<&'static str> {
        Rule::ALL.iter().map(|rule| rule.as_str()).collect()
    }

    fn declare_names(given: &Given, actions: &[&Action], names: &mut Names) -> Result<()> {
        for action in actions {
            if let Action::Join(node) = action {
                names.declare("node", &node.name);
            }
        }
        names.declare_unique("class", given.classes.iter().map(|class| &class.name))?;
        names.declare_unique("node", given.nodes.iter().map(|node| &node.name))
    }

    fn initial_world(given: &Spanned<Given>, variant: usize) -> Result<World> {
        let drivers = given.drivers.iter().map(objects::CsiDriver::to_model);
        let classes = given.classes.iter().map(objects::StorageClass::to_model);
        let nodes = given.nodes.iter().map(objects::Node::to_model);
        let volumes = given.volumes.iter().map(objects::Volume::to_model);
        let world = World::new(model::InitialState {
            drivers: drivers.collect(),
            classes: classes.collect(),
            nodes: nodes.collect(),
            volumes: volumes.collect(),
            timing_case: TIMING_CASES[variant],
            disable_force_detach: given.disable_force_detach_on_timeout,
            ..model::InitialState::default()
        });
        world.map_err(|error| given.location.error(error.to_string()))
    }

    fn setup(given: &Given) -> Vec<Spanned<Action>> {
        setup_actions(&given.claims, Action::CreateClaim)
            .chain(setup_actions(&given.pods, Action::CreatePod))
            .chain(setup_actions(&given.deployments, Action::CreateDeployment))
            .chain(setup_actions(
                &given.stateful_sets,
                Action::CreateStatefulSet,
            ))
            .collect()
    }

    fn command(action: &Action, context: &Context<'_>) -> Result<Command> {
        let claim_id = |namespace, name| resolve_claim(context, namespace, name);
        let node_id = |name| resolve_node(context, name);
        let pod_id = |namespace, name| resolve_pod(context, namespace, name);
        let volume_id = |name| resolve_volume(context, name);
        let workload_id = |namespace, name| resolve_workload(context, namespace, name);
        Ok(match action {
            Action::CreateClaim(claim) => Command::CreateClaim(claim.to_model()),
            Action::DeleteClaim { namespace, claim } => {
                Command::DeleteClaim(claim_id(namespace, claim)?)
            }
            Action::ResizeClaim {
                namespace,
                claim,
                storage,
            } => Command::ResizeClaim(claim_id(namespace, claim)?, storage.get()),
            Action::ResizeTemplate {
                namespace,
                workload,
                storage,
            } => Command::ResizeClaimTemplate(workload_id(namespace, workload)?, storage.get()),
            Action::AllowExpansion {
                class,
                allow_volume_expansion,
            } => Command::SetAllowVolumeExpansion(
                resolve_class(context, class)?,
                allow_volume_expansion.unwrap_or(true),
            ),
            Action::CreateClass(class) => Command::CreateStorageClass(class.to_model()),
            Action::CreateVolume(volume) => Command::CreateVolume(volume.to_model()),
            Action::DeleteVolume { volume } => Command::DeleteVolume(volume_id(volume)?),
            Action::ClearClaimRef { volume, uid_only } => Command::ClearClaimRef {
                volume: volume_id(volume)?,
                uid_only: *uid_only,
            },
            Action::SetReclaimPolicy {
                volume,
                reclaim_policy,
            } => Command::SetReclaimPolicy(
                volume_id(volume)?,
                Keyword::or(*reclaim_policy, ReclaimPolicy::Delete),
            ),
            Action::CreatePod(pod) => {
                if let Some(node) = &pod.node_name {
                    context.check_declared("node", node)?;
                }
                Command::CreatePod(pod.to_model())
            }
            Action::FinishPod {
                namespace,
                pod,
                phase,
            } => Command::FinishPod {
                pod: pod_id(namespace, pod)?,
                succeeded: !matches!(phase, Some(FinalPhase::Failed)),
            },
            Action::Write {
                namespace,
                pod,
                claim,
                record,
                sync,
            } => Command::Write {
                pod: pod_id(namespace, pod)?,
                claim: claim.get(),
                record: record.get(),
                sync: *sync,
            },
            Action::DeletePod { namespace, pod } => Command::DeletePod(pod_id(namespace, pod)?),
            Action::ForceDeletePod { namespace, pod } => {
                Command::ForceDeletePod(pod_id(namespace, pod)?)
            }
            Action::CreateDeployment(deployment) => Command::CreateWorkload(deployment.to_model()?),
            Action::CreateStatefulSet(stateful_set) => {
                Command::CreateWorkload(stateful_set.to_model()?)
            }
            Action::Rollout {
                namespace,
                workload,
            } => Command::Rollout(workload_id(namespace, workload)?),
            Action::UndoRollout {
                namespace,
                workload,
            } => Command::RolloutUndo(workload_id(namespace, workload)?),
            Action::SetStrategy {
                namespace,
                workload,
                strategy,
                max_surge,
                max_unavailable,
            } => Command::SetStrategy(
                workload_id(namespace, workload)?,
                workload_kind(*strategy, *max_surge, *max_unavailable),
            ),
            Action::Scale {
                namespace,
                workload,
                replicas,
            } => Command::Scale(workload_id(namespace, workload)?, *replicas),
            Action::DeleteWorkload {
                namespace,
                workload,
                orphan,
            } => Command::DeleteWorkload {
                workload: workload_id(namespace, workload)?,
                orphan: *orphan,
            },
            Action::PowerOff { node } => Command::PowerOff(node_id(node)?),
            Action::PowerOn { node } => Command::PowerOn(node_id(node)?),
            Action::Disconnect { node } => Command::Disconnect(node_id(node)?),
            Action::Connect { node } => Command::Connect(node_id(node)?),
            Action::TaintOutOfService { node, effect } => {
                let effect = match effect {
                    Some(TaintEffectInput::NoSchedule) => TaintEffect::NoSchedule,
                    Some(TaintEffectInput::NoExecute) | None => TaintEffect::NoExecute,
                };
                Command::TaintOutOfService(node_id(node)?, effect)
            }
            Action::Untaint { node } => Command::RemoveOutOfServiceTaint(node_id(node)?),
            Action::Cordon { node } => Command::Cordon(node_id(node)?),
            Action::Uncordon { node } => Command::Uncordon(node_id(node)?),
            Action::DeleteNode { node } => Command::DeleteNode(node_id(node)?),
            Action::Join(node) => Command::RegisterNode(node.to_model()),
            Action::RestartControllers {} => Command::RestartControllers,
            Action::StartApiOutage {} => Command::StartApiOutage,
            Action::EndApiOutage {} => Command::EndApiOutage,
            Action::RemoveAttachment { volume, node } => {
                Command::RemoveAttachment(volume_id(volume)?, node_id(node)?)
            }
            Action::DropCallResponse { volume, node } => {
                Command::DropCallResponse(volume_id(volume)?, node_id(node)?)
            }
            Action::FailCall { volume, node } => {
                Command::FailCall(volume_id(volume)?, node_id(node)?)
            }
            Action::Advance { by } => Command::Advance(step_duration(context, *by)?),
            Action::Settle { within } => Command::Settle(step_duration(context, *within)?),
        })
    }

    fn created_id(events: &[Event]) -> Option<PodId> {
        events
            .iter()
            .find(|event| event.kind == EventKind::PodCreated)
            .and_then(|event| event.refs.pod)
    }

    fn observe(world: &World, aliases: &Aliases<PodId>) -> Fact {
        facts::observe(world, aliases)
    }
}

fn setup_actions<T: Clone>(
    objects: &[Spanned<T>],
    create: fn(T) -> Action,
) -> impl Iterator<Item = Spanned<Action>> {
    objects.iter().map(move |object| Spanned {
        location: object.location,
        value: create(object.value.clone()),
    })
}

fn step_duration(context: &Context<'_>, Duration(duration): Duration) -> Result<Millis> {
    if duration > Millis::hours(MAX_STEP_HOURS) {
        let message = format!("a step can advance the clock by at most {MAX_STEP_HOURS}h");
        return Err(context.location.error(message));
    }
    Ok(duration)
}

fn resolve_pod(context: &Context<'_>, namespace: &Namespace, name: &NameRef) -> Result<PodId> {
    let world = context.world;
    let namespace = namespace.get();
    let found = context
        .alias(name)
        .or_else(|| world.pod_named(&namespace, &name.get()));
    let pods = world
        .pods()
        .filter(|(_, pod)| pod.spec.namespace == namespace)
        .map(|(id, pod)| (id, pod.name.as_str()));
    context.resolve_latest("pod", name, found, pods, PodId::UNKNOWN)
}

fn resolve_claim(context: &Context<'_>, namespace: &Namespace, name: &NameRef) -> Result<ClaimId> {
    let world = context.world;
    let namespace = namespace.get();
    let found = world.claim_named(&namespace, &name.get());
    let claims = world
        .claims()
        .filter(|(_, claim)| claim.spec.namespace == namespace)
        .map(|(id, claim)| (id, claim.spec.name.as_str()));
    context.resolve_latest("claim", name, found, claims, ClaimId::UNKNOWN)
}

fn resolve_workload(
    context: &Context<'_>,
    namespace: &Namespace,
    name: &NameRef,
) -> Result<WorkloadId> {
    let found = context.world.workload_named(&namespace.get(), &name.get());
    let names = context
        .world
        .workloads()
        .map(|(_, workload)| workload.name().as_str());
    context.resolve("workload", name, found, names, WorkloadId::UNKNOWN)
}

fn resolve_node(context: &Context<'_>, name: &NameRef) -> Result<NodeId> {
    let found = context.world.node_named(&name.get());
    let names = context
        .world
        .nodes()
        .map(|(_, node)| node.spec.name.as_str());
    context.resolve("node", name, found, names, NodeId::UNKNOWN)
}

fn resolve_volume(context: &Context<'_>, name: &NameRef) -> Result<VolumeId> {
    let found = context.world.volume_named(&name.get());
    let names = context
        .world
        .volumes()
        .map(|(_, volume)| volume.spec.name.as_str());
    context.resolve("volume", name, found, names, VolumeId::UNKNOWN)
}

fn resolve_class(context: &Context<'_>, name: &NameRef) -> Result<ClassId> {
    let names = context
        .world
        .classes()
        .iter()
        .map(|class| class.name.as_str());
    let classes = (0..).map(ClassId::from_index).zip(names);
    context.resolve_latest("class", name, None, classes, ClassId::UNKNOWN)
}
