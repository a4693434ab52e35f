//! `redis-cli`, which takes one command from its arguments, or one from each line of its input.
//!
//! Source: Redis 8 `src/redis-cli.c`.
//!
//! Not modeled: URIs, users, the Unix socket, and its special modes, such as `--scan` and `--rdb`.

use super::PORT;
use super::commands::execute;
use super::reply::Reply;
use super::settings::split_arguments;
use crate::client::{Client, QUIT, Target, parse_port, request};
use crate::exit::{Attempt, Exit};
use crate::{ConnectError, Connection, Host, Product, excerpt, variable};
use tsunagu_shell::{Call, Line, Options, Prompt, STDERR};

#[derive(Clone)]
pub(crate) struct Cli {
    connection: Connection,
    /// The host and the port, such as `127.0.0.1:6379`.
    address: String,
    /// The server's state for this connection.
    is_authenticated: bool,
    /// Whether it prints replies without their types, as it does by default for a pipe.
    is_raw: bool,
}

impl Client for Cli {
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Cli>> {
        let options = call.options("+a:h:p: pass=a raw=R no-raw=N no-auth-warning=W")?;
        if options.has('a') && !options.has('W') {
            let warning = "Warning: Using a password with '-a' or '-u' option on the command line \
                interface may not be safe.\n";
            call.write(STDERR, warning);
        }
        let mut cli = Cli::connect(call, host, &options)?;

        // After a wrong password, the real client goes on too.
        let password = options.value('a').map(String::from);
        if let Some(password) = password.or(variable(call, "REDISCLI_AUTH"))
            && let Reply::Error(error) = cli.send(call, host, "auth", &[password])?
        {
            call.write(STDERR, format!("AUTH failed: {error}\n"));
        }

        let Some((name, arguments)) = options.operands.split_first() else {
            return Ok(Some(cli));
        };
        cli.run(call, host, name, arguments)?;
        Ok(None)
    }

    fn prompt(&self) -> Prompt {
        Prompt {
            text: format!("{}>", self.address),
            is_continuation: false,
        }
    }

    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt {
        let Line::Text(text) = line else {
            return Err(QUIT);
        };
        let words = split_arguments(text).ok_or_else(|| Exit::unsupported(excerpt(text)))?;
        let Some((name, arguments)) = words.split_first() else {
            return Ok(());
        };
        match name.to_lowercase().as_str() {
            "exit" | "quit" => Err(QUIT),
            _ => self.run(call, host, name, arguments),
        }
    }
}

impl Cli {
    fn connect(call: &Call<'_>, host: &mut impl Host, options: &Options) -> Attempt<Cli> {
        let host_name = options.value('h').unwrap_or("127.0.0.1");
        let port = parse_port(options.value('p'), PORT)?;
        let address = format!("{host_name}:{port}");
        let target = Target {
            host: Some(host_name.into()),
            port,
        };

        match target.connect(host, &[Product::Redis]) {
            Ok(peer) => Ok(Cli {
                connection: peer.connection,
                address,
                is_authenticated: false,
                is_raw: options.has('R') || !(call.is_terminal || options.has('N')),
            }),
            Err(failure) => {
                let reason = match failure.into_refusal()? {
                    ConnectError::UnknownHost => "Name or service not known",
                    ConnectError::Refused(_) => "Connection refused",
                    ConnectError::TimedOut(_) => "Connection timed out",
                };
                Err(Exit::failed(format!(
                    "Could not connect to Redis at {address}: {reason}"
                )))
            }
        }
    }

    /// Sends a command, and prints its reply. An error in that does not change the exit code.
    fn run(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        name: &str,
        arguments: &[String],
    ) -> Attempt {
        match self.send(call, host, name, arguments)? {
            Reply::Closed => return Err(QUIT),
            reply if self.is_raw => call.print(reply.into_raw()),
            reply => call.print(reply.into_annotated()),
        }
        Ok(())
    }

    /// Returns the reply to a command. Aborts if that is not simulated.
    fn send(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        name: &str,
        arguments: &[String],
    ) -> Attempt<Reply> {
        let command = name.to_lowercase();
        let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
        let lost = Exit::failed("Error: Server closed the connection");
        let reply = request(call, host, &self.connection, lost, |server, files| {
            execute(
                server,
                files,
                &mut self.is_authenticated,
                &command,
                &arguments,
            )
        })?;

        reply.ok_or_else(|| {
            let line = format!("redis-cli {name} {}", arguments.join(" "));
            Exit::unsupported(excerpt(&line))
        })
    }
}
