//! `mysqladmin ping`, which probes use. MariaDB calls the program `mariadb-admin`.
//!
//! Source: MySQL 8.4 `client/mysqladmin.cc`.
//!
//! Not modeled: its other commands.

use super::login::{CONNECTION_OPTIONS, log_in, target};
use crate::Host;
use crate::client::Failure;
use tsunagu_shell::{Call, Result, Stop};

/// Succeeds if the server answers, even with a refusal.
pub(crate) fn admin(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    let options = call.options(&format!("sP:T:h:p::u: {CONNECTION_OPTIONS}"))?;
    if options.operands != ["ping"] {
        let command = format!("{} {}", call.name, options.operands.join(" "));
        return Err(Stop::unsupported(command));
    }

    match log_in(call, host, &options, "") {
        Ok(_) => call.print("mysqld is alive"),
        Err(Failure::Refused(error)) => {
            if !options.has('s') {
                let server = target(call, &options)?.host.unwrap_or("localhost".into());
                let message = &error.message;
                call.complain(format!(
                    "connect to server at '{server}' failed\nerror: '{message}'"
                ));
            }
            call.status = if error.is_from_server() { 0 } else { 1 };
        }
        Err(Failure::Exit(exit)) => return exit.report(call),
    }
    Ok(())
}
