//! Keeps track of what users have done, for the controllers, for `kubectl get --watch` and for undo.

use super::Cluster;
use crate::json::JsonExt;
use crate::objects::meta;
use crate::placement::WORKSTATION;
use crate::store::Change;

/// How many changes a watch can look back.
const WATCHED_CHANGES: usize = 1_000;

#[derive(Clone)]
pub(crate) struct Activity {
    /// The number of times that a user may have changed something.
    changes: usize,
    /// How many of the `changes` are requests to the API server or to `sim`.
    requests: usize,
    /// Whether a user may have changed something since the controllers last ran.
    is_unseen: bool,
    /// Whether the current command line has not made a request yet.
    is_new_line: bool,
    /// The writes to the store since the start of the last command line that made a request.
    recent_writes: Vec<Change>,
    /// The `resourceVersion` of each of the `recent_writes` that is a user's update.
    user_updates: Vec<String>,
}

impl Default for Activity {
    fn default() -> Activity {
        Activity {
            changes: 0,
            requests: 0,
            // The controllers have not seen a new cluster.
            is_unseen: true,
            is_new_line: false,
            recent_writes: Vec::new(),
            user_updates: Vec::new(),
        }
    }
}

impl Activity {
    pub(crate) fn begin_line(&mut self) {
        self.is_new_line = true;
    }

    /// Returns whether the current command line has not made a request yet.
    pub(crate) fn is_new_line(&self) -> bool {
        self.is_new_line
    }

    /// Counts a request. Call this before every request by a user, so that the controllers run
    /// after it.
    pub(crate) fn begin_request(&mut self) {
        if std::mem::take(&mut self.is_new_line) {
            self.recent_writes.clear();
            self.user_updates.clear();
        }
        self.requests += 1;
        self.touch();
    }

    /// Counts a possible change to files or processes, which a watch does not show. Call this
    /// before anything that lets a user make such a change.
    pub(crate) fn touch(&mut self) {
        self.changes += 1;
        self.is_unseen = true;
    }

    /// Returns a number that grows whenever a user may have changed something.
    pub(crate) fn changes(&self) -> usize {
        self.changes
    }

    /// Returns whether a user has written to the API server or used `sim` since an earlier state.
    pub(crate) fn has_requests_since(&self, earlier: &Activity) -> bool {
        self.requests != earlier.requests
    }

    /// Returns the writes to the store since the start of the last command line that made a
    /// request, oldest first. `kubectl get --watch` replays them, because they have already
    /// happened by the time that the reader can start a watch.
    pub(crate) fn recent_writes(&self) -> &[Change] {
        &self.recent_writes
    }

    /// Returns the [`Activity::recent_writes`] without the updates of users.
    pub(super) fn controller_writes(&self) -> impl Iterator<Item = &Change> {
        self.recent_writes.iter().filter(|write| {
            let version = write.object.text(meta::RESOURCE_VERSION);
            self.user_updates.iter().all(|other| other != version)
        })
    }

    /// Marks the write with this `resourceVersion` as a user's update. Call this after each update
    /// by a user.
    pub(super) fn add_user_update(&mut self, version: u64) {
        self.user_updates.push(version.to_string());
    }

    pub(super) fn add_writes(&mut self, writes: Vec<Change>) {
        self.recent_writes.extend(writes);
        let excess = self.recent_writes.len().saturating_sub(WATCHED_CHANGES);
        self.recent_writes.drain(..excess);
    }

    /// Returns whether a user may have changed something since the last call.
    pub(super) fn take_unseen(&mut self) -> bool {
        std::mem::take(&mut self.is_unseen)
    }
}

impl Cluster {
    /// Returns whether a user has changed an object, a machine or a file since an earlier state.
    pub(crate) fn is_changed_since(&self, before: &Cluster) -> bool {
        let (now, then) = (&self.runtime, &before.runtime);
        // Containers write by themselves too, which counts only if a user has been inside one.
        let has_connected = self.activity.changes != before.activity.changes;
        self.activity.has_requests_since(&before.activity)
            || now.disks.get(WORKSTATION) != then.disks.get(WORKSTATION)
            || (has_connected && (now.disks != then.disks || now.servers().ne(then.servers())))
    }
}
