//! Generates the tables in `docs/messages.md`. The text above them is written by hand.

use super::patterns::{EVENT_REASONS, FAULTS, MESSAGES, Pattern, REASONS};
use expect_test::expect_file;
use std::fmt::Debug;
use std::fs;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/messages.md");
const MARKER: &str = "<!-- The rest is made from patterns.rs. -->\n";
const ENUMS: &str = include_str!("kind.rs");

/// Returns the line offset and doc comment of an enum variant.
fn meaning(enum_name: &str, variant: &impl Debug) -> (usize, &'static str) {
    let (_, variants) = ENUMS
        .split_once(&format!("enum {enum_name} {{"))
        .expect("the enum should be defined");
    let (above, _) = variants
        .split_once(&format!("    {variant:?},"))
        .expect("the variant should be defined");
    (
        above.lines().count(),
        above
            .rsplit_once("/// ")
            .expect("the variant should be documented")
            .1
            .trim(),
    )
}

fn table<T: Debug>(title: &str, enum_name: &str, patterns: &[Pattern<T>]) -> String {
    let mut rows: Vec<_> = patterns
        .iter()
        .map(|form| (meaning(enum_name, &form.kind), form))
        .collect();
    rows.sort_by_key(|(meaning, _)| *meaning);
    let mut text = format!(
        "\n## {title}\n\n| Pattern | Meaning | Component | Versions | Source |\n|---|---|---|---|---|\n"
    );
    for (
        (_, meaning),
        Pattern {
            pattern: form,
            origin: [component, versions, source],
            ..
        },
    ) in rows
    {
        let has_no_source = matches!(*versions, "not found" | "common words" | "gRPC status");
        assert_eq!(source.is_empty(), has_no_source, "wrong source for: {form}");
        let source = match source.split_once('#') {
            Some((repository, number)) => {
                format!("[{source}](https://github.com/{repository}/issues/{number})")
            }
            None if has_no_source => "–".into(),
            None => format!("`{source}`"),
        };
        text += &format!("| `{form}` | {meaning} | {component} | {versions} | {source} |\n");
    }
    text
}

#[test]
fn documentation_is_up_to_date() {
    let current = fs::read_to_string(FILE).expect("docs/messages.md");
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
