//! What each command of etcdctl prints.
//!
//! JSON is put together as text, because a `Value` would sort its fields.

use super::VERSION;
use super::client::{DEADLINE, EtcdClient, ListedMember, MemberStatus, client_url, peer_url};
use serde_json::json;
use tsunagu_printer::etcd::{MEMBER_COLUMNS, STATUS_COLUMNS, table};

const CLUSTER_ID: u64 = 0x5c1e_7a90_b3d2_4f68;
const HEALTH_COLUMNS: [&str; 4] = ["ENDPOINT", "HEALTH", "TOOK", "ERROR"];
const NO_LEADER: &str = "etcdserver: no leader";

/// The result of a command, in all formats.
#[derive(Default)]
pub(super) struct EtcdReport {
    /// The headers of its table. There are none if the command has no result.
    columns: &'static [&'static str],
    entries: Vec<ReportEntry>,
    /// The `header` of the JSON output, if that output is an object and not just a list of entries.
    json_header: Option<String>,
    /// The lines about requests that have failed.
    pub(super) errors: String,
    /// Why the command as a whole has failed.
    pub(super) failure: Option<String>,
    /// The number of requests that time out, one after the other.
    pub(super) timeouts: u64,
}

/// A member or an endpoint, for `-w simple`, `-w table` and `-w json`.
struct ReportEntry {
    line: String,
    cells: Vec<String>,
    json: String,
}

impl EtcdReport {
    /// Returns the standard output for a value of `--write-out`, unless that is not simulated.
    pub(super) fn render(&self, format: &str) -> Option<String> {
        let entries = self.entries.iter();
        let lines = match format {
            "simple" => entries.map(|entry| entry.line.clone()).collect(),
            "table" | "json" if self.columns.is_empty() => Vec::new(),
            "table" => {
                let rows: Vec<Vec<String>> = entries.map(|entry| entry.cells.clone()).collect();
                table(self.columns, &rows)
            }
            "json" => vec![self.json()],
            _ => return None,
        };
        Some(lines.into_iter().map(|line| line + "\n").collect())
    }

    fn json(&self) -> String {
        let entries: Vec<&str> = self.entries.iter().map(|entry| &*entry.json).collect();
        let list = entries.join(",");
        match &self.json_header {
            Some(header) => format!(r#"{{"header":{header},"members":[{list}]}}"#),
            None => format!("[{list}]"),
        }
    }
}

impl ReportEntry {
    /// Returns an entry whose simple format is its cells.
    fn new(cells: &[&str], json: String) -> ReportEntry {
        ReportEntry {
            line: cells.join(", "),
            cells: cells.iter().map(|cell| (*cell).into()).collect(),
            json,
        }
    }
}

/// `member list`, which needs a member that has a leader.
pub(super) fn member_list(client: &EtcdClient<'_>) -> EtcdReport {
    let Some(MemberStatus { id, term, .. }) = client.serving_member() else {
        return timed_out(client, DEADLINE.into());
    };
    EtcdReport {
        columns: &MEMBER_COLUMNS,
        entries: client.members().iter().map(member_entry).collect(),
        json_header: Some(format!(
            r#"{{"cluster_id":{CLUSTER_ID},"member_id":{id},"raft_term":{term}}}"#
        )),
        ..EtcdReport::default()
    }
}

/// `endpoint status`, which asks one endpoint after the other.
pub(super) fn status(client: &EtcdClient<'_>) -> EtcdReport {
    let mut report = EtcdReport {
        columns: &STATUS_COLUMNS,
        ..EtcdReport::default()
    };
    for endpoint in &client.endpoints {
        if let Some(status) = client.status(endpoint) {
            report.entries.push(status_entry(endpoint, &status));
        } else {
            // All requests share one connection, which is named after the first endpoint.
            report.errors += &client.warning(&client.endpoints[0]);
            report.errors +=
                &format!("Failed to get the status of endpoint {endpoint} ({DEADLINE})\n");
            report.timeouts += 1;
        }
    }
    report
}

/// `endpoint health`, which asks all endpoints at once, and lists them as they answer.
pub(super) fn health(client: &EtcdClient<'_>) -> EtcdReport {
    let endpoints = client.endpoints.iter().map(String::as_str);
    let (healthy, unhealthy): (Vec<&str>, Vec<&str>) =
        endpoints.partition(|endpoint| client.is_healthy(endpoint));

    let mut report = EtcdReport {
        columns: &HEALTH_COLUMNS,
        entries: healthy.into_iter().map(healthy_entry).collect(),
        ..EtcdReport::default()
    };
    for endpoint in unhealthy {
        report.entries.push(unhealthy_entry(endpoint));
        report.errors += &client.warning(endpoint);
        report.failure = Some("unhealthy cluster".into());
        report.timeouts = 1;
    }
    report
}

/// Runs a command with `--cluster`, which first takes the endpoints from the list of members.
pub(super) fn for_cluster(
    mut client: EtcdClient<'_>,
    command: fn(&EtcdClient<'_>) -> EtcdReport,
) -> EtcdReport {
    if client.serving_member().is_none() {
        let failure =
            format!("failed to fetch endpoints from etcd cluster member list: {DEADLINE}");
        return timed_out(&client, failure);
    }
    let members = client.members().into_iter();
    client.endpoints = members.map(|member| client_url(member.node)).collect();
    command(&client)
}

/// Returns the report of a command that has found no member with a leader.
fn timed_out(client: &EtcdClient<'_>, failure: String) -> EtcdReport {
    EtcdReport {
        errors: client.warning(&client.endpoints[0]),
        failure: Some(failure),
        timeouts: 1,
        ..EtcdReport::default()
    }
}

fn member_entry(&ListedMember { id, name, node }: &ListedMember<'_>) -> ReportEntry {
    let (peer, client) = (peer_url(node), client_url(node));
    let is_learner = "false";
    ReportEntry::new(
        &[
            &format!("{id:x}"),
            "started",
            name,
            &peer,
            &client,
            is_learner,
        ],
        format!(r#"{{"ID":{id},"name":"{name}","peerURLs":["{peer}"],"clientURLs":["{client}"]}}"#),
    )
}

fn status_entry(endpoint: &str, status: &MemberStatus) -> ReportEntry {
    let is_leader = status.leader == Some(status.id);
    let is_learner = "false";
    let index = status.revision.to_string();
    let error = if status.leader.is_some() {
        ""
    } else {
        NO_LEADER
    };
    let cells = [
        endpoint,
        &format!("{:x}", status.id),
        VERSION,
        "2.1 MB",
        &is_leader.to_string(),
        is_learner,
        &status.term.to_string(),
        &index,
        &index,
        error,
    ];
    let json = format!(
        r#"{{"Endpoint":{},"Status":{}}}"#,
        json!(endpoint),
        status_json(status)
    );
    ReportEntry::new(&cells, json)
}

fn status_json(status: &MemberStatus) -> String {
    let MemberStatus {
        id,
        term,
        revision,
        leader,
    } = status;
    let header = format!(
        r#"{{"cluster_id":{CLUSTER_ID},"member_id":{id},"revision":{revision},"raft_term":{term}}}"#
    );

    let mut json = format!(r#"{{"header":{header},"version":"{VERSION}","dbSize":2097152,"#);
    if let Some(leader) = leader {
        json += &format!(r#""leader":{leader},"#);
    }
    json += &format!(r#""raftIndex":{revision},"raftTerm":{term},"raftAppliedIndex":{revision},"#);
    if leader.is_none() {
        json += &format!(r#""errors":["{NO_LEADER}"],"#);
    }
    json + r#""dbSizeInUse":1048576}"#
}

fn healthy_entry(endpoint: &str) -> ReportEntry {
    let took = "3.152211ms";
    let quoted = json!(endpoint);
    ReportEntry {
        line: format!("{endpoint} is healthy: successfully committed proposal: took = {took}"),
        cells: [endpoint, "true", took, ""].map(String::from).into(),
        json: format!(r#"{{"endpoint":{quoted},"health":true,"took":"{took}"}}"#),
    }
}

fn unhealthy_entry(endpoint: &str) -> ReportEntry {
    let took = "5.000293741s";
    let quoted = json!(endpoint);
    ReportEntry {
        line: format!("{endpoint} is unhealthy: failed to commit proposal: {DEADLINE}"),
        cells: [endpoint, "false", took, DEADLINE].map(String::from).into(),
        json: format!(
            r#"{{"endpoint":{quoted},"health":false,"took":"{took}","error":"{DEADLINE}"}}"#
        ),
    }
}
