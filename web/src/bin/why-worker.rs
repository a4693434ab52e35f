//! The web worker module that analyzes pasted input. It is called from `why/worker.js`.

use wasm_bindgen::prelude::*;

/// See [`tsunagu_web::why::respond`].
#[wasm_bindgen]
#[must_use]
pub fn respond(request: &str, text: &str) -> Option<String> {
    tsunagu_web::why::respond(request, text)
}

fn main() {}
