//! Runs external commands in the workspace root, with the pinned tools first on the `PATH`.

use crate::tools;
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::{Command, Stdio};

pub(crate) fn workspace_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("xtask is inside the workspace")
}

/// Builds a command from a line that is split at whitespace. Add paths with [`Command::arg`].
pub(crate) fn command(line: &str) -> Command {
    // `cargo xtask` would wait for the build directory lock, so run this binary directly.
    let (program, args) = match (line.strip_prefix("cargo xtask "), std::env::current_exe()) {
        (Some(args), Ok(xtask)) => (xtask, args),
        _ => {
            let (program, args) = line.split_once(' ').unwrap_or((line, ""));
            (program.into(), args)
        }
    };
    let mut command = Command::new(program);
    command
        .args(args.split_whitespace())
        .current_dir(workspace_root());
    command.envs(tools::environment());
    // Trunk 0.21 rejects NO_COLOR=1 as a malformed flag.
    command.env_remove("NO_COLOR");
    // Cargo sets these variables for xtask itself. If they were inherited, build scripts that watch
    // them would run again whenever the user switches between `cargo test` and `cargo xtask test`.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    command
}

/// Runs a command line, and fails unless it succeeds.
pub(crate) fn run(line: &str) -> Result<()> {
    run_command(&mut command(line))
}

/// Runs a command, and fails unless it succeeds.
pub(crate) fn run_command(command: &mut Command) -> Result<()> {
    let program = command.get_program().to_string_lossy().into_owned();
    let status = command
        .status()
        .with_context(|| format!("cannot start {program}"))?;
    ensure!(status.success(), "{program} failed ({status})");
    Ok(())
}

/// Returns the trimmed standard output of a command line, or `None` if the program is not installed
/// or fails.
pub(crate) fn output(line: &str) -> Option<String> {
    let output = command(line).stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout);
    output.status.success().then(|| text.trim().to_owned())
}
