//! The lessons as a JavaScript module: the Yew side of the custom element in `tsunagu.js`.

use gloo::utils::window;
use js_sys::Function;
use serde::Deserialize;
use tsunagu_i18n::Lang;
use tsunagu_web::lesson::LessonEvent;
use tsunagu_web::lessons::{LessonView, LessonViewProps};
use wasm_bindgen::prelude::*;
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::{AppHandle, Renderer, prelude::*};

/// A DOM node that renders a lesson, or nothing.
///
/// Yew leaves the listeners of a destroyed app on its node, which leaks both. A mount that is no
/// longer needed is therefore cleared and reused for the next element.
#[wasm_bindgen]
pub struct Mount {
    node: Element,
    app: AppHandle<Root>,
}

/// The attributes of the custom element.
#[derive(Deserialize)]
struct Attributes {
    lesson: String,
    lang: String,
    state: String,
    full: bool,
}

#[wasm_bindgen]
impl Mount {
    /// Creates an empty mount on `node`.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(node: Element) -> Mount {
        yew::set_custom_panic_hook(Box::new(|panic| {
            let init = CustomEventInit::new();
            init.set_detail(&panic.to_string().into());
            if let Ok(event) = CustomEvent::new_with_event_init_dict("tsunagu:panic", &init) {
                let _ = window().dispatch_event(&event);
            }
        }));
        Mount {
            app: Renderer::<Root>::with_root(node.clone()).render(),
            node,
        }
    }

    /// Returns the DOM node that the lesson is rendered into.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn node(&self) -> Element {
        self.node.clone()
    }

    /// Renders a lesson, or updates the attributes of the current one. `on_event` is called with
    /// each [`LessonEvent`].
    ///
    /// # Errors
    /// Returns an error if an attribute is missing or has the wrong type.
    pub fn show(&mut self, attributes: JsValue, on_event: Function) -> Result<(), JsError> {
        let Attributes {
            lesson,
            lang,
            state,
            full,
        } = serde_wasm_bindgen::from_value(attributes)?;
        let on_event = Callback::from(move |event: LessonEvent| {
            if let Ok(event) = serde_wasm_bindgen::to_value(&event) {
                // The browser already reports exceptions thrown by a listener.
                let _ = on_event.call1(&JsValue::NULL, &event);
            }
        });
        let lang = Lang::from_tag(&lang);
        let lesson = LessonViewProps {
            lesson: lesson.into(),
            state: state.into(),
            lang,
            full,
            on_event,
        };
        self.app.update(RootProps {
            lesson: Some(lesson),
        });
        Ok(())
    }

    /// Removes the lesson.
    pub fn clear(&mut self) {
        self.app.update(RootProps::default());
    }
}

#[derive(Clone, Default, PartialEq, Properties)]
struct RootProps {
    #[prop_or_default]
    lesson: Option<LessonViewProps>,
}

#[component]
fn Root(props: &RootProps) -> Html {
    props
        .lesson
        .clone()
        .map(|lesson| html! { <LessonView ..lesson /> })
        .unwrap_or_default()
}

#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
