//! The lesson's verdict on the current state.

use super::reducer::{Change, Demo};
use super::settings::zones;
use tsunagu_i18n::volume::{self as messages, Label, Verdict};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::volumes::{NODE_B, Settings, UserAction};

/// Returns whether the verdict is a rejection, and the verdict itself: the effect of a settings
/// change, the reason that the last click was rejected, or the current status.
#[must_use]
pub(super) fn verdict(demo: &Demo, lang: Lang) -> (bool, Verdict) {
    let world = demo.world();
    if let Some(change) = demo
        .change
        .as_ref()
        .filter(|_| !demo.timeline.past().is_empty())
    {
        return changed(demo, change, lang);
    }
    if let Some(rejection) = demo.rejection() {
        let sentence = messages::rejection(world, rejection, lang);
        let reason = messages::rule(rejection.rule(), lang).to_owned();
        return (
            true,
            Verdict {
                tone: Tone::Plain,
                sentence,
                reason,
            },
        );
    }
    let mut verdict = messages::verdict(world, demo.claim(), lang);
    let untried = demo
        .clicks()
        .all(|click| click != UserAction::Attach(NODE_B));
    if untried && verdict.tone == Tone::Works {
        Label::Question.text(lang).clone_into(&mut verdict.reason);
    }
    (false, verdict)
}

fn changed(demo: &Demo, change: &Change, lang: Lang) -> (bool, Verdict) {
    let steps = change.step.as_ref().map(|(before, after)| (before, after));
    let names = changed_values(change.before, demo.settings, lang);
    let mut verdict = messages::changed(demo.world(), steps, names, lang);
    let rejected = match steps {
        Some((_, after)) => after.rejection(),
        None => demo.rejection(),
    };
    if verdict.reason.is_empty() {
        verdict.reason = match rejected {
            Some(rejection) => messages::rejection(demo.world(), rejection, lang),
            None => messages::verdict(demo.world(), demo.claim(), lang).sentence,
        };
    }
    (rejected.is_some(), verdict)
}

/// Returns the value of the changed setting, before and after.
fn changed_values(before: Settings, after: Settings, lang: Lang) -> [&'static str; 2] {
    let (before, after) = (before.selected_indices(), after.selected_indices());
    let index = (0..before.len())
        .find(|&index| before[index] != after[index])
        .unwrap_or(0);
    [before, after].map(
        |chosen| match (index, Settings::CHOICES[index][chosen[index]]) {
            (2, value) => zones(value, lang),
            (_, value) => value,
        },
    )
}
