//! Reads manifests, and checks the names and the types of their fields.
//!
//! The reasons are the API server's. Unlike it, an error starts with the file and the line.

use super::rules::join;
use super::{find_errors, normalize};
use crate::error::{Error, Result, check_size};
use crate::json::{JsonExt, plain};
use crate::limits;
use crate::objects::{ResourceExt, meta};
use crate::store::schema::{Shape, Type};
use crate::store::{Key, Kind};
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};
use base64::{DecodeError, Engine};
use serde_json::{Value, json};
use tsunagu_manifests::FieldPath;
use tsunagu_model::cluster::{ParseQuantityError, Quantity};
use tsunagu_printer::yaml::parse_timestamp;

/// Creates the error for the path of a field and a reason.
type Locate<'a> = &'a dyn Fn(&str, &str) -> Error;

/// Returns the objects in a file. `namespace` is the argument of `-n`.
pub(crate) fn parse_manifests(
    file: &str,
    text: &str,
    namespace: Option<&str>,
    default_namespace: &str,
) -> Result<Vec<(Key, Value)>> {
    let mut objects = Vec::new();
    read(file, text, &mut |kind, manifest, _| {
        let own = Some(manifest.namespace()).filter(|own| !own.is_empty() && kind.is_namespaced());
        if let Some((own, flag)) = own.zip(namespace).filter(|(own, flag)| own != flag) {
            return Err(Error::client(format!(
                "the namespace from the provided object \"{own}\" does not match the \
                 namespace \"{flag}\"."
            )));
        }
        let namespace = own.or(namespace).unwrap_or(default_namespace);
        objects.push((kind.key(namespace, manifest.name()), manifest));
        Ok(())
    })?;
    Ok(objects)
}

/// Fails with the line of the first mistake that would keep any cluster from creating the objects.
pub(crate) fn check_manifests(file: &str, text: &str) -> Result {
    read(file, text, &mut |kind, mut manifest, locate| {
        let key = kind.key("", manifest.at(meta::NAME).as_str().unwrap_or("generated"));
        normalize(&key, &mut manifest);
        match find_errors(kind, &manifest).messages.first() {
            Some(message) => Err(locate(
                message.split(':').next().unwrap_or_default(),
                message,
            )),
            None => Ok(()),
        }
    })
}

/// Calls `visit` with each object in a file, once it has been decoded strictly.
fn read(
    file: &str,
    text: &str,
    visit: &mut dyn FnMut(Kind, Value, Locate<'_>) -> Result,
) -> Result {
    let documents = tsunagu_manifests::json::parse_like_kubectl(text)
        .map_err(|error| Error::client(format!("{file}:{}", error.trim_start_matches("line "))))?;
    for document in documents.iter().filter(|it| !it.value.is_null()) {
        let manifests = match document.value.text("/kind") {
            "List" => (0..)
                .map(|it| format!("items[{it}]"))
                .zip(document.value.items("/items"))
                .collect(),
            _ => vec![(String::new(), &document.value)],
        };
        for (root, manifest) in manifests {
            let locate = |path: &str, reason: &str| {
                let line = document.line_of(&parse_path(&join(&root, path)));
                Error::client(format!("{file}:{line}: {reason}"))
            };
            let kind = kind_of(manifest, &locate)?;
            let key = kind.key("", manifest.name());
            if let Some((path, owner)) = decode(&key, &mut manifest.clone(), &locate)?.first() {
                let error = locate(
                    path,
                    &format!("strict decoding error: unknown field \"{path}\""),
                );
                let name = path.rsplit('.').next().unwrap_or_default();
                let error = error.suggest(name, owner.fields().map(|it| it.0));
                return Err(match (error, kind.schema().path_to(name)) {
                    // It is spelled correctly, but indented wrongly.
                    (Error::Failed(message), Some(path)) => Error::Typo(message, path),
                    (error, _) => error,
                });
            }
            visit(kind, manifest.clone(), &locate)?;
        }
    }
    Ok(())
}

fn parse_path(text: &str) -> FieldPath {
    let steps = text.split(['.', '[', ']']).filter(|it| !it.is_empty());
    steps.fold(FieldPath::default(), |path, step| match step.parse() {
        Ok(index) => path.index(index),
        Err(_) => path.key(step),
    })
}

fn kind_of(manifest: &Value, locate: Locate<'_>) -> Result<Kind> {
    if let Some(field) = ["apiVersion", "kind"]
        .iter()
        .find(|it| manifest[it].text("").is_empty())
    {
        return Err(locate(
            field,
            &format!("error validating data: {field} not set"),
        ));
    }
    let (name, version) = (manifest.text("/kind"), manifest.text("/apiVersion"));
    let kind =
        Kind::new(name).ok_or_else(|| Kind::unknown(name, version, |it| locate("kind", it)))?;
    if version != kind.info().api_version {
        let reason = format!("no matches for kind \"{name}\" in version \"{version}\"");
        return Err(locate("apiVersion", &reason));
    }
    Ok(kind)
}

/// Checks the types in a manifest, and returns the fields that it had to remove.
pub(crate) fn remove_unknown_fields(key: &Key, manifest: &mut Value) -> Result<Vec<String>> {
    let unknown = decode(key, manifest, &|_, reason| {
        Error::server("BadRequest", reason)
    })?;
    Ok(unknown.into_iter().map(|(path, _)| path).collect())
}

/// Returns the path of each unknown field, and the struct that lacks it.
fn decode(key: &Key, manifest: &mut Value, locate: Locate<'_>) -> Result<Vec<(String, Type)>> {
    check_size(key, manifest.to_string().len(), limits::OBJECT_BYTES)?;
    let (ty, mut unknown) = (key.kind.schema(), Vec::new());
    visit(ty, ty, manifest, "", &mut unknown).map_err(|(path, reason)| {
        let version = key
            .kind
            .info()
            .api_version
            .rsplit('/')
            .next()
            .unwrap_or_default();
        locate(
            &path,
            &format!(
                "{0} in version \"{version}\" cannot be handled as a {0}: {reason}",
                ty.0
            ),
        )
    })?;
    Ok(unknown)
}

/// Decodes a value in the struct `owner`. The error is a path and a reason.
fn visit(
    owner: Type,
    ty: Type,
    value: &mut Value,
    path: &str,
    unknown: &mut Vec<(String, Type)>,
) -> std::result::Result<(), (String, String)> {
    match (ty.shape(), &mut *value) {
        (_, Value::Null) => *value = zero(ty),
        (_, Value::Array(bytes)) if ty.0 == "byte" && bytes.is_empty() => *value = zero(ty),
        (Shape::Struct(known), Value::Object(fields)) => {
            for (name, value) in fields.iter_mut() {
                let path = join(path, name);
                match known.get(name.as_str()) {
                    Some(_) if value.is_null() => {}
                    Some(field) => visit(ty, field.ty, value, &path, unknown)?,
                    None => unknown.push((path, ty)),
                }
            }
            fields.retain(|name, _| known.contains_key(name.as_str()));
        }
        (Shape::List(ty), Value::Array(items)) => {
            for (index, item) in items.iter_mut().enumerate() {
                visit(owner, ty, item, &format!("{path}[{index}]"), unknown)?;
            }
        }
        (Shape::Map(ty), Value::Object(entries)) => {
            for (key, item) in entries {
                visit(owner, ty, item, &format!("{path}[{key}]"), unknown)?;
            }
        }
        _ => {
            return scalar_error(owner, ty, value, path)
                .map_or(Ok(()), |it| Err((path.into(), it)));
        }
    }
    Ok(())
}

/// Returns what a null in a list or a map stands for.
pub(super) fn zero(ty: Type) -> Value {
    match ty.0 {
        "string" | "byte" => "".into(),
        "int32" | "int64" | "Quantity" => 0.into(),
        _ => json!({}),
    }
}

/// Returns why a value is not a scalar of this type.
fn scalar_error(owner: Type, ty: Type, value: &Value, path: &str) -> Option<String> {
    let is_int32 = value.as_i64().is_some_and(|it| i32::try_from(it).is_ok());
    let found = match (ty.0, value) {
        ("Object", _)
        | ("string" | "IntOrString", Value::String(_))
        | ("boolean", Value::Bool(_)) => return None,
        ("int32" | "IntOrString", _) if is_int32 => return None,
        ("int64", _) if value.is_i64() => return None,
        ("Time" | "MicroTime", Value::String(text)) if parse_timestamp(text).is_some() => {
            return None;
        }
        ("byte", Value::String(text)) => {
            let offset = match decode_base64(text).err()? {
                DecodeError::InvalidByte(offset, _) => offset,
                _ => text.len() / 4 * 4,
            };
            return Some(format!("illegal base64 data at input byte {offset}"));
        }
        ("Quantity", _) => {
            return Some(match Quantity::parse(plain(value).trim()).err()? {
                ParseQuantityError::Suffix => "unable to parse quantity's suffix".into(),
                ParseQuantityError::Format => "quantities must match the regular expression \
                    '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
                    .into(),
            });
        }
        (_, Value::Bool(_)) => "bool",
        (_, Value::Number(_)) => "number",
        (_, Value::String(_)) => "string",
        (_, Value::Array(_)) => "array",
        _ => "object",
    };
    let expected = match ty.item().shape() {
        Shape::Struct(_) => ty.0.replace(ty.item().0, &format!("v1.{}", ty.item().0)),
        _ => ty.0.replace("{}", "map[string]").replace("boolean", "bool"),
    };
    let field = String::from_iter(path.split(['[', ']']).step_by(2));
    Some(format!(
        "json: cannot unmarshal {found} into Go struct field {}.{field} of type {expected}",
        owner.0
    ))
}

/// Decodes as Go does, which ignores line breaks and unused bits.
pub(super) fn decode_base64(text: &str) -> std::result::Result<Vec<u8>, DecodeError> {
    let config = GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(&base64::alphabet::STANDARD, config).decode(text.replace(['\r', '\n'], ""))
}
