//! The lesson's verdict on the current state.

use super::reducer::{Change, Demo};
use super::settings::zones;
use tsunagu_lessons::volumes::{NODE_B, Press, Settings};
use tsunagu_words::volume::{self as words, Label, Verdict};
use tsunagu_words::{Lang, Tone};

/// Returns whether the verdict is a rejection, and the verdict itself: the effect of a settings
/// change, the reason that the last click was rejected, or the current status.
#[must_use]
pub(super) fn verdict(demo: &Demo, lang: Lang) -> (bool, Verdict) {
    let world = demo.world();
    if let Some(change) = demo.change.as_ref().filter(|_| !demo.timeline.past().is_empty()) {
        return changed(demo, change, lang);
    }
    if let Some(refusal) = demo.refusal() {
        let sentence = words::refusal(world, refusal, lang);
        let reason = words::rule(refusal.rule(), lang).to_owned();
        return (true, Verdict { tone: Tone::Plain, sentence, reason });
    }
    let mut verdict = words::verdict(world, demo.claim(), lang);
    let untried = demo.presses().all(|press| press != Press::Attach(NODE_B));
    if untried && verdict.tone == Tone::Works {
        Label::Question.text(lang).clone_into(&mut verdict.reason);
    }
    (false, verdict)
}

fn changed(demo: &Demo, change: &Change, lang: Lang) -> (bool, Verdict) {
    let steps = change.step.as_ref().map(|(before, after)| (before, after));
    let names = named(change.before, demo.settings, lang);
    let mut verdict = words::changed(demo.world(), steps, names, lang);
    let refused = match steps {
        Some((_, after)) => after.refusal(),
        None => demo.refusal(),
    };
    if verdict.reason.is_empty() {
        verdict.reason = match refused {
            Some(refusal) => words::refusal(demo.world(), refusal, lang),
            None => words::verdict(demo.world(), demo.claim(), lang).sentence,
        };
    }
    (refused.is_some(), verdict)
}

/// Returns the value of the changed setting, before and after.
fn named(before: Settings, after: Settings, lang: Lang) -> [&'static str; 2] {
    let (before, after) = (before.chosen(), after.chosen());
    let at = (0..before.len()).find(|&at| before[at] != after[at]).unwrap_or(0);
    [before, after].map(|chosen| match (at, Settings::CHOICES[at][chosen[at]]) {
        (2, value) => zones(value, lang),
        (_, value) => value,
    })
}
