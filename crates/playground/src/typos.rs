//! Tells a typo, which gets the real error, from a name that exists but is not simulated.

use crate::error::Error;
use crate::yaml::built_in;
use clap::Command;
use std::collections::BTreeMap;
use std::str::SplitWhitespace;
use std::sync::LazyLock;
use tsunagu_shell::is_slip;

/// Returns one of the lists in `typos.yaml`.
pub(crate) fn real_names<'n>(list: &str) -> SplitWhitespace<'n> {
    static LISTS: LazyLock<BTreeMap<String, String>> =
        LazyLock::new(|| built_in(include_str!("typos.yaml")));
    LISTS.get(list).map_or("", |it| it).split_whitespace()
}

/// Rejects a subcommand or a flag, in Cobra's words. `path` is the full name of the built
/// `command`.
pub(crate) fn unknown_argument(command: &Command, path: &str, word: &str) -> Error {
    let options = real_names("options").filter(|_| path.starts_with("kubectl"));
    let real = real_names(path).chain(options);
    // clap splits `-i=true` and a negative number into letters.
    let is_value = word
        .strip_prefix('-')
        .is_some_and(|it| it == "=" || it.parse::<u8>().is_ok());
    if is_value || real.clone().any(|it| it == word) {
        return Error::not_simulated(format!("{path} {word}"));
    }
    let usage = format!("See '{path} --help' for usage.");
    let message = match word.strip_prefix('-') {
        Some(name) if name.starts_with('-') => format!("unknown flag: {word}\n{usage}"),
        Some(letter) => format!("unknown shorthand flag: '{letter}' in {word}\n{usage}"),
        // The real command may take more operands.
        None if command.get_positionals().next().is_some() => {
            return Error::not_simulated(format!("{path} {word}"));
        }
        None if !path.contains(' ') => format!("unknown command \"{word}\" for \"{path}\""),
        None if path.ends_with("create") || path.ends_with("apply") => {
            format!("Unexpected args: [{word}]\nSee '{path} -h' for help and examples")
        }
        None => format!("unknown command \"{word}\"\nSee '{path} -h' for help and examples"),
    };
    let flags = command.get_arguments().filter_map(|it| it.get_long());
    let flags = Vec::from_iter(flags.map(|it| format!("--{it}")));
    let subcommands = command
        .get_subcommands()
        .flat_map(|it| it.get_all_aliases().chain([it.get_name()]));
    Error::client(message).suggest(
        word,
        subcommands.chain(flags.iter().map(|it| &**it)).chain(real),
    )
}

/// Rejects the value of a flag of kubectl that takes only a few.
pub(crate) fn unknown_value(flag: &str, value: &str) -> Error {
    let (real, message) = match flag {
        "--cascade" => (
            "background foreground orphan",
            format!(
                r#"invalid cascade value ({value}). Must be "background", "foreground", or "orphan""#
            ),
        ),
        "--dry-run" => (
            "client none server",
            format!(r#"Invalid dry-run value ({value}). Must be "none", "server", or "client"."#),
        ),
        "--type" => (
            "json merge strategic",
            format!(r#"--type must be one of [json merge strategic], not "{value}""#),
        ),
        _ => (
            "true false t f 1 0",
            format!(
                r#"invalid argument "{value}" for "{flag}" flag: strconv.ParseBool: parsing "{value}": invalid syntax"#
            ),
        ),
    };
    if real.split(' ').any(|it| it.eq_ignore_ascii_case(value)) {
        return Error::not_simulated(format!("{flag}={value}"));
    }
    Error::client(message).suggest(value, real.split(' '))
}

/// Fails unless kubectl has this argument of `-o`. Only `get` has tables.
pub(crate) fn check_format(output: &str, has_tables: bool) -> Result<(), Error> {
    let is_table = |it: &str| it == "wide" || it.starts_with("custom");
    let real = Vec::from_iter(real_names("formats").filter(|it| has_tables || !is_table(it)));
    let name = output.split('=').next().unwrap_or_default();
    if name.is_empty() || real.iter().any(|it| it.eq_ignore_ascii_case(name)) {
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
    if programs.contains(&"kubectl") && real_names("verbs").any(|it| it == name) {
        return Some(format!("kubectl {name}"));
    }
    let half_width: String = name.chars().map(to_half_width).collect();
    if half_width != name {
        return Some(half_width);
    }
    if name.trim().contains(' ') {
        return Some(format!("sh -c '{name}'"));
    }
    let mut known = programs.iter().copied().chain(tsunagu_shell::utilities());
    let meant = known.find(|it| is_slip(&name.to_ascii_lowercase(), it))?;
    real_names("programs")
        .all(|it| it != name)
        .then(|| meant.into())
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
