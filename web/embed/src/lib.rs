//! The lessons as a module for JavaScript: what the custom element in `tsunagu.js` holds of Yew.

use gloo::utils::window;
use js_sys::Function;
use serde::Deserialize;
use tsunagu_web::lesson::LessonEvent;
use tsunagu_web::lessons::{LessonView, LessonViewProps};
use tsunagu_words::Lang;
use wasm_bindgen::prelude::*;
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::{AppHandle, Renderer, prelude::*};

/// A node that shows a lesson, or nothing.
///
/// Yew leaves the listeners of a destroyed app on its node, and both in memory. So a mount that no element needs
/// any more is cleared and serves the next element.
#[wasm_bindgen]
pub struct Mount {
    node: Element,
    app: AppHandle<Shown>,
}

/// The attributes of the element.
#[derive(Deserialize)]
struct Attributes {
    lesson: String,
    lang: String,
    state: String,
    full: bool,
}

#[wasm_bindgen]
impl Mount {
    /// Shows nothing yet.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(node: Element) -> Mount {
        yew::set_custom_panic_hook(Box::new(|panic| {
            let about = CustomEventInit::new();
            about.set_detail(&panic.to_string().into());
            if let Ok(event) = CustomEvent::new_with_event_init_dict("tsunagu:panic", &about) {
                let _ = window().dispatch_event(&event);
            }
        }));
        Mount { app: Renderer::<Shown>::with_root(node.clone()).render(), node }
    }

    /// Where it is drawn.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn node(&self) -> Element {
        self.node.clone()
    }

    /// Shows a lesson, or the same one with other attributes. `on_event` is called with each [`LessonEvent`].
    ///
    /// # Errors
    /// When an attribute is missing or of another type.
    pub fn show(&mut self, attributes: JsValue, on_event: Function) -> Result<(), JsError> {
        let Attributes { lesson, lang, state, full } = serde_wasm_bindgen::from_value(attributes)?;
        let on_event = Callback::from(move |event: LessonEvent| {
            if let Ok(event) = serde_wasm_bindgen::to_value(&event) {
                // The browser reports what a listener throws.
                let _ = on_event.call1(&JsValue::NULL, &event);
            }
        });
        let lang = Lang::from_tag(&lang);
        let lesson = LessonViewProps { lesson: lesson.into(), state: state.into(), lang, full, on_event };
        self.app.update(ShownProps { lesson: Some(lesson) });
        Ok(())
    }

    /// Shows nothing again.
    pub fn clear(&mut self) {
        self.app.update(ShownProps::default());
    }
}

#[derive(Clone, Default, PartialEq, Properties)]
struct ShownProps {
    #[prop_or_default]
    lesson: Option<LessonViewProps>,
}

#[component]
fn Shown(props: &ShownProps) -> Html {
    props.lesson.clone().map(|lesson| html! { <LessonView ..lesson /> }).unwrap_or_default()
}

#[cfg(all(test, target_arch = "wasm32"))]
mod tests {
    use super::Mount;
    use gloo::utils::{body, document, window};
    use js_sys::{Function, JSON, Promise};
    use wasm_bindgen::{JsCast, JsValue};
    use wasm_bindgen_futures::JsFuture;
    use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
    use web_sys::HtmlElement;

    wasm_bindgen_test_configure!(run_in_browser);

    /// Yew draws after the task that asked for it.
    async fn drawn() {
        let later = Promise::new(&mut |done, _| {
            window().set_timeout_with_callback(&done).expect("a timer");
        });
        JsFuture::from(later).await.expect("it comes");
    }

    #[wasm_bindgen_test]
    async fn a_press_is_answered_in_the_page_and_a_cleared_mount_shows_nothing() -> Result<(), JsValue> {
        let node = document().create_element("div")?;
        body().append_child(&node)?;
        let mut mount = Mount::new(node.clone());
        let attributes = JSON::parse(r#"{"lesson": "volumes", "lang": "en", "state": "", "full": true}"#)?;
        mount.show(attributes, Function::new_no_args(""))?;
        drawn().await;
        let button = node.query_selector("[data-node=node-b] [data-action=attach]")?.expect("a button");
        button.unchecked_into::<HtmlElement>().click();
        drawn().await;
        assert!(node.query_selector("[data-outcome=attached-elsewhere]")?.is_some());
        mount.clear();
        drawn().await;
        assert_eq!(node.child_element_count(), 0);
        Ok(())
    }
}
