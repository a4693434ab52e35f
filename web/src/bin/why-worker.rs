//! The module of the worker in which pastes are read; `why/worker.js` calls it.

use wasm_bindgen::prelude::*;

/// See [`tsunagu_web::why::respond`].
#[wasm_bindgen]
#[must_use]
pub fn respond(question: &str, text: &str) -> Option<String> {
    tsunagu_web::why::respond(question, text)
}

fn main() {}
