//! Links to what is shown, and the reader's clipboard.

use gloo::utils::window;
use js_sys::Reflect;
use wasm_bindgen_futures::JsFuture;

/// The address of this page with a permalink code behind it: whoever follows it finds the lesson as it is now.
#[must_use]
pub fn link_to(code: &str) -> String {
    let address = window().location().href().unwrap_or_default();
    let page = address.split('#').next().unwrap_or_default();
    format!("{page}#{code}")
}

/// Whether a text is on the clipboard now. A frame may have none, and a page without TLS has none.
pub async fn write(text: &str) -> bool {
    let navigator = window().navigator();
    if Reflect::get(&navigator, &"clipboard".into()).map_or(true, |clipboard| clipboard.is_undefined()) {
        return false;
    }
    JsFuture::from(navigator.clipboard().write_text(text)).await.is_ok()
}
