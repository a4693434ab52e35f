//! The chain of blockers that leads from a symptom to its root cause.

use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::rule::Rule;
use crate::time::{Millis, Timing};
use alloc::vec::Vec;

/// One step in a chain of causes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Blocker {
    /// The rule that causes the wait.
    pub rule: Rule,
    /// The objects involved.
    pub refs: ObjectRefs,
    /// When the wait resolves without action.
    pub resolution: Resolution,
}

/// When a wait resolves if nobody intervenes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Resolution {
    /// The wait resolves when the next blocker in the chain does.
    WithNext,
    /// The wait resolves between these earliest and latest times.
    Between(Millis, Millis),
    /// The wait will not resolve without action.
    Never,
}

impl Resolution {
    /// Returns `true` if the wait will not resolve without action.
    #[must_use]
    pub const fn is_never(self) -> bool {
        matches!(self, Resolution::Never)
    }

    /// Returns a resolution at exactly this time.
    pub(crate) fn at(time: Millis) -> Resolution {
        Resolution::Between(time, time)
    }

    /// Returns the resolution of an operation that started at `since`.
    pub(crate) fn after(since: Millis, timing: Timing) -> Resolution {
        Resolution::Between(since + timing.earliest, since + timing.latest)
    }
}

/// The chain length at which the analysis stops following causes to further objects.
const MAX_CHAIN_LENGTH: usize = 8;

/// A chain of blockers under construction.
#[derive(Default)]
pub(crate) struct BlockerChain {
    pub(crate) blockers: Vec<Blocker>,
    /// Whether the same blocker was pushed twice, which means that objects wait for each other.
    pub(crate) has_cycle: bool,
}

impl BlockerChain {
    /// Appends a blocker that resolves with the next one.
    pub(crate) fn push(&mut self, rule: Rule, refs: ObjectRefs) {
        self.push_with_resolution(rule, refs, Resolution::WithNext);
    }

    /// Appends a blocker. If the chain already contains it, records a cycle instead, and ignores
    /// all later blockers.
    pub(crate) fn push_with_resolution(
        &mut self,
        rule: Rule,
        refs: ObjectRefs,
        resolution: Resolution,
    ) {
        let blocker = Blocker {
            rule,
            refs,
            resolution,
        };
        self.has_cycle |= self.blockers.contains(&blocker);
        if !self.has_cycle {
            self.blockers.push(blocker);
        }
    }

    /// Returns `true` if the chain has a cycle or has reached its maximum length.
    pub(crate) fn is_full(&self) -> bool {
        self.has_cycle || self.blockers.len() >= MAX_CHAIN_LENGTH
    }

    /// Appends a blocker that will not resolve without action.
    pub(crate) fn push_permanent(&mut self, rule: Rule, refs: ObjectRefs) {
        self.push_with_resolution(rule, refs, Resolution::Never);
    }

    /// Returns the blockers. If the last has no known resolution, it is marked as never resolving.
    pub(crate) fn finish(mut self) -> Vec<Blocker> {
        if let Some(last) = self.blockers.last_mut()
            && last.resolution == Resolution::WithNext
        {
            last.resolution = Resolution::Never;
        }
        self.blockers
    }
}
