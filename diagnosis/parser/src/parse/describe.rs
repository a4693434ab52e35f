//! Parses the output of `kubectl describe`: keys and values in the order in which its printers
//! write them. Indentation may have been lost, so a key is identified by its name and by what
//! precedes it.

use super::field::{strip_none, update};
use super::table::is_valid_name;
use crate::observed::{
    Attachment, Claim, Fact, Kind, Mount, MountSource, Node, NodeStatus, Object, ObservedState,
    ObservedTime, Owner, Pod, PodStatus, StorageClass, Table, TextFact, Topology, Volume, fact,
    parsed,
};
use crate::syntax::time::{parse_age, parse_rfc2822, parse_timestamp};

/// A line of `kubectl describe` output.
#[derive(Clone, Debug)]
pub(crate) struct Entry<'t> {
    /// The line number in the input.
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

/// Longer text before a colon is assumed to be a sentence rather than a key.
const MAX_KEY_LEN: usize = 59;

/// Splits a line into a key and a value. Returns `None` if it does not look like `kubectl describe`
/// output.
pub(crate) fn parse_entry(text: &str, line: u32) -> Option<Entry<'_>> {
    let trimmed = text.trim_start();
    let (key, value) = trimmed.split_once(':')?;
    let has_space = value.is_empty() || value.starts_with(' ');
    let is_key = key.len() <= MAX_KEY_LEN && key.starts_with(|c: char| c.is_ascii_alphabetic());
    (has_space && is_key).then(|| Entry {
        line,
        indent: text.len() - trimmed.len(),
        key,
        value: value.trim(),
    })
}

/// Returns whether `kubectl describe` output starts or resumes at this line.
pub(crate) fn is_start(text: &str, line: u32) -> bool {
    parse_entry(text, line).is_some_and(|entry| entry.indent == 0 && KEYS.contains(&entry.key))
}

/// Identifies the object that `kubectl describe` output is about.
pub(crate) struct ObjectRef {
    pub(crate) kind: Kind,
    pub(crate) namespace: String,
    pub(crate) name: String,
}

/// Records the described object and returns a reference to it. `context` is the namespace and name
/// from its events, used if the beginning of the output was cut off.
///
/// Returns `None` if the kind of the object is not recognized.
pub(crate) fn parse(
    entries: &[Entry<'_>],
    namespace: &str,
    context: Option<&(String, String)>,
    observed: &mut ObservedState,
) -> Option<ObjectRef> {
    let description = Description { entries };
    let kind = description.kind()?;
    let name = description
        .value("Name")
        .or(context.map(|(_, name)| name.as_str()))
        .unwrap_or_default();
    let namespace = description
        .value("Namespace")
        .or(context.map(|(namespace, _)| namespace.as_str()))
        .unwrap_or(namespace);

    match kind {
        Kind::Pod => {
            for entry in entries {
                if matches!(entry.key, "Start Time" | "Started") {
                    observed.record_timestamp(parse_rfc2822(entry.value));
                }
            }
            let pod = observed.pods.entry(namespace, name, entries.first()?.line);
            description.read_pod_spec(pod);
            description.read_pod_conditions(pod);
            description.read_pod_status(pod);
        }
        Kind::Pvc => {
            description.read_claim(description.upsert(&mut observed.claims, namespace, name))
        }
        Kind::Pv => description.read_volume(description.upsert(&mut observed.volumes, "", name)),
        Kind::Node => {
            description.read_node(description.upsert(&mut observed.nodes, "", name));
            description.read_node_pods(name, &mut observed.pods);
        }
        Kind::StorageClass => {
            description.read_class(description.upsert(&mut observed.classes, "", name))
        }
        Kind::VolumeAttachment => {
            description.read_attachment(description.upsert(&mut observed.attachments, "", name));
        }
        _ => return None,
    }
    Some(ObjectRef {
        kind,
        namespace: namespace.into(),
        name: name.into(),
    })
}

/// The `kubectl describe` output of one object, without its events.
struct Description<'e, 't> {
    entries: &'e [Entry<'t>],
}

impl<'e, 't> Description<'e, 't> {
    /// The first entry with a key, at any indentation.
    fn get(&self, key: &str) -> Option<&'e Entry<'t>> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    fn has(&self, key: &str) -> bool {
        self.get(key).is_some()
    }

    fn value(&self, key: &str) -> Option<&'t str> {
        self.get(key).map(|entry| entry.value)
    }

    /// The value of a key, where `<none>` is an empty string.
    fn fact(&self, key: &str) -> TextFact {
        let entry = self.get(key)?;
        fact(strip_none(entry.value), entry.line)
    }

    /// The entries without a key, which include the rows of nested tables.
    fn rows(&self) -> impl Iterator<Item = &'e Entry<'t>> {
        self.entries.iter().filter(|entry| entry.key.is_empty())
    }

    /// The first entry with one of `keys`, and the entries after it.
    fn split_at(&self, keys: &[&str]) -> Option<(&'e Entry<'t>, &'e [Entry<'t>])> {
        let index = self
            .entries
            .iter()
            .position(|entry| keys.contains(&entry.key))?;
        self.entries[index..].split_first()
    }

    /// Returns the value of `key` and its continuation lines.
    fn multiline_value(&self, key: &str) -> Vec<Fact<String>> {
        let Some((first, rest)) = self.split_at(&[key]) else {
            return Vec::new();
        };
        let mut lines = vec![Fact::new(first.value.to_owned(), first.line)];
        for entry in rest {
            let text = match entry.key {
                "" => entry.value.to_owned(),
                // A key with a slash is really part of the value, such as a label or taint key.
                key if key.contains('/') => format!("{key}:{}", entry.value),
                _ => break,
            };
            lines.push(Fact::new(text, entry.line));
        }
        lines
    }

    /// The value of the annotation whose key ends with `key`.
    fn annotation(&self, key: &str) -> TextFact {
        self.entries.iter().find_map(|entry| {
            let value = match entry.value.split_once(key) {
                Some((_, value)) => value,
                None if entry.key.ends_with(key) => entry.value,
                None => return None,
            };
            fact(value.trim_start_matches([':', '=', ' ']), entry.line)
                .filter(|annotation| !annotation.value.is_empty())
        })
    }

    /// Infers the kind from the keys, since the output does not state it.
    fn kind(&self) -> Option<Kind> {
        let has = |key| self.has(key);
        if has("Pod Template") {
            // A workload has the keys of both a pod and a PVC, but is neither.
            None
        } else if has("Containers") || has("QoS Class") {
            Some(Kind::Pod)
        } else if has("Access Modes") && (has("Reclaim Policy") || has("Claim")) {
            Some(Kind::Pv)
        } else if has("Used By")
            || has("Mounted By")
            || has("Access Modes")
            || (has("StorageClass") && has("Volume"))
        {
            Some(Kind::Pvc)
        } else if has("Attacher") {
            Some(Kind::VolumeAttachment)
        } else if has("IsDefaultClass") || has("VolumeBindingMode") {
            Some(Kind::StorageClass)
        } else if has("Unschedulable") || has("Roles") {
            Some(Kind::Node)
        } else if has("Node") || has("ClaimName") || has("Init Containers") {
            Some(Kind::Pod)
        } else {
            None
        }
    }

    /// The status, without a suffix such as `(lasts 5m)`.
    fn status(&self) -> TextFact {
        let entry = self.get("Status")?;
        fact(entry.value.split(" (").next()?, entry.line)
    }

    /// When the deletion of a Terminating object was requested.
    fn deletion(&self) -> Option<Fact<ObservedTime>> {
        let status = self
            .get("Status")
            .filter(|entry| entry.value.starts_with("Terminating"))?;
        let age = status
            .value
            .split_once("lasts ")
            .and_then(|(_, age)| parse_age(age.trim_end_matches(')')))
            // kubectl counts from the end of the grace period, and prints `<invalid>` before that.
            .or(status.value.contains("<invalid>").then_some(0));
        Some(Fact::new(ObservedTime::from_age(age), status.line))
    }

    /// Finds or inserts the described object in `table`, and updates its metadata.
    fn upsert<'s, T: Object>(
        &self,
        table: &'s mut Table<T>,
        namespace: &str,
        name: &str,
    ) -> &'s mut T {
        let first = self.get("Name").or(self.entries.first());
        let object = table.entry(namespace, name, first.map_or(0, |entry| entry.line));
        let meta = object.meta_mut();
        meta.described |= self.has("Events") && self.has("Name");
        update(&mut meta.deletion_requested_at, self.deletion());
        if let Some(entry) = self.get("Finalizers") {
            let names = entry
                .value
                .trim_matches(['[', ']'])
                .split_ascii_whitespace();
            meta.finalizers = Some(Fact::new(names.map(Into::into).collect(), entry.line));
        }
        object
    }

    fn read_claim(&self, claim: &mut Claim) {
        // A value with a space is not the name of a PV.
        let volume = self
            .fact("Volume")
            .filter(|volume| !volume.value.contains(' '));
        let selected_node = self.annotation("volume.kubernetes.io/selected-node");
        update(&mut claim.status, parsed(self.status()));
        update(&mut claim.volume, volume);
        update(&mut claim.capacity, parsed(self.fact("Capacity")));
        update(&mut claim.modes, parsed(self.fact("Access Modes")));
        update(&mut claim.class, self.fact("StorageClass"));
        update(&mut claim.volume_mode, parsed(self.fact("VolumeMode")));
        claim.has_data_source |= self.has("DataSource");
        update(&mut claim.used_by, self.used_by());
        update(&mut claim.selected_node, selected_node);
        update(
            &mut claim.provisioner,
            self.annotation("storage-provisioner"),
        );
        // These are the rows of the Conditions table whose status is True.
        for row in self.rows().filter(|row| row.value.contains(" True ")) {
            claim.conditions.push(Fact::new(row.value.into(), row.line));
        }
    }

    /// The names of the pods that use a PVC.
    fn used_by(&self) -> Option<Fact<Vec<String>>> {
        let (first, rest) = self.split_at(&["Used By", "Mounted By"])?;
        let names = std::iter::once(first)
            .chain(rest.iter().take_while(|entry| entry.key.is_empty()))
            .map(|entry| entry.value)
            .take_while(|name| !name.contains(' '))
            .filter(|name| !strip_none(name).is_empty());
        Some(Fact::new(names.map(Into::into).collect(), first.line))
    }

    fn read_volume(&self, volume: &mut Volume) {
        update(&mut volume.status, parsed(self.status()));
        update(&mut volume.claim, self.fact("Claim"));
        update(&mut volume.capacity, parsed(self.fact("Capacity")));
        update(&mut volume.modes, parsed(self.fact("Access Modes")));
        update(&mut volume.reclaim, parsed(self.fact("Reclaim Policy")));
        update(&mut volume.class, self.fact("StorageClass"));
        update(&mut volume.volume_mode, parsed(self.fact("VolumeMode")));
        update(&mut volume.driver, self.fact("Driver"));
        update(&mut volume.handle, self.fact("VolumeHandle"));
        update(&mut volume.topology, self.node_affinity());
        if self.annotation("provisioned-by").is_some() {
            volume.provisioned = Some(true);
        }
    }

    /// Parses node affinity terms such as `topology.kubernetes.io/zone in [zone-1]`.
    fn node_affinity(&self) -> Option<Topology> {
        let mut topology = None;
        for entry in self.entries {
            let Some((key, values)) = entry.value.split_once(" in [") else {
                continue;
            };
            let values = values
                .trim_end_matches(']')
                .split([',', ' '])
                .filter(|value| !value.is_empty());
            let terms = topology.get_or_insert(Fact::new(Vec::new(), entry.line));
            terms
                .value
                .push((key.into(), values.map(Into::into).collect()));
        }
        topology
    }

    fn read_node(&self, node: &mut Node) {
        if let Some(row) = self.rows().find(|row| row.value.starts_with("Ready ")) {
            let ready = row.value.split_ascii_whitespace().nth(1) == Some("True");
            let cordoned = self.value("Unschedulable") == Some("true");
            node.status = Some(Fact::new(NodeStatus::new(ready, cordoned), row.line));
        }
        if self.has("Taints") {
            // A node without taints shows `<none>`.
            let taints = self
                .multiline_value("Taints")
                .into_iter()
                .filter(|taint| !taint.value.starts_with('<'))
                .map(|taint| Fact::new(taint.value.as_str().into(), taint.line));
            node.taints = Some(taints.collect());
        }
        node.labels = self
            .labels("Labels")
            .into_iter()
            .map(|label| label.value)
            .collect();
    }

    /// Parses the `key=value` lines of an entry.
    fn labels(&self, key: &str) -> Vec<Fact<(String, String)>> {
        let parse = |label: Fact<String>| {
            let (key, value) = label.value.split_once('=')?;
            Some(Fact::new((key.into(), value.into()), label.line))
        };
        self.multiline_value(key)
            .into_iter()
            .filter_map(parse)
            .collect()
    }

    /// Records the pods that `kubectl describe node` lists.
    fn read_node_pods(&self, node: &str, pods: &mut Table<Pod>) {
        for row in self.multiline_value("Non-terminated Pods") {
            let mut cells = row.value.split_ascii_whitespace();
            // Unlike the header, the row of a pod has resource amounts such as `100m (5%)`. The rest
            // of a wrapped row has no names before them.
            if row.value.contains("%)")
                && let (Some(namespace), Some(name)) = (cells.next(), cells.next())
                && is_valid_name(namespace)
                && is_valid_name(name)
                && cells.next().is_some_and(|amount| !amount.starts_with('('))
            {
                let pod = pods.entry(namespace, name, row.line);
                pod.node = fact(node, row.line);
                pod.listed_by_node = true;
            }
        }
    }

    fn read_class(&self, class: &mut StorageClass) {
        update(&mut class.provisioner, self.fact("Provisioner"));
        update(&mut class.binding, parsed(self.fact("VolumeBindingMode")));
        update(&mut class.reclaim, parsed(self.fact("ReclaimPolicy")));
        if let Some(value) = self.value("IsDefaultClass") {
            class.default = Some(value == "Yes");
        }
        if let Some(value) = self.value("AllowVolumeExpansion") {
            class.allow_expansion = Some(value == "True");
        }
    }

    fn read_attachment(&self, attachment: &mut Attachment) {
        let error_message = |key| {
            let (_, fields) = self.split_at(&[key])?;
            // An error has at most three fields: `Error Code`, `Message` and `Time`.
            let message = fields.iter().take(3).find(|entry| entry.key == "Message")?;
            fact(message.value, message.line)
        };
        update(&mut attachment.driver, self.fact("Attacher"));
        update(&mut attachment.node, self.fact("Node Name"));
        update(&mut attachment.volume, self.fact("Persistent Volume Name"));
        update(&mut attachment.attach_error, error_message("Attach Error"));
        update(&mut attachment.detach_error, error_message("Detach Error"));
        if let Some(entry) = self.get("Attached") {
            attachment.attached = Some(Fact::new(entry.value == "true", entry.line));
        }
        if let Some(entry) = self.get("Deletion Timestamp") {
            let deleted_at = ObservedTime::from_timestamp(parse_timestamp(entry.value));
            attachment.meta.deletion_requested_at = Some(Fact::new(deleted_at, entry.line));
        }
    }

    /// Reads the mounts, such as `/data from files (rw)`, whose volume is a `hostPath`.
    fn host_path_mounts(&self) -> Vec<Mount> {
        let volumes = self.entries.array_windows();
        let volumes = volumes.filter(|[_, kind, _]| kind.value.starts_with("HostPath"));
        let mount = |[volume, _, path]: &[Entry<'_>; 3]| {
            let writable = format!(" from {} (rw", volume.key);
            let mut entries = self.entries.iter();
            let (mount_path, _) = entries.find_map(|it| it.value.split_once(&writable))?;
            Some(Mount {
                container: String::new(),
                volume: volume.key.into(),
                path: mount_path.into(),
                sub_path: String::new(),
                is_writable: true,
                source: MountSource::from_host_path(path.value, "")?,
            })
        };
        volumes.filter_map(mount).collect()
    }

    /// Reads the metadata and spec of a pod.
    fn read_pod_spec(&self, pod: &mut Pod) {
        pod.meta.described |= self.has("Events") && self.has("Status");
        update(&mut pod.meta.deletion_requested_at, self.deletion());
        if let Some(entry) = self.get("Controlled By")
            && let Some(owner) = Owner::parse(entry.value)
        {
            pod.owner = Some(Fact::new(Some(owner), entry.line));
        } else if let Some(name) = self.get("Name")
            && self.has("Volumes")
        {
            // `Controlled By` would appear between `Name` and `Volumes`, so the pod has no owner.
            pod.owner = Some(Fact::new(None, name.line));
        }

        if let Some(entry) = self.get("Node") {
            let name = entry.value.split('/').next().unwrap_or_default();
            pod.node = fact(strip_none(name), entry.line);
        }
        pod.selector = self.labels("Node-Selectors");
        if let Some(gates) = self.get("Scheduling Gates").or(self.get("SchedulingGates")) {
            pod.gates = Some(Fact::new(vec![gates.value.into()], gates.line));
        }
        if let Some(seconds) = self.value("Termination Grace Period").and_then(parse_age)
            && let Ok(seconds) = seconds.try_into()
        {
            pod.constraints.grace_period_seconds = seconds;
        }

        let settings = self.entries.iter();
        pod.settings = settings
            .filter(|entry| matches!(entry.key, "Image" | "Type"))
            .map(|entry| Fact::new(format!("{}: {}", entry.key, entry.value), entry.line))
            .collect();
        if self.has("Volumes") {
            let claims = self
                .entries
                .iter()
                .filter(|entry| entry.key == "ClaimName")
                .filter_map(|entry| fact(entry.value.split_ascii_whitespace().next()?, entry.line));
            pod.claims = Some(claims.collect());
            if !pod.constraints.from_manifest {
                pod.mounts = self.host_path_mounts();
            }
        }
        if let Some(claims) = &mut pod.claims {
            pod.ephemeral.clear();
            for [volume, source] in self.entries.array_windows() {
                if source.value.starts_with("EphemeralVolume") {
                    // The PVC of a generic ephemeral volume is named after the pod and the volume.
                    let name = format!("{}-{}", pod.meta.name, volume.key);
                    pod.ephemeral.push(name.clone());
                    claims.push(Fact::new(name, volume.line));
                }
            }
        }
    }

    fn read_pod_conditions(&self, pod: &mut Pod) {
        let condition = |name: &str| {
            self.rows()
                .find(|row| row.value.split_ascii_whitespace().next() == Some(name))
        };
        if let Some(row) = condition("ContainersReady") {
            pod.ready = Some(Fact::new(row.value.ends_with("True"), row.line));
        }
        if let Some(row) = condition("Ready")
            && row.value.ends_with("False")
            && pod.ready.as_ref().is_some_and(|ready| ready.value)
        {
            pod.awaits_readiness_gate = self.has_unmet_readiness_gate();
            if pod.awaits_readiness_gate {
                pod.ready = Some(Fact::new(false, row.line));
            } else {
                // The containers are ready but the pod is not. The node lifecycle controller sets
                // this combination when the pod's node is no longer Ready.
                pod.node_unreachable = Some(Fact::new(true, row.line));
            }
        }
        // The conditions appear between `Status` and `QoS Class`, so none of them was cut off.
        if self.has("Status") && self.has("QoS Class") {
            pod.seen_by_scheduler = Some(condition("PodScheduled").is_some());
        }
    }

    /// Whether the `Readiness Gates` table has a condition that is false or has not been set.
    fn has_unmet_readiness_gate(&self) -> bool {
        self.split_at(&["Readiness Gates"])
            .is_some_and(|(_, rest)| {
                rest.iter()
                    .take_while(|entry| entry.key.is_empty())
                    .any(|row| {
                        matches!(
                            row.value.split_ascii_whitespace().nth(1),
                            Some("False" | "Unknown" | "<none>")
                        )
                    })
            })
    }

    /// Derives the STATUS column of `kubectl get pods`.
    fn read_pod_status(&self, pod: &mut Pod) {
        let Some(mut phase) = parsed::<PodStatus>(self.status()) else {
            return;
        };
        let is_terminal = matches!(phase.value, PodStatus::Succeeded | PodStatus::Failed);
        if phase.value == PodStatus::Succeeded {
            phase.value = PodStatus::Completed;
        }

        // The reason why a container is not running is more specific than the phase.
        let container_reason = self.container_reason().filter(|reason| {
            !is_terminal
                && phase.value != PodStatus::Terminating
                && reason.value != PodStatus::Completed
        });
        let earlier_status = pod.status.take().filter(|earlier| match earlier.value {
            // `kubectl describe` shows a pod with scheduling gates as Pending.
            PodStatus::SchedulingGated => phase.value == PodStatus::Pending,
            // `kubectl describe` does not show that a terminated pod is being deleted.
            PodStatus::Terminating => is_terminal,
            _ => false,
        });
        pod.status = container_reason.or(earlier_status).or(Some(phase));
    }

    /// The reason of the first container that is waiting or has terminated.
    fn container_reason(&self) -> Option<Fact<PodStatus>> {
        self.entries.array_windows().find_map(|[state, reason]| {
            let is_stopped =
                state.key == "State" && matches!(state.value, "Waiting" | "Terminated");
            (is_stopped && reason.key == "Reason").then(|| {
                let status = match PodStatus::from(reason.value) {
                    PodStatus::CrashLoopBackOff if self.is_in_init_containers(reason.line) => {
                        PodStatus::InitCrashLoopBackOff
                    }
                    status => status,
                };
                Fact::new(status, reason.line)
            })
        })
    }

    /// Whether `line` is in the `Init Containers` section, which precedes `Containers`.
    fn is_in_init_containers(&self, line: u32) -> bool {
        let follows = |key: &str| self.get(key).is_some_and(|section| section.line < line);
        follows("Init Containers") && !follows("Containers")
    }
}
