//! Permalink URLs and clipboard access.

use gloo::utils::window;
use js_sys::Reflect;
use wasm_bindgen_futures::JsFuture;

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
