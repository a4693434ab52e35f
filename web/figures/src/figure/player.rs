//! Runs a figure's [`Clock`], which plays back simulated events, and renders its controls.

use super::clock::Clock;
use super::motion::ViewportObserver;
use super::state::Playback;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::utils::document;
use std::cell::Cell;
use std::rc::Rc;
use tsunagu_cluster_text::{format_duration, format_seconds};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, texts};
use tsunagu_model::time::Millis;
use tsunagu_ui::Label;
use tsunagu_ui::components::{Button, Icon, Shape};
use web_sys::Element;
use yew::prelude::*;

/// The maximum playback time per frame, in milliseconds, so that a busy browser skips no event.
const MAX_FRAME: u32 = 250;

texts! {
    /// The labels for the elapsed simulated time and the playback speed.
    enum TimeText {
        Elapsed: "経過時間 {time}", "Elapsed: {time}";
        Seconds: "{seconds} 秒", "{seconds} s";
        Speed: "早送り ×{speed}", "×{speed} speed";
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct PlayerProps {
    pub(super) lang: Lang,
    pub(super) clock: Clock,
    pub(super) is_playing: bool,
    /// Whether to show the button that skips to the next event.
    pub(super) can_step: bool,
    /// The command whose button is highlighted as the suggestion.
    pub(super) suggested: Option<Playback>,
    /// The root of the figure.
    pub(super) figure: NodeRef,
    pub(super) dispatch: Callback<Playback>,
}

/// The playback controls of a [`Clock`]. This component advances the clock on each frame during
/// playback, and pauses it once the figure is off screen or its tab is hidden.
///
/// There is no slider for seeking, because some figures already draw a time axis.
#[component]
pub(super) fn Player(props: &PlayerProps) -> Html {
    let PlayerProps {
        lang,
        ref clock,
        is_playing,
        can_step,
        suggested,
        ref dispatch,
        ..
    } = *props;
    use_effect_with(is_playing, {
        let on_frame = dispatch.reform(Playback::Advance);
        move |_| {
            let frames = is_playing.then(|| FrameLoop::start(on_frame));
            move || drop(frames)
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
    let (toggle, toggle_label, shape) = if is_playing {
        (Playback::Pause, Label::Pause.text(lang), Shape::Pause)
    } else {
        (Playback::Play, Label::Play.text(lang), Shape::Play)
    };
    let step_label = if clock.is_over() {
        Label::Rewind
    } else {
        Label::Next
    };
    html! {
        <div class="player">
            <button
                type="button"
                class={classes!("button", (suggested == Some(toggle)).then_some("suggested"))}
                data-action="play"
                title={toggle_label}
                aria-label={toggle_label}
                onclick={dispatch.reform(move |_: MouseEvent| toggle)}
            >
                <Icon {shape} />
            </button>
            if can_step {
                <Button action="step" suggested={suggested == Some(Playback::Next)} onclick={dispatch.reform(|()| Playback::Next)}>
                    { step_label.text(lang) }
                </Button>
            }
            <span data-role="time">{ elapsed(clock, lang) }</span>
            if is_playing && clock.speed() > 1 {
                <em aria-hidden="true">{ fill(TimeText::Speed.text(lang), &[("speed", &clock.speed().to_string())]) }</em>
            }
        </div>
    }
}

/// Reports the milliseconds from each animation frame to the next, until this is dropped. It runs
/// independently of rendering, because Yew may skip a render.
struct FrameLoop {
    on_frame: Callback<u32>,
    next_frame: Cell<Option<AnimationFrame>>,
}

impl FrameLoop {
    fn start(on_frame: Callback<u32>) -> Rc<FrameLoop> {
        let frames = Rc::new(FrameLoop {
            on_frame,
            next_frame: Cell::default(),
        });
        frames.request_frame(None);
        frames
    }

    /// Requests the next animation frame. `previous` is the timestamp of the last frame, if any.
    fn request_frame(self: &Rc<Self>, previous: Option<u64>) {
        let frames = Rc::downgrade(self);
        let frame = request_animation_frame(move |now| {
            if let Some(frames) = frames.upgrade() {
                let now = now as u64;
                let elapsed = now.saturating_sub(previous.unwrap_or(now));
                frames.request_frame(Some(now));
                frames.on_frame.emit((elapsed as u32).clamp(1, MAX_FRAME));
            }
        });
        self.next_frame.set(Some(frame));
    }
}

/// Formats the elapsed simulated time, with tenths of a second if the clock ends within a minute.
fn elapsed(clock: &Clock, lang: Lang) -> String {
    let time = if clock.end() < Millis::minutes(1) {
        let seconds = format_seconds(clock.now());
        fill(TimeText::Seconds.text(lang), &[("seconds", &seconds)])
    } else {
        format_duration(clock.now(), lang)
    };
    fill(TimeText::Elapsed.text(lang), &[("time", &time)])
}
