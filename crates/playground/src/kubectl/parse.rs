//! Parses a command line with clap, but accepts what Cobra accepts and words errors as Cobra does.
//!
//! Source: `spf13/cobra` and `spf13/pflag`, on which kubectl is built.

use crate::error::{Error, Result};
use crate::typos;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::error::{ContextKind, ErrorKind};
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Command, Parser};
use std::any::TypeId;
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

    let mut root = with_boolean_values(T::command());
    let words = typed.iter().chain(command).map(String::as_str);
    let error = match root.try_get_matches_from_mut([program].into_iter().chain(words)) {
        Ok(matches) => {
            reject_hidden_flags(&root, &matches, program)?;
            let parsed = T::from_arg_matches(&matches).map_err(|error| invalid_usage(&error))?;
            return Ok(Some(parsed));
        }
        Err(error) => error,
    };

    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            let help = plain_help::<T>(program, &typed).unwrap_or(error);
            call.print(help.to_string().trim_end());
            Ok(None)
        }
        ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument => {
            Err(unknown_word(&error, root, program, &typed))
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

/// Returns the help that a line asks for, with the boolean flags as they are declared: `--all`
/// instead of `--all[=<BOOL>]`.
fn plain_help<T: Parser>(program: &str, typed: &[String]) -> Option<clap::Error> {
    let words = typed
        .iter()
        .map(String::as_str)
        .filter(|word| !word.contains('='));
    let result = T::command().try_get_matches_from([program].into_iter().chain(words));
    result
        .err()
        .filter(|error| error.kind() == ErrorKind::DisplayHelp)
}

/// Lets every boolean flag of a command and of its subcommands take a value, as in `--wait=false`.
fn with_boolean_values(command: Command) -> Command {
    command
        .mut_args(with_boolean_value)
        .mut_subcommands(with_boolean_values)
}

fn with_boolean_value(mut flag: Arg) -> Arg {
    /// The spellings of Go's `strconv.ParseBool`.
    const TRUE: [&str; 6] = ["1", "t", "T", "true", "True", "TRUE"];
    const FALSE: [&str; 6] = ["0", "f", "F", "false", "False", "FALSE"];
    if flag.get_value_parser().type_id() != TypeId::of::<bool>() {
        return flag;
    }

    if matches!(flag.get_action(), ArgAction::SetTrue) && flag.get_default_values().is_empty() {
        flag = flag.default_value("false").hide_default_value(true);
    }
    let spellings = PossibleValuesParser::new(TRUE.into_iter().chain(FALSE));
    flag.action(ArgAction::Set)
        .num_args(0..=1)
        .require_equals(true)
        .default_missing_value("true")
        .value_name("BOOL")
        .value_parser(spellings.map(|value| TRUE.contains(&value.as_str())))
        .hide_possible_values(true)
}

/// Rejects the flags that a verb does [without](super::args::without), like any unknown one.
fn reject_hidden_flags(command: &Command, matches: &ArgMatches, path: &str) -> Result {
    for flag in command.get_arguments().filter(|flag| flag.is_hide_set()) {
        if matches.value_source(flag.get_id().as_str()) == Some(ValueSource::CommandLine) {
            let word = format!("--{}", flag.get_long().unwrap_or_default());
            return Err(typos::unknown_argument(command, path, &word));
        }
    }
    if let Some((name, matches)) = matches.subcommand()
        && let Some(subcommand) = command.find_subcommand(name)
    {
        return reject_hidden_flags(subcommand, matches, &format!("{path} {name}"));
    }
    Ok(())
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
