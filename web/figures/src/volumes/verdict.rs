//! Explains the result of the reader's last action, in terms of the state that the diagram shows.

use super::reducer::{Change, Demo, Effect};
use super::settings::changed_label;
use crate::figure::verdict_view;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Comparison};
use tsunagu_ui::components::Verdict;
use yew::prelude::*;

/// Renders the effect of the last settings change or, after a click, the result of that click.
pub(super) fn view(demo: &Demo, lang: Lang) -> Html {
    match &demo.change {
        Some(change) if change.effect != Effect::NothingToReplay => change_view(demo, change, lang),
        _ => step_view(demo, lang),
    }
}

/// Renders the result of the last step: the reason if it was rejected, a notice if it changed
/// nothing, and the resulting state otherwise.
fn step_view(demo: &Demo, lang: Lang) -> Html {
    let step = demo.timeline.last();
    let rejected = step.is_some_and(|step| step.outcome.is_err());
    let verdict = messages::step_verdict(demo.world(), demo.claim(), step, lang);
    verdict_view(verdict, rejected)
}

fn change_view(demo: &Demo, change: &Change, lang: Lang) -> Html {
    let world = demo.world();
    let before = change.before;
    let comparison = match &change.effect {
        Effect::Restarted => Comparison::Restarted,
        Effect::Differs(step) => Comparison::Differs(step),
        // No outcome changed, because both binding modes provisioned the volume in the same zone.
        _ if demo.settings.zones && before.binding != demo.settings.binding => Comparison::SameZone,
        _ => Comparison::Same,
    };
    let setting = changed_label(before, demo.settings, lang);
    let summary = messages::comparison(world, &comparison, setting, lang);

    // The summary may refer to an earlier step whose outcome changed with the new setting. The
    // reason describes the current state, so that it matches the diagram.
    let status = messages::verdict(world, demo.claim(), lang);
    let reason = match demo.rejection() {
        Some(rejection) => messages::rejection(world, rejection, lang),
        None => status.summary,
    };
    let rejected = demo.rejection().is_some()
        || matches!(comparison, Comparison::Differs(step) if step.outcome.is_err());
    html! { <Verdict {rejected} tone={status.tone} {summary} {reason} /> }
}
