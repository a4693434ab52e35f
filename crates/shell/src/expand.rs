//! Expands words: parameters, substitutions, arithmetic, field splitting and globs.
//!
//! A command substitution, `$(…)`, can sleep, so it cannot run inside these functions. The
//! expansion stops at the first substitution that has no output yet. The process runs that
//! substitution, and then expands the whole command again, on a fresh copy of its environment.

use crate::arithmetic;
use crate::disk::join;
use crate::environment::Environment;
use crate::error::{Abort, END_OF_STEP, Result, Stop};
use crate::files::Files;
use crate::limits;
use crate::pattern::{escape_glob, glob};
use crate::syntax::{Command, Modifier, Part, Source, Word};
use brush_parser::pattern::pattern_has_glob_metacharacters;

/// The length of a value in which a pattern is searched, which takes cubic time.
const SEARCHED_BYTES: usize = 4_000;

pub(crate) struct Expander<'a> {
    pub(crate) environment: Environment,
    pub(crate) files: Files<'a>,
    /// `$?`
    pub(crate) status: u8,
    /// `$$`
    pub(crate) pid: u32,
    /// The outputs of this command's `$(…)` substitutions that have already run, in order. The
    /// expansion takes the next output at each substitution that it reaches.
    pub(crate) outputs: std::slice::Iter<'a, String>,
    /// The command inside the first `$(…)` that has no output yet, if the expansion has stopped at
    /// one. The process must run it, and then expand again.
    pub(crate) needed: Option<Command>,
}

#[derive(Default)]
struct Field {
    text: String,
    /// The text as a glob pattern, in which the quoted characters are escaped.
    pattern: String,
}

/// The fields so far. `open` is the last one, if it can still grow.
#[derive(Default)]
struct Fields {
    closed: Vec<Field>,
    open: Option<Field>,
    /// `$IFS`, or `None` where fields are not split.
    separators: Option<String>,
}

impl Fields {
    fn push(&mut self, text: &str, is_quoted: bool) {
        let field = self.open.get_or_insert_default();
        field.text += text;
        field.pattern += &if is_quoted {
            escape_glob(text)
        } else {
            text.into()
        };
    }

    fn close(&mut self) {
        self.closed.extend(self.open.take());
    }

    fn push_expansion(&mut self, text: &str, is_quoted: bool) {
        let Some(separators) = self.separators.clone().filter(|_| !is_quoted) else {
            return self.push(text, is_quoted);
        };
        // A separator that is not white space ends a field even if that is empty.
        let mut follows_space = false;
        for character in text.chars() {
            if !separators.contains(character) {
                self.push(character.encode_utf8(&mut [0; 4]), false);
                follows_space = false;
            } else if character.is_whitespace() {
                follows_space |= self.open.is_some();
                self.close();
            } else if !std::mem::take(&mut follows_space) {
                self.push("", false);
                self.close();
            }
        }
    }
}

impl Expander<'_> {
    /// Expands the words of a command.
    pub(crate) fn fields(&mut self, words: &[Word]) -> Result<Vec<String>> {
        let separators = self.environment.get("IFS").unwrap_or(" \t\n").into();
        let mut fields = Fields {
            separators: Some(separators),
            ..Fields::default()
        };
        for word in words {
            self.expand(word, &mut fields)?;
            fields.close();
        }
        let mut texts = Vec::new();
        for Field { text, pattern } in fields.closed {
            match self.paths(&pattern)? {
                paths if paths.is_empty() => texts.push(text),
                paths => texts.extend(paths),
            }
        }
        Ok(texts)
    }

    /// Expands a word without splitting it.
    pub(crate) fn text(&mut self, word: &Word) -> Result<String> {
        Ok(self.field(word)?.text)
    }

    /// Expands a word to a glob pattern.
    pub(crate) fn pattern(&mut self, word: &Word) -> Result<String> {
        Ok(self.field(word)?.pattern)
    }

    fn field(&mut self, word: &Word) -> Result<Field> {
        let mut fields = Fields::default();
        self.expand(word, &mut fields)?;
        Ok(fields.open.unwrap_or_default())
    }

    fn spend(&self, bytes: usize) -> Result {
        Ok(self
            .files
            .spend(bytes as u64 / limits::BYTES_PER_STEP)
            .map_err(|_| Abort::TooLong)?)
    }

    fn expand(&mut self, word: &Word, fields: &mut Fields) -> Result {
        for Part { source, is_quoted } in word {
            let text = match source {
                Source::Text(text) => {
                    self.spend(text.len() + limits::BYTES_PER_STEP as usize)?;
                    fields.push(text, *is_quoted);
                    continue;
                }
                Source::Arithmetic(word) => self.number(word)?.to_string(),
                Source::Command(command) => self.outputs.next().cloned().ok_or_else(|| {
                    self.needed = Some(command.clone());
                    END_OF_STEP
                })?,
                Source::Parameter(name, Modifier::None)
                    if name == "@" && fields.separators.is_some() =>
                {
                    for (index, argument) in self.environment.shell.arguments.iter().enumerate() {
                        self.spend(argument.len() + limits::BYTES_PER_STEP as usize)?;
                        if index > 0 {
                            fields.close();
                        }
                        fields.push_expansion(argument, *is_quoted);
                    }
                    continue;
                }
                Source::Parameter(name, modifier) => self.parameter(name, modifier, fields)?,
            };
            self.spend(text.len())?;
            fields.push_expansion(&text, *is_quoted);
            if fields
                .open
                .as_ref()
                .is_some_and(|it| it.text.len() as u64 > limits::TEXT_BYTES)
            {
                return Err(Abort::TooLarge.into());
            }
        }
        Ok(())
    }

    fn number(&mut self, word: &Word) -> Result<i64> {
        arithmetic::evaluate(&self.text(word)?, &mut self.environment)
    }

    fn lookup(&mut self, name: &str) -> Option<String> {
        let shell = &self.environment.shell;
        Some(match (name, name.parse::<usize>()) {
            (_, Ok(0)) => shell.name.clone(),
            (_, Ok(number)) => shell.arguments.get(number - 1)?.clone(),
            ("@" | "*", _) => shell.arguments.join(" "),
            ("#", _) => shell.arguments.len().to_string(),
            ("?", _) => self.status.to_string(),
            ("-", _) => shell.options.clone(),
            ("$", _) => self.pid.to_string(),
            ("!", _) => shell.last_job?.to_string(),
            ("RANDOM", _) => self.environment.random().to_string(),
            ("PWD", _) => self.environment.directory.to_string(),
            _ => self.environment.get(name)?.into(),
        })
    }

    /// Returns the value of a parameter. A word that replaces it is added to `fields` instead.
    fn parameter(
        &mut self,
        name: &str,
        modifier: &Modifier,
        fields: &mut Fields,
    ) -> Result<String> {
        let value = self.lookup(name);
        if value.is_none()
            && self.environment.has_option('u')
            && !matches!(modifier, Modifier::Unset { .. })
        {
            return Err(Stop::failed(format!("{name}: parameter not set")));
        }
        let (exists, value) = (value.is_some(), value.unwrap_or_default());
        self.spend(value.len())?;
        Ok(match modifier {
            Modifier::None => value,
            Modifier::Length => value.chars().count().to_string(),
            Modifier::Unset {
                operator,
                or_empty,
                word,
            } => match (operator, exists && !(*or_empty && value.is_empty())) {
                ('-', false) | ('+', true) if word.iter().any(|part| part.is_quoted) => {
                    self.expand(word, fields).map(|()| String::new())?
                }
                ('-', false) | ('+', true) => self.text(word)?,
                ('=', false) => {
                    let value = self.text(word)?;
                    self.environment.set(name, &value);
                    value
                }
                ('?', false) => {
                    let default = if *or_empty {
                        "parameter not set or null"
                    } else {
                        "parameter not set"
                    };
                    let message = Some(self.text(word)?).filter(|it| !it.is_empty());
                    return Err(Stop::failed(format!(
                        "{name}: {}",
                        message.as_deref().unwrap_or(default)
                    )));
                }
                _ => value,
            },
            Modifier::Slice { offset, length } => {
                let count = value.chars().count() as i64;
                let from_end = |index: i64| if index < 0 { count + index } else { index };
                let start = from_end(self.number(offset)?);
                let end = match length.as_ref().map(|it| self.number(it)).transpose()? {
                    Some(length @ 0..) => start.saturating_add(length),
                    length => length.map_or(count, from_end),
                };
                (0..)
                    .zip(value.chars())
                    .filter(|(index, _)| start >= 0 && (start..end).contains(index))
                    .map(|it| it.1)
                    .collect()
            }
            Modifier::Trim { .. } | Modifier::Replace { .. } if value.len() > SEARCHED_BYTES => {
                return Err(Abort::TooLarge.into());
            }
            Modifier::Trim {
                is_prefix,
                is_longest,
                pattern,
            } => {
                let mut cuts = boundaries(&value);
                if is_prefix == is_longest {
                    cuts.reverse();
                }
                let pairs = cuts.into_iter().map(|cut| value.split_at(cut));
                let pairs = pairs.map(|(head, tail)| {
                    if *is_prefix {
                        (head, tail)
                    } else {
                        (tail, head)
                    }
                });
                let pattern = glob(&self.pattern(pattern)?)?;
                self.first_match(&pattern, pairs)?.unwrap_or(&value).into()
            }
            Modifier::Replace {
                is_global,
                pattern,
                replacement,
            } => {
                let pattern = glob(&self.pattern(pattern)?)?;
                let replacement = self.text(replacement)?;
                let (mut result, mut rest) = (String::new(), value.as_str());
                while let Some(first) = rest.chars().next() {
                    let pairs = boundaries(rest)
                        .into_iter()
                        .skip(1)
                        .rev()
                        .map(|cut| rest.split_at(cut));
                    let tail = self.first_match(&pattern, pairs)?;
                    result += tail.map_or(&rest[..first.len_utf8()], |_| &replacement);
                    rest = tail.unwrap_or(&rest[first.len_utf8()..]);
                    self.spend(replacement.len())?;
                    if tail.is_some() && !is_global {
                        break;
                    }
                }
                result + rest
            }
        })
    }

    /// Returns the second text of the first pair whose first text matches.
    fn first_match<'t>(
        &self,
        pattern: &regex_lite::Regex,
        pairs: impl Iterator<Item = (&'t str, &'t str)>,
    ) -> Result<Option<&'t str>> {
        for (candidate, rest) in pairs {
            self.spend(candidate.len() + limits::BYTES_PER_STEP as usize)?;
            if pattern.is_match(candidate) {
                return Ok(Some(rest));
            }
        }
        Ok(None)
    }

    /// Returns the existing paths that match a pattern. There are none if it has no wildcard.
    fn paths(&self, pattern: &str) -> Result<Vec<String>> {
        let has_wildcard = |text: &str| {
            text.contains(['*', '?', '[']) && pattern_has_glob_metacharacters(text, false)
        };
        if pattern.len() > SEARCHED_BYTES
            || self.environment.has_option('f')
            || !has_wildcard(pattern)
        {
            return Ok(Vec::new());
        }
        let mut paths = vec![String::from(if pattern.starts_with('/') {
            "/"
        } else {
            ""
        })];
        for component in pattern.trim_start_matches('/').split('/') {
            if !has_wildcard(component) {
                paths = paths
                    .iter()
                    .map(|path| join(path, &component.replace('\\', "")))
                    .collect();
                continue;
            }
            let Ok(regex) = glob(component) else {
                return Ok(Vec::new());
            };
            let matches = |path: &String| {
                let names = self
                    .files
                    .list(if path.is_empty() { "." } else { path })
                    .unwrap_or_default();
                let visible = names
                    .iter()
                    .filter(|name| !name.starts_with('.') || component.starts_with('.'));
                Vec::from_iter(
                    visible
                        .filter(|name| regex.is_match(name))
                        .map(|name| join(path, name)),
                )
            };
            paths = paths.iter().flat_map(matches).collect();
        }
        paths.retain(|path| self.files.lstat(path).is_ok());
        self.spend(0).map(|()| paths)
    }
}

/// Returns the offsets at which a text can be split.
fn boundaries(text: &str) -> Vec<usize> {
    text.char_indices()
        .map(|(offset, _)| offset)
        .chain([text.len()])
        .collect()
}
