//! Compares the fast path with the complete parser on valid and invalid variants of an item.

use super::{parse_json, parse_yaml};
use crate::syntax::tree::YamlNode;
use crate::syntax::yaml::Loader;

const YAML_ITEM: &str = "\
- a: 1
  b:
    c: text
    d:
    - e
    - f: |
        g
      h: 'i'
  j:
";

/// Lines to insert into [`YAML_ITEM`].
const YAML_LINES: &[&str] = &[
    "",
    "# note",
    "x: 1",
    "x:",
    "x",
    "- x",
    "- x: 1",
    "- x:",
    "-",
    "- - x",
    "-x: 1",
    "? x",
    "?",
    ": x",
    "a: 2",
    "x:y",
    "x: y: z",
    "x: y # note",
    r#"x: "y"#,
    r#"y""#,
    r#"x: "y\n""#,
    r#""x": 1"#,
    "x: >-",
    "x: |2",
    "x: [y,",
    "{x: 1}",
    "[x]",
    "!tag",
    "!tag x: 1",
    "x: !!str",
    "&x",
    "x: &x 1",
    "x: *x",
    "<<: {x: 1}",
    "? <<",
    ": {x: 1}",
    "null: 1",
    "x: null",
    "x: ~",
    "x: ...",
    "...",
    "---",
];

/// Values to put into a JSON item.
const JSON_VALUES: &[&str] = &[
    "1",
    "-1.5e3",
    "01",
    "1 2",
    "nan",
    "true",
    "null",
    "x",
    r#""""#,
    r#""x"#,
    r#""\u00e9\/""#,
    r#""\n""#,
    r#""\x""#,
    r#""\ud83d""#,
    r#""...""#,
    "...",
    "'x'",
    "[]",
    "[1,]",
    "[,]",
    "[1 2]",
    "{}",
    r#"{"x":1,"x":2}"#,
    r#"{"x"}"#,
    r#"{"x":}"#,
    "{x:1}",
    r#"{"<<":{"x":1}}"#,
    r#"{"":1}"#,
    "",
];

/// Asserts that the fast path declined the item, or built the same tree as the complete parser does
/// for the first item of `list`.
#[track_caller]
fn assert_declined_or_same(item: Option<YamlNode<'_>>, list: &str) {
    if let Some(item) = item {
        let parsed = Loader::default().parse(list, 1);
        assert_eq!(parsed.error_line, None, "{list}");
        assert!(parsed.skipped_lines.is_empty(), "{list}");
        assert_eq!(parsed.root.list_at(&["items"])[0], item, "{list}");
    }
}

#[track_caller]
fn compare_yaml(item: &str) {
    assert_declined_or_same(parse_yaml(item, 2), &format!("items:\n{item}- next\n"));
}

#[track_caller]
fn compare_json(value: &str) {
    let item = format!("{{\"a\":\n{value},\n\"b\": [\n{value}]}},\n");
    assert_declined_or_same(parse_json(&item, 2), &format!("{{\"items\": [\n{item}1]}}"));
}

#[test]
fn yaml_with_any_added_line_is_declined_or_parsed_correctly() {
    assert!(parse_yaml(YAML_ITEM, 1).is_some());
    for (line_break, _) in YAML_ITEM.match_indices('\n') {
        let (before, after) = YAML_ITEM.split_at(line_break + 1);
        for line in YAML_LINES {
            for indent in 1..=8 {
                let line = " ".repeat(indent) + line;
                compare_yaml(&format!("{before}{}\n{after}", line.trim_end()));
            }
        }
    }
}

#[test]
fn json_with_any_value_is_declined_or_parsed_correctly() {
    assert!(parse_json("{\"a\": [1]},\n", 1).is_some());
    for value in JSON_VALUES {
        compare_json(value);
    }
}

#[test]
fn the_limits_of_the_complete_parser_apply() {
    let indented = |level: usize| format!("{}a:\n", "  ".repeat(level));
    for depth in 30..70 {
        let mappings: String = (2..depth).map(indented).collect();
        compare_yaml(&format!("- a:\n{mappings}"));
        compare_yaml(&format!("- a:\n  {}x\n", "- ".repeat(depth)));
        compare_json(&("[".repeat(depth) + &"]".repeat(depth)));
    }
    compare_yaml(&format!("- {}: 1\n", "k".repeat(2000)));
}
