//! Helpers that run the binary from the workspace root.

use std::io::Write;
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A story with two expectations that pass.
pub(crate) const PASSING: &str = "\
title: {ja: 2 台目のノードは拒否される, en: A second node is rejected}
model: volume
given:
  classes: [{name: disk}]
  nodes: [{name: node-a}, {name: node-b}]
  claims: [{name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}]
steps:
  - attach: {claim: data, node: node-a}
  - attach: {claim: data, node: node-b}
    expect: {outcome: attached-elsewhere}
expect:
  volumes: {pv-1: {attached: [node-a]}}
";

/// Like [`PASSING`], but wrongly expects the second attach to succeed.
pub(crate) fn failing() -> String {
    PASSING.replace("outcome: attached-elsewhere", "outcome: ok")
}

#[derive(Debug)]
pub(crate) struct Output {
    pub(crate) code: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Output {
    pub(crate) fn wait(child: Child) -> Output {
        let output = child.wait_with_output().unwrap();
        Output {
            code: output.status.code().unwrap(),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
        }
    }

    #[track_caller]
    pub(crate) fn assert_success(&self) {
        assert_eq!((self.code, self.stderr.as_str()), (0, ""));
    }

    pub(crate) fn json(&self) -> serde_json::Value {
        serde_json::from_str(&self.stdout).unwrap()
    }
}

/// Builds a command with piped streams and without locale or color settings.
pub(crate) fn command(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_tsunagu-story"));
    command
        .args(args)
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    for name in [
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

pub(crate) fn run(args: &[&str]) -> Output {
    Output::wait(command(args).spawn().unwrap())
}

pub(crate) fn run_with_stdin(args: &[&str], stdin: &str) -> Output {
    run_with_env(args, stdin, &[])
}

pub(crate) fn run_with_env(args: &[&str], stdin: &str, env: &[(&str, &str)]) -> Output {
    let mut child = command(args).envs(env.iter().copied()).spawn().unwrap();
    child
        .stdin
        .take()
        .unwrap()
        .write_all(stdin.as_bytes())
        .unwrap();
    Output::wait(child)
}
