//! Converting a `volume` story to a script for the browser demo.

use crate::error::{Error, Result};
use crate::expect::Check;
use crate::models::volume::{Adapter, initial_state};
use crate::runner::Scenario;
use crate::story::Story;
use tsunagu_lessons::volumes::script::{Expectation, Script, Title};

/// Converts a story to a script that the browser demo can open from a permalink. Returns `None` if
/// the story's model is not `volume`.
///
/// # Errors
/// See [`Story::run`].
#[must_use]
pub fn script(story: &Story) -> Option<Result<Script, Error>> {
    let scenario = story.scenario::<Adapter>()?;
    let title = Title {
        ja: story.title.ja.clone(),
        en: story.title.en.clone(),
    };
    Some(build_script(title, scenario).map_err(|error| error.in_file(&story.file)))
}

fn build_script(title: Title, scenario: &Scenario<Adapter>) -> Result<Script> {
    // The `volume` model has only one variant, with index 0.
    let trace = scenario.trace(0)?;
    let mut setup: Vec<_> = trace
        .timeline
        .past()
        .iter()
        .map(|step| step.command.clone())
        .collect();
    let steps = setup.split_off(trace.setup_len);
    let expectation = |check: &Check| Expectation {
        step: check.step.unwrap_or(steps.len()),
        text: check.to_string(),
    };
    let expectations = trace.checks.iter().map(expectation).collect();
    Ok(Script {
        title,
        initial_state: initial_state(&scenario.given, setup)?,
        steps,
        expectations,
    })
}
