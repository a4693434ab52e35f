//! Keeps the *feedback* on a click in view on a phone. The feedback is the text below the picture:
//! the verdict, which explains the result, and the hint for the next click.
//!
//! A figure scrolls in from the bottom of the screen, and the reader often taps before its feedback
//! is visible. Scrolling the page would move the control from under the finger. So the feedback is
//! drawn above the figure instead, over text that has been read, but never over the page's header.
//! It moves back on the next tap or scroll, or on the next key press, which could move the focus to
//! a link that the feedback covers.

use super::motion::matches_media;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use web_sys::{Element, HtmlElement};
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

/// Feedback that is drawn above its figure, until the next input, or until this is dropped.
struct Raised {
    feedback: HtmlElement,
    _listeners: [EventListener; 4],
}

impl Raised {
    /// Moves the feedback above its figure. Returns `None` if the screen is wider than a phone's,
    /// the verdict is not below the viewport, or there is no room above the figure.
    fn if_below_screen(feedback: HtmlElement) -> Option<Raised> {
        if !matches_media("(max-width: 37.5em)") {
            return None;
        }
        let verdict = feedback.first_element_child()?.get_bounding_client_rect();
        let figure = feedback.parent_element()?;
        let is_below_screen = verdict.bottom() > window().inner_height().ok()?.as_f64()?;
        let ceiling = ceiling();
        if !is_below_screen || floor(&figure) - ceiling < f64::from(feedback.offset_height()) {
            return None;
        }
        let top = feedback.get_bounding_client_rect().top();
        let figure_top = figure.get_bounding_client_rect().top();
        for (name, edge) in [("--to-figure", figure_top), ("--to-ceiling", ceiling)] {
            let pixels = format!("{}px", (top - edge) as i32);
            feedback.style().set_property(name, &pixels).ok()?;
        }
        feedback.set_attribute(RAISED, "").ok()?;
        Some(Raised {
            _listeners: lower_on_input(&feedback),
            feedback,
        })
    }
}

/// Returns the highest position on the screen that feedback may cover: the top of the page's main
/// content, or else of the screen.
fn ceiling() -> f64 {
    let main = document().query_selector("main").ok().flatten();
    main.map_or(0.0, |main| main.get_bounding_client_rect().top().max(0.0))
}

/// Returns the lowest position on the screen that feedback may cover. It may cover the figure's title
/// and toolbar, unless the reader is using the toolbar.
fn floor(figure: &Element) -> f64 {
    match figure.query_selector(".figure-header:not(:hover, :focus-within)") {
        Ok(Some(header)) => header.get_bounding_client_rect().bottom(),
        _ => figure.get_bounding_client_rect().top(),
    }
}

/// Returns the listeners that move the feedback back.
fn lower_on_input(feedback: &HtmlElement) -> [EventListener; 4] {
    let listener = || {
        let feedback = feedback.clone();
        move |event: &Event| {
            // A tap on the feedback must end there, and not on a link that the feedback covers.
            if event.type_() != "pointerdown" || !event.composed_path().includes(&feedback, 0) {
                lower(&feedback);
            }
        }
    };
    // The custom element stops some events from bubbling, so listen in the capture phase.
    let capture = EventListenerOptions::run_in_capture_phase();
    [
        EventListener::new(&window(), "scroll", listener()),
        EventListener::new_with_options(&window(), "keydown", capture, listener()),
        EventListener::new_with_options(&window(), "pointerdown", capture, listener()),
        EventListener::new(feedback, "click", listener()),
    ]
}

impl Drop for Raised {
    fn drop(&mut self) {
        lower(&self.feedback);
    }
}

fn lower(feedback: &HtmlElement) {
    let _ = feedback.remove_attribute(RAISED);
}
