//! The live region through which a screen reader announces the results of the reader's actions.

use gloo::timers::callback::Timeout;
use web_sys::Node;
use yew::prelude::*;

/// How long a text must stay the same before it is announced, in milliseconds. The delay lets a
/// screen reader speak the control's state first, and gives a quick series of actions only one
/// announcement.
const DELAY: u32 = 250;

/// How long a text stays in the region, in milliseconds. A screen reader has picked up the text by
/// then. If it stayed, someone who reads the page line by line would hear it a second time.
const LIFETIME: u32 = 7000;

/// Properties for [`Announcer`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnnouncerProps {
    /// The whole announcement, in sentences.
    pub text: AttrValue,
    /// A number that changes when the same text must be announced again, such as after a repeated
    /// rejection.
    #[prop_or_default]
    pub occasion: usize,
}

/// Has a screen reader speak `text` after each change of the properties, but not on the first
/// render.
///
/// The text is the only node of a `<div>` without a role. In any other element, the Orca 48 screen
/// reader ignores a text change within 100 ms of another change, which happens during playback.
#[component]
pub fn Announcer(props: &AnnouncerProps) -> Html {
    let region = use_node_ref();
    let is_first_render = use_mut_ref(|| true);
    use_effect_with(props.clone(), {
        let region = region.clone();
        move |props| {
            let region = region.get().filter(|_| !is_first_render.replace(false));
            let timers = region.map(|region| announce(region, props.text.clone()));
            move || drop(timers)
        }
    });
    html! { <div class="visually-hidden" data-role="announcement" aria-live="polite" ref={region} /> }
}

/// Fills a live region after the [`DELAY`], and empties it later, unless the timers are dropped.
fn announce(region: Node, text: AttrValue) -> [Timeout; 2] {
    // Clear the region first, because a browser reports only the difference from the old text.
    region.set_text_content(None);
    [(DELAY, Some(text)), (DELAY + LIFETIME, None)].map(|(delay, text)| {
        let region = region.clone();
        Timeout::new(delay, move || region.set_text_content(text.as_deref()))
    })
}
