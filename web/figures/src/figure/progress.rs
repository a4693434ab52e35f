//! Keeps a reader's [discoveries](super::State::Discovery) in `sessionStorage`, so that they
//! survive a reload but a later visit starts with the first hint. If the storage is blocked,
//! nothing is kept.

use web_sys::Storage;

/// Returns `sessionStorage`, and the key under which it holds the discoveries of a figure.
fn slot(name: &str) -> Option<(Storage, String)> {
    // Figures are also rendered at build time.
    let window = cfg!(target_arch = "wasm32").then(gloo::utils::window)?;
    Some((
        window.session_storage().ok()??,
        format!("tsunagu.found.{name}"),
    ))
}

pub(super) fn load(name: &str) -> Option<u32> {
    let (storage, key) = slot(name)?;
    storage.get_item(&key).ok()??.parse().ok()
}

pub(super) fn save(name: &str, found: u32) {
    if let Some((storage, key)) = slot(name) {
        let _ = storage.set_item(&key, &found.to_string());
    }
}
