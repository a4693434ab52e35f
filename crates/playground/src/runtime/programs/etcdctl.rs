//! `etcdctl member list`, `endpoint status` and `endpoint health`.
//!
//! Source: the recordings of etcdctl 3.5 in `docs/test-data.md`.
//!
//! Not modeled:
//! - Any other command, such as those that read or write keys.
//! - Certificates, whose options are accepted and have no effect.
//! - The size of the database and the durations of requests, which are fixed.

mod client;
mod reports;

use super::unsupported;
use crate::runtime::{FailureDomains, Host};
use client::{EtcdClient, client_url};
use reports::EtcdReport;
use tsunagu_shell::{Abort, Call, Result, STDERR, STDOUT, Stop, Wait};

/// The version of etcd.
pub(crate) const VERSION: &str = "3.5.21";

const OPTIONS: &str = "CE:T:hw: cluster=C endpoints=E cacert=T cert=T key=T help=h write-out=w";
const USAGE: &str = "etcdctl member list | endpoint status | endpoint health\n  \
    [--endpoints URL,...] [--cluster] [-w simple|table|json]";
/// The default of `--command-timeout`, in milliseconds.
const TIMEOUT: u64 = 5_000;

/// Returns the client URLs of all members, as a value for `ETCDCTL_ENDPOINTS`.
pub(crate) fn endpoints(domains: &FailureDomains) -> String {
    let members = domains.members();
    let urls: Vec<String> = members.map(|(_, node, _)| client_url(node)).collect();
    urls.join(",")
}

/// Runs etcdctl, which a cluster with a managed control plane does not have.
pub(super) fn run(host: &Host<'_>, call: &mut Call<'_>) -> Result {
    let Some(etcd) = host.runtime.domains.etcd() else {
        return Err(Abort::UnknownProgram(call.name.into()).into());
    };
    let options = call.options(OPTIONS)?;
    let command = options.operands.join(" ");
    if command.is_empty() || options.has('h') {
        call.print(USAGE);
        return Ok(());
    }

    let endpoints = options
        .value('E')
        .or(call.environment.exported("ETCDCTL_ENDPOINTS"))
        .unwrap_or("127.0.0.1:2379");
    let client = EtcdClient::new(host, etcd, endpoints);
    let report = match (command.as_str(), options.has('C')) {
        ("member list", false) => reports::member_list(&client),
        ("endpoint status", false) => reports::status(&client),
        ("endpoint status", true) => reports::for_cluster(client, reports::status),
        ("endpoint health", false) => reports::health(&client),
        ("endpoint health", true) => reports::for_cluster(client, reports::health),
        _ => return Err(unsupported(call)),
    };

    let format = options.value('w').unwrap_or("simple");
    let Some(output) = report.render(format) else {
        return Err(Stop::unsupported(format!("etcdctl -w {format}")));
    };
    wait_for_timeouts(call, report.timeouts)?;
    print(call, report, output);
    Ok(())
}

/// Waits until this many requests have timed out. The program then runs again, so it reports on the
/// cluster as that is at the end of the wait.
fn wait_for_timeouts(call: &mut Call<'_>, count: u64) -> Result {
    let end = call.recall().unwrap_or(call.now + count * TIMEOUT);
    if end > call.now {
        call.remember(end);
        return Err(Stop::Wait(Wait::Until(end)));
    }
    Ok(())
}

fn print(call: &mut Call<'_>, report: EtcdReport, output: String) {
    call.status = u8::from(!report.errors.is_empty());
    call.write(STDERR, report.errors);
    call.write(STDOUT, output);
    if let Some(failure) = report.failure {
        call.write(STDERR, format!("Error: {failure}\n"));
    }
}
