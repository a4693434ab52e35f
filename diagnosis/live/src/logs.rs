//! Reads the logs that may contain the root cause of a diagnosis: those of a crashing container, or
//! of the CSI driver whose operation fails.

mod command;

use crate::cluster::{Cluster, by_name, has_code, root_cause, with_timeout};
use crate::dependencies::bound_volume;
use anyhow::Result;
use command::LogCommand;
use futures::AsyncReadExt;
use futures::future::join_all;
use http::StatusCode;
use k8s_openapi::api::core::v1::{ContainerStatus, PersistentVolumeClaim, Pod};
use kube::api::{Api, ListParams, LogParams, ResourceExt};
use std::collections::{BTreeSet, HashMap};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tsunagu_catalog::{Confidence, Fault, Operation, catalog};
use tsunagu_parser::observed::{
    Claim, Fact, FreeText, Kind, LogSource, Observation, PodStatus, non_empty,
};
use tsunagu_parser::parse::log_markers;
use tsunagu_parser::{ObservedState, redact};
use tsunagu_why::{Cause, Diagnostics, LocalizedDiagnostic, Resolution};

/// The maximum number of objects for which logs are looked up.
const MAX_OBJECTS: usize = 20;
/// The maximum number of pods of a driver that are considered for one object.
const MAX_DRIVER_PODS: u32 = 3;
/// The maximum number of logs that are read in total.
const MAX_LOGS: usize = 12;
/// The maximum number of bytes that are read from one log.
const MAX_LOG_BYTES: u32 = 512 * 1024;
/// How many lines are read from the end of the log of a crashed container.
const APPLICATION_LINES: i64 = 100;
/// How many lines are read from the log of a running driver, which covers all of its volumes.
const DRIVER_LINES: i64 = 500;
/// How far back the log of a running driver is read, in seconds. A failing operation is retried at
/// least every five minutes.
const DRIVER_LOG_SECS: i64 = 15 * 60;
/// The timeout for each request.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The minimum length of a PV name or volume handle that is searched for in a log.
const MIN_IDENTIFIER_LEN: usize = 8;

/// The outcome of [`Cluster::read_logs`].
#[derive(Debug, Default)]
pub struct LogReport {
    /// Whether anything was added to the state, which should then be diagnosed again.
    pub has_entries: bool,
    /// The namespaces in which the user may not list pods or read their logs.
    pub forbidden: BTreeSet<String>,
    /// The error message, in English, of the first request that failed for any other reason.
    pub error: Option<String>,
    /// Whether logs were skipped because there were too many objects or logs.
    pub is_limited: bool,
}

impl LogReport {
    /// Returns the value of a request in `namespace`, or records why it failed.
    fn ok_or_record<T>(&mut self, namespace: &str, result: Result<T>) -> Option<T> {
        let record = |error| {
            if has_code(&error, StatusCode::FORBIDDEN) {
                self.forbidden.insert(namespace.into());
            } else {
                self.error
                    .get_or_insert_with(|| redact(&root_cause(error).to_string()));
            }
        };
        result.map_err(record).ok()
    }
}

/// An object whose diagnosis lacks a root cause, and where to look for it.
struct Lookup {
    /// An entry without text, which is the template for each log entry about the object.
    object: FreeText,
    /// The namespace of the pods whose logs to read.
    namespace: String,
    /// Selects those pods.
    pods: ListParams,
    /// The CSI driver that those pods belong to, or `None` if the object is a crashing pod, whose
    /// own logs are read.
    driver: Option<Driver>,
}

/// The driver whose logs to read, and how to recognize the lines about one object.
struct Driver {
    provisioner: String,
    /// The container to read, or `None` for all.
    container: Option<String>,
    /// The names by which the driver refers to the volumes of the object.
    volumes: Vec<String>,
    /// The PVCs without a PV. The provisioner names their volumes after their UIDs.
    unbound_claims: Vec<String>,
}

/// The log of one container.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Log {
    namespace: String,
    pod: String,
    container: String,
    image: String,
    has_crashed: bool,
    /// Whether the crash is in the log of the previous container.
    previous: bool,
}

impl Cluster {
    /// Reads the last lines of the logs that may explain `diagnoses`, redacts them, and adds them
    /// to `state` as text about the diagnosed objects. `docs/cluster-access.md` has the limits.
    pub async fn read_logs(&self, state: &mut ObservedState, diagnoses: &Diagnostics) -> LogReport {
        let mut lookups: Vec<Lookup> = diagnoses
            .items
            .iter()
            .filter(|item| lacks_root_cause(item))
            .flat_map(|item| {
                let objects = [&item.object].into_iter().chain(&item.also_affected);
                objects.flat_map(|object| lookups(state, item, object))
            })
            .take(MAX_OBJECTS + 1)
            .collect();
        let mut report = LogReport {
            is_limited: lookups.len() > MAX_OBJECTS,
            ..LogReport::default()
        };
        lookups.truncate(MAX_OBJECTS);
        let found = join_all(lookups.iter_mut().map(|lookup| self.find_logs(lookup))).await;

        let mut wanted = Vec::new();
        let mut logs = Vec::new();
        for (lookup, found) in lookups.iter().zip(found) {
            for log in report
                .ok_or_record(&lookup.namespace, found)
                .unwrap_or_default()
            {
                if !logs.contains(&log) {
                    logs.push(log.clone());
                }
                wanted.push((lookup, log));
            }
        }
        report.is_limited |= logs.len() > MAX_LOGS;
        logs.truncate(MAX_LOGS);
        let results = join_all(logs.iter().map(|log| self.read_log(log))).await;
        let texts: HashMap<&Log, String> = logs
            .iter()
            .zip(results)
            .filter_map(|(log, text)| Some((log, report.ok_or_record(&log.namespace, text)?)))
            .collect();

        for (lookup, log) in wanted {
            if let Some(text) = texts.get(&log) {
                report.has_entries |= add_log(state, lookup, &log, text);
            }
        }
        report
    }

    /// Finds the containers to read. For a driver, also adds the expected volume name of each
    /// unbound PVC (`pvc-<uid>`) to `lookup`.
    async fn find_logs(&self, lookup: &mut Lookup) -> Result<Vec<Log>> {
        let find = async {
            let api = Api::<Pod>::namespaced(self.client.clone(), &lookup.namespace);
            let pods = api.list(&lookup.pods).await?;
            if let Some(driver) = &mut lookup.driver {
                let api: Api<PersistentVolumeClaim> =
                    Api::namespaced(self.client.clone(), &lookup.object.namespace);
                for name in &driver.unbound_claims {
                    let claims = api.list_metadata(&by_name(name)).await?;
                    let uids = claims.iter().filter_map(ResourceExt::uid);
                    driver.volumes.extend(uids.map(|uid| format!("pvc-{uid}")));
                }
            }
            let is_wanted = |log: &Log| match &lookup.driver {
                Some(driver) => driver
                    .container
                    .as_ref()
                    .is_none_or(|name| *name == log.container),
                None => log.has_crashed,
            };
            Ok(pods.iter().flat_map(logs_of).filter(is_wanted).collect())
        };
        with_timeout(TIMEOUT, find).await?
    }

    /// Reads and redacts the end of a log. The byte limit cuts off the newest lines, so the request
    /// is repeated with a smaller `tailLines` until the response fits.
    async fn read_log(&self, log: &Log) -> Result<String> {
        let mut lines = if log.has_crashed {
            APPLICATION_LINES
        } else {
            DRIVER_LINES
        };
        loop {
            let bytes = self.read_tail(log, lines).await?;
            if bytes.len() < MAX_LOG_BYTES as usize || lines == 1 {
                return Ok(redact(&String::from_utf8_lossy(&bytes)));
            }
            lines = (lines / 4).max(1);
        }
    }

    async fn read_tail(&self, log: &Log, lines: i64) -> Result<Vec<u8>> {
        let params = LogParams {
            container: Some(log.container.clone()),
            previous: log.previous,
            limit_bytes: Some(MAX_LOG_BYTES.into()),
            tail_lines: Some(lines),
            since_seconds: (!log.has_crashed).then_some(DRIVER_LOG_SECS),
            ..LogParams::default()
        };
        let read = async {
            let api = Api::<Pod>::namespaced(self.client.clone(), &log.namespace);
            let stream = api.log_stream(&log.pod, &params).await?;
            let mut bytes = Vec::new();
            // `limitBytes` is only approximate.
            pin!(stream.take(MAX_LOG_BYTES.into()))
                .read_to_end(&mut bytes)
                .await?;
            Ok(bytes)
        };
        with_timeout(TIMEOUT, read).await?
    }
}

/// Returns whether an object is stuck and only a symptom is known. This is the case if no catalog
/// rule matches, or if the rule only reports that the operation failed or is still in progress.
fn lacks_root_cause(item: &LocalizedDiagnostic) -> bool {
    let rule = item.rule.as_ref().and_then(|id| catalog().rule(id));
    matches!(
        item.resolution,
        Resolution::NeedsAction | Resolution::Unknown
    ) && rule.is_none_or(|rule| {
        rule.confidence == Confidence::Generic || rule.fault == Some(Fault::Busy)
    })
}

/// Returns where to look for the root cause of `object`, which is one of the objects of `item`.
fn lookups(state: &ObservedState, item: &LocalizedDiagnostic, object: &str) -> Vec<Lookup> {
    let namespace = &item.namespace;
    let (kind, name) = object.split_once('/').unwrap_or_default();
    let kind = Kind::from_name(kind);
    let object = FreeText {
        kind,
        namespace: namespace.clone(),
        name: name.into(),
        ..FreeText::default()
    };
    let pod = state.pods.get(namespace, name);
    let pod = pod.filter(|_| kind == Kind::Pod);
    if let Some(status) = pod.and_then(|pod| pod.status.value())
        && (status.is_crash_loop() || matches!(status, PodStatus::Error | PodStatus::InitError))
    {
        return vec![Lookup {
            object,
            namespace: namespace.clone(),
            pods: by_name(name),
            driver: None,
        }];
    }

    let is_provisioning = matches!(
        item.cause,
        Cause::ProvisioningFailed | Cause::ProvisionerUnresponsive
    );
    // The node on which the CSI node plugin fails, or `None` if the CSI controller plugin fails.
    let node = match (item.cause, pod.and_then(|pod| pod.node_name())) {
        (Cause::MountFailed | Cause::DriverMissing, Some(node)) => Some(node),
        (Cause::AttachFailed | Cause::DetachFailed | Cause::Resize, _) => None,
        _ if is_provisioning => None,
        _ => return Vec::new(),
    };
    // Provisioning affects only unbound PVCs, and the other operations affect only bound ones.
    let is_affected = |claim: &Claim| {
        let is_bound = non_empty(&claim.volume).is_some();
        if is_provisioning { !is_bound } else { is_bound }
    };
    let claims = pod.into_iter().flat_map(|pod| pod.claim_names());
    claims
        .chain((kind == Kind::Pvc).then_some(name))
        .filter_map(|name| state.claims.get(namespace, name))
        .filter(|claim| is_affected(claim))
        .filter_map(|claim| driver_lookup(state, object.clone(), claim, node))
        .collect()
}

/// Looks up the pods of a PVC's driver in the catalog: the node plugin on `node`, or the controller
/// if `node` is `None`. Their namespace, selector and container are taken from the catalog's
/// `kubectl logs` command. Returns `None` if the driver is unknown or has no such command.
fn driver_lookup(
    state: &ObservedState,
    object: FreeText,
    claim: &Claim,
    node: Option<&str>,
) -> Option<Lookup> {
    let volume = bound_volume(state, claim);
    let provisioner = volume
        .and_then(|volume| non_empty(&volume.driver))
        .or(non_empty(&claim.provisioner))?;
    let driver = catalog().driver_named_in(provisioner)?;
    let command = match node {
        Some(_) => &driver.node_logs,
        None => &driver.controller_logs,
    };
    let command = LogCommand::parse(command.as_ref()?)?;
    let mut pods = ListParams::default().labels(&command.selector);
    pods.field_selector = node.map(|node| format!("spec.nodeName={node}"));

    let volume_name = non_empty(&claim.volume);
    let handle = volume.and_then(|volume| non_empty(&volume.handle));
    // A short name or a plain word could also occur in lines about other volumes.
    let is_distinctive =
        |name: &&str| name.len() >= MIN_IDENTIFIER_LEN && !name.chars().all(char::is_alphabetic);
    let names = volume_name.into_iter().chain(handle).filter(is_distinctive);
    let claim_key = format!("{}/{}", claim.meta.namespace, claim.meta.name);
    Some(Lookup {
        object,
        namespace: command.namespace,
        pods: pods.limit(MAX_DRIVER_PODS),
        driver: Some(Driver {
            provisioner: provisioner.into(),
            container: command.container,
            volumes: names.map(String::from).chain([claim_key]).collect(),
            unbound_claims: Vec::from_iter(volume_name.is_none().then(|| claim.meta.name.clone())),
        }),
    })
}

/// Returns a log for each container of a pod that is running or has crashed.
fn logs_of(pod: &Pod) -> impl Iterator<Item = Log> {
    let statuses = pod.status.iter().flat_map(|status| {
        let lists = [&status.init_container_statuses, &status.container_statuses];
        lists.into_iter().flatten().flatten()
    });
    statuses.filter_map(|status: &ContainerStatus| {
        let (state, last_state) = (status.state.as_ref()?, status.last_state.as_ref());
        let has_just_failed = state
            .terminated
            .as_ref()
            .is_some_and(|exit| exit.exit_code != 0);
        let previous = state.terminated.is_none()
            && !status.ready
            && last_state.is_some_and(|last| last.terminated.is_some());
        let has_crashed = has_just_failed || previous;
        (has_crashed || state.running.is_some()).then(|| Log {
            namespace: pod.namespace().unwrap_or_default(),
            pod: pod.name_any(),
            container: status.name.clone(),
            image: status.image.clone(),
            has_crashed,
            previous,
        })
    })
}

/// Adds the part of a log that is about the object of `lookup`. Returns whether there is any.
fn add_log(state: &mut ObservedState, lookup: &Lookup, log: &Log, text: &str) -> bool {
    let entries = match &lookup.driver {
        Some(driver) => driver_entries(driver, log, text),
        None => {
            record_io_error(state, log, text);
            application_entries(log, text)
        }
    };
    let source = Arc::new(LogSource {
        pod: format!("{}/{}", log.namespace, log.pod),
        provisioner: lookup
            .driver
            .as_ref()
            .map(|driver| driver.provisioner.clone()),
        context: format!("{} {}\n{}", log.container, log.image, entries.join("\n")),
    });
    let has_entries = !entries.is_empty();
    state
        .free_text
        .extend(entries.into_iter().map(|text| FreeText {
            unredacted: text,
            log_source: Some(Arc::clone(&source)),
            ..lookup.object.clone()
        }));
    has_entries
}

/// Returns the lines of a driver's log that mention one of the volumes. If the driver has crashed,
/// also returns the errors that keep it from starting, because they block all of its volumes.
fn driver_entries(driver: &Driver, log: &Log, text: &str) -> Vec<String> {
    let context = tsunagu_catalog::Context {
        provisioner: Some(&driver.provisioner),
        ..Default::default()
    };
    let prevents_start = |line: &str| {
        let found = catalog().best_match(line, &context);
        found.is_some_and(|found| found.rule.operation == Operation::StartDriver)
    };
    let is_relevant = |line: &&str| {
        driver.volumes.iter().any(|name| mentions(line, name))
            || (log.has_crashed && prevents_start(line))
    };
    text.lines().filter(is_relevant).map(String::from).collect()
}

/// Splits the log of an application into messages. A stack trace, for example, is one message.
fn application_entries(log: &Log, text: &str) -> Vec<String> {
    let [start, end] = log_markers(&log.namespace, &log.pod);
    let parsed = tsunagu_parser::read(&format!("{start}\n{text}\n{end}\n"));
    let entries = parsed.free_text.into_iter();
    entries.map(|entry| entry.unredacted).collect()
}

/// Records an I/O error found in the log of an application. `io_errors` is keyed by pod name only,
/// so this does nothing if another namespace has a pod with the same name.
fn record_io_error(state: &mut ObservedState, log: &Log, text: &str) {
    let same_name = state.pods.iter().filter(|pod| pod.meta.name == log.pod);
    if same_name.count() == 1
        && let Some(error) = tsunagu_parser::read(text).io_errors.into_values().next()
    {
        // Line 0 means that there is no input line to cite.
        let error = Fact::new(error.value, 0);
        state.io_errors.insert(log.pod.clone(), error);
    }
}

/// Returns whether `line` contains `name`, other than as part of a longer name.
fn mentions(line: &str, name: &str) -> bool {
    let is_name_part = |character: char| character.is_alphanumeric() || character == '-';
    line.match_indices(name).any(|(start, _)| {
        !line[..start].ends_with(is_name_part)
            && !line[start + name.len()..].starts_with(is_name_part)
    })
}

#[cfg(test)]
mod tests {
    use super::mentions;

    #[test]
    fn a_name_inside_a_longer_name_is_not_a_mention() {
        assert!(mentions(r#"volume "vol-0a12": failed"#, "vol-0a12"));
        for line in ["vol-0a123", "vol-0a12-copy", "old-vol-0a12"] {
            assert!(!mentions(line, "vol-0a12"), "{line}");
        }
    }
}
