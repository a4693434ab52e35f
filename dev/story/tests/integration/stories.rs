//! Every valid story passes.

use crate::support::{run, valid_files, workspace_path};
use std::fs;
use tsunagu_story::Story;

#[test]
fn every_story_passes() {
    let mut failures = Vec::new();
    for path in valid_files() {
        match Story::open(&path).and_then(|story| story.run()) {
            Ok(report) => failures.extend(report.failures()),
            Err(error) => failures.push(error.to_string()),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn examples_in_the_documentation_pass() {
    let text = fs::read_to_string(workspace_path("docs/story-format.md")).unwrap();
    let examples: Vec<&str> = text
        .split("```yaml\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap())
        .collect();
    assert!(!examples.is_empty());
    for example in examples {
        let report = run("docs/story-format.md", example.as_bytes()).unwrap();
        assert!(report.checks.len() > 3, "{report:?}");
        assert_eq!(report.failures().collect::<Vec<_>>(), Vec::<String>::new());
    }
}
