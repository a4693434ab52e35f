//! The `outage` figure: two online shops, each in its own cluster. The first has a healthy etcd but
//! cannot serve orders. The second has lost etcd quorum, yet serves them. The reader guesses which
//! shop works by sending it an order, and then looks for the failed part in the cluster of the
//! broken shop.

use super::request_path::Run;
use super::shop::{Part, Status};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// The figure's name in permalinks.
pub const SLUG: &str = "outage";

/// The parts that an order passes through, in order. The reader can inspect these.
pub const PATH: [Part; 4] = [Part::LoadBalancer, Part::Vpn, Part::NodeB1, Part::Storage];
/// The part that is down in the cluster of the first shop.
pub const CAUSE: Part = Part::Storage;

/// A copy of the [`shop`](super::shop), in a cluster of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Shop {
    /// Its etcd is healthy, and its storage is down.
    First,
    /// Its etcd has lost quorum.
    Second,
}

impl Shop {
    /// Both shops.
    pub const ALL: [Shop; 2] = [Shop::First, Shop::Second];

    /// Simulates the failure in this shop's cluster, and returns the resulting state.
    #[must_use]
    pub fn status(self) -> Status {
        let failed: &[Part] = match self {
            Shop::First => &[CAUSE],
            Shop::Second => &[Part::M1, Part::M2],
        };
        Run::after(failed).result().clone()
    }
}

/// Something that the reader does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Click {
    /// Sends an order to a shop.
    Order(Shop),
    /// Checks a part on the path to the first shop.
    Inspect(Part),
}

/// What the reader has tried. Nothing in the clusters changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inquiry {
    /// The distinct clicks, with the most recent last.
    clicks: Vec<Click>,
}

impl Inquiry {
    /// Records a click.
    pub fn apply(&mut self, click: Click) {
        self.clicks.retain(|&earlier| earlier != click);
        self.clicks.push(click);
    }

    /// Returns the latest click.
    #[must_use]
    pub fn last(&self) -> Option<Click> {
        self.clicks.last().copied()
    }

    /// Returns whether the reader has made this click.
    #[must_use]
    pub fn has_tried(&self, click: Click) -> bool {
        self.clicks.contains(&click)
    }

    /// Returns the click that sends an order to a shop that the reader has not tried yet. Once both
    /// shops have been tried, this is `None`, and the figure lets the reader inspect the [`PATH`].
    #[must_use]
    pub fn untried_order(&self) -> Option<Click> {
        let mut orders = Shop::ALL.into_iter().map(Click::Order);
        orders.find(|&order| !self.has_tried(order))
    }

    /// Returns whether the reader has found the part that broke the first shop.
    #[must_use]
    pub fn is_solved(&self) -> bool {
        self.has_tried(Click::Inspect(CAUSE))
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, &self.clicks)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or inspects a part that is not drawn.
    pub fn parse_permalink(body: &str) -> Result<Inquiry, LinkError> {
        let inquiry = Inquiry {
            clicks: permalink::read(body)?,
        };
        let is_drawn = |click: &Click| match click {
            Click::Order(_) => true,
            Click::Inspect(part) => PATH.contains(part) && inquiry.untried_order().is_none(),
        };
        let is_valid = inquiry.clicks.iter().all(is_drawn);
        is_valid.then_some(inquiry).ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shop_that_looks_healthy_is_down_and_the_other_works() {
        let [a, b] = Shop::ALL.map(Shop::status);
        assert_eq!(
            (
                a.members_up(),
                a.has_quorum(),
                a.is_pod_ready,
                a.is_served()
            ),
            (3, true, true, false)
        );
        assert_eq!(
            (b.members_up(), b.has_quorum(), b.is_served()),
            (1, false, true)
        );
    }

    /// The verdicts tell the reader that the dashboard rules out the other parts.
    #[test]
    fn no_other_part_on_the_path_closes_the_shop_with_a_healthy_dashboard() {
        for part in PATH {
            let run = Run::after(&[part]);
            let status = run.result();
            let is_hidden = status.has_api() && status.is_pod_ready && !status.is_served();
            assert_eq!(is_hidden, part == CAUSE, "{part:?}");
        }
    }

    #[test]
    fn a_link_cannot_inspect_a_part_that_is_not_drawn() {
        let parse = |clicks: &[Click]| {
            Inquiry::parse_permalink(&permalink::body(&permalink::create(SLUG, &clicks))).is_ok()
        };
        let [first, second] = Shop::ALL.map(Click::Order);
        assert!(parse(&[first, second, Click::Inspect(Part::Vpn)]));
        assert!(!parse(&[first, second, Click::Inspect(Part::M1)]));
        assert!(!parse(&[first, Click::Inspect(Part::Vpn)]));
    }
}
