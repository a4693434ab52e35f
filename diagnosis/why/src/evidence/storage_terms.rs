//! Uses keywords to recognize errors that may involve storage.

use tsunagu_catalog::mentions_driver_call;

/// The errors ENOSPC and EROFS, which mention neither a mount nor a volume.
const FILE_SYSTEM_ERRORS: [&str; 2] = ["no space left", "read-only file system"];

/// Returns whether an error mentions a volume, a mount, a disk or a call to a storage driver.
pub(crate) fn mentions_storage(error: &str) -> bool {
    let error = error.to_ascii_lowercase();
    // A word can be compound, as in `NodeStageVolume` and `remount`.
    let is_storage_word = |word: &str| {
        word == "disk"
            || word.contains("volume")
            || (word.contains("mount") && !word.starts_with("amount"))
    };
    let mut words = error.split(|c: char| !c.is_ascii_alphabetic());
    words.any(is_storage_word)
        || FILE_SYSTEM_ERRORS.iter().any(|text| error.contains(text))
        || mentions_driver_call(&error)
}
