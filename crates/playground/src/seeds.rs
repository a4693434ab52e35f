//! Deterministic seeds for all generated names, addresses and random choices.
//!
//! Saved work is restored by replaying its commands, and those commands mention generated names. So
//! each seed depends only on its owner, such as an object's key or UID, and on how many seeds that
//! owner has used. The files in `tests/saved` must keep replaying.

use std::collections::BTreeMap;
use std::rc::Rc;

/// How many seeds each owner has used.
#[derive(Clone, Default)]
pub(crate) struct Seeds(Rc<BTreeMap<String, u64>>);

impl Seeds {
    /// Returns the seeds that an owner has not used yet.
    pub(crate) fn unused(&self, owner: &str) -> impl Iterator<Item = u64> {
        let used = self.0.get(owner).copied().unwrap_or(0);
        (used..).map(|count| seed(owner, count))
    }

    /// Returns the first seed that an owner has not used yet, and counts it as used.
    pub(crate) fn take(&mut self, owner: &str) -> u64 {
        let used = Rc::make_mut(&mut self.0).entry(owner.into()).or_default();
        *used += 1;
        seed(owner, *used - 1)
    }
}

/// Generates an address or a port from each of an owner's seeds in turn, and returns the first that
/// is not taken. Returns `None` after 100 attempts.
pub(crate) fn allocate<T>(
    owner: &str,
    candidate: impl Fn(u64) -> T,
    is_taken: impl Fn(&T) -> bool,
) -> Option<T> {
    const ATTEMPTS: u64 = 100;
    (0..ATTEMPTS)
        .map(|count| candidate(seed(owner, count)))
        .find(|choice| !is_taken(choice))
}

/// Returns an IPv4 address that starts with the two numbers in `network`, such as `10.96`.
pub(crate) fn address(network: &str, seed: u64) -> String {
    format!("{network}.{}.{}", 1 + seed / 250 % 9, 2 + seed % 250)
}

/// Returns a hash that is the same on every platform (64-bit FNV-1a).
pub(crate) fn hash(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3)
    })
}

/// Returns the seed that an owner gets after it has used `count` others.
pub(crate) fn seed(owner: &str, count: u64) -> u64 {
    fastrand::Rng::with_seed(hash(&format!("{count} {owner}"))).u64(..)
}

/// Returns a suffix such as that of a generated name, which follows from `seed`. Its alphabet is
/// that of `apimachinery/pkg/util/rand`, which has no vowels so that it spells no words.
pub(crate) fn suffix(seed: u64, length: usize) -> String {
    const ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
    let mut generator = fastrand::Rng::with_seed(seed);
    (0..length)
        .map(|_| char::from(ALPHABET[usize::from(generator.u8(..ALPHABET.len() as u8))]))
        .collect()
}
