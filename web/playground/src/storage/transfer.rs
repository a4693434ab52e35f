//! Exports everything in the storage as one file, and adds such a file to it.

use super::{Key, LAST, MARK, SOLVED, Storage};
use crate::target::{LINKED, own_key};
use crate::work::Work;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Serialize, Deserialize)]
struct Export {
    /// The stored values by their keys, unchanged.
    #[serde(rename = "tsunagu.playground")]
    items: BTreeMap<String, Value>,
}

/// What has become of an item in an imported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    /// This release cannot read it. If it has the key of a record, it is stored for a later one.
    Unreadable,
    /// It was added, but the browser has refused to store it.
    NotSaved,
    Added,
}

/// An item in an imported file that the storage did not have, or that cannot be read.
pub(crate) struct Imported {
    pub(crate) fate: Fate,
    pub(crate) key: Key,
    /// The work under that key, if there is any that can be read.
    pub(crate) work: Option<Work>,
}

impl Storage {
    /// Returns the JSON of every value, including those that are unsaved or cannot be read.
    pub(crate) fn export(&self) -> String {
        let keys = self.keys().into_iter();
        let items = keys
            .filter_map(|key| Some((key.clone(), self.load(&key)?.into())))
            .collect();
        serde_json::to_string(&Export { items }).expect("the keys of its map are strings")
    }

    /// Adds the items of an exported file. Nothing is replaced but records without work.
    pub(crate) fn import(&self, file: &str) -> serde_json::Result<Vec<Imported>> {
        let Export { items } = serde_json::from_str(file)?;
        let imported = items.iter().filter_map(|(key, value)| {
            // Somebody who edits the file may write a value as JSON instead of as its text.
            let value = value.as_str().map_or_else(|| value.to_string(), Into::into);
            match Key::parse(key) {
                Some(key) => self.add_record(&key, &value),
                None => self.add_other(key, &value),
            }
        });
        Ok(imported.collect())
    }

    fn add_record(&self, key: &Key, json: &str) -> Option<Imported> {
        let work = key.read(json);
        // Without work, a record matters only if it lists a received challenge that is missing.
        let is_empty = work.as_ref().is_some_and(Work::is_empty);
        if is_empty && work.as_ref().is_some_and(|work| work.received.is_none()) {
            return None;
        }
        let has_it = |key: &Key, other: &str| {
            let both = work.as_ref().zip(key.read(other));
            other == json || both.is_some_and(|(work, other)| is_empty || other.includes(work))
        };
        let mut key = self.first_key(&key.name, has_it);
        let is_new = self.load(&key.to_string()).is_none();
        if is_new && work.is_some() {
            let is_unused = |other: Work| other.is_empty() && !other.is_newer();
            key = self.first_key(&key.name, |key, other| {
                key.read(other).is_some_and(is_unused)
            });
        }
        let is_stored = is_new && self.write(&key.to_string(), json);
        let fate = match work {
            None => Fate::Unreadable,
            Some(_) if is_stored => Fate::Added,
            Some(_) if is_new => Fate::NotSaved,
            Some(_) => return None,
        };
        Some(Imported { fate, key, work })
    }

    fn add_other(&self, key: &str, value: &str) -> Option<Imported> {
        let is_new = self.load(key).is_none();
        let (fate, key) = match key.strip_prefix(SOLVED).filter(|_| value == MARK) {
            // A mark is reported under its challenge. A received one is reported with its record.
            Some(name) if is_new => {
                let fate = if self.write(key, value) {
                    Fate::Added
                } else {
                    Fate::NotSaved
                };
                (!name.starts_with(LINKED)).then(|| (fate, own_key(name)))?
            }
            Some(_) => return None,
            None if key == LAST => {
                if is_new {
                    self.set_last(value);
                }
                return None;
            }
            None => (Fate::Unreadable, key.into()),
        };
        Some(Imported {
            fate,
            key: Key::first(&key),
            work: None,
        })
    }
}
