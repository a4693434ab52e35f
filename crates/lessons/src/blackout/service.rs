//! Request availability. A load balancer forwards requests to the endpoints listed in the API.

use super::answer::{Answer, Balancer, last};
use super::rule::Rule;
use super::simulation::Seen;
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// The availability of one workload through one load balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Served {
    /// All requests succeed.
    #[strum(serialize = "all")]
    All,
    /// Some requests succeed.
    #[strum(serialize = "some")]
    Some(Rule),
    /// No request succeeds.
    #[strum(serialize = "none")]
    None(Rule),
}

impl Served {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the reason why requests fail, if any do.
    #[must_use]
    pub const fn rule(self) -> Option<Rule> {
        match self {
            Served::All => None,
            Served::Some(rule) | Served::None(rule) => Some(rule),
        }
    }

    pub(super) fn of(lives: bool, pods: &[Seen], reaches: impl Fn(&Seen) -> bool) -> Served {
        if !lives {
            return Served::None(Rule::BalancerDown);
        }
        let listed = || pods.iter().filter(|pod| pod.listed);
        let answers = listed().filter(|pod| pod.works && reaches(pod)).count();
        let hangs = listed().any(|pod| pod.hangs && reaches(pod));
        match listed().count() {
            all if all == answers && all > 0 => Served::All,
            _ if answers > 0 && hangs => Served::Some(Rule::StoreDown),
            _ if answers > 0 => Served::Some(Rule::StaleEndpoints),
            _ if hangs => Served::None(Rule::StoreDown),
            _ if pods.iter().any(|pod| pod.works && !reaches(pod)) => Served::None(Rule::NoWay),
            _ => Served::None(Rule::NobodyAnswers),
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
    #[strum(serialize = "service-in-part")]
    QuorumAndSome,
    #[strum(serialize = "no-service")]
    QuorumAlone,
    #[strum(serialize = "no-quorum")]
    ServiceAlone,
    #[strum(serialize = "no-quorum-service-in-part")]
    SomeAlone,
    #[strum(serialize = "neither")]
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

impl Answer {
    /// Returns the availability of the workload with the given index through `balancer`, at the end
    /// of the outage.
    #[must_use]
    pub fn served(&self, balancer: &Balancer, work: usize) -> Served {
        let course = balancer.served.get(work);
        course.and_then(|course| last(course, self.just_before())).unwrap_or(Served::All)
    }

    /// Returns the availability of a workload through the best load balancer. If none can serve it,
    /// the reason comes from a load balancer that is up, if there is one.
    #[must_use]
    pub fn service(&self, work: usize) -> Served {
        let all = self.balancers.iter().map(|balancer| self.served(balancer, work));
        all.min_by_key(|served| (served.rule() == Some(Rule::BalancerDown), *served)).unwrap_or(Served::All)
    }

    /// Returns the number of working pods of a workload at the end of the outage.
    #[must_use]
    pub fn working(&self, work: usize) -> u32 {
        let app = self.apps.get(work);
        app.and_then(|app| last(&app.working, self.just_before())).unwrap_or_default()
    }

    /// Returns the last instant at which the failed domains are still down.
    fn just_before(&self) -> Millis {
        Millis(self.dark.at.0.saturating_sub(1))
    }

    /// Returns whether the API was writable and requests were served at the end of the outage.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let (mut all, mut none) = (true, true);
        for served in (0..self.apps.len()).map(|work| self.service(work)) {
            all &= served == Served::All;
            none &= matches!(served, Served::None(_));
        }
        let service = if all { 0 } else { 1 + usize::from(none) };
        Outcome::ALL[if self.dark.quorum.leader().is_some() { service } else { 3 + service }]
    }
}
