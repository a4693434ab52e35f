//! A wrapper for the model's enums that preserves unrecognized values.

use std::fmt;
use std::str::FromStr;

/// The value of an enumerated field, or its text if the model has no such value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Parsed<T> {
    /// A value that the model supports.
    Known(T),
    /// Anything else, such as the `Recycle` reclaim policy or a truncated word.
    Unrecognized(String),
}

impl<T: FromStr> From<&str> for Parsed<T> {
    fn from(text: &str) -> Self {
        text.parse()
            .map_or_else(|_| Parsed::Unrecognized(text.into()), Parsed::Known)
    }
}

impl<T: PartialEq> PartialEq<T> for Parsed<T> {
    fn eq(&self, other: &T) -> bool {
        matches!(self, Parsed::Known(value) if value == other)
    }
}

impl<T: fmt::Display> fmt::Display for Parsed<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Parsed::Known(value) => value.fmt(f),
            Parsed::Unrecognized(text) => f.write_str(text),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Parsed;
    use tsunagu_model::volume::ReclaimPolicy;

    #[test]
    fn an_unrecognized_value_is_kept_and_equals_no_known_value() {
        assert_eq!(
            Parsed::<ReclaimPolicy>::from("Retain"),
            ReclaimPolicy::Retain
        );
        let recycle = Parsed::<ReclaimPolicy>::from("Recycle");
        assert_eq!(recycle.to_string(), "Recycle");
        assert_ne!(recycle, ReclaimPolicy::Retain);
        assert_ne!(recycle, ReclaimPolicy::Delete);
    }
}
