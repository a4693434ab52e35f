//! Detects when objects get stuck and when they recover.

use crate::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_diagnose::{Cause, Ends, LocalizedAnswer};

/// How long a diagnosis must be stable before it is reported, in milliseconds. Every pod waits
/// briefly at startup, and objects that change together arrive one at a time.
const HOLDS: Time = 3000;

/// A change in whether or why an object is stuck.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transition {
    /// When the transition occurred.
    pub at: Time,
    /// When it had been stable long enough to be reported.
    pub told: Time,
    /// The kind of transition.
    pub step: Step,
    /// The namespace of the object; empty for a PV.
    pub namespace: String,
    /// The object as `kind/name`.
    pub object: String,
    /// What the object is waiting for and whether it will recover; empty once it is no longer
    /// stuck.
    pub sentence: String,
}

/// The kind of a [`Transition`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    /// The object got stuck.
    Began,
    /// The cause or the outlook changed.
    Changed,
    /// The object recovered or was deleted.
    Ceased,
}

/// Compares the current diagnoses with the previous ones.
#[derive(Default)]
pub(crate) struct Tracker(BTreeMap<(String, String), Wait>);

struct Wait {
    began: Time,
    answer: (Cause, Ends),
    since: Time,
    told: Option<(Cause, Ends)>,
}

impl Tracker {
    pub(crate) fn see(&mut self, now: Time, waits: &[LocalizedAnswer]) -> Vec<Transition> {
        let mut before = std::mem::take(&mut self.0);
        let mut transitions = Vec::new();
        let mut tell = |at, step, (namespace, object), sentence| {
            transitions.push(Transition { at, told: now, step, namespace, object, sentence })
        };
        for one in waits {
            let (key, answer) = ((one.namespace.clone(), one.object.clone()), (one.cause, one.ends));
            let mut wait = before.remove(&key).unwrap_or(Wait { began: now, answer, since: now, told: None });
            if wait.answer != answer {
                (wait.answer, wait.since) = (answer, now);
            }
            if wait.told != Some(answer) && now - wait.since >= HOLDS {
                let (at, step) =
                    if wait.told.is_none() { (wait.began, Step::Began) } else { (wait.since, Step::Changed) };
                tell(at, step, key.clone(), format!("{} {}", one.sentence, one.outlook));
                wait.told = Some(answer);
            }
            self.0.insert(key, wait);
        }
        for (key, _) in before.into_iter().filter(|(_, wait)| wait.told.is_some()) {
            tell(now, Step::Ceased, key, String::new());
        }
        transitions
    }
}

#[cfg(test)]
mod tests {
    use super::{Step, Tracker};
    use tsunagu_diagnose::answer;
    use tsunagu_kubectl::read;

    #[test]
    fn a_wait_is_told_once_from_its_beginning_and_a_passing_one_not_at_all() {
        let waits = answer(&read("web-0   0/1   Pending   0   5m\n"), tsunagu_words::Lang::En).answers;
        let mut tracker = Tracker::default();
        let course = [(0, 1), (1000, 0), (2000, 1), (5000, 1), (9000, 1), (9500, 0)];
        let told = course.into_iter().flat_map(|(at, count)| tracker.see(at, &waits[..count]));
        assert_eq!(
            told.map(|one| (one.at, one.step)).collect::<Vec<_>>(),
            [(2000, Step::Began), (9500, Step::Ceased)]
        );
    }
}
