//! Sets stored as sorted vectors. Keeping them in order avoids sorting, which adds 2 to 5 kB of
//! code for each element type.

use alloc::vec::Vec;

/// Inserts a value in order. Returns `true` if it was not already present.
pub(crate) fn add<T: Ord>(set: &mut Vec<T>, one: T) -> bool {
    let at = set.binary_search(&one);
    if let Err(at) = at {
        set.insert(at, one);
    }
    at.is_err()
}

/// Removes a value. Returns `true` if it was present.
pub(crate) fn take<T: Ord>(set: &mut Vec<T>, one: &T) -> bool {
    let at = set.binary_search(one);
    if let Ok(at) = at {
        set.remove(at);
    }
    at.is_ok()
}
