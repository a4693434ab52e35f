//! Runs the stand-ins of [`tsunagu_databases`] in containers.

use crate::error::describe_abort;
use crate::runtime::network::{LOOPBACK, Listener};
use crate::runtime::{Container, Host};
use std::rc::Rc;
use tsunagu_databases::{
    ConnectError, Connection, ENTRY_POINT, Host as _, Product, Release, Server,
};
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Abort, Environment, Files, Result, Stop};

impl tsunagu_databases::Host for Host<'_> {
    fn release(&self) -> Option<Release> {
        self.runtime
            .container(self.place)?
            .image_facts
            .release
            .clone()
    }

    fn files(&mut self, environment: &Environment) -> Files<'_> {
        Host::files(self, environment)
    }

    fn server(&self) -> Option<&Server> {
        self.runtime.container(self.place)?.server.as_deref()
    }

    fn listen(&mut self, server: Server) {
        self.note_differences(&server);
        if let Some(container) = self.runtime.container_mut(self.place) {
            container.server = Some(Rc::new(server));
        }
    }

    fn is_in_use(&mut self, directory: &str) -> bool {
        let own = self
            .runtime
            .locate_directory(self.world, self.place, directory);
        let others = self.runtime.servers().filter(|it| it.0 != self.place);
        let others = Vec::from_iter(others.map(|(place, it)| (place, it.clone())));
        own.is_some()
            && others.iter().any(|(place, it)| {
                self.runtime
                    .locate_directory(self.world, *place, it.directory())
                    == own
            })
    }

    fn connect(
        &mut self,
        host: Option<&str>,
        port: u16,
    ) -> Result<std::result::Result<Connection, ConnectError>> {
        let (place, address, source) = match host {
            None => {
                self.check_socket()?;
                (self.place, String::new(), String::new())
            }
            Some(host) => {
                let Some(address) = self.lookup(host)? else {
                    return Ok(Err(ConnectError::UnknownHost));
                };
                let source = if address == LOOPBACK {
                    LOOPBACK.into()
                } else {
                    self.address()
                };
                match self
                    .listener(&address, port.into())
                    .map_err(|it| unknown_server(&it))?
                {
                    Listener::Database(place) => (place, address, source),
                    Listener::Nginx(_) => {
                        return Err(Stop::unsupported(format!("{host}:{port} (nginx)")));
                    }
                    Listener::Refused => return Ok(Err(ConnectError::Refused(address))),
                    Listener::Unreachable => return Ok(Err(ConnectError::TimedOut(address))),
                }
            }
        };
        Ok(match self.runtime.container(place) {
            Some(container) => Ok(Connection {
                server: container.seed,
                address,
                source,
            }),
            None => Err(ConnectError::Refused(address)),
        })
    }

    fn serve<T>(
        &mut self,
        connection: &Connection,
        action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
    ) -> Option<T> {
        let is_up = |it: &Container| it.server.as_ref().is_some_and(|it| !it.has_stopped());
        let (place, _) = self
            .runtime
            .containers()
            .find(|(_, it)| it.seed == connection.server && is_up(it))?;
        if !self
            .runtime
            .domains
            .reaches(self.place.node(self.world), place.node(self.world)?)
        {
            return None;
        }
        self.runtime.with_server(self.world, place, action)
    }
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
            "connecting to a server whose start has stopped at “{en}” (see kubectl logs)"
        ),
    }))
}

impl Host<'_> {
    /// Says where a server that starts here would really behave otherwise.
    fn note_differences(&mut self, server: &Server) {
        let product = server.release().product;
        let is_shared = self.is_in_use(server.directory());
        let Some(container) = self.runtime.container(self.place) else {
            return;
        };
        let is_shell = |it: &String| it.ends_with("sh") && !it.ends_with(ENTRY_POINT);
        let is_under_shell = container.command.first().is_some_and(is_shell)
            && !container.command.concat().contains("exec ");
        let has_time_zone = container
            .environment
            .exported("TZ")
            .is_some_and(|it| !it.ends_with("UTC"));
        let notes = [
            is_shared.then(|| localized!(
                "2 つの {product} が同じファイルで動いている。コンテナが別だと、それを防ぐロックはない。実際には互いの書き込みが見えず、データが壊れることがあるが、それはシミュレートされない。",
                "Two {product} servers run on the same files, which no lock prevents across containers. Real ones miss each other's writes and can corrupt the data, which is not simulated."
            )),
            (is_under_shell && product == Product::Redis).then(|| localized!(
                "ここの Redis は、Pod の停止時に必ずシグナルを受け取る。実際には、シェルが exec なしで起動した Redis は、保存せずに強制終了されることがある。",
                "Here, Redis always gets the signal when its pod stops. A real one that a shell starts without exec may be killed before it saves."
            )),
            has_time_zone.then(|| localized!(
                "{product} の代役は TZ を無視し、UTC を使う。",
                "The stand-in for {product} ignores TZ, and uses UTC."
            )),
        ];
        notes
            .into_iter()
            .flatten()
            .for_each(|it| self.runtime.notes.say(it));
    }

    /// Fails if a Unix socket may lead to another server than the stand-in of this container.
    fn check_socket(&self) -> Result {
        let Some(container) = self.runtime.container(self.place) else {
            return Ok(());
        };
        if let Some(abort) = self.runtime.idle_reason(container) {
            return Err(unknown_server(abort));
        }
        // A volume may have the socket of another container.
        let is_socket_directory =
            |path: &str| path.ends_with("/run/postgresql") || path.ends_with("/run/mysqld");
        match container
            .mounts
            .iter()
            .find(|it| is_socket_directory(&it.target))
        {
            Some(_) if container.server.is_none() => Err(Abort::Described(localized!(
                "ボリューム上のソケット (-h 127.0.0.1 を使う)",
                "a socket on a volume (use -h 127.0.0.1)"
            ))
            .into()),
            _ => Ok(()),
        }
    }

    /// Runs a client or a server, and says once that it is a stand-in.
    pub(super) fn run_database(&mut self, call: &mut tsunagu_shell::Call<'_>) -> Result {
        let container = self.runtime.container(self.place);
        if let Some(Release { product, .. }) =
            container.and_then(|it| it.image_facts.release.as_ref())
        {
            self.runtime.notes.say(localized!(
                "ここの {product} は代役だ。公式イメージと同じ条件で起動し、基本的なコマンドに答える (一部の不正なコマンドも通す)。ファイル、ログ、一部のエラーメッセージは本物と違う。",
                "{product} is a stand-in here. It starts or fails as the official image does, and answers basic commands, even a few invalid ones. Its files, logs and some error messages differ from the real ones."
            ));
        }
        let was_running = self.server().is_some();
        let result = tsunagu_databases::run(call, self);
        // Nothing would stop the server when the terminal leaves it.
        if self.has_client && !was_running && self.server().is_some() {
            return Err(Abort::Described(localized!(
                "端末からのサーバーの起動",
                "starting a server from the terminal"
            ))
            .into());
        }
        result
    }
}
