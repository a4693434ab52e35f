//! Keeps the keyboard focus in a component whose controls come and go.

use js_sys::wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Matches a control that has keyboard or screen reader focus, and that a render may remove. Mouse
/// focus is ignored because a mouse user does not need it. Text fields are excluded to keep typing
/// fast.
const FOCUSED_CONTROL: &str = ":focus-visible:not(textarea, [contenteditable])";

/// Moves the focus on if this render removes or hides the focused control in `root`. The focus goes
/// to the first of the `successors`, which are CSS selectors, that matches a visible element.
///
/// An element with `data-interim-focus` keeps the focus only until a successor that comes earlier
/// in the list is visible.
#[hook]
pub fn use_focus_successor(root: NodeRef, successors: Vec<AttrValue>) {
    // Yew has yet to apply this render to the DOM, so the control is kept until it has.
    let last_focused = use_mut_ref(|| None);
    let pass_on = {
        let (root, last_focused) = (root.clone(), last_focused.clone());
        move || {
            let focused = last_focused.take();
            if focused.is_some_and(|control| needs_successor(&root, &control)) {
                let mut candidates = successors.iter().filter_map(|it| find(&root, it));
                if let Some(successor) = candidates.find(is_visible) {
                    let _ = successor.focus();
                }
            }
        }
    };
    // Yew runs effects only when it has nothing left to render. On a slow device, that is not before
    // a figure stops playing, so the next render passes the focus on instead.
    if last_focused.borrow().is_some() && find(&root, ":focus").is_none() {
        pass_on();
    }
    if let Some(control) = find(&root, FOCUSED_CONTROL) {
        last_focused.replace(Some(control));
    }
    use_effect(pass_on);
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
