//! `etcdctl member list`, `endpoint status` and `endpoint health`.
//!
//! Source: the recordings of etcdctl 3.5 in `docs/test-data.md`. Certificates are not checked,
//! and the version, the size of the database and the durations are fixed.

use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::{FailureDomains, Host, Place, node_address};
use crate::seeds::hash;
use serde_json::json;
use tsunagu_model::names::NodeId;
use tsunagu_model::quorum::{MemberId, World};
use tsunagu_printer::etcd::{MEMBER_COLUMNS, STATUS_COLUMNS, table};
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::{Abort, Call, Result, STDERR, STDOUT, Stop, Wait};

pub(crate) const VERSION: &str = "3.5.21";
/// The default of `--command-timeout`, in milliseconds.
const TIMEOUT: u64 = 5_000;
const DEADLINE: &str = "context deadline exceeded";
const NO_LEADER: &str = "etcdserver: no leader";
const CLUSTER_ID: u64 = 0x5c1e_7a90_b3d2_4f68;

/// What a command prints.
#[derive(Default)]
struct Report {
    headers: &'static [&'static str],
    rows: Vec<Vec<String>>,
    /// For `-w simple`, if that is not the rows.
    lines: Option<Vec<String>>,
    /// JSON as text, because its fields are not sorted.
    json: String,
    /// The lines about requests that have failed.
    errors: String,
    /// Why the command as a whole has failed.
    failure: Option<String>,
    /// The number of requests that time out, one after the other.
    timeouts: u64,
}

fn url(node: NodeId, port: u16) -> String {
    format!("https://{}:{port}", node_address(node.index()))
}

/// Returns the client URLs of all members.
pub(crate) fn endpoints(domains: &FailureDomains) -> String {
    Vec::from_iter(domains.members().map(|it| url(it.1, 2379))).join(",")
}

/// One call of etcdctl.
struct Client<'a> {
    host: &'a Host<'a>,
    domains: &'a FailureDomains,
    etcd: &'a World,
    endpoints: Vec<String>,
}

impl Host<'_> {
    pub(super) fn etcdctl(&mut self, call: &mut Call<'_>) -> Result {
        let domains = &self.runtime.domains;
        let Some(etcd) = domains.etcd() else {
            return Err(Abort::UnknownProgram(call.name.into()).into());
        };
        let options = call
            .options("CE:T:hw: cluster=C endpoints=E cacert=T cert=T key=T help=h write-out=w")?;
        let endpoints = options
            .value('E')
            .or(call.environment.exported("ETCDCTL_ENDPOINTS"))
            .unwrap_or("127.0.0.1:2379");
        let mut client = Client {
            host: self,
            domains,
            etcd,
            endpoints: endpoints.split(',').map(Into::into).collect(),
        };
        let command = options.operands.join(" ");
        let report = match &*command {
            _ if command.is_empty() || options.has('h') => {
                call.print(
                    "etcdctl member list | endpoint status | endpoint health\n  \
                     [--endpoints URL,...] [--cluster] [-w simple|table|json]",
                );
                return Ok(());
            }
            "member list" if !options.has('C') => client.member_list(),
            "endpoint status" | "endpoint health"
                if options.has('C') && client.serving_member().is_none() =>
            {
                client.time_out("failed to fetch endpoints from etcd cluster member list: ")
            }
            "endpoint status" | "endpoint health" => {
                if options.has('C') {
                    client.endpoints = client.members().iter().map(|it| url(it.1, 2379)).collect();
                }
                match &*command {
                    "endpoint status" => client.status(),
                    _ => client.health(),
                }
            }
            _ => {
                return Err(Stop::unsupported(format!(
                    "etcdctl {}",
                    call.arguments.join(" ")
                )));
            }
        };
        let lines = match options.value('w').unwrap_or("simple") {
            "simple" => {
                (report.lines).unwrap_or(report.rows.iter().map(|it| it.join(", ")).collect())
            }
            "table" | "json" if report.headers.is_empty() => Vec::new(),
            "table" => table(report.headers, &report.rows),
            "json" => vec![report.json],
            format => return Err(Stop::unsupported(format!("etcdctl -w {format}"))),
        };
        let end = call
            .recall()
            .unwrap_or(call.now + report.timeouts * TIMEOUT);
        if end > call.now {
            call.remember(end);
            return Err(Stop::Wait(Wait::Until(end)));
        }
        let output = String::from_iter(lines.iter().map(|it| format!("{it}\n")));
        let has_failed = !report.errors.is_empty();
        call.write(STDERR, report.errors);
        call.write(STDOUT, output);
        if let Some(failure) = report.failure {
            call.write(STDERR, format!("Error: {failure}\n"));
        }
        call.status = has_failed.into();
        Ok(())
    }
}

impl Client<'_> {
    fn id(&self, member: MemberId) -> u64 {
        hash(&format!(
            "{} etcd",
            self.etcd.placement().members()[member.index()].name
        ))
    }

    /// Returns the member that answers at an endpoint.
    fn dial(&self, endpoint: &str) -> Option<MemberId> {
        let (world, place) = (self.host.world, self.host.place);
        let (host, port) = endpoint.rsplit('/').next()?.split_once(':')?;
        let own = place.node(world);
        let is_on_host = matches!(place, Place::Node(_))
            || self
                .host
                .own_pod()
                .is_some_and(|it| it.spec().uses_host_network());
        let (member, node, _) = self
            .domains
            .members()
            .find(|(_, node, machine)| match host {
                "127.0.0.1" | "localhost" => is_on_host && own == Some(*node),
                _ => host == node_address(node.index()) || host == machine.name,
            })?;
        (port == "2379" && self.domains.reaches(own, node)).then_some(member)
    }

    /// Returns the line that the client logs when a request times out.
    fn warning(&self, endpoint: &str) -> String {
        format!(
            r#"{{"level":"warn","ts":"{}","logger":"etcd-client","caller":"v3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":{},"attempt":0,"error":"rpc error: code = DeadlineExceeded desc = {DEADLINE}"}}{}"#,
            timestamp(self.host.world.now()).replace('Z', ".000Z"),
            json!(format!(
                "etcd-endpoints://0xc000312a80/{}",
                endpoint.rsplit('/').next().unwrap_or_default()
            )),
            '\n'
        )
    }

    /// Returns the member that lists the others, which needs a leader.
    fn serving_member(&self) -> Option<MemberId> {
        let mut reached = self.endpoints.iter().filter_map(|it| self.dial(it));
        reached.find(|it| self.domains.is_serving(*it))
    }

    /// Returns the report of a command that has found no such member.
    fn time_out(&self, context: &str) -> Report {
        Report {
            errors: self.warning(&self.endpoints[0]),
            failure: Some(format!("{context}{DEADLINE}")),
            timeouts: 1,
            ..Report::default()
        }
    }

    /// Returns the ID, the node and the name of each member, sorted.
    fn members(&self) -> Vec<(u64, NodeId, &str)> {
        let all = self.domains.members();
        let mut members = Vec::from_iter(all.map(|(id, node, it)| (self.id(id), node, &*it.name)));
        members.sort_unstable();
        members
    }

    fn member_list(&self) -> Report {
        let Some(via) = self.serving_member() else {
            return self.time_out("");
        };
        let (mut rows, mut items) = (Vec::new(), Vec::new());
        for (id, node, name) in self.members() {
            let (peer, client) = (url(node, 2380), url(node, 2379));
            rows.push(cells([
                &format!("{id:x}"),
                "started",
                name,
                &peer,
                &client,
                "false",
            ]));
            items.push(format!(
                r#"{{"ID":{id},"name":"{name}","peerURLs":["{peer}"],"clientURLs":["{client}"]}}"#
            ));
        }
        Report {
            headers: &MEMBER_COLUMNS,
            rows,
            json: format!(
                r#"{{"header":{{"cluster_id":{CLUSTER_ID},"member_id":{},"raft_term":{}}},"members":[{}]}}"#,
                self.id(via),
                self.etcd.term_of(via),
                items.join(",")
            ),
            ..Report::default()
        }
    }

    fn status(&self) -> Report {
        let (mut report, mut items) = (Report::default(), Vec::new());
        for endpoint in &self.endpoints {
            let Some(member) = self.dial(endpoint) else {
                report.errors += &self.warning(&self.endpoints[0]);
                report.errors +=
                    &format!("Failed to get the status of endpoint {endpoint} ({DEADLINE})\n");
                report.timeouts += 1;
                continue;
            };
            let (id, term) = (self.id(member), self.etcd.term_of(member));
            let index = self.domains.revision(member, self.host.store.version);
            let leader = self
                .etcd
                .leader()
                .filter(|_| self.domains.is_serving(member));
            let (leader_field, errors_field, error) = match leader {
                Some(leader) => (
                    format!(r#""leader":{},"#, self.id(leader)),
                    String::new(),
                    "",
                ),
                None => (
                    String::new(),
                    format!(r#""errors":["{NO_LEADER}"],"#),
                    NO_LEADER,
                ),
            };
            report.rows.push(cells([
                endpoint,
                &format!("{id:x}"),
                VERSION,
                "2.1 MB",
                &(leader == Some(member)).to_string(),
                "false",
                &term.to_string(),
                &index.to_string(),
                &index.to_string(),
                error,
            ]));
            items.push(format!(
                r#"{{"Endpoint":{},"Status":{{"header":{{"cluster_id":{CLUSTER_ID},"member_id":{id},"revision":{index},"raft_term":{term}}},"version":"{VERSION}","dbSize":2097152,{leader_field}"raftIndex":{index},"raftTerm":{term},"raftAppliedIndex":{index},{errors_field}"dbSizeInUse":1048576}}}}"#,
                json!(endpoint)
            ));
        }
        Report {
            headers: &STATUS_COLUMNS,
            json: format!("[{}]", items.join(",")),
            ..report
        }
    }

    fn health(&self) -> Report {
        let (mut report, mut items, mut lines) = (Report::default(), Vec::new(), Vec::new());
        let is_healthy = |it: &&String| self.dial(it).is_some_and(|it| self.domains.is_serving(it));
        // The endpoints are asked at once, and listed as they answer.
        let (healthy, unhealthy): (Vec<_>, Vec<_>) = self.endpoints.iter().partition(is_healthy);
        for endpoint in healthy {
            let took = "3.152211ms";
            lines.push(format!(
                "{endpoint} is healthy: successfully committed proposal: took = {took}"
            ));
            report.rows.push(cells([endpoint, "true", took, ""]));
            items.push(format!(
                r#"{{"endpoint":{},"health":true,"took":"{took}"}}"#,
                json!(endpoint)
            ));
        }
        for endpoint in unhealthy {
            let took = "5.000293741s";
            lines.push(format!(
                "{endpoint} is unhealthy: failed to commit proposal: {DEADLINE}"
            ));
            report.rows.push(cells([endpoint, "false", took, DEADLINE]));
            items.push(format!(
                r#"{{"endpoint":{},"health":false,"took":"{took}","error":"{DEADLINE}"}}"#,
                json!(endpoint)
            ));
            report.errors += &self.warning(endpoint);
            report.failure = Some("unhealthy cluster".into());
            report.timeouts = 1;
        }
        Report {
            headers: &["ENDPOINT", "HEALTH", "TOOK", "ERROR"],
            lines: Some(lines),
            json: format!("[{}]", items.join(",")),
            ..report
        }
    }
}

fn cells<const N: usize>(row: [&str; N]) -> Vec<String> {
    row.map(Into::into).into()
}
