//! Keeps the keyboard focus in a component whose controls come and go.

use js_sys::wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Matches a control that has keyboard or screen reader focus, and that a render may remove. Mouse
/// focus is ignored because a mouse user does not need it. Text fields are excluded to keep typing
/// fast.
const FOCUSED_CONTROL: &str = ":focus-visible:not(textarea, [contenteditable])";

/// Moves the focus on if the current render removes or hides the focused control in `root`. It goes
/// to the first of the `successors`, which are CSS selectors, that matches a visible element.
///
/// An element with `data-interim-focus` keeps the focus only until a successor that comes earlier
/// in the list is visible.
pub fn pass_focus_on(root: NodeRef, successors: Vec<AttrValue>) {
    // Yew has yet to apply this render to the DOM.
    let Some(control) = find(&root, FOCUSED_CONTROL) else {
        return;
    };
    // This runs as soon as Yew yields. An effect would wait until it has nothing left to render,
    // which on a slow device is when the figure stops playing.
    spawn_local(async move {
        if needs_successor(&root, &control) {
            let mut candidates = successors.iter().filter_map(|it| find(&root, it));
            if let Some(successor) = candidates.find(is_visible) {
                let _ = successor.focus();
            }
        }
    });
}

/// Returns whether a control that had the focus cannot keep it, and no other element in `root` has
/// been focused.
fn needs_successor(root: &NodeRef, control: &HtmlElement) -> bool {
    let has_passed_it_on = find(root, ":focus").is_some_and(|focused| focused != *control);
    !has_passed_it_on && (control.has_attribute("data-interim-focus") || !is_visible(control))
}

fn find(root: &NodeRef, selector: &str) -> Option<HtmlElement> {
    let found = root.cast::<Element>()?.query_selector(selector).ok()??;
    Some(found.unchecked_into())
}

fn is_visible(element: &HtmlElement) -> bool {
    element.offset_parent().is_some()
}
