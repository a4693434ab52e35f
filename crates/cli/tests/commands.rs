//! Tests the output streams and the exit code of each command.
// A failure to start the binary should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

mod support;

use serde_json::{Value, json};
use std::io::Write;
use std::process::{Output, Stdio};
use support::{code, err, fed, out, program};

const MISSING_PVC: &str = "persistentvolumeclaim \"uploads\" not found\n";

fn run(words: &[&str]) -> Output {
    program(words).output().unwrap()
}

fn as_json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap()
}

#[test]
fn every_shell_gets_a_script_with_every_command() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let output = run(&["completions", shell]);
        assert_eq!((code(&output), err(&output)), (0, ""), "{shell}");
        for word in ["why", "what-if", "watch", "completions", "json"] {
            assert!(out(&output).contains(word), "{shell} completions lack {word}");
        }
    }
}

#[test]
fn help_goes_to_standard_output_and_mistakes_to_standard_error() {
    for words in [&["--help"][..], &["help", "why"], &["what-if", "--help"], &["watch", "-h"]] {
        let output = run(words);
        assert_eq!((code(&output), err(&output)), (0, ""), "{words:?}");
        assert!(out(&output).contains("Examples:\n  tsunagu "), "{words:?}: {}", out(&output));
    }
    for words in
        [&[][..], &["what-if"], &["watch", "a", "b"], &["nothing"], &["run", "-"], &["why", "--lang", "de"]]
    {
        let output = run(words);
        assert_eq!((code(&output), out(&output)), (2, ""), "{words:?}");
        assert!(!err(&output).is_empty(), "{words:?}");
    }
}

/// Tests have no terminal, so `CLICOLOR_FORCE` stands in for one. `NO_COLOR` overrides it.
#[test]
fn colours_are_for_terminals_and_not_where_nobody_wants_them() {
    let coloured = |variables: &[(&str, &str)]| {
        let output = fed(program(&["why", "-"]).envs(variables.iter().copied()), MISSING_PVC);
        out(&output).contains('\u{1b}')
    };
    assert!(!coloured(&[]));
    assert!(coloured(&[("CLICOLOR_FORCE", "1")]));
    assert!(!coloured(&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")]));
}

/// The input is written only after the reader is gone, so that the program finds it gone.
#[test]
fn a_closed_pipe_is_no_failure() {
    for (command, input, ends_with) in [("why", MISSING_PVC, 0), ("why", "good morning\n", 1)] {
        let mut child = program(&[command, "-"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        drop(child.stdout.take());
        child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        assert_eq!((code(&output), err(&output)), (ends_with, ""), "{command}");
    }
}

/// A write error is reported, so that lost output does not look like success.
#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_a_failure() {
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
    let output = program(&["completions", "bash"])
        .stdout(full)
        .stderr(Stdio::piped())
        .spawn()
        .unwrap()
        .wait_with_output()
        .unwrap();
    assert_eq!(code(&output), 2);
    assert!(err(&output).starts_with("error: standard output cannot be written: "), "{}", err(&output));
}

#[test]
fn why_answers_what_it_can_judge_and_says_when_it_cannot() {
    let output = fed(&mut program(&["why", "-", "--json"]), MISSING_PVC);
    let answer = &as_json(&output)["answers"][0];
    assert_eq!(
        (code(&output), &answer["ends"], &answer["cause"]),
        (0, &json!("never"), &json!("claim-missing"))
    );
    assert_eq!(answer["because"][0]["lines"], json!([[1, 1]]));
    assert_eq!(code(&fed(&mut program(&["why", "-"]), "good morning\n")), 1);
    assert_eq!(code(&run(&["why", "no-such-file.txt"])), 2);
}
