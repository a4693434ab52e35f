//! The web worker module that analyzes pasted input. It is called from `panel/worker.js`.

use wasm_bindgen::prelude::*;

/// See [`tsunagu_why_page::respond`].
#[wasm_bindgen]
#[must_use]
pub fn respond(request: &str, text: &str) -> Option<String> {
    tsunagu_why_page::respond(request, text)
}

fn main() {}
