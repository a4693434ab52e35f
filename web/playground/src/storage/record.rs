//! Reads and writes the work on one challenge, without overwriting anything that is unread.

use super::Storage;
use crate::target::{LINKED, OWN, PREVIEW, own_key, split_number, with_number};
use crate::work::Work;
use std::collections::BTreeMap;
use std::fmt;
use std::num::NonZeroU32;
use std::rc::Rc;

/// The place of a record. The first record of a challenge is stored under its name alone, and the
/// others under keys such as `work.example@2`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    /// The [`Target::key`](crate::target::Target::key) of the challenge.
    pub(crate) name: Rc<str>,
    pub(crate) number: NonZeroU32,
}

impl Default for Key {
    fn default() -> Key {
        Key::first("")
    }
}

impl Key {
    pub(super) fn first(name: &str) -> Key {
        Key {
            name: name.into(),
            number: NonZeroU32::MIN,
        }
    }

    /// Returns `None` if this is not the key of a record.
    pub(super) fn parse(key: &str) -> Option<Key> {
        let (name, number) = split_number(key);
        let is_work = name.starts_with(OWN) || name.starts_with(LINKED);
        is_work.then(|| Key {
            name: name.into(),
            number: number.unwrap_or(NonZeroU32::MIN),
        })
    }

    pub(crate) fn is_first(&self) -> bool {
        self.number == NonZeroU32::MIN
    }

    fn next(&self) -> Key {
        Key {
            name: self.name.clone(),
            number: self.number.saturating_add(1),
        }
    }

    /// Returns the work in a value under this key, or `None` if this release cannot read it.
    pub(super) fn read(&self, json: &str) -> Option<Work> {
        // An imported file must not pass off its own challenge as a built-in one.
        let may_have_source = self.name.starts_with(&own_key(PREVIEW));
        Work::parse(json).filter(|work| work.source.is_none() || may_have_source)
    }
}

impl fmt::Display for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&with_number(
            &self.name,
            (!self.is_first()).then_some(self.number),
        ))
    }
}

/// Records in the order of their keys, each with its work if this release can read it.
pub(crate) type Records = BTreeMap<Key, Option<Work>>;

/// Returns the record of a challenge that opens if a link names none. That is the first which this
/// release can also write, or else the first which it can read, or else a new one.
pub(crate) fn default_key(records: &Records, name: &str) -> Key {
    let (mut key, mut readable) = (Key::first(name), None);
    while let Some(work) = records.get(&key) {
        match work {
            Some(work) if !work.is_newer() => return key,
            Some(_) => readable = readable.or(Some(key.clone())),
            None => {}
        }
        key = key.next();
    }
    readable.unwrap_or(key)
}

impl Storage {
    /// Returns every record.
    pub(crate) fn records(&self) -> Records {
        let keys = self.keys().into_iter().filter_map(|key| Key::parse(&key));
        keys.filter_map(|key| self.record(key)).collect()
    }

    fn record(&self, key: Key) -> Option<(Key, Option<Work>)> {
        let work = key.read(&self.load(&key.to_string())?);
        Some((key, work))
    }

    /// Returns the first key with this name that is free, or whose value `is_wanted`.
    pub(super) fn first_key(&self, name: &str, is_wanted: impl Fn(&Key, &str) -> bool) -> Key {
        let mut key = Key::first(name);
        while self
            .load(&key.to_string())
            .is_some_and(|json| !is_wanted(&key, &json))
        {
            key = key.next();
        }
        key
    }

    /// Returns the [`default_key`] of a challenge, without reading the records of any other.
    pub(crate) fn default_key(&self, name: &str) -> Key {
        let keys = std::iter::successors(Some(Key::first(name)), |key| Some(key.next()));
        default_key(&keys.map_while(|key| self.record(key)).collect(), name)
    }

    /// Returns whether a challenge has a record besides this one.
    pub(crate) fn has_others(&self, key: &Key) -> bool {
        !key.is_first() || self.load(&key.next().to_string()).is_some()
    }
}

/// The record that a playground has open.
#[derive(Clone, Default)]
pub(crate) struct Record {
    pub(crate) key: Key,
    /// What the playground has last read or written there.
    seen: Option<Rc<Seen>>,
}

struct Seen {
    json: String,
    work: Work,
}

impl Record {
    /// Opens the record with this number if it can be read, and otherwise the
    /// [default](Storage::default_key).
    pub(crate) fn open(storage: &Storage, name: &Rc<str>, number: Option<NonZeroU32>) -> Record {
        let read = |key: Key| {
            let json = storage.load(&key.to_string());
            let seen = json.and_then(|json| {
                Some(Rc::new(Seen {
                    work: key.read(&json)?,
                    json,
                }))
            });
            Record { key, seen }
        };
        let chosen = number.map(|number| {
            read(Key {
                name: name.clone(),
                number,
            })
        });
        chosen
            .filter(|record| record.seen.is_some())
            .unwrap_or_else(|| read(storage.default_key(name)))
    }

    /// Returns the work that was last read or written, if there is any.
    pub(crate) fn work(&self) -> Option<&Work> {
        self.seen.as_ref().map(|seen| &seen.work)
    }

    /// Returns whether another tab, another embed or an import has changed the record.
    pub(crate) fn is_outdated(&self, storage: &Storage) -> bool {
        let json = storage.load(&self.key.to_string());
        json.is_some_and(|json| self.seen.as_ref().is_none_or(|seen| seen.json != json))
    }

    /// Reads the record again, and returns its work. Returns `None` if it has been replaced by
    /// something that cannot be read, or that was written without knowing the earlier work.
    pub(crate) fn follow(&mut self, storage: &Storage) -> Option<Work> {
        let json = storage.load(&self.key.to_string())?;
        let work = self.key.read(&json)?;
        if let Some(seen) = &self.seen {
            // Unsaved work moves to another record if somebody else has taken its place.
            let place = storage.first_key(&self.key.name, |_, json| json == seen.json);
            if storage.load(&place.to_string()).is_some() || !work.continues(&seen.work) {
                return None;
            }
        }
        self.seen = Some(Rc::new(Seen {
            json,
            work: work.clone(),
        }));
        Some(work)
    }

    /// Saves work. If that would destroy anything, it moves to another record of the challenge, and
    /// returns `true`.
    pub(crate) fn save(&mut self, storage: &Storage, work: &Work) -> bool {
        let stored = storage.load(&self.key.to_string());
        let must_move = stored.is_some_and(|json| !self.may_replace(&self.key, &json, work));
        if must_move {
            self.key = storage.first_key(&self.key.name, |key, json| {
                self.may_replace(key, json, work)
            });
        }
        let work = work.in_current_version();
        let json = serde_json::to_string(&work).expect("the keys of its maps are strings");
        storage.write(&self.key.to_string(), &json);
        self.seen = Some(Rc::new(Seen { json, work }));
        must_move
    }

    fn may_replace(&self, key: &Key, json: &str, new: &Work) -> bool {
        let is_replaceable = |old: &Work| {
            let is_seen = self.work().is_some_and(|seen| seen.has_same_input(old));
            // The reader has not seen the inputs after a replay that was stopped.
            let drops_steps =
                old.stop_at.is_some() && !old.steps.is_empty() && old.steps != new.steps;
            (is_seen || old.is_empty()) && !drops_steps && !old.is_newer()
        };
        match self.seen.as_ref().filter(|seen| seen.json == json) {
            Some(seen) => is_replaceable(&seen.work),
            None => key.read(json).is_some_and(|old| is_replaceable(&old)),
        }
    }
}
