//! What was so when, in the words of stories.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Values by path, such as `pods.web-0.status`.
pub(super) type Facts = BTreeMap<String, String>;

pub(super) const ABSENT: &str = "absent";

/// What a real cluster did in one story. Times are milliseconds since its first move.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// Of each step, when it was over and its outcome; none where it was no request to the API server.
    pub(super) steps: Vec<(u64, Option<String>)>,
    pub(super) facts: Trace,
}

/// Of each path, the values that it took and since when.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Trace(pub(super) BTreeMap<String, Vec<(u64, String)>>);

impl Trace {
    pub(super) fn note(&mut self, now: u64, mut facts: Facts) {
        for (path, changes) in &mut self.0 {
            let value = facts.remove(path).unwrap_or_else(|| ABSENT.to_owned());
            if changes.last().is_none_or(|(_, last)| *last != value) {
                changes.push((now, value));
            }
        }
        self.0.extend(facts.into_iter().map(|(path, value)| (path, vec![(now, value)])));
    }

    pub(super) fn changes(&self, path: &str) -> impl DoubleEndedIterator<Item = (u64, &str)> {
        self.0.get(path).into_iter().flatten().map(|(since, value)| (*since, value.as_str()))
    }

    /// Since when a path has the value that it has just before a moment, and that value.
    pub(super) fn before(&self, path: &str, moment: u64) -> (u64, &str) {
        self.changes(path).rfind(|(since, _)| *since < moment).unwrap_or((0, ABSENT))
    }

    /// When things came to rest. A node that is chosen and taken back for ever, and an event that
    /// expires, are no motion.
    pub(super) fn last_change(&self) -> u64 {
        let moving =
            self.0.iter().filter(|(path, _)| !matches!(field(path), "selectedNode" | "multiAttachShown"));
        moving.filter_map(|(_, changes)| Some(changes.last()?.0)).max().unwrap_or(0)
    }
}

pub(super) fn field(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}
