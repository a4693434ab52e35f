//! Prints the observed state as `kubectl get` rows and `kubectl describe` lines. Unknown fields get
//! no column or line.

use super::anonymize::Anonymizer;
use crate::diagnostic::LocalizedDiagnostic;
use crate::evidence::Evidence;
use crate::triage::known_errors::finding::{self, Scope};
use tsunagu_kubectl::message::Message;
use tsunagu_kubectl::observed::{
    self, Kind, Meta, Object, Observation, ObservedState, ObservedTime, Table, text,
};
use tsunagu_kubectl::print::{age, table};
use tsunagu_model::time::Millis;

/// The maximum number of objects per kind. Those that the diagnostic mentions come first.
const MAX_OBJECTS: usize = 30;
/// The maximum number of events.
const MAX_EVENTS: usize = 60;

/// The name of a column or field, and its value if that is known.
type Cell = (&'static str, Option<String>);

/// A table row or block of text that [`minimize`](super::minimize) keeps or drops as a whole.
pub(super) struct Item {
    /// Whether the item is kept even if the diagnosis is the same without it. This applies to the
    /// table rows of the objects that the diagnostic mentions, and to the etcd members.
    pub(super) is_required: bool,
    output: Output,
}

enum Output {
    Row {
        kind: Kind,
        name: String,
        header: Vec<&'static str>,
        cells: Vec<String>,
    },
    Text(String),
}

/// Prints the items, merging rows with the same columns into one table. `trailing_prompt` ends the
/// output with a shell prompt, which shows that no event was cut off.
pub(super) fn print(observed: &ObservedState, items: &[Item], trailing_prompt: bool) -> String {
    let same_table = |a: &Item, b: &Item| match (&a.output, &b.output) {
        (Output::Row { header: a, .. }, Output::Row { header: b, .. }) => a == b,
        _ => false,
    };
    let mut listed = Vec::new();
    let output = |items: &[Item]| match &items[0].output {
        Output::Text(text) => text.clone(),
        Output::Row { kind, header, .. } => {
            let rows = items.iter().filter_map(|item| match &item.output {
                Output::Row { name, cells, .. } => Some((name.as_str(), cells)),
                Output::Text(_) => None,
            });
            let (names, rows): (Vec<_>, Vec<_>) = rows.unzip();
            // Print at most one table per kind as a complete list, because the parser keeps only
            // the last such list.
            let complete = observed.lists(*kind) && !listed.contains(kind);
            listed.push(*kind);
            let selection = if complete || *kind == Kind::Event {
                "-A".into()
            } else {
                names.join(" ")
            };
            format!(
                "$ kubectl get {} {selection}\n{}",
                kind.short_name(),
                table(header, rows, "  ")
            )
        }
    };
    let end = if trailing_prompt { "\n$\n" } else { "" };
    items
        .chunk_by(same_table)
        .map(output)
        .collect::<Vec<_>>()
        .join("\n")
        + end
}

/// Returns every item that may be relevant to a diagnostic.
pub(super) fn items(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
    anonymizer: &Anonymizer,
) -> Vec<Item> {
    let evidence = Evidence::new(observed);
    let logged_error = logged_error(&evidence, diagnostic, anonymizer);
    if diagnostic.object == "etcd" {
        let members = Item {
            is_required: true,
            output: Output::Text(format_etcd(&observed.etcd, anonymizer)),
        };
        return [members].into_iter().chain(logged_error).collect();
    }
    let objects = diagnostic
        .reasons
        .iter()
        .flat_map(|reason| &reason.objects)
        .chain([&diagnostic.object]);
    let cited: Vec<_> = objects
        .filter_map(|object| object.split_once('/'))
        .collect();

    let related = related_names(observed, &diagnostic.namespace, &cited);
    let mut printer = Printer {
        anonymizer,
        cited,
        related,
        items: Vec::new(),
    };
    printer.add_objects(&observed.pods, Printer::add_pod);
    printer.add_objects(&observed.claims, Printer::add_claim);
    printer.add_objects(&observed.volumes, Printer::add_volume);
    printer.add_objects(&observed.nodes, Printer::add_node);
    printer.add_objects(&observed.classes, Printer::add_class);
    printer.add_objects(&observed.attachments, Printer::add_attachment);

    for kind in &observed.listed {
        let has_row = printer.items.iter().any(|item| match item.output {
            Output::Row { kind: row_kind, .. } => row_kind == *kind,
            Output::Text(_) => false,
        });
        if !has_row && !matches!(kind, Kind::Other | Kind::Event) {
            printer.add_text(format!(
                "$ kubectl get {} -A\nNo resources found\n",
                kind.short_name()
            ));
        }
    }
    // Put the table rows first, so that rows of the same kind are adjacent and form one table.
    printer
        .items
        .sort_by_key(|item| matches!(item.output, Output::Text(_)));
    printer.add_events(&evidence, diagnostic);
    printer.items.extend(logged_error);
    printer.items
}

/// Returns a log line or event that reproduces the known error of a diagnostic, without any text
/// from the input.
///
/// Returns `None` if the diagnostic has no known error, or if the error comes from an event that
/// the simulation handles. [`Printer::add_events`] prints such events.
fn logged_error(
    evidence: &Evidence<'_>,
    diagnostic: &LocalizedDiagnostic,
    anonymizer: &Anonymizer,
) -> Option<Item> {
    let rule = diagnostic.rule.as_ref()?;
    let finding = finding::find(evidence)
        .into_iter()
        .find(|finding| finding.error.rule().id == *rule)?;
    let name = anonymizer.anonymize(finding.name);
    let message = finding.error.anonymous_message();
    let text = match (finding.scope, finding.kind) {
        _ if name.is_empty() => format!("$\n{message}\n"),
        (Scope::Application | Scope::Operation, Kind::Pod) => {
            format!("$ kubectl logs {name}\n{message}\n")
        }
        (_, kind) => format!(
            "$\nWarning  Failed  {}/{name}  {message}\n",
            kind.short_name()
        ),
    };
    Some(Item {
        is_required: false,
        output: Output::Text(text),
    })
}

/// Returns the names of the given objects, and of the PVCs, PVs, nodes, StorageClasses and
/// VolumeAttachments that they are connected to.
fn related_names<'s>(
    observed: &'s ObservedState,
    namespace: &str,
    objects: &[(&'s str, &'s str)],
) -> Vec<&'s str> {
    let mut related: Vec<&str> = objects.iter().map(|(_, name)| *name).collect();
    for name in related.clone() {
        if let Some(pod) = observed.pods.get(namespace, name) {
            let claims = pod.claims.iter().flatten();
            related.extend(claims.map(|claim| claim.value.as_str()));
            related.extend(text(&pod.node));
        }
    }
    for name in related.clone() {
        if let Some(claim) = observed.claims.get(namespace, name) {
            related.extend(text(&claim.volume));
            related.extend(text(&claim.class));
        }
    }
    for attachment in observed.attachments.iter() {
        if text(&attachment.volume).is_some_and(|volume| related.contains(&volume)) {
            related.push(&attachment.meta.name);
        }
    }
    related
}

/// Collects the items for the objects and events of the input.
struct Printer<'s> {
    anonymizer: &'s Anonymizer,
    /// The kinds and names of the objects that the diagnostic mentions.
    cited: Vec<(&'s str, &'s str)>,
    /// The names of those objects and of the objects that they refer to.
    related: Vec<&'s str>,
    items: Vec<Item>,
}

impl Printer<'_> {
    /// Adds up to [`MAX_OBJECTS`] objects of one kind, starting with the related ones.
    fn add_objects<T: Object>(&mut self, table: &Table<T>, add: fn(&mut Self, &T)) {
        let mut objects: Vec<&T> = table
            .iter()
            .filter(|object| !object.meta().name.is_empty())
            .collect();
        objects.sort_by_key(|object| !self.related.contains(&object.meta().name.as_str()));
        for object in objects.into_iter().take(MAX_OBJECTS) {
            add(self, object);
        }
    }

    fn name_cell(&self, name: Option<&str>) -> Option<String> {
        cell_text(name.map(|name| self.anonymizer.anonymize(name)).as_deref())
    }

    /// Formats values one per line, as `describe` prints labels.
    fn format_list(&self, values: impl Iterator<Item = String>) -> Option<String> {
        let values: Vec<_> = values
            .map(|value| self.anonymizer.anonymize(&value))
            .collect();
        cell_text(Some(&values.join("\n    ")))
    }

    /// Rebuilds a message, replacing its free-form text with `detail`.
    fn format_message(&self, message: &Message, detail: &str) -> Option<String> {
        message.reformat(detail, &|placeholder, text| {
            self.anonymizer.placeholder_value(placeholder, text)
        })
    }

    fn add_text(&mut self, text: String) {
        self.items.push(Item {
            is_required: false,
            output: Output::Text(text),
        });
    }

    fn namespace_cell(&self, namespace: &str) -> Option<String> {
        (!namespace.is_empty()).then(|| self.anonymizer.anonymize(namespace))
    }

    /// Adds a table row. Does nothing if the value of the first cell is unknown, as it is for an
    /// object that appears only in events. `suffix` is appended to the name.
    fn add_row(&mut self, kind: Kind, meta: &Meta, suffix: &str, cells: &[Cell]) {
        if cells[0].1.is_none() {
            return;
        }
        let name = self.anonymizer.anonymize(&meta.name);
        let common_cells = [
            ("NAMESPACE", self.namespace_cell(&meta.namespace)),
            ("NAME", Some(format!("{name}{suffix}"))),
        ];
        let all_cells = common_cells
            .into_iter()
            .chain(cells.iter().cloned())
            .chain([("AGE", Some(format_age(meta.creation_timestamp)))]);
        let (header, cells) = all_cells
            .filter_map(|(column, cell)| Some((column, cell?)))
            .unzip();
        let is_required = self.cited.contains(&(kind.short_name(), &meta.name));
        self.items.push(Item {
            is_required,
            output: Output::Row {
                kind,
                name,
                header,
                cells,
            },
        });
    }

    /// Adds the output of `kubectl describe` for an object.
    fn add_description(&mut self, kind: Kind, meta: &Meta, entries: &[Cell]) {
        let name = self.anonymizer.anonymize(&meta.name);
        let command = format!("$ kubectl describe {} {name}\n", kind.short_name());
        let common_entries = [
            ("Name", Some(name)),
            ("Namespace", self.namespace_cell(&meta.namespace)),
            (
                "Status",
                meta.deletion_requested_at
                    .as_ref()
                    .map(|since| format!("Terminating (lasts {})", format_age(since.value))),
            ),
            (
                "Finalizers",
                meta.finalizers.as_ref().map(|finalizers| {
                    format!(
                        "[{}]",
                        self.anonymizer.anonymize(&finalizers.value.join(" "))
                    )
                }),
            ),
        ];
        let lines = common_entries
            .iter()
            .chain(entries)
            .filter_map(|(key, value)| Some(format!("{key}: {}\n", value.as_ref()?)));
        self.add_text(command + &lines.collect::<String>());
    }

    fn add_pod(&mut self, pod: &observed::Pod) {
        let ready = pod
            .ready
            .as_ref()
            .map_or("<unknown>", |ready| if ready.value { "1/1" } else { "0/1" });
        let node = self.name_cell(text(&pod.node));
        let cells = [
            ("STATUS", cell_text(pod.status.display().as_deref())),
            ("READY", Some(ready.into())),
            ("NODE", node.clone()),
        ];
        self.add_row(Kind::Pod, &pod.meta, "", &cells);
        let owner = pod.controller();
        let claim = |claim: &observed::Fact<String>| {
            format!("\n  ClaimName: {}", self.anonymizer.anonymize(&claim.value))
        };
        let selector = pod
            .selector
            .iter()
            .map(|label| format!("{}={}", label.value.0, label.value.1));
        let entries = [
            ("Node", node),
            (
                "Controlled By",
                owner.map(|(kind, name)| {
                    format!("{}/{}", kind.short_name(), self.anonymizer.anonymize(name))
                }),
            ),
            // The parser takes this combination of conditions to mean an unreachable node.
            (
                "Conditions",
                pod.node_unreachable
                    .as_ref()
                    .map(|_| "\n  Ready False\n  ContainersReady True".into()),
            ),
            (
                "Volumes",
                pod.claims
                    .as_ref()
                    .map(|claims| claims.iter().map(claim).collect()),
            ),
            (
                "Node-Selectors",
                self.format_list(selector)
                    .filter(|_| !pod.selector.is_empty()),
            ),
            (
                "Scheduling Gates",
                pod.gates
                    .as_ref()
                    .map(|gates| self.anonymizer.anonymize(&gates.value.join(", "))),
            ),
        ];
        self.add_description(Kind::Pod, &pod.meta, &entries);
    }

    fn add_claim(&mut self, claim: &observed::Claim) {
        let cells = [
            ("STATUS", cell_text(claim.status.display().as_deref())),
            ("VOLUME", self.name_cell(text(&claim.volume))),
            ("CAPACITY", cell_text(claim.capacity.display().as_deref())),
            ("ACCESS MODES", cell_text(claim.modes.display().as_deref())),
            ("STORAGECLASS", self.name_cell(text(&claim.class))),
            (
                "VOLUMEMODE",
                cell_text(claim.volume_mode.display().as_deref()),
            ),
        ];
        self.add_row(Kind::Pvc, &claim.meta, "", &cells);
        let entries = [
            (
                "Annotations",
                self.name_cell(text(&claim.selected_node))
                    .map(|node| format!("volume.kubernetes.io/selected-node: {node}")),
            ),
            ("Access Modes", cell_text(claim.modes.display().as_deref())),
            (
                "Used By",
                claim
                    .used_by
                    .as_ref()
                    .and_then(|pods| self.format_list(pods.value.iter().cloned())),
            ),
        ];
        self.add_description(Kind::Pvc, &claim.meta, &entries);
    }

    fn add_volume(&mut self, volume: &observed::Volume) {
        let modes = cell_text(volume.modes.display().as_deref());
        let reclaim = cell_text(volume.reclaim.display().as_deref());
        let cells = [
            ("STATUS", cell_text(volume.status.display().as_deref())),
            ("CAPACITY", cell_text(volume.capacity.display().as_deref())),
            ("ACCESS MODES", modes.clone()),
            ("RECLAIM POLICY", reclaim.clone()),
            ("CLAIM", self.name_cell(text(&volume.claim))),
            ("STORAGECLASS", self.name_cell(text(&volume.class))),
            (
                "VOLUMEMODE",
                cell_text(volume.volume_mode.display().as_deref()),
            ),
        ];
        self.add_row(Kind::Pv, &volume.meta, "", &cells);
        let term = |(index, (key, values)): (usize, &(String, Vec<String>))| {
            let values: Vec<String> = values
                .iter()
                .map(|value| self.anonymizer.anonymize(value))
                .collect();
            format!(
                "\n  Term {index}: {} in [{}]",
                self.anonymizer.anonymize(key),
                values.join(", ")
            )
        };
        let terms = volume
            .topology
            .as_ref()
            .map(|terms| terms.value.iter().enumerate().map(term).collect());
        let entries = [
            ("Access Modes", modes),
            ("Reclaim Policy", reclaim),
            ("Node Affinity", terms),
        ];
        self.add_description(Kind::Pv, &volume.meta, &entries);
    }

    fn add_node(&mut self, node: &observed::Node) {
        // The roles are not recorded, but the parser recognizes a node by this column.
        let roles = cell_text(Some("<unknown>"));
        self.add_row(
            Kind::Node,
            &node.meta,
            "",
            &[
                ("STATUS", cell_text(node.status.display().as_deref())),
                ("ROLES", roles.clone()),
            ],
        );
        let topology_labels = node
            .labels
            .iter()
            .filter(|(key, _)| key.contains("topology") || key.ends_with("hostname"));
        let entries = [
            ("Roles", roles),
            (
                "Labels",
                self.format_list(topology_labels.map(|(key, value)| format!("{key}={value}"))),
            ),
            (
                "Taints",
                node.taints.as_ref().and_then(|taints| {
                    self.format_list(taints.iter().map(|taint| taint.value.to_string()))
                }),
            ),
        ];
        self.add_description(Kind::Node, &node.meta, &entries);
    }

    fn add_class(&mut self, class: &observed::StorageClass) {
        let cells = [
            ("PROVISIONER", self.name_cell(text(&class.provisioner))),
            (
                "VOLUMEBINDINGMODE",
                cell_text(class.binding.display().as_deref()),
            ),
            (
                "ALLOWVOLUMEEXPANSION",
                class.allow_expansion.map(|allowed| allowed.to_string()),
            ),
        ];
        let suffix = if class.default == Some(true) {
            " (default)"
        } else {
            ""
        };
        self.add_row(Kind::StorageClass, &class.meta, suffix, &cells);
    }

    fn add_attachment(&mut self, attachment: &observed::Attachment) {
        let cells = [
            ("ATTACHER", self.name_cell(text(&attachment.driver))),
            ("PV", self.name_cell(text(&attachment.volume))),
            ("NODE", self.name_cell(text(&attachment.node))),
            (
                "ATTACHED",
                attachment
                    .attached
                    .as_ref()
                    .map(|attached| attached.value.to_string()),
            ),
        ];
        self.add_row(Kind::VolumeAttachment, &attachment.meta, "", &cells);
        let error = |_| format!("\n  Message: {}", Message::OMITTED);
        let entries = [
            ("Attacher", self.name_cell(text(&attachment.driver))),
            ("Attach Error", text(&attachment.attach_error).map(error)),
            ("Detach Error", text(&attachment.detach_error).map(error)),
        ];
        self.add_description(Kind::VolumeAttachment, &attachment.meta, &entries);
    }

    /// Adds the events, preferring those that the diagnostic cites and then those of related
    /// objects.
    fn add_events(&mut self, evidence: &Evidence<'_>, diagnostic: &LocalizedDiagnostic) {
        let observed = evidence.observed;
        let is_cited = |event: &observed::Event| {
            let mut cited = diagnostic.reasons.iter().flat_map(|reason| &reason.lines);
            cited.any(|lines| lines.0 <= event.lines.1 && event.lines.0 <= lines.1)
        };
        let mut events: Vec<_> = observed.events.iter().rev().collect();
        events.sort_by_cached_key(|event| {
            (
                !is_cited(event),
                !self.related.contains(&event.name.as_str()),
            )
        });
        events.truncate(MAX_EVENTS);
        events.sort_by_key(|event| event.lines);
        for event in events {
            let known_error = evidence.match_event(event);
            let detail = known_error.map(|error| error.anonymous_message());
            let Some(message) = self.format_message(&event.message, &detail.unwrap_or_default())
            else {
                continue;
            };
            let reason = if event.reason.is_empty() {
                "Unknown"
            } else {
                &event.reason
            };
            let event_type = if reason.contains("Failed") {
                "Warning"
            } else {
                "Normal"
            };
            let name = self.anonymizer.anonymize(&event.name);
            let object = format!("{}/{name}", event.kind.short_name());
            let cells = [
                ("NAMESPACE", self.namespace_cell(&event.namespace)),
                ("LAST SEEN", Some(format_age(event.last_seen))),
                ("FIRST SEEN", Some(format_age(event.first_seen))),
                ("TYPE", Some(event_type.into())),
                ("REASON", Some(reason.into())),
                ("OBJECT", Some(object)),
                ("MESSAGE", Some(message)),
            ];
            let (header, cells) = cells
                .into_iter()
                .filter_map(|(column, cell)| Some((column, cell?)))
                .unzip();
            let output = Output::Row {
                kind: Kind::Event,
                name: String::new(),
                header,
                cells,
            };
            self.items.push(Item {
                is_required: false,
                output,
            });
        }
    }
}

/// Prints the etcd members and endpoints. IDs, versions and sizes were not recorded, so they are
/// placeholders.
fn format_etcd(etcd: &tsunagu_kubectl::etcdctl::Etcd, anonymizer: &Anonymizer) -> String {
    let mut text = String::new();
    if !etcd.members.is_empty() {
        text += "$ etcdctl member list\n";
    }
    for (member, id) in etcd.members.iter().zip(1..) {
        let name = anonymizer.anonymize(&member.name);
        let learner = member.learner;
        text += &if member.started {
            format!(
                "{id:x}, started, {name}, https://{name}:2380, https://{name}:2379, {learner}\n"
            )
        } else {
            format!("{name}, unstarted, , https://{name}:2380, , {learner}\n")
        };
    }
    if !etcd.endpoints.is_empty() {
        text += "\n$ etcdctl endpoint status\n";
    }
    for endpoint in etcd.endpoints.iter().filter(|endpoint| !endpoint.up) {
        text += &format!(
            "Failed to get the status of endpoint {} (context deadline exceeded)\n",
            anonymizer.anonymize(&endpoint.address)
        );
    }
    let reachable = etcd.endpoints.iter().filter(|endpoint| endpoint.up);
    for (endpoint, id) in reachable.zip(1..) {
        let address = anonymizer.anonymize(&endpoint.address);
        let error = if endpoint.leaderless {
            "etcdserver: no leader"
        } else {
            ""
        };
        text += &if endpoint.healthy {
            format!("{address} is healthy: successfully committed proposal\n")
        } else {
            format!(
                "{address}, {id:x}, 0.0.0, 0 B, {}, {}, 0, 0, 0, {error}\n",
                endpoint.is_leader, endpoint.learner
            )
        };
    }
    text.trim_start().to_owned()
}

/// Formats a cell, printing `<none>` if it is empty.
fn cell_text(value: Option<&str>) -> Option<String> {
    match value? {
        "" => Some("<none>".into()),
        value => Some(value.into()),
    }
}

fn format_age(when: ObservedTime) -> String {
    when.min_age_secs
        .map_or("<unknown>".to_owned(), |secs| age(Millis::secs(secs)))
}
