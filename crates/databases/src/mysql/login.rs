//! How the clients of MySQL find their server and log in, and what they say if they cannot.
//!
//! Source: the messages of MySQL 8.4.
//!
//! Not modeled: authentication plugins, and settings for the clients in option files.

use super::options::read_option_files;
use super::{PORT, SOCKETS};
use crate::client::{Failure, Target, parse_port, read_password};
use crate::exit::{Attempt, Exit};
use crate::session::Session;
use crate::sql::{self, Error, Rejection, Transaction};
use crate::{ConnectError, Host, Product, variable};
use tsunagu_shell::{Call, Files, Options, STDERR, Stop, md5};

/// The long options that `mysql` and `mysqladmin` share, in the format of [`Call::options`].
pub(super) const CONNECTION_OPTIONS: &str =
    "host=h port=P silent=s user=u password=p connect-timeout=T";

/// Why a login has failed.
pub(super) struct LoginError {
    /// The error number and the SQLSTATE, such as `1045 (28000)`.
    pub(super) code: &'static str,
    pub(super) message: String,
}

impl LoginError {
    /// Returns whether a server has answered. The errors of the client are numbered from 2000.
    pub(super) fn is_from_server(&self) -> bool {
        !self.code.starts_with('2')
    }

    fn rejected(rejection: Rejection) -> LoginError {
        LoginError {
            code: rejection.code,
            message: rejection.mysql,
        }
    }

    fn unreachable(Target { host, port }: &Target, error: &ConnectError) -> LoginError {
        let on_port =
            |host, errno| format!("Can't connect to MySQL server on '{host}:{port}' ({errno})");
        let (code, message) = match (host, error) {
            (None, _) => (
                "2002 (HY000)",
                format!(
                    "Can't connect to local MySQL server through socket '{SOCKETS}/mysqld.sock' (2)"
                ),
            ),
            (Some(host), ConnectError::UnknownHost) => (
                "2005 (HY000)",
                format!("Unknown MySQL server host '{host}' (-2)"),
            ),
            (Some(host), ConnectError::Refused(_)) => ("2003 (HY000)", on_port(host, 111)),
            (Some(host), ConnectError::TimedOut(_)) => ("2003 (HY000)", on_port(host, 110)),
        };
        LoginError { code, message }
    }
}

/// Connects and authenticates as the options say, and enters the database unless that is empty.
pub(super) fn log_in(
    call: &mut Call<'_>,
    host: &mut impl Host,
    options: &Options,
    database: &str,
) -> Result<Session, Failure<LoginError>> {
    let files = host.files(call.environment);
    refuse_option_files(call, &files)?;
    let own_name = files.account_name("/etc/passwd", call.environment.user.uid);
    let user = options
        .value('u')
        .or(own_name.as_deref())
        .unwrap_or("UNKNOWN_USER");
    let target = target(call, options)?;
    let password = password(call, host, options)?;

    let peer = target
        .connect(host, &[Product::MySql, Product::MariaDb])
        .map_err(|failure| failure.map_refusal(|error| LoginError::unreachable(&target, &error)))?;
    let source = match target.host {
        Some(_) => peer.connection.source.clone(),
        None => "localhost".into(),
    };

    let mut session = Session::new(call, peer);
    let result = session.transact(call, host, call.name, |mut transaction| {
        authenticate(&mut transaction, user, &source, &password)?;
        if !database.is_empty() {
            transaction.enter(database)?;
        }
        Ok(())
    });
    result.map_err(|failure| failure.map_refusal(LoginError::rejected))?;
    Ok(session)
}

/// Returns the server that the options or the variables name. `localhost` is the Unix socket.
pub(super) fn target(call: &Call<'_>, options: &Options) -> Result<Target, Stop> {
    let option = |letter, name| options.value(letter).or(call.environment.exported(name));
    let host = match option('h', "MYSQL_HOST") {
        None | Some("" | "localhost") => None,
        Some(name) => Some(name.into()),
    };
    let port = parse_port(option('P', "MYSQL_TCP_PORT"), PORT)?;
    Ok(Target { host, port })
}

/// Aborts if an option file has a setting for the clients, other than their character set.
fn refuse_option_files(call: &Call<'_>, files: &Files<'_>) -> Attempt {
    let home = variable(call, "HOME").unwrap_or_default();
    let lines = read_option_files(files, &home, "client mysql")?;
    match lines
        .iter()
        .find(|line| !line.starts_with("default-character-set"))
    {
        Some(line) => Err(Exit::unsupported(format!("my.cnf: {line}"))),
        None => Ok(()),
    }
}

/// Returns the password, which is empty if there is none. `-p` without a value asks for it.
fn password(call: &mut Call<'_>, host: &impl Host, options: &Options) -> Attempt<String> {
    let Some(given) = options.value('p') else {
        return Ok(variable(call, "MYSQL_PWD").unwrap_or_default());
    };
    if given.is_empty()
        && !call
            .arguments
            .iter()
            .any(|argument| argument == "--password=")
    {
        return read_password(call, "Enter password:");
    }

    // MariaDB's clients do not warn, under either of their names.
    if call.name.starts_with("mysql") && host.release().is_none_or(|release| !release.is_mariadb())
    {
        let warning = "Using a password on the command line interface can be insecure.";
        call.write(STDERR, format!("{}: [Warning] {warning}\n", call.name));
    }
    Ok(given.into())
}

/// The server's part of a login. Only the first account for the user and the client's `source`
/// counts, even if a later one has the password.
fn authenticate(
    transaction: &mut Transaction<'_, '_>,
    user: &str,
    source: &str,
    password: &str,
) -> sql::Result {
    let mut accounts = transaction.catalog.accounts.iter();
    match accounts
        .find(|account| account.user == user && (account.host == source || account.host == "%"))
    {
        Some(account) if account.password == md5(password) => {
            transaction.login.account = account.clone();
            Ok(())
        }
        _ => {
            let used = if password.is_empty() { "NO" } else { "YES" };
            let message =
                format!("Access denied for user '{user}'@'{source}' (using password: {used})");
            Err(Error::mysql("1045 (28000)", message))
        }
    }
}
