//! Reads and changes JSON. No function panics on a value of an unexpected type.
//!
//! Fields are named by the JSON pointers of RFC 6901, in which `~1` stands for a slash in a key.
//!
//! Not modeled: reading `~0`, which stands for a tilde.

use serde_json::{Value, json};
use std::borrow::Cow;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::parse_timestamp;

/// Accessors that treat a missing value, or one of another type, as empty.
pub(crate) trait JsonExt {
    /// Returns the value at a JSON pointer such as `/spec/replicas`, or null.
    fn at(&self, pointer: &str) -> &Value;
    /// Returns the string at a pointer.
    fn text(&self, pointer: &str) -> &str;
    /// Returns the non-negative integer at a pointer.
    fn count(&self, pointer: &str) -> u64;
    /// Returns the time at a pointer.
    fn time(&self, pointer: &str) -> Millis;
    /// Returns the items of the list at a pointer.
    fn items(&self, pointer: &str) -> &[Value];
    /// Returns the fields of the mapping at a pointer, sorted by name.
    fn fields(&self, pointer: &str) -> impl Iterator<Item = (&String, &Value)>;
    /// Replaces a field, and creates the mappings that lead to it. Null removes the field.
    fn set(&mut self, pointer: &str, value: impl Into<Value>);
    /// Sets a field unless it has a value.
    fn set_default(&mut self, pointer: &str, value: impl Into<Value>);
}

impl JsonExt for Value {
    fn at(&self, pointer: &str) -> &Value {
        debug_assert!(pointer.is_empty() || pointer.starts_with('/'), "{pointer}");
        // `Value::pointer` allocates twice for every step, and `str::split` is slow on short text.
        let (mut value, mut rest) = (self, pointer);
        while !value.is_null()
            && let Some(steps) = rest.get(1..)
        {
            let end = steps.bytes().position(|byte| byte == b'/');
            let (step, later_steps) = steps.split_at(end.unwrap_or(steps.len()));
            value = match value {
                Value::Array(_) => step
                    .parse()
                    .map_or(&Value::Null, |index: usize| &value[index]),
                _ => &value[&*unescape(step)],
            };
            rest = later_steps;
        }
        value
    }

    fn text(&self, pointer: &str) -> &str {
        self.at(pointer).as_str().unwrap_or_default()
    }

    fn count(&self, pointer: &str) -> u64 {
        self.at(pointer).as_u64().unwrap_or_default()
    }

    fn time(&self, pointer: &str) -> Millis {
        parse_timestamp(self.text(pointer)).unwrap_or_default()
    }

    fn items(&self, pointer: &str) -> &[Value] {
        self.at(pointer).as_array().map_or(&[], Vec::as_slice)
    }

    fn fields(&self, pointer: &str) -> impl Iterator<Item = (&String, &Value)> {
        self.at(pointer).as_object().into_iter().flatten()
    }

    fn set(&mut self, pointer: &str, value: impl Into<Value>) {
        let value = value.into();
        let Some((parent, key)) = pointer.rsplit_once('/') else {
            *self = value;
            return;
        };
        let key = unescape(key).into_owned();
        match (self.pointer_mut(parent), value) {
            (Some(Value::Object(fields)), Value::Null) => {
                fields.remove(&key);
            }
            (Some(Value::Object(fields)), value) => {
                fields.insert(key, value);
            }
            (_, Value::Null) => {}
            (_, value) => self.set(parent, json!({key: value})),
        }
    }

    fn set_default(&mut self, pointer: &str, value: impl Into<Value>) {
        if self.at(pointer).is_null() {
            self.set(pointer, value);
        }
    }
}

/// Formats a value as JSON, but a string without quotes.
pub(crate) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), Into::into)
}

/// Returns a list, or null if it is empty, because the API server omits such a field.
pub(crate) fn non_empty(items: impl IntoIterator<Item = impl Into<Value>>) -> Value {
    let items: Vec<Value> = items.into_iter().map(Into::into).collect();
    if items.is_empty() {
        Value::Null
    } else {
        items.into()
    }
}

/// Returns a count, or null if it is 0, because the API server omits such a field.
pub(crate) fn non_zero(count: impl Into<Value>) -> Value {
    let count = count.into();
    if count == 0 { Value::Null } else { count }
}

/// Returns the key that a step of a pointer names.
fn unescape(step: &str) -> Cow<'_, str> {
    if step.as_bytes().contains(&b'~') {
        step.replace("~1", "/").into()
    } else {
        step.into()
    }
}
