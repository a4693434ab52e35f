//! Tests of `story run --on-cluster`.
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

use std::io::Write;
use std::process::{Command, Stdio};

#[derive(Debug)]
struct Output {
    code: i32,
    stdout: String,
    stderr: String,
}

fn run(story: &str, env: &[(&str, &str)]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_tsunagu-lab"))
        .args(["run", "/dev/stdin"])
        .envs(env.iter().copied())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let stdin = child.stdin.take();
    stdin.unwrap().write_all(story.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    Output {
        code: output.status.code().unwrap(),
        stdout: String::from_utf8(output.stdout).unwrap(),
        stderr: String::from_utf8(output.stderr).unwrap(),
    }
}

/// The model rejects unknown drivers, but a real API server accepts any provisioner name.
const UNKNOWN_DRIVER: &str = "\
title: A StorageClass with an unknown driver
model: cluster
given:
  drivers: [{name: block}]
  classes: [{name: disk, provisioner: block}]
  nodes: [{name: node-a}]
steps:
  - create-class: {name: disk, provisioner: block}
  - create-class: {name: fast, provisioner: unknown}
    expect: {outcome: unknown-driver}
";

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn discrepancy_is_listed_and_exits_with_1() {
    let output = run(UNKNOWN_DRIVER, &[]);
    let table = "/dev/stdin
  STEP  FACT     MODEL           CLUSTER
  2     outcome  unknown-driver  ok
";
    assert!(output.stdout.starts_with(table), "{output:?}");
    let summary = "2 facts and 0 timings compared, 1 discrepancy\n";
    assert!(output.stdout.ends_with(summary), "{output:?}");
    assert_eq!(output.code, 1);
}

#[test]
fn skipping_every_story_is_an_error() {
    let story = include_str!("../../../tests/stories/chapter/demo-initial-state.yaml");
    let output = run(story, &[]);
    assert!(
        output.stderr.contains("/dev/stdin: skipped: ") && output.stderr.contains("`volume`"),
        "{output:?}"
    );
    assert_eq!(output.code, 2);
}

#[test]
fn missing_binaries_are_reported_with_installation_advice() {
    let env = [("PATH", ""), ("TSUNAGU_CACHE", env!("CARGO_TARGET_TMPDIR"))];
    let output = run(UNKNOWN_DRIVER, &env);
    assert!(
        output.stderr.contains("install micromamba, or put etcd"),
        "{output:?}"
    );
    assert_eq!(output.code, 2);
}
