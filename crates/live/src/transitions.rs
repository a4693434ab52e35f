//! What begins to wait, and what ceases to.

use crate::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_diagnose::{Cause, Ends, LocalizedAnswer};

/// How long an answer must hold to be told: every pod waits for a moment when it starts, and
/// objects that change together arrive one by one.
const HOLDS: Time = 3000;

/// A wait that began, changed or ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transition {
    /// When.
    pub at: Time,
    /// When it had held long enough to be told.
    pub told: Time,
    /// Which of the three.
    pub step: Step,
    /// The object's namespace; empty for a volume.
    pub namespace: String,
    /// `kind/name`
    pub object: String,
    /// What it waits for, and whether that ends; empty when it has.
    pub sentence: String,
}

/// What happened to a wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    /// It began.
    Began,
    /// It has another cause, or another end.
    Changed,
    /// It is over, or its object is gone.
    Ceased,
}

/// Compares what waits with what did.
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
