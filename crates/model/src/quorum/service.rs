//! Which requests each member and API server can serve, and which Kubernetes functions keep
//! working.

use super::placement::MemberId;
use super::world::World;
use crate::time::Timing;
use crate::variants::variants;
use strum::{VariantArray, VariantNames};

/// The requests that one etcd member can serve.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct EndpointStatus {
    /// Whether the member is running.
    pub up: bool,
    /// Whether writes through the member are committed.
    pub writes: bool,
    /// Whether the member serves linearizable reads, which are the default.
    pub linearizable: bool,
    /// Whether the member serves serializable reads from its local data.
    pub serializable: bool,
    /// Whether serializable reads may be stale, because the member cannot reach the leader.
    pub stale: bool,
}

/// The status of one Kubernetes API server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ApiServerStatus {
    /// Whether the API server is running.
    pub up: bool,
    /// Whether the API server can serve writes and up-to-date reads.
    pub serving: bool,
}

/// How long an API server that has lost etcd keeps serving reads from its watch cache. etcd ends
/// the watch after 4 to 5 s, and the cache is used for another 30 s.
///
/// Kubernetes does not guarantee this behavior. The values come from reading the code (apiserver
/// `storage/cacher`, client-go `reflector.go`), not from measurements.
pub const CACHED_READS: Timing = Timing::secs(30, 35, 40);

/// A function that a Kubernetes cluster provides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum ClusterFunction {
    /// Running pods keep running.
    RunningPods,
    /// Crashed containers are restarted on their node.
    ContainerRestarts,
    /// Service addresses and cluster DNS keep working with their last known state.
    ExistingServices,
    /// Creating pods, scaling and rollouts.
    NewPods,
    /// Endpoints are updated as pods start, stop or fail.
    EndpointUpdates,
    /// Failed nodes are detected and their pods are replaced.
    NodeFailures,
    /// Volumes are attached, detached and provisioned.
    VolumeOperations,
    /// Certificates and tokens are renewed.
    CredentialRenewal,
}

impl ClusterFunction {
    /// All functions, starting with those that depend least on the control plane.
    pub const ALL: [ClusterFunction; 8] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Returns `true` if the function keeps working while no API server can write. Source: the
    /// Kubernetes documentation on operating etcd clusters.
    #[must_use]
    pub const fn works_without_writes(self) -> bool {
        matches!(
            self,
            ClusterFunction::RunningPods
                | ClusterFunction::ContainerRestarts
                | ClusterFunction::ExistingServices
        )
    }
}

impl World {
    /// Returns which requests a member can serve, after any pending election.
    #[must_use]
    pub fn endpoint(&self, id: MemberId) -> EndpointStatus {
        let reach = self.reachability();
        if !reach.up.contains(id) {
            return EndpointStatus::default();
        }
        let reaches_leader = self
            .leader
            .is_some_and(|leader| reach.reachable_from(id).contains(leader));
        // A learner serves only serializable reads.
        let is_voter = self.placement.voters().contains(id);
        EndpointStatus {
            up: true,
            writes: reaches_leader && is_voter,
            linearizable: reaches_leader && is_voter,
            serializable: true,
            stale: !reaches_leader,
        }
    }

    /// Returns the status of the API server on the node of the voting member with this index among
    /// the voters. As in kubeadm's stacked topology, it uses only that member.
    #[must_use]
    pub fn api_server_status(&self, index: usize) -> ApiServerStatus {
        let Some(id) = self.placement.voters().iter().nth(index) else {
            return ApiServerStatus::default();
        };
        let dependencies = &self.placement.members[id.index()].dependencies;
        ApiServerStatus {
            up: dependencies.is_satisfied(self.failed),
            serving: self.endpoint(id).writes,
        }
    }

    /// Returns `true` if the function is available. Every function is available as long as some
    /// API server can write.
    #[must_use]
    pub fn is_available(&self, function: ClusterFunction) -> bool {
        function.works_without_writes()
            || self
                .placement
                .voters()
                .iter()
                .any(|id| self.endpoint(id).writes)
    }
}
