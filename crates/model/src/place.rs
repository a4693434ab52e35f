//! Names, zones and node IDs, shared by all models.

use crate::id::ids;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use core::cmp::Ordering;
use core::fmt;
use serde::{Deserialize, Deserializer, Serialize, de};

/// The name of an object: a DNS-1123 subdomain, as Kubernetes requires for PVCs, PVs, nodes and
/// pods.
///
/// Names sort in natural order, so `pv-2` comes before `pv-10`.
#[derive(Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct Name(Arc<str>);

/// Not inlined, because names are cloned everywhere and each inlined reference count update adds
/// code.
impl Clone for Name {
    #[inline(never)]
    fn clone(&self) -> Name {
        Name(Arc::clone(&self.0))
    }
}

/// A value of the `topology.kubernetes.io/zone` label.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Zone(Name);

ids! {
    /// The ID of a node. IDs start at 0, in the order in which nodes were added.
    NodeId;
}

/// The reason why a string is not a valid name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadName {
    /// The string is empty.
    Empty,
    /// The string is longer than this many bytes.
    TooLong(usize),
    /// The character at this byte offset is not allowed there.
    Character(usize),
}

impl Name {
    /// The maximum length of a name in Kubernetes, in bytes.
    pub const MAX: usize = 253;

    /// Creates a name from lowercase letters, digits, `-` and `.`. It must start and end with a
    /// letter or digit.
    ///
    /// # Errors
    /// Returns the first problem and its position.
    pub fn new(text: &str) -> Result<Name, BadName> {
        let inner = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
        check(text, Name::MAX, inner)?;
        Ok(Name::made(text))
    }

    /// Creates a name from a literal, without validating it. Use [`Name::new`] for input.
    #[inline(never)]
    #[must_use]
    pub fn made(text: &str) -> Name {
        Name(text.into())
    }

    /// Creates a name from a prefix and a number, such as `pv-1` or `web-1`.
    #[must_use]
    pub fn numbered(kind: &str, number: usize) -> Name {
        Name::made(&(String::from(kind) + &number.to_string()))
    }

    /// Returns the first numbered name, counting from `start`, that is not taken.
    #[must_use]
    pub fn free(kind: &str, from: usize, taken: impl Fn(&Name) -> bool) -> Name {
        let mut names = (from..).map(|number| Name::numbered(kind, number));
        names.find(|name| !taken(name)).unwrap_or_else(|| Name::made(kind))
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
    /// Returns the first problem and its position.
    pub fn new(text: &str) -> Result<Zone, BadName> {
        let inner = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
        check(text, Zone::MAX, inner)?;
        Ok(Zone(Name::made(text)))
    }

    /// Creates a zone from a literal, without validating it. Use [`Zone::new`] for input.
    #[must_use]
    pub fn made(text: &str) -> Zone {
        Zone(Name::made(text))
    }

    /// Returns the zone as a string slice.
    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

fn check(text: &str, max: usize, inner: fn(u8) -> bool) -> Result<(), BadName> {
    let bytes = text.as_bytes();
    if bytes.is_empty() {
        return Err(BadName::Empty);
    }
    if bytes.len() > max {
        return Err(BadName::TooLong(max));
    }
    let edge = |at: usize| at == 0 || at + 1 == bytes.len();
    let bad = |at: usize| !inner(bytes[at]) || (edge(at) && !bytes[at].is_ascii_alphanumeric());
    match (0..bytes.len()).find(|&at| bad(at)) {
        Some(at) => Err(BadName::Character(at)),
        None => Ok(()),
    }
}

impl Ord for Name {
    fn cmp(&self, other: &Name) -> Ordering {
        counted(&self.0).cmp(counted(&other.0)).then_with(|| self.0.cmp(&other.0))
    }
}

impl PartialOrd for Name {
    fn partial_cmp(&self, other: &Name) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Splits a string into tokens for natural ordering. A run of digits is one token with its numeric
/// value, and every other byte is its own token.
fn counted(text: &str) -> impl Iterator<Item = (u8, u64)> {
    let mut rest = text.as_bytes();
    core::iter::from_fn(move || {
        let (&first, mut after) = rest.split_first()?;
        let mut sign = (first, 0);
        if first.is_ascii_digit() {
            sign = (b'0', u64::from(first - b'0'));
            while let [digit @ b'0'..=b'9', more @ ..] = after {
                sign.1 = sign.1.saturating_mul(10).saturating_add(u64::from(digit - b'0'));
                after = more;
            }
        }
        rest = after;
        Some(sign)
    })
}

impl<'de> Deserialize<'de> for Name {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Name, D::Error> {
        let text = String::deserialize(deserializer)?;
        Name::new(&text).map_err(|_| de::Error::custom("not a valid DNS-1123 subdomain"))
    }
}

impl<'de> Deserialize<'de> for Zone {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Zone, D::Error> {
        let text = String::deserialize(deserializer)?;
        Zone::new(&text).map_err(|_| de::Error::custom("not a valid label value"))
    }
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
    fn names_sort_as_people_count() {
        let texts = ["pv-10", "pv-2", "pv-1", "a", "pv-02", "pv-2b", "pv"];
        let mut names: Vec<Name> = texts.iter().map(|text| Name::made(text)).collect();
        names.sort();
        let sorted: Vec<&str> = names.iter().map(Name::as_str).collect();
        assert_eq!(sorted, ["a", "pv", "pv-1", "pv-02", "pv-2", "pv-2b", "pv-10"]);
    }

    #[test]
    fn equal_order_only_for_equal_names() {
        assert_ne!(Name::made("pv-02").cmp(&Name::made("pv-2")), Ordering::Equal);
    }

    #[test]
    fn a_bad_name_says_what_and_where() {
        assert_eq!(Name::new(""), Err(BadName::Empty));
        assert_eq!(Name::new("web_1"), Err(BadName::Character(3)));
        assert_eq!(Name::new("-web"), Err(BadName::Character(0)));
        assert_eq!(Name::new("web."), Err(BadName::Character(3)));
        assert_eq!(Name::new("要求"), Err(BadName::Character(0)));
        assert_eq!(Name::new(&"a".repeat(254)), Err(BadName::TooLong(253)));
        assert!(Name::new(&"a".repeat(253)).is_ok());
        assert!(Zone::new("eu_West-1").is_ok());
        assert_eq!(Zone::new(&"a".repeat(64)), Err(BadName::TooLong(63)));
    }
}
