//! What Redis has in memory, and so loses in a power cut.

use super::settings::Settings;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_shell::Errno;

pub(super) type Keys = BTreeMap<String, Entry>;

/// The state of a running Redis. Its large parts are shared, because a host copies a server often.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Memory {
    pub(super) settings: Rc<Settings>,
    pub(super) keys: Rc<Keys>,
    /// The changes since the last snapshot.
    pub(super) changes: u64,
    /// The time of the last snapshot, or else of the server's start, in Unix milliseconds.
    pub(super) saved_at: u64,
    /// Whether the last snapshot in the background has failed.
    pub(super) has_save_failed: bool,
    /// The error of the last write to the append-only file, if that write has failed.
    pub(super) append_error: Option<Errno>,
}

/// What is stored under a key.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) value: String,
    /// In Unix milliseconds.
    pub(super) expires_at: Option<u64>,
}

impl Memory {
    pub(super) fn value(&self, key: &str) -> Option<String> {
        self.keys.get(key).map(|entry| entry.value.clone())
    }

    /// Returns the size of the keys, their values and their expiries.
    pub(super) fn bytes(&self) -> usize {
        self.keys
            .iter()
            .map(|(key, entry)| key.len() + entry.value.len() + size_of::<u64>())
            .sum()
    }

    /// Sets a value and its expiry, which counts as one change.
    pub(super) fn put(&mut self, key: &str, value: &str, expires_at: Option<u64>) {
        let value = value.into();
        Rc::make_mut(&mut self.keys).insert(key.into(), Entry { value, expires_at });
        self.changes += 1;
    }

    /// Sets a value, and keeps its expiry.
    pub(super) fn modify(&mut self, key: &str, value: &str) {
        let expires_at = self.keys.get(key).and_then(|entry| entry.expires_at);
        self.put(key, value, expires_at);
    }

    /// Removes the keys that pass a test, and returns their number. Each counts as a change.
    pub(super) fn remove(&mut self, is_removed: impl Fn(&str) -> bool) -> usize {
        let count = Rc::make_mut(&mut self.keys)
            .extract_if(.., |key, _| is_removed(key))
            .count();
        self.changes += count as u64;
        count
    }

    /// Removes the keys that have expired. That does not count as a change.
    pub(super) fn expire(&mut self, now: u64) {
        // Checking first avoids a copy of the shared keys.
        if self.next_expiry().is_some_and(|time| time <= now) {
            Rc::make_mut(&mut self.keys)
                .retain(|_, entry| entry.expires_at.is_none_or(|time| time > now));
        }
    }

    /// Returns when the first key expires, in Unix milliseconds.
    pub(super) fn next_expiry(&self) -> Option<u64> {
        self.keys
            .values()
            .filter_map(|entry| entry.expires_at)
            .min()
    }

    /// Returns when the next snapshot is due, in Unix milliseconds, or `None` if no rule of the
    /// `save` setting has enough changes yet.
    pub(super) fn snapshot_due_at(&self) -> Option<u64> {
        let save_points = self.settings.save_points().into_iter();
        save_points
            .filter(|point| self.changes >= point.changes.max(1))
            .map(|point| self.saved_at + point.seconds * 1000)
            .min()
    }
}
