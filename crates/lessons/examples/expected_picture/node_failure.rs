//! The elements that the figures of `node-failure` must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::trace::{WaitReason, spans, state_at};
use tsunagu_lessons::node_failure::{FigureState, Scene, unreachable};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::examples::Failure;

pub(crate) fn unreachable(body: &str) -> Result<Expected, LinkError> {
    let clicks = unreachable::parse_permalink(body)?;
    let mut expected = Expected::default();
    if clicks.is_empty() {
        expected.none("[data-node], .file");
        return Ok(expected);
    }
    for failure in Failure::ALL {
        let cluster = unreachable::Cluster::after(failure, &clicks);
        let scope = format!("[data-failure={}]", failure.as_str());
        for (id, node) in cluster.world.nodes() {
            let pods = cluster.world.pods();
            let running = pods.filter(|(_, pod)| pod.process_running && pod.node_id() == Some(id));
            expected.count(
                format!("{scope} [data-node={}] [data-pod]", node.spec.name),
                running.count(),
            );
        }
        expected.count(format!("{scope} .file:has(.garbled)"), cluster.is_damaged());
    }
    Ok(expected)
}

pub(crate) fn expected(scene: Scene, body: &str) -> Result<Expected, LinkError> {
    let state = scene.parse_permalink(body)?;
    let FigureState { outage, guess, .. } = state;
    let mut expected = Expected::default();
    if !scene.reveals(state) {
        // Until the reader has guessed, the figure shows only the four choices.
        expected.count("[data-action=guess].suggested", 4_usize);
        expected.none(".waiting, .endless, .fix-option");
        return Ok(expected);
    }

    let simulation = Simulation::new(outage);
    if let Some(wait) = simulation.in_progress(state.elapsed) {
        // The bars grow between two events, so the permalink does not determine them.
        if let WaitReason::Blocked(rule) = wait {
            expected.one(format!("[data-figure][data-outcome={}]", rule.as_str()));
        }
        expected.none(".endless, [data-correct]");
        return Ok(expected);
    }
    let slug = simulation.outcome_slug();
    expected.one(format!("[data-figure][data-outcome={slug}]"));
    if let Some(guess) = guess {
        expected.one(format!("[data-correct={}]", guess.is_correct()));
    }
    for result in simulation.fixes {
        let card = format!(
            "[data-value='{}'][data-recovers={}][data-risk={}][aria-pressed={}]",
            result.outage.fix.as_str(),
            result.outcome.recovery.is_some(),
            result.risk.as_str(),
            result.outage == outage,
        );
        expected.count(card, scene.fixes().contains(&result.outage.fix));
    }

    let trace = &simulation.trace;
    for (lane, running) in trace.running.iter().enumerate() {
        // node-a has one more bar, for the time before the failure.
        let periods = spans(running).filter(|span| span.state).count() + usize::from(lane == 0);
        expected.count(format!(".bar.running[data-lane='{lane}']"), periods);
    }
    match state_at(&trace.attached_to, state.elapsed).flatten() {
        Some(node) => expected.one(format!(".playhead [data-lane='{}']", node.index())),
        None => expected.none(".playhead [data-lane]"),
    }
    let waits = || spans(&trace.wait_reasons).filter(|span| span.state != WaitReason::Ready);
    let endless = waits().filter(|span| span.to.is_none()).count();
    expected.count(".bar.endless", endless);
    expected.count(".bar.waiting", waits().count() - endless);
    expected.count(".two-writers", simulation.selected().outcome.writers > 1);
    Ok(expected)
}
