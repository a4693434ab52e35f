//! The health of etcd and of each workload, as listed in the figure's status table.

use super::layout::Layout;
use super::report::OutageReport;
use super::service::Availability;
use strum::IntoStaticStr;
use tsunagu_model::quorum;

/// The health of etcd or of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Health {
    /// All requests succeed, and a workload has all of its pods.
    Healthy,
    /// All requests succeed, but there are fewer pods than desired.
    Reduced,
    /// Some requests fail.
    Degraded,
    /// All requests fail.
    Down,
}

impl Health {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The status of etcd or of one workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceStatus {
    /// The number of running voting members or pods. It is at most `total`.
    pub running: usize,
    /// The number of voting members, or the desired number of pods.
    pub total: usize,
    /// The resulting health.
    pub health: Health,
}

impl ServiceStatus {
    /// Returns the status of etcd, which is healthy as long as it accepts writes.
    #[must_use]
    pub fn of_etcd(world: &quorum::World) -> ServiceStatus {
        ServiceStatus {
            running: world.voters_up().len(),
            total: world.placement().voters().len(),
            health: world.leader().map_or(Health::Down, |_| Health::Healthy),
        }
    }

    /// Returns the status of the workload with this index at the end of the outage, or in the
    /// healthy cluster if there is no report.
    #[must_use]
    pub fn of_workload(
        layout: &Layout,
        report: Option<&OutageReport>,
        index: usize,
    ) -> ServiceStatus {
        let total = layout.workloads()[index].replicas as usize;
        let Some(report) = report else {
            return ServiceStatus {
                running: total,
                total,
                health: Health::Healthy,
            };
        };
        // A partitioned pod may still be running after it was replaced, so cap the count.
        let workload = report.workloads[index].workload;
        let running = report
            .during_outage
            .running_nodes(workload)
            .len()
            .min(total);
        let health = match report.availability(index) {
            Availability::All if running == total => Health::Healthy,
            Availability::All => Health::Reduced,
            Availability::Some(_) => Health::Degraded,
            Availability::None(_) => Health::Down,
        };
        ServiceStatus {
            running,
            total,
            health,
        }
    }
}
