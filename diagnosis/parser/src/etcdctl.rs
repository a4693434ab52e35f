//! The observed state of an etcd cluster: its members, the health of its endpoints, and the errors
//! in its logs.

pub mod output;

use crate::observed::Fact;
use crate::phrases::Phrases;
use crate::redact::redact;
use crate::syntax::lines::Line;
use crate::syntax::prompt::command;
use crate::syntax::time::parse_timestamp;
use crate::syntax::yaml::parse_json;
use output::{MemberRow, Output, StatusRow};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// A member in `etcdctl member list`.
#[derive(Clone, Debug)]
pub struct Member {
    /// The name or, if the member has never started, its ID.
    pub name: String,
    /// The client URLs.
    pub endpoints: Vec<String>,
    /// Whether the member has ever started.
    pub started: bool,
    /// Whether it is a learner (a non-voting member).
    pub learner: bool,
    /// The 1-based input line.
    pub line: u32,
}

impl From<MemberRow> for Member {
    fn from(row: MemberRow) -> Member {
        Member {
            started: row.has_started(),
            name: if row.name.is_empty() {
                format!("{:x}", row.id)
            } else {
                row.name
            },
            endpoints: row.client_urls,
            learner: row.is_learner == Some(true),
            line: row.line,
        }
    }
}

/// An endpoint in `etcdctl endpoint status` or `endpoint health`.
#[derive(Clone, Debug, Default)]
pub struct Endpoint {
    /// The URL, without credentials.
    pub address: String,
    /// Whether it responded.
    pub up: bool,
    /// Whether it passed a health check, which requires quorum.
    pub healthy: bool,
    /// Whether it is the leader.
    pub is_leader: bool,
    /// Whether it reports that there is no leader.
    pub leaderless: bool,
    /// Whether it is a learner (a non-voting member).
    pub learner: bool,
    /// The 1-based input line.
    pub line: u32,
}

/// A member's view of its data in `etcdctl endpoint status -w json`.
#[derive(Clone, Debug)]
pub struct Replica {
    /// The URL, without credentials.
    pub address: String,
    /// The revision of its data.
    pub revision: u64,
    /// The 1-based input line.
    pub line: u32,
}

/// A series of leader elections in a log, none of which has produced a leader.
#[derive(Clone, Debug, Default)]
pub struct Elections {
    /// For how many seconds they have repeated at the latest term, or 0 if the log has no
    /// timestamps. Electing a leader advances the term, so none was elected in that time.
    pub stalled_secs: u64,
    /// The addresses of the peers that the member has failed to reach since they began.
    pub unreachable_peers: Vec<Fact<String>>,
    /// The peers that the member has asked for their votes.
    pub voters: Vec<Voter>,
    /// The 1-based input lines of the first and the latest election.
    pub lines: [u32; 2],
    /// The term of the latest election.
    term: u64,
    /// The Unix time of the first election at that term.
    term_start: Option<i64>,
    /// The ID of the first member that asked for votes.
    candidate: Option<u64>,
}

/// A member that a candidate has asked for its vote.
#[derive(Clone, Debug)]
pub struct Voter {
    /// The member ID.
    pub id: u64,
    /// The 1-based input lines of the first and the latest request.
    pub lines: [u32; 2],
    /// Whether it has granted or rejected any of the requests.
    pub has_answered: bool,
}

impl Elections {
    /// Reads a request for a vote, such as `1a [logterm: 2, index: 9] sent MsgVote request to 2b`,
    /// or an answer, such as `1a received MsgPreVoteResp from 2b` (etcd-io/raft, raft.go).
    fn read_vote(&mut self, action: &str, line: u32) -> Option<()> {
        let last_id = |text: &str| u64::from_str_radix(text.rsplit([' ', '"']).next()?, 16).ok();
        let request = action.split_once(" [logterm: ");
        let (start, _) = request.or_else(|| action.split_once(" received Msg"))?;
        let (candidate, id) = (last_id(start)?, last_id(action)?);
        // The logs of several members may be concatenated.
        if *self.candidate.get_or_insert(candidate) != candidate {
            return None;
        }
        let has_room = self.voters.len() < MAX_MENTIONED_MEMBERS;
        match self.voters.iter_mut().find(|voter| voter.id == id) {
            Some(voter) if request.is_some() => voter.lines[1] = line,
            Some(voter) => voter.has_answered = true,
            None if has_room && id != candidate => self.voters.push(Voter {
                id,
                lines: [line; 2],
                has_answered: request.is_none(),
            }),
            None => {}
        }
        Some(())
    }
}

/// A problem that a log line or an error message indicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// Two members belong to different clusters.
    ClusterIdMismatch,
    /// A member was removed from the cluster.
    MemberRemoved,
    /// A member has lost log entries that it had acknowledged.
    RaftLogLost,
    /// A member's `--initial-cluster` does not match the cluster's member list.
    MemberListMismatch,
    /// A membership change was rejected because it would lose quorum.
    ReconfigurationRejected,
    /// A leader election has started, and the log shows no winner.
    OpenElection,
    /// There is no leader, or requests time out.
    Unavailable,
}

/// Lowercase messages of etcd 3.3 to 3.6 (server/etcdserver, rafthttp, membership) and of the API
/// server.
const SYMPTOMS: &[(Symptom, &str)] = &[
    (Symptom::ClusterIdMismatch, "cluster id mismatch"),
    (Symptom::ClusterIdMismatch, "cluster-id mismatch"),
    (
        Symptom::MemberRemoved,
        "the member has been permanently removed from the cluster",
    ),
    (
        Symptom::MemberRemoved,
        "member has been removed from the cluster",
    ),
    (
        Symptom::RaftLogLost,
        "was the raft log corrupted, truncated, or lost",
    ),
    (Symptom::RaftLogLost, "has already been bootstrapped"),
    (Symptom::MemberListMismatch, "member count is unequal"),
    (Symptom::MemberListMismatch, "could not match member"),
    (
        Symptom::ReconfigurationRejected,
        "re-configuration failed due to not enough started members",
    ),
    (
        Symptom::ReconfigurationRejected,
        "etcdserver: unhealthy cluster",
    ),
    (Symptom::Unavailable, "etcdserver: no leader"),
    (Symptom::Unavailable, "etcdserver: request timed out"),
    (Symptom::Unavailable, "error: context deadline exceeded"),
    (
        Symptom::Unavailable,
        "error: rpc error: code = unknown desc = context deadline exceeded",
    ),
    (
        Symptom::Unavailable,
        "lost the tcp streaming connection with peer",
    ),
];

static SYMPTOM_PHRASES: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(SYMPTOMS.iter().map(|(_, text)| *text)));

/// The text that precedes a member's name or ID in a log line, most specific first.
const MEMBER_PREFIXES: &[&str] = &[
    "{Name:",
    "\"error\":\"member ",
    "\"local-member-name\":\"",
    "\"remote-peer-name\":\"",
    "\"remote-peer-id\":\"",
    "\"local-member-id\":\"",
    "\"name\":\"",
];

/// The maximum length of [`Etcd::mentioned_members`] and of the lists in [`Elections`].
const MAX_MENTIONED_MEMBERS: usize = 20;

/// Everything that the input shows about etcd.
#[derive(Clone, Debug, Default)]
pub struct Etcd {
    /// The last member list.
    pub members: Vec<Member>,
    /// The last result for each endpoint.
    pub endpoints: Vec<Endpoint>,
    /// The number of `--endpoints` on the command line, or 0 if the input does not show it.
    pub requested_endpoints: usize,
    /// Each symptom, with the line of its first occurrence.
    pub symptoms: Vec<(Symptom, u32)>,
    /// The member names and IDs that appear in the logs.
    pub mentioned_members: Vec<String>,
    /// The addresses of the leaders, if one `endpoint status` output shows more than one.
    pub competing_leaders: Vec<String>,
    /// The members by cluster ID, if one `endpoint status` output shows more than one ID.
    pub competing_clusters: BTreeMap<u64, Vec<Replica>>,
    /// The elections at the end of the log, if they have produced no leader.
    pub open_elections: Option<Elections>,
    /// The highest term in which the log shows a leader.
    leader_term: u64,
}

impl Etcd {
    /// Whether the input shows nothing about etcd.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.members.is_empty() && self.endpoints.is_empty() && self.symptoms.is_empty()
    }

    /// Reports an election that never ended as [`Symptom::OpenElection`], and marks the endpoints
    /// of learners. Call this after the whole input has been read.
    pub(crate) fn finalize(&mut self) {
        if let Some(Elections { lines, .. }) = self.open_elections {
            self.add_symptom(Symptom::OpenElection, lines[0]);
        }
        // `endpoint health` does not identify learners, so look them up in the member list.
        for endpoint in &mut self.endpoints {
            endpoint.learner |= self
                .members
                .iter()
                .any(|member| member.learner && member.endpoints.contains(&endpoint.address));
        }
    }

    /// Counts the `--endpoints` of an etcdctl command line.
    pub(crate) fn read_command(&mut self, command: &str) {
        if !command.contains("etcdctl") {
            return;
        }
        let Some((_, rest)) = command.split_once("--endpoints") else {
            return;
        };
        let list = rest
            .trim_start_matches(['=', ' ', '"', '\''])
            .split([' ', '"', '\''])
            .next()
            .unwrap_or_default();
        self.requested_endpoints = list
            .split(',')
            .filter(|address| !address.is_empty())
            .count();
    }

    /// Reads the [`Output`] at the start of `lines`. Returns its number of lines, or 0 if there is
    /// none.
    pub(crate) fn read_output(&mut self, lines: &[Line<'_>]) -> usize {
        let Some(first) = lines
            .first()
            .filter(|line| output::starts_output(&line.text))
        else {
            return 0;
        };
        // `-w fields` separates its records by blank lines.
        let is_field = |line: &Line<'_>| line.trimmed().starts_with('"');
        let is_part_of_output = |&index: &usize| {
            let text = &lines[index].text;
            (!text.is_empty() && command(text).is_none())
                || (is_field(first) && lines.get(index + 1).is_some_and(is_field))
        };
        let length = (0..lines.len()).take_while(is_part_of_output).count();
        match output::parse_lines(&lines[..length]) {
            Ok(Output::Members(rows)) => {
                self.members = rows.into_iter().map(Member::from).collect()
            }
            Ok(Output::Status { rows, unreachable }) => {
                for row in unreachable {
                    self.add_health(&row.endpoint, false, row.line);
                }
                self.add_statuses(rows, first.number);
            }
            Ok(Output::Health(rows)) => {
                for row in rows {
                    self.add_health(&row.endpoint, row.healthy, row.line);
                }
            }
            Err(_) => return 0,
        }
        length
    }

    /// Reads a single health result or log line. Returns `false` if the line is not about etcd.
    pub(crate) fn read_line(&mut self, text: &str, line: u32) -> bool {
        let text = text.trim();
        // `endpoint health -w json`
        if text.starts_with("[{\"endpoint\":") {
            let Ok(rows) = parse_json(text, line) else {
                return false;
            };
            for row in rows.list() {
                if let Some(address) = row.text_at(&["endpoint"])
                    && let Some(healthy) = row.parsed_at(&["health"])
                {
                    self.add_health(address, healthy, line);
                }
            }
            return true;
        }
        for (separator, healthy) in [(" is healthy: ", true), (" is unhealthy: ", false)] {
            if let Some((subject, _)) = text.split_once(separator)
                && let Some(address) = endpoint_in(subject)
            {
                self.add_health(address, healthy, line);
                return true;
            }
        }
        if let Some(address) = output::unreachable_endpoint(text) {
            self.add_health(address, false, line);
            return true;
        }

        let is_log =
            text.contains("{\"level\"") || text.contains("etcdserver") || text.contains("raft");
        if is_log {
            self.add_mentioned_members(text);
            self.add_unreachable_peer(text, line);
        }
        if self.read_election(text, line) {
            return true;
        }
        let symptom = SYMPTOM_PHRASES
            .matches(text)
            .first()
            .and_then(|index| SYMPTOMS.get(*index));
        let Some((symptom, _)) = symptom else {
            return is_log;
        };
        self.add_symptom(*symptom, line);
        true
    }

    /// Reads a log line that is part of an election. Returns `false` for any other line.
    fn read_election(&mut self, text: &str, line: u32) -> bool {
        let Some((action, rest)) = text.split_once(" at term") else {
            return false;
        };
        let digits = rest
            .trim_start()
            .split(|c: char| !c.is_ascii_digit())
            .next();
        let term = digits.and_then(|digits| digits.parse().ok()).unwrap_or(0);
        let is_request = action.contains("Vote request to ");
        if is_request || action.ends_with("is starting a new election") {
            // A later term has had a leader already, so the log is not in chronological order.
            if term < self.leader_term {
                return true;
            }
            let time = text
                .split_once("\"ts\":\"")
                .and_then(|(_, rest)| parse_timestamp(rest.split('"').next()?));
            let elections = self.open_elections.get_or_insert_with(|| Elections {
                lines: [line; 2],
                ..Elections::default()
            });
            if is_request {
                elections.term = elections.term.max(term);
                elections.read_vote(action, line);
                return true;
            }
            if elections.term != term || elections.term_start.is_none() {
                (elections.term, elections.term_start) = (term, time);
            }
            elections.lines[1] = line;
            elections.stalled_secs = time
                .zip(elections.term_start)
                .and_then(|(time, start)| u64::try_from(time - start).ok())
                .unwrap_or(0);
        } else if let Some(elections) = &mut self.open_elections
            && action.contains("VoteResp ")
        {
            elections.read_vote(action, line);
        } else if action.ends_with(" became leader")
            || action.contains(" elected leader ")
            || action.contains(" changed leader ")
        {
            self.leader_term = self.leader_term.max(term);
            // A leader of an earlier term does not end the election. Such a line can appear if the
            // logs of several members are concatenated.
            self.open_elections
                .take_if(|elections| elections.term <= term);
        } else {
            return false;
        }
        true
    }

    /// Records the peer in a log line that reports a failed probe, if an election is open.
    fn add_unreachable_peer(&mut self, text: &str, line: u32) {
        if let Some(elections) = &mut self.open_elections
            && let Some((_, error)) = (text.split_once("prober detected unhealthy status"))
                .or_else(|| text.split_once("health check for peer "))
            && let Some((_, rest)) = error.split_once("dial tcp ")
            && let Some((address, _)) = rest.split_once(": ")
        {
            let address = redact(address);
            let peers = &mut elections.unreachable_peers;
            let is_known = peers.iter().any(|peer| peer.value == address);
            if !is_known && peers.len() < MAX_MENTIONED_MEMBERS {
                peers.push(Fact::new(address, line));
            }
        }
    }

    fn add_symptom(&mut self, symptom: Symptom, line: u32) {
        match self
            .symptoms
            .iter_mut()
            .find(|(known, _)| *known == symptom)
        {
            Some((_, first_line)) => *first_line = line.min(*first_line),
            None => self.symptoms.push((symptom, line)),
        }
    }

    fn add_statuses(&mut self, rows: Vec<StatusRow>, first_line: u32) {
        let leaders = Vec::from_iter(rows.iter().filter(|row| row.is_leader));
        // A cluster has only one leader, so different leaders indicate different clusters.
        if leaders.iter().any(|leader| leader.id != leaders[0].id) {
            self.add_symptom(Symptom::ClusterIdMismatch, first_line);
            self.competing_leaders = leaders.iter().map(|row| redact(&row.endpoint)).collect();
        }
        let mut clusters: BTreeMap<u64, Vec<Replica>> = BTreeMap::new();
        for row in &rows {
            if let (Some(id), Some(revision)) = (row.cluster_id, row.revision) {
                clusters.entry(id).or_default().push(Replica {
                    address: redact(&row.endpoint),
                    revision,
                    line: row.line,
                });
            }
        }
        if clusters.len() > 1 {
            self.add_symptom(Symptom::ClusterIdMismatch, first_line);
            self.competing_clusters = clusters;
        }
        for row in rows {
            self.add_endpoint(Endpoint {
                address: row.endpoint,
                up: true,
                // `endpoint status` does not run a health check.
                healthy: false,
                is_leader: row.is_leader,
                leaderless: row.errors.contains("no leader"),
                learner: row.is_learner,
                line: row.line,
            });
        }
    }

    fn add_health(&mut self, address: &str, healthy: bool, line: u32) {
        self.add_endpoint(Endpoint {
            address: address.into(),
            up: healthy,
            healthy,
            line,
            ..Endpoint::default()
        });
    }

    /// Records an endpoint, replacing any earlier result for it.
    fn add_endpoint(&mut self, mut endpoint: Endpoint) {
        endpoint.address = redact(&endpoint.address);
        self.endpoints
            .retain(|earlier| earlier.address != endpoint.address);
        self.endpoints.push(endpoint);
    }

    /// Records the member names and IDs in a log line.
    fn add_mentioned_members(&mut self, text: &str) {
        for prefix in MEMBER_PREFIXES {
            let Some((_, rest)) = text.split_once(prefix) else {
                continue;
            };
            let name: String = rest
                .chars()
                .take_while(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '.' | '_'))
                .collect();
            let known = &mut self.mentioned_members;
            if !name.is_empty() && !known.contains(&name) && known.len() < MAX_MENTIONED_MEMBERS {
                known.push(name);
            }
        }
    }
}

/// Returns the endpoint that precedes `is healthy` or `is unhealthy`, or `None` if those words are
/// part of a sentence from another tool.
fn endpoint_in(subject: &str) -> Option<&str> {
    match subject.rsplit_once(' ') {
        None => Some(subject),
        // The v2 `cluster-health` command prints an ID instead of an address.
        Some(("member", id)) => Some(id),
        Some((_, address)) => address.contains(':').then_some(address),
    }
}
