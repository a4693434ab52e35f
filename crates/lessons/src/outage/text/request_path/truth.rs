//! The [conditions](crate::truth) of the verdicts and hints of the `request-path` figure.

use super::{Discovery, HintText, Reason, Remark, Summary, explain};
use crate::outage::request_path::Tick;
use crate::outage::shop::{Part, PodState, Status};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::time::Millis;

/// Evaluates the sentences of the verdict on the first of these ticks. The others are what follows
/// if the reader only watches.
#[must_use]
pub fn check(ticks: &[Tick]) -> Vec<Check> {
    let status = &ticks[0].status;
    let (_, summary, reason, remark) = explain(status);
    let mut checks = vec![summary.check(status), reason.check(&ticks)];
    checks.extend(remark.map(|it| it.check(status)));
    checks
}

impl Statement<Status> for Summary {
    fn is_true(self, status: &Status) -> bool {
        let is_path_up = status.order_path().iter().all(|&it| status.is_on(it));
        let has_orders = is_path_up && status.pod().is_some_and(|it| it.1.state == PodState::Ready);
        (has_orders, status.has_api())
            == match self {
                Summary::BothWork => (true, true),
                Summary::OnlyOrders => (true, false),
                Summary::OnlyKubectl => (false, true),
                Summary::Neither => (false, false),
            }
    }
}

impl Statement<&[Tick]> for Reason {
    fn is_true(self, ticks: &&[Tick]) -> bool {
        let (now, end) = (&ticks[0].status, &ticks[ticks.len() - 1].status);
        let (node, pod) = now.pod().unzip();
        let (state, is_node_on) = (pod.map(|it| it.state), node.is_some_and(|it| now.is_on(it)));
        let is_node_ready = pod.is_some_and(|it| it.is_node_ready);
        let never_runs = !ticks.iter().any(|it| it.status.has_running_pod());
        let changes_within = |limit: Millis| {
            let mut soon = ticks
                .iter()
                .take_while(|it| it.elapsed <= ticks[0].elapsed + limit);
            soon.any(|it| it.status.pods != now.pods)
        };
        match self {
            Reason::AllUp => now.is_served() && now.has_api(),
            Reason::Majority => {
                Part::MEMBERS
                    .iter()
                    .filter(|&&it| now.is_in_quorum(it))
                    .count()
                    == 2
            }
            Reason::NoQuorum => !now.has_quorum() && end.has_running_pod(),
            Reason::TookOver => is_node_on && pod.is_some_and(|it| it.name.as_str() != "shop-1"),
            Reason::LoadBalancerDown => !now.is_on(Part::LoadBalancer),
            Reason::VpnDown => !now.is_on(Part::Vpn),
            Reason::VpnSplitsEtcd => {
                !now.is_on(Part::Vpn) && !(now.is_on(Part::M1) && now.is_on(Part::M2))
            }
            Reason::StorageDown => !now.is_on(Part::Storage) && now.has_running_pod(),
            Reason::NotReplaced => !now.has_quorum() && never_runs,
            Reason::NotRestarted => !now.has_quorum() && is_node_on && never_runs,
            Reason::StuckNotReady => {
                !now.has_quorum() && state == Some(PodState::NotReady) && !end.is_pod_ready
            }
            Reason::NoNode => now.nodes_up() == 0,
            Reason::Unnoticed => !is_node_on && is_node_ready && changes_within(Millis::minutes(1)),
            Reason::Waiting => !is_node_on && !is_node_ready && changes_within(Millis::secs(330)),
            Reason::NotMounted => !now.is_on(Part::Storage) && pod.is_some() && never_runs,
            Reason::Starting => state != Some(PodState::Ready),
        }
    }
}

impl Statement<Status> for Remark {
    fn is_true(self, status: &Status) -> bool {
        let Remark::NotReady = self;
        (status.pod()).is_some_and(|(_, pod)| pod.state == PodState::NotReady && !pod.is_node_ready)
    }
}

impl Suggestion<Status> for Discovery {
    fn is_true(self, before: &Status, after: &Status) -> bool {
        let members = (before.members_up(), after.members_up());
        match self {
            Discovery::Majority => members == (3, 2),
            Discovery::NoQuorum => members == (2, 1) && after.is_served() != after.has_api(),
            Discovery::NotReplaced => {
                (before.nodes_up(), after.nodes_up()) == (2, 1)
                    && before.pods.iter().flatten().count() == 1
                    && !after.has_running_pod()
            }
            Discovery::Replaced => members.0 < 2 && members.0 < members.1,
            Discovery::PathCut => before.has_quorum() && before.is_served() && after.has_quorum(),
        }
    }
}

impl Suggestion<Status> for HintText {
    fn is_true(self, before: &Status, after: &Status) -> bool {
        let HintText::SwitchOn = self;
        (Part::ALL.iter()).any(|&part| !before.is_on(part) && after.is_on(part))
    }
}
