//! The [conditions](crate::truth) of the verdicts and hints of the `outage` figure.

use super::{Discovery, Reason, Summary, explain};
use crate::outage::inquiry::{Click, Inquiry, Shop};
use crate::outage::request_path::Run;
use crate::outage::shop::{Part, Status};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;

/// Evaluates the sentences of the verdict on the reader's latest click. `shops` has the state of
/// each of [`Shop::ALL`].
#[must_use]
pub fn check(shops: [&Status; 2], last: Option<Click>) -> Vec<Check> {
    let (_, summary, reason) = explain(last);
    let mut checks = vec![summary.check(&shops)];
    checks.extend(reason.map(|it| it.check(&shops)));
    checks
}

impl Statement<[&Status; 2]> for Summary {
    fn is_true(self, &[first, second]: &[&Status; 2]) -> bool {
        let is_broken = |shop: &Status| !Part::ALL.iter().all(|&part| shop.is_on(part));
        match self {
            Summary::Opening => is_broken(first) && is_broken(second),
            Summary::FirstShop => {
                first.members_up() == 3
                    && first.has_api()
                    && first.is_pod_ready
                    && !first.is_served()
            }
            Summary::SecondShop => !second.has_quorum() && second.is_served(),
            Summary::LoadBalancer => first.is_on(Part::LoadBalancer),
            Summary::Vpn => first.is_on(Part::Vpn),
            Summary::Node => first.is_on(Part::NodeB1),
            Summary::Storage => !first.is_on(Part::Storage),
        }
    }
}

impl Statement<[&Status; 2]> for Reason {
    fn is_true(self, &[first, second]: &[&Status; 2]) -> bool {
        let without = |part| Run::after(&[Part::Storage, part]).result().clone();
        match self {
            Reason::SecondShop => second.has_running_pod(),
            Reason::LoadBalancer => !without(Part::LoadBalancer).has_api(),
            Reason::NodeReports => ![Part::Vpn, Part::NodeB1]
                .iter()
                .any(|&it| without(it).is_pod_ready),
            Reason::Storage => first.is_pod_ready && first.obstacle() == Some(Part::Storage),
        }
    }
}

impl Suggestion<Inquiry> for Discovery {
    fn is_true(self, before: &Inquiry, after: &Inquiry) -> bool {
        let orders = [before, after].map(|inquiry| {
            let shops = Shop::ALL.into_iter();
            shops
                .filter(|&it| inquiry.has_tried(Click::Order(it)))
                .count()
        });
        match self {
            Discovery::First => {
                let [first, second] = Shop::ALL.map(|shop| shop.status().is_served());
                orders == [0, 1] && first != second
            }
            Discovery::Other => orders == [1, 2],
            Discovery::Cause => orders == [2, 2] && !before.is_solved(),
        }
    }
}
