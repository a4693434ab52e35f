//! `psql`.

use super::describe::describe;
use super::libpq::{CONNECTION_OPTIONS, LoginMessage, MissingPassword, Parameters};
use super::print::{self, Listing};
use crate::client::{Client, QUIT, read_password};
use crate::exit::{Attempt, Exit};
use crate::session::{Response, Session};
use crate::sql::Outcome;
use crate::sql::script::Buffer;
use crate::startup::refuse_variables;
use crate::{Host, read_text};
use std::rc::Rc;
use tsunagu_shell::{Call, Line, Options, Prompt, STDERR};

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
        let if_missing = if options.has('w') {
            MissingPassword::Fail
        } else {
            MissingPassword::Ask
        };
        let session = match parameters.log_in(call, host, if_missing) {
            Ok(session) => session,
            Err(failure) => {
                let LoginMessage(message) = failure.into_refusal()?;
                return Err(Exit::Code(2, format!("psql: error: {message}")));
            }
        };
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
        let Response {
            outcomes,
            rejection,
        } = self.session.run(call, host, text)?;
        let last = outcomes
            .len()
            .checked_sub(1)
            .filter(|_| rejection.is_none());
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
        rejection.map_or(Ok(()), |it| self.fail(call, &print::error(&it, text)))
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
                .transact(call, host, &format!("\\{text}"), |it| describe(it, &words))
            {
                Ok(Some(listing)) => self.show(call, listing),
                Ok(None) => {
                    self.warn(call, "Did not find any relations.");
                    Ok(())
                }
                Err(failure) => self.fail(call, &failure.into_refusal()?.postgres),
            },
        }
    }

    fn reconnect(&mut self, call: &mut Call<'_>, host: &mut impl Host, database: &str) -> Attempt {
        let mut parameters = Parameters {
            database: database.into(),
            ..self.parameters.clone()
        };
        match parameters.log_in(call, host, MissingPassword::Fail) {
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
            Err(failure) if self.source == Source::Terminal => {
                let LoginMessage(message) = failure.into_refusal()?;
                self.fail(call, &format!("{message}\nPrevious connection kept"))
            }
            Err(failure) => Err(Exit::Code(
                2,
                format!("\\connect: {}", failure.into_refusal()?.0),
            )),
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
