//! The task: the description, the checks and the hints, and at the end the debrief.

mod author;
mod checks;
mod hints;
mod scroll;

use crate::PaneProps;
use crate::course::link;
use crate::prose::prose;
use crate::state::Action;
use crate::text::Text;
use author::Author;
use tsunagu_protocol::{Debrief, Request};
use tsunagu_ui::components::Button;
use tsunagu_ui::inline_code;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub(crate) fn Task(pane: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let (task, progress) = (&state.task, state.progress());
    let step = task.is_guided.then(|| progress.completed_steps());

    // Each of these starts a new text, which is read from its top.
    let root = use_node_ref();
    use_effect_with((progress.is_over(), step, root.clone()), |(.., root)| {
        root.cast::<Element>()
            .inspect(|root| root.set_scroll_top(0));
    });

    scroll::use_checks_in_view(&root, state);

    let can_make = state.view.input_count > 0 && task.checks.is_empty() && state.can_choose();
    html! {
        <div class="task" role="group" aria-label={state.text(Text::Task)} tabindex="0" ref={root}>
            { origin(pane) }
            if task.source.is_some() {
                <Author ..pane.clone() />
            } else if progress.is_solved() && task.debrief != Debrief::default() {
                { debrief(pane) }
            } else if step.is_none_or(|step| step == 0) {
                <p>{ prose(&task.description, pane) }</p>
            }
            // No check passes until a loss is undone, whatever it is about.
            if progress.loss.is_none() { { checks::checks(pane) } }
            { hints::hints(pane) }
            if can_make && !state.is_preview() {
                <Button action="make" onclick={dispatch.reform(|()| Action::Ask(Request::MakeChallenge))}>
                    { state.text(Text::Make) }
                </Button>
            }
        </div>
    }
}

/// Says what a link has brought.
fn origin(pane: &PaneProps) -> Html {
    let (state, target) = (&pane.state, &pane.state.target);
    html! {
        <>
            if target.is_shared() {
                <p class="notice">{ state.text(Text::ByOther) }</p>
            }
            if !target.steps.is_empty() {
                <p class="notice">{ state.text(Text::FromLink) }{ link(pane, &target.name, state.text(Text::OwnWork)) }</p>
            }
        </>
    }
}

/// Its commands are not buttons, since they include the one that loses the data.
fn debrief(pane: &PaneProps) -> Html {
    let state = &pane.state;
    let Debrief {
        cause,
        trap,
        production,
    } = &state.task.debrief;
    let parts = [
        (Text::Cause, cause),
        (Text::Trap, trap),
        (Text::Production, production),
    ];
    let lesson = state.listing().and_then(|listing| listing.lesson.as_ref());
    html! {
        <div class="debrief">
            if let Some(lesson) = lesson.filter(|_| state.props.is_page) {
                <a class="link" href={format!("../{lesson}/")}>{ state.text(Text::Lesson) }</a>
            }
            for (label, text) in parts.into_iter().filter(|(_, text)| !text.is_empty()) {
                <p><strong>{ state.text(label) }</strong>{ " " }{ inline_code(text) }</p>
            }
        </div>
    }
}
