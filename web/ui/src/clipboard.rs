//! Permalink URLs and clipboard access.

use gloo::utils::window;
use js_sys::wasm_bindgen::JsValue;
use js_sys::{Function, Reflect};
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// A context that turns a permalink code into the URL fragment that opens it in this element,
/// on a page that may have several.
#[derive(Clone, Debug, PartialEq)]
pub struct Addressing(Callback<String, String>);

impl Addressing {
    /// Uses a function that the custom element supplies. Without one, the fragment is the code.
    #[must_use]
    pub fn with(function: Option<Function>) -> Addressing {
        Addressing(Callback::from(move |code: String| {
            let call = |it: &Function| it.call1(&JsValue::NULL, &code.as_str().into()).ok();
            let fragment = function.as_ref().and_then(call);
            fragment.and_then(|it| it.as_string()).unwrap_or(code)
        }))
    }
}

/// Returns a function from a permalink code to the URL that the reader can share.
#[hook]
pub fn use_link_to() -> Callback<String, String> {
    let addressing = use_context::<Addressing>();
    Callback::from(move |code: String| match &addressing {
        Some(Addressing(fragment)) => link_to(&fragment.emit(code)),
        None => link_to(&code),
    })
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
