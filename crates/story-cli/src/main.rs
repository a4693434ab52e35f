//! `cargo xtask story`: runs and explains story files, lists rules and creates permalinks.
//!
//! Each command returns an [`Output`], which `main` prints.

mod args;
mod explain;
mod input;
mod link;
#[cfg(feature = "cluster")]
mod on_cluster;
mod output;
mod rules;
mod run;

use args::{Cli, Command};
use clap::Parser;
use output::Output;
use std::process::ExitCode;

fn main() -> ExitCode {
    let result = match Cli::parse().command {
        #[cfg(feature = "cluster")]
        Command::Run {
            files,
            json,
            on_cluster: true,
            max_minutes,
        } => on_cluster::run(&files, max_minutes, json),
        #[cfg(not(feature = "cluster"))]
        Command::Run {
            on_cluster: true, ..
        } => Err(input::InputError::new(
            "--on-cluster",
            "this binary was built without the `cluster` feature",
        )),
        Command::Run { files, json, .. } => Ok(run::run(&files, json)),
        Command::Explain {
            file,
            language,
            time,
        } => explain::explain(&file, language.resolve(), time),
        Command::Rules {
            model,
            json,
            language,
        } => Ok(rules::list(model.as_deref(), language.resolve(), json)),
        Command::Link { file, base } => link::link(&file, base.as_deref()),
    };
    result
        .unwrap_or_else(|error| Output::from_errors(&[error]))
        .print()
}
