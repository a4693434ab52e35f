//! Parses the options of a program.

use crate::call::Call;
use crate::error::{Result, Stop};
use lexopt::{Arg, Parser};
use std::ffi::OsString;

/// The options and operands of a call.
#[derive(Default)]
pub struct Options {
    given: Vec<(char, String)>,
    /// The arguments that are not options.
    pub operands: Vec<String>,
}

impl Call<'_> {
    /// Parses the arguments. `spec` is like that of `getopt`: `:` follows a letter with a value,
    /// and `::` one whose value is optional and attached.
    /// A leading `+` ends the options at the first operand. If `#` is among the letters, `-5`
    /// means `-n 5`. Long options follow after spaces, as in `"fn: follow=f lines=n"`.
    ///
    /// # Errors
    /// An option that is not in `spec` is unsupported, because the real program may have it. Only a
    /// typo of a known long option is an ordinary error.
    pub fn options(&self, spec: &str) -> Result<Options> {
        self.parse_options(self.arguments, spec)
    }

    /// Like [`Call::options`], but parses `arguments` instead of the call's own arguments.
    ///
    /// # Errors
    /// Fails like [`Call::options`].
    pub fn parse_options(&self, arguments: &[String], spec: &str) -> Result<Options> {
        let (letters, long) = spec.split_once(' ').unwrap_or((spec, ""));
        let unsupported = |option: String| Stop::unsupported(format!("{} {option}", self.name));
        let text = |value: OsString| value.to_string_lossy().into_owned();
        let mut parser = Parser::from_args(arguments);
        let mut options = Options::default();
        parser.set_short_equals(false);
        while let Some(argument) = parser.next().map_err(Stop::failed)? {
            let letter = match argument {
                Arg::Value(operand) => {
                    options.operands.push(text(operand));
                    if letters.starts_with('+') {
                        options
                            .operands
                            .extend(parser.raw_args().map_err(Stop::failed)?.map(text));
                    }
                    continue;
                }
                Arg::Short(digit @ '0'..='9') if letters.contains('#') => {
                    let rest = parser.optional_value().map(text).unwrap_or_default();
                    options.given.push(('n', format!("{digit}{rest}")));
                    continue;
                }
                Arg::Short(letter) if letter.is_alphanumeric() && letters.contains(letter) => {
                    letter
                }
                Arg::Short(letter) => return Err(unsupported(format!("-{letter}"))),
                Arg::Long(name) => long
                    .split(' ')
                    .find_map(|entry| entry.strip_prefix(name)?.strip_prefix('=')?.chars().next())
                    .ok_or_else(|| {
                        typo(name, long).unwrap_or_else(|| unsupported(format!("--{name}")))
                    })?,
            };
            let value = if letters.contains(&format!("{letter}::")) {
                parser.optional_value()
            } else if letters.contains(&format!("{letter}:")) {
                Some(parser.value().map_err(Stop::failed)?)
            } else {
                // A long option can have a value that makes no difference, as in `--color=auto`.
                (letter == '_').then(|| parser.optional_value()).flatten()
            };
            options
                .given
                .push((letter, value.map(text).unwrap_or_default()));
        }
        Ok(options)
    }
}

/// Returns the error about a typo of one of the `long` options. A real program takes a prefix.
fn typo(name: &str, long: &str) -> Option<Stop> {
    let mut known = long.split(' ').filter_map(|it| Some(it.split_once('=')?.0));
    let meant = known.find(|it| is_typo(name, it) && !it.starts_with(name))?;
    Some(Stop::Typo(
        format!("unrecognized option '--{name}'"),
        format!("--{meant}"),
    ))
}

impl Options {
    /// Returns whether an option was given.
    #[must_use]
    pub fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    /// Returns the last value of an option.
    #[must_use]
    pub fn value(&self, letter: char) -> Option<&str> {
        self.values(letter).last()
    }

    /// Returns every value of an option.
    pub fn values(&self, letter: char) -> impl Iterator<Item = &str> {
        self.all().filter(move |it| it.0 == letter).map(|it| it.1)
    }

    /// Returns each option with its value, in the order given.
    pub fn all(&self) -> impl Iterator<Item = (char, &str)> {
        self.given.iter().map(|it| (it.0, it.1.as_str()))
    }

    /// Returns the last value of an option as a [`size`].
    pub(crate) fn size(&self, letter: char) -> Result<Option<u64>> {
        self.value(letter).map(size).transpose()
    }

    /// Returns the operands, or `default` if there are none.
    pub(crate) fn operands_or(&self, default: &str) -> Vec<String> {
        if self.operands.is_empty() {
            vec![default.into()]
        } else {
            self.operands.clone()
        }
    }

    /// Returns the first operand and the others.
    pub(crate) fn first_and_rest(&self) -> Result<(&String, &[String])> {
        self.operands
            .split_first()
            .ok_or_else(|| Stop::failed("missing operand"))
    }
}

/// Returns whether the name of a program or an option is a typo of another.
///
/// There is no complete list of real names, and many are one edit apart, such as `sed` and `seq`. A
/// short name therefore counts as mistyped only if letters are swapped, doubled or left out.
#[must_use]
pub fn is_typo(typed: &str, meant: &str) -> bool {
    if typed.len().abs_diff(meant.len()) > 1 || strsim::osa_distance(typed, meant) > 1 {
        return false;
    }
    let has_same_letters =
        typed.chars().all(|it| meant.contains(it)) && meant.chars().all(|it| typed.contains(it));
    let is_shortened = typed.len() < meant.len() && typed.get(..1) == meant.get(..1);
    has_same_letters || (is_shortened && meant.len() >= 4) || meant.len() >= 6
}

/// Parses a number with an optional unit, such as `10M`, `1GiB` or `5kB`.
pub(crate) fn size(text: &str) -> Result<u64> {
    let digits = text.trim_end_matches(char::is_alphabetic);
    let unit = text[digits.len()..].to_uppercase();
    let base: u64 = if unit.len() == 2 && unit.ends_with('B') {
        1000
    } else {
        1024
    };
    let power = ["", "K", "M", "G", "T"]
        .iter()
        .position(|it| *it == unit.trim_end_matches(['I', 'B']));
    let size = || {
        digits
            .parse::<u64>()
            .ok()?
            .checked_mul(base.pow(power? as u32))
    };
    size().ok_or_else(|| Stop::failed(format!("invalid number '{text}'")))
}
