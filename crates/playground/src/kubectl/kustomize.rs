//! `-k`, with `resources`, `namespace` and the [`generators`].
//!
//! Source: kustomize v5.7, which is part of kubectl v1.34. Its errors are abridged.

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

/// The kinds that come before all others.
const ORDER: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange \
    PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget";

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

struct Resource {
    kind: Kind,
    manifest: Value,
    /// Whether its name will get a hash of its contents.
    needs_hash: bool,
}

impl Resource {
    /// To kustomize, no namespace is the same as `default`.
    fn key(&self) -> Key {
        let namespace = self.manifest.at(meta::NAMESPACE).as_str();
        self.kind
            .key(namespace.unwrap_or("default"), self.manifest.name())
    }

    fn move_to(&mut self, namespace: &str) -> Result {
        match self.kind {
            // Some of the subjects would move too.
            _ if self.manifest["subjects"].is_array() => {
                return Err(Error::not_simulated_in(
                    "kustomization.yaml: namespace",
                    self.key(),
                ));
            }
            Kind::NAMESPACE => self.manifest.set(meta::NAME, namespace),
            kind if kind.is_namespaced() => self.manifest.set(meta::NAMESPACE, namespace),
            _ => {}
        }
        Ok(())
    }

    /// Returns its place in the `legacy` order, in which no group or namespace sorts last.
    fn rank(&self) -> (usize, String) {
        let Key { kind, name, .. } = self.key();
        let position = ORDER.split(' ').position(|it| it == kind.name());
        let (group, _) = kind.info().api_version.split_once('/').unwrap_or(("~", ""));
        let namespace = self.manifest.at(meta::NAMESPACE).as_str().unwrap_or("~");
        (
            position.unwrap_or(usize::MAX),
            format!("{group}_{} {namespace}|{name}", kind.name()),
        )
    }
}

/// Rejects the first of the fields that this module does not read.
fn check_unread(fields: &Map<String, Value>) -> Result {
    let Some(name) = fields.keys().next() else {
        return Ok(());
    };
    if real_names("kustomization").any(|it| it.eq_ignore_ascii_case(name)) {
        return Err(Error::not_simulated_in(name, KUSTOMIZATION_FILES[0]));
    }
    let error = Error::client(format!(
        "invalid Kustomization: json: unknown field \"{name}\""
    ));
    Err(error.suggest(name, real_names("kustomization")))
}

impl Kubectl<'_, '_> {
    /// Returns the objects of the kustomization in a directory.
    pub(super) fn kustomize(&mut self, directory: &str) -> Result<Vec<(Key, Value)>> {
        let mut builder = Builder {
            kubectl: self,
            roots: Vec::new(),
            bytes: 0,
        };
        let root = builder.resolve(directory)?;
        let mut resources = builder.build(root)?;
        generators::append_hashes(&mut resources)?;
        resources.sort_by_cached_key(Resource::rank);
        let documents = resources.iter().map(|it| format!("---\n{}\n", it.manifest));
        parse_manifests(
            directory,
            &String::from_iter(documents),
            self.namespace.as_deref(),
            self.namespace(),
        )
    }
}

struct Builder<'k, 'a, 'c> {
    kubectl: &'k mut Kubectl<'a, 'c>,
    /// The directory of the current kustomization, after those that have led to it.
    roots: Vec<String>,
    /// The size of what has been read and copied.
    bytes: usize,
}

impl Builder<'_, '_, '_> {
    fn root(&self) -> &str {
        self.roots.last().map_or(".", |it| it)
    }

    /// Returns the absolute path of an existing file or directory.
    fn resolve(&mut self, path: &str) -> Result<String> {
        let full = match path {
            _ if path.contains("://")
                || path.starts_with("github.com")
                || path.starts_with("git@") =>
            {
                return Err(super::downloads::refuse(path));
            }
            _ if path.starts_with('/') => path.into(),
            _ => format!("{}/{path}", self.root()),
        };
        let resolved = self
            .kubectl
            .with_files(|files| files.stat(&full).and_then(|_| files.resolve(&full, true)));
        resolved.map_err(|errno| {
            let reason = errno.to_string().to_lowercase();
            Error::client(format!("evalsymlink failure on '{full}' : {reason}"))
        })
    }

    fn read(&mut self, path: &str) -> Result<String> {
        let (path, root) = (self.resolve(path)?, self.root());
        if strip_directory(&path, root).is_none() {
            return Err(Error::client(format!(
                "security; file '{path}' is not in or below '{root}'"
            )));
        }
        let text = self.kubectl.read_file(&path)?;
        self.count(text.len())?;
        Ok(text)
    }

    fn count(&mut self, bytes: usize) -> Result {
        self.bytes += bytes;
        check_size("-k", self.bytes, limits::FILE_BYTES)
    }

    fn read_kustomization(&mut self) -> Result<Kustomization> {
        let names = Vec::from_iter(
            KUSTOMIZATION_FILES
                .into_iter()
                .filter(|it| self.resolve(it).is_ok()),
        );
        let root = self.root();
        let name = match names[..] {
            [name] => Ok(name),
            [] => Err(format!(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or \
                 'Kustomization' in directory '{root}'"
            )),
            _ => Err(format!("Found multiple kustomization files under: {root}")),
        };
        let text = self.read(name.map_err(Error::client)?)?;
        let invalid = |reason: String| Error::client(format!("invalid Kustomization: {reason}"));
        let documents = parse_like_kubectl(&text).map_err(invalid)?;
        let mut fields = documents
            .into_iter()
            .next()
            .map(|it| it.value)
            .unwrap_or_default();
        remove_nulls(&mut fields);
        for (field, usual) in [
            ("/apiVersion", "kustomize.config.k8s.io/v1beta1"),
            ("/kind", "Kustomization"),
        ] {
            if fields.at(field) == usual {
                fields.set(field, Value::Null);
            }
        }
        if fields.is_null() {
            return Err(Error::client("kustomization.yaml is empty"));
        }
        serde_json::from_value(fields).map_err(|it| invalid(it.to_string()))
    }

    fn build(&mut self, root: String) -> Result<Vec<Resource>> {
        if let Some(visited) = self
            .roots
            .iter()
            .find(|it| strip_directory(it, &root).is_some())
        {
            return Err(Error::client(format!(
                "cycle detected: candidate root '{root}' contains visited root '{visited}'"
            )));
        } else if self.roots.len() == limits::KUSTOMIZATIONS {
            return Err(Error::not_simulated(format!(
                "kustomization.yaml × {}",
                limits::KUSTOMIZATIONS + 1
            )));
        }
        self.roots.push(root);
        let file = self.read_kustomization()?;
        check_unread(&file.others)?;
        let mut resources = Vec::new();
        for name in &file.resources {
            resources.extend(self.load(name)?);
        }
        for (kind, generators) in [
            (Kind::CONFIG_MAP, &file.config_map_generator),
            (Kind::SECRET, &file.secret_generator),
        ] {
            for generator in generators {
                resources.push(generator.run(kind, &file.generator_options, self)?);
            }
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

    /// Returns the objects of an item of `resources`.
    fn load(&mut self, name: &str) -> Result<Vec<Resource>> {
        let path = self.resolve(name)?;
        if self.kubectl.with_files(|files| files.is_directory(&path)) {
            return self.build(path);
        }
        let objects = parse_manifests(name, &self.read(&path)?, None, "")?;
        let resource = |(key, manifest): (Key, Value)| match &*key.name {
            "" => Err(Error::client(format!(
                "{name}: missing metadata.name in object"
            ))),
            _ => Ok(Resource {
                kind: key.kind,
                manifest,
                needs_hash: false,
            }),
        };
        objects.into_iter().map(resource).collect()
    }
}
