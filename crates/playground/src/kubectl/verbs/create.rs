//! `kubectl create` with a subcommand, on which `run` and `expose` build.
//!
//! Source: kubectl v1.34 `pkg/cmd/create`.

use super::apply::remember_configuration;
use crate::controllers::job_of;
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Budget, CreateCommand, Entries, Manifests, NewContainer, Secret};
use crate::kubectl::files::env_lines;
use crate::objects::container::parse_image;
use crate::objects::meta;
use crate::store::validate::remove_unknown_fields;
use crate::store::{Key, Kind};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};
use tsunagu_model::cluster::Operator;

impl Kubectl<'_, '_> {
    /// Creates the object that a subcommand describes, or else those in the files.
    pub(super) fn create(&mut self, args: &Manifests, command: Option<&CreateCommand>) -> Result {
        let Some(command) = command else {
            return self.create_from_files(args);
        };
        let (kind, name) = command.identity();
        let mut manifest = self.generate(command)?;
        let key = self.identify(&mut manifest, kind, name)?;
        if args.save_config {
            remember_configuration(&mut manifest);
        }
        self.create_and_report(&key, manifest, &args.sending, "created")
    }

    /// Adds the `apiVersion`, the kind and the name to a manifest that was built from flags, and
    /// returns the object's key. As a dry run shows, the manifest gets a namespace only if `-n` is
    /// given.
    pub(super) fn identify(&self, manifest: &mut Value, kind: Kind, name: &str) -> Result<Key> {
        let namespace = self.namespace.as_ref().filter(|_| kind.is_namespaced());
        let identity = json!({
            "apiVersion": kind.info().api_version,
            "kind": kind.name(),
            "metadata": {"name": name, "namespace": namespace},
        });
        json_patch::merge(manifest, &identity);

        let key = kind.key(self.namespace(), name);
        remove_unknown_fields(&key, manifest)?;
        Ok(key)
    }

    /// Returns the manifest for a subcommand, without what [`Self::identify`] adds.
    fn generate(&mut self, command: &CreateCommand) -> Result<Value> {
        match command {
            CreateCommand::Configmap(entries) => Ok(json!({"data": self.read_entries(entries)?})),
            CreateCommand::Cronjob {
                container,
                schedule,
                restart,
            } => Ok(cron_job(container, schedule, restart)),
            CreateCommand::Deployment {
                container,
                replicas,
            } => Ok(deployment(container, *replicas)),
            CreateCommand::Job { container, from } => match from {
                None if !container.image.is_empty() => Ok(job(container, "Never")),
                Some(source) if container.image.is_empty() => self.job_from(source),
                _ => Err(Error::client("either --image or --from must be specified")),
            },
            CreateCommand::Namespace { .. } | CreateCommand::Serviceaccount { .. } => Ok(json!({})),
            CreateCommand::Poddisruptionbudget(args) => disruption_budget(args),
            CreateCommand::Quota { hard, scopes, .. } => {
                let spec = json!({"hard": parse_pairs(hard)?, "scopes": non_empty(scopes.clone())});
                Ok(json!({"spec": spec}))
            }
            CreateCommand::Secret(Secret::Generic(entries)) => {
                let mut data = self.read_entries(entries)?;
                for entry in data.values_mut() {
                    *entry = STANDARD.encode(entry.text("")).into();
                }
                Ok(json!({"data": data}))
            }
        }
    }

    /// Returns the manifest of a Job that runs `cronjob/NAME` now.
    fn job_from(&self, source: &str) -> Result<Value> {
        const INSTANTIATE: &str = "/metadata/annotations/cronjob.kubernetes.io~1instantiate";
        let (kind, name) = source.split_once('/').unwrap_or((source, ""));
        let kind = Kind::parse(kind)?;
        let owner = self.cluster.get(&kind.key(self.namespace(), name))?;
        if kind != Kind::CRON_JOB {
            return Err(Error::client(format!(
                "unknown object type *v1.{}",
                kind.name()
            )));
        }

        let mut references = owner.as_owner();
        references.set("/0/blockOwnerDeletion", Value::Null);
        let mut job = job_of(&owner);
        job.set(meta::OWNER_REFERENCES, references);
        job.set_default(INSTANTIATE, "manual");
        Ok(job)
    }

    /// Returns the texts of a ConfigMap or a Secret by key. Of two with one key, the later wins.
    fn read_entries(&mut self, args: &Entries) -> Result<Map<String, Value>> {
        let mut entries = parse_pairs(&args.from_literal)?;
        for path in &args.from_env_file {
            for line in env_lines(&self.read_file(path)?) {
                let (key, text) = parse_pair(line)?;
                entries.insert(key.into(), text.into());
            }
        }

        for source in &args.from_file {
            let (key, path) = match source.split_once('=') {
                Some((key, path)) => (Some(key), path),
                None => (None, source.as_str()),
            };
            // For this flag, `-` is not the standard input.
            let path = if path == "-" { "./-" } else { path };
            for path in self.list_files(path, false).unwrap_or(vec![path.into()]) {
                let file_name = path.rsplit('/').next().unwrap_or_default();
                let text = self.read_file(&path)?;
                entries.insert(key.unwrap_or(file_name).into(), text.into());
            }
        }
        Ok(entries)
    }
}

impl CreateCommand {
    /// Returns the kind and the name of the new object.
    fn identity(&self) -> (Kind, &str) {
        match self {
            Self::Configmap(entries) => (Kind::CONFIG_MAP, &entries.name),
            Self::Cronjob { container, .. } => (Kind::CRON_JOB, &container.name),
            Self::Deployment { container, .. } => (Kind::DEPLOYMENT, &container.name),
            Self::Job { container, .. } => (Kind::JOB, &container.name),
            Self::Namespace { name } => (Kind::NAMESPACE, name),
            Self::Poddisruptionbudget(args) => (Kind::BUDGET, &args.name),
            Self::Quota { name, .. } => (Kind::QUOTA, name),
            Self::Secret(Secret::Generic(entries)) => (Kind::SECRET, &entries.name),
            Self::Serviceaccount { name } => (Kind::SERVICE_ACCOUNT, name),
        }
    }
}

impl NewContainer {
    /// Returns the container as JSON. The words after `--` go into `words_field`, which is
    /// `command` or `args`.
    pub(super) fn to_json(&self, name: &str, words_field: &str) -> Value {
        let ports = self.port.map(|port| json!([{"containerPort": port}]));
        json!({
            "image": self.image,
            "name": name,
            "ports": ports,
            "resources": {},
            words_field: non_empty(self.words.clone()),
        })
    }
}

/// Splits `KEY=VALUE`, and rejects a text without `=`.
pub(super) fn parse_pair(text: &str) -> Result<(&str, &str)> {
    text.split_once('=')
        .ok_or_else(|| Error::client(format!("invalid format: {text}, expected key=value")))
}

/// Turns texts of the form `KEY=VALUE` into a mapping of strings.
pub(super) fn parse_pairs(pairs: &[String]) -> Result<Map<String, Value>> {
    let mut mapping = Map::new();
    for pair in pairs {
        let (key, text) = parse_pair(pair)?;
        mapping.insert(key.into(), text.into());
    }
    Ok(mapping)
}

/// Returns a Deployment, whose container is named after its image.
fn deployment(args: &NewContainer, replicas: u32) -> Value {
    let (container_name, _) = parse_image(&args.image);
    let labels = json!({"app": args.name});
    let pod = json!({"containers": [args.to_json(container_name, "command")]});
    json!({
        "metadata": {"labels": labels},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        },
    })
}

fn job(args: &NewContainer, restart_policy: &str) -> Value {
    let pod = json!({
        "containers": [args.to_json(&args.name, "command")],
        "restartPolicy": restart_policy,
    });
    json!({"spec": {"template": {"spec": pod}}})
}

fn cron_job(args: &NewContainer, schedule: &str, restart_policy: &str) -> Value {
    let mut template = job(args, restart_policy);
    template.set(meta::NAME, &*args.name);
    json!({"spec": {"jobTemplate": template, "schedule": schedule}})
}

/// Returns a PodDisruptionBudget. It needs exactly one bound, and a selector of plain labels.
fn disruption_budget(args: &Budget) -> Result<Value> {
    let Some(selector) = &args.selector else {
        return Err(Error::client("a selector must be specified"));
    };
    let (field, bound) = match (&args.min_available, &args.max_unavailable) {
        (Some(bound), None) => ("minAvailable", bound),
        (None, Some(bound)) => ("maxUnavailable", bound),
        (None, None) => {
            return Err(Error::client(
                "one of min-available or max-unavailable must be specified",
            ));
        }
        (Some(_), Some(_)) => {
            return Err(Error::client(
                "min-available and max-unavailable cannot be both specified",
            ));
        }
    };

    let mut labels = Map::new();
    for requirement in &selector.requirements {
        let (Operator::In, [label]) = (requirement.operator, &requirement.values[..]) else {
            return Err(Error::not_simulated(format!(
                "--selector {}",
                selector.text
            )));
        };
        labels.insert(requirement.key.to_string(), json!(label));
    }
    // A percentage stays a string.
    let bound = bound.parse::<i32>().map_or(json!(bound), Value::from);
    Ok(json!({"spec": {field: bound, "selector": {"matchLabels": labels}}}))
}
