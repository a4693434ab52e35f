//! Parses `kubectl get` tables, with all or some of their columns, and with or without a header.

use super::field::{strip_none, update};
use crate::observed::{
    ClaimStatus, Fact, Kind, Object, ObservedState, ObservedTime, Snapshot, Table, TextFact,
    VolumeStatus, Workload, fact, parsed,
};
use crate::syntax::time::parse_age;

/// The header line of a table.
#[derive(Clone, Debug)]
pub(crate) struct Header {
    /// The offset and name of each column. Spaces and hyphens are removed from the names.
    columns: Vec<(usize, String)>,
    /// Whether the padding between columns was collapsed to single spaces.
    pub(crate) collapsed: bool,
    /// The kind of the rows whose names have no `kind/` prefix.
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

/// The columns of the tables that are read, without spaces and hyphens.
const COLUMNS: &str = "NAME NAMESPACE AGE LABELS READY STATUS RESTARTS IP NODE NOMINATEDNODE \
    READINESSGATES VOLUME CAPACITY ACCESSMODES STORAGECLASS VOLUMEATTRIBUTESCLASS VOLUMEMODE \
    RECLAIMPOLICY CLAIM REASON ROLES VERSION INTERNALIP EXTERNALIP OSIMAGE KERNELVERSION \
    CONTAINERRUNTIME PROVISIONER VOLUMEBINDINGMODE ALLOWVOLUMEEXPANSION ATTACHER PV ATTACHED \
    ATTACHREQUIRED READYTOUSE SOURCEPVC UPTODATE AVAILABLE DESIRED CONTAINERS IMAGES SELECTOR \
    LASTSEEN FIRSTSEEN COUNT TYPE OBJECT SUBOBJECT SOURCE MESSAGE";

/// The columns whose cells can be empty, starting with the one that is empty most often.
const OPTIONAL_COLUMNS: &[&str] = &[
    "REASON",
    "VOLUME",
    "CAPACITY",
    "ACCESSMODES",
    "CLAIM",
    "STORAGECLASS",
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

        // kubectl separates columns by at least two spaces, but pasting can collapse them to one.
        // In that case, splitting at two spaces yields a name that consists of several columns.
        let collapsed = split_cells(line, false)
            .iter()
            .any(|(_, name)| name.contains(' ') && !TWO_WORD_COLUMNS.contains(&name.as_str()));
        let mut columns = split_cells(line, collapsed);
        if collapsed {
            columns = join_two_word_columns(columns);
        }
        for (_, name) in &mut columns {
            name.retain(|c| !matches!(c, ' ' | '-'));
        }

        let is_indented = trimmed.len() < line.len();
        (columns.len() > 1 || !is_indented).then(|| Header {
            kind: infer_kind(&columns),
            columns,
            collapsed,
        })
    }

    /// Returns whether this is a table of events.
    pub(crate) fn is_events(&self) -> bool {
        self.kind == Kind::Event
    }

    /// Returns where each column starts.
    pub(crate) fn offsets(&self) -> Vec<usize> {
        self.columns.iter().map(|(offset, _)| *offset).collect()
    }

    /// Counts the columns that are not among the [`COLUMNS`].
    pub(crate) fn unknown_columns(&self) -> usize {
        let is_known = |name: &str| COLUMNS.split(' ').any(|known| known == name);
        self.columns
            .iter()
            .filter(|(_, name)| !is_known(name))
            .count()
    }

    /// Splits a row into cells, each with the name of its column.
    fn split_row<'h>(&'h self, line: &str) -> Vec<(&'h str, String)> {
        let cells = split_cells(line, self.collapsed);
        if cells.len() == self.columns.len() {
            return self
                .columns
                .iter()
                .zip(cells)
                .map(|((_, name), (_, cell))| (name.as_str(), cell))
                .collect();
        }
        if self.collapsed {
            // Empty cells have disappeared, so drop optional columns until the rest line up.
            let mut names: Vec<&str> = self.columns.iter().map(|(_, name)| name.as_str()).collect();
            for &optional in OPTIONAL_COLUMNS {
                if names.len() > cells.len() && !self.is_always_set(optional) {
                    names.retain(|name| *name != optional);
                }
            }
            return names
                .into_iter()
                .zip(cells)
                .map(|(name, (_, cell))| (name, cell))
                .collect();
        }

        self.align(cells)
    }

    /// Assigns the cells of a row with empty ones to their columns. Editing a cell shifts all that
    /// follow, so each is measured from the cell before it.
    fn align(&self, cells: Vec<(usize, String)>) -> Vec<(&str, String)> {
        let mut row = Vec::new();
        let mut columns = &self.columns[..];
        let mut shift = 0;
        for (offset, cell) in cells {
            let shift_from = |index: usize| offset as isize - columns[index].0 as isize;
            let required = columns.iter().position(|(_, it)| self.is_always_set(it));
            let candidates = 0..required.map_or(columns.len(), |index| index + 1);
            let Some(index) = candidates.min_by_key(|it| shift_from(*it).abs_diff(shift)) else {
                break;
            };
            shift = shift_from(index);
            row.push((columns[index].1.as_str(), cell));
            columns = &columns[index + 1..];
        }
        row
    }

    /// Returns whether every row has a cell in a column.
    fn is_always_set(&self, column: &str) -> bool {
        match column {
            "CAPACITY" | "ACCESSMODES" | "RECLAIMPOLICY" => self.kind == Kind::Pv,
            "STATUS" => matches!(self.kind, Kind::Pod | Kind::Pvc | Kind::Pv | Kind::Node),
            _ => false,
        }
    }

    /// Returns whether a line that is not recognized may still be a row of this table, because it
    /// has both an age and a state. A remark that has both is taken for one too.
    pub(crate) fn resembles_row(&self, line: &str) -> bool {
        let words = || line.split_ascii_whitespace();
        self.has("AGE")
            && self.kind != Kind::Other
            && words().any(|word| parse_age(word).is_some())
            && words().any(is_state)
    }

    fn has(&self, column: &str) -> bool {
        self.columns.iter().any(|(_, name)| name == column)
    }
}

/// Returns whether a line below a header has more of its names.
pub(crate) fn is_rest_of_header(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_uppercase() || b" -()".contains(&byte);
    text.bytes().all(is_allowed) && text.contains(char::is_alphabetic)
}

/// Returns whether a line stands for rows that were left out.
pub(crate) fn is_elision(line: &str) -> bool {
    line.contains("...") || line.contains('…')
}

/// Returns whether a word is the status of a PVC, a PV or a node, or a READY cell such as `1/2`.
fn is_state(word: &str) -> bool {
    let ready = word.split_once('/').map(|(ready, _)| ready);
    ready.is_some_and(|count| count.parse::<u32>().is_ok())
        || word.starts_with("Ready")
        || word.starts_with("NotReady")
        || !matches!(word.into(), ClaimStatus::Other(_))
        || !matches!(word.into(), VolumeStatus::Other(_))
}

/// Rejoins the words of the [`TWO_WORD_COLUMNS`] in a collapsed header.
fn join_two_word_columns(words: Vec<(usize, String)>) -> Vec<(usize, String)> {
    let mut columns: Vec<(usize, String)> = Vec::new();
    for (offset, word) in words {
        if let Some((_, previous)) = columns.last_mut()
            && let joined = format!("{previous} {word}")
            && TWO_WORD_COLUMNS.contains(&joined.as_str())
        {
            *previous = joined;
        } else {
            columns.push((offset, word));
        }
    }
    columns
}

/// Infers the kind of a table from its column names, which have no spaces or hyphens.
fn infer_kind(columns: &[(usize, String)]) -> Kind {
    let has = |name: &str| columns.iter().any(|(_, column)| column == name);
    // A StatefulSet table has only NAME, READY and AGE, and NAMESPACE with `--all-namespaces`.
    let stateful_set_columns = if has("NAMESPACE") { 4 } else { 3 };
    if has("LASTSEEN") {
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
        && ((has("CONTAINERS") && !has("DESIRED")) || columns.len() == stateful_set_columns)
    {
        Kind::StatefulSet
    } else if has("STATUS") && has("AGE") && columns.len() == 3 + usize::from(has("LABELS")) {
        Kind::Namespace
    } else {
        Kind::Other
    }
}

/// Splits a line into cells with their offsets. Cells are separated by two spaces, or by one if
/// `collapsed`.
fn split_cells(line: &str, collapsed: bool) -> Vec<(usize, String)> {
    let mut cells: Vec<(usize, String)> = Vec::new();
    let mut previous_end = 0;
    for word in line.split_ascii_whitespace() {
        let offset = word.as_ptr() as usize - line.as_ptr() as usize;
        match cells.last_mut() {
            // A word after a single space continues the previous cell. In a collapsed table, this
            // applies only to the parentheses of a restart count, such as "3 (5m ago)".
            Some((_, cell))
                if previous_end + 1 == offset
                    && (!collapsed || word.starts_with('(') || word.ends_with("ago)")) =>
            {
                *cell = format!("{cell} {word}");
            }
            _ => cells.push((offset, word.into())),
        }
        previous_end = offset + word.len();
    }
    cells
}

/// The result of parsing a row.
pub(crate) enum Row {
    /// An object with this kind and name was recorded.
    Object(Kind, String),
    /// An object was recorded, but the row does not show a valid status for it.
    Damaged,
    /// The line is not a row.
    Unrecognized,
}

/// Returns whether a word is a valid Kubernetes name, optionally with a `kind/` prefix.
pub(crate) fn is_valid_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
        && word.bytes().all(|byte| {
            byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-./:".contains(&byte)
        })
}

/// Parses a row and records its object in `observed`.
///
/// `number` is the line number, and `namespace` is used if the row has no NAMESPACE column.
pub(crate) fn parse_row(
    header: &Header,
    line: &str,
    number: u32,
    namespace: &str,
    observed: &mut ObservedState,
) -> Row {
    let cells = Cells {
        header,
        values: header.split_row(line),
        line: number,
    };
    let Some(name_cell) = cells.get("NAME") else {
        return Row::Unrecognized;
    };
    let full_name = name_cell.trim_end_matches(" (default)");
    if !is_valid_name(full_name) || cells.values.len() < 2 {
        return Row::Unrecognized;
    }
    let namespace = cells.get("NAMESPACE").unwrap_or(namespace);
    let (kind, name) = match full_name.split_once('/') {
        Some((kind, name)) => (Kind::from_name(kind), name),
        None => (header.kind, full_name),
    };

    if let (Some("true"), Some(claim)) = (cells.get("READYTOUSE"), cells.get("SOURCEPVC")) {
        observed.snapshots.push(Snapshot {
            namespace: namespace.into(),
            name: Fact::new(name.into(), number),
            claim: claim.into(),
        });
    }
    if matches!(kind, Kind::Deployment | Kind::StatefulSet) {
        if let Some(workload) = cells.to_workload(namespace, name) {
            observed.workload_rows.push((kind, workload));
        }
        // Return `Kind::Other`, so that the table is not taken for a complete list of workloads:
        // its rows lack the pod template.
        return Row::Object(Kind::Other, name.into());
    }
    if kind == Kind::Autoscaler {
        // The rows are not read, so they must not count as a complete list either.
        return Row::Object(Kind::Other, name.into());
    }
    add_object(&cells, kind, namespace, name, observed);
    if cells.lacks_status(kind) {
        return Row::Damaged;
    }
    Row::Object(kind, name.into())
}

/// The cells of one row.
struct Cells<'h> {
    header: &'h Header,
    /// The column name and text of each cell that is not empty.
    values: Vec<(&'h str, String)>,
    line: u32,
}

impl Cells<'_> {
    fn get(&self, column: &str) -> Option<&str> {
        let (_, cell) = self.values.iter().find(|(name, _)| *name == column)?;
        Some(cell)
    }

    /// The text of a cell, where `<none>` is an empty string.
    fn fact(&self, column: &str) -> TextFact {
        fact(strip_none(self.get(column)?), self.line)
    }

    /// Like [`Self::fact`], but an empty cell is an empty string too if the table has the column.
    fn fact_or_empty(&self, column: &str) -> TextFact {
        if self.header.has(column) {
            self.fact(column).or_else(|| fact("", self.line))
        } else {
            None
        }
    }

    /// Returns whether the STATUS cell is missing, or holds no status of a PVC or PV. The statuses
    /// of a pod are not a closed set.
    fn lacks_status(&self, kind: Kind) -> bool {
        match (self.get("STATUS"), kind) {
            (None, _) => self.header.has("STATUS") && self.header.is_always_set("STATUS"),
            (Some(status), Kind::Pvc) => matches!(status.into(), ClaimStatus::Other(_)),
            (Some(status), Kind::Pv) => {
                status != "Pending" && matches!(status.into(), VolumeStatus::Other(_))
            }
            _ => false,
        }
    }

    /// Finds or inserts the row's object in `table`, and updates its age.
    fn upsert<'s, T: Object>(
        &self,
        table: &'s mut Table<T>,
        namespace: &str,
        name: &str,
    ) -> &'s mut T {
        let object = table.entry(namespace, name, self.line);
        let age = ObservedTime::from_age(self.get("AGE").and_then(parse_age));
        object.meta_mut().creation_timestamp.update(age);
        object
    }

    /// Converts the row of a Deployment or StatefulSet.
    fn to_workload(&self, namespace: &str, name: &str) -> Option<Workload> {
        let (ready, total) = self.get("READY")?.split_once('/')?;
        let mut workload = Workload {
            replicas: total.parse().ok()?,
            ready_replicas: Some(Fact::new(ready.parse().ok()?, self.line)),
            ..Workload::default()
        };
        workload.meta.namespace = namespace.into();
        workload.meta.name = name.into();
        Some(workload)
    }
}

/// Records the fields that a row shows.
fn add_object(
    cells: &Cells<'_>,
    kind: Kind,
    namespace: &str,
    name: &str,
    observed: &mut ObservedState,
) {
    match kind {
        Kind::Pod => {
            let pod = cells.upsert(&mut observed.pods, namespace, name);
            update(&mut pod.status, parsed(cells.fact("STATUS")));
            update(&mut pod.node, cells.fact_or_empty("NODE"));
            let nominated = cells.fact("NOMINATEDNODE");
            update(
                &mut pod.nominated,
                nominated.filter(|node| !node.value.is_empty()),
            );
            if let Some((ready, total)) = cells.get("READY").and_then(|cell| cell.split_once('/')) {
                pod.ready = Some(Fact::new(ready == total && ready != "0", cells.line));
            }
        }
        Kind::Pvc => {
            let claim = cells.upsert(&mut observed.claims, namespace, name);
            update(&mut claim.status, parsed(cells.fact("STATUS")));
            update(&mut claim.volume, cells.fact_or_empty("VOLUME"));
            update(&mut claim.capacity, parsed(cells.fact_or_empty("CAPACITY")));
            update(&mut claim.modes, parsed(cells.fact("ACCESSMODES")));
            update(&mut claim.class, cells.fact_or_empty("STORAGECLASS"));
            update(&mut claim.volume_mode, parsed(cells.fact("VOLUMEMODE")));
        }
        Kind::Pv => {
            let volume = cells.upsert(&mut observed.volumes, "", name);
            update(&mut volume.status, parsed(cells.fact("STATUS")));
            update(&mut volume.claim, cells.fact_or_empty("CLAIM"));
            update(&mut volume.capacity, parsed(cells.fact("CAPACITY")));
            update(&mut volume.modes, parsed(cells.fact("ACCESSMODES")));
            update(&mut volume.reclaim, parsed(cells.fact("RECLAIMPOLICY")));
            update(&mut volume.class, cells.fact_or_empty("STORAGECLASS"));
            update(&mut volume.volume_mode, parsed(cells.fact("VOLUMEMODE")));
        }
        Kind::Node => {
            let node = cells.upsert(&mut observed.nodes, "", name);
            update(&mut node.status, parsed(cells.fact("STATUS")));
        }
        Kind::StorageClass => {
            let class = cells.upsert(&mut observed.classes, "", name);
            update(&mut class.provisioner, cells.fact("PROVISIONER"));
            update(&mut class.binding, parsed(cells.fact("VOLUMEBINDINGMODE")));
            update(&mut class.reclaim, parsed(cells.fact("RECLAIMPOLICY")));
            class.default = cells.get("NAME").map(|cell| cell.ends_with("(default)"));
            if let Some(cell) = cells.get("ALLOWVOLUMEEXPANSION") {
                class.allow_expansion = Some(cell == "true");
            }
        }
        Kind::VolumeAttachment => {
            let attachment = cells.upsert(&mut observed.attachments, "", name);
            update(&mut attachment.driver, cells.fact("ATTACHER"));
            update(&mut attachment.volume, cells.fact("PV"));
            update(&mut attachment.node, cells.fact("NODE"));
            if let Some(cell) = cells.get("ATTACHED") {
                attachment.attached = Some(Fact::new(cell == "true", cells.line));
            }
        }
        Kind::CsiDriver => {
            let driver = cells.upsert(&mut observed.drivers, "", name);
            if let Some(cell) = cells.get("ATTACHREQUIRED") {
                driver.attach_required = Some(cell != "false");
            }
        }
        // Other kinds can have the same columns, but usually have other statuses.
        Kind::Namespace => {
            if let Some(status @ ("Active" | "Terminating")) = cells.get("STATUS") {
                let namespace = cells.upsert(&mut observed.namespaces, "", name);
                namespace.terminating = Some(Fact::new(status == "Terminating", cells.line));
            }
        }
        _ => {}
    }
}

/// Infers the header for a row without one, such as `web-0   0/1   Pending   0   5m`.
pub(crate) fn infer_header(line: &str) -> Option<Header> {
    let words: Vec<&str> = line.split_ascii_whitespace().collect();
    let is_number = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit());
    let is_ready_count = |word: &str| {
        word.split_once('/')
            .is_some_and(|(ready, total)| is_number(ready) && is_number(total))
    };
    let is_claim_status = |word: &str| matches!(word, "Pending" | "Bound" | "Lost" | "Terminating");
    let names = match words.as_slice() {
        [name, count, status, ..]
            if is_valid_name(name)
                && is_ready_count(count)
                && status.starts_with(|c: char| c.is_ascii_uppercase()) =>
        {
            "NAME READY STATUS RESTARTS AGE IP NODE"
        }
        [namespace, name, count, status, ..]
            if is_valid_name(namespace)
                && is_valid_name(name)
                && is_ready_count(count)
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
        [name, "Pending", class, age]
            if is_valid_name(name) && is_valid_name(class) && parse_age(age).is_some() =>
        {
            // The row has no VOLUME cell, but that column identifies the table as one of PVCs.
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
            assert_eq!(claim.status.value(), Some(&ClaimStatus::Pending));
            assert_eq!(text(&claim.class), Some("disk"));
            assert_eq!(claim.meta.creation_timestamp.min_age_secs, Some(20));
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
        assert_eq!(pod.status.value(), Some(&PodStatus::Running));
        assert_eq!(text(&pod.node), Some("node-a"));
    }
}
