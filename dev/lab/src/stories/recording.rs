//! Records how the fields of a real cluster's objects ("facts") change while a story runs.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Values by path, such as `pods.web-0.status`.
pub(super) type Facts = BTreeMap<String, String>;

/// The value of a path that does not exist.
pub(super) const ABSENT: &str = "absent";

/// What a real cluster did during one story. Times are in milliseconds since the first action.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// The end time and outcome of each step. The outcome is `None` if the step was not an API
    /// request.
    pub(super) steps: Vec<(u64, Option<String>)>,
    pub(super) facts: Trace,
}

/// For each path, the values that it had and the time of each change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Trace(pub(super) BTreeMap<String, Vec<(u64, String)>>);

impl Trace {
    /// Records every fact that differs from its last value, including those that have disappeared.
    pub(super) fn record(&mut self, now: u64, mut facts: Facts) {
        for (path, changes) in &mut self.0 {
            let value = facts.remove(path).unwrap_or_else(|| ABSENT.to_owned());
            if changes.last().is_none_or(|(_, last)| *last != value) {
                changes.push((now, value));
            }
        }
        for (path, value) in facts {
            self.0.insert(path, vec![(now, value)]);
        }
    }

    /// Returns the time and the new value of each change of `path`.
    pub(super) fn changes(&self, path: &str) -> impl DoubleEndedIterator<Item = (u64, &str)> {
        self.0
            .get(path)
            .into_iter()
            .flatten()
            .map(|(since, value)| (*since, value.as_str()))
    }

    /// Returns the value of `path` just before `instant`, together with the time at which it was
    /// set.
    pub(super) fn before(&self, path: &str, instant: u64) -> (u64, &str) {
        self.changes(path)
            .rfind(|(since, _)| *since < instant)
            .unwrap_or((0, ABSENT))
    }

    /// Returns the time of the last change. Ignores `selectedNode`, which may be set and cleared
    /// indefinitely, and `visibleMultiAttachEvents`, which changes when an event expires.
    pub(super) fn last_change(&self) -> u64 {
        self.0
            .iter()
            .filter(|(path, _)| !matches!(field(path), "selectedNode" | "visibleMultiAttachEvents"))
            .filter_map(|(_, changes)| Some(changes.last()?.0))
            .max()
            .unwrap_or(0)
    }
}

/// Returns the last segment of a path.
pub(super) fn field(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}
