//! `pg_isready`, which probes use. It connects, but does not log in.
//!
//! Source: PostgreSQL 16 `src/bin/scripts/pg_isready.c`.
//!
//! Not modeled: the timeout, and a server that rejects connections while it starts or stops.

use super::SOCKETS;
use super::libpq::{CONNECTION_OPTIONS, Parameters};
use crate::client::Failure;
use crate::{Host, Product};
use tsunagu_shell::{Call, Result};

/// Exits with 0 if the server accepts connections, with 2 if not, and with 3 if it has an operand.
pub(crate) fn is_ready(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    let options = call.options(&format!("qU:d:h:p:t: timeout=t {CONNECTION_OPTIONS}"))?;
    if let Some(operand) = options.operands.first() {
        let message = format!("error: too many command-line arguments (first is \"{operand}\")");
        return Err(call.fail(3, message));
    }

    let target = Parameters::new(call, host, &options)?.target;
    let (status, state) = match target.connect(host, &[Product::Postgres]) {
        Ok(_) => (0, "accepting connections"),
        Err(Failure::Refused(_)) => (2, "no response"),
        Err(Failure::Exit(exit)) => return exit.report(call),
    };

    call.status = status;
    if !options.has('q') {
        let place = target.host.as_deref().unwrap_or(SOCKETS);
        call.print(format!("{place}:{} - {state}", target.port));
    }
    Ok(())
}
