//! What the entry points of the images of MySQL and MariaDB do before the init scripts.
//!
//! Source: `docker-entrypoint.sh` in docker-library/mysql and MariaDB/mariadb-docker.
//!
//! Not modeled: one-time and hashed passwords, replication, a `MYSQL_ROOT_HOST` other than `%`, and
//! most of the script's output.

use super::SOCKETS;
use super::mysqld::{configure, initialize_directory};
use super::options::ServerOptions;
use crate::exit::{Attempt, Exit};
use crate::sql::catalog::{Account, Catalog};
use crate::startup::{Initialized, create_directory, hand_over, refuse_variables, setting};
use crate::{Host, Release, utc};
use std::collections::BTreeMap;
use tsunagu_shell::{Call, Files};

/// Prepares the data directory of a server with these arguments. Returns `None` if the directory
/// already has a database. The image's environment variables then have no effect.
pub(crate) fn initialize(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
    arguments: &[String],
) -> Attempt<Option<Initialized>> {
    note(call, &format!("Entrypoint script for {release} started."));
    let mut files = host.files(call.environment);
    let options = ServerOptions::read(&files, &release, arguments)?;
    let path = configure(call, release.clone(), &options)?.directory.path;
    create_directory(&mut files, &path)?;
    if files.is_directory(&format!("{path}/mysql")) {
        hand_over(call, host, "mysql", &[&path, SOCKETS])?;
        return Ok(None);
    }

    // The script reads the files of its variables as root, but checks them only as `mysql`.
    let catalog = new_catalog(call, &files, &release);
    hand_over(call, host, "mysql", &[&path, SOCKETS])?;
    let catalog = catalog?;

    note(call, "Initializing database files");
    let server = configure(call, release.clone(), &options)?;
    initialize_directory(
        &server,
        &mut host.files(&server.environment()),
        &catalog,
        call.now,
    )?;

    let program = if release.is_mariadb() {
        "mariadb"
    } else {
        "mysql"
    };
    let client = format!(
        r#"MYSQL_PWD="$MYSQL_ROOT_PASSWORD" {program} -hlocalhost -D "$MYSQL_DATABASE" -uroot < "$f""#
    );
    let done = format!("{} init process done. Ready for start up.", release.product);
    Ok(Some(Initialized {
        server,
        client,
        done: log_line(call, "Note", &done),
    }))
}

/// Returns the accounts and the database that the variables ask for. It exports root's password
/// and the database for the init scripts.
fn new_catalog(call: &mut Call<'_>, files: &Files<'_>, release: &Release) -> Attempt<Catalog> {
    let variables = Variables::read(call, files, release)?;
    let root_password = root_password(call, &variables, release)?;
    check_accounts(call, &variables, release)?;

    let database = variables.database.as_deref().unwrap_or_default();
    call.environment
        .export("MYSQL_ROOT_PASSWORD", &root_password);
    call.environment.export("MYSQL_DATABASE", database);

    let mut accounts = vec![
        Account::superuser("root", "localhost", &root_password),
        Account::superuser("root", "%", &root_password),
    ];
    if let (Some(user), Some(password)) = (&variables.user, &variables.password) {
        accounts.push(Account {
            grant: Some(database.into()),
            ..Account::superuser(user, "%", password)
        });
    }
    let databases = variables.database.into_iter();
    Ok(Catalog {
        series: release.series(),
        accounts,
        databases: databases.map(|name| (name, BTreeMap::new())).collect(),
    })
}

/// The variables that start with `MYSQL_` or `MARIADB_`.
struct Variables {
    root_password: Option<String>,
    root_host: Option<String>,
    allows_empty_password: bool,
    wants_random_password: bool,
    user: Option<String>,
    password: Option<String>,
    database: Option<String>,
}

impl Variables {
    fn read(call: &mut Call<'_>, files: &Files<'_>, release: &Release) -> Attempt<Variables> {
        refuse_variables(
            call,
            "MYSQL_ONETIME_PASSWORD MARIADB_MASTER_HOST MARIADB_PASSWORD_HASH \
             MARIADB_ROOT_PASSWORD_HASH",
        )?;
        let mut read = |suffix| read_variable(call, files, release, suffix);
        Ok(Variables {
            root_password: read("ROOT_PASSWORD")?,
            root_host: read("ROOT_HOST")?,
            allows_empty_password: read("ALLOW_EMPTY_PASSWORD")?.is_some(),
            wants_random_password: read("RANDOM_ROOT_PASSWORD")?.is_some(),
            user: read("USER")?,
            password: read("PASSWORD")?,
            database: read("DATABASE")?,
        })
    }
}

/// Returns the variable `MYSQL_{suffix}`. In MariaDB, its own name for that comes first.
fn read_variable(
    call: &mut Call<'_>,
    files: &Files<'_>,
    release: &Release,
    suffix: &str,
) -> Attempt<Option<String>> {
    let name = format!("MYSQL_{suffix}");
    let mut text = setting(call, files, &name)?;
    if release.is_mariadb() {
        let own_name = format!("MARIADB_{}", suffix.replace("EMPTY", "EMPTY_ROOT"));
        text = setting(call, files, &own_name)?.or(text);
        // Init scripts can use either name.
        for name in [&name, &own_name] {
            call.environment
                .export(name, text.as_deref().unwrap_or_default());
        }
    }

    match text {
        // The real script pastes it into SQL and into an option file, with various results.
        Some(text) if text.contains(['\n', '\'', '"', '\\']) => {
            Err(Exit::unsupported(format!("{name}={text:?}")))
        }
        text => Ok(text),
    }
}

/// Returns root's password, and prints it if it is generated. Fails if no variable decides on one.
fn root_password(call: &mut Call<'_>, variables: &Variables, release: &Release) -> Attempt<String> {
    if variables.wants_random_password {
        let generated = format!("{:016x}", call.environment.seed);
        note(call, &format!("GENERATED ROOT PASSWORD: {generated}"));
        return Ok(generated);
    }
    if variables.root_password.is_some() || variables.allows_empty_password {
        return Ok(variables.root_password.clone().unwrap_or_default());
    }

    let choices = if release.is_mariadb() {
        "MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, \
         MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD"
    } else {
        "the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    \
         - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD"
    };
    let message = format!(
        "Database is uninitialized and password option is not specified\n    \
         You need to specify one of {choices}"
    );
    Err(error(call, &message))
}

/// Fails if the regular user is root, or if root is limited to some hosts.
fn check_accounts(call: &Call<'_>, variables: &Variables, release: &Release) -> Attempt {
    match (variables.user.as_deref(), variables.root_host.as_deref()) {
        (Some("root"), _) if release.is_mariadb() => Err(Exit::unsupported("MARIADB_USER=root")),
        (Some("root"), _) => Err(error(
            call,
            "MYSQL_USER=\"root\", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular \
             user and cannot be used for the root user",
        )),
        (_, None | Some("%")) => Ok(()),
        (_, Some(_)) => Err(Exit::unsupported("MYSQL_ROOT_HOST")),
    }
}

fn note(call: &mut Call<'_>, text: &str) {
    call.print(log_line(call, "Note", text));
}

fn error(call: &Call<'_>, text: &str) -> Exit {
    Exit::failed(log_line(call, "ERROR", text))
}

fn log_line(call: &Call<'_>, level: &str, text: &str) -> String {
    let time = utc(call.now).strftime("%F %T+00:00");
    format!("{time} [{level}] [Entrypoint]: {text}")
}
