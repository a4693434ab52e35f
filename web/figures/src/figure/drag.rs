//! Dragging with a mouse or a finger.
//!
//! An element with `data-drag` follows the pointer, and can be dropped on or near one with
//! `data-drop`. Escape cancels. Every drop has a button that does the same, for the keyboard.

use gloo::events::EventListener;
use gloo::utils::window;
use js_sys::Array;
use std::cell::RefCell;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_ui::Label;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How far the pointer must move for a press to become a drag, in pixels.
const MIN_DISTANCE: i32 = 6;
/// How far from a target a drop still counts, in pixels.
const REACH: f64 = 32.0;

/// Returns the `pointerdown` handler of a figure. `ondrop` gets the `data-drag` of the dragged
/// element and the `data-drop` of its target.
#[hook]
pub(super) fn use_drag(ondrop: Callback<(String, String)>) -> Callback<PointerEvent> {
    let current = use_mut_ref(|| None);
    Callback::from(move |event: PointerEvent| {
        if event.is_primary() && event.button() == 0 {
            current.replace(Drag::start(&event, &current, ondrop.clone()));
        }
    })
}

/// A drag in progress. Dropping this value puts the element back.
struct Drag {
    item: HtmlElement,
    _listeners: [EventListener; 4],
}

impl Drag {
    fn start(
        press: &PointerEvent,
        slot: &Rc<RefCell<Option<Drag>>>,
        ondrop: Callback<(String, String)>,
    ) -> Option<Drag> {
        let item = press.target_dyn_into::<Element>()?.closest("[data-drag]");
        let item: HtmlElement = item.ok()??.unchecked_into();
        let (pointer, origin) = (press.pointer_id(), (press.page_x(), press.page_y()));
        let listen = |kind: &'static str| {
            let (item, slot, ondrop) = (item.clone(), Rc::downgrade(slot), ondrop.clone());
            EventListener::new(&window(), kind, move |event| {
                let end = || drop(slot.upgrade().map(|slot| slot.take()));
                if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
                    if key.key() == "Escape" {
                        end();
                    }
                    return;
                }
                let event: &PointerEvent = event.unchecked_ref();
                if event.pointer_id() != pointer {
                    return;
                }
                let (x, y) = (event.page_x() - origin.0, event.page_y() - origin.1);
                let has_moved = x.abs().max(y.abs()) >= MIN_DISTANCE;
                if kind == "pointermove" {
                    let (x, y) = if has_moved { (x, y) } else { (0, 0) };
                    let _ = item.toggle_attribute_with_force("data-dragging", has_moved);
                    let _ = item
                        .style()
                        .set_property("translate", &format!("{x}px {y}px"));
                    return;
                }
                let target = target_at(&item, event).filter(|_| has_moved && kind == "pointerup");
                let dropped = item.get_attribute("data-drag").zip(target);
                let ondrop = ondrop.clone();
                end();
                if let Some(dropped) = dropped {
                    ondrop.emit(dropped);
                }
            })
        };
        let _listeners = ["pointermove", "pointerup", "pointercancel", "keydown"].map(listen);
        Some(Drag { item, _listeners })
    }
}

impl Drop for Drag {
    fn drop(&mut self) {
        let _ = self.item.remove_attribute("data-dragging");
        let _ = self.item.style().remove_property("translate");
    }
}

/// Returns the `data-drop` of the target that is nearest to the pointer, if one is within reach.
fn target_at(item: &Element, event: &PointerEvent) -> Option<String> {
    let figure = item.closest(".figure-root").ok()??;
    let targets = Array::from(&figure.query_selector_all("[data-drop]").ok()?.into());
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    let with_distance = |target: Element| {
        let rect = target.get_bounding_client_rect();
        let gaps = [
            rect.left() - x,
            x - rect.right(),
            rect.top() - y,
            y - rect.bottom(),
        ];
        (gaps.into_iter().fold(0.0, f64::max), target)
    };
    let targets = targets.iter().map(|it| with_distance(it.unchecked_into()));
    let (distance, target) = targets.min_by(|a, b| a.0.total_cmp(&b.0))?;
    target
        .get_attribute("data-drop")
        .filter(|_| distance <= REACH)
}

/// Properties for [`NewPod`].
#[derive(PartialEq, Properties)]
pub(crate) struct NewPodProps {
    pub(crate) lang: Lang,
}

/// A pod that does not exist yet, for the reader to drag to a node.
#[component]
pub(crate) fn NewPod(&NewPodProps { lang }: &NewPodProps) -> Html {
    html! {
        <p class="new-pod" aria-hidden="true">
            <span data-drag="pod">{ Label::NewPod.text(lang) }</span>
            <small>{ Label::DragToNode.text(lang) }</small>
        </p>
    }
}
