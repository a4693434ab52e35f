//! The text that a screen reader announces after an action.

use super::demo::Demo;
use super::state::{State, View};
use tsunagu_i18n::Lang;
use tsunagu_ui::Label;

/// Returns the feedback of a figure as one text: what happened, why, and then the `hint` or the
/// takeaway that sums up the figure.
///
/// While a [`Clock`](super::Clock) plays back the events that led to a result, they follow each
/// other faster than their full text can be spoken. The events before the result are therefore
/// announced without their reasons.
pub(super) fn announcement<S: State>(
    demo: &Demo<S>,
    view: &View,
    hint: Option<&str>,
    lang: Lang,
) -> String {
    if let Some(reason) = demo.no_effect {
        return reason.text(lang).into();
    }
    let mut sentences: Vec<&str> = Vec::new();
    for verdict in &view.verdicts {
        sentences.push(&verdict.summary);
        if !demo.is_playing_toward_result() {
            sentences.push(&verdict.reason);
        }
    }
    sentences.extend(hint);
    if demo.shows_takeaway() {
        sentences.extend([Label::Takeaway.text(lang).trim_end(), view.takeaway]);
    }
    sentences.retain(|sentence| !sentence.is_empty());
    sentences.join(" ")
}
