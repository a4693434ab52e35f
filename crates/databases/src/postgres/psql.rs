//! `psql`, which takes commands from a terminal, a pipe, a file or its arguments.
//!
//! Source: PostgreSQL 16 `src/bin/psql`.
//!
//! Not modeled: variables other than `ON_ERROR_STOP`, `.psqlrc`, and backslash commands other than
//! `\c`, `\q` and those in [`describe`](mod@super::describe).

use super::describe::describe;
use super::libpq::{CONNECTION_OPTIONS, LoginMessage, MissingPassword, Parameters};
use super::print::{self, Format, Listing};
use crate::client::{Client, QUIT, read_password};
use crate::exit::{Attempt, Exit};
use crate::session::{Response, Session};
use crate::sql::script::{Buffer, Rules, Terminator};
use crate::sql::{Outcome, is_simple_name};
use crate::startup::refuse_variables;
use crate::{Host, read_text};
use tsunagu_shell::{Call, Line, Options, Prompt, STDERR};

/// The exit code if there is no connection.
const BAD_CONNECTION: u8 = 2;
/// The exit code if a script stops at an error.
const SCRIPT_ERROR: u8 = 3;

#[derive(Clone)]
pub(crate) struct Psql {
    /// Those of the current session, from which `\c` starts.
    parameters: Parameters,
    session: Session,
    buffer: Buffer,
    source: Source,
    format: Format,
    /// `-q`, which leaves out command tags such as `INSERT 0 1`.
    is_quiet: bool,
    /// `-v ON_ERROR_STOP=1`.
    stops_on_error: bool,
}

/// Where the current command comes from.
#[derive(Clone, PartialEq)]
enum Source {
    Terminal,
    Argument,
    /// A file or a pipe, with what its messages start with, such as `psql:a.sql:3: `.
    Script(String),
}

impl Client for Psql {
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Psql>> {
        let options = call.options(&format!(
            "AWXlqtwU:c:d:f:h:p:v: command=c file=f list=l no-align=A no-password=w no-psqlrc=X \
             password=W set=v tuples-only=t {CONNECTION_OPTIONS}"
        ))?;
        refuse_settings(call, &options)?;
        let mut psql = Psql::connect(call, host, &options)?;

        if options.has('c') || options.has('f') || options.has('l') {
            psql.run_options(call, host, &options)?;
            return Ok(None);
        }
        if call.input.is_terminal {
            psql.source = Source::Terminal;
            let version = psql.session.release.version();
            call.print(format!("psql ({version}, stand-in)\n"));
        }
        Ok(Some(psql))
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
            // The last statement of a script needs no semicolon, but a terminal discards it.
            return match self.buffer.take() {
                Some(statement) if !is_typed => self.send(call, host, &statement),
                _ => Ok(()),
            };
        };

        if is_typed {
            let word = text.trim_end().trim_end_matches(';');
            match (word, self.buffer.unfinished()) {
                ("exit" | "quit", None) => return Err(QUIT),
                ("exit" | "quit", Some(_)) => call.print("Use \\q to quit."),
                ("help", None) => return self.meta_command(call, host, "?"),
                _ => {}
            }
        }

        let mut rest = text.as_str();
        while let Some(terminator) = self.buffer.scan(&mut rest) {
            if terminator == Terminator::Backslash {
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
    /// Logs in as the options say, and returns a client that reads from a pipe.
    fn connect(call: &mut Call<'_>, host: &mut impl Host, options: &Options) -> Attempt<Psql> {
        let mut parameters = Parameters::new(call, host, options)?;
        // Listing the databases must not depend on one with the user's name.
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
                return Err(Exit::Code(
                    BAD_CONNECTION,
                    format!("psql: error: {message}"),
                ));
            }
        };
        Ok(Psql {
            parameters,
            session,
            buffer: Buffer::new(Rules::Psql),
            source: Source::Script(String::new()),
            format: Format {
                is_unaligned: options.has('A'),
                has_only_tuples: options.has('t'),
            },
            is_quiet: options.has('q'),
            stops_on_error: options.has('v'),
        })
    }

    /// Runs each `-c`, `-f` and `-l` in the order given. The last one decides the exit code.
    fn run_options(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        options: &Options,
    ) -> Attempt {
        for (letter, text) in options.all().filter(|(letter, _)| "cfl".contains(*letter)) {
            call.status = 0;
            self.source = Source::Argument;
            match (letter, text.strip_prefix('\\')) {
                ('l', _) => self.meta_command(call, host, "l")?,
                ('f', _) => self.run_file(call, host, text)?,
                (_, Some(command)) => self.meta_command(call, host, command)?,
                (_, None) => self.send(call, host, text)?,
            }
        }
        Ok(())
    }

    fn run_file(&mut self, call: &mut Call<'_>, host: &mut impl Host, path: &str) -> Attempt {
        if path == "-" || path == "/dev/stdin" {
            return Err(Exit::unsupported(format!("psql -f {path}")));
        }
        let text = read_text(&host.files(call.environment), path)
            .map_err(|errno| Exit::failed(format!("psql: error: {path}: {errno}")))?;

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

        // Before 15, psql prints only the last result, which is the error if there is one.
        let prints_all = self.session.release.major >= 15;
        let count = outcomes.len();
        for (number, outcome) in (1..).zip(outcomes) {
            if let Outcome::Skipped { notice, .. } = &outcome {
                self.warn(call, &format!("NOTICE:  {notice}, skipping"));
            }
            if prints_all || (number == count && rejection.is_none()) {
                self.show_outcome(call, outcome)?;
            }
        }
        match rejection {
            Some(rejection) => self.fail(call, &print::error(&rejection, text)),
            None => Ok(()),
        }
    }

    /// Runs what follows a backslash.
    fn meta_command(&mut self, call: &mut Call<'_>, host: &mut impl Host, text: &str) -> Attempt {
        let command = text.trim_end().trim_end_matches(';');
        let words: Vec<&str> = command.split_whitespace().collect();
        match words[..] {
            ["q" | "quit"] => return Err(QUIT),
            ["c" | "connect", database] if is_simple_name(database) => {
                return self.reconnect(call, host, database);
            }
            _ => {}
        }

        let subject = format!("\\{text}");
        let described = self.session.transact(call, host, &subject, |transaction| {
            describe(transaction, &words)
        });
        match described {
            Ok(Some(listing)) => self.show(call, listing),
            Ok(None) => {
                self.warn(call, "Did not find any relations.");
                Ok(())
            }
            Err(failure) => self.fail(call, &failure.into_refusal()?.postgres),
        }
    }

    /// `\c`. If it fails, only a terminal goes on, since a script would change the wrong database.
    fn reconnect(&mut self, call: &mut Call<'_>, host: &mut impl Host, database: &str) -> Attempt {
        let mut parameters = Parameters {
            database: database.into(),
            ..self.parameters.clone()
        };
        self.session = match parameters.log_in(call, host, MissingPassword::Fail) {
            Ok(session) => session,
            Err(failure) => {
                let LoginMessage(message) = failure.into_refusal()?;
                return if self.source == Source::Terminal {
                    self.fail(call, &format!("{message}\nPrevious connection kept"))
                } else {
                    Err(Exit::Code(BAD_CONNECTION, format!("\\connect: {message}")))
                };
            }
        };

        let user = &parameters.user;
        let line = format!("You are now connected to database \"{database}\" as user \"{user}\".");
        self.inform(call, &line);
        self.parameters = parameters;
        Ok(())
    }

    fn show_outcome(&self, call: &mut Call<'_>, outcome: Outcome) -> Attempt {
        match outcome {
            Outcome::Rows(result) => self.show(call, Listing::new(None, result))?,
            Outcome::Done { tag, .. } => self.inform(call, &tag),
            Outcome::Skipped { tag, .. } => self.inform(call, tag),
        }
        Ok(())
    }

    fn show(&self, call: &mut Call<'_>, listing: Listing) -> Attempt {
        for line in listing.lines(self.format)? {
            call.print(line);
        }
        Ok(())
    }

    /// Prints a line, unless psql is quiet.
    fn inform(&self, call: &mut Call<'_>, line: &str) {
        if !self.is_quiet {
            call.print(line);
        }
    }

    /// Prints to the standard error. In a file, it names the current line first.
    fn warn(&self, call: &mut Call<'_>, message: &str) {
        let place = match &self.source {
            Source::Script(place) => place,
            Source::Terminal | Source::Argument => "",
        };
        call.write(STDERR, format!("{place}{message}\n"));
    }

    /// Reports an error. A script goes on and succeeds, unless `ON_ERROR_STOP` is set.
    fn fail(&self, call: &mut Call<'_>, message: &str) -> Attempt {
        self.warn(call, message);
        match self.source {
            Source::Script(_) if self.stops_on_error => {
                return Err(Exit::Code(SCRIPT_ERROR, String::new()));
            }
            Source::Script(_) => {}
            Source::Argument if self.stops_on_error => return Err(Exit::failed("")),
            Source::Argument | Source::Terminal => call.status = 1,
        }
        Ok(())
    }
}

/// Aborts if a variable of psql or of the environment would have an effect that is not simulated.
fn refuse_settings(call: &Call<'_>, options: &Options) -> Attempt {
    for assignment in options.values('v') {
        if !matches!(assignment, "ON_ERROR_STOP=1" | "ON_ERROR_STOP=on") {
            return Err(Exit::unsupported(format!("psql -v {assignment}")));
        }
    }
    refuse_variables(
        call,
        "PGHOSTADDR PGOPTIONS PGPASSFILE PGSERVICE PGSSLMODE PGTZ",
    )
}
