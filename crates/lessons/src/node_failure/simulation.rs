//! Simulates the outcome and the risk of each fix for an outage.
//!
//! In every outage, the node that fails is node-a, and the *old pod* is the pod that ran on it.

use super::END;
use super::trace::{OutageTrace, TimeSeries, WaitReason, state_at, trace_outage};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use tsunagu_model::cluster::Damage;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Outcome, Workload};
use tsunagu_model::time::{Millis, TimingCase};

/// The risk that a fix poses to the data on the volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Risk {
    /// No new pod writes until node-a has confirmed that the old one stopped.
    OneWriter,
    /// Nothing confirms that the old pod stopped. No harm is done only because node-a is off.
    SafeOnlyIfOff,
    /// Nothing confirms that the old pod stopped, and node-a is running.
    Unconfirmed,
    /// Two pods write to a ReadWriteMany volume, which the application may not expect.
    SharedWriters,
    /// The contents of the volume may be damaged.
    Damage(Damage),
}

impl Risk {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Risk::OneWriter => "one-writer",
            Risk::SafeOnlyIfOff => "safe-only-if-off",
            Risk::Unconfirmed => "unconfirmed",
            Risk::SharedWriters => "shared-writers",
            Risk::Damage(damage) => damage.as_str(),
        }
    }
}

/// The result of one fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FixResult {
    /// The outage with this fix.
    pub outage: Outage,
    /// When the pod recovers, and how many pods write.
    pub outcome: Outcome,
    /// The risk to the data.
    pub risk: Risk,
}

impl FixResult {
    /// Simulates an outage with its fix.
    #[must_use]
    pub fn new(outage: Outage) -> FixResult {
        let outcome = outage.outcome();
        let risk = match (outcome.damage, outage.failure) {
            (Some(damage), _) => Risk::Damage(damage),
            _ if outcome.writers > 1 => Risk::SharedWriters,
            _ if !skips_confirmation(outage) => Risk::OneWriter,
            (None, Failure::Power) => Risk::SafeOnlyIfOff,
            (None, Failure::Network) => Risk::Unconfirmed,
        };
        FixResult {
            outage,
            outcome,
            risk,
        }
    }

    /// Returns whether the pod recovers without intervention: either the fix is to wait, or the
    /// earliest possible recovery comes before the fix is applied.
    #[must_use]
    pub fn recovers_unaided(&self) -> bool {
        let Outage { fix, fix_delay, .. } = self.outage;
        self.outcome
            .recovery
            .is_some_and(|(earliest, _)| fix == Fix::Wait || earliest < fix_delay)
    }
}

/// Returns whether Kubernetes replaces the old pod before node-a confirms that it stopped.
///
/// This is always true for force deleting the pod, tainting the node and deleting the node, even if
/// the simulation shows no damage. Damage can be avoided by chance, for example if the new pod is
/// scheduled onto the failed node and never starts.
fn skips_confirmation(outage: Outage) -> bool {
    match outage.fix {
        Fix::ForceDelete | Fix::Taint | Fix::DeleteNode => true,
        Fix::Repair => false,
        // With a power failure, the old pod is not running, so an early replacement leaves no
        // trace. Simulate a network failure instead, in which it shows up as a second writer.
        Fix::Wait => {
            let still_running = Outage {
                failure: Failure::Network,
                ..outage
            };
            still_running.outcome().writers > 1
        }
    }
}

/// Everything that the figure shows about an outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Simulation {
    /// The outage, with the selected fix.
    pub outage: Outage,
    /// The course of the outage with the selected fix.
    pub trace: OutageTrace,
    /// The result of each fix, in the order of [`Fix::ALL`].
    pub fixes: [FixResult; Fix::ALL.len()],
    /// The name of the pod on node-a.
    pub old_pod: String,
    /// The name shown for both the old pod and its replacement. For a Deployment, whose pods get
    /// new names, this is the name of the Deployment.
    pub display_name: String,
}

impl Simulation {
    /// Simulates the outage with every fix.
    #[must_use]
    pub fn new(outage: Outage) -> Simulation {
        let world = outage.world(TimingCase::Typical);
        let old_pod = world.pods().next().map(|(_, pod)| pod.name.to_string());
        let old_pod = old_pod.unwrap_or_default();
        let display_name = match (outage.workload, world.workloads().next()) {
            (Workload::Deployment, Some((_, deployment))) => deployment.name().to_string(),
            _ => old_pod.clone(),
        };
        Simulation {
            outage,
            trace: trace_outage(&outage),
            fixes: Fix::ALL.map(|fix| FixResult::new(Outage { fix, ..outage })),
            old_pod,
            display_name,
        }
    }

    /// Returns the result of the selected fix.
    #[must_use]
    pub fn selected(&self) -> &FixResult {
        &self.fixes[self.outage.fix as usize]
    }

    /// Returns what the pod waits for. The brief waits of a start count as one or, if that start
    /// gets stuck, as the wait that follows them.
    fn waits(&self) -> TimeSeries<WaitReason> {
        let mut waits = self.trace.wait_reasons.clone();
        let mut next = WaitReason::Ready;
        for (_, wait) in waits.iter_mut().rev() {
            if wait.is_part_of_start() && next != WaitReason::Ready {
                *wait = next;
            }
            next = *wait;
        }
        waits.dedup_by_key(|(_, wait)| *wait);
        waits
    }

    /// Returns the times of the playback's events, counted from the failure: the time of the fix,
    /// and each time at which the pod's wait reason changes. If the last wait never ends, the last
    /// time is [`END`].
    #[must_use]
    pub fn events(&self) -> Vec<Millis> {
        let waits = self.waits();
        let mut events = Vec::from_iter(waits.iter().map(|&(time, _)| time));
        events.extend((self.outage.fix != Fix::Wait).then_some(self.outage.fix_delay));
        events.extend((state_at(&waits, END) != Some(WaitReason::Ready)).then_some(END));
        events.sort_unstable();
        events.dedup();
        events
    }

    /// Returns what the pod waits for at a time after the failure, or `None` at the [`END`].
    #[must_use]
    pub fn in_progress(&self, now: Millis) -> Option<WaitReason> {
        state_at(&self.waits(), now).filter(|_| now < END)
    }

    /// Returns the slug of the outcome: the kind of damage if there is any, otherwise `ok` if the
    /// pod recovers, the rule that blocks recovery, or `unmanaged` if no controller replaces it.
    #[must_use]
    pub fn outcome_slug(&self) -> &'static str {
        let outcome = self.selected().outcome;
        match (outcome.damage, self.trace.wait_reasons.last()) {
            (Some(damage), _) => damage.as_str(),
            _ if outcome.recovery.is_some() => "ok",
            (None, Some((_, WaitReason::Blocked(rule)))) => rule.as_str(),
            (None, _) => "unmanaged",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node_failure::{MIN_FIX_DELAY, outages};
    use tsunagu_model::cluster::Rule;

    #[test]
    fn forced_fixes_are_safe_only_if_the_node_is_off() {
        for outage in outages() {
            let FixResult { outcome, risk, .. } = FixResult::new(outage);
            let is_forced = !matches!(outage.fix, Fix::Wait | Fix::Repair);
            match risk {
                Risk::OneWriter => {
                    assert!(!is_forced, "{outage:?}");
                    assert!(
                        outcome.writers < 2 && outcome.damage.is_none(),
                        "{outage:?}"
                    );
                }
                Risk::SafeOnlyIfOff => {
                    assert_eq!(outage.failure, Failure::Power, "{outage:?}");
                    assert_ne!(outage.fix, Fix::Repair, "{outage:?}");
                }
                _ => assert_eq!(outage.failure, Failure::Network, "{outage:?}"),
            }
        }
    }

    #[test]
    fn a_pod_that_waits_for_the_detach_is_not_starting() {
        let outage = Outage::new(Workload::StatefulSet, Failure::Power, Fix::ForceDelete);
        let wait = Simulation::new(outage).in_progress(outage.fix_delay);
        assert_eq!(wait, Some(WaitReason::Blocked(Rule::StillInUse)));
    }

    #[test]
    fn even_an_early_taint_on_a_running_node_causes_concurrent_writers() {
        let result = FixResult::new(Outage {
            fix_delay: MIN_FIX_DELAY,
            ..Outage::new(Workload::StatefulSet, Failure::Network, Fix::Taint)
        });
        assert_eq!(result.risk, Risk::Damage(Damage::ConcurrentWriters));
    }

    #[test]
    fn waiting_is_risky_if_a_shared_volume_lets_a_new_pod_start() {
        let risk = |failure| {
            let outage = Outage {
                shared: true,
                ..Outage::new(Workload::Deployment, failure, Fix::Wait)
            };
            FixResult::new(outage).risk
        };
        assert_eq!(risk(Failure::Power), Risk::SafeOnlyIfOff);
        assert_eq!(risk(Failure::Network), Risk::SharedWriters);
    }
}
