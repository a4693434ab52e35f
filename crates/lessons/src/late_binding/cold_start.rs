//! The `cold-start` figure, in which the reader sends users to two [`Platform`]s. Every user
//! arrives at both platforms, which differ only in whether they have a warm pool.

use super::platform::{Arrival, Platform, Session};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "cold-start";

/// The number of pods that the warm pool keeps.
pub const POOL_SIZE: usize = 3;
/// The maximum number of users. It bounds the work of a click, which simulates all users again.
pub const MAX_USERS: usize = 50;
/// The longest time from one arrival to the next that a link may have. The figure's clock stops
/// long before that.
const MAX_GAP: Millis = Millis::minutes(1);

/// Both platforms, after the same arrivals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The platform that starts a pod for each user.
    pub cold: Platform,
    /// The platform with a warm pool.
    pub warm: Platform,
}

impl Default for Comparison {
    /// Returns the platforms before the first user.
    fn default() -> Comparison {
        Comparison::new(&[])
    }
}

impl Comparison {
    fn new(arrivals: &[Arrival]) -> Comparison {
        Comparison {
            cold: Platform::simulate(0, arrivals),
            warm: Platform::simulate(POOL_SIZE, arrivals),
        }
    }

    fn arrivals(&self) -> Vec<Arrival> {
        self.warm.sessions.iter().map(|it| it.arrival).collect()
    }

    /// Returns the platforms after one more user has arrived, up to a limit of [`MAX_USERS`]. Any
    /// arrivals later than the new one are dropped. They exist if the reader adds a user while the
    /// figure is showing an earlier time.
    #[must_use]
    pub fn with(&self, arrival: Arrival) -> Comparison {
        let mut arrivals = self.arrivals();
        arrivals.truncate(self.users_by(arrival.at));
        arrivals.push(arrival);
        arrivals.truncate(MAX_USERS);
        Comparison::new(&arrivals)
    }

    /// Returns the number of users who have arrived by this time.
    #[must_use]
    pub fn users_by(&self, now: Millis) -> usize {
        let sessions = &self.warm.sessions;
        sessions.partition_point(|session| session.arrival.at <= now)
    }

    /// Returns the sessions of a user on the cold platform and on the warm one.
    ///
    /// # Panics
    /// If there is no user with this index.
    #[must_use]
    pub fn sessions_of(&self, user: usize) -> [&Session; 2] {
        [&self.cold.sessions[user], &self.warm.sessions[user]]
    }

    /// Returns each time at which a user arrives, gets a pod, gets a volume or is served, or at
    /// which a pod of the pool becomes warm. The times are in order, and start with zero.
    #[must_use]
    pub fn events(&self) -> Vec<Millis> {
        let sessions = self.cold.sessions.iter().chain(&self.warm.sessions);
        let mut times: Vec<Millis> = sessions
            .flat_map(|it| [it.arrival.at, it.assigned, it.mounted, it.served])
            .chain(self.warm.members.iter().map(|it| it.pod.running))
            .collect();
        times.sort_unstable();
        times.dedup();
        times
    }

    /// Returns how the warm platform serves the last user: `warm-start`, `cold-start`, or
    /// `not-started` if there is none.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        match self.warm.sessions.last() {
            None => "not-started",
            Some(session) if session.slot.is_some() => "warm-start",
            Some(_) => "cold-start",
        }
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, &self.arrivals())
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or has arrivals that the figure cannot
    /// produce: too many, out of order, or too far apart.
    pub fn parse_permalink(body: &str) -> Result<Comparison, LinkError> {
        let arrivals: Vec<Arrival> = permalink::read(body)?;
        if arrivals.len() > MAX_USERS {
            return Err(LinkError::InvalidState);
        }
        let mut previous = Millis::ZERO;
        for arrival in &arrivals {
            if !(previous..=previous + MAX_GAP).contains(&arrival.at) {
                return Err(LinkError::InvalidState);
            }
            previous = arrival.at;
        }
        Ok(Comparison::new(&arrivals))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arrivals(seconds: &[u64]) -> Vec<Arrival> {
        let arrival = |&second| Arrival {
            at: Millis::secs(second),
            is_new_user: false,
        };
        seconds.iter().map(arrival).collect()
    }

    fn parse(seconds: &[u64]) -> Result<Comparison, LinkError> {
        let link = permalink::create(SLUG, &arrivals(seconds));
        Comparison::parse_permalink(&permalink::body(&link))
    }

    #[test]
    fn a_link_opens_the_same_state() {
        let comparison = Comparison::new(&arrivals(&[0, 1, 1, 20]));
        let link = comparison.permalink();
        assert_eq!(
            Comparison::parse_permalink(&permalink::body(&link)),
            Ok(comparison)
        );
    }

    #[test]
    fn a_link_with_impossible_arrivals_is_invalid() {
        for seconds in [&[2, 1][..], &[0, 61], &[0; MAX_USERS + 1]] {
            assert_eq!(parse(seconds), Err(LinkError::InvalidState));
        }
    }

    #[test]
    fn a_user_during_a_replay_replaces_the_later_ones() {
        let comparison = Comparison::new(&arrivals(&[0, 5, 10])).with(arrivals(&[3])[0]);
        assert_eq!(comparison.arrivals(), arrivals(&[0, 3]));
    }

    #[test]
    fn a_user_beyond_the_limit_changes_nothing() {
        let full = Comparison::new(&arrivals(&[0; MAX_USERS]));
        assert_eq!(full.with(arrivals(&[1])[0]), full);
    }
}
