//! The steps of the last change: their captions below the picture, and the timer and the keys that
//! go through them.

use crate::state::{Action, Playback, Position, State};
use crate::text::Text;
use crate::{ByAddress, PaneProps, is_inside, on_first_click};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Change, View};
use tsunagu_ui::components::{Button, Icon, Shape};
use tsunagu_ui::unbroken;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How long each frame is played, in milliseconds.
const FRAME_TIME: u32 = 800;

/// Advances the frames on a timer. A key press skips to the end, unless that same key press has
/// paused the playback at a frame, as an arrow key can. The key also keeps its normal effect.
#[hook]
pub(crate) fn use_playback(pane: &PaneProps) {
    let dispatch = pane.dispatch.clone();
    use_effect_with(pane.state.frame_timer(), move |id| {
        let listeners = id.map(|id| {
            let skip = dispatch.reform(|()| Action::SkipPlayback);
            let keys = EventListener::new(&window(), "keydown", move |_| skip.emit(()));
            let timer = Timeout::new(FRAME_TIME, move || dispatch.emit(Action::FrameExpired(id)));
            (keys, timer)
        });
        move || drop(listeners)
    });
}

/// Returns the playback action for a key press, if it has one. The left and right arrow keys go to
/// the previous and the next frame. They work in the list of steps, and at the prompt if it is
/// empty or the playback is paused. Esc returns from a paused frame to the current state.
pub(crate) fn key_action(event: &KeyboardEvent, state: &State) -> Option<Action> {
    // Alt-← belongs to the browser, for example.
    if event.default_prevented() || event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    let is_prompt_free = state.work.line.is_empty() || state.playback.is_held();
    let is_at_free_prompt = is_prompt_free && is_inside(event, ".prompt");
    let can_step =
        !state.playback.frames.is_empty() && (is_at_free_prompt || is_inside(event, ".steps"));
    match event.key().as_str() {
        "Escape" if state.playback.is_held() => Some(Action::ShowPresent),
        "ArrowLeft" if can_step => Some(Action::HoldPreviousFrame),
        "ArrowRight" if can_step => Some(Action::HoldNextFrame),
        _ => None,
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct StepsProps {
    pub(crate) lang: Lang,
    pub(crate) view: ByAddress<View>,
    pub(crate) playback: Playback,
    /// If `None`, the steps are listed without controls.
    pub(crate) dispatch: Option<Callback<Action>>,
}

/// The caption of what the picture shows, above the list of all steps.
#[component]
pub(crate) fn Steps(props: &StepsProps) -> Html {
    let (playback, list) = (&props.playback, use_node_ref());
    use_effect_with((playback.index(), list.clone()), |(_, list)| {
        focus_current_step(list);
    });

    // These keys press a button. Skipping the playback first would change what that button does.
    let onkeydown = |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.stop_propagation();
        }
    };
    html! {
        <div class="steps" {onkeydown}>
            if let Some(dispatch) = &props.dispatch {
                <div class="current">
                    <p>{ current_caption(props) }</p>
                    { controls(props, dispatch) }
                </div>
            }
            <ol aria-label={Text::Steps.text(props.lang)} ref={list}>
                { for (0..playback.frames.len()).map(|index| step(props, index)) }
            </ol>
        </div>
    }
}

/// Names the step of the frame that is shown or, in the present, the step that is waiting.
fn current_caption(props: &StepsProps) -> Html {
    let (playback, lang) = (&props.playback, props.lang);
    if let Some(frame) = playback.frame() {
        html! {
            <strong>
                if playback.shows_past() { <small>{ Text::Earlier.text(lang) }</small> }
                { unbroken(&frame.caption) }
            </strong>
        }
    } else if let Some(step) = &props.view.awaited_step {
        html! { <span class="awaited"><Icon shape={Shape::Clock} />{ unbroken(step) }</span> }
    } else {
        html! { if !playback.frames.is_empty() { <span>{ Text::HowToHold.text(lang) }</span> } }
    }
}

fn controls(props: &StepsProps, dispatch: &Callback<Action>) -> Html {
    let (view, playback, lang) = (&props.view, &props.playback, props.lang);
    let is_present = playback.position == Position::Present;
    // One button has both jobs, so that it keeps the focus.
    let (name, action, label) = if is_present {
        ("replay", Action::Replay, Text::Replay)
    } else {
        ("show-present", Action::ShowPresent, Text::ShowPresent)
    };
    html! {
        <>
            if view.can_skip_ahead {
                <Button action="skip-ahead" suggested={view.improves_with_time} onclick={dispatch.reform(|()| Action::Change(Change::SkipAhead))}>
                    { Text::SkipAhead.text(lang) }
                </Button>
            }
            if !playback.frames.is_empty() {
                <button type="button" class="button" data-action={name} onclick={on_first_click(action, dispatch)}>
                    { label.text(lang) }
                </button>
            }
        </>
    }
}

/// Renders one item of the list. A step that is still to be played keeps its room, so that nothing
/// moves when it appears.
fn step(props: &StepsProps, index: usize) -> Html {
    let playback = &props.playback;
    let caption = &playback.frames[index].caption;
    let is_ahead = matches!(playback.position, Position::Playing(shown) if shown < index);
    let current = (playback.index() == Some(index)).then_some("step");
    // The list is one tab stop.
    let tabindex = if playback.index().unwrap_or(0) == index {
        "0"
    } else {
        "-1"
    };
    html! {
        <li class={classes!(is_ahead.then_some("ahead"))}>
            if let Some(dispatch) = &props.dispatch {
                <button type="button" aria-current={current} {tabindex} onclick={dispatch.reform(move |_| Action::HoldFrame(index))}>
                    <span>{ caption }</span>
                </button>
            } else {
                <span aria-current={current}>{ caption }</span>
            }
        </li>
    }
}

/// Moves the focus along with the frame, if it is in the list.
fn focus_current_step(list: &NodeRef) -> Option<()> {
    let list = list.cast::<Element>()?;
    list.query_selector(":focus").ok()??;
    let current = list.query_selector("[aria-current]").ok()??;
    current.unchecked_into::<HtmlElement>().focus().ok()
}
