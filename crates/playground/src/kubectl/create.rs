//! The verbs that create objects: `create`, `run` and `expose`.

use super::apply::FileVerb;
use super::args::{
    Budget, CreateCommand, Entries, Expose, Manifests, NewContainer, Run, Secret, Sending,
};
use super::files::env_lines;
use super::{Connection, Kubectl};
use crate::controllers::job_of;
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::objects::pod::parse_image;
use crate::objects::{PodSpecExt, ResourceExt, meta};
use crate::runtime::Place;
use crate::store::validate::remove_unknown_fields;
use crate::store::{Kind, Object};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};
use tsunagu_model::cluster::{Operator, PodId};
use tsunagu_model::time::Millis;

fn pair(text: &str) -> Result<(String, Value)> {
    let (name, value) = text
        .split_once('=')
        .ok_or_else(|| Error::client(format!("invalid format: {text}, expected key=value")))?;
    Ok((name.into(), value.into()))
}

impl NewContainer {
    /// Returns the container, with its words as `command` or as `args`.
    fn to_json(&self, name: &str, words: &str) -> Value {
        let ports = self.port.map(|port| json!([{"containerPort": port}]));
        json!({
            "image": self.image,
            "name": name,
            "ports": ports,
            "resources": {},
            words: non_empty(self.words.clone()),
        })
    }

    fn to_job(&self, restart_policy: &str) -> Value {
        let pod = json!({
            "containers": [self.to_json(&self.name, "command")],
            "restartPolicy": restart_policy,
        });
        json!({"spec": {"template": {"spec": pod}}})
    }
}

impl Budget {
    fn to_json(&self) -> Result<Value> {
        let selector = self.selector.as_ref();
        let selector = selector.ok_or_else(|| Error::client("a selector must be specified"))?;
        let (field, amount) = match (&self.min_available, &self.max_unavailable) {
            (Some(amount), None) => Ok(("minAvailable", amount)),
            (None, Some(amount)) => Ok(("maxUnavailable", amount)),
            (None, None) => Err("one of min-available or max-unavailable must be specified"),
            _ => Err("min-available and max-unavailable cannot be both specified"),
        }
        .map_err(Error::client)?;
        let mut labels = Map::new();
        for requirement in &selector.requirements {
            let (Operator::In, [value]) = (requirement.operator, &requirement.values[..]) else {
                return Err(Error::not_simulated(format!(
                    "--selector {}",
                    selector.text
                )));
            };
            labels.insert(requirement.key.to_string(), json!(value));
        }
        let amount = amount.parse::<i32>().map_or(json!(amount), Value::from);
        Ok(json!({"spec": {field: amount, "selector": {"matchLabels": labels}}}))
    }
}

impl Kubectl<'_, '_> {
    /// Creates an object from flags.
    fn generate(
        &mut self,
        kind: Kind,
        name: &str,
        mut manifest: Value,
        sending: &Sending,
        outcome: &str,
    ) -> Result<Object> {
        let namespace = self.namespace.as_ref().filter(|_| kind.is_namespaced());
        let identity = json!({
            "apiVersion": kind.info().api_version,
            "kind": kind.name(),
            "metadata": {"name": name, "namespace": namespace},
        });
        json_patch::merge(&mut manifest, &identity);
        let key = kind.key(self.namespace(), name);
        remove_unknown_fields(&key, &mut manifest)?;
        let object = self.send_create(&key, manifest, sending)?;
        if !outcome.is_empty() || sending.output.is_some() {
            self.report(&object, sending, outcome)?;
        }
        Ok(object)
    }

    pub(super) fn create(&mut self, args: &Manifests, generator: Option<CreateCommand>) -> Result {
        let (kind, name, manifest) = match generator {
            None => {
                return self.for_each_manifest(args, FileVerb::Create, |kubectl, key, manifest| {
                    kubectl.create_and_report(key, manifest, &args.sending, "created")
                });
            }
            Some(CreateCommand::Namespace { name }) => (Kind::NAMESPACE, name, json!({})),
            Some(CreateCommand::Serviceaccount { name }) => {
                (Kind::SERVICE_ACCOUNT, name, json!({}))
            }
            Some(CreateCommand::Poddisruptionbudget(it)) => {
                (Kind::BUDGET, it.name.clone(), it.to_json()?)
            }
            Some(CreateCommand::Quota { name, hard, scopes }) => {
                let hard: Value = hard.iter().map(|it| pair(it)).collect::<Result<_>>()?;
                let spec = json!({"hard": hard, "scopes": non_empty(scopes)});
                (Kind::QUOTA, name, json!({"spec": spec}))
            }
            Some(CreateCommand::Configmap(entries)) => (
                Kind::CONFIG_MAP,
                entries.name.clone(),
                json!({"data": self.read_entries(&entries)?}),
            ),
            Some(CreateCommand::Secret(Secret::Generic(entries))) => {
                let data = self
                    .read_entries(&entries)?
                    .into_iter()
                    .map(|(key, value)| (key, STANDARD.encode(value.text(""))));
                (
                    Kind::SECRET,
                    entries.name,
                    json!({"data": Value::from_iter(data)}),
                )
            }
            Some(CreateCommand::Job { container, from }) => {
                let job = match (from, container.image.is_empty()) {
                    (None, false) => container.to_job("Never"),
                    (Some(source), true) => self.job_from(&source)?,
                    _ => return Err(Error::client("either --image or --from must be specified")),
                };
                (Kind::JOB, container.name, job)
            }
            Some(CreateCommand::Cronjob {
                container,
                schedule,
                restart,
            }) => {
                let mut job = container.to_job(&restart);
                job.set(meta::NAME, &*container.name);
                let spec = json!({"jobTemplate": job, "schedule": schedule});
                (Kind::CRON_JOB, container.name, json!({"spec": spec}))
            }
            Some(CreateCommand::Deployment {
                container,
                replicas,
            }) => {
                let (name, _) = parse_image(&container.image);
                let metadata = json!({"labels": {"app": container.name}});
                let pod = json!({"containers": [container.to_json(name, "command")]});
                let spec = json!({
                    "replicas": replicas,
                    "selector": {"matchLabels": metadata["labels"]},
                    "template": {"metadata": metadata, "spec": pod},
                });
                (
                    Kind::DEPLOYMENT,
                    container.name.clone(),
                    json!({"metadata": metadata, "spec": spec}),
                )
            }
        };
        self.generate(kind, &name, manifest, &args.sending, "created")
            .map(drop)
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
        let (mut job, mut owners) = (job_of(&owner), owner.as_owner());
        owners.set("/0/blockOwnerDeletion", Value::Null);
        job.set(meta::OWNER_REFERENCES, owners);
        job.set_default(INSTANTIATE, "manual");
        Ok(job)
    }

    fn read_entries(&mut self, args: &Entries) -> Result<Map<String, Value>> {
        let mut entries = args
            .from_literal
            .iter()
            .map(|it| pair(it))
            .collect::<Result<Map<_, _>>>()?;
        for path in &args.from_env_file {
            for line in env_lines(&self.read_file(path)?) {
                entries.extend([pair(line)?]);
            }
        }
        for source in &args.from_file {
            let (key, path) = source
                .split_once('=')
                .map_or((None, source.as_str()), |(key, path)| (Some(key), path));
            let path = if path == "-" { "./-" } else { path };
            for path in self.list_files(path, false).unwrap_or(vec![path.into()]) {
                entries.insert(
                    key.or(path.rsplit('/').next()).unwrap_or_default().into(),
                    self.read_file(&path)?.into(),
                );
            }
        }
        Ok(entries)
    }

    pub(super) fn expose(&mut self, object: &Object, args: &Expose) -> Result {
        let (pod, selector) = match object.key.kind {
            Kind::POD => (&object["spec"], object.at(meta::LABELS)),
            Kind::DEPLOYMENT => (
                object.at("/spec/template/spec"),
                object.at("/spec/selector/matchLabels"),
            ),
            kind => {
                return Err(Error::client(format!(
                    "cannot expose a {}",
                    kind.singular()
                )));
            }
        };
        let port = args
            .port
            .map(u64::from)
            .or(pod.at("/containers/0/ports/0/containerPort").as_u64());
        let port = port
            .ok_or_else(|| Error::client("couldn't find port via --port flag or introspection"))?;
        if selector.is_null() {
            return Err(Error::client(
                "couldn't retrieve selectors: the pod has no labels and cannot be exposed",
            ));
        }
        let ports = json!([{
            "port": port,
            "protocol": "TCP",
            "targetPort": args.target_port.map_or(port, u64::from),
        }]);
        let manifest = json!({
            "metadata": {"labels": object.at(meta::LABELS)},
            "spec": {"ports": ports, "selector": selector, "type": args.kind},
        });
        self.generate(
            Kind::SERVICE,
            args.name.as_deref().unwrap_or(&object.key.name),
            manifest,
            &args.sending,
            "exposed",
        )
        .map(drop)
    }

    pub(super) fn run_pod(&mut self, args: &Run) -> Result {
        let (name, terminal) = (&args.container.name, &args.streams);
        let attaches = (args.attach || terminal.stdin) && args.sending.dry_run.is_none();
        if args.rm && !attaches {
            return Err(Error::client(
                "--rm should only be used for attached containers",
            ));
        }
        let mut container = args
            .container
            .to_json(name, if args.command { "command" } else { "args" });
        let variables = args
            .env
            .iter()
            .map(|it| pair(it).map(|(name, value)| json!({"name": name, "value": value})));
        container.set("/env", non_empty(variables.collect::<Result<Vec<_>>>()?));
        container.set("/imagePullPolicy", args.image_pull_policy.clone());
        container.set("/stdin", terminal.stdin.then_some(true));
        container.set("/tty", terminal.tty.then_some(true));
        let labels = if args.labels.is_empty() {
            json!({"run": name})
        } else {
            args.labels
                .iter()
                .map(|it| pair(it))
                .collect::<Result<_>>()?
        };
        let mut manifest = json!({
            "metadata": {"labels": labels},
            "spec": {
                "containers": [container],
                "dnsPolicy": "ClusterFirst",
                "restartPolicy": args.restart,
            },
        });
        if let Some(overrides) = &args.overrides {
            json_patch::merge(
                &mut manifest,
                &serde_json::from_str(overrides)
                    .map_err(|it| Error::client(format!("invalid --overrides: {it}")))?,
            );
        }
        let pod = self.generate(
            Kind::POD,
            name,
            manifest,
            &args.sending,
            if attaches { "" } else { "created" },
        )?;
        let Some(id) = self.cluster.id(&pod).filter(|_| attaches) else {
            return Ok(());
        };
        let place = Place::Container(PodId::from_index(id), pod.spec().init_containers().len());
        self.wait_until(Some(Millis::minutes(1)), |this| {
            Ok(this
                .cluster
                .runtime
                .container(place)
                .is_some_and(|it| it.has_started()))
        })?;
        self.attach(
            place,
            Connection {
                sends_input: terminal.stdin,
                removes: args.rm.then_some(pod.key),
                ..Connection::default()
            },
        )
    }
}
