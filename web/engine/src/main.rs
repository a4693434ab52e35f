//! The WebAssembly module of the web worker, which `web/playground/engine.js` starts.

use gloo::worker::{Codec, Postcard};
use js_sys::Function;
use std::cell::RefCell;
use tsunagu_engine::Engine;
use tsunagu_protocol::Reply;
use wasm_bindgen::prelude::*;

thread_local! {
    static ENGINE: RefCell<Engine> = RefCell::default();
}

/// Takes an encoded request, and calls `post` with each encoded reply.
#[wasm_bindgen]
pub fn respond(request: JsValue, post: &Function) {
    let send = |reply: Reply| {
        // If posting fails, there is no other way to tell the page.
        let _ = post.call1(&JsValue::NULL, &Postcard::encode(reply));
    };
    let request = Postcard::decode(request);
    let on_stage = |stage| send(Reply::Stage(stage));
    send(ENGINE.with_borrow_mut(|engine| engine.respond(request, on_stage)));
}

fn main() {}
