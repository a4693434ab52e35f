//! The live region through which a screen reader answers the reader's actions.

use gloo::timers::callback::Timeout;
use web_sys::Node;
use yew::prelude::*;

/// How long a text must stay the same before it is announced, in milliseconds. The state of the
/// control is then spoken first, and a quick series of actions gets one answer.
const DELAY: u32 = 250;

/// How long a text stays in the region, in milliseconds. A screen reader has taken it by then, and
/// someone who reads the page line by line would meet it a second time.
const LIFETIME: u32 = 7000;

/// Properties for [`Announcer`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnnouncerProps {
    /// The whole announcement, in sentences.
    pub text: AttrValue,
    /// A number that changes when the same text must be announced again, as after a second refusal.
    #[prop_or_default]
    pub occasion: usize,
}

/// Has a screen reader speak `text` after each change of the properties, but not the first text.
///
/// The text is the only node of a `<div>` without a role. Orca 48 ignores a change of text in any
/// other element if it comes within 100 ms of another, as on a running clock.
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
    // A browser reports only the difference between the old text and the new one.
    region.set_text_content(None);
    [(DELAY, Some(text)), (DELAY + LIFETIME, None)].map(|(delay, text)| {
        let region = region.clone();
        Timeout::new(delay, move || region.set_text_content(text.as_deref()))
    })
}
