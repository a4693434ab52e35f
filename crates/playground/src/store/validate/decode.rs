//! Checks the names and the types of the fields in a manifest, as the API server does when it
//! decodes one into Go's structs.
//!
//! Source: Go's `encoding/json` for the messages, and Kubernetes v1.34
//! `apimachinery/pkg/runtime/serializer/json`.

use super::paths::join;
use crate::error::{self, Error, check_size};
use crate::json::plain;
use crate::limits;
use crate::store::Key;
use crate::store::schema::{Shape, Type};
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};
use base64::{DecodeError, Engine};
use serde_json::{Value, json};
use tsunagu_model::cluster::{ParseQuantityError, Quantity};
use tsunagu_printer::yaml::parse_timestamp;

/// A function that takes the path of a field and the reason why it is invalid, and creates the
/// error.
pub(super) type Locate<'a> = &'a dyn Fn(&str, &str) -> Error;

/// A field that the schema does not have.
pub(super) struct UnknownField {
    pub(super) name: String,
    pub(super) value: Value,
    /// The path of the struct in which the unknown field was found.
    pub(super) parent_path: String,
}

impl UnknownField {
    pub(super) fn path(&self) -> String {
        join(&self.parent_path, &self.name)
    }
}

/// A value that is not of the type of its field.
struct TypeMismatch {
    path: String,
    reason: String,
}

/// Checks the types in a manifest, removes its unknown fields, and returns their paths.
pub(crate) fn remove_unknown_fields(key: &Key, manifest: &mut Value) -> error::Result<Vec<String>> {
    let bad_request = |_: &str, reason: &str| Error::server("BadRequest", reason);
    let unknown = decode(key, manifest, &bad_request)?;
    Ok(unknown.iter().map(UnknownField::path).collect())
}

/// Removes the unknown fields of a manifest, and returns them. It fails if the manifest is too
/// large, or at the first value of a wrong type.
pub(super) fn decode(
    key: &Key,
    manifest: &mut Value,
    locate: Locate<'_>,
) -> error::Result<Vec<UnknownField>> {
    check_size(key, manifest.to_string().len(), limits::OBJECT_BYTES)?;

    let ty = key.kind.schema();
    let mut unknown = Vec::new();
    if let Err(mismatch) = decode_value(ty, ty, manifest, "", &mut unknown) {
        let kind = key.kind.name();
        let api_version = &key.kind.info().api_version;
        let version = api_version.rsplit('/').next().unwrap_or_default();
        let reason = format!(
            "{kind} in version \"{version}\" cannot be handled as a {kind}: {}",
            mismatch.reason
        );
        return Err(locate(&mismatch.path, &reason));
    }
    Ok(unknown)
}

/// Returns whether a value can be decoded as this type, with no unknown fields.
pub(super) fn has_type(value: &Value, ty: Type) -> bool {
    let mut unknown = Vec::new();
    decode_value(ty, ty, &mut value.clone(), "", &mut unknown).is_ok() && unknown.is_empty()
}

/// Returns the zero value of a type, which a null in a list or a map is decoded to.
pub(super) fn zero(ty: Type) -> Value {
    match ty.0 {
        "string" | "byte" => "".into(),
        "int32" | "int64" | "Quantity" => 0.into(),
        _ => json!({}),
    }
}

/// Decodes base64 as Go does, ignoring line breaks and unused trailing bits.
pub(super) fn decode_base64(text: &str) -> Result<Vec<u8>, DecodeError> {
    let config = GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(&base64::alphabet::STANDARD, config).decode(text.replace(['\r', '\n'], ""))
}

/// Decodes a value of type `ty`, for which the nearest struct around it is `parent`.
fn decode_value(
    parent: Type,
    ty: Type,
    value: &mut Value,
    path: &str,
    unknown: &mut Vec<UnknownField>,
) -> Result<(), TypeMismatch> {
    match (ty.shape(), &mut *value) {
        (_, Value::Null) => *value = zero(ty),
        (_, Value::Array(bytes)) if ty.0 == "byte" && bytes.is_empty() => *value = zero(ty),
        (Shape::Struct(known), Value::Object(fields)) => {
            for (name, child) in fields.iter_mut() {
                match known.get(name.as_str()) {
                    Some(_) if child.is_null() => {}
                    Some(field) => decode_value(ty, field.ty, child, &join(path, name), unknown)?,
                    None => unknown.push(UnknownField {
                        name: name.clone(),
                        value: child.take(),
                        parent_path: path.into(),
                    }),
                }
            }
            fields.retain(|name, _| known.contains_key(name.as_str()));
        }
        (Shape::List(item_type), Value::Array(items)) => {
            for (index, item) in items.iter_mut().enumerate() {
                let path = format!("{path}[{index}]");
                decode_value(parent, item_type, item, &path, unknown)?;
            }
        }
        (Shape::Map(entry_type), Value::Object(entries)) => {
            for (key, entry) in entries {
                let path = format!("{path}[{key}]");
                decode_value(parent, entry_type, entry, &path, unknown)?;
            }
        }
        _ => {
            if let Some(reason) = scalar_error(parent, ty, value, path) {
                let path = path.into();
                return Err(TypeMismatch { path, reason });
            }
        }
    }
    Ok(())
}

/// Returns why a value is not a scalar of this type, or `None` if it is one.
fn scalar_error(parent: Type, ty: Type, value: &Value, path: &str) -> Option<String> {
    match (ty.0, value) {
        ("byte", Value::String(text)) => base64_error(text),
        ("Quantity", _) => quantity_error(value).map(String::from),
        _ if has_scalar_type(value, ty) => None,
        _ => {
            // Go leaves out the subscripts.
            let field: String = path.split(['[', ']']).step_by(2).collect();
            Some(format!(
                "json: cannot unmarshal {} into Go struct field {}.{field} of type {}",
                json_type(value),
                parent.0,
                go_type(ty)
            ))
        }
    }
}

fn has_scalar_type(value: &Value, ty: Type) -> bool {
    let is_int32 = value
        .as_i64()
        .is_some_and(|number| i32::try_from(number).is_ok());
    match ty.0 {
        "Object" => true,
        "string" => value.is_string(),
        "boolean" => value.is_boolean(),
        "int32" => is_int32,
        "int64" => value.is_i64(),
        "IntOrString" => is_int32 || value.is_string(),
        "Time" | "MicroTime" => value.as_str().and_then(parse_timestamp).is_some(),
        _ => false,
    }
}

fn base64_error(text: &str) -> Option<String> {
    let offset = match decode_base64(text).err()? {
        DecodeError::InvalidByte(offset, _) => offset,
        // Go points at the start of the incomplete group of four.
        _ => text.len() / 4 * 4,
    };
    Some(format!("illegal base64 data at input byte {offset}"))
}

fn quantity_error(value: &Value) -> Option<&'static str> {
    Some(match Quantity::parse(plain(value).trim()).err()? {
        ParseQuantityError::Suffix => "unable to parse quantity's suffix",
        ParseQuantityError::Format => {
            "quantities must match the regular expression \
             '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
        }
    })
}

/// Returns Go's word for what kind of JSON a value is.
fn json_type(value: &Value) -> &'static str {
    match value {
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) | Value::Null => "object",
    }
}

/// Returns a name such as `[]v1.Container` or `map[string]string`.
fn go_type(ty: Type) -> String {
    let item = ty.item();
    match item.shape() {
        Shape::Struct(_) => ty.0.replace(item.0, &format!("v1.{}", item.0)),
        _ => ty.0.replace("{}", "map[string]").replace("boolean", "bool"),
    }
}
