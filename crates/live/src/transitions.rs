//! Detects when objects get stuck and when they recover.

use crate::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_why::{Cause, LocalizedDiagnostic, Resolution};

/// How long a diagnosis must be stable before it is reported, in milliseconds. Every pod waits
/// briefly at startup, and objects that change together arrive one at a time.
const MIN_STABLE_TIME: Time = 3000;

/// A change in whether or why an object is stuck.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transition {
    /// When the transition occurred.
    pub at: Time,
    /// When the transition was reported, after the diagnosis had become stable.
    pub reported_at: Time,
    /// The kind of transition.
    pub kind: TransitionKind,
    /// The namespace of the object; empty for a PV.
    pub namespace: String,
    /// The object as `kind/name`.
    pub object: String,
    /// What the object is waiting for and whether it will recover; empty once it is no longer
    /// stuck.
    pub summary: String,
}

/// The kind of a [`Transition`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransitionKind {
    /// The object got stuck.
    Stuck,
    /// The cause or the expected resolution changed.
    Changed,
    /// The object recovered or was deleted.
    Resolved,
}

/// Returns the namespace and `kind/name` of the diagnosed object.
pub(crate) fn object_key(diagnosis: &LocalizedDiagnostic) -> (String, String) {
    (diagnosis.namespace.clone(), diagnosis.object.clone())
}

/// Compares the current diagnoses with the previous ones.
#[derive(Default)]
pub(crate) struct Tracker {
    /// The objects that are stuck, by [`object_key`].
    objects: BTreeMap<(String, String), TrackedObject>,
}

struct TrackedObject {
    stuck_since: Time,
    diagnosis: (Cause, Resolution),
    diagnosis_since: Time,
    /// The diagnosis that was last reported, if any.
    reported: Option<(Cause, Resolution)>,
}

impl Tracker {
    /// Records the current diagnoses, and returns the transitions that are now stable.
    pub(crate) fn observe(
        &mut self,
        now: Time,
        diagnoses: &[LocalizedDiagnostic],
    ) -> Vec<Transition> {
        let mut previous = std::mem::take(&mut self.objects);
        let mut transitions = Vec::new();
        let mut emit = |at, kind, (namespace, object), summary| {
            transitions.push(Transition {
                at,
                reported_at: now,
                kind,
                namespace,
                object,
                summary,
            })
        };

        for diagnostic in diagnoses {
            let key = object_key(diagnostic);
            let diagnosis = (diagnostic.cause, diagnostic.resolution);
            let mut tracked = previous.remove(&key).unwrap_or(TrackedObject {
                stuck_since: now,
                diagnosis,
                diagnosis_since: now,
                reported: None,
            });
            if tracked.diagnosis != diagnosis {
                tracked.diagnosis = diagnosis;
                tracked.diagnosis_since = now;
            }
            if tracked.reported != Some(diagnosis)
                && now - tracked.diagnosis_since >= MIN_STABLE_TIME
            {
                let (at, kind) = if tracked.reported.is_none() {
                    (tracked.stuck_since, TransitionKind::Stuck)
                } else {
                    (tracked.diagnosis_since, TransitionKind::Changed)
                };
                let summary = format!("{} {}", diagnostic.headline, diagnostic.outlook);
                emit(at, kind, key.clone(), summary);
                tracked.reported = Some(diagnosis);
            }
            self.objects.insert(key, tracked);
        }

        for (key, tracked) in previous {
            if tracked.reported.is_some() {
                emit(now, TransitionKind::Resolved, key, String::new());
            }
        }
        transitions
    }
}

#[cfg(test)]
mod tests {
    use super::{Tracker, TransitionKind};
    use tsunagu_parser::read;
    use tsunagu_why::diagnose_all;

    #[test]
    fn reports_a_lasting_wait_once_and_ignores_a_transient_one() {
        let observed = read("web-0   0/1   Pending   0   5m\n");
        let diagnoses = diagnose_all(&observed, tsunagu_i18n::Lang::En).items;
        let mut tracker = Tracker::default();
        // Each sample is a time and the number of stuck objects.
        let samples = [
            (0, 1),
            (1000, 0),
            (2000, 1),
            (5000, 1),
            (9000, 1),
            (9500, 0),
        ];
        let transitions: Vec<_> = samples
            .into_iter()
            .flat_map(|(at, count)| tracker.observe(at, &diagnoses[..count]))
            .map(|transition| (transition.at, transition.kind))
            .collect();
        assert_eq!(
            transitions,
            [
                (2000, TransitionKind::Stuck),
                (9500, TransitionKind::Resolved)
            ]
        );
    }
}
