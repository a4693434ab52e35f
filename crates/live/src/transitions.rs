//! Detects when objects get stuck and when they recover.

use crate::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_diagnose::{Cause, LocalizedDiagnostic, Resolution};

/// How long a diagnosis must be stable before it is reported, in milliseconds. Every pod waits
/// briefly at startup, and objects that change together arrive one at a time.
const MIN_STABLE_TIME: Time = 3000;

/// A change in whether or why an object is stuck.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transition {
    /// When the transition occurred.
    pub at: Time,
    /// When it had been stable long enough to be reported.
    #[serde(rename = "told")]
    pub reported_at: Time,
    /// The kind of transition.
    #[serde(rename = "step")]
    pub kind: TransitionKind,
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
pub enum TransitionKind {
    /// The object got stuck.
    Began,
    /// The cause or the expected resolution changed.
    Changed,
    /// The object recovered or was deleted.
    Ceased,
}

/// Compares the current diagnoses with the previous ones.
#[derive(Default)]
pub(crate) struct Tracker(BTreeMap<(String, String), Tracked>);

struct Tracked {
    began: Time,
    diagnosis: (Cause, Resolution),
    since: Time,
    reported: Option<(Cause, Resolution)>,
}

impl Tracker {
    pub(crate) fn observe(
        &mut self,
        now: Time,
        diagnoses: &[LocalizedDiagnostic],
    ) -> Vec<Transition> {
        let mut before = std::mem::take(&mut self.0);
        let mut transitions = Vec::new();
        let mut emit = |at, kind, (namespace, object), sentence| {
            transitions.push(Transition {
                at,
                reported_at: now,
                kind,
                namespace,
                object,
                sentence,
            })
        };
        for item in diagnoses {
            let (key, diagnosis) = (
                (item.namespace.clone(), item.object.clone()),
                (item.cause, item.resolution),
            );
            let mut tracked = before.remove(&key).unwrap_or(Tracked {
                began: now,
                diagnosis,
                since: now,
                reported: None,
            });
            if tracked.diagnosis != diagnosis {
                (tracked.diagnosis, tracked.since) = (diagnosis, now);
            }
            if tracked.reported != Some(diagnosis) && now - tracked.since >= MIN_STABLE_TIME {
                let (at, kind) = if tracked.reported.is_none() {
                    (tracked.began, TransitionKind::Began)
                } else {
                    (tracked.since, TransitionKind::Changed)
                };
                emit(
                    at,
                    kind,
                    key.clone(),
                    format!("{} {}", item.sentence, item.outlook),
                );
                tracked.reported = Some(diagnosis);
            }
            self.0.insert(key, tracked);
        }
        for (key, _) in before
            .into_iter()
            .filter(|(_, tracked)| tracked.reported.is_some())
        {
            emit(now, TransitionKind::Ceased, key, String::new());
        }
        transitions
    }
}

#[cfg(test)]
mod tests {
    use super::{Tracker, TransitionKind};
    use tsunagu_diagnose::diagnose_all;
    use tsunagu_kubectl::read;

    #[test]
    fn reports_a_lasting_wait_once_and_ignores_a_transient_one() {
        let diagnoses = diagnose_all(
            &read("web-0   0/1   Pending   0   5m\n"),
            tsunagu_i18n::Lang::En,
        )
        .items;
        let mut tracker = Tracker::default();
        let samples = [
            (0, 1),
            (1000, 0),
            (2000, 1),
            (5000, 1),
            (9000, 1),
            (9500, 0),
        ];
        let reported = samples
            .into_iter()
            .flat_map(|(at, count)| tracker.observe(at, &diagnoses[..count]));
        assert_eq!(
            reported
                .map(|item| (item.at, item.kind))
                .collect::<Vec<_>>(),
            [
                (2000, TransitionKind::Began),
                (9500, TransitionKind::Ceased)
            ]
        );
    }
}
