//! Runs the binary as a shell would, from the workspace root.

use std::fs;
use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output, Stdio};

/// Returns a command for the binary, without the environment variables that affect its output.
pub(crate) fn cli(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_tsunagu"));
    command
        .args(args)
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(".."));
    for name in [
        "COLUMNS",
        "NO_COLOR",
        "CLICOLOR",
        "CLICOLOR_FORCE",
        "LANG",
        "LC_ALL",
        "LC_MESSAGES",
    ] {
        command.env_remove(name);
    }
    command
}

/// Runs the command with `input` on standard input.
pub(crate) fn run_with_stdin(command: &mut Command, input: &str) -> Output {
    let piped = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = piped.spawn().expect("the binary should start");
    let mut stdin = child.stdin.take().expect("stdin should be piped");
    stdin
        .write_all(input.as_bytes())
        .expect("the binary should read its input");
    drop(stdin);
    child.wait_with_output().expect("the binary should exit")
}

/// Returns the exit code.
pub(crate) fn code(output: &Output) -> i32 {
    output
        .status
        .code()
        .expect("the binary should not be killed by a signal")
}

/// Returns standard output as text.
pub(crate) fn out(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).expect("the output should be UTF-8")
}

/// Returns standard error as text.
pub(crate) fn err(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).expect("the output should be UTF-8")
}

/// Creates a temporary directory from paths and their contents. Every file is executable.
pub(crate) fn tree(files: &[(&str, &str)]) -> tempfile::TempDir {
    let root = tempfile::tempdir().expect("a temporary directory");
    for (path, text) in files {
        let path = root.path().join(path);
        fs::create_dir_all(path.parent().expect("a parent"))
            .and_then(|()| fs::write(&path, text))
            .and_then(|()| fs::set_permissions(&path, PermissionsExt::from_mode(0o755)))
            .expect("the directory should be writable");
    }
    root
}
