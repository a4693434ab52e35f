//! The chain of blockers that leads from a symptom to its root cause.

use crate::cluster::api::event::About;
use crate::cluster::api::rule::Rule;
use crate::time::{Millis, Timing};
use alloc::vec::Vec;

/// One step in a chain of causes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// The rule that causes the wait.
    pub rule: Rule,
    /// The objects involved.
    pub about: About,
    /// When the wait resolves without action.
    pub ends: Ends,
}

/// When a wait resolves if nobody intervenes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ends {
    /// When the next blocker in the chain resolves.
    WithNext,
    /// Between these earliest and latest times.
    Between(Millis, Millis),
    /// It will not resolve without action.
    Never,
}

impl Ends {
    /// Returns `true` if the wait will not resolve without action.
    #[must_use]
    pub const fn never(self) -> bool {
        matches!(self, Ends::Never)
    }

    pub(crate) fn after(since: Millis, timing: Timing) -> Ends {
        Ends::Between(since + timing.earliest, since + timing.latest)
    }
}

/// The maximum number of blockers in a chain.
const LONGEST: usize = 8;

/// A chain of blockers under construction.
#[derive(Default)]
pub(crate) struct Chain {
    pub(crate) links: Vec<Link>,
    /// Whether a blocker was added twice, which means that two things wait for each other.
    pub(crate) circle: bool,
}

impl Chain {
    /// Appends a blocker that resolves with the next one.
    pub(crate) fn link(&mut self, rule: Rule, about: About) {
        self.end(rule, about, Ends::WithNext);
    }

    pub(crate) fn end(&mut self, rule: Rule, about: About, ends: Ends) {
        let link = Link { rule, about, ends };
        self.circle |= self.links.contains(&link);
        if !self.circle {
            self.links.push(link);
        }
    }

    /// Returns `true` if the chain has a cycle or has reached its maximum length.
    pub(crate) fn full(&self) -> bool {
        self.circle || self.links.len() >= LONGEST
    }
}

/// Finishes a chain. If the last blocker has no known resolution, it is marked as never resolving.
pub(crate) fn closed(mut chain: Chain) -> Vec<Link> {
    if let Some(last) = chain.links.last_mut()
        && last.ends == Ends::WithNext
    {
        last.ends = Ends::Never;
    }
    chain.links
}
