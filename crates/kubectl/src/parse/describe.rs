//! Parses the output of `kubectl describe`: keys and values in the order in which its printers
//! write them. Indentation may have been lost, so a key is identified by its name and by what
//! precedes it.

use crate::observed::{
    Fact, Kind, NodeStatus, ObservedState, Owner, PodStatus, Topology, When, fact, parsed,
};
use crate::syntax::time::{parse_age, parse_rfc2822};

/// A line of `kubectl describe` output.
#[derive(Clone, Debug)]
pub(crate) struct Entry<'t> {
    pub(crate) line: u32,
    pub(crate) indent: usize,
    /// The key, or empty if the line continues the previous value.
    pub(crate) key: &'t str,
    pub(crate) value: &'t str,
}

/// The keys that the output can start with if its beginning was cut off.
const KEYS: &[&str] = &[
    "Name",
    "Namespace",
    "StorageClass",
    "Status",
    "Volume",
    "Labels",
    "Annotations",
    "Finalizers",
    "Capacity",
    "Access Modes",
    "VolumeMode",
    "Used By",
    "Mounted By",
    "Node",
    "Start Time",
    "Controlled By",
    "Containers",
    "Conditions",
    "Volumes",
    "QoS Class",
    "Node-Selectors",
    "Tolerations",
    "Taints",
    "Unschedulable",
    "Claim",
    "Reclaim Policy",
    "Node Affinity",
    "Source",
    "Message",
    "Priority",
    "Service Account",
    "IP",
    "IPs",
    "Roles",
    "Provisioner",
    "IsDefaultClass",
    "VolumeBindingMode",
    "AllowVolumeExpansion",
    "ReclaimPolicy",
    "Spec",
    "Kind",
    "API Version",
];

/// Splits a line into a key and a value. Returns `None` if it does not look like `kubectl describe`
/// output.
pub(crate) fn entry(text: &str, line: u32) -> Option<Entry<'_>> {
    let trimmed = text.trim_start();
    let (key, value) = trimmed.split_once(':')?;
    let spaced = value.is_empty() || value.starts_with(' ');
    let valid_key = key.len() < 60 && key.starts_with(|c: char| c.is_ascii_alphabetic());
    (spaced && valid_key).then(|| Entry {
        line,
        indent: text.len() - trimmed.len(),
        key,
        value: value.trim(),
    })
}

/// Returns whether `kubectl describe` output starts or resumes at this line.
pub(crate) fn is_start(text: &str, line: u32) -> bool {
    entry(text, line).is_some_and(|entry| entry.indent == 0 && KEYS.contains(&entry.key))
}

/// Records the described object and returns its kind, namespace and name. `context` is the
/// namespace and name from its events, used if the beginning of the output was cut off.
pub(crate) fn parse(
    entries: &[Entry<'_>],
    namespace: &str,
    context: Option<&(String, String)>,
    observed: &mut ObservedState,
) -> Option<(Kind, String, String)> {
    let top = |key: &str| entries.iter().find(|entry| entry.key == key);
    let has = |key: &str| top(key).is_some();
    let kind = if has("Pod Template") {
        // A workload has the keys of both a pod and a PVC, but is neither.
        return None;
    } else if has("Containers") || has("QoS Class") {
        Kind::Pod
    } else if has("Access Modes") && (has("Reclaim Policy") || has("Claim")) {
        Kind::Pv
    } else if has("Used By")
        || has("Mounted By")
        || has("Access Modes")
        || (has("StorageClass") && has("Volume"))
    {
        Kind::Pvc
    } else if has("Attacher") {
        Kind::VolumeAttachment
    } else if has("IsDefaultClass") || has("VolumeBindingMode") {
        Kind::StorageClass
    } else if has("Unschedulable") || has("Roles") {
        Kind::Node
    } else if has("Node") || has("ClaimName") || has("Init Containers") {
        Kind::Pod
    } else {
        return None;
    };
    let value = |key: &str| top(key).map(|entry| entry.value);
    let name = value("Name")
        .or(context.map(|(_, name)| name.as_str()))
        .unwrap_or_default();
    let namespace = value("Namespace")
        .or(context.map(|(namespace, _)| namespace.as_str()))
        .unwrap_or(namespace);
    let line = top("Name")
        .or(entries.first())
        .map_or(0, |entry| entry.line);
    let strip_none = |text: &str| {
        if text.starts_with('<') {
            String::new()
        } else {
            text.to_owned()
        }
    };
    let field_fact =
        |key: &str| top(key).and_then(|entry| fact(strip_none(entry.value), entry.line));
    let word = |key: &str| {
        top(key).and_then(|entry| {
            fact(
                entry.value.split(" (").next().unwrap_or_default(),
                entry.line,
            )
        })
    };
    let terminating = top("Status").filter(|entry| entry.value.starts_with("Terminating"));
    let deleted = terminating.map(|entry| {
        let since = entry
            .value
            .split_once("lasts ")
            .and_then(|(_, time)| parse_age(time.trim_end_matches(')')));
        // kubectl counts from the end of the grace period, and prints `<invalid>` before that.
        Fact {
            value: When::min_age_secs(since.or(entry.value.contains("<invalid>").then_some(0))),
            line: entry.line,
        }
    });
    let modes = parsed(field_fact("Access Modes"));
    macro_rules! into {
        ($object:expr, $($field:ident: $value:expr),* $(,)?) => {{
            let object = $object;
            object.meta.described |= has("Events") && has("Name");
            object.meta.deleted = deleted.or(object.meta.deleted.take());
            if let Some(finalizers) = top("Finalizers") {
                let list = finalizers.value.trim_matches(['[', ']']).split_ascii_whitespace().map(Into::into).collect();
                object.meta.finalizers = Some(Fact { value: list, line: finalizers.line });
            }
            $(if let Some(value) = $value { object.$field = Some(value); })*
        }};
    }
    match kind {
        Kind::Pod => pod(entries, observed, namespace, name, deleted),
        Kind::Pvc => {
            let find_annotation = |key: &str| {
                entries
                    .iter()
                    .find_map(|entry| Some((entry.line, annotation(entry, key)?)))
            };
            let volume = field_fact("Volume")
                .filter(|volume| volume.value.is_empty() || !volume.value.contains(' '));
            into!(
                observed.claims.entry(namespace, name, line),
                status: parsed(word("Status")),
                volume: volume,
                capacity: parsed(field_fact("Capacity")),
                modes: modes,
                class: field_fact("StorageClass"),
                volume_mode: parsed(field_fact("VolumeMode")),
                used_by: used_by(entries),
                selected_node: find_annotation("volume.kubernetes.io/selected-node").and_then(|(line, node)| fact(node, line)),
                provisioner: find_annotation("storage-provisioner").and_then(|(line, name)| fact(name, line)),
            );
            let conditions = entries
                .iter()
                .filter(|entry| entry.key.is_empty() && entry.value.contains(" True "));
            let claim = observed.claims.entry(namespace, name, line);
            claim
                .conditions
                .extend(conditions.filter_map(|entry| fact(entry.value, entry.line)));
        }
        Kind::Pv => into!(
            observed.volumes.entry("", name, line),
            status: parsed(word("Status")),
            claim: field_fact("Claim"),
            capacity: parsed(field_fact("Capacity")),
            modes: modes,
            reclaim: parsed(field_fact("Reclaim Policy")),
            class: field_fact("StorageClass"),
            volume_mode: parsed(field_fact("VolumeMode")),
            driver: field_fact("Driver"),
            handle: field_fact("VolumeHandle"),
            provisioned: entries.iter().find_map(|entry| annotation(entry, "provisioned-by")).map(|_| true),
            topology: node_affinity(entries),
        ),
        Kind::Node => {
            let ready = entries
                .iter()
                .find(|entry| entry.key.is_empty() && entry.value.starts_with("Ready "));
            let cordoned = value("Unschedulable") == Some("true");
            let status = ready.map(|entry| {
                let ready = entry.value.split_ascii_whitespace().nth(1) == Some("True");
                Fact::new(NodeStatus::new(ready, cordoned), entry.line)
            });
            into!(observed.nodes.entry("", name, line), status: status);
            for row in multiline_value(entries, "Non-terminated Pods")
                .filter(|row| row.value.contains("%)"))
            {
                let mut cells = row.value.split_ascii_whitespace();
                let pod = observed.pods.entry(cells.next()?, cells.next()?, row.line);
                (pod.node, pod.listed_by_node) = (fact(name, row.line), true);
            }
            let node = observed.nodes.entry("", name, line);
            if top("Taints").is_some() {
                let taints = multiline_value(entries, "Taints")
                    .filter(|taint| !taint.value.starts_with('<'));
                node.taints = Some(
                    taints
                        .map(|taint| Fact::new(taint.value.as_str().into(), taint.line))
                        .collect(),
                );
            }
            let labels = multiline_value(entries, "Labels");
            node.labels = labels
                .filter_map(|label| {
                    label
                        .value
                        .split_once('=')
                        .map(|(key, value)| (key.into(), value.into()))
                })
                .collect();
        }
        Kind::StorageClass => into!(
            observed.classes.entry("", name, line),
            provisioner: field_fact("Provisioner"),
            binding: parsed(field_fact("VolumeBindingMode")),
            default: value("IsDefaultClass").map(|value| value == "Yes"),
            reclaim: parsed(field_fact("ReclaimPolicy")),
            allow_expansion: value("AllowVolumeExpansion").map(|value| value == "True"),
        ),
        Kind::VolumeAttachment => {
            let context = |outer: &str| {
                let index = entries.iter().position(|entry| entry.key == outer)?;
                let message = entries[index + 1..]
                    .iter()
                    .take(3)
                    .find(|entry| entry.key == "Message")?;
                fact(message.value, message.line)
            };
            into!(
                observed.attachments.entry("", name, line),
                driver: field_fact("Attacher"),
                node: field_fact("Node Name"),
                volume: field_fact("Persistent Volume Name"),
                attached: top("Attached").map(|entry| Fact { value: entry.value == "true", line: entry.line }),
                attach_error: context("Attach Error"),
                detach_error: context("Detach Error"),
            );
            if let Some(since) = top("Deletion Timestamp") {
                let when = When::at(crate::syntax::time::parse_timestamp(since.value));
                observed.attachments.entry("", name, line).meta.deleted = Some(Fact {
                    value: when,
                    line: since.line,
                });
            }
        }
        _ => return None,
    }
    Some((kind, namespace.into(), name.into()))
}

fn pod(
    entries: &[Entry<'_>],
    observed: &mut ObservedState,
    namespace: &str,
    name: &str,
    deleted: Option<Fact<When>>,
) {
    let line = entries.first().map_or(0, |entry| entry.line);
    let started = entries
        .iter()
        .filter(|entry| matches!(entry.key, "Start Time" | "Started"));
    for entry in started {
        observed.record_timestamp(parse_rfc2822(entry.value));
    }
    let top = |key: &str| entries.iter().find(|entry| entry.key == key);
    let pod = observed.pods.entry(namespace, name, line);
    if let Some(node) = top("Node") {
        let own = node
            .value
            .split('/')
            .next()
            .filter(|node| !node.starts_with('<'));
        pod.node = fact(own.unwrap_or_default(), node.line);
    }
    if let Some(entry) = top("Controlled By")
        && let Some(owner) = Owner::parse(entry.value)
    {
        pod.owner = Some(Fact::new(Some(owner), entry.line));
    } else if let (Some(head), Some(_)) = (top("Name"), top("Volumes")) {
        // An owner would be listed between these two keys, so no controller recreates this pod.
        pod.owner = Some(Fact::new(None, head.line));
    }
    let claims = entries.iter().filter(|entry| entry.key == "ClaimName");
    if top("Volumes").is_some() {
        pod.claims = Some(
            claims
                .filter_map(|entry| fact(entry.value.split_ascii_whitespace().next()?, entry.line))
                .collect(),
        );
    }
    // The PVC of a generic ephemeral volume is named after the pod and the volume.
    let ephemeral = entries
        .windows(2)
        .filter(|pair| pair[1].value.starts_with("EphemeralVolume"));
    if let Some(claims) = &mut pod.claims {
        let ephemeral = Vec::from_iter(
            ephemeral.filter_map(|pair| fact(format!("{name}-{}", pair[0].key), pair[0].line)),
        );
        pod.ephemeral = ephemeral.iter().map(|claim| claim.value.clone()).collect();
        claims.extend(ephemeral);
    }
    pod.meta.described |= top("Events").is_some() && top("Status").is_some();
    pod.meta.deleted = deleted.or(pod.meta.deleted.take());
    if let Some(grace) =
        top("Termination Grace Period").and_then(|entry| parse_age(entry.value)?.try_into().ok())
    {
        pod.constraints.grace_period_seconds = grace;
    }
    if let Some(gates) = top("Scheduling Gates").or(top("SchedulingGates")) {
        pod.gates = Some(Fact {
            value: vec![gates.value.into()],
            line: gates.line,
        });
    }
    let condition = |name: &str| {
        entries.iter().find(|entry| {
            entry.key.is_empty() && entry.value.split_ascii_whitespace().next() == Some(name)
        })
    };
    let complete = top("QoS Class").is_some() && top("Status").is_some();
    if let Some(entry) = condition("ContainersReady") {
        pod.ready = Some(Fact {
            value: entry.value.ends_with("True"),
            line: entry.line,
        });
    }
    if let (Some(ready), true) = (
        condition("Ready").filter(|entry| entry.value.ends_with("False")),
        pod.ready.as_ref().is_some_and(|ready| ready.value),
    ) {
        pod.node_unreachable = Some(Fact {
            value: true,
            line: ready.line,
        });
    }
    let selector = multiline_value(entries, "Node-Selectors").filter_map(|label| {
        let (key, value) = label.value.split_once('=')?;
        Some(Fact {
            value: (key.into(), value.into()),
            line: label.line,
        })
    });
    pod.selector = selector.collect();
    if complete {
        pod.seen_by_scheduler = Some(condition("PodScheduled").is_some());
    }
    let Some(status) = top("Status") else { return };
    let phase = PodStatus::from(status.value.split(" (").next().unwrap_or_default());
    let terminal = matches!(phase, PodStatus::Succeeded | PodStatus::Failed);
    // The reason why a container is not running is more specific than the phase.
    let reason = entries.iter().enumerate().find_map(|(index, entry)| {
        let state = entry.key == "State" && matches!(entry.value, "Waiting" | "Terminated");
        let reason = entries
            .get(index + 1)
            .filter(|next| state && next.key == "Reason")?;
        Some(Fact::new(PodStatus::from(reason.value), reason.line))
    });
    let own = reason.filter(|reason| {
        !terminal && phase != PodStatus::Terminating && reason.value != PodStatus::Completed
    });
    let phase = if phase == PodStatus::Succeeded {
        PodStatus::Completed
    } else {
        phase
    };
    // `kubectl get` shows a more specific status for some pods that are Pending here.
    let gated = |known: &Fact<PodStatus>| {
        phase == PodStatus::Pending && known.value == PodStatus::SchedulingGated
    };
    // Only its manifest shows that a terminated pod is being deleted.
    let deleted = |known: &Fact<PodStatus>| terminal && known.value == PodStatus::Terminating;
    let known = pod
        .status
        .take()
        .filter(|known| gated(known) || deleted(known));
    pod.status = own.or(known).or(Some(Fact::new(phase, status.line)));
}

fn annotation<'t>(entry: &Entry<'t>, key: &str) -> Option<&'t str> {
    let (_, value) = entry
        .value
        .split_once(key)
        .or_else(|| entry.key.ends_with(key).then_some(("", entry.value)))?;
    Some(value.trim_start_matches([':', '=', ' '])).filter(|value| !value.is_empty())
}

/// Returns the value of `key` and its continuation lines.
fn multiline_value<'e>(
    entries: &'e [Entry<'_>],
    key: &'e str,
) -> impl Iterator<Item = Fact<String>> + 'e {
    let index = entries
        .iter()
        .position(|entry| entry.key == key)
        .unwrap_or(entries.len());
    let continuation = entries
        .iter()
        .skip(index + 1)
        .take_while(|entry| entry.key.is_empty() || entry.key.contains('/'));
    let first = entries.get(index);
    first.into_iter().chain(continuation).map(|entry| {
        let key = if entry.key.contains('/') {
            format!("{}:{}", entry.key, entry.value)
        } else {
            entry.value.into()
        };
        Fact {
            value: key,
            line: entry.line,
        }
    })
}

fn used_by(entries: &[Entry<'_>]) -> Option<Fact<Vec<String>>> {
    let index = entries
        .iter()
        .position(|entry| matches!(entry.key, "Used By" | "Mounted By"))?;
    let continuation = entries[index + 1..]
        .iter()
        .take_while(|entry| entry.key.is_empty());
    let names = [&entries[index]]
        .into_iter()
        .chain(continuation)
        .map(|entry| entry.value);
    let names = names
        .take_while(|name| !name.contains(' '))
        .filter(|name| !name.is_empty() && !name.starts_with('<'));
    Some(Fact {
        value: names.map(Into::into).collect(),
        line: entries[index].line,
    })
}

/// Parses node affinity terms such as `topology.kubernetes.io/zone in [zone-1]`.
fn node_affinity(entries: &[Entry<'_>]) -> Option<Topology> {
    let terms = entries.iter().filter_map(|entry| {
        let (key, values) = entry.value.split_once(" in [")?;
        let values = values
            .trim_end_matches(']')
            .split([',', ' '])
            .filter(|value| !value.is_empty());
        Some((
            entry.line,
            (key.to_owned(), values.map(Into::into).collect()),
        ))
    });
    let terms: Vec<(u32, (String, Vec<String>))> = terms.collect();
    let line = terms.first()?.0;
    Some(Fact {
        value: terms.into_iter().map(|(_, term)| term).collect(),
        line,
    })
}
