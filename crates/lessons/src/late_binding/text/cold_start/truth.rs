//! The [conditions](crate::truth) of the verdicts and hints of the `cold-start` figure.

use super::{Discovery, Reason, Summary, explain};
use crate::late_binding::cold_start::{Comparison, POOL_SIZE};
use crate::late_binding::platform::{Arrival, Session, Startup};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::time::Millis;

/// How long a user waits for the pool, as the sentences say.
const REFILL_WAIT: Millis = Millis::secs(2);

/// Evaluates the sentences of the verdict at a time.
#[must_use]
pub fn check(comparison: &Comparison, now: Millis) -> Vec<Check> {
    let ((_, summary, reason), state) = (explain(comparison, now), (comparison, now));
    vec![summary.check(&state), reason.check(&state)]
}

impl Statement<(&Comparison, Millis)> for Summary {
    fn is_true(self, &(comparison, now): &(&Comparison, Millis)) -> bool {
        let served = latest(comparison, now).map(|sessions| sessions.map(|it| it.served <= now));
        served
            == match self {
                Summary::NoUser => None,
                Summary::BothWait => Some([false, false]),
                Summary::WarmFirst => Some([false, true]),
                Summary::ColdFirst => Some([true, false]),
                Summary::Totals => Some([true, true]),
            }
    }
}

impl Statement<(&Comparison, Millis)> for Reason {
    fn is_true(self, &(comparison, now): &(&Comparison, Millis)) -> bool {
        let Some([cold, warm]) = latest(comparison, now) else {
            return self == Reason::NoUser && free_pods(comparison, now, 0) == POOL_SIZE;
        };
        let Arrival { at, is_new_user } = warm.arrival;
        let was_running = warm.pod.running <= at;
        let was_empty = free_pods(comparison, at, comparison.users_by(now) - 1) == 0;
        match self {
            Reason::NoUser => false,
            Reason::WarmStart => was_running && !is_new_user,
            Reason::NewVolume => was_running && is_new_user && warm.mounted < cold.pod.running,
            Reason::Replacement => was_empty && warm.slot.is_some() && warm.served < cold.served,
            Reason::EmptyPool => was_empty && warm.pod.created >= at + REFILL_WAIT,
            Reason::Full => {
                comparison.with(Arrival {
                    at: now,
                    is_new_user,
                }) == *comparison
            }
        }
    }
}

impl Suggestion<Comparison> for Discovery {
    fn is_true(self, before: &Comparison, after: &Comparison) -> bool {
        let Some(user) = after.warm.sessions.get(before.warm.sessions.len()) else {
            return false;
        };
        match self {
            Discovery::WarmStart => !user.arrival.is_new_user,
            Discovery::Rush => {
                let rush = (1..5).fold(after.clone(), |comparison, second| {
                    let at = user.arrival.at + Millis::secs(second);
                    comparison.with(Arrival { at, ..user.arrival })
                });
                rush.warm.sessions.iter().any(|it| it.slot.is_none())
            }
            Discovery::NewVolume => user.arrival.is_new_user,
        }
    }
}

/// Returns the sessions of the last user who has arrived by `now`.
fn latest(comparison: &Comparison, now: Millis) -> Option<[&Session; 2]> {
    Some(comparison.sessions_of(comparison.users_by(now).checked_sub(1)?))
}

/// Returns the number of running pods in the pool that none of the first `users` gets.
fn free_pods(comparison: &Comparison, now: Millis, users: usize) -> usize {
    let is_taken = |pod: &Startup| {
        comparison.warm.sessions[..users]
            .iter()
            .any(|it| it.pod == *pod)
    };
    let pods = (0..POOL_SIZE).filter_map(|slot| comparison.warm.pod_in_slot(slot, now));
    pods.filter(|&pod| pod.running <= now && !is_taken(pod))
        .count()
}
