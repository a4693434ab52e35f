//! How the clients of PostgreSQL find their server and log in, and what they say if they cannot.
//!
//! Source: PostgreSQL 16 `src/interfaces/libpq/fe-connect.c`.
//!
//! Not modeled: connection strings of keywords, parameters and escapes in a URI, and `~/.pgpass`.

use super::{PORT, SOCKETS};
use crate::client::{Failure, Target, parse_port, read_password};
use crate::exit::{Attempt, Exit};
use crate::session::Session;
use crate::sql::{self, Error, Transaction};
use crate::{ConnectError, Connection, Host, Product, variable};
use tsunagu_shell::{Call, Options, Stop, md5};

/// The long options that `psql` and `pg_isready` share, in the format of [`Call::options`].
pub(super) const CONNECTION_OPTIONS: &str = "dbname=d host=h port=p quiet=q username=U user=U";

/// What libpq connects with.
#[derive(Clone)]
pub(super) struct Parameters {
    pub(super) target: Target,
    pub(super) user: String,
    pub(super) database: String,
    pub(super) password: Option<String>,
}

/// What a client does if the server needs a password, and it has none.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum MissingPassword {
    Ask,
    Fail,
}

/// Why a login has failed, as libpq puts it.
pub(super) struct LoginMessage(pub(super) String);

impl Parameters {
    /// Takes each parameter from the command line, or else from its environment variable, or else
    /// its default. Fails if no user is given, and the user of the process has no name.
    pub(super) fn new(
        call: &Call<'_>,
        host: &mut impl Host,
        options: &Options,
    ) -> Result<Parameters, Stop> {
        let given = GivenParameters::new(call.name, options)?;
        let or_variable = |given: Option<&str>, name: &str| match given {
            None | Some("") => variable(call, name),
            Some(text) => Some(text.into()),
        };

        let user = match or_variable(given.user, "PGUSER") {
            Some(user) => user,
            None => own_user_name(call, host)?,
        };
        let host_name = or_variable(given.host, "PGHOST");
        let target = Target {
            // The directory of the socket stands for the socket.
            host: host_name.filter(|name| name.trim_end_matches('/') != SOCKETS),
            port: parse_port(or_variable(given.port, "PGPORT").as_deref(), PORT)?,
        };
        Ok(Parameters {
            target,
            database: or_variable(given.database, "PGDATABASE").unwrap_or(user.clone()),
            password: or_variable(given.password, "PGPASSWORD"),
            user,
        })
    }

    /// Connects, authenticates and enters the database. It keeps a password that it has asked for.
    pub(super) fn log_in(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        if_missing: MissingPassword,
    ) -> Result<Session, Failure<LoginMessage>> {
        let peer = self
            .target
            .connect(host, &[Product::Postgres])
            .map_err(|failure| failure.map_refusal(|error| self.unreachable(&error)))?;
        let connection = peer.connection.clone();

        let password = if is_trusted(host, &connection) {
            None
        } else {
            self.obtain_password(call, host, if_missing)?;
            let password = self.password.as_deref().unwrap_or_default();
            if password.is_empty() {
                let reason = "fe_sendauth: no password supplied";
                return Err(Failure::Refused(self.failed(&connection.address, reason)));
            }
            Some(password)
        };

        let mut session = Session::new(call, peer);
        let result = session.transact(call, host, "psql", |mut transaction| {
            authenticate(&mut transaction, &self.user, password)?;
            transaction.enter(&self.database)
        });
        if let Err(failure) = result {
            let reason = format!("FATAL:  {}", failure.into_refusal()?.postgres);
            host.serve(&connection, |server, files| {
                server.log(files.now(), &reason)
            });
            return Err(Failure::Refused(self.failed(&connection.address, &reason)));
        }
        Ok(session)
    }

    /// Asks for the password, if there is none yet and that is allowed.
    fn obtain_password(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        if_missing: MissingPassword,
    ) -> Attempt {
        if self.password.is_some() {
            return Ok(());
        }
        let password_file = variable(call, "HOME").unwrap_or_default() + "/.pgpass";
        if host.files(call.environment).stat(&password_file).is_ok() {
            return Err(Exit::unsupported(password_file));
        }
        if if_missing == MissingPassword::Ask {
            let prompt = format!("Password for user {}:", self.user);
            self.password = Some(read_password(call, &prompt)?);
        }
        Ok(())
    }

    fn unreachable(&self, error: &ConnectError) -> LoginMessage {
        const QUESTION: &str =
            "Is the server running on that host and accepting TCP/IP connections?";
        match (error, &self.target.host) {
            (_, None) => self.failed(
                "",
                "No such file or directory\n\t\
                Is the server running locally and accepting connections on that socket?",
            ),
            (ConnectError::UnknownHost, Some(name)) => LoginMessage(format!(
                "could not translate host name \"{name}\" to address: Name or service not known"
            )),
            (ConnectError::Refused(address), _) => {
                self.failed(address, &format!("Connection refused\n\t{QUESTION}"))
            }
            (ConnectError::TimedOut(address), _) => {
                self.failed(address, &format!("Connection timed out\n\t{QUESTION}"))
            }
        }
    }

    /// Names the server before a reason. `address` is the IP address that its name resolves to.
    fn failed(&self, address: &str, reason: &str) -> LoginMessage {
        let port = self.target.port;
        let place = match &self.target.host {
            None => format!("on socket \"{SOCKETS}/.s.PGSQL.{port}\""),
            Some(name) if name == address => format!("at \"{name}\", port {port}"),
            Some(name) => format!("at \"{name}\" ({address}), port {port}"),
        };
        LoginMessage(format!("connection to server {place} failed: {reason}"))
    }
}

/// The parameters on a command line.
struct GivenParameters<'a> {
    host: Option<&'a str>,
    port: Option<&'a str>,
    user: Option<&'a str>,
    password: Option<&'a str>,
    database: Option<&'a str>,
}

impl<'a> GivenParameters<'a> {
    /// Reads the options. Operands supply the database and then the user, where no option does.
    fn new(program: &str, options: &'a Options) -> Result<GivenParameters<'a>, Stop> {
        let mut operands = options.operands.iter().map(String::as_str);
        let database = options.value('d').or_else(|| operands.next());
        let user = options.value('U').or_else(|| operands.next());
        let complex_database = database.filter(|name| name.contains(['=', '%', '?']));
        if let Some(text) = operands.next().or(complex_database) {
            return Err(Stop::unsupported(format!("{program} {text}")));
        }

        let given = GivenParameters {
            host: options.value('h'),
            port: options.value('p'),
            user,
            password: None,
            database,
        };
        Ok(match database.and_then(|name| name.split_once("://")) {
            Some(("postgres" | "postgresql", uri)) => given.with_uri(uri),
            _ => given,
        })
    }

    /// Applies a URI without its scheme: `[user[:password]@]host[:port][/database]`.
    fn with_uri(self, uri: &'a str) -> GivenParameters<'a> {
        let (authority, database) = split_off(uri, '/');
        let (credentials, address) = authority.split_once('@').unwrap_or(("", authority));
        let (user, password) = split_off(credentials, ':');
        let (host, port) = split_off(address, ':');
        GivenParameters {
            host: Some(host),
            port: port.or(self.port),
            user: if user.is_empty() {
                self.user
            } else {
                Some(user)
            },
            password,
            database,
        }
    }
}

/// Returns what comes before the first separator, and what comes after it if there is one.
fn split_off(text: &str, separator: char) -> (&str, Option<&str>) {
    match text.split_once(separator) {
        Some((before, after)) => (before, Some(after)),
        None => (text, None),
    }
}

fn own_user_name(call: &Call<'_>, host: &mut impl Host) -> Result<String, Stop> {
    let uid = call.environment.user.uid;
    host.files(call.environment)
        .account_name("/etc/passwd", uid)
        .ok_or_else(|| Stop::failed(format!("error: local user with ID {uid} does not exist")))
}

/// Returns whether `pg_hba.conf` lets a connection in without a password. In the image, it does so
/// for all that come from the server's own machine.
fn is_trusted(host: &mut impl Host, connection: &Connection) -> bool {
    matches!(connection.source.as_str(), "" | "127.0.0.1")
        || host.serve(connection, |server, _| server.trusts_all) == Some(true)
}

/// The server's part of a login. `password` is `None` if the connection is trusted. Only then does
/// the server reveal that a role does not exist.
fn authenticate(
    transaction: &mut Transaction<'_, '_>,
    user: &str,
    password: Option<&str>,
) -> sql::Result {
    let mut accounts = transaction.catalog.accounts.iter();
    let account = accounts.find(|account| account.user == user);
    transaction.login.account = match (account, password) {
        (Some(account), None) => account.clone(),
        (Some(account), Some(password)) if account.password == md5(password) => account.clone(),
        (None, None) => return Err(Error::postgres(format!("role \"{user}\" does not exist"))),
        (_, Some(_)) => {
            let message = format!("password authentication failed for user \"{user}\"");
            return Err(Error::postgres(message));
        }
    };
    Ok(())
}
