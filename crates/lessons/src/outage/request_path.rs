//! The `request-path` figure, which shows the parts that a request to an app depends on. etcd is
//! not one of them.

use super::{Availability, Example, OutageReport, World};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::variants;

/// The figure's name in permalinks.
pub const SLUG: &str = "request-path";

/// The index of the `shop` workload, which receives the requests. Its only pod is in site B and the
/// load balancer is in site A, so requests cross the VPN.
const SHOP: usize = 2;

/// A part of the two-site cluster that the reader can take down.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Part {
    /// Two of the three etcd members.
    Etcd,
    /// The only load balancer.
    LoadBalancer,
    /// The link between the sites.
    Vpn,
    /// The node that runs the app's pod.
    Node,
    /// The storage backend that holds the app's volume.
    Storage,
}

impl Part {
    /// All parts.
    pub const ALL: [Part; 5] = variants();

    /// The parts that a request passes through, in order.
    pub const PATH: [Part; 4] = [Part::LoadBalancer, Part::Vpn, Part::Node, Part::Storage];

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the failure domain that takes this part down.
    const fn domain(self) -> &'static str {
        match self {
            Part::Etcd => "hv-a",
            Part::LoadBalancer => "lb-a",
            Part::Vpn => "vpn",
            Part::Node => "node-b1",
            Part::Storage => "store-b",
        }
    }
}

/// The state of the cluster after one part has been down for 15 minutes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Status {
    /// The part that is down, if any.
    pub failed: Option<Part>,
    /// Whether etcd has quorum.
    pub has_quorum: bool,
    /// Whether `kubectl` works, which also needs the load balancer.
    pub has_api: bool,
    /// The number of etcd members that are up, of three.
    pub members_up: usize,
    /// Whether the API lists the app's pod as ready.
    pub is_pod_ready: bool,
    /// Whether requests to the app succeed.
    pub availability: Availability,
}

/// Returns the cluster in which this part, if any, has been down for 15 minutes.
#[must_use]
pub fn world(failed: Option<Part>) -> World {
    match failed {
        Some(part) => Example::TwoSites.after_losing(part.domain()),
        None => Example::TwoSites.world(),
    }
}

impl Status {
    /// Simulates the failure of a part, if any.
    #[must_use]
    pub fn new(failed: Option<Part>) -> Status {
        let world = world(failed);
        let (now, availability) = match world.report() {
            Some(report) => (&report.during_outage, report.availability(SHOP)),
            None => (&world.healthy_checkpoint(), Availability::All),
        };
        let shop = now.cluster.workloads().nth(SHOP);
        let has_quorum = now.quorum.leader().is_some();
        Status {
            failed,
            has_quorum,
            has_api: has_quorum && world.report().is_none_or(OutageReport::has_load_balancer),
            members_up: now.quorum.voters_up().len(),
            is_pod_ready: shop.is_some_and(|(id, _)| now.has_ready_pod(id)),
            availability,
        }
    }

    /// Returns whether every request to the app succeeds.
    #[must_use]
    pub fn is_served(self) -> bool {
        self.availability == Availability::All
    }

    /// Returns `ok`, `no-quorum`, or the slug of the rule that makes requests fail.
    #[must_use]
    pub fn outcome(self) -> &'static str {
        match self.availability.rule() {
            Some(rule) => rule.as_str(),
            None if self.has_quorum => "ok",
            None => "no-quorum",
        }
    }
}

/// Returns a link to the state in which this part, if any, is down.
#[must_use]
pub fn permalink(failed: Option<Part>) -> String {
    permalink::create(SLUG, &failed)
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Option<Part>, LinkError> {
    permalink::read(body)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shop_index_matches_the_layout() {
        let layout = Example::TwoSites.layout();
        assert_eq!(layout.workloads()[SHOP].name.as_str(), "shop");
    }

    #[test]
    fn losing_etcd_does_not_stop_requests() {
        let status = Status::new(Some(Part::Etcd));
        assert!(!status.has_quorum);
        assert_eq!(status.availability, Availability::All);
    }

    #[test]
    fn each_part_on_the_path_stops_requests_despite_quorum() {
        let statuses = Part::PATH.map(|part| Status::new(Some(part)));
        assert!(statuses.iter().all(|status| status.has_quorum));
        assert_eq!(
            statuses.map(Status::outcome),
            [
                "load-balancer-down",
                "no-route",
                "no-working-endpoints",
                "storage-down"
            ]
        );
    }

    #[test]
    fn permalink_round_trips() {
        let link = permalink(Some(Part::Vpn));
        assert_eq!(parse_permalink(permalink::body(&link)), Ok(Some(Part::Vpn)));
    }
}
