//! What the playground tells the page that contains it: the document's title and URL, and the
//! events that `web/embed/tsunagu.d.ts` declares.

use crate::ByAddress;
use crate::state::State;
use gloo::utils::{document, window};
use serde_json::{Value, json};
use tsunagu_protocol::{Permalink, Progress, page_file};
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// On a page of the site, keeps the document's title and URL in sync with the open challenge.
#[hook]
pub(crate) fn use_address(state: &ByAddress<State>) {
    let state = state.clone();
    use_effect_with(
        (ByAddress(state.task.clone()), state.target.number),
        move |_| {
            if state.props.is_page && state.is_open {
                update_address(&state);
            }
        },
    );
}

/// Gives the document the title and the address of the challenge's own page, if it has one.
fn update_address(state: &State) -> Option<()> {
    document().set_title(&format!("{} — Tsunagu", state.task.title));
    let (query, link) = (window().location().search().ok()?, state.target.fragment());
    let url = match state.listing() {
        Some(it) if state.target.is_own() && state.target.number.is_none() => {
            format!("{}{query}", page_file(&it.name))
        }
        Some(it) => format!("{}{query}#{link}", page_file(&it.name)),
        None => format!("./{query}#{link}"),
    };
    window()
        .history()
        .ok()?
        .replace_state_with_url(&JsValue::NULL, "", Some(&url))
        .ok()
}

/// Sends `ready` once to each listener, and then a `step` or `error` event whenever the contents of
/// that event change.
#[hook]
pub(crate) fn use_events(state: &State) {
    let (listener, event) = (state.props.on_event.clone(), event(state));
    let is_ready = event.is_some() || state.queue.elapsed >= state.open_timeout();
    let announced = use_mut_ref(|| None);
    use_effect_with(is_ready.then(|| listener.clone()), move |listener| {
        if let Some(callback) = listener
            && announced.replace(listener.clone()) != *listener
        {
            callback.emit(json!({"type": "ready", "lesson": "playground"}).to_string());
        }
    });
    use_effect_with((event, listener), |(event, listener)| {
        if let Some(event) = event {
            listener.emit(event.to_string());
        }
    });
}

fn event(state: &State) -> Option<Value> {
    if let Some(reason) = state.load_error.as_ref().or(state.error.as_ref()) {
        return Some(json!({"type": "error", "lesson": "playground", "reason": reason}));
    }
    let link = Permalink {
        start: &state.target.name,
        steps: &state.steps,
        digest: &state.digest,
    };
    state.is_open.then(|| {
        json!({
            "type": "step",
            "lesson": "playground",
            "step": state.view.input_count,
            "outcome": outcome(&state.view.progress),
            "state": link.to_string(),
        })
    })
}

/// Returns `lost`, `solved`, `trap`, `unsolved`, or `ok` if there are no checks. This is the
/// `outcome` field of a `step` event, and the playground's `data-outcome` attribute.
pub(crate) fn outcome(progress: &Progress) -> &'static str {
    match progress {
        _ if progress.loss.is_some() => "lost",
        _ if progress.is_solved() => "solved",
        _ if progress.trap.is_some() => "trap",
        _ if progress.passed.is_empty() => "ok",
        _ => "unsolved",
    }
}
