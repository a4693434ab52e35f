//! The `--write-out` formats of etcdctl, as recorded from 3.4.23 and 3.5.1 and as documented for
//! 3.6.

use super::{HealthRow, MemberRow, Output, ParseError, StatusRow};
use crate::syntax::lines::Line;
use crate::syntax::tree::{Value, YamlNode};
use crate::syntax::yaml::parse_json;
use tsunagu_printer::etcd::{MEMBER_COLUMNS, STATUS_COLUMNS};

/// The index of `IS LEADER` in [`STATUS_COLUMNS`].
const LEADER_COLUMN: usize = 4;

/// Parses the lines of standard output. The first one determines the format.
pub(super) fn parse(lines: &[&Line<'_>]) -> Result<Output, ParseError> {
    match lines.first().and_then(|line| line.trimmed().chars().next()) {
        Some('{' | '[') => parse_json_format(lines),
        Some('+' | '|') => parse_table(lines),
        Some('"') => parse_fields(lines),
        Some(_) => parse_simple(lines),
        None => Err(ParseError::Empty),
    }
}

/// Parses the default format, which has one comma-separated row per line.
fn parse_simple(lines: &[&Line<'_>]) -> Result<Output, ParseError> {
    // A list of URLs has commas too, but no space after them.
    match Vec::from_iter(lines[0].text.split(", "))[..] {
        [_, "started" | "unstarted", ..] => parse_rows(lines, |text, line| {
            member_row(&split_cells(text, ", "), line)
        })
        .map(Output::Members),
        // A status row has at least nine cells, not counting `ERRORS`.
        [_, id, ref rest @ ..] if rest.len() >= 7 && parse_hex(id).is_some() => {
            parse_rows(lines, |text, line| {
                status_row(&split_cells(text, ","), line)
            })
            .map(status_output)
        }
        _ => Err(ParseError::UnknownFormat),
    }
}

/// Parses a table with `+---+` borders.
fn parse_table(lines: &[&Line<'_>]) -> Result<Output, ParseError> {
    let lines = Vec::from_iter(
        lines
            .iter()
            .copied()
            .filter(|line| !line.trimmed().starts_with('+')),
    );
    let (header, rows) = lines.split_first().ok_or(ParseError::UnknownFormat)?;
    let header = table_cells(header.trimmed()).ok_or(ParseError::Malformed {
        line: header.number,
    })?;
    if header.starts_with(&["ENDPOINT", "HEALTH"]) {
        // The last column is a long error message, which terminals wrap or cut.
        let health_row = |line: &&Line<'_>| {
            let mut cells = line.trimmed().strip_prefix('|')?.split('|').map(str::trim);
            let endpoint = cells.next()?.into();
            Some(HealthRow {
                endpoint,
                healthy: cells.next()?.parse().ok()?,
                line: line.number,
            })
        };
        return Ok(Output::Health(rows.iter().filter_map(health_row).collect()));
    }
    let find_columns = |names: &[&str]| -> Option<Vec<usize>> {
        names
            .iter()
            .map(|name| header.iter().position(|column| column == name))
            .collect()
    };
    // `IS LEARNER` was added in 3.4.
    if let Some(columns) =
        find_columns(&MEMBER_COLUMNS).or_else(|| find_columns(&MEMBER_COLUMNS[..5]))
    {
        let parse_row =
            |text: &str, line| member_row(&select_cells(text, header.len(), &columns)?, line);
        return parse_rows(rows, parse_row).map(Output::Members);
    }
    let columns = find_columns(&STATUS_COLUMNS).ok_or(ParseError::UnknownFormat)?;
    parse_rows(rows, |text, line| {
        status_row(&select_cells(text, header.len(), &columns)?, line)
    })
    .map(status_output)
}

/// Parses `"Key" : value` lines. A member starts with its `ID`, and a status ends with its
/// `Endpoint`.
fn parse_fields(lines: &[&Line<'_>]) -> Result<Output, ParseError> {
    let mut members: Vec<MemberRow> = Vec::new();
    let mut rows = Vec::new();
    let mut row = StatusRow::default();
    let mut leader = 0;
    for line in lines {
        let malformed = || ParseError::Malformed { line: line.number };
        let (key, value) = line.trimmed().split_once(" : ").ok_or_else(malformed)?;
        let text = value.trim_matches('"');
        let number = || text.parse::<u64>().map_err(|_| malformed());
        let boolean = || text.parse::<bool>().map_err(|_| malformed());
        match (key.trim_matches('"'), members.last_mut()) {
            ("ID", _) => members.push(MemberRow {
                id: number()?,
                is_learner: Some(false),
                line: line.number,
                ..MemberRow::default()
            }),
            ("Name", Some(member)) if !text.is_empty() => {
                member.name = text.into();
                member.line = line.number;
            }
            ("PeerURL", Some(member)) => member.peer_urls.push(text.into()),
            ("ClientURL", Some(member)) => member.client_urls.push(text.into()),
            ("IsLearner", Some(member)) => member.is_learner = Some(boolean()?),
            ("IsLearner", None) => row.is_learner = boolean()?,
            ("MemberID", _) => row.id = number()?,
            ("ClusterID", _) => row.cluster_id = text.parse().ok(),
            ("Revision", _) => row.revision = text.parse().ok(),
            ("Version", _) => row.version = text.into(),
            ("RaftTerm", _) => row.term = number()?,
            ("Leader", _) => leader = number()?,
            ("Errors", _) => row.errors = value.trim_matches(['[', ']']).into(),
            ("Endpoint", _) => {
                row.endpoint = text.into();
                row.is_leader = leader == row.id;
                row.line = line.number;
                rows.push(std::mem::take(&mut row));
            }
            _ => {}
        }
    }
    Ok(if rows.is_empty() {
        Output::Members(members)
    } else {
        status_output(rows)
    })
}

/// Parses JSON: an object with `members` for `member list`, or an array for `endpoint status`.
fn parse_json_format(lines: &[&Line<'_>]) -> Result<Output, ParseError> {
    let text = Vec::from_iter(lines.iter().map(|line| line.trimmed())).join("\n");
    // Maps a line number in `text` to one in the input. They differ because the lines that etcdctl
    // wrote to standard error have been removed from `lines`.
    let input_line = |line: u32| lines[(line as usize).clamp(1, lines.len()) - 1].number;
    let root = parse_json(&text, 1).map_err(|line| ParseError::Malformed {
        line: input_line(line),
    })?;
    // `--hex` prints IDs as strings instead of numbers.
    let is_hex = ["\"member_id\":\"", "\"member_id\": \""]
        .iter()
        .any(|key| text.contains(key));
    let id_at = |entry: &YamlNode<'_>, path: &[&str]| {
        if is_hex {
            parse_hex(entry.text_at(path)?)
        } else {
            entry.parsed_at(path)
        }
    };
    let strings = |entry: &YamlNode<'_>, key: &str| -> Vec<String> {
        entry
            .list_at(&[key])
            .iter()
            .filter_map(YamlNode::text)
            .map(String::from)
            .collect()
    };
    let parse_status = |row: &YamlNode<'_>| {
        let status = row.at(&["Status"])?;
        let id = id_at(status, &["header", "member_id"])?;
        Some(StatusRow {
            endpoint: row.text_at(&["Endpoint"]).unwrap_or_default().into(),
            id,
            cluster_id: id_at(status, &["header", "cluster_id"]),
            revision: status.parsed_at(&["header", "revision"]),
            version: status.text_at(&["version"]).unwrap_or_default().into(),
            is_leader: id_at(status, &["leader"]) == Some(id),
            is_learner: status.parsed_at(&["isLearner"]).unwrap_or(false),
            term: status.parsed_at(&["raftTerm"]).unwrap_or(0),
            errors: strings(status, "errors").join(", "),
            line: input_line(row.line),
        })
    };
    let parse_member = |member: &YamlNode<'_>| {
        Some(MemberRow {
            id: id_at(member, &["ID"])?,
            name: member.text_at(&["name"]).unwrap_or_default().into(),
            peer_urls: strings(member, "peerURLs"),
            // With `--hex`, 3.5 misspells this key and omits `isLearner`.
            client_urls: [strings(member, "clientURLs"), strings(member, "clientURLS")].concat(),
            is_learner: member
                .parsed_at(&["isLearner"])
                .or((!is_hex).then_some(false)),
            line: input_line(member.line),
        })
    };

    let output = match &root.value {
        Value::List(rows) => rows
            .iter()
            .map(parse_status)
            .collect::<Option<_>>()
            .map(status_output),
        _ if root.at(&["header"]).is_some() => root
            .list_at(&["members"])
            .iter()
            .map(parse_member)
            .collect::<Option<_>>()
            .map(Output::Members),
        _ => None,
    };
    output.ok_or(ParseError::UnknownFormat)
}

fn parse_rows<T>(
    lines: &[&Line<'_>],
    parse_row: impl Fn(&str, u32) -> Option<T>,
) -> Result<Vec<T>, ParseError> {
    let parse_line = |line: &&Line<'_>| {
        parse_row(line.trimmed(), line.number).ok_or(ParseError::Malformed { line: line.number })
    };
    lines.iter().map(parse_line).collect()
}

/// Converts cells in the order of [`MEMBER_COLUMNS`].
fn member_row(cells: &[&str], line: u32) -> Option<MemberRow> {
    let [id, status, name, peer_urls, client_urls, rest @ ..] = cells else {
        return None;
    };
    let is_learner = match rest {
        [] => false,
        [is_learner] => is_learner.parse().ok()?,
        _ => return None,
    };
    let urls = |cell: &str| {
        cell.split(',')
            .map(str::trim)
            .filter(|url| !url.is_empty())
            .map(String::from)
            .collect()
    };
    let member = MemberRow {
        id: parse_hex(id)?,
        name: (*name).into(),
        peer_urls: urls(peer_urls),
        client_urls: urls(client_urls),
        is_learner: Some(is_learner),
        line,
    };
    let expected_status = if member.has_started() {
        "started"
    } else {
        "unstarted"
    };
    (*status == expected_status).then_some(member)
}

/// Converts cells in the order of [`STATUS_COLUMNS`]. etcdctl 3.6 adds four cells before
/// `IS LEADER` and two at the end.
fn status_row(cells: &[&str], line: u32) -> Option<StatusRow> {
    let leader_column = cells
        .iter()
        .position(|cell| matches!(*cell, "true" | "false"))?;
    let is_v3_6 = leader_column > LEADER_COLUMN;
    let extra_trailing_cells = if is_v3_6 { 2 } else { 0 };
    let end = cells.len().checked_sub(extra_trailing_cells)?;
    let [endpoint, id, version, ..] = cells else {
        return None;
    };
    let [is_leader, is_learner, term, _, _, errors @ ..] = cells.get(leader_column..end)? else {
        return None;
    };
    Some(StatusRow {
        endpoint: (*endpoint).into(),
        id: parse_hex(id)?,
        cluster_id: None,
        revision: None,
        version: (*version).into(),
        is_leader: is_leader.parse().ok()?,
        is_learner: is_learner.parse().ok()?,
        term: term.parse().ok()?,
        errors: errors.join(", ").trim().into(),
        line,
    })
}

fn status_output(rows: Vec<StatusRow>) -> Output {
    Output::Status {
        rows,
        unreachable: Vec::new(),
    }
}

fn split_cells<'t>(text: &'t str, separator: &str) -> Vec<&'t str> {
    text.split(separator).map(str::trim).collect()
}

fn table_cells(text: &str) -> Option<Vec<&str>> {
    Some(split_cells(text.strip_prefix('|')?.strip_suffix('|')?, "|"))
}

/// The given columns of a table row, which must have `width` cells.
fn select_cells<'t>(text: &'t str, width: usize, columns: &[usize]) -> Option<Vec<&'t str>> {
    let cells = table_cells(text).filter(|cells| cells.len() == width)?;
    Some(columns.iter().map(|&column| cells[column]).collect())
}

fn parse_hex(text: &str) -> Option<u64> {
    u64::from_str_radix(text, 16).ok()
}
