//! Follows the URL fragment, and manages the scroll position and the focus when it changes.

use super::Route;
use crate::lessons::LESSONS;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The current route.
#[derive(Debug, PartialEq)]
pub(super) struct Navigation {
    pub(super) route: Route,
    /// The number of navigations since the page was loaded.
    pub(super) visit: u32,
}

impl Reducible for Navigation {
    type Action = Route;

    fn reduce(self: Rc<Navigation>, route: Route) -> Rc<Navigation> {
        let visit = self.visit + 1;
        Rc::new(Navigation { route, visit })
    }
}

/// Returns the current navigation state, starting at `initial`.
#[hook]
pub(super) fn use_navigation(initial: &Route) -> UseReducerHandle<Navigation> {
    let navigation = use_reducer(|| Navigation {
        route: initial.clone(),
        visit: 0,
    });
    // The scroll position at which the reader left each fragment, for the back button.
    let scroll_positions = use_mut_ref(BTreeMap::<String, f64>::new);

    use_effect_with(navigation.dispatcher(), {
        let scroll_positions = scroll_positions.clone();
        move |navigation| {
            let on_hash_change = EventListener::new(&window(), "hashchange", {
                let navigation = navigation.clone();
                move |_| navigation.dispatch(Route::current())
            });
            let navigation = navigation.clone();
            let on_click = EventListener::new(&window(), "click", move |event| {
                let Some(target) = linked_fragment(event) else {
                    return;
                };
                let position = window().scroll_y().unwrap_or_default();
                scroll_positions.borrow_mut().insert(fragment(), position);
                scroll_positions.borrow_mut().remove(&target);
                // The browser fires no `hashchange` event for a link to the current fragment.
                if target == fragment() {
                    navigation.dispatch(Route::current());
                }
            });
            move || drop((on_hash_change, on_click))
        }
    });
    use_effect_with(
        (navigation.route.clone(), navigation.visit),
        move |(route, visit)| {
            let position = scroll_positions.borrow_mut().remove(&fragment());
            reveal(route, *visit == 0, position);
        },
    );
    navigation
}

/// Focuses the lesson or figure that a route refers to, and scrolls to it or to `saved_position`.
fn reveal(route: &Route, is_first_visit: bool, saved_position: Option<f64>) {
    let is_lesson = |slug: &str| LESSONS.iter().any(|lesson| lesson.slug == slug);
    let find = |selector| document().query_selector(selector).ok().flatten();
    let (article, figure) = match route {
        Route::Lesson { slug, .. } if is_lesson(slug) => (find(".article"), None),
        // The route refers to one figure within a lesson, by its slug or by a permalink.
        Route::Lesson { .. } => (None, find(".figure.target")),
        Route::Front => (None, None),
    };
    if !is_first_visit && let Some(element) = figure.as_ref().or(article.as_ref()) {
        // A failure only affects where keyboard navigation starts, so it is ignored.
        let _ = element.unchecked_ref::<HtmlElement>().focus();
    }
    match (saved_position, figure) {
        (Some(y), _) => window().scroll_to_with_x_and_y(0.0, y),
        (None, Some(figure)) => figure.scroll_into_view(),
        // After a reload, the browser restores the position of a lesson itself.
        (None, None) if is_first_visit => {}
        (None, None) => window().scroll_to_with_x_and_y(0.0, 0.0),
    }
}

/// Returns the current URL fragment without its `#`.
fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}

/// Returns the fragment of the in-page link that was clicked, if any.
fn linked_fragment(click: &Event) -> Option<String> {
    let element = click.target()?.dyn_into::<Element>().ok()?;
    let href = element.closest("a").ok()??.get_attribute("href")?;
    href.strip_prefix('#').map(str::to_owned)
}
