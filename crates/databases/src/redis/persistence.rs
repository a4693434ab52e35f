//! The snapshot and the append-only file of Redis.
//!
//! Both are [files of rows](crate::rows) here, with a key, its value and any expiry in each. The
//! append-only file is rewritten after each change, instead of getting the command appended.
//!
//! Source: Redis 8 `src/rdb.c` and `src/aof.c`.
//!
//! Not modeled: the real formats, the manifest of the append-only file, the delay of `appendfsync`,
//! and the time that a snapshot takes.

use super::memory::{Entry, Keys};
use crate::exit::Attempt;
use crate::gap::Gap;
use crate::rows::{self, Row};
use crate::{Release, Server, read_text};
use std::rc::Rc;
use tsunagu_shell::{Errno, Files};

/// The directory of the append-only file since version 7.
const APPEND_DIRECTORY: &str = "appendonlydir";
/// Starts the last line of a file, which names the version that has written it.
const WRITER_PREFIX: &str = "# Version ";

/// Reads the keys of a server that is starting. Without a file, it has none. Fails if the file is
/// unreadable, and aborts if it is damaged or of a version that the server may not understand.
pub(super) fn load(server: &mut Server, files: &Files<'_>, now: u64) -> Attempt {
    // With `appendonly`, it ignores a snapshot, even if there is no append-only file yet.
    let appends = server.redis.settings.appends();
    let (path, source) = if appends {
        (append_only_file(server), "append only file")
    } else {
        (snapshot_file(server), "disk")
    };
    let text = match read_text(files, &path) {
        Ok(text) => text,
        Err(Errno::NotFound) => {
            // Any such entry was written by a version with the other layout.
            let names = files.list(server.directory()).unwrap_or_default();
            if appends && names.iter().any(|name| name.starts_with("appendonly")) {
                return Err(Gap::OtherVersion.into());
            }
            return Ok(());
        }
        Err(errno) => {
            let reason = format!("# Fatal error loading the DB: {errno}. Exiting.");
            return Err(server.fatal(now, reason));
        }
    };

    // Whether it can read the format of a later version depends on both.
    if is_from_later_version(&text, server.release()) {
        return Err(Gap::OtherVersion.into());
    }
    server.redis.keys = Rc::new(decode(&text).ok_or(Gap::DamagedFile(&path))?);
    server.log(now, format!("* DB loaded from {source}: 0.000 seconds"));
    Ok(())
}

/// Creates the append-only file of a server that is starting, if that file is enabled. Fails unless
/// the server can write to it.
pub(super) fn open_append_only_file(
    server: &mut Server,
    files: &mut Files<'_>,
    now: u64,
) -> Attempt {
    if !server.redis.settings.appends() {
        return Ok(());
    }
    // A file that is up to date is not written, so only opening it shows whether it could be.
    let opened = write_append_only_file(server, files)
        .and_then(|()| files.open(&append_only_file(server), false));
    let Err(errno) = opened else {
        return Ok(());
    };

    let problem = match server.release().major {
        ..7 => "Can't open the append-only file",
        _ => "Can't open or create append-only dir appendonlydir",
    };
    Err(server.fatal(now, format!("# {problem}: {errno}")))
}

/// Brings the append-only file up to date, if it is enabled, and remembers any error.
pub(super) fn update_append_only_file(server: &mut Server, files: &mut Files<'_>) {
    server.redis.append_error = if server.redis.settings.appends() {
        write_append_only_file(server, files).err()
    } else {
        None
    };
}

/// Updates the append-only file after a command, unless the file has been deleted. The real server
/// then goes on writing to a file without a name, and loses everything when it restarts.
pub(super) fn append_change(server: &mut Server, files: &mut Files<'_>) {
    if files.stat(&append_only_file(server)).is_ok() {
        update_append_only_file(server, files);
    }
}

/// Writes a snapshot beside the old one, which it then replaces. It logs the outcome.
pub(super) fn save(server: &mut Server, files: &mut Files<'_>) -> Result<(), Errno> {
    const TEMPORARY: &str = "temp-1.rdb";
    let now = files.now();
    let temporary = server.directory.file(TEMPORARY);
    let saved = files.atomically(|files| {
        files.write(&temporary, &encode(server).into())?;
        files.rename(&temporary, &snapshot_file(server))?;
        Ok(())
    });

    let line = match saved {
        Ok(()) => "* DB saved on disk".into(),
        Err(errno @ Errno::NoSpace) => format!("# Write error saving DB on disk: {errno}"),
        Err(errno) => format!(
            "# Failed opening the temp RDB file {TEMPORARY} (in server root dir {}) for saving: \
             {errno}",
            server.directory()
        ),
    };
    server.log(now, line);
    saved?;

    server.redis.changes = 0;
    server.redis.saved_at = now;
    server.redis.has_save_failed = false;
    Ok(())
}

/// Saves as `BGSAVE` and a save point do. After a failure, the server may refuse writes.
pub(super) fn save_in_background(server: &mut Server, files: &mut Files<'_>) {
    server.redis.has_save_failed = save(server, files).is_err();
}

fn write_append_only_file(server: &Server, files: &mut Files<'_>) -> Result<(), Errno> {
    let path = append_only_file(server);
    files.atomically(|files| {
        let (directory, _) = path.rsplit_once('/').unwrap_or_default();
        files.create_directories(directory)?;
        rows::replace(files, &[(path, Some(encode(server)))]).map_err(|error| error.errno)
    })
}

fn snapshot_file(server: &Server) -> String {
    let name = server.redis.settings.get("dbfilename");
    server.directory.file(name)
}

fn append_only_file(server: &Server) -> String {
    let name = server.redis.settings.get("appendfilename");
    let directory = &server.directory;
    match server.release().major {
        ..7 => directory.file(name),
        _ => directory.file(&format!("{APPEND_DIRECTORY}/{name}.1.incr.aof")),
    }
}

fn is_from_later_version(text: &str, release: &Release) -> bool {
    let last_line = text.lines().last().unwrap_or_default();
    last_line
        .strip_prefix(WRITER_PREFIX)
        .is_some_and(|version| release.is_before(Release::new(release.product, version).number()))
}

fn encode(server: &Server) -> String {
    let mut key_rows: Vec<Row> = Vec::new();
    for (key, entry) in server.redis.keys.iter() {
        let mut row = vec![Some(key.clone()), Some(entry.value.clone())];
        if let Some(time) = entry.expires_at {
            row.push(Some(time.to_string()));
        }
        key_rows.push(row);
    }
    let version = server.release().version();
    format!("{}{WRITER_PREFIX}{version}\n", rows::encode(&key_rows))
}

/// Returns `None` if the text has another format.
fn decode(text: &str) -> Option<Keys> {
    let mut keys = Keys::new();
    for row in rows::decode(text)? {
        let mut cells = row.into_iter().flatten();
        let (key, value) = (cells.next()?, cells.next()?);
        let expires_at = cells.next().and_then(|time| time.parse().ok());
        keys.insert(key, Entry { value, expires_at });
    }
    Some(keys)
}
