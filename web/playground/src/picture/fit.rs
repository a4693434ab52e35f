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

/// The scale of a drawing, and the [`sizes`] for which it was chosen.
#[derive(Default)]
struct Fit {
    /// An index of [`SCALES`].
    scale: usize,
    sizes: Option<Vec<(i32, i32, u32)>>,
    /// Whether the drawing is one frame of several, which must not grow and shrink in turn.
    is_playing: bool,
}

/// Sets `--scale` on the child of `viewport` whenever its contents or its size change, to the largest
/// at which it fits. Returns the width of the viewport in pixels, once it has been shown.
#[hook]
pub(super) fn use_fit(viewport: &NodeRef, is_playing: bool) -> Option<usize> {
    let (width, fit) = (use_state_eq(|| None), use_mut_ref(Fit::default));
    fit.borrow_mut().is_playing = is_playing;
    let update = {
        let (viewport, width) = (viewport.clone(), width.setter());
        move || {
            let viewport = viewport.cast::<HtmlElement>();
            if let Some(viewport) = viewport.filter(|viewport| viewport.offset_width() > 0) {
                fit.borrow_mut().update(&viewport);
                width.set(Some(viewport.offset_width() as usize));
            }
        }
    };
    use_effect(update.clone());
    use_effect_with(viewport.clone(), move |viewport| {
        let callback = Closure::<dyn Fn()>::new(update);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok();
        // Unlike the viewport, its parent keeps its size when a scroll bar comes or goes.
        let parent = viewport
            .get()
            .and_then(|viewport| viewport.parent_element());
        if let (Some(observer), Some(parent)) = (&observer, parent) {
            observer.observe(&parent);
        }
        move || {
            observer.iter().for_each(ResizeObserver::disconnect);
            drop(callback);
        }
    });
    *width
}

impl Fit {
    fn update(&mut self, viewport: &HtmlElement) {
        // Fitting takes several layouts, which most commands do not need.
        if self.sizes != sizes(viewport) {
            let largest = if self.is_playing { self.scale } else { 0 };
            self.scale = fit(viewport, largest).unwrap_or(self.scale);
            self.sizes = sizes(viewport).filter(|_| !self.is_playing);
        }
    }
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

/// Sets the first of the [`SCALES`] that fits, from the index `largest` on, and returns its index.
fn fit(viewport: &HtmlElement, largest: usize) -> Option<usize> {
    let canvas: HtmlElement = viewport.first_element_child()?.unchecked_into();
    let set = |scale: f64| {
        canvas
            .style()
            .set_property("--scale", &scale.to_string())
            .ok()
    };
    let room = viewport.get_bounding_client_rect();
    let too_large = SCALES[largest..].partition_point(|&scale| {
        set(scale);
        let size = canvas.get_bounding_client_rect();
        size.width() > room.width() + 0.5 || size.height() > room.height() + 0.5
    });
    let index = (largest + too_large).min(SCALES.len() - 1);
    set(SCALES[index])?;
    Some(index)
}
