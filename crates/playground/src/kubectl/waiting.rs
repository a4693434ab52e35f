//! How a verb waits for the cluster. Nothing else runs while it does, so it advances the simulated
//! clock itself, and the controllers and the kubelets act from inside this loop.

use super::Kubectl;
use crate::error::{Error, Result};
use crate::store::Object;
use tsunagu_model::time::Millis;
use tsunagu_shell::Wait;

pub(super) const TIMED_OUT: &str = "timed out waiting for the condition";

/// How long a command without a timeout waits while the controllers still act. It is longer than
/// the eviction from an unreachable node and a force detach together.
const MAX_WAIT: Millis = Millis::minutes(15);
/// How long it waits for containers alone, while no object changes, and for CronJobs.
const QUIET: Millis = Millis::minutes(2);

impl Kubectl<'_, '_> {
    /// Waits as [`Self::try_wait_until`] does, but fails with kubectl's error after the timeout.
    pub(super) fn wait_until(
        &mut self,
        timeout: Option<Millis>,
        is_done: impl FnMut(&mut Self) -> Result<bool>,
    ) -> Result {
        if self.try_wait_until(timeout, is_done)? {
            Ok(())
        } else {
            Err(Error::client(TIMED_OUT))
        }
    }

    /// Advances the clock until `is_done`, which is called at once and after every change of an
    /// object. Returns `false` if the timeout has passed first.
    ///
    /// A timeout of zero counts as none. Without one, the result is [`Wait::Forever`] once nothing
    /// changes any more, and the command hangs until the reader interrupts it.
    pub(super) fn try_wait_until(
        &mut self,
        timeout: Option<Millis>,
        mut is_done: impl FnMut(&mut Self) -> Result<bool>,
    ) -> Result<bool> {
        let timeout = timeout.filter(|timeout| *timeout > Millis::ZERO);
        let deadline = self.cluster.now() + timeout.unwrap_or(MAX_WAIT);
        let cron_horizon = self.cluster.now() + timeout.unwrap_or(QUIET);
        let mut last_change = self.cluster.now();
        let mut seen_version = None;
        loop {
            self.cluster.settle();
            if seen_version != Some(self.cluster.store.version) {
                seen_version = Some(self.cluster.store.version);
                last_change = self.cluster.now();
                if is_done(self)? {
                    return Ok(true);
                }
            }

            let is_worth_waiting = |step: Millis| {
                timeout.is_some()
                    || step <= last_change + QUIET
                    || self.controllers_act_by(deadline)
            };
            match self.cluster.next_step_with_cron_jobs(cron_horizon) {
                Some(step) if step <= deadline && is_worth_waiting(step) => {
                    self.cluster
                        .advance_to(step.max(self.cluster.now() + Millis(1)));
                }
                _ if timeout.is_none() || self.cluster.is_exhausted() => {
                    return Err(Error::Wait(Wait::Forever));
                }
                _ => {
                    self.cluster.advance_to(deadline);
                    return Ok(false);
                }
            }
        }
    }

    /// Returns whether an object has been removed. A new one may have its name by now.
    pub(super) fn is_gone(&self, object: &Object) -> bool {
        let current = self.cluster.store.get(&object.key);
        current.is_none_or(|current| current.uid() != object.uid())
    }

    fn controllers_act_by(&self, deadline: Millis) -> bool {
        let next = self.cluster.next_control_step();
        next.is_some_and(|step| step <= deadline)
    }
}
