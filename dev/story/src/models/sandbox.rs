//! The adapter for [`tsunagu_model::sandbox`].

mod facts;
mod input;

use crate::error::Result;
use crate::expect::Fact;
use crate::format::{Keyword, NameRef, Names};
use crate::runner::{self, Aliases, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, Given};
use tsunagu_model::Model;
use tsunagu_model::names::NodeId;
use tsunagu_model::sandbox::{
    Cascade, ClaimId, ClaimSpec, Command, Event, FileServer, MountMethod, MountMode,
    MountPropagation, MountTarget, Node, PodId, Pool, ReadyLocation, Rule, Runtime, SandboxId,
    Setup, ShutdownPolicy, Template, VolumeId, VolumeSpec, World,
};

/// The maximum number of replicas in a pool, and of files on a volume.
const MAX_COUNT: u32 = 1_000_000;

pub(crate) struct Adapter;

type Context<'a> = runner::Context<'a, Adapter>;

impl ModelAdapter for Adapter {
    type World = World;
    type Given = Given;
    type Action = Action;
    type Facts = facts::Facts;
    type AliasId = ();

    const NAME: &'static str = "sandbox";

    fn rules() -> Vec<&'static str> {
        Rule::ALL.iter().map(|rule| rule.as_str()).collect()
    }

    fn declare_names(given: &Given, actions: &[&Action], names: &mut Names) -> Result<()> {
        for action in actions {
            if let Action::CreateClaim(claim) = action {
                names.declare("claim", &claim.name);
            }
        }
        names.declare_unique("node", given.nodes.iter().map(|node| &node.name))
    }

    fn initial_world(given: &Spanned<Given>, _variant: usize) -> Result<World> {
        let mut template = Template::LATE_BINDING;
        if let Some(changes) = &given.template {
            template = edit_template(template, changes);
            if template.runtime == Runtime::Gvisor
                && template.propagation == MountPropagation::Bidirectional
            {
                let message = "gVisor does not support `Bidirectional` mount propagation";
                return Err(changes.location.error(message));
            }
        }

        let nodes = given.nodes.iter().map(|node| Node {
            shared_mounts: node.shared_mounts.unwrap_or(true),
            ..Node::new(node.name.get())
        });
        let mut world = World::new(Setup {
            nodes: nodes.collect(),
            template,
            pool: Pool {
                name: given.pool.name.get(),
                replicas: bounded_count(given.pool.replicas.as_ref(), 1)?,
            },
            storage: FileServer {
                up: true,
                root_squash: given.storage.root_squash,
                mount_method: Keyword::or(given.storage.mount, MountMethod::Nfs),
            },
        });

        world.run_until_stable();
        for guard in given.bypassed_guards.iter() {
            // This command is never rejected.
            let _ = world.apply(&Command::BypassGuard {
                guard: guard.0,
                bypass: true,
            });
        }
        Ok(world)
    }

    fn command(action: &Action, context: &Context<'_>) -> Result<Command> {
        let claim_id = |name| resolve_claim(context, name);
        let node_id = |name| resolve_node(context, name);
        let pod_id = |name| resolve_pod(context, name);
        let sandbox_id = |name| resolve_sandbox(context, name);
        let volume_id = |name| resolve_volume(context, name);
        Ok(match action {
            Action::BypassGuard { guard } => Command::BypassGuard {
                guard: guard.0,
                bypass: true,
            },
            Action::EnforceGuard { guard } => Command::BypassGuard {
                guard: guard.0,
                bypass: false,
            },
            Action::Settle {} => Command::Settle,
            Action::CreateClaim(claim) => Command::CreateClaim {
                spec: claim_spec(claim),
            },
            Action::CreateVolume(volume) => Command::CreateVolume {
                spec: volume_spec(volume)?,
            },
            Action::SelectVolume { claim, volume } => Command::SelectVolume {
                claim: claim_id(claim)?,
                volume: volume_id(volume)?,
            },
            Action::AddFinalizer { pod } => Command::AddFinalizer { pod: pod_id(pod)? },
            Action::BindMount {
                pod,
                volume,
                mode,
                target,
            } => Command::BindMount {
                pod: pod_id(pod)?,
                volume: volume_id(volume)?,
                mode: Keyword::or(*mode, MountMode::ReadWrite),
                target: Keyword::or(*target, MountTarget::Subdirectory),
            },
            Action::SignalReady { pod, location } => Command::SignalReady {
                pod: pod_id(pod)?,
                location: Keyword::or(*location, ReadyLocation::Directory),
            },
            Action::DeleteClaim { claim, cascade } => Command::DeleteClaim {
                claim: claim_id(claim)?,
                cascade: Keyword::or(*cascade, Cascade::Background),
            },
            Action::StopAgent { pod } => Command::StopAgent { pod: pod_id(pod)? },
            Action::Unmount { pod, lazy } => Command::Unmount {
                pod: pod_id(pod)?,
                lazy: *lazy,
            },
            Action::RemoveFinalizers { claim } => Command::RemoveFinalizers {
                claim: claim_id(claim)?,
            },
            Action::RemovePodFinalizer { pod } => Command::RemovePodFinalizer { pod: pod_id(pod)? },
            Action::DeleteVolume { volume } => Command::DeleteVolume {
                volume: volume_id(volume)?,
            },
            Action::Write { pod } => Command::Write { pod: pod_id(pod)? },
            Action::RemoveFiles { pod } => Command::RemoveFiles { pod: pod_id(pod)? },
            Action::Tamper { pod, action } => Command::Tamper {
                pod: pod_id(pod)?,
                action: action.0,
            },
            Action::UnmountInside { pod } => Command::UnmountInside { pod: pod_id(pod)? },
            Action::Suspend { sandbox } => Command::Suspend {
                sandbox: sandbox_id(sandbox)?,
            },
            Action::ExpireSandbox { sandbox } => Command::ExpireSandbox {
                sandbox: sandbox_id(sandbox)?,
            },
            Action::DeleteSandbox { sandbox } => Command::DeleteSandbox {
                sandbox: sandbox_id(sandbox)?,
            },
            Action::ExpireClaim { claim } => Command::ExpireClaim {
                claim: claim_id(claim)?,
            },
            Action::DeletePod { pod, force } => Command::DeletePod {
                pod: pod_id(pod)?,
                force: *force,
            },
            Action::Drain { node } => Command::Drain {
                node: node_id(node)?,
            },
            Action::Evict { pod } => Command::Evict { pod: pod_id(pod)? },
            Action::Restart { pod } => Command::RestartContainer { pod: pod_id(pod)? },
            Action::PowerOff { node } => Command::PowerOff {
                node: node_id(node)?,
            },
            Action::Disconnect { node } => Command::Disconnect {
                node: node_id(node)?,
            },
            Action::RestoreNode { node } => Command::RestoreNode {
                node: node_id(node)?,
            },
            Action::Fence { node } => Command::Fence {
                node: node_id(node)?,
            },
            Action::StorageDown {} => Command::StorageDown,
            Action::StorageUp {} => Command::StorageUp,
            Action::BindClaim { volume } => Command::BindVolume {
                volume: volume_id(volume)?,
            },
            Action::PickSandbox { claim } => Command::PickSandbox {
                claim: claim_id(claim)?,
            },
            Action::AdoptSandbox { claim } => Command::AdoptSandbox {
                claim: claim_id(claim)?,
            },
            Action::RefillPool {} => Command::RefillPool,
            Action::CreatePod { sandbox } => Command::CreatePod {
                sandbox: sandbox_id(sandbox)?,
            },
            Action::SchedulePod { pod, node } => Command::SchedulePod {
                pod: pod_id(pod)?,
                node: node_id(node)?,
            },
            Action::StartContainers { pod } => Command::StartContainers { pod: pod_id(pod)? },
            Action::WakeAgent { pod } => Command::WakeAgent { pod: pod_id(pod)? },
            Action::CollectSandbox { sandbox } => Command::CollectSandbox {
                sandbox: sandbox_id(sandbox)?,
            },
            Action::FinishClaimDeletion { claim } => Command::FinishClaimDeletion {
                claim: claim_id(claim)?,
            },
            Action::StopContainers { pod } => Command::StopContainers { pod: pod_id(pod)? },
            Action::BeginEmptyDirRemoval { pod } => {
                Command::BeginEmptyDirRemoval { pod: pod_id(pod)? }
            }
            Action::FinishEmptyDirRemoval { pod } => {
                Command::FinishEmptyDirRemoval { pod: pod_id(pod)? }
            }
            Action::RemovePod { pod } => Command::RemovePod { pod: pod_id(pod)? },
        })
    }

    fn observe(world: &World, _: &Aliases<()>) -> Fact {
        facts::observe(world)
    }

    fn observe_events(_: &World, events: &[Event]) -> Fact {
        Fact::texts(events.iter().map(super::event_kind))
    }
}

/// Returns the value of an optional field, which must not exceed [`MAX_COUNT`].
fn bounded_count(field: Option<&Spanned<u32>>, default: u32) -> Result<u32> {
    match field {
        Some(count) if count.value > MAX_COUNT => {
            Err(count.location.error(format!("the maximum is {MAX_COUNT}")))
        }
        Some(count) => Ok(count.value),
        None => Ok(default),
    }
}

fn edit_template(base: Template, changes: &input::Template) -> Template {
    Template {
        runtime: Keyword::or(changes.runtime, base.runtime),
        propagation: Keyword::or(changes.mount_propagation, base.propagation),
        force_shared: changes.force_shared.unwrap_or(base.force_shared),
        privileged: changes.privileged.unwrap_or(base.privileged),
        sticky: changes.sticky.unwrap_or(base.sticky),
    }
}

fn claim_spec(claim: &input::SandboxClaim) -> ClaimSpec {
    ClaimSpec {
        name: claim.name.get(),
        finalizer: claim.finalizer.unwrap_or(true),
        shutdown: Keyword::or(claim.shutdown_policy, ShutdownPolicy::Retain),
    }
}

fn volume_spec(volume: &input::Volume) -> Result<VolumeSpec> {
    let defaults = VolumeSpec::new(volume.name.get());
    Ok(VolumeSpec {
        owner: Keyword::or(volume.files_owner, defaults.owner),
        files: bounded_count(volume.files.as_ref(), defaults.files)?,
        nested: volume.nested.unwrap_or(defaults.nested),
        ..defaults
    })
}

fn resolve_claim(context: &Context<'_>, name: &NameRef) -> Result<ClaimId> {
    let world = context.world;
    let claims = world
        .claim_ids()
        .zip(world.claims().iter().map(|claim| claim.spec.name.as_str()));
    let found = world.claim_named(&name.get());
    context.resolve_latest("claim", name, found, claims, ClaimId::UNKNOWN)
}

fn resolve_sandbox(context: &Context<'_>, name: &NameRef) -> Result<SandboxId> {
    let world = context.world;
    let found = world.sandbox_named(&name.get());
    let names = world
        .sandboxes()
        .iter()
        .map(|sandbox| sandbox.name.as_str());
    let sandboxes = world.sandbox_ids().zip(names);
    context.resolve_latest("sandbox", name, found, sandboxes, SandboxId::UNKNOWN)
}

fn resolve_pod(context: &Context<'_>, name: &NameRef) -> Result<PodId> {
    let world = context.world;
    let pods = world.pod_ids().map(|id| (id, world.pod_name(id).as_str()));
    context.resolve_latest("pod", name, None, pods, PodId::UNKNOWN)
}

fn resolve_volume(context: &Context<'_>, name: &NameRef) -> Result<VolumeId> {
    let world = context.world;
    let found = world.volume_named(&name.get());
    let names = world
        .volumes()
        .iter()
        .map(|volume| volume.spec.name.as_str());
    let volumes = world.volume_ids().zip(names);
    context.resolve_latest("volume", name, found, volumes, VolumeId::UNKNOWN)
}

fn resolve_node(context: &Context<'_>, name: &NameRef) -> Result<NodeId> {
    let world = context.world;
    let names = world.nodes().iter().map(|node| node.name.as_str());
    context.resolve(
        "node",
        name,
        world.node_named(&name.get()),
        names,
        NodeId::UNKNOWN,
    )
}
