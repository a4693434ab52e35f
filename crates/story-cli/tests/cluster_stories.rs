//! Tests of `story run --on-cluster`.
#![cfg(feature = "cluster")]
#![allow(clippy::unwrap_used, reason = "a panic is a test failure")]

#[allow(dead_code, reason = "shared with the other test binary")]
#[path = "integration/support.rs"]
mod support;

use support::{PASSING, run_with_env, run_with_stdin};

const ARGS: &[&str] = &["run", "--on-cluster", "-"];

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
    let output = run_with_stdin(ARGS, UNKNOWN_DRIVER);
    let table =
        "<stdin>\n  STEP  FACT     MODEL           CLUSTER\n  2     outcome  unknown-driver  ok\n";
    assert!(output.stdout.starts_with(table), "{output:?}");
    let summary = "2 facts and 0 timings compared, 1 discrepancy\n";
    assert!(output.stdout.ends_with(summary), "{output:?}");
    assert_eq!(output.code, 1);
}

#[test]
fn skipping_every_story_is_an_error() {
    let output = run_with_stdin(ARGS, PASSING);
    assert!(
        output.stderr.contains("<stdin>: skipped: ") && output.stderr.contains("`volume`"),
        "{output:?}"
    );
    assert_eq!(output.code, 2);
}

#[test]
fn missing_binaries_are_reported_with_installation_advice() {
    let env = [("PATH", ""), ("TSUNAGU_CACHE", env!("CARGO_TARGET_TMPDIR"))];
    let output = run_with_env(ARGS, UNKNOWN_DRIVER, &env);
    assert!(
        output.stderr.contains("install micromamba, or put etcd"),
        "{output:?}"
    );
    assert_eq!(output.code, 2);
}
