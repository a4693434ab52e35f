//! Runs the clock of a figure.

use super::clock::Clock;
use super::motion::ViewportObserver;
use super::scrubber::Scrubber;
use super::state::Playback;
use gloo::events::EventListener;
use gloo::render::request_animation_frame;
use gloo::utils::document;
use tsunagu_i18n::Lang;
use tsunagu_ui::Label;
use web_sys::Element;
use yew::prelude::*;

/// The playback time of one step of the slider, in milliseconds.
const SLIDER_STEP: u32 = 100;
/// The most that one frame advances the playback, so that a busy browser skips no event.
const MAX_FRAME: u32 = 250;

#[derive(PartialEq, Properties)]
pub(super) struct PlayerProps {
    pub(super) lang: Lang,
    pub(super) clock: Clock,
    pub(super) is_playing: bool,
    /// Whether to highlight the button for the next event.
    pub(super) suggested: bool,
    /// The root of the figure.
    pub(super) figure: NodeRef,
    pub(super) dispatch: Callback<Playback>,
}

/// The controls of a clock. It advances the clock on each frame while it plays, and pauses it once
/// the figure is off screen or its tab is hidden.
#[component]
pub(super) fn Player(props: &PlayerProps) -> Html {
    let PlayerProps {
        lang,
        ref clock,
        is_playing,
        suggested,
        ref dispatch,
        ..
    } = *props;
    let last_frame = use_mut_ref(|| None);
    use_effect_with((is_playing, clock.position()), {
        let dispatch = dispatch.clone();
        move |_| {
            if !is_playing {
                last_frame.take();
            }
            let frame = is_playing.then(|| {
                request_animation_frame(move |now| {
                    let now = now as u64;
                    let elapsed = now.saturating_sub(last_frame.replace(Some(now)).unwrap_or(now));
                    dispatch.emit(Playback::Advance((elapsed as u32).clamp(1, MAX_FRAME)));
                })
            });
            move || drop(frame)
        }
    });
    use_effect_with(is_playing, {
        let (figure, dispatch) = (props.figure.clone(), dispatch.clone());
        move |_| {
            let pause = move || dispatch.emit(Playback::Pause);
            let watchers = figure
                .cast::<Element>()
                .filter(|_| is_playing)
                .map(|figure| {
                    (
                        ViewportObserver::on_leave(&figure, pause.clone()),
                        EventListener::new(&document(), "visibilitychange", move |_| pause()),
                    )
                });
            move || drop(watchers)
        }
    });
    let toggle = if is_playing {
        Playback::Pause
    } else {
        Playback::Play
    };
    html! {
        <Scrubber
            {lang} {is_playing} {suggested}
            position={clock.position().div_ceil(SLIDER_STEP) as usize}
            last={clock.length().div_ceil(SLIDER_STEP) as usize}
            next={if clock.is_over() { Label::Rewind } else { Label::Next }.text(lang)}
            time={clock.label()}
            speed={Some(clock.speed()).filter(|&speed| is_playing && speed > 1)}
            onplay={dispatch.reform(move |()| toggle)}
            onnext={dispatch.reform(|()| Playback::Next)}
            onseek={dispatch.reform(|step| Playback::Seek(step as u32 * SLIDER_STEP))}
        />
    }
}
