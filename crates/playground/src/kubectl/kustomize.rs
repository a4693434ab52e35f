//! `-k`, with `resources`, `namespace` and the [`generators`].
//!
//! Source: kustomize v5.7, which is part of kubectl v1.34. Its errors are abridged.
//!
//! Not modeled: remote resources, and all other fields, such as `patches`. They are refused.

mod generators;

use super::Kubectl;
use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::{ResourceExt, meta};
use crate::store::validate::parse_manifests;
use crate::store::{Key, Kind};
use crate::typos::real_names;
use generators::{Generator, Options};
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use tsunagu_manifests::json::parse_like_kubectl;
use tsunagu_printer::yaml::remove_nulls;
use tsunagu_protocol::KUSTOMIZATION_FILES;
use tsunagu_shell::strip_directory;

/// The kinds that come before all others, in this order.
const ORDER: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange \
    PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget";

impl Kubectl<'_, '_> {
    /// Returns what `kustomize build` prints for a directory, which kubectl reads like any file.
    pub(super) fn kustomize(&mut self, directory: &str) -> Result<String> {
        let mut builder = Builder {
            kubectl: self,
            roots: Vec::new(),
            bytes: 0,
        };
        let root = builder.resolve(directory)?;
        let mut resources = builder.build(root)?;
        generators::append_hashes(&mut resources)?;
        resources.sort_by_cached_key(Resource::rank);

        Ok(resources
            .iter()
            .map(|resource| format!("---\n{}\n", resource.manifest))
            .collect())
    }
}

/// The contents of a `kustomization.yaml`.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Kustomization {
    resources: Vec<String>,
    namespace: String,
    config_map_generator: Vec<Generator>,
    secret_generator: Vec<Generator>,
    generator_options: Options,
    #[serde(flatten)]
    others: Map<String, Value>,
}

impl Kustomization {
    /// Rejects a file that is malformed or empty, or that has a field that is not simulated.
    fn parse(text: &str) -> Result<Kustomization> {
        const TYPE_FIELDS: [(&str, &str); 2] = [
            ("/apiVersion", "kustomize.config.k8s.io/v1beta1"),
            ("/kind", "Kustomization"),
        ];
        let invalid = |reason: String| Error::client(format!("invalid Kustomization: {reason}"));
        let documents = parse_like_kubectl(text).map_err(|error| invalid(error.to_string()))?;
        let first = documents.into_iter().next();
        let mut fields = first.map(|document| document.value).unwrap_or_default();

        remove_nulls(&mut fields);
        // With any other value, such as `kind: Component`, they stay and are refused below.
        for (field, usual) in TYPE_FIELDS {
            if fields.at(field) == usual {
                fields.set(field, Value::Null);
            }
        }
        if fields.is_null() {
            return Err(Error::client("kustomization.yaml is empty"));
        }

        let file: Kustomization =
            serde_json::from_value(fields).map_err(|error| invalid(error.to_string()))?;
        check_unread(&file.others)?;
        Ok(file)
    }
}

/// Rejects the first of the fields that this module does not read.
fn check_unread(fields: &Map<String, Value>) -> Result {
    let Some(name) = fields.keys().next() else {
        return Ok(());
    };
    if real_names("kustomization").any(|real| real.eq_ignore_ascii_case(name)) {
        return Err(Error::not_simulated_in(name, KUSTOMIZATION_FILES[0]));
    }
    let error = Error::client(format!(
        "invalid Kustomization: json: unknown field \"{name}\""
    ));
    Err(error.suggest(name, real_names("kustomization")))
}

/// An object of the result. Its name and its namespace can still change.
struct Resource {
    kind: Kind,
    manifest: Value,
    /// Whether its name will get a hash of its contents.
    needs_hash: bool,
}

impl Resource {
    fn namespace(&self) -> Option<&str> {
        self.manifest.at(meta::NAMESPACE).as_str()
    }

    /// Returns its identity for kustomize, to which no namespace is the same as `default`.
    fn key(&self) -> Key {
        let namespace = self.namespace().unwrap_or("default");
        self.kind.key(namespace, self.manifest.name())
    }

    /// Applies the `namespace` of a kustomization, which renames a Namespace. Refuses a role
    /// binding, since some of its subjects would move too.
    fn move_to(&mut self, namespace: &str) -> Result {
        if self.manifest["subjects"].is_array() {
            return Err(Error::not_simulated_in(
                "kustomization.yaml: namespace",
                self.key(),
            ));
        }
        if self.kind == Kind::NAMESPACE {
            self.manifest.set(meta::NAME, namespace);
        } else if self.kind.is_namespaced() {
            self.manifest.set(meta::NAMESPACE, namespace);
        }
        Ok(())
    }

    /// Returns its place in the `legacy` order, in which no group or namespace sorts last.
    fn rank(&self) -> (usize, String) {
        let kind = self.kind.name();
        let position = ORDER.split(' ').position(|early| early == kind);
        let (group, _) = self
            .kind
            .info()
            .api_version
            .split_once('/')
            .unwrap_or(("~", ""));
        let namespace = self.namespace().unwrap_or("~");
        let identity = format!("{group}_{kind} {namespace}|{}", self.manifest.name());
        (position.unwrap_or(usize::MAX), identity)
    }
}

/// Reads a kustomization and those that it includes.
struct Builder<'k, 'a, 'c> {
    kubectl: &'k mut Kubectl<'a, 'c>,
    /// The directory of the current kustomization, after those that have led to it.
    roots: Vec<String>,
    /// The size of what has been read and copied.
    bytes: usize,
}

impl Builder<'_, '_, '_> {
    /// Returns the objects of the kustomization at an absolute path, without their hashes.
    fn build(&mut self, root: String) -> Result<Vec<Resource>> {
        self.enter(root)?;
        let file = self.read_kustomization()?;

        let mut resources = Vec::new();
        for name in &file.resources {
            resources.extend(self.load(name)?);
        }
        for generator in &file.config_map_generator {
            resources.push(generator.run(Kind::CONFIG_MAP, &file.generator_options, self)?);
        }
        for generator in &file.secret_generator {
            resources.push(generator.run(Kind::SECRET, &file.generator_options, self)?);
        }

        let mut seen = BTreeSet::new();
        for resource in &mut resources {
            if !file.namespace.is_empty() {
                self.count(file.namespace.len())?;
                resource.move_to(&file.namespace)?;
            }
            if let Some(key) = seen.replace(resource.key()) {
                return Err(Error::client(format!(
                    "may not add resource with an already registered id: {key}"
                )));
            }
        }
        self.roots.pop();
        Ok(resources)
    }

    /// Makes a directory the current root. Rejects a cycle, and a chain that is too long.
    fn enter(&mut self, root: String) -> Result {
        for visited in &self.roots {
            if strip_directory(visited, &root).is_some() {
                return Err(Error::client(format!(
                    "cycle detected: candidate root '{root}' contains visited root '{visited}'"
                )));
            }
        }
        if self.roots.len() == limits::KUSTOMIZATIONS {
            let count = limits::KUSTOMIZATIONS + 1;
            return Err(Error::not_simulated(format!(
                "kustomization.yaml × {count}"
            )));
        }
        self.roots.push(root);
        Ok(())
    }

    /// Reads the file of the current root, which must have exactly one of the possible names.
    fn read_kustomization(&mut self) -> Result<Kustomization> {
        let names: Vec<_> = KUSTOMIZATION_FILES
            .into_iter()
            .filter(|name| self.resolve(name).is_ok())
            .collect();
        let root = self.root();
        match names[..] {
            [name] => Kustomization::parse(&self.read(name)?),
            [] => Err(Error::client(format!(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or \
                 'Kustomization' in directory '{root}'"
            ))),
            _ => Err(Error::client(format!(
                "Found multiple kustomization files under: {root}"
            ))),
        }
    }

    /// Returns the objects of an item of `resources`, which is a file or another kustomization.
    fn load(&mut self, name: &str) -> Result<Vec<Resource>> {
        let path = self.resolve(name)?;
        if self.kubectl.with_files(|files| files.is_directory(&path)) {
            return self.build(path);
        }

        let mut resources = Vec::new();
        for (key, manifest) in parse_manifests(name, &self.read(&path)?, "")? {
            if key.name.is_empty() {
                return Err(Error::client(format!(
                    "{name}: missing metadata.name in object"
                )));
            }
            resources.push(Resource {
                kind: key.kind,
                manifest,
                needs_hash: false,
            });
        }
        Ok(resources)
    }

    /// Returns the text of a file, which must be in or below the current root.
    fn read(&mut self, path: &str) -> Result<String> {
        let path = self.resolve(path)?;
        let root = self.root();
        if strip_directory(&path, root).is_none() {
            return Err(Error::client(format!(
                "security; file '{path}' is not in or below '{root}'"
            )));
        }
        let text = self.kubectl.read_file(&path)?;
        self.count(text.len())?;
        Ok(text)
    }

    /// Returns the absolute path of an existing file or directory, without symbolic links.
    fn resolve(&mut self, path: &str) -> Result<String> {
        if path.contains("://") || path.starts_with("github.com") || path.starts_with("git@") {
            return Err(super::downloads::refuse(path));
        }
        let full = if path.starts_with('/') {
            path.into()
        } else {
            format!("{}/{path}", self.root())
        };

        let resolved = self.kubectl.with_files(|files| {
            files.stat(&full)?;
            files.resolve(&full, true)
        });
        resolved.map_err(|errno| {
            let reason = errno.to_string().to_lowercase();
            Error::client(format!("evalsymlink failure on '{full}' : {reason}"))
        })
    }

    fn root(&self) -> &str {
        self.roots.last().map_or(".", String::as_str)
    }

    /// Adds to the size of the result, and fails once it exceeds the limit for a file.
    fn count(&mut self, bytes: usize) -> Result {
        self.bytes += bytes;
        check_size("-k", self.bytes, limits::FILE_BYTES)
    }
}
