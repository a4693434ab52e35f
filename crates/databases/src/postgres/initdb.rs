//! `initdb`, which fills an empty data directory. Only the image's entry point runs it.
//!
//! Source: PostgreSQL 16 `src/bin/initdb/initdb.c`.
//!
//! Not modeled: locales, encodings, and most of the files that it creates.

use super::{
    ACCESS_FILE, ACCESS_RULES, CONFIGURATION, CONFIGURATION_FILE, VERSION_FILE, WAL_SEGMENT,
};
use crate::Server;
use crate::exit::{Attempt, Exit};
use crate::release::TEMPLATES;
use crate::sql::catalog::{Account, Catalog};
use crate::startup::populate;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_shell::{Call, Files};

/// The settings for a new data directory, from the image's environment variables. PostgreSQL calls
/// a data directory a cluster.
pub(super) struct NewCluster {
    pub(super) superuser: String,
    pub(super) password: Option<String>,
    /// The database to create besides `postgres` and the templates.
    pub(super) database: String,
    /// How other machines authenticate, such as `scram-sha-256`.
    pub(super) method: String,
}

/// Fills the server's data directory. Fails if the directory has any entry, even `lost+found`.
pub(super) fn run(
    call: &mut Call<'_>,
    server: &Server,
    files: &mut Files<'_>,
    cluster: &NewCluster,
) -> Attempt {
    let path = server.directory();
    claim_empty_directory(files, path)?;

    let catalog = new_catalog(server, cluster);
    let others = [
        (VERSION_FILE, &*format!("{}\n", catalog.series)),
        ("global/", ""),
        (ACCESS_FILE, &format!("{ACCESS_RULES}{}\n", cluster.method)),
        ("pg_wal/", ""),
        (WAL_SEGMENT, ""),
        (CONFIGURATION_FILE, CONFIGURATION),
    ];
    populate(server, files, &catalog, &others, |file, errno| {
        error(&format!("could not write file \"{file}\": {errno}"))
    })?;
    call.print(format!(
        "fixing permissions on existing directory {path} ... ok"
    ));
    Ok(())
}

fn new_catalog(server: &Server, cluster: &NewCluster) -> Catalog {
    // initdb reads only the first line.
    let password = cluster.password.as_deref().unwrap_or_default();
    let password = password.lines().next().unwrap_or_default();
    let names = TEMPLATES.into_iter().chain(["postgres", &cluster.database]);
    Catalog {
        series: server.release().series(),
        accounts: vec![Account::superuser(&cluster.superuser, "", password)],
        databases: names.map(|name| (name.into(), BTreeMap::new())).collect(),
    }
}

/// Fails unless the directory is empty, and its mode can be set, which only its owner can do.
fn claim_empty_directory(files: &mut Files<'_>, path: &str) -> Attempt {
    let names = files
        .list(path)
        .map_err(|errno| error(&format!("could not access directory \"{path}\": {errno}")))?;
    if !names.is_empty() {
        let advice = advice(path, &names);
        return Err(error(&format!(
            "directory \"{path}\" exists but is not empty\ninitdb: {advice}"
        )));
    }

    let changed = files.set_attributes(path, |inode| inode.mode = 0o700);
    changed.map_err(|errno| {
        error(&format!(
            "could not change permissions of directory \"{path}\": {errno}"
        ))
    })
}

/// Returns what initdb says about a directory with these entries.
fn advice(path: &str, names: &[Rc<str>]) -> String {
    let mount_point = |entry| {
        format!(
            "detail: It contains a {entry}, perhaps due to it being a mount point.\n\
             initdb: hint: Using a mount point directly as the data directory is not recommended.\n\
             Create a subdirectory under the mount point."
        )
    };
    let visible: Vec<&str> = names
        .iter()
        .map(Rc::as_ref)
        .filter(|name| !name.starts_with('.'))
        .collect();
    match visible[..] {
        [] => mount_point("dot-prefixed/invisible file"),
        ["lost+found"] => mount_point("lost+found directory"),
        _ => format!(
            "hint: If you want to create a new database system, either remove or empty the \
             directory \"{path}\" or run initdb with an argument other than \"{path}\"."
        ),
    }
}

fn error(message: &str) -> Exit {
    Exit::failed(format!("initdb: error: {message}"))
}
