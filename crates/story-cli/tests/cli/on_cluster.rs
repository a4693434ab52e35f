//! `tsunagu run --on-cluster`.

// Each file of tests uses its own part of it.
#[allow(dead_code)]
mod support;

use support::{GOOD, code, err, fed, out, program};

/// The model knows only the drivers that are given; a real API server takes any name.
const DEPARTS: &str = "\
title: A class of a driver that nobody has
model: cluster
given: {drivers: [{name: block}], classes: [{name: disk, provisioner: block}], nodes: [{name: node-a}]}
steps:
  - create-class: {name: disk, provisioner: block}
  - create-class: {name: fast, provisioner: nobody}
    expect: {outcome: unknown-driver}
";

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn a_departure_is_a_row_of_the_table_and_exit_code_1() {
    let output = fed(&mut program(&["run", "--on-cluster", "-"]), DEPARTS);
    let table = "<stdin>\n  STEP  WHAT     MODEL           CLUSTER\n  2     outcome  unknown-driver  ok\n";
    assert!(out(&output).starts_with(table), "{}{}", out(&output), err(&output));
    assert!(out(&output).ends_with("2 facts and 0 times compared, 1 departure\n"), "{}", out(&output));
    assert_eq!(code(&output), 1);
}

#[test]
fn a_story_that_cannot_be_played_is_no_success() {
    let output = fed(&mut program(&["run", "--on-cluster", "-"]), GOOD);
    assert!(err(&output).contains("<stdin>: not played: in the model `volume`"), "{}", err(&output));
    assert_eq!(code(&output), 2);
}

#[test]
fn without_the_programs_it_says_what_to_install() {
    let mut program = program(&["run", "--on-cluster", "-"]);
    let output = fed(program.env("PATH", "").env("TSUNAGU_CACHE", env!("CARGO_TARGET_TMPDIR")), DEPARTS);
    assert!(err(&output).contains("install micromamba, or put etcd"), "{}", err(&output));
    assert_eq!(code(&output), 2);
}
