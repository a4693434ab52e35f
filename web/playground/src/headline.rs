//! The large line above the task: the outcome of a challenge, or a step of the introduction.

use crate::panels::share_button;
use crate::state::{Action, State};
use crate::target::PREVIEW;
use crate::text::Text;
use crate::{PaneProps, replaceable_button};
use tsunagu_protocol::Change;
use tsunagu_ui::{Label, inline_code};
use yew::prelude::*;

/// What the headline says.
pub(crate) struct Message<'a> {
    pub(crate) title: &'a str,
    pub(crate) detail: &'a str,
    /// The label and the action of a button that offers the next thing to do, if there is one.
    pub(crate) button: Option<(&'static str, Action)>,
}

#[component]
pub(crate) fn Headline(pane: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let message = message(state);
    let can_share = state.progress().is_solved() && !state.is_preview() && state.props.full;
    // The introduction has no control but its button, which is gone while the deletion plays.
    let holds_focus = state.is_intro();
    html! {
        <div class="headline">
            <div tabindex={holds_focus.then_some("-1")} data-interim-focus={holds_focus.then_some("")}>
                if let Some(Message { title, detail, .. }) = message {
                    <strong>{ title }</strong><p>{ inline_code(detail) }</p>
                }
            </div>
            if let Some((label, action)) = message.and_then(|message| message.button) {
                { replaceable_button(label, action, dispatch) }
            }
            if can_share { { share_button(pane) } }
        </div>
    }
}

/// Returns the headline for this state, if there is one.
pub(crate) fn message(state: &State) -> Option<Message<'_>> {
    let progress = state.progress();
    let (title, detail, button) = if let Some(loss) = &progress.loss {
        let detail = if state.is_intro() {
            state.text(Text::IntroLost)
        } else {
            loss
        };
        let undo = (
            Label::Undo.text(state.props.lang),
            Action::Change(Change::UndoLoss),
        );
        (Text::Lost, detail, Some(undo))
    } else if state.is_intro() {
        return Some(intro_message(state));
    } else if let Some(trap) = &progress.trap {
        (Text::Trapped, &**trap, None)
    } else if !progress.is_solved() {
        return None;
    } else if state.is_preview() {
        (
            Text::Solved,
            "",
            Some((
                state.text(Text::Record),
                Action::Ask(state.record_request()?),
            )),
        )
    } else {
        (Text::Solved, achievement(state), next_challenge(state))
    };
    let title = state.text(title);
    Some(Message {
        title,
        detail,
        button,
    })
}

fn intro_message(state: &State) -> Message<'_> {
    let is_deleting = state.playback.delays_progress();
    // Only the deletion gives the introduction any steps.
    if is_deleting || state.work.steps.is_empty() {
        let delete = (
            state.text(Text::DeletePod),
            Action::Change(Change::MakeMistake),
        );
        return Message {
            title: &state.task.description,
            detail: "",
            button: (!is_deleting).then_some(delete),
        };
    }
    Message {
        title: state.text(Text::IntroDare),
        detail: state.text(Text::IntroUndone),
        button: challenge_name(state, 1).and_then(|name| choose(state, Text::FirstChallenge, name)),
    }
}

/// Says what was good about a solution, if anything. The steps of a guided challenge, and those in
/// somebody's link, count as hints.
fn achievement(state: &State) -> &'static str {
    let had_help = state.work.used_hints || state.task.is_guided || !state.target.steps.is_empty();
    match (state.progress().is_data_intact, had_help) {
        (true, true) => state.text(Text::NoLoss),
        (true, false) => state.text(Text::NoLossNoHints),
        (false, false) => state.text(Text::NoHints),
        (false, true) => "",
    }
}

fn next_challenge(state: &State) -> Option<(&'static str, Action)> {
    match challenge_name(state, state.listing()?.number? + 1) {
        Some(name) => choose(state, Text::NextChallenge, name),
        None => choose(state, Text::WriteOwn, PREVIEW),
    }
}

/// Returns the name of the challenge with this number in the course.
fn challenge_name(state: &State, number: usize) -> Option<&str> {
    let mut course = state.task.course.iter();
    Some(&course.find(|listing| listing.number == Some(number))?.name)
}

fn choose(state: &State, label: Text, name: &str) -> Option<(&'static str, Action)> {
    state
        .can_choose()
        .then(|| (state.text(label), Action::Choose(name.into())))
}
