//! Owner references.

use super::kind::Kind;
use std::fmt;

/// The length of the random suffix that the API server appends to `generateName`.
const GENERATED_SUFFIX_LEN: usize = 5;

/// An entry of `metadata.ownerReferences`. Displayed as `replicaset/web-5d7`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The owner's kind; [`Kind::Other`] for a custom resource.
    pub kind: Kind,
    /// The kind in lowercase if `kind` is [`Kind::Other`] and the input shows it, or else empty.
    pub other_kind: String,
    /// The owner's name, in the namespace of the owned object.
    pub name: String,
}

impl Owner {
    /// Creates a reference to the object with this kind and name.
    pub fn new(kind: Kind, name: &str) -> Self {
        Self {
            kind,
            other_kind: String::new(),
            name: name.into(),
        }
    }

    /// Records how the input spells a kind that is not recognized.
    pub(crate) fn with_kind_name(mut self, kind_name: &str) -> Self {
        if self.kind == Kind::Other {
            self.other_kind = kind_name.to_ascii_lowercase();
        }
        self
    }

    /// Parses `ReplicaSet/web-5d7` or `rs/web-5d7`. Returns `None` if there is no slash.
    pub fn parse(text: &str) -> Option<Self> {
        text.split_once('/')
            .map(|(kind, name)| Self::new(Kind::from_name(kind), name).with_kind_name(kind))
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind.short_name(), self.name)
    }
}

/// Returns whether `part` has only the characters of generated name suffixes (apimachinery
/// `rand.SafeEncodeString`).
fn is_generated(part: &str) -> bool {
    part.bytes()
        .all(|byte| b"bcdfghjklmnpqrstvwxz2456789".contains(&byte))
}

/// Infers the owning StatefulSet or ReplicaSet from the name of a pod.
#[must_use]
pub fn infer_owner(pod: &str) -> Option<Owner> {
    let (rest, suffix) = pod.rsplit_once('-')?;
    // A short number is taken to be an ordinal. A longer one could be a random suffix.
    if suffix.len() < 4 && suffix.parse::<u16>().is_ok() {
        return Some(Owner::new(Kind::StatefulSet, rest));
    }
    let (_, hash) = rest.rsplit_once('-')?;
    // The pod names of a CronJob look like those of a Deployment, but have a timestamp (minutes
    // since 1970) in place of the template hash.
    let is_timestamp = hash.len() == 8 && hash.parse::<u32>().is_ok();
    let is_template_hash = !is_timestamp && (8..=10).contains(&hash.len()) && is_generated(hash);
    (is_template_hash && has_generated_suffix(pod)).then(|| Owner::new(Kind::ReplicaSet, rest))
}

/// Returns whether a name ends with a random suffix, such as `-x7k2p`.
#[must_use]
pub fn has_generated_suffix(name: &str) -> bool {
    name.rsplit_once('-')
        .is_some_and(|(_, suffix)| suffix.len() == GENERATED_SUFFIX_LEN && is_generated(suffix))
}
