//! `redis-cli`.

use super::PORT;
use super::commands::{Reply, execute};
use super::settings::split;
use crate::client::{Client, QUIT, Target, parse_port, request};
use crate::exit::{Attempt, Exit};
use crate::{ConnectError, Connection, Host, Product, variable};
use tsunagu_shell::{Call, Line, Prompt, STDERR};

#[derive(Clone)]
pub(crate) struct Cli {
    connection: Connection,
    /// The host and the port.
    address: String,
    is_authenticated: bool,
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
        let (name, port) = (
            options.value('h').unwrap_or("127.0.0.1"),
            parse_port(options.value('p'), PORT)?,
        );
        let (target, address) = (
            Target {
                host: Some(name.into()),
                port,
            },
            format!("{name}:{port}"),
        );
        let connection = match target.connect(host, &[Product::Redis]) {
            Ok(peer) => peer.connection,
            Err(failure) => {
                let reason = match failure.into_refusal()? {
                    ConnectError::UnknownHost => "Name or service not known",
                    ConnectError::Refused(_) => "Connection refused",
                    ConnectError::TimedOut(_) => "Connection timed out",
                };
                return Err(Exit::failed(format!(
                    "Could not connect to Redis at {address}: {reason}"
                )));
            }
        };
        let is_raw = options.has('R') || !(call.is_terminal || options.has('N'));
        let mut cli = Cli {
            connection,
            address,
            is_authenticated: false,
            is_raw,
        };
        if let Some(password) = options
            .value('a')
            .map(Into::into)
            .or(variable(call, "REDISCLI_AUTH"))
            && let Reply::Error(error) = cli.send(call, host, "auth", &[password])?
        {
            call.write(STDERR, format!("AUTH failed: {error}\n"));
        }
        match options.operands.split_first() {
            Some((name, arguments)) => cli.run(call, host, name, arguments).map(|()| None),
            None => Ok(Some(cli)),
        }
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
        match split(text)
            .ok_or_else(|| Exit::unsupported(crate::excerpt(text)))?
            .split_first()
        {
            Some((name, _)) if crate::has_word("exit quit", &name.to_lowercase()) => Err(QUIT),
            Some((name, arguments)) => self.run(call, host, name, arguments),
            None => Ok(()),
        }
    }
}

impl Cli {
    fn send(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        name: &str,
        arguments: &[String],
    ) -> Attempt<Reply> {
        let arguments = Vec::from_iter(arguments.iter().map(String::as_str));
        let lost = Exit::failed("Error: Server closed the connection");
        let reply = request(call, host, &self.connection, lost, |server, files| {
            execute(
                server,
                files,
                &mut self.is_authenticated,
                &name.to_lowercase(),
                &arguments,
            )
        })?;
        reply.ok_or_else(|| {
            Exit::unsupported(crate::excerpt(&format!(
                "redis-cli {name} {}",
                arguments.join(" ")
            )))
        })
    }

    fn run(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        name: &str,
        arguments: &[String],
    ) -> Attempt {
        let text = match (self.send(call, host, name, arguments)?, self.is_raw) {
            (Reply::Closed, _) => return Err(QUIT),
            (Reply::Status(text), _) => text.into(),
            (Reply::Error(text), true) => text + "\n",
            (Reply::Error(text), false) => format!("(error) {text}"),
            (Reply::Integer(number), true) => number.to_string(),
            (Reply::Integer(number), false) => format!("(integer) {number}"),
            (Reply::Bulk(value), true) => value.unwrap_or_default(),
            (Reply::Bulk(value), false) => quoted(value),
            (Reply::Array(values), true) => {
                Vec::from_iter(values.into_iter().map(Option::unwrap_or_default)).join("\n")
            }
            (Reply::Array(values), false) if values.is_empty() => "(empty array)".into(),
            (Reply::Array(values), false) => {
                let digits = values.len().to_string().len();
                Vec::from_iter(
                    (1..)
                        .zip(values)
                        .map(|(number, it)| format!("{number:digits$}) {}", quoted(it))),
                )
                .join("\n")
            }
        };
        call.print(text);
        Ok(())
    }
}

fn quoted(value: Option<String>) -> String {
    value.map_or("(nil)".into(), |it| {
        format!("\"{}\"", it.as_bytes().escape_ascii()).replace("\\'", "'")
    })
}
