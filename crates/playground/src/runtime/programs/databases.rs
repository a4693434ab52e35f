//! The clients and the servers of PostgreSQL, MySQL, MariaDB and Redis.
//!
//! [`tsunagu_databases`] has the stand-ins. This adapter gives them their container and the
//! network, and tells the reader where a real server would behave otherwise.
//!
//! Not modeled:
//! - Starting a server from the terminal.
//! - A Unix socket that containers share through a volume.

use crate::error::describe_abort;
use crate::runtime::network::{LOOPBACK, Listener, RouteError};
use crate::runtime::{Container, Host, Place};
use std::rc::Rc;
use tsunagu_databases::{
    ConnectError, ConnectFailure, Connection, ENTRY_POINT, Host as _, Product, Release, Server,
};
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Abort, Call, Environment, Files, Result, Stop};

/// How the directories of the servers' Unix sockets end. They may start with `/var`.
const SOCKET_DIRECTORIES: [&str; 2] = ["/run/postgresql", "/run/mysqld"];

/// Runs a database client or server. If the container has a database image, also adds a note, once
/// per session, that the database is only a stand-in.
pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    if let Some(container) = host.container()
        && let Some(Release { product, .. }) = container.image_facts.release
    {
        host.runtime.notes.say(localized!(
            "ここの {product} は代役だ。公式イメージと同じ条件で起動し、基本的なコマンドに答える (一部の不正なコマンドも通す)。ファイル、ログ、一部のエラーメッセージは本物と違う。",
            "{product} is a stand-in here. It starts or fails as the official image does, and answers basic commands, even a few invalid ones. Its files, logs and some error messages differ from the real ones."
        ));
    }

    let was_running = host.server().is_some();
    let result = tsunagu_databases::run(call, host);

    // Nothing would stop the server when the terminal leaves it.
    if host.has_client && !was_running && host.server().is_some() {
        return Err(Stop::Abort(Abort::Described(localized!(
            "端末からのサーバーの起動",
            "starting a server from the terminal"
        ))));
    }
    result
}

impl tsunagu_databases::Host for Host<'_> {
    fn release(&self) -> Option<Release> {
        self.container()?.image_facts.release.clone()
    }

    fn files(&mut self, environment: &Environment) -> Files<'_> {
        Host::files(self, environment)
    }

    fn server(&self) -> Option<&Server> {
        self.container()?.server.as_deref()
    }

    fn listen(&mut self, server: Server) {
        note_differences(self, &server);
        if let Some(container) = self.runtime.container_mut(self.place) {
            container.server = Some(Rc::new(server));
        }
    }

    fn is_in_use(&mut self, directory: &str) -> bool {
        let Some(own) = locate(self, self.place, directory) else {
            return false;
        };
        let servers = self.runtime.servers();
        let others: Vec<(Place, Rc<Server>)> = servers
            .filter(|(place, _)| *place != self.place)
            .map(|(place, server)| (place, Rc::clone(server)))
            .collect();
        others
            .iter()
            .any(|(place, server)| locate(self, *place, server.directory()).as_ref() == Some(&own))
    }

    fn note(&mut self, note: Text) {
        self.runtime.notes.say(note);
    }

    fn connect(
        &mut self,
        name: Option<&str>,
        port: u16,
    ) -> std::result::Result<Connection, ConnectFailure> {
        let Some(name) = name else {
            check_socket(self)?;
            return connection(self, self.place, String::new(), String::new());
        };

        let address = self.lookup(name)?.ok_or(ConnectError::UnknownHost)?;
        let source = if address == LOOPBACK {
            LOOPBACK.into()
        } else {
            self.address()
        };
        match self.listener(&address, port.into()) {
            Ok(Listener::Database(place)) => connection(self, place, address, source),
            Ok(Listener::None(RouteError::Refused)) => Err(ConnectError::Refused(address).into()),
            Ok(Listener::None(RouteError::Unreachable)) => {
                Err(ConnectError::TimedOut(address).into())
            }
            Ok(Listener::Nginx(_)) => {
                Err(Stop::unsupported(format!("{name}:{port} (nginx)")).into())
            }
            Err(reason) => Err(unknown_server(&reason).into()),
        }
    }

    fn serve<T>(
        &mut self,
        connection: &Connection,
        action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
    ) -> Option<T> {
        let (place, _) = self.runtime.containers().find(|(_, container)| {
            let server = container.server.as_ref();
            container.seed == connection.server
                && server.is_some_and(|server| !server.has_stopped())
        })?;
        if !self.reaches(place.node(self.world)?) {
            return None;
        }
        self.runtime.with_server(self.world, place, action)
    }
}

/// Connects to the present run of a container, whose seed changes when it restarts.
fn connection(
    host: &Host<'_>,
    place: Place,
    address: String,
    source: String,
) -> std::result::Result<Connection, ConnectFailure> {
    match host.runtime.container(place) {
        Some(container) => Ok(Connection {
            server: container.seed,
            address,
            source,
        }),
        None => Err(ConnectError::Refused(address).into()),
    }
}

/// Returns the disk of a directory at a place, and its path on that disk.
fn locate(host: &mut Host<'_>, place: Place, directory: &str) -> Option<(Rc<str>, String)> {
    let root = Environment::default();
    let mount = host
        .runtime
        .with_files(host.world, place, &root, |files| files.bind(directory))
        .ok()?;
    Some((mount.disk, mount.source))
}

/// Aborts if a Unix socket may lead to another server than the stand-in of this container.
fn check_socket(host: &Host<'_>) -> Result {
    let Some(container) = host.container() else {
        return Ok(());
    };
    if let Some(reason) = host.runtime.idle_reason(container) {
        return Err(unknown_server(reason));
    }

    let may_share_socket = container.mounts.iter().any(|mount| {
        let mut directories = SOCKET_DIRECTORIES.into_iter();
        directories.any(|directory| mount.target.ends_with(directory))
    });
    if may_share_socket && container.server.is_none() {
        return Err(Stop::Abort(Abort::Described(localized!(
            "ボリューム上のソケット (-h 127.0.0.1 を使う)",
            "a socket on a volume (use -h 127.0.0.1)"
        ))));
    }
    Ok(())
}

/// Explains why a container that idles cannot answer a client.
fn unknown_server(reason: &Abort) -> Stop {
    let Text { ja, en } = describe_abort(reason);
    Stop::Abort(Abort::Described(match reason {
        Abort::UnknownProgram(_) => localized!(
            "{ja} への接続 (代役があるのは公式イメージの postgres、mysql、mariadb、redis)",
            "connecting to {en} (the official images postgres, mysql, mariadb and redis have stand-ins)"
        ),
        _ => localized!(
            "起動が「{ja}」で止まったサーバーへの接続 (kubectl logs を参照)",
            "connecting to a server whose startup stopped at “{en}” (see kubectl logs)"
        ),
    }))
}

/// Says where a server that starts here would really behave otherwise.
fn note_differences(host: &mut Host<'_>, server: &Server) {
    let Some(container) = host.container() else {
        return;
    };
    let product = server.release().product;
    let may_miss_signal = product == Product::Redis && is_child_of_shell(container);
    let time_zone = container.environment.exported("TZ");
    let has_local_time = time_zone.is_some_and(|zone| !zone.ends_with("UTC"));

    if host.is_in_use(server.directory()) {
        host.runtime.notes.say(localized!(
            "2 つの {product} が同じファイルで動いている。コンテナが別だと、それを防ぐロックはない。実際のサーバーは互いの書き込みが見えず、データを壊すことがある。この動作はシミュレートされない。",
            "Two {product} servers run on the same files. No lock prevents this across containers. Real servers miss each other's writes and can corrupt the data, which is not simulated."
        ));
    }
    if may_miss_signal {
        host.runtime.notes.say(localized!(
            "ここの Redis は、Pod の停止時に必ずシグナルを受け取る。実際には、シェルが exec なしで起動した Redis は、保存せずに強制終了されることがある。",
            "Here, Redis always gets the signal when its pod stops. A real Redis that a shell starts without exec may be killed before it saves."
        ));
    }
    if has_local_time {
        host.runtime.notes.say(localized!(
            "{product} の代役は TZ を無視し、UTC を使う。",
            "The stand-in for {product} ignores TZ, and uses UTC."
        ));
    }
}

/// Guesses from its command whether a shell stays PID 1 of a container, and starts the server.
fn is_child_of_shell(container: &Container) -> bool {
    let is_shell = |program: &String| program.ends_with("sh") && !program.ends_with(ENTRY_POINT);
    container.command.first().is_some_and(is_shell) && !container.command.concat().contains("exec ")
}
