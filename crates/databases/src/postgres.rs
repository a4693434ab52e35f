//! How PostgreSQL and its image start and stop.
//!
//! Source: the messages of PostgreSQL 16, and `docker-entrypoint.sh` in docker-library/postgres.

mod describe;
mod libpq;
mod pg_isready;
mod print;
mod psql;

pub(crate) use pg_isready::is_ready;
pub(crate) use psql::Psql;

use crate::client::parse_port;
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::release::TEMPLATES;
use crate::server::Phase;
use crate::sql::catalog::{Account, Catalog};
use crate::startup::{
    Initialized, create_directory, hand_over, load_catalog, populate, refuse_variables, setting,
};
use crate::{Host, Release, Server, has_word, read_text, variable};
use tsunagu_shell::{Call, Files};

const PORT: u16 = 5432;
const HOME: &str = "/var/lib/postgresql";
const SOCKETS: &str = "/var/run/postgresql";
const WAL_SEGMENT: &str = "pg_wal/000000010000000000000001";
const LOCK_FILE: &str = "postmaster.pid";
/// How often the server looks at its lock file, in milliseconds.
const LOCK_CHECK: u64 = 60_000;
const CONFIGURATION: &str = "listen_addresses = '*'\n";
/// The start of `pg_hba.conf`, up to the method for other machines.
const ACCESS: &str = "local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all all ";
const METHODS: &str = "trust md5 password scram-sha-256";
/// The settings that change nothing that is simulated.
const TUNING: &str = "effective_cache_size maintenance_work_mem max_connections \
    max_replication_slots max_wal_senders max_wal_size shared_buffers wal_level work_mem";

fn configure(call: &Call<'_>, release: Release, arguments: &[String]) -> Attempt<Server> {
    let options = call.parse_options(arguments, "D:c:p:")?;
    let settings = options.values('c').filter(|it| *it != "listen_addresses=*");
    let unknown = settings.filter(|it| !has_word(TUNING, it.split('=').next().unwrap_or(it)));
    if let Some(setting) = unknown
        .chain(options.operands.iter().map(|it| &**it))
        .next()
    {
        return Err(Exit::unsupported(format!("postgres {setting}")));
    }
    let option = |letter, name| options.value(letter).or(call.environment.exported(name));
    let directory = option('D', "PGDATA")
        .filter(|it| !it.is_empty())
        .ok_or_else(|| Exit::unsupported("PGDATA="))?;
    Ok(Server::new(
        call,
        release,
        directory,
        parse_port(option('p', "PGPORT"), PORT)?,
    ))
}

fn has_database(files: &Files<'_>, directory: &str) -> bool {
    files.stat(&format!("{directory}/PG_VERSION")).is_ok()
}

/// The entry point.
pub(crate) fn initialize(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
    arguments: &[String],
) -> Attempt<Option<Initialized>> {
    let path = configure(call, release.clone(), &[])?.directory.path;
    let mut files = host.files(call.environment);
    let password = setting(call, &files, "POSTGRES_PASSWORD")?;
    let user = setting(call, &files, "POSTGRES_USER")?.unwrap_or("postgres".into());
    let database = setting(call, &files, "POSTGRES_DB")?.unwrap_or(user.clone());
    create_directory(&mut files, &path)?;
    if let Err(errno) = files.set_attributes(&path, |it| it.mode = 0o700) {
        call.print(format!("chmod: changing permissions of '{path}': {errno}"));
    }
    hand_over(call, host, "postgres", &[&path, SOCKETS])?;

    let mut server = configure(call, release, arguments)?;
    let mut files = host.files(&server.environment());
    // The script starts again as the new user, who may not get through the parent directory.
    create_directory(&mut files, &path)?;
    if has_database(&files, &path) {
        call.print("\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n");
        return Ok(None);
    }
    let method = variable(call, "POSTGRES_HOST_AUTH_METHOD").unwrap_or("scram-sha-256".into());
    if password.is_none() && method != "trust" {
        // Until February 2020 the images only warned, and older versions have tags of both kinds.
        if server.release().is_before((12, 2)) {
            return Err(Gap::NoPassword.into());
        }
        return Err(Exit::failed(
            "Error: Database is uninitialized and superuser password is not specified.\n       \
             You must specify POSTGRES_PASSWORD to a non-empty value for the\n       superuser.",
        ));
    }
    if server.directory() != path {
        return Err(Exit::unsupported("postgres -D"));
    }
    refuse_old_layout(&server, &files)?;
    refuse_variables(call, "POSTGRES_INITDB_ARGS POSTGRES_INITDB_WALDIR")?;
    claim_empty_directory(&mut files, &path)?;

    // initdb reads only the first line.
    let password = password
        .as_deref()
        .and_then(|it| it.lines().next())
        .unwrap_or_default();
    let databases = TEMPLATES.into_iter().chain(["postgres", &database]);
    let catalog = Catalog {
        series: server.release().series(),
        accounts: vec![Account::superuser(&user, "", password)],
        databases: databases
            .map(|it| (it.into(), Default::default()))
            .collect(),
    };
    let others = [
        ("PG_VERSION", &*format!("{}\n", catalog.series)),
        ("global/", ""),
        ("pg_hba.conf", &format!("{ACCESS}{method}\n")),
        ("pg_wal/", ""),
        (WAL_SEGMENT, ""),
        ("postgresql.conf", CONFIGURATION),
    ];
    populate(&server, &mut files, &catalog, &others, |path, errno| {
        Exit::failed(format!(
            "initdb: error: could not write file \"{path}\": {errno}"
        ))
    })?;
    call.print(format!(
        "fixing permissions on existing directory {path} ... ok"
    ));
    call.environment.export("POSTGRES_USER", &user);
    call.environment.export("POSTGRES_DB", &database);
    server.port = parse_port(call.environment.exported("PGPORT"), PORT)?;
    Ok(Some(Initialized {
        server,
        client: r#"PGHOST= psql -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d "$POSTGRES_DB" -f "$f""#
            .into(),
        done: "\nPostgreSQL init process complete; ready for start up.\n".into(),
    }))
}

/// Since 18, the image has another data directory, and refuses to ignore the earlier ones.
fn refuse_old_layout(server: &Server, files: &Files<'_>) -> Attempt {
    if server.directory() != format!("{HOME}/{}/docker", server.release().major) {
        return Ok(());
    }
    let data = format!("{HOME}/data");
    let versions = files.list(HOME).unwrap_or_default();
    let mut candidates = [HOME.into(), data.clone()]
        .into_iter()
        .chain(versions.iter().map(|it| format!("{HOME}/{it}/docker")));
    let unused = files
        .mounts()
        .any(|it| it.0.target == data)
        .then(|| format!("{data} (unused mount/volume)"));
    let Some(old) = candidates.find(|it| has_database(files, it)).or(unused) else {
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

/// The checks of `initdb`.
fn claim_empty_directory(files: &mut Files<'_>, path: &str) -> Attempt {
    let error = |text: String| Exit::failed(format!("initdb: error: {text}"));
    let names = files
        .list(path)
        .map_err(|errno| error(format!("could not access directory \"{path}\": {errno}")))?;
    if names.is_empty() {
        let changed = files.set_attributes(path, |it| it.mode = 0o700);
        return changed.map_err(|errno| {
            error(format!(
                "could not change permissions of directory \"{path}\": {errno}"
            ))
        });
    }
    let mount_point = |entry| {
        format!(
            "detail: It contains a {entry}, perhaps due to it being a mount point.\n\
             initdb: hint: Using a mount point directly as the data directory is not recommended.\n\
             Create a subdirectory under the mount point."
        )
    };
    let advice = match Vec::from_iter(
        names
            .iter()
            .map(|it| &**it)
            .filter(|it| !it.starts_with('.')),
    )[..]
    {
        [] => mount_point("dot-prefixed/invisible file"),
        ["lost+found"] => mount_point("lost+found directory"),
        _ => format!(
            "hint: If you want to create a new database system, either remove or empty the \
             directory \"{path}\" or run initdb with an argument other than \"{path}\"."
        ),
    };
    Err(error(format!(
        "directory \"{path}\" exists but is not empty\ninitdb: {advice}"
    )))
}

/// `postgres`.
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
    let mut server = configure(call, release.clone(), call.arguments)?;
    let (mut files, directory) = (host.files(&server.environment()), server.directory.clone());
    let path = directory.file("postgresql.conf");
    let configuration = read_text(&files, &path).map_err(|errno| {
        Exit::Code(
            2,
            format!("postgres: could not access the server configuration file \"{path}\": {errno}"),
        )
    })?;
    // In a container every server has the PID 1, so it takes another's lock file for its own old one.
    let was_interrupted = files.stat(&directory.file(LOCK_FILE)).is_ok();
    lock(&server, &mut files).map_err(|text| server.fatal(call.now, format!("FATAL:  {text}")))?;
    if configuration != CONFIGURATION {
        return Err(Gap::Configuration("postgresql.conf").into());
    }
    let access = read_text(&files, &directory.file("pg_hba.conf")).unwrap_or_default();
    let method = access
        .strip_prefix(ACCESS)
        .map(str::trim)
        .filter(|it| has_word(METHODS, it));
    server.trusts_all = method.ok_or(Gap::Configuration("pg_hba.conf"))? == "trust";
    load_catalog(&server, &files)?;
    for (name, error) in [
        (
            "pg_wal",
            "FATAL:  required WAL directory \"pg_wal\" does not exist",
        ),
        (
            WAL_SEGMENT,
            "PANIC:  could not locate a valid checkpoint record",
        ),
    ] {
        if files.stat(&directory.file(name)).is_err() {
            return Err(server.fatal(call.now, error));
        }
    }

    server.log(call.now, format!("LOG:  starting {release}"));
    server.log(
        call.now,
        format!(
            "LOG:  listening on IPv4 address \"0.0.0.0\", port {}",
            server.port
        ),
    );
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

/// Checks the data directory, and writes the lock files.
fn lock(server: &Server, files: &mut Files<'_>) -> Result<(), String> {
    let (path, release) = (server.directory(), server.release());
    let inode = files.stat(path).map_err(|errno| errno.to_string())?;
    if inode.uid != server.environment().user.uid {
        return Err(format!(
            "data directory \"{path}\" has wrong ownership\n\
             HINT:  The server must be started by the user that owns the data directory."
        ));
    }
    if inode.mode & 0o027 != 0 {
        return Err(format!(
            "data directory \"{path}\" has invalid permissions\n\
             DETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750)."
        ));
    }
    let file = server.directory.file("PG_VERSION");
    let version = read_text(files, &file)
        .map_err(|errno| format!("could not open file \"{file}\": {errno}"))?;
    if version.trim() != release.series() {
        return Err(format!(
            "database files are incompatible with server\nDETAIL:  The data directory was \
             initialized by PostgreSQL version {}, which is not compatible with this version {}.",
            version.trim(),
            release.version()
        ));
    }
    let socket = format!("{SOCKETS}/.s.PGSQL.{}.lock", server.port);
    files
        .open(&socket, true)
        .map_err(|errno| format!("could not create lock file \"{socket}\": {errno}"))?;
    let written = files.atomically(|it| {
        it.write(
            &server.directory.file(LOCK_FILE),
            &format!("1\n{path}\n").into(),
        )
    });
    written.map_err(|errno| format!("could not write lock file \"{LOCK_FILE}\": {errno}"))
}

pub(crate) fn shut_down(server: &mut Server, files: &mut Files<'_>) {
    // The real server ignores a failure too.
    let _ = files.remove(&server.directory.file(LOCK_FILE));
    server.log(
        files.now(),
        "LOG:  received fast shutdown request\nLOG:  database system is shut down",
    );
    server.phase = Phase::Stopped;
}

/// Stops a server whose lock file is gone, as when a second one on its files has shut down.
pub(crate) fn check_lock_file(server: &mut Server, files: &Files<'_>) {
    let (now, errno) = (files.now(), tsunagu_shell::Errno::NotFound);
    if files.stat(&server.directory.file(LOCK_FILE)).err() != Some(errno) {
        server.timer = None;
    } else if *server.timer.get_or_insert(now + LOCK_CHECK) <= now {
        server.log(
            now,
            format!("LOG:  could not open file \"{LOCK_FILE}\": {errno}"),
        );
        server.log(
            now,
            "LOG:  performing immediate shutdown because data directory lock file is invalid",
        );
        server.phase = Phase::Stopped;
    }
}
