//! What the entry point of PostgreSQL's image does before the init scripts.
//!
//! Source: `docker-entrypoint.sh` in docker-library/postgres.
//!
//! Not modeled: `POSTGRES_INITDB_ARGS`, `POSTGRES_INITDB_WALDIR`, and most of the script's output.

use super::initdb::{self, NewCluster};
use super::{PORT, SOCKETS, VERSION_FILE, configure};
use crate::client::parse_port;
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::startup::{Initialized, create_directory, hand_over, refuse_variables, setting};
use crate::{Host, Release, Server, variable};
use tsunagu_shell::{Call, Files};

/// The home directory of the user `postgres`.
const HOME: &str = "/var/lib/postgresql";
const INIT_CLIENT: &str =
    r#"PGHOST= psql -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d "$POSTGRES_DB" -f "$f""#;

/// Prepares `PGDATA` for a server with these arguments. Returns `None` if the directory already has
/// a database. The image's environment variables then have no effect.
pub(crate) fn initialize(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
    arguments: &[String],
) -> Attempt<Option<Initialized>> {
    // The script knows only `PGDATA`, whatever the server's arguments say.
    let path = configure(call, release.clone(), &[])?.directory.path;
    let mut files = host.files(call.environment);
    let cluster = read_variables(call, &files)?;
    create_directory(&mut files, &path)?;
    if let Err(errno) = files.set_attributes(&path, |inode| inode.mode = 0o700) {
        call.print(format!("chmod: changing permissions of '{path}': {errno}"));
    }
    hand_over(call, host, "postgres", &[&path, SOCKETS])?;

    // The script starts again as the new user, who may not get through the parent directory.
    let mut server = configure(call, release, arguments)?;
    let mut files = host.files(&server.environment());
    create_directory(&mut files, &path)?;
    if has_database(&files, &path) {
        call.print(
            "\nPostgreSQL Database directory appears to contain a database; \
             Skipping initialization\n",
        );
        return Ok(None);
    }

    require_password(&cluster, server.release())?;
    if server.directory() != path {
        return Err(Exit::unsupported("postgres -D"));
    }
    refuse_old_layout(&server, &files)?;
    refuse_variables(call, "POSTGRES_INITDB_ARGS POSTGRES_INITDB_WALDIR")?;
    initdb::run(call, &server, &mut files, &cluster)?;

    // The init scripts connect with these, and know nothing of the server's `-p`.
    call.environment.export("POSTGRES_USER", &cluster.superuser);
    call.environment.export("POSTGRES_DB", &cluster.database);
    server.port = parse_port(call.environment.exported("PGPORT"), PORT)?;
    Ok(Some(Initialized {
        server,
        client: INIT_CLIENT.into(),
        done: "\nPostgreSQL init process complete; ready for start up.\n".into(),
    }))
}

fn read_variables(call: &mut Call<'_>, files: &Files<'_>) -> Attempt<NewCluster> {
    let password = setting(call, files, "POSTGRES_PASSWORD")?;
    let superuser = setting(call, files, "POSTGRES_USER")?.unwrap_or("postgres".into());
    let database = setting(call, files, "POSTGRES_DB")?.unwrap_or(superuser.clone());
    let method = variable(call, "POSTGRES_HOST_AUTH_METHOD").unwrap_or("scram-sha-256".into());
    Ok(NewCluster {
        superuser,
        password,
        database,
        method,
    })
}

fn has_database(files: &Files<'_>, directory: &str) -> bool {
    files.stat(&format!("{directory}/{VERSION_FILE}")).is_ok()
}

/// Fails without a password, unless the server is to trust everybody.
fn require_password(cluster: &NewCluster, release: &Release) -> Attempt {
    if cluster.password.is_some() || cluster.method == "trust" {
        return Ok(());
    }
    // Until February 2020 the images only warned, and older versions have tags of both kinds.
    if release.is_before((12, 2)) {
        return Err(Gap::NoPassword.into());
    }
    Err(Exit::failed(
        "Error: Database is uninitialized and superuser password is not specified.\n       \
         You must specify POSTGRES_PASSWORD to a non-empty value for the\n       superuser.",
    ))
}

/// Since 18, the image has another data directory, and refuses to ignore the earlier ones.
fn refuse_old_layout(server: &Server, files: &Files<'_>) -> Attempt {
    if server.directory() != format!("{HOME}/{}/docker", server.release().major) {
        return Ok(());
    }
    let Some(old) = find_old_data(files) else {
        return Ok(());
    };
    Err(Exit::failed(format!(
        "Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with \"pg_ctlcluster\" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         {old}

       The suggested container configuration for 18+ is to place a single mount
       at {HOME} which will then place PostgreSQL data in a
       subdirectory."
    )))
}

/// Describes a directory with a database, or else a mount where the images before 18 had theirs.
fn find_old_data(files: &Files<'_>) -> Option<String> {
    let old_default = format!("{HOME}/data");
    let mut candidates = vec![HOME.into(), old_default.clone()];
    for version in files.list(HOME).unwrap_or_default() {
        candidates.push(format!("{HOME}/{version}/docker"));
    }
    if let Some(directory) = candidates
        .into_iter()
        .find(|directory| has_database(files, directory))
    {
        return Some(directory);
    }

    let is_mounted = files.mounts().any(|(mount, _)| mount.target == old_default);
    is_mounted.then(|| format!("{old_default} (unused mount/volume)"))
}
