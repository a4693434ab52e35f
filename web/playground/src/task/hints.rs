//! The hints and the solution, each folded until the reader asks for it.

use super::scroll::scroll_to;
use crate::prose::{command, prose};
use crate::state::Action;
use crate::text::Text;
use crate::{PaneProps, replaceable_button};
use tsunagu_protocol::Input;
use yew::prelude::*;

/// Renders the hints. Free play shows at once why pods are stuck. A challenge shows those reasons
/// in its first hint.
pub(super) fn hints(pane: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let (task, has_goal) = (&state.task, !state.task.checks.is_empty());
    let reasons = html! { for reason in &state.view.reasons { <p class="reason">{ reason }</p> } };
    let ontoggle = dispatch.reform(|event: Event| {
        scroll_to(&event.target_unchecked_into());
        Action::UseHint
    });
    html! {
        <>
            if !has_goal && !state.playback.delays_progress() { { reasons.clone() } }
            <div class="hints">
                for (number, hint) in (1..).zip(&task.hints) {
                    <details ontoggle={&ontoggle}>
                        <summary>{ format!("{} {number}", state.text(Text::Hint)) }</summary>
                        if has_goal && number == 1 { { reasons.clone() } }
                        <p>{ prose(hint, pane) }</p>
                    </details>
                }
                if !task.solution.is_empty() && !task.is_guided {
                    <details ontoggle={&ontoggle}>
                        <summary>{ state.text(Text::Solution) }</summary>
                        <ol class="solution">for input in &task.solution { <li>{ step(input, dispatch) }</li> }</ol>
                    </details>
                }
            </div>
        </>
    }
}

/// Renders a button that takes a step of the solution.
fn step(input: &Input, dispatch: &Callback<Action>) -> Html {
    let send = |label: &str| replaceable_button(label, Action::input(input.clone()), dispatch);
    match input {
        Input::Run(line) if line.is_empty() => send("Enter"),
        Input::Run(line) => command(line.trim_end(), Action::RunQuoted, dispatch),
        Input::Click(line) => send(&format!("{line:.100}")),
        Input::Interrupt => send("Ctrl-C"),
        Input::EndOfFile => send("Ctrl-D"),
        Input::Save { name, text } => replaceable_button(
            &format!("✎ {name:.100}"),
            Action::Replace {
                name: name.clone(),
                text: text.clone(),
            },
            dispatch,
        ),
    }
}
