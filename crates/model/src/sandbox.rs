//! Late binding: a volume that arrives after the sandbox has started.
//!
//! Sandboxes are kept warm in a pool; a claim takes one, and only then is the volume of the
//! session mounted into the running pod, on the node, behind the back of Kubernetes. What protects
//! the files in between is an order of steps, kept by an orchestrator. Each step is a guard here,
//! and one can go past it: the state then shows what follows, as a [`Harm`].
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::sandbox::{Cascade, Command, Harm, Rule, board};
//!
//! // A session at work, as a careful orchestrator sets it up.
//! let mut world = presets::board();
//! for command in [presets::claim(1), presets::volume(1)] {
//!     world.apply(&command).expect("nothing is in its way");
//! }
//! world.settled();
//! let (claim, volume, pod) = (presets::SESSION, presets::VOLUME, presets::POD);
//! while let Some(next) = world.next_to_use(claim, volume) {
//!     world.apply(&next).expect("each step is allowed in its turn");
//!     world.settled();
//! }
//! world.apply(&Command::Write { pod }).expect("it works on its volume");
//!
//! // Letting go before the volume is unmounted is refused ...
//! world.apply(&Command::DeleteClaim { claim, cascade: Cascade::Background }).expect("it may end");
//! let refusal = world.apply(&Command::Release { claim }).expect_err("it is mounted");
//! assert_eq!(refusal.rule, Rule::FinalizerBeforeUnmount);
//!
//! // ... and whoever goes past the guard loses the files.
//! world.apply(&Command::Pass { guard: refusal.rule, past: true }).expect("anybody can");
//! world.apply(&Command::Release { claim }).expect("now it is allowed");
//! world.settled();
//! assert_eq!(world.harms(), [Harm::FilesWiped(volume), Harm::Stuck(pod)]);
//! ```
//!
//! The orchestrator knows what tables of mounts and objects tell, and no more: a node that is off
//! and one that is out of reach look alike to it, and what lingers in no table it does not see.
//! Whether an agent can really write is another question, and [`World::writers`] answers it.
//!
//! Left out here: a clock (the five minutes after which a pool gives a member up and the two
//! seconds for which a claim waits are moves; the `late-binding` lesson has the times of the way); removal of
//! pods from a silent node by taints, which warm pods tolerate; snapshots; quotas of a shared
//! volume; several namespaces; the daemon's own authentication; services and network policies;
//! mounts that an agent makes; a daemon that makes the directory of a pod again that the kubelet
//! has removed. An agent holds its volume by its working directory, which stands for open files
//! as well. Conditions are not spelled out: what they say is in the fields.

mod api;
pub mod presets;
mod simulation;
mod state;

pub use api::command::{Actor, Command};
pub use api::event::Event;
pub use api::object::{
    Agent, Claim, ContainerState, Cwd, EmptyDirRemoval, FileServer, Mount, MountPoint, Node,
    NodeHealth, Pod, Pool, Sandbox, SandboxOwner, SandboxPhase, Volume, VolumePhase, Wiped,
};
pub use api::rule::{ObjectRefs, Rejection, Rule, Source};
pub use api::spec::{
    Cascade, ClaimId, ClaimSpec, FileOwner, MountMethod, MountMode, MountPropagation, MountTarget,
    PodId, ReadyLocation, Runtime, SandboxId, ShutdownPolicy, TamperAction, Template,
    UpdateStrategy, VolumeId, VolumeSpec,
};
pub use state::harm::{HARM_SLUGS, Harm};
pub use state::visibility::MountView;
pub use state::world::{Setup, World};
