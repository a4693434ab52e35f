//! What the clients share: the loop over their input, and requests to a server.
//!
//! Not modeled: the wire protocols, TLS, and connecting again after a server is gone. A request is
//! a function that the [`Host`] runs on the server and its files.

use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::{ConnectError, ConnectFailure, Connection, Host, Product, Release, Server};
use tsunagu_shell::{Call, Files, Line, Prompt, Result, STDERR, Stop};

/// Ends a client without an error.
pub(crate) const QUIT: Exit = Exit::Code(0, String::new());

/// A program that sends commands to a server. The implementing type holds all the state that the
/// client keeps between calls.
pub(crate) trait Client: Clone + 'static {
    /// Connects. Returns `None` if the arguments had the commands, and those have run.
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Self>>;

    /// Returns what it shows while it waits for a line from a terminal.
    fn prompt(&self) -> Prompt;

    /// Takes a line of the standard input.
    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt;
}

/// Why a client's connection or request has failed.
pub(crate) enum Failure<R> {
    /// A real client would be refused too. The client prints its own message for the refusal, and
    /// may continue.
    Refused(R),
    /// The client ends, waits for input, or has met something that is not simulated.
    Exit(Exit),
}

impl<R> Failure<R> {
    /// Returns a refusal as `Ok`, for the client to report, and an exit as `Err`.
    pub(crate) fn into_refusal(self) -> Attempt<R> {
        match self {
            Failure::Refused(refusal) => Ok(refusal),
            Failure::Exit(exit) => Err(exit),
        }
    }

    pub(crate) fn map_refusal<S>(self, convert: impl FnOnce(R) -> S) -> Failure<S> {
        match self {
            Failure::Refused(refusal) => Failure::Refused(convert(refusal)),
            Failure::Exit(exit) => Failure::Exit(exit),
        }
    }
}

impl<R> From<Exit> for Failure<R> {
    fn from(exit: Exit) -> Failure<R> {
        Failure::Exit(exit)
    }
}

impl<R> From<Stop> for Failure<R> {
    fn from(stop: Stop) -> Failure<R> {
        Failure::Exit(stop.into())
    }
}

impl From<ConnectFailure> for Failure<ConnectError> {
    fn from(failure: ConnectFailure) -> Failure<ConnectError> {
        match failure {
            ConnectFailure::NoServer(error) => Failure::Refused(error),
            ConnectFailure::Stop(stop) => stop.into(),
        }
    }
}

/// Where a client looks for its server.
#[derive(Clone)]
pub(crate) struct Target {
    /// `None` is the Unix socket.
    pub(crate) host: Option<String>,
    pub(crate) port: u16,
}

/// A server that a client has reached.
pub(crate) struct Peer {
    pub(crate) connection: Connection,
    pub(crate) release: Release,
}

impl Target {
    /// Connects to a server that speaks the protocol of one of these products. Connecting to the
    /// port of another product is not simulated.
    pub(crate) fn connect(
        &self,
        host: &mut impl Host,
        products: &[Product],
    ) -> std::result::Result<Peer, Failure<ConnectError>> {
        let connection = host.connect(self.host.as_deref(), self.port)?;
        let refused = || Failure::Refused(ConnectError::Refused(connection.address.clone()));
        let served = host.serve(&connection, |server, _| {
            (server.release().clone(), server.port)
        });
        let Some((release, port)) = served else {
            return Err(refused());
        };

        let is_expected = products.contains(&release.product);
        if self.host.is_none() {
            // Each product has a socket of its own, and the name of PostgreSQL's has the port.
            if !is_expected || (release.is_postgres() && port != self.port) {
                return Err(refused());
            }
        } else if !is_expected {
            return Err(Failure::Exit(Gap::OtherProtocol.into()));
        }
        Ok(Peer {
            connection,
            release,
        })
    }
}

/// Runs a client until it ends, or has to wait for input. The next call then continues it.
pub(crate) fn run<C: Client>(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    converse::<C>(call, host).or_else(|exit| exit.report(call))
}

/// Runs an action on a server, and counts its steps against the client's limit. `lost` is how the
/// client ends if the server is gone.
pub(crate) fn request<T>(
    call: &mut Call<'_>,
    host: &mut impl Host,
    connection: &Connection,
    lost: Exit,
    action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
) -> Attempt<T> {
    const STEPS_PER_REQUEST: u64 = 20;
    let served = host.serve(connection, |server, files| {
        (action(server, files), files.steps())
    });
    let (answer, steps) = served.ok_or(lost)?;
    call.steps += STEPS_PER_REQUEST + steps;
    call.check_limits()?;
    Ok(answer)
}

/// Asks for a password. If none has been entered yet, the call ends with a wait for input, and the
/// client later runs again from its start.
pub(crate) fn read_password(call: &mut Call<'_>, prompt: &str) -> Attempt<String> {
    const INTERRUPTED: u8 = 130;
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
        Line::Interrupt => Err(Exit::Code(INTERRUPTED, String::new())),
    }
}

/// Parses the value of an option that is a port. Anything but 1 to 65535 is unsupported.
pub(crate) fn parse_port(text: Option<&str>, default: u16) -> Result<u16> {
    let Some(text) = text else {
        return Ok(default);
    };
    match text.parse() {
        Ok(port @ 1..) => Ok(port),
        _ => Err(Stop::unsupported(format!("--port={text}"))),
    }
}

fn converse<C: Client>(call: &mut Call<'_>, host: &mut impl Host) -> Attempt {
    let client = match call.recall::<C>() {
        Some(waiting) => Some(waiting),
        None => C::start(call, host)?,
    };
    let Some(mut client) = client else {
        return Ok(());
    };

    loop {
        let line = match call.read_line(client.prompt()) {
            Ok(line) => line,
            Err(wait) => {
                call.remember(client);
                return Err(wait.into());
            }
        };
        client.feed(call, host, &line)?;
        call.check_limits()?;
        if line == Line::End {
            return Err(QUIT);
        }
    }
}
