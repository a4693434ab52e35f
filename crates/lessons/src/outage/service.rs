//! Request availability. A load balancer forwards requests to the endpoints listed in the API.

use super::report::{LoadBalancerReport, OutageReport, value_at};
use super::rule::Rule;
use super::simulation::Endpoint;
use strum::{IntoStaticStr, VariantArray, VariantNames};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantArray)]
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
    /// All outcomes.
    pub const ALL: [Outcome; 6] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl OutageReport {
    /// Returns the availability of the workload with the given index through `balancer`, at the end
    /// of the outage.
    #[must_use]
    pub fn availability_through(
        &self,
        balancer: &LoadBalancerReport,
        workload: usize,
    ) -> Availability {
        let series = balancer.served.get(workload);
        series
            .and_then(|series| value_at(series, self.just_before_recovery()))
            .unwrap_or(Availability::All)
    }

    /// Returns the best availability of a workload across all load balancers. The reason is
    /// [`Rule::LoadBalancerDown`] only if all of them are down.
    #[must_use]
    pub fn availability(&self, workload: usize) -> Availability {
        self.balancers
            .iter()
            .map(|balancer| self.availability_through(balancer, workload))
            .min_by_key(|availability| {
                (
                    availability.rule() == Some(Rule::LoadBalancerDown),
                    *availability,
                )
            })
            .unwrap_or(Availability::All)
    }

    /// Returns the number of working pods of a workload at the end of the outage.
    #[must_use]
    pub fn working_pods(&self, workload: usize) -> u32 {
        self.workloads
            .get(workload)
            .and_then(|report| value_at(&report.working, self.just_before_recovery()))
            .unwrap_or_default()
    }

    /// Returns the last instant at which the failed domains are still down.
    fn just_before_recovery(&self) -> Millis {
        Millis(self.during_outage.at.0.saturating_sub(1))
    }

    /// Returns whether the API was writable and requests were served at the end of the outage.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let availabilities =
            || (0..self.workloads.len()).map(|workload| self.availability(workload));
        let all_served = availabilities().all(|availability| availability == Availability::All);
        let none_served =
            availabilities().all(|availability| matches!(availability, Availability::None(_)));
        let has_quorum = self.during_outage.quorum.leader().is_some();
        let (with_quorum, without_quorum) = if all_served {
            (Outcome::QuorumAndService, Outcome::ServiceOnly)
        } else if none_served {
            (Outcome::QuorumOnly, Outcome::Neither)
        } else {
            (
                Outcome::QuorumAndPartialService,
                Outcome::PartialServiceOnly,
            )
        };
        if has_quorum {
            with_quorum
        } else {
            without_quorum
        }
    }
}
