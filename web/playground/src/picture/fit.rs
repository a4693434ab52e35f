//! Scales the drawing to fit its viewport, and requests the height that the drawing needs.

use crate::resize::use_resize;
use crate::state::Playback;
use gloo::utils::window;
use std::rc::Rc;
use tsunagu_protocol::picture::Frame;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The sizes to choose from. They are few, so that a small change does not move everything. At 1,
/// the smallest text has 11 px by default. Below the last one it would be illegible, so the
/// drawing scrolls.
const SCALES: [f64; 13] = [
    3.2, 2.6, 2.1, 1.75, 1.55, 1.4, 1.25, 1.12, 1.0, 0.92, 0.85, 0.78, 0.7,
];

/// The scale of a drawing, and what it was chosen for.
#[derive(Default)]
struct Fit {
    /// An index of [`SCALES`].
    scale: usize,
    /// The height that the drawing has asked for, in pixels.
    height: i32,
    /// Measured at that scale.
    sizes: Option<Sizes>,
    /// The frames that were shown last at that scale.
    frames: Option<Rc<[Frame]>>,
}

/// What the choice of a scale depends on. Each size is a width and a height in pixels.
#[derive(PartialEq)]
struct Sizes {
    viewport: (i32, i32),
    rows: (i32, i32),
    objects: u32,
}

/// Sets `--scale` on the canvas in `viewport` whenever its contents or its size change, to the
/// largest scale at which it fits. Returns the width of the viewport in em, once it has been shown.
#[hook]
pub(super) fn use_fit(viewport: &NodeRef, playback: &Playback) -> Option<f64> {
    let (width, fit) = (use_state_eq(|| None), use_mut_ref(Fit::default));
    use_effect({
        let (viewport, width) = (viewport.clone(), width.setter());
        let (fit, playback) = (fit.clone(), playback.clone());
        move || {
            let viewport = viewport.cast::<HtmlElement>();
            if let Some(viewport) = viewport.filter(|viewport| viewport.offset_width() > 0) {
                fit.borrow_mut().update(&viewport, &playback);
                width.set(width_in_em(&viewport));
            }
        }
    });

    let render = use_force_update();
    // Unlike the viewport, the pane around it keeps its size when a scroll bar comes or goes.
    let viewport = viewport.clone();
    let pane = move || viewport.get()?.parent_element();
    use_resize(pane, move || {
        fit.borrow_mut().frames = None;
        render.force_update();
    });
    *width
}

fn width_in_em(element: &HtmlElement) -> Option<f64> {
    let style = window().get_computed_style(element).ok()??;
    let font_size = style.get_property_value("font-size").ok()?;
    Some(f64::from(element.offset_width()) / js_sys::parse_float(&font_size))
}

impl Fit {
    fn update(&mut self, viewport: &HtmlElement, playback: &Playback) {
        // After a frame, the present keeps its scale and its room, so that nothing jumps.
        let follows_playback = playback.frame().is_none()
            && (self.frames.as_ref()).is_some_and(|shown| Rc::ptr_eq(shown, &playback.frames));
        if playback.frame().is_some() {
            self.frames = Some(playback.frames.clone());
        }

        // Fitting takes several layouts, which most commands do not need.
        if self.sizes != measure(viewport) {
            let (largest, least_height) = match follows_playback {
                true => (self.scale, self.height),
                false => (0, 0),
            };
            self.height = request_height(viewport, least_height).unwrap_or(self.height);
            self.scale = fit(viewport, largest).unwrap_or(self.scale);
            self.sizes = measure(viewport);
        }
    }
}

fn canvas(viewport: &HtmlElement) -> Option<HtmlElement> {
    Some(viewport.first_element_child()?.unchecked_into())
}

/// Returns the part of the canvas that is only as high as its contents.
fn rows(viewport: &HtmlElement) -> Option<Element> {
    canvas(viewport)?.first_element_child()
}

fn measure(viewport: &HtmlElement) -> Option<Sizes> {
    let rows = rows(viewport)?;
    let objects = rows.query_selector_all(".stack, .slot, .storage").ok()?;
    Some(Sizes {
        viewport: (viewport.client_width(), viewport.client_height()),
        rows: (rows.client_width(), rows.client_height()),
        objects: objects.length(),
    })
}

/// Sets the `flex-basis` of the viewport to the height of the drawing at scale 1, or to `least` pixels
/// if that is more, and returns the height. A long task leaves the viewport that much.
fn request_height(viewport: &HtmlElement, least: i32) -> Option<i32> {
    set_scale(viewport, 1.0)?;
    // The measurement is rounded, perhaps downward.
    let height = least.max(rows(viewport)?.client_height() + 1);
    let style = viewport.style();
    style
        .set_property("flex-basis", &format!("{height}px"))
        .ok()?;
    Some(height)
}

/// Sets the first of the [`SCALES`] that fits, from the index `largest` on, and returns its index.
/// The drawing must be at scale 1.
fn fit(viewport: &HtmlElement, largest: usize) -> Option<usize> {
    let (canvas, room) = (canvas(viewport)?, viewport.get_bounding_client_rect());
    // Each attempt takes a layout. An enlarged drawing has less room for each line of text, so it is
    // at least proportionally higher, which rules out most scales.
    let limit = (room.height() / f64::from(rows(viewport)?.client_height())).max(1.0);
    let mut candidates = (largest..SCALES.len()).filter(|&index| SCALES[index] <= limit);
    let fitting = candidates.find(|&index| {
        set_scale(viewport, SCALES[index]);
        let size = canvas.get_bounding_client_rect();
        size.width() <= room.width() + 0.5 && size.height() <= room.height() + 0.5
    });
    Some(fitting.unwrap_or(SCALES.len() - 1))
}

fn set_scale(viewport: &HtmlElement, scale: f64) -> Option<()> {
    let style = canvas(viewport)?.style();
    // This is the same for most scales, so it seldom restyles the buttons that depend on it.
    let reduction = scale.min(1.0).to_string();
    style.set_property("--reduction", &reduction).ok()?;
    style.set_property("--scale", &scale.to_string()).ok()
}
