//! Checks that the command-line examples in the README and `docs/` match the actual output.

use crate::support::{cli, out};

#[test]
fn examples_match_the_actual_output() {
    assert_examples(include_str!("../../../README.md"));
    assert_examples(include_str!("../../../docs/why.md"));
    assert_examples(include_str!("../../../docs/check.md"));
}

fn assert_examples(document: &str) {
    let examples: Vec<&str> = document.split("```console\n$ tsunagu ").skip(1).collect();
    assert!(!examples.is_empty(), "the document should have an example");
    for example in examples {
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
}
