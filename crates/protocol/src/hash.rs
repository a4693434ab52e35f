//! The hash from which digests and storage keys are made. Both are stored, so it must not change.

use sha2::{Digest, Sha256};

/// The number of hexadecimal digits in a digest.
pub const DIGEST_LENGTH: usize = 8;

/// Returns the first `length` hexadecimal digits of the SHA-256 of `bytes`.
#[must_use]
pub fn short_hash(bytes: impl AsRef<[u8]>, length: usize) -> String {
    let digits = Sha256::digest(bytes).into_iter();
    let mut hash: String = digits.map(|byte| format!("{byte:02x}")).collect();
    hash.truncate(length);
    hash
}
