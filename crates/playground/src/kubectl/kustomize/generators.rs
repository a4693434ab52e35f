//! `configMapGenerator` and `secretGenerator`, and the hashes in the names of their objects.
//!
//! Source: kustomize v5.7 `api/internal/generators` and `api/hasher`.
//!
//! Not modeled: `behavior`, and files that are not text. They are refused.

use super::{Builder, Resource, check_unread};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::files::env_lines;
use crate::objects::meta;
use crate::store::schema::Type;
use crate::store::{Key, Kind};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// An item of a kustomization's `configMapGenerator` or `secretGenerator`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Generator {
    name: String,
    namespace: Option<String>,
    r#type: Option<String>,
    envs: Vec<String>,
    literals: Vec<String>,
    files: Vec<String>,
    options: Options,
    #[serde(flatten)]
    others: Map<String, Value>,
}

/// The `options` of one generator, or the `generatorOptions` of all.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Options {
    annotations: BTreeMap<String, String>,
    labels: BTreeMap<String, String>,
    disable_name_suffix_hash: bool,
    immutable: bool,
}

impl Options {
    fn apply_to(&self, resource: &mut Resource) {
        let manifest = &mut resource.manifest;
        for (key, annotation) in &self.annotations {
            manifest["metadata"]["annotations"][key] = json!(annotation);
        }
        for (key, label) in &self.labels {
            manifest["metadata"]["labels"][key] = json!(label);
        }
        if self.immutable {
            manifest.set("/immutable", true);
        }
        if self.disable_name_suffix_hash {
            resource.needs_hash = false;
        }
    }
}

impl Generator {
    /// Returns its ConfigMap or Secret. Its own options take precedence over the `common` ones.
    pub(super) fn run(
        &self,
        kind: Kind,
        common: &Options,
        builder: &mut Builder<'_, '_, '_>,
    ) -> Result<Resource> {
        check_unread(&self.others)?;
        let mut resource = Resource {
            kind,
            manifest: self.manifest(kind, self.entries(builder)?)?,
            needs_hash: true,
        };
        common.apply_to(&mut resource);
        self.options.apply_to(&mut resource);

        // The common options are copied into every object.
        builder.count(resource.manifest["metadata"].to_string().len())?;
        Ok(resource)
    }

    /// Returns the object that holds these entries. Rejects a key that is repeated.
    fn manifest(&self, kind: Kind, entries: Vec<(String, String)>) -> Result<Value> {
        let name = &self.name;
        let is_secret = kind == Kind::SECRET;
        let mut manifest =
            json!({"apiVersion": "v1", "kind": kind.name(), "metadata": {"name": name}});
        manifest.set(meta::NAMESPACE, self.namespace.clone());
        manifest.set("/type", self.r#type.clone());
        if is_secret {
            manifest.set_default("/type", "Opaque");
            manifest.set("/data", Map::new());
        }

        for (key, text) in entries {
            if manifest["data"][&key].is_string() {
                return Err(Error::client(format!(
                    "configmap {name} illegally repeats the key `{key}`"
                )));
            }
            if text.contains(char::REPLACEMENT_CHARACTER) {
                return Err(Error::not_simulated_in("binaryData", key));
            }
            manifest["data"][key] = if is_secret { encode(&text) } else { text }.into();
        }
        Ok(manifest)
    }

    /// Returns the keys and texts of its `envs`, `literals` and `files`, in that order.
    fn entries(&self, builder: &mut Builder<'_, '_, '_>) -> Result<Vec<(String, String)>> {
        let mut entries = Vec::new();
        for path in &self.envs {
            for line in env_lines(&builder.read(path)?) {
                let (key, value) = line.split_once('=').unwrap_or((line, ""));
                entries.push((key.into(), value.into()));
            }
        }
        for literal in &self.literals {
            let (key, value) = literal.split_once('=').ok_or_else(|| {
                Error::client(format!(
                    "invalid literal source {literal}, expected key=value"
                ))
            })?;
            let unquote = |quote| value.strip_prefix(quote)?.strip_suffix(quote);
            entries.push((
                key.into(),
                unquote('"').or(unquote('\'')).unwrap_or(value).into(),
            ));
        }
        for source in &self.files {
            let name = source.rsplit('/').next().unwrap_or_default();
            let (key, path) = source.split_once('=').unwrap_or((name, source));
            entries.push((key.into(), builder.read(path)?));
        }
        Ok(entries)
    }
}

/// Encodes a value of a Secret. The line breaks in a long one count for the hash.
fn encode(text: &str) -> String {
    const WIDTH: usize = 70;
    let encoded = STANDARD.encode(text);
    if encoded.len() < WIDTH {
        return encoded;
    }
    let lines = encoded.as_bytes().chunks(WIDTH);
    lines
        .map(|line| String::from_utf8_lossy(line) + "\n")
        .collect()
}

/// Gives the generated objects their final names, and updates the references to them.
pub(super) fn append_hashes(resources: &mut [Resource]) -> Result {
    let mut names = BTreeMap::new();
    for resource in resources.iter_mut().filter(|resource| resource.needs_hash) {
        let key = resource.key();
        let name = format!("{}-{}", key.name, hash(&resource.manifest));
        resource.manifest.set(meta::NAME, &*name);
        names.insert(key, name);
    }

    for resource in resources {
        // kustomize does not know the fields of custom kinds.
        if !resource.kind.info().is_custom {
            let key = resource.key();
            check_untyped_references(&key, &resource.manifest, &names)?;
            rename_references(key.kind.schema(), &mut resource.manifest, &key, &names);
        }
    }
    Ok(())
}

/// Returns the ten characters that are appended to the name of a generated object.
fn hash(manifest: &Value) -> String {
    /// The hexadecimal digits, without those that could spell a word.
    const DIGITS: &[u8; 16] = b"gh2k456789mbcdtf";
    // kustomize reads the name and missing data as empty strings.
    let mut hashed = json!({"data": manifest["data"], "kind": manifest["kind"], "name": ""});
    hashed.set_default("/data", "");
    hashed.set("/type", manifest["type"].clone());

    let mut text = hashed.to_string();
    // Go escapes these in JSON.
    for character in ['<', '>', '&', '\u{2028}', '\u{2029}'] {
        text = text.replace(character, &format!("\\u{:04x}", u32::from(character)));
    }
    Sha256::digest(text)
        .into_iter()
        .flat_map(|byte| [byte >> 4, byte & 15])
        .take(10)
        .map(|digit| char::from(DIGITS[usize::from(digit)]))
        .collect()
}

/// Refuses an old name in a field where kustomize would replace some, but whose type does not tell
/// which.
fn check_untyped_references(key: &Key, manifest: &Value, names: &BTreeMap<Key, String>) -> Result {
    let field = match key.kind.name() {
        "Ingress" => meta::ANNOTATIONS,
        "StorageClass" => "/parameters",
        _ => "/rules",
    };
    let text = manifest.at(field).to_string();
    if names
        .keys()
        .any(|old| text.contains(&format!("\"{}\"", old.name)))
    {
        return Err(key.not_simulated(field));
    }
    Ok(())
}

/// Replaces the old names in a part of the object `owner`, which has the type `ty`.
fn rename_references(ty: Type, part: &mut Value, owner: &Key, names: &BTreeMap<Key, String>) {
    let reference = match ty.0 {
        "ConfigMapEnvSource"
        | "ConfigMapKeySelector"
        | "ConfigMapProjection"
        | "ConfigMapVolumeSource" => Some((Kind::CONFIG_MAP, "/name")),
        "LocalObjectReference" | "SecretEnvSource" | "SecretKeySelector" | "SecretProjection" => {
            Some((Kind::SECRET, "/name"))
        }
        "IngressTLS" | "SecretVolumeSource" => Some((Kind::SECRET, "/secretName")),
        _ => None,
    };
    if let Some((kind, field)) = reference
        && let Some(name) = names.get(&owner.sibling(kind, part.text(field)))
    {
        part.set(field, &**name);
    }

    for element in part.as_array_mut().into_iter().flatten() {
        rename_references(ty.item(), element, owner, names);
    }
    for (name, child) in part.as_object_mut().into_iter().flatten() {
        if let Some(field) = ty.field(name) {
            rename_references(field.ty, child, owner, names);
        }
    }
}
