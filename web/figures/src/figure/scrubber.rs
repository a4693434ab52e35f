//! The control for a simulated clock.

use tsunagu_i18n::Lang;
use tsunagu_ui::Label;
use tsunagu_ui::components::{Icon, Shape};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties for [`Scrubber`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ScrubberProps {
    /// The display language.
    pub lang: Lang,
    /// The position of the slider, from 0.
    pub position: usize,
    /// Its last position. If that is 0, the scrubber only reserves its space.
    pub last: usize,
    /// The simulated time at this position.
    pub time: AttrValue,
    /// How many times faster than real time the clock runs, if that is worth showing.
    #[prop_or_default]
    pub speed: Option<u64>,
    /// Whether the first button pauses instead of playing.
    pub is_playing: bool,
    /// Whether to highlight the button for the next event as the suggested click.
    pub suggested: bool,
    /// The label of that button.
    pub next: &'static str,
    /// Called to play or to pause.
    pub onplay: Callback<()>,
    /// Called to jump to the next event, or to rewind.
    pub onnext: Callback<()>,
    /// Called with the new position of the slider.
    pub onseek: Callback<usize>,
}

/// A slider through a simulation, with buttons to play it and to jump to its next event.
#[component]
pub(super) fn Scrubber(props: &ScrubberProps) -> Html {
    let ScrubberProps {
        lang,
        position,
        last,
        ..
    } = *props;
    let oninput = props.onseek.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        slider.value_as_number() as usize
    });
    let (play, shape) = if props.is_playing {
        (Label::Pause.text(lang), Shape::Pause)
    } else {
        (Label::Play.text(lang), Shape::Play)
    };
    // Yew sets `value` before `max`, so the browser clamps it to the old maximum.
    let slider = use_node_ref();
    use_effect_with((slider.clone(), last), move |(slider, _)| {
        if let Some(slider) = slider.cast::<HtmlInputElement>() {
            slider.set_value(&position.to_string());
        }
    });
    html! {
        <div class="scrubber">
            if last > 0 {
                <button
                    type="button"
                    class="button"
                    data-action="play"
                    title={play}
                    aria-label={play}
                    onclick={props.onplay.reform(drop)}
                >
                    <Icon {shape} />
                </button>
                <input
                    ref={slider}
                    type="range"
                    data-action="scrub"
                    max={last.to_string()}
                    value={position.to_string()}
                    aria-label={Label::Time.text(lang)}
                    aria-valuetext={&props.time}
                    {oninput}
                />
                <span data-role="time" aria-hidden="true">
                    { &props.time }
                    if let Some(speed) = props.speed {
                        <em>{ format!(" ×{speed}") }</em>
                    }
                </span>
                <button
                    type="button"
                    class={classes!("button", props.suggested.then_some("suggested"))}
                    data-action="step"
                    onclick={props.onnext.reform(drop)}
                >
                    { props.next }
                </button>
            }
        </div>
    }
}
