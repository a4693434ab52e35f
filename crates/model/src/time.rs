//! Simulated time in whole milliseconds, and ranges of durations.
//!
//! No model reads a real clock. The current time is part of the state, and commands advance it. A
//! duration that varies in real systems, such as the age of a lease when power is lost, is a
//! [`Timing`]. The simulation's [`TimingCase`] selects one value from it, and simulating all three
//! cases gives a range.

use crate::variants::variants;
use core::ops::{Add, AddAssign, Sub};
use serde::{Deserialize, Serialize};
use strum::VariantArray;

/// A time since the start of the simulation, or a duration, in milliseconds.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Millis(pub u64);

/// The range of durations of an operation in a real system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Timing {
    /// The best case.
    pub earliest: Millis,
    /// The typical case.
    pub typical: Millis,
    /// The worst case.
    pub latest: Millis,
}

/// Which value of each [`Timing`] a simulation uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum TimingCase {
    /// The best case.
    Earliest,
    /// The typical case.
    #[default]
    Typical,
    /// The worst case.
    Latest,
}

impl Millis {
    /// A duration of zero, or the start of the simulation.
    pub const ZERO: Millis = Millis(0);

    /// Creates a duration from seconds.
    #[must_use]
    pub const fn secs(seconds: u64) -> Millis {
        Millis(seconds * 1000)
    }

    /// Creates a duration from minutes.
    #[must_use]
    pub const fn minutes(minutes: u64) -> Millis {
        Millis::secs(minutes * 60)
    }

    /// Creates a duration from hours.
    #[must_use]
    pub const fn hours(hours: u64) -> Millis {
        Millis::minutes(hours * 60)
    }

    /// Returns the number of seconds, rounded up.
    #[must_use]
    pub const fn as_secs_ceil(self) -> u64 {
        self.0.div_ceil(1000)
    }
}

/// Saturates at the maximum, which is over 500 million years.
impl Add for Millis {
    type Output = Millis;

    fn add(self, other: Millis) -> Millis {
        Millis(self.0.saturating_add(other.0))
    }
}

impl AddAssign for Millis {
    fn add_assign(&mut self, other: Millis) {
        *self = *self + other;
    }
}

/// Saturates at zero.
impl Sub for Millis {
    type Output = Millis;

    fn sub(self, other: Millis) -> Millis {
        Millis(self.0.saturating_sub(other.0))
    }
}

impl Timing {
    /// Creates a timing that does not vary.
    #[must_use]
    pub const fn exact(time: Millis) -> Timing {
        Timing {
            earliest: time,
            typical: time,
            latest: time,
        }
    }

    /// Creates a timing from seconds, in ascending order.
    #[must_use]
    pub const fn secs(earliest: u64, typical: u64, latest: u64) -> Timing {
        Timing {
            earliest: Millis::secs(earliest),
            typical: Millis::secs(typical),
            latest: Millis::secs(latest),
        }
    }

    /// Returns the duration for the given timing case.
    ///
    /// ```
    /// use tsunagu_model::time::{Millis, TimingCase, Timing};
    ///
    /// let delay = Timing::secs(0, 5, 10);
    /// assert_eq!(delay.at(TimingCase::Typical), Millis::secs(5));
    /// assert_eq!(TimingCase::ALL.map(|case| delay.at(case).0), [0, 5_000, 10_000]);
    /// ```
    #[must_use]
    pub const fn at(self, timing_case: TimingCase) -> Millis {
        match timing_case {
            TimingCase::Earliest => self.earliest,
            TimingCase::Typical => self.typical,
            TimingCase::Latest => self.latest,
        }
    }
}

impl TimingCase {
    /// All timing cases, from earliest to latest.
    pub const ALL: [TimingCase; 3] = variants();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arithmetic_saturates() {
        assert_eq!(Millis::secs(1) - Millis::secs(2), Millis::ZERO);
        assert_eq!(Millis(u64::MAX) + Millis::hours(1), Millis(u64::MAX));
    }
}
