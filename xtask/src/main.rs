//! `cargo xtask`: builds, serves and tests the project, and installs the tools that this needs.

mod bench;
mod checks;
mod dist;
mod files;
mod process;
mod tools;
mod web;

use anyhow::{Context, Result, bail};
use process::{run, run_command, workspace_root};
use std::env;
use std::process::{Command, ExitCode};
use web::Profile;

const HELP: &str = "\
Usage: cargo xtask COMMAND

Commands:
  serve                   Serve the site on the first free port from 8080, and rebuild it after each edit
  build [--dev]           Build the site into dist/page/; --dev skips optimization
  build demo [--dev]      Likewise, with placeholders for the pages of the diagnosis
  embed [--dev]           Build the embeddable component into dist/embed/; likewise
  dist [PART…]            Build the release files into dist/release/ (see --help)
  package                 Check that the library crates can be packaged; publishes nothing
  test                    Run the demo's native tests, and its Yew tests in headless Chrome
  test browser            Build the site and the embed, and run their end-to-end tests
  test diagnosis          Test the diagnosis and the lab
  test --full             Test all that and the release files, with the long-running tests (see --help)
  lint [CHECK…]           Run rustfmt, Prettier, Clippy, rustdoc and the no_std check, or the named ones
  story run PATH…         Run story files and report the expectations that fail (see --help)
  cluster                 Start a real Kubernetes control plane with fake nodes and CSI drivers
  cluster record [FILE…]  Record stories on it and regenerate docs/on-cluster.md
  cluster diff            Test `why` and `what-if` against it on generated clusters (see --help)
  bench [BENCHMARK…]      Run all benchmarks or the named ones (see --help)

Each command first installs the tools that it needs.";

fn main() -> Result<ExitCode> {
    let args: Vec<String> = env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["serve"] => web::serve()?,
        ["build"] => web::build_site(Profile::Web)?,
        ["build", "--dev"] => web::build_site(Profile::Dev)?,
        ["build", "demo"] => web::build_demo(Profile::Web)?,
        ["build", "demo", "--dev"] => web::build_demo(Profile::Dev)?,
        ["embed"] => web::build_embed(Profile::Web)?,
        ["embed", "--dev"] => web::build_embed(Profile::Dev)?,
        ["trunk-hook"] => web::trunk_hook()?,
        ["dist", ref args @ ..] => dist::run(args)?,
        ["package"] => dist::package_libraries()?,
        ["test", ref args @ ..] => return checks::TEST.run(args),
        ["lint", ref args @ ..] => return checks::LINT.run(args),
        ["story", ref args @ ..] => return story(args),
        ["cluster", ref args @ ..] => cluster(args)?,
        ["bench", ref names @ ..] => return bench::run_all(names),
        [] | ["help" | "--help" | "-h"] | [_, "--help" | "-h"] => println!("{HELP}"),
        _ => bail!(
            "unknown command or option in `{}`\n\n{HELP}",
            args.join(" ")
        ),
    }
    Ok(ExitCode::SUCCESS)
}

/// Runs stories in the caller's working directory and returns the exit code. With `--on-cluster`,
/// `tsunagu-lab` runs them on a real control plane instead of the simulator.
fn story(args: &[&str]) -> Result<ExitCode> {
    let package = if args.contains(&"--on-cluster") {
        "tsunagu-lab"
    } else {
        "tsunagu-story"
    };
    let mut cargo = Command::new("cargo");
    cargo.args(["run", "--package", package, "--manifest-path"]);
    cargo.arg(workspace_root().join("Cargo.toml"));
    let status = cargo
        .arg("--")
        .args(args.iter().filter(|arg| **arg != "--on-cluster"))
        .status()
        .context("cannot run cargo")?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(2)))
}

/// Passes `args` to `tsunagu-lab`. Before `diff`, builds the CLI to test, unless `--binary`
/// specifies one. After `record`, regenerates the files that are derived from the recordings.
fn cluster(args: &[&str]) -> Result<()> {
    if args.first() == Some(&"diff") && !args.iter().any(|arg| arg.starts_with("--binary")) {
        run("cargo build --package tsunagu")?;
    }
    run_command(process::command("cargo run --package tsunagu-lab --").args(args))?;
    if args.first() == Some(&"record") && !args.contains(&"--help") {
        let mut regenerate = process::command("cargo test --package tsunagu-lab --test recorded");
        run_command(regenerate.env("UPDATE_EXPECT", "1"))?;
    }
    Ok(())
}
