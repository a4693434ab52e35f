//! The playground as a JavaScript module, for `start.js` and for the custom element. It has the
//! same interface as the bundles of `tsunagu-embed`.

use gloo::worker::{Codec, Postcard};
use js_sys::{Function, JSON, Reflect};
use tsunagu_i18n::Lang;
use tsunagu_playground_page::{ByAddress, Playground, PlaygroundProps};
use tsunagu_ui::clipboard::Addressing;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

/// A DOM node that renders a playground, or nothing.
#[wasm_bindgen(getter_with_clone)]
pub struct Mount {
    /// The node.
    #[wasm_bindgen(readonly)]
    pub node: Element,
    app: Option<AppHandle<Playground>>,
}

#[wasm_bindgen]
impl Mount {
    /// Prepares the DOM element `node` as the place in which to render a playground.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(node: Element) -> Mount {
        Mount { node, app: None }
    }

    /// Renders the playground, or restarts it with other [`PlaygroundProps`].
    pub fn show(
        &mut self,
        attributes: &JsValue,
        on_event: Function,
        fragment_of: Option<Function>,
    ) {
        let get = |name: &str| Reflect::get(attributes, &name.into()).unwrap_or_default();
        let text = |name| get(name).as_string().unwrap_or_default();
        let intro_replies = Some(get("introReplies")).filter(|it| !it.is_undefined());
        let props = PlaygroundProps {
            lang: Lang::from_tag(&text("lang")),
            challenge: text("challenge").into(),
            state: text("state").into(),
            full: get("full") != false,
            diagnose: get("diagnose").dyn_into().ok(),
            load_editor: get("loadEditor").dyn_into().ok(),
            start_engine: get("startEngine").dyn_into().ok(),
            intro_replies: ByAddress(intro_replies.map(Postcard::decode).unwrap_or_default()),
            addressing: Addressing(fragment_of),
            is_page: get("isPage") == true,
            on_event: Callback::from(move |event: String| {
                // The browser already reports exceptions thrown by a listener.
                let _ = JSON::parse(&event).and_then(|it| on_event.call1(&JsValue::NULL, &it));
            }),
        };
        match &mut self.app {
            Some(app) => app.update(props),
            None => {
                self.app = Some(Renderer::with_root_and_props(self.node.clone(), props).render())
            }
        }
    }

    /// Removes the playground.
    pub fn clear(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
    }
}

/// Returns the name that the links of a playground with this `challenge` attribute have for it.
#[wasm_bindgen(js_name = startOf)]
#[must_use]
pub fn start_of(challenge: &str) -> String {
    tsunagu_playground_page::start_of(challenge)
}

fn main() {
    yew::set_custom_panic_hook(tsunagu_ui::panic_hook());
}
