//! Distinguishes a typo, which gets the real error, from a name that exists but is not simulated.
//!
//! Source: the help of kubectl 1.34 for the names, which are in `typos.yaml`. The errors are in the
//! words of kubectl and of Cobra, its parser of arguments.

use crate::error::Error;
use crate::store::Kind;
use crate::yaml::built_in;
use clap::Command;
use std::collections::BTreeMap;
use std::str::SplitWhitespace;
use std::sync::LazyLock;
use tsunagu_shell::is_typo;

/// Returns one of the lists in `typos.yaml`. An unknown one is empty.
pub(crate) fn real_names<'n>(list: &str) -> SplitWhitespace<'n> {
    static LISTS: LazyLock<BTreeMap<String, String>> =
        LazyLock::new(|| built_in(include_str!("typos.yaml")));
    LISTS
        .get(list)
        .map_or("", String::as_str)
        .split_whitespace()
}

/// Returns the error for `word`, a subcommand or a flag that clap did not recognize. If the real
/// program may accept it, it is refused as not simulated. Otherwise it gets the real error. `path`
/// is the full name of `command`, such as `kubectl rollout undo`, and clap must have built
/// `command`.
pub(crate) fn unknown_argument(command: &Command, path: &str, word: &str) -> Error {
    let mut real: Vec<_> = real_names(path).collect();
    if path.starts_with("kubectl") {
        real.extend(real_names("options"));
    }
    let may_be_valid = match word.strip_prefix('-') {
        // clap splits a negative number into letters.
        Some(letter) => letter.parse::<u8>().is_ok(),
        // The real command may take more operands.
        None => command.get_positionals().next().is_some(),
    };
    if may_be_valid || real.contains(&word) {
        return Error::not_simulated(format!("{path} {word}"));
    }
    let error = Error::client(unknown_argument_message(path, word));
    // kubectl has no subcommand for this kind, which therefore needs a manifest.
    if path == "kubectl create" && Kind::parse(word).is_ok() {
        return error.meaning("kubectl create -f FILE");
    }

    let flags: Vec<_> = long_flags(command).collect();
    let candidates = command
        .get_subcommands()
        .flat_map(|verb| verb.get_all_aliases().chain([verb.get_name()]))
        .chain(flags.iter().map(String::as_str))
        .chain(real);
    error.suggest(word, candidates)
}

/// Returns the flags of a command, each with its two dashes.
pub(crate) fn long_flags(command: &Command) -> impl Iterator<Item = String> {
    command
        .get_arguments()
        .filter(|argument| !argument.is_hide_set())
        .filter_map(|argument| Some(format!("--{}", argument.get_long()?)))
}

/// Rejects an invalid value for a kubectl flag that has a fixed set of values. A flag that this
/// function does not list is treated as a boolean.
pub(crate) fn unknown_value(flag: &str, value: &str) -> Error {
    let (real, message) = match flag {
        "--cascade" => (
            "background foreground orphan",
            format!(
                r#"invalid cascade value ({value}). Must be "background", "foreground", or "orphan""#
            ),
        ),
        "--dry-run" => (
            "client false none server true",
            format!(r#"Invalid dry-run value ({value}). Must be "none", "server", or "client"."#),
        ),
        "--validate" => (
            "ignore strict warn",
            format!(
                r#"invalid - validate option "{value}"; must be one of: strict (or true), warn, ignore (or false)"#
            ),
        ),
        "--type" => (
            "json merge strategic",
            format!(r#"--type must be one of [json merge strategic], not "{value}""#),
        ),
        _ => (
            "true false",
            format!(
                r#"invalid argument "{value}" for "{flag}" flag: strconv.ParseBool: parsing "{value}": invalid syntax"#
            ),
        ),
    };
    if real
        .split(' ')
        .any(|choice| choice.eq_ignore_ascii_case(value))
    {
        return Error::not_simulated(format!("{flag}={value}"));
    }
    Error::client(message).suggest(value, real.split(' '))
}

/// Fails unless `output` is a format that kubectl's `-o` accepts. The table formats, such as
/// `wide`, are accepted only with `has_tables`, which is for `get`.
pub(crate) fn check_format(output: &str, has_tables: bool) -> Result<(), Error> {
    let is_table = |format: &str| format == "wide" || format.starts_with("custom");
    let real: Vec<_> = real_names("formats")
        .filter(|format| has_tables || !is_table(format))
        .collect();
    let name = output.split('=').next().unwrap_or_default();
    if name.is_empty() || real.iter().any(|format| format.eq_ignore_ascii_case(name)) {
        return Ok(());
    }
    let message = format!(
        "unable to match a printer suitable for the output format \"{output}\", allowed formats are: {}",
        real.join(",")
    );
    Err(Error::client(message).suggest(name, real))
}

/// Returns what was meant if `name` is a typo of a utility or of one of the `programs`.
pub(crate) fn correct_program(name: &str, programs: &[&'static str]) -> Option<String> {
    if programs.contains(&"kubectl") && real_names("verbs").any(|verb| verb == name) {
        return Some(format!("kubectl {name}"));
    }
    let half_width: String = name.chars().map(to_half_width).collect();
    if half_width != name {
        return Some(half_width);
    }
    // A whole command line in quotes needs a shell to split it.
    if name.trim().contains(' ') {
        return Some(format!("sh -c '{name}'"));
    }

    let mut known = programs.iter().copied().chain(tsunagu_shell::utilities());
    let meant = known.find(|program| is_typo(&name.to_ascii_lowercase(), program))?;
    let is_real = real_names("programs").any(|program| program == name);
    (!is_real).then(|| meant.into())
}

/// Returns the real error for a flag or a subcommand that the command at `path` does not have.
fn unknown_argument_message(path: &str, word: &str) -> String {
    let usage = format!("See '{path} --help' for usage.");
    match word.strip_prefix('-') {
        Some(name) if name.starts_with('-') => format!("unknown flag: {word}\n{usage}"),
        Some(letter) => format!("unknown shorthand flag: '{letter}' in {word}\n{usage}"),
        None if !path.contains(' ') => format!("unknown command \"{word}\" for \"{path}\""),
        None if path.ends_with("create") || path.ends_with("apply") => {
            format!("Unexpected args: [{word}]\nSee '{path} -h' for help and examples")
        }
        None => format!("unknown command \"{word}\"\nSee '{path} -h' for help and examples"),
    }
}

/// Returns the ASCII for what a Japanese input method types in its place, such as `k` for `ｋ`.
fn to_half_width(character: char) -> char {
    match character {
        '\u{3000}' => ' ',
        'ー' | '−' => '-',
        '！'..='～' => char::from(b'!' + (u32::from(character) - u32::from('！')) as u8),
        _ => character,
    }
}
