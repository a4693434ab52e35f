//! `configMapGenerator` and `secretGenerator`, and the hashes in the names of their objects.

use super::{Builder, Resource, check_unread};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::create::env_lines;
use crate::objects::meta;
use crate::store::schema::Type;
use crate::store::{Key, Kind};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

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

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Options {
    annotations: BTreeMap<String, String>,
    labels: BTreeMap<String, String>,
    disable_name_suffix_hash: bool,
    immutable: bool,
}

impl Generator {
    pub(super) fn run(
        &self,
        kind: Kind,
        common: &Options,
        builder: &mut Builder<'_, '_, '_>,
    ) -> Result<Resource> {
        check_unread(&self.others)?;
        let (name, is_secret) = (&self.name, kind == Kind::SECRET);
        let mut manifest =
            json!({"apiVersion": "v1", "kind": kind.name(), "metadata": {"name": name}});
        manifest.set(meta::NAMESPACE, self.namespace.clone());
        manifest.set(
            "/type",
            self.r#type.as_deref().or(is_secret.then_some("Opaque")),
        );
        manifest.set("/data", is_secret.then(Map::new));
        for (key, text) in self.entries(builder)? {
            if manifest["data"][&key].is_string() {
                return Err(Error::client(format!(
                    "configmap {name} illegally repeats the key `{key}`"
                )));
            } else if text.contains(char::REPLACEMENT_CHARACTER) {
                return Err(Error::not_simulated_in("binaryData", key));
            }
            manifest["data"][key] = if is_secret { encode(&text) } else { text }.into();
        }
        let mut needs_hash = true;
        for options in [common, &self.options] {
            for (field, entries) in [
                ("annotations", &options.annotations),
                ("labels", &options.labels),
            ] {
                for (key, value) in entries {
                    manifest["metadata"][field][key] = json!(value);
                }
            }
            manifest.set_default("/immutable", options.immutable.then_some(true));
            needs_hash &= !options.disable_name_suffix_hash;
        }
        // The common options are copied into every object.
        builder.count(manifest["metadata"].to_string().len())?;
        Ok(Resource {
            kind,
            manifest,
            needs_hash,
        })
    }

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
    lines.map(|it| String::from_utf8_lossy(it) + "\n").collect()
}

/// Source: kustomize `api/hasher`, which reads the name and missing data as empty strings.
fn hash(manifest: &Value) -> String {
    /// The hexadecimal digits, without those that could spell a word.
    const DIGITS: &[u8; 16] = b"gh2k456789mbcdtf";
    let mut hashed = json!({"data": manifest["data"], "kind": manifest["kind"], "name": ""});
    hashed.set_default("/data", "");
    hashed.set("/type", manifest["type"].clone());
    let mut text = hashed.to_string();
    // Go escapes these in JSON.
    for character in ['<', '>', '&', '\u{2028}', '\u{2029}'] {
        text = text.replace(character, &format!("\\u{:04x}", u32::from(character)));
    }
    let digits = Sha256::digest(text)
        .into_iter()
        .flat_map(|it| [it >> 4, it & 15]);
    digits
        .take(10)
        .map(|it| char::from(DIGITS[usize::from(it)]))
        .collect()
}

/// Gives the generated objects their final names, and updates the references to them.
pub(super) fn append_hashes(resources: &mut [Resource]) -> Result {
    let mut names = BTreeMap::new();
    for resource in resources.iter_mut().filter(|it| it.needs_hash) {
        let key = resource.key();
        let name = format!("{}-{}", key.name, hash(&resource.manifest));
        resource.manifest.set(meta::NAME, &*name);
        names.insert(key, name);
    }
    // kustomize does not know the fields of custom kinds.
    for resource in resources.iter_mut().filter(|it| !it.kind.info().is_custom) {
        let (key, manifest) = (resource.key(), &mut resource.manifest);
        // It would follow some of the names in these fields.
        let field = match key.kind.name() {
            "Ingress" => meta::ANNOTATIONS,
            "StorageClass" => "/parameters",
            _ => "/rules",
        };
        let text = manifest.at(field).to_string();
        if names
            .keys()
            .any(|it| text.contains(&format!("\"{}\"", it.name)))
        {
            return Err(key.not_simulated(field));
        }
        rename_references(key.kind.schema(), manifest, &key, &names);
    }
    Ok(())
}

/// Replaces the old names in a part of the object `owner`.
fn rename_references(ty: Type, value: &mut Value, owner: &Key, names: &BTreeMap<Key, String>) {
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
        && let Some(name) = names.get(&owner.sibling(kind, value.text(field)))
    {
        value.set(field, &**name);
    }
    for item in value.as_array_mut().into_iter().flatten() {
        rename_references(ty.item(), item, owner, names);
    }
    for (name, child) in value.as_object_mut().into_iter().flatten() {
        if let Some(field) = ty.field(name) {
            rename_references(field.ty, child, owner, names);
        }
    }
}
