//! PostgreSQL: its official image, its server and its clients. This module has what the server's
//! programs share: the server's arguments and its files.
//!
//! Source: PostgreSQL 16.
//!
//! Not modeled: settings other than the port and the data directory. Some that only tune the
//! server are accepted, and have no effect.

mod describe;
mod image;
mod initdb;
mod libpq;
mod pg_isready;
mod postmaster;
mod print;
mod psql;

pub(crate) use image::initialize;
pub(crate) use pg_isready::is_ready;
pub(crate) use postmaster::{check_lock_file, shut_down, start};
pub(crate) use psql::Psql;

use crate::client::parse_port;
use crate::exit::{Attempt, Exit};
use crate::{Release, Server, has_word};
use tsunagu_shell::Call;

const PORT: u16 = 5432;
/// The directory of the Unix socket.
const SOCKETS: &str = "/var/run/postgresql";
pub(crate) const ACCESS_FILE: &str = "pg_hba.conf";
pub(crate) const CONFIGURATION_FILE: &str = "postgresql.conf";
pub(crate) const LOCK_FILE: &str = "postmaster.pid";
pub(crate) const VERSION_FILE: &str = "PG_VERSION";
/// The one file of the write-ahead log. It stays empty, but the server does not start without it.
pub(crate) const WAL_SEGMENT: &str = "pg_wal/000000010000000000000001";
/// The only text of `postgresql.conf` that is simulated.
const CONFIGURATION: &str = "listen_addresses = '*'\n";
/// The start of `pg_hba.conf`, up to the method for other machines.
const ACCESS_RULES: &str =
    "local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all all ";
/// The settings that change nothing that is simulated.
const TUNING: &str = "effective_cache_size maintenance_work_mem max_connections \
    max_replication_slots max_wal_senders max_wal_size shared_buffers wal_level work_mem";

/// Returns the server that the arguments of `postgres` and the variables describe.
fn configure(call: &Call<'_>, release: Release, arguments: &[String]) -> Attempt<Server> {
    let options = call.parse_options(arguments, "D:c:p:")?;
    let other_setting = options.values('c').find(|setting| !has_no_effect(setting));
    let operand = options.operands.first().map(String::as_str);
    if let Some(argument) = other_setting.or(operand) {
        return Err(Exit::unsupported(format!("postgres {argument}")));
    }

    let option = |letter, name| options.value(letter).or(call.environment.exported(name));
    let directory = match option('D', "PGDATA") {
        None | Some("") => return Err(Exit::unsupported("PGDATA=")),
        Some(directory) => directory,
    };
    let port = parse_port(option('p', "PGPORT"), PORT)?;
    Ok(Server::new(call, release, directory, port))
}

/// Returns whether a setting, given as `name=value`, leaves everything that is simulated as it is.
fn has_no_effect(setting: &str) -> bool {
    let name = setting.split('=').next().unwrap_or(setting);
    setting == "listen_addresses=*" || has_word(TUNING, name)
}
