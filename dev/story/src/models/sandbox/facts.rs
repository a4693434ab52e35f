//! The facts of the `sandbox` model: the values that a story (a YAML test scenario) can assert in
//! `expect`.
//!
//! Here, a claim is a SandboxClaim, not a PVC. See [`tsunagu_model::sandbox`] for the other terms.

use crate::expect::{ClaimName, Count, Fact, List, Literal, Map, NodeName, Variant, facts};
use crate::format::{Keyword, Name, Set};
use serde::Deserialize;
use std::collections::BTreeSet;
use tsunagu_model::sandbox::{
    Agent, Claim, ContainerState, Cwd, EmptyDirRemoval, FileOwner, MountView, PodId, Sandbox,
    SandboxOwner, SandboxPhase, Violation, Volume, VolumeId, VolumePhase, WipeExtent, World,
};

facts! {
    pub(crate) struct Facts {
        /// SandboxClaims by name.
        claims: Map<ClaimName, ClaimFacts>,
        sandboxes: Map<Name, SandboxFacts>,
        pods: Map<Name, PodFacts>,
        volumes: Map<Name, VolumeFacts>,
        /// The number of unclaimed sandboxes in the pool.
        members: Count,
        /// The safety invariants that are violated, such as `files-wiped`. Stories name only the
        /// kind of violation, not the affected pod or volume.
        harms: Set<Variant<Violation>>,
        /// The kinds of the events of the latest step, such as `cold-started`.
        events: List<Name>,
    }

    struct ClaimFacts {
        phase: Literal<ClaimPhase>,
        /// The sandbox that the claim adopted from the pool, or that was created for it.
        sandbox: Name,
        /// The volume that is assigned to the claim.
        volume: Name,
        /// Whether the claim has the orchestrator's finalizer.
        finalizer: bool,
    }

    struct SandboxFacts {
        /// The claim that owns the sandbox, or `absent` if the pool does.
        claim: ClaimName,
        /// Whether the claim took the sandbox from the pool or started a new one.
        launch_type: Literal<LaunchType>,
        operating_mode: Literal<OperatingMode>,
    }

    struct PodFacts {
        node: NodeName,
        containers: Literal<ContainerStateFact>,
        /// Whether the pod is in the Failed phase.
        failed: bool,
        terminating: bool,
        /// Whether the pod has the orchestrator's finalizer.
        finalizer: bool,
        /// The number of pods that have been created with this name.
        times_created: Count,
        /// The volumes that the node has mounted for the pod, with the topmost last.
        mounts: List<Name>,
        /// The volume that the container sees at the `user_data` mount point.
        visible_volume: Name,
        /// Whether the `.ready` marker file exists in the emptyDir.
        ready: bool,
        agent: Literal<AgentState>,
        /// The volume that contains the agent's working directory.
        working_volume: Name,
        /// The progress of removing the emptyDir.
        empty_dir: Literal<EmptyDirState>,
        /// Whether some of the session's data exists only in the emptyDir.
        has_local_data: bool,
    }

    struct VolumeFacts {
        phase: Literal<Phase>,
        /// The number of pre-existing files that remain.
        files: Count,
        /// The owner of the files.
        files_owner: Literal<Keyword<FileOwner>>,
        /// The pods whose data is on the volume.
        written_by: Set<Name>,
        /// The pods that can currently write to the volume.
        writers: Set<Name>,
        /// Whether the `.ready` marker file exists on the volume.
        ready: bool,
        /// How much of the data the kubelet deleted.
        wiped: Literal<WipedData>,
    }
}

#[derive(Deserialize)]
enum ClaimPhase {
    Claiming,
    Assigned,
    Terminating,
    Expired,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum LaunchType {
    Warm,
    Cold,
}

#[derive(Deserialize)]
enum OperatingMode {
    Running,
    Suspended,
    Expired,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum ContainerStateFact {
    Unscheduled,
    Starting,
    Running,
    Stopped,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum AgentState {
    Waiting,
    Working,
    Exited,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum EmptyDirState {
    Present,
    BeingRemoved,
    Stuck,
    Removed,
}

#[derive(Deserialize)]
enum Phase {
    Pending,
    Bound,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum WipedData {
    None,
    Partial,
    All,
}

pub(super) fn observe(world: &World) -> Fact {
    let claims = world
        .claims()
        .iter()
        .map(|claim| (claim.spec.name.as_str(), observe_claim(world, claim)));
    let sandboxes = world
        .sandboxes()
        .iter()
        .map(|sandbox| (sandbox.name.as_str(), observe_sandbox(world, sandbox)));
    let pods = world
        .pod_ids()
        .map(|id| (world.pod_name(id).as_str(), observe_pod(world, id)));
    let volumes = world
        .volume_ids()
        .zip(world.volumes())
        .map(|(id, volume)| (volume.spec.name.as_str(), observe_volume(world, id, volume)));
    let unclaimed = world.sandboxes().iter().filter(|sandbox| {
        sandbox.owner == SandboxOwner::Pool && sandbox.phase != SandboxPhase::Deleted
    });
    let violations: BTreeSet<&str> = world
        .violations()
        .into_iter()
        .map(|violation| violation.as_str())
        .collect();
    Fact::record([
        ("claims", Fact::by_name(claims)),
        ("sandboxes", Fact::by_name(sandboxes)),
        ("pods", Fact::by_name(pods)),
        ("volumes", Fact::by_name(volumes)),
        ("members", Fact::count(unclaimed.count())),
        ("harms", Fact::texts(violations)),
    ])
}

fn observe_claim(world: &World, claim: &Claim) -> Fact {
    if claim.removed {
        return Fact::Absent;
    }
    let sandbox = claim.sandbox.map(|id| &world.sandboxes()[id.index()]);
    let phase = match sandbox.map(|sandbox| sandbox.phase) {
        _ if claim.deletion.is_some() => "Terminating",
        _ if claim.expired => "Expired",
        None | Some(SandboxPhase::Deleted) => "Claiming",
        Some(_) => "Assigned",
    };
    let sandbox_name = sandbox.map(|sandbox| &sandbox.name);
    let volume_name = claim
        .volume
        .map(|id| &world.volumes()[id.index()].spec.name);
    Fact::record([
        ("phase", Fact::text(phase)),
        ("sandbox", Fact::optional(sandbox_name)),
        ("volume", Fact::optional(volume_name)),
        ("finalizer", Fact::Bool(claim.finalizer)),
    ])
}

fn observe_sandbox(world: &World, sandbox: &Sandbox) -> Fact {
    let mode = match sandbox.phase {
        SandboxPhase::Deleted => return Fact::Absent,
        SandboxPhase::Running => "Running",
        SandboxPhase::Suspended => "Suspended",
        SandboxPhase::Expired => "Expired",
    };
    let claim = match sandbox.owner {
        SandboxOwner::Pool => None,
        SandboxOwner::Claim(claim) => Some(&world.claims()[claim.index()].spec.name),
    };
    let launch_type = sandbox.warm.map(|warm| if warm { "warm" } else { "cold" });
    Fact::record([
        ("claim", Fact::optional(claim)),
        ("launchType", Fact::optional(launch_type)),
        ("operatingMode", Fact::text(mode)),
    ])
}

fn observe_pod(world: &World, id: PodId) -> Fact {
    let pod = &world.pods()[id.index()];
    if pod.removed {
        return Fact::Absent;
    }
    let same_name = world
        .pod_ids()
        .filter(|other| world.pod_name(*other) == world.pod_name(id));
    let containers = match pod.containers {
        ContainerState::Unscheduled => "unscheduled",
        ContainerState::Starting => "starting",
        ContainerState::Running => "running",
        ContainerState::Stopped => "stopped",
    };
    let (agent, working_volume) = match pod.agent {
        Agent::Waiting => ("waiting", None),
        Agent::Exited => ("exited", None),
        Agent::Working(Cwd::Directory) => ("working", None),
        Agent::Working(Cwd::Volume { volume, .. }) => ("working", Some(volume)),
    };
    let empty_dir = match pod.removal {
        EmptyDirRemoval::NotStarted => "present",
        EmptyDirRemoval::InProgress(_) => "being-removed",
        EmptyDirRemoval::Stuck => "stuck",
        EmptyDirRemoval::Done => "removed",
    };
    let visible_volume = match world.mount_view(pod) {
        MountView::Volume(mount) => Some(mount.volume),
        MountView::Directory | MountView::Internal => None,
    };
    let volume_name = |id: VolumeId| &world.volumes()[id.index()].spec.name;
    let node = pod.node.map(|node| &world.nodes()[node.index()].name);
    let mounts = pod.mounts.iter().map(|mount| volume_name(mount.volume));

    Fact::record([
        ("node", Fact::optional(node)),
        ("containers", Fact::text(containers)),
        ("failed", Fact::Bool(pod.failed)),
        ("terminating", Fact::Bool(pod.terminating)),
        ("finalizer", Fact::Bool(pod.finalizer)),
        ("timesCreated", Fact::count(same_name.count())),
        ("mounts", Fact::texts(mounts)),
        (
            "visibleVolume",
            Fact::optional(visible_volume.map(volume_name)),
        ),
        ("ready", Fact::Bool(pod.has_ready_file)),
        ("agent", Fact::text(agent)),
        (
            "workingVolume",
            Fact::optional(working_volume.map(volume_name)),
        ),
        ("emptyDir", Fact::text(empty_dir)),
        ("hasLocalData", Fact::Bool(pod.has_local_work)),
    ])
}

fn observe_volume(world: &World, id: VolumeId, volume: &Volume) -> Fact {
    let phase = match volume.phase {
        VolumePhase::Pending => "Pending",
        VolumePhase::Bound => "Bound",
        VolumePhase::Deleted => return Fact::Absent,
    };
    let wiped = match volume.wiped {
        WipeExtent::None => "none",
        WipeExtent::Partial => "partial",
        WipeExtent::Full => "all",
    };
    let written_by = volume.written_by.iter().copied();
    Fact::record([
        ("phase", Fact::text(phase)),
        ("files", Fact::count(volume.initial_files as usize)),
        ("filesOwner", Fact::text(volume.files_owner.as_str())),
        ("writtenBy", unique_pod_names(world, written_by)),
        ("writers", unique_pod_names(world, world.writers(id))),
        ("ready", Fact::Bool(volume.has_ready_file)),
        ("wiped", Fact::text(wiped)),
    ])
}

fn unique_pod_names(world: &World, pods: impl Iterator<Item = PodId>) -> Fact {
    let names: BTreeSet<&str> = pods.map(|pod| world.pod_name(pod).as_str()).collect();
    Fact::texts(names)
}
