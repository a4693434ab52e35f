//! The adapters of all simulators. To add one, implement `ModelAdapter` and list it in [`MODELS`].

mod blackout;
pub(crate) mod cluster;
mod quorum;
mod sandbox;
mod topology;
pub(crate) mod volume;

use crate::error::Result;
use crate::runner::{ModelAdapter, RuleInfo, Runnable, Scenario, model_schema};
use crate::yaml::YamlNode;
use serde_json::{Map, Value, json};
use std::sync::Arc;
use tsunagu_i18n::Lang;

/// The models that stories can run on.
pub static MODELS: &[ModelInfo] = &[
    ModelInfo::of::<volume::Adapter>(),
    ModelInfo::of::<quorum::Adapter>(),
    ModelInfo::of::<cluster::Adapter>(),
    ModelInfo::of::<sandbox::Adapter>(),
    ModelInfo::of::<blackout::Adapter>(),
];

/// A model that stories can run on.
#[derive(Debug)]
pub struct ModelInfo {
    /// The value of a story's `model` field.
    pub name: &'static str,
    pub(crate) parse: fn(&YamlNode) -> Result<Arc<dyn Runnable>>,
    rules: fn(Lang) -> Vec<RuleInfo>,
    schema: fn() -> Value,
}

impl ModelInfo {
    const fn of<M: ModelAdapter>() -> ModelInfo {
        ModelInfo {
            name: M::NAME,
            parse: |root| Ok(Arc::new(Scenario::<M>::parse(root)?)),
            rules: M::FORMATTERS.rules,
            schema: model_schema::<M>,
        }
    }

    /// Returns the model's rules in order of precedence.
    #[must_use]
    pub fn rules(&self, lang: Lang) -> Vec<RuleInfo> {
        (self.rules)(lang)
    }
}

/// Returns the JSON Schema (draft 2020-12) of story files, as saved in `docs/story.schema.json`.
///
/// It covers only the structure. It cannot check that a name refers to an existing object.
#[must_use]
pub fn schema() -> Value {
    let names: Vec<&str> = MODELS.iter().map(|model| model.name).collect();
    let select_model = |name: &&str| {
        json!({
            "if": { "properties": { "model": { "const": name } } },
            "then": { "$ref": format!("#/$defs/{name}") },
        })
    };
    let definitions: Map<String, Value> = MODELS
        .iter()
        .map(|model| (model.name.to_owned(), (model.schema)()))
        .collect();
    json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "Tsunagu story",
        "type": "object",
        "properties": { "model": { "enum": names } },
        "required": ["model"],
        "allOf": names.iter().map(select_model).collect::<Vec<Value>>(),
        "$defs": definitions,
    })
}
