//! Simulates late binding, which mounts a volume into a sandbox that is already running. It
//! follows a guide to late binding in GKE Agent Sandbox ("the guide" in this module; see the
//! README).
//!
//! A SandboxWarmPool (the *pool*) starts sandboxes before they are requested. After a SandboxClaim
//! (a *claim*, not to be confused with a PVC) adopts one, a daemon on the node mounts the volume of
//! the user's session into the running pod, bypassing the kubelet. The files are safe only if the
//! *orchestrator*, which starts and ends sessions, performs its steps in the right order. Each
//! ordering constraint is a *guard* here. Guards can be bypassed, and the state then reports the
//! consequences as [`Violation`]s.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::sandbox::{Cascade, Command, Rule, Violation, presets};
//!
//! // Start a session, with the steps in the correct order.
//! let mut world = presets::warm_world();
//! for command in [presets::claim(1), presets::volume(1)] {
//!     world.apply(&command).expect("the name is unused");
//! }
//! world.run_until_stable();
//! let (claim, volume, pod) = (presets::SESSION, presets::VOLUME, presets::POD);
//! while let Some(step) = world.next_start_step(claim, volume) {
//!     world.apply(&step).expect("the steps are in order");
//!     world.run_until_stable();
//! }
//! world.apply(&Command::Write { pod }).expect("the volume is mounted");
//!
//! // Removing the finalizers before the volume is unmounted is rejected.
//! let delete = Command::DeleteClaim { claim, cascade: Cascade::Background };
//! world.apply(&delete).expect("the claim exists");
//! let remove_finalizers = Command::RemoveFinalizers { claim };
//! let rejection = world.apply(&remove_finalizers).expect_err("the volume is still mounted");
//! assert_eq!(rejection.rule, Rule::FinalizerBeforeUnmount);
//!
//! // Bypassing the guard loses the files.
//! let bypass = Command::BypassGuard { guard: rejection.rule, bypass: true };
//! world.apply(&bypass).expect("any guard can be bypassed");
//! world.apply(&remove_finalizers).expect("the guard is bypassed");
//! world.run_until_stable();
//! assert_eq!(world.violations(), [Violation::FilesWiped(volume), Violation::EmptyDirStuck(pod)]);
//! ```
//!
//! The orchestrator can observe only mount tables and API objects. It cannot distinguish a
//! powered-off node from a partitioned one, or see that a lazily unmounted volume is still in use.
//! [`World::writers`] returns the pods that can really write.
//!
//! Not modeled:
//! - Time and timeouts. The `late-binding` lesson shows the latency of each step.
//! - Changes to the template or the pool, `volumeClaimTemplates`, and resuming a suspended sandbox.
//! - Failures of the daemon.
//! - Taint-based eviction from an unreachable node, because warm pods tolerate those taints.
//! - Snapshots, quotas on a shared volume, multiple namespaces, Services and network policies.
//! - The daemon's own authentication, and a daemon that recreates a pod directory that the kubelet
//!   has removed.
//! - Mounts that an agent creates.
//! - Open files. Only the agent's working directory keeps a mount busy.
//! - Status conditions, whose information is in the objects' fields instead.

mod api;
pub mod presets;
mod simulation;
mod state;

pub use api::command::Command;
pub use api::event::Event;
pub use api::object::{
    Agent, Claim, ContainerState, Cwd, EmptyDirRemoval, FileServer, Mount, MountPoint, Node,
    NodeHealth, Pod, Pool, Sandbox, SandboxOwner, SandboxPhase, Volume, VolumePhase, VolumeWrite,
    WipeExtent, WriteKind,
};
pub use api::rule::{ObjectRefs, Rejection, Rule};
pub use api::spec::{
    Cascade, ClaimId, ClaimSpec, FileOwner, MountMethod, MountMode, MountPropagation, MountTarget,
    PodId, ReadyLocation, Runtime, SandboxId, ShutdownPolicy, TamperAction, Template, VolumeId,
    VolumeSpec,
};
pub use state::violation::Violation;
pub use state::visibility::MountView;
pub use state::world::{Setup, World};
