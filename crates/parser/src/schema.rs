//! The fields of the built-in kinds that concern storage, from the Kubernetes OpenAPI schema.

use std::collections::{BTreeMap, HashMap};
use std::sync::LazyLock;

/// The type of each field of each type. A list is written as `[Type]`. The name is empty for a
/// scalar, and for a mapping with arbitrary keys.
pub static SCHEMA: LazyLock<HashMap<&str, Fields>> = LazyLock::new(|| {
    let rows = include_str!("schema.txt").lines();
    let types = rows.filter(|row| !row.starts_with('#')).filter_map(|row| {
        let (name, fields) = row.split_once(": ")?;
        let fields = fields
            .split(' ')
            .map(|field| field.split_once('=').unwrap_or((field, "")));
        Some((name, fields.collect()))
    });
    types.collect()
});

/// The name of each field's type, by the name of the field.
pub type Fields = BTreeMap<&'static str, &'static str>;
