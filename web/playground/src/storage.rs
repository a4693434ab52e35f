//! The reader's saved work. It has one rule: **nothing that the reader has typed is destroyed.**
//!
//! Only this module and its children can write, and they write work only where it replaces what its
//! writer has read, or nothing. Any other work gets the next free [number](Key) under the same key,
//! so a challenge can have several *records*. What the browser refuses to store is kept until the
//! page is closed, and is tried again.

mod local;
mod record;
pub(crate) mod transfer;

pub(crate) use local::WRITE_EVENT;
pub(crate) use local::shared;
pub(crate) use record::{Key, Record, Records, default_key};

use crate::target::OWN;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The key that stores the name of the challenge that was open last. `start.js` reads it too.
const LAST: &str = "last";
/// The prefix of the keys that mark a challenge as solved. `web/site/start.js` reads them too.
const SOLVED: &str = "solved.";
/// The value of such a mark.
const MARK: &str = "true";

/// Where values outlast the page. Other tabs, perhaps of other releases, write to it too.
pub(crate) trait Backend {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns `false` if it is blocked or full.
    fn set(&self, key: &str, value: &str) -> bool;
    fn keys(&self) -> Vec<String>;
    /// Tells the other playgrounds on this page that a value has changed.
    fn announce(&self) {}
}

pub(crate) struct Storage {
    backend: Box<dyn Backend>,
    unsaved: RefCell<BTreeMap<String, Unsaved>>,
}

/// A value that the backend has yet to accept.
struct Unsaved {
    value: String,
    /// What the backend had under its key when it was written.
    replaces: Option<String>,
}

impl Storage {
    pub(crate) fn new(backend: impl Backend + 'static) -> Storage {
        Storage {
            backend: Box::new(backend),
            unsaved: RefCell::default(),
        }
    }

    /// Returns the URL fragment of the challenge that was open last.
    pub(crate) fn last(&self) -> Option<String> {
        self.load(LAST)
    }

    pub(crate) fn set_last(&self, fragment: &str) {
        if self.last().as_deref() != Some(fragment) {
            self.write(LAST, fragment);
        }
    }

    /// Returns whether the challenge whose work has this key has ever been solved.
    pub(crate) fn is_solved(&self, key: &str) -> bool {
        self.load(&solved_key(key)).is_some()
    }

    pub(crate) fn mark_solved(&self, key: &str) {
        if !self.is_solved(key) {
            self.write(&solved_key(key), MARK);
        }
    }

    /// Tries again to store what was refused, smallest first. Returns whether all work and all marks
    /// are stored now.
    pub(crate) fn flush(&self) -> bool {
        let smallest = || {
            let unsaved = self.unsaved.borrow();
            let work = unsaved.iter().filter(|(key, _)| *key != LAST);
            Some(work.min_by_key(|(_, it)| it.value.len())?.0.clone())
        };
        std::iter::from_fn(smallest).all(|key| self.commit(&key))
    }

    fn load(&self, key: &str) -> Option<String> {
        let unsaved = self.unsaved.borrow().get(key).map(|it| it.value.clone());
        unsaved.or_else(|| self.backend.get(key))
    }

    fn keys(&self) -> BTreeSet<String> {
        let unsaved = self.unsaved.borrow();
        unsaved.keys().cloned().chain(self.backend.keys()).collect()
    }

    /// Replaces what [`Storage::load`] returns. Returns whether the value will survive a reload.
    fn write(&self, key: &str, value: &str) -> bool {
        let earlier = self.unsaved.borrow_mut().remove(key);
        let unsaved = Unsaved {
            value: value.into(),
            replaces: earlier.map_or_else(|| self.backend.get(key), |it| it.replaces),
        };
        self.unsaved.borrow_mut().insert(key.into(), unsaved);
        self.backend.announce();
        self.commit(key)
    }

    /// Passes an unsaved value to the backend, and returns whether that has accepted it.
    fn commit(&self, key: &str) -> bool {
        let Some(mut unsaved) = self.unsaved.borrow_mut().remove(key) else {
            return true;
        };
        let mut key = key.to_owned();
        // Another tab has stored work there while this was waiting.
        if let Some(record) =
            Key::parse(&key).filter(|_| self.backend.get(&key) != unsaved.replaces)
        {
            key = self.first_key(&record.name, |_, _| false).to_string();
            unsaved.replaces = None;
        }
        let is_stored = self.backend.set(&key, &unsaved.value);
        if !is_stored {
            self.unsaved.borrow_mut().insert(key, unsaved);
        }
        is_stored
    }
}

fn solved_key(key: &str) -> String {
    format!("{SOLVED}{}", key.strip_prefix(OWN).unwrap_or(key))
}
