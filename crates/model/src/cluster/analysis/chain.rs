//! The chain of blockers that leads from a symptom to its root cause.

use crate::cluster::api::event::About;
use crate::cluster::api::rule::Rule;
use crate::time::{Millis, Timing};
use alloc::vec::Vec;

/// One link of the chain: what waits, and for what.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// What it waits for.
    pub rule: Rule,
    /// Of what that speaks.
    pub about: About,
    /// When it ends by itself.
    pub ends: Ends,
}

/// When a wait ends, if nobody does anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ends {
    /// When the next link does.
    WithNext,
    /// Not before the one moment and not after the other.
    Between(Millis, Millis),
    /// Not by itself.
    Never,
}

impl Ends {
    /// Whether nothing will end it but somebody.
    #[must_use]
    pub const fn never(self) -> bool {
        matches!(self, Ends::Never)
    }

    pub(crate) fn after(since: Millis, timing: Timing) -> Ends {
        Ends::Between(since + timing.earliest, since + timing.latest)
    }
}

/// No chain is longer.
const LONGEST: usize = 8;

/// A chain that is being made.
#[derive(Default)]
pub(crate) struct Chain {
    pub(crate) links: Vec<Link>,
    /// It came back to a link that it has: two things wait for each other.
    pub(crate) circle: bool,
}

impl Chain {
    /// Adds a link that waits for the next one.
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

    /// Whether there is nothing more to say.
    pub(crate) fn full(&self) -> bool {
        self.circle || self.links.len() >= LONGEST
    }
}

/// What the last link waits for, nobody knows to end.
pub(crate) fn closed(mut chain: Chain) -> Vec<Link> {
    if let Some(last) = chain.links.last_mut()
        && last.ends == Ends::WithNext
    {
        last.ends = Ends::Never;
    }
    chain.links
}
