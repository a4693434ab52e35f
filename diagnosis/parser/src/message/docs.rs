//! Generates the tables in `diagnosis/docs/messages.md`. The text above them is written by hand.

use super::patterns::{EVENT_REASONS, FAULTS, MESSAGES, Pattern, REASONS};
use expect_test::expect_file;
use std::fmt::Debug;
use std::fs;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/messages.md");
const MARKER: &str = "<!-- The rest is generated from patterns.rs. -->\n";
const ENUMS: &str = include_str!("kind.rs");

/// Returns the line offset of a variant within its enum, and the last line of its doc comment.
fn variant_doc(enum_name: &str, variant: &impl Debug) -> (usize, &'static str) {
    let (_, variants) = ENUMS
        .split_once(&format!("enum {enum_name} {{"))
        .expect("the enum should be defined");
    let (above, _) = variants
        .split_once(&format!("    {variant:?},"))
        .expect("the variant should be defined");
    let (_, comment) = above
        .rsplit_once("/// ")
        .expect("the variant should be documented");
    (above.lines().count(), comment.trim())
}

/// Formats patterns as a Markdown table, in the order of their enum variants.
fn table<T: Debug>(title: &str, enum_name: &str, patterns: &[Pattern<T>]) -> String {
    let mut rows: Vec<_> = patterns
        .iter()
        .map(|row| (variant_doc(enum_name, &row.kind), row))
        .collect();
    rows.sort_by_key(|(doc, _)| *doc);
    let mut text = format!(
        "\n## {title}\n\n| Pattern | Meaning | Component | Versions | Source |\n|---|---|---|---|---|\n"
    );
    for ((_, meaning), row) in rows {
        let pattern = row.pattern;
        let [component, versions, source] = row.origin;
        // For a pattern without an upstream source, the versions column gives the reason instead.
        let has_no_source = matches!(versions, "not found" | "common words" | "gRPC status");
        assert_eq!(
            source.is_empty(),
            has_no_source,
            "wrong source for: {pattern}"
        );
        let source = match source.split_once('#') {
            Some((repository, number)) => {
                format!("[{source}](https://github.com/{repository}/issues/{number})")
            }
            None if has_no_source => "–".into(),
            None => format!("`{source}`"),
        };
        text += &format!("| `{pattern}` | {meaning} | {component} | {versions} | {source} |\n");
    }
    text
}

#[test]
fn documentation_is_up_to_date() {
    let current = fs::read_to_string(FILE).expect("diagnosis/docs/messages.md");
    let (handwritten, _) = current
        .split_once(MARKER)
        .expect("the marker should precede the tables");
    let text = [
        handwritten,
        MARKER,
        &table("Messages", "MessageKind", MESSAGES),
        &table(
            "Event reasons, where the message is only `rpc error: …`",
            "MessageKind",
            EVENT_REASONS,
        ),
        &table("Errors inside a message", "Fault", FAULTS),
        &table(
            "Why the scheduler filters out a node",
            "FilterReason",
            REASONS,
        ),
    ]
    .concat();
    expect_file![FILE].assert_eq(&text);
}
