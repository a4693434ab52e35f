//! Finds the Flux and Argo CD objects whose source is in the repository.
//!
//! A source counts as local if its path exists. Its URL and revision are not compared.
//!
//! Source: <https://fluxcd.io/flux/components/helm/helmreleases/> and
//! <https://argo-cd.readthedocs.io/en/stable/user-guide/helm/>.

use super::application::{Application, Origin};
use super::chart::CHART_FILE;
use super::helm::Release;
use super::repository::{GIT, read, resolve};
use serde_json::Value;
use std::path::{Path, PathBuf};
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// What a HelmRelease, Flux Kustomization or Application deploys.
#[derive(Default)]
pub(super) struct Sources {
    pub(super) releases: Vec<Release>,
    /// The directories that are not charts.
    pub(super) directories: Vec<PathBuf>,
    /// Whether any source is outside the repository.
    pub(super) has_remote: bool,
    /// The fields that affect the result, but cannot be applied.
    pub(super) ignored: Vec<FieldPath>,
}

/// Returns the sources of an object of `application`, or `None` if it is of another kind.
pub(super) fn sources(application: &Application, manifest: &Manifest) -> Option<Sources> {
    let mut reader = Reader {
        application,
        manifest,
        sources: Sources::default(),
    };
    let is_local = match (
        manifest.text(&"apiVersion".into())?.split_once('/')?.0,
        manifest.kind(),
    ) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") => reader.helm_release().is_some(),
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => {
            let path = Path::new(reader.text("spec.path").unwrap_or("."));
            reader.directory(path, &"spec".into()).is_some()
        }
        ("argoproj.io", "Application") => {
            // `sources` replaces `source`. One with only a `ref` provides values files.
            let single = (!manifest.has(&"spec.sources".into())).then(|| "spec.source".into());
            let all = manifest.items("spec.sources".into()).chain(single);
            let deployed = all.filter(|source| {
                !manifest.has(&source.join("ref")) || manifest.has(&source.join("path"))
            });
            deployed
                .filter(|source| reader.argo_source(source).is_none())
                .count()
                == 0
        }
        _ => return None,
    };
    Some(Sources {
        has_remote: !is_local,
        ..reader.sources
    })
}

struct Reader<'a> {
    application: &'a Application,
    manifest: &'a Manifest,
    sources: Sources,
}

impl<'a> Reader<'a> {
    fn text(&self, field: impl Into<FieldPath>) -> Option<&'a str> {
        self.manifest.text(&field.into())
    }

    fn helm_release(&mut self) -> Option<()> {
        let (manifest, spec) = (self.manifest, FieldPath::from("spec.chart.spec"));
        self.text(spec.join("sourceRef.kind"))
            .filter(|kind| *kind != "HelmRepository")?;
        let (root, file) =
            self.find(&Path::new(self.text(spec.join("chart"))?).join(CHART_FILE))?;
        let target = self.text("spec.targetNamespace");
        let default_name = Vec::from_iter(target.into_iter().chain([manifest.name()])).join("-");
        let namespace = target
            .or(self.text("metadata.namespace"))
            .or(self.application.namespace.as_deref());
        let mut release = Release {
            chart: file.parent()?.into(),
            name: Some(
                self.text("spec.releaseName")
                    .map_or(default_name, Into::into),
            ),
            namespace: namespace.map(Into::into),
            ..Release::default()
        };
        for field in manifest.items(spec.join("valuesFiles")) {
            release.values.extend(self.values_file(
                &root,
                &root.join(self.text(field.clone())?),
                field,
            ));
        }
        for reference in manifest.items("spec.valuesFrom".into()) {
            match (
                self.referenced_values(&reference),
                self.text(reference.join("targetPath")),
            ) {
                (Some(value), Some(path)) => {
                    release.overrides.push(format!("--set={path}={value}"))
                }
                (Some(values), None) => release.values.push(values.into()),
                (None, _) => self.sources.ignored.push(reference),
            }
        }
        release
            .values
            .extend(self.inline_values("spec.values".into()));
        self.sources
            .ignored
            .extend(manifest.items("spec.postRenderers".into()));
        self.sources.releases.push(release);
        Some(())
    }

    /// Returns the text that an entry of `valuesFrom` refers to, unless it is encoded or encrypted.
    fn referenced_values(&self, reference: &FieldPath) -> Option<&'a str> {
        let (kind, name) = (
            self.text(reference.join("kind"))?,
            self.text(reference.join("name"))?,
        );
        let object = self.application.manifests.iter().find(|other| {
            (other.kind(), other.name(), other.namespace())
                == (kind, name, self.manifest.namespace())
                && !other.has(&"sops".into())
        })?;
        let data = FieldPath::from(if kind == "Secret" {
            "stringData"
        } else {
            "data"
        });
        object.text(
            &data.key(
                self.text(reference.join("valuesKey"))
                    .unwrap_or("values.yaml"),
            ),
        )
    }

    fn argo_source(&mut self, source: &FieldPath) -> Option<()> {
        let (manifest, helm) = (self.manifest, source.join("helm"));
        let path = Path::new(self.text(source.join("path"))?);
        if manifest.has(&source.join("chart")) || manifest.has(&source.join("plugin")) {
            return None;
        }
        let Some((root, file)) = self.find(&path.join(CHART_FILE)) else {
            return self.directory(path, &source.join("kustomize"));
        };
        let mut release = Release {
            chart: file.parent()?.into(),
            name: Some(
                self.text(helm.join("releaseName"))
                    .unwrap_or(manifest.name())
                    .into(),
            ),
            namespace: self.text("spec.destination.namespace").map(Into::into),
            ..Release::default()
        };
        for field in manifest.items(helm.join("valueFiles")) {
            let file = self.text(field.clone())?;
            // `/values.yaml` and `$ref/values.yaml` start at the root of a repository.
            let path = match file.split_once('/') {
                Some((first, rest)) if first.is_empty() || first.starts_with('$') => {
                    root.join(rest)
                }
                _ => release.chart.join(file),
            };
            release.values.extend(self.values_file(&root, &path, field));
        }
        let object = self.inline_values(helm.join("valuesObject"));
        release
            .values
            .extend(object.or(self.text(helm.join("values")).map(Into::into)));
        for parameter in manifest.items(helm.join("parameters")) {
            let [name, value, is_string] = ["name", "value", "forceString"]
                .map(|key| self.text(parameter.join(key)).unwrap_or_default());
            let option = if is_string == "true" {
                "--set-string"
            } else {
                "--set"
            };
            let value = if value.starts_with('{') {
                value.into()
            } else {
                value.replace(',', "\\,")
            };
            release.overrides.push(format!("{option}={name}={value}"));
        }
        self.sources
            .ignored
            .extend(manifest.items(helm.join("fileParameters")));
        self.sources.releases.push(release);
        Some(())
    }

    /// Adds a directory that is deployed with the kustomize options at `options`.
    fn directory(&mut self, path: &Path, options: &FieldPath) -> Option<()> {
        // Every repository has the path `.`.
        let (_, directory) = self
            .find(path)
            .filter(|(root, directory)| root != directory)?;
        for key in ["components", "patches", "replicas"] {
            self.sources
                .ignored
                .extend(self.manifest.items(options.join(key)));
        }
        self.sources.directories.push(directory);
        Some(())
    }

    /// Looks for a relative path in the directories above the object, up to the root of its Git
    /// repository. Returns the directory that has it, and its canonical form.
    fn find(&self, path: &Path) -> Option<(PathBuf, PathBuf)> {
        let start = match &self.application.origin {
            Origin::Chart(path) | Origin::Kustomization(path, _) => path.clone(),
            Origin::Files => std::path::absolute(&*self.manifest.file).ok()?,
        };
        for root in start
            .ancestors()
            .flat_map(Path::canonicalize)
            .take_while(|root| root.parent().is_some())
        {
            match resolve(&root.join(path)) {
                Ok(found) if found.starts_with(&root) && path.is_relative() => {
                    return Some((root, found));
                }
                _ if root.join(GIT).exists() => break,
                _ => {}
            }
        }
        None
    }

    /// Reads a file if it is inside `root`, and otherwise records that `field` is ignored.
    fn values_file(&mut self, root: &Path, path: &Path, field: FieldPath) -> Option<String> {
        let path = path
            .canonicalize()
            .ok()
            .filter(|path| path.starts_with(root));
        let values = path.and_then(|path| read(&path).ok());
        self.sources
            .ignored
            .extend(values.is_none().then_some(field));
        values
    }

    /// Returns a field as JSON. The document is parsed again, because a [`Manifest`] does not tell
    /// `"false"` from `false`.
    fn inline_values(&mut self, field: FieldPath) -> Option<String> {
        let line = self
            .manifest
            .has(&field)
            .then(|| self.manifest.line_of(&field))?;
        let document =
            super::locate::document_at(&self.application.texts[&*self.manifest.file], line);
        let pointer = format!("/{field}")
            .replace(['.', '['], "/")
            .replace(']', "");
        let object = serde_saphyr::from_str::<Value>(&document).unwrap_or_default();
        let values = object.pointer(&pointer).map(Value::to_string);
        self.sources
            .ignored
            .extend(values.is_none().then_some(field));
        values
    }
}
