//! Checks that the command-line example in the README matches the actual output.

use crate::support::{cli, out};

#[test]
fn example_matches_the_actual_output() {
    let readme = include_str!("../../../../README.md");
    let (_, example) = readme
        .split_once("```console\n$ tsunagu ")
        .expect("the README should have an example");
    let (example, _) = example
        .split_once("```")
        .expect("the example should end with a fence");
    let (args, expected) = example
        .split_once('\n')
        .expect("the example should have output");

    let args: Vec<&str> = args.split(' ').collect();
    let output = cli(&args).output().expect("tsunagu should start");
    assert_eq!(out(&output), expected);
}
