//! Turns observed objects and manifests into a simulated cluster.
//!
//! [`snapshot()`] converts everything that `tsunagu_parser` has read, an [`Index`] converts a
//! [`Slice`] of it, and [`manifests`] converts objects that do not exist yet. [`coverage`] finds
//! what the model leaves out, and [`request`] turns kubectl's taints into its commands.
//!
//! The other modules report results under the names of the input, for `why`, `what-if` and `check`
//! alike: [`ObjectRef`] for objects, [`text`] for sentences and [`shell`] for commands.
//!
//! ```
//! use tsunagu_model::cluster::World;
//!
//! let observed = tsunagu_parser::read(
//!     "NAME     STATUS   ROLES    AGE   VERSION\n\
//!      node-a   Ready    <none>   9d    v1.34.3\n",
//! );
//! let snapshot = tsunagu_convert::snapshot(&observed).expect("every object has a name");
//! let world = World::from_snapshot(snapshot).expect("the objects are consistent");
//! assert_eq!(world.nodes().count(), 1);
//! ```

pub mod coverage;
pub mod manifests;
mod reference;
pub mod shell;
mod snapshot;
pub mod text;

pub use reference::{ObjectRef, VolumeRef};
pub use snapshot::{
    AffinityScope, EarlierData, Index, Likeness, Slice, affinity, claim, class, is_accessible,
    is_same_topology, is_zone_key, likeness, mismatches, name, name_ordinal, namespace, node,
    ordinal, pod_id, policy, replica_claims, reserved_mismatches, snapshot, volume, workload_key,
};
pub use tsunagu_manifests::request;
