//! Who is served: a balancer sends users to the pods in its list, which is the API's.

use super::answer::{Answer, Balancer, last};
use super::rule::Rule;
use super::simulation::Seen;
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// What users of one work get at one balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Served {
    /// Every request is answered.
    #[strum(serialize = "all")]
    All,
    /// Some are.
    #[strum(serialize = "some")]
    Some(Rule),
    /// None is.
    #[strum(serialize = "none")]
    None(Rule),
}

impl Served {
    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Why not all.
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

/// Whether anything can be written, and who is served. A cluster can have a quorum and serve nobody, and serve everybody without one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantArray)]
#[allow(missing_docs, reason = "the names say which of both there is")]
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
    /// All of them.
    pub const ALL: [Outcome; 6] = variants();

    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Answer {
    /// What users of a work got at a balancer when the dark ended, by the work's place.
    #[must_use]
    pub fn served(&self, balancer: &Balancer, work: usize) -> Served {
        let course = balancer.served.get(work);
        course.and_then(|course| last(course, self.just_before())).unwrap_or(Served::All)
    }

    /// The same for users who take the best balancer that there is. Where none helps, what those behind a living one miss.
    #[must_use]
    pub fn service(&self, work: usize) -> Served {
        let all = self.balancers.iter().map(|balancer| self.served(balancer, work));
        all.min_by_key(|served| (served.rule() == Some(Rule::BalancerDown), *served)).unwrap_or(Served::All)
    }

    /// How many pods of a work did theirs when the dark ended.
    #[must_use]
    pub fn working(&self, work: usize) -> u32 {
        let app = self.apps.get(work);
        app.and_then(|app| last(&app.working, self.just_before())).unwrap_or_default()
    }

    /// What returns at that moment was still lost.
    fn just_before(&self) -> Millis {
        Millis(self.dark.at.0.saturating_sub(1))
    }

    /// Whether anything could be written when the dark ended, and who was served.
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
