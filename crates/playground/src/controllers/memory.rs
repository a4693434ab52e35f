//! The state that real controllers keep in their processes: timers, backoffs and the like.

use super::work_set::WorkSet;
use crate::store::Key;
use crate::timer::Timer;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_model::time::Millis;

/// What the controllers keep outside the store.
#[derive(Clone, Default)]
pub(crate) struct Memory {
    pub(crate) work_set: WorkSet,
    /// When a controller next has to run, even if nothing changes.
    pub(crate) timer: Timer,
    /// When a CronJob is next due. This is separate from `timer`, because a schedule never ends.
    pub(crate) next_cron_job: Timer,
    /// When each Job may replace a failed pod, by its UID.
    pub(super) job_backoffs: BTreeMap<String, Millis>,
    /// A digest of each pod template that a workload has had, oldest first.
    templates: Rc<BTreeMap<Key, Vec<u64>>>,
}

impl Memory {
    /// Returns whether `time` has come. If not, the controllers run again when it has.
    pub(crate) fn is_due(&mut self, time: Millis, now: Millis) -> bool {
        if time > now {
            self.wake_at(time);
        }
        time <= now
    }

    /// Makes the controllers run again at `time`, unless their timer is already set to an earlier
    /// time.
    pub(super) fn wake_at(&mut self, time: Millis) {
        self.timer.end_by(time);
    }

    /// Makes the controllers run again at `time`, when a CronJob is due, unless a CronJob is due
    /// earlier.
    pub(super) fn wake_for_cron_job(&mut self, time: Millis) {
        self.next_cron_job.end_by(time);
    }

    /// Returns the digests of the pod templates that a workload has had, oldest first.
    pub(super) fn templates(&self, workload: &Key) -> &[u64] {
        self.templates.get(workload).map_or(&[], Vec::as_slice)
    }

    /// Appends a digest to the [templates](Self::templates) of a workload, and returns its index.
    pub(super) fn add_template(&mut self, workload: &Key, digest: u64) -> usize {
        let templates = Rc::make_mut(&mut self.templates);
        let digests = templates.entry(workload.clone()).or_default();
        digests.push(digest);
        digests.len() - 1
    }
}
