//! Sets stored as sorted vectors. Inserting in order avoids calling `sort`, which adds 2 to 5 kB to
//! the binary for each element type.

use alloc::vec::Vec;

/// Inserts a value in order. Returns `true` if it was not already present.
pub(crate) fn insert_sorted<T: Ord>(set: &mut Vec<T>, value: T) -> bool {
    let index = set.binary_search(&value);
    if let Err(index) = index {
        set.insert(index, value);
    }
    index.is_err()
}

/// Removes a value. Returns `true` if it was present.
pub(crate) fn remove_sorted<T: Ord>(set: &mut Vec<T>, value: &T) -> bool {
    let index = set.binary_search(value);
    if let Ok(index) = index {
        set.remove(index);
    }
    index.is_ok()
}
