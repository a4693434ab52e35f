//! Scrolls a task that is longer than its pane.

use crate::resize::use_resize;
use crate::state::State;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Shows what a command has done to the checks, and keeps them in view while the picture takes more
/// or less of the room. A reader who has scrolled to something else stays there.
#[hook]
pub(super) fn use_checks_in_view(task: &NodeRef, state: &State) {
    // Where the task was last scrolled to, for as long as it follows its checks.
    let position = use_memo((), |()| Cell::new(None));
    let follow = {
        let (task, position) = (task.clone(), position.clone());
        move || position.set(position.get().and_then(|last| show_checks(&task, last)))
    };

    let progress = state.progress();
    let is_under_way = state.view.input_count > 0 && !progress.is_over();
    use_effect_with((progress.clone(), state.screen.pane, is_under_way), {
        let (task, follow) = (task.clone(), follow.clone());
        move |_| {
            if !is_under_way {
                position.set(None);
            } else if task.cast().is_some_and(|it: Element| it.scroll_top() == 0) {
                position.set(Some(0));
            }
            follow();
        }
    });
    let task = task.clone();
    use_resize(move || task.cast(), follow);
}

/// Scrolls the task to its checklist, and returns the new position. Returns `None` instead if the
/// reader has scrolled away from the `last` position.
fn show_checks(task: &NodeRef, last: i32) -> Option<i32> {
    let task = task.cast::<Element>()?;
    // A pane that has grown cannot be scrolled as far. The positions are rounded.
    let expected = last.min(task.scroll_height() - task.client_height());
    if task.scroll_top().abs_diff(expected) > 1 {
        return None;
    }
    scroll_to(task.query_selector(".checks").ok()??.unchecked_ref());
    Some(task.scroll_top())
}

/// Scrolls the task, but not the page around it, to one of its parts.
pub(super) fn scroll_to(part: &HtmlElement) {
    if let Some(task) = part.offset_parent() {
        task.set_scroll_top(part.offset_top() - 4);
    }
}
