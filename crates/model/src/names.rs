//! Names, zones and node IDs, shared by all models.

use crate::id::ids;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use core::cmp::Ordering;
use core::fmt;

/// The name of an object: a DNS-1123 subdomain, as Kubernetes requires for PVCs, PVs, nodes and
/// pods.
///
/// Names sort in natural order, so `pv-2` comes before `pv-10`.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Name(Arc<str>);

/// Not inlined, because names are cloned everywhere and each inlined reference count update
/// increases the binary size.
impl Clone for Name {
    #[inline(never)]
    fn clone(&self) -> Name {
        Name(Arc::clone(&self.0))
    }
}

/// A value of the `topology.kubernetes.io/zone` label.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zone(Name);

ids! {
    /// The ID of a node. IDs start at 0, in the order in which nodes were added.
    NodeId;
}

/// The reason why a string is not a valid name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidName {
    /// The string is empty.
    #[error("the name is empty")]
    Empty,
    /// The string is longer than this many bytes.
    #[error("the name is longer than {0} bytes")]
    TooLong(usize),
    /// The character at this byte offset is not allowed there.
    #[error("the character at byte {0} of the name is not allowed there")]
    Character(usize),
    /// The `.` at this byte offset is next to a `-` or another `.`.
    #[error("the `.` at byte {0} of the name is next to a `-` or another `.`")]
    Dot(usize),
}

impl Name {
    /// The maximum length of a name in Kubernetes, in bytes.
    pub const MAX: usize = 253;

    /// Creates a name from lowercase letters, digits, `-` and `.`. Each part between dots must
    /// start and end with a letter or digit.
    ///
    /// # Errors
    /// Fails if `text` is empty, too long, or has an invalid or misplaced character.
    pub fn new(text: &str) -> Result<Name, InvalidName> {
        let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
        validate_name(text, Name::MAX, is_allowed)?;
        let has_misplaced_dot =
            |bytes: &[u8]| matches!(bytes, [b'-', b'.', _] | [_, b'.', b'-' | b'.']);
        match text.as_bytes().windows(3).position(has_misplaced_dot) {
            Some(index) => Err(InvalidName::Dot(index + 1)),
            None => Ok(Name::new_unchecked(text)),
        }
    }

    /// Creates a name from a literal, without validating it. Use [`Name::new`] for input.
    #[inline(never)]
    #[must_use]
    pub fn new_unchecked(text: &str) -> Name {
        Name(text.into())
    }

    /// Creates a name from a prefix and a number, such as `pv-1` or `web-1`.
    #[must_use]
    pub fn numbered(prefix: &str, number: usize) -> Name {
        Name::new_unchecked(&(String::from(prefix) + &number.to_string()))
    }

    /// Returns the first numbered name, counting from `start`, that is not taken.
    #[must_use]
    pub fn first_unused(prefix: &str, start: usize, is_taken: impl Fn(&Name) -> bool) -> Name {
        (start..)
            .map(|number| Name::numbered(prefix, number))
            .find(|name| !is_taken(name))
            .unwrap_or_else(|| Name::new_unchecked(prefix))
    }

    /// Returns the name as a string slice.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Zone {
    /// The maximum length of a label value, in bytes.
    pub const MAX: usize = 63;

    /// Creates a zone from letters, digits, `-`, `_` and `.`. It must start and end with a letter
    /// or digit.
    ///
    /// # Errors
    /// Fails if `text` is empty, too long, or has an invalid or misplaced character.
    pub fn new(text: &str) -> Result<Zone, InvalidName> {
        let is_allowed =
            |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
        validate_name(text, Zone::MAX, is_allowed)?;
        Ok(Zone(Name::new_unchecked(text)))
    }

    /// Creates a zone from a literal, without validating it. Use [`Zone::new`] for input.
    #[must_use]
    pub fn new_unchecked(text: &str) -> Zone {
        Zone(Name::new_unchecked(text))
    }

    /// Returns the zone as a string slice.
    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

/// Checks the length and characters of `text`, which must start and end with a letter or digit.
fn validate_name(text: &str, max: usize, is_allowed: fn(u8) -> bool) -> Result<(), InvalidName> {
    let bytes = text.as_bytes();
    if bytes.is_empty() {
        return Err(InvalidName::Empty);
    }
    if bytes.len() > max {
        return Err(InvalidName::TooLong(max));
    }
    let is_edge = |index: usize| index == 0 || index + 1 == bytes.len();
    let is_invalid = |index: usize| {
        !is_allowed(bytes[index]) || (is_edge(index) && !bytes[index].is_ascii_alphanumeric())
    };
    match (0..bytes.len()).find(|&index| is_invalid(index)) {
        Some(index) => Err(InvalidName::Character(index)),
        None => Ok(()),
    }
}

impl Ord for Name {
    fn cmp(&self, other: &Name) -> Ordering {
        natural_sort_key(&self.0)
            .cmp(natural_sort_key(&other.0))
            .then_with(|| self.0.cmp(&other.0))
    }
}

impl PartialOrd for Name {
    fn partial_cmp(&self, other: &Name) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Splits a string into tokens for natural ordering. A run of digits is one token with its numeric
/// value, and every other byte is its own token.
fn natural_sort_key(text: &str) -> impl Iterator<Item = (u8, u64)> {
    let mut rest = text.as_bytes();
    core::iter::from_fn(move || {
        let (&first, tail) = rest.split_first()?;
        rest = tail;
        if !first.is_ascii_digit() {
            return Some((first, 0));
        }
        let mut value = u64::from(first - b'0');
        while let [digit @ b'0'..=b'9', tail @ ..] = rest {
            value = value
                .saturating_mul(10)
                .saturating_add(u64::from(digit - b'0'));
            rest = tail;
        }
        Some((b'0', value))
    })
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for Zone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    #[test]
    fn names_sort_in_natural_order() {
        let texts = ["pv-10", "pv-2", "pv-1", "a", "pv-02", "pv-2b", "pv"];
        let mut names: Vec<Name> = texts.iter().map(|text| Name::new_unchecked(text)).collect();
        names.sort();
        let sorted: Vec<&str> = names.iter().map(Name::as_str).collect();
        assert_eq!(
            sorted,
            ["a", "pv", "pv-1", "pv-02", "pv-2", "pv-2b", "pv-10"]
        );
    }

    #[test]
    fn ordering_is_consistent_with_equality() {
        assert_ne!(
            Name::new_unchecked("pv-02").cmp(&Name::new_unchecked("pv-2")),
            Ordering::Equal
        );
    }

    #[test]
    fn invalid_name_reports_cause_and_position() {
        assert_eq!(Name::new(""), Err(InvalidName::Empty));
        assert_eq!(Name::new("web_1"), Err(InvalidName::Character(3)));
        assert_eq!(Name::new("-web"), Err(InvalidName::Character(0)));
        assert_eq!(Name::new("web."), Err(InvalidName::Character(3)));
        assert_eq!(Name::new("a..b"), Err(InvalidName::Dot(1)));
        assert_eq!(Name::new("a.-b"), Err(InvalidName::Dot(1)));
        assert_eq!(Name::new("a-.b"), Err(InvalidName::Dot(2)));
        assert!(Name::new("a--b.c.d").is_ok());
        assert_eq!(Name::new("要求"), Err(InvalidName::Character(0)));
        assert_eq!(Name::new(&"a".repeat(254)), Err(InvalidName::TooLong(253)));
        assert!(Name::new(&"a".repeat(253)).is_ok());
        assert!(Zone::new("eu_West-1").is_ok());
        assert_eq!(Zone::new(&"a".repeat(64)), Err(InvalidName::TooLong(63)));
    }
}
