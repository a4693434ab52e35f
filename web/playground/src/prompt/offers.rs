//! The row above the prompt, with what can be done or typed next.

use super::keys::{Keys, Mode, head};
use crate::state::{Action, Engine};
use crate::text::Text;
use crate::{PaneProps, is_first_click, replaceable_button};
use tsunagu_protocol::{Change, Completions, Input, Request};
use tsunagu_ui::Label;
use yew::prelude::*;

/// The commands that are offered before the first input.
const STARTERS: [&str; 3] = ["kubectl get pods", "kubectl get pvc", "help"];

pub(super) fn offers(keys: &Keys) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = &keys.pane;
    let send = |label: &str, input| replaceable_button(label, Action::input(input), dispatch);
    let is_slow = state.queue.is_slow() && state.load_error.is_none();
    if let Mode::Searching(_) = keys.mode() {
        html! { <code>{ keys.found() }</code> }
    } else if let Some(request) = state.queue.requests.front().filter(|_| is_slow) {
        running(&keys.pane, request)
    } else if !state.screen.offers.is_empty() {
        let lines = state.screen.offers.iter();
        lines
            .map(|line| send(line, Input::Click(line.clone())))
            .collect()
    } else if !state.work.line.is_empty() {
        completions(keys)
    } else if state.view.is_occupied {
        // A phone has no Ctrl key.
        html! { <>{ send("Ctrl-C", Input::Interrupt) }{ send("Ctrl-D", Input::EndOfFile) }</> }
    } else if state.view.input_count == 0 && !state.task.is_guided {
        html! { <div class="starters">{ for STARTERS.map(|line| send(line, Input::Run(line.into()))) }</div> }
    } else {
        Html::default()
    }
}

/// Says what takes so long, and offers to stop it.
fn running(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
    request: &Request,
) -> Html {
    let label = match request {
        Request::Change(Change::Input(input)) => {
            format!("{} {:.100}", state.text(Text::Running), input.line())
        }
        Request::Open(_) => Label::Loading.text(state.props.lang).into(),
        _ => state.text(Text::Running).into(),
    };
    html! {
        <>
            <p class="running" role="status">{ label }</p>
            if state.queue.engine == Engine::Busy {
                { replaceable_button(state.text(Text::Stop), Action::input(Input::Interrupt), dispatch) }
            }
        </>
    }
}

/// Offers the words that can end the line.
fn completions(keys: &Keys) -> Html {
    let state = &keys.pane.state;
    let Completions { line, words } = &*state.completions;
    let button = |word: &String| {
        let (keys, picked) = (keys.clone(), word.clone());
        // The second click of a double click would pick one of the next words.
        let onclick = move |event: MouseEvent| {
            if is_first_click(&event) {
                keys.pick(&picked);
            }
        };
        html! { <button type="button" class="button" {onclick}>{ word }</button> }
    };
    html! { if head(line) == head(&state.work.line) { { for words.iter().map(button) } } }
}
