//! Checks that the command-line examples in the README match the actual output.
#![allow(dead_code, reason = "each test file uses only some of the helpers")]

mod support;

use support::{out, program};

const README: &str = include_str!("../../../README.md");
const PROGRAM: &str = "cargo run -q -p tsunagu -- ";
/// A line that matches any number of lines.
const MORE: &str = "…\n";

#[test]
fn every_example_prints_what_stands_below_it() {
    let mut shown = 0;
    for block in README.split("```console\n").skip(1) {
        let block = block.split("```").next().unwrap_or_default();
        for example in block.split("$ ").skip(1) {
            let (command, expected) = example.split_once('\n').unwrap_or((example, ""));
            if command.starts_with("cargo xtask story ") {
                // Checked by the tests of tsunagu-story-cli.
                shown += 1;
                continue;
            }
            let words: Vec<&str> =
                command.strip_prefix(PROGRAM).expect("the example runs tsunagu").split(' ').collect();
            let output = program(&words).output().expect("the binary runs");
            let mut rest = out(&output);
            for (at, piece) in expected.split(MORE).enumerate() {
                let found = rest.find(piece).unwrap_or_else(|| panic!("{command} does not print\n{piece}"));
                assert!(at > 0 || found == 0, "the output of {command} starts with\n{rest}");
                rest = &rest[found + piece.len()..];
            }
            assert!(rest.is_empty() || expected.ends_with(MORE), "the output of {command} continues with\n{rest}");
            shown += 1;
        }
    }
    assert!(shown > 2, "{shown} examples");
}
