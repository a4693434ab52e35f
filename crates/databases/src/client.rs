//! What the clients share: the loop over their input, and requests to a server.

use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::sql::{self, Login, Rejection, Transaction};
use crate::{ConnectError, Connection, Host, Product, Release, Server};
use tsunagu_shell::{Call, Files, Line, Prompt, Result, STDERR, Stop};

/// A program that sends commands to a server.
pub(crate) trait Client: Clone + 'static {
    /// Connects. Returns `None` if the arguments had the commands, and those have run.
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Self>>;

    fn prompt(&self) -> Prompt;

    /// Takes a line of the standard input.
    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt;
}

/// Ends a client without an error.
pub(crate) const QUIT: Exit = Exit::Code(0, String::new());

pub(crate) fn run<C: Client>(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    converse::<C>(call, host).or_else(|exit| exit.report(call))
}

fn converse<C: Client>(call: &mut Call<'_>, host: &mut impl Host) -> Attempt {
    let Some(mut client) = call
        .recall::<C>()
        .map_or_else(|| C::start(call, host), |it| Ok(Some(it)))?
    else {
        return Ok(());
    };
    loop {
        let line = call
            .read_line(client.prompt())
            .inspect_err(|_| call.remember(client.clone()))?;
        client.feed(call, host, &line)?;
        call.check_limits()?;
        if line == Line::End {
            return Err(QUIT);
        }
    }
}

/// Asks for a password. While it waits, the client is started again for each new input.
pub(crate) fn read_password(call: &mut Call<'_>, prompt: &str) -> Attempt<String> {
    // The real clients ask at the terminal even if their input is redirected.
    if call.is_terminal && !call.input.is_terminal {
        return Err(Gap::PasswordPrompt.into());
    }
    let line = call.read_line(Prompt {
        text: prompt.into(),
        is_continuation: true,
    })?;
    if !call.input.is_terminal {
        call.write(STDERR, format!("{prompt} \n"));
    }
    match line {
        Line::Text(text) => Ok(text.trim_end_matches('\n').into()),
        Line::End => Ok(String::new()),
        Line::Interrupt => Err(Exit::Code(130, String::new())),
    }
}

/// Parses the value of an option that is a port.
pub(crate) fn port(text: Option<&str>, default: u16) -> Result<u16> {
    text.map_or(Ok(default), |it| {
        it.parse()
            .ok()
            .filter(|it| *it > 0)
            .ok_or_else(|| Stop::unsupported(format!("--port={it}")))
    })
}

/// Where a client looks for its server.
#[derive(Clone)]
pub(crate) struct Target {
    /// `None` is the Unix socket.
    pub(crate) host: Option<String>,
    pub(crate) port: u16,
}

impl Target {
    /// Connects to a server that speaks the protocol of one of these products.
    pub(crate) fn connect(
        &self,
        host: &mut impl Host,
        products: &[Product],
    ) -> Result<std::result::Result<(Connection, Release), ConnectError>> {
        let connection = match host.connect(self.host.as_deref(), self.port)? {
            Ok(connection) => connection,
            Err(error) => return Ok(Err(error)),
        };
        Ok(
            match host.serve(&connection, |it, _| (it.release().clone(), it.port)) {
                // The name of PostgreSQL's socket has the port.
                Some((release, port))
                    if self.host.is_none() && release.is_postgres() && port != self.port =>
                {
                    Err(ConnectError::Refused(connection.address))
                }
                Some((release, _)) if products.contains(&release.product) => {
                    Ok((connection, release))
                }
                Some(_) if self.host.is_some() => {
                    return Err(Gap::OtherProtocol.into());
                }
                _ => Err(ConnectError::Refused(connection.address)),
            },
        )
    }
}

/// Runs an action on a server, whose work counts as the client's. `lost` is the error if the server
/// is gone. The real clients would then try to connect again.
pub(crate) fn request<T>(
    call: &mut Call<'_>,
    host: &mut impl Host,
    connection: &Connection,
    lost: Exit,
    action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
) -> Attempt<T> {
    const STEPS: u64 = 20;
    let served = host.serve(connection, |server, files| {
        (action(server, files), files.steps())
    });
    let (result, steps) = served.ok_or(lost)?;
    call.steps += STEPS + steps;
    call.check_limits()?;
    Ok(result)
}

/// A connection to a SQL server.
#[derive(Clone)]
pub(crate) struct Session {
    pub(crate) connection: Connection,
    pub(crate) release: Release,
    pub(crate) login: Login,
}

impl Session {
    /// Creates one that has not logged in yet.
    pub(crate) fn new(call: &Call<'_>, (connection, release): (Connection, Release)) -> Session {
        let generator = fastrand::Rng::with_seed(call.environment.seed);
        Session {
            connection,
            release,
            login: Login {
                account: Default::default(),
                database: None,
                generator,
            },
        }
    }

    /// Runs an action in a transaction. `subject` names it, if it is not simulated.
    pub(crate) fn transact<T>(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        subject: &str,
        action: impl FnOnce(Transaction<'_, '_>) -> sql::Result<T>,
    ) -> Attempt<std::result::Result<T, Rejection>> {
        let lost = match self.release.is_postgres() {
            true => Exit::Code(2, "server closed the connection unexpectedly".into()),
            false => {
                Exit::failed("ERROR 2013 (HY000): Lost connection to MySQL server during query")
            }
        };
        let result = request(call, host, &self.connection, lost, |server, files| {
            action(Transaction::begin(
                &server.directory,
                &mut self.login,
                files,
            )?)
        })?;
        match result {
            Ok(value) => Ok(Ok(value)),
            Err(error) => Ok(Err(error.into_rejection(subject)?)),
        }
    }
}
