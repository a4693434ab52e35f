//! `nslookup`.

use crate::runtime::Host;
use tsunagu_shell::{Call, Result, Stop};

impl Host<'_> {
    pub(super) fn nslookup(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("")?;
        let name = options
            .operands
            .first()
            .ok_or_else(|| Stop::failed("missing operand"))?;
        let records = self.resolve(name)?;
        call.print(
            "Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n",
        );
        if records.is_empty() {
            return Err(Stop::failed(format!("can't resolve '{name}'")));
        }
        call.print(format!("Name:      {name}"));
        for (number, (address, name)) in (1..).zip(records) {
            call.print(format!("Address {number}: {address} {name}"));
        }
        Ok(())
    }
}
