//! `mysql`, which MariaDB calls `mariadb`.

use super::login::{CONNECTION_OPTIONS, LoginError, log_in};
use crate::Host;
use crate::client::{Client, QUIT};
use crate::exit::{Attempt, Exit};
use crate::rows::cells;
use crate::session::Session;
use crate::sql::script::{Buffer, Rules, Terminator};
use crate::sql::{Outcome, Rejection, ResultSet, count_rows};
use crate::text::{align_left, align_right, width};
use std::rc::Rc;
use tsunagu_shell::{Call, Line, Options, Prompt, Result};

#[derive(Clone)]
pub(crate) struct Monitor {
    session: Session,
    options: Rc<Options>,
    buffer: Buffer,
    is_interactive: bool,
    draws_tables: bool,
    /// The number of the current line, and of the one on which the statement starts.
    line: usize,
    first_line: usize,
}

impl Client for Monitor {
    fn start(call: &mut Call<'_>, host: &mut impl Host) -> Attempt<Option<Monitor>> {
        let options = Rc::new(call.options(&format!(
            "ABNstD:P:T:e:h:p::u: batch=B database=D execute=e skip-column-names=N table=t \
             {CONNECTION_OPTIONS}"
        ))?);
        if let Some(operand) = options.operands.get(1) {
            return Err(Exit::unsupported(format!("{} {operand}", call.name)));
        }
        let database = options
            .operands
            .first()
            .map(|it| &**it)
            .or(options.value('D'));
        let session = match log_in(call, host, &options, database.unwrap_or_default()) {
            Ok(session) => session,
            Err(failure) => {
                let LoginError { code, message } = failure.into_refusal()?;
                return Err(Exit::failed(format!("ERROR {code}: {message}")));
            }
        };
        let is_for_people =
            call.input.is_terminal && call.is_terminal && !options.has('B') && !options.has('s');
        let mut monitor = Monitor {
            session,
            options: options.clone(),
            buffer: Buffer::new(Rules::MySql),
            is_interactive: is_for_people && !options.has('e'),
            draws_tables: is_for_people || options.has('t'),
            line: 0,
            first_line: 0,
        };
        if options.has('e') {
            let text = Vec::from_iter(options.values('e')).join(" ");
            for line in text
                .split_inclusive('\n')
                .map(|it| Line::Text(it.into()))
                .chain([Line::End])
            {
                monitor.feed(call, host, &line)?;
            }
            return Ok(None);
        }
        let release = &monitor.session.release;
        monitor.inform(
            call,
            &format!(
                "Welcome to the {} monitor.  Commands end with ; or \\g.\nServer version: {} (stand-in)\n",
                release.product,
                release.version()
            ),
        );
        Ok(Some(monitor))
    }

    fn prompt(&self) -> Prompt {
        let (Session { release, login, .. }, unfinished) =
            (&self.session, self.buffer.unfinished());
        let text = match unfinished {
            Some(character) => format!("    {character}>"),
            None if release.is_mariadb() => format!(
                "MariaDB [{}]>",
                login.database.as_deref().unwrap_or("(none)")
            ),
            None => "mysql>".into(),
        };
        Prompt {
            text,
            is_continuation: unfinished.is_some(),
        }
    }

    fn feed(&mut self, call: &mut Call<'_>, host: &mut impl Host, line: &Line) -> Attempt {
        let mut rest = match line {
            Line::Text(text) => text.as_str(),
            Line::End if self.is_interactive => return self.quit(call),
            Line::End => return self.send(call, host, false),
            Line::Interrupt => {
                self.buffer.take();
                return Ok(());
            }
        };
        self.line += 1;
        // The commands of the client itself need no semicolon.
        let mut is_own_command = false;
        if self.buffer.unfinished().is_none() {
            self.first_line = self.line;
            let word = rest
                .split_whitespace()
                .next()
                .unwrap_or_default()
                .to_lowercase();
            is_own_command =
                crate::has_word("delimiter exit help quit source status system use", &word)
                    && !rest.contains(';');
        }
        while let Some(end) = self.buffer.scan(&mut rest) {
            let mut letters = rest.chars();
            match if end == Terminator::Semicolon {
                Some('g')
            } else {
                letters.next()
            } {
                Some(letter @ ('g' | 'G')) => self.send(call, host, letter == 'G')?,
                Some('c') => drop(self.buffer.take()),
                Some('q') => return self.quit(call),
                _ => return Err(Exit::unsupported(format!("\\{}", crate::excerpt(rest)))),
            }
            (rest, self.first_line) = (letters.as_str(), self.line);
        }
        if is_own_command {
            self.send(call, host, false)
        } else {
            Ok(())
        }
    }
}

impl Monitor {
    fn quit(&self, call: &mut Call<'_>) -> Attempt {
        self.inform(call, "Bye");
        Err(QUIT)
    }

    fn inform(&self, call: &mut Call<'_>, line: &str) {
        if self.is_interactive {
            call.print(line);
        }
    }

    /// Runs what is in the buffer.
    fn send(&mut self, call: &mut Call<'_>, host: &mut impl Host, is_vertical: bool) -> Attempt {
        let Some(text) = self.buffer.take() else {
            return Ok(());
        };
        let words = Vec::from_iter(text.split_whitespace());
        let summary = match (&*words[0].to_lowercase(), &words[1..]) {
            ("exit" | "quit", []) => return self.quit(call),
            ("use", [name]) => {
                let entered = self.session.transact(call, host, &text, |mut it| {
                    it.enter(name.trim_matches(['`', '\'', '"']))
                });
                match entered {
                    Ok(()) => Ok("Database changed".into()),
                    Err(failure) => Err(failure.into_refusal()?),
                }
            }
            _ => {
                let mut response = self.session.run(call, host, &text)?;
                let outcome = response.outcomes.pop();
                if let Some(Outcome::Rows(rows)) = &outcome {
                    self.show(call, rows, is_vertical)?;
                }
                response
                    .rejection
                    .map_or(Ok(outcome.map(summary).unwrap_or_default()), Err)
            }
        };
        match summary {
            Ok(summary) => self.inform(call, &summary),
            Err(Rejection { code, mysql, .. }) if self.is_interactive => {
                Exit::failed(format!("ERROR {code}: {mysql}")).report(call)?
            }
            Err(Rejection { code, mysql, .. }) => {
                return Err(Exit::failed(format!(
                    "ERROR {code} at line {}: {mysql}",
                    self.first_line
                )));
            }
        }
        Ok(())
    }

    fn show(&self, call: &mut Call<'_>, result: &ResultSet, is_vertical: bool) -> Result {
        let names = result.names();
        let header = (!self.options.has('N')).then_some(&names);
        match () {
            () if result.rows.is_empty() => {}
            () if is_vertical => {
                let (stars, widest) = (
                    "*".repeat(27),
                    names.iter().map(|it| width(it)).max().unwrap_or(0),
                );
                for (number, row) in (1..).zip(&result.rows) {
                    call.print(format!("{stars} {number}. row {stars}"));
                    for (name, cell) in names.iter().zip(cells(row, "NULL")) {
                        let label = header.map(|_| align_right(name, widest) + ": ");
                        call.print(label.unwrap_or_default() + cell);
                    }
                }
            }
            () if self.draws_tables => draw(call, result, header)?,
            () => {
                // Without a terminal the client is silent already, and one more `-s` drops the names.
                if header.is_some()
                    && self.options.values('s').count() < 1 + usize::from(call.is_terminal)
                {
                    call.print(names.join("\t"));
                }
                for row in &result.rows {
                    call.print(
                        cells(row, "NULL")
                            .join("\t")
                            .replace('\\', "\\\\")
                            .replace('\n', "\\n"),
                    );
                }
            }
        }
        Ok(())
    }
}

fn draw(call: &mut Call<'_>, result: &ResultSet, header: Option<&Vec<&str>>) -> Result {
    let widths = result.widths()?.into_iter().zip(&result.fields);
    let columns = Vec::from_iter(widths.map(|(cells, it)| {
        (
            cells.max(if it.is_nullable { "NULL".len() } else { 0 }),
            it.is_numeric,
        )
    }));
    let rule = String::from_iter(
        columns
            .iter()
            .map(|it| format!("+{}", "-".repeat(it.0 + 2))),
    ) + "+";
    let line = |texts: &[&str], is_header: bool| {
        let parts = texts.iter().zip(&columns).map(|(text, it)| {
            let align = if it.1 && !is_header {
                align_right
            } else {
                align_left
            };
            format!("| {} ", align(text, it.0))
        });
        String::from_iter(parts) + "|"
    };
    if let Some(names) = header {
        call.print(format!("{rule}\n{}", line(names, true)));
    }
    call.print(&rule);
    result
        .rows
        .iter()
        .for_each(|row| call.print(line(&cells(row, "NULL"), false)));
    call.print(rule);
    Ok(())
}

/// Returns what follows a result at the prompt.
fn summary(outcome: Outcome) -> String {
    let affected = |count| format!("Query OK, {} affected", count_rows(count));
    let (text, info) = match outcome {
        Outcome::Rows(result) if result.rows.is_empty() => ("Empty set".into(), None),
        Outcome::Rows(result) => (format!("{} in set", count_rows(result.rows.len())), None),
        Outcome::Done { count, info, .. } => (affected(count), info),
        Outcome::Skipped { tag, .. } => (
            affected((tag == "CREATE DATABASE").into()) + ", 1 warning",
            None,
        ),
    };
    format!(
        "{text} (0.00 sec)\n{}",
        info.map(|it| it + "\n").unwrap_or_default()
    )
}
