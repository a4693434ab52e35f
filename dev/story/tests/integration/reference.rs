//! Generates the reference part of `docs/story-format.md` from the JSON Schema.

use crate::support::workspace_path;
use expect_test::expect_file;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use tsunagu_story::MODELS;

const MARKER: &str =
    "<!-- The rest is generated. To update it: UPDATE_EXPECT=1 cargo test -p tsunagu-story -->\n";

/// Enums with more values than this are listed once, under "Types".
const MAX_INLINE_VALUES: usize = 6;

#[test]
fn reference_is_up_to_date() {
    let path = workspace_path("docs/story-format.md");
    let current = fs::read_to_string(&path).unwrap();
    let (handwritten, _) = current.split_once(MARKER).expect("the marker is missing");
    let schema = tsunagu_story::schema();
    let mut text = format!("{handwritten}{MARKER}");
    for model in MODELS {
        let mut reference = ModelReference {
            model: &schema["$defs"][model.name],
            text: String::new(),
        };
        reference.write(model.name);
        text += &reference.text;
    }
    expect_file![path].assert_eq(&text);
}

/// The reference of one model.
struct ModelReference<'a> {
    model: &'a Value,
    text: String,
}

impl ModelReference<'_> {
    fn write(&mut self, name: &str) {
        let fields = &self.model["properties"];
        let step = &fields["steps"]["items"];

        self.text += &format!("\n## Reference: `{name}`\n\n### `given`\n\n");
        self.write_fields(&fields["given"], 0);

        self.text += "\n### Actions\n\n";
        for action in sorted_entries(&step["properties"]).into_keys() {
            if !["as", "expect", "because"].contains(&action) {
                self.write_field(step, action, 0);
            }
        }

        self.text += "\n### `expect`\n\n";
        let actors = &step["properties"]["expect"]["properties"]["actor"]["enum"];
        let actors = format_alternatives(actors.as_array().unwrap());
        self.write_item(&format!("`actor` ({actors}): Only in a step."), 0);
        self.write_fields(&fields["expect"], 0);

        self.text += "\n### Types\n\n";
        for (type_name, definition) in sorted_entries(&self.model["$defs"]) {
            match definition["enum"].as_array() {
                Some(values) if values.len() > MAX_INLINE_VALUES => {
                    self.write_item(
                        &format!("**{type_name}**: {}", format_alternatives(values)),
                        0,
                    );
                }
                // `Translations` is the form of `title`, which the handwritten part describes.
                None if definition["type"] == "object" && type_name != "Translations" => {
                    self.write_item(&format!("**{type_name}**"), 0);
                    self.write_fields(definition, 1);
                }
                _ => {}
            }
        }
    }

    fn write_fields(&mut self, object: &Value, depth: usize) {
        for name in sorted_entries(&object["properties"]).into_keys() {
            self.write_field(object, name, depth);
        }
    }

    fn write_field(&mut self, object: &Value, name: &str, depth: usize) {
        let schema = &object["properties"][name];
        let is_required = object["required"]
            .as_array()
            .is_some_and(|names| names.contains(&name.into()));
        let is_inline_object = schema["additionalProperties"] == false;
        let mut line = format!("`{name}`");
        if !is_inline_object {
            let suffix = if is_required { ", required" } else { "" };
            line += &format!(" ({}{suffix})", self.type_name(schema));
        }
        if let Some(description) = schema["description"].as_str() {
            line += &format!(": {}", description.replace('\n', " "));
        }
        self.write_item(&line, depth);
        self.write_fields(schema, depth + 1);
    }

    fn type_name(&self, schema: &Value) -> String {
        if let Some(reference) = schema["$ref"].as_str() {
            let name = reference.rsplit('/').next().unwrap();
            return match self.model["$defs"][name]["enum"].as_array() {
                Some(values) if values.len() <= MAX_INLINE_VALUES => format_alternatives(values),
                _ => name.to_owned(),
            };
        }
        // The other alternatives, such as `absent` and ranges, are described in the introduction.
        if let Some(first) = schema["anyOf"].get(0) {
            return self.type_name(first);
        }
        match schema["type"].as_str().unwrap() {
            "array" if schema["uniqueItems"] == true => {
                format!("set of {}", self.type_name(&schema["items"]))
            }
            "array" => format!("list of {}", self.type_name(&schema["items"])),
            "object" if schema["properties"].is_object() => {
                let fields: Vec<String> = sorted_entries(&schema["properties"])
                    .into_iter()
                    .map(|(name, field)| format!("`{name}`: {}", self.type_name(field)))
                    .collect();
                format!("{{{}}}", fields.join("; "))
            }
            "object" => format!("map of {}", self.type_name(&schema["additionalProperties"])),
            scalar => scalar.to_owned(),
        }
    }

    fn write_item(&mut self, text: &str, depth: usize) {
        let first_line = format!("{}- ", "  ".repeat(depth));
        let other_lines = "  ".repeat(depth + 1);
        let options = textwrap::Options::new(100)
            .initial_indent(&first_line)
            .subsequent_indent(&other_lines)
            .word_splitter(textwrap::WordSplitter::NoHyphenation);
        self.text += &textwrap::fill(text, options);
        self.text.push('\n');
    }
}

fn sorted_entries(object: &Value) -> BTreeMap<&str, &Value> {
    object
        .as_object()
        .into_iter()
        .flatten()
        .map(|(key, value)| (key.as_str(), value))
        .collect()
}

fn format_alternatives(values: &[Value]) -> String {
    let values: Vec<String> = values
        .iter()
        .map(|value| format!("`{}`", value.as_str().unwrap()))
        .collect();
    values.join(" | ")
}
