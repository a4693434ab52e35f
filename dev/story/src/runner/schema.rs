//! The JSON Schema of the stories of one model.

use super::adapter::ModelAdapter;
use super::scenario::outcomes;
use crate::format::{Name, ShortText, TitleField};
use crate::limits::MAX_STEPS;
use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{JsonSchema, Schema, json_schema};
use serde_json::{Map, Value, json};

/// Returns the schema of a story of `M`. It must be placed at `#/$defs/NAME` in the root schema.
pub(crate) fn model_schema<M: ModelAdapter>() -> Value {
    let mut settings = SchemaSettings::draft2020_12();
    settings.definitions_path = format!("/$defs/{}/$defs", M::NAME).into();
    let mut generator = settings.into_generator();

    let outcomes = outcomes::<M>();
    // `because` is either the slug of a rule, or free text that does not look like a slug. The
    // first outcome is `ok`, which is not a rule.
    let free_text =
        json!({ "allOf": [generator.subschema_for::<ShortText>(), { "pattern": "[^a-z0-9-]" }] });
    let because = json!({ "anyOf": [{ "enum": outcomes[1..] }, free_text] });

    let mut step_expect = M::Facts::json_schema(&mut generator).to_value();
    step_expect["properties"]["outcome"] = json!({ "enum": outcomes });
    step_expect["properties"]["actor"] = json!({ "enum": M::ACTORS });

    let mut step_fields = actions(&M::Action::json_schema(&mut generator));
    let exactly_one_action: Vec<Value> = step_fields
        .keys()
        .map(|name| json!({ "required": [name] }))
        .collect();
    step_fields.insert(
        "as".to_owned(),
        generator.subschema_for::<Name>().to_value(),
    );
    step_fields.insert("expect".to_owned(), step_expect);
    step_fields.insert("because".to_owned(), because.clone());
    // A step may have `as` only if its action supports aliases. The schema `false` rejects it.
    let alias_condition = match M::ALIASED_ACTION {
        Some(aliased) => json!({ "required": [aliased.action] }),
        None => json!(false),
    };
    let step = json!({
        "type": "object",
        "properties": step_fields,
        "oneOf": exactly_one_action,
        "dependentSchemas": { "as": alias_condition },
    });

    let fields = json!({
        "title": generator.subschema_for::<TitleField>(),
        "model": { "const": M::NAME },
        "given": M::Given::json_schema(&mut generator),
        "steps": { "type": "array", "maxItems": MAX_STEPS, "items": step },
        "expect": M::Facts::json_schema(&mut generator),
        "because": because,
    });
    let mut schema = json_schema!({
        "type": "object",
        "properties": fields,
        "required": ["title", "model", "given", "steps"],
        "$defs": generator.take_definitions(false),
    });
    RecursiveTransform(make_strict).transform(&mut schema);
    schema.to_value()
}

/// Converts the schema of an action enum to a map from each action's name to its arguments.
fn actions(schema: &Schema) -> Map<String, Value> {
    let mut actions = Map::new();
    let variants = schema.get("oneOf").and_then(Value::as_array);
    for variant in variants.into_iter().flatten() {
        for (name, arguments) in variant["properties"].as_object().into_iter().flatten() {
            let mut arguments = arguments.clone();
            arguments["description"] = variant["description"].clone();
            actions.insert(name.clone(), arguments);
        }
    }
    actions
}

/// Makes a schema as strict as the deserializer, which rejects nulls and unknown fields.
fn make_strict(schema: &mut Schema) {
    let Some(object) = schema.as_object_mut() else {
        return;
    };
    // schemars describes `Option<T>` by adding "null" to `type`, or as another alternative.
    if let Some(Value::Array(types)) = object.get("type") {
        object.insert("type".to_owned(), types[0].clone());
    }
    if let Some(Value::Array(alternatives)) = object.get_mut("anyOf") {
        alternatives.retain(|alternative| alternative["type"] != "null");
    }
    // Remove combinators that have only one operand.
    while let Some(keyword) = single_operand_combinator(object) {
        let operand = object
            .remove(keyword)
            .map(|mut operands| operands[0].take());
        if let Some(Value::Object(operand)) = operand {
            object.extend(operand);
        }
    }
    if object.get("type").is_some_and(|name| name == "object") {
        object.entry("additionalProperties").or_insert(false.into());
    }
}

fn single_operand_combinator(object: &Map<String, Value>) -> Option<&'static str> {
    ["anyOf", "allOf"].into_iter().find(|keyword| {
        let operands = object.get(*keyword).and_then(Value::as_array);
        operands.is_some_and(|operands| operands.len() == 1)
    })
}
