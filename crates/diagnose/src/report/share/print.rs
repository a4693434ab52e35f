//! Prints facts as `kubectl get` rows and `kubectl describe` lines. Unknown fields get no column or
//! line.

use super::anonymize::Dictionary;
use crate::answer::LocalizedAnswer;
use tsunagu_kubectl::message::Message;
use tsunagu_kubectl::observed::{self, Kind, Meta, Object, Observation, Situation, Table, When, text};
use tsunagu_kubectl::print::{age, table};
use tsunagu_model::time::Millis;

/// The maximum number of objects per kind. Those that the diagnostic names come first.
const MOST: usize = 30;

type Cell = (&'static str, Option<String>);

/// A piece of output that can be dropped independently.
pub(super) struct Item {
    /// Whether the diagnostic names the object.
    pub(super) needed: bool,
    output: Output,
}

enum Output {
    Row { kind: Kind, name: String, head: Vec<&'static str>, cells: Vec<String> },
    Text(String),
}

/// Prints the items, merging rows with the same columns into one table. A trailing `prompt` shows
/// that no event was cut off.
pub(super) fn print(seen: &Situation, items: &[Item], prompt: bool) -> String {
    let together = |a: &Item, b: &Item| match (&a.output, &b.output) {
        (Output::Row { head: a, .. }, Output::Row { head: b, .. }) => a == b,
        _ => false,
    };
    let mut listed = Vec::new();
    let output = |items: &[Item]| match &items[0].output {
        Output::Text(text) => text.clone(),
        Output::Row { kind, head, .. } => {
            let rows = items.iter().filter_map(|item| match &item.output {
                Output::Row { name, cells, .. } => Some((name.as_str(), cells)),
                Output::Text(_) => None,
            });
            let (names, rows): (Vec<_>, Vec<_>) = rows.unzip();
            // A second complete list would replace the first.
            let whole = seen.lists(*kind) && !listed.contains(kind);
            listed.push(*kind);
            let which = if whole || *kind == Kind::Event { "-A".into() } else { names.join(" ") };
            format!("$ kubectl get {} {which}\n{}", kind.short(), table(head, rows, "  "))
        }
    };
    let end = if prompt { "\n$\n" } else { "" };
    items.chunk_by(together).map(output).collect::<Vec<_>>().join("\n") + end
}

/// Returns every item that may be relevant to a diagnostic.
pub(super) fn items(seen: &Situation, answer: &LocalizedAnswer, names: &Dictionary) -> Vec<Item> {
    if answer.object == "etcd" {
        return vec![Item { needed: true, output: Output::Text(etcd(&seen.etcd, names)) }];
    }
    let objects = answer.because.iter().flat_map(|because| &because.objects).chain([&answer.object]);
    let named: Vec<_> = objects.filter_map(|object| object.split_once('/')).collect();
    let mut near: Vec<&str> = named.iter().map(|(_, name)| *name).collect();
    for pod in near.clone().into_iter().filter_map(|name| seen.pods.get(&answer.namespace, name)) {
        near.extend(pod.claims.iter().flatten().map(|claim| claim.value.as_str()).chain(text(&pod.node)));
    }
    for claim in near.clone().into_iter().filter_map(|name| seen.claims.get(&answer.namespace, name)) {
        near.extend(text(&claim.volume).into_iter().chain(text(&claim.class)));
    }
    for one in seen.attachments.iter() {
        if text(&one.volume).is_some_and(|volume| near.contains(&volume)) {
            near.push(&one.meta.name);
        }
    }
    let mut out = Printer { names, named, near, items: Vec::new() };
    out.each(&seen.pods, Printer::pod);
    out.each(&seen.claims, Printer::claim);
    out.each(&seen.volumes, Printer::volume);
    out.each(&seen.nodes, Printer::node);
    out.each(&seen.classes, Printer::class);
    out.each(&seen.attachments, Printer::attachment);
    for kind in seen.listed.iter().filter(|kind| !matches!(kind, Kind::Other | Kind::Event)) {
        if !out.items.iter().any(|item| matches!(item.output, Output::Row { kind: of, .. } if of == *kind)) {
            out.text(format!("$ kubectl get {} -A\nNo resources found\n", kind.short()));
        }
    }
    out.items.sort_by_key(|item| matches!(item.output, Output::Text(_)));
    out.events(seen, answer);
    out.items
}

struct Printer<'s> {
    names: &'s Dictionary,
    /// The kinds and names of the objects that the diagnostic names.
    named: Vec<(&'s str, &'s str)>,
    /// The names of those objects and of the objects that they refer to.
    near: Vec<&'s str>,
    items: Vec<Item>,
}

impl Printer<'_> {
    fn each<T: Object>(&mut self, table: &Table<T>, print: fn(&mut Self, &T)) {
        let mut all: Vec<&T> = table.iter().filter(|one| !one.meta().name.is_empty()).collect();
        all.sort_by_key(|one| !self.near.contains(&one.meta().name.as_str()));
        all.into_iter().take(MOST).for_each(|one| print(self, one));
    }

    fn name(&self, name: Option<&str>) -> Option<String> {
        state(name.map(|name| self.names.of(name)).as_deref())
    }

    /// Formats values one per line, as `describe` prints labels.
    fn list(&self, all: impl Iterator<Item = String>) -> Option<String> {
        state(Some(&all.map(|one| self.names.of(&one)).collect::<Vec<_>>().join("\n    ")))
    }

    fn message(&self, message: &Message) -> Option<String> {
        message.restated(&|place, text| self.names.filled(place, text))
    }

    fn text(&mut self, text: String) {
        self.items.push(Item { needed: false, output: Output::Text(text) });
    }

    fn namespace(&self, namespace: &str) -> Option<String> {
        (!namespace.is_empty()).then(|| self.names.of(namespace))
    }

    /// Adds a table row. An object that appears only in events has no first cell, and gets no row.
    fn row(&mut self, kind: Kind, meta: &Meta, suffix: &str, cells: &[Cell]) {
        if cells[0].1.is_none() {
            return;
        }
        let name = self.names.of(&meta.name);
        let first =
            [("NAMESPACE", self.namespace(&meta.namespace)), ("NAME", Some(format!("{name}{suffix}")))];
        let all = first.into_iter().chain(cells.iter().cloned()).chain([("AGE", Some(ago(meta.made)))]);
        let (head, cells) = all.filter_map(|(column, cell)| Some((column, cell?))).unzip();
        let needed = self.named.contains(&(kind.short(), &meta.name));
        self.items.push(Item { needed, output: Output::Row { kind, name, head, cells } });
    }

    fn describe(&mut self, kind: Kind, meta: &Meta, entries: &[Cell]) {
        let name = self.names.of(&meta.name);
        let command = format!("$ kubectl describe {} {name}\n", kind.short());
        let first = [
            ("Name", Some(name)),
            ("Namespace", self.namespace(&meta.namespace)),
            (
                "Status",
                meta.deleted.as_ref().map(|since| format!("Terminating (lasts {})", ago(since.value))),
            ),
            (
                "Finalizers",
                meta.finalizers.as_ref().map(|all| format!("[{}]", self.names.of(&all.value.join(" ")))),
            ),
        ];
        let lines = first
            .iter()
            .chain(entries)
            .filter_map(|(key, value)| Some(format!("{key}: {}\n", value.as_ref()?)));
        self.text(command + &lines.collect::<String>());
    }

    fn pod(&mut self, pod: &observed::Pod) {
        let ready = pod.ready.as_ref().map_or("<unknown>", |ready| if ready.value { "1/1" } else { "0/1" });
        let node = self.name(text(&pod.node));
        let cells = [
            ("STATUS", state(pod.status.display().as_deref())),
            ("READY", Some(ready.into())),
            ("NODE", node.clone()),
        ];
        self.row(Kind::Pod, &pod.meta, "", &cells);
        let owner = pod.controller();
        let claim =
            |claim: &observed::Fact<String>| format!("\n  ClaimName: {}", self.names.of(&claim.value));
        let selector = pod.selector.iter().map(|one| format!("{}={}", one.value.0, one.value.1));
        let entries = [
            ("Node", node),
            ("Controlled By", owner.map(|(kind, name)| format!("{}/{}", kind.short(), self.names.of(name)))),
            ("Conditions", pod.cut_off.as_ref().map(|_| "\n  Ready False\n  ContainersReady True".into())),
            ("Volumes", pod.claims.as_ref().map(|all| all.iter().map(claim).collect())),
            ("Node-Selectors", self.list(selector).filter(|_| !pod.selector.is_empty())),
            ("Scheduling Gates", pod.gates.as_ref().map(|all| self.names.of(&all.value.join(", ")))),
        ];
        self.describe(Kind::Pod, &pod.meta, &entries);
    }

    fn claim(&mut self, claim: &observed::Claim) {
        let cells = [
            ("STATUS", state(claim.status.display().as_deref())),
            ("VOLUME", self.name(text(&claim.volume))),
            ("CAPACITY", state(claim.capacity.display().as_deref())),
            ("ACCESS MODES", state(claim.modes.display().as_deref())),
            ("STORAGECLASS", self.name(text(&claim.class))),
            ("VOLUMEMODE", state(claim.volume_mode.display().as_deref())),
        ];
        self.row(Kind::Pvc, &claim.meta, "", &cells);
        let entries = [
            (
                "Annotations",
                self.name(text(&claim.selected_node))
                    .map(|node| format!("volume.kubernetes.io/selected-node: {node}")),
            ),
            ("Access Modes", state(claim.modes.display().as_deref())),
            ("Used By", claim.used_by.as_ref().and_then(|all| self.list(all.value.iter().cloned()))),
        ];
        self.describe(Kind::Pvc, &claim.meta, &entries);
    }

    fn volume(&mut self, volume: &observed::Volume) {
        let (modes, reclaim) =
            (state(volume.modes.display().as_deref()), state(volume.reclaim.display().as_deref()));
        let cells = [
            ("STATUS", state(volume.status.display().as_deref())),
            ("CAPACITY", state(volume.capacity.display().as_deref())),
            ("ACCESS MODES", modes.clone()),
            ("RECLAIM POLICY", reclaim.clone()),
            ("CLAIM", self.name(text(&volume.claim))),
            ("STORAGECLASS", self.name(text(&volume.class))),
            ("VOLUMEMODE", state(volume.volume_mode.display().as_deref())),
        ];
        self.row(Kind::Pv, &volume.meta, "", &cells);
        let term = |(at, (key, values)): (usize, &(String, Vec<String>))| {
            let values: Vec<String> = values.iter().map(|value| self.names.of(value)).collect();
            format!("\n  Term {at}: {} in [{}]", self.names.of(key), values.join(", "))
        };
        let terms = volume.places.as_ref().map(|all| all.value.iter().enumerate().map(term).collect());
        let entries = [("Access Modes", modes), ("Reclaim Policy", reclaim), ("Node Affinity", terms)];
        self.describe(Kind::Pv, &volume.meta, &entries);
    }

    fn node(&mut self, node: &observed::Node) {
        let roles = state(Some("<unknown>"));
        self.row(
            Kind::Node,
            &node.meta,
            "",
            &[("STATUS", state(node.status.display().as_deref())), ("ROLES", roles.clone())],
        );
        let places =
            node.labels.iter().filter(|(key, _)| key.contains("topology") || key.ends_with("hostname"));
        let entries = [
            ("Roles", roles),
            ("Labels", self.list(places.map(|(key, value)| format!("{key}={value}")))),
            (
                "Taints",
                node.taints.as_ref().and_then(|all| self.list(all.iter().map(|one| one.value.to_string()))),
            ),
        ];
        self.describe(Kind::Node, &node.meta, &entries);
    }

    fn class(&mut self, class: &observed::Class) {
        let cells = [
            ("PROVISIONER", self.name(text(&class.provisioner))),
            ("VOLUMEBINDINGMODE", state(class.binding.display().as_deref())),
            ("ALLOWVOLUMEEXPANSION", class.grows.map(|grows| grows.to_string())),
        ];
        self.row(
            Kind::StorageClass,
            &class.meta,
            if class.default == Some(true) { " (default)" } else { "" },
            &cells,
        );
    }

    fn attachment(&mut self, one: &observed::Attachment) {
        let cells = [
            ("ATTACHER", self.name(text(&one.driver))),
            ("PV", self.name(text(&one.volume))),
            ("NODE", self.name(text(&one.node))),
            ("ATTACHED", one.attached.as_ref().map(|there| there.value.to_string())),
        ];
        self.row(Kind::VolumeAttachment, &one.meta, "", &cells);
        let error = |_| format!("\n  Message: {}", Message::LEFT_OUT);
        let entries = [
            ("Attacher", self.name(text(&one.driver))),
            ("Attach Error", text(&one.attach_error).map(error)),
            ("Detach Error", text(&one.detach_error).map(error)),
        ];
        self.describe(Kind::VolumeAttachment, &one.meta, &entries);
    }

    fn events(&mut self, seen: &Situation, answer: &LocalizedAnswer) {
        let rests = |event: &observed::Event| {
            let mut all = answer.because.iter().flat_map(|because| &because.lines);
            all.any(|lines| lines.0 <= event.lines.1 && event.lines.0 <= lines.1)
        };
        let mut events: Vec<_> = seen.events.iter().rev().collect();
        events.sort_by_cached_key(|event| (!rests(event), !self.near.contains(&event.name.as_str())));
        events.truncate(2 * MOST);
        events.sort_by_key(|event| event.lines);
        for event in events {
            let Some(message) = self.message(&event.message) else { continue };
            let reason = if event.reason.is_empty() { "Unknown" } else { &event.reason };
            let cells = [
                ("NAMESPACE", self.namespace(&event.namespace)),
                ("LAST SEEN", Some(ago(event.last))),
                ("FIRST SEEN", Some(ago(event.first))),
                ("TYPE", Some(if reason.contains("Failed") { "Warning" } else { "Normal" }.into())),
                ("REASON", Some(reason.into())),
                ("OBJECT", Some(format!("{}/{}", event.kind.short(), self.names.of(&event.name)))),
                ("MESSAGE", Some(message)),
            ];
            let (head, cells) = cells.into_iter().filter_map(|(column, cell)| Some((column, cell?))).unzip();
            let output = Output::Row { kind: Kind::Event, name: String::new(), head, cells };
            self.items.push(Item { needed: false, output });
        }
    }
}

/// Prints the etcd members and endpoints. IDs, versions and sizes were not recorded, so they are
/// placeholders.
fn etcd(etcd: &tsunagu_kubectl::etcdctl::Etcd, names: &Dictionary) -> String {
    let mut text = String::new();
    if !etcd.members.is_empty() {
        text += "$ etcdctl member list\n";
    }
    for (member, id) in etcd.members.iter().zip(1..) {
        let (name, learner) = (names.of(&member.name), member.learner);
        text += &match member.started {
            true => format!("{id:x}, started, {name}, https://{name}:2380, https://{name}:2379, {learner}\n"),
            false => format!("{name}, unstarted, , https://{name}:2380, , {learner}\n"),
        };
    }
    if !etcd.endpoints.is_empty() {
        text += "\n$ etcdctl endpoint status\n";
    }
    for one in etcd.endpoints.iter().filter(|one| !one.up) {
        text += &format!("Failed to get the status of endpoint {} (no answer)\n", names.of(&one.address));
    }
    for (one, id) in etcd.endpoints.iter().filter(|one| one.up).zip(1..) {
        let (address, error) =
            (names.of(&one.address), if one.leaderless { "etcdserver: no leader" } else { "" });
        text += &match one.healthy {
            true => format!("{address} is healthy: successfully committed proposal\n"),
            false => {
                format!(
                    "{address}, {id:x}, 0.0.0, 0 B, {}, {}, 0, 0, 0, {error}\n",
                    one.is_leader, one.learner
                )
            }
        };
    }
    text.trim_start().to_owned()
}

/// Formats a cell, printing `<none>` if it is empty.
fn state(word: Option<&str>) -> Option<String> {
    word.map(|word| if word.is_empty() { "<none>" } else { word }.to_owned())
}

fn ago(when: When) -> String {
    when.ago.map_or("<unknown>".to_owned(), |ago| age(Millis::secs(ago)))
}
