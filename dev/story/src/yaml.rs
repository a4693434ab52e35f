//! Deserializing YAML and JSON with source locations.
//!
//! Every struct of the format has `deny_unknown_fields`. serde's `flatten` and `untagged` are not
//! used: they buffer their input, which loses the locations, and `flatten` ignores unknown keys.

use crate::error::{Location, Result, SourceError};
use crate::limits::{MAX_BYTES, MAX_DEPTH, MAX_NODES};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_saphyr::{MergeKeyPolicy, TagPolicy};
use std::ops::Deref;

/// Deserializes one YAML or JSON document in UTF-8.
pub(crate) fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T> {
    if bytes.len() > MAX_BYTES {
        let message = format!("the file is larger than {} KiB", MAX_BYTES / 1024);
        return Err(Location::START.error(message));
    }
    let text = str::from_utf8(bytes).map_err(|error| {
        end_of(&String::from_utf8_lossy(&bytes[..error.valid_up_to()])).error("invalid UTF-8")
    })?;
    let options = serde_saphyr::options! {
        budget: serde_saphyr::budget! {
            max_depth: MAX_DEPTH,
            max_nodes: MAX_NODES,
            enforce_alias_anchor_ratio: false,
        },
        merge_keys: MergeKeyPolicy::Error,
        tag_policy: TagPolicy::RejectUnsupported,
        strict_booleans: true,
        with_snippet: false,
    };
    serde_saphyr::from_str_with_options(text, options).map_err(|error| convert_error(&error, text))
}

/// Separates the message of an error from its location.
fn convert_error(mut error: &serde_saphyr::Error, text: &str) -> SourceError {
    // The parser reports some errors on the line after the last one.
    let location = error.location().map_or(Location::START, Location::from);
    let location = location.min(end_of(text.trim_end()));
    while let serde_saphyr::Error::AliasError { error: cause, .. } = error {
        error = cause;
    }
    let message = error.render_with_formatter(&serde_saphyr::UserMessageFormatter);
    match message.rsplit_once(" at line ") {
        Some((reason, _)) => location.error(reason),
        None => location.error(message),
    }
}

/// Returns the location just after `text`.
fn end_of(text: &str) -> Location {
    let last_line = text.rsplit('\n').next().unwrap_or_default();
    Location {
        line: text.matches('\n').count() + 1,
        column: last_line.chars().count() + 1,
    }
}

impl From<serde_saphyr::Location> for Location {
    fn from(location: serde_saphyr::Location) -> Location {
        Location {
            line: location.line().max(1) as usize,
            column: location.column().max(1) as usize,
        }
    }
}

/// A value and its location. An alias has the location of the value that it refers to.
#[derive(Clone, Deserialize)]
#[serde(from = "serde_saphyr::Spanned<T>")]
pub(crate) struct Spanned<T> {
    pub(crate) location: Location,
    pub(crate) value: T,
}

impl<T> From<serde_saphyr::Spanned<T>> for Spanned<T> {
    fn from(spanned: serde_saphyr::Spanned<T>) -> Self {
        Spanned {
            location: spanned.defined.into(),
            value: spanned.value,
        }
    }
}

impl<T> Deref for Spanned<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}
