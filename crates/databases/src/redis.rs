//! How Redis starts, saves and stops. Its keys reach the disk only as configured.
//!
//! Source: the messages of Redis 8, and its documentation of persistence.
//!
//! Not modeled: types other than strings, further databases, eviction, replication and clusters.

mod cli;
mod commands;
pub(crate) mod memory;
mod persistence;
mod reply;
mod settings;
mod strings;

pub(crate) use cli::Cli;

use crate::client::parse_port;
use crate::exit::Attempt;
use crate::server::Phase;
use crate::{Host, Release, Server};
use memory::Memory;
use settings::Settings;
use std::rc::Rc;
use tsunagu_shell::{Call, Files};

const PORT: u16 = 6379;

/// Whether a shutdown saves the keys.
#[derive(Clone, Copy)]
pub(crate) enum FinalSnapshot {
    /// Only if there are save points, as after a signal or a plain `SHUTDOWN`.
    AsConfigured,
    Save,
    Skip,
}

/// `redis-server`. Fails if it cannot read its keys, or write to its append-only file.
pub(crate) fn start(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
) -> Attempt<Server> {
    let settings = Settings::read(call, &host.files(call.environment), &release)?;
    let port = parse_port(Some(settings.get("port")), PORT)?;
    let mut server = Server::new(call, release, settings.get("dir"), port);
    server.redis = Memory {
        settings: Rc::new(settings),
        saved_at: call.now,
        ..Memory::default()
    };
    server.log(call.now, format!("* {} is starting", server.release()));

    let mut files = host.files(&server.environment());
    persistence::load(&mut server, &files, call.now)?;
    persistence::open_append_only_file(&mut server, &mut files, call.now)?;
    server.log(call.now, "* Ready to accept connections tcp");
    Ok(server)
}

/// Lets keys expire, and saves at a save point. If a write fails, the next tick tries again.
pub(crate) fn tick(server: &mut Server, files: &mut Files<'_>) {
    let now = files.now();
    server.redis.expire(now);
    if server.redis.append_error.is_some() {
        persistence::update_append_only_file(server, files);
    }

    let mut snapshot_at = server.redis.snapshot_due_at();
    if snapshot_at.is_some_and(|due_at| due_at <= now) {
        persistence::save_in_background(server, files);
        snapshot_at = None;
    }
    server.timer = snapshot_at
        .into_iter()
        .chain(server.redis.next_expiry())
        .min();
}

/// Shuts the server down, after saving a snapshot if `snapshot` calls for one. If saving fails, the
/// server keeps running.
pub(crate) fn shut_down(server: &mut Server, files: &mut Files<'_>, snapshot: FinalSnapshot) {
    let now = files.now();
    server.log(now, "* User requested shutdown...");
    let saves = match snapshot {
        FinalSnapshot::AsConfigured => server.redis.settings.has_save_points(),
        FinalSnapshot::Save => true,
        FinalSnapshot::Skip => false,
    };
    if saves {
        server.log(now, "* Saving the final RDB snapshot before exiting.");
        if persistence::save(server, files).is_err() {
            server.log(now, "# Error trying to save the DB, can't exit.");
            return;
        }
    }
    server.log(now, "# Redis is now ready to exit, bye bye...");
    server.phase = Phase::Stopped;
}
