//! Parses a command line with clap, but accepts what Cobra accepts and words errors as Cobra does.
//!
//! Source: `spf13/cobra` and `spf13/pflag`, on which kubectl is built.

use crate::error::{Error, Result};
use crate::typos;
use clap::error::{ContextKind, ErrorKind};
use clap::{Command, Parser};
use tsunagu_shell::Call;

/// Parses the arguments of a call. Returns `None` after printing the help.
pub(crate) fn parse_arguments<T: Parser>(call: &mut Call<'_>) -> Result<Option<T>> {
    let program = if call.name == "k" {
        "kubectl"
    } else {
        call.name
    };
    // What follows `--` is a command for a container, and stays as it is.
    let separator = call.arguments.iter().position(|word| word == "--");
    let (own, command) = call
        .arguments
        .split_at(separator.unwrap_or(call.arguments.len()));
    let typed = with_verb_first(own);

    let words = [program]
        .into_iter()
        .chain(typed.iter().filter_map(|word| without_boolean(word)))
        .chain(command.iter().map(String::as_str));
    let error = match T::try_parse_from(words) {
        Ok(parsed) => return Ok(Some(parsed)),
        Err(error) => error,
    };

    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            call.print(error.to_string().trim_end());
            Ok(None)
        }
        ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument => {
            Err(unknown_word(&error, T::command(), program, &typed))
        }
        _ => Err(invalid_usage(&error)),
    }
}

/// Moves the flags that precede the verb to the end. As in Cobra, each of them takes a value.
fn with_verb_first(words: &[String]) -> Vec<String> {
    let mut verb = 0;
    while let Some(flag) = words.get(verb)
        && flag.starts_with('-')
    {
        let includes_value = flag.contains('=') || (flag.len() > 2 && !flag.starts_with("--"));
        verb += if includes_value { 1 } else { 2 };
    }

    let mut words = words.to_vec();
    if verb < words.len() {
        words.rotate_left(verb);
    }
    words
}

/// Turns `--flag=true` into `--flag`, and drops `--flag=false`, since clap wants neither.
fn without_boolean(word: &str) -> Option<&str> {
    /// The flags for which `false` is a value, and not the same as leaving them out.
    const VALUED: [&str; 3] = ["--cascade", "--wait", "--watch"];
    match word.split_once('=') {
        Some((flag, "true")) if flag.starts_with("--") => Some(flag),
        Some((flag, "false")) if flag.starts_with("--") && !VALUED.contains(&flag) => None,
        _ => Some(word),
    }
}

/// Rejects a subcommand or a flag that clap does not know, as a typo or as not simulated.
fn unknown_word(error: &clap::Error, mut root: Command, program: &str, typed: &[String]) -> Error {
    let unknown =
        context(error, ContextKind::InvalidSubcommand) + &context(error, ContextKind::InvalidArg);

    root.build();
    let mut command = &root;
    let mut path = program.to_owned();
    for word in typed.iter().take_while(|word| **word != unknown) {
        if let Some(subcommand) = command.find_subcommand(word) {
            command = subcommand;
            path = format!("{path} {}", subcommand.get_name());
        }
    }

    // Cobra also takes the flags of a subcommand before its name.
    let names_subcommand = typed
        .iter()
        .any(|word| command.find_subcommand(word).is_some());
    if error.kind() == ErrorKind::UnknownArgument && names_subcommand {
        Error::not_simulated(format!("{path} {unknown}"))
    } else {
        typos::unknown_argument(command, &path, &unknown)
    }
}

/// Rejects the value of a flag in kubectl's words, and anything else in clap's.
fn invalid_usage(error: &clap::Error) -> Error {
    let value = context(error, ContextKind::InvalidValue);
    match error.kind() {
        ErrorKind::InvalidValue | ErrorKind::TooManyValues if !value.is_empty() => {
            // clap names a flag with its placeholder, as in `--dry-run[=<DRY_RUN>]`.
            let usage = context(error, ContextKind::InvalidArg);
            let flag = usage.split([' ', '=', '[']).next().unwrap_or_default();
            typos::unknown_value(flag, &value)
        }
        _ => Error::Failed(error.to_string().trim_end().into()),
    }
}

/// Returns a detail of an error, or `""` if it lacks that one.
fn context(error: &clap::Error, kind: ContextKind) -> String {
    error.get(kind).map(ToString::to_string).unwrap_or_default()
}
