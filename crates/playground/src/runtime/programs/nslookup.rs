//! `nslookup`, in the format of BusyBox 1.28, which the tutorials of Kubernetes use.
//!
//! Not modeled: options, reverse lookups, and any server but the cluster's.

use crate::runtime::Host;
use tsunagu_shell::{Call, Result, Stop};

const SERVER: &str =
    "Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n";

pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    let options = call.options("")?;
    let Some(name) = options.operands.first() else {
        return Err(Stop::failed("missing operand"));
    };

    let records = host.query_dns(name)?;
    call.print(SERVER);
    if records.is_empty() {
        return Err(Stop::failed(format!("can't resolve '{name}'")));
    }

    call.print(format!("Name:      {name}"));
    for (number, record) in (1..).zip(records) {
        call.print(format!(
            "Address {number}: {} {}",
            record.address, record.name
        ));
    }
    Ok(())
}
