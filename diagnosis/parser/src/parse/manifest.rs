//! Parses Kubernetes objects from YAML and JSON.

mod allowlist;
mod constraints;
mod event;
mod meta;
mod mounts;
mod node;
mod pod;
mod pod_security;
mod policy;
mod spec;
mod storage;
mod workload;

pub(super) use spec::read_spec;

use crate::observed::{Fact, Kind, Namespace, Object, ObservedState, Table, TextFact, fact};
use crate::syntax::time::parse_timestamp;
use crate::syntax::tree::{Value, YamlNode};
use allowlist::unmodeled_fields;
use meta::built_in_kind;

/// Adds an object to the observed state. Returns its `kind` field, which is empty if missing.
pub(crate) fn parse<'n>(manifest: &'n YamlNode<'_>, observed: &mut ObservedState) -> &'n str {
    let Some(kind) = manifest.text_at(&["kind"]) else {
        return "";
    };
    let built_in = built_in_kind(manifest);
    observed.has_incomplete_document |= lacks_required_fields(manifest, built_in);
    add_object(manifest, built_in, observed);
    kind
}

/// Whether a pod or PodDisruptionBudget lacks required fields because it was truncated or edited. A
/// simulated drain would otherwise silently ignore such an object.
fn lacks_required_fields(manifest: &YamlNode<'_>, kind: Kind) -> bool {
    let has_fields = |path: &[&str]| {
        manifest
            .at(path)
            .is_some_and(|field| !field.pairs().is_empty())
    };
    match kind {
        Kind::Pod => {
            // The API server gives every pod a UID and a status.
            let is_stored = manifest.text_at(&["metadata", "uid"]).is_some();
            let is_running = manifest.text_at(&["status", "phase"]) == Some("Running");
            (is_stored && !(has_fields(&["spec"]) && has_fields(&["status"])))
                || (is_running && manifest.text_at(&["spec", "nodeName"]).is_none())
        }
        Kind::DisruptionBudget => {
            // The selector is optional. If it is absent, the status, which comes after it, shows
            // that the manifest is not truncated.
            let has_selector = manifest
                .at(&["spec", "selector"])
                .is_some_and(|selector| matches!(selector.value, Value::Map(_)));
            manifest.at(&["spec"]).is_none() || !(has_selector || has_fields(&["status"]))
        }
        _ => false,
    }
}

fn add_object(manifest: &YamlNode<'_>, kind: Kind, observed: &mut ObservedState) {
    // Leases are not stored, but their `renewTime` approximates the current time.
    observed.record_recent_timestamp(timestamp(manifest, &["spec", "renewTime"]));
    observed.record_timestamp(timestamp(manifest, &["metadata", "creationTimestamp"]));
    if kind == Kind::Event {
        event::add_event(manifest, observed);
        return;
    }
    let Some(name) = manifest.text_at(&["metadata", "name"]) else {
        return;
    };
    let namespace = manifest
        .text_at(&["metadata", "namespace"])
        .unwrap_or_default();
    let line = manifest.line;

    match kind {
        Kind::Pod => {
            let pod = observed.pods.entry(namespace, name, line);
            pod::read_spec(manifest, pod, None);
            pod::read_status(manifest, pod);
            for container in pod::container_statuses(manifest) {
                observed.record_timestamp(timestamp(container, &["state", "running", "startedAt"]));
            }
        }
        Kind::Pvc => storage::read_claim(manifest, observed.claims.entry(namespace, name, line)),
        Kind::Pv => storage::read_volume(
            manifest,
            checked_entry(&mut observed.volumes, manifest, "", name),
        ),
        Kind::StorageClass => storage::read_class(manifest, observed.classes.entry("", name, line)),
        Kind::VolumeAttachment => {
            storage::read_attachment(manifest, observed.attachments.entry("", name, line));
            for error in ["attachError", "detachError"] {
                observed.record_recent_timestamp(timestamp(manifest, &["status", error, "time"]));
            }
        }
        Kind::CsiDriver => {
            let driver = checked_entry(&mut observed.drivers, manifest, "", name);
            driver.attach_required =
                Some(manifest.bool_at(&["spec", "attachRequired"]) != Some(false));
        }
        Kind::Node => {
            node::read_node(manifest, observed.nodes.entry("", name, line));
            for condition in manifest.list_at(&["status", "conditions"]) {
                observed.record_recent_timestamp(timestamp(condition, &["lastHeartbeatTime"]));
            }
        }
        Kind::CsiNode => node::read_csi_node(manifest, observed.nodes.entry("", name, line)),
        Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::DaemonSet | Kind::Job => {
            let workload = observed.workloads_mut(kind).entry(namespace, name, line);
            workload::read_workload(manifest, kind, workload);
        }
        Kind::CronJob => {
            workload::read_cron_job(manifest, observed.cron_jobs.entry(namespace, name, line));
        }
        Kind::DisruptionBudget => {
            checked_entry(&mut observed.budgets, manifest, namespace, name).read(manifest);
        }
        Kind::ResourceQuota => {
            checked_entry(&mut observed.quotas, manifest, namespace, name).read(manifest);
        }
        Kind::LimitRange => {
            checked_entry(&mut observed.limit_ranges, manifest, namespace, name).read(manifest);
        }
        Kind::Autoscaler => observed
            .autoscalers
            .entry(namespace, name, line)
            .read(manifest),
        Kind::Namespace => read_namespace(manifest, observed.namespaces.entry("", name, line)),
        Kind::Other if manifest.text_at(&["kind"]) == Some("VolumeSnapshot") => {
            (observed.snapshots).extend(storage::ready_snapshot(manifest, namespace));
        }
        Kind::Event | Kind::Other => {}
    }
}

fn read_namespace(manifest: &YamlNode<'_>, namespace: &mut Namespace) {
    meta::read_meta(manifest, &mut namespace.meta);
    let phase = text_fact(manifest, &["status", "phase"]);
    // A manifest without a status is unapplied or truncated, so the cluster may have other labels.
    if phase.is_some() {
        namespace.labels = Some(string_pairs(manifest, &["metadata", "labels"]).collect());
    }
    namespace.terminating = match &namespace.meta.deletion_requested_at {
        Some(deletion) => Some(Fact::new(true, deletion.line)),
        None => phase.map(|phase| Fact::new(phase.value == "Terminating", phase.line)),
    };
}

/// Returns the table entry for a manifest, and records the fields that are not on the allowlist.
fn checked_entry<'s, T: Object>(
    table: &'s mut Table<T>,
    manifest: &YamlNode<'_>,
    namespace: &str,
    name: &str,
) -> &'s mut T {
    let object = table.entry(namespace, name, manifest.line);
    object.meta_mut().unmodeled = unmodeled_fields(T::KIND, manifest);
    object
}

/// The non-empty scalar at a path, with its line.
fn text_fact(parent: &YamlNode<'_>, path: &[&str]) -> TextFact {
    let field = parent.at(path)?;
    fact(field.text()?, field.line)
}

/// The timestamp at a path, in Unix seconds.
fn timestamp(parent: &YamlNode<'_>, path: &[&str]) -> Option<i64> {
    parent.text_at(path).and_then(parse_timestamp)
}

/// The non-empty scalars of the sequence at a path.
fn strings(parent: &YamlNode<'_>, path: &[&str]) -> Vec<String> {
    let texts = parent.list_at(path).iter().filter_map(YamlNode::text);
    texts.map(Into::into).collect()
}

/// The keys and values of the mapping at a path, with their lines.
fn string_pairs(
    parent: &YamlNode<'_>,
    path: &[&str],
) -> impl Iterator<Item = Fact<(String, String)>> {
    let pairs = parent.at(path).map(YamlNode::pairs).unwrap_or_default();
    pairs.iter().map(|(key, value)| {
        let text = value.text().unwrap_or_default();
        Fact::new((key.to_string(), text.into()), value.line)
    })
}

/// The entry of `status.conditions` with this type.
fn condition<'n, 't>(object: &'n YamlNode<'t>, condition_type: &str) -> Option<&'n YamlNode<'t>> {
    object
        .list_at(&["status", "conditions"])
        .iter()
        .find(|condition| condition.text_at(&["type"]) == Some(condition_type))
}
