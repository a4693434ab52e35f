//! The paths in `rules.txt` and in error messages, such as `ports[*].name` and `ports[0].name`.

use crate::json::JsonExt;
use serde_json::Value;

/// Returns the value at a path without subscripts, or null. `.` is the parent itself.
pub(super) fn lookup<'v>(parent: &'v Value, path: &str) -> &'v Value {
    let names = path.split(['.', '?']).filter(|name| !name.is_empty());
    names.fold(parent, |value, name| &value[name])
}

/// Joins two dotted paths into one for an error message. Either may be empty.
pub(super) fn join(path: &str, fields: &str) -> String {
    let joined = [path, ".", fields.trim_matches(['.', '?'])].concat();
    joined.trim_matches('.').into()
}

/// Calls `visit` with each value that a pattern selects in `parent`, which is at `path`. `visit`
/// also gets a function that builds the path of the value, since most paths are never needed.
pub(super) fn select(
    parent: &Value,
    path: &str,
    pattern: &str,
    visit: &mut dyn FnMut(&Value, &dyn Fn() -> String),
) {
    let Some((head, rest)) = pattern.split_once(['[', '(']) else {
        visit(lookup(parent, pattern), &|| join(path, pattern));
        return;
    };
    let (subscript, tail) = rest.split_once([']', ')']).unwrap_or_default();
    let shows_subscript = pattern[head.len()..].starts_with('[');

    for (key, entry) in entries(lookup(parent, head)) {
        let mut entry_path = join(path, head);
        if shows_subscript {
            entry_path += &format!("[{key}]");
        }
        let selected = if subscript == "key" {
            &key.into()
        } else {
            entry
        };
        select(selected, &entry_path, tail, visit);
    }
}

/// Returns the items of a list with their indices, or the values of a map with their keys.
fn entries(collection: &Value) -> impl Iterator<Item = (String, &Value)> {
    let items = collection.items("").iter().enumerate();
    let fields = collection.fields("");
    items
        .map(|(index, item)| (index.to_string(), item))
        .chain(fields.map(|(key, value)| (key.clone(), value)))
}
