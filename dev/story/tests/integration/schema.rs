//! The JSON Schema agrees with the parser, according to an independent validator.

use crate::support::{fixture_path, fixtures, run, stride, valid_files, workspace_path};
use expect_test::expect_file;
use jsonschema::Validator;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

static VALIDATOR: LazyLock<Validator> =
    LazyLock::new(|| jsonschema::validator_for(&tsunagu_story::schema()).unwrap());

/// Reads a file as an editor would before validating it.
fn read_as_json(path: &Path) -> Value {
    let text = fs::read_to_string(path).unwrap();
    serde_saphyr::from_str(text.trim_start_matches('\u{feff}')).unwrap()
}

#[test]
fn saved_schema_is_up_to_date() {
    let mut schema = tsunagu_story::schema();
    schema.sort_all_objects();
    expect_file![workspace_path("docs/story.schema.json")].assert_eq(&format!("{schema:#}\n"));
}

#[test]
fn accepts_valid_stories() {
    for path in valid_files() {
        if let Err(error) = VALIDATOR.validate(&read_as_json(&path)) {
            panic!("{}: {error}", path.display());
        }
    }
}

#[test]
fn rejects_structural_errors() {
    let files = fixtures("invalid/structure");
    assert!(files.len() > 30);
    for path in files {
        assert!(
            !VALIDATOR.is_valid(&read_as_json(&path)),
            "{}",
            path.display()
        );
    }
}

#[test]
fn accepts_stories_whose_only_errors_are_semantic() {
    for path in fixtures("invalid/semantics") {
        assert!(
            VALIDATOR.is_valid(&read_as_json(&path)),
            "{}",
            path.display()
        );
    }
}

/// Returns copies of `value` in which one node is replaced, or one key is removed or renamed.
fn mutations(value: &Value) -> Vec<Value> {
    let mut mutants = vec![json!(null), json!(true), json!(0), json!(-1), json!(1.5)];
    let strings = [
        "", "absent", "never", "node-a", "Node_A", "pv-1", "pv-01", "20Gi", "Bound", "6m",
    ];
    mutants.extend(strings.map(Value::from));
    mutants.extend([
        json!([]),
        json!({}),
        json!({"from": "1Gi"}),
        json!({"ja": "一"}),
    ]);
    match value {
        Value::Object(object) => {
            for (key, child) in object {
                let replace_entry = |entry: Option<(&str, Value)>| {
                    let mut object = object.clone();
                    object.remove(key);
                    object.extend(entry.map(|(key, child)| (key.to_owned(), child)));
                    Value::Object(object)
                };
                mutants.push(replace_entry(None));
                mutants.push(replace_entry(Some(("attach", child.clone()))));
                mutants.push(replace_entry(Some(("typo", child.clone()))));
                for mutant in mutations(child) {
                    mutants.push(replace_entry(Some((key, mutant))));
                }
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                for mutant in mutations(item) {
                    let mut items = items.clone();
                    items[index] = mutant;
                    mutants.push(Value::Array(items));
                }
            }
        }
        _ => {}
    }
    mutants
}

/// Parts of the messages for errors that a schema cannot detect.
const SEMANTIC_ERRORS: [&str; 9] = [
    "unknown claim ",
    "unknown class ",
    "unknown node ",
    "unknown volume ",
    "is already defined on line",
    "is already the name of",
    "`from` is greater than `to`",
    "does not exist at this step",
    "this entry of `given` is rejected",
];

#[test]
fn agrees_with_the_parser_on_mutated_stories() {
    let mut story = read_as_json(&fixture_path("edge-cases/name-resolution.yaml"));
    // A sample of the steps is enough: `create-claim` (twice), `attach` and `mount`.
    story["steps"] = [3, 5, 6, 10]
        .map(|index| story["steps"][index].clone())
        .into();
    let stride = stride(5);
    let mut accepted = 0;
    let mut rejected = 0;
    for mutant in mutations(&story).into_iter().step_by(stride) {
        let schema_accepts = VALIDATOR.is_valid(&mutant);
        match run("mutant.json", mutant.to_string().as_bytes()) {
            Ok(_) => {
                assert!(schema_accepts, "only the schema rejects {mutant}");
                accepted += 1;
            }
            Err(error) => {
                let is_semantic = SEMANTIC_ERRORS
                    .iter()
                    .any(|part| error.message.contains(part));
                assert_eq!(schema_accepts, is_semantic, "{error}\n{mutant}");
                rejected += 1;
            }
        }
    }
    assert!(
        accepted * stride > 10 && rejected * stride > 1000,
        "{accepted} accepted, {rejected} rejected"
    );
}
