//! Keeps the controllers from syncing an object again while nothing that it depends on has changed.
//!
//! This stands for their informers and work queues. It keeps a large cluster fast, and must never
//! change a result. `cluster/tests.rs` runs random commands on clusters with and without it.
//!
//! It lists the objects that need *no* work, and empties that list after any write whose effects it
//! cannot determine. A controller can therefore start to read another kind without a change here,
//! unless that kind is in [`UNREAD_KINDS`] or [`OWNED_KINDS`].

use crate::json::JsonExt;
use crate::objects::{ResourceExt, meta};
use crate::store::{Change, Kind, Object, Store};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The kinds on which no settled object depends. A controller looks at an Event only to repeat a
/// warning, and then its object does not settle.
const UNREAD_KINDS: [Kind; 2] = [Kind::ATTACHMENT, Kind::EVENT];

/// The kinds of which an object matters only to itself and to the controllers above it, as long as
/// none could adopt or release it.
const OWNED_KINDS: [Kind; 6] = [
    Kind::DAEMON_SET,
    Kind::DEPLOYMENT,
    Kind::JOB,
    Kind::POD,
    Kind::REPLICA_SET,
    Kind::STATEFUL_SET,
];

/// The objects that their controllers still have to sync: all objects, except those for which
/// another sync is known to do nothing.
#[derive(Clone, Default)]
pub(crate) struct WorkSet {
    /// The UIDs of the objects for which another sync would do nothing.
    settled: Rc<BTreeSet<String>>,
}

impl WorkSet {
    pub(super) fn contains(&self, object: &Object) -> bool {
        !self.settled.contains(object.uid())
    }

    /// Removes an object from the work set, after a sync that changed nothing and left nothing to
    /// do.
    pub(super) fn settle(&mut self, object: &Object) {
        Rc::make_mut(&mut self.settled).insert(object.uid().into());
    }

    /// Puts the objects that a write to the store can affect back into the work set.
    pub(super) fn notice(&mut self, store: &Store, change: &Change) {
        let object = &change.object;
        if UNREAD_KINDS.contains(&object.key.kind) {
            return;
        }
        if stays_with_its_controller(change)
            && let Some(affected) = with_controllers(store, object)
        {
            let settled = Rc::make_mut(&mut self.settled);
            for object in affected {
                settled.remove(object.uid());
            }
        } else {
            self.add_all();
        }
    }

    pub(crate) fn add_all(&mut self) {
        self.settled = Rc::default();
    }
}

/// Returns an object and the controllers above it, or `None` if a reference leads nowhere. Such a
/// reference may still have the UID of a controller, which is all that the controller looks at.
fn with_controllers<'s>(store: &'s Store, object: &'s Object) -> Option<Vec<&'s Object>> {
    /// A Deployment that recreates its pods also looks at those of its ReplicaSets.
    const LEVELS: usize = 2;

    let mut chain = vec![object];
    let mut top = object;
    while chain.len() <= LEVELS && top.controller().is_some() {
        top = store.controller_of(top)?;
        chain.push(top);
    }
    Some(chain)
}

/// Returns whether a write is to one of the [`OWNED_KINDS`], and concerns no other controller.
fn stays_with_its_controller(change: &Change) -> bool {
    let object = &change.object;
    let has_controller = object.controller().is_some();
    let has_other_owners = object.owner_references().len() > usize::from(has_controller);
    if !OWNED_KINDS.contains(&object.key.kind) || has_other_owners {
        return false;
    }

    // The name of a workload can matter to others: a revision must not get that of a ReplicaSet.
    let is_pod = object.key.kind == Kind::POD;
    match &change.old {
        None => is_pod && has_controller,
        Some(old) => {
            let is_kept = |field| old.at(field) == object.at(field);
            is_kept(meta::LABELS)
                && is_kept(meta::OWNER_REFERENCES)
                && (is_pod || !change.is_removed)
        }
    }
}
