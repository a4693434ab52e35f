//! `tsunagu`: says why a pod waits, runs stories, lists the rules and makes links to the page.
//!
//! Each command answers with its [`Output`]; only [`Output::print`] writes.

mod args;
mod explain;
mod files;
mod link;
mod live;
mod on_cluster;
mod output;
mod rules;
mod run;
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
        Command::Run { files, json, on_cluster: true, longest } => on_cluster::run(&files, longest, json),
        Command::Run { files, json, .. } => Ok(run::run(&files, json)),
        Command::Explain { file, spoken, time } => explain::explain(&file, spoken.lang(), time),
        Command::Rules { model, json, spoken } => Ok(rules::list(model.as_deref(), spoken.lang(), json)),
        Command::Link { file, base } => link::link(&file, base.as_deref()),
        Command::Completions { shell } => Ok(completions(shell)),
    };
    said.unwrap_or_else(|unread| Output::unread(&[unread])).print()
}

/// What was typed. Installed under the name `kubectl-why` it is `kubectl why`.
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
