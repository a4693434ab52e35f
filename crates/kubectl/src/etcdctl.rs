//! What was said about etcd: its members, who of them answers, and what their logs complain of.

use crate::phrases::Phrases;
use crate::syntax::json::Json;
use crate::syntax::lines::Line;
use std::collections::HashSet;
use std::sync::LazyLock;
use tsunagu_model::quorum::paste::{self, Pasted};

/// A member as `etcdctl member list` has it.
#[derive(Clone, Debug)]
pub struct Member {
    /// Its name, or its id while it was never started.
    pub name: String,
    /// Where clients reach it.
    pub endpoints: Vec<String>,
    /// Whether it was ever started.
    pub started: bool,
    /// Whether it has no vote.
    pub learner: bool,
    /// Where it stands.
    pub line: u32,
}

/// An endpoint that was asked.
#[derive(Clone, Debug)]
pub struct Endpoint {
    /// Its address.
    pub address: String,
    /// Whether it answered.
    pub up: bool,
    /// Whether a write through it succeeded, which only a majority can do.
    pub writes: bool,
    /// Whether it leads.
    pub leads: bool,
    /// Whether it says that nobody leads.
    pub leaderless: bool,
    /// Whether it has no vote.
    pub learner: bool,
    /// Where it stands.
    pub line: u32,
}

/// What a log or a refusal says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Complaint {
    /// Two members belong to different clusters.
    OtherCluster,
    /// A member is not in the list any more.
    Removed,
    /// A member has lost what it had acknowledged.
    LostLog,
    /// The list that a member was started with is not that of the cluster.
    OtherList,
    /// A change of the members was refused: too few would be left.
    TooFewStarted,
    /// Nobody leads, or nobody answers in time.
    NoAnswer,
}

/// Fixed words of etcd 3.3 to 3.6 (server/etcdserver, rafthttp, membership) and of the API server.
const COMPLAINTS: &[(Complaint, &str)] = &[
    (Complaint::OtherCluster, "cluster id mismatch"),
    (Complaint::OtherCluster, "cluster-id mismatch"),
    (Complaint::Removed, "the member has been permanently removed from the cluster"),
    (Complaint::Removed, "member has been removed from the cluster"),
    (Complaint::LostLog, "was the raft log corrupted, truncated, or lost"),
    (Complaint::OtherList, "member count is unequal"),
    (Complaint::OtherList, "has already been bootstrapped"),
    (Complaint::OtherList, "could not match member"),
    (Complaint::TooFewStarted, "re-configuration failed due to not enough started members"),
    (Complaint::TooFewStarted, "etcdserver: unhealthy cluster"),
    (Complaint::NoAnswer, "etcdserver: no leader"),
    (Complaint::NoAnswer, "etcdserver: request timed out"),
    (Complaint::NoAnswer, "error: context deadline exceeded"),
    (Complaint::NoAnswer, "error: rpc error: code = unknown desc = context deadline exceeded"),
    (Complaint::NoAnswer, "lost the tcp streaming connection with peer"),
    (Complaint::NoAnswer, "is starting a new election at term"),
];

static WORDS: LazyLock<Phrases> = LazyLock::new(|| Phrases::new(COMPLAINTS.iter().map(|(_, words)| *words)));

/// Keys of JSON logs whose values name who is meant, the one that speaks first.
const WHO: &[&str] = &[
    "{Name:",
    "\"error\":\"member ",
    "\"local-member-name\":\"",
    "\"remote-peer-name\":\"",
    "\"remote-peer-id\":\"",
    "\"local-member-id\":\"",
    "\"name\":\"",
];

/// Everything about etcd.
#[derive(Clone, Debug, Default)]
pub struct Etcd {
    /// Its members.
    pub members: Vec<Member>,
    /// The endpoints that were asked.
    pub endpoints: Vec<Endpoint>,
    /// How many endpoints a command asked; 0 when that was not seen.
    pub asked: usize,
    /// What was complained of, each once, with where it stands.
    pub complaints: Vec<(Complaint, u32)>,
    /// Whom the logs name.
    pub named: Vec<String>,
}

impl Etcd {
    /// Whether nothing was said.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.members.is_empty() && self.endpoints.is_empty() && self.complaints.is_empty()
    }

    /// A check of health does not say who is a learner; the list does.
    pub(crate) fn settle(&mut self) {
        for endpoint in &mut self.endpoints {
            endpoint.learner |=
                self.members.iter().any(|one| one.learner && one.endpoints.contains(&endpoint.address));
        }
    }

    /// What a command asked for tells how many members there are.
    pub(crate) fn command(&mut self, command: &str) {
        let Some((_, rest)) = command.split_once("--endpoints").filter(|_| command.contains("etcdctl"))
        else {
            return;
        };
        let list =
            rest.trim_start_matches(['=', ' ', '"', '\'']).split([' ', '"', '\'']).next().unwrap_or_default();
        self.asked = list.split(',').filter(|address| !address.is_empty()).count();
    }

    /// Takes a line over, if it is about etcd.
    pub(crate) fn take(&mut self, line: &str, number: u32) -> bool {
        let bare = line.trim();
        // `endpoint health -w json`
        if bare.starts_with("[{\"endpoint\":") {
            let lines = [Line { number, text: bare.into() }];
            for row in Json::new(&lines, (0, 0)).value(0).list() {
                if let (Some(address), Some(up)) = (row.text_at(&["endpoint"]), row.parsed_at(&["health"])) {
                    self.endpoint(address, up, number);
                    self.writes(up);
                }
            }
            return true;
        }
        let health = |up| bare.split_once(if up { " is healthy: " } else { " is unhealthy: " });
        for up in [true, false] {
            if let Some((address, _)) = health(up) {
                self.endpoint(address.trim_start_matches("member "), up, number);
                self.writes(up);
                return true;
            }
        }
        if let Some(rest) = bare.strip_prefix("Failed to get the status of endpoint ") {
            self.endpoint(rest.split(' ').next().unwrap_or_default(), false, number);
            return true;
        }
        let log = bare.contains("{\"level\"") || bare.contains("etcdserver") || bare.contains("raft");
        if log {
            self.name(bare);
        }
        let complaint = WORDS.of(bare).first().and_then(|at| COMPLAINTS.get(*at));
        let Some((complaint, _)) = complaint else { return log };
        if !self.complaints.iter().any(|(known, _)| known == complaint) {
            self.complaints.push((*complaint, number));
        }
        true
    }

    fn writes(&mut self, writes: bool) {
        if let Some(last) = self.endpoints.last_mut() {
            last.writes = writes;
        }
    }

    fn endpoint(&mut self, address: &str, up: bool, line: u32) {
        let address = crate::redact::redact(address);
        self.endpoints.retain(|other| other.address != address);
        self.endpoints.push(Endpoint {
            address,
            up,
            writes: false,
            leads: false,
            leaderless: false,
            learner: false,
            line,
        });
    }

    fn name(&mut self, line: &str) {
        for key in WHO {
            let Some((_, rest)) = line.split_once(key) else { continue };
            let name: String = rest
                .chars()
                .take_while(|letter| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '.' | '_'))
                .collect();
            if !name.is_empty() && !self.named.contains(&name) && self.named.len() < 20 {
                self.named.push(name);
            }
        }
    }

    /// Takes the output of `etcdctl member list`, `endpoint status` or `endpoint health` over that
    /// begins at a line, and says how many lines it has.
    pub(crate) fn block(&mut self, lines: &[Line<'_>]) -> usize {
        let Some(first) = lines.first().filter(|line| begins(&line.text)) else { return 0 };
        // `-w fields` has blank lines inside.
        let fields = |line: &Line<'_>| line.text.trim_start().starts_with('"');
        let inside = |at: usize| {
            !lines[at].text.is_empty() && crate::syntax::prompt::command(&lines[at].text).is_none()
                || (fields(first) && lines.get(at + 1).is_some_and(fields))
        };
        let length = (0..lines.len()).take_while(|at| inside(*at)).count();
        let text: Vec<&str> = lines[..length].iter().map(|line| &*line.text).collect();
        if let Some(rows) = health_table(&text) {
            for (at, address, up) in rows {
                self.endpoint(address, up, lines[at].number);
                self.writes(up);
            }
            return length;
        }
        let found = |name: &str| {
            text.iter()
                .position(|line| !name.is_empty() && line.contains(name))
                .map_or(first.number, |at| lines[at].number)
        };
        match paste::read(&text.join("\n")) {
            Ok(Pasted::Members(members)) => {
                self.members = members
                    .iter()
                    .map(|member| {
                        let id = format!("{:x}", member.id);
                        let name = if member.name.is_empty() { id.clone() } else { member.name.clone() };
                        let line = if member.name.is_empty() { found(&id) } else { found(&member.name) };
                        Member {
                            name,
                            endpoints: member.client_urls.clone(),
                            started: member.started(),
                            learner: member.learner == Some(true),
                            line,
                        }
                    })
                    .collect();
            }
            Ok(Pasted::Status { rows, silent }) => {
                for address in silent {
                    self.endpoint(&address, false, found(&address));
                }
                if rows.iter().filter(|row| row.leads).map(|row| row.id).collect::<HashSet<_>>().len() > 1 {
                    self.complaints.push((Complaint::OtherCluster, first.number));
                    self.named.extend(rows.iter().filter(|row| row.leads).map(|row| row.endpoint.clone()));
                }
                for row in rows {
                    let line = found(&row.endpoint);
                    self.endpoint(&row.endpoint, true, line);
                    if let Some(new) = self.endpoints.last_mut() {
                        (new.leads, new.learner) = (row.leads, row.learner);
                        new.leaderless = row.errors.contains("no leader");
                    }
                }
            }
            _ => return 0,
        }
        length
    }
}

/// Whether a line begins an output of etcdctl in any of its forms.
pub(crate) fn begins(line: &str) -> bool {
    let bare = line.trim_start();
    let cells: Vec<&str> = bare.split(", ").collect();
    let simple = cells.len() >= 4
        && (matches!(cells[1], "started" | "unstarted")
            || (cells.len() >= 9
                && cells[2].starts_with(|letter: char| letter.is_ascii_digit())
                && cells[0].contains(':')));
    simple
        || bare.starts_with("+--")
        || ["\"ClusterID\" : ", "\"ID\" : ", "\"MemberID\" : "].iter().any(|key| bare.starts_with(key))
        || (bare.starts_with(['{', '['])
            && ["\"cluster_id\"", "\"Endpoint\"", "\"peerURLs\""].iter().any(|key| bare.contains(key)))
}

/// The rows of `endpoint health -w table`: line, endpoint, and whether it is healthy.
fn health_table<'t>(lines: &[&'t str]) -> Option<Vec<(usize, &'t str, bool)>> {
    let cells = |line: &'t str| line.trim().trim_matches('|').split('|').map(str::trim).collect::<Vec<_>>();
    let head = lines.iter().position(|line| line.contains("ENDPOINT") && line.contains("HEALTH"))?;
    let rows = lines.iter().enumerate().skip(head + 1).filter(|(_, line)| line.trim_start().starts_with('|'));
    Some(
        rows.filter_map(|(at, line)| Some((at, *cells(line).first()?, *cells(line).get(1)? == "true")))
            .collect(),
    )
}
