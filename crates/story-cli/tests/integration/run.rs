//! Tests of `story run`.

use crate::support::{Output, PASSING, command, failing, run, run_with_stdin};
use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::path::PathBuf;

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
    let output = run_with_stdin(&["run", "-"], PASSING);
    output.assert_success();
    assert_eq!(output.stdout, "1 story, 2 expectations passed, 0 failed\n");
}

#[test]
fn failed_expectation_is_located_and_exits_with_1() {
    let output = run_with_stdin(&["run", "-"], &failing());
    assert_eq!((output.code, output.stderr.as_str()), (1, ""));
    assert_eq!(
        output.stdout,
        "<stdin>:10:23: step 2, attach {claim: data, node: node-b}: \
         outcome: expected ok, got attached-elsewhere\n\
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
        ("b/c/one.yml", PASSING),
        ("a.json", PASSING),
        ("d.yaml", &failing()),
        ("read.me", "text"),
    ];
    let directory = directory_with("recursive", &files);
    let output = run(&["run", "--json", directory.to_str().unwrap()]);
    let json = output.json();
    let stories = json["stories"].as_array().unwrap();
    let files: Vec<PathBuf> = stories
        .iter()
        .map(|story| story["file"].as_str().unwrap().into())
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
fn json_output_lists_stories_and_errors() {
    let files = [
        ("one.yaml", PASSING),
        ("two.yaml", &failing()),
        ("three.yaml", "title: a\ntitle: b\n"),
    ];
    let directory = directory_with("json", &files);
    let path = |name: &str| directory.join(name).display().to_string();
    let output = run(&[
        "run",
        "--json",
        &path("one.yaml"),
        &path("two.yaml"),
        &path("three.yaml"),
        &path("four.yaml"),
    ]);
    assert_eq!(output.code, 2);

    let json = output.json();
    let story = |name: &str, passed: u8, failures: &[Value]| {
        json!({
            "file": path(name),
            "title": { "ja": "2 台目のノードは拒否される", "en": "A second node is rejected" },
            "model": "volume",
            "steps": 2,
            "passed": passed,
            "failed": failures.len(),
            "failures": failures,
        })
    };
    let failure = json!({
        "step": 2,
        "line": 10,
        "column": 23,
        "path": "outcome",
        "expected": "ok",
        "actual": "attached-elsewhere",
    });
    assert_eq!(
        json["stories"],
        json!([story("one.yaml", 2, &[]), story("two.yaml", 1, &[failure])])
    );
    assert_eq!(json["passed"], 3);
    assert_eq!(json["failed"], 1);

    let [invalid, missing] = &json["errors"].as_array().unwrap()[..] else {
        panic!("expected two errors: {json}")
    };
    assert_eq!(invalid["file"], path("three.yaml"));
    assert_eq!(invalid["line"], 2);
    assert!(invalid["column"].is_u64(), "{invalid}");
    assert!(
        !invalid["message"].as_str().unwrap().is_empty(),
        "{invalid}"
    );
    assert_eq!(missing["file"], path("four.yaml"));
    assert_eq!(missing["line"], Value::Null);
}

#[test]
fn failed_final_expectation_has_no_step() {
    let story = PASSING.replace("attached: [node-a]", "attached: [node-b]");
    let json = run_with_stdin(&["run", "-", "--json"], &story).json();
    let failure = &json["stories"][0]["failures"][0];
    assert_eq!(failure["step"], Value::Null);
    assert_eq!(failure["path"], "volumes.pv-1.attached");
    assert_eq!(failure["expected"], "[node-b]");
    assert_eq!(failure["actual"], "[node-a]");
}

#[test]
fn endless_input_is_rejected() {
    let mut child = command(&["run", "-"]).spawn().unwrap();
    let mut stdin = child.stdin.take().unwrap();
    // The write fails once the process has reached the size limit and exited.
    while stdin.write_all(&[b'#'; 4096]).is_ok() {}
    let output = Output::wait(child);
    assert_eq!(output.code, 2);
    let message = "error: <stdin>:1:1: the file is larger than";
    assert!(output.stderr.starts_with(message), "{output:?}");
}
