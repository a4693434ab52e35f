//! Keeps the *feedback* on a click in view on a phone. The feedback is the text below the picture:
//! the verdict, which explains the result, and the hint for the next click.
//!
//! A figure scrolls in from the bottom of the screen, and the reader often taps before its feedback
//! is visible. Scrolling the page would move the control from under the finger. So the feedback is
//! drawn above the figure instead, over text that has been read. It moves back on the next scroll,
//! or on the next key press, which could move the focus to a link that the feedback covers.

use super::motion::matches_media;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The attribute that makes `figure.css` draw the feedback above the figure.
const RAISED: &str = "data-raised";

/// Draws the `feedback` element above its figure if it is below the viewport. This is checked
/// whenever `actions`, the number of the reader's actions, changes.
#[hook]
pub(super) fn use_feedback_in_view(feedback: NodeRef, actions: usize) {
    use_effect_with(actions, move |&actions| {
        let feedback = feedback.cast::<HtmlElement>().filter(|_| actions > 0);
        let raised = feedback.and_then(Raised::if_below_screen);
        move || drop(raised)
    });
}

/// Feedback that is drawn above its figure, until a scroll or a key, or until this is dropped.
struct Raised {
    feedback: HtmlElement,
    _listeners: [EventListener; 2],
}

impl Raised {
    /// Moves the feedback above its figure. Returns `None` if the screen is wider than a phone's,
    /// the verdict is not below the viewport, or there is no room above the figure.
    fn if_below_screen(feedback: HtmlElement) -> Option<Raised> {
        if !matches_media("(max-width: 37.5em)") {
            return None;
        }
        let verdict = feedback.first_element_child()?.get_bounding_client_rect();
        let figure = feedback.parent_element()?.get_bounding_client_rect();
        let is_below_screen = verdict.bottom() > window().inner_height().ok()?.as_f64()?;
        if !is_below_screen || figure.top() < f64::from(feedback.offset_height()) {
            return None;
        }
        let top = feedback.get_bounding_client_rect().top();
        for (name, distance) in [("--to-figure", top - figure.top()), ("--to-screen", top)] {
            let pixels = format!("{}px", distance as i32);
            feedback.style().set_property(name, &pixels).ok()?;
        }
        feedback.set_attribute(RAISED, "").ok()?;
        // The custom element stops key events from bubbling, so listen in the capture phase.
        let events = [
            ("scroll", EventListenerOptions::default()),
            ("keydown", EventListenerOptions::run_in_capture_phase()),
        ];
        let listeners = events.map(|(event, options)| {
            let feedback = feedback.clone();
            EventListener::once_with_options(&window(), event, options, move |_| lower(&feedback))
        });
        Some(Raised {
            feedback,
            _listeners: listeners,
        })
    }
}

impl Drop for Raised {
    fn drop(&mut self) {
        lower(&self.feedback);
    }
}

fn lower(feedback: &HtmlElement) {
    let _ = feedback.remove_attribute(RAISED);
}
