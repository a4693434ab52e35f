//! The exponential backoff of the CSI sidecars: 1 s, 2 s, 4 s, up to 5 minutes.
//!
//! Source: `--retry-interval-start` and `--retry-interval-max` of external-provisioner,
//! external-attacher and external-resizer.
//!
//! Nothing in a cluster shows how much of the current interval has passed. Once the cause of a
//! failure is removed, the next retry can therefore come at any time within one interval.

use crate::cluster::api::object::DriverCall;
use crate::cluster::state::world::World;
use crate::time::{Millis, Timing};

/// The default `--retry-interval-max`.
pub(crate) const MAX_INTERVAL: Millis = Millis::minutes(5);

/// Caps the exponent to avoid an overflow. Even 1 ms exceeds [`MAX_INTERVAL`] after this many
/// doublings.
const MAX_DOUBLINGS: u32 = 20;

impl World {
    /// Returns the retry interval after this many consecutive failures.
    pub(crate) fn retry_interval(&self, failures: u32) -> Millis {
        let factor = 1 << failures.saturating_sub(1).min(MAX_DOUBLINGS);
        let initial = self.duration_of(|timings| timings.initial_retry);
        Millis(initial.0.saturating_mul(factor)).min(MAX_INTERVAL)
    }

    /// Returns the backoff for a call that has just failed, after `failures` earlier failures.
    pub(crate) fn backoff_after(&self, failures: u32) -> DriverCall {
        DriverCall::Backoff(self.now + self.retry_interval(failures + 1), failures + 1)
    }

    /// Returns when a sidecar with this retry interval next retries, if the cause of its failures
    /// is removed now.
    pub(crate) fn next_retry(&self, interval: Millis) -> Millis {
        let latest = interval.min(MAX_INTERVAL);
        let remaining = Timing {
            earliest: Millis::ZERO,
            typical: Millis(latest.0 / 2),
            latest,
        };
        self.now + remaining.at(self.timing_case)
    }
}
