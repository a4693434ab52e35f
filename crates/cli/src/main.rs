//! `tsunagu`: diagnoses stuck volumes, checks manifests, watches a cluster and predicts the effect
//! of an action.
//!
//! Each command returns an [`Output`], which `main` prints. Only `watch` also writes while it runs.

mod args;
mod check;
mod explain;
mod files;
mod output;
mod progress;
mod source;
mod style;
mod suggest;
mod watch;
mod what_if;
mod why;
mod wrap;

use args::{Cli, Command, Why};
use clap::error::ErrorKind;
use clap::{CommandFactory, FromArgMatches, Parser};
use output::Output;
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let command = match parse_command_line() {
        Ok(command) => command,
        Err(help) if help.kind() == ErrorKind::DisplayHelp => {
            return Output::from_stdout(wrap::for_stdout(&help.render().ansi().to_string()))
                .print();
        }
        Err(error) => error.exit(),
    };
    let result = match command {
        Command::Why(args) => why::why(&args),
        Command::Check(args) => check::check(&args),
        Command::Explain(args) => explain::explain(&args),
        Command::Watch(args) => source::block_on(watch::watch(&args)),
        Command::WhatIf(args) => what_if::what_if(&args),
        Command::Completions { shell } => Ok(completions(shell)),
        Command::Man { directory } => clap_mangen::generate_to(Cli::command(), &directory)
            .map(|()| Output::default())
            .map_err(|error| files::InputError::new(directory.to_string_lossy(), error)),
    };
    result
        .unwrap_or_else(|error| Output::from_errors(&[error]))
        .print()
}

/// Parses the command line. When installed as `kubectl-why`, the binary acts as the `kubectl why`
/// plugin.
fn parse_command_line() -> Result<Command, clap::Error> {
    let program = std::env::args_os().next().unwrap_or_default();
    let name = Path::new(&program).file_stem().unwrap_or_default();
    if name == "kubectl-why" || name == "kubectl_why" {
        let matches = args::plugin_command().try_get_matches()?;
        return Why::from_arg_matches(&matches).map(Command::Why);
    }
    Ok(Cli::try_parse()?.command)
}

fn completions(shell: clap_complete::Shell) -> Output {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "tsunagu", &mut script);
    Output::from_stdout(String::from_utf8_lossy(&script))
}
