//! How a simulation makes the choices that Kubernetes leaves open.

use crate::names::NodeId;

/// How the scheduler picks among the feasible nodes, and how a provisioner picks the zone of a
/// volume with immediate binding. A real cluster can make any of these choices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Placement {
    /// Scores the nodes roughly as the default scheduler does, which spreads the pods.
    #[default]
    Scored,
    /// Prefers this node for pods, and its zone for volumes. A pod that does not fit there is
    /// scheduled to the feasible node with the most pods.
    Packed(NodeId),
    /// Makes a pseudorandom choice that is determined by this seed.
    Arbitrary(u32),
}
