//! `tsunagu`: diagnoses stuck volumes, watches a cluster and predicts the effect of an action.
//!
//! Each command answers with its [`Output`]; only [`Output::print`] writes.

mod args;
mod files;
mod live;
mod output;
mod style;
mod watch;
mod what_if;
mod why;

use args::{Cli, Command};
use clap::{CommandFactory, Parser};
use output::Output;
use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let said = match Cli::parse_from(typed()).command {
        Command::Why(args) => why::why(&args),
        Command::Watch(args) => live::block_on(watch::watch(&args)),
        Command::WhatIf(args) => what_if::what_if(&args),
        Command::Completions { shell } => Ok(completions(shell)),
    };
    said.unwrap_or_else(|unread| Output::unread(&[unread])).print()
}

/// Returns the command-line arguments. When installed as `kubectl-why`, the binary acts as the
/// `kubectl why` plugin.
fn typed() -> Vec<OsString> {
    let mut words: Vec<OsString> = std::env::args_os().collect();
    let plugin = |name: &OsString| {
        Path::new(name).file_stem().is_some_and(|name| name == "kubectl-why" || name == "kubectl_why")
    };
    if words.first().is_some_and(plugin) {
        words.insert(1, "why".into());
    }
    words
}

fn completions(shell: clap_complete::Shell) -> Output {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "tsunagu", &mut script);
    Output::out(String::from_utf8_lossy(&script))
}
