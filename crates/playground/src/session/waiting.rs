//! Looks ahead, on a copy of the cluster, at what happens if the reader only waits.

use super::Session;
use crate::Progress;
use tsunagu_model::time::Millis;

/// A time that outlasts the wait for a forced detach.
const LONG_WAIT: Millis = Millis::minutes(10);

impl Session {
    /// Returns whether a node, a pod or a volume has a timer that ends within ten minutes. The
    /// deadlines of workloads do not count, since they change only a condition.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        let next = self.terminal.cluster.world().next_wakeup();
        next.is_some_and(|next| next <= self.now() + LONG_WAIT) && !self.is_full()
    }

    /// Returns how long to sleep to get past the next change of a node, pod or volume, and past the
    /// steps that closely follow it. Returns ten minutes if the controllers only keep retrying.
    #[must_use]
    pub fn time_to_next_change(&self) -> Millis {
        let mut cluster = self.terminal.cluster.clone();
        cluster.advance_to_next_change(self.now() + LONG_WAIT);
        cluster.catch_up();
        cluster.now() - self.now()
    }

    /// Returns whether more checks will pass if the reader only waits.
    #[must_use]
    pub fn improves_with_time(&self) -> bool {
        let has_checks = !self.progress().passed.is_empty();
        has_checks
            && self.terminal.cluster.next_control_step().is_some()
            && self.progress_after_waiting().count() > self.progress().count()
    }

    /// Returns the result that the checks would have if the clock advanced by [`LONG_WAIT`].
    pub(super) fn progress_after_waiting(&self) -> Progress {
        let mut later = self.clone();
        later.truncate();
        later.pass_time(|terminal| terminal.cluster.advance_to(self.now() + LONG_WAIT));
        later.progress().clone()
    }
}
