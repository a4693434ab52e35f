//! The steps of the last change, as captions below the picture, and the timer that plays them.

use crate::PaneProps;
use crate::state::{Action, Playback};
use crate::text::Text;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::cmp::Ordering;
use tsunagu_i18n::Lang;
use tsunagu_protocol::picture::Frame;
use tsunagu_protocol::{Change, View};
use tsunagu_ui::components::{Button, Icon, Shape};
use yew::prelude::*;

/// How long a change is played, in milliseconds.
const DURATION: u32 = 2_400;
/// How long one of its frames is shown at most.
const LONGEST_FRAME: u32 = 600;

/// Goes from one frame to the next. Any key goes to the end, and still does what it otherwise does.
#[hook]
pub(crate) fn use_playback(pane: &PaneProps) {
    let Playback {
        frames, position, ..
    } = &pane.state.playback;
    let frame_time = LONGEST_FRAME.min(DURATION / frames.len().max(1) as u32);
    let dispatch = pane.dispatch.clone();
    use_effect_with((*position, frames.clone()), move |(position, _)| {
        let listeners = position.map(|_| {
            let skip = dispatch.reform(|()| Action::SkipPlayback);
            let timer = Timeout::new(frame_time, move || dispatch.emit(Action::NextFrame));
            (
                timer,
                EventListener::new(&window(), "keydown", move |_| skip.emit(())),
            )
        });
        move || drop(listeners)
    });
}

/// Lists the steps, and then the one that is waiting. Those ahead keep their room, so that nothing
/// moves as they appear. Without `dispatch`, there are no controls.
pub(crate) fn captions(
    view: &View,
    playback: &Playback,
    dispatch: Option<&Callback<Action>>,
    lang: Lang,
) -> Html {
    let caption = |(index, frame): (usize, &Frame)| {
        let order = playback.position.map(|position| index.cmp(&position));
        let class = (order == Some(Ordering::Greater)).then_some("ahead");
        let current = (order == Some(Ordering::Equal)).then_some("step");
        html! { <li {class} aria-current={current}>{ &frame.caption }</li> }
    };
    let ahead = playback.is_playing().then_some("ahead");
    html! {
        <div class="steps">
            <ol aria-label={Text::Steps.text(lang)} aria-live="polite">
                { for playback.frames.iter().enumerate().map(caption) }
                if let Some(step) = &view.awaited_step {
                    <li class={classes!("awaited", ahead)}><Icon shape={Shape::Clock} />{ step }</li>
                }
            </ol>
            if let Some(dispatch) = dispatch {
                if view.can_skip_ahead {
                    <Button action="skip-ahead" suggested={view.improves_with_time} onclick={dispatch.reform(|()| Action::Change(Change::SkipAhead))}>
                        { Text::SkipAhead.text(lang) }
                    </Button>
                }
                if !playback.frames.is_empty() {
                    <Button action="replay" aria_label={Text::Replay.text(lang)} onclick={dispatch.reform(|()| Action::Replay)}>
                        <Icon shape={Shape::Play} />
                    </Button>
                }
            }
        </div>
    }
}
