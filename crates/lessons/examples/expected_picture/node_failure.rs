//! The elements that the `node-failure` figure must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::node_failure::LessonState;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::trace::{WaitReason, spans, state_at};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::Damage;

pub(crate) fn expected(body: &str) -> Result<Expected, LinkError> {
    let state = LessonState::parse_permalink(body)?;
    let LessonState { outage, guess, .. } = state;
    let mut expected = Expected::default();
    let Some(guess) = guess else {
        // Until the reader has guessed, the figure shows only the four choices.
        expected.count("[data-action=guess].suggested", 4_usize);
        expected.none(".waiting, .endless, .fix-option");
        return Ok(expected);
    };

    let simulation = Simulation::new(outage);
    let slug = simulation.outcome_slug();
    expected.one(format!("[data-lesson][data-outcome={slug}]"));
    expected.one(format!("[data-correct={}]", guess.is_correct()));
    for result in simulation.fixes {
        expected.one(format!(
            "[data-value='{}'][data-recovers={}][data-risk={}][aria-pressed={}]",
            result.outage.fix.as_str(),
            result.outcome.recovery.is_some(),
            result.risk.as_str(),
            result.outage == outage,
        ));
    }

    let trace = &simulation.trace;
    for (lane, running) in trace.running.iter().enumerate() {
        // node-a has one more bar, for the time before the failure.
        let periods = spans(running).filter(|span| span.state).count() + usize::from(lane == 0);
        expected.count(format!(".bar.running[data-lane='{lane}']"), periods);
    }
    match state_at(&trace.attached_to, state.elapsed()).flatten() {
        Some(node) => expected.one(format!(".playhead [data-lane='{}']", node.index())),
        None => expected.none(".playhead [data-lane]"),
    }
    let waits = || spans(&trace.wait_reasons).filter(|span| span.state != WaitReason::Ready);
    let endless = waits().filter(|span| span.to.is_none()).count();
    expected.count(".bar.endless:has(.key)", endless);
    expected.count(".bar.waiting", waits().count() - endless);
    expected.count(
        ".two-writers",
        simulation.selected().outcome.damage == Some(Damage::ConcurrentWriters),
    );
    Ok(expected)
}
