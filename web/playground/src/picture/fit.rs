//! Scales the drawing to the room that it has.

use std::iter::successors;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

/// The sizes to choose from. They are few, so that a small change does not move everything. Below
/// the last one the text would be illegible, so the drawing scrolls instead.
const SCALES: [f64; 12] = [
    3.2, 2.6, 2.1, 1.75, 1.5, 1.3, 1.15, 1.0, 0.92, 0.85, 0.78, 0.7,
];

/// Sets `--scale` on the child of `viewport` whenever its contents or its size change, to the largest
/// at which it fits. Returns the width of the viewport in pixels, once it has been shown.
#[hook]
pub(super) fn use_fit(viewport: &NodeRef) -> Option<usize> {
    let width = use_state_eq(|| None);
    let (viewport, setter) = (viewport.clone(), width.setter());
    let observed = viewport.clone();
    // Fitting takes several layouts, which most commands do not need.
    let fitted = use_mut_ref(|| None);
    let update = move || {
        if let Some(viewport) = viewport
            .cast::<HtmlElement>()
            .filter(|it| it.offset_width() > 0)
        {
            if *fitted.borrow() != sizes(&viewport) {
                fit(&viewport);
                fitted.replace(sizes(&viewport));
            }
            setter.set(Some(viewport.offset_width() as usize));
        }
    };
    use_effect(update.clone());
    use_effect_with((), move |()| {
        let callback = Closure::<dyn Fn()>::new(update);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok();
        // Unlike the viewport, its parent keeps its size when a scroll bar comes or goes.
        if let (Some(observer), Some(parent)) =
            (&observer, observed.get().and_then(|it| it.parent_element()))
        {
            observer.observe(&parent);
        }
        move || {
            observer.iter().for_each(ResizeObserver::disconnect);
            drop(callback);
        }
    });
    *width
}

/// Returns the width, the height and the number of objects of the viewport and of each row.
fn sizes(viewport: &HtmlElement) -> Option<Vec<(i32, i32, u32)>> {
    let rows = successors(
        viewport.first_element_child()?.first_element_child(),
        Element::next_element_sibling,
    );
    let all = rows.chain([viewport.clone().into()]);
    Some(
        all.map(|it| {
            (
                it.client_width(),
                it.client_height(),
                it.query_selector_all(".machine, .slot, .storage")
                    .map_or(0, |it| it.length()),
            )
        })
        .collect(),
    )
}

fn fit(viewport: &HtmlElement) -> Option<()> {
    let canvas: HtmlElement = viewport.first_element_child()?.unchecked_into();
    let set = |scale: f64| {
        canvas
            .style()
            .set_property("--scale", &scale.to_string())
            .ok()
    };
    let room = viewport.get_bounding_client_rect();
    let too_large = SCALES.partition_point(|&scale| {
        set(scale);
        let size = canvas.get_bounding_client_rect();
        size.width() > room.width() + 0.5 || size.height() > room.height() + 0.5
    });
    set(SCALES[too_large.min(SCALES.len() - 1)])
}
