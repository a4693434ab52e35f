//! Derives the cells of tables and the text of `describe` from objects, through the templates in
//! `kinds.yaml` and `describe.yaml`.
//!
//! Source: Kubernetes v1.34 `pkg/printers/internalversion`, and kubectl `pkg/describe`.

use super::allocation::allocation;
use crate::error::Result;
use crate::json::{JsonExt, plain};
use crate::objects::volume::{MIGRATED_DISKS, MigratedDisk};
use crate::objects::{ClassExt, NodeExt, PodExt, PodSpecExt, ResourceExt, meta};
use crate::store::{Kind, Object, Store};
use crate::template::go;
use crate::yaml::built_in;
use serde_json::{Value, json};
use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::sync::LazyLock;
use tabwriter::TabWriter;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;
use tsunagu_printer::age;
use tsunagu_printer::yaml::parse_timestamp;

const NONE: &str = "<none>";

static TEMPLATES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let mut templates: BTreeMap<String, String> = built_in(include_str!("describe.yaml"));
    templates
        .values_mut()
        .for_each(|it| *it = it.replace('|', "\t"));
    templates
});

/// Formats objects as of one time.
#[derive(Clone, Copy)]
pub(crate) struct Formatter<'a> {
    pub(crate) store: &'a Store,
    pub(crate) now: Millis,
}

impl Formatter<'_> {
    /// Returns the cell of a column of `kinds.yaml`.
    pub(crate) fn cell(self, template: &str, object: &Value) -> Result<String> {
        if template.contains("{{") {
            self.render(template, object)
        } else {
            self.render(&format!("{{{{{template}}}}}"), object)
        }
    }

    fn render(self, template: &str, value: &Value) -> Result<String> {
        go::render(
            template,
            value,
            Some(&|name, arguments| self.call(name, arguments)),
        )
    }

    pub(super) fn include(self, name: &str, value: &Value) -> Result<String> {
        self.render(TEMPLATES.get(name).map_or("{{fields .}}\n", |it| it), value)
    }

    pub(super) fn describe(self, object: &Object, events: &[&Object]) -> Result<String> {
        let mut rest = Value::clone(object);
        if !TEMPLATES.contains_key(object.key.kind.name()) {
            rest.set(
                "/metadata",
                json!({
                    "creationTimestamp": object.at(meta::CREATION_TIMESTAMP),
                    "finalizers": object.at(meta::FINALIZERS),
                    "uid": object.uid(),
                }),
            );
        }
        let text =
            self.include("metadata", object)? + &self.include(object.key.kind.name(), &rest)?;
        let events = self.include(
            "events",
            &events.iter().map(|it| Value::clone(it)).collect(),
        )?;
        Ok(align(&format!("{}\n{events}", text.trim_end_matches('\n'))))
    }

    fn call(self, name: &str, arguments: &[&Value]) -> Option<Value> {
        let [first, second] =
            [0, 1].map(|index| arguments.get(index).copied().unwrap_or(&Value::Null));
        let text = match name {
            // From a time until now, or until another time.
            "age" => {
                let end = parse_timestamp(second.text("")).unwrap_or(self.now);
                parse_timestamp(first.text(""))
                    .map(|start| age(end - start))
                    .unwrap_or_default()
            }
            "allocation" => return Some(allocation(self.store, first.text(""))),
            "bar" => "|".into(),
            "containers" => self
                .include(name, &json!({"containers": first, "statuses": second}))
                .ok()?,
            "count" => first
                .fields("")
                .chain(second.fields(""))
                .count()
                .to_string(),
            // The number of bytes in Base64 text.
            "decodedSize" => (first.text("").trim_end_matches('=').len() * 3 / 4).to_string(),
            "endpoints" => endpoints(first),
            "fields" => fields(first).join("\n"),
            "firstLine" => match first.text("").split_once('\n') {
                Some((line, _)) => format!("{line}..."),
                None => first.text("").into(),
            },
            "include" => self.include(first.text(""), second).ok()?,
            "indent" => {
                let margin = " ".repeat(first.count("") as usize);
                Vec::from_iter(second.text("").lines().map(|it| format!("{margin}{it}"))).join("\n")
            }
            "isDefault" => return Some(first.is_default_class().into()),
            "jobStatus" => match first.text("/status/conditions/0/type") {
                "" if is_terminating(first) => "Terminating".into(),
                "" => "Running".into(),
                condition => condition.into(),
            },
            // The items of a list, or the pairs of a mapping with this separator, in one column.
            "lines" => or_none(entries(first, second.text("")).join("\n\t")),
            // The items of a list, or this field of each, or the pairs of a mapping.
            "list" => or_none(match second.as_str() {
                Some(field) => commas(first.items("").iter().map(|it| plain(&it[field]))),
                None => entries(first, "=").join(","),
            }),
            "lower" => first.text("").to_lowercase(),
            "modes" => {
                let is_listed =
                    |mode: &&AccessMode| first.items("").iter().any(|it| it == mode.as_str());
                commas(
                    AccessMode::ALL
                        .iter()
                        .filter(is_listed)
                        .map(|it| it.short_name()),
                )
            }
            "nodeRoles" => {
                let labels = first.fields(meta::LABELS);
                or_none(commas(
                    labels.filter_map(|it| it.0.strip_prefix("node-role.kubernetes.io/")),
                ))
            }
            "nodeStatus" => node_status(first),
            // The objects of a kind in a namespace.
            "objects" => {
                let objects = self
                    .store
                    .list_in(Kind::new(first.text(""))?, second.text(""));
                return Some(objects.map(|it| Value::clone(it)).collect());
            }
            "phase" if is_terminating(first) => "Terminating".into(),
            "phase" => first.phase().into(),
            "podReady" => pod_readiness(first),
            "podRestarts" => pod_restarts(first, self.now),
            "podStatus" => pod_status(first),
            "pods" => return Some(self.pods_using(first)),
            "quotaUsage" => quota_usage(first, second == true),
            // The names of the resources in an item of a LimitRange.
            "resourceNames" => {
                let names = first
                    .fields("")
                    .flat_map(|it| it.1.fields(""))
                    .map(|it| &**it.0);
                return Some(BTreeSet::from_iter(names).into_iter().collect());
            }
            "source" => source(first),
            "title" => title(&go::format(first)),
            _ => return None,
        };
        Some(text.into())
    }

    /// Returns the names of the pods that mount a PVC.
    fn pods_using(self, object: &Value) -> Value {
        let name = object.name();
        let key = Kind::CLAIM.key(object.namespace(), name);
        let pods = self.store.list(Kind::POD);
        let pods = pods.filter(|pod| pod.claims().any(|(_, it)| it == key));
        pods.map(|it| &*it.key.name).collect()
    }
}

/// Aligns the columns, which are separated by tabs.
pub(super) fn align(text: &str) -> String {
    let mut writer = TabWriter::new(Vec::new()).minwidth(0).padding(2);
    let bytes = writer
        .write_all(text.as_bytes())
        .ok()
        .and_then(|()| writer.into_inner().ok());
    String::from_utf8_lossy(&bytes.unwrap_or_default())
        .trim_end()
        .lines()
        .map(|line| format!("{}\n", line.trim_end()))
        .collect()
}

fn is_terminating(object: &Value) -> bool {
    object.at(meta::DELETION_TIMESTAMP).is_string()
}

fn or_none(text: String) -> String {
    if text.is_empty() { NONE.into() } else { text }
}

fn entries(value: &Value, separator: &str) -> Vec<String> {
    let pairs = value
        .fields("")
        .filter(|(key, _)| !key.ends_with("/last-applied-configuration"));
    let pairs = pairs.map(|(key, value)| format!("{key}{separator}{}", plain(value)));
    pairs
        .chain(value.items("").iter().map(plain))
        .chain(value.as_str().map(Into::into))
        .collect()
}

fn title(text: &str) -> String {
    let mut characters = text.chars();
    characters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(characters)
        .collect()
}

/// Describes any value, with labels such as `Ready To Use` for `readyToUse`.
fn fields(value: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, value) in value.fields("").filter(|it| !it.1.is_null()) {
        let mut words = String::new();
        for character in name.chars() {
            let is_new_word = character.is_uppercase() && words.ends_with(char::is_lowercase);
            words.extend(is_new_word.then_some(' ').into_iter().chain([character]));
        }
        let label = if name.contains(['.', '/']) {
            name.clone()
        } else {
            title(&words).replace("Api ", "API ").replace("Uid", "UID")
        };
        let items = value
            .as_array()
            .map_or(std::slice::from_ref(value), Vec::as_slice);
        if value.is_array() || value.is_object() {
            lines.push(format!("{label}:"));
            lines.extend(
                items
                    .iter()
                    .flat_map(|it| {
                        if it.is_object() {
                            fields(it)
                        } else {
                            vec![plain(it)]
                        }
                    })
                    .map(|it| format!("  {it}")),
            );
        } else {
            lines.push(format!("{label}:\t{}", plain(value)));
        }
    }
    lines
}

/// Describes the source of a PV or of a pod's volume.
fn source(spec: &Value) -> String {
    const TYPES: [(&str, &str); 11] = [
        ("configMap", "ConfigMap (a volume populated by a ConfigMap)"),
        (
            "csi",
            "CSI (a Container Storage Interface (CSI) volume source)",
        ),
        (
            "downwardAPI",
            "DownwardAPI (a volume populated by information about the pod)",
        ),
        (
            "emptyDir",
            "EmptyDir (a temporary directory that shares a pod's lifetime)",
        ),
        (
            "ephemeral",
            "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)",
        ),
        ("hostPath", "HostPath (bare host directory volume)"),
        (
            "local",
            "LocalVolume (a persistent volume backed by local storage on a node)",
        ),
        ("nfs", "NFS (an NFS mount that lasts the lifetime of a pod)"),
        (
            "persistentVolumeClaim",
            "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
        ),
        (
            "projected",
            "Projected (a volume that contains injected data from multiple sources)",
        ),
        ("secret", "Secret (a volume populated by a Secret)"),
    ];
    let Some((field, text)) = TYPES.into_iter().find(|(field, _)| spec[field].is_object()) else {
        let disk = MIGRATED_DISKS.iter().find(|it| spec[it.field].is_object());
        return disk.map_or(String::new(), |&MigratedDisk { field, .. }| {
            format!(
                "Type:\t{}\n{}",
                title(field),
                fields(&spec[field]).join("\n")
            )
        });
    };
    let is_shown = |(name, value): &(&String, &Value)| {
        !value.is_object()
            && !value.is_array()
            && !["defaultMode", "readOnly"].contains(&name.as_str())
    };
    let details = spec[field].fields("").filter(is_shown).map(|(name, it)| {
        format!(
            "\n{}:\t{}",
            title(name)
                .replace("Type", "HostPathType")
                .replace("FsHostPath", "FS"),
            plain(it)
        )
    });
    let access = ["csi", "nfs", "persistentVolumeClaim"]
        .contains(&field)
        .then(|| format!("\nReadOnly:\t{}", spec[field]["readOnly"] == true));
    let attributes = spec[field].get("volumeAttributes");
    let attributes =
        attributes.map(|it| format!("\nVolumeAttributes:\t{}", entries(it, "=").join("\n\t")));
    format!(
        "Type:\t{text}{}",
        String::from_iter(details.chain(access).chain(attributes))
    )
}

fn commas(items: impl Iterator<Item = impl Borrow<str>>) -> String {
    Vec::from_iter(items).join(",")
}

/// Returns the ENDPOINTS column of an Endpoints or an EndpointSlice.
fn endpoints(object: &Value) -> String {
    const SHOWN: usize = 3;
    let mut all = Vec::from_iter(
        object
            .items("/endpoints")
            .iter()
            .map(|it| it.text("/addresses/0").to_owned()),
    );
    for subset in object.items("/subsets") {
        let ports = Vec::from_iter(
            subset
                .items("/ports")
                .iter()
                .map(|it| format!(":{}", it["port"])),
        );
        for port in Some(ports)
            .filter(|it| !it.is_empty())
            .unwrap_or(vec![String::new()])
        {
            all.extend(
                subset
                    .items("/addresses")
                    .iter()
                    .map(|it| format!("{}{port}", it.text("/ip"))),
            );
        }
    }
    match all.len() {
        0 if object["kind"] == "EndpointSlice" => "<unset>".into(),
        0 if object["subsets"].is_null() => NONE.into(),
        ..=SHOWN => all.join(","),
        count => format!("{} + {} more...", all[..SHOWN].join(","), count - SHOWN),
    }
}

/// Returns the REQUEST or the LIMIT column of a ResourceQuota.
fn quota_usage(quota: &Value, is_limit: bool) -> String {
    let hard = quota
        .fields("/status/hard")
        .filter(|it| it.0.starts_with("limits.") == is_limit);
    let cells = hard.map(|(name, hard)| {
        let used = quota["status"]["used"][name].as_str().unwrap_or("0");
        format!("{name}: {used}/{}", plain(hard))
    });
    Vec::from_iter(cells).join(", ")
}

fn node_status(node: &Value) -> String {
    let is_ready = node.text("/status/conditions/0/status") == "True";
    let cordon = node.is_cordoned().then_some("SchedulingDisabled");
    commas(
        [if is_ready { "Ready" } else { "NotReady" }]
            .into_iter()
            .chain(cordon),
    )
}

/// Returns the READY column of a pod, which counts sidecars too.
fn pod_readiness(pod: &Value) -> String {
    let mut statuses = Vec::from_iter(pod.container_statuses());
    let mut total = pod.spec().containers().len();
    for (index, spec) in pod.spec().init_containers().iter().enumerate() {
        if spec["restartPolicy"] == "Always" {
            statuses.push(&pod["status"]["initContainerStatuses"][index]);
            total += 1;
        }
    }
    statuses.retain(|it| it["ready"] == true);
    format!("{}/{total}", statuses.len())
}

fn pod_restarts(pod: &Value, now: Millis) -> String {
    let lists = ["/status/initContainerStatuses", "/status/containerStatuses"];
    let statuses = lists.iter().flat_map(|it| pod.items(it));
    let count: u64 = statuses.clone().map(|it| it.count("/restartCount")).sum();
    let ends =
        statuses.filter_map(|it| parse_timestamp(it.text("/lastState/terminated/finishedAt")));
    match ends.max() {
        Some(last) if count > 0 => format!("{count} ({} ago)", age(now - last)),
        _ => count.to_string(),
    }
}

/// Returns the STATUS column of a pod.
fn pod_status(pod: &Value) -> String {
    let reason = |status: &Value| {
        status
            .fields("/state")
            .find_map(|(_, it)| Some(it["reason"].as_str()?.to_owned()))
    };
    let phase = pod.phase();
    let init = pod.init_container_statuses();
    let is_done = |(index, status): &(usize, &Value)| {
        status.at("/state/terminated/exitCode") == 0
            || (pod["spec"]["initContainers"][index]["restartPolicy"] == "Always"
                && status["started"] == true)
    };
    let containers = pod.container_statuses();
    let reasons = || containers.iter().filter_map(reason);
    match init
        .iter()
        .enumerate()
        .find(|it| !is_done(it))
        .filter(|_| reasons().all(|it| it == "PodInitializing"))
    {
        _ if is_terminating(pod) && !matches!(phase, "Succeeded" | "Failed") => {
            "Terminating".into()
        }
        _ if pod.at(meta::REASON).is_string() => pod.text(meta::REASON).into(),
        Some((index, status)) if reasons().count() > 0 => format!(
            "Init:{}",
            reason(status)
                .filter(|it| it != "PodInitializing")
                .unwrap_or(format!("{index}/{}", init.len()))
        ),
        _ => match reasons().next() {
            Some(reason)
                if reason == "Completed" && containers.iter().any(|it| it["ready"] == true) =>
            {
                "NotReady".into()
            }
            reason => reason.unwrap_or(phase.into()),
        },
    }
}
