//! The rules of the outage simulation, which reject a command or explain why requests fail. The
//! simulation combines the quorum and cluster models, which define their own rules.

use alloc::sync::Arc;
use tsunagu_model::rules;

rules! {
    /// A rule of the outage simulation, in order of precedence.
    pub enum Rule;

    /// The failure domain does not exist.
    UnknownDomain "unknown-domain" "Tsunagu" "an outage must refer to failure domains of the layout";
    /// The outage has no failed domains.
    NoFailedDomains "no-failed-domains" "Tsunagu" "an outage must include at least one failure domain";

    /// The load balancer itself is down.
    LoadBalancerDown "load-balancer-down" "kubernetes.io/docs" "setup/production-environment/tools/kubeadm/high-availability: create load balancer for kube-apiserver";
    /// No endpoint responds, because no pod is running or its dependencies are down.
    NoWorkingEndpoints "no-working-endpoints" "kubernetes" "pkg/proxy: traffic goes to the ready endpoints of EndpointSlices";
    /// Pods are running, but the load balancer has no network path to them.
    NoRoute "no-route" "kubernetes.io/docs" "concepts/cluster-administration/networking: the cluster must provide the network between nodes";
    /// Some endpoints do not respond and have not been removed yet.
    StaleEndpoints "stale-endpoints" "kubernetes" "pkg/controller/endpointslice: endpoints follow the pods' Ready condition, which requires an API write";
    /// A volume's storage backend is down, so the pods that use it hang.
    StorageDown "storage-down" "Linux" "block and NFS I/O blocks until the server returns; a blocked pod stays Running";
}

/// The reason why a command was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{}", self.rule())]
pub enum Rejection {
    /// See [`Rule::UnknownDomain`].
    UnknownDomain {
        /// The name of the domain, if it was specified by name.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::NoFailedDomains`].
    NoFailedDomains,
}

impl Rejection {
    /// Returns the rule that caused the rejection.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Rejection::UnknownDomain { .. } => Rule::UnknownDomain,
            Rejection::NoFailedDomains => Rule::NoFailedDomains,
        }
    }
}
