//! `mysqld`, the server, which MariaDB calls `mariadbd`: how it fills a data directory, what it
//! checks as it starts, and its shutdown.
//!
//! Source: the logs of MySQL 5.7 and 8.4.
//!
//! Not modeled: crash recovery, and upgrading the files of another version.

use super::options::ServerOptions;
use super::{DATA, PORT, SOCKETS};
use crate::client::parse_port;
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::server::Phase;
use crate::sql::catalog::Catalog;
use crate::startup::{hand_over, load_catalog, populate};
use crate::{Host, Release, Server};
use tsunagu_shell::{Call, Errno, Files, STDERR, Stop, Wait};

/// The options that MySQL no longer has, each with the first version that refuses it.
const REMOVED_OPTIONS: [(&str, (u32, u32)); 2] = [
    ("ignore-db-dir", (8, 0)),
    ("default-authentication-plugin", (8, 4)),
];

/// When a server that waits for the lock on its files gives up, in Unix milliseconds.
#[derive(Clone)]
struct LockDeadline(u64);

/// Starts the server on its data directory, or fails with the log that a real server would print.
/// While another server uses the directory, it waits.
pub(crate) fn start(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
) -> Attempt<Server> {
    let options = ServerOptions::read(&host.files(call.environment), &release, call.arguments)?;
    // Without the entry point, it depends on the build whether the server runs as root.
    if call.environment.user.uid == 0 {
        let user = options.value("user").ok_or(Gap::Root)?;
        hand_over(call, host, user, &[])?;
    }
    let mut server = configure(call, release, &options)?;
    if host.is_in_use(server.directory()) {
        return Err(wait_for_lock(call, server));
    }

    let mut files = host.files(&server.environment());
    check_files(&server, &mut files, call.now)?;

    let ready = format!(
        "{}: ready for connections. Version: '{}'  socket: '{SOCKETS}/mysqld.sock'  port: {}",
        call.name,
        server.release().version(),
        server.port
    );
    let line = log_line(server.release(), Level::System, "MY-010931", &ready);
    server.log(call.now, line);
    Ok(server)
}

pub(crate) fn shut_down(server: &mut Server, files: &Files<'_>) {
    let line = log_line(
        server.release(),
        Level::System,
        "MY-010910",
        "mysqld: Shutdown complete",
    );
    server.log(files.now(), line);
    server.phase = Phase::Stopped;
}

/// Returns the server that the options describe. Fails if an option has been removed from this
/// version of MySQL.
pub(super) fn configure(
    call: &Call<'_>,
    release: Release,
    options: &ServerOptions,
) -> Attempt<Server> {
    let port = options
        .value("port")
        .or(call.environment.exported("MYSQL_TCP_PORT"));
    let directory = options.value("datadir").unwrap_or(DATA);
    let mut server = Server::new(call, release, directory, parse_port(port, PORT)?);
    server.directory.ignored = options
        .values("ignore-db-dir")
        .collect::<Vec<_>>()
        .join(" ");

    let release = server.release();
    for (name, removed_in) in REMOVED_OPTIONS {
        let is_removed = !release.is_mariadb() && !release.is_before(removed_in);
        if is_removed && let Some(value) = options.value(name) {
            let reason = format!("unknown variable '{name}={value}'.");
            return Err(abort(&server, call.now, "MY-000067", &reason));
        }
    }
    Ok(server)
}

/// `mysqld --initialize`, which refuses a directory with any entry that it does not ignore.
pub(super) fn initialize_directory(
    server: &Server,
    files: &mut Files<'_>,
    catalog: &Catalog,
    now: u64,
) -> Attempt {
    // MariaDB and MySQL 5.6 have an older installer, which accepts other files.
    let is_strict = !server.release().is_mariadb() && !server.release().is_before((5, 7));
    let refusal = |code, problem| {
        let reason = format!("--initialize specified but the data directory {problem}. Aborting.");
        abort(server, now, code, &reason)
    };

    let names = files.list(server.directory()).unwrap_or_default();
    if is_strict && names.iter().any(|name| !server.directory.ignores(name)) {
        return Err(refusal("MY-010457", "has files in it"));
    }
    let failure = |path: &str, errno| match errno {
        Errno::PermissionDenied | Errno::ReadOnly if is_strict => {
            refusal("MY-010460", "exists and is not writable")
        }
        _ => Exit::failed(format!(
            "mysqld: Can't create/write to file '{path}' ({errno})"
        )),
    };
    populate(server, files, catalog, &[("mysql/", "")], failure)
}

/// Fails unless the server can write to its files, and its own series has created them.
fn check_files(server: &Server, files: &mut Files<'_>, now: u64) -> Attempt {
    let path = server.directory.catalog_file();
    // Opening would create a file that is missing, which is for `load_catalog` to report.
    let is_missing = matches!(files.stat(&path), Err(Errno::NotFound));
    if !is_missing && files.open(&path, false).is_err() {
        let reason = "InnoDB: The innodb_system data file 'ibdata1' must be writable";
        return Err(abort(server, now, "MY-012271", reason));
    }
    if load_catalog(server, files)?.series != server.release().series() {
        return Err(Gap::OtherVersion.into());
    }

    let socket_lock = format!("{SOCKETS}/mysqld.sock.lock");
    if files.open(&socket_lock, true).is_err() {
        let reason = format!("Could not create unix socket lock file {socket_lock}.");
        return Err(abort(server, now, "MY-010273", &reason));
    }
    Ok(())
}

/// Logs that another server has the files, and sleeps until the next try, or gives up.
fn wait_for_lock(call: &mut Call<'_>, mut server: Server) -> Exit {
    /// The real server tries every second.
    const RETRY_MILLIS: u64 = 5_000;
    const CODE: &str = "MY-012574";
    let (patience_millis, reason) = if server.release().is_mariadb() {
        let file = server.directory.file("aria_log_control");
        let reason = format!(
            "mariadbd: Can't lock aria control file '{file}' for exclusive use, error: 11. \
             Will retry for 30 seconds"
        );
        (30_000, reason)
    } else {
        (100_000, "InnoDB: Unable to lock ./ibdata1 error: 11".into())
    };

    let LockDeadline(deadline) = call
        .recall()
        .unwrap_or(LockDeadline(call.now + patience_millis));
    if deadline <= call.now {
        return abort(&server, call.now, CODE, &reason);
    }
    server.log(
        call.now,
        log_line(server.release(), Level::Error, CODE, &reason),
    );
    call.write(STDERR, server.take_log());
    call.remember(LockDeadline(deadline));
    Stop::Wait(Wait::Until(call.now + RETRY_MILLIS)).into()
}

/// Ends the server's program with an error in its log.
fn abort(server: &Server, now: u64, code: &str, reason: &str) -> Exit {
    let error = log_line(server.release(), Level::Error, code, reason);
    let aborting = log_line(server.release(), Level::Error, "MY-010119", "Aborting");
    server.fatal(now, format!("{error}\n{aborting}"))
}

/// The severity of a line of the log.
#[derive(Clone, Copy)]
enum Level {
    /// Before MySQL 8, and in MariaDB, it is called `Note`.
    System,
    Error,
}

/// Formats a line of the log. Only MySQL 8 and later show its code, such as `MY-010931`.
fn log_line(release: &Release, level: Level, code: &str, text: &str) -> String {
    let level = match level {
        Level::System if release.is_like_mysql_5() => "Note",
        Level::System => "System",
        Level::Error => "ERROR",
    };
    if release.is_like_mysql_5() {
        return format!("[{level}] {text}");
    }
    match text.strip_prefix("InnoDB: ") {
        Some(text) => format!("[{level}] [{code}] [InnoDB] {text}"),
        None => format!("[{level}] [{code}] [Server] {text}"),
    }
}
