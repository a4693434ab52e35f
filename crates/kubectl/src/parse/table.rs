//! Parses `kubectl get` tables, with all or some of their columns, and with or without a header.

use super::event;
use crate::message::Message;
use crate::observed::{Event, Fact, Kind, ObservedState, When, Workload, fact, parsed};
use crate::syntax::time::parse_age;

/// The names and start offsets of the columns.
#[derive(Clone, Debug)]
pub(crate) struct Header {
    columns: Vec<(usize, String)>,
    /// Whether the padding between columns was collapsed to single spaces.
    collapsed: bool,
    kind: Kind,
}

/// The two-word column names, which are needed to parse collapsed tables.
const TWO_WORD_COLUMNS: &[&str] = &[
    "ACCESS MODES",
    "RECLAIM POLICY",
    "LAST SEEN",
    "FIRST SEEN",
    "NOMINATED NODE",
    "READINESS GATES",
    "OS IMAGE",
];

impl Header {
    /// Parses a table header. Returns `None` if the line is not one.
    pub(crate) fn parse(line: &str) -> Option<Header> {
        let trimmed = line.trim_start();
        let first = trimmed.split_ascii_whitespace().next()?;
        if !matches!(
            first,
            "NAME" | "NAMESPACE" | "LAST" | "LASTSEEN" | "FIRSTSEEN"
        ) || trimmed.bytes().any(|byte| byte.is_ascii_lowercase())
        {
            return None;
        }
        let indent = line.len() - trimmed.len();
        // A two-word name that kubectl does not have is really two columns.
        let joined = |(_, name): &(usize, String)| {
            name.contains(' ') && !TWO_WORD_COLUMNS.contains(&name.as_str())
        };
        let collapsed = cells(line, false).iter().any(joined);
        let mut columns = cells(line, collapsed);
        if collapsed {
            let mut joined: Vec<(usize, String)> = Vec::new();
            for (offset, word) in columns {
                match joined.last_mut().filter(|(_, last)| {
                    TWO_WORD_COLUMNS.contains(&format!("{last} {word}").as_str())
                }) {
                    Some((_, last)) => *last = format!("{last} {word}"),
                    None => joined.push((offset, word)),
                }
            }
            columns = joined;
        }
        for (_, name) in &mut columns {
            name.retain(|c| !matches!(c, ' ' | '-'));
        }
        let has = |name: &str| columns.iter().any(|(_, column)| column == name);
        let kind = if has("LASTSEEN") {
            Kind::Event
        } else if has("ATTACHER") {
            Kind::VolumeAttachment
        } else if has("PROVISIONER") {
            Kind::StorageClass
        } else if has("RECLAIMPOLICY") {
            Kind::Pv
        } else if has("VOLUME") || has("ACCESSMODES") {
            Kind::Pvc
        } else if has("ATTACHREQUIRED") {
            Kind::CsiDriver
        } else if has("RESTARTS") || (has("READY") && has("STATUS")) {
            Kind::Pod
        } else if has("STATUS") && (has("ROLES") || has("VERSION")) {
            Kind::Node
        } else if has("READY") && has("UPTODATE") && !has("DESIRED") {
            Kind::Deployment
        } else if has("READY")
            && has("AGE")
            && (has("CONTAINERS") && !has("DESIRED")
                || columns.len() == 3 + usize::from(has("NAMESPACE")))
        {
            Kind::StatefulSet
        } else {
            Kind::Other
        };
        (columns.len() > 1 || indent == 0).then_some(Header {
            columns,
            collapsed,
            kind,
        })
    }

    /// Returns whether this is a table of events.
    pub(crate) fn is_events(&self) -> bool {
        self.kind == Kind::Event
    }

    /// Splits a row into cells, each with the name of its column.
    fn row<'h>(&'h self, line: &str) -> Vec<(&'h str, String)> {
        let cells = cells(line, self.collapsed);
        if cells.len() == self.columns.len() {
            return self
                .columns
                .iter()
                .zip(cells)
                .map(|((_, name), (_, cell))| (name.as_str(), cell))
                .collect();
        }
        if self.collapsed {
            // Empty cells have disappeared, so drop the columns that are most often empty.
            let mut names: Vec<&str> = self.columns.iter().map(|(_, name)| name.as_str()).collect();
            for optional in [
                "REASON",
                "VOLUME",
                "CAPACITY",
                "ACCESSMODES",
                "CLAIM",
                "STORAGECLASS",
            ] {
                if names.len() > cells.len() {
                    names.retain(|name| {
                        *name != optional || (self.kind == Kind::Pv && optional == "CAPACITY")
                    });
                }
            }
            return names
                .into_iter()
                .zip(cells)
                .map(|(name, (_, cell))| (name, cell))
                .collect();
        }
        let mut from = 0;
        let mut row = Vec::new();
        for (offset, cell) in cells {
            // A cell starts at its column, or close to it in a misaligned table.
            let distance = |index: &usize| self.columns[*index].0.abs_diff(offset);
            let Some(index) = (from..self.columns.len()).min_by_key(distance) else {
                break;
            };
            row.push((self.columns[index].1.as_str(), cell));
            from = index + 1;
        }
        row
    }
}

/// Splits a line into cells with their offsets. Cells are separated by two spaces, or by one if
/// `collapsed`.
fn cells(line: &str, collapsed: bool) -> Vec<(usize, String)> {
    let mut cells: Vec<(usize, String)> = Vec::new();
    let mut end = usize::MAX;
    for word in line.split_ascii_whitespace() {
        let offset = word.as_ptr() as usize - line.as_ptr() as usize;
        match cells.last_mut() {
            // "3 (5m ago)" is one cell.
            Some((_, cell))
                if end + 1 == offset
                    && (!collapsed || word.starts_with('(') || word.ends_with("ago)")) =>
            {
                *cell = format!("{cell} {word}");
            }
            _ => cells.push((offset, word.into())),
        }
        end = offset + word.len();
    }
    cells
}

/// The result of parsing a row.
pub(crate) enum Row {
    /// An object with this kind and name was recorded.
    Object(Kind, String),
    /// The row is an event.
    Event(Box<Event>),
    /// The line is not a row.
    Unrecognized,
}

/// Returns whether a word is a valid Kubernetes name, optionally with a `kind/` prefix.
fn is_valid_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
        && word.bytes().all(|byte| {
            byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-./:".contains(&byte)
        })
}

/// Parses a row and records its object.
pub(crate) fn parse_row(
    header: &Header,
    line: &str,
    number: u32,
    namespace: &str,
    observed: &mut ObservedState,
) -> Row {
    if header.kind == Kind::Event {
        let Some((mut event, message)) = event::parse_row(line, number) else {
            return Row::Unrecognized;
        };
        event.message = Message::from_event(&event.reason, message);
        if event.namespace.is_empty() {
            event.namespace = namespace.into();
        }
        return Row::Event(Box::new(event));
    }
    let row = header.row(line);
    let get = |name: &str| {
        row.iter()
            .find(|(column, _)| *column == name)
            .map(|(_, cell)| cell.as_str())
    };
    let Some(name_cell) = get("NAME") else {
        return Row::Unrecognized;
    };
    let full_name = name_cell.trim_end_matches(" (default)");
    if !is_valid_name(full_name) {
        return Row::Unrecognized;
    }
    if row.len() < 2 {
        return Row::Unrecognized;
    }
    let namespace = get("NAMESPACE").unwrap_or(namespace);
    let (kind, name) = match full_name.split_once('/') {
        Some((kind, name)) => (Kind::from_name(kind), name),
        None => (header.kind, full_name),
    };
    let strip_none = |cell: &str| {
        if cell.starts_with('<') {
            String::new()
        } else {
            cell.to_owned()
        }
    };
    let cell_fact = |column: &str| get(column).and_then(|cell| fact(strip_none(cell), number));
    // If the table has the column, an empty cell means that the field is empty.
    let cell = |column: &str| {
        let has_column = header.columns.iter().any(|(_, name)| name == column);
        cell_fact(column).or_else(|| has_column.then(|| fact("", number))?)
    };
    let created = When::min_age_secs(get("AGE").and_then(parse_age));
    macro_rules! into {
        ($object:expr, $($field:ident: $value:expr),* $(,)?) => {{
            let object = $object;
            object.meta.creation_timestamp.update(created);
            $(if let Some(value) = $value { object.$field = Some(value); })*
        }};
    }
    match kind {
        Kind::Pod => {
            let ready = get("READY").and_then(|ready| ready.split_once('/'));
            into!(
                observed.pods.entry(namespace, name, number),
                status: parsed(cell_fact("STATUS")),
                ready: ready.map(|(ready, total)| Fact { value: ready == total && ready != "0", line: number }),
                node: cell("NODE"),
                nominated: cell_fact("NOMINATEDNODE").filter(|node| !node.value.is_empty()),
            );
        }
        Kind::Pvc => into!(
            observed.claims.entry(namespace, name, number),
            status: parsed(cell_fact("STATUS")),
            volume: cell("VOLUME"),
            capacity: parsed(cell("CAPACITY")),
            modes: parsed(cell_fact("ACCESSMODES")),
            class: cell("STORAGECLASS"),
            volume_mode: parsed(cell_fact("VOLUMEMODE")),
        ),
        Kind::Pv => into!(
            observed.volumes.entry("", name, number),
            status: parsed(cell_fact("STATUS")),
            claim: cell("CLAIM"),
            capacity: parsed(cell_fact("CAPACITY")),
            modes: parsed(cell_fact("ACCESSMODES")),
            reclaim: parsed(cell_fact("RECLAIMPOLICY")),
            class: cell("STORAGECLASS"),
            volume_mode: parsed(cell_fact("VOLUMEMODE")),
        ),
        Kind::Node => {
            into!(observed.nodes.entry("", name, number), status: parsed(cell_fact("STATUS")))
        }
        Kind::StorageClass => {
            into!(
                observed.classes.entry("", name, number),
                provisioner: cell_fact("PROVISIONER"),
                binding: parsed(cell_fact("VOLUMEBINDINGMODE")),
                default: Some(name_cell.ends_with("(default)")),
                reclaim: parsed(cell_fact("RECLAIMPOLICY")),
                allow_expansion: get("ALLOWVOLUMEEXPANSION").map(|cell| cell == "true"),
            );
        }
        Kind::VolumeAttachment => into!(
            observed.attachments.entry("", name, number),
            driver: cell_fact("ATTACHER"),
            volume: cell_fact("PV"),
            node: cell_fact("NODE"),
            attached: get("ATTACHED").map(|cell| Fact { value: cell == "true", line: number }),
        ),
        Kind::CsiDriver => {
            into!(observed.drivers.entry("", name, number), attach_required: get("ATTACHREQUIRED").map(|cell| cell != "false"))
        }
        Kind::Deployment | Kind::StatefulSet => {
            let counts = get("READY").and_then(|cell| cell.split_once('/'));
            if let Some((Ok(ready), Ok(replicas))) =
                counts.map(|(ready, total)| (ready.parse(), total.parse()))
            {
                let mut row = Workload {
                    replicas,
                    ready_replicas: Some(Fact {
                        value: ready,
                        line: number,
                    }),
                    ..Workload::default()
                };
                (row.meta.namespace, row.meta.name) = (namespace.into(), name.into());
                observed.workload_rows.push((kind, row));
            }
            // A row has no pod template, so it does not count as a listing of its kind.
            return Row::Object(Kind::Other, name.into());
        }
        _ => {}
    }
    Row::Object(kind, name.into())
}

/// Infers the header for a row without one, such as `web-0   0/1   Pending   0   5m`.
pub(crate) fn infer_header(line: &str) -> Option<Header> {
    let words: Vec<&str> = line.split_ascii_whitespace().collect();
    let ready = |word: &str| {
        word.split_once('/').is_some_and(|(a, b)| {
            [a, b]
                .iter()
                .all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit()))
        })
    };
    let is_claim_status = |word: &str| matches!(word, "Pending" | "Bound" | "Lost" | "Terminating");
    let names = match words.as_slice() {
        [name, count, status, ..]
            if is_valid_name(name)
                && ready(count)
                && status.starts_with(|c: char| c.is_ascii_uppercase()) =>
        {
            "NAME READY STATUS RESTARTS AGE IP NODE"
        }
        [namespace, name, count, status, ..]
            if is_valid_name(namespace)
                && is_valid_name(name)
                && ready(count)
                && status.starts_with(|c: char| c.is_ascii_uppercase()) =>
        {
            "NAMESPACE NAME READY STATUS RESTARTS AGE IP NODE"
        }
        [name, status, volume, _, modes, ..]
            if is_valid_name(name)
                && is_claim_status(status)
                && is_valid_name(volume)
                && modes.starts_with("RW") =>
        {
            "NAME STATUS VOLUME CAPACITY ACCESSMODES STORAGECLASS AGE"
        }
        [name, "Pending", class, time]
            if is_valid_name(name) && is_valid_name(class) && parse_age(time).is_some() =>
        {
            "NAME STATUS VOLUME STORAGECLASS AGE"
        }
        _ => return None,
    };
    Header::parse(names)
}

#[cfg(test)]
mod tests {
    use super::{Header, parse_row};
    use crate::observed::{ClaimStatus, Observation, ObservedState, PodStatus, text};

    fn read(table: &str) -> ObservedState {
        let mut observed = ObservedState::default();
        let mut lines = table.lines();
        let header =
            Header::parse(lines.next().unwrap_or_default()).expect("the header should parse");
        for (number, line) in (2..).zip(lines) {
            parse_row(&header, line, number, "", &mut observed);
        }
        observed
    }

    #[test]
    fn unbound_pvc_keeps_its_storage_class() {
        let aligned = "NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\ndata   Pending                                      disk           20s";
        let collapsed =
            "NAME STATUS VOLUME CAPACITY ACCESS MODES STORAGECLASS AGE\ndata Pending disk 20s";
        for table in [aligned, collapsed] {
            let observed = read(table);
            let claim = observed
                .claims
                .get("", "data")
                .expect("the PVC should be recorded");
            assert_eq!(
                (
                    claim.status.value(),
                    text(&claim.class),
                    claim.meta.creation_timestamp.min_age_secs
                ),
                (Some(&ClaimStatus::Pending), Some("disk"), Some(20))
            );
            assert_eq!(text(&claim.volume), Some(""));
        }
    }

    #[test]
    fn name_may_have_a_kind_prefix() {
        let observed = read(
            "NAME        READY   STATUS    RESTARTS     AGE   IP       NODE\npod/web-0   1/1     Running   2 (5m ago)   9m    <none>   node-a",
        );
        let pod = observed
            .pods
            .get("shop", "web-0")
            .expect("the pod should be recorded");
        assert_eq!(
            (pod.status.value(), text(&pod.node)),
            (Some(&PodStatus::Running), Some("node-a"))
        );
    }
}
