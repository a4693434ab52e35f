//! The control for the clock of a figure.

use super::motion::ViewportObserver;
use gloo::timers::callback::Timeout;
use tsunagu_i18n::Lang;
use tsunagu_ui::Label;
use tsunagu_ui::components::{Icon, Shape};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Properties for [`Scrubber`].
#[derive(Clone, PartialEq, Properties)]
pub struct ScrubberProps {
    /// The display language.
    pub lang: Lang,
    /// The index of the moment that the figure shows.
    pub position: usize,
    /// The index of the last moment. If it is 0, the scrubber only reserves its space.
    pub last: usize,
    /// The time of the current moment.
    pub time: AttrValue,
    /// How long each moment is shown during playback, in milliseconds.
    pub interval: u32,
    /// Whether to highlight the button for the next moment as the suggested click.
    #[prop_or_default]
    pub suggested: bool,
    /// Whether the buttons do nothing at the last moment, instead of starting over.
    #[prop_or_default]
    pub stops_at_end: bool,
    /// Called with the index of the moment to show.
    pub onseek: Callback<usize>,
}

/// A slider through the moments of a simulation, with buttons to play it and to step forward.
///
/// Playback stops at the end, when the figure leaves the screen, and when anything else moves the
/// clock.
#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let ScrubberProps {
        lang,
        position,
        last,
        interval,
        ..
    } = *props;
    let root = use_node_ref();
    // The position that playback has asked for last, or `None` while it is paused.
    let requested = use_state(|| None);
    let is_playing = *requested == Some(position) && position < last;
    // `disabled` would take the keyboard focus away from the button.
    let disabled = (props.stops_at_end && position == last).then_some("true");
    let restart = if props.stops_at_end { last } else { 0 };
    let seek = {
        let (requested, onseek) = (requested.setter(), props.onseek.clone());
        Callback::from(move |(position, keeps_playing): (usize, bool)| {
            requested.set(keeps_playing.then_some(position));
            onseek.emit(position);
        })
    };
    use_effect_with((is_playing, position), {
        let (root, seek, requested) = (root.clone(), seek.clone(), requested.clone());
        move |_| {
            if !is_playing && requested.is_some() {
                requested.set(None);
            }
            let figure = root
                .cast::<Element>()
                .and_then(|root| root.closest(".lesson").ok()?);
            let playback = figure.filter(|_| is_playing).map(|figure| {
                let timer = Timeout::new(interval, move || seek.emit((position + 1, true)));
                (
                    timer,
                    ViewportObserver::on_leave(&figure, move || requested.set(None)),
                )
            });
            move || drop(playback)
        }
    });

    let onplay = {
        let seek = seek.clone();
        move |_: MouseEvent| match (is_playing, position < last) {
            (true, _) => requested.set(None),
            (false, true) => requested.set(Some(position)),
            (false, false) => seek.emit((restart, true)),
        }
    };
    let oninput = seek.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        (slider.value_as_number() as usize, false)
    });
    let next = if position < last {
        position + 1
    } else {
        restart
    };
    let onstep = seek.reform(move |_: MouseEvent| (next, false));
    let (play, shape) = if is_playing {
        (Label::Pause.text(lang), Shape::Pause)
    } else {
        (Label::Play.text(lang), Shape::Play)
    };
    let step = Label::NextMoment.text(lang);
    html! {
        <div class="scrubber" ref={root}>
            if last > 0 {
                <button type="button" class="button" data-action="play" title={play} aria-label={play} aria-disabled={disabled} onclick={onplay}>
                    <Icon {shape} />
                </button>
                <input
                    type="range"
                    data-action="scrub"
                    max={last.to_string()}
                    value={position.to_string()}
                    aria-label={Label::Time.text(lang)}
                    aria-valuetext={&props.time}
                    {oninput}
                />
                <span data-role="time" aria-hidden="true">{ &props.time }</span>
                <button
                    type="button"
                    class={classes!("button", props.suggested.then_some("suggested"))}
                    data-action="step"
                    title={step}
                    aria-label={step}
                    aria-disabled={disabled}
                    onclick={onstep}
                >
                    <Icon shape={Shape::Step} />
                </button>
            }
        </div>
    }
}
