//! Tests of `story run`.

use crate::support::workspace_path;
use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

/// A story with two expectations that pass.
const PASSING: &str = "\
title: A second node is rejected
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
fn failing() -> String {
    PASSING.replace("outcome: attached-elsewhere", "outcome: ok")
}

#[derive(Debug)]
struct Output {
    code: i32,
    stdout: String,
    stderr: String,
}

impl Output {
    fn wait(child: Child) -> Output {
        let output = child.wait_with_output().unwrap();
        Output {
            code: output.status.code().unwrap(),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
        }
    }
}

/// Builds a command that runs in the workspace root, with piped streams.
fn command(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_tsunagu-story"));
    command
        .args(args)
        .current_dir(workspace_path(""))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    command
}

fn run(args: &[&str]) -> Output {
    Output::wait(command(args).spawn().unwrap())
}

fn spawn_for_stdin() -> Child {
    command(&["run", "/dev/stdin"]).spawn().unwrap()
}

fn send_story(mut child: Child, story: &str) -> Output {
    let stdin = child.stdin.take();
    stdin.unwrap().write_all(story.as_bytes()).unwrap();
    Output::wait(child)
}

/// Creates a temporary directory that contains exactly these files.
fn directory_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let directory = PathBuf::from(env!("CARGO_TARGET_TMPDIR"))
        .join("story run")
        .join(name);
    let _ = fs::remove_dir_all(&directory);
    for (file, text) in files {
        let path = directory.join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    directory
}

#[test]
fn passing_story_exits_with_0() {
    let output = send_story(spawn_for_stdin(), PASSING);
    assert_eq!((output.code, output.stderr.as_str()), (0, ""));
    assert_eq!(output.stdout, "1 story, 2 expectations passed, 0 failed\n");
}

#[test]
fn failed_expectation_is_located_and_exits_with_1() {
    let output = send_story(spawn_for_stdin(), &failing());
    assert_eq!((output.code, output.stderr.as_str()), (1, ""));
    assert_eq!(
        output.stdout,
        "/dev/stdin:10:23: step 2: outcome: expected ok, got attached-elsewhere\n\
         1 story, 1 expectation passed, 1 failed\n"
    );
}

#[test]
fn invalid_file_exits_with_2_and_other_files_still_run() {
    let typo = PASSING.replace("node: node-b", "node: node-d");
    let files = [
        ("typo.yaml", &*typo),
        ("passing.yaml", PASSING),
        ("failing.json", &failing()),
    ];
    let directory = directory_with("invalid", &files);
    let path = |name: &str| directory.join(name).display().to_string();
    let output = run(&[
        "run",
        &path("missing.yaml"),
        &path("typo.yaml"),
        &path("passing.yaml"),
        &path("failing.json"),
    ]);
    assert_eq!(output.code, 2);
    let summary = "\n2 stories, 3 expectations passed, 1 failed, 2 invalid files\n";
    assert!(output.stdout.ends_with(summary), "{output:?}");
    let errors: Vec<&str> = output.stderr.lines().collect();
    assert_eq!(errors.len(), 2, "{errors:?}");
    assert!(
        errors[0].starts_with(&format!("error: {}: No such file", path("missing.yaml"))),
        "{errors:?}"
    );
    assert!(
        errors[1].starts_with(&format!("error: {}:9:33: ", path("typo.yaml"))),
        "{errors:?}"
    );
    assert!(errors[1].contains("`node-d`"), "{errors:?}");
}

#[test]
fn directories_are_searched_recursively() {
    let files = [
        ("b/c/one.yml", &*failing()),
        ("a.json", &failing()),
        ("d.yaml", &failing()),
        ("read.me", "text"),
    ];
    let directory = directory_with("recursive", &files);
    let output = run(&["run", directory.to_str().unwrap()]);
    let files: Vec<PathBuf> = output
        .stdout
        .lines()
        .filter_map(|line| Some(line.split_once(":10:")?.0.into()))
        .collect();
    assert_eq!(
        files,
        ["a.json", "b/c/one.yml", "d.yaml"].map(|name| directory.join(name))
    );
    assert_eq!(output.code, 1);

    let empty = directory.join("empty");
    assert_eq!(
        run(&["run", empty.to_str().unwrap()]).code,
        2,
        "the directory does not exist yet"
    );
    fs::create_dir(&empty).unwrap();
    let output = run(&["run", empty.to_str().unwrap()]);
    assert_eq!(output.code, 2);
    let message = "no .yaml, .yml or .json files found";
    assert!(output.stderr.contains(message), "{output:?}");
}

#[test]
fn failed_final_expectation_has_no_step() {
    let story = PASSING.replace("attached: [node-a]", "attached: [node-b]");
    let output = send_story(spawn_for_stdin(), &story);
    let failure = ":12:30: at the end: volumes.pv-1.attached: expected [node-b], got [node-a]\n";
    assert!(output.stdout.contains(failure), "{output:?}");
}

#[test]
fn endless_input_is_rejected() {
    let mut child = spawn_for_stdin();
    let mut stdin = child.stdin.take().unwrap();
    // The write fails once the process has reached the size limit and exited.
    while stdin.write_all(&[b'#'; 4096]).is_ok() {}
    let output = Output::wait(child);
    assert_eq!(output.code, 2);
    let message = "error: /dev/stdin:1:1: the file is larger than";
    assert!(output.stderr.starts_with(message), "{output:?}");
}

#[test]
fn help_goes_to_stdout_and_usage_errors_to_stderr() {
    let help = run(&["run", "--help"]);
    assert_eq!((help.code, help.stderr.as_str()), (0, ""));
    assert!(help.stdout.starts_with("Usage: "), "{help:?}");
    for args in [&[][..], &["run"], &["unknown", "story.yaml"]] {
        let output = run(args);
        assert_eq!((output.code, output.stdout.as_str()), (2, ""), "{args:?}");
        assert_eq!(output.stderr, help.stdout, "{args:?}");
    }
}

#[test]
fn closed_pipe_does_not_change_the_exit_code() {
    let mut child = spawn_for_stdin();
    // Close the pipe before sending the story, so that the write is certain to fail.
    drop(child.stdout.take());
    let output = send_story(child, &failing());
    assert_eq!((output.code, output.stderr.as_str()), (1, ""));
}

#[cfg(target_os = "linux")]
#[test]
fn full_disk_is_an_error() {
    let full = fs::File::options().write(true).open("/dev/full").unwrap();
    let output = Output::wait(command(&["--help"]).stdout(full).spawn().unwrap());
    assert_eq!(output.code, 2);
    let message = "error: cannot write to standard output: ";
    assert!(output.stderr.starts_with(message), "{output:?}");
}

#[test]
fn documented_example_matches_the_output() {
    let document = fs::read_to_string(workspace_path("docs/story-format.md")).unwrap();
    let (_, example) = document.split_once("\n$ cargo xtask story ").unwrap();
    let (args, rest) = example.split_once('\n').unwrap();
    let (expected, _) = rest.split_once("```").unwrap();
    assert_eq!(run(&args.split(' ').collect::<Vec<_>>()).stdout, expected);
}
