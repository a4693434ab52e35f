//! `mysql`, which calls itself the monitor. MariaDB calls the program `mariadb`.
//!
//! Source: MySQL 8.4 `client/mysql.cc`.
//!
//! Not modeled: `--force`, and the client's own commands other than `use`, `exit`, `quit`, `\c`,
//! `\g`, `\G` and `\q`.

use super::login::{CONNECTION_OPTIONS, LoginError, log_in};
use super::print::{self, Layout, Style};
use crate::client::{Client, QUIT};
use crate::exit::{Attempt, Exit};
use crate::session::Session;
use crate::sql::script::{Buffer, Rules, Terminator};
use crate::sql::{Outcome, Rejection};
use crate::{Host, excerpt, has_word};
use tsunagu_shell::{Call, Line, Options, Prompt, STDERR};

/// The commands of the client itself, which need no semicolon.
const OWN_COMMANDS: &str = "delimiter exit help quit source status system use";

#[derive(Clone)]
pub(crate) struct Monitor {
    session: Session,
    buffer: Buffer,
    /// Whether somebody types the commands. It then comments on each, and goes on after an error.
    is_interactive: bool,
    /// How it prints the result of a statement that ends with `;` or `\g`.
    style: Style,
    /// How it prints the result of one that ends with `\G`.
    vertical_style: Style,
    /// The number of the current line, from 1.
    line: usize,
    /// The number of the line on which the current statement starts.
    first_line: usize,
}

impl Client for Monitor {
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Monitor>> {
        let options = call.options(&format!(
            "ABNstD:P:T:e:h:p::u: batch=B database=D execute=e skip-column-names=N table=t \
             {CONNECTION_OPTIONS}"
        ))?;
        let database = match &options.operands[..] {
            [] => options.value('D').unwrap_or_default(),
            [database] => database,
            [_, extra, ..] => return Err(Exit::unsupported(format!("{} {extra}", call.name))),
        };
        let mut monitor = match log_in(call, host, &options, database) {
            Ok(session) => Monitor::new(call, &options, session),
            Err(failure) => {
                let LoginError { code, message } = failure.into_refusal()?;
                return Err(Exit::failed(format!("ERROR {code}: {message}")));
            }
        };

        if options.has('e') {
            let script = options.values('e').collect::<Vec<_>>().join(" ");
            for line in script.split_inclusive('\n') {
                monitor.read_line(call, host, line)?;
            }
            monitor.feed(call, host, &Line::End)?;
            return Ok(None);
        }
        monitor.welcome(call);
        Ok(Some(monitor))
    }

    fn prompt(&self) -> Prompt {
        let unfinished = self.buffer.unfinished();
        let text = match unfinished {
            Some(character) => format!("    {character}>"),
            None if self.session.release.is_mariadb() => {
                let database = self.session.login.database.as_deref();
                format!("MariaDB [{}]>", database.unwrap_or("(none)"))
            }
            None => "mysql>".into(),
        };
        Prompt {
            text,
            is_continuation: unfinished.is_some(),
        }
    }

    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt {
        match line {
            Line::Text(text) => self.read_line(call, host, text),
            Line::End if self.is_interactive => self.quit(call),
            // The last statement of a script needs no semicolon.
            Line::End => self.send(call, host, self.style),
            Line::Interrupt => {
                self.buffer.clear();
                Ok(())
            }
        }
    }
}

impl Monitor {
    fn new(call: &Call<'_>, options: &Options, session: Session) -> Monitor {
        let is_for_people =
            call.input.is_terminal && call.is_terminal && !options.has('B') && !options.has('s');
        let has_names = !options.has('N');
        let style = if is_for_people || options.has('t') {
            Style {
                layout: Layout::Table,
                has_names,
            }
        } else {
            // Without a terminal the client is silent already, and silent twice drops the names.
            let silence = options.values('s').count() + usize::from(!call.is_terminal);
            Style {
                layout: Layout::Tabs,
                has_names: has_names && silence < 2,
            }
        };
        Monitor {
            session,
            buffer: Buffer::new(Rules::MySql),
            is_interactive: is_for_people && !options.has('e'),
            style,
            vertical_style: Style {
                layout: Layout::Vertical,
                has_names,
            },
            line: 0,
            first_line: 0,
        }
    }

    /// Adds a line to the buffer, and runs each command that it completes.
    fn read_line(&mut self, call: &mut Call<'_>, host: &mut impl Host, text: &str) -> Attempt {
        self.line += 1;
        let starts_command = self.buffer.unfinished().is_none();
        if starts_command {
            self.first_line = self.line;
        }

        let mut rest = text;
        while let Some(terminator) = self.buffer.scan(&mut rest) {
            match terminator {
                Terminator::Semicolon => self.send(call, host, self.style)?,
                Terminator::Backslash => rest = self.backslash_command(call, host, rest)?,
            }
            self.first_line = self.line;
        }

        if starts_command && is_own_command(text) && !text.contains(';') {
            self.send(call, host, self.style)?;
        }
        Ok(())
    }

    /// Runs the command whose letter starts `text`, and returns what follows that letter.
    fn backslash_command<'t>(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        text: &'t str,
    ) -> Attempt<&'t str> {
        let mut characters = text.chars();
        match characters.next() {
            Some('g') => self.send(call, host, self.style)?,
            Some('G') => self.send(call, host, self.vertical_style)?,
            Some('c') => self.buffer.clear(),
            Some('q') => self.quit(call)?,
            _ => return Err(Exit::unsupported(format!("\\{}", excerpt(text)))),
        }
        Ok(characters.as_str())
    }

    /// Runs what is in the buffer.
    fn send(&mut self, call: &mut Call<'_>, host: &mut impl Host, style: Style) -> Attempt {
        let Some(text) = self.buffer.take() else {
            return Ok(());
        };
        let words: Vec<&str> = text.split_whitespace().collect();
        match (words[0].to_lowercase().as_str(), &words[1..]) {
            ("exit" | "quit", []) => self.quit(call),
            ("use", [name]) => self.use_database(call, host, &text, name),
            _ => self.run_statement(call, host, &text, style),
        }
    }

    /// Runs `command`, which is `use NAME`. The name may be in any kind of quotes.
    fn use_database(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        command: &str,
        name: &str,
    ) -> Attempt {
        let name = name.trim_matches(['`', '\'', '"']);
        let entered = self
            .session
            .transact(call, host, command, |mut transaction| {
                transaction.enter(name)
            });
        if let Err(failure) = entered {
            return self.fail(call, &failure.into_refusal()?);
        }
        self.inform(call, "Database changed");
        Ok(())
    }

    fn run_statement(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        text: &str,
        style: Style,
    ) -> Attempt {
        let response = self.session.run(call, host, text)?;
        let outcome = response.outcomes.last();
        if let Some(Outcome::Rows(result)) = outcome {
            print::rows(call, result, style)?;
        }
        if let Some(rejection) = &response.rejection {
            return self.fail(call, rejection);
        }
        self.inform(call, &outcome.map(print::summary).unwrap_or_default());
        Ok(())
    }

    /// Reports an error, which ends a script.
    fn fail(&self, call: &mut Call<'_>, rejection: &Rejection) -> Attempt {
        let (code, message) = (rejection.code, &rejection.mysql);
        if !self.is_interactive {
            let line = self.first_line;
            return Err(Exit::failed(format!(
                "ERROR {code} at line {line}: {message}"
            )));
        }
        call.status = 1;
        call.write(STDERR, format!("ERROR {code}: {message}\n"));
        Ok(())
    }

    fn welcome(&self, call: &mut Call<'_>) {
        let (product, version) = (self.session.release.product, self.session.release.version());
        let text = format!(
            "Welcome to the {product} monitor.  Commands end with ; or \\g.\n\
             Server version: {version} (stand-in)\n"
        );
        self.inform(call, &text);
    }

    /// Ends the client. It never returns `Ok`.
    fn quit(&self, call: &mut Call<'_>) -> Attempt {
        self.inform(call, "Bye");
        Err(QUIT)
    }

    /// Prints a line, if somebody types the commands.
    fn inform(&self, call: &mut Call<'_>, line: &str) {
        if self.is_interactive {
            call.print(line);
        }
    }
}

fn is_own_command(line: &str) -> bool {
    let first_word = line.split_whitespace().next().unwrap_or_default();
    has_word(OWN_COMMANDS, &first_word.to_lowercase())
}
