//! Checks that the command-line examples in the README match the actual output.
#![allow(dead_code, reason = "each test file uses only some of the helpers")]

mod support;

use support::{cli, out};

const README: &str = include_str!("../../../README.md");
const COMMAND_PREFIX: &str = "cargo run -q -p tsunagu -- ";
/// A line that matches any number of lines.
const ELLIPSIS: &str = "…\n";

#[test]
fn readme_examples_match_the_actual_output() {
    let mut examples = 0;
    for block in README.split("```console\n").skip(1) {
        let block = block.split("```").next().unwrap_or_default();
        for example in block.split("$ ").skip(1) {
            let (command, expected) = example.split_once('\n').unwrap_or((example, ""));
            if command.starts_with("cargo xtask story ") {
                // Checked by the tests of tsunagu-story-cli.
                examples += 1;
                continue;
            }
            let args: Vec<&str> = command
                .strip_prefix(COMMAND_PREFIX)
                .expect("the example runs tsunagu")
                .split(' ')
                .collect();
            let output = cli(&args).output().expect("the binary runs");
            let mut rest = out(&output);
            for (index, piece) in expected.split(ELLIPSIS).enumerate() {
                let offset = rest
                    .find(piece)
                    .unwrap_or_else(|| panic!("{command} does not print\n{piece}"));
                assert!(
                    index > 0 || offset == 0,
                    "the output of {command} starts with\n{rest}"
                );
                rest = &rest[offset + piece.len()..];
            }
            assert!(
                rest.is_empty() || expected.ends_with(ELLIPSIS),
                "the output of {command} continues with\n{rest}"
            );
            examples += 1;
        }
    }
    assert!(examples > 2, "{examples} examples");
}
