//! Parses the output of `etcdctl member list`, `endpoint status` and `endpoint health`.
//!
//! Standard error may be mixed in, because the text is often copied from a terminal.

mod formats;

use crate::syntax::lines::{Line, clean};
use std::collections::HashSet;

/// The maximum size of an output, in bytes.
pub const MAX_BYTES: usize = 4 << 20;

/// The output of one command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// `etcdctl member list`.
    Members(Vec<MemberRow>),
    /// `etcdctl endpoint status`.
    Status {
        /// The endpoints that responded.
        rows: Vec<StatusRow>,
        /// The endpoints that standard error reports as unreachable.
        unreachable: Vec<HealthRow>,
    },
    /// `etcdctl endpoint health -w table`.
    Health(Vec<HealthRow>),
}

/// A member in `member list`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemberRow {
    /// The member ID.
    pub id: u64,
    /// Empty if the member has never started.
    pub name: String,
    /// The URLs on which other members reach it.
    pub peer_urls: Vec<String>,
    /// The URLs on which clients reach it. Empty if the member has never started.
    pub client_urls: Vec<String>,
    /// `None` if unknown: with `-w json --hex`, etcdctl 3.5 omits the field even for learners.
    pub is_learner: Option<bool>,
    /// The 1-based input line.
    pub line: u32,
}

impl MemberRow {
    /// Whether the member has ever started, which is when it publishes its name and client URLs.
    #[must_use]
    pub fn has_started(&self) -> bool {
        !self.name.is_empty() || !self.client_urls.is_empty()
    }
}

/// An endpoint in `endpoint status`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusRow {
    /// The endpoint that was queried.
    pub endpoint: String,
    /// The ID of the member that responded.
    pub id: u64,
    /// The ID of the member's cluster. Only the `json` and `fields` formats show it.
    pub cluster_id: Option<u64>,
    /// The revision of the member's data. Only the `json` and `fields` formats show it.
    pub revision: Option<u64>,
    /// The etcd version.
    pub version: String,
    /// Whether the member is the leader.
    pub is_leader: bool,
    /// Whether the member is a learner. A learner keeps reporting the old leader after quorum is
    /// lost.
    pub is_learner: bool,
    /// The Raft term. It does not advance during failed pre-votes.
    pub term: u64,
    /// The errors that the member reports, such as `etcdserver: no leader`.
    pub errors: String,
    /// The 1-based input line.
    pub line: u32,
}

/// The result of checking an endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HealthRow {
    /// The endpoint that was checked.
    pub endpoint: String,
    /// Whether the check succeeded.
    pub healthy: bool,
    /// The 1-based input line.
    pub line: u32,
}

/// An error from parsing an [`Output`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseError {
    /// There is no output.
    Empty,
    /// The text is larger than [`MAX_BYTES`].
    TooLong,
    /// etcdctl timed out. Without quorum, even `member list` times out in etcd 3.5, whereas 3.4
    /// prints the local list.
    TimedOut,
    /// etcdctl failed with this message.
    CommandFailed(String),
    /// The text is in none of the known formats.
    UnknownFormat,
    /// The format is known, but a line does not conform to it.
    Malformed {
        /// The 1-based input line.
        line: u32,
    },
    /// The output has no rows.
    NoRows,
}

/// Parses the output of one command, in the `simple`, `table`, `fields` or `json` format.
///
/// # Errors
/// Returns an error if the text is not in one of these formats, or only shows that the command
/// failed.
pub fn parse(text: &str) -> Result<Output, ParseError> {
    parse_lines(&clean(text))
}

pub(super) fn parse_lines(lines: &[Line<'_>]) -> Result<Output, ParseError> {
    if lines.iter().map(|line| line.text.len()).sum::<usize>() > MAX_BYTES {
        return Err(ParseError::TooLong);
    }
    let mut stdout = Vec::new();
    let mut unreachable = Vec::new();
    let mut error = None;
    for line in lines {
        let text = line.trimmed();
        let is_command =
            stdout.is_empty() && (text.contains("etcdctl ") || text.contains("kubectl "));
        let is_noise = text.is_empty() || text == "---" || text.starts_with("{\"level\":");
        if let Some(endpoint) = unreachable_endpoint(text) {
            unreachable.push(HealthRow {
                endpoint: endpoint.into(),
                healthy: false,
                line: line.number,
            });
        } else if let Some(message) = text.strip_prefix("Error: ") {
            error = error.or(Some(message));
        } else if !is_command && !is_noise {
            stdout.push(line);
        }
    }

    if stdout.is_empty() {
        return Err(match error {
            Some(error) if !error.contains("deadline exceeded") => {
                ParseError::CommandFailed(error.into())
            }
            None if unreachable.is_empty() => ParseError::Empty,
            _ => ParseError::TimedOut,
        });
    }
    match formats::parse(&stdout)? {
        Output::Members(members) if members.is_empty() => Err(ParseError::NoRows),
        Output::Members(mut members) => {
            // The input may contain the list several times, for example once from each member.
            // An ID of 0 does not identify a member, so such rows are all kept.
            let mut ids = HashSet::new();
            members.retain(|member| member.id == 0 || ids.insert(member.id));
            Ok(Output::Members(members))
        }
        Output::Status { rows, .. } if !rows.is_empty() => Ok(Output::Status { rows, unreachable }),
        Output::Status { .. } if unreachable.is_empty() => Err(ParseError::NoRows),
        Output::Status { .. } => Err(ParseError::TimedOut),
        health @ Output::Health(_) => Ok(health),
    }
}

/// The endpoint in the message that `endpoint status` prints on standard error.
pub(super) fn unreachable_endpoint(line: &str) -> Option<&str> {
    line.strip_prefix("Failed to get the status of endpoint ")?
        .split(' ')
        .next()
}

/// Whether a line looks like the start of an [`Output`].
pub(crate) fn starts_output(line: &str) -> bool {
    let text = line.trim_start();
    let is_simple = match Vec::from_iter(text.split(", "))[..] {
        [_, "started" | "unstarted", _, _, ..] => true,
        // A status row has at least nine cells, not counting `ERRORS`.
        [endpoint, _, version, ref rest @ ..] => {
            rest.len() >= 6
                && endpoint.contains(':')
                && version.starts_with(|first: char| first.is_ascii_digit())
        }
        _ => false,
    };
    let is_fields = ["\"ClusterID\" : ", "\"ID\" : ", "\"MemberID\" : "]
        .iter()
        .any(|key| text.starts_with(key));
    let is_json = text.starts_with(['{', '['])
        && ["\"cluster_id\"", "\"Endpoint\"", "\"peerURLs\""]
            .iter()
            .any(|key| text.contains(key));
    is_simple || is_fields || is_json || text.starts_with("+--")
}
