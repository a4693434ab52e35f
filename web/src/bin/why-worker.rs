//! The module of the worker in which pastes are read; `why/worker.js` calls it.

use wasm_bindgen::prelude::*;

/// See [`tsunagu_web::why::respond`].
#[wasm_bindgen]
#[must_use]
pub fn respond(question: &str, text: &[u8], attached: usize) -> Option<String> {
    tsunagu_web::why::respond(question, text, attached)
}

fn main() {}
