//! How MySQL, MariaDB and their images start and stop.
//!
//! Source: the messages of MySQL 5.7 and 8.4, and `docker-entrypoint.sh` in docker-library/mysql
//! and MariaDB/mariadb-docker. MariaDB gets MySQL's words for most errors.

mod login;
mod monitor;
mod mysqladmin;
mod print;

pub(crate) use monitor::Monitor;
pub(crate) use mysqladmin::admin;

use crate::client::parse_port;
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::server::Phase;
use crate::sql::catalog::{Account, Catalog};
use crate::startup::{
    Initialized, create_directory, hand_over, load_catalog, populate, refuse_variables, setting,
};
use crate::{Host, Release, Server, has_word, read_text};
use tsunagu_shell::{Call, Errno, Files, STDERR, Stop, Wait};

const PORT: u16 = 3306;
const SOCKETS: &str = "/var/run/mysqld";
const DATA: &str = "/var/lib/mysql";
/// The options that are simulated, and then those that change nothing that is.
const OPTIONS: &str = "datadir ignore-db-dir port user \
    bind-address=0.0.0.0 bind-address=* binlog-format character-set-server=utf8mb4 \
    collation-server=utf8mb4_general_ci collation-server=utf8mb4_unicode_ci \
    default-authentication-plugin default-storage-engine=InnoDB innodb-buffer-pool-size log-bin \
    max-allowed-packet max-connections server-id skip-name-resolve";
/// The options that MySQL no longer has, each with the first version that refuses it.
const REMOVED: [(&str, (u32, u32)); 2] = [
    ("ignore-db-dir", (8, 0)),
    ("default-authentication-plugin", (8, 4)),
];

/// The names and the values, in the order given.
type Options = Vec<(String, String)>;

fn values<'o>(options: &'o Options, name: &str) -> impl Iterator<Item = &'o str> {
    options
        .iter()
        .filter(move |it| it.0 == name)
        .map(|it| &*it.1)
}

/// Returns the lines of the option files that are in a group, as `name=value`. A file that some
/// products or versions read differently is not simulated.
fn option_lines(files: &Files<'_>, home: &str, groups: &str) -> Attempt<Vec<String>> {
    const KNOWN: &str = "client mariadb mariadbd mysql mysqld mysqld_safe mysqldump server";
    let mut paths = vec!["/etc/my.cnf".into(), "/etc/mysql/my.cnf".into()];
    for name in ["mariadb.conf.d", "mysql.conf.d", "conf.d"] {
        let directory = format!("/etc/mysql/{name}");
        let names = files.list(&directory).unwrap_or_default();
        if name != "conf.d" && !names.is_empty() {
            return Err(Gap::Configuration(&directory).into());
        }
        paths.extend(
            names
                .iter()
                .filter(|it| it.ends_with(".cnf"))
                .map(|it| format!("{directory}/{it}")),
        );
    }
    paths.push(format!("{home}/.my.cnf"));
    let mut lines = Vec::new();
    for path in paths {
        let (text, mut group) = (read_text(files, &path).unwrap_or_default(), "");
        let code = text
            .lines()
            .map(|it| it.split('#').next().unwrap_or(it).trim());
        for line in code.filter(|it| !it.is_empty() && !it.starts_with(';')) {
            let is_unclosed = line.matches(['"', '\'']).count() % 2 == 1;
            if let Some(name) = line.strip_prefix('[') {
                group = name.trim_end_matches(']');
            } else if !has_word(KNOWN, group) || line.starts_with('!') || is_unclosed {
                return Err(Exit::unsupported(format!("{path}: [{group}] {line}")));
            } else if has_word(groups, group) {
                let parts = line
                    .splitn(2, '=')
                    .map(|it| it.trim().trim_matches(['"', '\'']));
                lines.push(Vec::from_iter(parts).join("="));
            }
        }
    }
    Ok(lines)
}

fn read_options(files: &Files<'_>, release: &Release, arguments: &[String]) -> Attempt<Options> {
    let groups = if release.is_mariadb() {
        "mysqld server mariadb mariadbd"
    } else {
        "mysqld server"
    };
    let mut lines = option_lines(files, DATA, groups)?;
    let mut arguments = arguments.iter().peekable();
    while let Some(name) = arguments.next() {
        let value = arguments.next_if(|it| !it.starts_with('-') && !name.contains('='));
        let name = name.trim_start_matches("--");
        lines.push(value.map_or(name.into(), |it| format!("{name}={it}")));
    }
    let parse = |line: &String| {
        let (name, value) = line.split_once('=').unwrap_or((line, ""));
        let name = name.replace('_', "-");
        match has_word(OPTIONS, &name) || has_word(OPTIONS, &format!("{name}={value}")) {
            true => Ok((name, value.into())),
            false => Err(Exit::unsupported(format!("mysqld --{line}"))),
        }
    };
    lines.iter().map(parse).collect()
}

fn configure(call: &Call<'_>, release: Release, options: &Options) -> Attempt<Server> {
    let option = |name| values(options, name).last();
    let port = parse_port(
        option("port").or(call.environment.exported("MYSQL_TCP_PORT")),
        PORT,
    )?;
    let mut server = Server::new(
        call,
        release.clone(),
        option("datadir").unwrap_or(DATA),
        port,
    );
    server.directory.ignored = Vec::from_iter(values(options, "ignore-db-dir")).join(" ");
    for (name, version) in REMOVED {
        if let Some(value) =
            option(name).filter(|_| !release.is_mariadb() && !release.is_before(version))
        {
            return Err(abort(
                &server,
                call.now,
                "MY-000067",
                &format!("unknown variable '{name}={value}'."),
            ));
        }
    }
    Ok(server)
}

/// Formats a line of the log. Only MySQL 8 and later have codes, and the level `System`.
fn entry(release: &Release, level: &str, code: &str, text: &str) -> String {
    match (release.is_like_mysql_5(), text.strip_prefix("InnoDB: ")) {
        (true, _) => format!("[{}] {text}", level.replace("System", "Note")),
        (false, Some(text)) => format!("[{level}] [{code}] [InnoDB] {text}"),
        (false, None) => format!("[{level}] [{code}] [Server] {text}"),
    }
}

fn abort(server: &Server, now: u64, code: &str, reason: &str) -> Exit {
    let lines = [(code, reason), ("MY-010119", "Aborting")]
        .map(|(code, text)| entry(server.release(), "ERROR", code, text));
    server.fatal(now, lines.join("\n"))
}

fn entry_point_line(call: &Call<'_>, level: &str, text: &str) -> String {
    format!(
        "{} [{level}] [Entrypoint]: {text}",
        crate::utc(call.now).strftime("%F %T+00:00")
    )
}

/// The entry point.
pub(crate) fn initialize(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
    arguments: &[String],
) -> Attempt<Option<Initialized>> {
    call.print(entry_point_line(
        call,
        "Note",
        &format!("Entrypoint script for {release} started."),
    ));
    let mut files = host.files(call.environment);
    let options = read_options(&files, &release, arguments)?;
    let path = configure(call, release.clone(), &options)?.directory.path;
    create_directory(&mut files, &path)?;
    let exists = files.is_directory(&format!("{path}/mysql"));
    let catalog = (!exists)
        .then(|| new_catalog(call, &files, &release))
        .transpose();
    hand_over(call, host, "mysql", &[&path, SOCKETS])?;
    let Some(catalog) = catalog? else {
        return Ok(None);
    };

    call.print(entry_point_line(
        call,
        "Note",
        "Initializing database files",
    ));
    let server = configure(call, release.clone(), &options)?;
    let mut files = host.files(&server.environment());
    let mut names = files.list(&path).unwrap_or_default();
    names.retain(|name| !server.directory.ignores(name));
    let refusal = |code, problem| {
        abort(
            &server,
            call.now,
            code,
            &format!("--initialize specified but the data directory {problem}. Aborting."),
        )
    };
    // MariaDB and MySQL 5.6 have an older installer, which accepts other files.
    let is_strict = !release.is_mariadb() && !release.is_before((5, 7));
    if is_strict && !names.is_empty() {
        return Err(refusal("MY-010457", "has files in it"));
    }
    populate(
        &server,
        &mut files,
        &catalog,
        &[("mysql/", "")],
        |path, errno| match errno {
            Errno::PermissionDenied | Errno::ReadOnly if is_strict => {
                refusal("MY-010460", "exists and is not writable")
            }
            _ => Exit::failed(format!(
                "mysqld: Can't create/write to file '{path}' ({errno})"
            )),
        },
    )?;
    let program = if release.is_mariadb() {
        "mariadb"
    } else {
        "mysql"
    };
    Ok(Some(Initialized {
        server,
        client: format!(
            r#"MYSQL_PWD="$MYSQL_ROOT_PASSWORD" {program} -hlocalhost -D "$MYSQL_DATABASE" -uroot < "$f""#
        ),
        done: entry_point_line(
            call,
            "Note",
            &format!("{} init process done. Ready for start up.", release.product),
        ),
    }))
}

/// Returns the accounts and the database that the variables ask for.
fn new_catalog(call: &mut Call<'_>, files: &Files<'_>, release: &Release) -> Attempt<Catalog> {
    refuse_variables(
        call,
        "MYSQL_ONETIME_PASSWORD MARIADB_MASTER_HOST MARIADB_PASSWORD_HASH MARIADB_ROOT_PASSWORD_HASH",
    )?;
    let mut read = |name: &str| -> Attempt<Option<String>> {
        let names = [
            format!("MYSQL_{name}"),
            format!("MARIADB_{}", name.replace("EMPTY", "EMPTY_ROOT")),
        ];
        let mut value = setting(call, files, &names[0])?;
        if release.is_mariadb() {
            value = setting(call, files, &names[1])?.or(value);
            // Init scripts can use either name.
            for name in &names {
                call.environment
                    .export(name, value.as_deref().unwrap_or_default());
            }
        }
        // The real script pastes it into SQL and into an option file, with various results.
        if let Some(text) = value
            .as_ref()
            .filter(|it| it.contains(['\n', '\'', '"', '\\']))
        {
            return Err(Exit::unsupported(format!("MYSQL_{name}={text:?}")));
        }
        Ok(value)
    };
    let (mut root_password, root_host) = (read("ROOT_PASSWORD")?, read("ROOT_HOST")?);
    let (may_be_empty, is_random) = (
        read("ALLOW_EMPTY_PASSWORD")?.is_some(),
        read("RANDOM_ROOT_PASSWORD")?.is_some(),
    );
    let (user, password, database) = (read("USER")?, read("PASSWORD")?, read("DATABASE")?);
    if is_random {
        let generated = root_password.insert(format!("{:016x}", call.environment.seed));
        call.print(entry_point_line(
            call,
            "Note",
            &format!("GENERATED ROOT PASSWORD: {generated}"),
        ));
    }
    let error = |text: &str| Err(Exit::failed(entry_point_line(call, "ERROR", text)));
    if root_password.is_none() && !may_be_empty {
        let choices = match release.is_mariadb() {
            true => {
                "MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, \
                MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD"
            }
            false => {
                "the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    \
                - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD"
            }
        };
        return error(&format!(
            "Database is uninitialized and password option is not specified\n    \
             You need to specify one of {choices}"
        ));
    }
    let root_password = root_password.unwrap_or_default();
    match (user.as_deref(), root_host.as_deref()) {
        (Some("root"), _) if release.is_mariadb() => {
            return Err(Exit::unsupported("MARIADB_USER=root"));
        }
        (Some("root"), _) => {
            return error(
                "MYSQL_USER=\"root\", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular \
                 user and cannot be used for the root user",
            );
        }
        (_, Some(host)) if host != "%" => return Err(Exit::unsupported("MYSQL_ROOT_HOST")),
        _ => {}
    }
    let grant = database.clone().unwrap_or_default();
    call.environment
        .export("MYSQL_ROOT_PASSWORD", &root_password);
    call.environment.export("MYSQL_DATABASE", &grant);
    let roots = ["localhost", "%"].map(|host| Account::superuser("root", host, &root_password));
    let user = user.zip(password).map(|(user, password)| Account {
        grant: Some(grant),
        ..Account::superuser(&user, "%", &password)
    });
    Ok(Catalog {
        series: release.series(),
        accounts: roots.into_iter().chain(user).collect(),
        databases: database
            .map(|it| (it, Default::default()))
            .into_iter()
            .collect(),
    })
}

/// `mysqld`.
pub(crate) fn start(
    call: &mut Call<'_>,
    host: &mut impl Host,
    release: Release,
) -> Attempt<Server> {
    let options = read_options(&host.files(call.environment), &release, call.arguments)?;
    // Without the entry point, it depends on the build whether the server runs as root.
    if call.environment.user.uid == 0 {
        let user = values(&options, "user").last().ok_or(Gap::Root)?;
        hand_over(call, host, user, &[])?;
    }
    let mut server = configure(call, release.clone(), &options)?;
    if host.is_in_use(server.directory()) {
        return Err(wait_for_lock(call, server));
    }
    let (mut files, path) = (
        host.files(&server.environment()),
        server.directory.catalog_file(),
    );
    if files.stat(&path).err() != Some(Errno::NotFound) && files.open(&path, false).is_err() {
        return Err(abort(
            &server,
            call.now,
            "MY-012271",
            "InnoDB: The innodb_system data file 'ibdata1' must be writable",
        ));
    }
    let series = load_catalog(&server, &files)?.series;
    if series != release.series() {
        return Err(Gap::OtherVersion.into());
    }
    let lock = format!("{SOCKETS}/mysqld.sock.lock");
    if files.open(&lock, true).is_err() {
        return Err(abort(
            &server,
            call.now,
            "MY-010273",
            &format!("Could not create unix socket lock file {lock}."),
        ));
    }
    let ready = format!(
        "{}: ready for connections. Version: '{}'  socket: '{SOCKETS}/mysqld.sock'  port: {}",
        call.name,
        release.version(),
        server.port
    );
    server.log(call.now, entry(&release, "System", "MY-010931", &ready));
    Ok(server)
}

/// Waits for another server to leave the files. The real one tries every second.
fn wait_for_lock(call: &mut Call<'_>, mut server: Server) -> Exit {
    const RETRY: u64 = 5_000;
    let (patience, reason) = match server.release().is_mariadb() {
        true => (
            30_000,
            &*format!(
                "mariadbd: Can't lock aria control file '{}' for exclusive use, error: 11. \
             Will retry for 30 seconds",
                server.directory.file("aria_log_control")
            ),
        ),
        false => (100_000, "InnoDB: Unable to lock ./ibdata1 error: 11"),
    };
    let deadline = call.recall().unwrap_or(call.now + patience);
    if deadline <= call.now {
        return abort(&server, call.now, "MY-012574", reason);
    }
    server.log(
        call.now,
        entry(server.release(), "ERROR", "MY-012574", reason),
    );
    call.write(STDERR, server.take_log());
    call.remember(deadline);
    Stop::Wait(Wait::Until(call.now + RETRY)).into()
}

pub(crate) fn shut_down(server: &mut Server, files: &Files<'_>) {
    server.log(
        files.now(),
        entry(
            server.release(),
            "System",
            "MY-010910",
            "mysqld: Shutdown complete",
        ),
    );
    server.phase = Phase::Stopped;
}
