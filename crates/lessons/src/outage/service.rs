//! Request availability. A load balancer forwards requests to the endpoints listed in the API.

use super::rule::Rule;
use strum::{IntoStaticStr, VariantNames};
use tsunagu_model::names::NodeId;

/// A pod from the point of view of a load balancer.
pub(super) struct Endpoint {
    pub(super) node: NodeId,
    /// The pod is a ready endpoint.
    pub(super) ready: bool,
    /// The pod's process is running and can reach its volumes.
    pub(super) working: bool,
    /// The pod's process is running but blocked on volume I/O.
    pub(super) hung: bool,
}

/// The availability of one workload through one load balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Availability {
    /// All requests succeed.
    All,
    /// Some requests succeed.
    Some(Rule),
    /// No request succeeds.
    None(Rule),
}

impl Availability {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the reason why requests fail, if any do.
    #[must_use]
    pub const fn rule(self) -> Option<Rule> {
        match self {
            Availability::All => None,
            Availability::Some(rule) | Availability::None(rule) => Some(rule),
        }
    }

    /// Derives the availability from a workload's pods. `reaches` returns whether the load balancer
    /// has a network path to a pod.
    pub(super) fn from_endpoints(
        balancer_up: bool,
        pods: &[Endpoint],
        reaches: impl Fn(&Endpoint) -> bool,
    ) -> Availability {
        if !balancer_up {
            return Availability::None(Rule::LoadBalancerDown);
        }
        let ready = || pods.iter().filter(|pod| pod.ready);
        let responding = ready().filter(|pod| pod.working && reaches(pod)).count();
        let any_hung = ready().any(|pod| pod.hung && reaches(pod));
        if responding > 0 && responding == ready().count() {
            Availability::All
        } else if responding > 0 && any_hung {
            Availability::Some(Rule::StorageDown)
        } else if responding > 0 {
            Availability::Some(Rule::StaleEndpoints)
        } else if any_hung {
            Availability::None(Rule::StorageDown)
        } else if pods.iter().any(|pod| pod.working && !reaches(pod)) {
            Availability::None(Rule::NoRoute)
        } else {
            Availability::None(Rule::NoWorkingEndpoints)
        }
    }
}

/// Whether the API is writable, and whether requests are served. The two are independent: a cluster
/// can have quorum and serve no requests, or serve all requests without quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
#[allow(missing_docs, reason = "the variant names are self-explanatory")]
pub enum Outcome {
    #[strum(serialize = "ok")]
    QuorumAndService,
    #[strum(serialize = "partial-service")]
    QuorumAndPartialService,
    #[strum(serialize = "no-service")]
    QuorumOnly,
    #[strum(serialize = "no-quorum")]
    ServiceOnly,
    #[strum(serialize = "no-quorum-partial-service")]
    PartialServiceOnly,
    #[strum(serialize = "no-quorum-no-service")]
    Neither,
}

impl Outcome {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
