//! How Redis takes a command: it checks the password and its own health, runs the command, and
//! persists a change. The commands for its configuration and its persistence are here too.
//!
//! A function returns `None` for a command or arguments that are not simulated.
//!
//! Source: `processCommand` in Redis 8 `src/server.c`.
//!
//! Not modeled: ACL users, transactions, scripts, `HELLO`, `INFO` and `BGREWRITEAOF`.

use super::memory::Memory;
use super::reply::Reply;
use super::strings::WRITE_COMMANDS;
use super::{FinalSnapshot, persistence, shut_down};
use crate::{Server, has_word};
use std::rc::Rc;
use tsunagu_shell::{Files, limits};

/// The size of all keys and values, at which even escaped ones still fit into a file.
const MAX_BYTES: usize = 150_000;

/// Runs a command, whose name is in lower case. `is_authenticated` is the state of the connection.
pub(super) fn execute(
    server: &mut Server,
    files: &mut Files<'_>,
    is_authenticated: &mut bool,
    name: &str,
    arguments: &[&str],
) -> Option<Reply> {
    let (memory, now) = (&mut server.redis, files.now());
    // A connection that needed no password stays open when one is set.
    let password = memory.settings.get("requirepass");
    *is_authenticated |= password.is_empty();
    match (name, arguments) {
        ("auth", [given]) => return Some(authenticate(given, password, is_authenticated)),
        ("auth" | "hello", _) => return None,
        _ if !*is_authenticated => return Some(Reply::error("NOAUTH Authentication required.")),
        _ => {}
    }

    // `PING` fails too, so that a probe notices.
    let is_write = has_word(WRITE_COMMANDS, name);
    if (is_write || name == "ping")
        && let Some(error) = persistence_error(memory)
    {
        return Some(error);
    }

    // Here every command looks at all keys.
    files
        .spend(memory.bytes() as u64 / limits::BYTES_PER_STEP / 8)
        .ok()?;
    memory.expire(now);
    if is_write {
        write(server, files, name, arguments)
    } else {
        memory
            .read(name, arguments, now)
            .or_else(|| administer(server, files, name, arguments))
    }
}

/// `AUTH`. A wrong password leaves the connection as it was.
fn authenticate(given: &str, password: &str, is_authenticated: &mut bool) -> Reply {
    if password.is_empty() {
        Reply::error(
            "ERR AUTH <password> called without any password configured for the default user. \
             Are you sure your configuration is correct?",
        )
    } else if given == password {
        *is_authenticated = true;
        Reply::OK
    } else {
        Reply::error("WRONGPASS invalid username-password pair or user is disabled.")
    }
}

/// Returns the error with which the server refuses writes that it could not persist.
fn persistence_error(memory: &Memory) -> Option<Reply> {
    let settings = &memory.settings;
    if memory.has_save_failed
        && settings.is_on("stop-writes-on-bgsave-error")
        && settings.has_save_points()
    {
        return Some(Reply::error(
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to \
             persist to disk. Commands that may modify the data set are disabled, because this \
             instance is configured to report errors during writes if RDB snapshotting fails \
             (stop-writes-on-bgsave-error option). Please check the Redis logs for details \
             about the RDB error.",
        ));
    }
    let errno = memory.append_error?;
    Some(Reply::Error(format!(
        "MISCONF Errors writing to the AOF file: {errno}"
    )))
}

/// Changes keys, and persists the change as configured.
fn write(
    server: &mut Server,
    files: &mut Files<'_>,
    name: &str,
    arguments: &[&str],
) -> Option<Reply> {
    let memory = &mut server.redis;
    let argument_bytes: usize = arguments.iter().map(|argument| argument.len()).sum();
    let only_removes = matches!(name, "del" | "flushall" | "flushdb");
    if memory.bytes() + argument_bytes > MAX_BYTES && !only_removes {
        return None;
    }

    let reply = memory.write(name, arguments, files.now())?;
    if name == "flushall" && memory.settings.has_save_points() {
        // The real server only logs a failure too.
        let _ = persistence::save(server, files);
    }
    persistence::append_change(server, files);
    Some(reply)
}

/// Runs `SAVE`, `BGSAVE`, `SHUTDOWN` or `CONFIG`.
fn administer(
    server: &mut Server,
    files: &mut Files<'_>,
    name: &str,
    arguments: &[&str],
) -> Option<Reply> {
    let lower: Vec<String> = arguments.iter().map(|word| word.to_lowercase()).collect();
    let keywords: Vec<&str> = lower.iter().map(String::as_str).collect();
    Some(match (name, &keywords[..]) {
        ("save", []) => match persistence::save(server, files) {
            Ok(()) => Reply::OK,
            Err(_) => Reply::error("ERR"),
        },
        ("bgsave", []) => {
            persistence::save_in_background(server, files);
            Reply::Status("Background saving started")
        }
        ("shutdown", []) => try_to_shut_down(server, files, FinalSnapshot::AsConfigured),
        ("shutdown", ["save"]) => try_to_shut_down(server, files, FinalSnapshot::Save),
        ("shutdown", ["nosave"]) => try_to_shut_down(server, files, FinalSnapshot::Skip),
        // The name that is echoed, and the value that is set, keep their case.
        ("config", ["get", setting]) => {
            let value = server.redis.settings.find(setting)?;
            Reply::Array(vec![Some(arguments[1].into()), Some(value.into())])
        }
        ("config", ["set", setting, _]) => {
            Rc::make_mut(&mut server.redis.settings).change(setting, arguments[2])?;
            if *setting == "appendonly" {
                persistence::update_append_only_file(server, files);
            }
            Reply::OK
        }
        _ => return None,
    })
}

fn try_to_shut_down(server: &mut Server, files: &mut Files<'_>, snapshot: FinalSnapshot) -> Reply {
    shut_down(server, files, snapshot);
    if server.has_stopped() {
        Reply::Closed
    } else {
        Reply::error("ERR Errors trying to SHUTDOWN. Check logs.")
    }
}
