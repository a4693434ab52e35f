//! The steps that the servers and the entry points of their images have in common.
//!
//! Source: `docker-entrypoint.sh` in docker-library/postgres and docker-library/mysql.

use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::sql::catalog::Catalog;
use crate::sql::is_simple_name;
use crate::{Host, Server, read_text, variable};
use tsunagu_shell::{Call, Errno, Files};

/// The name of a marker file, which stays in a data directory if the simulation aborts during its
/// init scripts.
pub(crate) const UNFINISHED: &str = ".unfinished";

/// A new data directory, on which the init scripts have yet to run.
pub(crate) struct Initialized {
    pub(crate) server: Server,
    /// The shell command that runs a SQL init script with the database's client. It takes the
    /// script's path from `$f`.
    pub(crate) client: String,
    /// The line that is printed after the init scripts.
    pub(crate) done: String,
}

/// Creates a directory, or fails with the message of `mkdir -p`.
pub(crate) fn create_directory(files: &mut Files<'_>, path: &str) -> Attempt {
    files
        .create_directories(path)
        .map_err(|errno| Exit::failed(format!("mkdir: cannot create directory '{path}': {errno}")))
}

/// If the process is root, makes `user_name` the owner of everything in `directories`, and switches
/// to that user.
pub(crate) fn hand_over(
    call: &mut Call<'_>,
    host: &mut impl Host,
    user_name: &str,
    directories: &[&str],
) -> Attempt {
    if call.environment.user.uid != 0 {
        return Ok(());
    }
    let mut files = host.files(call.environment);
    let Some((user, _)) = files.account(user_name) else {
        return Err(Exit::unsupported(format!("su {user_name}")));
    };

    let entries: Vec<_> = directories
        .iter()
        .flat_map(|directory| files.walk(directory))
        .collect();
    for entry in entries {
        // Like the scripts, skip what the user owns already, which may be on a read-only mount.
        if entry.inode.is_ok_and(|inode| inode.uid != user.uid) {
            let path = entry.path;
            let changed = files.set_attributes(&path, |inode| inode.uid = user.uid);
            changed.map_err(|errno| {
                Exit::failed(format!("chown: changing ownership of '{path}': {errno}"))
            })?;
        }
    }
    call.environment.user = user;
    Ok(())
}

/// Returns the environment variable `name`. If `NAME_FILE` is set instead, reads the file that it
/// names, and exports the contents as `name`. An empty value counts as unset. Fails if both
/// variables are set.
pub(crate) fn setting(
    call: &mut Call<'_>,
    files: &Files<'_>,
    name: &str,
) -> Attempt<Option<String>> {
    let given = variable(call, name);
    let Some(path) = variable(call, &format!("{name}_FILE")) else {
        return Ok(given);
    };
    if given.is_some() {
        return Err(Exit::failed(format!(
            "error: both {name} and {name}_FILE are set (but are exclusive)"
        )));
    }

    let text = read_text(files, &path)
        .map_err(|errno| Exit::failed(format!("{}: {path}: {errno}", call.name)))?;
    call.environment.export(name, text.trim_end_matches('\n'));
    Ok(variable(call, name))
}

/// Aborts if a variable whose effect is not simulated is set. Spaces separate the names.
pub(crate) fn refuse_variables(call: &Call<'_>, names: &str) -> Attempt {
    let mut names = names.split_whitespace();
    match names.find(|name| variable(call, name).is_some()) {
        Some(name) => Err(Exit::unsupported(name)),
        None => Ok(()),
    }
}

/// Fills a new data directory, completely or not at all.
///
/// `others` are the names and texts of further files, or of directories if they end with a slash.
/// `failure` describes a path that cannot be written.
pub(crate) fn populate(
    server: &Server,
    files: &mut Files<'_>,
    catalog: &Catalog,
    others: &[(&str, &str)],
    failure: impl Fn(&str, Errno) -> Exit,
) -> Attempt {
    let users = catalog.accounts.iter().map(|account| &account.user);
    let mut names = catalog.databases.keys().chain(users);
    if let Some(name) = names.find(|name| !is_simple_name(name)) {
        return Err(Gap::Name(name).into());
    }

    let directory = &server.directory;
    let catalog_text = catalog.encode();
    let mut entries = Vec::new();
    for (name, text) in others {
        entries.push((directory.file(name), *text));
    }
    for name in catalog.databases.keys() {
        entries.push((directory.database(name) + "/", ""));
    }
    entries.push((directory.catalog_file(), &catalog_text));

    files.atomically(|files| {
        for (path, text) in entries {
            let written = match path.strip_suffix('/') {
                Some(directory) => files.create_directories(directory),
                None => files.write(&path, &text.into()),
            };
            written.map_err(|errno| failure(&path, errno))?;
        }
        Ok(())
    })
}

/// Reads the catalog of a server that is starting. Aborts if the catalog is damaged, or if the init
/// scripts were left unfinished.
pub(crate) fn load_catalog(server: &Server, files: &Files<'_>) -> Attempt<Catalog> {
    let directory = &server.directory;
    if files.stat(&directory.file(UNFINISHED)).is_ok() {
        return Err(Gap::UnfinishedInitialization.into());
    }
    directory
        .catalog(files)
        .map_err(|_| Gap::DamagedFile(&directory.catalog_file()).into())
}
