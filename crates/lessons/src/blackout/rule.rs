//! Why not: what is refused, and why somebody is not served. Reasons of the three models keep their own rules.

use alloc::sync::Arc;
use tsunagu_model::rules;

rules! {
    /// A rule of the joint between the models, by precedence.
    pub enum Rule;

    /// There is no such domain.
    UnknownDomain "unknown-domain" "Tsunagu" "a question names domains of the layout";
    /// A question about nothing.
    NothingLost "nothing-lost" "Tsunagu" "a question names one domain at least";

    /// The balancer is lost itself.
    BalancerDown "balancer-down" "kubernetes.io/docs" "setup/production-environment/tools/kubeadm/high-availability: create load balancer for kube-apiserver";
    /// No pod that is in the list answers: none runs, or what it needs is lost.
    NobodyAnswers "nobody-answers" "kubernetes" "pkg/proxy: traffic goes to the ready endpoints of EndpointSlices";
    /// Pods run, and there is no way from the balancer to them.
    NoWay "no-way" "kubernetes.io/docs" "concepts/cluster-administration/networking: the network between nodes is the cluster's own concern";
    /// Some that are in the list do not answer, and nobody has taken them out yet.
    StaleEndpoints "stale-endpoints" "kubernetes" "pkg/controller/endpointslice: the list follows the pods' condition Ready, by a write";
    /// A disk's store is lost: who uses it hangs.
    StoreDown "store-down" "Linux" "block and NFS I/O waits for its server; a pod that waits stays Running";
}

/// A refusal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// See [`Rule::UnknownDomain`].
    UnknownDomain {
        /// The name, where one was given.
        name: Option<Arc<str>>,
    },
    /// See [`Rule::NothingLost`].
    NothingLost,
}

impl Refusal {
    /// The rule behind it.
    #[must_use]
    pub const fn rule(&self) -> Rule {
        match self {
            Refusal::UnknownDomain { .. } => Rule::UnknownDomain,
            Refusal::NothingLost => Rule::NothingLost,
        }
    }
}
