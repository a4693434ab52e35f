//! The `request-path` figure, which shows the parts that a request to an app depends on. etcd is
//! not one of them.

use super::state::{DomainName, OutageDuration, Scenario};
use super::{Availability, Example};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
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
    const fn domain(self) -> DomainName {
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
    /// Whether requests to the app succeed.
    pub availability: Availability,
}

impl Status {
    /// Simulates the result of the clicks.
    #[must_use]
    pub fn after(clicks: &[Part]) -> Status {
        let failed = failed_part(clicks);
        let scenario = Scenario {
            example: Example::TwoSites,
            failed_domain: failed.map(Part::domain),
            duration: OutageDuration::FifteenMinutes,
            moment: None,
        };
        let world = scenario.simulate();
        let report = world.report();
        Status {
            failed,
            has_quorum: report.is_none_or(|report| report.during_outage.quorum.leader().is_some()),
            availability: report.map_or(Availability::All, |report| report.availability(SHOP)),
        }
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

/// Returns the part that is down. At most one is, and clicking it again restores it.
#[must_use]
pub fn failed_part(clicks: &[Part]) -> Option<Part> {
    clicks
        .iter()
        .fold(None, |failed, &part| (failed != Some(part)).then_some(part))
}

/// Returns a link to the state after `clicks`.
#[must_use]
pub fn permalink(clicks: &[Part]) -> String {
    permalink::create(SLUG, &clicks)
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Vec<Part>, LinkError> {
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
        let status = Status::after(&[Part::Etcd]);
        assert!(!status.has_quorum);
        assert_eq!(status.availability, Availability::All);
    }

    #[test]
    fn each_part_on_the_path_stops_requests_despite_quorum() {
        let statuses = Part::PATH.map(|part| Status::after(&[part]));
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
    fn a_second_click_restores_the_part() {
        assert_eq!(Status::after(&[Part::Vpn, Part::Vpn]), Status::after(&[]));
    }

    #[test]
    fn permalink_round_trips() {
        let link = permalink(&Part::ALL);
        assert_eq!(
            parse_permalink(permalink::body(&link)),
            Ok(Part::ALL.into())
        );
    }
}
