//! Implements `cargo xtask story run`.

use std::io::{self, ErrorKind, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use tsunagu_story::{Story, files, pluralize};

const USAGE: &str = "\
Usage: cargo xtask story run [--on-cluster] PATH…

Runs story files, or the stories in directories, and reports the expectations that fail. With
--on-cluster, compares them with a real control plane instead. See docs/story-format.md.

Exit codes: 0 if all expectations pass, 1 if any fails, 2 on unreadable or invalid input.";

fn main() -> ExitCode {
    let args: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    if args.iter().any(|arg| arg == "--help" || arg == "-h") {
        return finish(USAGE, 0);
    }
    match &args[..] {
        [command, paths @ ..] if command == "run" && !paths.is_empty() => run(paths),
        _ => {
            eprintln!("{USAGE}");
            ExitCode::from(2)
        }
    }
}

fn run(paths: &[PathBuf]) -> ExitCode {
    let mut reports = Vec::new();
    let mut errors = Vec::new();
    for path in paths {
        for file in files(path)
            .map_err(|error| errors.push(error))
            .iter()
            .flatten()
        {
            match Story::open(file).and_then(|story| story.run()) {
                Ok(report) => reports.push(report),
                Err(error) => errors.push(error),
            }
        }
    }
    for error in &errors {
        eprintln!("error: {error}");
    }

    let mut lines: Vec<String> = reports
        .iter()
        .flat_map(|report| report.failures())
        .collect();
    let failed = lines.len();
    let total: usize = reports.iter().map(|report| report.checks.len()).sum();
    let mut summary = format!(
        "{}, {} passed, {failed} failed",
        pluralize(reports.len(), "story", "stories"),
        pluralize(total - failed, "expectation", "expectations"),
    );
    let mut exit_code = u8::from(failed > 0);
    if !errors.is_empty() {
        let invalid = pluralize(errors.len(), "invalid file", "invalid files");
        summary += &format!(", {invalid}");
        exit_code = 2;
    }
    lines.push(summary);
    finish(&lines.join("\n"), exit_code)
}

/// Prints the output. A closed pipe (`| head -1`) does not change the exit code.
fn finish(output: &str, exit_code: u8) -> ExitCode {
    match writeln!(io::stdout(), "{output}") {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            eprintln!("error: cannot write to standard output: {error}");
            ExitCode::from(2)
        }
        _ => ExitCode::from(exit_code),
    }
}
