//! The lesson's verdict on the current state.

use super::reducer::{Change, Demo};
use super::settings::zones_label;
use tsunagu_i18n::volume::{self as messages, Label, Verdict};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::volumes::{NODE_B, Settings, UserAction};

/// Returns whether the verdict is a rejection, and the verdict itself: the effect of a settings
/// change, the reason that the last click was rejected, or the current status.
#[must_use]
pub(super) fn verdict(demo: &Demo, lang: Lang) -> (bool, Verdict) {
    let world = demo.world();
    if let Some(change) = &demo.change
        && !demo.timeline.past().is_empty()
    {
        return verdict_after_change(demo, change, lang);
    }
    if let Some(rejection) = demo.rejection() {
        let verdict = Verdict {
            tone: Tone::Plain,
            summary: messages::rejection(world, rejection, lang),
            reason: messages::rule(rejection.rule(), lang).to_owned(),
        };
        return (true, verdict);
    }
    let mut verdict = messages::verdict(world, demo.claim(), lang);
    let second_node_untried = demo
        .clicks()
        .all(|click| click != UserAction::Attach(NODE_B));
    if second_node_untried && verdict.tone == Tone::Success {
        Label::Question.text(lang).clone_into(&mut verdict.reason);
    }
    (false, verdict)
}

fn verdict_after_change(demo: &Demo, change: &Change, lang: Lang) -> (bool, Verdict) {
    let steps = change.step.as_ref().map(|(before, after)| (before, after));
    let names = changed_values(change.before, demo.settings, lang);
    let mut verdict = messages::verdict_after_change(demo.world(), steps, names, lang);
    let rejection = match steps {
        Some((_, after)) => after.rejection(),
        None => demo.rejection(),
    };
    if verdict.reason.is_empty() {
        verdict.reason = match rejection {
            Some(rejection) => messages::rejection(demo.world(), rejection, lang),
            None => messages::verdict(demo.world(), demo.claim(), lang).summary,
        };
    }
    (rejection.is_some(), verdict)
}

/// Returns the value of the changed setting, before and after.
fn changed_values(before: Settings, after: Settings, lang: Lang) -> [&'static str; 2] {
    let (before, after) = (before.selected_indices(), after.selected_indices());
    let index = (0..before.len())
        .find(|&index| before[index] != after[index])
        .unwrap_or(0);
    [before, after].map(
        |chosen| match (index, Settings::CHOICES[index][chosen[index]]) {
            (2, value) => zones_label(value, lang),
            (_, value) => value,
        },
    )
}
