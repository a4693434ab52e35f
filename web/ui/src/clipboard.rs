//! Permalink URLs and clipboard access.

use gloo::utils::window;
use js_sys::wasm_bindgen::JsValue;
use js_sys::{Function, Reflect};
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// A context with the custom element's function from a permalink code to the URL fragment that
/// opens it in this element, on a page that may have several. Without one, the fragment is the code.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Addressing(pub Option<Function>);

impl Addressing {
    /// Returns the URL that the reader can share for a permalink code.
    #[must_use]
    pub fn link_to(&self, code: &str) -> String {
        let call = |it: &Function| it.call1(&JsValue::NULL, &code.into()).ok()?.as_string();
        link_to(self.0.as_ref().and_then(call).as_deref().unwrap_or(code))
    }
}

/// Returns the [`Addressing`] of the surrounding element, if there is one.
#[hook]
pub fn use_addressing() -> Addressing {
    use_context().unwrap_or_default()
}

/// Returns the URL of this page with a permalink code as its fragment.
#[must_use]
pub fn link_to(code: &str) -> String {
    let url = window().location().href().unwrap_or_default();
    let page = url.split('#').next().unwrap_or_default();
    format!("{page}#{code}")
}

/// Copies `text` to the clipboard and returns whether that succeeded. The Clipboard API exists
/// only in a secure context (HTTPS or localhost), and an iframe may lack permission to use it.
pub async fn write(text: &str) -> bool {
    let navigator = window().navigator();
    if Reflect::get(&navigator, &"clipboard".into())
        .map_or(true, |clipboard| clipboard.is_undefined())
    {
        return false;
    }
    JsFuture::from(navigator.clipboard().write_text(text))
        .await
        .is_ok()
}
