//! Access to the browser's session history.

use js_sys::wasm_bindgen::JsValue;

/// Replaces the URL of the current history entry, without navigating. `url` may be relative. Does
/// nothing if the browser refuses, as it does in a sandboxed frame.
pub fn replace_url(url: &str) {
    let _ = gloo::utils::history().replace_state_with_url(&JsValue::NULL, "", Some(url));
}

/// Returns the fragment of the current URL, without its `#`.
#[must_use]
pub fn fragment() -> String {
    let hash = gloo::utils::window().location().hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}
