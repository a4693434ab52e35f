//! The texts of a challenge, whose commands and file names are buttons.

use crate::state::Action;
use crate::{PaneProps, on_first_click};
use tsunagu_protocol::is_command;
use tsunagu_ui::{inline_code_with, unbroken};
use yew::prelude::*;

/// Renders a text in which backticks mark code. A click runs a command, or opens a file. Code of
/// several lines is a block.
pub(crate) fn prose(
    text: &str,
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    inline_code_with(text, |code| {
        if is_command(code) {
            Some(command(code, Action::RunQuoted, dispatch))
        } else if state.file(code).is_some() {
            let onclick = on_first_click(Action::OpenFile(code.into()), dispatch);
            Some(
                html! { <button type="button" class="link" {onclick}><code>{ code }</code></button> },
            )
        } else {
            code.contains('\n')
                .then(|| html! { <code class="block">{ code }</code> })
        }
    })
}

/// Renders a command as a button, which dispatches `action` with that command.
pub(crate) fn command(
    line: &str,
    action: fn(String) -> Action,
    dispatch: &Callback<Action>,
) -> Html {
    let onclick = on_first_click(action(line.into()), dispatch);
    html! { <button type="button" class="command" {onclick}>{ unbroken(line) }</button> }
}
