//! Tests of behavior that all commands share.

use crate::support::{Output, PASSING, command, failing, run, run_with_env};
use std::io::Write;

#[test]
fn help_goes_to_stdout() {
    for args in [
        &["--help"][..],
        &["help", "run"],
        &["explain", "--help"],
        &["rules", "-h"],
        &["link", "--help"],
    ] {
        let output = run(args);
        output.assert_success();
        assert!(
            output.stdout.contains("Examples:\n  cargo xtask story "),
            "{args:?}: {output:?}"
        );
    }
}

#[test]
fn usage_errors_go_to_stderr() {
    for args in [
        &[][..],
        &["run"],
        &["explain"],
        &["explain", "a", "b"],
        &["unknown"],
        &["rules", "--lang", "de"],
    ] {
        let output = run(args);
        assert_eq!((output.code, output.stdout.as_str()), (2, ""), "{args:?}");
        assert!(!output.stderr.is_empty(), "{args:?}");
    }
}

/// Tests have no terminal, so `CLICOLOR_FORCE` stands in for one.
#[test]
fn color_needs_a_terminal_and_respects_no_color() {
    for name in ["run", "explain"] {
        let has_color = |env: &[(&str, &str)]| {
            let output = run_with_env(&[name, "-"], &failing(), env);
            output.stdout.contains('\u{1b}')
        };
        assert!(!has_color(&[]), "{name}");
        assert!(has_color(&[("CLICOLOR_FORCE", "1")]), "{name}");
        assert!(
            !has_color(&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")]),
            "{name}"
        );
    }
}

#[test]
fn closed_pipe_does_not_change_the_exit_code() {
    for (name, story, expected_code) in [("explain", PASSING.to_owned(), 0), ("run", failing(), 1)]
    {
        let mut child = command(&[name, "-"]).spawn().unwrap();
        // Close the pipe before sending the story, so that the write is certain to fail.
        drop(child.stdout.take());
        child
            .stdin
            .take()
            .unwrap()
            .write_all(story.as_bytes())
            .unwrap();
        let output = Output::wait(child);
        assert_eq!(
            (output.code, output.stderr.as_str()),
            (expected_code, ""),
            "{name}"
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn full_disk_is_an_error() {
    let full = std::fs::OpenOptions::new()
        .write(true)
        .open("/dev/full")
        .unwrap();
    let output = Output::wait(command(&["rules"]).stdout(full).spawn().unwrap());
    assert_eq!(output.code, 2);
    let message = "error: cannot write to standard output: ";
    assert!(output.stderr.starts_with(message), "{output:?}");
}

/// In an example, a line with only `…` stands for the rest of the output.
#[test]
fn documented_examples_match_the_output() {
    let guide = include_str!("../../../../CONTRIBUTING.md");
    let examples: Vec<&str> = guide.split("\n$ cargo xtask story ").skip(1).collect();
    assert_eq!(examples.len(), 2);
    for example in examples {
        let (args, rest) = example.split_once('\n').unwrap();
        let expected: String = rest
            .lines()
            .take_while(|line| !line.starts_with("$ ") && !line.starts_with("```"))
            .map(|line| format!("{line}\n"))
            .collect();
        let actual = run(&args.split(' ').collect::<Vec<_>>()).stdout;
        match expected.strip_suffix("…\n") {
            Some(prefix) => assert!(actual.starts_with(prefix), "{args} printed:\n{actual}"),
            None => assert_eq!(actual, expected, "{args}"),
        }
    }
}
