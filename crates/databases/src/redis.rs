//! How Redis starts, saves and stops. Its keys are in memory, and reach the disk only as configured.
//!
//! Source: the messages of Redis 8, and its documentation of persistence.

mod cli;
mod commands;
pub(crate) mod memory;
mod settings;

pub(crate) use cli::Cli;

use crate::exit::Attempt;
use crate::gap::Gap;
use crate::rows::Row;
use crate::server::Phase;
use crate::{Host, Release, Server, read_text, rows};
use memory::{Entry, Memory};
use settings::Settings;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_shell::{Call, Errno, Files};

const PORT: u16 = 6379;
/// The directory of the append-only file since version 7.
const APPEND_DIRECTORY: &str = "appendonlydir";
/// Starts the last line of a file, which names the version that has written it.
const WRITER: &str = "# Version ";

/// `redis-server`.
pub(crate) fn start(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
) -> Attempt<Server> {
    let settings = Settings::read(call, &host.files(call.environment), &release)?;
    let port = crate::client::parse_port(Some(settings.get("port")), PORT)?;
    let mut server = Server::new(call, release.clone(), settings.get("dir"), port);
    let appends = settings.is_on("appendonly");
    server.redis = Memory {
        settings: Rc::new(settings),
        saved_at: call.now,
        ..Memory::default()
    };
    server.log(call.now, format!("* {release} is starting"));

    // With `appendonly`, it ignores a snapshot, even if there is no append-only file yet.
    let (path, source) = if appends {
        (append_only_file(&server), "append only file")
    } else {
        (snapshot_file(&server), "disk")
    };
    let mut files = host.files(&server.environment());
    match read_text(&files, &path) {
        Ok(text) => {
            // Whether it can read the format of a later version depends on both.
            let writer = text.lines().last().and_then(|it| it.strip_prefix(WRITER));
            if writer
                .is_some_and(|it| release.is_before(Release::new(release.product, it).number()))
            {
                return Err(Gap::OtherVersion.into());
            }
            server.redis.keys = Rc::new(decode(&text).ok_or(Gap::DamagedFile(&path))?);
            server.log(
                call.now,
                format!("* DB loaded from {source}: 0.000 seconds"),
            );
        }
        Err(Errno::NotFound) => {
            // It was written by a version with the other layout.
            let mut names = files
                .list(server.directory())
                .unwrap_or_default()
                .into_iter();
            if appends && names.any(|it| it.starts_with("appendonly")) {
                return Err(Gap::OtherVersion.into());
            }
        }
        Err(errno) => {
            return Err(server.fatal(
                call.now,
                format!("# Fatal error loading the DB: {errno}. Exiting."),
            ));
        }
    }
    append(&mut server, &mut files);
    if let Some(errno) = server
        .redis
        .append_error
        .or_else(|| appends.then(|| files.open(&path, false).err())?)
    {
        let problem = match release.major {
            ..7 => "Can't open the append-only file",
            _ => "Can't open or create append-only dir appendonlydir",
        };
        return Err(server.fatal(call.now, format!("# {problem}: {errno}")));
    }
    server.log(call.now, "* Ready to accept connections tcp");
    Ok(server)
}

fn snapshot_file(server: &Server) -> String {
    server
        .directory
        .file(server.redis.settings.get("dbfilename"))
}

fn append_only_file(server: &Server) -> String {
    let name = server.redis.settings.get("appendfilename");
    match server.release().major {
        ..7 => server.directory.file(name),
        _ => server
            .directory
            .file(&format!("{APPEND_DIRECTORY}/{name}.1.incr.aof")),
    }
}

fn decode(text: &str) -> Option<BTreeMap<String, Entry>> {
    let entry = |row: Row| {
        let mut cells = row.into_iter().flatten();
        Some((
            cells.next()?,
            Entry {
                value: cells.next()?,
                expires_at: cells.next().and_then(|it| it.parse().ok()),
            },
        ))
    };
    rows::decode(text)?.into_iter().map(entry).collect()
}

fn encode(server: &Server) -> String {
    let row = |(key, it): (&String, &Entry)| {
        let expiry = it.expires_at.map(|it| it.to_string());
        [key.clone(), it.value.clone()]
            .into_iter()
            .chain(expiry)
            .map(Some)
            .collect()
    };
    let keys = rows::encode(&Vec::from_iter(server.redis.keys.iter().map(row)));
    format!("{keys}{WRITER}{}\n", server.release().version())
}

/// Brings the append-only file up to date, if there is one. Here it has keys instead of commands.
fn append(server: &mut Server, files: &mut Files<'_>) {
    server.redis.append_error = None;
    if server.redis.settings.is_on("appendonly") {
        let path = append_only_file(server);
        let written = files.atomically(|files| {
            files.create_directories(path.rsplit_once('/').unwrap_or_default().0)?;
            rows::replace(files, &[(path, Some(encode(server)))]).map_err(|error| error.errno)
        });
        server.redis.append_error = written.err();
    }
}

/// Writes a snapshot beside the old one, which it then replaces. Returns whether that has worked.
fn save(server: &mut Server, files: &mut Files<'_>) -> bool {
    const TEMPORARY: &str = "temp-1.rdb";
    let (temporary, now) = (server.directory.file(TEMPORARY), files.now());
    let saved = files.atomically(|files| {
        files.write(&temporary, &encode(server).into())?;
        files.rename(&temporary, &snapshot_file(server))
    });
    match saved {
        Ok(_) => {
            server.log(now, "* DB saved on disk");
            (
                server.redis.changes,
                server.redis.saved_at,
                server.redis.has_save_failed,
            ) = (0, now, false);
        }
        Err(errno @ Errno::NoSpace) => {
            server.log(now, format!("# Write error saving DB on disk: {errno}"))
        }
        Err(errno) => {
            let place = format!("{TEMPORARY} (in server root dir {})", server.directory());
            server.log(
                now,
                format!("# Failed opening the temp RDB file {place} for saving: {errno}"),
            );
        }
    }
    saved.is_ok()
}

fn save_in_background(server: &mut Server, files: &mut Files<'_>) {
    server.redis.has_save_failed = !save(server, files);
}

/// Lets keys expire, and saves at a save point. If that fails, the next tick tries again.
pub(crate) fn tick(server: &mut Server, files: &mut Files<'_>) {
    server.redis.expire(files.now());
    if server.redis.append_error.is_some() {
        append(server, files);
    }
    let memory = &server.redis;
    let reached = memory
        .settings
        .save_points()
        .into_iter()
        .filter(|it| memory.changes >= it.1.max(1));
    server.timer = reached
        .map(|(seconds, _)| memory.saved_at + seconds * 1000)
        .min();
    if server.timer.take_if(|it| *it <= files.now()).is_some() {
        save_in_background(server, files);
    }
    let expiries = server.redis.keys.values().filter_map(|it| it.expires_at);
    server.timer = expiries.chain(server.timer).min();
}

/// Stops, unless the last snapshot fails. By default, it takes one if there are save points.
pub(crate) fn shut_down(server: &mut Server, files: &mut Files<'_>, saves: Option<bool>) {
    let now = files.now();
    server.log(now, "* User requested shutdown...");
    if saves.unwrap_or(!server.redis.settings.save_points().is_empty()) {
        server.log(now, "* Saving the final RDB snapshot before exiting.");
        if !save(server, files) {
            return server.log(now, "# Error trying to save the DB, can't exit.");
        }
    }
    server.log(now, "# Redis is now ready to exit, bye bye...");
    server.phase = Phase::Stopped;
}
