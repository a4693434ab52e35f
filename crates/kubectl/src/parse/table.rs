//! Parses `kubectl get` tables, with all or some of their columns, and with or without a header.

use super::event;
use crate::message::Message;
use crate::observed::{Event, Fact, Kind, Situation, When, Workload, fact, parsed};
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
const PAIRS: &[&str] = &[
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
    pub(crate) fn read(line: &str) -> Option<Header> {
        let bare = line.trim_start();
        let first = bare.split_ascii_whitespace().next()?;
        if !matches!(first, "NAME" | "NAMESPACE" | "LAST" | "LASTSEEN" | "FIRSTSEEN")
            || bare.bytes().any(|byte| byte.is_ascii_lowercase())
        {
            return None;
        }
        let indent = line.len() - bare.len();
        // A two-word name that kubectl does not have is really two columns.
        let joined = |(_, name): &(usize, String)| name.contains(' ') && !PAIRS.contains(&name.as_str());
        let collapsed = cells(line, false).iter().any(joined);
        let mut columns = cells(line, collapsed);
        if collapsed {
            let mut joined: Vec<(usize, String)> = Vec::new();
            for (at, word) in columns {
                match joined.last_mut().filter(|(_, last)| PAIRS.contains(&format!("{last} {word}").as_str()))
                {
                    Some((_, last)) => *last = format!("{last} {word}"),
                    None => joined.push((at, word)),
                }
            }
            columns = joined;
        }
        for (_, name) in &mut columns {
            name.retain(|letter| !matches!(letter, ' ' | '-'));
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
            && (has("CONTAINERS") && !has("DESIRED") || columns.len() == 3 + usize::from(has("NAMESPACE")))
        {
            Kind::StatefulSet
        } else {
            Kind::Other
        };
        (columns.len() > 1 || indent == 0).then_some(Header { columns, collapsed, kind })
    }

    /// Returns whether this is a table of events.
    pub(crate) fn events(&self) -> bool {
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
            for often in ["REASON", "VOLUME", "CAPACITY", "ACCESSMODES", "CLAIM", "STORAGECLASS"] {
                if names.len() > cells.len() {
                    names.retain(|name| *name != often || (self.kind == Kind::Pv && often == "CAPACITY"));
                }
            }
            return names.into_iter().zip(cells).map(|(name, (_, cell))| (name, cell)).collect();
        }
        let mut from = 0;
        let mut row = Vec::new();
        for (at, cell) in cells {
            // A cell starts at its column, or close to it in a misaligned table.
            let near = |index: &usize| self.columns[*index].0.abs_diff(at);
            let Some(index) = (from..self.columns.len()).min_by_key(near) else { break };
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
        let at = word.as_ptr() as usize - line.as_ptr() as usize;
        match cells.last_mut() {
            // "3 (5m ago)" is one cell.
            Some((_, cell))
                if end + 1 == at && (!collapsed || word.starts_with('(') || word.ends_with("ago)")) =>
            {
                *cell = format!("{cell} {word}");
            }
            _ => cells.push((at, word.into())),
        }
        end = at + word.len();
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
    Nothing,
}

/// Returns whether a word is a valid Kubernetes name, optionally with a `kind/` prefix.
fn named(word: &str) -> bool {
    word.starts_with(|letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit())
        && word
            .bytes()
            .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-./:".contains(&byte))
}

/// Parses a row and records its object.
pub(crate) fn take(header: &Header, line: &str, number: u32, namespace: &str, seen: &mut Situation) -> Row {
    if header.kind == Kind::Event {
        let Some((mut event, message)) = event::row(line, number) else { return Row::Nothing };
        event.message = Message::of_event(&event.reason, message);
        if event.namespace.is_empty() {
            event.namespace = namespace.into();
        }
        return Row::Event(Box::new(event));
    }
    let row = header.row(line);
    let get = |name: &str| row.iter().find(|(column, _)| *column == name).map(|(_, cell)| cell.as_str());
    let Some(shown) = get("NAME") else { return Row::Nothing };
    let whole = shown.trim_end_matches(" (default)");
    if !named(whole) {
        return Row::Nothing;
    }
    if row.len() < 2 {
        return Row::Nothing;
    }
    let namespace = get("NAMESPACE").unwrap_or(namespace);
    let (kind, name) = match whole.split_once('/') {
        Some((kind, name)) => (Kind::named(kind), name),
        None => (header.kind, whole),
    };
    let none = |cell: &str| if cell.starts_with('<') { String::new() } else { cell.to_owned() };
    let said = |column: &str| get(column).and_then(|cell| fact(none(cell), number));
    // If the table has the column, an empty cell means that the field is empty.
    let cell = |column: &str| {
        let there = header.columns.iter().any(|(_, name)| name == column);
        said(column).or_else(|| there.then(|| fact("", number))?)
    };
    let made = When::ago(get("AGE").and_then(parse_age));
    macro_rules! into {
        ($object:expr, $($field:ident: $value:expr),* $(,)?) => {{
            let object = $object;
            object.meta.made.update(made);
            $(if let Some(value) = $value { object.$field = Some(value); })*
        }};
    }
    match kind {
        Kind::Pod => {
            let ready = get("READY").and_then(|ready| ready.split_once('/'));
            into!(
                seen.pods.entry(namespace, name, number),
                status: parsed(said("STATUS")),
                ready: ready.map(|(ready, all)| Fact { value: ready == all && ready != "0", line: number }),
                node: cell("NODE"),
                nominated: said("NOMINATEDNODE").filter(|node| !node.value.is_empty()),
            );
        }
        Kind::Pvc => into!(
            seen.claims.entry(namespace, name, number),
            status: parsed(said("STATUS")),
            volume: cell("VOLUME"),
            capacity: parsed(cell("CAPACITY")),
            modes: parsed(said("ACCESSMODES")),
            class: cell("STORAGECLASS"),
            volume_mode: parsed(said("VOLUMEMODE")),
        ),
        Kind::Pv => into!(
            seen.volumes.entry("", name, number),
            status: parsed(said("STATUS")),
            claim: cell("CLAIM"),
            capacity: parsed(said("CAPACITY")),
            modes: parsed(said("ACCESSMODES")),
            reclaim: parsed(said("RECLAIMPOLICY")),
            class: cell("STORAGECLASS"),
            volume_mode: parsed(said("VOLUMEMODE")),
        ),
        Kind::Node => into!(seen.nodes.entry("", name, number), status: parsed(said("STATUS"))),
        Kind::StorageClass => {
            into!(
                seen.classes.entry("", name, number),
                provisioner: said("PROVISIONER"),
                binding: parsed(said("VOLUMEBINDINGMODE")),
                default: Some(shown.ends_with("(default)")),
                reclaim: parsed(said("RECLAIMPOLICY")),
                grows: get("ALLOWVOLUMEEXPANSION").map(|cell| cell == "true"),
            );
        }
        Kind::VolumeAttachment => into!(
            seen.attachments.entry("", name, number),
            driver: said("ATTACHER"),
            volume: said("PV"),
            node: said("NODE"),
            attached: get("ATTACHED").map(|cell| Fact { value: cell == "true", line: number }),
        ),
        Kind::CsiDriver => {
            into!(seen.drivers.entry("", name, number), attaches: get("ATTACHREQUIRED").map(|cell| cell != "false"))
        }
        Kind::Deployment | Kind::StatefulSet => {
            let counts = get("READY").and_then(|cell| cell.split_once('/'));
            if let Some((Ok(ready), Ok(replicas))) = counts.map(|(ready, all)| (ready.parse(), all.parse())) {
                let mut row = Workload {
                    replicas,
                    ready_replicas: Some(Fact { value: ready, line: number }),
                    ..Workload::default()
                };
                (row.meta.namespace, row.meta.name) = (namespace.into(), name.into());
                seen.workload_rows.push((kind, row));
            }
            // A row has no pod template, so it does not count as a listing of its kind.
            return Row::Object(Kind::Other, name.into());
        }
        _ => {}
    }
    Row::Object(kind, name.into())
}

/// Infers the header for a row without one, such as `web-0   0/1   Pending   0   5m`.
pub(crate) fn headless(line: &str) -> Option<Header> {
    let words: Vec<&str> = line.split_ascii_whitespace().collect();
    let ready = |word: &str| {
        word.split_once('/').is_some_and(|(a, b)| {
            [a, b].iter().all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit()))
        })
    };
    let known = |word: &str| matches!(word, "Pending" | "Bound" | "Lost" | "Terminating");
    let names = match words.as_slice() {
        [name, count, status, ..]
            if named(name)
                && ready(count)
                && status.starts_with(|letter: char| letter.is_ascii_uppercase()) =>
        {
            "NAME READY STATUS RESTARTS AGE IP NODE"
        }
        [namespace, name, count, status, ..]
            if named(namespace)
                && named(name)
                && ready(count)
                && status.starts_with(|letter: char| letter.is_ascii_uppercase()) =>
        {
            "NAMESPACE NAME READY STATUS RESTARTS AGE IP NODE"
        }
        [name, status, volume, _, modes, ..]
            if named(name) && known(status) && named(volume) && modes.starts_with("RW") =>
        {
            "NAME STATUS VOLUME CAPACITY ACCESSMODES STORAGECLASS AGE"
        }
        [name, "Pending", class, time] if named(name) && named(class) && parse_age(time).is_some() => {
            "NAME STATUS VOLUME STORAGECLASS AGE"
        }
        _ => return None,
    };
    Header::read(names)
}

#[cfg(test)]
mod tests {
    use super::{Header, take};
    use crate::observed::{ClaimStatus, Observation, PodStatus, Situation, text};

    fn read(table: &str) -> Situation {
        let mut seen = Situation::default();
        let mut lines = table.lines();
        let header = Header::read(lines.next().unwrap_or_default()).expect("the header should parse");
        for (number, line) in (2..).zip(lines) {
            take(&header, line, number, "", &mut seen);
        }
        seen
    }

    #[test]
    fn a_claim_without_a_volume_keeps_its_class() {
        let whole = "NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\ndata   Pending                                      disk           20s";
        let lost = "NAME STATUS VOLUME CAPACITY ACCESS MODES STORAGECLASS AGE\ndata Pending disk 20s";
        for table in [whole, lost] {
            let seen = read(table);
            let claim = seen.claims.get("", "data").expect("the PVC should be recorded");
            assert_eq!(
                (claim.status.value(), text(&claim.class), claim.meta.made.ago),
                (Some(&ClaimStatus::Pending), Some("disk"), Some(20))
            );
            assert_eq!(text(&claim.volume), Some(""));
        }
    }

    #[test]
    fn the_kind_may_stand_in_front_of_the_name() {
        let seen = read(
            "NAME        READY   STATUS    RESTARTS     AGE   IP       NODE\npod/web-0   1/1     Running   2 (5m ago)   9m    <none>   node-a",
        );
        let pod = seen.pods.get("shop", "web-0").expect("the pod should be recorded");
        assert_eq!((pod.status.value(), text(&pod.node)), (Some(&PodStatus::Running), Some("node-a")));
    }
}
