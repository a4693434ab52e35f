//! The volume lifecycle, driven step by step: claim, provision, attach and mount. It follows the
//! chapter "CSI and volumes" of the book *sharin* ("the chapter" below; see the README).
//!
//! A PVC requests storage, and a PV provides it. Three operations connect them to a process, each
//! with its own scope: a volume is provisioned once, attached per *node* and mounted per *pod*.
//!
//! A PVC with an unknown StorageClass is rejected, as in the chapter. A real cluster accepts it and
//! leaves it Pending.
//!
//! After a force detach, each pod that had the volume mounted is *unconfirmed*: it may still be
//! writing. This state never expires, because nothing shows whether the pod has stopped. It ends
//! only with a mount or an unmount for that pod, or when the volume is deleted.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::names::{Name, Zone};
//! use tsunagu_model::volume::{
//!     AccessMode, ClaimSpec, Command, Node, ReclaimPolicy, StorageClass, VolumeBindingMode, World,
//! };
//!
//! let name = |text| Name::new(text).expect("the name is valid");
//! let class = StorageClass {
//!     name: name("standard"),
//!     binding_mode: VolumeBindingMode::WaitForFirstConsumer,
//!     reclaim_policy: ReclaimPolicy::Delete,
//! };
//! let node = Node { name: name("node-a"), zone: Zone::new("zone-a").ok() };
//! let mut world = World::new([class], [node]).expect("the names are unique");
//!
//! let spec = ClaimSpec::new(name("data"), name("standard"), 20, AccessMode::ReadWriteOnce);
//! world.apply(&Command::CreateClaim(spec)).expect("the StorageClass exists");
//! let claim = world.claim_named(&name("data")).expect("the PVC exists");
//! assert!(world.volume_of(claim).is_err(), "nothing is provisioned before a node is known");
//!
//! let node = world.node_named(&name("node-a")).expect("the node exists");
//! world.apply(&Command::Attach { claim, node }).expect("provisions in zone-a, then attaches");
//! assert_eq!(world.volume_of(claim).map(|volume| volume.name.as_str()), Ok("pv-1"));
//! ```
//!
//! Not modeled:
//! - Staging (`NodeStageVolume`) between attaching and mounting.
//! - Drivers that do not attach, for which nothing limits the number of nodes.
//! - Attachments that are uncertain because a call timed out.
//! - The nodeAffinity mismatch between a zonal volume and a node without a zone label. As in the
//!   chapter, the volume can be attached to such a node.
//! - Time, node health, and actions that controllers take on their own.
//! - Volume contents, and sizes other than the requested one.
//! - Snapshots, clones, expansion, static provisioning, and the reuse of a Released PV.

#[cfg(feature = "testing")]
mod candidates;
mod command;
mod decide;
mod event;
mod evolve;
mod initial_state;
mod invariants;
mod persistent;
mod rule;
mod spec;
mod world;

pub use crate::Source;
pub use command::Command;
pub use event::Event;
pub use initial_state::InitialState;
pub use persistent::{Attachment, PodRef, Volume, VolumeId, VolumePhase};
pub use rule::{Rejection, Rule};
pub use spec::{
    AccessMode, Claim, ClaimId, ClaimPhase, ClaimSpec, ClassId, Node, ReclaimPolicy, StorageClass,
    VolumeBindingMode,
};
pub use world::{DuplicateName, World};
