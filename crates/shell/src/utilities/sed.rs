//! `sed`, with addresses, blocks, and the commands `s`, `d`, `p`, `q`, `a`, `i`, `c` and `=`.

use super::filters::{lines, pay_for_search};
use crate::call::{Call, STDOUT};
use crate::error::{Abort, Result, Stop};
use crate::files::Files;
use crate::limits;
use crate::pattern::{regex, translate, unescape};
use regex_lite::Regex;

enum Address {
    Line(usize),
    Last,
    Match(Regex),
}

enum Action {
    /// `{`, with the index of the command after its `}`.
    Block(usize),
    Substitute {
        regex: Regex,
        replacement: String,
        flags: String,
    },
    /// `a`, `i` or `c`.
    Text(char, String),
    Letter(char),
}

struct Command {
    addresses: Vec<Address>,
    is_negated: bool,
    is_in_range: bool,
    action: Action,
}

struct Parser<'a> {
    rest: &'a str,
    is_extended: bool,
}

pub(super) fn sed(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut options = call.options("Einre: in-place=i quiet=n expression=e")?;
    let mut script = Vec::from_iter(options.values('e')).join("\n");
    if !options.has('e') {
        script = options.first_and_rest()?.0.clone();
        options.operands.remove(0);
    }
    let mut commands = Parser {
        rest: &script,
        is_extended: options.has('E') || options.has('r'),
    }
    .script()?;
    if !options.has('i') {
        let text = call.read_text(files, &options.operands_or("-"))?;
        call.write(STDOUT, edit(&mut commands, &text, options.has('n'), files)?);
        return Ok(());
    }
    for (path, data) in call.read_all(files, &options.operands, "{}")? {
        let text = edit(&mut commands, &data.text()?, options.has('n'), files)?;
        if let Err(errno) = files.write(&path, &text.into()) {
            call.complain(format!("{path}: {errno}"));
        }
    }
    Ok(())
}

impl Parser<'_> {
    fn eat(&mut self, token: char) -> bool {
        self.rest
            .trim_start_matches(' ')
            .strip_prefix(token)
            .map(|rest| self.rest = rest)
            .is_some()
    }

    fn take_while(&mut self, is_taken: impl Fn(char) -> bool) -> &str {
        let (taken, rest) = self
            .rest
            .split_at(self.rest.len() - self.rest.trim_start_matches(is_taken).len());
        self.rest = rest;
        taken
    }

    fn next(&mut self) -> Result<char> {
        let mut characters = self.rest.chars();
        let next = characters
            .next()
            .ok_or_else(|| Stop::failed("unterminated command"))?;
        self.rest = characters.as_str();
        Ok(next)
    }

    fn delimited(&mut self, delimiter: char) -> Result<String> {
        let mut text = String::new();
        loop {
            match self
                .next()
                .map_err(|_| Stop::failed(format!("unmatched '{delimiter}'")))?
            {
                next if next == delimiter => return Ok(text),
                '\\' => match self.next()? {
                    next if next == delimiter => text.push(next),
                    next => text.extend(['\\', next]),
                },
                next => text.push(next),
            }
        }
    }

    fn regex(&self, pattern: &str, ignores_case: bool) -> Result<Regex> {
        if pattern.is_empty() {
            return Err(Stop::unsupported("sed //"));
        }
        regex(&translate(pattern, self.is_extended), ignores_case)
    }

    fn address(&mut self) -> Result<Option<Address>> {
        Ok(if self.eat('$') {
            Some(Address::Last)
        } else if self.eat('/') {
            let pattern = self.delimited('/')?;
            Some(Address::Match(self.regex(&pattern, false)?))
        } else {
            self.take_while(|it| it.is_ascii_digit())
                .parse()
                .ok()
                .map(Address::Line)
        })
    }

    fn script(mut self) -> Result<Vec<Command>> {
        let (mut commands, mut blocks): (Vec<Command>, Vec<usize>) = Default::default();
        loop {
            self.take_while(|it| it.is_whitespace() || it == ';');
            if self.rest.is_empty() {
                return if blocks.is_empty() {
                    Ok(commands)
                } else {
                    Err(Stop::failed("unterminated {"))
                };
            }
            if self.eat('}') {
                let start = blocks.pop().ok_or_else(|| Stop::failed("unexpected }"))?;
                commands[start].action = Action::Block(commands.len());
                continue;
            }
            let mut addresses = Vec::from_iter(self.address()?);
            if self.eat(',') {
                addresses.extend(self.address()?);
            }
            let is_negated = self.eat('!');
            blocks.extend(
                self.rest
                    .trim_start()
                    .starts_with('{')
                    .then_some(commands.len()),
            );
            commands.push(Command {
                addresses,
                is_negated,
                is_in_range: false,
                action: self.action()?,
            });
        }
    }

    fn action(&mut self) -> Result<Action> {
        self.take_while(|it| it == ' ');
        Ok(match self.next()? {
            '{' => Action::Block(0),
            's' => {
                let delimiter = self.next()?;
                let pattern = self.delimited(delimiter)?;
                let replacement = self.delimited(delimiter)?;
                let flags = self
                    .take_while(|it| "gpiI".contains(it) || it.is_ascii_digit())
                    .to_owned();
                Action::Substitute {
                    regex: self.regex(&pattern, flags.contains(['i', 'I']))?,
                    replacement: replacement_template(&replacement),
                    flags,
                }
            }
            letter @ ('a' | 'i' | 'c') => {
                self.take_while(|it| it == ' ');
                self.rest = self
                    .rest
                    .strip_prefix("\\\n")
                    .or(self.rest.strip_prefix('\\'))
                    .unwrap_or(self.rest);
                let (text, _) = unescape(&self.take_while(|it| it != '\n').replace("\\ ", " "));
                Action::Text(letter, String::from_utf8_lossy(&text).into_owned() + "\n")
            }
            letter @ ('d' | 'p' | 'q' | '=') => Action::Letter(letter),
            letter => return Err(Stop::unsupported(format!("sed {letter}"))),
        })
    }
}

/// Converts `&` and `\1` to the syntax of [`regex_lite::Captures::expand`].
fn replacement_template(text: &str) -> String {
    let (mut template, mut characters) = (String::new(), text.chars());
    while let Some(character) = characters.next() {
        match (
            character,
            (character == '\\').then(|| characters.next()).flatten(),
        ) {
            ('&', _) => template += "${0}",
            (_, Some(digit @ '0'..='9')) => template += &format!("${{{digit}}}"),
            (_, Some('n')) => template.push('\n'),
            (_, Some('t')) => template.push('\t'),
            ('$', _) | (_, Some('$')) => template += "$$",
            (_, escaped) => template.push(escaped.unwrap_or(character)),
        }
    }
    template
}

impl Command {
    fn selects(&mut self, line: &str, number: usize, is_last: bool) -> bool {
        let matches = |address: &Address| match address {
            Address::Line(other) => *other == number,
            Address::Last => is_last,
            Address::Match(regex) => regex.is_match(line),
        };
        let is_selected = match &self.addresses[..] {
            [] => true,
            [only] => matches(only),
            [first, last, ..] => {
                let is_selected = self.is_in_range || matches(first);
                let ends = if let Address::Line(last) = last {
                    *last <= number
                } else {
                    self.is_in_range && matches(last)
                };
                self.is_in_range = is_selected && !ends;
                is_selected
            }
        };
        is_selected != self.is_negated
    }
}

fn edit(commands: &mut [Command], text: &str, is_quiet: bool, files: &Files<'_>) -> Result<String> {
    let (mut output, count) = (String::new(), lines(text).count());
    commands.iter_mut().for_each(|it| it.is_in_range = false);
    for (number, line) in (1..).zip(lines(text)) {
        let mut line = line.to_owned();
        let mut appended = String::new();
        let mut index = 0;
        let (mut is_printed, mut quits) = (!is_quiet, false);
        while let Some(command) = commands.get_mut(index) {
            files
                .spend(1 + line.len() as u64 / limits::BYTES_PER_STEP)
                .map_err(|_| Abort::TooLong)?;
            index += 1;
            for address in &command.addresses {
                if let Address::Match(regex) = address {
                    pay_for_search(files, regex, line.len(), false)?;
                }
            }
            match (
                command.selects(&line, number, number == count),
                &command.action,
            ) {
                (false, Action::Block(end)) => index = *end,
                (false, _) | (_, Action::Block(_)) => {}
                (
                    _,
                    Action::Substitute {
                        regex,
                        replacement,
                        flags,
                    },
                ) => {
                    pay_for_search(files, regex, line.len(), !flags.is_empty())?;
                    if let Some(changed) = substitute(regex, replacement, flags, &line)? {
                        line = changed;
                        output.extend(flags.contains('p').then(|| format!("{line}\n")));
                    }
                }
                (_, Action::Text('a', text)) => appended += text,
                (_, Action::Text('i', text)) => output += text,
                (_, Action::Letter('p')) => output += &format!("{line}\n"),
                (_, Action::Letter('=')) => output += &format!("{number}\n"),
                (_, Action::Letter('q')) => (quits, index) = (true, usize::MAX),
                // `c` and `d`
                (_, action) => {
                    if let (Action::Text(_, text), false) = (action, command.is_in_range) {
                        output += text;
                    }
                    (is_printed, index) = (false, usize::MAX);
                }
            }
        }
        if is_printed {
            output += &line;
            output.extend(
                (number < count || text.ends_with('\n') || !appended.is_empty()).then_some('\n'),
            );
        }
        output += &appended;
        if output.len() as u64 > limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
        if quits {
            break;
        }
    }
    Ok(output)
}

/// Returns the changed line, if anything matches.
fn substitute(regex: &Regex, replacement: &str, flags: &str, line: &str) -> Result<Option<String>> {
    let first: usize = flags.trim_matches(char::is_alphabetic).parse().unwrap_or(1);
    let (mut result, mut end) = (String::new(), None);
    for captures in regex
        .captures_iter(line)
        .skip(first.saturating_sub(1))
        .take(if flags.contains('g') { usize::MAX } else { 1 })
    {
        let range = captures.get(0).map(|it| it.range()).unwrap_or_default();
        if (result.len() + replacement.len().saturating_mul(1 + range.len() / 4)) as u64
            > limits::TEXT_BYTES
        {
            return Err(Abort::TooLarge.into());
        }
        result += &line[end.replace(range.end).unwrap_or(0)..range.start];
        captures.expand(replacement, &mut result);
    }
    Ok(end.map(|end| result + &line[end..]))
}
