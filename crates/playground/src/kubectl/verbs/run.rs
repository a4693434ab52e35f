//! `kubectl run`, which creates a pod and can attach to it.
//!
//! Source: kubectl v1.34 `pkg/cmd/run`.

use super::create::{parse_pair, parse_pairs};
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::kubectl::args::Run;
use crate::kubectl::{Connection, Kubectl};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::Place;
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_model::time::Millis;

/// The default of `--pod-running-timeout`.
const START_TIMEOUT: Millis = Millis::minutes(1);

impl Kubectl<'_, '_> {
    pub(super) fn run_pod(&mut self, args: &Run) -> Result {
        let sending = &args.sending;
        let attaches = args.attach || args.streams.stdin;
        check_streams(args, attaches)?;

        let mut manifest = pod_manifest(args)?;
        let key = self.identify(&mut manifest, Kind::POD, &args.container.name)?;
        if !attaches {
            return self.create_and_report(&key, manifest, sending, "created");
        }
        let pod = self.send_create(&key, manifest, sending)?;
        if let Some(format) = &sending.output {
            self.print_object(format, &pod)?;
        }
        self.attach_when_started(pod, args)
    }

    /// Waits for the first container of a new pod, and connects to its command.
    fn attach_when_started(&mut self, pod: Object, args: &Run) -> Result {
        let Some(id) = self.cluster.pod_id(&pod) else {
            return Ok(());
        };
        // `--overrides` can add init containers, which are numbered first.
        let index = pod.spec().init_containers().len();
        let place = Place::Container(id, index);
        self.wait_until(Some(START_TIMEOUT), |kubectl| {
            let container = kubectl.cluster.runtime.container(place);
            Ok(container.is_some_and(|container| container.has_started()))
        })?;

        let connection = Connection {
            sends_input: args.streams.stdin,
            removes: args.rm.then_some(pod.key),
            ..Connection::default()
        };
        self.attach(place, connection)
    }
}

/// Rejects the flags that need an attached container or its input, or that rule one out.
fn check_streams(args: &Run, attaches: bool) -> Result {
    let problem = if args.streams.tty && !args.streams.stdin {
        "-i/--stdin is required for containers with -t/--tty=true"
    } else if args.rm && !attaches {
        "--rm should only be used for attached containers"
    } else if args.sending.dry_run.is_some() && attaches {
        "--dry-run=[server|client] can't be used with attached containers options (--attach, \
         --stdin, or --tty)"
    } else {
        return Ok(());
    };
    Err(Error::client(problem))
}

/// Returns the pod that the flags describe, without its kind and its name.
fn pod_manifest(args: &Run) -> Result<Value> {
    let container = container_manifest(args)?;
    let labels = if args.labels.is_empty() {
        json!({"run": args.container.name})
    } else {
        parse_pairs(&args.labels)?.into()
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
        let patch = serde_json::from_str(overrides)
            .map_err(|error| Error::client(format!("invalid --overrides: {error}")))?;
        json_patch::merge(&mut manifest, &patch);
    }
    Ok(manifest)
}

fn container_manifest(args: &Run) -> Result<Value> {
    let mut variables = Vec::new();
    for pair in &args.env {
        let (name, text) = parse_pair(pair)?;
        variables.push(json!({"name": name, "value": text}));
    }

    let words_field = if args.command { "command" } else { "args" };
    let mut container = args.container.to_json(&args.container.name, words_field);
    container.set("/env", non_empty(variables));
    container.set("/imagePullPolicy", args.image_pull_policy.clone());
    container.set("/stdin", args.streams.stdin.then_some(true));
    container.set("/tty", args.streams.tty.then_some(true));
    Ok(container)
}
