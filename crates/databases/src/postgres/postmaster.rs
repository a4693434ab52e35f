//! `postgres`, the server: what it checks as it starts, its lock file, and its shutdown.
//!
//! Source: PostgreSQL 16 `src/backend/postmaster/postmaster.c` and
//! `src/backend/utils/init/miscinit.c`.
//!
//! Not modeled: checkpoints, and recovery other than its line in the log. Every commit is already
//! in the files of the tables.

use super::{
    ACCESS_FILE, ACCESS_RULES, CONFIGURATION, CONFIGURATION_FILE, LOCK_FILE, SOCKETS, VERSION_FILE,
    WAL_SEGMENT, configure,
};
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::server::Phase;
use crate::startup::load_catalog;
use crate::{Host, Release, Server, has_word, read_text};
use tsunagu_shell::{Call, Errno, Files};

/// How often the server looks at its lock file, in milliseconds.
const LOCK_CHECK_INTERVAL: u64 = 60_000;
/// The methods in `pg_hba.conf` that are simulated. All but the first ask for the password.
const METHODS: &str = "trust md5 password scram-sha-256";

/// The message of a `FATAL` error, with the lines of its detail and its hint.
struct Fatal(String);

/// Starts the server on its data directory, or fails with the log that a real server would print.
pub(crate) fn start(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
) -> Attempt<Server> {
    if call.environment.user.uid == 0 {
        return Err(Exit::failed(
            "\"root\" execution of the PostgreSQL server is not permitted.",
        ));
    }
    let mut server = configure(call, release, call.arguments)?;
    let mut files = host.files(&server.environment());
    let configuration = read_configuration(&server, &files)?;

    // In a container every server has the PID 1, so it takes another's lock file for its own.
    let was_interrupted = files.stat(&server.directory.file(LOCK_FILE)).is_ok();
    check_data_directory(&server, &files)
        .and_then(|()| create_lock_files(&server, &mut files))
        .map_err(|Fatal(message)| server.fatal(call.now, format!("FATAL:  {message}")))?;

    if configuration != CONFIGURATION {
        return Err(Gap::Configuration("postgresql.conf").into());
    }
    server.trusts_all = read_access_method(&server, &files)? == "trust";
    load_catalog(&server, &files)?;
    check_write_ahead_log(&server, &files, call.now)?;

    let (release, port) = (server.release(), server.port);
    let started = format!(
        "LOG:  starting {release}\nLOG:  listening on IPv4 address \"0.0.0.0\", port {port}"
    );
    server.log(call.now, started);
    if was_interrupted {
        server.log(
            call.now,
            "LOG:  database system was not properly shut down; automatic recovery in progress",
        );
    }
    server.log(
        call.now,
        "LOG:  database system is ready to accept connections",
    );
    Ok(server)
}

/// Stops the server, and removes its lock file.
pub(crate) fn shut_down(server: &mut Server, files: &mut Files<'_>) {
    // The real server ignores a failure too.
    let _ = files.remove(&server.directory.file(LOCK_FILE));
    server.log(
        files.now(),
        "LOG:  received fast shutdown request\nLOG:  database system is shut down",
    );
    server.phase = Phase::Stopped;
}

/// Stops a server whose lock file is gone, as when a second server on the same files has shut down.
/// A real server checks once a minute. Here, that minute starts when the file goes missing.
pub(crate) fn check_lock_file(server: &mut Server, files: &Files<'_>) {
    let Err(errno @ Errno::NotFound) = files.stat(&server.directory.file(LOCK_FILE)) else {
        server.timer = None;
        return;
    };

    let now = files.now();
    let noticed_at = *server.timer.get_or_insert(now + LOCK_CHECK_INTERVAL);
    if noticed_at <= now {
        let lines = format!(
            "LOG:  could not open file \"{LOCK_FILE}\": {errno}\n\
             LOG:  performing immediate shutdown because data directory lock file is invalid"
        );
        server.log(now, lines);
        server.phase = Phase::Stopped;
    }
}

/// Returns the text of `postgresql.conf`. A data directory that is empty fails here first.
fn read_configuration(server: &Server, files: &Files<'_>) -> Attempt<String> {
    let path = server.directory.file(CONFIGURATION_FILE);
    read_text(files, &path).map_err(|errno| {
        let message =
            format!("postgres: could not access the server configuration file \"{path}\": {errno}");
        Exit::Code(2, message)
    })
}

/// Fails if the directory is another user's, is too open, or has the files of another version.
fn check_data_directory(server: &Server, files: &Files<'_>) -> Result<(), Fatal> {
    /// Writing by the group, and any access by others.
    const FORBIDDEN_MODE: u32 = 0o027;
    let (path, release) = (server.directory(), server.release());
    let inode = files.stat(path).map_err(|errno| Fatal(errno.to_string()))?;
    if inode.uid != server.environment().user.uid {
        return Err(Fatal(format!(
            "data directory \"{path}\" has wrong ownership\n\
             HINT:  The server must be started by the user that owns the data directory."
        )));
    }
    if inode.mode & FORBIDDEN_MODE != 0 {
        return Err(Fatal(format!(
            "data directory \"{path}\" has invalid permissions\n\
             DETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750)."
        )));
    }

    let file = server.directory.file(VERSION_FILE);
    let series = read_text(files, &file)
        .map_err(|errno| Fatal(format!("could not open file \"{file}\": {errno}")))?;
    if series.trim() != release.series() {
        return Err(Fatal(format!(
            "database files are incompatible with server\nDETAIL:  The data directory was \
             initialized by PostgreSQL version {}, which is not compatible with this version {}.",
            series.trim(),
            release.version()
        )));
    }
    Ok(())
}

/// Writes those of the socket and of the data directory, which fails on a read-only or full disk.
fn create_lock_files(server: &Server, files: &mut Files<'_>) -> Result<(), Fatal> {
    let socket_lock = format!("{SOCKETS}/.s.PGSQL.{}.lock", server.port);
    files.open(&socket_lock, true).map_err(|errno| {
        Fatal(format!(
            "could not create lock file \"{socket_lock}\": {errno}"
        ))
    })?;

    let path = server.directory.file(LOCK_FILE);
    let text = format!("1\n{}\n", server.directory());
    files
        .atomically(|files| files.write(&path, &text.into()))
        .map_err(|errno| {
            Fatal(format!(
                "could not write lock file \"{LOCK_FILE}\": {errno}"
            ))
        })
}

/// Returns how other machines authenticate. Any other change to `pg_hba.conf` is not simulated.
fn read_access_method(server: &Server, files: &Files<'_>) -> Attempt<String> {
    let rules = read_text(files, &server.directory.file(ACCESS_FILE)).unwrap_or_default();
    match rules.strip_prefix(ACCESS_RULES).map(str::trim) {
        Some(method) if has_word(METHODS, method) => Ok(method.into()),
        _ => Err(Gap::Configuration("pg_hba.conf").into()),
    }
}

/// Fails if the log has been deleted, as it sometimes is to free a full disk.
fn check_write_ahead_log(server: &Server, files: &Files<'_>, now: u64) -> Attempt {
    let is_missing = |name| files.stat(&server.directory.file(name)).is_err();
    if is_missing("pg_wal") {
        return Err(server.fatal(
            now,
            "FATAL:  required WAL directory \"pg_wal\" does not exist",
        ));
    }
    if is_missing(WAL_SEGMENT) {
        return Err(server.fatal(now, "PANIC:  could not locate a valid checkpoint record"));
    }
    Ok(())
}
