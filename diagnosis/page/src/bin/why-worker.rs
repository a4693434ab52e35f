//! The web worker module that analyzes pasted input. It is called from `panel/worker.js`.

use wasm_bindgen::prelude::*;

/// See [`tsunagu_why_page::respond`].
#[wasm_bindgen]
#[must_use]
pub fn respond(request: &str, text: &str) -> Option<String> {
    tsunagu_why_page::respond(request, text)
}

/// See [`tsunagu_why_page::answer`].
#[wasm_bindgen]
#[must_use]
pub fn answer(question: &str, lang: &str) -> Option<String> {
    tsunagu_why_page::answer(question, tsunagu_i18n::Lang::from_tag(lang))
}

fn main() {}
