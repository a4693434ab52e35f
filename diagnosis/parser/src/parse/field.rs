//! Helpers for the fields of tables and `kubectl describe` output, which show only part of an
//! object.

/// Sets a field if the output shows it, and otherwise keeps what an earlier output showed.
pub(super) fn update<T>(field: &mut Option<T>, value: Option<T>) {
    if value.is_some() {
        *field = value;
    }
}

/// Replaces `<none>`, `<unset>` and similar markers with an empty string.
pub(super) fn strip_none(text: &str) -> &str {
    if text.starts_with('<') { "" } else { text }
}
