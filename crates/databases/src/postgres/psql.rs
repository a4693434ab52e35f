//! `psql` and `pg_isready`.

use super::describe::describe;
use super::print::{self, Listing};
use super::{PORT, SOCKETS};
use crate::client::{Client, QUIT, Session, Target, port, read_password};
use crate::exit::{Attempt, Exit};
use crate::sql::script::Buffer;
use crate::sql::{Error, Outcome};
use crate::startup::refuse_variables;
use crate::{ConnectError, Host, Product, read_text, variable};
use std::rc::Rc;
use tsunagu_shell::{Call, Line, Options, Prompt, Result, STDERR, Stop, md5};

const CONNECTION_OPTIONS: &str = "dbname=d host=h port=p quiet=q username=U user=U";

/// What libpq connects with.
#[derive(Clone)]
struct Parameters {
    target: Target,
    user: String,
    database: String,
    password: Option<String>,
}

impl Parameters {
    fn new(call: &Call<'_>, host: &mut impl Host, options: &Options) -> Result<Parameters> {
        let mut operands = options.operands.iter().map(|it| &**it);
        let mut database = options.value('d').or_else(|| operands.next());
        let mut user = options.value('U').or_else(|| operands.next());
        let (mut name, mut number, mut password) = (options.value('h'), options.value('p'), None);
        if let Some(text) = operands
            .next()
            .or(database.filter(|it| it.contains(['=', '%', '?'])))
        {
            return Err(Stop::unsupported(format!("{} {text}", call.name)));
        }
        if let Some(("postgres" | "postgresql", rest)) =
            database.and_then(|it| it.split_once("://"))
        {
            let (authority, path) = split(rest, '/');
            let (credentials, address) = authority.split_once('@').unwrap_or(("", authority));
            let (credentials, address) = (split(credentials, ':'), split(address, ':'));
            (user, password) = (
                Some(credentials.0).filter(|it| !it.is_empty()).or(user),
                credentials.1,
            );
            (name, number, database) = (Some(address.0), address.1.or(number), path);
        }
        let or_variable = |value: Option<&str>, name| {
            value
                .filter(|it| !it.is_empty())
                .map(String::from)
                .or(variable(call, name))
        };
        let uid = call.environment.user.uid;
        let user = or_variable(user, "PGUSER").or_else(|| {
            host.files(call.environment)
                .account_name("/etc/passwd", uid)
        });
        let user = user.ok_or_else(|| {
            Stop::failed(format!("error: local user with ID {uid} does not exist"))
        })?;
        let name = or_variable(name, "PGHOST").filter(|it| it.trim_end_matches('/') != SOCKETS);
        Ok(Parameters {
            target: Target {
                host: name,
                port: port(or_variable(number, "PGPORT").as_deref(), PORT)?,
            },
            database: or_variable(database, "PGDATABASE").unwrap_or(user.clone()),
            password: or_variable(password, "PGPASSWORD"),
            user,
        })
    }

    fn failure(&self, address: &str, reason: &str) -> String {
        let port = self.target.port;
        let place = match &self.target.host {
            None => format!("on socket \"{SOCKETS}/.s.PGSQL.{port}\""),
            Some(name) if name == address => format!("at \"{name}\", port {port}"),
            Some(name) => format!("at \"{name}\" ({address}), port {port}"),
        };
        format!("connection to server {place} failed: {reason}")
    }

    fn unreachable(&self, error: &ConnectError) -> String {
        const QUESTION: &str =
            "Is the server running on that host and accepting TCP/IP connections?";
        match (error, &self.target.host) {
            (_, None) => self.failure(
                "",
                "No such file or directory\n\t\
                Is the server running locally and accepting connections on that socket?",
            ),
            (ConnectError::UnknownHost, Some(name)) => format!(
                "could not translate host name \"{name}\" to address: Name or service not known"
            ),
            (ConnectError::Refused(address), _) => {
                self.failure(address, &format!("Connection refused\n\t{QUESTION}"))
            }
            (ConnectError::TimedOut(address), _) => {
                self.failure(address, &format!("Connection timed out\n\t{QUESTION}"))
            }
        }
    }

    /// Connects, or returns the message of libpq.
    fn log_in(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        may_ask: bool,
    ) -> Attempt<std::result::Result<Session, String>> {
        let mut session = match self.target.connect(host, &[Product::Postgres])? {
            Ok(connected) => Session::new(call, connected),
            Err(error) => return Ok(Err(self.unreachable(&error))),
        };
        let (connection, user) = (session.connection.clone(), &self.user);
        let is_trusted = matches!(&*connection.source, "" | "127.0.0.1")
            || host.serve(&connection, |it, _| it.trusts_all) == Some(true);
        if !is_trusted && self.password.is_none() {
            let file = variable(call, "HOME").unwrap_or_default() + "/.pgpass";
            if host.files(call.environment).stat(&file).is_ok() {
                return Err(Exit::unsupported(file));
            }
            self.password = may_ask
                .then(|| read_password(call, &format!("Password for user {user}:")))
                .transpose()?;
        }
        let password = self.password.as_deref().unwrap_or_default();
        if !is_trusted && password.is_empty() {
            return Ok(Err(self.failure(
                &connection.address,
                "fe_sendauth: no password supplied",
            )));
        }
        let result = session.transact(call, host, "psql", |mut it| {
            it.login.account = match it.catalog.accounts.iter().find(|it| it.user == *user) {
                Some(account) if is_trusted || account.password == md5(password) => account.clone(),
                None if is_trusted => {
                    return Err(Error::postgres(format!("role \"{user}\" does not exist")));
                }
                _ => {
                    return Err(Error::postgres(format!(
                        "password authentication failed for user \"{user}\""
                    )));
                }
            };
            it.enter(&self.database)
        })?;
        Ok(result.map(|()| session).map_err(|rejection| {
            let reason = format!("FATAL:  {}", rejection.postgres);
            host.serve(&connection, |server, files| {
                server.log(files.now(), &reason)
            });
            self.failure(&connection.address, &reason)
        }))
    }
}

fn split(text: &str, separator: char) -> (&str, Option<&str>) {
    text.split_once(separator)
        .map_or((text, None), |it| (it.0, Some(it.1)))
}

/// `pg_isready`, which does not log in.
pub(crate) fn is_ready(call: &mut Call<'_>, host: &mut impl Host) -> Result {
    let options = call.options(&format!("qU:d:h:p:t: timeout=t {CONNECTION_OPTIONS}"))?;
    if let Some(operand) = options.operands.first() {
        return Err(call.fail(
            3,
            format!("error: too many command-line arguments (first is \"{operand}\")"),
        ));
    }
    let target = Parameters::new(call, host, &options)?.target;
    let state;
    (call.status, state) = match target.connect(host, &[Product::Postgres])? {
        Ok(_) => (0, "accepting connections"),
        Err(_) => (2, "no response"),
    };
    if !options.has('q') {
        call.print(format!(
            "{}:{} - {state}",
            target.host.as_deref().unwrap_or(SOCKETS),
            target.port
        ));
    }
    Ok(())
}

#[derive(Clone)]
pub(crate) struct Psql {
    parameters: Parameters,
    session: Session,
    options: Rc<Options>,
    buffer: Buffer,
    source: Source,
}

/// Where the current command comes from.
#[derive(Clone, PartialEq)]
enum Source {
    Terminal,
    Argument,
    /// A file or a pipe, with what its messages start with.
    Script(String),
}

impl Client for Psql {
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Psql>> {
        let options = Rc::new(call.options(&format!(
            "AWXlqtwU:c:d:f:h:p:v: command=c file=f list=l no-align=A no-password=w no-psqlrc=X \
             password=W set=v tuples-only=t {CONNECTION_OPTIONS}"
        ))?);
        if let Some(other) = options
            .values('v')
            .find(|it| !["ON_ERROR_STOP=1", "ON_ERROR_STOP=on"].contains(it))
        {
            return Err(Exit::unsupported(format!("psql -v {other}")));
        }
        refuse_variables(
            call,
            "PGHOSTADDR PGOPTIONS PGPASSFILE PGSERVICE PGSSLMODE PGTZ",
        )?;
        let mut parameters = Parameters::new(call, host, &options)?;
        if options.has('l') && parameters.database == parameters.user {
            parameters.database = "postgres".into();
        }
        if options.has('W') {
            parameters.password = Some(read_password(call, "Password:")?);
        }
        let session = parameters.log_in(call, host, !options.has('w'))?;
        let session = session.map_err(|it| Exit::Code(2, format!("psql: error: {it}")))?;
        let mut psql = Psql {
            parameters,
            session,
            options: options.clone(),
            buffer: Buffer::new(false),
            source: Source::Argument,
        };
        let mut actions = options.all().filter(|it| "cfl".contains(it.0)).peekable();
        if actions.peek().is_none() {
            psql.source = Source::Script(String::new());
            if call.input.is_terminal {
                psql.source = Source::Terminal;
                call.print(format!(
                    "psql ({}, stand-in)\n",
                    psql.session.release.version()
                ));
            }
            return Ok(Some(psql));
        }
        for (letter, value) in actions {
            (call.status, psql.source) = (0, Source::Argument);
            match (letter, value.strip_prefix('\\')) {
                ('l', _) => psql.meta_command(call, host, "l")?,
                ('f', _) => psql.run_file(call, host, value)?,
                (_, Some(command)) => psql.meta_command(call, host, command)?,
                _ => psql.send(call, host, value)?,
            }
        }
        Ok(None)
    }

    fn prompt(&self) -> Prompt {
        let unfinished = self.buffer.unfinished();
        Prompt {
            text: format!("{}{}#", self.parameters.database, unfinished.unwrap_or('=')),
            is_continuation: unfinished.is_some(),
        }
    }

    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt {
        let is_typed = self.source == Source::Terminal;
        let Line::Text(text) = line else {
            let last = self.buffer.take().filter(|_| !is_typed);
            return last.map_or(Ok(()), |it| self.send(call, host, &it));
        };
        match (
            text.trim_end().trim_end_matches(';'),
            self.buffer.unfinished(),
        ) {
            ("exit" | "quit", None) if is_typed => return Err(QUIT),
            ("exit" | "quit", _) if is_typed => call.print("Use \\q to quit."),
            ("help", None) if is_typed => return self.meta_command(call, host, "?"),
            _ => {}
        }
        let mut rest = text.as_str();
        while let Some(end) = self.buffer.scan(&mut rest) {
            if end == '\\' {
                return self.meta_command(call, host, rest);
            }
            if let Some(statement) = self.buffer.take() {
                self.send(call, host, &(statement + ";"))?;
            }
        }
        Ok(())
    }
}

impl Psql {
    fn run_file(&mut self, call: &mut Call<'_>, host: &mut impl Host, path: &str) -> Attempt {
        if path == "-" || path == "/dev/stdin" {
            return Err(Exit::unsupported(format!("psql -f {path}")));
        }
        let text = read_text(&host.files(call.environment), path);
        let text = text.map_err(|errno| Exit::failed(format!("psql: error: {path}: {errno}")))?;
        for (number, line) in (1..).zip(text.split_inclusive('\n')) {
            self.source = Source::Script(format!("psql:{path}:{number}: "));
            self.feed(call, host, &Line::Text(line.into()))?;
        }
        self.feed(call, host, &Line::End)
    }

    /// Sends a request. Those of `-c` can have several statements, which are one transaction.
    fn send(&mut self, call: &mut Call<'_>, host: &mut impl Host, text: &str) -> Attempt {
        let mut outcomes = Vec::new();
        let result = self
            .session
            .transact(call, host, text, |it| it.run(text, &mut outcomes))?;
        let last = outcomes.len().checked_sub(1).filter(|_| result.is_ok());
        for (index, outcome) in outcomes.into_iter().enumerate() {
            if let Outcome::Skipped { notice, .. } = &outcome {
                self.warn(call, &format!("NOTICE:  {notice}, skipping"));
            }
            match outcome {
                // Before 15, psql prints only the last result.
                _ if self.session.release.major < 15 && Some(index) != last => {}
                Outcome::Rows(result) => self.show(call, Listing::new(None, result))?,
                Outcome::Done { tag, .. } => self.inform(call, &tag),
                Outcome::Skipped { tag, .. } => self.inform(call, tag),
            }
        }
        result.or_else(|it| self.fail(call, &print::error(&it, text)))
    }

    /// Runs what follows a backslash.
    fn meta_command(&mut self, call: &mut Call<'_>, host: &mut impl Host, text: &str) -> Attempt {
        let words = Vec::from_iter(text.trim_end().trim_end_matches(';').split_whitespace());
        match words[..] {
            ["q" | "quit"] => Err(QUIT),
            ["c" | "connect", database] if crate::sql::is_simple_name(database) => {
                self.reconnect(call, host, database)
            }
            _ => match self
                .session
                .transact(call, host, &format!("\\{text}"), |it| describe(it, &words))?
            {
                Ok(Some(listing)) => self.show(call, listing),
                Ok(None) => {
                    self.warn(call, "Did not find any relations.");
                    Ok(())
                }
                Err(rejection) => self.fail(call, &rejection.postgres),
            },
        }
    }

    fn reconnect(&mut self, call: &mut Call<'_>, host: &mut impl Host, database: &str) -> Attempt {
        let mut parameters = Parameters {
            database: database.into(),
            ..self.parameters.clone()
        };
        match parameters.log_in(call, host, false)? {
            Ok(session) => {
                let user = &parameters.user;
                self.inform(
                    call,
                    &format!(
                        "You are now connected to database \"{database}\" as user \"{user}\"."
                    ),
                );
                (self.session, self.parameters) = (session, parameters);
                Ok(())
            }
            Err(message) if self.source == Source::Terminal => {
                self.fail(call, &format!("{message}\nPrevious connection kept"))
            }
            Err(message) => Err(Exit::Code(2, format!("\\connect: {message}"))),
        }
    }

    fn show(&self, call: &mut Call<'_>, listing: Listing) -> Attempt {
        for line in listing.lines(self.options.has('A'), self.options.has('t'))? {
            call.print(line);
        }
        Ok(())
    }

    fn inform(&self, call: &mut Call<'_>, line: &str) {
        if !self.options.has('q') {
            call.print(line);
        }
    }

    fn warn(&self, call: &mut Call<'_>, message: &str) {
        let place = if let Source::Script(place) = &self.source {
            place
        } else {
            ""
        };
        call.write(STDERR, format!("{place}{message}\n"));
    }

    /// Reports an error. A script goes on and succeeds, unless `ON_ERROR_STOP` is set.
    fn fail(&self, call: &mut Call<'_>, message: &str) -> Attempt {
        self.warn(call, message);
        match (&self.source, self.options.has('v')) {
            (Source::Script(_), true) => return Err(Exit::Code(3, String::new())),
            (Source::Argument, true) => return Err(Exit::failed("")),
            (Source::Script(_), false) => {}
            _ => call.status = 1,
        }
        Ok(())
    }
}
