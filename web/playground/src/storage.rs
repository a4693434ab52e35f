//! The reader's work in `localStorage`. What the browser refuses to store is kept until the page
//! is closed.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use web_sys::Storage;

const PREFIX: &str = "tsunagu.playground.";
/// The key that stores the name of the challenge that was open last. `start.js` reads it too.
pub(crate) const LAST: &str = "last";
/// The value that is stored under a [`solved_key`] once the challenge is solved.
pub(crate) const SOLVED: &str = "true";

thread_local! {
    static REFUSED: RefCell<BTreeMap<String, String>> = RefCell::default();
}

fn local_storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok()?
}

pub(crate) fn load(key: &str) -> Option<String> {
    let refused = REFUSED.with_borrow(|it| it.get(key).cloned());
    refused.or_else(|| local_storage()?.get_item(&format!("{PREFIX}{key}")).ok()?)
}

/// Stores `value` under `key`. Returns `false` if the browser has refused it, in which case the
/// value will not survive a reload.
pub(crate) fn save(key: &str, value: &str) -> bool {
    let is_stored =
        local_storage().is_some_and(|it| it.set_item(&format!("{PREFIX}{key}"), value).is_ok());
    REFUSED.with_borrow_mut(|refused| match is_stored {
        true => refused.remove(key),
        false => refused.insert(key.into(), value.into()),
    });
    is_stored
}

/// Returns every key under which the playground has stored a value.
pub(crate) fn keys() -> BTreeSet<String> {
    let mut keys: BTreeSet<_> = REFUSED.with_borrow(|it| it.keys().cloned().collect());
    if let Some(storage) = local_storage() {
        let all = (0..).map_while(|index| storage.key(index).ok()?);
        keys.extend(all.filter_map(|it| Some(it.strip_prefix(PREFIX)?.into())));
    }
    keys
}

/// Returns the key that exists once a challenge is solved. `web/site/start.js` reads it too.
pub(crate) fn solved_key(challenge: &str) -> String {
    format!("solved.{challenge}")
}
