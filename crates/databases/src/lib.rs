//! Stand-ins for the official images of PostgreSQL, MySQL, MariaDB and Redis, and their clients.
//!
//! They are programs of [`tsunagu_shell`], and keep their data in its files. They model how a
//! server starts on those files, and enough commands to write data and read it back. Anything else
//! aborts the process as unsupported. A [`Host`] supplies the machine and the network.
//!
//! A container starts in `entry_point`, which initializes an empty data directory. `lifecycle` then
//! starts the [`Server`], and hands it to the host. A `client` reaches the server through the host,
//! and does the server's work within its own call. `postgres`, `mysql` and `redis` have what is
//! specific to a product, and `sql` has the statements that PostgreSQL and MySQL share.

mod client;
mod entry_point;
mod exit;
mod gap;
mod lifecycle;
mod mysql;
mod postgres;
mod redis;
mod release;
mod rows;
mod server;
mod server_files;
mod session;
mod sql;
mod startup;
mod text;

pub use release::{Product, Release};
pub use rows::{has_rows, last_rows};
pub use server::Server;
pub use server_files::without_server_files;

use jiff::civil::DateTime;
use tsunagu_i18n::Text;
use tsunagu_shell::{Abort, Call, Environment, Errno, Files, Result, Stop};

/// The clients, which run on any machine.
pub const CLIENTS: [&str; 7] = [
    "mariadb",
    "mariadb-admin",
    "mysql",
    "mysqladmin",
    "pg_isready",
    "psql",
    "redis-cli",
];
/// The programs that run only in the image of a server.
pub const SERVERS: [&str; 5] = [
    ENTRY_POINT,
    "mariadbd",
    "mysqld",
    "postgres",
    "redis-server",
];
/// The script with which the images start.
pub const ENTRY_POINT: &str = "docker-entrypoint.sh";

/// The machine on which a program runs. It has at most one server.
pub trait Host {
    /// Returns the server that the machine's image has, if any.
    fn release(&self) -> Option<Release>;

    /// Returns the files as a process sees them.
    fn files(&mut self, environment: &Environment) -> Files<'_>;

    /// Returns the server that is running on this machine, if any.
    fn server(&self) -> Option<&Server>;

    /// Makes a server the running one. The host has to [tick](Server::tick) it, and once it
    /// [has stopped](Server::has_stopped), to remove it and wake the program that started it.
    fn listen(&mut self, server: Server);

    /// Returns whether a server on another machine runs on the files in a directory.
    fn is_in_use(&mut self, directory: &str) -> bool;

    /// Tells the reader once that a real server may have acted otherwise.
    fn note(&mut self, note: Text);

    /// Connects to a port of a host, or without one to the Unix socket of the machine's own server.
    ///
    /// # Errors
    /// Fails if no server is reached, or if the outcome cannot be simulated.
    fn connect(
        &mut self,
        host: Option<&str>,
        port: u16,
    ) -> std::result::Result<Connection, ConnectFailure>;

    /// Runs an action on a server and on the files of [its environment](Server::environment).
    /// Returns `None` if that server is gone.
    fn serve<T>(
        &mut self,
        connection: &Connection,
        action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
    ) -> Option<T>;
}

/// A connection to a server.
#[derive(Clone)]
pub struct Connection {
    /// Identifies one run of the server for the [`Host`].
    pub server: u64,
    /// The IP address that the client has connected to, which is empty for a Unix socket.
    pub address: String,
    /// The client's IP address as the server sees it, which is empty for a Unix socket.
    pub source: String,
}

/// Why [`Host::connect`] has returned no connection.
pub enum ConnectFailure {
    /// A real client would fail too.
    NoServer(ConnectError),
    /// The outcome cannot be simulated.
    Stop(Stop),
}

impl From<ConnectError> for ConnectFailure {
    fn from(error: ConnectError) -> ConnectFailure {
        ConnectFailure::NoServer(error)
    }
}

impl From<Stop> for ConnectFailure {
    fn from(stop: Stop) -> ConnectFailure {
        ConnectFailure::Stop(stop)
    }
}

/// Why a client has reached no server.
pub enum ConnectError {
    /// The name does not resolve.
    UnknownHost,
    /// Nothing listens at this address, which is empty for a Unix socket.
    Refused(String),
    /// Nothing answers at this address.
    TimedOut(String),
}

/// Runs one of the [`CLIENTS`] or [`SERVERS`].
///
/// # Errors
/// Returns why the program did not reach its end.
pub fn run(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    if call.recall::<lifecycle::Serving>().is_some() {
        return lifecycle::wait_until_stopped(host);
    }
    if matches!(call.arguments, [option] if option == "--version" || option == "-V") {
        call.print(format!("{} (stand-in)", call.name));
        return Ok(());
    }

    match (call.name, host.release()) {
        ("psql", _) => client::run::<postgres::Psql>(call, host),
        ("pg_isready", _) => postgres::is_ready(call, host),
        ("mysql" | "mariadb", _) => client::run::<mysql::Monitor>(call, host),
        ("mysqladmin" | "mariadb-admin", _) => mysql::admin(call, host),
        ("redis-cli", _) => client::run::<redis::Cli>(call, host),
        (ENTRY_POINT, Some(release)) => entry_point::run(call, host, release),
        (name, Some(release)) if release.is_server(name) => lifecycle::run(call, host, release),
        (name, _) => Err(Abort::UnknownProgram(name.into()).into()),
    }
}

/// Reads a whole file. One that is too large to be held as text gives [`Errno::FileTooLarge`].
fn read_text(files: &Files<'_>, path: &str) -> std::result::Result<String, Errno> {
    files.read(path)?.text().map_err(|_| Errno::FileTooLarge)
}

/// Returns an exported variable, unless it is empty.
fn variable(call: &Call<'_>, name: &str) -> Option<String> {
    let text = call.environment.exported(name)?;
    (!text.is_empty()).then(|| text.into())
}

/// Returns whether a word is in a list whose words are separated by white space.
fn has_word(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|listed| listed == word)
}

/// Converts Unix milliseconds to a date and a time in UTC.
fn utc(time: u64) -> DateTime {
    let time = jiff::Timestamp::from_millisecond(time as i64).unwrap_or_default();
    jiff::tz::Offset::UTC.to_datetime(time)
}

/// Shortens a command to one line for a message.
fn excerpt(text: &str) -> String {
    const MAX_CHARACTERS: usize = 120;
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if line.chars().count() > MAX_CHARACTERS {
        format!("{line:.MAX_CHARACTERS$}…")
    } else {
        line
    }
}
