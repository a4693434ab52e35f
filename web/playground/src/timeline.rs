//! The control that moves through the moments of a session.

use crate::text::Text;
use gloo::timers::callback::Timeout;
use tsunagu_figures::figure::Scrubber;
use tsunagu_figures::figure::motion::ViewportObserver;
use tsunagu_i18n::Lang;
use web_sys::Element;
use yew::prelude::*;

/// How long each moment is shown during playback, in milliseconds.
const INTERVAL: u32 = 500;

#[derive(PartialEq, Properties)]
pub(crate) struct TimelineProps {
    pub(crate) lang: Lang,
    /// The index of the current moment.
    pub(crate) position: usize,
    /// The index of the last moment.
    pub(crate) last: usize,
    /// The index of the moment that the engine is going to.
    pub(crate) sought: Option<usize>,
    pub(crate) time: AttrValue,
    /// Whether to highlight skipping ahead when something is due.
    pub(crate) suggests: bool,
    /// The root of the playground.
    pub(crate) root: NodeRef,
    pub(crate) onseek: Callback<usize>,
}

/// Playback stops at the end, off screen, and when anything else moves the clock.
#[component]
pub(crate) fn Timeline(props: &TimelineProps) -> Html {
    let TimelineProps {
        lang,
        position,
        last,
        sought,
        ..
    } = *props;
    let position = sought.unwrap_or(position);
    // The position that playback has asked for last, or `None` while it is paused.
    let requested = use_state_eq(|| None);
    let is_playing = *requested == Some(position) && (position < last || sought.is_some());
    use_effect_with((is_playing, position, sought), {
        let (root, onseek, requested) =
            (props.root.clone(), props.onseek.clone(), requested.setter());
        move |_| {
            if !is_playing {
                requested.set(None);
            }
            let playback = root
                .cast::<Element>()
                .filter(|_| is_playing && sought.is_none())
                .map(|root| {
                    let next = requested.clone();
                    let timer = Timeout::new(INTERVAL, move || {
                        next.set(Some(position + 1));
                        onseek.emit(position + 1);
                    });
                    (
                        timer,
                        ViewportObserver::on_leave(&root, move || requested.set(None)),
                    )
                });
            move || drop(playback)
        }
    });
    html! {
        <div class="timeline">
            <span>{ Text::Clock.text(lang) }</span>
            if last == 0 { { &props.time } }
            <Scrubber
                {lang} {position} {last} {is_playing}
                time={&props.time}
                next={Text::SkipAhead.text(lang)}
                suggested={props.suggests && position + 1 == last}
                is_disabled={position == last}
                onplay={move |()| requested.set((!is_playing && position < last).then_some(position))}
                onnext={props.onseek.reform(move |()| last.min(position + 1))}
                onseek={&props.onseek}
            />
        </div>
    }
}
