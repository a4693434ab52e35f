//! Every invalid story is rejected with a location and a one-line message.

use crate::support::{fixtures, run};
use std::fs;

/// Returns the error for each file in a directory of `fixtures/invalid`, one per line.
fn error_messages(directory: &str) -> String {
    let files = fixtures(&format!("invalid/{directory}"));
    assert!(files.len() > 20, "fixtures are missing from {directory}");
    let mut messages = String::new();
    for path in &files {
        let name = path.file_name().unwrap().to_str().unwrap();
        messages += &format!("{}\n", run(name, &fs::read(path).unwrap()).expect_err(name));
    }
    assert_eq!(messages.lines().count(), files.len());
    messages
}

#[test]
fn syntax_errors_are_reported() {
    insta::assert_snapshot!("syntax", error_messages("syntax"));
}

#[test]
fn structural_errors_are_reported() {
    insta::assert_snapshot!("structure", error_messages("structure"));
}

#[test]
fn semantic_errors_are_reported() {
    insta::assert_snapshot!("semantics", error_messages("semantics"));
}
