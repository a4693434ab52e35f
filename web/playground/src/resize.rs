//! Follows the size of a pane.

use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// Calls `on_resize` after the element that `pane` returns has changed its size. Both functions are
/// those of the first render.
#[hook]
pub(crate) fn use_resize<P, F>(pane: P, on_resize: F)
where
    P: FnOnce() -> Option<Element> + 'static,
    F: Fn() + Clone + 'static,
{
    use_effect_with((), move |()| {
        // The callback can resize the pane, which a browser reports as an error during an
        // observation.
        let timer = RefCell::new(None);
        let callback = Closure::<dyn Fn()>::new(move || {
            timer.replace(Some(Timeout::new(0, on_resize.clone())));
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(pane)) = (&observer, pane()) {
            observer.observe(&pane);
        }
        move || {
            observer.iter().for_each(ResizeObserver::disconnect);
            drop(callback);
        }
    });
}
