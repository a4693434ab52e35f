//! The types of the API, from Kubernetes' OpenAPI schema.
//!
//! Each row of `schema.txt` and `custom-schema.txt` is the name of a struct, followed by its fields
//! as `NAME,TYPE,ATTRIBUTE,...`. `[]T` is a list and `{}T` a map. A kind is the struct of its name.
//!
//! Source: a real API server, from which `tests/generators/playground-schema.mjs` writes
//! `schema.txt`.

use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The fields of a struct, by name.
pub(crate) type Fields = BTreeMap<&'static str, Field>;

/// The name of a type, such as `Container`, `[]Container` or `int32`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Type(pub &'static str);

/// What a [`Type`] consists of.
#[derive(Clone, Copy)]
pub enum Shape {
    /// A mapping with these fields.
    Struct(&'static Fields),
    /// A list of this type.
    List(Type),
    /// A mapping from any string to this type.
    Map(Type),
    /// `string`, `byte` (base64), `boolean`, `int32`, `int64`, `IntOrString`, `Quantity`, `Time`,
    /// `MicroTime`, or `Object`, which is any JSON.
    Scalar,
}

/// A field of a struct.
#[derive(Default)]
pub struct Field {
    /// Its type.
    pub ty: Type,
    /// Whether the schema requires it.
    pub is_required: bool,
    /// The values that it or its items can have, if it is an enumeration.
    pub values: Vec<&'static str>,
    /// Whether `""`, 0 or false is the same as no value.
    pub(crate) omits_zero: bool,
    /// The default value, or null if the field has no default.
    pub(crate) default: Value,
    /// The field by which a patch merges the items of this list. It is `""` for a list of scalars.
    pub merge_key: Option<&'static str>,
    /// Whether `kubectl apply` clears those of this field's subfields that the manifest does not
    /// have.
    pub(crate) retains_keys: bool,
    /// Whether a patch replaces this struct as a whole.
    pub(crate) is_replaced: bool,
}

/// The fields of every struct, by its name.
pub(crate) static STRUCTS: LazyLock<BTreeMap<&str, Fields>> = LazyLock::new(|| {
    let files = [
        include_str!("schema.txt"),
        include_str!("custom-schema.txt"),
    ];
    files
        .into_iter()
        .flat_map(str::lines)
        .filter_map(|row| row.split_once(' '))
        .filter(|(name, _)| *name != "#")
        .map(|(name, fields)| (name, fields.split(' ').map(parse_field).collect()))
        .collect()
});

impl Type {
    /// Returns the type of the schema's struct with this name, such as `Pod` or `Container`, or
    /// `None` if the schema has no such struct.
    #[must_use]
    pub fn named(name: &str) -> Option<Type> {
        STRUCTS.get_key_value(name).map(|(name, _)| Type(name))
    }

    /// Returns whether this type is a struct, a list, a map or a scalar, with its fields or its
    /// item type.
    #[must_use]
    pub fn shape(self) -> Shape {
        match self.0.split_at_checked(2) {
            Some(("[]", item)) => Shape::List(Type(item)),
            Some(("{}", item)) => Shape::Map(Type(item)),
            _ => STRUCTS.get(self.0).map_or(Shape::Scalar, Shape::Struct),
        }
    }

    /// Returns the type of the items of a list or a map, and any other type unchanged.
    pub(crate) fn item(self) -> Type {
        Type(self.0.trim_start_matches(['[', ']', '{', '}']))
    }

    /// Returns the fields of a struct, sorted by name. Other types have none.
    pub fn fields(self) -> impl Iterator<Item = (&'static str, &'static Field)> {
        let fields = STRUCTS.get(self.0).into_iter().flatten();
        fields.map(|(name, field)| (*name, field))
    }

    /// Returns a field of a struct.
    pub(crate) fn field(self, name: &str) -> Option<&'static Field> {
        STRUCTS.get(self.0)?.get(name)
    }
}

/// Parses `NAME,TYPE,ATTRIBUTE,...`. It panics on a mistake, since the files are built in.
fn parse_field(text: &'static str) -> (&'static str, Field) {
    let mut parts = text.split(',');
    let name = parts.next().unwrap_or_default();
    let mut field = Field {
        ty: Type(parts.next().unwrap_or_default()),
        ..Field::default()
    };
    for attribute in parts {
        match attribute.split_once('=').unwrap_or((attribute, "")) {
            ("required", _) => field.is_required = true,
            ("omitempty", _) => field.omits_zero = true,
            ("default", json) => field.default = json.parse().expect("a default is JSON"),
            ("enum", values) => field.values = values.split('|').collect(),
            ("merge", key) => field.merge_key = Some(key),
            ("retainKeys", _) => field.retains_keys = true,
            ("replace", _) => field.is_replaced = true,
            _ => unreachable!("unknown attribute in {text}"),
        }
    }
    (name, field)
}
