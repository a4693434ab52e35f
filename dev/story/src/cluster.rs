//! Access to the simulator behind a `cluster` story, for comparing it with other implementations.

use crate::error::Error;
use crate::expect::Fact;
use crate::models::cluster::{Adapter, TIMING_CASES};
use crate::runner::{Aliases, ModelAdapter};
use crate::story::Story;
use std::collections::BTreeMap;
use tsunagu_model::Timeline;
use tsunagu_model::cluster::World;
use tsunagu_model::time::TimingCase;

/// Runs a story with the given timing and returns its timeline, which starts with the setup
/// actions. Returns `None` if the story's model is not `cluster`.
///
/// # Errors
/// See [`Story::run`].
pub fn timeline(story: &Story, timing_case: TimingCase) -> Result<Option<Timeline<World>>, Error> {
    let Some(scenario) = story.scenario::<Adapter>() else {
        return Ok(None);
    };
    let variant = TIMING_CASES
        .iter()
        .position(|other| *other == timing_case)
        .unwrap_or_default();
    let trace = scenario
        .trace(variant)
        .map_err(|error| error.in_file(&story.file))?;
    Ok(Some(trace.timeline))
}

/// Returns the values that a story's `expect` block can check, for every object. They are keyed by
/// paths such as `pods.web-0.status`.
///
/// Unset fields are omitted. Lists and mappings are formatted as sorted lists.
#[must_use]
pub fn facts(world: &World) -> BTreeMap<String, String> {
    let mut facts = BTreeMap::new();
    for (kind, objects) in Adapter::observe(world, &Aliases::new()).fields() {
        for (name, object) in objects.fields() {
            for (field, fact) in object.fields() {
                if let Some(value) = format_sorted(fact) {
                    facts.insert(format!("{kind}.{name}.{field}"), value);
                }
            }
        }
    }
    facts
}

fn format_sorted(fact: &Fact) -> Option<String> {
    let mut items: Vec<String> = match fact {
        Fact::Absent => return None,
        Fact::List(items) => items.iter().map(Fact::to_string).collect(),
        Fact::Record(fields) => fields
            .iter()
            .map(|(key, fact)| format!("{key}: {fact}"))
            .collect(),
        scalar => return Some(scalar.to_string()),
    };
    items.sort();
    Some(format!("[{}]", items.join(", ")))
}
