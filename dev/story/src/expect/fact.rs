//! The state of a simulator as a JSON-like tree, against which a story's expectations are checked.

use crate::unit::Unit;
use std::collections::BTreeMap;
use std::fmt;
use tsunagu_model::time::Millis;

/// A record is displayed with at most this many fields.
const MAX_DISPLAYED_FIELDS: usize = 4;

/// An observed value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fact {
    /// An object that does not exist, or a field that is not set.
    Absent,
    Text(String),
    Bool(bool),
    Number(Unit, u64),
    /// The time of something that will not happen.
    Never,
    /// A value that is only known to lie within inclusive bounds.
    Interval(Unit, u64, u64),
    List(Vec<Fact>),
    Record(Vec<(String, Fact)>),
}

impl Fact {
    pub(crate) fn text(text: impl fmt::Display) -> Fact {
        Fact::Text(text.to_string())
    }

    pub(crate) fn optional(text: Option<impl fmt::Display>) -> Fact {
        text.map_or(Fact::Absent, Fact::text)
    }

    pub(crate) fn count(count: usize) -> Fact {
        Fact::Number(Unit::Count, count as u64)
    }

    /// A time, or [`Fact::Never`] for `None`.
    pub(crate) fn time(time: impl Into<Option<Millis>>) -> Fact {
        time.into()
            .map_or(Fact::Never, |time| Fact::Number(Unit::Milliseconds, time.0))
    }

    pub(crate) fn texts(items: impl IntoIterator<Item = impl fmt::Display>) -> Fact {
        Fact::List(items.into_iter().map(Fact::text).collect())
    }

    pub(crate) fn record<K: Into<String>>(fields: impl IntoIterator<Item = (K, Fact)>) -> Fact {
        let fields = fields.into_iter().map(|(key, fact)| (key.into(), fact));
        Fact::Record(fields.collect())
    }

    /// A record of objects, sorted by name. If a name was reused, the last object replaces the
    /// earlier ones.
    pub(crate) fn by_name<'a>(objects: impl IntoIterator<Item = (&'a str, Fact)>) -> Fact {
        Fact::record(objects.into_iter().collect::<BTreeMap<_, _>>())
    }

    /// Returns the fields of a record. Other facts have none.
    pub(crate) fn fields(&self) -> &[(String, Fact)] {
        match self {
            Fact::Record(fields) => fields,
            _ => &[],
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        match self {
            Fact::Absent => true,
            Fact::List(items) => items.is_empty(),
            Fact::Record(fields) => fields.iter().all(|(_, fact)| fact.is_empty()),
            _ => false,
        }
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fact::Absent => f.write_str("absent"),
            Fact::Text(text) => f.write_str(text),
            Fact::Bool(value) => value.fmt(f),
            Fact::Number(unit, value) => f.write_str(&unit.format(*value)),
            Fact::Never => f.write_str("never"),
            Fact::Interval(unit, min, max) if min == max => f.write_str(&unit.format(*min)),
            Fact::Interval(unit, min, max) => {
                write!(f, "{} to {}", unit.format(*min), unit.format(*max))
            }
            Fact::List(items) => {
                let items: Vec<String> = items.iter().map(Fact::to_string).collect();
                write!(f, "[{}]", items.join(", "))
            }
            Fact::Record(fields) => {
                let mut fields = fields.iter().filter(|(_, fact)| !fact.is_empty());
                let displayed: Vec<String> = fields
                    .by_ref()
                    .take(MAX_DISPLAYED_FIELDS)
                    .map(|(key, fact)| format!("{key}: {fact}"))
                    .collect();
                let ellipsis = if fields.next().is_some() { ", …" } else { "" };
                write!(f, "{{{}{ellipsis}}}", displayed.join(", "))
            }
        }
    }
}
